"""Keeps the overrides file and its table in the database equal, so that either can be lost."""

from collections.abc import Iterator
from pathlib import Path

from sqlalchemy import Connection

from k8scourse.grading.gradebook import records, rows
from k8scourse.grading.gradebook.history import GradebookChange
from k8scourse.grading.gradebook.overrides_file import Overrides, read_overrides, write_overrides
from k8scourse.grading.gradebook.tables import DECISIONS, MARKS
from k8scourse.grading.sanitize import printable
from k8scourse.grading.scores.final_grades import GradeOverride


def load(connection: Connection, path: Path) -> Overrides:
    """Return the overrides in the file, or those in the database if the file does not exist."""
    return read_overrides(path) if path.exists() else _stored(connection)


def store(connection: Connection, path: Path, overrides: Overrides, *, rewrite: bool = False) -> list[GradebookChange]:
    """Copy *overrides* to the database and return the changes. The file is written if it is missing or on request."""
    before = _stored(connection)
    after = {key: overrides[key] for key in sorted(graded_keys(connection, overrides))}
    if after != before:
        connection.execute(DECISIONS.delete())
        rows.insert(connection, DECISIONS, [records.override_row(*key, override) for key, override in after.items()])
    if rewrite or (overrides and not path.exists()):
        write_overrides(path, overrides)
    return [
        change
        for key in sorted({*before, *after})
        for change in _changes(*key, before.get(key, GradeOverride()), after.get(key, GradeOverride()))
    ]


def graded_keys(connection: Connection, overrides: Overrides) -> set[tuple[str, str]]:
    """Return the keys of the overrides for which the gradebook has a grade."""
    marks = rows.select(connection, MARKS, [learner for learner, _ in overrides])
    return overrides.keys() & {(row["learner"], row["exercise"]) for row in marks}


def _stored(connection: Connection) -> Overrides:
    stored = connection.execute(DECISIONS.select()).all()
    return {(row.learner, row.exercise): records.override_from_row(row._asdict()) for row in stored}


def _changes(learner: str, exercise: str, before: GradeOverride, after: GradeOverride) -> Iterator[GradebookChange]:
    old = _texts(before)
    for what, new in _texts(after).items():
        is_confirmed = new and what != "withdrawn" and before.fingerprint != after.fingerprint
        if new != old[what] or is_confirmed:
            yield GradebookChange(what, learner, exercise, old[what], new)


def _texts(override: GradeOverride) -> dict[str, str]:
    points = "" if override.earned is None else f"{override.earned:g}"
    return {
        "points": f"{points} with extra credit" if override.extra_credit else points,
        "comment": printable(override.full_comment),
        "withdrawn": " ".join(override.withdrawn),
    }
