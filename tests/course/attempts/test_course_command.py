"""What the `course` command prints in a task's terminal, and which uses count as help."""

from pathlib import Path

import pytest

from k8scourse.checking.result import Diagnosis, RemedyStep
from k8scourse.course import Attempt
from k8scourse.course.attempts.course_command import USAGE, describe_check, run_course_command
from k8scourse.course.help.walkthrough import INTRODUCTION
from tests.support.course.goals import result_of
from tests.support.small_tasks import LEAVE_THE_NODES, create, goal, small_attempt


def course(attempt, line):
    return run_course_command(attempt, line.split())


@pytest.mark.parametrize(
    ("kind", "line", "start", "is_help"),
    [
        *(("practice", line, USAGE, False) for line in ("", "export", "import", "report")),
        ("practice", "explain node/n1", "No component reports", False),
        ("diagnosis", "explain node n1", "No component reports", True),
        ("diagnosis", "explain", USAGE, False),
        ("assigned incident", "explain node/n1", "In an incident", False),
        ("practice", "hint", "Goal: `a` exists.\nHint: Look.", True),
        ("practice", "solution", "This task comes without its solution.", False),
        ("exercise", "fix", "This task does not show fixes.", False),
        ("diagnosis", "fix", "This task is about finding something out", False),
        ("practice", "fix", "The check has found no single edit", False),
        ("exam", "hint", "`course hint` is not available in an exam.", False),
    ],
    ids=lambda value: str(value)[:20],
)
def test_the_type_of_task_decides_what_is_available_and_what_is_help(tmp_path, kind, line, start, is_help):
    attempt = small_attempt(tmp_path, goal("a", hints=["Look."]), type=kind)
    assert course(attempt, line).startswith(start)
    assert attempt.had_help == is_help


def test_check_marks_each_goal(tmp_path):
    session = small_attempt(tmp_path, *map(goal, "abcd")).session
    result = result_of("passed", "failed", "pending", "hidden")
    assert describe_check(session, result, shows_details=False, offers_fix=False).splitlines() == [
        "[x] `a` exists.",
        "[ ] `b` exists.",
        "[ ] `c` exists. (not checked yet)",
        "[?] `d` exists.",
        "1 of 3 goals",
    ]


@pytest.mark.parametrize(
    ("fix", "shows_details", "offers_fix", "more"),
    [
        ((), False, True, []),
        ((RemedyStep("run", "true"),), True, False, ["Before that: Evidence."]),
        ((RemedyStep("run", "true"),), False, True, ["`course fix` shows the fix."]),
    ],
)
def test_check_adds_details_on_request_and_mentions_only_an_available_fix(
    tmp_path, fix, shows_details, offers_fix, more
):
    result = result_of("failed", diagnosis=Diagnosis("Cause.", fix=fix, steps=("Evidence.",)))
    text = describe_check(small_attempt(tmp_path).session, result, shows_details=shows_details, offers_fix=offers_fix)
    assert [line.strip() for line in text.splitlines()[1:-1]] == ["Cause.", *more]


def test_a_broken_rule_is_printed_once_with_the_command_to_undo(tmp_path):
    attempt = small_attempt(tmp_path, type="exercise", **LEAVE_THE_NODES)
    attempt.run(f"{create('a')}\nkubectl cordon n1")
    _, warning, summary = course(attempt, "check").splitlines()
    assert warning.endswith("until `kubectl cordon n1` is taken back.")
    assert summary == "1 of 1 goal, but a rule is broken · 0.5 of 1 point"


def test_the_last_hint_offers_the_solution_and_then_all_hints_are_repeated(tmp_path):
    attempt = small_attempt(tmp_path, goal("a", hints=["One.", "Two."]), solution=create("a"))
    assert course(attempt, "hint") == "Goal: `a` exists.\nHint 1: One."
    assert "after the last hint" in course(attempt, "solution")
    assert "`course solution`" in course(attempt, "hint")
    assert course(attempt, "hint").startswith("Goal: `a` exists.\nHint 1: One.\nHint 2: Two.\nThere is no further hint")
    attempt.run(create("a"))
    assert course(attempt, "hint").splitlines()[0] == course(attempt, "fix") == "The task is solved."


def test_the_solution_is_shown_one_step_at_a_time(tmp_path, monkeypatch):
    attempt = small_attempt(tmp_path, solution=create("a"))
    monkeypatch.setattr(attempt, "reveal_solution", lambda: ["Look.", "Fix."])
    assert course(attempt, "solution").splitlines() == [
        INTRODUCTION,
        "Step 1 of 2. Look.",
        "Continue on your own, or with `course solution 2`.",
    ]
    assert course(attempt, "solution 2") == "Step 2 of 2. Fix."
    assert course(attempt, "solution 0") == course(attempt, "solution 3") == "STEP must be a number from 1 to 2."


def test_an_exercise_shows_its_points(tmp_path: Path) -> None:
    attempt = Attempt.open("storage/remove-unused-disks", tmp_path)
    assert attempt.run("course check").stdout.endswith("0 of 3 goals · 0 of 10 points\n")
    attempt.apply_solution()
    assert attempt.run("course check").stdout.endswith("Solved · 10 of 10 points\n")


def test_check_says_that_a_deleted_volume_has_taken_the_orders_with_it(tmp_path: Path) -> None:
    attempt = Attempt.open("storage/move-the-orders", tmp_path)
    attempt.run("kubectl delete deployment redis\nkubectl delete pvc orders\nkubectl apply -f statefulset.yaml")
    assert "The record of the orders is lost" in attempt.run("course check").stdout
