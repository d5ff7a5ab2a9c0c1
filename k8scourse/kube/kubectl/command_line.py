"""Parsing of kubectl command lines with the rules of POSIX shells, cobra and pflag.

The behavior and error messages follow github.com/spf13/pflag (flag.go parseArgs, parseLongArg, parseShortArg) and cobra
(command.go Find, stripFlags).
"""

import csv
import re
import shlex
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.kube.kubectl.errors import FlagError, KubectlError
from k8scourse.kube.machinery import duration
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.text import edit_distance

# The values that strconv.ParseBool accepts, which do not include `yes` and `on`.
_TRUE = frozenset({"1", "t", "T", "TRUE", "true", "True"})
_FALSE = frozenset({"0", "f", "F", "FALSE", "false", "False"})
# The syntax of strconv.ParseInt with base 0, including base prefixes and underscores.
_INTEGER = re.compile(r"[+-]?(0[xX][0-9a-fA-F_]+|0[bB][01_]+|0[oO]?[0-7_]+|[0-9][0-9_]*)")
_QUOTED = re.compile(r"""\\.|'[^']*'|"(?:[^"\\]|\\.)*+"?""", re.DOTALL)
_SHELL_OPERATOR = re.compile(r"\|\|?|&&|(?<!\S)(?:[12&]?>>?|<<?|&|\$\(|`)|;(?!\S)")


class Flag(NamedTuple):
    """A flag definition. *kind* is bool, string, int, duration, slice (comma-separated) or array."""

    name: str
    short: str = ""
    kind: str = "string"
    default: Any = ""
    bare: str | None = None
    """The value that the flag has when it is given without one (pflag's NoOptDefVal)."""

    @property
    def label(self) -> str:
        """The flag in messages: `-w, --watch` or `--grace-period`."""
        return f"-{self.short}, --{self.name}" if self.short else f"--{self.name}"


@dataclass(slots=True)
class Arguments:
    """A parsed command line: positional arguments, all flag values and the names of explicitly set flags."""

    words: list[str] = field(default_factory=list)
    values: dict[str, Any] = field(default_factory=dict)
    given: dict[str, None] = field(default_factory=dict)
    words_before_dash: int = -1
    """Number of words before `--`; -1 without one."""
    texts: list[tuple[str, str]] = field(default_factory=list)
    """The (name, raw value) of each flag, in command-line order."""

    def __getitem__(self, name: str) -> Any:
        return self.values[name]

    def get(self, name: str, default: Any = None) -> Any:
        """Return a flag's value, or *default* if the command has no such flag."""
        return self.values.get(name, default)

    def changed(self, name: str) -> bool:
        """Whether the flag was given."""
        return name in self.given


def split(text: str) -> list[str]:
    """Split *text* like a POSIX shell. Raises KubectlError for an unclosed quote or a shell operator."""
    if operator := _SHELL_OPERATOR.search(_QUOTED.sub("_", text)):
        raise KubectlError(f"{operator[0].strip()} is shell syntax; quote it, or run the command with cluster.shell()")
    try:
        return shlex.split(text, comments=False, posix=True)
    except ValueError as error:
        raise KubectlError(f"can't read the command line: {str(error).lower()}") from error


def flag_table(text: str) -> dict[str, Flag]:
    """Parse flag definitions of the form `name/short:kind=default[value if bare]`."""
    flags = [_read_flag(word) for word in text.split()]
    return {flag.name: flag for flag in flags}


# For example `output/o:string=yaml` or `dry-run:string=none[unchanged]`.
_FLAG = re.compile(
    r"(?P<name>[\w-]+)(/(?P<short>\w))?:(?P<kind>bool|string|int|duration|slice|array)"
    r"(=(?P<default>[^\[\s]*))?(\[(?P<bare>\w+)\])?"
)


def _read_flag(word: str) -> Flag:
    match = _FLAG.fullmatch(word)
    if match is None:
        raise ValueError(f"not a flag: {word!r}")
    kind, default = match["kind"], match["default"] or ""
    value: Any = [] if kind in ("slice", "array") else convert(kind, default) if default else _ZERO[kind]
    # Every boolean is bare: `--force` alone means true.
    bare = "true" if kind == "bool" else match["bare"]
    return Flag(match["name"], match["short"] or "", kind, value, bare)


_ZERO: Mapping[str, Any] = {"bool": False, "string": "", "int": 0, "duration": 0}


class FlagValueError(K8sCourseError, ValueError):
    """A flag value is invalid. The message matches Go's strconv or time package."""


def convert(kind: str, text: str) -> Any:
    """Parse a flag value of the given *kind*. Durations are in nanoseconds. Raises FlagValueError."""
    match kind:
        case "bool":
            return _boolean(text)
        case "int":
            return _integer(text)
        case "duration":
            try:
                return duration.parse_duration(text)
            except ValueError as error:
                raise FlagValueError(f"time: invalid duration {go_quote(text)}") from error
        case "slice":
            # pflag reads the text as a line of CSV, so that quotes can protect a comma.
            try:
                return next(csv.reader([text]), [])
            except csv.Error as error:
                raise FlagValueError(str(error)) from error
        case "array":
            # Do not split, because a JSONPath or literal value may contain commas.
            return [text]
        case _:
            return text


def _boolean(text: str) -> bool:
    if text not in _TRUE | _FALSE:
        raise FlagValueError(f"strconv.ParseBool: parsing {go_quote(text)}: invalid syntax")
    return text in _TRUE


def _integer(text: str) -> int:
    if not _INTEGER.fullmatch(text):
        raise FlagValueError(f"strconv.ParseInt: parsing {go_quote(text)}: invalid syntax")
    # Go treats a leading 0 as octal, whereas Python rejects it.
    octal = re.fullmatch(r"([+-]?)0([0-7]+)", text)
    value = int(f"{octal[1]}0o{octal[2]}", 0) if octal else int(text, 0)
    if not -(2**63) <= value < 2**63:
        raise FlagValueError(f"strconv.ParseInt: parsing {go_quote(text)}: value out of range")
    return value


def find_command(words: Sequence[str], flags: Mapping[str, Flag]) -> tuple[str | None, list[str]]:
    """Return the first positional argument (or None) and the remaining arguments."""
    # The command's flags are not known yet. cobra assumes that an unknown flag without `=` takes a value, so `kubectl
    # --foo get pods` looks up the command `pods` (stripFlags).
    shorts = {flag.short: flag for flag in flags.values() if flag.short}
    index = 0
    while index < len(words):
        word = words[index]
        if word == "--":
            break
        if word.startswith("--") and len(word) > 2:
            known = flags.get(word[2:])
            takes_next = "=" not in word and (known is None or known.bare is None)
        elif word.startswith("-") and len(word) > 1:
            known = shorts.get(word[1])
            # In `-nkube-system`, the value is attached.
            takes_next = len(word) == 2 and (known is None or known.bare is None)
        else:
            return word, [*words[:index], *words[index + 1 :]]
        index += 2 if takes_next else 1
    return None, list(words)


class HelpRequested(Exception):
    """The command line asks for help (-h or --help)."""


class Parser:
    """A parser for one command's flags and positional arguments."""

    def __init__(self, command: str, flags: Mapping[str, Flag]) -> None:
        """*command* is the command path shown in errors, such as `kubectl get`."""
        self._command = command
        self._flags = flags
        self._shorts = {flag.short: flag for flag in flags.values() if flag.short}

    def parse(self, words: Sequence[str]) -> Arguments:
        """Parse *words*. Flags and positional arguments may be mixed, and `--` ends the flags.

        Raises FlagError with pflag's text, HelpRequested for -h and --help.
        """
        arguments = Arguments(values={flag.name: _copy(flag.default) for flag in self._flags.values()})
        rest = list(words)
        while rest:
            word = rest.pop(0)
            if word == "--":
                # `exec` and `run` need to know which words came before.
                arguments.words_before_dash = len(arguments.words)
                arguments.words.extend(rest)
                break
            # A lone `-` is a positional argument that means standard input.
            if len(word) < 2 or not word.startswith("-"):
                arguments.words.append(word)
            elif word.startswith("--"):
                self._long(word, rest, arguments)
            else:
                self._short(word[1:], rest, arguments)
        return arguments

    def _long(self, word: str, rest: list[str], arguments: Arguments) -> None:
        name, equals, value = word[2:].partition("=")
        # `---all` and `--=x`.
        if not name or name.startswith("-"):
            raise FlagError(self._command, f"bad flag syntax: {word}")
        flag = self._flags.get(name)
        if flag is None:
            # Checked after the lookup, because a command may define its own help flag.
            if name == "help":
                raise HelpRequested
            raise FlagError(self._command, f"unknown flag: --{name}")
        if not equals:
            value = self._next_value(flag, rest, f"--{name}")
        self._set(flag, value, arguments)

    def _short(self, letters: str, rest: list[str], arguments: Arguments) -> None:
        while letters:
            flag = self._shorts.get(letters[0])
            if flag is None:
                if letters[0] == "h":
                    raise HelpRequested
                raise FlagError(self._command, f"unknown shorthand flag: '{letters[0]}' in -{letters}")
            # pflag requires a character after the equals sign, so the value of `-o=` is `=`.
            if len(letters) > 2 and letters[1] == "=":
                return self._set(flag, letters[2:], arguments)
            # Flags without values can be combined, as in `-it`.
            if flag.bare is not None:
                self._set(flag, flag.bare, arguments)
                letters = letters[1:]
                continue
            value = letters[1:] or self._next_value(flag, rest, f"'{letters[0]}' in -{letters}")
            return self._set(flag, value, arguments)
        return None

    def _next_value(self, flag: Flag, rest: list[str], where: str) -> str:
        if flag.bare is not None:
            return flag.bare
        if not rest:
            raise FlagError(self._command, f"flag needs an argument: {where}")
        # The next argument is the value even if it looks like a flag, as in `--name --force`.
        return rest.pop(0)

    def _set(self, flag: Flag, text: str, arguments: Arguments) -> None:
        try:
            value = convert(flag.kind, text)
        except FlagValueError as error:
            message = f"invalid argument {go_quote(text)} for {go_quote(flag.label)} flag: {error}"
            raise FlagError(self._command, message) from error
        # The first value replaces the default, further ones are added.
        if isinstance(value, list) and flag.name in arguments.given:
            value = [*arguments.values[flag.name], *value]
        arguments.values[flag.name] = value
        arguments.given[flag.name] = None
        arguments.texts.append((flag.name, text))


def _copy(value: Any) -> Any:
    # Copy list defaults so that parsing does not modify the shared flag table.
    return list(value) if isinstance(value, list) else value


def suggestions(typed: str, commands: Sequence[str], also: Callable[[str], bool] = lambda _: False) -> list[str]:
    """Return the commands that start with *typed* or are within edit distance 2, as cobra does.

    Source: cobra, command.go SuggestionsFor.
    """
    return [
        name
        for name in commands
        if edit_distance(typed.lower(), name.lower()) <= 2 or name.lower().startswith(typed.lower()) or also(name)
    ]
