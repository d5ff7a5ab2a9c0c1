"""Detection of the manifest field whose name or value is under the editor's cursor.

This uses lines and indentation instead of parsed YAML, because a manifest is usually incomplete while it is typed.
Block style is fully supported; flow style (`[{key: gpu, ...`) only within one line.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Literal

ITEM = "[]"
"""Path segment for an item of a list."""

Path = tuple[str, ...]

_LINE = re.compile(r"^(?P<lead>(?: |- )*)(?:(?P<key>[\w./-]+|\"[^\"]*\"|'[^']*')\s*:(?P<rest>\s.*|$))?")
_HEADER = re.compile(r"^(apiVersion|kind)\s*:\s*[\"']?([\w./-]+)", re.MULTILINE)


@dataclass(frozen=True, slots=True)
class Cursor:
    """The cursor's context. *path* identifies the mapping (mode "key") or the field (mode "value")."""

    api_version: str
    kind: str
    path: Path
    mode: Literal["key", "value"]
    word: str
    siblings: frozenset[str] = frozenset()
    indent: int = 0
    flow: bool = False


@dataclass(slots=True)
class _Line:
    dashes: list[int]
    column: int
    key: str | None
    rest: str
    blank: bool = field(default=False)


def cursor_at(text: str, line: int, column: int) -> Cursor:
    """Return the context of a cursor placed before the character at the 1-based *line* and *column*."""
    lines, at = _document(text.split("\n"), line - 1)
    headers = dict(reversed(_HEADER.findall("\n".join(lines))))
    prefix = lines[at][: column - 1]
    here = _parse_line(prefix)
    path, siblings = _enclosing_mapping(lines, at, here)
    api_version, kind = headers.get("apiVersion", ""), headers.get("kind", "")
    rest = here.rest.lstrip()
    if here.key is None:
        start = prefix[here.column :]
        if start[:1] in ("{", "["):
            return _flow_cursor(Cursor(api_version, kind, path, "value", ""), start)
        return Cursor(api_version, kind, path, "key", start, siblings, here.column)
    whole = Cursor(api_version, kind, (*path, here.key), "value", rest, siblings, here.column)
    if rest[:1] in ("{", "["):
        return _flow_cursor(whole, rest)
    return whole


def field_at(text: str, line: int, column: int) -> Cursor:
    """Return the field to show help for. The cursor may be anywhere in the field's name."""
    row = text.split("\n")[line - 1]
    end = column - 1
    while end < len(row) and re.match(r"[\w./-]", row[end]):
        end += 1
    if re.match(r"\s*:(\s|$)", row[end:]):
        return cursor_at(text, line, row.index(":", end) + 2)
    return cursor_at(text, line, column)


def _document(lines: list[str], at: int) -> tuple[list[str], int]:
    """Return the lines of the YAML document that contains line *at*, and that line's index within it."""
    first = next((number + 1 for number in range(at, -1, -1) if lines[number].startswith("---")), 0)
    last = next((number for number in range(at + 1, len(lines)) if lines[number].startswith("---")), len(lines))
    if first > at:
        return [""], 0
    return lines[first:last], at - first


def _parse_line(line: str) -> _Line:
    found = _LINE.match(line)
    lead = found["lead"] if found else ""
    dashes = [index for index, character in enumerate(lead) if character == "-"]
    key = found["key"].strip("\"'") if found and found["key"] else None
    body = line[len(lead) :]
    return _Line(dashes, len(lead), key, (found["rest"] or "") if found else "", not body or body.startswith("#"))


def _enclosing_mapping(lines: list[str], at: int, here: _Line) -> tuple[Path, frozenset[str]]:
    """Return the path and existing keys of the mapping that contains the cursor's line."""
    path: list[str] = []
    siblings: set[str] = set()
    column, dash = here.column, None
    if here.dashes:
        path, column, dash = _add_list_items(here.dashes, path, column)
    for number in range(at - 1, -1, -1):
        line = _parse_line(lines[number])
        if line.blank and not line.dashes:
            continue
        if dash is None:
            if line.key is not None and line.column == column:
                if not path:
                    siblings.add(line.key)
                if line.dashes:
                    path, column, dash = _add_list_items(line.dashes, path, column)
                continue
            if line.key is None or line.column > column:
                continue
        elif line.key is None or line.column > dash:
            continue
        if line.rest.strip() and not line.rest.lstrip().startswith("#"):
            continue
        path.append(line.key)
        column, dash = line.column, None
        if line.dashes:
            path, column, dash = _add_list_items(line.dashes, path, column)
    siblings.update(_following_keys(lines, at, here))
    return tuple(reversed(path)), frozenset(siblings)


def _add_list_items(dashes: list[int], path: list[str], column: int) -> tuple[list[str], int, int]:
    return [*path, *[ITEM] * len(dashes)], column, dashes[0]


def _following_keys(lines: list[str], at: int, here: _Line) -> Iterator[str]:
    for text in lines[at + 1 :]:
        line = _parse_line(text)
        if line.blank and not line.dashes:
            continue
        if line.column < here.column or (line.dashes and line.dashes[0] < here.column):
            return
        if line.key is not None and line.column == here.column:
            yield line.key


def _flow_cursor(base: Cursor, text: str) -> Cursor:
    """Locate the cursor inside a flow collection, which is the value of the field *base*."""
    frames: list[tuple[str, str, list[str]]] = []  # opening bracket, current key, keys seen so far
    word, quoted = "", ""
    for character in text:
        if quoted:
            quoted = "" if character == quoted else quoted
        elif character in "\"'":
            quoted = character
        elif character in "[{":
            frames.append((character, "", []))
            word = ""
        elif character in "]}" and frames:
            frames.pop()
            word = ""
        elif character == ":" and frames and frames[-1][0] == "{":
            frames[-1] = ("{", word.strip(), [*frames[-1][2], word.strip()])
            word = ""
        elif character == "," and frames:
            frames[-1] = (frames[-1][0], "", frames[-1][2])
            word = ""
        else:
            word += character
    path = list(base.path)
    for bracket, name, _ in frames:
        path += [ITEM] if bracket == "[" else [name] if name else []
    if not frames or frames[-1][0] == "[" or frames[-1][1]:
        return Cursor(base.api_version, base.kind, tuple(path), "value", word.strip(), flow=True)
    names = frozenset(frames[-1][2])
    return Cursor(base.api_version, base.kind, tuple(path), "key", word.strip(), names, base.indent, flow=True)
