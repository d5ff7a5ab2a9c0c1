"""The class roster, a CSV file.

The `learner` column (the learner's ID) is required; `name` and `email` are optional. Other columns, such as
extensions, groups and LMS IDs, are preserved.
"""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from k8scourse.errors import K8sCourseError
from k8scourse.grading.classroom.csv_tables import CsvRow, CsvTable, UnreadableTableError, read_table
from k8scourse.scenario.diagnostics import one_of
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, Variant, derive_seed

COLUMNS = ("learner", "name", "email")
MAX_ID_LENGTH = 200

_GROUP = "group"
_OTHER_SPELLINGS = {
    "learner": "learner",
    "name": "name|(full|display|student|learner)name",
    "email": "(student|learner)?e?mail(address)?",
    "first name": "(first|given|fore)names?",
    "last name": "(last|family|sur)name",
}
"""A pattern for the headings of each column, which are compared in lowercase and without spaces or punctuation."""
_LIKE_GROUP = re.compile("groups|teams?|(group|team)(name|id|number)")
_NOTHING = re.compile(r"[-‐–—−_./?]+|#?n[/.]?a\.?|none|null|nan|tbd|no (group|team)|unassigned", re.IGNORECASE)
"""What people and formulas put into a cell that has no value."""
_FORMULA_ERROR = re.compile(r"#[A-Z/0]+[!?]")
_SHORTENED_NUMBER = re.compile(r"\d[.,]\d+E\+\d+")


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


People = Mapping[str, Learner]
"""The learners of a class by their IDs."""


def read_roster(path: Path) -> list[Learner]:
    """Read the learners from a CSV file, sorted by ID.

    Raises:
        InvalidRosterError: If the roster is invalid. Lists all errors.
        OSError: If the file cannot be read.
    """
    try:
        table = read_table(path, keys=["learner"])
    except UnreadableTableError as error:
        raise InvalidRosterError(f"{path}:1: {error}; expected a line with {', '.join(COLUMNS)}") from error
    columns = _column_names(table.header)
    if error := _header_error(columns, table):
        raise InvalidRosterError(f"{path}:{table.line}: {error}")
    learners: dict[str, Learner] = {}
    errors: list[str] = []
    for row in table.rows:
        if row.cells == table.header:  # Two lists were pasted together.
            continue
        learner = _parse_learner(columns, row)
        if error := _row_error(columns, row, table) or _learner_error(learner, learners):
            errors.append(f"{path}:{row.line}: {error}")
        learners[learner.id] = learner
    if errors:
        raise InvalidRosterError("\n".join(errors))
    return _with_teams([learners[identity] for identity in sorted(learners)])


def _column_names(header: Sequence[str]) -> list[str]:
    """Return the headings in lowercase. One such as `Email address` gets our name, unless a column has that name."""
    names = [" ".join(cell.lower().split()) for cell in header]
    for standard, pattern in _OTHER_SPELLINGS.items():
        matches = [index for index, name in enumerate(names) if re.fullmatch(pattern, _letters(name))]
        if matches and standard not in names:
            names[matches[0]] = standard
    return names


def _letters(heading: str) -> str:
    return re.sub(r"[\W_]", "", heading)


def _header_error(columns: Sequence[str], table: CsvTable) -> str:
    if "learner" not in columns:
        return f"has no column learner; found {one_of(columns)}. Give that name to the column with the learners' IDs"
    for index, name in enumerate(columns):
        if not any(row.cell(index).strip() for row in table.rows):
            continue
        if columns.count(name) > 1 and (name in (*COLUMNS, _GROUP) or name.startswith("extension")):
            return f"has two columns {name}; remove or rename one"
        # An LMS also calls a section a group, and the members of a section must not share one grade.
        if _GROUP not in columns and _LIKE_GROUP.fullmatch(_letters(name)):
            remedy = f"rename it to `{_GROUP}` if their members hand in together, or else to `section`"
            return f'the column "{table.header[index].strip()}" seems to list groups; {remedy}'
    return ""


def _parse_learner(columns: Sequence[str], row: CsvRow) -> Learner:
    values = {name: cell.strip() for name, cell in zip(columns, row.cells, strict=False) if cell.strip()}
    identity = unicodedata.normalize("NFC", values.get("learner", ""))
    joined_name = f"{values.get('first name', '')} {values.get('last name', '')}".strip()
    more = {}
    for name, value in values.items():
        is_placeholder = (name == _GROUP or name.startswith("extension")) and _NOTHING.fullmatch(value)
        if name and name not in COLUMNS and not is_placeholder:
            more[name] = value
    return Learner(identity, values.get("name", joined_name), values.get("email", ""), more)


def _row_error(columns: Sequence[str], row: CsvRow, table: CsvTable) -> str:
    if any(cell.strip() for cell in row.cells[len(columns) :]):
        return "has more cells than there are columns; put double quotes around a cell that contains a comma"
    for name, cell in zip(columns, row.cells, strict=False):
        if name == _GROUP and _FORMULA_ERROR.fullmatch(cell.strip()):
            return f"the group {cell.strip()} is the error of a formula; correct it, or empty the cell"
        if name in (*_OTHER_SPELLINGS, _GROUP) and table.is_ambiguous(cell):
            return f"{cell!r} may be decoded incorrectly: the file is not valid UTF-8; save it as CSV UTF-8"
    return ""


def _learner_error(learner: Learner, found: dict[str, Learner]) -> str:
    if not learner.id:
        return "has no learner"
    if len(learner.id) > MAX_ID_LENGTH:
        return f"the learner's id has {len(learner.id)} characters; the maximum is {MAX_ID_LENGTH}"
    if not learner.id.isprintable():  # A learner must be able to type it.
        return f"the ID {learner.id!a} has an invisible character or a special space; type it again"
    if set(learner.id) & set("/\\") or learner.id.startswith("."):
        return f"{learner.id!a} cannot be the name of a learner's folder"
    if not any(map(str.isalnum, learner.id)):
        return f"{learner.id!a} is not an ID, because it has no letter or digit; remove the line"
    if _SHORTENED_NUMBER.fullmatch(learner.id):
        return f"a spreadsheet has shortened the ID to {learner.id}; format the column as text, and enter the IDs again"
    if learner.id in found:
        return f"{learner.id} is on the roster twice"
    return ""


def group_key(name: str) -> str:
    """Return the form in which the names of groups are compared, because people type them."""
    return " ".join(unicodedata.normalize("NFKC", name).casefold().split()).removesuffix(".")


def _with_teams(learners: Sequence[Learner]) -> list[Learner]:
    """Give each member of a group the IDs of all members, and the first one's spelling of its name."""
    groups: defaultdict[str, list[Learner]] = defaultdict(list)
    for learner in learners:
        if _GROUP in learner.more:
            groups[group_key(learner.more[_GROUP])].append(learner)
    joined = {}
    for members in groups.values():
        team = tuple(member.id for member in members)
        for member in members:
            joined[member.id] = replace(member, more={**member.more, _GROUP: members[0].more[_GROUP]}, team=team)
    return [joined.get(learner.id, learner) for learner in learners]


def variant_for(task: Task, learner: str, secret: str | None) -> Variant:
    """Return the learner's variant of *exercise*, or the self-study variant if *secret* is None.

    A lesson's task is done in the lesson, where it is the same for everyone.
    """
    if secret is None or not task.policy.has_notebook:
        return task.variant(SELF_STUDY)
    return task.variant(derive_seed(secret, learner, task.id))
