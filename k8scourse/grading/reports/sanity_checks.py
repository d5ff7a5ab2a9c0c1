"""The ATTENTION lines: pending grades, and conditions that can make a grade wrong even though every goal ran."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.reports.similarity import IdenticalLogs
from k8scourse.grading.scores.final_grades import UNKNOWN_TIME, FinalGrades
from k8scourse.grading.scores.grades import (
    CLASS_VARIANT_SUBMITTED,
    SELF_STUDY_VARIANT_SUBMITTED,
    UNCHANGED,
    UNCHANGED_TEMPLATE,
    LearnerGrades,
)
from k8scourse.scenario.diagnostics import closest_match

_MISMATCH_THRESHOLD = 3
"""Two mismatches may only mean that two learners swapped notebooks."""

_VARIANT_ADVICE = {
    SELF_STUDY_VARIANT_SUBMITTED: "ask for the work on the assignment file, or set the points",
    CLASS_VARIANT_SUBMITTED: "grade with the roster and the secret that they were assigned with",
}
"""Advice for the instructor about answers to a different variant. It is not shown to learners."""

_PENDING = "pending, so not exported (correct the files, or set the points)"
SIMILAR = "has a classmate's values, which is no proof of copying"
_COPIES = "logs that are identical, or copied and continued (no points were deducted)"

Attention = dict[str, list[str]]
"""The affected items, such as learners or files, for each kind of problem. A kind includes its remedy."""


def has_secret_mismatch(records: Iterable[LearnerGrades]) -> bool:
    """Return whether several learners submitted the wrong variant and none submitted the assigned one."""
    foreign = 0
    for record in records:
        is_own = {grade.own_variant for grade in record.grades}
        if True in is_own:
            return False
        foreign += False in is_own
    return foreign >= _MISMATCH_THRESHOLD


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
            yield (
                "pending: worked in another variant (to grade that one, list the learner under `accept_variant`)",
                about,
            )
        elif mark.earned is None and grade.reason in _VARIANT_ADVICE:
            yield f"pending: {grade.reason}; {_VARIANT_ADVICE[grade.reason]}", about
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
                "not released: included in reports/, but not in LMS exports (run `k8scourse gradebook release`)",
                mark.exercise,
            )
