"""Each reported escalation path is executed and must end with cluster-admin permissions."""

import base64

import pytest

from k8scourse import Cluster
from k8scourse.views import access
from tests.support.analysis.policies import binding, role

RBAC = "rbac.authorization.k8s.io"
ADMIN = binding("ClusterRole/cluster-admin", "ServiceAccount/prod/bot", "")
BOT = "system:serviceaccount:prod:bot"
SECRET = """\
apiVersion: v1
kind: Secret
metadata: {name: t, namespace: prod, annotations: {kubernetes.io/service-account.name: bot}}
type: kubernetes.io/service-account-token
"""


def play(cluster: Cluster, line: str, stdin: str | None = None) -> str:
    """What ann's kubectl prints; fails where it is refused."""
    output = cluster.kubectl(line, stdin, user="ann", groups=())
    assert output.ok, output.stderr
    return output.stdout


def is_admin(cluster: Cluster, flags: str = "") -> bool:
    """Whether ann's kubectl, with *flags*, may do everything."""
    return cluster.kubectl(f"auth can-i '*' '*' -A {flags}", user="ann", groups=()).ok


def test_a_token_that_one_may_ask_for(cluster: Cluster) -> None:
    rule = "{apiGroups: [''], resources: [serviceaccounts/token], verbs: [create]}"
    cluster.apply(ADMIN + role("r", rule) + binding("Role/r", "User/ann"))
    assert access.who_could_become_admin(cluster, "ann")
    assert is_admin(cluster, f"--token={play(cluster, 'create token bot -n prod')}")


def test_a_token_that_a_controller_writes_into_a_secret(cluster: Cluster) -> None:
    cluster.apply(ADMIN + role("r", "{apiGroups: [''], resources: [secrets], verbs: [create, get]}"))
    cluster.apply(binding("Role/r", "User/ann"))
    assert access.who_could_become_admin(cluster, "ann")
    play(cluster, "create -f -", SECRET)
    token = base64.b64decode(play(cluster, "get secret t -n prod -o jsonpath={.data.token}")).decode()
    assert is_admin(cluster, f"--token={token}")


@pytest.mark.parametrize(
    ("resources", "flags"), [("serviceaccounts", f"--as={BOT}"), ("users, groups", "--as=x --as-group=system:masters")]
)
def test_impersonation(cluster: Cluster, resources: str, flags: str) -> None:
    rule = f"{{apiGroups: [''], resources: [{resources}], verbs: [impersonate]}}"
    cluster.apply(ADMIN + role("r", rule, "") + binding("ClusterRole/r", "User/ann", ""))
    assert access.who_could_become_admin(cluster, "ann")
    assert is_admin(cluster, flags)


def test_a_binding_to_a_role_that_one_may_bind(cluster: Cluster) -> None:
    write = f"{{apiGroups: [{RBAC}], resources: [clusterrolebindings], verbs: [create]}}"
    bind = f"{{apiGroups: [{RBAC}], resources: [clusterroles], verbs: [bind]}}"
    cluster.apply(role("r", f"{write}, {bind}", "") + binding("ClusterRole/r", "User/ann", ""))
    assert access.who_could_become_admin(cluster, "ann")
    play(cluster, "create clusterrolebinding mine --clusterrole=cluster-admin --user=ann")
    assert is_admin(cluster)


def test_more_rules_in_ones_own_role(cluster: Cluster) -> None:
    rule = f"{{apiGroups: [{RBAC}], resources: [clusterroles], verbs: [get, patch, escalate]}}"
    cluster.apply(role("r", rule, "") + binding("ClusterRole/r", "User/ann", ""))
    assert access.who_could_become_admin(cluster, "ann")
    change = '[{"op": "add", "path": "/rules/-", "value": {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}}]'
    play(cluster, f"patch clusterrole r --type=json -p '{change}'")
    assert is_admin(cluster)


def test_without_the_special_verbs_neither_is_possible(cluster: Cluster) -> None:
    rule = f"{{apiGroups: [{RBAC}], resources: [clusterroles, clusterrolebindings], verbs: [get, create, patch]}}"
    cluster.apply(role("r", rule, "") + binding("ClusterRole/r", "User/ann", ""))
    assert not access.who_could_become_admin(cluster, "ann")
    bound = cluster.kubectl(
        "create clusterrolebinding mine --clusterrole=cluster-admin --user=ann", user="ann", groups=()
    )
    assert "attempting to grant RBAC permissions not currently held" in bound.stderr
