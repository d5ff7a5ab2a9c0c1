"""Owner references that occur twice (kubernetes: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/rest_test.go)."""

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import MERGE_PATCH, Request

PATH = "/api/v1/namespaces/default/configmaps"


def test_a_repeated_reference_is_dropped_with_a_warning():
    cluster = Cluster.from_config({"nodes": 0, "components": ["etcd", "kube-apiserver"]})
    one = {"apiVersion": "v1", "kind": "ConfigMap", "name": "o", "uid": "1"}
    other = {**one, "controller": True}
    metadata = {"name": "a", "ownerReferences": [one, other, one]}

    answer = cluster.internals.handle(Request("POST", PATH, body={"metadata": metadata}))
    assert answer.body["metadata"]["ownerReferences"] == [one, other]
    assert answer.warnings[0].startswith(".metadata.ownerReferences contains duplicate entries; API server dedups")
    assert answer.warnings[0].endswith("duplicate UID(s) observed: 1")

    body = {"metadata": {"ownerReferences": [one, one]}}
    answer = cluster.internals.handle(Request("PATCH", f"{PATH}/a", body=body, content_type=MERGE_PATCH))
    assert answer.body["metadata"]["ownerReferences"] == [one]
    assert "contains duplicate entries after mutating admission happens; " in answer.warnings[0]
