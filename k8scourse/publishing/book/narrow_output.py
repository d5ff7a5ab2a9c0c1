"""Rearranges a command's aligned output for a phone, where the column that the text discusses would be out of sight."""

import re
from collections.abc import Iterator
from itertools import pairwise

WIDTH = 46
"""The characters in a line on a phone."""
_MAX_REPEATED = 28
_HEADING = re.compile(r"\S+(?: \S+)*")
_PADDED_KEY = re.compile(r"( *)\S[^:]*:( {3,})(?=\S)")


def for_a_phone(text: str) -> str:
    """Return *text* with its tables split into groups of columns, and without the padding after `describe`'s keys."""
    return "\n\n".join(map(_rearranged, text.split("\n\n")))


def _rearranged(block: str) -> str:
    lines = block.split("\n")
    if max(map(len, lines)) <= WIDTH:
        return block
    if columns := _columns(lines):
        groups = (zip(*group, strict=True) for group in _groups(columns))
        return "\n\n".join("\n".join("".join(row).rstrip() for row in rows) for rows in groups)
    return "\n".join(_without_padding(lines))


def _columns(lines: list[str]) -> list[list[str]]:
    """Return the padded cells of each column, or nothing if *lines* are not a table with headings in capitals."""
    starts = [heading.start() for heading in _HEADING.finditer(lines[0])]
    is_aligned = all(not line[start - 1 : start].strip() for line in lines for start in starts[1:])
    if not (lines[0].isupper() and len(starts) > 1 and is_aligned):
        return []
    edges = pairwise([0, *starts[1:], max(map(len, lines))])
    return [[line[start:end].ljust(end - start) for line in lines] for start, end in edges]


def _groups(columns: list[list[str]]) -> Iterator[list[list[str]]]:
    """Yield as many columns as fit. Each group repeats the first, which names the rows, if there are several."""
    names = columns[0]
    repeated = [names] if len(names) > 2 and len(names[0]) <= _MAX_REPEATED else []
    group = [names]
    for column in columns[1:]:
        width = sum(len(cells[0]) for cells in group) + max(len(cell.rstrip()) for cell in column)
        if width > WIDTH and group != repeated:
            yield group
            group = [*repeated]
        group.append(column)
    yield group


def _without_padding(lines: list[str]) -> Iterator[str]:
    """Move each value next to its key, and a further value of that key below it."""
    column, indent = 0, ""
    for line in lines:
        if key := _PADDED_KEY.match(line):
            column, indent = key.end(), key[1] + "  "
            yield f"{line[: key.start(2)]} {line[column:]}"
        elif column and not line[:column].strip():
            yield indent + line[column:]
        else:
            yield line
