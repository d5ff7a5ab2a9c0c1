"""A node's Raft log, with stable and unstable entries (etcd-io/raft: log.go, log_unstable.go)."""

from collections.abc import Callable, Sequence

from k8scourse.errors import K8sCourseError
from k8scourse.kube.etcd.raft import log_messages
from k8scourse.kube.etcd.raft.sizes import limit_size, total_size
from k8scourse.kube.etcd.raft.storage import Storage
from k8scourse.kube.etcd.raft.types import NO_LIMIT, Entry, Snapshot

Logger = Callable[..., None]
"""Called with a level, a template of `texts` and its values."""


class RaftPanicError(K8sCourseError, RuntimeError):
    """An inconsistency caused by lost or corrupt storage. A real member panics in this case."""


class Log:
    """Entries by index. Always applied <= applying <= committed.

    unstable: entries not yet known to be on disk, from *offset*; those before *in_progress* are being written.
    """

    __slots__ = (
        "applied",
        "applying",
        "applying_paused",
        "applying_size",
        "committed",
        "in_progress",
        "logger",
        "max_applying_size",
        "offset",
        "snapshot",
        "snapshot_in_progress",
        "storage",
        "unstable",
    )

    def __init__(self, storage: Storage, logger: Logger | None, max_applying_size: int = NO_LIMIT) -> None:
        self.storage = storage
        self.logger = logger
        self.unstable: list[Entry] = []
        self.offset = self.in_progress = storage.last_index + 1
        self.snapshot: Snapshot | None = None
        self.snapshot_in_progress = False
        self.committed = self.applying = self.applied = storage.first_index - 1
        self.max_applying_size = max_applying_size
        self.applying_size = 0
        self.applying_paused = False

    def __str__(self) -> str:
        return (
            f"committed={self.committed}, applied={self.applied}, applying={self.applying}, "
            f"unstable.offset={self.offset}, unstable.offsetInProgress={self.in_progress}, "
            f"len(unstable.Entries)={len(self.unstable)}"
        )

    def fork(self, storage: Storage) -> Log:
        """Return an independent copy backed by *storage*, without a logger."""
        clone = Log(storage, None, self.max_applying_size)
        for name in self.__slots__:
            if name not in ("logger", "storage"):
                setattr(clone, name, getattr(self, name))
        clone.unstable = self.unstable.copy()
        return clone

    # Reading

    @property
    def first_index(self) -> int:
        return self.snapshot.index + 1 if self.snapshot is not None else self.storage.first_index

    @property
    def last_index(self) -> int:
        if self.unstable:
            return self.offset + len(self.unstable) - 1
        return self.snapshot.index if self.snapshot is not None else self.storage.last_index

    @property
    def last_term(self) -> int:
        if self.unstable:
            return self.unstable[-1].term
        return self.term(self.last_index) or 0

    def _unstable_term(self, index: int) -> int | None:
        place = index - self.offset
        if 0 <= place < len(self.unstable):
            return self.unstable[place].term
        if self.snapshot is not None and self.snapshot.index == index:
            return self.snapshot.term
        return None

    def term(self, index: int) -> int | None:
        """Return the term at *index* (first_index - 1 or later), or None if it is compacted or unavailable."""
        place = index - self.offset
        if 0 <= place < len(self.unstable):
            return self.unstable[place].term
        if self.snapshot is not None:
            return self.snapshot.term if self.snapshot.index == index else None
        return None if place >= 0 else self.storage.term(index)

    def is_up_to_date(self, term: int, index: int) -> bool:
        """Return whether a log that ends at (*term*, *index*) is at least as up to date as this one."""
        last_term = self.last_term
        return term > last_term or (term == last_term and index >= self.last_index)

    def entries(self, low: int, high: int, max_size: int = NO_LIMIT) -> list[Entry]:
        """Return the entries in [*low*, *high*), limited to *max_size* bytes but at least one. Raises Compacted."""
        if low >= high:
            return []
        if low >= self.offset:
            return limit_size(self.unstable[low - self.offset : high - self.offset], max_size)
        cut = min(high, self.offset)
        stable = self.storage.entries(low, cut, max_size)
        if high <= self.offset or len(stable) < cut - low:
            return stable
        if max_size != NO_LIMIT:
            return limit_size(stable + self.unstable[: high - self.offset], max_size)
        return stable + self.unstable[: high - self.offset]

    def find_conflict_by_term(self, index: int, term: int) -> tuple[int, int]:
        """Find the highest index up to *index* that could match a log with *term* at *index*.

        Return (index, local term). The term is 0 if it is unknown.
        """
        while index > 0:
            ours = self.term(index)
            if ours is None:
                return index, 0
            if ours <= term:
                return index, ours
            index -= 1
        return 0, 0

    # Appending

    def maybe_append(self, previous: int, term: int, entries: Sequence[Entry], committed: int) -> int | None:
        """Append *entries* if the log matches at (*previous*, *term*). Return the last new index, or None."""
        if self.term(previous) != term:
            return None
        last = previous + len(entries)
        for place, entry in enumerate(entries):
            existing = self.term(entry.index)
            if existing == entry.term:
                continue
            if self.logger is not None and entry.index <= self.last_index:
                self.logger(log_messages.INFO, log_messages.FOUND_CONFLICT, entry.index, existing or 0, entry.term)
            if entry.index <= self.committed:
                self.panic(log_messages.COMMITTED_CONFLICT, entry.index, self.committed)
            self.append(entries[place:] if place else entries)
            break
        self.commit_to(min(committed, last))
        return last

    def append(self, entries: Sequence[Entry]) -> int:
        """Append *entries*, truncating the log at their first index. Return the last index."""
        if not entries:
            return self.last_index
        start = entries[0].index
        if start == self.offset + len(self.unstable):
            self.unstable.extend(entries)
        elif start <= self.offset:
            if self.logger is not None:
                self.logger(log_messages.INFO, log_messages.REPLACE_UNSTABLE, start)
            self.unstable = list(entries)
            self.offset = self.in_progress = start
        else:
            if self.logger is not None:
                self.logger(log_messages.INFO, log_messages.TRUNCATE_UNSTABLE, start)
            self.unstable[start - self.offset :] = entries
            self.in_progress = min(self.in_progress, start)
        return self.offset + len(self.unstable) - 1

    def commit_to(self, index: int) -> None:
        """Advance the commit index to *index*. It never decreases."""
        if index > self.committed:
            if self.last_index < index:
                self.panic(log_messages.LOG_LOST, index, self.last_index)
            self.committed = index

    def restore(self, snapshot: Snapshot) -> None:
        """Replace the log with *snapshot*."""
        if self.logger is not None:
            self.logger(log_messages.INFO, log_messages.RESTORES_LOG, str(self), snapshot.index, snapshot.term)
        self.committed = snapshot.index
        self.unstable = []
        self.offset = self.in_progress = snapshot.index + 1
        self.snapshot = snapshot
        self.snapshot_in_progress = False

    # Writing

    def next_unstable(self) -> list[Entry]:
        """Return the unstable entries that are not yet being written."""
        return self.unstable[self.in_progress - self.offset :] if self.unstable else []

    @property
    def next_snapshot(self) -> Snapshot | None:
        return None if self.snapshot_in_progress else self.snapshot

    def accept_unstable(self) -> None:
        """Mark all unstable entries and the snapshot as being written."""
        if self.unstable:
            self.in_progress = self.offset + len(self.unstable)
        if self.snapshot is not None:
            self.snapshot_in_progress = True

    def stable_to(self, term: int, index: int) -> None:
        """Mark the log up to (*term*, *index*) as persisted."""
        existing = self._unstable_term(index)
        note = None
        if existing is None:
            note = (log_messages.STABLE_MISSING, index)
        elif index < self.offset:
            note = (log_messages.STABLE_SNAPSHOT, index)
        elif existing != term:
            note = (log_messages.STABLE_MISMATCH, index, term, index, existing)
        if note is not None:
            if self.logger is not None:
                self.logger(log_messages.INFO, *note)
            return
        self.unstable = self.unstable[index + 1 - self.offset :]
        self.offset = index + 1
        self.in_progress = max(self.in_progress, self.offset)

    def stable_snapshot_to(self, index: int) -> None:
        if self.snapshot is not None and self.snapshot.index == index:
            self.snapshot = None
            self.snapshot_in_progress = False

    # Applying

    def _appliable(self, allow_unstable: bool) -> int:
        return self.committed if allow_unstable else min(self.committed, self.offset - 1)

    def has_next_committed(self, allow_unstable: bool) -> bool:
        """Return whether committed entries are ready to be applied."""
        if self.applying_paused or self.snapshot is not None:
            return False
        return self.applying < self._appliable(allow_unstable)

    def next_committed(self, allow_unstable: bool) -> list[Entry]:
        """Return the next committed entries to apply, within the size limit."""
        if not self.has_next_committed(allow_unstable):
            return []
        headroom = self.max_applying_size - self.applying_size if self.max_applying_size != NO_LIMIT else NO_LIMIT
        return self.entries(self.applying + 1, self._appliable(allow_unstable) + 1, headroom)

    def accept_applying(self, entries: Sequence[Entry], allow_unstable: bool) -> None:
        """Mark *entries* as being applied."""
        self.applying = entries[-1].index
        if self.max_applying_size != NO_LIMIT:
            self.applying_size += total_size(entries)
            full = self.applying_size >= self.max_applying_size
            self.applying_paused = full or self.applying < self._appliable(allow_unstable)

    def applied_to(self, index: int, size: int) -> None:
        """Mark entries up to *index* as applied. *size* is the number of newly applied bytes."""
        if self.committed < index or index < self.applied:
            self.panic(log_messages.APPLIED_OUT_OF_RANGE, index, self.applied, self.committed)
        self.applied = index
        self.applying = max(self.applying, index)
        if self.max_applying_size != NO_LIMIT:
            self.applying_size = max(self.applying_size - size, 0)
            self.applying_paused = self.applying_size >= self.max_applying_size

    def panic(self, template: str, *values: object) -> None:
        """Log a fatal error and raise RaftPanic."""
        if self.logger is not None:
            self.logger(log_messages.FATAL, template, *values)
        raise RaftPanicError(template % values)
