"""The reasons that components give for what they write, refuse and wait for.

A reason is data. It is made in the branch that decides, and everything that explains only puts it into words.
"""

from collections.abc import Iterator, Mapping, Sequence
from enum import Enum, auto
from typing import Any, NamedTuple

from k8scourse.simulation.shared_log import SharedLog

Subject = tuple[str, str, str]
"""(kind, namespace, name); the namespace is empty for cluster-scoped objects."""


class Reason(NamedTuple):
    """Why a component acted, or does not act."""

    code: str
    subject: Subject
    facts: Mapping[str, Any]
    """The values that decided it. They are never modified."""
    causes: tuple[Reason, ...] = ()
    """What led to it, as it was at that moment."""
    awaits: tuple[Subject, ...] = ()
    """The objects on which it depends. Their open reasons, whichever they are by now, continue the explanation."""
    until: int | None = None
    """The virtual time after which an open reason no longer applies, if it ends without another decision."""


class Occasion(Enum):
    """How a reason came into the journal."""

    WRITE = auto()
    """It was passed with a write."""
    NOTE = auto()
    """It explains a moment at which no object changed, such as a refusal."""
    OPENED = auto()
    CHANGED = auto()
    """It replaces an open reason that had the same codes, but other facts."""
    CLOSED = auto()


class Decision(NamedTuple):
    """An entry of the journal."""

    time: int
    """The virtual time in nanoseconds since the Unix epoch."""
    revision: int
    """The latest revision at that moment. For a write, it is the one before."""
    component: str
    """The deciding component, such as kube-scheduler, or "" for a client."""
    reason: Reason
    occasion: Occasion


class FieldRead(NamedTuple):
    """A record that a component read an optional field, such as an annotation."""

    field: str
    """The path of the field."""
    reader: str
    time: int
    """The virtual time of the most recent read."""


MAX_FIELD_READS = 50_000
"""Maximum number of (object, field, reader) records. The oldest is evicted first."""


class DecisionJournal:
    """A chronological log that retains at least the last *limit* decisions.

    It also holds the open reasons of each object, which are why it is as it is, and each component's most recent read
    of optional fields.
    """

    __slots__ = ("_by_subject", "_log", "_open", "_readings", "stopped")

    def __init__(self, *, limit: int = 200_000) -> None:
        self._log: SharedLog[Decision] = SharedLog(limit=limit)
        self._by_subject: tuple[int, dict[Subject, list[Decision]]] = (0, {})
        """The index of `about`, with the end of the log at which it was built."""
        self._open: dict[Subject, tuple[Decision, ...]] = {}
        self.stopped: frozenset[str] = frozenset()
        """The components that do not run. They cannot keep their open reasons up to date, so these are left out."""
        self._readings: dict[tuple[Subject, str, str], int] = {}

    def record_read(self, subject: Subject, field: str, reader: str, time: int) -> None:
        """Record that *reader* read *field* of *subject*."""
        # A repeated read updates the time but keeps the original insertion order.
        self._readings[subject, field, reader] = time
        if len(self._readings) > MAX_FIELD_READS:
            del self._readings[next(iter(self._readings))]

    def field_reads(self, subject: Subject) -> list[FieldRead]:
        """Return the recorded reads of *subject*, ordered by first read."""
        return [FieldRead(field, reader, time)
                # A linear scan is fine because only views call this; an index would slow down every write.
                for (about, field, reader), time in self._readings.items() if about == subject]  # fmt: skip

    def record(self, decision: Decision) -> None:
        """Append a decision."""
        self._log.append(decision)

    def set_open(self, subject: Subject, component: str, reasons: Sequence[Reason], time: int, revision: int) -> None:
        """Replace the open reasons that *component* has for *subject*, and record the difference."""
        present = self._open.get(subject, ())
        if not (present or reasons):
            return
        earlier = [decision for decision in present if decision.component == component]
        kept = [decision for decision in present if decision.component != component]
        for reason in reasons:
            previous = next((decision for decision in earlier if _codes(decision.reason) == _codes(reason)), None)
            if previous is not None:
                earlier.remove(previous)
            if previous is not None and previous.reason == reason:
                kept.append(previous)
                continue
            kept.append(Decision(time, revision, component, reason, Occasion.CHANGED if previous else Occasion.OPENED))
            self._log.append(kept[-1])
        for decision in earlier:
            self._log.append(Decision(time, revision, component, decision.reason, Occasion.CLOSED))
        if kept:
            self._open[subject] = tuple(kept)
        else:
            del self._open[subject]

    def close_all(self, subject: Subject, time: int, revision: int) -> None:
        """Close the open reasons of all components for *subject*."""
        for decision in self._open.pop(subject, ()):
            self._log.append(Decision(time, revision, decision.component, decision.reason, Occasion.CLOSED))

    def open_reasons(self, subject: Subject, time: int, *, component: str | None = None) -> list[Reason]:
        """Return why *subject* is as it is. *time* is the present."""
        reasons = []
        for decision in self._open.get(subject, ()):
            is_current = decision.component not in self.stopped and time <= (decision.reason.until or time)
            if is_current and component in (None, decision.component):
                reasons.append(decision.reason)
        return reasons

    def all_open(self, time: int) -> list[Reason]:
        """Return the open reasons of all objects. *time* is the present."""
        return [reason for subject in self._open for reason in self.open_reasons(subject, time)]

    def __len__(self) -> int:
        return len(self._log)

    def __iter__(self) -> Iterator[Decision]:
        return iter(self._log)

    @property
    def end(self) -> int:
        """The index of the next decision, for use with `since`."""
        return self._log.end

    def since(self, number: int) -> Iterator[Decision]:
        """Iterate over the retained decisions from index *number*, oldest first."""
        return self._log.since(number)

    def about(self, subject: Subject, *, component: str | None = None) -> list[Decision]:
        """Return the decisions about *subject*, oldest first, without those that only close a reason."""
        if self._by_subject[0] != self.end:
            by_subject: dict[Subject, list[Decision]] = {}
            for decision in self._log:
                if decision.occasion is not Occasion.CLOSED:
                    by_subject.setdefault(decision.reason.subject, []).append(decision)
            self._by_subject = self.end, by_subject
        return [one for one in self._by_subject[1].get(subject, ()) if component in (None, one.component)]

    def fork(self) -> DecisionJournal:
        """Return an independent copy of the journal."""
        # The forked log carries over the limit.
        clone = DecisionJournal()
        clone._log = self._log.fork()
        clone._by_subject = self._by_subject
        clone._open = self._open.copy()
        clone.stopped = self.stopped
        clone._readings = self._readings.copy()
        return clone


def _codes(reason: Reason) -> tuple[str, ...]:
    return reason.code, *(cause.code for cause in reason.causes)
