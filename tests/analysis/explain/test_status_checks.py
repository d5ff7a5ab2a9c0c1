"""Mistakes in quotas, roles and bindings, and conditions that report a problem."""

import pytest

from k8scourse.analysis.explain.access_checks import check_binding, check_role
from k8scourse.analysis.explain.status_checks import check_conditions, check_quota
from k8scourse.api import Cluster


def with_status(kind: str, **status: object) -> dict:
    return {"kind": kind, "metadata": {"name": "a"}, "status": status}


def test_a_quota_is_used_up_when_a_quantity_reaches_its_limit() -> None:
    hard = {"cpu": "1", "memory": "1Gi", "pods": "9", "secrets": "1"}
    quota = with_status("ResourceQuota", hard=hard, used={"cpu": "999m", "memory": "1024Mi", "pods": "10"})
    assert [reason.facts["resource"] for reason in check_quota(Cluster(), quota)] == ["memory", "pods"]


@pytest.mark.parametrize(
    ("condition", "bad"),
    [
        ("Ready", ["False", "Unknown"]),
        ("DiskPressure", ["True", "Unknown"]),
        ("Degraded", ["True", "Unknown"]),
        ("Complete", []),
    ],
)
def test_the_type_of_a_condition_decides_which_status_is_bad(condition: str, bad: list[str]) -> None:
    obj = with_status(
        "Thing", conditions=[{"type": condition, "status": value} for value in ("True", "False", "Unknown")]
    )
    assert [reason.facts["value"] for reason in check_conditions(obj)] == bad


@pytest.mark.parametrize(
    ("namespace", "options", "codes"),
    [
        ("default", "--role=reader --user=ann --serviceaccount=default:robot", []),
        ("default", "--role=reader --user=ann --serviceaccount=kube-public:robot", ["account_missing"]),
        ("default", "--role=reader", ["binding_is_empty"]),
        ("default", "--clusterrole=view --user=ann", ["role_unused"]),
        ("default", "--clusterrole=reader --user=ann", ["binding_lacks_role", "role_unused"]),
        ("kube-public", "--role=reader --serviceaccount=default:robot", ["binding_lacks_role", "role_unused"]),
    ],
)
def test_a_binding_finds_its_role_and_accounts_by_kind_and_namespace(namespace, options, codes) -> None:
    cluster = Cluster()
    cluster.kubectl("create serviceaccount robot")
    cluster.kubectl("create role reader --verb=get --resource=pods")
    cluster.kubectl(f"create rolebinding readers -n {namespace} {options}")
    binding = cluster.get("rolebinding", "readers", namespace=namespace)
    reasons = [*check_binding(cluster, binding), *check_role(cluster, cluster.get("role", "reader"))]
    assert [reason.code for reason in reasons] == codes
