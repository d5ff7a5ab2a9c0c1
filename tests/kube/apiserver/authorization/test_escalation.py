"""Users cannot grant permissions that they do not have.

Source: kubernetes pkg/registry/rbac/*/policybased/storage_test.go
"""

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import APPLY_PATCH, MERGE_PATCH, Request, Response

GROUP = "rbac.authorization.k8s.io"
API = f"/apis/{GROUP}/v1"
ROLES = f"{API}/namespaces/default/roles"
BINDINGS = f"{API}/namespaces/default/rolebindings"
GET_PODS = [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]
GET_SECRETS = [{"apiGroups": [""], "resources": ["secrets"], "verbs": ["get"]}]


@pytest.fixture
def cluster() -> Cluster:
    """ann may write every RBAC object and read pods; bea may also bind the role `view` and escalate roles."""
    cluster = Cluster(nodes=0)
    for command in (
        f"create clusterrole writer --verb=* --resource=roles.{GROUP},rolebindings.{GROUP}",
        f"create clusterrole cluster-writer --verb=* --resource=clusterroles.{GROUP},clusterrolebindings.{GROUP}",
        "create clusterrole pods --verb=get --resource=pods",
        f"create clusterrole binder --verb=bind --resource=clusterroles.{GROUP} --resource-name=view",
        "create clusterrolebinding pods --clusterrole=pods --user=ann",
        "create clusterrolebinding binder --clusterrole=binder --user=ann",
        "create role secrets --verb=get --resource=secrets",
    ):
        assert cluster.kubectl(command).exit_code == 0
    verbs = ["get", "list", "create", "update", "patch", "delete"]
    rule = {"apiGroups": [GROUP], "resources": ["*"], "verbs": verbs}
    cluster.apply({"apiVersion": f"{GROUP}/v1", "kind": "ClusterRole", "metadata": {"name": "rbac"}, "rules": [rule]})
    cluster.kubectl("create clusterrolebinding rbac --clusterrole=rbac --user=ann")
    return cluster


def send(cluster: Cluster, method: str, path: str, body: dict[str, Any], content_type: str = MERGE_PATCH) -> Response:
    query = {"fieldManager": "ann", "force": "true"} if content_type == APPLY_PATCH else {}
    kind = content_type if method == "PATCH" else "application/json"
    return cluster.internals.handle(Request(method, path, query, body, kind, user="ann", groups=()))


def role(name: str, rules: list[dict[str, Any]], kind: str = "Role", **more: Any) -> dict[str, Any]:
    return {"apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": {"name": name}, "rules": rules, **more}


def binding(name: str, kind: str, role_name: str) -> dict[str, Any]:
    ref = {"apiGroup": GROUP, "kind": kind, "name": role_name}
    return {"apiVersion": f"{GROUP}/v1", "kind": "RoleBinding", "metadata": {"name": name}, "roleRef": ref}


def test_a_role_may_hold_what_its_author_has(cluster: Cluster):
    assert send(cluster, "POST", ROLES, role("r", GET_PODS)).ok
    refused = send(cluster, "POST", ROLES, role("s", GET_SECRETS))
    assert refused.code == 403
    assert refused.body["message"] == (
        'roles.rbac.authorization.k8s.io "s" is forbidden: user "ann" (groups=["system:authenticated"]) is attempting '
        "to grant RBAC permissions not currently held:\n"
        '{APIGroups:[""], Resources:["secrets"], Verbs:["get"]}'
    )


@pytest.mark.parametrize(
    ("method", "content_type"),
    [("PUT", ""), ("PATCH", MERGE_PATCH), ("PATCH", APPLY_PATCH)],
    ids=["put", "patch", "apply"],
)
def test_every_way_to_write_is_checked(cluster: Cluster, method: str, content_type: str):
    assert send(cluster, "POST", ROLES, role("r", GET_PODS)).ok
    assert send(cluster, method, f"{ROLES}/r", role("r", GET_SECRETS), content_type).code == 403
    assert send(cluster, method, f"{ROLES}/new", role("new", GET_SECRETS), content_type).code in (403, 404)


def test_a_label_is_a_change_but_garbage_collection_is_none(cluster: Cluster):
    path = f"{ROLES}/secrets"
    assert send(cluster, "PATCH", path, {"metadata": {"labels": {"a": "b"}}}).code == 403
    assert send(cluster, "PATCH", path, {"metadata": {"finalizers": ["example.com/x"]}}).ok


def test_a_binding_needs_the_permissions_of_the_role_or_the_verb_bind(cluster: Cluster):
    assert send(cluster, "POST", BINDINGS, binding("a", "ClusterRole", "pods")).ok
    assert send(cluster, "POST", BINDINGS, binding("b", "ClusterRole", "view")).ok
    assert send(cluster, "POST", BINDINGS, binding("c", "ClusterRole", "edit")).code == 403


def test_the_permissions_of_a_missing_role_can_not_be_compared(cluster: Cluster):
    refused = send(cluster, "POST", BINDINGS, binding("a", "Role", "ghost"))
    assert (refused.code, refused.body["message"]) == (404, 'rolebindings.rbac.authorization.k8s.io "ghost" not found')


def test_only_who_may_do_everything_lets_a_role_gather_rules(cluster: Cluster):
    rule = {"clusterRoleSelectors": [{"matchLabels": {"a": "b"}}]}
    refused = send(cluster, "POST", f"{API}/clusterroles", role("r", [], "ClusterRole", aggregationRule=rule))
    assert refused.body["message"] == (
        'clusterroles.rbac.authorization.k8s.io "r" is forbidden: '
        "must have cluster-admin privileges to use the aggregationRule"
    )


def test_roles_that_could_not_be_looked_up_are_reported(cluster: Cluster):
    cluster.kubectl("create clusterrolebinding lost --clusterrole=nope --user=ann")
    message = send(cluster, "POST", ROLES, role("s", GET_SECRETS)).body["message"]
    assert message.endswith('; resolution errors: [roles.rbac.authorization.k8s.io "nope" not found]')


def test_who_may_escalate_may_write_any_role(cluster: Cluster):
    cluster.kubectl(f"create clusterrole escalate --verb=escalate --resource=roles.{GROUP}")
    cluster.kubectl("create clusterrolebinding escalate --clusterrole=escalate --user=ann")
    assert send(cluster, "POST", ROLES, role("s", GET_SECRETS)).ok
