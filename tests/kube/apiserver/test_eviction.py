"""Why an eviction is refused (pkg/registry/core/pod/storage/eviction_test.go)."""

from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.kube.apiserver.request import Request

SYNC_FAILED = {"type": "DisruptionAllowed", "status": "False", "reason": "SyncFailed", "message": "no owner"}
TOO_FEW = {"type": "DisruptionAllowed", "status": "False", "reason": "InsufficientPods", "message": ""}
OTHER = {"type": "DisruptionAllowed", "status": "False", "reason": "Frozen", "message": "until Monday"}


@pytest.mark.parametrize(
    ("status", "told"),
    [
        (
            {"desiredHealthy": 2, "currentHealthy": 2, "conditions": [TOO_FEW]},
            "needs 2 healthy pods and has 2 currently",
        ),
        (
            {"desiredHealthy": 2, "currentHealthy": 2, "conditions": [SYNC_FAILED]},
            "does not allow evicting pods currently because it failed sync: no owner",
        ),
        (
            {"desiredHealthy": 1, "currentHealthy": 2, "conditions": [OTHER]},
            "does not allow evicting pods currently (Frozen): until Monday",
        ),
        ({"desiredHealthy": 1, "currentHealthy": 2}, "does not allow evicting pods currently"),
    ],
)
def test_a_budget_reports_why_it_blocks_evictions(status: dict[str, Any], told: str) -> None:
    # Without the controller that would write the status anew.
    cluster = Cluster.from_config(
        {"nodes": 1, "flags": {"kube-controller-manager": {"controllers": "*,-disruption-controller"}}}
    )
    cluster.kubectl("run web --image=nginx --labels=app=web")
    budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "b"}}
    cluster.create({**budget, "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "web"}}}})
    numbers = {"observedGeneration": 1, "disruptionsAllowed": 0, "expectedPods": 2}
    cluster.patch("pdb", "b", {"status": {**numbers, **status}}, subresource="status")
    body = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "web"}}
    answer = cluster.internals.handle(Request("POST", "/api/v1/namespaces/default/pods/web/eviction", body=body))
    assert answer.code == 429
    assert answer.body["details"]["causes"][0]["message"] == f"The disruption budget b {told}"
