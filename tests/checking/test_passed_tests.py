"""A milestone keeps its passed goals while its files are unchanged, and that changes no result."""

from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from k8scourse.checking.checker import EarlierChecks, check_session
from k8scourse.checking.goal_runner import GoalRunner, finish
from k8scourse.course import Attempt
from tests.support.effort import examples

pytestmark = pytest.mark.slow

MILESTONE = "project/albums"
WRONG = "sed -i 's/ALBUMS_URL/ALBUMS_HOST/' shop/web.yaml"
UNDECIDED = "sed -i 's/photo-shop:1.0/example.com\\/unknown:1/' shop/albums.yaml"
COMMANDS = [
    WRONG,
    UNDECIDED,
    "sed -i 's/ALBUMS_HOST/ALBUMS_URL/' shop/web.yaml",
    "kubectl apply -f shop/",
    "kubectl delete deployment albums",
    "kubectl set image deployment/albums '*=example.com/unknown:1'",
    "sleep 60",
]


def solved(folder: str | Path) -> Attempt:
    attempt = Attempt.open(MILESTONE, folder)
    attempt.apply_solution()
    return attempt


@settings(max_examples=examples(5))
@given(st.lists(st.sampled_from([*COMMANDS, "undo", "interrupt"]), min_size=2, max_size=5))
@example([WRONG, "kubectl apply -f shop/", "undo", "undo"])
@example([UNDECIDED, "interrupt", "kubectl apply -f shop/", "undo", "undo"])
def test_a_check_gives_the_result_of_a_check_from_nothing(steps: list[str]) -> None:
    with TemporaryDirectory() as folder:
        attempt = solved(folder)
        for step in steps:
            if step == "undo":
                attempt.undo()
            elif step == "interrupt":
                attempt.run(f"echo '# {len(attempt.session.commands)}' >> shop/web.yaml")
                next(attempt.check_in_steps(), None)
            else:
                attempt.run(step)
            assert attempt.check() == finish(check_session(attempt.session, attempt.answers(), EarlierChecks()))


def test_no_test_runs_twice_for_the_same_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    tested = []
    run_test = GoalRunner._failure_with_any_timing
    monkeypatch.setattr(
        GoalRunner, "_failure_with_any_timing", lambda runner, goal: tested.append(goal.id) or run_test(runner, goal)
    )
    attempt = solved(tmp_path)
    interrupted = attempt.check_in_steps()
    next(interrupted)
    attempt.run("kubectl delete pods --all")
    assert attempt.check().complete
    attempt.run("kubectl apply -f shop/")
    assert attempt.check().complete
    assert tested == [goal.id for goal in attempt.instance.goals]
