"""Patches that put values of the wrong type into an object (kubernetes: apimachinery/pkg/runtime/converter.go)."""

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import MERGE_PATCH, STRATEGIC_MERGE_PATCH, Request

PATH = "/apis/apps/v1/namespaces/default/deployments/web"


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    cluster = Cluster.from_config({"nodes": 0, "components": ["etcd", "kube-apiserver"]})
    cluster.kubectl("create deployment web --image=nginx")
    return cluster


def refusal(cluster: Cluster, patch: dict[str, Any], content_type: str) -> str:
    answer = cluster.internals.handle(Request("PATCH", PATH, body=patch, content_type=content_type))
    assert answer.code == 422
    return answer.body["message"]


@pytest.mark.parametrize(
    ("patch", "shown", "text"),
    [
        ({"spec": {"replicas": "3"}}, "map[spec:map[replicas:3]]", "unrecognized type: int32"),
        ({"spec": {"replicas": 1.5}}, "map[spec:map[replicas:1.5]]", "cannot convert float64 to int32"),
        ({"spec": {"template": 1}}, "map[spec:map[template:1]]", "cannot restore struct from: int64"),
        (
            {"metadata": {"labels": {"a": 5}}},
            "map[metadata:map[labels:map[a:5]]]",
            "cannot convert int64 to string",
        ),
        ({"metadata": {"labels": {"a": True}}}, "map[metadata:map[labels:map[a:true]]]", "unrecognized type: string"),
        ({"metadata": {"labels": "a"}}, "map[metadata:map[labels:a]]", "cannot restore map from string"),
        ({"metadata": {"finalizers": "a"}}, "map[metadata:map[finalizers:a]]", "cannot restore slice from string"),
    ],
)
def test_a_strategic_patch_is_shown_with_what_does_not_fit(cluster, patch, shown, text):
    assert refusal(cluster, patch, STRATEGIC_MERGE_PATCH) == f' "" is invalid: patch: Invalid value: "{shown}": {text}'


def test_a_merge_patch_is_shown_by_the_object_that_it_made(cluster):
    found = refusal(cluster, {"spec": {"replicas": "3"}}, MERGE_PATCH)

    assert found.startswith(r' "" is invalid: patch: Invalid value: "{\"apiVersion\":\"apps/v1\",')
    assert found.endswith(
        '": json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32'
    )
