"""Goals share what they have in common and skip what they do not look at, and this changes no verdict."""

from collections.abc import Sequence
from pathlib import Path

import pytest

from k8scourse.checking.recording import record_test
from k8scourse.kube.machinery.duration import SECOND
from tests.support.checking.exercises import grade, make_exercise
from tests.support.small_tasks import create, goal, small_attempt

VISITORS = {"start_visitors": "http://web"}


def verdicts(folder: Path, answer: str, *tests: tuple[Sequence[object], object]) -> list[str]:
    goals = [{"goal": "Yes.", "feedback": "No.", "do": do, "expect": [expect]} for do, expect in tests]
    task = make_exercise(folder, "stage: orders", goals=goals)
    return [goal.verdict for goal in grade(task, answer).goals]


@pytest.mark.slow
def test_goals_that_begin_with_the_same_orders_do_not_affect_each_other(tmp_path: Path) -> None:
    orders = [VISITORS, {"order_prints": 3}]
    assert verdicts(
        tmp_path,
        "kubectl get pods",
        ([*orders, {"run": "1m"}], {"printed": 3}),
        (orders, {"printed": 3}),
        ([VISITORS, {"order_prints": 2}, {"run": "1m"}], {"printed": 3}),
        (orders, {"output": {"exit": 0}}),
        ([*orders, {"run": "5s"}], {"failed_requests": {"at_most": 0}}),
    ) == ["passed", "failed", "failed", "passed", "passed"]


@pytest.mark.slow
def test_a_refused_order_fails_every_goal_that_begins_with_it(tmp_path: Path) -> None:
    test = [VISITORS, {"order_prints": 1}], {"waiting": 1}
    assert verdicts(tmp_path, "kubectl delete service redis", test, test) == ["failed", "failed"]


def test_goals_that_begin_with_a_wait_share_neither_its_length_nor_their_later_steps(tmp_path):
    goals = (
        goal("a", do=[{"run": "5s"}, {"shell": create("a", "b")}]),
        goal("b", do=[{"run": "5s"}]),
        goal("c", do=[{"run": "9s"}, {"show": "Soon."}, {"run": "1s"}]),
        goal("d", after=["a", "b"]),
    )
    attempt = small_attempt(tmp_path, *goals, wait="2s")
    assert [outcome.verdict for outcome in attempt.check().goals] == ["passed", "failed", "failed", "pending"]
    ends = {name: (end.now - attempt.cluster.now) // SECOND for name, end in attempt.runner.ends.items()}
    assert ends == {"a": 7, "b": 7, "c": 12}
    test = record_test(attempt.runner, attempt.instance.goals[2])
    moments = [(moment.caption, (moment.cluster.now - test.started) // SECOND) for moment in test.moments]
    assert moments == [("Soon.", 9), ("", 10)]
