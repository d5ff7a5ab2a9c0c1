"""OpenAPI v3 documents: what kubectl looks for in them.

Sources: cli-runtime/pkg/resource/query_param_verifier_v3.go, kubectl/pkg/explain/v2/templates/plaintext.tmpl and the
published documents in api/openapi-spec/v3.
"""

from collections.abc import Iterator
from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.kube.apiserver.request import Request
from tests.support.kube.custom_resources import DEFINITION

GVK = "x-kubernetes-group-version-kind"


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    cluster = Cluster(nodes=0)
    cluster.apply(DEFINITION)
    return cluster


def document(cluster: Cluster, key: str) -> dict[str, Any]:
    response = cluster.internals.handle(Request("GET", f"/openapi/v3/{key}"))
    assert response.ok, response.body
    return response.body


def addresses(cluster: Cluster) -> dict[str, str]:
    paths = cluster.internals.handle(Request("GET", "/openapi/v3")).body["paths"]
    return {key: entry["serverRelativeURL"] for key, entry in paths.items()}


def references(value: Any) -> Iterator[str]:
    """All references in a document."""
    if isinstance(value, dict):
        if isinstance(value.get("$ref"), str):
            yield value["$ref"]
        for item in value.values():
            yield from references(item)
    elif isinstance(value, list):
        for item in value:
            yield from references(item)


def test_every_group_version_has_a_document_without_loose_ends(cluster: Cluster) -> None:
    keys = addresses(cluster)
    served = {f"{'apis' if info.group else 'api'}/{info.group_version}" for info in cluster.internals.registry}
    assert set(keys) == served
    for key in keys:
        found = document(cluster, key)
        known = {f"#/components/schemas/{name}" for name in found["components"]["schemas"]}
        assert set(references(found)) <= known


def test_every_kind_that_can_be_patched_says_that_its_fields_are_checked(cluster: Cluster) -> None:
    for info in cluster.internals.registry:
        if "patch" in info.verbs:
            paths = document(cluster, f"{'apis' if info.group else 'api'}/{info.group_version}")["paths"]
            kind = {"group": info.group, "version": info.version, "kind": info.kind}
            patches = [item["patch"] for item in paths.values() if "patch" in item and item["patch"][GVK] == kind]
            assert patches, info.group_resource
            for patch in patches:
                assert {"fieldValidation", "dryRun"} <= {parameter["name"] for parameter in patch["parameters"]}


def test_schemas_say_what_the_published_ones_say(cluster: Cluster) -> None:
    schemas = document(cluster, "api/v1")["components"]["schemas"]
    pod = schemas["io.k8s.api.core.v1.Pod"]
    assert pod[GVK] == [{"group": "", "version": "v1", "kind": "Pod"}]
    assert pod["properties"]["spec"]["allOf"] == [{"$ref": "#/components/schemas/io.k8s.api.core.v1.PodSpec"}]
    spec = schemas["io.k8s.api.core.v1.PodSpec"]
    assert spec["required"] == ["containers"]
    containers = spec["properties"]["containers"]
    assert containers["x-kubernetes-list-map-keys"] == ["name"]
    assert containers["x-kubernetes-patch-merge-key"] == "name"
    assert spec["properties"]["restartPolicy"]["enum"] == ["Always", "Never", "OnFailure"]
    assert "enum" not in pod["properties"]["kind"]
    assert schemas["io.k8s.api.core.v1.LocalObjectReference"]["x-kubernetes-map-type"] == "atomic"


def test_custom_resources_have_their_own_schema(cluster: Cluster) -> None:
    lamp = document(cluster, "apis/home.example/v1")["components"]["schemas"]["example.home.v1.Lamp"]
    assert lamp["properties"]["spec"]["properties"]["watts"]["description"] == "How bright."
    assert lamp[GVK] == [{"group": "home.example", "version": "v1", "kind": "Lamp"}]


def test_an_address_changes_with_its_document_alone(cluster: Cluster) -> None:
    before, fork = addresses(cluster), cluster.fork()
    fork.apply(DEFINITION.replace("How bright.", "Watts."))
    after = addresses(fork)
    assert {key for key in before if before[key] != after[key]} == {"apis/home.example/v1"}
