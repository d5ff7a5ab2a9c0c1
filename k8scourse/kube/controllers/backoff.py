"""Exponential backoff (staging/src/k8s.io/client-go/util/flowcontrol/backoff.go)."""

from collections.abc import Hashable


class Backoff:
    """Per-key exponential backoff. An entry expires after twice the maximum delay."""

    __slots__ = ("_entries", "_first", "_most")

    def __init__(self, initial: int, maximum: int) -> None:
        """Start with a delay of *initial* nanoseconds and double it after each failure, up to *maximum*."""
        self._first = initial
        self._most = maximum
        self._entries: dict[Hashable, tuple[int, int]] = {}

    def wait(self, key: Hashable, now: int) -> int | None:
        """Return the full delay if *key* is still backing off at *now* (ns), else None (IsInBackOffSinceUpdate,
        Get).
        """
        entry = self._entries.get(key)
        if entry is None or now - entry[1] >= entry[0]:
            return None
        return entry[0]

    def next(self, key: Hashable, now: int) -> None:
        """Record a failure of *key* at *now* (ns) and start the next delay."""
        entry = self._entries.pop(key, None)
        # The delay resets after a long period without failures.
        known = entry is not None and now - entry[1] <= 2 * self._most
        self._entries[key] = (min(2 * entry[0], self._most) if known and entry is not None else self._first, now)

    def forget_expired(self, now: int) -> None:
        """Remove the entries that have had no failure for more than twice the maximum delay."""
        self._entries = {key: entry for key, entry in self._entries.items() if now - entry[1] <= 2 * self._most}

    def fork(self) -> Backoff:
        """Return an independent copy."""
        clone = Backoff(self._first, self._most)
        clone._entries = self._entries.copy()
        return clone
