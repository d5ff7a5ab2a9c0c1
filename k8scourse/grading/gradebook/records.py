"""Conversion of grades and changes to and from database rows."""

import json
from collections.abc import Callable, Mapping
from dataclasses import fields, replace
from typing import Any

from k8scourse.checking.result import as_points
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.gradebook.history import GradebookChange, HistoryEntry
from k8scourse.grading.gradebook.rows import Row
from k8scourse.grading.sanitize import digest, printable
from k8scourse.grading.scores.final_grades import FinalGrade, GradeOverride, score_text
from k8scourse.grading.scores.grades import Grade
from k8scourse.grading.scores.rulings import doubted_goals, undecided_goals
from k8scourse.upgrades.course_folder import upgraded_result

_ATTEMPT_FIELDS = ("exercise", "version", "points", "earned", "status", "at", "late", "fingerprint", "upload")


def exercise_row(exercise: GradedItem) -> Row:
    """Return the row for the exercise version being graded."""
    return {"id": exercise.id, "title": exercise.title, "version": exercise.version, "points": exercise.points}


def learner_row(learner: Learner) -> Row:
    """Return a learner's row, replacing unprintable characters, which some databases reject."""
    return {"id": learner.id, "name": printable(learner.name), "email": printable(learner.email)}


def grade_row(learner: str, grade: Grade) -> Row:
    """Return the row for the latest answer."""
    return {"learner": learner, **{key: getattr(grade, key) for key in ("exercise", "status", "points", "fingerprint")}}


def attempt_row(learner: str, grade: Grade) -> Row:
    """Return the row for an attempt, without its number."""
    details = {key: getattr(grade, key) for key in _ATTEMPT_FIELDS}
    details["result"] = json.dumps(grade.result, sort_keys=True) if doubted_goals(grade) else None
    return {"learner": learner, "answer": digest([grade.fingerprint, grade.upload or grade.at]), **details}


def attempt_from_row(row: Mapping[str, Any], *, is_collected: bool = True) -> Grade:
    """Build a Grade with the fields that grading rules need from a `tries` row."""
    result = upgraded_result(json.loads(row["result"])) if row["result"] else None
    stored = {key: row[key] for key in _ATTEMPT_FIELDS}
    stored["earned"] = None if row["earned"] is None else as_points(row["earned"])
    grade = Grade(variant="", result=result, is_collected=is_collected, **stored)
    if not is_collected and grade.status == "other repair" and not undecided_goals(grade):
        remedy = "restore the file, or set the points"
        return replace(grade, notebook="an earlier upload", reason=f"it has to be graded again; {remedy}")
    return grade


def regraded_row(row: Row, grade_again: Callable[[Grade], Grade]) -> Row:
    """Return a `tries` row with the result that the present rulings give it."""
    stored = attempt_from_row(row)
    grade = grade_again(stored) if stored.result else stored
    return row if grade == stored else row | attempt_row(row["learner"], grade)


def override_row(learner: str, exercise: str, override: GradeOverride) -> Row:
    """Return the row for an override."""
    texts = {"withdrawn": " ".join(override.withdrawn), "deductions": json.dumps(override.deductions)}
    return {"learner": learner, "exercise": exercise, **columns(override), **texts}


def override_from_row(row: Mapping[str, Any]) -> GradeOverride:
    """Build an override from a row."""
    override = GradeOverride(**{field.name: row[field.name] for field in fields(GradeOverride)})
    return replace(override, withdrawn=tuple(row["withdrawn"].split()), deductions=json.loads(row["deductions"]))


def final_grade_row(learner: str, mark: FinalGrade) -> Row:
    """Return the row for a final grade."""
    return {"learner": learner, **columns(mark), "notes": json.dumps(mark.notes)}


def final_grade_from_row(row: Mapping[str, Any]) -> FinalGrade:
    """Build a final grade from a row."""
    mark = FinalGrade(**{field.name: row[field.name] for field in fields(FinalGrade)})
    return replace(mark, notes=tuple(json.loads(row["notes"])))


def columns(record: FinalGrade | GradeOverride | GradebookChange) -> Row:
    """Return a column for each field, without unprintable characters, which some databases reject."""
    values = {field.name: getattr(record, field.name) for field in fields(record)}
    return {name: printable(value) if isinstance(value, str) else value for name, value in values.items()}


def format_final_grade(mark: FinalGrade) -> str:
    """Format a final grade for the change history."""
    return f"{score_text(mark)}{'' if mark.counts else ', does not count'}"


def history_entry_from_row(row: Mapping[str, Any]) -> HistoryEntry:
    """Build a history entry from a row."""
    change = GradebookChange(row["what"], row["learner"], row["exercise"], row["before"], row["after"])
    return HistoryEntry(row["at"], row["who"], row["why"], change)
