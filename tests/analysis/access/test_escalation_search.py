"""The search for privilege escalation paths to cluster-admin."""

import pytest

from k8scourse import Cluster
from k8scourse.views import access
from tests.support.analysis.escalation import way_of
from tests.support.analysis.policies import binding, role

RBAC = "rbac.authorization.k8s.io"


@pytest.mark.parametrize(
    ("rule", "text"),
    [
        ("{apiGroups: [''], resources: [pods], verbs: [create]}", "create a pod in namespace prod that runs as"),
        (
            "{apiGroups: [apps], resources: [deployments], verbs: [create]}",
            "create a workload (deployments.apps) in namespace prod that runs as service account "
            "prod/operator, and use its token",
        ),
        ("{apiGroups: [''], resources: [serviceaccounts/token], verbs: [create]}", "request a token for"),
        ("{apiGroups: [''], resources: [serviceaccounts], verbs: [impersonate]}", "send requests as service account"),
        ("{apiGroups: [''], resources: [secrets], verbs: [create, get]}", "create a token Secret for"),
    ],
)
def test_a_right_in_the_namespace_of_a_strong_service_account_is_that_of_the_account(
    cluster: Cluster, rule: str, text: str
) -> None:
    way = way_of(cluster, role("r", rule) + binding("Role/r", "User/ann"))
    assert way
    assert len(way.steps) == 1
    assert way.steps[0].text.startswith(text)
    assert way.steps[0].matches[0].role == ("Role", "prod", "r")


@pytest.mark.parametrize(
    "rule",
    [
        "{apiGroups: [''], resources: [pods], verbs: [get, list, delete]}",
        "{apiGroups: [''], resources: [secrets], verbs: [list]}",
        "{apiGroups: [''], resources: [serviceaccounts/token], resourceNames: [default], verbs: [create]}",
        f"{{apiGroups: [{RBAC}], resources: [rolebindings, roles], verbs: ['create', update, patch]}}",
    ],
)
def test_other_permissions_there_lead_nowhere(cluster: Cluster, rule: str) -> None:
    assert not way_of(cluster, role("r", rule) + binding("Role/r", "User/ann"))


def test_the_token_of_a_running_pod_is_taken_by_exec(cluster: Cluster) -> None:
    rule = role("r", "{apiGroups: [''], resources: [pods/exec], verbs: [create]}") + binding("Role/r", "User/ann")
    assert not way_of(cluster, rule)
    spec = {"serviceAccountName": "operator", "containers": [{"name": "c", "image": "nginx"}]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "op", "namespace": "prod"}, "spec": spec})
    cluster.run("10s")
    assert way_of(cluster, rule).steps[0].text.startswith("run a command in pod prod/op")


def test_binding_needs_the_verb_bind_and_a_binding_to_write(cluster: Cluster) -> None:
    write = f"{{apiGroups: [{RBAC}], resources: [clusterrolebindings], verbs: [create]}}"
    bind = f"{{apiGroups: [{RBAC}], resources: [clusterroles], verbs: [bind]}}"
    bound = binding("ClusterRole/r", "User/ann", "")
    assert not way_of(cluster, role("r", write, "") + bound)
    assert not way_of(cluster, role("r", bind, "") + bound)
    way = way_of(cluster, role("r", f"{write}, {bind}", "") + bound)
    assert [step.text for step in way.steps] == ["bind ClusterRole cluster-admin to itself for the whole cluster"]
    assert len(way.steps[0].matches) == 2


def test_a_role_that_one_may_escalate_becomes_everything(cluster: Cluster) -> None:
    rule = f"{{apiGroups: [{RBAC}], resources: [clusterroles], verbs: [update, escalate]}}"
    way = way_of(cluster, role("r", rule, "") + binding("ClusterRole/r", "User/ann", ""))
    assert way.steps[0].text.startswith("add a wildcard rule to its own ClusterRole")


def test_impersonating_users_and_groups_is_everything(cluster: Cluster) -> None:
    rule = "{apiGroups: [''], resources: [users, groups], verbs: [impersonate]}"
    way = way_of(cluster, role("r", rule, "") + binding("ClusterRole/r", "User/ann", ""))
    assert "in group system:masters" in way.steps[0].text


def test_a_way_of_two_steps_is_found_and_closed_by_taking_one_away(cluster: Cluster) -> None:
    step = role("r", "{apiGroups: [''], resources: [serviceaccounts/token], verbs: [create]}")
    first, second = binding("Role/r", "User/ann"), binding("ClusterRole/edit", "ServiceAccount/prod/bot")
    limited = step.replace("verbs", "resourceNames: [bot], verbs")
    way = way_of(cluster, limited + first + second)
    assert [one.actor for one in way.steps] == ["user ann", "service account prod/bot"]
    cluster.delete("rolebinding", "edit-bot", namespace="prod")
    after = access.who_could_become_admin(cluster, "ann").all[0]
    assert not after
    assert after.reached == ("service account prod/bot",)


def test_who_is_admin_already_needs_no_step(cluster: Cluster) -> None:
    way = way_of(cluster, "", "service account prod/operator")
    assert way.is_admin
    assert not way.steps


def test_the_default_role_edit_is_not_harmless(cluster: Cluster) -> None:
    assert way_of(cluster, binding("ClusterRole/edit", "User/ann"))
    assert not access.who_could_become_admin(cluster, "group devs")
