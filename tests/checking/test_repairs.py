"""In an exercise that starts from an export, only the repair that the task describes earns points."""

from pathlib import Path

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.tasks.model import Task
from k8scourse.tasks.solution import parse_solution
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.exports import Object, exported

pytestmark = pytest.mark.slow

MAILER = {"kind": "Deployment", "name": "mailer", "namespace": "shop"}
WORKS = {"id": "works", "points": 1, "goal": "It runs.", "expect": [{"works": MAILER}]}
SETTING = {
    "id": "setting",
    "points": 1,
    "goal": "`HOST` is `mail`.",
    "expect": [{"effects": {**MAILER, "has": {"variable": {"HOST": "mail"}}}}],
}
SOLUTION = "kubectl set env deployment/mailer HOST=mail -n shop\nkubectl rollout status deployment/mailer -n shop\n"
GUESS = "kubectl set env deployment/mailer FOO=bar -n shop"


def verdicts(goals: list[Object], answer: str, *, has_solution: bool = False) -> list[str]:
    items = [item for item in exported(kinds="nodes,all") if item["metadata"].get("namespace") != "default"]
    raw = {
        "title": "Outage",
        "type": "exercise",
        "task": "Repair it.",
        "cluster": {"export": items},
        "parts": [{"type": "shell"}],
        "wait": "2m",
        "goals": goals,
    }
    solution = parse_solution({**raw, "solution": SOLUTION}) if has_solution else None
    task = Task("outages/mailer", Path(), raw, solution=solution)
    return [goal.verdict for goal in check_answer(task, task.variant(SELF_STUDY), {"": answer}).goals]


@pytest.mark.fast
def test_a_guess_leaves_the_goal_undecided() -> None:
    assert verdicts([WORKS, SETTING], GUESS) == ["pending", "failed"]


def test_the_repair_that_the_goals_demand_passes_without_the_solution() -> None:
    assert verdicts([WORKS, SETTING], SOLUTION) == ["passed", "passed"]
    assert verdicts([WORKS, SETTING], "kubectl get pods -A") == ["failed", "failed"]


def test_the_solution_vouches_for_a_repair_that_no_goal_describes() -> None:
    assert verdicts([WORKS], SOLUTION, has_solution=True) == ["passed"]
    assert verdicts([WORKS], GUESS, has_solution=True) == ["pending"]


def test_what_the_export_of_a_task_lacks_does_not_exist() -> None:
    expect = [
        {"can_i": {"user": "ann", "verb": "get", "resource": "pods", "allowed": False}},
        {"connect": {"from": "shop/db-0", "to": "svc/shop/web", "port": 80, "allowed": True}},
        {"count": {"kind": "Pod", "namespace": "shop", "where": {"spec.nodeName": "n2"}, "equals": 1}},
    ]
    goal = {"id": "drained", "points": 1, "goal": "n2 is drained.", "expect": expect}
    assert verdicts([goal], "kubectl drain n2 --ignore-daemonsets") == ["passed"]
