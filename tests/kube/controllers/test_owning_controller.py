"""Controllers release pods that they no longer select and adopt orphans that match."""

from typing import Any

import pytest

from k8scourse import Cluster

LABELS = {"app": "web"}
TEMPLATE = {"metadata": {"labels": LABELS}, "spec": {"containers": [{"name": "c", "image": "nginx"}]}}
SPECS: dict[str, tuple[str, dict[str, Any]]] = {
    "ReplicaSet": ("apps/v1", {"replicas": 1, "selector": {"matchLabels": LABELS}, "template": TEMPLATE}),
    "ReplicationController": ("v1", {"replicas": 1, "selector": LABELS, "template": TEMPLATE}),
    "StatefulSet": ("apps/v1", {"replicas": 1, "selector": {"matchLabels": LABELS}, "template": TEMPLATE}),
    "DaemonSet": ("apps/v1", {"selector": {"matchLabels": LABELS}, "template": TEMPLATE}),
}


def owners(cluster: Cluster, pod: str) -> list[str]:
    references = cluster.get("pods", pod)["metadata"].get("ownerReferences") or []
    return [one["name"] for one in references if one["controller"]]


@pytest.mark.parametrize("kind", SPECS)
def test_a_pod_that_is_relabelled_is_let_go_and_taken_back(kind: str) -> None:
    api_version, spec = SPECS[kind]
    cluster = Cluster(nodes=1)
    cluster.apply({"apiVersion": api_version, "kind": kind, "metadata": {"name": "mine"}, "spec": spec})
    cluster.run("10s")
    (pod,) = (one["metadata"]["name"] for one in cluster.list("pods", namespace="default"))
    assert owners(cluster, pod) == ["mine"]
    cluster.kubectl(f"label pod {pod} app=other --overwrite")
    cluster.run("10s")
    assert owners(cluster, pod) == []
    if kind != "StatefulSet":  # its pod's name is taken, so it waits
        assert len(cluster.list("pods", namespace="default")) == 2
    cluster.kubectl(f"label pod {pod} app=web --overwrite")
    cluster.run("1s")
    found = [one["metadata"]["name"] for one in cluster.list("pods", namespace="default")
             if "deletionTimestamp" not in one["metadata"]]  # fmt: skip
    assert len(found) == 1 and owners(cluster, found[0]) == ["mine"]


def test_an_owner_made_again_does_not_have_what_the_old_one_had() -> None:
    cluster = Cluster(nodes=1)
    api_version, spec = SPECS["ReplicaSet"]
    owner = {"apiVersion": api_version, "kind": "ReplicaSet", "metadata": {"name": "mine"}, "spec": spec}
    uid = cluster.apply(owner)["metadata"]["uid"]
    cluster.kubectl("delete rs mine --cascade=orphan")
    (pod,) = cluster.list("pods", namespace="default")
    assert owners(cluster, pod["metadata"]["name"]) == []
    assert cluster.apply(owner)["metadata"]["uid"] != uid
    cluster.run("1s")
    (adopted,) = cluster.list("pods", namespace="default")
    assert adopted["metadata"]["uid"] == pod["metadata"]["uid"]
    assert owners(cluster, pod["metadata"]["name"]) == ["mine"]
