"""Thread-safe result caches, keyed by a digest of the inputs."""

import sqlite3
import threading
import weakref
from collections import OrderedDict
from pathlib import Path

FILE = "results.db"

SIZE = 4096
"""The maximum number of entries. The least recently used entry is evicted first."""


class LruResultCache:
    """A bounded in-memory LRU cache of strings."""

    def __init__(self, size: int = SIZE) -> None:
        self._texts: OrderedDict[str, str] = OrderedDict()
        self._size = size
        self._lock = threading.Lock()

    def get(self, key: str) -> str | None:
        """Return the value for *key*, or None."""
        with self._lock:
            if key in self._texts:
                self._texts.move_to_end(key)
            return self._texts.get(key)

    def put(self, key: str, text: str) -> None:
        """Store *text* under *key*."""
        with self._lock:
            self._texts[key] = text
            self._texts.move_to_end(key)
            if len(self._texts) > self._size:
                self._texts.popitem(last=False)


class SqliteResultCache:
    """A persistent SQLite cache of strings. Database errors are treated as cache misses."""

    def __init__(self, path: Path) -> None:
        """Open the cache at *path*."""
        self._recent = LruResultCache()
        self._lock = threading.Lock()
        self._file: sqlite3.Connection | None = None
        try:
            self._file = sqlite3.connect(path, isolation_level=None, check_same_thread=False)
            weakref.finalize(self, self._file.close)  # Workers discard their caches without closing them.
            # Avoids an fsync per write. A crash may lose recent entries but cannot corrupt the database.
            self._file.executescript("pragma journal_mode = wal; pragma synchronous = normal;")
            self._file.execute("create table if not exists results (key text primary key, text text) without rowid")
        except sqlite3.Error:
            self.close()

    def get(self, key: str) -> str | None:
        """Return the value for *key*, or None."""
        known = self._recent.get(key)
        if known is None and (row := self._execute("select text from results where key = ?", key)) is not None:
            known = str(row[0])
            self._recent.put(key, known)
        return known

    def put(self, key: str, text: str) -> None:
        """Store *text* under *key*."""
        self._recent.put(key, text)
        self._execute("insert or replace into results values (?, ?)", key, text)

    def _execute(self, sql: str, *values: str) -> tuple[str, ...] | None:
        with self._lock:
            try:
                return self._file.execute(sql, values).fetchone() if self._file is not None else None
            except sqlite3.Error:  # full disk or corrupt file
                self._file = None
                return None

    def close(self) -> None:
        """Close the file."""
        with self._lock:
            if self._file is not None:
                self._file.close()
            self._file = None
