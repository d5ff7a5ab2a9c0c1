"""Policies of Jobs (kubernetes: pkg/controller/job/{pod_failure_policy,success_policy}_test.go)."""

import pytest

from k8scourse.kube.controllers.job_indexes import Indexes
from k8scourse.kube.controllers.job_policies import FailurePolicyResult, match_failure_policy, match_success_policy
from k8scourse.kube.machinery.objects import Object


def pod(*codes: int, init: tuple[int, ...] = (), **conditions: str) -> Object:
    def statuses(prefix: str, found: tuple[int, ...]) -> list[Object]:
        return [{"name": f"{prefix}{i}", "state": {"terminated": {"exitCode": code}}} for i, code in enumerate(found)]

    status = {
        "containerStatuses": statuses("c", codes),
        "initContainerStatuses": statuses("i", init),
        "conditions": [{"type": kind, "status": value} for kind, value in conditions.items()],
    }
    return {"metadata": {"name": "p", "namespace": "default"}, "status": status}


def codes(action: str, operator: str, *values: int, container: str | None = None) -> Object:
    requirement: Object = {"operator": operator, "values": list(values)}
    if container is not None:
        requirement["containerName"] = container
    return {"action": action, "onExitCodes": requirement}


def condition(action: str, kind: str, status: str = "True") -> Object:
    return {"action": action, "onPodConditions": [{"type": kind, "status": status}]}


@pytest.mark.parametrize(
    ("rules", "failed", "expected"),
    [
        ([], pod(1), FailurePolicyResult(None, True, None)),
        ([codes("Ignore", "In", 1, 2)], pod(2), FailurePolicyResult(None, False, "Ignore")),
        ([codes("Ignore", "In", 1)], pod(3), FailurePolicyResult(None, True, None)),
        ([codes("Count", "NotIn", 1)], pod(3), FailurePolicyResult(None, True, "Count")),
        ([codes("Count", "NotIn", 1)], pod(0), FailurePolicyResult(None, True, None)),
        ([codes("FailIndex", "In", 1)], pod(1), FailurePolicyResult(None, True, "FailIndex")),
        ([codes("Ignore", "In", 1, container="c1")], pod(1, 0), FailurePolicyResult(None, True, None)),
        ([codes("Ignore", "In", 1, container="c1")], pod(0, 1), FailurePolicyResult(None, False, "Ignore")),
        ([codes("Ignore", "In", 7)], pod(0, init=(7,)), FailurePolicyResult(None, False, "Ignore")),
        (
            [condition("Ignore", "DisruptionTarget")],
            pod(1, DisruptionTarget="True"),
            FailurePolicyResult(None, False, "Ignore"),
        ),
        (
            [condition("Ignore", "DisruptionTarget")],
            pod(1, DisruptionTarget="False"),
            FailurePolicyResult(None, True, None),
        ),
        ([codes("Count", "In", 1), codes("Ignore", "In", 1)], pod(1), FailurePolicyResult(None, True, "Count")),
    ],
)
def test_the_first_rule_that_matches_decides(rules: list[Object], failed: Object, expected: FailurePolicyResult):
    """TestMatchPodFailurePolicy."""
    assert match_failure_policy({"rules": rules}, failed) == expected


def test_the_message_names_what_failed_the_job():
    rules = [codes("Ignore", "In", 9), codes("FailJob", "In", 42)]
    assert match_failure_policy({"rules": rules}, pod(0, 42)).message == (
        "Container c1 for pod default/p failed with exit code 42 matching FailJob rule at index 1"
    )
    rules = [condition("FailJob", "ConfigIssue")]
    assert match_failure_policy({"rules": rules}, pod(1, ConfigIssue="True")).message == (
        "Pod default/p has condition ConfigIssue matching FailJob rule at index 0"
    )


@pytest.mark.parametrize(
    ("rules", "succeeded", "expected"),
    [
        ([{"succeededIndexes": "0-2"}], "0-2,5", 0),
        ([{"succeededIndexes": "0-2"}], "0,1", None),
        ([{"succeededIndexes": "0-2", "succeededCount": 2}], "0,2", 0),
        ([{"succeededIndexes": "0-2", "succeededCount": 2}], "0,5", None),
        ([{"succeededCount": 3}], "1,4,7", 0),
        ([{"succeededIndexes": "9"}, {"succeededCount": 1}], "3", 1),
        ([{"succeededCount": 1}], "", None),
    ],
)
def test_enough_indexes_are_enough(rules: list[Object], succeeded: str, expected: int | None):
    """TestMatchSuccessPolicy."""
    found = match_success_policy({"rules": rules}, 10, Indexes.parse(succeeded, 10))
    assert found == (None if expected is None else f"Matched rules at index {expected}")
