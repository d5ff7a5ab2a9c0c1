"""Collects what is known about an object, and makes the `Explanation` from it."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from enum import IntEnum, auto

from k8scourse.analysis.explanation import Explanation, ExplanationStep, Note, NoteKind
from k8scourse.analysis.reasons.links import Finding
from k8scourse.analysis.reasons.words import in_full
from k8scourse.analysis.tones import PLAIN
from k8scourse.cluster.origins import SourceLocation
from k8scourse.simulation.journal import Reason


class Part(IntEnum):
    """The parts of a headline, in their order."""

    ORIGIN = auto()
    """Why the object exists, for someone who has just deleted its predecessor."""
    NEIGHBOR = auto()
    """A problem of something on which the object depends."""
    EFFECT = auto()
    """What its settings amount to."""
    STATE = auto()
    FINDINGS = auto()
    DETAIL = auto()
    """What follows from the findings, or lies behind them."""
    LIMIT = auto()
    """Why it cannot be called healthy, although nothing is wrong."""
    ALL_CLEAR = auto()
    """That nothing is wrong. It is left out if a part before the findings has more to say."""


@dataclass(slots=True)
class Draft:
    """An explanation that is still being collected. The fields are those of `Explanation`."""

    subject: str
    tone: str = PLAIN
    origin: SourceLocation | None = None
    steps: list[ExplanationStep] = field(default_factory=list)
    notes: list[Note] = field(default_factory=list)
    findings: list[Finding] = field(default_factory=list)
    refusals: list[Finding] = field(default_factory=list)
    commands: tuple[str, ...] = ()
    outcome: str = ""
    told: list[Reason] = field(default_factory=list)
    """The reasons that `tell` has put into words, so that the history need not repeat them."""
    _parts: dict[Part, list[str]] = field(default_factory=dict)

    def say(self, part: Part, *texts: str, kind: NoteKind | None = None) -> None:
        """Add texts to a part of the headline. With a *kind*, they also count as notes of that kind."""
        for text in filter(None, texts):
            self._parts.setdefault(part, []).append(text)
            if kind is not None:
                self.notes.append(Note(kind, text, is_in_headline=True))

    def note(self, kind: NoteKind, texts: Iterable[str]) -> None:
        """Add notes below the headline."""
        self.notes += [Note(kind, text) for text in texts if text]

    def tell(self, reason: Reason | None) -> str:
        """Return the words for a reason, if there is one, and remember that it has been given."""
        if reason is None:
            return ""
        self.told.append(reason)
        return in_full(reason)

    def finish(self) -> Explanation:
        """Write the headline, and return the explanation."""
        parts = sorted(self._parts)
        if parts[0] < Part.FINDINGS and Part.ALL_CLEAR in parts:
            parts.remove(Part.ALL_CLEAR)
        headline = " ".join(text for part in parts for text in self._parts[part])
        notes = sorted(dict.fromkeys(self.notes), key=lambda note: note.kind is not NoteKind.REMEDY)
        return Explanation(
            self.subject,
            headline,
            self.tone,
            self.origin,
            tuple(self.steps),
            tuple(notes),
            tuple(self.findings),
            self.commands,
            self.outcome,
            tuple(self.refusals),
        )
