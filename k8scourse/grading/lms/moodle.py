"""Moodle: import "Download all submissions" and export the grading worksheet and a feedback archive.

The formats follow the Moodle source: mod/assign/classes/downloader.php (file names),
feedback/offline/importgradeslib.php (worksheet) and feedback/file/importziplib.php (feedback archive).
"""

import html
import re
import unicodedata
import zipfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, tzinfo
from pathlib import Path
from typing import IO, Literal

from k8scourse.grading import timestamps
from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.csv_tables import CsvTable, UnreadableTableError, format_csv
from k8scourse.grading.lms.grade_entry import GradeEntry
from k8scourse.grading.lms.layout import Owner, SubmissionTime, list_visible
from k8scourse.grading.numbers import format_number
from k8scourse.grading.sanitize import label
from k8scourse.grading.scores.grades import Standing
from k8scourse.host.atomic import atomic_write_binary

SYSTEM = "moodle"

IDENTIFIER, GRADE, MAX_GRADE, COMMENTS = "Identifier", "Grade", "Maximum grade", "Feedback comments"
GRADED = "Last modified (grade)"
"""Worksheet column names. Moodle expects them in the uploading user's language."""

FEEDBACK = "feedback.html"
LINE_BREAK = "<br>"

_ENTRY = re.compile(r"(?P<name>[^/]*?)_(?:(?P<id>\d+)_|(?<=^Default group_))assignsubmission_[a-z]+(_.*)?", re.DOTALL)
"""The number is a participant's, or a group's. The learners who are in no group share a folder without one."""
_ANONYMOUS = "Participant"
_DROPPED_FROM_NAMES = re.compile(r"&?(?:amp|lt|gt|quot|#0?39);|[\x00-\x1f&<>\"`|':\\/]")
_PARTICIPANT = re.compile(r"(\d+)\s*$")
_DUE = "Due date"
_EXTENSION = "Extension granted until:"
"""The string `userextensiondate`, which the column Status has after " - "."""
_EPOCH = (1980, 1, 1, 0, 0, 0)


class MoodleLayout:
    """Folders such as `Ada Lovelace_4711_assignsubmission_file/`, or files with that prefix (before Moodle 3.1)."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def owners(self, name: str) -> Sequence[Owner]:
        found = _ENTRY.fullmatch(name)
        if found is None:
            return ()
        sender = "" if found["name"] == _ANONYMOUS else label(found["name"]).strip()
        return (Owner(Account(SYSTEM, found["id"] or "", sender)),)


def group_key(name: str) -> str:
    """Return the form in which to compare a group's name with that in a download.

    Moodle escapes the name as HTML, drops the characters that it forbids in files, and replaces some others.
    """
    text = _DROPPED_FROM_NAMES.sub("", unicodedata.normalize("NFC", name))
    return " ".join(re.sub(r"[_*?]", " ", text).casefold().split())


def detect_layout(folder: Path) -> MoodleLayout | None:
    """Return the Moodle layout of *folder*, or None if it does not match."""
    return MoodleLayout(folder) if any(_ENTRY.fullmatch(name) for name in list_visible(folder)) else None


@dataclass(frozen=True, slots=True)
class Worksheet:
    """An assignment's grading worksheet, which lists participants and their grades."""

    table: CsvTable

    @classmethod
    def read(cls, table: CsvTable) -> Worksheet | None:
        """Parse *table* as a worksheet, or return None if it has another format. Raises UnreadableTableError."""
        if table.column(IDENTIFIER) < 0:
            return None
        missing = [name for name in (GRADE, GRADED) if table.column(name) < 0]
        if missing:
            raise UnreadableTableError(
                f"has no column {missing[0]}; download the worksheet again, with Moodle in English"
            )
        # A spreadsheet can add a row of totals, which is no participant.
        participants = [row for row in table.rows if _PARTICIPANT.search(row.cell(table.column(IDENTIFIER)))]
        table = replace(table, rows=tuple(participants))
        for row in table.rows:
            due = row.value(table.column(_DUE))
            if re.search(r"\d", due) and not timestamps.parse_english_timestamp(due, UTC):
                raise UnreadableTableError(
                    f'line {row.line}: the due date "{due}" is not in the form that Moodle writes; '
                    "download the worksheet again, and do not save it in a spreadsheet"
                )
            if table.is_ambiguous(row.cell(table.column(COMMENTS))):  # The upload would replace it in Moodle.
                raise UnreadableTableError(
                    f"line {row.line}: the comment may be decoded incorrectly, because the file is not valid UTF-8; "
                    "save it as CSV UTF-8"
                )
        return cls(table)

    def accounts(self, zone: tzinfo = UTC) -> Mapping[str, tuple[Account, SubmissionTime]]:
        """Return accounts and submission times by participant ID. *zone* is the downloading user's time zone."""
        name, email = self.table.column("Full name"), self.table.column("Email address")
        login, student_id = self.table.column("Username"), self.table.column("ID number")
        sent = self.table.column("Last modified (submission)")
        found: dict[str, tuple[Account, SubmissionTime]] = {}
        for row in self.table.rows:
            number = self._number(row.cell(self.table.column(IDENTIFIER)))
            account = Account(SYSTEM, number, *map(row.value, (name, email, login, student_id)))
            found[number] = (account, SubmissionTime(timestamps.parse_english_timestamp(row.cell(sent), zone)))
        return found

    def grades(self) -> dict[str, str]:
        """Return the cells of the grade column by participant ID."""
        return self.column(GRADE)

    def maximum(self) -> str:
        """Return the assignment's maximum grade as Moodle wrote it, or "" if the worksheet does not have it."""
        return self.table.rows[0].cell(self.table.column(MAX_GRADE)) if self.table.rows else ""

    def standings(self, zone: tzinfo) -> dict[str, Standing]:
        """Return each participant's deadline from an extension, or from the column that an override adds."""
        overrides = self.column(_DUE)
        standings = {}
        for number, status in self.column("Status").items():
            texts = status.partition(_EXTENSION)[2].split(" - ")[0], overrides[number]
            standings[number] = Standing(max(timestamps.parse_english_timestamp(text, zone) for text in texts))
        return standings

    def groups(self) -> dict[str, str]:
        """Return the group of each participant, or nothing unless the assignment is submitted in groups."""
        return self.column("Group") if self.table.column("Group") >= 0 else {}

    def with_status(self, status: Literal["Submitted", "Draft", "Reopened"]) -> list[str]:
        """Return the IDs of the participants whose latest attempt has a status."""
        return [number for number, text in self.column("Status").items() if text.startswith(status)]

    def locked(self) -> list[str]:
        """Return the IDs of the participants whose grade an upload cannot change."""
        return [number for number, text in self.column("Grade can be changed").items() if text == "No"]

    @property
    def has_scale(self) -> bool:
        """Whether a grade is an item of a scale. Moodle would take a number for the name of such an item."""
        return self.table.column("Scale") >= 0

    def column(self, name: str) -> dict[str, str]:
        """Return the cells of a column by participant ID. They are empty if there is no such column."""
        identifier, index = self.table.column(IDENTIFIER), self.table.column(name)
        return {self._number(row.cell(identifier)): row.value(index) for row in self.table.rows}

    def cells(self, entry: GradeEntry) -> tuple[str, str]:
        """Return the grade and the comment that stand for an entry in this worksheet."""
        points = entry.scale_to(self.maximum())
        comment = html.escape(entry.comment, quote=False).replace("\n", LINE_BREAK)
        if comment and entry.typed_comment:
            comment = entry.typed_comment + LINE_BREAK + comment
        return "" if points is None else format_number(points), comment if self.table.column(COMMENTS) >= 0 else ""

    def text(
        self, entered: Mapping[str, GradeEntry], times: Mapping[str, str] | None = None, *, has_comments: bool = True
    ) -> str:
        """Return the worksheet CSV with the grades and comments *entered*, and their *times*, by participant ID.

        Other cells are unchanged. Moodle ignores an empty grade but treats an empty comment as a deletion, so existing
        comments are kept.
        """
        table = self.table
        grade, comments, graded = table.column(GRADE), table.column(COMMENTS), table.column(GRADED)
        rows = [list(table.header)]
        for row in table.rows:
            cells = [row.cell(index) for index in range(len(table.header))]
            number = self._number(row.cell(table.column(IDENTIFIER)))
            if number in entered:
                cells[grade], comment = self.cells(entered[number])
                if comment:
                    cells[comments] = comment
            cells[graded] = (times or {}).get(number) or cells[graded]
            rows.append(cells)
        if comments >= 0 and not has_comments:
            rows = [cells[:comments] + cells[comments + 1 :] for cells in rows]
        return format_csv(rows)

    @staticmethod
    def _number(identifier: str) -> str:
        """Extract the ID from an identifier such as "Participant 4711", in any language."""
        found = _PARTICIPANT.search(identifier)
        return found[1] if found else identifier


def write_feedback(path: Path, pages: Iterable[tuple[Account, str]]) -> None:
    """Write the archive for Moodle's "Upload feedback files in a zip", with one folder per learner or group."""
    with atomic_write_binary(path) as file:
        pack_feedback(file, ((account, FEEDBACK, page.encode()) for account, page in pages))


def pack_feedback(file: IO[bytes], uploads: Iterable[tuple[Account, str, bytes]]) -> None:
    """Write such an archive, given the recipient, the name and the content of each file."""
    with zipfile.ZipFile(file, "w") as archive:
        for account, name, content in uploads:
            folder = f"{_sanitize_name(account.name)}_{_sanitize_name(account.id)}_assignsubmission_file"
            # A fixed timestamp makes the archive reproducible.
            archive.writestr(zipfile.ZipInfo(f"{folder}/{name}", _EPOCH), content, zipfile.ZIP_DEFLATED)


def _sanitize_name(name: str) -> str:
    """Replace characters that are invalid in file names, and underscores, which Moodle uses as separators."""
    return re.sub(r'[\x00-\x1f/\\:*?"<>|_]+', " ", name).strip().lstrip(".") or "Participant"
