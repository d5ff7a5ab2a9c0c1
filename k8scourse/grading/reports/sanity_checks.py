"""The ATTENTION lines: pending grades, and conditions that can make a grade wrong even though every goal ran."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.reports.similarity import IdenticalLogs
from k8scourse.grading.scores.final_grades import UNKNOWN_TIME, FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import (
    Grade,
    LearnerGrades,
)
from k8scourse.grading.scores.rulings import GoalData, awaited_goals, describe_case, undecided_goals
from k8scourse.grading.submissions.discovery import Submission
from k8scourse.grading.submissions.doubts import SHARED_ID

_PENDING = "pending, so not exported (correct the files, or set the points)"
_OTHER_VARIANT = "pending: worked in another variant (if it is a classmate's, list the learner under `accept_variant`)"
_REPAIRS = "pending: an answer works in a way that the task does not foresee (accept or refuse it in the review)"
_STOPPED_CHECK = "pending: a Python check has no verdict (correct checks.py and grade again, or set the points)"
SIMILAR = "has a classmate's values, which is no proof of copying"
_IDENTICAL_LOGS = "logs that are identical, or copied and continued (no points were deducted)"

Attention = dict[str, list[str]]
"""The affected items, such as learners or files, for each kind of problem. A kind includes its remedy."""


def unmatched_warnings(entries: Sequence[GradingEntry]) -> Attention:
    """Return the submissions that were not graded because their owner is unknown."""
    problems: defaultdict[str, dict[str, None]] = defaultdict(dict)
    for entry in entries:
        if not entry.on_roster and entry.submission:
            problems[entry.problem][_describe_unmatched(entry, entry.submission)] = None
    return {problem: list(items) for problem, items in problems.items()}


def unchecked_ids(entries: Sequence[GradingEntry]) -> Attention:
    """Return the learners who are graded by a typed ID, because their hand-in is from a release that asks no name."""
    typed = [(entry.learner.id, entry.submission) for entry in entries if entry.on_roster and entry.submission]
    learners = [learner for learner, submission in typed if submission.typed_names and not submission.full_names]
    problem = "graded by the typed ID alone, because an earlier release asked for no name (check who sent the file)"
    return {problem: learners} if learners else {}


def _describe_unmatched(entry: GradingEntry, submission: Submission) -> str:
    files = ", ".join(submission.names)
    if submission.group and submission.doubt:  # Each member has a copy of it.
        return files
    if submission.typed_names and (names := sorted(submission.full_names - {""})):
        item = f"{files} has the ID {submission.inner_id or submission.learner} and the name {' or '.join(names)}"
    elif submission.inner_id:
        item = f"{files} has the ID {submission.inner_id}"
    else:
        details = ", ".join(filter(None, (entry.learner.name, entry.learner.email)))
        item = f"{submission.learner} ({details})" if details else submission.learner
    return f"{item} (did you mean {entry.suggestion}?)" if entry.suggestion else item


def grading_warnings(marked: Iterable[tuple[LearnerGrades, FinalGrades]]) -> Attention:
    """Return the problems with the grades of a class, starting with the pending ones."""
    # Copies and equal repairs are known only when the whole class has been read. An answer can take megabytes.
    marked = [(replace(record, answers={}, excerpts={}), marks) for record, marks in marked]
    logs = IdenticalLogs()
    for record, _ in marked:
        logs.add(record)
    problems: defaultdict[str, dict[str, None]] = defaultdict(dict, {_PENDING: {}})
    problems[_REPAIRS] = dict.fromkeys(_doubtful_repairs(marked))
    problems[_IDENTICAL_LOGS] = dict.fromkeys(logs.describe())
    for record, marks in marked:
        for problem, item in (*_pending_warnings(record, marks, logs), *_learner_warnings(record, marks, logs)):
            problems[problem][item] = None
    return {problem: list(items) for problem, items in problems.items() if items}


def _doubtful_repairs(marked: Iterable[tuple[LearnerGrades, FinalGrades]]) -> Iterator[str]:
    """Yield one line for each decision, however many answers it covers."""
    learners: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
    goals: dict[tuple[str, str], GoalData] = {}
    for record, marks in marked:
        for grade, _ in _pending(record, marks):
            for goal in awaited_goals(record, grade):
                learners[grade.exercise, goal["case"]].append(record.learner)
                goals.setdefault((grade.exercise, goal["case"]), goal)
    doubts = {place: ". ".join(goal["doubts"]) for place, goal in goals.items()}
    counts = Counter(doubts.values())
    for (task, case), (first, *others) in learners.items():
        also = f". The same for {', '.join(others)}" if others else ""
        text = doubts[task, case] if counts[doubts[task, case]] == 1 else describe_case(goals[task, case])
        yield f"{first}, {task}: {text}{also}"


def _pending(record: LearnerGrades, marks: FinalGrades) -> list[tuple[Grade, FinalGrade]]:
    grades = {grade.exercise: grade for grade in record.grades}
    return [(grades[mark.exercise], mark) for mark in marks.marks if mark.state == "pending"]


def _pending_warnings(record: LearnerGrades, marks: FinalGrades, logs: IdenticalLogs) -> Iterator[tuple[str, str]]:
    tasks_by_reason: defaultdict[str, list[str]] = defaultdict(list)
    for grade, mark in _pending(record, marks):
        about = f"{record.learner}, {mark.exercise}"
        if trace := grade.result and (grade.result["problem"] or {}).get("traceback"):
            yield _STOPPED_CHECK, f"{about}: {' '.join(str(trace).split())}"
        elif mark.attention == UNKNOWN_TIME:
            yield (
                f"pending: {UNKNOWN_TIME} (enter it on the review page, or use `--received [LEARNER=]TIME`)",
                record.learner,
            )
        elif grade.status == "other variant" and (owners := logs.others_with(grade)):
            tasks_by_reason[f"it is a copy of the log of {', '.join(owners)}, in another variant"].append(mark.exercise)
        elif grade.status == "other variant" and grade.own_variant is False:
            yield _OTHER_VARIANT, about
        elif grade.reason_code == "shared ID":
            yield f"pending: {SHARED_ID.problem}", f"{record.learner}: {grade.reason}"
        elif grade.status == "written" and not mark.attention:
            yield "pending: a written answer to grade", about
        elif not undecided_goals(grade):
            reason = grade.reason if grade.earned is None else "an earlier attempt is pending"
            tasks_by_reason[mark.attention or reason].append(mark.exercise)
    for reason, (task, *others) in tasks_by_reason.items():
        also = f" (the same for {', '.join(others)})" if others else ""
        yield _PENDING, f"{record.learner}, {task}: {reason}{also}"


def _identity_warnings(record: LearnerGrades, pending: list[Grade]) -> Iterator[tuple[str, str]]:
    """Yield the answers that were made with another ID or variant. A copied log already explains those."""
    for grade in record.grades:
        if grade.other_id:
            yield (
                "opened with another ID (no points were deducted; check who sent any file with that ID)",
                f"{record.learner} used {grade.other_id}",
            )
        elif grade.own_variant is False and not (grade in pending and grade.status == "other variant"):
            yield "created for another variant (another learner's notebook, or a different secret?)", grade.notebook


def _learner_warnings(record: LearnerGrades, marks: FinalGrades, logs: IdenticalLogs) -> Iterator[tuple[str, str]]:
    """Yield what to check besides a learner's pending grades, without repeating the causes of those."""
    grades = {grade.exercise: grade for grade in record.grades}
    for mark in marks.marks:
        grade = grades[mark.exercise]
        about = f"{record.learner}, {mark.exercise}"
        if mark.earned is None:
            continue
        if mark.attention:
            yield "check this grade", f"{about}: {mark.attention}"
        elif grade.reason_code in ("untouched", "empty text"):
            yield grade.reason, about
        elif grade.remark and grade.own_variant is not False:
            yield "full points, but not everything was graded", f"{about}: {grade.remark}"
    pending = [grade for grade, mark in _pending(record, marks) if not mark.attention]
    named_files = {grade.notebook for grade in pending if grade.status == "unread" and grade.result is None}
    for rejected in record.rejected_files:
        if rejected.file and rejected.file not in named_files:
            yield "not graded", f"{rejected.file} {rejected.reason}"
    if not any(map(logs.others_with, record.grades)):
        yield from _identity_warnings(record, pending)
    for mark in marks.marks:
        if not mark.released:
            yield (
                "not released, so the LMS export has no grades (run `k8scourse gradebook release`)",
                mark.exercise,
            )
