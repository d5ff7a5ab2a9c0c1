"""Validation errors in scenario files."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from difflib import get_close_matches

from k8scourse.errors import K8sCourseError
from k8scourse.scenario.model import Path


@dataclass(frozen=True, slots=True, order=True)
class ScenarioDiagnostic:
    """A schema error at a location in a scenario file.

    ``str()`` returns ``FILE:LINE: ID: PATH: problem; expectation``. ID is omitted for errors outside a scenario, and
    PATH for errors that concern the whole file.
    """

    file: str
    line: int
    id: str
    path: str
    text: str

    def __str__(self) -> str:
        parts = [f"{self.file}:{self.line}", *filter(None, (self.id, self.path)), self.text]
        return ": ".join(parts)


@dataclass(frozen=True, slots=True)
class Violation:
    """A schema violation at a key or value. *line* is set if it cannot be derived from the path."""

    path: Path
    at_key: bool
    text: str
    line: int | None = None


class InvalidScenarioFileError(K8sCourseError):
    """Raised for a file that is not valid YAML or does not match the schema. ``str()`` has one line per error."""

    def __init__(self, errors: Sequence[ScenarioDiagnostic]) -> None:
        super().__init__("\n".join(map(str, errors)))
        self.errors = tuple(errors)


def closest_match(word: str, known: Iterable[str]) -> str | None:
    """Return the known word closest to *word*, or None if none is close.

    Words also match if they differ only in case, or if *word* is the last dot-separated part of a known word.
    """
    words = list(known)
    close = get_close_matches(word, words, n=1, cutoff=0.6)
    if close:
        return close[0]
    folded = {w.replace("_", "").replace("-", "").lower(): w for w in words}
    plain = word.replace("_", "").replace("-", "").lower()
    if plain in folded:
        return folded[plain]
    tails = [w for w in words if w.rpartition(".")[2] == word]
    return tails[0] if len(tails) == 1 else None


_MAX_LISTED = 80


def suggest(word: str, known: Iterable[str]) -> str:
    """Return a hint for an unknown word: the closest known word, or else the full list if that is not too long."""
    words = list(known)
    close = closest_match(word, words)
    if close is not None:
        return f"did you mean {close}?"
    if len(words) > _MAX_LISTED:
        return f"expected one of {len(words)} names, such as {words[0]}"
    return f"expected {one_of(words)}" if words else "nothing is expected here"


def one_of(words: Iterable[str]) -> str:
    """Format alternatives as ``a``, ``a or b``, or ``one of a, b, c``."""
    listed = list(words)
    if len(listed) == 2:
        return " or ".join(listed)
    return listed[0] if len(listed) == 1 else "one of " + ", ".join(listed)
