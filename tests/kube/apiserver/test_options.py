"""Flags of kube-apiserver. Source: kubernetes pkg/kubeapiserver/options, pkg/kubeapiserver/authorizer/reload.go"""

import pytest

from k8scourse import Cluster
from k8scourse.kube.apiserver.request import Request, Response
from k8scourse.kube.apiserver.users import ANONYMOUS
from k8scourse.kube.machinery.status import ApiError

PODS = "/api/v1/namespaces/default/pods"


def started_with(**flags: object) -> Cluster:
    named = {name.replace("_", "-"): value for name, value in flags.items()}
    return Cluster.from_config({"nodes": 0, "flags": {"kube-apiserver": named}})


def ask(cluster: Cluster, user: str, path: str = PODS, groups: tuple[str, ...] = ()) -> Response:
    return cluster.internals.handle(Request("GET", path, user=user, groups=groups))


def test_who_is_allowed_everything_must_still_be_known():
    cluster = started_with(authorization_mode="AlwaysAllow")
    assert ask(cluster, "ann").ok
    assert ask(cluster, ANONYMOUS, "/livez").code == 401


def test_superusers_are_asked_nothing_even_where_everything_is_forbidden():
    cluster = started_with(authorization_mode="AlwaysDeny")
    assert ask(cluster, "root", groups=("system:masters",)).ok
    refused = ask(cluster, "ann", "/version")
    assert refused.body["message"] == 'forbidden: User "ann" cannot get path "/version": Everything is forbidden.'


def test_kubelets_have_no_permissions_without_their_authorizer():
    node = "/api/v1/nodes/n1"
    assert ask(started_with(), "system:node:n1", node, ("system:nodes",)).code == 404
    assert ask(started_with(authorization_mode="RBAC"), "system:node:n1", node, ("system:nodes",)).code == 403


def test_a_fork_is_started_with_the_same_flags():
    assert ask(started_with(authorization_mode="AlwaysAllow").fork(), "ann").ok


def test_an_admission_plugin_can_be_switched_off():
    cluster = started_with(disable_admission_plugins="ServiceAccount,LimitRanger")
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "p"},
        "spec": {"containers": [{"name": "c", "image": "i"}]},
    }
    assert "serviceAccountName" not in cluster.create(pod)["spec"]


def test_without_its_gate_impersonation_knows_the_old_verb_alone():
    cluster = Cluster.from_config({"nodes": 0, "feature_gates": {"ConstrainedImpersonation": False}})
    refused = cluster.internals.handle(Request("GET", PODS, user="ivan", headers={"impersonate-user": "carol"}))
    assert refused.body["message"].startswith('users "carol" is forbidden: User "ivan" cannot impersonate resource ')


def test_without_its_gate_the_right_to_get_opens_connections():
    world = {"nodes": 0, "feature_gates": {"AuthorizePodWebsocketUpgradeCreatePermission": False}}
    cluster = Cluster.from_config(world)
    cluster.kubectl("create role r --verb=get --resource=pods/exec")
    cluster.kubectl("create rolebinding r --role=r --user=ann")
    assert ask(cluster, "ann", f"{PODS}/p/exec").code != 403


@pytest.mark.parametrize(
    ("flag", "value", "text"),
    [
        ("authorization_mode", "Node,Webhook", "the authorization mode Webhook"),
        ("enable_admission_plugins", "NodeRestriction,AlwaysPullImages", "the admission plugin AlwaysPullImages"),
        ("service_account_issuer", "me", "the flag --service-account-issuer of kube-apiserver"),
    ],
)
def test_what_a_flag_asks_for_is_never_passed_over(flag: str, value: str, text: str):
    with pytest.raises(ApiError, match=text):
        started_with(**{flag: value})


def test_an_unknown_gate_is_never_passed_over():
    with pytest.raises(ApiError, match="the feature gate Some"):
        Cluster.from_config({"nodes": 0, "feature_gates": {"Some": True}})
