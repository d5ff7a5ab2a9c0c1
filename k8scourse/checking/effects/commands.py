"""One form for all spellings of a container's command, as the simulator's shell parses it."""

import re
import shlex
from collections.abc import Sequence
from dataclasses import is_dataclass
from itertools import pairwise
from posixpath import split
from typing import Any

from k8scourse.kube.shell.syntax import Simple, parse
from k8scourse.kube.shell.words import PLAIN, Token, UnsupportedScriptError

_SHELLS = ("sh", "ash", "dash", "bash")
_PROGRAM_FOLDER = re.compile(r"(/usr(/local)?)?/s?bin")
_LONG_SLEEP = re.compile(r"sleep (infinity|\d{4,}|\d+[hd])|tail -f /dev/null")
_NEVER_FAILING = ("echo", "date", "sleep", "env")
_ACTIVE = "\0"
"""Marks what the shell expands, which tells `$A` from `'$A'`."""
_IDLE = ("run", ("sleep", "infinity"), ())


class Unrunnable(str):
    """A command line whose program is not in its image. It has the effect of no other spelling."""

    __slots__ = ()


def command_form(line: str) -> tuple[Any, ...]:
    """Return the commands and operators that a line runs, whatever its shell, quotes and layout."""
    try:
        words = shlex.split(line)
        if len(words) == 3 and _program(words[0]) in _SHELLS and words[1] == "-c":
            return _sequence(parse(words[2]))
    except ValueError, UnsupportedScriptError, RecursionError:
        return (line,)
    return (_simple(words, ()),) if words else ()


def ends_idle(line: str) -> bool:
    """Return whether a command line ends by only keeping its container running."""
    return command_form(line)[-1:] == (_IDLE,)


def echoed_text(line: str) -> str | None:
    """Return the fixed text of a line that does nothing but one `echo`, and perhaps idle. Otherwise return None."""
    match command_form(line):
        case [("run", ("echo", text), _), *rest] if _ACTIVE not in text and rest in ([], [";", _IDLE]):
            return text
    return None


def _form(node: Any) -> Any:
    if isinstance(node, Token):
        return _word(node)
    if isinstance(node, Simple):
        return _simple([*node.argv, *map(_word, node.words)], _form(node.redirections))
    if isinstance(node, list | tuple):
        return _sequence(node) if ";" in node else tuple(map(_form, node))
    if not is_dataclass(node):
        return node
    parts = {name: _form(getattr(node, name)) for name in node.__dataclass_fields__ if name != "text"}
    match parts:
        case {"keyword": "while", "condition": [("run", ["true"], ())], "body": [("run", ["sleep", _], ())]}:
            return _IDLE
    return type(node).__name__, *parts.values()


def _sequence(nodes: Sequence[Any]) -> tuple[Any, ...]:
    forms: list[Any] = []
    for form, following in pairwise([*map(_form, nodes), None]):
        if form == "&&" and "||" not in nodes and _goes_on_anyway(forms, following):
            form = ";"
        if form == _IDLE and forms[-1:] == ["&&"]:
            forms[-1] = ";"
        if form != ";" or forms[-1:] != [";"]:
            forms.append(form)
    return tuple(forms[:-1] if forms[-1:] == [";"] else forms)


def _goes_on_anyway(forms: Sequence[Any], following: Any) -> bool:
    """Return whether `&&` after some commands guards nothing. A write can fail, but a pause needs no guard."""
    if forms[-1][0] != "run" or "&&" in forms[-2:]:
        return False
    _, (program, *_), redirections = forms[-1]
    is_before_pause = following[0] == "run" and following[1][0] == "sleep"
    return program in _NEVER_FAILING and (is_before_pause or not redirections)


def _word(token: Token) -> str:
    text = ""
    for part in token.parts:
        if part.expands:
            text += _ACTIVE + re.sub(r"^\$\{(\w+)\}$", r"$\1", part.text) + _ACTIVE
        else:
            text += re.sub(r"\*|^~", rf"{_ACTIVE}\g<0>", part.text) if part.quoting == PLAIN else part.text
    return text


def _simple(words: Sequence[str], redirections: Any) -> Any:
    program, *arguments = (words[1:] if words[:1] == ["exec"] else words) or [":"]
    program = "true" if program == ":" else _program(program)
    if program == "echo":
        arguments = [" ".join(arguments)]
    elif program == "sleep":
        arguments = [argument.removesuffix("s") for argument in arguments]
    if _LONG_SLEEP.fullmatch(" ".join([program, *arguments])):
        return _IDLE
    return "run", (program, *arguments), redirections


def _program(path: str) -> str:
    folder, name = split(path)
    return name if _PROGRAM_FOLDER.fullmatch(folder) else path
