"""A multi-version key-value store with one global revision.

Each write creates one revision, however many keys it changes. The change log serves watches and historical reads.
Values are opaque and never mutated.

Both the API server (kube/apiserver/storage.py) and direct etcd clients (transactions.py) write to the store. In a
multi-member cluster, the Raft group (replication.py) must commit each write first.
"""

from bisect import bisect_left
from collections.abc import Iterator
from heapq import merge
from typing import Any, NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.simulation.shared_log import SharedLog


class KeyValue(NamedTuple):
    """A key's value and version metadata (etcd: KeyValue). *lease* is 0 if the key has no lease."""

    value: Any
    create_revision: int
    mod_revision: int
    version: int
    companion: Any = None
    """Data cached alongside the value but not stored, such as the decoded object."""
    lease: int = 0


class StoreChange(NamedTuple):
    """A key's record before and after one revision; None means absent.

    *others* lists further changes in the same revision. Only direct etcd clients write several keys at once.
    """

    revision: int
    key: str
    record: KeyValue | None
    previous: KeyValue | None
    others: tuple[StoreChange, ...] = ()


class RevisionCompactedError(K8sCourseError, LookupError):
    """The requested revision was compacted or dropped from the history.

    `oldest` is the oldest revision that can still be read.
    """

    def __init__(self, revision: int, oldest: int) -> None:
        super().__init__(f"revision {revision} is no longer kept; the oldest kept revision is {oldest}")
        self.revision = revision
        self.oldest = oldest


# A compromise: a longer list makes each insertion slower, a shorter one makes merges more frequent.
MAX_ADDED = 512
"""The number of new keys buffered before they are merged into the main sorted list."""


_LAST = "\U0010ffff"
"""Sorts after every other character."""


def _starting_with(keys: list[str], prefix: str) -> list[str]:
    # Keys with a common prefix are adjacent in lexical order.
    start = bisect_left(keys, prefix)
    if start == len(keys) or not keys[start].startswith(prefix):
        return []
    return keys[start : bisect_left(keys, prefix + _LAST, start)]


def _between(keys: list[str], start: str, end: str | None) -> Iterator[str]:
    for index in range(bisect_left(keys, start), len(keys)):
        if end is not None and keys[index] >= end:
            return
        yield keys[index]


class Store:
    """Keys in lexical order, each write one revision.

    The revision starts at 1, as in an empty etcd. *history* is how many changes are kept at least.
    """

    __slots__ = ("_added", "_log", "_records", "_sorted", "_unused", "compacted", "revision", "skipped_revisions")

    def __init__(self, *, history: int = 200_000) -> None:
        # An empty etcd reports revision 1, and the first write gets 2. resourceVersion 0 is reserved for "any".
        self.revision = 1
        self.compacted = 0
        self.skipped_revisions = 0
        """The number of revisions skipped by a revision bump."""
        self._records: dict[str, KeyValue] = {}
        # The first change is the one that leads to revision 2.
        self._log: SharedLog[StoreChange] = SharedLog(first=2, limit=history)
        self._sorted: list[str] = []  # never changed in place: forks share it
        self._added: list[str] = []  # in order, too
        self._unused: tuple[str, ...] = ()
        """Cached prefixes that match no key."""

    def __len__(self) -> int:
        return len(self._records)

    def get(self, key: str) -> KeyValue | None:
        """Return the record for *key*, or None."""
        return self._records.get(key)

    def may_have(self, prefix: str) -> bool:
        """Return False if no key starts with *prefix*. False positives are possible; negative results are cached."""
        if prefix in self._unused:
            return False
        for keys in (self._sorted, self._added):
            index = bisect_left(keys, prefix)
            if index < len(keys) and keys[index].startswith(prefix):
                return True
        self._unused += (prefix,)
        return False

    def range(self, prefix: str) -> Iterator[tuple[str, KeyValue]]:
        """The (key, record) pairs whose key starts with *prefix*, in lexical order."""
        # The cost depends on the size of the result. Most requests need no merge.
        long, short = _starting_with(self._sorted, prefix), _starting_with(self._added, prefix)
        for key in merge(long, short) if long and short else long or short:
            record = self._records.get(key)
            # The key lists may contain deleted keys, which keeps `delete` cheap.
            if record is not None:
                yield key, record

    def span(self, start: str, end: str | None) -> Iterator[tuple[str, KeyValue]]:
        """The (key, record) pairs from *start* to before *end* (None: to the last), in lexical order."""
        for key in merge(_between(self._sorted, start, end), _between(self._added, start, end)):
            record = self._records.get(key)
            if record is not None:
                yield key, record

    def _add_key(self, key: str) -> None:
        """Add a key to the index: a short private list that is periodically merged into one shared with forks."""
        if key.startswith(self._unused):
            self._unused = ()
        index = bisect_left(self._sorted, key)
        if index < len(self._sorted) and self._sorted[index] == key:
            return  # it was deleted since the long list was made
        index = bisect_left(self._added, key)
        if index < len(self._added) and self._added[index] == key:
            return
        self._added.insert(index, key)
        if len(self._added) > MAX_ADDED:
            # A new list instead of `extend`: forks may still read the old one.
            keys = self._sorted + self._added
            # Otherwise a cluster that makes and deletes pods for weeks would keep every name it ever had.
            if len(keys) > 2 * len(self._records):  # most of them are deleted
                keys = [name for name in keys if name in self._records or name == key]
            keys.sort()  # two ordered runs: one merge
            self._sorted, self._added = keys, []

    def put(self, key: str, value: Any, companion: Any = None) -> KeyValue:
        """Write *value* and its cached *companion* to *key* in a new revision."""
        previous = self._records.get(key)
        revision = self.revision + 1
        if previous is None:
            # As in etcd, a recreated key gets version 1 and a new create_revision.
            record = KeyValue(value, revision, revision, 1, companion)
            self._add_key(key)
        else:
            record = KeyValue(value, previous.create_revision, revision, previous.version + 1, companion)
        self._record(key, record, previous)
        return record

    def delete(self, key: str) -> KeyValue | None:
        """Delete *key* in a new revision and return its record, or None if it was absent."""
        # As in etcd, deleting a missing key creates no revision.
        previous = self._records.get(key)
        if previous is not None:
            self._record(key, None, previous)
        return previous

    def _record(self, key: str, record: KeyValue | None, previous: KeyValue | None) -> None:
        self.revision += 1
        if record is None:
            del self._records[key]
        else:
            self._records[key] = record
        # Both states go into the log: watches want the new one, `at` walks backwards over the old ones.
        self._log.append(StoreChange(self.revision, key, record, previous))

    def change(self, key: str, value: Any, lease: int = 0) -> StoreChange | None:
        """Write *value* (None deletes) as part of the next revision, which `commit` completes.

        Returns None if there was nothing to delete.
        """
        previous = self._records.get(key)
        revision = self.revision + 1
        record = None
        if value is not None:
            if previous is None:
                self._add_key(key)
            created, version = (revision, 1) if previous is None else (previous.create_revision, previous.version + 1)
            record = self._records[key] = KeyValue(value, created, revision, version, None, lease)
        elif previous is None:
            return None
        else:
            del self._records[key]
        return StoreChange(revision, key, record, previous)

    def commit(self, changes: list[StoreChange]) -> None:
        """Complete the next revision, made of all *changes* since the last one (one at least)."""
        self.revision += 1
        self._log.append(changes[0]._replace(others=tuple(changes[1:])))

    def bump_revision(self, revisions: int) -> None:
        """Skip *revisions* and mark all earlier ones as compacted (etcdutl: --bump-revision)."""
        self.revision += revisions
        self.skipped_revisions += revisions
        self.compacted = self.revision
        self._log = SharedLog(first=self.revision + 1)

    @property
    def oldest(self) -> int:
        """The oldest revision that `at` can show."""
        # One less than the first kept change: undoing that change leads to the state before it.
        return self._log.first - 1

    def changes(self, after: int = 0) -> Iterator[StoreChange]:
        """The kept changes with a revision greater than *after*, oldest first; one for each revision."""
        return self._log.since(after + 1)

    def compact(self, revision: int) -> None:
        """Forbid watches from before *revision* (etcd's compaction); `at` still shows what the history keeps."""
        # Compacting to an older revision must not undo a later compaction.
        self.compacted = max(self.compacted, revision)

    def at(self, revision: int) -> Store:
        """Return a store with the contents at *revision*.

        Raises RevisionCompactedError when the history no longer reaches that far, ValueError for a future revision.
        """
        if revision > self.revision:
            raise ValueError(f"revision {revision} is in the future; the newest is {self.revision}")
        if revision < self.oldest:
            raise RevisionCompactedError(revision, self.oldest)
        # Undo changes from the present, because recent revisions are requested most often.
        past = self.fork()
        for change in self._log.backwards():
            if change.revision <= revision:
                break
            for one in (*reversed(change.others), change):
                if one.previous is None:
                    del past._records[one.key]
                else:
                    past._records[one.key] = one.previous
        # Rebuild the key index for `range`.
        past._sorted, past._added = sorted(past._records), []
        past.revision = revision
        # A historical store has no history of its own.
        past._log = SharedLog(first=revision + 1)
        return past

    def replace_with(self, other: Store) -> None:
        """Replace this store's state with that of *other*, in place."""
        for name in self.__slots__:
            setattr(self, name, getattr(other, name))

    def fork(self) -> Store:
        """An independent store with the same content and history."""
        clone = Store()
        clone.revision = self.revision
        clone.compacted = self.compacted
        clone.skipped_revisions = self.skipped_revisions
        # The dict is copied, the records are shared: they are never changed. This one line is most of the cost of a
        # fork.
        clone._records = self._records.copy()
        clone._log = self._log.fork()
        # Shared, since it is replaced and never changed; the short list changes in place and has to be copied.
        clone._sorted = self._sorted
        clone._added = self._added.copy()
        return clone
