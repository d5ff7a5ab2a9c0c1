"""The result of `cluster.explain`: the sequence of decisions that led to an object's state."""

import re
from dataclasses import dataclass, replace
from enum import Enum, auto
from typing import Any, NamedTuple

from k8scourse.analysis.clock import format_elapsed
from k8scourse.analysis.display import Displayable
from k8scourse.analysis.reasons.links import Finding, roots
from k8scourse.analysis.reasons.words import Severity, lesson_for
from k8scourse.analysis.tones import BAD, PLAIN
from k8scourse.cluster.origins import SourceLocation
from k8scourse.host.characters import escape_controls

PASSED, ERROR, WARNING, NOT_CHECKED = "passed", "error", "warning", "not checked"
_SUMMARY_ITEMS = 3
_SUMMARY_DETAILS = 6
_SUMMARY_WIDTH = 500
_SENTENCE_BREAK = re.compile(r"(?<=\.) (?=[A-Z`])")


class NoteKind(Enum):
    """What a note is for, which decides where it is shown."""

    REMEDY = auto()
    REMARK = auto()
    WARNING = auto()
    """A likely mistake."""
    UNCHECKED = auto()
    """Something that is not simulated."""
    BACKGROUND = auto()
    """A timer, or what other settings would do."""
    CAVEAT = auto()
    """What the copy of a real cluster cannot know."""


class Note(NamedTuple):
    """One statement in an explanation."""

    kind: NoteKind
    text: str
    is_in_headline: bool = False
    """Whether the headline says it, so that it needs no line of its own."""


@dataclass(frozen=True, slots=True)
class ExplanationStep:
    """One decision in an explanation."""

    time: int
    """Nanoseconds since the cluster's start."""
    component: str
    """The component that made the decision."""
    text: str
    details: tuple[str, ...] = ()
    """Supporting details, one per line."""
    place: SourceLocation | None = None
    """The manifest line that caused the decision."""
    rule: str = ""
    """The code of the reason, if any."""
    decides: bool = False
    """Whether the present state follows from this step. The others are history."""
    has_ended: bool = False
    """Whether it is about a problem that is over."""

    @property
    def line(self) -> str:
        """The text, which says so if the problem is over."""
        return f"{self.text} (This has ended.)" if self.has_ended else self.text

    def to_dict(self) -> dict[str, Any]:
        """Return the step as a JSON-serializable dict."""
        return {
            "time": format_elapsed(self.time),
            "who": self.component,
            "text": self.line,
            "details": list(self.details),
            "place": None if self.place is None else self.place._asdict(),
            "rule": self.rule,
            "decides": self.decides,
        }


@dataclass(frozen=True, slots=True)
class Explanation(Displayable):
    """An explanation of an object's state.

    Notebooks display it as HTML. Use `str()` for the short text, `details()` for every decision, and `to_dict()` for
    JSON-serializable data.

    Example:
        >>> cluster = Cluster(nodes=0)
        >>> _ = cluster.kubectl("run web --image=nginx")
        >>> cluster.explain("pod/web").headline[:68]
        'pod default/web is Pending. The scheduler found no suitable node for'
    """

    subject: str
    """The object, e.g. ``pod default/gpu-pod``."""
    headline: str
    """The state and, if there is one, its cause."""
    tone: str = PLAIN
    """ "good" if the object is healthy, "bad" if it has a problem, and "plain" otherwise."""
    origin: SourceLocation | None = None
    """The source location of the object's manifest."""
    steps: tuple[ExplanationStep, ...] = ()
    typed_notes: tuple[Note, ...] = ()
    """The notes with their kinds."""
    findings: tuple[Finding, ...] = ()
    """The errors and warnings as data."""
    commands: tuple[str, ...] = ()
    """The kubectl commands in whose output a cause was found."""
    outcome: str = ""
    """For an object without problems, the headline without the reasons: who can connect, and who cannot."""
    refusals: tuple[Finding, ...] = ()
    """Why requests do not get through, where that may be intended. The headline or a note has their text."""

    @property
    def notes(self) -> tuple[str, ...]:
        """What is said below the headline."""
        return tuple(note.text for note in self.typed_notes if not note.is_in_headline)

    @property
    def warnings(self) -> tuple[str, ...]:
        """The notes, or the parts of the headline, that describe a likely mistake."""
        return self._texts_of(NoteKind.WARNING)

    @property
    def unchecked(self) -> tuple[str, ...]:
        """The notes, or the headline, that describe something that is not simulated."""
        return self._texts_of(NoteKind.UNCHECKED, NoteKind.CAVEAT)

    @property
    def background(self) -> tuple[str, ...]:
        """The notes that only `details` shows: timers, and what other settings would do."""
        return self._texts_of(NoteKind.BACKGROUND)

    @property
    def caveats(self) -> tuple[str, ...]:
        """The notes on what the copy of a real cluster cannot know. The short text never leaves them out."""
        return self._texts_of(NoteKind.CAVEAT)

    def _texts_of(self, *kinds: NoteKind) -> tuple[str, ...]:
        return tuple(note.text for note in self.typed_notes if note.kind in kinds)

    @property
    def result(self) -> str:
        """ "error", "warning", "not checked" or "passed", whichever applies first."""
        return ERROR if self.tone == BAD else WARNING if self.warnings else NOT_CHECKED if self.unchecked else PASSED

    @property
    def lessons(self) -> list[str]:
        """The names of the lessons that teach the concepts behind its problems, such as concepts/probes."""
        problems = [finding for finding in self.findings if finding.severity > Severity.WAITING]
        return list(dict.fromkeys(map(lesson_for, roots(problems))))

    def to_dict(self) -> dict[str, Any]:
        """Convert the explanation to JSON-serializable data.

        Returns:
            A dict with the keys subject, headline, tone, result, origin, steps and notes.
        """
        return {
            "subject": self.subject,
            "headline": self.headline,
            "tone": self.tone,
            "result": self.result,
            "origin": None if self.origin is None else self.origin._asdict(),
            "steps": [step.to_dict() for step in self.steps],
            "notes": list(self.notes),
        }

    def summary(self) -> str:
        """Return the short text, as `str()` does.

        Returns:
            The headline, the step that decided, and the first few notes.
        """
        return self.shortened()._text(has_times=False)

    def details(self) -> str:
        """Return the long text, as `course explain --verbose` does.

        Returns:
            The headline, each decision with its time, and all notes.
        """
        return self.without_repetition()._text(has_times=True)

    def shortened(self) -> Explanation:
        """Leave out the history, the background and whatever is said twice.

        Returns:
            A new explanation with only the steps that decided, and with all warnings before the first other notes.
        """
        notes = [note for note in self.typed_notes if note.kind is not NoteKind.BACKGROUND]
        notes.sort(key=lambda note: (note.kind is not NoteKind.WARNING, note.kind is NoteKind.CAVEAT))
        steps = tuple(step for step in self.steps if step.decides)
        short = replace(self, steps=steps, typed_notes=tuple(notes)).without_repetition()
        kept = []
        lines = 0
        for note in short.typed_notes:
            if note.is_in_headline or note.kind is NoteKind.CAVEAT:
                kept.append(note)
            elif note.kind is NoteKind.WARNING or lines < _SUMMARY_ITEMS:
                kept.append(note._replace(text=_cut(note.text)))
                lines += 1
        steps = tuple(replace(step, details=_first_few(step.details)) for step in short.steps)
        return replace(short, steps=steps, typed_notes=tuple(kept))

    def without_repetition(self) -> Explanation:
        """Keep each sentence once: in the headline, in a step that decided, in a note, or else in its earliest step.

        Returns:
            A new explanation without the steps and notes that say nothing new.
        """
        said = _SaidSentences()
        headline = said.new_part(self.headline)
        deciding = {step: said.new_step(step) for step in self.steps if step.decides}
        notes = tuple(filter(None, map(said.new_note, self.typed_notes)))
        steps = [deciding.pop(step, None) if step.decides else said.new_step(step) for step in self.steps]
        return replace(self, headline=headline, steps=tuple(filter(None, steps)), typed_notes=notes)

    def _text(self, *, has_times: bool) -> str:
        lines = [self.headline]
        if self.origin is not None:
            lines.append(f"  defined in {self.origin.source}, line {self.origin.line}")
        for step in self.steps:
            time = format_elapsed(step.time) if has_times else ""
            place = "" if step.place is None else f"  [{step.place}]"
            lines.append(f"{time}  {step.component}: {step.line}{place}")
            lines += [f"    {detail}" for detail in step.details]
        lines += [f"Note: {note}" for note in self.notes]
        return escape_controls("\n".join(lines))  # It can quote the messages of a real cluster.

    def __str__(self) -> str:
        return self.summary()

    __repr__ = __str__


class _SaidSentences:
    """Removes from each text the sentences that an earlier one had."""

    def __init__(self) -> None:
        self._said: set[str] = set()

    def new_part(self, text: str) -> str:
        sentences = [sentence for sentence in dict.fromkeys(_SENTENCE_BREAK.split(text)) if sentence not in self._said]
        self._said.update(sentences)
        return " ".join(sentences)

    def new_note(self, note: Note) -> Note | None:
        text = note.text if note.is_in_headline else self.new_part(note.text)
        return note._replace(text=text) if text else None

    def new_step(self, step: ExplanationStep) -> ExplanationStep | None:
        text = self.new_part(step.text)
        details = tuple(filter(None, map(self.new_part, step.details)))
        if not (text or details or step.place):
            return None
        return replace(step, text=text or "the same again", details=details)


def _first_few(details: tuple[str, ...]) -> tuple[str, ...]:
    more = len(details) - _SUMMARY_DETAILS
    return (*map(_cut, details[:_SUMMARY_DETAILS]), *([f"and {more} more"] if more > 0 else []))


def _cut(text: str) -> str:
    return text if len(text) <= _SUMMARY_WIDTH else f"{text[:_SUMMARY_WIDTH]}..."
