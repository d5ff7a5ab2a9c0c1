"""An object that the learner may change must still be there, or have a successor."""

from pathlib import Path

import pytest

from tests.course.checking.rules.test_practice import GOAL, SCALE, policy
from tests.course.conftest import grade, make_exercise

SCENARIO = """
setup:
- kubectl: create deployment web --image=nginx
- create: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: old}, spec: {policyTypes: [Ingress]}}
rules:
  allow: [{kind: Deployment}, {kind: NetworkPolicy}]
"""


@pytest.mark.parametrize(("direction", "is_lost"), [("Ingress", False), ("Egress", True)])
def test_a_renamed_policy_is_lost_only_if_it_isolates_less(tmp_path: Path, direction: str, is_lost: bool) -> None:
    task = make_exercise(tmp_path, SCENARIO, GOAL, solution=SCALE)
    result = grade(task, f"{policy(policyTypes=[direction])}\nkubectl delete networkpolicy old\n{SCALE}")
    assert result.has_violation == is_lost, result.notes
