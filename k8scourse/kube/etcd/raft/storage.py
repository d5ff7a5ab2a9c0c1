"""A node's persistent state: log, hard state and snapshot (etcd-io/raft: storage.go)."""

from collections.abc import Sequence

from k8scourse.errors import K8sCourseError
from k8scourse.kube.etcd.raft.sizes import limit_size
from k8scourse.kube.etcd.raft.types import NO_HARD_STATE, NO_LIMIT, NO_SNAPSHOT, Entry, Snapshot


class CompactedError(K8sCourseError, LookupError):
    """The requested entry has been compacted."""

    def __init__(self) -> None:
        super().__init__("requested index is unavailable due to compaction")


class SnapshotOutOfDateError(K8sCourseError, ValueError):
    """The snapshot is not newer than the existing one."""

    def __init__(self) -> None:
        super().__init__("requested index is older than the existing snapshot")


class Storage:
    """In-memory storage that simulates a disk. `entries[0]` is a dummy entry with the starting index and term."""

    __slots__ = ("_entries", "hard_state", "snapshot")

    def __init__(self) -> None:
        self.hard_state = NO_HARD_STATE
        self.snapshot = NO_SNAPSHOT
        self._entries: list[Entry] = [Entry()]

    def fork(self) -> Storage:
        """An independent copy."""
        clone = type(self)()
        clone.copy_from(self)
        return clone

    def copy_from(self, other: Storage) -> None:
        """Copy the contents of *other*."""
        self.hard_state, self.snapshot, self._entries = other.hard_state, other.snapshot, other._entries.copy()

    @property
    def first_index(self) -> int:
        return self._entries[0].index + 1

    @property
    def last_index(self) -> int:
        return self._entries[0].index + len(self._entries) - 1

    def newest_snapshot(self) -> Snapshot:
        """Return the snapshot to send to a follower that needs compacted entries."""
        return self.snapshot

    def term(self, index: int) -> int | None:
        """The term of the entry at *index*, or of the one before the first; None if it is not there."""
        place = index - self._entries[0].index
        return self._entries[place].term if 0 <= place < len(self._entries) else None

    def entries(self, low: int, high: int, max_size: int = NO_LIMIT) -> list[Entry]:
        """Return the entries in [low, high), limited to *max_size* bytes but at least one. Raises Compacted."""
        start = self._entries[0].index
        if low <= start:
            raise CompactedError
        return limit_size(self._entries[low - start : high - start], max_size)

    def append(self, entries: Sequence[Entry]) -> None:
        """Append *entries*, replacing any existing entries from their first index onward."""
        if not entries:
            return
        start = self._entries[0].index
        if entries[0].index <= start:
            entries = entries[start + 1 - entries[0].index :]
            if not entries:
                return
        place = entries[0].index - start
        if place > len(self._entries):
            raise ValueError(f"missing log entry [last: {self.last_index}, append at: {entries[0].index}]")
        self._entries[place:] = entries

    def apply_snapshot(self, snapshot: Snapshot) -> None:
        """Begin a new log after *snapshot*. Raises SnapshotOutOfDateError."""
        if self.snapshot.index >= snapshot.index:
            raise SnapshotOutOfDateError
        self.snapshot = snapshot
        self._entries = [Entry(snapshot.term, snapshot.index)]

    def compact(self, index: int) -> None:
        """Discard entries through *index*. Raises Compacted if already discarded, or ValueError if out of range."""
        start = self._entries[0].index
        if index <= start:
            raise CompactedError
        if index > self.last_index:
            raise ValueError(f"compact {index} is out of bound lastindex({self.last_index})")
        last = self._entries[index - start]
        self._entries = [Entry(last.term, last.index), *self._entries[index - start + 1 :]]
