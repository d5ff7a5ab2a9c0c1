"""The subset of the google-re2 API that the course uses, implemented with the JavaScript port re2js.

google-re2 is a C++ extension with no Pyodide build. Both follow Go's regexp syntax, and re2js keeps Go's error
messages.
"""

from collections.abc import Iterator
from functools import cache
from importlib import resources
from typing import Any

from pyodide.code import run_js
from pyodide.ffi import JsException

_PREFIX = "error parsing regexp: "
# The first pattern may be that of a goal's check, which can import modules but cannot read files.
_SCRIPT = resources.files("re2").joinpath("re2js.js").read_text(encoding="utf-8")


class error(Exception):
    """The pattern is invalid. The only argument is the message, as bytes."""


class Options:
    """Options accepted for API compatibility and ignored."""

    log_errors = True


class Match:
    """A regular expression match."""

    def __init__(self, pattern: Pattern, text: str, spans: list[tuple[int, int]]) -> None:
        self.re, self.string, self._spans = pattern, text, spans

    def span(self, group: int | str = 0) -> tuple[int, int]:
        """The start and end of a group, or (-1, -1) if it did not take part in the match."""
        return self._spans[self.re.groupindex[group] if isinstance(group, str) else group]

    def start(self, group: int | str = 0) -> int:
        """The start of a group."""
        return self.span(group)[0]

    def end(self, group: int | str = 0) -> int:
        """The end of a group."""
        return self.span(group)[1]

    def group(self, group: int | str = 0) -> str | None:
        """The text of a group."""
        start, end = self.span(group)
        return self.string[start:end] if start >= 0 else None


class Pattern:
    """A compiled pattern."""

    def __init__(self, compiled: Any) -> None:
        self._compiled = compiled
        self.groups: int = compiled.groupCount()
        self.groupindex: dict[str, int] = dict(compiled.namedGroups().object_entries().to_py())

    def search(self, text: str) -> Match | None:
        """The first match anywhere in *text*."""
        return next(self.finditer(text), None)

    def finditer(self, text: str) -> Iterator[Match]:
        """All matches, from left to right."""
        matcher = self._compiled.matcher(text)
        units = text.encode("utf-16-le")

        def index(offset: int) -> int:
            # JavaScript counts UTF-16 code units.
            return offset if offset < 0 or len(units) == 2 * len(text) else len(units[: 2 * offset].decode("utf-16-le"))

        while matcher.find():
            yield Match(self, text, [(index(matcher.start(n)), index(matcher.end(n))) for n in range(self.groups + 1)])


def compile(pattern: str, _options: Options | None = None) -> Pattern:
    """Compile *pattern*, or raise `error` if it is invalid."""
    library = _library()
    try:
        return Pattern(library.compile(pattern))
    except JsException as invalid:
        code, _, part = invalid.message.removeprefix(_PREFIX).partition(": `")
        raise error(f"{code}: {part[:-1]}".encode()) from None


@cache
def _library() -> Any:
    """Evaluate re2js on first use."""
    return run_js("((exports, module) => {" + _SCRIPT + "\nreturn exports.RE2JS })({}, {})")
