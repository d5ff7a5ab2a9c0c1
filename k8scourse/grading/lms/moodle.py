"""Moodle: import "Download all submissions" and export the grading worksheet and a feedback archive.

The formats follow the Moodle source: mod/assign/classes/downloader.php (file names),
feedback/offline/importgradeslib.php (worksheet) and feedback/file/importziplib.php (feedback archive).
"""

from __future__ import annotations

import html
import re
import zipfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, tzinfo
from pathlib import Path
from typing import IO

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.csv_tables import CsvTable, UnreadableTableError, format_csv
from k8scourse.grading.lms import timestamps
from k8scourse.grading.lms.grade_entry import GradeEntry, format_number
from k8scourse.grading.lms.layout import Owner, SubmissionTime, list_visible
from k8scourse.grading.sanitize import label
from k8scourse.grading.scores.grades import Standing
from k8scourse.host.atomic import atomic_write_binary

SYSTEM = "moodle"

IDENTIFIER, GRADE, MAX_GRADE, COMMENTS = "Identifier", "Grade", "Maximum grade", "Feedback comments"
GRADED = "Last modified (grade)"
"""Worksheet column names. Moodle expects them in the uploading user's language."""

FEEDBACK = "feedback.html"

_ENTRY = re.compile(r"(?P<name>[^_]*)_(?P<id>\d+)_assignsubmission_(?P<plugin>[a-z]+)(_.*)?", re.DOTALL)
_PARTICIPANT = re.compile(r"(\d+)\s*$")
_EXTENSION = "Extension granted until:"
"""The string `userextensiondate`, which the column Status has after " - "."""
_EPOCH = (1980, 1, 1, 0, 0, 0)


class MoodleLayout:
    """Folders such as `Ada Lovelace_4711_assignsubmission_file/`, or files with that prefix (before Moodle 3.1)."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def owners(self, name: str) -> Sequence[Owner]:
        found = _ENTRY.fullmatch(name)
        return (Owner(Account(SYSTEM, found["id"], label(found["name"]).strip())),) if found else ()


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
        return cls(table)

    def accounts(self, zone: tzinfo = UTC) -> Mapping[str, tuple[Account, SubmissionTime]]:
        """Return accounts and submission times by participant ID. *zone* is the downloading user's time zone."""
        name, email = self.table.column("Full name"), self.table.column("Email address")
        login, sent = self.table.column("ID number", "Username"), self.table.column("Last modified (submission)")
        found: dict[str, tuple[Account, SubmissionTime]] = {}
        for row in self.table.rows:
            number = self._number(row.cell(self.table.column(IDENTIFIER)))
            account = Account(SYSTEM, number, row.cell(name), row.cell(email), row.cell(login))
            found[number] = (account, SubmissionTime(timestamps.parse_english_timestamp(row.cell(sent), zone)))
        return found

    def grades(self) -> dict[str, str]:
        """Return the cells of the grade column by participant ID."""
        return self._column(GRADE)

    def maximum(self) -> str:
        """Return the assignment's maximum grade as Moodle wrote it, or "" if the worksheet does not have it."""
        return next(iter(self._column(MAX_GRADE).values()), "")

    def standings(self, zone: tzinfo) -> dict[str, Standing]:
        """Return each participant's deadline from an extension, or from the column that an override adds."""
        overrides = self._column("Due date")
        standings = {}
        for number, status in self._column("Status").items():
            texts = status.partition(_EXTENSION)[2].split(" - ")[0], overrides[number]
            standings[number] = Standing(max(timestamps.parse_english_timestamp(text, zone) for text in texts))
        return standings

    def groups(self) -> dict[str, str]:
        """Return the group of each participant in an assignment that is submitted in groups."""
        return self._column("Group")

    def submitters(self) -> list[str]:
        """Return the IDs of the participants who have submitted something."""
        return [number for number, status in self._column("Status").items() if status.startswith("Submitted")]

    def _column(self, name: str) -> dict[str, str]:
        identifier = self.table.column(IDENTIFIER)
        return {self._number(row.cell(identifier)): row.cell(self.table.column(name)) for row in self.table.rows}

    def text(self, entered: Mapping[str, GradeEntry]) -> str:
        """Return the worksheet CSV with grades and comments from *entered*, which is keyed by participant ID.

        Other cells are unchanged. Moodle ignores an empty grade but treats an empty comment as a deletion, so existing
        comments are kept.
        """
        table = self.table
        grade, comments = table.column(GRADE), table.column(COMMENTS)
        rows: list[Sequence[str]] = [table.header]
        for row in table.rows:
            cells = [row.cell(index) for index in range(len(table.header))]
            own = entered.get(self._number(row.cell(table.column(IDENTIFIER))))
            if own is not None:
                points = own.scale_to(row.cell(table.column(MAX_GRADE)))
                cells[grade] = "" if points is None else format_number(points)
                if own.comment and comments >= 0:
                    cells[comments] = html.escape(own.comment, quote=False).replace("\n", "<br>")
            rows.append(cells)
        return format_csv(rows)

    @staticmethod
    def _number(identifier: str) -> str:
        """Extract the ID from an identifier such as "Participant 4711", in any language."""
        found = _PARTICIPANT.search(identifier)
        return found[1] if found else identifier


def write_feedback(path: Path, pages: Iterable[tuple[Account, str]]) -> None:
    """Write the archive for Moodle's "Upload multiple feedback files in a zip", with one folder per learner."""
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
