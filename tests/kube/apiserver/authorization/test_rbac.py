"""Decisions by roles and bindings. Source: kubernetes pkg/registry/rbac/validation/rule_test.go, rbac_test.go"""

from typing import Any

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.authorization.policy import GROUP, Policy
from k8scourse.kube.apiserver.authorization.rbac import decide
from k8scourse.kube.apiserver.request import RequestInfo, request_info
from k8scourse.kube.apiserver.users import UserInfo

READER = {"kind": "ClusterRole", "metadata": {"name": "reader"}, "rules": []}
LIST_PODS = request_info("GET", "/api/v1/namespaces/dev/pods")


def role(name: str, verbs: list[str], namespace: str = "", **more: Any) -> dict[str, Any]:
    """A role for pods."""
    where = {"namespace": namespace} if namespace else {}
    rules = [{"apiGroups": [""], "resources": ["pods"], "verbs": verbs, **more}]
    return {"kind": "Role" if namespace else "ClusterRole", "metadata": {"name": name, **where}, "rules": rules}


def binding(name: str, role: str, *subjects: dict[str, Any], namespace: str = "", kind: str = "ClusterRole") -> Any:
    where = {"namespace": namespace} if namespace else {}
    ref = {"apiGroup": GROUP, "kind": kind, "name": role}
    return {"metadata": {"name": name, **where}, "roleRef": ref, "subjects": list(subjects)}


def user(name: str) -> dict[str, Any]:
    return {"kind": "User", "apiGroup": GROUP, "name": name}


def may(policy: Policy, name: str, info: RequestInfo = LIST_PODS, groups: tuple[str, ...] = ()) -> bool:
    return decide(policy, UserInfo(name, groups), info).allowed


def test_a_cluster_role_holds_where_its_binding_is():
    reader = role("reader", ["list"])
    in_dev = Policy([], [reader], [binding("b", "reader", user("ann"), namespace="dev")], [])
    assert may(in_dev, "ann")
    assert not may(in_dev, "ann", request_info("GET", "/api/v1/namespaces/prod/pods"))
    assert not may(in_dev, "ann", request_info("GET", "/api/v1/pods"))
    everywhere = Policy([], [reader], [], [binding("b", "reader", user("ann"))])
    assert may(everywhere, "ann", request_info("GET", "/api/v1/pods"))


def test_a_role_without_a_binding_grants_nothing():
    assert not may(Policy([role("r", ["list"], "dev")], [role("r", ["list"])]), "ann")


def test_the_reason_names_binding_role_and_subject():
    bot = {"kind": "ServiceAccount", "name": "bot"}
    policy = Policy([role("r", ["list"], "dev")], [], [binding("b", "r", bot, namespace="dev", kind="Role")], [])
    verdict = decide(policy, UserInfo("system:serviceaccount:dev:bot"), LIST_PODS)
    assert verdict.reason == 'RBAC: allowed by RoleBinding "b/dev" of Role "r" to ServiceAccount "bot/dev"'


def test_a_rejection_names_only_the_roles_that_do_not_exist():
    policy = Policy([], [], [binding("b", "nope", user("ann"), namespace="dev", kind="Role")], [])
    assert decide(policy, UserInfo("ann"), LIST_PODS).reason == (
        'RBAC: role.rbac.authorization.k8s.io "nope" not found'
    )
    assert decide(policy, UserInfo("bob"), LIST_PODS).reason == ""


def test_what_holds_for_one_name_does_not_hold_for_the_next():
    cluster = Cluster(nodes=0)
    cluster.kubectl("create clusterrole one --verb=get --resource=configmaps --resource-name=a")
    cluster.kubectl("create clusterrolebinding one --clusterrole=one --user=ann")
    cluster.kubectl("create configmap a")
    cluster.kubectl("create configmap b")
    assert [cluster.kubectl(f"get cm {name}", user="ann", groups=()).exit_code for name in "aba"] == [0, 1, 0]


def test_a_binding_that_goes_takes_its_grant_with_it_and_a_fork_keeps_it():
    cluster = Cluster(nodes=0)
    cluster.kubectl("create rolebinding ann --clusterrole=view --user=ann")
    assert cluster.kubectl("get pods", user="ann", groups=()).exit_code == 0
    fork = cluster.fork()
    cluster.kubectl("delete rolebinding ann")
    assert cluster.kubectl("get pods", user="ann", groups=()).exit_code == 1
    assert fork.kubectl("get pods", user="ann", groups=()).exit_code == 0
