"""What a server says about itself. Source: apiserver/pkg/endpoints/discovery."""

from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.kube.apiserver.discovery import AGGREGATED, is_aggregated
from k8scourse.kube.apiserver.request import JSON, Request
from tests.support.kube.custom_resources import DEFINITION

KUBECTL = f"{AGGREGATED},application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json"
KUBECTL_1_27 = "application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json"


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    return Cluster(nodes=0)


def get(cluster: Cluster, path: str, accept: str = JSON) -> Any:
    response = cluster.internals.handle(Request("GET", path, accept=accept))
    assert response.ok, response.body
    return response.body


def test_clients_that_know_it_get_all_resources_at_once(cluster: Cluster) -> None:
    document = get(cluster, "/apis", KUBECTL)
    assert document["kind"] == "APIGroupDiscoveryList"
    apps = next(group for group in document["items"] if group["metadata"]["name"] == "apps")
    deployments = next(one for one in apps["versions"][0]["resources"] if one["resource"] == "deployments")
    assert [sub["subresource"] for sub in deployments["subresources"]] == ["scale", "status"]


def test_others_get_the_names_of_groups_and_versions(cluster: Cluster) -> None:
    assert get(cluster, "/api")["versions"] == ["v1"]
    groups = {group["name"]: group for group in get(cluster, "/apis", KUBECTL_1_27)["groups"]}
    assert "" not in groups
    assert groups["autoscaling"]["preferredVersion"] == {"groupVersion": "autoscaling/v2", "version": "v2"}
    assert get(cluster, "/apis/autoscaling") == {"kind": "APIGroup", "apiVersion": "v1", **groups["autoscaling"]}


@pytest.mark.parametrize("path", ["/api/", "/apis/", "/version/", "/apis/apps/v1/"])
def test_a_slash_at_the_end_changes_nothing(cluster: Cluster, path: str) -> None:
    assert get(cluster, path) == get(cluster, path.rstrip("/"))


def test_the_first_media_type_that_fits_decides() -> None:
    assert is_aggregated(KUBECTL)
    assert is_aggregated(AGGREGATED.replace(";", "; "))
    assert not is_aggregated(f"application/json,{AGGREGATED}")
    assert not is_aggregated(KUBECTL_1_27)


def test_custom_resources_come_and_go() -> None:
    cluster = Cluster(nodes=0)
    before = get(cluster, "/apis", KUBECTL), get(cluster, "/apis")
    cluster.apply(DEFINITION)
    assert get(cluster, "/apis/home.example/v1")["resources"][0]["name"] == "lamps"
    assert get(cluster, "/apis/home.example")["versions"][0]["version"] == "v1"
    cluster.delete("crd", "lamps.home.example")
    assert before == (get(cluster, "/apis", KUBECTL), get(cluster, "/apis"))
    assert cluster.internals.handle(Request("GET", "/apis/home.example")).code == 404
