"""A task's picture hides only what is still to be found."""

from pathlib import Path

import pytest

from k8scourse.authoring.help_validation import fault_variants
from k8scourse.content.loader import find_task
from k8scourse.course import Attempt
from k8scourse.widgets import TaskWorkbench
from tests.support.widgets.workbench import View, open_task

pytestmark = pytest.mark.slow

DENY = """apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: mine}
spec: {podSelector: {matchLabels: {app: redis}}}
"""
WALL = 'data-style="wall"'


def scene(view: View) -> str:
    view.send("state")
    view.wait_until_current()
    return view.workbench.panels.live.present["scene"]


def test_the_role_in_the_editor_is_drawn_and_its_binding_only_while_the_task_is_solved(tmp_path: Path) -> None:
    binding = "RoleBinding/default/support-team"
    view = open_task("rbac/read-the-logs", tmp_path)
    assert "Role/default/support" in scene(view)
    assert binding not in scene(view)
    view.workbench.attempt.apply_solution()
    assert binding in scene(view)
    assert binding in scene(open_task("rbac/read-the-logs", tmp_path))
    view.send("start_over")
    assert binding not in scene(view)


def test_the_learners_policy_has_a_wall_in_the_preview_and_after_apply(tmp_path: Path) -> None:
    view = open_task("network-policies/protect-the-orders", tmp_path)
    view.send("preview", is_on=True)
    view.send("act", action=["write", "policy.yaml", DENY])
    assert WALL not in scene(view)
    assert WALL in view.workbench.panels.live.preview["scene"]
    view.run("kubectl apply -f policy.yaml")
    assert WALL in scene(view)


def test_the_policies_of_others_have_a_wall_once_they_are_looked_up(tmp_path: Path) -> None:
    view = open_task("network-policies/defaced-gallery", tmp_path)
    view.run("kubectl get networkpolicies; kubectl annotate networkpolicies --all a=b")
    assert WALL not in scene(view)
    view.run("kubectl get networkpolicies -o yaml")
    assert WALL in scene(view)


def test_a_released_volume_appears_when_it_is_listed_and_no_disk_looks_empty(tmp_path: Path) -> None:
    task = find_task("storage/empty-gallery")
    variant = next(one for one in fault_variants(task) if one.values["fault"]["name"] == "released")
    view = View(TaskWorkbench(Attempt(task, variant, tmp_path)))
    assert ("Released" in scene(view), scene(view).count('data-style="unknown"')) == (False, 1)
    view.run("kubectl get pv")
    assert ("Released" in scene(view), scene(view).count('data-style="unknown"')) == (True, 2)


def test_the_budget_that_blocks_a_drain_is_not_drawn(tmp_path: Path) -> None:
    assert "PodDisruptionBudget" not in scene(open_task("taints/finish-a-drain", tmp_path))
