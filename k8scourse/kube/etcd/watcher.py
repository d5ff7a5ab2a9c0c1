"""Watches of etcd's own clients (etcd-io/etcd: server/storage/mvcc/watchable_store.go, client/v3/watch.go).

A watch sees every change of its keys once, in order, and a revision as a whole; or it is canceled.
"""

from typing import NamedTuple

from k8scourse.kube.etcd.requests import KeyRange, KeyValuePair
from k8scourse.kube.etcd.store import Store, StoreChange
from k8scourse.kube.etcd.transactions import Encode, to_pair

PUT, DELETE = "PUT", "DELETE"


class Event(NamedTuple):
    """A watch event. Deletions carry only the key and revision. *previous* is set if it was requested."""

    type: str
    kv: KeyValuePair
    previous: KeyValuePair | None = None


class Watcher:
    """A stream of watch events that, like etcd's client, resumes at the next unseen revision.

    Attributes:
        canceled_at: The compaction revision that canceled the watch, or 0.
        progress: The revision of the last progress notification.
    """

    __slots__ = ("_encode", "_known_from", "canceled_at", "events", "filters", "keys", "next", "prev_kv", "progress")

    def __init__(
        self,
        keys: KeyRange,
        store: Store,
        encode: Encode,
        *,
        start: int = 0,
        prev_kv: bool = False,
        filters: frozenset[str] = frozenset(),
    ) -> None:
        """Watch *keys* from the revision *start* on (0: from now). *filters*: the types of events left out."""
        self.keys = keys
        self.prev_kv = prev_kv
        self.filters = filters
        self.events: list[Event] = []
        self.canceled_at = 0
        self.progress = 0
        self.next = start or store.revision + 1
        self._encode = encode
        self._known_from = 0
        self.connect(store)

    def connect(self, store: Store) -> None:
        """Start or resume the watch, canceling it if the next revision is compacted."""
        self._known_from = store.compacted
        if self.next < store.compacted and not self.canceled_at:
            self.canceled_at = store.compacted

    def read(self, store: Store, revision: int | None = None) -> list[Event]:
        """Return all events so far, up to the serving member's *revision*."""
        newest = store.revision if revision is None else revision
        if not self.canceled_at and self.next <= newest:
            for change in store.changes(self.next - 1):
                if change.revision > newest:
                    break
                for one in (change, *change.others):
                    if self.keys.contains(one.key):
                        self._add(one)
            self.next = newest + 1
        return self.events

    def _add(self, change: StoreChange) -> None:
        kind = DELETE if change.record is None else PUT
        if kind in self.filters:
            return
        if change.record is None:
            kv = KeyValuePair(change.key, mod_revision=change.revision)
        else:
            kv = to_pair(change.key, change.record, self._encode)
        # What a key held before is read at the revision before, which may be compacted.
        known = self.prev_kv and change.previous is not None and change.revision > self._known_from
        previous = to_pair(change.key, change.previous, self._encode) if known and change.previous is not None else None
        self.events.append(Event(kind, kv, previous))

    def fork(self) -> Watcher:
        clone = Watcher.__new__(Watcher)
        for name in self.__slots__:
            setattr(clone, name, getattr(self, name))
        clone.events = self.events.copy()
        return clone
