"""DeleteOptions.

kubernetes: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation_test.go TestValidDeleteOptions,
TestInvalidDeleteOptions; staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store_test.go
"""

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.delete_options import read_delete_options
from k8scourse.kube.apiserver.request import Request
from k8scourse.kube.machinery.status import ApiError

PATH = "/api/v1/namespaces/default/pods/p"


def test_the_query_counts_where_the_body_is_empty():
    query = {"orphanDependents": "false", "gracePeriodSeconds": "-3"}

    assert read_delete_options(Request("DELETE", PATH, query=query)) == {
        "orphanDependents": False,
        "gracePeriodSeconds": 1,
    }
    body = {"propagationPolicy": "Orphan"}
    assert read_delete_options(Request("DELETE", PATH, query=query, body=body)) == body


@pytest.mark.parametrize(
    ("body", "text"),
    [
        (
            {"propagationPolicy": "Foreground", "orphanDependents": False},
            'Invalid value: "Foreground": orphanDependents and deletionPropagation cannot be both set',
        ),
        (
            {"propagationPolicy": "Sideways"},
            'Unsupported value: "Sideways": supported values: "Foreground", "Background", "Orphan", "nil"',
        ),
    ],
)
def test_policies_are_known_and_named_once(body, text):
    with pytest.raises(ApiError) as refusal:
        read_delete_options(Request("DELETE", PATH, body=body))
    assert refusal.value.message == f'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: {text}'


def test_the_policy_cannot_change_while_a_pod_has_time_to_end():
    cluster = Cluster.from_config({"nodes": 1, "images": {"slow": {"ignores_sigterm": True}}})
    cluster.kubectl("run p --image=slow")
    cluster.internals.handle(Request("DELETE", PATH))
    cluster.internals.handle(Request("DELETE", PATH, body={"propagationPolicy": "Foreground"}))

    metadata = cluster.get("pod", "p")["metadata"]
    assert metadata["deletionGracePeriodSeconds"] == 30
    assert "finalizers" not in metadata


def test_the_name_of_an_object_that_is_held_is_taken():
    cluster = Cluster.from_config({"nodes": 0})
    held = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "finalizers": ["example.com/hold"]}}
    cluster.create(held)
    cluster.delete("cm", "a")

    with pytest.raises(ApiError) as refusal:
        cluster.create(held)
    assert refusal.value.message == 'object is being deleted: configmaps "a" already exists'


def test_a_namespace_takes_the_finalizer_of_the_policy():
    cluster = Cluster.from_config({"nodes": 0, "components": ["etcd", "kube-apiserver"]})
    cluster.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}})
    path = "/api/v1/namespaces/a"
    refused = cluster.internals.handle(Request("DELETE", path, body={"preconditions": {"uid": "1"}}))
    assert refused.body["message"].startswith(
        'Operation cannot be fulfilled on namespaces "a": Precondition failed: UID in precondition: 1, '
    )

    answer = cluster.internals.handle(Request("DELETE", path, body={"orphanDependents": False}))
    assert answer.body["metadata"]["finalizers"] == ["foregroundDeletion"]
