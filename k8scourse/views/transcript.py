"""Renders shell commands with their output."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from k8scourse.host.characters import escape_controls
from k8scourse.kube.kubectl.output import format_note
from k8scourse.views.drawing.markup import Child, element

if TYPE_CHECKING:
    from k8scourse.kube.kubectl import Output

# Inline styles keep notebooks small: a chapter stores dozens of transcripts.
_BLOCK_STYLE = "margin:4px 0 10px 1ch;font-family:var(--jp-code-font-family,monospace);font-size:13px;line-height:1.4"
_NOTE_STYLE = "margin:4px 0 4px 1ch;padding-left:1ch;border-left:3px solid #b8860b;font-size:13px"
_COMMAND_STYLE = "color:var(--jp-content-link-color,inherit)"
_TABLE_HEADER = re.compile(r"(?!.*MESSAGE)(NAME|[A-Z][A-Z -]+  +[A-Z]|[+|][- ])")
"""Events wrap like text, because their last column is the one to read."""


@dataclass(frozen=True, slots=True)
class Transcript:
    """Commands and their results, in order."""

    entries: Sequence[tuple[str, Output]]

    def __str__(self) -> str:
        commands = [_prompted(command) + _printed(output) for command, output in self.entries]
        return "\n".join([*commands, *self._notes()])

    def _repr_pretty_(self, printer: Any, cycle: bool) -> None:
        printer.text(str(self))

    def _repr_html_(self) -> str:
        blocks = [_block(command, output) for command, output in self.entries]
        return "".join([*blocks, *(element("p", note, role="note", style=_NOTE_STYLE) for note in self._notes())])

    def _notes(self) -> list[str]:
        return [format_note(note) for _, output in self.entries for note in output.notes]


def _block(command: str, output: Output) -> str:
    """Render one command. Tables scroll so that their columns stay aligned, and other text wraps."""
    is_table = _TABLE_HEADER.match(output.stdout)
    return element(
        "pre",
        element("b", _with_whole_flags(_prompted(command)), style=_COMMAND_STYLE),
        _with_messages_below(_printed(output)),
        style=f"{_BLOCK_STYLE};white-space:{'pre' if is_table else 'pre-wrap'}",
        tabindex=0 if is_table else None,  # Keyboard users can scroll only what can have the focus.
    )


def _with_whole_flags(command: str) -> list[Child]:
    """Keep a browser from wrapping after the hyphens of a flag, where `--` would have another meaning."""
    parts = re.split(r"(?<= )(--?\w[\w-]*)", command)
    return [element("span", part, style="white-space:pre") if index % 2 else part for index, part in enumerate(parts)]


def _with_messages_below(text: str) -> Child:
    """Let the message of each event move below its other columns as a whole, if it does not fit beside them."""
    header = re.match(r"\n(LAST SEEN .* )MESSAGE\n", text)
    if header is None:
        return text
    column = len(header[1])
    rows: list[Child] = []
    for line in text.splitlines()[1:]:
        rows += ["\n", line[:column], element("span", line[column:], style="display:inline-block;margin:0 0 4px 2ch")]
    return rows


def _prompted(command: str) -> str:
    """Prefix a command with the shell's prompts. Comments above it get no prompt."""
    lines = command.strip().split("\n")
    start = next((index for index, line in enumerate(lines) if line.strip()[:1] not in ("", "#")), 0)
    return "\n".join([*filter(str.strip, lines[:start]), "$ " + "\n> ".join(lines[start:])])


def _printed(output: Output) -> str:
    return escape_controls(f"\n{output}").rstrip("\n")
