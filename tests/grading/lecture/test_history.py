"""Which states of a saved log the class's page looks at."""

from pathlib import Path

import pytest

from k8scourse.course.attempts.attempt import Attempt
from k8scourse.grading.lecture.history import MAX_STATES, History, read_history
from k8scourse.session.action_log import ActionLog
from k8scourse.widgets.check_scheduler import CheckScheduler, Purpose

TASK = "concepts/ready-but-refused"


@pytest.fixture
def attempt(tmp_path: Path) -> Attempt:
    return Attempt.open(TASK, tmp_path)


def history(attempt: Attempt, *, is_solved: bool = False) -> History:
    assert attempt.action_log.path
    return read_history(attempt.action_log.path.read_bytes(), attempt.task, is_solved=is_solved)


def last_commands(found: History) -> list[str]:
    return [[action[1] for action in log if action[0] == "line"][-1] for log in found["checked"]]


def test_a_requested_check_counts_after_undo_and_start_over_but_a_live_one_never_does(attempt) -> None:
    checks = CheckScheduler(attempt, lambda: iter(()))
    for name, take_back in (("undone", attempt.undo), ("discarded", attempt.start_over)):
        attempt.run(f"kubectl label service web {name}=yes")
        checks.request(Purpose.VERDICT)
        take_back()
    attempt.run("kubectl label service web live=yes")
    checks.advance()
    attempt.check()
    attempt.run("kubectl label service web final=yes")
    assert [command.split()[-1] for command in last_commands(history(attempt))] == [
        "undone=yes",
        "discarded=yes",
        "final=yes",
    ]


def test_looking_around_between_two_checks_makes_no_new_state(attempt) -> None:
    for command in ("kubectl label service web a=b", "kubectl get pods", "sleep 5"):
        attempt.run(command)
        attempt.note_requested_check()
    assert len(history(attempt)["checked"]) == 1


def test_what_follows_the_first_success_is_no_mistake_unless_the_grader_disagrees(attempt) -> None:
    attempt.apply_solution()
    attempt.note_requested_check()
    attempt.check()
    attempt.run("kubectl delete service web")
    attempt.note_requested_check()
    attempt.record_help()
    solved = history(attempt, is_solved=True)
    assert (solved["checked"], solved["help"]) == ([], "")
    assert last_commands(history(attempt))[-1] == "kubectl delete service web"


def test_an_earlier_release_has_recorded_only_the_checks_that_were_typed(attempt, tmp_path) -> None:
    log = ActionLog(tmp_path / "old.jsonl")
    for number in range(2 * MAX_STATES):
        log.append(["line", f"kubectl label service web n={number} --overwrite"])
        log.append(["line", "course check"])
    assert log.path
    found = read_history(b"not a record\n" + log.path.read_bytes(), attempt.task, is_solved=False)
    assert len(found["checked"]) == MAX_STATES + 1
    assert last_commands(found)[0] == "kubectl label service web n=0 --overwrite"
