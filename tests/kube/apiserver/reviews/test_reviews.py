"""Reviews: questions to the authorizer and the authenticator.

Sources: kubernetes pkg/registry/authorization/util/helpers_test.go,
pkg/apis/authorization/validation/validation_test.go
"""

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import SUPERUSER, SUPERUSER_GROUPS, Request, Response
from k8scourse.kube.apiserver.reviews import REVIEWS
from k8scourse.kube.kinds.catalog import VIRTUAL_KINDS

GROUP = "/apis/authorization.k8s.io/v1"
PODS = {"verb": "list", "resource": "pods", "namespace": "default"}


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    cluster = Cluster(nodes=0)
    cluster.kubectl("create rolebinding v --clusterrole=view --user=ann")
    return cluster


def ask(
    cluster: Cluster,
    plural: str,
    spec: dict[str, Any],
    user: str = SUPERUSER,
    groups: tuple[str, ...] = SUPERUSER_GROUPS,
    **more: Any,
) -> Response:
    return cluster.internals.handle(
        Request("POST", f"{GROUP}/{plural}", body={"spec": spec, **more}, user=user, groups=groups)
    )


def test_every_reviewed_kind_has_its_answer(cluster: Cluster):
    found = {(info.group, info.kind) for info in cluster.internals.registry if info.group_resource in REVIEWS}
    assert found == VIRTUAL_KINDS


def test_a_review_is_answered_and_not_stored(cluster: Cluster):
    before = cluster.revision
    answer = ask(cluster, "subjectaccessreviews", {"user": "ann", "resourceAttributes": PODS})
    assert (answer.code, cluster.revision) == (201, before)
    reason = 'RBAC: allowed by RoleBinding "v/default" of ClusterRole "view" to User "ann"'
    assert answer.body["status"] == {"allowed": True, "reason": reason}


def test_a_review_of_oneself_is_about_the_one_who_asks(cluster: Cluster):
    spec = {"resourceAttributes": PODS}
    assert ask(cluster, "selfsubjectaccessreviews", spec, "ann", ()).body["status"]["allowed"] is True
    assert ask(cluster, "selfsubjectaccessreviews", spec, "bob", ()).body["status"] == {"allowed": False}


def test_a_local_review_stays_in_its_namespace(cluster: Cluster):
    spec = {"user": "ann", "resourceAttributes": PODS}
    assert ask(cluster, "namespaces/default/localsubjectaccessreviews", spec).body["status"]["allowed"] is True
    assert ask(cluster, "namespaces/other/localsubjectaccessreviews", spec).body["message"] == (
        '.authorization.k8s.io "" is invalid: spec.resourceAttributes.namespace: Invalid value: "default": '
        "must match metadata.namespace"
    )


@pytest.mark.parametrize(
    ("body", "message"),
    [
        (
            {"spec": {"user": "ann"}},
            "spec.resourceAttributes: Invalid value: null: "
            "exactly one of nonResourceAttributes or resourceAttributes must be specified",
        ),
        (
            {"spec": {"resourceAttributes": PODS}},
            'spec.user: Invalid value: "": at least one of user or group must be specified',
        ),
        (
            {
                "spec": {
                    "user": "ann",
                    "resourceAttributes": PODS,
                    "nonResourceAttributes": {"path": "/", "verb": "get"},
                }
            },
            'spec.nonResourceAttributes: Invalid value: {"Path":"/","Verb":"get"}: '
            "cannot be specified in combination with resourceAttributes",
        ),
        (
            {"spec": {"user": "ann", "resourceAttributes": {**PODS, "fieldSelector": {}}}},
            "spec.resourceAttributes.fieldSelector.requirements: Required value: "
            "when spec.resourceAttributes.fieldSelector is specified, requirements or rawSelector is required",
        ),
    ],
)
def test_a_question_must_make_sense(cluster: Cluster, body: dict[str, Any], message: str):
    answer = ask(cluster, "subjectaccessreviews", **body)
    assert (answer.code, answer.body["message"]) == (422, f'.authorization.k8s.io "" is invalid: {message}')


def test_a_review_has_no_name(cluster: Cluster):
    spec = {"user": "ann", "resourceAttributes": PODS}
    answer = ask(cluster, "subjectaccessreviews", spec, metadata={"name": "x"})
    assert answer.body["details"]["causes"][0]["message"].startswith('Invalid value: {"name":"x"')
    assert answer.body["message"].endswith(": must be empty")


def test_what_can_not_be_read_of_a_selector_is_left_out_and_said(cluster: Cluster):
    known, newer = {"key": "a", "operator": "In", "values": ["b"]}, {"key": "a", "operator": "Near", "values": ["b"]}
    attributes = {
        **PODS,
        "fieldSelector": {"requirements": [known, newer]},
        "labelSelector": {"rawSelector": "a in ("},
    }
    answer = ask(cluster, "subjectaccessreviews", {"user": "ann", "resourceAttributes": attributes})
    assert answer.body["status"]["evaluationError"] == (
        "spec.resourceAttributes.fieldSelector partially ignored due to parse error; "
        "spec.resourceAttributes.labelSelector ignored due to parse error"
    )


def test_the_rules_of_a_namespace_come_with_those_of_the_cluster(cluster: Cluster):
    found = ask(cluster, "selfsubjectrulesreviews", {"namespace": "default"}, "ann", ()).body["status"]
    assert found["incomplete"] is False
    assert any("pods" in rule["resources"] and "list" in rule["verbs"] for rule in found["resourceRules"])
    assert any("/healthz" in rule["nonResourceURLs"] for rule in found["nonResourceRules"])
    assert ask(cluster, "selfsubjectrulesreviews", {}, "ann", ()).body["message"] == "no namespace on request"


def test_the_rules_of_a_kubelet_are_incomplete(cluster: Cluster):
    answer = ask(cluster, "selfsubjectrulesreviews", {"namespace": "default"}, "system:node:n1", ("system:nodes",))
    assert answer.body["status"]["incomplete"] is True
    assert answer.body["status"]["evaluationError"] == "node authorizer does not support user rule resolution"


def test_who_am_i(cluster: Cluster):
    path = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
    answer = cluster.internals.handle(Request("POST", path, body={}, user="ann", groups=("dev",)))
    assert answer.body["status"] == {"userInfo": {"username": "ann", "groups": ["dev", "system:authenticated"]}}
