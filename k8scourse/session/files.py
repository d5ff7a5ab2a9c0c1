"""Remembers which files a session changes, so that they can be shown, saved and restored."""

import posixpath
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from typing import Literal, NamedTuple

from k8scourse.host.workspace import Workspace
from k8scourse.host.workspace.base import plain_text

MAX_TEXT_SIZE = 200_000
"""The size in bytes of the largest file that is opened in the editor."""

_Entry = bytes | Literal["directory"] | None


class FilesState(NamedTuple):
    """The changed files at one moment, by absolute path."""

    originals: dict[str, _Entry]
    entries: dict[str, _Entry]
    version: int


class TrackedFiles:
    """The files of a workspace that were given to the user or changed by them.

    Attributes:
        version: Increases with every change.
        recent: What each absolute path had before it changed, since the caller last cleared this.
    """

    def __init__(self, workspace: Workspace, given: Iterable[str] = ()) -> None:
        self._workspace = workspace
        self._given = list(given)
        self._originals: dict[str, _Entry] = {}
        self.version = 0
        self.recent: dict[str, _Entry] = {}

    @contextmanager
    def tracking(self) -> Iterator[None]:
        """Record the changes that are made in this block."""
        self._workspace.before_change = self._remember
        try:
            yield
        finally:
            self._workspace.before_change = None

    def fork(self, workspace: Workspace) -> TrackedFiles:
        """Return an independent record for a fork of the workspace."""
        clone = TrackedFiles(workspace, self._given)
        clone._originals = dict(self._originals)
        clone.version = self.version
        return clone

    def texts(self) -> dict[str, str]:
        """Return the content of the given and changed text files by relative path. A missing given file is empty."""
        root = self._workspace.absolute(".")
        changed = [posixpath.relpath(path, root) for path in self._originals]
        texts = dict.fromkeys(self._given, "")
        for path in dict.fromkeys([*self._given, *changed]):
            with suppress(OSError, UnicodeError):
                if self._workspace.stat(path).size <= MAX_TEXT_SIZE:
                    texts[path] = self._workspace.read_text(path)
        return texts

    def edited(self) -> dict[str, str]:
        """Return the part of `texts` that differs from the start."""
        return {path: text for path, text in self.texts().items() if text != (self.original(path) or "")}

    def recent_texts(self) -> dict[str, str]:
        """Return the part of `texts` that is in `recent`."""
        return {path: text for path, text in self.texts().items() if self._workspace.absolute(path) in self.recent}

    def replaced_texts(self) -> dict[str, str]:
        """Return the text that the files in `recent` had before, by relative path. Empty files are left out."""
        root = self._workspace.absolute(".")
        texts = {}
        for path, entry in self.recent.items():
            if isinstance(entry, bytes) and 0 < len(entry) <= MAX_TEXT_SIZE and entry != self._read(path):
                with suppress(UnicodeError):
                    texts[posixpath.relpath(path, root)] = plain_text(entry)
        return texts

    def original(self, path: str) -> str | None:
        """Return the text that a file had at the start, or None if it did not exist."""
        absolute = self._workspace.absolute(path)
        entry = self._originals[absolute] if absolute in self._originals else self._read(absolute)
        return entry.decode(errors="replace") if isinstance(entry, bytes) else None

    def state(self) -> FilesState:
        """Return what `returned_to` needs."""
        return FilesState(dict(self._originals), {path: self._read(path) for path in self._originals}, self.version)

    def returned_to(self, state: FilesState) -> TrackedFiles:
        """Give the files the content that they had, and return the record of that moment. Raises OSError."""
        entries = self._originals | state.entries
        self._put({path: entry for path, entry in entries.items() if entry != self._read(path)})
        return self.for_state(state, self._workspace)

    def for_state(self, state: FilesState, workspace: Workspace) -> TrackedFiles:
        """Return the record of an earlier moment, for a workspace that has the files of that moment."""
        record = TrackedFiles(workspace, self._given)
        record._originals = dict(state.originals)
        record.version = state.version
        return record

    def restore(self) -> None:
        """Undo all recorded changes. Raises OSError."""
        self._put(self._originals)
        self._originals = {}

    def _put(self, entries: dict[str, _Entry]) -> None:
        workspace = self._workspace
        for path in sorted(entries, reverse=True):
            entry = entries[path]
            is_new_file = workspace.kind(path) == "file" and not isinstance(entry, bytes)
            if is_new_file or (entry != "directory" and self._is_empty(path)):
                workspace.remove(path)
        for path, entry in sorted(entries.items()):
            if isinstance(entry, bytes):
                workspace.write_bytes(path, entry)
            elif entry is not None:
                workspace.makedirs(path)

    def _remember(self, path: str) -> None:
        self.version += 1
        if path not in self.recent:
            self.recent[path] = self._read(path)
        if path not in self._originals:
            self._originals[path] = self._read(path)

    def _read(self, path: str) -> _Entry:
        kind = self._workspace.kind(path)
        if kind == "file":
            return self._workspace.read_bytes(path)
        return "directory" if kind == "directory" else None

    def _is_empty(self, path: str) -> bool:
        return self._workspace.kind(path) == "directory" and not self._workspace.listdir(path)
