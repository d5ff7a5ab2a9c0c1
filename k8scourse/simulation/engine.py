"""The discrete-event engine: a virtual clock and an event queue.

Each event is a tuple of (time, sequence, component, method, arguments). `settle` runs all events that are due; `run`
advances the clock from one event to the next without sleeping.
"""

import gc
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from heapq import heappop, heappush
from typing import Any, Final, NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.simulation.journal import Decision, DecisionJournal, Occasion, Reason, Subject
from k8scourse.simulation.names import NameGenerator
from k8scourse.simulation.services import Services
from k8scourse.simulation.state_log import Moment

SECOND: Final = 1_000_000_000
"""All times and durations are whole nanoseconds, so that adding them never rounds."""

# The heap orders entries by time, then by sequence number. The sequence number is unique, so the remaining fields are
# never compared.
QueueEntry = tuple[int, int, str, str, tuple[Any, ...]]

# Larger than any real sequence number, so late calls sort after all others with the same time.
_LATE = 2**62
"""The sequence number offset for calls queued with `call_late`."""


@contextmanager
def gc_paused() -> Iterator[None]:
    """Pause the garbage collector: steps create no cycles, and each collection would scan the growing history."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()


class StepLimitError(K8sCourseError, RuntimeError):
    """The simulation exceeded its step limit, because of an infinite loop or a very large cluster."""

    def __init__(self, max_steps: int, component: str, method: str) -> None:
        super().__init__(
            f"the simulation did not settle within {max_steps} steps; the last one was {component}.{method}. Two "
            "controllers may be undoing each other's work."
        )


class Call(NamedTuple):
    """A call that the engine has run."""

    component: str
    method: str
    arguments: tuple[Any, ...]

    def __str__(self) -> str:
        return f"{self.component}: {self.method}({', '.join(map(str, self.arguments))})"


class Engine:
    """The virtual clock, event queue, name generator and decision journal.

    `components` maps names to the objects that handle events.
    """

    # Slots keep forks cheap; a search for a minimal edit creates hundreds of engines.
    __slots__ = (
        "_allowed",
        "_cancelled",
        "_held",
        "_queue",
        "_sequence",
        "components",
        "decisions",
        "journal",
        "max_steps",
        "names",
        "now",
        "reason",
        "revision",
        "running",
        "secret",
        "services",
        "steps",
    )

    def __init__(self, *, start: int = 0, seed: int = 0, max_steps: int | None = None) -> None:
        """Start the clock at *start* (ns since the Unix epoch). *max_steps* limits total steps; None means no limit."""
        self.now = start
        self.names = NameGenerator(seed)
        self.secret = str(seed)
        """The signing key. Deriving it from the seed is safe only for in-process use."""
        self.journal = DecisionJournal()
        self.components: dict[str, Any] = {}
        self.decisions: Mapping[str, Callable[..., Any]] = {}
        """The functions that a user has put in place of the components' own decisions, by name."""
        self.running = ""
        """The name of the running component, used to attribute writes. Empty between calls."""
        self.reason: Reason | None = None
        """The reason for the write that is being sent; see `because`."""
        self.revision = 0
        """The latest revision of the store, which dates the entries of the journal."""
        self.services = Services()
        self.steps = 0
        self.max_steps = max_steps
        # Entries store names instead of bound methods. Otherwise, a fork's copy of the queue would call the original
        # cluster's components.
        self._queue: list[QueueEntry] = []
        self._sequence = 0
        # Removing an entry from a heap takes linear time, so canceled entries stay queued and are skipped later.
        self._cancelled: set[int] = set()
        self._allowed: frozenset[str] | None = None
        self._held: list[QueueEntry] = []

    def call_at(self, time: int, component: str, method: str, *arguments: Any) -> int:
        """Queue `components[component].method(*arguments)` for *time* (ns) and return a handle for `cancel`.

        A time in the past means now. Entries of the same time run in the order in which they were queued.
        """
        self._sequence += 1
        heappush(self._queue, (max(time, self.now), self._sequence, component, method, arguments))
        return self._sequence

    def call_after(self, delay: int, component: str, method: str, *arguments: Any) -> int:
        """Queue a call *delay* nanoseconds from now and return a handle for `cancel`."""
        return self.call_at(self.now + delay, component, method, *arguments)

    def call_soon(self, component: str, method: str, *arguments: Any) -> int:
        """Queue a call after all calls that are already due and return a handle for `cancel`."""
        return self.call_at(self.now, component, method, *arguments)

    def call_late(self, component: str, method: str, *arguments: Any) -> int:
        """Queue a call to run once no other work is due at the current time, and return a handle for `cancel`.

        Use this to process many changes in one batch. Late calls run in order, and any work that one triggers runs
        before the next.
        """
        self._sequence += 1
        handle = self._sequence + _LATE
        heappush(self._queue, (self.now, handle, component, method, arguments))
        return handle

    def cancel(self, handle: int) -> None:
        """Cancel a queued call that has not run yet."""
        self._cancelled.add(handle)

    def hold(self, allowed: frozenset[str]) -> None:
        """Suspend all components except *allowed* until `release` is called."""
        self._allowed = allowed

    def release(self) -> None:
        """Resume all components and requeue their deferred calls in the original order."""
        self._allowed = None
        self._requeue_held()

    def set_stopped(self, components: frozenset[str]) -> None:
        """Defer all calls of *components*, and resume the components that were stopped before."""
        if components != self.journal.stopped:
            self.journal.stopped = components
            self._requeue_held()

    def _requeue_held(self) -> None:
        waiting, self._held = sorted(self._held), []
        for time, handle, component, method, arguments in waiting:
            heappush(self._queue, (max(time, self.now), handle, component, method, arguments))

    @property
    def is_holding(self) -> bool:
        """Whether `hold` is in effect."""
        return self._allowed is not None

    @contextmanager
    def because(self, reason: Reason | None) -> Iterator[None]:
        """Pass *reason* with the writes in the block. The history keeps it with their revisions."""
        before, self.reason = self.reason, reason
        try:
            yield
        finally:
            self.reason = before

    @property
    def moment(self) -> Moment:
        """The present place in the history."""
        return Moment(self.now, self.revision, self.journal.end)

    def note(self, component: str, reason: Reason) -> None:
        """Record the reason for something that changes no object and does not last."""
        self.journal.record(Decision(self.now, self.revision, component, reason, Occasion.NOTE))

    def set_open(self, component: str, subject: Subject, reasons: Sequence[Reason]) -> None:
        """State why *subject* is as it is, in place of what *component* stated before."""
        self.journal.set_open(subject, component, reasons, self.now, self.revision)

    def record_read(self, reader: str, subject: Subject, field: str) -> None:
        """Record in the journal that *reader* read a field at the current time."""
        self.journal.record_read(subject, field, reader, self.now)

    @property
    def next_due(self) -> int | None:
        """The time of the next queued call, or None when nothing is queued."""
        # Drop canceled entries as they reach the top, along with their handles so that the set stays small.
        while self._queue and self._queue[0][1] in self._cancelled:
            self._cancelled.discard(heappop(self._queue)[1])
        if self._allowed is not None or self.journal.stopped:
            self._defer_suspended()
        return self._queue[0][0] if self._queue else None

    def _is_suspended(self, component: str) -> bool:
        return component in self.journal.stopped or (self._allowed is not None and component not in self._allowed)

    def _defer_suspended(self) -> None:
        """Defer the calls of suspended components at the front of the queue."""
        while self._queue and (self._is_suspended(self._queue[0][2]) or self._queue[0][1] in self._cancelled):
            entry = heappop(self._queue)
            if entry[1] in self._cancelled:
                self._cancelled.discard(entry[1])
            else:
                self._held.append(entry)

    def step(self) -> Call | None:
        """Run one due call and return it, or None if nothing is due."""
        due = self.next_due
        # Only future timers remain, and only `run_until` advances the clock.
        if due is None or due > self.now:
            return None
        _, _, component, method, arguments = heappop(self._queue)
        self.steps += 1
        if self.max_steps is not None and self.steps > self.max_steps:
            raise StepLimitError(self.max_steps, component, method)
        # Steps can nest, because a learner's handler may settle the cluster.
        outer_component = self.running
        outer_reason = self.reason
        self.running = component
        self.reason = None
        try:
            # Looking up the component by name lets forks reuse the same queue entries.
            getattr(self.components[component], method)(*arguments)
        finally:
            self.running = outer_component
            self.reason = outer_reason
        return Call(component, method, arguments)

    def settle(self) -> None:
        """Run calls until none is due, without advancing the clock."""
        with gc_paused():
            while self.step() is not None:
                pass

    def run(self, duration: int) -> None:
        """Advance the clock by *duration* nanoseconds, running all calls that become due."""
        self.run_until(self.now + duration)

    def run_until(self, time: int) -> None:
        """Advance the clock to *time* (ns since the Unix epoch), running all calls that become due."""
        while True:
            # Settle first, because a call may set a timer earlier than the next known one.
            self.settle()
            due = self.next_due
            # The end time is inclusive, so run(60 s) is equivalent to run(20 s) followed by run(40 s).
            if due is None or due > time:
                break
            self.now = due
        # No calls remain before *time*, so jump to it, but never backward.
        self.now = max(self.now, time)

    def fork(self) -> Engine:
        """Return an independent copy of the engine without its components."""
        clone = Engine(start=self.now, max_steps=self.max_steps)
        clone.names = self.names.fork()
        clone.secret = self.secret
        clone.decisions = self.decisions
        clone.journal = self.journal.fork()
        clone.revision = self.revision
        clone.steps = self.steps
        # A shallow copy is enough: entries and their arguments are never mutated.
        clone._queue = self._queue.copy()
        clone._sequence = self._sequence
        clone._cancelled = self._cancelled.copy()
        clone._allowed = self._allowed
        clone._held = self._held.copy()
        # Components fork themselves (kube/client/component.py), because their clients and informers belong to one
        # cluster.
        return clone
