"""The script format (cockroachdb/datadriven): a command, input lines, `----` and the expected output.

    propose 1 foo
    ----
    ok

A blank line ends the output; output with blank lines stands between two pairs of `----`. Lines with `#` are comments.
"""

import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

from k8scourse.errors import K8sCourseError

SEPARATOR = "----"


class ScriptError(K8sCourseError, ValueError):
    """A script is malformed. The message identifies the line."""


class Command(NamedTuple):
    """A script command. *arguments* holds (name, values) pairs; positional arguments have no values."""

    line: int
    name: str
    arguments: tuple[tuple[str, tuple[str, ...]], ...]
    input: str

    @property
    def words(self) -> tuple[str, ...]:
        """The arguments without a value."""
        return tuple(name for name, values in self.arguments if not values)

    @property
    def options(self) -> dict[str, tuple[str, ...]]:
        """The arguments with values; one that is given twice has the values of both."""
        found: dict[str, tuple[str, ...]] = {}
        for name, values in self.arguments:
            if values:
                found[name] = found.get(name, ()) + values
        return found

    def option(self, name: str, default: str = "") -> str:
        """Return the last value of an option."""
        return self.options.get(name, (default,))[-1]


class Block(NamedTuple):
    """A command with the text of the script that it was read from."""

    command: Command
    before: str
    """The text from the previous block through the input lines."""
    expected: str
    after: str
    """The output terminator: a blank line, or "" at the end of the file."""


_ARGUMENT = re.compile(r"(?P<name>[^ =]+)(?:(?P<sign>=)(?P<value>[^ (][^ ]*)?)?")


def _parse(text: str, number: int, given: str) -> Command:
    """Read a line such as `add-nodes 3 voters=(1,2,3) index=2`."""
    name, _, rest = text.partition(" ")
    arguments: list[tuple[str, tuple[str, ...]]] = []
    while rest := rest.strip():
        match = _ARGUMENT.match(rest)
        if match is None:
            raise ScriptError(f"line {number}: invalid argument {rest!r}; use NAME, NAME=VALUE or NAME=(VALUE, VALUE)")
        rest = rest[match.end() :]
        values: tuple[str, ...] = ()
        if match["value"] is not None:
            values = (match["value"],)
        elif match["sign"] and rest.startswith("("):
            values, rest = _values(rest, number)
        elif match["sign"]:
            values = ("",)
        arguments.append((match["name"], values))
    return Command(number, name, tuple(arguments), given.strip())


def _values(text: str, number: int) -> tuple[tuple[str, ...], str]:
    """Return the values in a pair of parentheses, which may be nested, and the remaining text."""
    values, depth, start = list[str](), 0, 1
    for place, sign in enumerate(text):
        depth += (sign == "(") - (sign == ")")
        if depth == 0 or (depth == 1 and sign == ","):
            values.append(text[start:place].lstrip(" "))
            start = place + 1
        if depth == 0:
            return tuple(values), text[start:]
    raise ScriptError(f"line {number}: no ) after {text!r}")


class _Lines:
    """A cursor over the lines of a script."""

    def __init__(self, text: str) -> None:
        self.lines = text.splitlines(keepends=True)
        self.position = 0

    def next(self) -> str | None:
        self.position += 1
        return self.lines[self.position - 1] if self.position <= len(self.lines) else None

    def until_separator(self, first: str) -> str:
        read = []
        while (line := self.next()) is not None:
            if line.rstrip("\r\n") == SEPARATOR:
                return "".join(read)
            read.append(line)
        raise ScriptError(f"line {self.position}: no {SEPARATOR} after {first.strip()!r}")


def _read_expected(lines: _Lines) -> tuple[str, str]:
    """Read the expected output and the line that terminates it."""
    read: list[str] = []
    if lines.position < len(lines.lines) and lines.lines[lines.position].strip() == SEPARATOR:
        lines.next()
        while (line := lines.next()) is not None:
            read.append(line)
            if [part.strip() for part in read[-2:]] == [SEPARATOR] * 2:
                return "".join(read[:-2]), lines.next() or ""
        raise ScriptError(f"line {lines.position}: unterminated output block")
    while (line := lines.next()) is not None:
        if not line.strip():
            return "".join(read), line
        read.append(line)
    return "".join(read), ""


def read_script(text: str) -> Iterator[Block | str]:
    """Yield the blocks of a script, followed by the trailing text. Raises ScriptError."""
    lines = _Lines(text)
    before: list[str] = []
    while (line := lines.next()) is not None:
        before.append(line)
        number, command = lines.position, line.strip()
        if not command or command.startswith("#"):
            continue
        while command.endswith("\\") and (more := lines.next()) is not None:
            before.append(more)
            command = f"{command[:-1]} {more.strip()}"
        if command.split()[0] == "subtest":
            continue
        given = lines.until_separator(command)
        expected, after = _read_expected(lines)
        yield Block(_parse(command, number, given), "".join(before) + given, expected, after)
        before = []
    yield "".join(before)


def print_output(output: str) -> str:
    """Format an output block, with double `----` separators if it contains blank lines."""
    text = output if output.endswith("\n") else output + "\n"
    if any(not line.strip() for line in text.splitlines()):
        return f"{SEPARATOR}\n{SEPARATOR}\n{text}{SEPARATOR}\n{SEPARATOR}\n"
    return f"{SEPARATOR}\n{text}"


Player = Callable[[Command], str]
"""Runs a command and returns its output."""
