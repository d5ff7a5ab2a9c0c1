"""Limits the number of writes, because a single simulation step can create hundreds of Pods."""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.apiserver.storage import Storage
from k8scourse.simulation.engine import StepLimitError


class WriteLimit:
    """A storage listener that raises StepLimitError after too many writes."""

    def __init__(self, storage: Storage) -> None:
        self._storage = storage
        self._allowed = 0
        self._last_write: int | None = None

    @property
    def _writes(self) -> int:
        return self._storage.revision - self._storage.store.skipped_revisions

    def allow(self, count: int) -> None:
        """Allow *count* more writes, replacing any earlier limit."""
        if self._last_write is None:
            self._storage.listeners.append(self)
        self._allowed = count
        self._last_write = self._writes + count

    def fork(self, storage: Storage) -> WriteLimit:
        """Return the same limit for a fork's storage."""
        clone = WriteLimit(storage)
        if self._last_write is not None:
            clone.allow(self._allowed)
            clone._last_write = self._last_write
        return clone

    def changed(self, group_resource: str, old: Mapping[str, Any] | None, new: Mapping[str, Any] | None) -> None:
        """Check the limit after a write."""
        if self._last_write is not None and self._writes > self._last_write:
            raise StepLimitError(self._allowed, group_resource, "write")
