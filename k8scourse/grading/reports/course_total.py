"""The course total: the weighted mean of the final grades of the assignments that have been graded."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from k8scourse.grading.classroom.course import Assignment, Course
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.gradebook.book import NOT_APPLIED, Gradebook
from k8scourse.grading.numbers import format_number
from k8scourse.grading.reports.exports import Cell, write_csv
from k8scourse.grading.reports.sanity_checks import Attention
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.host.edits import keeping_edits

FILE = "course-total.csv"

_OUTDATED = "no total until this grade is up to date (run `k8scourse course grade`)"
_NOT_DUE = "no total yet, because this work was not due when it was last graded"
_PENDING = "no total while this grade is pending (run `k8scourse course review`)"


@dataclass(frozen=True, slots=True)
class _Result:
    """One learner's result in one assignment."""

    assignment: str
    percent: float | None
    """None while a grade is pending."""
    weight: float
    is_excused: bool
    obstacle: str
    """Why there is no percentage, if there is none."""


def write_course_total(path: Path, course: Course, gradebook: Gradebook) -> Attention:
    """Write each learner's percentage for each graded assignment, and the total.

    An assignment counts with its weight, or with its points if the course has no weights. The total is empty while a
    grade that counts is pending or not due, or was computed under other rules or with another deadline. An assignment
    from which the learner is excused is left out.

    Returns:
        The pending grades, and the assignments that are left out because they have not been graded.

    Raises:
        GradebookError: If the gradebook cannot be read.
        OSError: If the file cannot be written.
    """
    assignments = [item for item in course.assignments.values() if item.weight != 0]
    graded = [item for item in assignments if gradebook.has_grades(item.graded_ids)]
    learners = course.learners or gradebook.learners()
    marks = gradebook.final_grades([learner.id for learner in learners])
    results = [[_result(item, learner, own) for item in graded] for learner, own in zip(learners, marks, strict=True)]
    header = ["learner", "name", "email", *(f"{item.name} (percent)" for item in graded), "total (percent)"]
    with keeping_edits(path, course.folder):
        write_csv(path, header, (list(_row(*pair)) for pair in zip(learners, results, strict=True)))
    attention = {"not graded yet, so not part of the total": [item.name for item in assignments if item not in graded]}
    for learner, own in zip(learners, results, strict=True):
        for result in own:
            if result.percent is None and not result.is_excused:
                attention.setdefault(result.obstacle, []).append(f"{learner.id}, {result.assignment}")
    return {problem: items for problem, items in attention.items() if items}


def _result(assignment: Assignment, learner: Learner, grades: FinalGrades) -> _Result:
    ids = assignment.graded_ids
    own = replace(grades, marks=tuple(mark for mark in grades.marks if mark.exercise in ids))
    rules = assignment.policy.fingerprint(learner)
    is_outdated = any(mark.attention == NOT_APPLIED or mark.rules != rules for mark in own.marks)
    is_current = len(own.marks) == len(ids) and not is_outdated
    percent = 100 * own.earned / own.points if is_current and own.earned is not None and own.points else None
    weight = own.points if assignment.weight is None else assignment.weight
    obstacle = _OUTDATED if not is_current else _NOT_DUE if own.state == "not due" else _PENDING
    return _Result(assignment.name, percent, weight, is_current and own.state == "excused", obstacle)


def _row(learner: Learner, results: Sequence[_Result]) -> Iterator[Cell]:
    yield from (learner.id, learner.name, learner.email)
    for result in results:
        yield "excused" if result.is_excused else None if result.percent is None else format_number(result.percent)
    results = [result for result in results if not result.is_excused]
    weighted = [result.percent * result.weight for result in results if result.percent is not None]
    is_final = results and len(weighted) == len(results)
    yield format_number(sum(weighted) / sum(result.weight for result in results)) if is_final else None
