"""A deduplicating work queue and the base class for controllers.

Informer handlers call `enqueue`, the engine calls `process`, and subclasses implement `sync`. `enqueue` runs a key as
soon as possible. `enqueue_late` runs it after all other work at the current time, which batches updates from
dependents, and `enqueue_after` sets a timer. Queue entries are plain data, so that a fork can copy them.

Source: staging/src/k8s.io/client-go/util/workqueue
"""

from typing import Any, ClassVar

from k8scourse.kube.apiserver.refusals import error_text
from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.status import ApiError
from k8scourse.simulation.journal import Reason, Subject

BASE_DELAY = 5_000_000
"""The initial retry delay (5 ms), which doubles after each failure."""
SECOND = 1_000_000_000
MAX_DELAY = 1000 * SECOND
"""The maximum retry delay, about 17 minutes."""


class Controller(Component):
    """A component that reconciles objects of one kind.

    Repeated calls to `enqueue(key)` result in one `sync(key)`. A sync that raises ApiError is retried after 5 ms, 10
    ms, 20 ms, ... (workqueue.DefaultTypedControllerRateLimiter). Delays under one second are skipped, so quick retries
    finish while the cluster settles.

    Each sync states afresh why its object is as it is: the reasons that it passes to `wait` stay open until the next.
    """

    resource: ClassVar[str] = ""
    """The reconciled resource."""
    kind: ClassVar[str] = ""
    """The kind of the objects that the keys name."""

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._queued: set[Key] = set()
        self._queued_late: set[Key] = set()
        self._failures: dict[Key, int] = {}
        self._timers: dict[Key, tuple[int, int]] = {}
        """The deadline and engine handle of each key's timer."""
        self._waits: list[Reason] = []

    def enqueue(self, key: Key) -> None:
        """Queue `sync(key)` at the current time."""
        if key not in self._queued:
            self._queued.add(key)
            self.engine.call_soon(self.name, "process", key)

    def enqueue_late(self, key: Key) -> None:
        """Queue `sync(key)` after all other due work, to batch many changes into one sync.

        Use this for changes to dependents, such as pods becoming ready. A subsequent `enqueue` supersedes it.
        """
        # A key that is queued already will be synced anyway, and sees all that has changed by then.
        if key not in self._queued and key not in self._queued_late:
            self._queued_late.add(key)
            self.engine.call_late(self.name, "process_late", key)

    def enqueue_after(self, key: Key, delay: int) -> None:
        """Queue `sync(key)` after *delay* nanoseconds, unless the key has an earlier timer (AddAfter)."""
        ends = self.engine.now + delay
        timer = self._timers.get(key)
        if timer is not None:
            # As in AddAfter, the earlier timer wins. Its sync requeues the key if necessary.
            if timer[0] <= ends:
                return
            self.engine.cancel(timer[1])
        self._timers[key] = (ends, self.engine.call_at(ends, self.name, "fire_timer", key))

    def fire_timer(self, key: Key) -> None:
        """Queue the key when its timer expires."""
        self._timers.pop(key, None)
        self.enqueue(key)

    def enqueue_object(self, old: Object | None, new: Object | None) -> None:
        """Queue a changed object, using `enqueue_late` if its generation is unchanged."""
        obj = new if new is not None else old
        if obj is None:
            return
        metadata = obj["metadata"]
        key = (metadata.get("namespace", ""), metadata["name"])
        generation = metadata.get("generation")
        # Only spec changes increment the generation. Status and metadata changes can be batched.
        if old is not None and new is not None and generation and generation == old["metadata"].get("generation"):
            self.enqueue_late(key)
        else:
            self.enqueue(key)

    def process(self, key: Key) -> None:
        """Sync one queued key, retrying with backoff on ApiError."""
        # Dequeue first, so that a change made by the sync can queue the key again.
        self._queued.discard(key)
        self._queued_late.discard(key)
        self._waits = []
        try:
            self.sync(key)
        except ApiError as error:
            # Counted per key: one object that cannot be synced does not slow down the others.
            failures = self._failures.get(key, 0)
            self._failures[key] = failures + 1
            self.sync_failed(key, error)
            delay = min(BASE_DELAY * 2**failures, MAX_DELAY)
            # Retry sub-second delays immediately. Otherwise, every conflict would need a call to `run`.
            if delay < SECOND:
                self.enqueue(key)
            else:
                self.enqueue_after(key, delay)
        else:
            # Success resets the backoff (Forget).
            self._failures.pop(key, None)
        self.set_open(self.subject_for(key), *self._waits)

    def wait(self, reason: Reason | None) -> None:
        """Give a reason why the object of the running sync stays as it is."""
        if reason is not None and reason not in self._waits:
            self._waits.append(reason)

    def keep_waiting(self, key: Key) -> None:
        """Leave the reasons of the previous sync open."""
        self._waits += self.engine.journal.open_reasons(self.subject_for(key), self.engine.now, component=self.name)

    def subject_for(self, key: Key) -> Subject:
        """Return the object that a key names."""
        return self.kind or self.resource, *key

    def process_late(self, key: Key) -> None:
        """Sync a key queued with `enqueue_late`, unless it was already synced."""
        if key in self._queued_late:
            self.process(key)

    def sync(self, key: Key) -> None:
        """Reconcile the object to its desired state. Raises ApiError if a request fails."""
        raise NotImplementedError

    def sync_failed(self, key: Key, error: ApiError) -> None:
        """Give the API server's error as the reason why the object stays as it is, unless the sync has done so."""
        text = error_text(error.status)
        if not any(reason.facts.get("error") == text for reason in self._waits):
            self.wait(Reason(Code.SYNC_FAILED, self.subject_for(key), {"error": text}))

    def copy_state(self, source: Any) -> None:
        """Copy the work queue from *source*."""
        # The corresponding engine entries were copied when the engine was forked.
        self._queued = source._queued.copy()
        self._queued_late = source._queued_late.copy()
        self._failures = source._failures.copy()
        self._timers = source._timers.copy()
