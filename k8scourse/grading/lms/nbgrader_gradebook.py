"""Writes grades into nbgrader's own gradebook, so that its formgrader and `nbgrader export` show them.

The tables are those of nbgrader/api.py since version 0.8; each exercise becomes a notebook's cells, one for each goal.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from pathlib import Path
from typing import Any

from sqlalchemy import (
    Boolean,
    Column,
    Connection,
    DateTime,
    Enum,
    Float,
    ForeignKey,
    Interval,
    MetaData,
    String,
    Table,
    Text,
    UniqueConstraint,
    inspect,
)

from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.gradebook.database import GradebookError, plain_engine, translate_errors
from k8scourse.grading.gradebook.rows import Row
from k8scourse.grading.lms.nbgrader import assignment_of
from k8scourse.grading.sanitize import digest, printable
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import Grade, LearnerGrades

DATABASE = "gradebook.db"
"""The gradebook's file name in a course directory."""

_VERSION = "e43177bfe90b"
"""The latest Alembic revision in nbgrader 0.8 and later."""

_COURSE = "default_course"
_METADATA = MetaData()


def _id() -> Column[str]:
    return Column("id", String(32), primary_key=True)


def _foreign_key(name: str, target: str, length: int = 32) -> Column[str]:
    return Column(name, String(length), ForeignKey(f"{target}.id"))


_VERSIONS = Table("alembic_version", _METADATA, Column("version_num", String(32), nullable=False))
_COURSES = Table("course", _METADATA, Column("id", String(128), primary_key=True))
_ASSIGNMENTS = Table(
    "assignment",
    _METADATA,
    _id(),
    Column("name", String(128), unique=True, nullable=False),
    Column("duedate", DateTime),
    Column("course_id", String(128), ForeignKey("course.id"), nullable=False),
)
_NOTEBOOKS = Table(
    "notebook",
    _METADATA,
    _id(),
    Column("name", String(128), nullable=False),
    _foreign_key("assignment_id", "assignment"),
    Column("kernelspec", String(1024)),
    UniqueConstraint("name", "assignment_id"),
)
_CELLS = Table(
    "base_cell",
    _METADATA,
    _id(),
    Column("name", String(128), nullable=False),
    Column("notebook_id", String(32), ForeignKey("notebook.id"), nullable=False),
    Column("type", String(50)),
    UniqueConstraint("name", "notebook_id", "type"),
)
_KIND = Enum("code", "markdown", name="grade_cell_type")
_GRADED = [
    Table(
        name,
        _METADATA,
        Column("id", String(32), ForeignKey("base_cell.id"), primary_key=True),
        Column("max_score", Float, nullable=False),
        Column("cell_type", _KIND, nullable=False),
    )
    for name in ("grade_cells", "task_cells")
]
_SOLUTIONS = Table("solution_cells", _METADATA, Column("id", String(32), ForeignKey("base_cell.id"), primary_key=True))
_SOURCES = Table(
    "source_cell",
    _METADATA,
    _id(),
    Column("name", String(128), nullable=False),
    Column("cell_type", Enum("code", "markdown", name="source_cell_type"), nullable=False),
    Column("locked", Boolean, nullable=False),
    Column("source", Text),
    Column("checksum", String(128)),
    _foreign_key("notebook_id", "notebook"),
    UniqueConstraint("name", "notebook_id"),
)
_STUDENTS = Table(
    "student",
    _METADATA,
    Column("id", String(128), primary_key=True),
    Column("first_name", String(128)),
    Column("last_name", String(128)),
    Column("email", String(128)),
    Column("lms_user_id", String(128)),
)
_SUBMISSIONS = Table(
    "submitted_assignment",
    _METADATA,
    _id(),
    _foreign_key("assignment_id", "assignment"),
    _foreign_key("student_id", "student", 128),
    Column("timestamp", DateTime),
    Column("extension", Interval),
    UniqueConstraint("assignment_id", "student_id"),
)
_SUBMITTED = Table(
    "submitted_notebook",
    _METADATA,
    _id(),
    _foreign_key("assignment_id", "submitted_assignment"),
    _foreign_key("notebook_id", "notebook"),
    Column("flagged", Boolean),
    Column("late_submission_penalty", Float),
    UniqueConstraint("notebook_id", "assignment_id"),
)
_GRADES = Table(
    "grade",
    _METADATA,
    _id(),
    _foreign_key("notebook_id", "submitted_notebook"),
    _foreign_key("cell_id", "base_cell"),
    Column("auto_score", Float),
    Column("manual_score", Float),
    Column("extra_credit", Float),
    Column("needs_manual_grade", Boolean, nullable=False),
    UniqueConstraint("cell_id", "notebook_id"),
)
_COMMENTS = Table(
    "comment",
    _METADATA,
    _id(),
    _foreign_key("notebook_id", "submitted_notebook"),
    _foreign_key("cell_id", "base_cell"),
    Column("auto_comment", Text),
    Column("manual_comment", Text),
    UniqueConstraint("cell_id", "notebook_id"),
)


def write_nbgrader(course: Path, graded: Iterable[tuple[LearnerGrades, FinalGrades, Learner]]) -> None:
    """Write grades to the gradebook in *course*, creating it if needed. Raises GradebookError.

    Grades written by nbgrader are kept. Regrading an exercise replaces only its own cells.
    """
    engine = plain_engine(f"sqlite:///{course / DATABASE}")
    try:
        with translate_errors(engine), engine.begin() as connection:
            _prepare(connection)
            book = _GradebookWriter(connection)
            for record, marks, learner in graded:
                book.add(record, {mark.exercise: mark for mark in marks.marks}, learner)
    finally:
        engine.dispose()


def _prepare(connection: Connection) -> None:
    tables = set(inspect(connection).get_table_names())
    if not tables:
        _METADATA.create_all(connection)
        connection.execute(_VERSIONS.insert(), {"version_num": _VERSION})
    elif connection.execute(_VERSIONS.select()).scalar() != _VERSION:
        raise GradebookError(
            "the nbgrader gradebook does not use the schema of nbgrader 0.8 and later; run `nbgrader db upgrade`"
        )


class _GradebookWriter:
    """A writer for nbgrader's tables that caches row IDs."""

    def __init__(self, connection: Connection) -> None:
        self.connection = connection
        self.known: dict[tuple[str, ...], str] = {}
        self.course = connection.execute(_COURSES.select()).scalar() or self._first_course()

    def _first_course(self) -> str:
        self.connection.execute(_COURSES.insert(), {"id": _COURSE})
        return _COURSE

    def add(self, record: LearnerGrades, marks: dict[str, FinalGrade], learner: Learner) -> None:
        """Write the grades for all of one learner's submissions."""
        answered = [grade for grade in record.grades if grade.notebook and grade.exercise in marks]
        if answered:
            self._student(learner)
        for grade in answered:
            self._grade(grade, marks[grade.exercise], learner.id)

    def _student(self, learner: Learner) -> None:
        last, comma, first = learner.name.partition(",")
        if not comma:
            first, _, last = learner.name.rpartition(" ")
        names = {"first_name": first.strip(), "last_name": last.strip(), "email": learner.email}
        self._upsert_row(_STUDENTS, {"id": learner.id}, {key: printable(value)[:128] for key, value in names.items()})

    def _grade(self, grade: Grade, mark: FinalGrade, student: str) -> None:
        chapter, _, slug = grade.exercise.partition("/")
        name = assignment_of(grade.notebook) or chapter
        assignment = self._upsert_row(_ASSIGNMENTS, {"name": name}, {}, {"course_id": self.course})
        file = grade.notebook.rpartition("/")[2].removesuffix(".ipynb")[:128]
        notebook = self._upsert_row(_NOTEBOOKS, {"name": file, "assignment_id": assignment}, {})
        at = datetime.fromisoformat(grade.at).replace(tzinfo=None) if grade.at else None
        sent = self._upsert_row(_SUBMISSIONS, {"assignment_id": assignment, "student_id": student}, {"timestamp": at})
        checks = list(_cells(grade, slug))
        # nbgrader sums cell scores, so record rule deductions and overrides as a penalty or extra credit.
        more = 0.0 if mark.earned is None else mark.earned - sum(earned or 0 for _, earned, _ in checks)
        own = {"late_submission_penalty": max(0.0, -more)}
        submitted = self._upsert_row(
            _SUBMITTED, {"notebook_id": notebook, "assignment_id": sent}, own, {"flagged": False}
        )
        for index, (cell, earned, points) in enumerate(checks):
            place = self._cell(cell, notebook, "GradeCell", {"max_score": points, "cell_type": "code"})
            values = {
                "auto_score": None if mark.earned is None else earned,
                "extra_credit": max(0.0, more) if index == 0 else None,
                "needs_manual_grade": mark.earned is None,
            }
            self._upsert_row(_GRADES, {"cell_id": place, "notebook_id": submitted}, values)
        if mark.comment:
            place = self._cell(slug, notebook, "SolutionCell", {})
            self._upsert_row(_COMMENTS, {"cell_id": place, "notebook_id": submitted}, {"manual_comment": mark.comment})

    def _cell(self, name: str, notebook: str, kind: str, values: Row) -> str:
        own = _GRADED[0] if kind == "GradeCell" else _SOLUTIONS
        place = self._upsert_row(_CELLS, {"name": name, "notebook_id": notebook, "type": kind}, {})
        if (own.name, place) not in self.known:
            self._upsert_row(own, {"id": place}, values)
        return place

    def _upsert_row(self, table: Table, key: Row, values: Row, first: Row | None = None) -> str:
        """Upsert the row matching *key* with *values* and return its ID. *first* is applied only on insert."""
        name = (table.name, *map(str, key.values()))
        if name in self.known and not values:
            return self.known[name]
        where = [table.c[column] == value for column, value in key.items()]
        number: Any = self.connection.execute(table.select().with_only_columns(table.c.id).where(*where)).scalar()
        if number is None:
            number = key.get("id") or digest(name)[:32]
            self.connection.execute(table.insert(), {"id": number, **key, **values, **(first or {})})
        elif values:
            self.connection.execute(table.update().where(table.c.id == number).values(values))
        self.known[name] = number
        return number


def _cells(grade: Grade, slug: str) -> Iterator[tuple[str, float | None, float]]:
    """Yield (name, points earned, maximum points) per goal, or a single cell if no goals ran."""
    goals: Sequence[Any] = (grade.result or {}).get("checks") or ()
    if not goals:
        yield slug, grade.earned, grade.points
    for goal in goals:
        yield f"{slug}.{goal['id']}", goal["earned"], goal["points"]
