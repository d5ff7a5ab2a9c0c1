"""Path patterns for .dockerignore and COPY wildcards.

Source: moby/patternmatcher patternmatcher.go; Go's path.Match
"""

import re
from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.shell.paths import clean

SYNTAX_ERROR = "syntax error in pattern"


class Pattern(NamedTuple):
    """A line of .dockerignore or a --exclude."""

    text: str
    """Without the exclamation mark."""
    includes: bool
    """Whether the pattern re-includes paths that earlier patterns excluded (!)."""
    expression: re.Pattern[str]


NO_PATH = Pattern("", False, re.compile(r"(?!)"))
"""Matches nothing at all."""


def read_patterns(lines: Iterable[str]) -> tuple[Pattern, ...]:
    """Parse *lines* into patterns. Raises BuildError."""
    found: list[Pattern] = []
    for line in lines:
        text = line.strip()
        if not text:
            continue
        text = clean(text)
        includes = text.startswith("!")
        if text == "!":
            raise BuildError('illegal exclusion pattern: "!"')
        text = text.removeprefix("!")
        compile_glob(text)
        found.append(Pattern(text, includes, _expression(text)))
    return tuple(found)


@lru_cache(maxsize=1024)
def _expression(pattern: str) -> re.Pattern[str]:
    """Compile a pattern. `*` does not match slashes, `**` does, and `**/x` also matches x."""
    if not re.search(r"[*?\[\]\\]", pattern):
        return re.compile(re.escape(pattern))
    if pattern.startswith("**") and not re.search(r"[*?\[\]\\]", pattern[2:]):
        # **x matches any path ending in x; **/x matches any file named x
        end = re.escape(pattern[2:].removeprefix("/"))
        return re.compile((r"(?:.*/)?" if pattern.startswith("**/") else ".*") + end)
    result, position = "", 0
    while position < len(pattern):
        character = pattern[position]
        position += 1
        if pattern.startswith("**", position - 1):
            position += 1
            position += pattern.startswith("/", position)
            result += ".*" if position == len(pattern) else "(?:.*/)?"
        elif character == "*":
            result += "[^/]*"
        elif character == "?":
            result += "[^/]"
        elif character == "\\" and position < len(pattern):
            result += "\\" + pattern[position]  # as in Go, a backslash before a letter keeps its regex meaning
            position += 1
        else:
            result += character if character in "[]^-" else re.escape(character)
    try:
        return re.compile(result)
    except re.error:
        raise BuildError(SYNTAX_ERROR) from None


def any_of(patterns: Sequence[Pattern]) -> re.Pattern[str] | None:
    """Combine *patterns* into one regular expression, or return None if there are none."""
    return re.compile("|".join(f"(?:{one.expression.pattern})" for one in patterns)) if patterns else None


ParentMatches = tuple[bool, ...]
"""For each pattern, whether it matches the parent directory."""


def matches(patterns: Sequence[Pattern], path: str, parent: ParentMatches = ()) -> tuple[bool, ParentMatches]:
    """Return whether *path* is excluded, and the match state to pass as *parent* for its children.

    The last pattern that matches the path or an ancestor decides. *path* has no leading slash. Without *parent*, the
    ancestors are tested explicitly.
    """
    excluded = False
    own: list[bool] = []
    for index, pattern in enumerate(patterns):
        fits = parent[index] if parent else False
        if not fits and pattern.includes == excluded:
            fits = pattern.expression.fullmatch(path) is not None or (not parent and _matches_ancestor(pattern, path))
        own.append(fits)
        if fits:
            excluded = not pattern.includes
    return excluded, tuple(own)


def _matches_ancestor(pattern: Pattern, path: str) -> bool:
    parts = path.split("/")
    return any(pattern.expression.fullmatch("/".join(parts[:end])) for end in range(1, len(parts)))


def has_wildcards(text: str) -> bool:
    """Return whether *text* contains an unescaped wildcard."""
    return re.search(r"(?<!\\)(?:\\\\)*[*?\[]", text) is not None


@lru_cache(maxsize=1024)
def compile_glob(pattern: str) -> re.Pattern[str]:
    """Compile a Go path.Match pattern: `*` and `?` exclude slashes, and [a-z] and [^a-z] are classes. Raises
    BuildError.
    """
    result, position = "", 0
    while position < len(pattern):
        character = pattern[position]
        position += 1
        if character == "*":
            result += "[^/]*"
        elif character == "?":
            result += "[^/]"
        elif character == "[":
            text, position = _parse_character_class(pattern, position)
            result += text
        elif character == "\\":
            if position == len(pattern):
                raise BuildError(SYNTAX_ERROR)
            result += re.escape(pattern[position])
            position += 1
        else:
            result += re.escape(character)
    return re.compile(result, re.DOTALL)


def _parse_character_class(pattern: str, position: int) -> tuple[str, int]:
    negated = pattern.startswith("^", position)
    position += negated
    ranges = ""
    while True:
        low, position = _parse_class_character(pattern, position)
        high = low
        if pattern.startswith("-", position):
            high, position = _parse_class_character(pattern, position + 1)
        if low <= high:
            ranges += f"{re.escape(low)}-{re.escape(high)}"
        if pattern.startswith("]", position):
            break
    if not ranges:
        return ("[^/]" if negated else "(?!)"), position + 1
    return f"[{'^/' if negated else ''}{ranges}]", position + 1


def _parse_class_character(pattern: str, position: int) -> tuple[str, int]:
    if position >= len(pattern) or pattern[position] in "-]":
        raise BuildError(SYNTAX_ERROR)
    if pattern[position] == "\\":
        position += 1
    if position + 1 >= len(pattern):
        raise BuildError(SYNTAX_ERROR)
    return pattern[position], position + 1
