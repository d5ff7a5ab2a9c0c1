"""Reading of CSV files exported by spreadsheets and LMSs.

Supports comma, semicolon and tab separators; the Windows-1252 of Excel's plain CSV; a leading `sep=;` line;
and numbers quoted as `="007"`.
"""

import csv
import io
import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from k8scourse.errors import K8sCourseError
from k8scourse.host.encoding import EncodingError, decode_file

MAX_BYTES = 10 * 1024**2
"""The maximum file size. A class of 1,000 needs tens of kilobytes."""

_SEPARATORS = ",;\t"
_DEPENDS_ON_CODE_PAGE = re.compile(r"[^\x00-\x7fÁÂÄÇÉËÍÎÓÔÖÚÜßáâäçéëíîóôöúü]")
"""The listed characters have the same bytes in the Western, Central European and Turkish code pages of Windows."""
_KEPT_AS_TEXT = re.compile(r'="([^"]*)"')
_SEPARATOR_LINE = re.compile(r'"?sep=(.)"?\n', re.IGNORECASE)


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

    def value(self, index: int) -> str:
        """Return the cell at *index* without the spaces around it."""
        return self.cell(index).strip()


@dataclass(frozen=True, slots=True)
class CsvTable:
    """A table with the names of its columns."""

    header: tuple[str, ...]
    rows: tuple[CsvRow, ...]
    guessed: bool
    """Whether decoding fell back to Windows-1252, so non-ASCII characters may be wrong."""
    line: int = 1
    """The number of the header's line."""

    def is_ambiguous(self, cell: str) -> bool:
        """Return whether a cell would have other letters if the file came from a computer in another country."""
        return self.guessed and bool(_DEPENDS_ON_CODE_PAGE.search(cell.strip()))

    def column(self, *names: str) -> int:
        """Return the column index of the first of *names* that exists, ignoring case, or -1."""
        found = [" ".join(name.casefold().split()) for name in self.header]
        return next((found.index(name.casefold()) for name in names if name.casefold() in found), -1)


def read_table(path: Path, keys: Sequence[str] = ()) -> CsvTable:
    """Read a CSV file, skipping blank rows. Raises UnreadableTableError or OSError.

    The header is the first row, or a later one if only that has one of the columns *keys*, as in a sheet with a title.
    """
    if path.stat().st_size > MAX_BYTES:
        raise UnreadableTableError(f"is larger than {MAX_BYTES >> 20} MiB")
    text, guessed = _decode(path.read_bytes())
    named = _SEPARATOR_LINE.match(text)
    start = named.end() if named else 0
    if keys and (header := _header_pattern(keys).search(text, start)):
        start = header.start()
    rows = _read_rows(text[start:], named[1] if named else _separator(text[start:]), text.count("\n", 0, start))
    filled = [row for row in rows if any(cell.strip() for cell in row.cells)]
    if not filled:
        raise UnreadableTableError("is empty")
    return CsvTable(filled[0].cells, tuple(filled[1:]), guessed, filled[0].line)


def _header_pattern(keys: Sequence[str]) -> re.Pattern[str]:
    """Return a pattern for a line that has one of the cells *keys*."""
    key = "|".join(map(re.escape, keys))
    return re.compile(rf'(?im)^(?:.*[{_SEPARATORS}])?[ "]*(?:{key})[ "]*(?:[{_SEPARATORS}]|$)')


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
    try:
        return decode_file(data, ""), False
    except EncodingError as error:
        if b"\0" in data:  # It is a workbook, or UTF-16 that is damaged or has no byte order mark.
            raise UnreadableTableError("is not a CSV file in a known encoding; save it as CSV UTF-8") from error
    # Excel's plain CSV has the computer's code page. IDs and grades are in ASCII, which is the same in each.
    return decode_file(data.decode("cp1252", "replace").encode(), ""), True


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
