"""The scheduling queue: active, backoff and unschedulable pods.

The queue has no clock. Callers pass the current time in nanoseconds.

Source: kubernetes: pkg/scheduler/backend/queue
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from enum import Enum
from functools import lru_cache
from heapq import heapify, heappop, heappush

from k8scourse.kube.scheduler.framework import Event, EventRegistration, HintContext, Plugin
from k8scourse.kube.scheduler.plugins.priority_sort import PrioritySort
from k8scourse.kube.scheduler.pod_info import Key, PodInfo
from k8scourse.kube.scheduler.profile import DEFAULT_PROFILE, Profile
from k8scourse.kube.scheduler.snapshot import Snapshot

SECOND = 1_000_000_000
# podInitialBackoffSeconds and podMaxBackoffSeconds of a KubeSchedulerConfiguration.
INITIAL_BACKOFF = 1 * SECOND
MAX_BACKOFF = 10 * SECOND
BACKOFF_WINDOW = 1 * SECOND
"""Backoffs end on whole seconds, so that pods of one window keep the order of their priorities."""
MAX_UNSCHEDULABLE = 300 * SECOND
"""Pods that no event has woken are tried again after five minutes (DefaultPodMaxInUnschedulablePodsDuration)."""
FLUSH_INTERVAL = 30 * SECOND
"""How often the queue checks for such pods."""
NO_NODES = "no nodes"
"""Placeholder plugin name for pods rejected because the cluster has no nodes."""


_SORT = PrioritySort()


class QueueLocation(Enum):
    """The sub-queue that holds a pod."""

    ACTIVE = "active"
    BACKOFF = "backoff"
    UNSCHEDULABLE = "unschedulable"


@dataclass(slots=True)
class QueuedPod:
    """A queued pod and its attempt history."""

    info: PodInfo
    timestamp: int
    """When it entered the queue or its last attempt ended."""
    place: QueueLocation = QueueLocation.ACTIVE
    sequence: int = 0
    """Identifies the pod's current heap entry and breaks ties."""
    attempts: int = 0
    unschedulable_count: int = 0
    error_count: int = 0
    """Number of consecutive attempts that ended in an error."""
    rejectors: frozenset[str] = frozenset()
    """The plugins that rejected the pod."""
    gate: str = ""
    """The plugin that keeps it out of the active queue."""
    seen: int = 0
    """The cluster change count at the last attempt."""

    @property
    def count(self) -> int:
        """How many attempts count towards the backoff."""
        # Errors are counted separately, and a plugin rejection resets their count.
        return self.error_count or self.unschedulable_count

    @property
    def backoff_until(self) -> int:
        """When the backoff ends (a whole second); 0 before the first attempt."""
        # Aligned, so that pods whose backoffs end in the same second leave the queue by priority.
        return align(self.timestamp + backoff(self.count)) if self.count else 0

    def is_backing_off(self, now: int) -> bool:
        """Return whether the pod is still backing off, including the window in which the backoff ends."""
        return self.count > 0 and self.backoff_until >= align(now)


def align(time: int) -> int:
    """Round *time* down to the start of its backoff window."""
    return time - time % BACKOFF_WINDOW


def backoff(count: int) -> int:
    """How long a pod waits after *count* failed attempts (ns): 1, 2, 4, 8, 10, 10, ... seconds."""
    # A shift by more than four would exceed the maximum anyway.
    return min(INITIAL_BACKOFF << (count - 1), MAX_BACKOFF) if count <= 5 else MAX_BACKOFF


Order = tuple[int, int, int, Key]
"""Sort key (two numbers), the entry's sequence, the pod."""
_BackoffOrder = tuple[int, int, int, int, Key]
"""The backoff expiry, followed by the fields of Order."""


@lru_cache(maxsize=8)  # every fork creates a queue
def _interests(plugins: tuple[Plugin, ...]) -> Mapping[Event, list[tuple[str, EventRegistration]]]:
    """Index the plugins' interests by event."""
    found: dict[Event, list[tuple[str, EventRegistration]]] = {}
    for plugin in plugins:
        for item in plugin.interests:
            for action in item.actions:
                found.setdefault(Event(item.resource, action), []).append((plugin.name, item))
    return found


class SchedulingQueue:
    """Orders active pods by priority and age, and holds the rest until a timeout or event."""

    def __init__(self, profile: Profile = DEFAULT_PROFILE) -> None:
        self._profile = profile
        self._interests = _interests(profile.plugins)
        self._pods: dict[Key, QueuedPod] = {}
        self._active: list[Order] = []
        self._backoff: list[_BackoffOrder] = []
        self._rejected: dict[str, dict[Key, None]] = {}
        """Unschedulable pods by rejecting plugin."""
        self._sequence = 0

    # Queries

    def __len__(self) -> int:
        return len(self._pods)

    def get(self, key: Key) -> QueuedPod | None:
        """The pod's entry, or None."""
        return self._pods.get(key)

    def is_relevant(self, event: Event) -> bool:
        """Whether any plugin could be interested in *event*."""
        return event in self._interests

    # Transitions

    def add(self, info: PodInfo, now: int) -> None:
        """Add a pod that is to be scheduled."""
        self._activate(QueuedPod(info, now))

    def _next_sequence(self) -> int:
        self._sequence += 1
        return self._sequence

    def _gate(self, pod: QueuedPod) -> bool:
        """Run the PreEnqueue plugins. If one rejects the pod, mark it unschedulable and return True."""
        pod.gate = ""
        # Only SchedulingGates implements this.
        for plugin in self._profile.plugins:
            if plugin.pre_enqueue(pod.info) is not None:
                pod.gate = plugin.name
                pod.rejectors = pod.rejectors | {plugin.name}
                self._park(pod)
                return True
        return False

    def _detach(self, pod: QueuedPod) -> None:
        if pod.place is QueueLocation.UNSCHEDULABLE:
            for name in pod.rejectors:
                waiting = self._rejected.get(name)
                # The pod may not be indexed under a plugin that rejected an earlier attempt.
                if waiting is not None:
                    waiting.pop(pod.info.key, None)
        # Lazy deletion: heap entries with a stale sequence number are skipped later.
        pod.sequence = 0

    def _activate(self, pod: QueuedPod) -> None:
        self._detach(pod)
        if self._gate(pod):
            return
        pod.place, pod.sequence = QueueLocation.ACTIVE, self._next_sequence()
        # Reinserts the pod if it was popped.
        self._pods[pod.info.key] = pod
        heappush(self._active, (*_SORT.sort_key(pod.info, pod.timestamp), pod.sequence, pod.info.key))

    def _back_off(self, pod: QueuedPod, until: int | None = None) -> None:
        self._detach(pod)
        if self._gate(pod):
            return
        pod.place, pod.sequence = QueueLocation.BACKOFF, self._next_sequence()
        self._pods[pod.info.key] = pod
        time = pod.backoff_until if until is None else until
        heappush(self._backoff, (time, *_SORT.sort_key(pod.info, pod.timestamp), pod.sequence, pod.info.key))

    def _park(self, pod: QueuedPod) -> None:
        pod.place, pod.sequence = QueueLocation.UNSCHEDULABLE, self._next_sequence()
        self._pods[pod.info.key] = pod
        for name in pod.rejectors:
            self._rejected.setdefault(name, {})[pod.info.key] = None

    def _requeue(self, pod: QueuedPod, now: int) -> None:
        # Upstream treats this as an error, so the pod backs off and retries without an event.
        if NO_NODES in pod.rejectors:
            self._detach(pod)
            pod.rejectors = frozenset()
            self._back_off(pod, _next_retry_time(pod, now))
        elif pod.is_backing_off(now):
            self._back_off(pod)
        else:
            self._activate(pod)

    def delete(self, key: Key) -> QueuedPod | None:
        """Remove a pod that was deleted or bound."""
        pod = self._pods.pop(key, None)
        if pod is not None:
            self._detach(pod)
        return pod

    def reject(self, pod: QueuedPod, plugins: Iterable[str], now: int, seen: int = 0) -> None:
        """Requeue a popped pod that *plugins* rejected. No plugins means an error, and the pod backs off."""
        # The rejecting plugins determine which events can wake the pod.
        pod.rejectors = frozenset(plugins)
        pod.timestamp, pod.seen = now, seen
        if NO_NODES in pod.rejectors or not pod.rejectors:
            pod.error_count += 1
        else:
            pod.unschedulable_count += 1
            pod.error_count = 0
        if pod.rejectors:
            self._park(pod)
        else:
            self._back_off(pod)

    def update(self, old: PodInfo, new: PodInfo, events: Iterable[Event], snapshot: Snapshot, now: int) -> None:
        """Update a queued pod. *events* describes what changed."""
        pod = self._pods.get(new.key)
        if pod is None:
            self.add(new, now)
            return
        pod.info = new
        # Active and backoff pods will be retried anyway.
        if pod.place is not QueueLocation.UNSCHEDULABLE:
            if old.priority != new.priority:
                (self._activate if pod.place is QueueLocation.ACTIVE else self._back_off)(pod)
            return
        # A change to the pod, such as a new toleration, may make it schedulable.
        if any(self._should_retry(pod, event, old, new, snapshot) for event in events):
            self._requeue(pod, now)

    def wake(
        self,
        event: Event,
        old: object,
        new: object,
        snapshot: Snapshot,
        now: int,
        *,
        max_priority: int | None = None,
    ) -> list[Key]:
        """Requeue the unschedulable pods that *event* may help and return their keys.

        *old* and *new* are the object before and after (a Node or a PodInfo).
        """
        keys: dict[Key, None] = {}
        for name, _ in self._interests.get(event, ()):
            keys.update(self._rejected.get(name, {}))
        # A pod that found no node waits for any node.
        if event == ("Node", "Add"):
            keys.update(self._rejected.get(NO_NODES, {}))
        if not keys:
            return []
        woken: list[Key] = []
        # Use arrival order to keep the heaps and the journal deterministic.
        for pod in sorted((self._pods[key] for key in keys), key=lambda pod: pod.sequence):
            # Clearing a nomination helps only pods of equal or lower priority.
            if max_priority is not None and pod.info.priority > max_priority:
                continue
            if self._should_retry(pod, event, old, new, snapshot):
                self._requeue(pod, now)
                woken.append(pod.info.key)
        return woken

    def _should_retry(self, pod: QueuedPod, event: Event, old: object, new: object, snapshot: Snapshot) -> bool:
        if NO_NODES in pod.rejectors:
            return event == ("Node", "Add")
        # A gated pod reacts only to events that its gating plugin registered.
        if pod.gate and all(name != pod.gate for name, _ in self._interests.get(event, ())):
            return False
        context = HintContext(pod.info, old, new, snapshot)
        return any(
            name in pod.rejectors and (item.hint is None or item.hint(context))
            for name, item in self._interests.get(event, ())
        )

    # Timing

    def _drop_stale(self) -> None:
        while self._active and not self._is_valid(self._active[0][3], self._active[0][2], QueueLocation.ACTIVE):
            heappop(self._active)
        while self._backoff and not self._is_valid(self._backoff[0][4], self._backoff[0][3], QueueLocation.BACKOFF):
            heappop(self._backoff)

    def _is_valid(self, key: Key, sequence: int, place: QueueLocation) -> bool:
        pod = self._pods.get(key)
        return pod is not None and pod.place is place and pod.sequence == sequence

    def _valid_backoffs(self) -> Iterator[_BackoffOrder]:
        return (item for item in self._backoff if self._is_valid(item[4], item[3], QueueLocation.BACKOFF))

    def pop(self, now: int) -> QueuedPod | None:
        """Pop the first active pod or, if there is none, the first pod in backoff.

        Pods that failed with an error always wait out their backoff (SchedulerPopFromBackoffQ).
        """
        self._drop_stale()
        # Strict comparison: a backoff includes the window in which it ends.
        while self._backoff and self._backoff[0][0] < align(now):
            key = heappop(self._backoff)[4]
            self._activate(self._pods[key])
            self._drop_stale()
        if self._active:
            key = heappop(self._active)[3]
        else:
            # Retry a pod early rather than sit idle (SchedulerPopFromBackoffQ, on since 1.33). Pods that failed with an
            # error are excluded.
            early = [item for item in self._valid_backoffs() if self._pods[item[4]].rejectors]
            if not early:
                return None
            key = min(early)[4]
        pod = self._pods.pop(key)
        pod.sequence = 0
        # Counted at the start of an attempt, as in Pop.
        pod.attempts += 1
        return pod

    def next_due(self, now: int) -> int | None:
        """Return when `pop` will next yield a pod, or None if that requires an event."""
        self._drop_stale()
        if self._active:
            return now
        if not self._backoff:
            return None
        items = list(self._valid_backoffs())
        if any(self._pods[item[4]].rejectors for item in items):
            return now
        # The end of the window.
        return max(now, min(item[0] for item in items) + BACKOFF_WINDOW)

    def next_flush(self, seen: int) -> int | None:
        """Return the next flush time for pods last tried before cluster change *seen*, or None."""
        times = [pod.timestamp for pod in self._flush_candidates(seen)]
        if not times:
            return None
        due = min(times) + MAX_UNSCHEDULABLE
        # Round up to the next 30 s flush.
        return due - due % FLUSH_INTERVAL + FLUSH_INTERVAL

    def _flush_candidates(self, seen: int) -> list[QueuedPod]:
        return [
            pod
            for pod in self._pods.values()
            # Retrying is pointless if nothing changed. A real scheduler retries anyway (see not_simulated.py).
            if pod.place is QueueLocation.UNSCHEDULABLE
            and not pod.gate
            and NO_NODES not in pod.rejectors
            and pod.seen != seen
        ]

    def flush(self, now: int, seen: int) -> None:
        """Retry the pods that have waited more than five minutes without an event that helped."""
        for pod in sorted(self._flush_candidates(seen), key=lambda pod: pod.sequence):
            if now - pod.timestamp > MAX_UNSCHEDULABLE:
                self._requeue(pod, now)

    def copy(self) -> SchedulingQueue:
        """Return an independent copy."""
        clone = SchedulingQueue(self._profile)
        # Entries are mutable.
        clone._pods = {key: replace(pod) for key, pod in self._pods.items()}
        clone._active, clone._backoff = self._active.copy(), self._backoff.copy()
        # Defensive: the copies should already be heaps.
        heapify(clone._active)
        heapify(clone._backoff)
        clone._rejected = {name: keys.copy() for name, keys in self._rejected.items()}
        clone._sequence = self._sequence
        return clone


def _next_retry_time(pod: QueuedPod, now: int) -> int:
    """Return when the current backoff would end if the pod had been retried after every backoff."""
    # The simulator skips no-op retries but must still account for their backoffs.
    time, count = pod.timestamp, pod.count
    while True:
        until = align(time + backoff(count))
        if until >= align(now):
            return until
        # The backoff has reached its cap, so compute the rest directly.
        if count > 5:
            step = MAX_BACKOFF + BACKOFF_WINDOW
            return until + -(-(align(now) - until) // step) * step
        time, count = until + BACKOFF_WINDOW, count + 1
