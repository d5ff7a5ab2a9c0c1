"""Requests that need an additional permission.

Sources: kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/handlers/update.go withAuthorization,
pkg/registry/core/pod/rest/authorize_test.go
"""

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import APPLY_PATCH, Request, Response

CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"
POD = "/api/v1/namespaces/default/pods/p"


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create clusterrole patcher --verb=patch --resource=configmaps")
    cluster.kubectl("create clusterrolebinding patcher --clusterrole=patcher --user=ann")
    cluster.kubectl("run p --image=nginx")
    return cluster


def apply(cluster: Cluster, name: str) -> Response:
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"a": "1"}}
    query = {"fieldManager": "ann"}
    return cluster.internals.handle(
        Request("PATCH", f"{CONFIG_MAPS}/{name}", query, body, APPLY_PATCH, user="ann", groups=())
    )


def test_an_apply_that_creates_needs_the_right_to_create_that_name(cluster: Cluster):
    assert apply(cluster, "a").body["message"] == (
        'configmaps "a" is forbidden: User "ann" cannot create resource "configmaps" in API group "" '
        'in the namespace "default"'
    )
    cluster.kubectl("create clusterrole maker --verb=create --resource=configmaps --resource-name=a")
    cluster.kubectl("create clusterrolebinding maker --clusterrole=maker --user=ann")
    assert (apply(cluster, "a").code, apply(cluster, "b").code) == (201, 403)
    cluster.kubectl("delete clusterrolebinding maker")
    assert apply(cluster, "a").code == 200


@pytest.mark.parametrize("subresource", ["exec", "attach", "portforward"])
def test_a_connection_by_get_needs_the_right_to_create(cluster: Cluster, subresource: str):
    cluster.kubectl(f"create clusterrole {subresource} --verb=get --resource=pods/{subresource}")
    cluster.kubectl(f"create clusterrolebinding {subresource} --clusterrole={subresource} --user=ann")
    query = {"command": "ls"}
    refused = cluster.internals.handle(Request("GET", f"{POD}/{subresource}", query, user="ann", groups=()))
    assert (refused.code, refused.body["message"]) == (403, 'pods "p" is forbidden: ')
