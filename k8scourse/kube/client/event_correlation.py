"""Aggregates similar events and rate-limits the events for each object.

Source: staging/src/k8s.io/client-go/tools/record/events_cache.go (EventAggregator, EventSourceObjectSpamFilter)
"""

from typing import NamedTuple

SECOND = 1_000_000_000
MAX_SIMILAR = 10
"""The number of distinct messages per reason at which aggregation starts (defaultAggregateMaxEvents)."""
SIMILAR_WITHIN = 600 * SECOND
"""The maximum gap between aggregated events (defaultAggregateIntervalInSeconds)."""
BURST = 25
"""The maximum burst of events for one object (defaultSpamBurst)."""
REFILL = 300 * SECOND
"""The interval at which one token is added (defaultSpamQPS = 1/300)."""
CACHE_SIZE = 4096
COMBINED = "(combined from similar events): "

EventSubjectKey = tuple[str, str, str, str]
"""(host, kind, namespace, uid or name)"""


class _AggregateRecord(NamedTuple):
    messages: tuple[str, ...]
    """The recent distinct messages, oldest first."""
    last: int
    """The time of the latest event, in nanoseconds."""


class EventCorrelator:
    """Tracks one component's recent events for each object."""

    __slots__ = ("_full_again", "_similar")

    def __init__(self) -> None:
        # Both dicts are used as an LRU cache: `pop` and a new assignment move a key to the end, and the first is the
        # oldest.
        self._similar: dict[tuple[EventSubjectKey, str, str], _AggregateRecord] = {}
        self._full_again: dict[tuple[EventSubjectKey, str], int] = {}

    def aggregate(
        self, about: EventSubjectKey, event_type: str, reason: str, message: str, now: int
    ) -> tuple[str, bool]:
        """Return the message to record and whether it is an aggregate.

        The tenth different message of one reason within ten minutes, and those after it, share one event.
        """
        key = (about, event_type, reason)
        record = self._similar.pop(key, None)
        messages: tuple[str, ...] = ()
        if record is not None and now - record.last <= SIMILAR_WITHIN:
            messages = record.messages
        if message not in messages:
            messages = (*messages, message)
        # Aggregation starts at the tenth message, because events_cache.go checks the count after inserting.
        combined = len(messages) >= MAX_SIMILAR
        # Drop one message to keep nine. Upstream drops an arbitrary one (PopAny); dropping the oldest is deterministic.
        self._similar[key] = _AggregateRecord(messages[1:] if combined else messages, now)
        if len(self._similar) > CACHE_SIZE:
            del self._similar[next(iter(self._similar))]
        return (COMBINED + message, True) if combined else (message, False)

    def admit(self, about: EventSubjectKey, event_type: str, now: int) -> bool:
        """Return whether the token bucket for this object and event type allows another event."""
        # Instead of counting tokens, store the time at which the bucket will be full. Each event delays it by one
        # refill.
        key = (about, event_type)
        # A time in the past means that the bucket is full.
        full = max(self._full_again.pop(key, now), now)
        # At least one token must be available.
        admitted = full - now <= (BURST - 1) * REFILL
        # A dropped event consumes no token, so one event still passes every five minutes.
        self._full_again[key] = full + REFILL if admitted else full
        if len(self._full_again) > CACHE_SIZE:
            del self._full_again[next(iter(self._full_again))]
        return admitted

    def fork(self) -> EventCorrelator:
        """Return an independent copy."""
        clone = EventCorrelator()
        clone._similar = self._similar.copy()
        clone._full_again = self._full_again.copy()
        return clone
