"""Deterministic export of grades as CSV (RFC 4180) and JSON Lines."""

import hashlib
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from k8scourse.grading.classroom.csv_tables import format_csv
from k8scourse.grading.classroom.roster import Learner, People
from k8scourse.grading.numbers import format_number
from k8scourse.grading.sanitize import canonical_json, escape_formula, printable
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.host.atomic import atomic_write, atomic_write_binary
from k8scourse.host.encoding import encode_for_spreadsheets
from k8scourse.tasks.handout import public_variant

REPORTS = "reports"
ANSWERS_FILE, JSONL_FILE, FINAL_GRADES_FILE = "answers.csv", "grades.jsonl", "final-grades.csv"
ANSWER_COLUMNS = (
    *("learner", "name", "email", "exercise", "version", "variant", "status", "earned", "points"),
    *("reason", "remark", "notebook", "variant_id"),
)

Cell = str | int | None


def write_answers(path: Path, records: Iterable[LearnerGrades], people: People) -> None:
    """Write a CSV file with one row per learner and exercise. `earned` is empty for ungraded answers."""
    write_csv(path, ANSWER_COLUMNS, (row for record in records for row in _answer_rows(record, people)))


def _answer_rows(record: LearnerGrades, people: People) -> Iterator[list[Cell]]:
    person = people[record.learner]
    for grade in record.grades:
        columns = [grade.exercise, grade.version, grade.variant, grade.status, grade.earned, grade.points]
        details = [grade.reason, grade.remark, grade.notebook, public_variant(grade.variant)]
        yield [person.id, person.name, person.email, *columns, *details]


def write_final_grades(path: Path, marks: Iterable[FinalGrades], people: People, exercises: Sequence[str]) -> None:
    """Write the final grades as CSV, with one row per learner and one column per exercise. A cell may be empty."""
    header = ["learner", "name", "email", *exercises, "earned", "points", "percent", "state", "notes"]
    write_csv(path, header, (_final_grades_row(item, people[item.learner], exercises) for item in marks))


def _final_grades_row(item: FinalGrades, person: Learner, exercises: Sequence[str]) -> list[Cell]:
    by_name = {mark.exercise: mark for mark in item.marks}
    own: list[Cell] = [_number(by_name[name].earned) if name in by_name else None for name in exercises]
    percent = None if item.earned is None or not item.points else _number(100 * item.earned / item.points)
    notes = "; ".join(f"{mark.exercise}: {note}" for mark in item.marks for note in mark.notes)
    return [person.id, person.name, person.email, *own, _number(item.earned), item.points, percent, item.state, notes]


def _number(value: float | None) -> str | None:
    return None if value is None else format_number(value)


def write_csv(path: Path, header: Sequence[str], rows: Iterable[Sequence[Cell]]) -> None:
    """Write a CSV file whose cells a spreadsheet does not interpret as formulas."""
    cells = [list(map(_cell, row)) for row in rows]
    with atomic_write_binary(path) as file:
        file.write(encode_for_spreadsheets(format_csv([header, *cells])))


def _cell(value: Cell) -> Cell:
    return escape_formula(printable(value)) if isinstance(value, str) else value


def write_jsonl(path: Path, records: Iterable[LearnerGrades]) -> str:
    """Write one line of canonical JSON per learner and return the SHA-256 digest of the file."""
    found = hashlib.sha256()
    with atomic_write(path) as file:
        for record in records:
            line = f"{canonical_json(record.to_dict())}\n"
            found.update(line.encode())
            file.write(line)
    return found.hexdigest()
