"""Reading of CSV files exported by spreadsheets and LMSs.

Supports comma, semicolon and tab separators; UTF-8 with or without a BOM, UTF-16 and Windows-1252; a leading `sep=;`
line; and numbers quoted as `="007"`.
"""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from k8scourse.errors import K8sCourseError

MAX_BYTES = 10 * 1024**2
"""The maximum file size. A class of 1,000 needs tens of kilobytes."""

_SEPARATORS = ",;\t"
_KEPT_AS_TEXT = re.compile(r'="([^"]*)"')
_SEPARATOR_LINE = re.compile(r'"?sep=(.)"?\r?\n', re.IGNORECASE)


class UnreadableTableError(K8sCourseError, ValueError):
    """The file cannot be parsed as a table. The message omits the file name."""


@dataclass(frozen=True, slots=True)
class CsvRow:
    """A non-empty table row."""

    line: int
    """The 1-based number of the line on which the row ends."""
    cells: tuple[str, ...]

    def cell(self, index: int) -> str:
        """Return the cell at *index*, or "" if it is out of range."""
        return self.cells[index] if 0 <= index < len(self.cells) else ""


@dataclass(frozen=True, slots=True)
class CsvTable:
    """A table with the names of its columns."""

    header: tuple[str, ...]
    rows: tuple[CsvRow, ...]
    guessed: bool
    """Whether decoding fell back to Windows-1252, so non-ASCII characters may be wrong."""
    line: int = 1
    """The number of the header's line."""

    def column(self, *names: str) -> int:
        """Return the column index of the first of *names* that exists, ignoring case, or -1."""
        found = [name.strip().casefold() for name in self.header]
        return next((found.index(name.casefold()) for name in names if name.casefold() in found), -1)


def read_table(path: Path, key: str = "") -> CsvTable:
    """Read a CSV file, skipping blank rows. Raises UnreadableTableError or OSError.

    The header is the first row, or a later one if only that has the column *key*, as in a sheet with a title.
    """
    if path.stat().st_size > MAX_BYTES:
        raise UnreadableTableError(f"is larger than {MAX_BYTES} bytes")
    text, guessed = _decode(path.read_bytes())
    named = _SEPARATOR_LINE.match(text)
    start = named.end() if named else 0
    if key and (header := _header_pattern(key).search(text, start)):
        start = header.start()
    rows = _read_rows(text[start:], named[1] if named else _separator(text[start:]), text.count("\n", 0, start))
    filled = [row for row in rows if any(cell.strip() for cell in row.cells)]
    if not filled:
        raise UnreadableTableError("is empty")
    return CsvTable(filled[0].cells, tuple(filled[1:]), guessed, filled[0].line)


def _header_pattern(key: str) -> re.Pattern[str]:
    """Return a pattern for a line that has the cell *key*."""
    return re.compile(rf'(?im)^(?:.*[{_SEPARATORS}])?[ "]*{re.escape(key)}[ "]*(?:[{_SEPARATORS}\r]|$)')


def _read_rows(text: str, separator: str, lines_before: int) -> list[CsvRow]:
    # The added empty lines end up in a cell if its quotes are not closed.
    reader = csv.reader(io.StringIO(f"{text}\n\n", newline=""), delimiter=separator)
    try:
        rows = [CsvRow(reader.line_num + lines_before, tuple(map(_unquote_cell, cells))) for cells in reader]
    except csv.Error as error:
        raise UnreadableTableError(f"is not valid CSV: line {reader.line_num + lines_before}: {error}") from error
    if rows[-1].cells:
        line = rows[-2].line if len(rows) > 1 else lines_before
        raise UnreadableTableError(f"is not valid CSV: line {line + 1}: a double quote is not closed")
    return rows


def _decode(data: bytes) -> tuple[str, bool]:
    """Return the decoded text and whether the encoding was guessed."""
    if data[:2] in (b"\xff\xfe", b"\xfe\xff"):
        return data.decode("utf-16", "replace"), False
    try:
        return data.decode("utf-8-sig"), False
    except UnicodeDecodeError:
        return data.decode("cp1252", "replace"), True


def _separator(text: str) -> str:
    """Return the separator that splits the first line into the most columns, preferring the comma."""
    first = next((line for line in text.splitlines() if line.strip()), "")
    first = first[: csv.field_size_limit()]  # Reading the rows reports a longer cell.
    return max(_SEPARATORS, key=lambda sign: len(next(csv.reader([first], delimiter=sign), [])))


def _unquote_cell(cell: str) -> str:
    kept = _KEPT_AS_TEXT.fullmatch(cell.strip())
    return kept[1] if kept else cell


def format_csv(rows: Sequence[Sequence[str | int | None]]) -> str:
    """Format *rows* as CSV with RFC 4180 line endings."""
    file = io.StringIO(newline="")
    csv.writer(file, lineterminator="\r\n").writerows(rows)
    return file.getvalue()
