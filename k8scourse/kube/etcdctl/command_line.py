"""Argument parsing for etcdctl and etcdutl (cobra, pflag).

Commands, flags and help are defined in data/etcdctl.json and data/etcdutl.json.
"""

import json
import re
import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from importlib.resources import files
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.duration import parse_duration

FAILED, INVALID_INPUT, BAD_FEATURE, INTERRUPTED, BAD_ARGUMENTS = 1, 3, 4, 5, 128
"""Exit codes (pkg/cobrautl/error.go)."""
_ASSIGNMENT = re.compile(r"([A-Z][A-Z0-9_]*)=(.*)", re.DOTALL)
_TRUE, _FALSE = ("1", "t", "T", "TRUE", "true", "True"), ("0", "f", "F", "FALSE", "false", "False")


class CommandError(K8sCourseError):
    """A command failed with a message and an exit code."""

    def __init__(self, message: str, exit_code: int = FAILED, hint: str = "") -> None:
        super().__init__(message)
        self.exit_code = exit_code
        self.hint = hint
        """A hint for learners that the real command does not print."""


class UsageError(CommandError):
    """The command line itself is wrong: the real command prints its help after the error."""


@dataclass(frozen=True, slots=True)
class Flag:
    """A flag whose type is that of *default*. A duration is represented as a single-key map."""

    default: Any
    usage: str
    short: str = ""
    type: str = ""
    required: bool = False


@dataclass(frozen=True, slots=True)
class CommandSpec:
    """A command's usage, flags and help."""

    use: str
    short: str
    flags: Mapping[str, Flag] = field(default_factory=dict)
    description: Sequence[str] = ()
    examples: Sequence[str] = ()


@dataclass(frozen=True, slots=True)
class Program:
    """etcdctl or etcdutl: its commands by name, in the program's own order, and the flags that all of them take."""

    name: str
    flags: Mapping[str, Flag]
    commands: Mapping[tuple[str, ...], CommandSpec]


@dataclass(frozen=True, slots=True)
class Arguments:
    """Parsed arguments: positional *words*, all *flags* with their values, and the flags explicitly *given*."""

    words: tuple[str, ...]
    flags: Mapping[str, Any]
    given: frozenset[str] = frozenset()
    stdin: str = ""
    program: tuple[str, ...] | None = None
    """The arguments after `--`, or None if there is no `--`."""

    def __getitem__(self, flag: str) -> Any:
        return self.flags[flag]


@cache
def program(name: str) -> Program:
    """The description of etcdctl or etcdutl."""
    found = json.loads((files("k8scourse.kube.etcdctl") / "data" / f"{name}.json").read_text(encoding="utf-8"))
    commands = {
        tuple(command.split()): CommandSpec(**{**data, "flags": _flags(data.get("flags", {}))})
        for command, data in found["commands"].items()
    }
    return Program(name, _flags(found["global"]), commands)


def _flags(found: Mapping[str, Mapping[str, Any]]) -> dict[str, Flag]:
    return {name: Flag(**data) for name, data in found.items()}


def split(line: str | Sequence[str]) -> tuple[list[str], dict[str, str]]:
    """Split a command line like a POSIX shell. Return its arguments and leading environment assignments."""
    words = list(line) if not isinstance(line, str) else shlex.split(line.replace("\\\n", " "), comments=True)
    environment: dict[str, str] = {}
    while words and (match := _ASSIGNMENT.fullmatch(words[0])):
        environment[match[1]] = match[2]
        del words[0]
    return (words[1:] if words[:1] in (["etcdctl"], ["etcdutl"]) else words), environment


def parse(
    words: Sequence[str], flags: Mapping[str, Flag], stdin: str = "", environment: Mapping[str, str] | None = None
) -> Arguments:
    """Parse flags and positional arguments. Unset flags fall back to the *environment* (ETCDCTL_CERT).

    Raises UsageError for a flag that the command does not know.
    """
    values = {name: _default(flag) for name, flag in flags.items()}
    shorts = {flag.short: name for name, flag in flags.items() if flag.short}
    given: set[str] = set()
    rest, waiting = list[str](), list(words)
    behind: tuple[str, ...] | None = None

    def take(name: str, text: str, shown: str) -> None:
        value = _parse_value(text, flags[name], shown)
        # Repeated list flags accumulate.
        values[name] = [*values[name], *value] if isinstance(value, list) and name in given else value
        given.add(name)

    while waiting:
        word = waiting.pop(0)
        if word == "--":
            rest += waiting
            behind = tuple(waiting)
            break
        if not word.startswith("-") or word == "-":
            rest.append(word)
            continue
        name, mark, value = word.removeprefix("--").partition("=")
        shown = f"--{name}"
        if not word.startswith("--"):  # -w table, -w=table, -wtable
            if word[1] not in shorts:
                raise UsageError(f"unknown shorthand flag: {word[1]!r} in {word}")
            name, value = shorts[word[1]], word[2:].removeprefix("=")
            mark, shown = "=" if value else "", f"-{word[1]}, --{name}"
        if name not in flags:
            raise UsageError(f"unknown flag: {shown}")
        if not mark and isinstance(flags[name].default, bool):
            value = "true"
        elif not mark:
            if not waiting:
                raise UsageError(
                    f"flag needs an argument: {shown if word.startswith('--') else repr(word[1]) + ' in ' + word}"
                )
            value = waiting.pop(0)
        take(name, value, shown)
    for name in flags:
        variable = f"ETCDCTL_{name.replace('-', '_').upper()}"
        if environment and variable in environment:
            if name in given:
                conflict = "conflicting environment variable is shadowed by corresponding command-line flag"
                raise CommandError(conflict, hint=f"unset {variable}, or omit --{name}")
            take(name, environment[variable], variable)
    return Arguments(tuple(rest), values, frozenset(given), stdin, behind)


def _default(flag: Flag) -> Any:
    return flag.default["duration"] if isinstance(flag.default, Mapping) else flag.default


def _parse_value(text: str, flag: Flag, shown: str) -> Any:
    default = flag.default
    if isinstance(default, list):
        return [item.strip() for item in text.split(",")]
    if isinstance(default, str):
        return text
    error = ""
    if isinstance(default, bool):
        if text in (*_TRUE, *_FALSE):
            return text in _TRUE
        error = f'strconv.ParseBool: parsing "{text}": invalid syntax'
    elif isinstance(default, int):
        try:
            return int(text)
        except ValueError:
            error = f'strconv.Parse{"Uint" if flag.type == "uint" else "Int"}: parsing "{text}": invalid syntax'
    else:
        try:
            parse_duration(text)
        except ValueError:
            missing = re.fullmatch(r"-?[\d.]+", text)
            error = f'time: missing unit in duration "{text}"' if missing else f'time: invalid duration "{text}"'
        else:
            return text
    raise UsageError(f'invalid argument "{text}" for "{shown}" flag: {error}')


def find(known: Program, words: Sequence[str]) -> tuple[tuple[str, ...], list[str]]:
    """Return the command named by *words* (empty if none) and the remaining arguments.

    Flags may appear anywhere, and command names may be abbreviated to a unique prefix.
    """
    name: tuple[str, ...] = ()
    rest = list(words)
    while True:
        place = next_word(rest, {**known.flags, **(known.commands[name].flags if name else {})})
        below = [one[-1] for one in known.commands if one[:-1] == name]
        if place is None or not below:
            return name, rest
        typed = rest[place]
        matches = [typed] if typed in below else [one for one in below if one.startswith(typed)]
        if len(matches) != 1:
            return name, rest
        name = (*name, matches[0])
        del rest[place]


def next_word(words: Sequence[str], flags: Mapping[str, Flag]) -> int | None:
    """Return the index of the first positional argument, or None."""
    skip = False
    for place, word in enumerate(words):
        if skip:
            skip = False
        elif word == "--":
            return None
        elif not word.startswith("-"):
            return place
        elif "=" not in word:
            short = [flag for flag in flags.values() if flag.short and f"-{flag.short}" == word]
            known = flags.get(word.removeprefix("--")) or (short[0] if short else None)
            # As in cobra's stripFlags, a flag that is not known at this level is assumed to take a value.
            can_take_value = word.startswith("--") or len(word) == len("-w")
            skip = can_take_value and (known is None or not isinstance(known.default, bool))
    return None
