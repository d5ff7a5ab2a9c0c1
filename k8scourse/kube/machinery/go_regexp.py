"""Regular expressions with Go's RE2 syntax, which has no lookaround and runs in linear time.

CRD patterns use this syntax. Python's `re` differs: it accepts `(?=a)`, rejects Unicode property classes, and
lets `$` match before a final newline. RE2 is imported on first use.

Error messages follow Go's regexp/syntax/parse.go.
"""

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Any, Protocol, cast

from k8scourse.errors import K8sCourseError

_CODES = {
    "missing ]": "missing closing ]",
    "missing )": "missing closing )",
    "no argument for repetition operator": "missing argument to repetition operator",
    "bad repetition operator": "invalid nested repetition operator",
    "invalid repetition size": "invalid repeat count",
    "invalid perl operator": "invalid or unsupported Perl syntax",
    "invalid named capture group": "invalid named capture",
    "trailing \\": "trailing backslash at end of expression",
}
"""Maps RE2's error messages to Go's."""
_WHOLE_PATTERN_ERRORS = ("missing )", "unexpected )")
"""Errors for which Go shows the whole pattern."""
_BYTE = re.compile(r"(?<!\\)(?:\\\\)*\\C")
"""Matches the single-byte escape, which RE2 supports but Go does not."""


class PatternError(K8sCourseError, ValueError):
    """A regular expression is invalid. The message matches Go's."""

    def __init__(self, code: str, part: str) -> None:
        super().__init__(f"error parsing regexp: {code}: `{part}`")


class Match(Protocol):
    """A regular expression match."""

    def group(self) -> str:
        """Return the matched text."""
        ...


class Pattern(Protocol):
    """A compiled, unanchored pattern."""

    def search(self, text: str) -> Match | None:
        """Return the first match, or None."""
        ...

    def finditer(self, text: str) -> Iterator[Match]:
        """Yield all matches from left to right."""
        ...


@lru_cache(maxsize=1024)
def compile_pattern(text: str, *, longest: bool = False) -> Pattern:
    """Compile a pattern. With *longest*, it prefers the longest match, as POSIX does. Raises PatternError."""
    import re2  # C++; most clusters never need it

    library = cast(Any, re2)
    options = library.Options()
    options.log_errors = False
    options.longest_match = longest
    try:
        pattern = library.compile(text, options)
    except library.error as error:
        raise _to_go_error(text, error.args[0].decode("utf-8", "replace")) from None
    if (byte := _BYTE.search(text)) is not None:
        raise PatternError("invalid escape sequence", byte[0][-2:])
    return pattern


def _to_go_error(text: str, message: str) -> PatternError:
    if message.startswith("trailing \\"):
        return PatternError(_CODES["trailing \\"], "")
    code, _, part = message.partition(": ")
    return PatternError(_CODES.get(code, code), text if code in _WHOLE_PATTERN_ERRORS else part)
