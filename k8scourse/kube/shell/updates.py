"""The changes that others make to the files of a running process.

A process is computed from the files at its start. Later changes, such as an updated ConfigMap or the writes of another
container, reach it as a sequence of updates that the shell applies as its clock advances.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from k8scourse.kube.shell.filesystem import FileSystem
from k8scourse.kube.shell.tree import Directory


class Appended(str):
    """Text that was added to the end of a file. Several processes can append without overwriting each other."""


class FileUpdate(NamedTuple):
    """The files that changed at one time."""

    at: int
    """Nanoseconds since the Unix epoch."""
    changes: Mapping[str, str | None]
    """In the format of `FileSystem.changes_since`. A value may be `Appended`."""


def update_between(at: int, before: FileSystem, after: FileSystem) -> FileUpdate:
    """Return the update that turns *before* into *after*."""
    changes = after.changes_since(before)
    for path, text in changes.items():
        old = before.get(path)
        if text and old and len(text) > len(old) and text.startswith(old):
            changes[path] = Appended(text[len(old) :])
    return FileUpdate(at, changes)


class PendingUpdates:
    """The updates that a process has not received yet. They are computed only when their time has come."""

    def __init__(self, updates: Iterable[FileUpdate] = ()) -> None:
        self._updates = iter(updates)
        self._next: FileUpdate | None = None
        self.paths: set[str] = set()
        """All paths that updates have changed so far."""
        self.latest_root: Directory | None = None
        """The file tree after the latest update. The reader resets it."""

    @property
    def next_time(self) -> int | None:
        """The time of the next update, or None."""
        self._next = self._next or next(self._updates, None)
        return self._next.at if self._next else None

    def apply(self, files: FileSystem, until: int) -> None:
        """Apply the updates up to the time *until*."""
        while (time := self.next_time) is not None and time <= until and self._next:
            changes, self._next = self._next.changes, None
            for path, text in changes.items():
                if isinstance(text, Appended):
                    files.overlay({path: files.get(path, "") + text})
                else:
                    files.replace({path: text})
                self.paths.add(path)
                self.latest_root = files.root
