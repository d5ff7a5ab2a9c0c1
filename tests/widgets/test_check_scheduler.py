"""A result and its feedback apply only to the work that was checked."""

import pytest

from k8scourse.course import Attempt
from k8scourse.widgets.check_scheduler import CheckScheduler, Purpose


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
