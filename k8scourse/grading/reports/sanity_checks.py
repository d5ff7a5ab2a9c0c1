"""The ATTENTION lines: pending grades, and conditions that can make a grade wrong even though every goal ran."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.reports.similarity import IdenticalLogs
from k8scourse.grading.scores.final_grades import UNKNOWN_TIME, FinalGrades
from k8scourse.grading.scores.grades import (
    UNCHANGED,
    UNCHANGED_TEMPLATE,
    LearnerGrades,
)
from k8scourse.scenario.diagnostics import closest_match

_PENDING = "pending, so not exported (correct the files, or set the points)"
_OTHER_VARIANT = "pending: worked in another variant (if it is a classmate's, list the learner under `accept_variant`)"
SIMILAR = "has a classmate's values, which is no proof of copying"
_COPIES = "logs that are identical, or copied and continued (no points were deducted)"

Attention = dict[str, list[str]]
"""The affected items, such as learners or files, for each kind of problem. A kind includes its remedy."""


def unmatched_warnings(entries: Sequence[GradingEntry]) -> Attention:
    """Return the submissions that were not graded because their owner is unknown."""
    waiting = {entry.learner.id.casefold(): entry.learner.id for entry in entries if entry.unmatched}
    items = []
    for entry in entries:
        learner = entry.learner
        if not entry.on_roster:
            details = ", ".join(filter(None, (learner.name, learner.email)))
            item = f"{learner.id} ({details})" if details else learner.id
            name = learner.id.casefold()
            similar = waiting.get(name) or waiting.get(closest_match(name, waiting) or "")
            items.append(f"{item}; did you mean {similar}?" if similar else item)
    problem = "not on the roster, so not graded (rename or remove the submission, or correct the roster)"
    return {problem: items} if items else {}


def grading_warnings(marked: Iterable[tuple[LearnerGrades, FinalGrades]]) -> Attention:
    """Return the problems with the grades of a class, starting with the pending ones."""
    problems: defaultdict[str, dict[str, None]] = defaultdict(dict, {_PENDING: {}, _COPIES: {}})
    logs = IdenticalLogs()
    for record, marks in marked:
        logs.add(record)
        for problem, item in (*_grade_warnings(record, marks), *_learner_warnings(record, marks)):
            problems[problem][item] = None
    problems[_COPIES] = dict.fromkeys(logs.describe())
    return {problem: list(items) for problem, items in problems.items() if items}


def _grade_warnings(record: LearnerGrades, marks: FinalGrades) -> Iterator[tuple[str, str]]:
    grades = {grade.exercise: grade for grade in record.grades}
    for mark in marks.marks:
        grade = grades[mark.exercise]
        about = f"{record.learner}, {mark.exercise}"
        if mark.state in ("not due", "excused"):
            yield f"{mark.state}, so no number is exported", record.learner
        elif mark.attention == UNKNOWN_TIME:
            yield f"pending: {UNKNOWN_TIME} (use `worksheet` or `--received [LEARNER=]TIME`)", record.learner
        elif mark.earned is None and grade.status == "other variant" and grade.own_variant is False:
            yield _OTHER_VARIANT, about
        elif mark.earned is None and grade.status == "written" and not mark.attention:
            yield "pending: a written answer to grade", about
        elif mark.earned is None:
            reason = grade.reason if grade.earned is None else "an earlier attempt is pending"
            yield _PENDING, f"{about}: {mark.attention or reason}"
        elif mark.attention:
            yield "check this grade", f"{about}: {mark.attention}"
        elif grade.reason in (UNCHANGED, UNCHANGED_TEMPLATE):
            yield grade.reason, about
        elif grade.remark and grade.own_variant is not False:
            yield "full points, but not everything was graded", f"{about}: {grade.remark}"


def _learner_warnings(record: LearnerGrades, marks: FinalGrades) -> Iterator[tuple[str, str]]:
    for rejected in record.rejected_files:
        if rejected.file:
            yield "not graded", f"{rejected.file} {rejected.reason}"
    for grade in record.grades:
        if grade.other_id:
            yield (
                "opened with another ID (no points were deducted; check who sent any file with that ID)",
                f"{record.learner} used {grade.other_id}",
            )
        elif grade.own_variant is False:
            yield "created for another variant (another learner's notebook, or a different secret?)", grade.notebook
    for mark in marks.marks:
        if not mark.released:
            yield (
                "not released, so the LMS export has no grades (run `k8scourse gradebook release`)",
                mark.exercise,
            )
