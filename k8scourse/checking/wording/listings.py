"""The listings of a walkthrough or a remedy: a command with the lines of its output that matter, or a diff."""

import re
from collections.abc import Sequence
from difflib import SequenceMatcher
from typing import Literal, NamedTuple

_MAX_WHOLE_OUTPUT = 10
"""The number of lines up to which an output is shown completely."""
_MAX_WHOLE_CHARACTERS = 700
"""The same in characters, for an output with decisive lines. A few events are enough to hide them."""
_MAX_NEIGHBOR_LENGTH = 60
_DIFF_CONTEXT = 3
_TABLE_HEADER = re.compile(r"[A-Z][A-Za-z]+  +[A-Z]")
_EVENT = re.compile(r"  (Normal|Warning)  ")
_PREFIXES = {"decisive": "> ", "added": "+ ", "removed": "- "}


class Line(NamedTuple):
    """A line of a listing. A `gap` stands for lines that are left out."""

    role: Literal["plain", "decisive", "added", "removed", "gap"]
    text: str
    span: tuple[int, int] = (0, 0)
    """The start and the end of the text that makes it decisive."""

    def __str__(self) -> str:
        return _PREFIXES.get(self.role, "  ") + self.text


_GAP = Line("gap", "...")


class Listing(NamedTuple):
    """The `title` is a command line, or the name of what is edited. A `table` is a command that prints one."""

    kind: Literal["command", "table", "edit"]
    title: str
    lines: Sequence[Line]

    def __str__(self) -> str:
        heading = f"{self.title}:" if self.kind == "edit" else f"$ {self.title}"
        return "\n".join([heading, *map(str, self.lines)])


def find_pattern(line: str, pattern: str) -> re.Match[str] | None:
    """Search a line for *pattern*, in which `*` matches any text and a space any number of spaces."""
    return re.search(re.escape(pattern).replace(r"\*", ".*").replace(r"\ ", " +"), line)


def command_listing(command: str, output: str, patterns: Sequence[str] = ()) -> Listing:
    """Return a command with its output, in which the lines that match are decisive. A long output is shortened."""
    texts = output.rstrip().expandtabs().splitlines()
    decisive = _decisive_spans(texts, patterns)
    if decisive and (len(texts) > _MAX_WHOLE_OUTPUT or len(output) > _MAX_WHOLE_CHARACTERS):
        kept = set(decisive).union(*(_headings(texts, index) | _neighbors(texts, index) for index in decisive))
    elif len(texts) <= _MAX_WHOLE_OUTPUT:
        kept = set(range(len(texts)))
    else:
        half = _MAX_WHOLE_OUTPUT // 2
        kept = {*range(half), *range(len(texts) - half, len(texts))}
    lines: list[Line] = []
    for index, text in enumerate(texts):
        if index in decisive:
            lines.append(Line("decisive", text, decisive[index]))
        elif index in kept:
            lines.append(Line("plain", text))
        elif lines[-1:] != [_GAP]:
            lines.append(_GAP)
    return Listing("table" if _TABLE_HEADER.match(output) else "command", command, lines)


def _decisive_spans(texts: Sequence[str], patterns: Sequence[str]) -> dict[int, tuple[int, int]]:
    """Return the matches by line. Events repeat for each Pod and each try, so only the latest one counts."""
    spans = {}
    for pattern in patterns:
        for index in reversed(range(len(texts))):
            if match := find_pattern(texts[index], pattern):
                spans[index] = match.span()
                if _EVENT.search(texts[index]):
                    break
    return spans


def _headings(texts: Sequence[str], index: int) -> set[int]:
    """Return the lines by which a reader finds a line in the whole output: its sections, or its table's header."""
    headings = {0} if _TABLE_HEADER.match(texts[0]) else set()
    depth = _indentation(texts[index])
    for above in reversed(range(index)):
        if texts[above].strip() and _indentation(texts[above]) < depth:
            headings.add(above)
            depth = _indentation(texts[above])
    return headings


def _neighbors(texts: Sequence[str], index: int) -> set[int]:
    """Return the short lines around a line, which often have its comment or its value."""
    if _EVENT.search(texts[index]):
        return set()
    around = range(max(index - 1, 0), min(index + 2, len(texts)))
    return {other for other in around if 0 < len(texts[other].strip()) <= _MAX_NEIGHBOR_LENGTH}


def _indentation(text: str) -> int:
    return len(text) - len(text.lstrip(" -"))


def edit_listing(title: str, before: str, after: str, context: int = _DIFF_CONTEXT) -> Listing:
    """Return the changed lines of a text, with *context* lines around them."""
    old = before.rstrip().splitlines()
    new = after.rstrip().splitlines()
    lines: list[Line] = []
    for group in SequenceMatcher(None, old, new, autojunk=False).get_grouped_opcodes(context):
        if lines:
            lines.append(_GAP)
        for operation, old_start, old_end, new_start, new_end in group:
            if operation == "equal":
                lines += [Line("plain", text) for text in old[old_start:old_end]]
            else:
                lines += [Line("removed", text) for text in old[old_start:old_end]]
                lines += [Line("added", text) for text in new[new_start:new_end]]
    return Listing("edit", title, lines)


def without_trailing_context(listing: Listing) -> Listing:
    """Remove the unchanged line that follows each change of a diff with one line of context."""
    lines = []
    for line, following in zip(listing.lines, [*listing.lines[1:], _GAP], strict=True):
        if line.role != "plain" or following != _GAP:
            lines.append(line)
    return listing._replace(lines=lines)


def without_margin(listing: Listing) -> Listing:
    """Remove the indentation that all lines of a listing share."""
    texts = [line.text for line in listing.lines if line.role != "gap" and line.text.strip()]
    margin = min((len(text) - len(text.lstrip(" ")) for text in texts), default=0)
    lines = [line if line.role == "gap" else line._replace(text=line.text[margin:]) for line in listing.lines]
    return listing._replace(lines=lines)
