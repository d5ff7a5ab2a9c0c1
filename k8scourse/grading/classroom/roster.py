"""The class roster (a CSV file) and the secret from which variants are derived.

The `learner` column (the learner's ID) is required; `name` and `email` are optional. Other columns, such as
extensions, groups and LMS IDs, are preserved.
"""

from __future__ import annotations

import unicodedata
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from k8scourse.course.exam.model import Exam
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.variants import SELF_STUDY, Variant, derive_seed
from k8scourse.errors import K8sCourseError
from k8scourse.grading.classroom.csv_tables import CsvTable, UnreadableTableError, read_table
from k8scourse.scenario.diagnostics import one_of

COLUMNS = ("learner", "name", "email")
MAX_ID_LENGTH = 200
MIN_SECRET_LENGTH = 16
"""In characters. Shorter secrets can be brute-forced."""


class InvalidRosterError(K8sCourseError, ValueError):
    """The roster or secret is invalid. The message has one line per error."""


@dataclass(frozen=True, slots=True)
class Learner:
    """One learner of a class."""

    id: str
    name: str = ""
    email: str = ""
    more: Mapping[str, str] = field(default_factory=dict, compare=False, repr=False)
    """The non-empty cells of additional roster columns, by lowercase column name."""
    team: tuple[str, ...] = field(default=(), compare=False, repr=False)
    """The sorted IDs of all members of the learner's group."""

    def variant_owners(self, task: Task) -> tuple[str, ...]:
        """Return the IDs whose variant of a task the learner may use. They receive that of the first."""
        if not self.team or isinstance(task, Exam):
            return (self.id,)
        # A group keeps its variant when a member leaves.
        issued = [entry.learner for entry in reversed([*task.assigned.values()]) if set(self.team) <= set(entry.team)]
        return tuple(dict.fromkeys([*issued, *self.team]))


def read_roster(path: Path) -> list[Learner]:
    """Read the learners from a CSV file, sorted by ID.

    Raises:
        InvalidRosterError: If the roster is invalid. Lists all errors.
        OSError: If the file cannot be read.
    """
    try:
        table = read_table(path)
    except UnreadableTableError as error:
        raise InvalidRosterError(f"{path}:1: {error}; expected a line with {', '.join(COLUMNS)}") from error
    header = [cell.strip().lower() for cell in table.header]
    if "learner" not in header:
        raise InvalidRosterError(f"{path}:1: has no column learner; found {one_of(header)}")
    return _parse_learners(path, header, table)


def _parse_learners(path: Path, header: Sequence[str], table: CsvTable) -> list[Learner]:
    found: dict[str, Learner] = {}
    errors: list[str] = []
    for row in table.rows:
        values = {name: cell.strip() for name, cell in zip(header, row.cells, strict=False) if cell.strip()}
        identity = unicodedata.normalize("NFC", values.get("learner", ""))
        more = {name: value for name, value in values.items() if name not in COLUMNS and name}
        learner = Learner(identity, values.get("name", ""), values.get("email", ""), more)
        error = _learner_error(learner, found)
        if table.guessed and not identity.isascii():
            error = f"{identity!a} may be decoded incorrectly: the file is not valid UTF-8; save it as CSV UTF-8"
        if error:
            errors.append(f"{path}:{row.line}: {error}")
        found[learner.id] = learner
    if errors:
        raise InvalidRosterError("\n".join(errors))
    teams: defaultdict[str | None, list[str]] = defaultdict(list)
    for identity in sorted(found):
        teams[found[identity].more.get("group")].append(identity)
    teams[None] = []
    return [replace(found[name], team=tuple(teams[found[name].more.get("group")])) for name in sorted(found)]


def _learner_error(learner: Learner, found: dict[str, Learner]) -> str:
    if not learner.id:
        return "has no learner"
    if len(learner.id) > MAX_ID_LENGTH:
        return f"the learner's id has {len(learner.id)} characters; the maximum is {MAX_ID_LENGTH}"
    if not learner.id.isprintable() or set(learner.id) & set("/\\") or learner.id.startswith("."):
        return f"{learner.id!a} cannot be the name of a learner's folder"
    if learner.id in found:
        return f"{learner.id} is on the roster twice"
    return ""


def read_secret(path: Path) -> str:
    """Read the class secret, stripping surrounding whitespace. Raises InvalidRosterError or OSError."""
    try:
        secret = path.read_text("utf-8").strip()
    except UnicodeDecodeError as error:
        raise InvalidRosterError(f"{path}: is not valid UTF-8") from error
    if len(secret) < MIN_SECRET_LENGTH:
        advice = "python3 -c 'import secrets; print(secrets.token_hex(16))' prints a good one"
        raise InvalidRosterError(f"{path}: the secret has fewer than {MIN_SECRET_LENGTH} characters; {advice}")
    return secret


def variant_for(task: Task, learner: str, secret: str | None) -> Variant:
    """Return the learner's variant of *exercise*, or the self-study variant if *secret* is None.

    A lesson's task is done in the lesson, where it is the same for everyone.
    """
    if secret is None or not task.policy.has_notebook:
        return task.variant(SELF_STUDY)
    return task.variant(derive_seed(secret, learner, task.id))
