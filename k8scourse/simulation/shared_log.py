"""An append-only log that forks in constant time."""

from collections.abc import Iterator


class SharedLog[Item]:
    """An append-only, copy-on-write list whose oldest entries can be discarded.

    Entries are numbered from `first` (the oldest retained) to `end` (exclusive). Forks share storage until they
    diverge.
    """

    __slots__ = ("_items", "_length", "_limit", "first")

    def __init__(self, *, first: int = 0, limit: int | None = None) -> None:
        """Create an empty log that numbers entries from *first* and retains at least the newest *limit*."""
        # May be longer than `_length`, because forks share the list and each sees only its own prefix.
        self._items: list[Item] = []
        self._length = 0
        self._limit = limit
        self.first = first

    @property
    def end(self) -> int:
        """The number that the next entry will get."""
        return self.first + self._length

    def __len__(self) -> int:
        return self._length

    def append(self, item: Item) -> None:
        """Append *item*, discarding the older half of the log when it reaches twice the limit."""
        # Copy only when the histories diverge. Most forks never write.
        if len(self._items) != self._length:  # another fork appended to the shared list
            self._items = self._items[: self._length]
        self._items.append(item)
        self._length += 1
        # Trimming at twice the limit amortizes the copy over *limit* appends.
        if self._limit is not None and self._length >= 2 * self._limit:
            self.discard_before(self.end - self._limit)

    def discard_before(self, number: int) -> None:
        """Drop every entry whose number is smaller than *number*."""
        # Clamp so that an out-of-range number is harmless.
        dropped = min(max(number - self.first, 0), self._length)
        if dropped:
            self._items = self._items[dropped : self._length]
            self._length -= dropped
            self.first += dropped

    def __getitem__(self, number: int) -> Item:
        if not self.first <= number < self.end:
            raise IndexError(f"entry {number} is outside the retained range {self.first} to {self.end - 1}")
        return self._items[number - self.first]

    def __iter__(self) -> Iterator[Item]:
        return self.since(self.first)

    def since(self, number: int) -> Iterator[Item]:
        """Yield the entries numbered *number* and later, oldest first."""
        # The length is read once, so entries appended during iteration are not included.
        for index in range(max(number - self.first, 0), self._length):
            yield self._items[index]

    def backwards(self) -> Iterator[Item]:
        """Yield the entries from newest to oldest."""
        for index in range(self._length - 1, -1, -1):
            yield self._items[index]

    def fork(self) -> SharedLog[Item]:
        """Return an independent log with the same entries."""
        clone: SharedLog[Item] = SharedLog(first=self.first, limit=self._limit)
        # Share the list; `append` detects divergence from its length.
        clone._items = self._items
        clone._length = self._length
        return clone
