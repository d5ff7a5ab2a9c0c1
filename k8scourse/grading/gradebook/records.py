"""Conversion of grades and changes to and from database rows."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.gradebook.history import GradebookChange, HistoryEntry
from k8scourse.grading.gradebook.rows import Row
from k8scourse.grading.sanitize import canonical_json, digest, printable
from k8scourse.grading.scores.final_grades import FinalGrade, GradeOverride, points_text
from k8scourse.grading.scores.grades import Grade, LearnerGrades


def exercise_row(exercise: GradedItem) -> Row:
    """Return the row for the exercise version being graded."""
    return {"id": exercise.id, "title": exercise.title, "version": exercise.version, "points": exercise.points}


def learner_row(learner: Learner) -> Row:
    """Return a learner's row, replacing unprintable characters, which some databases reject."""
    return {"id": learner.id, "name": printable(learner.name), "email": printable(learner.email)}


def grade_rows(record: LearnerGrades) -> Iterator[Row]:
    """Yield one row per exercise."""
    for grade in record.grades:
        yield {
            "learner": record.learner,
            "exercise": grade.exercise,
            "version": grade.version,
            "variant": grade.variant,
            "simulator": (grade.result or {}).get("simulator"),
            "status": grade.status,
            "earned": grade.earned,
            "points": grade.points,
            "reason": printable(grade.reason),
            "remark": printable(grade.remark),
            "notebook": grade.notebook,
            "result": canonical_json(grade.result) if grade.result else None,
            "fingerprint": grade.fingerprint,
        }


def goal_rows(grade: Row) -> Iterator[Row]:
    """Yield one row per goal for a row from `grade_rows`."""
    for goal in json.loads(grade["result"])["goals"] if grade["result"] else ():
        facts = {key: goal[key] for key in ("id", "verdict", "earned", "points", "misconception")}
        yield {"learner": grade["learner"], "exercise": grade["exercise"], **facts}


def attempt_row(learner: str, grade: Grade, known: Sequence[Row], now: str) -> Row:
    """Return the row for an attempt, with the key of the *known* row that is the same attempt.

    An attempt is an answer at a time. An answer that was seen both with and without a time is one attempt; otherwise
    the undated copy would bypass deadlines. *now* is the time of this run.
    """
    same = [row for row in known if row["fingerprint"] == grade.fingerprint]
    matches = [row for row in same if row["at"] == grade.at] or [row for row in same if not (row["at"] and grade.at)]
    before = matches[-1] if matches else {}
    return {
        "learner": learner,
        "exercise": grade.exercise,
        "answer": before.get("answer", digest(grade.attempt_id)),
        "at": grade.at or before.get("at", ""),
        "seen": before.get("seen") or ("" if grade.at else now),
        # Canvas gives no time, only this flag. An answer that was once on time stays so.
        "late": False if before.get("late") is False else grade.late,
        "version": grade.version,
        "status": grade.status,
        "earned": grade.earned,
        "points": grade.points,
        "fingerprint": grade.fingerprint,
    }


def attempt_from_row(row: Mapping[str, Any], *, is_collected: bool = True) -> Grade:
    """Build a Grade with the fields that grading rules need from a `tries` row."""
    details = {
        key: row[key] for key in ("exercise", "version", "points", "earned", "status", "at", "late", "fingerprint")
    }
    return Grade(variant="", is_collected=is_collected, **details)


def override_row(learner: str, exercise: str, override: GradeOverride) -> Row:
    """Return the row for an override."""
    return {
        "learner": learner,
        "exercise": exercise,
        "earned": override.earned,
        "comment": printable(override.comment),
        "fingerprint": override.fingerprint,
        "withdrawn": " ".join(override.withdrawn),
        "extra_credit": override.extra_credit,
        "deductions": json.dumps(override.deductions),
        "out_of": override.out_of,
    }


def override_from_row(row: Mapping[str, Any]) -> GradeOverride:
    """Build an override from a row."""
    withdrawn = tuple(row["withdrawn"].split())
    deductions = json.loads(row["deductions"])
    return GradeOverride(
        row["earned"], row["comment"], row["fingerprint"], withdrawn, row["extra_credit"], deductions, row["out_of"]
    )


def final_grade_row(learner: str, mark: FinalGrade) -> Row:
    """Return the row for a final grade."""
    return {
        "learner": learner,
        "exercise": mark.exercise,
        "earned": mark.earned,
        "points": mark.points,
        "notes": json.dumps(mark.notes),
        "comment": printable(mark.comment),
        "counts": mark.counts,
        "released": mark.released,
        "attention": printable(mark.attention),
        "extra_credit": mark.extra_credit,
        "submitted": mark.submitted,
        "rules": mark.rules,
        "absence": mark.absence,
    }


def final_grade_from_row(row: Mapping[str, Any]) -> FinalGrade:
    """Build a final grade from a row."""
    notes = tuple(json.loads(row["notes"]))
    return FinalGrade(
        row["exercise"],
        row["earned"],
        row["points"],
        notes,
        row["comment"],
        bool(row["counts"]),
        bool(row["released"]),
        row["attention"],
        row["extra_credit"],
        row["submitted"],
        row["rules"],
        row["absence"],
    )


def format_final_grade(mark: FinalGrade) -> str:
    """Format a final grade for the change history."""
    return f"{points_text(mark)} of {mark.points}{'' if mark.counts else ', does not count'}"


def change_row(change: GradebookChange) -> Row:
    """Return the row for a change, without its author, timestamp and reason."""
    return {
        "what": change.what,
        "learner": change.learner,
        "exercise": change.exercise,
        "before": printable(change.before),
        "after": printable(change.after),
    }


def history_entry_from_row(row: Mapping[str, Any]) -> HistoryEntry:
    """Build a history entry from a row."""
    change = GradebookChange(row["what"], row["learner"], row["exercise"], row["before"], row["after"])
    return HistoryEntry(row["at"], row["who"], row["why"], change)
