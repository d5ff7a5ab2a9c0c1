"""Impersonation.

Source: kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation/constrained_impersonation_test.go
"""

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.authorization.authorizer import NO_OPINION, AuthorizationDecision
from k8scourse.kube.apiserver.authorization.impersonation import Impersonation
from k8scourse.kube.apiserver.request import Request, RequestInfo, request_info
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.status import ApiError

LIST_PODS = request_info("GET", "/api/v1/namespaces/default/pods")
IVAN = UserInfo("ivan", ("system:authenticated",))


class Allowing:
    """An authorizer that allows what it is given: `verb resource[/subresource][:name]`; remembers what it was asked."""

    def __init__(self, *allowed: str) -> None:
        self.allowed = set(allowed)
        self.asked: list[str] = []

    def authorize(self, user: UserInfo, info: RequestInfo) -> AuthorizationDecision:
        resource = f"{info.resource}/{info.subresource}" if info.subresource else info.resource
        group = f".{info.group}" if info.group else ""
        what = f"{info.verb} {resource}{group}"
        self.asked.append(f"{what} {info.name}".strip())
        return AuthorizationDecision(True) if {what, f"{what} {info.name}"} & self.allowed else NO_OPINION


def act(authorizer: Allowing, *, requester: UserInfo = IVAN, info: RequestInfo = LIST_PODS, **headers: str) -> UserInfo:
    """Whom *requester* becomes with Impersonate-* headers."""
    sent = {f"impersonate-{name.replace('_', '-')}": value for name, value in headers.items()}
    found = Impersonation(authorizer).apply(requester, sent, info)
    assert found is not None
    return found.user


def refusal(authorizer: Allowing, *, requester: UserInfo = IVAN, **headers: str) -> str:
    with pytest.raises(ApiError) as caught:
        act(authorizer, requester=requester, **headers)
    return caught.value.message


def test_a_request_without_headers_acts_as_its_sender():
    assert Impersonation(Allowing()).apply(IVAN, {"user-agent": "kubectl"}, LIST_PODS) is None


def test_constrained_impersonation_needs_a_grant_for_the_user_and_one_for_the_act():
    target, deed = "impersonate:user-info users.authentication.k8s.io carol", "impersonate-on:user-info:list pods"
    assert act(Allowing(target, deed), user="carol") == UserInfo("carol", ("system:authenticated",))
    assert refusal(Allowing(target), user="carol") == (
        'pods is forbidden: User "ivan" cannot impersonate-on:user-info:list resource "pods" in API group "" '
        'in the namespace "default"'
    )
    assert refusal(Allowing(deed), user="carol") == (
        'users.authentication.k8s.io "carol" is forbidden: User "ivan" cannot impersonate:user-info resource "users" '
        'in API group "authentication.k8s.io" at the cluster scope'
    )


def test_the_old_verb_allows_whatever_the_other_may():
    assert act(Allowing("impersonate users carol"), user="carol").name == "carol"


def test_a_service_account_has_its_groups_unless_others_are_named():
    accounts = Allowing("impersonate serviceaccounts", "impersonate groups")
    name = "system:serviceaccount:dev:bot"
    implied = ("system:serviceaccounts", "system:serviceaccounts:dev", "system:authenticated")
    assert act(accounts, user=name).groups == implied
    assert act(accounts, user=name, group="ops").groups == ("ops", "system:authenticated")


def test_a_node_has_its_group_by_constrained_impersonation_alone():
    constrained = Allowing(
        "impersonate:arbitrary-node nodes.authentication.k8s.io n1", "impersonate-on:arbitrary-node:list pods"
    )
    assert act(constrained, user="system:node:n1").groups == ("system:nodes", "system:authenticated")
    assert act(Allowing("impersonate users"), user="system:node:n1").groups == ("system:authenticated",)


def test_a_pod_may_act_as_its_own_node_by_a_grant_for_all_nodes():
    on_n1 = ("authentication.kubernetes.io/node-name", ("n1",))
    agent = UserInfo("system:serviceaccount:kube-system:agent", extra=(on_n1,))
    authorizer = Allowing(
        "impersonate:associated-node nodes.authentication.k8s.io *", "impersonate-on:associated-node:list pods"
    )
    assert act(authorizer, requester=agent, user="system:node:n1").name == "system:node:n1"
    assert "arbitrary-node" in refusal(authorizer, requester=agent, user="system:node:n2")


def test_constrained_impersonation_cannot_grant_superuser_access():
    everything = Allowing("impersonate-on:user-info:list pods", "impersonate:user-info users.authentication.k8s.io")
    assert refusal(everything, user="carol", group="system:masters").endswith(
        "at the cluster scope: impersonating the system:masters group is not allowed"
    )


def test_many_groups_are_asked_for_at_once():
    authorizer = Allowing(
        "impersonate-on:user-info:list pods",
        "impersonate:user-info users.authentication.k8s.io",
        "impersonate:user-info groups.authentication.k8s.io *",
    )
    assert len(act(authorizer, user="carol", group="a\nb\nc\nd").groups) == 5
    assert 'groups.authentication.k8s.io "a" is forbidden' in refusal(authorizer, user="carol", group="a\nb\nc")


def test_extra_and_uid_are_asked_for_one_by_one():
    authorizer = Allowing("impersonate users", "impersonate uids.authentication.k8s.io 7")
    authorizer.allowed.add("impersonate userextras/example.com/team.authentication.k8s.io blue")
    user = act(authorizer, user="carol", uid="7", **{"extra-example.com%2fteam": "blue"})
    assert user == UserInfo("carol", ("system:authenticated",), "7", (("example.com/team", ("blue",)),))


def test_the_anonymous_user_is_unauthenticated():
    assert act(Allowing("impersonate users"), user="system:anonymous").groups == ("system:unauthenticated",)


def test_groups_without_a_user_make_no_sense():
    assert refusal(Allowing(), group="devs") == (
        'requested &user.DefaultInfo{Name:"", UID:"", Groups:[]string{"devs"}, Extra:map[string][]string(nil)} '
        "without impersonating a user name"
    )


def test_the_mode_that_worked_last_is_tried_first_and_words_the_rejection():
    impersonation = Impersonation(Allowing("impersonate users carol"))
    impersonation.apply(IVAN, {"impersonate-user": "carol"}, LIST_PODS)
    with pytest.raises(ApiError, match='cannot impersonate resource "users" in API group ""'):
        impersonation.apply(IVAN, {"impersonate-user": "dave"}, LIST_PODS)


def test_the_token_of_a_pod_is_enough_to_act_as_its_node():
    cluster = Cluster(nodes=2)
    group = "authentication.k8s.io"
    rules = [
        {"apiGroups": [group], "resources": ["nodes"], "verbs": ["impersonate:associated-node"]},
        {"apiGroups": [""], "resources": ["nodes"], "verbs": ["impersonate-on:associated-node:get"]},
    ]
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "agent"}}
    cluster.apply({**role, "rules": rules})
    cluster.kubectl("create clusterrolebinding agent --clusterrole=agent --serviceaccount=default:default")
    pod = {"containers": [{"name": "c", "image": "nginx"}], "nodeName": "n1"}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "agent"}, "spec": pod})
    token = cluster.kubectl("create token default --bound-object-kind=Pod --bound-object-name=agent").stdout.strip()

    def get(node: str) -> Any:
        headers = {"authorization": f"Bearer {token}", "impersonate-user": f"system:node:{node}"}
        return cluster.internals.handle(Request("GET", f"/api/v1/nodes/{node}", headers=headers))

    assert get("n1").body["metadata"]["name"] == "n1"
    assert "cannot impersonate-on:arbitrary-node:get" in get("n2").body["message"]
