"""Expiry of Events one hour after their last write (kube-apiserver --event-ttl).

Source: pkg/registry/core/event/storage/storage.go (TTLFunc), staging/src/k8s.io/apiserver/pkg/storage/etcd3
"""

from itertools import takewhile
from typing import Self

from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.engine import Engine

NAME = "kube-apiserver"
"""The component name recorded for removals."""
TIME_TO_LIVE = 3600 * 1_000_000_000
EVENTS = "events"


class EventTTL:
    """Removes expired Events, using a single timer.

    As with an expired etcd lease, removals create revisions and are delivered to watches.
    """

    name = NAME

    def __init__(self, engine: Engine, storage: Storage) -> None:
        self._engine = engine
        self._storage = storage
        # Each write moves an Event to the end and all share one TTL, so the first entry always expires next.
        self._expires: dict[tuple[str, str], int] = {}
        self._timer_is_set = False
        storage.listeners.append(self)

    def changed(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        """Reset an Event's TTL when it is written."""
        if group_resource != EVENTS:
            return
        metadata = (new or old or {})["metadata"]
        key = (metadata["namespace"], metadata["name"])
        self._expires.pop(key, None)
        if new is not None:
            self._expires[key] = self._engine.now + TIME_TO_LIVE
            self._set_timer()

    def _set_timer(self) -> None:
        # Use one timer, because a busy cluster has thousands of Events and most are updated before they expire.
        if self._expires and not self._timer_is_set:
            self._timer_is_set = True
            self._engine.call_at(next(iter(self._expires.values())), self.name, "expire")

    def expire(self) -> None:
        """Remove the expired Events and reschedule the timer."""
        self._timer_is_set = False
        now = self._engine.now
        # Build a list first, because removal modifies the dict through `changed`.
        for key in [key for key, _ in takewhile(lambda entry: entry[1] <= now, self._expires.items())]:
            self._storage.remove(EVENTS, *key)
        # Reschedule even if nothing expired, since the first Event's TTL may have been reset.
        self._set_timer()

    def fork(self, engine: Engine, storage: Storage) -> Self:
        """Return an independent copy for a forked cluster."""
        clone = type(self)(engine, storage)
        clone._expires = self._expires.copy()
        # The forked engine already has the timer in its queue.
        clone._timer_is_set = self._timer_is_set
        return clone
