"""Canvas: import "Download Submissions" and export the gradebook CSV, keyed by Canvas user ID.

The formats follow the Canvas source: lib/content_zipper.rb (file names), lib/gradebook_exporter.rb and
lib/gradebook_importer.rb.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from k8scourse.grading.classroom.accounts import Account, name_keys, name_words
from k8scourse.grading.classroom.csv_tables import CsvRow, CsvTable, UnreadableTableError, format_csv
from k8scourse.grading.lms.grade_entry import GradeEntry
from k8scourse.grading.lms.layout import Owner, SubmissionTime, list_visible
from k8scourse.grading.numbers import format_number
from k8scourse.grading.sanitize import label
from k8scourse.grading.scores.grades import Standing
from k8scourse.scenario.diagnostics import suggest

SYSTEM = "canvas"

_FILE = re.compile(
    r"(?:(?P<name>.+?)_)??(?P<late>LATE_)?(?P<id>\d+|anon_[A-Za-z0-9]+)_(?:\d+_.*|(?:text|link)\.html)", re.DOTALL
)
_NUMBERED_GROUP_FILE = re.compile(
    r"(?P<name>.+?_(?P<number>\d+))_(?P<late>)(?P<id>\d+)_(?:\d+_.*|(?:text|link)\.html)", re.DOTALL
)
"""The other reading of a name such as `team_1_1234_5678_place.ipynb`, whose sender may be the group `Team_1`."""
_TITLE = re.compile(r"(?P<title>.*?)\s*\((?P<id>\d+)\)", re.DOTALL)
_READ_ONLY = re.compile(r"(Current|Final|Override) (Score|Points|Grade)")
_REFORMATTED_ID = re.compile(r"\d+[.,][\d.,E+]+")
_EXCUSED = "EX"
_NOT_ASSIGNED = "N/A"


class CanvasLayout:
    """Canvas file names, such as `lovelaceada_LATE_1234_5678_place.ipynb`.

    The parts are the learner's name, an optional late flag, the user ID, the file ID and the original file name. A
    text or URL entry ends with `text.html` or `link.html` after the user ID. A group's file has the name of the group
    and the user ID of any one member.

    Args:
        folder: The download.
        people: The names of the learners, if they are known.
        groups: The names of their groups.
    """

    def __init__(self, folder: Path, people: Iterable[str] = (), groups: Iterable[str] = ()) -> None:
        self.folder = folder
        self._people = {key for name in people for key in name_keys(name)}
        self._groups = set(map(name_key, groups))

    def owners(self, name: str) -> Sequence[Owner]:
        found = _FILE.fullmatch(name)
        if found is None:
            return ()
        numbered = _NUMBERED_GROUP_FILE.fullmatch(name)
        if numbered and name_key(found["name"] or "") not in self._people | self._groups:
            is_group = name_key(numbered["name"]) in self._groups or len(numbered["number"]) <= 2
            found = numbered if is_group else found
        return (
            Owner(Account(SYSTEM, found["id"], label(found["name"] or "")), SubmissionTime(late=bool(found["late"]))),
        )


def name_key(name: str) -> str:
    """Return the form in which to compare a name with that in a file name, which lacks spaces and punctuation."""
    return "".join(name_words(name))


def detect_layout(folder: Path) -> CanvasLayout | None:
    """Return the Canvas layout if most entries of *folder* have Canvas names, otherwise None."""
    names = list_visible(folder)
    # An nbgrader exchange separates its fields with plus signs, which Canvas removes from a learner's name.
    matches = [found for found in map(_FILE.fullmatch, names) if found and "+" not in (found["name"] or "")]
    is_canvas = 2 * len(matches) > len(names) and any((folder / found[0]).is_file() for found in matches)
    return CanvasLayout(folder) if is_canvas else None


@dataclass(frozen=True, slots=True)
class CanvasGradebook:
    """The gradebook of a course, and the column of one assignment in it."""

    table: CsvTable
    assignment: int

    @classmethod
    def read(cls, table: CsvTable, assignment: str = "") -> CanvasGradebook | None:
        """Parse *table* as a Canvas gradebook, or return None if it has another format.

        *assignment* is the title or ID of the target assignment and may be empty if there is only one. Raises
        UnreadableTableError.
        """
        if table.column("Section") < 0 or table.column("ID") < 0 or table.column("Student", "LastName") < 0:
            return None
        for row in table.rows:
            if _REFORMATTED_ID.fullmatch(number := row.value(table.column("ID"))):
                raise UnreadableTableError(
                    f'line {row.line}: the ID "{number}" was reformatted as a number; export the gradebook again'
                )
        titles = {index: name.strip() for index, name in enumerate(table.header) if cls._is_assignment(table, index)}
        chosen = [index for index, name in titles.items() if not assignment or assignment in _names(name)]
        if len(chosen) == 1:
            return cls(table, chosen[0])
        if not titles:
            raise UnreadableTableError(
                'has no assignment, such as "Homework (123)", after the column Section; export the gradebook again'
            )
        known = [_names(name)[-1] for name in titles.values()]
        if assignment:
            raise UnreadableTableError(f'has no assignment "{assignment}"; {suggest(assignment, known)}')
        remedy = f"set canvas_assignment to one of {', '.join(known)}"
        raise UnreadableTableError(f"has {len(titles)} assignments; {remedy}")

    @staticmethod
    def _is_assignment(table: CsvTable, index: int) -> bool:
        """Return whether a column is an assignment (a title followed by an ID), not a total or custom column."""
        name = table.header[index].strip()
        return index > table.column("Section") and bool(_TITLE.fullmatch(name)) and not _READ_ONLY.search(name)

    def accounts(self) -> Mapping[str, tuple[Account, SubmissionTime]]:
        """Return the enrolled accounts by Canvas user ID."""
        table = self.table
        found: dict[str, tuple[Account, SubmissionTime]] = {}
        for row in filter(self._is_student, table.rows):
            number = row.value(table.column("ID"))
            given = [row.value(table.column(name)) for name in ("FirstName", "LastName") if table.column(name) >= 0]
            name = " ".join(given) or row.value(table.column("Student"))
            login = row.value(table.column("SIS Login ID"))
            email = login if "@" in login else ""
            account = Account(SYSTEM, number, name, email, login, row.value(table.column("SIS User ID")))
            found[number] = (account, SubmissionTime())
        return found

    def _is_student(self, row: CsvRow) -> bool:
        """Return whether the row has a user ID, which the "Points Possible" and hidden-assignment rows lack."""
        return row.value(self.table.column("ID")).isdigit()

    def grades(self) -> dict[str, str]:
        """Return the cells of the assignment's column by Canvas user ID."""
        number = self.table.column("ID")
        return {row.value(number): row.cell(self.assignment) for row in self.table.rows if self._is_student(row)}

    def standings(self) -> dict[str, Standing]:
        """Return who is excused, by Canvas user ID."""
        return {number: Standing(is_excused=cell.strip().upper() == _EXCUSED) for number, cell in self.grades().items()}

    def unassigned(self) -> set[str]:
        """Return the IDs of those who cannot see the assignment. An unposted anonymous one looks the same for all."""
        return {number for number, cell in self.grades().items() if cell.strip().upper() == _NOT_ASSIGNED}

    def maximum(self) -> str:
        """Return the assignment's maximum grade as Canvas wrote it, or "" if the gradebook does not have it."""
        return next((row.cell(self.assignment) for row in self.table.rows if "Points Possible" in row.cell(0)), "")

    def text(self, entered: Mapping[str, GradeEntry]) -> str:
        """Return the CSV for Canvas to import: the original identity columns and the updated assignment column.

        Only those whom we have graded or excused get a row. Canvas posts every cell that differs from its present
        grade, even an empty one, so a row from the export would undo what has been entered there since.
        """
        known = [*range(self.table.column("Section") + 1), self.assignment]
        maximum = self.maximum()
        rows: list[Sequence[str]] = [[self.table.header[index] for index in known]]
        for row in self.table.rows:
            cells = [row.cell(index) for index in known]
            own = entered.get(row.value(self.table.column("ID")))
            if not self._is_student(row):
                rows.append(cells)
            elif own is None or cells[-1].strip().upper() == _EXCUSED:
                continue
            elif own.is_excused:
                rows.append([*cells[:-1], _EXCUSED])
            elif (points := own.scale_to(maximum)) is not None:
                rows.append([*cells[:-1], format_number(points)])
        return format_csv(rows)


def _names(header: str) -> tuple[str, ...]:
    """Return the accepted names of an assignment: its full header, ID and title."""
    found = _TITLE.fullmatch(header)
    return (header, found["id"], found["title"]) if found else (header,)
