"""A journal of the decisions that components make about objects.

Entries are compact data from which explanations, feedback and views are generated.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from k8scourse.simulation.shared_log import SharedLog

Subject = tuple[str, str, str]
"""(kind, namespace, name); the namespace is empty for cluster-scoped objects."""


class Decision(NamedTuple):
    """A component's decision about an object."""

    time: int
    """The virtual time in nanoseconds since the Unix epoch."""
    revision: int
    """The store revision on which the decision was based."""
    component: str
    """The deciding component, such as kube-scheduler or taint-eviction-controller."""
    subject: Subject
    """The object that the decision is about."""
    verdict: str
    """What was decided, in one or two words, e.g. Scheduled, Unschedulable, Evicted."""
    rule: str
    """The rule that was applied, as named in the Kubernetes documentation."""
    field: str | None = None
    """The path of the field that made the difference, e.g. spec.tolerations."""
    detail: Any = None
    """Immutable data that views use to explain the decision."""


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

    It also records each component's most recent read of optional fields.
    """

    __slots__ = ("_log", "_readings")

    def __init__(self, *, limit: int = 200_000) -> None:
        self._log: SharedLog[Decision] = SharedLog(limit=limit)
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
        """Return the decisions about *subject*, oldest first, optionally filtered by *component*."""
        return [
            decision
            for decision in self._log
            if decision.subject == subject and component in (None, decision.component)
        ]

    def last(self, subject: Subject, *, component: str | None = None) -> Decision | None:
        """Return the most recent decision about *subject*, or None."""
        for decision in self._log.backwards():
            if decision.subject == subject and component in (None, decision.component):
                return decision
        return None

    def fork(self) -> DecisionJournal:
        """Return an independent copy of the journal."""
        # The forked log carries over the limit.
        clone = DecisionJournal()
        clone._log = self._log.fork()
        clone._readings = self._readings.copy()
        return clone
