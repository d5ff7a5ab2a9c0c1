"""A subject must have the required permissions, and nobody may gain more than is permitted."""

import pytest

from k8scourse.analysis.access.bounds import Permissions, excess_permission, missing_permission
from k8scourse.analysis.access.request_attributes import describe_request
from k8scourse.analysis.access.special_verbs import all_rows
from k8scourse.analysis.access.subjects import parse_subject
from k8scourse.api import Cluster

READER = [Permissions(parse_subject("ann"), "default", [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}])]
BINDING = "rolebinding new --user=ann"
GET_PODS = "--verb=get --resource=pods"


def grant(cluster: Cluster, rule: str, binding: str) -> None:
    assert cluster.shell(f"kubectl create clusterrole new {rule} && kubectl create {binding} --clusterrole=new").ok


@pytest.mark.parametrize(
    ("rule", "binding", "is_missing", "excess"),
    [
        (GET_PODS, BINDING, False, None),
        (f"{GET_PODS},nodes", BINDING, False, None),
        (f"{GET_PODS},pods/log", BINDING, False, ("ann", "get pods/log in namespace default")),
        (f"{GET_PODS} --verb=list", BINDING, False, ("ann", "list pods in namespace default")),
        (f"{GET_PODS} --resource-name=web", BINDING, True, None),
        (GET_PODS, f"{BINDING} -n kube-public", True, ("ann", "get pods in namespace kube-public")),
        (GET_PODS, f"{BINDING} --user=bob", False, ("bob", "get pods in namespace default")),
        ("--verb=get --non-resource-url=/metrics", BINDING, True, None),
        ("--verb=get --non-resource-url=/metrics", f"cluster{BINDING}", True, ("ann", "get /metrics")),
        ("--verb=get --non-resource-url=/healthz", f"cluster{BINDING}", True, None),
    ],
)
def test_permissions_are_compared_by_the_requests_that_they_allow(rule, binding, is_missing, excess) -> None:
    before = Cluster()
    after = before.fork()
    grant(after, rule, binding)
    rows = all_rows(after.view.registry)
    assert (missing_permission(after.view.policy, READER, rows) is not None) == is_missing
    difference = excess_permission(after.view.policy, before.view.policy, READER, rows)
    assert (difference and (difference.subject.name, describe_request(difference.request))) == excess


@pytest.mark.parametrize(("user", "may_keep"), [("ann", False), ("bob", True)])
def test_only_a_subject_without_a_limit_may_keep_what_it_had(user: str, may_keep: bool) -> None:
    cluster = Cluster()
    grant(cluster, GET_PODS, f"clusterrolebinding old --user={user}")
    policy = cluster.view.policy
    assert (excess_permission(policy, policy, READER, all_rows(cluster.view.registry)) is None) == may_keep
