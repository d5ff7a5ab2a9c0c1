"""The program in a Gradescope autograder: it grades one submission, or with --self-test, each reference solution."""

import json
import sys
from collections.abc import Mapping
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from typing import Any

from k8scourse.checking.rulings import Ruling
from k8scourse.content.loader import find_task
from k8scourse.grading.audit import GradeAudit
from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.assigned import with_record
from k8scourse.grading.classroom.course import Assignment
from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.classroom.roster import Learner, read_roster
from k8scourse.grading.classroom.secret import read_secret
from k8scourse.grading.execution.batch import entries_of
from k8scourse.grading.execution.grader import Grader, GradingEntry
from k8scourse.grading.execution.workers import Worker
from k8scourse.grading.lms.gradescope import SYSTEM, results
from k8scourse.grading.lms.layout import SingleSubmissionLayout
from k8scourse.grading.sanitize import printable
from k8scourse.grading.scores.check_view import is_shown_by_check
from k8scourse.grading.scores.final_grades import GradeOverride, compute_final_grades
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.grading.submissions.archives import ExtractionResult
from k8scourse.grading.submissions.discovery import Submission, find_submissions
from k8scourse.grading.submissions.doubts import CONTRADICTION
from k8scourse.grading.submissions.receipts import find_hand_ins
from k8scourse.grading.timestamps import normalize_timestamp
from k8scourse.host.atomic import atomic_write
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY

SETTINGS = "settings.json"
ROSTER = "roster.csv"
SECRET = "secret.txt"
SELF_TEST = "--self-test"
_UNLISTED = (
    "Your account is not on the course's roster, so this score counts only as a test. "
    "If you are a learner, tell your instructor."
)


def _settings(home: Path) -> dict[str, Any]:
    return json.loads((home / "source" / SETTINGS).read_text("utf-8"))


def _load(home: Path) -> tuple[Assignment, Grader]:
    """Return the assignment and its grader. *home* has the layout of /autograder."""
    source = home / "source"
    settings = _settings(home)
    secret = read_secret(source / SECRET, source) if (source / SECRET).is_file() else None
    exercises = []
    for name, penalty in settings["penalties"].items():
        task = find_task(settings["incidents"].get(name, name))
        exercises.append(with_record(task if task.id == name else replace(task, id=name), source).with_penalty(penalty))
    assignment = Assignment(
        name=settings["assignment"],
        exercises=tuple(exercises),
        submissions=home / "submission",
        policy=GradingPolicy(regrade=frozenset(settings["regrade"])),
        dropped=frozenset(settings["omitted"]),
        dropped_faults=frozenset(settings["dropped_faults"]),
    )
    grader = Grader(
        assignment.exercises,
        settings["known"],
        secret,
        regrade=assignment.policy.regrade,
        dropped_faults=assignment.dropped_faults,
        accept_variant=frozenset(settings["accept_variant"]),
        omitted=assignment.dropped,
        rulings={(task, case): Ruling(*one) for task, case, one in settings["repairs"]},
    )
    return assignment, grader


def grade_submission(home: Path) -> dict[str, Any]:
    """Grade the submission in *home*, which has the layout of /autograder. Raises OSError."""
    assignment, grader = _load(home)
    entry = _entry(home, home / "source" / ROSTER)
    notices = []
    if not entry.on_roster:
        # This is the instructor who tests the autograder, with a file that was opened under some learner's ID.
        entry = entry._replace(on_roster=True)
        grader = replace(grader, accept_variant=frozenset({entry.learner.id}))
        notices.append(_UNLISTED)
    settings = _settings(home)
    if settings["moment"]:
        grader = replace(grader, informed=frozenset({entry.learner.id}))
    with closing(Worker()) as worker:
        record = grader.grade(entry, worker)
    overrides = {
        task: GradeOverride(**one) for learner, task, one in settings["overrides"] if learner == record.learner
    }
    tasks = {task.id: task for task in assignment.exercises}
    withheld = []
    for grade in record.grades:
        decision = overrides.get(grade.exercise, GradeOverride())
        if settings["moment"] or not is_shown_by_check(tasks[grade.exercise], record.attempts(grade), decision):
            withheld.append(grade.exercise)
    record, comments = _final(record, entry, assignment, overrides)
    if settings["moment"] and settings["moment"] <= normalize_timestamp(_metadata(home).get("created_at")):
        record = _without_later_points(record, overrides)
    return results(record, tasks, notices, comments, withheld)


def _without_later_points(record: LearnerGrades, overrides: Mapping[str, GradeOverride]) -> LearnerGrades:
    """Make the points of a submission from after the answers came out pending, unless the instructor has set them."""
    grades = []
    for grade in record.grades:
        decision = overrides.get(grade.exercise, GradeOverride())
        is_decided = decision.earned is not None and decision.fingerprint == grade.fingerprint
        pending = replace(grade, earned=None, reason="it came after the answers were given out", reason_code="")
        grades.append(pending if grade.earned and not is_decided else grade)
    return replace(record, grades=tuple(grades))


def _metadata(home: Path) -> dict[str, Any]:
    return json.loads((home / "submission_metadata.json").read_text("utf-8"))


def self_test(home: Path) -> str:
    """Grade each task's reference solution in one variant. Return why one could not be graded, or ""."""
    assignment, grader = _load(home)
    with closing(Worker()) as worker:
        for task in assignment.exercises:
            variant = task.variant(next(iter(task.assigned), SELF_STUDY))
            solutions = task.correct_answers(variant)
            answers = as_answers(task, solutions[0], variant) if solutions else {}
            reply = grader.evaluate(task, variant, answers, worker.call)
            if error := reply.get("error") or (reply["result"]["problem"] or {}).get("traceback"):
                return f"{task.id}: {error}"
    return ""


def _final(
    record: LearnerGrades, entry: GradingEntry, assignment: Assignment, overrides: Mapping[str, GradeOverride]
) -> tuple[LearnerGrades, dict[str, str]]:
    """Return the grades after the instructor's decisions and the audit, and the instructor's comments by exercise."""
    hand_ins = find_hand_ins(entry.submission, assignment.name) if entry.submission else []
    attempts = {grade.exercise: record.attempts(grade) for grade in record.grades}
    final = compute_final_grades(entry.learner, attempts, overrides, assignment.policy.for_tasks(assignment.exercises))
    final = GradeAudit(assignment, {entry.learner.id: hand_ins}).review(entry.learner, record, final, overrides)
    grades = []
    for grade, mark in zip(record.grades, final.marks, strict=True):
        if mark.earned is None and grade.earned is not None:
            # Only the instructor sees this output, which may reveal the result of a hidden goal.
            print(printable(f"ATTENTION: {grade.exercise}: {mark.attention}"))
            reason = "your instructor has to confirm this result"
            grades.append(replace(grade, earned=None, reason=reason, reason_code=""))
        elif mark.earned != grade.earned and grade.exercise in overrides:
            reason = "Your instructor has set these points."
            grades.append(replace(grade, earned=mark.earned, result=None, reason=reason, reason_code=""))
        else:
            grades.append(grade)
    return replace(record, grades=tuple(grades)), {mark.exercise: mark.comment for mark in final.marks if mark.comment}


def _entry(home: Path, roster: Path) -> GradingEntry:
    """Match the submission to a learner. For a group, use the first member who is on the roster."""
    accounts = [
        Account(
            SYSTEM,
            str(user.get("sid") or user.get("email") or user.get("id")),
            user.get("name", ""),
            user.get("email", ""),
        )
        for user in _metadata(home).get("users", ())
    ]
    found = find_submissions(
        home,
        layout=SingleSubmissionLayout(home / "submission"),
        extract_dir=home / "unpacked",
        unpacked=ExtractionResult(),
    )
    submission = found[0] if found else Submission("", (), home)
    if not roster.is_file():
        return GradingEntry(Learner(accounts[0].id if accounts else "learner"), submission)
    own = [replace(submission, learner=account.id, account=account) for account in accounts]
    entries = entries_of(own, read_roster(roster))
    known = [entry for entry in entries if entry.submission and entry.on_roster]
    # An account that contradicts the roster is a learner's, and not the instructor's.
    disputed = [entry for entry in entries if any(doubt.cause == CONTRADICTION for doubt in entry.doubts)]
    return (
        known
        or disputed
        or [entry for entry in entries if entry.submission]
        or [GradingEntry(Learner("?"), submission, on_roster=False)]
    )[0]


if __name__ == "__main__":
    place = Path(sys.argv[1])
    if SELF_TEST in sys.argv:
        sys.exit(self_test(place) or 0)
    (place / "results").mkdir(exist_ok=True)
    text = json.dumps(grade_submission(place), indent=1)
    with atomic_write(place / "results" / "results.json") as file:
        file.write(text)
