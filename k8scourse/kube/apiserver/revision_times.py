"""The time, the author and the reason of each revision."""

from k8scourse.kube.etcd.store import Store, StoreChange
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.well_known import (
    CRD_CLEANUP_FINALIZER,
    JOB_TRACKING_FINALIZER,
    PV_PROTECTION_FINALIZER,
    PVC_PROTECTION_FINALIZER,
    VAC_PROTECTION_FINALIZER,
)
from k8scourse.simulation.engine import Engine
from k8scourse.simulation.journal import Decision, Occasion, Reason
from k8scourse.simulation.shared_log import SharedLog

MAX_REVISIONS = 200_000
"""Matches the store's history limit."""
_API_SERVER = "kube-apiserver"
_EXPLAINED = (
    PVC_PROTECTION_FINALIZER,
    PV_PROTECTION_FINALIZER,
    VAC_PROTECTION_FINALIZER,
    JOB_TRACKING_FINALIZER,
    CRD_CLEANUP_FINALIZER,
    "foregroundDeletion",
    "orphan",
)
"""The finalizers of built-in controllers. Whatever one of them waits for has its own reason."""
_Entry = tuple[int, str, Reason | None]


class RevisionTimes:
    """A storage listener that records the virtual time, the writing component and its reason for each revision."""

    __slots__ = ("_engine", "_store", "_times")

    def __init__(self, engine: Engine, store: Store, times: SharedLog[_Entry] | None = None) -> None:
        self._engine = engine
        self._store = store
        # The first write has revision 2.
        self._times: SharedLog[_Entry] = SharedLog(first=2, limit=MAX_REVISIONS) if times is None else times

    def changed(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        """Record a write of the API server."""
        engine = self._engine
        self._record()
        obj = new or old
        if obj is None or group_resource == "events":
            return
        if engine.reason is not None:
            decision = Decision(engine.now, engine.revision - 1, engine.running, engine.reason, Occasion.WRITE)
            engine.journal.record(decision)
        if old is None or new is None:
            # Open reasons belong to one object, and not to the next one with its name.
            engine.journal.close_all(subject_of(obj), engine.now, engine.revision)
        elif "deletionTimestamp" in new["metadata"]:
            listed = new["metadata"].get("finalizers") or []
            reasons = []
            if finalizers := [name for name in listed if not self._is_attended(name, new)]:
                position = listed.index(finalizers[0])
                reasons.append(reason_for(new, Code.FINALIZERS_REMAIN, finalizers=finalizers, position=position))
            engine.set_open(_API_SERVER, subject_of(new), reasons)

    def _is_attended(self, finalizer: str, obj: Object) -> bool:
        """Return whether a controller in this cluster is going to remove *finalizer* when its wait is over."""
        components = self._engine.components.values()
        return finalizer in _EXPLAINED or any(
            component.attends(finalizer, obj) for component in components if hasattr(component, "attends")
        )

    def etcd_changed(self, change: StoreChange) -> None:
        """Record a write of another etcd client."""
        self._record()

    def _record(self) -> None:
        """Record the current time for all new revisions."""
        newest = self._engine.revision = self._store.revision
        if newest < self._times.end - 1:  # An etcd restore took the revision back, so its numbers are used again.
            earlier = self._times
            self._times = SharedLog(first=min(earlier.first, newest), limit=MAX_REVISIONS)
            for revision in range(earlier.first, newest + 1):
                self._times.append(earlier[revision])
        while self._times.end <= newest:
            if newest - self._times.end > MAX_REVISIONS:  # an etcd restore bumped the revision
                self._times = SharedLog(first=newest, limit=MAX_REVISIONS)
            self._times.append((self._engine.now, self._engine.running, self._engine.reason))

    def __getitem__(self, revision: int) -> int:
        """Return the time of *revision* in ns since the Unix epoch, clamped to the retained range."""
        return self._entry(revision)[0]

    def author(self, revision: int) -> str:
        """Return the component that wrote *revision*, or "" for a client."""
        return self._entry(revision)[1]

    def reason(self, revision: int) -> Reason | None:
        """Return the reason that was passed with the write of *revision*, if any."""
        return self._entry(revision)[2]

    def _entry(self, revision: int) -> _Entry:
        return self._times[min(max(revision, self._times.first), self._times.end - 1)]

    def revision_at(self, time: int) -> int:
        """Return the latest revision at *time*, or 0 if all retained revisions are later."""
        low, high = self._times.first, self._times.end
        while low < high:
            middle = (low + high) // 2
            if self._times[middle][0] <= time:
                low = middle + 1
            else:
                high = middle
        return low - 1 if low > self._times.first else 0

    def fork(self, engine: Engine, store: Store) -> RevisionTimes:
        """Return an independent copy for a forked cluster."""
        return RevisionTimes(engine, store, self._times.fork())
