"""Control of virtual time while a cluster is served.

The clock either follows the wall clock, or advances from event to event only while a client is watching, following a
log or polling.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Protocol

SECOND = 1_000_000_000
SCRIPTED_SPEED = 100
"""Virtual seconds per real second while a program waits for one object. A one-minute `kubectl wait` takes 0.6 s."""
INTERACTIVE_SPEED = 10
"""The speed for interactive streams (`get -w`, `logs -f`), polling and collection watches (operators, k9s)."""
PAUSE_AFTER_EVENT = 0.15
"""Seconds to pause the clock after sending an event, so that a satisfied client can disconnect."""
POLLING_WINDOW = 5.0
"""The window, in seconds, in which repeated requests on one connection count as polling."""


class VirtualClock(Protocol):
    """A cluster's clock."""

    @property
    def now(self) -> int: ...

    @property
    def next_due(self) -> int | None: ...

    @property
    def revision(self) -> int: ...

    def run(self, duration: int) -> None: ...


class ClockDriver:
    """Advances virtual time in small steps. Call `tick` frequently with the cluster lock held."""

    def __init__(self, cluster: VirtualClock, speed: float) -> None:
        """Run at *speed* times the wall clock. With 0, time advances only while a client waits."""
        self._cluster = cluster
        self.speed = speed
        # Use the monotonic clock, because the system clock can jump.
        self._last = self._last_event = time.monotonic()
        self._saved = 0
        self._waiting: list[int] = []
        self._logs = 0
        self._polled = 0.0

    def tick(self) -> None:
        """Advance virtual time according to the real time since the last tick."""
        now = time.monotonic()
        # Update this even when idle, so that idle time does not accumulate.
        elapsed, self._last = now - self._last, now
        if self.speed:
            self._cluster.run(int(elapsed * self.speed * SECOND))
            return
        # Use the highest requested speed, not the sum.
        speed = max(self._waiting, default=INTERACTIVE_SPEED if now - self._polled < 1 else 0)
        # Pause after an event, because the client may be about to disconnect.
        if not speed or now - self._last_event < PAUSE_AFTER_EVENT:
            self._saved = 0
            return
        # Ticks are much shorter than the gaps between events, so accumulate unused time.
        self._saved += int(elapsed * speed * SECOND)
        self._advance()

    def _advance(self) -> None:
        """Spend the accumulated time on queued events, stopping after the first write.

        Clients then see each change separately, as on a real cluster.
        """
        before = self._cluster.revision
        while self._saved and self._cluster.revision == before:
            now, due = self._cluster.now, self._cluster.next_due
            # Log output creates no queue events, so advance at least once per virtual second.
            if self._logs:
                due = min(due or now + SECOND, now + SECOND)
            if due is None or due - now > self._saved:
                return
            self._saved -= due - now
            self._cluster.run(due - now)

    @property
    def is_needed(self) -> bool:
        """Whether a tick could advance the clock."""
        return bool(self.speed or self._waiting or time.monotonic() - self._polled < 1)

    @property
    def follows_logs(self) -> bool:
        """Whether any client is following a log."""
        return self._logs > 0

    @contextmanager
    def waiting(self, *, program: bool, logs: bool = False) -> Iterator[None]:
        """Register a waiting client. *program* selects the faster speed; *logs* indicates a followed log."""
        speed = SCRIPTED_SPEED if program else INTERACTIVE_SPEED
        self._waiting.append(speed)
        self._logs += logs
        self.record_event()
        try:
            yield
        finally:
            self._waiting.remove(speed)
            self._logs -= logs

    def record_event(self) -> None:
        """Record that data was sent to a waiting client."""
        self._last_event = time.monotonic()

    def record_poll(self) -> None:
        """Record a poll, which keeps the clock running for one more second."""
        # Without this, the polled state would never change.
        self._polled = time.monotonic()

    @property
    def ahead(self) -> int:
        """Whole seconds by which the cluster's clock is ahead of the wall clock; 0 if it is not."""
        return max(self._cluster.now - time.time_ns(), 0) // SECOND


class PollDetector:
    """Detects polling from the recent requests on one connection."""

    __slots__ = ("_recent",)

    def __init__(self) -> None:
        # URL -> (revision, time, count).
        self._recent: dict[str, tuple[int, float, int]] = {}

    def is_polling(self, url: str, revision: int) -> bool:
        """Record a request and return whether *url* was just requested three or more times at the same *revision*.

        Two requests are not enough, because `kubectl describe` reads its object twice.
        """
        now = time.monotonic()
        # Reinserting the URL keeps the newest entry last.
        before, at, times = self._recent.pop(url, (-1, 0.0, 0))
        times = times + 1 if before == revision and now - at <= POLLING_WINDOW else 1
        self._recent[url] = revision, now, times
        # Discard old entries to bound memory on long-lived connections.
        for old in [key for key, (_, requested, _) in self._recent.items() if now - requested > POLLING_WINDOW]:
            del self._recent[old]
        return times > 2
