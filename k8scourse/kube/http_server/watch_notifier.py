"""Notifies open streams of writes from any thread, coalescing many writes into one event loop wakeup."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from k8scourse.kube.apiserver.storage import key_prefix


class WatchNotifier:
    """A storage listener that wakes the streams watching the changed resources.

    Notifications carry no data. Streams read from the store's history, so a slow reader uses no extra memory.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._subscribers: dict[asyncio.Event, str] = {}
        self._changed: set[str] = set()
        self._is_due = False

    def changed(self, group_resource: str, _old: Any, _new: Any) -> None:
        """Record a write. Called in the writing thread."""
        # Thread-safe because it uses only atomic set and flag operations.
        self._changed.add(group_resource)
        # Wake the loop only once for a batch of writes.
        if not self._is_due:
            self._is_due = True
            self._loop.call_soon_threadsafe(self._flush)

    def _flush(self) -> None:
        self._is_due = False  # Clear this first so that concurrent writes are not missed.
        prefixes: list[str] = []
        while self._changed:
            prefixes.append(key_prefix(self._changed.pop()))
        if prefixes:
            self.notify(*prefixes)

    def notify(self, *prefixes: str) -> None:
        """Wake the streams for *prefixes*, or all streams if none are given. Call only from the event loop."""
        for event, prefix in self._subscribers.items():
            if not prefixes or prefix in prefixes:
                event.set()

    @contextmanager
    def subscribe(self, prefix: str) -> Iterator[asyncio.Event]:
        """Yield an event that is set whenever a key that starts with *prefix* changes."""
        event = asyncio.Event()
        self._subscribers[event] = prefix
        try:
            yield event
        finally:
            del self._subscribers[event]
