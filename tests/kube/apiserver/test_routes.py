"""Paths and their methods. Source: kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/installer.go"""

import pytest

from k8scourse import Cluster
from k8scourse.kube.apiserver.request import Request

CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create configmap c")
    return cluster


@pytest.mark.parametrize(
    ("method", "path", "code"),
    [
        ("GET", "/api/v1/configmaps", 200),
        ("DELETE", "/api/v1/configmaps", 405),
        ("POST", "/api/v1/configmaps", 405),
        ("GET", "/api/v1/configmaps/c", 404),
        ("GET", f"{CONFIG_MAPS}/c", 200),
        ("POST", f"{CONFIG_MAPS}/c", 405),
        ("PUT", CONFIG_MAPS, 405),
        ("PATCH", CONFIG_MAPS, 405),
        ("GET", "/api/v1/nodes/n1", 200),
        ("GET", "/api/v1/namespaces/default/nodes", 404),
        ("GET", "/api/v1/namespaces/default/nodes/n1", 404),
        ("GET", "/api/v1/namespaces/default", 200),
        ("GET", "/api/v1/watch/namespaces/default/configmaps", 200),
    ],
)
def test_a_path_takes_its_own_methods(cluster: Cluster, method: str, path: str, code: int):
    assert cluster.internals.handle(Request(method, path, body={})).code == code


def test_deletion_across_all_namespaces_is_rejected(cluster: Cluster):
    refused = cluster.internals.handle(Request("DELETE", "/api/v1/configmaps"))
    assert refused.body["message"] == "the server does not allow this method on the requested resource"
    assert cluster.internals.handle(Request("GET", f"{CONFIG_MAPS}/c")).ok


def test_namespaces_are_not_deleted_all_at_once(cluster: Cluster):
    answer = cluster.internals.handle(Request("DELETE", "/api/v1/namespaces"))
    assert answer.code == 405
    assert answer.body["message"] == "the server does not allow this method on the requested resource"
