"""A result and its feedback apply only to the work that was checked."""

from types import SimpleNamespace

import pytest

from k8scourse.course import Attempt
from k8scourse.session.actions import Action
from k8scourse.widgets.check_scheduler import CheckScheduler, Purpose
from tests.support.small_tasks import create, goal, question, small_attempt


@pytest.fixture
def attempt(tmp_path) -> Attempt:
    return Attempt.open("concepts/first-pod", tmp_path)


@pytest.fixture
def scheduler(attempt) -> CheckScheduler:
    return CheckScheduler(attempt, lambda: iter(()))


def check(scheduler: CheckScheduler) -> None:
    scheduler.request(Purpose.VERDICT)
    while scheduler.advance() is None:
        assert not scheduler.is_judged
    scheduler.note_result()


@pytest.mark.parametrize(
    ("command", "is_work"), [("kubectl get pods", False), ("kubectl delete pod hello", True), ("echo a > notes", True)]
)
def test_a_success_stands_until_the_cluster_or_a_file_is_changed(attempt, scheduler, command, is_work):
    attempt.apply_solution()
    check(scheduler)
    assert scheduler.is_complete
    attempt.run(command)
    assert scheduler.is_complete != is_work
    assert scheduler.is_due(has_draft=False) == is_work


def test_new_work_ends_the_diagnosis_of_a_failure_and_hides_its_feedback(attempt, scheduler):
    check(scheduler)
    assert (scheduler.running.purpose, scheduler.shows_feedback) == (Purpose.DIAGNOSIS, True)
    attempt.run("kubectl run hello --image=nginx:1.27")
    assert (scheduler.running, scheduler.shows_feedback) == (None, False)


def test_starting_over_forgets_the_result_and_the_request_for_feedback(scheduler):
    check(scheduler)
    assert scheduler.shown_result is not None
    scheduler.reset()
    assert (scheduler.shown_result, scheduler.shows_feedback) == (None, False)


def test_a_second_edit_of_a_file_is_new_work_although_it_shares_its_undo_step(attempt, scheduler):
    for text in ("first", "second"):
        attempt.write("notes", text)
        assert not scheduler.is_judged
        scheduler.check_now()
        assert scheduler.is_judged


@pytest.mark.parametrize(
    ("goals", "kind", "is_live"),
    [
        ([goal("a"), goal("b", withheld=True)], "exercise", True),
        ([goal("b", withheld=True)], "exercise", False),
        ([goal("a"), question("b")], "exercise", False),
        ([goal("a"), question("b")], "assigned incident", True),
        ([goal("a")], "exam", False),
    ],
)
def test_goals_are_checked_without_a_request_unless_that_would_give_something_away(tmp_path, goals, kind, is_live):
    scheduler = CheckScheduler(small_attempt(tmp_path, *goals, type=kind), lambda: iter(()))
    assert scheduler.is_due(has_draft=True) == is_live
    scheduler.request(Purpose.VERDICT)
    assert scheduler.is_due(has_draft=True)


@pytest.mark.parametrize(("name", "is_checked_again"), [("a", False), ("b", True)])
def test_a_cluster_that_changes_by_itself_is_checked_after_a_pause_unless_it_is_solved(
    tmp_path, monkeypatch, name, is_checked_again
):
    clock = SimpleNamespace(seconds=0, monotonic=lambda: clock.seconds)
    monkeypatch.setattr("k8scourse.widgets.check_scheduler.time", clock)

    def take_a_second():
        clock.seconds += 1
        yield

    attempt = small_attempt(tmp_path)
    scheduler = CheckScheduler(attempt, take_a_second)
    attempt.run(f"{create(name)}; kubectl run web --image=nginx")
    while scheduler.advance() is None:
        pass
    attempt.do(Action("wait", seconds=10))
    clock.seconds += 4
    assert not scheduler.is_due(has_draft=False)
    clock.seconds += 1
    assert scheduler.is_due(has_draft=False) == is_checked_again
