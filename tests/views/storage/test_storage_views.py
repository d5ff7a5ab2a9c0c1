"""Explanations and tables about storage."""

import pytest

from k8scourse import views
from k8scourse.api import Cluster
from k8scourse.kube.machinery.objects import Object
from k8scourse.views.storage.match_table import match_table
from tests.support.analysis.manifests import codes
from tests.support.views.reading import table_rows, texts, values

CLAIM = """apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: album}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: silver
  resources: {requests: {storage: 4Gi}}
"""


def volume(name: str, size: str, storage_class: str = "", policy: str = "Retain") -> Object:
    spec = {"capacity": {"storage": size}, "accessModes": ["ReadWriteOnce"], "storageClassName": storage_class}
    spec |= {"persistentVolumeReclaimPolicy": policy, "hostPath": {"path": f"/srv/{name}"}}
    return {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": spec}


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster.from_config({"nodes": 1, "provisioners": ["disks.example.com"]})
    cluster.create([volume("small", "2Gi"), volume("golden", "5Gi", "gold"), volume("plain", "9Gi")])
    return cluster


def test_a_claim_that_waits_lists_every_volume(cluster: Cluster) -> None:
    cluster.apply(CLAIM)
    found = cluster.explain("pvc/album")
    lines = next(step.details for step in found.steps if step.details)
    assert lines == (
        'golden: has class "gold", but the claim requests class "silver"',
        'plain: has no class, but the claim requests class "silver"',
        "small: has 2Gi, but the claim requests 4Gi",
    )


def test_a_claim_that_waits_for_its_first_pod_is_healthy(cluster: Cluster) -> None:
    head = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "silver"}}
    cluster.create({**head, "provisioner": "disks.example.com", "volumeBindingMode": "WaitForFirstConsumer"})
    cluster.apply(CLAIM)
    found = cluster.explain("pvc/album")
    assert (found.tone, codes(found)) == ("plain", ["awaits_consumer"])


def test_a_released_volume_says_how_it_is_used_again(cluster: Cluster) -> None:
    cluster.apply(CLAIM.replace("silver", "gold"))
    cluster.delete("pvc", "album")
    found = cluster.explain("pv/golden")
    assert codes(found) == ["volume_retained"]
    assert "spec.claimRef" in found.notes[0]


def test_the_table_has_the_first_rule_in_each_cell(cluster: Cluster) -> None:
    cluster.apply(CLAIM)
    cluster.apply(CLAIM.replace("album", "book").replace("silver", "gold"))
    table = views.match_table(cluster)
    assert table.to_dict() == {
        "claims": ["album", "book"],
        "volumes": ["golden", "plain", "small"],
        "cells": [["claimed", "class", "size"], ["bound", "class", "size"]],
    }
    assert table.sentence("album", "small") == "For claim album, volume small has 2Gi, but the claim requests 4Gi."


def test_a_pod_says_that_it_waits_for_its_volumes() -> None:
    cluster = Cluster(nodes=1)
    head = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "silver"}}
    cluster.create({**head, "provisioner": "nobody.example.com", "volumeBindingMode": "WaitForFirstConsumer"})
    cluster.apply(CLAIM)
    volumes = [{"name": "d", "persistentVolumeClaim": {"claimName": "album"}}]
    spec = {"containers": [{"name": "main", "image": "nginx"}], "volumes": volumes}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "reader"}, "spec": spec})
    found = cluster.explain("pod/reader")
    assert codes(found) == ["awaits_volumes", "awaits_provisioner"]
    assert "nobody.example.com" in cluster.explain("pvc/album").headline


def test_a_pod_whose_claim_has_no_volume_yet_can_be_explained(cluster: Cluster) -> None:
    head = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "silver"}}
    cluster.create({**head, "provisioner": "nobody.example.com"})
    cluster.apply(CLAIM)
    volumes = [{"name": "d", "persistentVolumeClaim": {"claimName": "album"}}]
    spec = {"containers": [{"name": "main", "image": "nginx"}], "volumes": volumes}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "reader"}, "spec": spec})
    assert "pod has unbound immediate PersistentVolumeClaims" in str(cluster.explain("pod/reader"))


def test_a_claim_that_only_names_a_volume_is_not_bound_to_it(cluster: Cluster) -> None:
    assert str(match_table(cluster)).startswith("Nothing to match")
    cluster.kubectl("create namespace shop")
    cluster.apply(CLAIM.replace("album", "album, namespace: shop") + "  volumeName: small")
    cluster.create(volume("spare", "8Gi", "gold"))
    cluster.apply(CLAIM.replace("silver", "gold"))
    table = match_table(cluster)
    html = table._repr_html_()
    assert table_rows(html)[0] == ["claim", "golden", "plain", "small", "spare"]
    assert [row[1:] for row in table_rows(html)[1:]] == table.to_dict()["cells"]
    assert values(html, "data-row") == ["album", "shop/album"]
    assert [line.split() for line in str(table).splitlines()[1:]] == table_rows(html)[1:]
    assert texts(html, "td[@class='k8s-yes']") == ["bound"]
    assert (table.field("album", "golden"), table.field("shop/album", "small")) == (
        "",
        "spec.resources.requests.storage",
    )
    assert match_table(cluster, waiting=True).to_dict()["claims"] == ["shop/album"]
