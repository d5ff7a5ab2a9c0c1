"""Changes the indentation of YAML for a learner: of a pasted block, and of the lists that kubectl has written."""

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import pairwise

import yaml

_KEY = re.compile(r"(?P<lead>(?: |- )*)(?P<key>[A-Za-z][\w./-]*):(?P<rest>\s.*|$)")
_STEP = 2


def fitted_block(text: str, line: int, column: int, block: str, is_field: Callable[[str, int, int, str], bool]) -> str:
    """Return what to insert at a place in a manifest, beginning with a whole line, for a pasted block.

    Args:
        text: The manifest before the paste.
        line: The 1-based line of the cursor, which has nothing after the cursor.
        column: The 1-based column of the cursor.
        block: What was pasted.
        is_field: Takes a manifest, a line, a column and a name, and returns whether the schema allows that field there.

    Returns:
        The text for the cursor's line and the following ones, or "" if the block is to stay as it was pasted.
    """
    lines = text.split("\n")
    before = lines[line - 1][: column - 1]
    pasted = block.split("\n")
    first = _KEY.match(pasted[0])
    if first is None or len(pasted) < 2 or (before.strip() and not _KEY.match(before)):
        return ""
    kept = [before] if before.strip() else []
    above = [*lines[: line - 1], *kept]
    dashes = first["lead"].lstrip(" ")
    fitting = []
    for indent in _open_indents(above, is_item=bool(dashes)):
        start = " " * indent + dashes
        draft = "\n".join([*above, start, *lines[line:]])
        is_header = first["key"] in ("apiVersion", "kind") and not start
        if is_header or is_field(draft, len(above) + 1, len(start) + 1, first["key"]):
            fitting.append(indent)
    own_indent = len(first["lead"]) - len(dashes)
    wanted = len(before) if before and not kept else own_indent
    indent = min(fitting, key=lambda option: abs(option - wanted), default=None if kept else wanted)
    return "" if indent is None else "\n".join([*kept, *_moved(pasted, first, indent)])


def with_indented_lists(text: str) -> str:
    """Return YAML whose list items are indented below their key, as in the lessons. Invalid YAML stays as it is."""
    lines = text.split("\n")
    extra = [0] * len(lines)
    try:
        tokens = list(yaml.scan(text))
        meaning = _events(text)
    except yaml.YAMLError:
        return text
    # The scanner begins a block only where the indentation grows, so an item directly after a colon is not indented.
    for before, token in pairwise(tokens):
        if isinstance(before, yaml.ValueToken) and isinstance(token, yaml.BlockEntryToken) and token.start_mark:
            for number in _lines_of_list(lines, token.start_mark.line, token.start_mark.column):
                extra[number] += _STEP
    indented = "\n".join(" " * spaces + line if line else "" for spaces, line in zip(extra, lines, strict=True))
    with suppress(yaml.YAMLError):
        if _events(indented) == meaning:
            return indented
    return text


def _events(text: str) -> list[str]:
    """Return what a text says. Unlike loading it, this expands no aliases, of which a hostile file may have many."""
    return list(map(repr, yaml.parse(text)))


def _lines_of_list(lines: list[str], first: int, column: int) -> Iterator[int]:
    for number in range(first, len(lines)):
        line = lines[number]
        if line[: column + 1].strip() and not re.match(rf" {{{column}}}-( |$)", line):
            return
        yield number


def _open_indents(above: list[str], *, is_item: bool) -> list[int]:
    """Return the columns at which the next field or list item can begin, innermost first."""
    indents = []
    limit = None
    for match in filter(None, map(_KEY.match, reversed(above))):
        key_column = len(match["lead"])
        start = len(match["lead"]) - len(match["lead"].lstrip(" "))
        if limit is None and not match["rest"].partition("#")[0].strip():
            indents.append(key_column + _STEP)
        if limit is None or key_column <= limit:
            is_in_list = start < key_column
            indents += ([start] if is_in_list else []) if is_item else [key_column]
            limit = start
    return list(dict.fromkeys(indents)) or [0]


def _moved(pasted: list[str], first: re.Match[str], indent: int) -> list[str]:
    """Return the lines of a block with its first line at *indent*."""
    head = pasted[0].lstrip(" ")
    base = len(pasted[0]) - len(head)
    deeper = min((len(line) - len(line.lstrip(" ")) for line in pasted[1:] if line.strip()), default=0)
    if not base:
        # A selection that begins at the first word leaves that line's indentation behind.
        opens_block = head.startswith("- ") or not first["rest"].partition("#")[0].strip()
        base = max(0, deeper - _STEP) if opens_block else deeper
    moved = [" " * indent + head]
    for line in pasted[1:]:
        own = len(line) - len(line.lstrip(" "))
        moved.append(" " * max(0, own - base + indent) + line.lstrip(" ") if line.strip() else "")
    return moved
