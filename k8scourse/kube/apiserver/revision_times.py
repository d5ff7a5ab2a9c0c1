"""The time and the author of each revision."""

from __future__ import annotations

from k8scourse.kube.etcd.store import Store, StoreChange
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.engine import Engine
from k8scourse.simulation.shared_log import SharedLog

MAX_REVISIONS = 200_000
"""Matches the store's history limit."""


class RevisionTimes:
    """A storage listener that records the virtual time and the writing component of each revision."""

    __slots__ = ("_engine", "_store", "_times")

    def __init__(self, engine: Engine, store: Store, times: SharedLog[tuple[int, str]] | None = None) -> None:
        self._engine = engine
        self._store = store
        # The first write has revision 2.
        self._times: SharedLog[tuple[int, str]] = SharedLog(first=2, limit=MAX_REVISIONS) if times is None else times

    def changed(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        """Record a write of the API server."""
        self._record()

    def etcd_changed(self, change: StoreChange) -> None:
        """Record a write of another etcd client."""
        self._record()

    def _record(self) -> None:
        """Record the current time for all new revisions."""
        newest = self._store.revision
        if newest < self._times.end - 1:  # An etcd restore took the revision back, so its numbers are used again.
            earlier = self._times
            self._times = SharedLog(first=min(earlier.first, newest), limit=MAX_REVISIONS)
            for revision in range(earlier.first, newest + 1):
                self._times.append(earlier[revision])
        while self._times.end <= newest:
            if newest - self._times.end > MAX_REVISIONS:  # an etcd restore bumped the revision
                self._times = SharedLog(first=newest, limit=MAX_REVISIONS)
            self._times.append((self._engine.now, self._engine.running))

    def __getitem__(self, revision: int) -> int:
        """Return the time of *revision* in ns since the Unix epoch, clamped to the retained range."""
        return self._entry(revision)[0]

    def author(self, revision: int) -> str:
        """Return the component that wrote *revision*, or "" for a client."""
        return self._entry(revision)[1]

    def _entry(self, revision: int) -> tuple[int, str]:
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
