"""Watches: the changes after a revision, as ADDED, MODIFIED and DELETED events.

Events are not pushed. Consumers, whether HTTP connections or notebooks, call `poll`.

Sources: staging/src/k8s.io/apiserver/pkg/storage/etcd3/watcher.go and storage/cacher/cache_watcher.go
"""

from collections.abc import Callable
from itertools import islice

from k8scourse.kube.etcd.store import KeyValue, Store
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.objects import Object

Bookmark = Callable[[int, Object | None], Object]

TOO_OLD = "too old resource version: {after} ({first})"
BOOKMARK_PERIOD = 60_000_000_000
"""Nanoseconds between bookmarks (cacher.go defaultBookmarkFrequency)."""


class Watch:
    """A stream of watch events, read with `poll`.

    An object is reported as ADDED when it starts matching the selectors, and as DELETED when it stops.
    """

    __slots__ = (
        "_bookmark",
        "_clock",
        "_matches",
        "_next_bookmark",
        "_pending",
        "_render",
        "_store",
        "prefix",
        "revision",
        "timeout",
    )

    def __init__(
        self,
        store: Store,
        prefix: str,
        matches: Callable[[Object], bool],
        render: Callable[[KeyValue, Object], Object],
        *,
        after: int | None,
        oldest: int = 0,
        too_old: str = TOO_OLD,
        timeout: int = 0,
    ) -> None:
        """Start a watch.

        Args:
            store: The store to watch.
            prefix: The key prefix to watch.
            matches: Returns whether an object matches the selectors.
            render: Converts a record and an object to the requested form, such as an object or a Table.
            after: The revision to start after. None or 0 starts with an ADDED event for each existing object.
            oldest: The first revision in the watch cache.
            too_old: The error message template for an expired revision.
            timeout: The stream's lifetime in nanoseconds, enforced by the reader. 0 means no limit.

        Raises:
            ApiError: 410 Expired if the changes after that revision have been compacted.
        """
        self._store = store
        self.prefix = prefix
        self._matches = matches
        self._render = render
        self._pending: list[Object] = []
        self._bookmark: Bookmark | None = None
        # int() returns 0, which serves as a placeholder clock until bookmarks are enabled.
        self._clock: Callable[[], int] = int
        self._next_bookmark = 0
        self.timeout = timeout
        # Both 0 and None mean "start from the current state".
        if after:
            # After 410 Gone, the client must relist. Informers do this automatically.
            first = max(oldest, store.oldest)
            if after < first:
                raise status.expired(too_old.format(after=after, first=first))
            # Events are read lazily from the store's log.
            self.revision = after
        else:
            self.revision = store.revision
            for _, record in store.range(prefix):
                if matches(record.value):
                    self._pending.append({"type": "ADDED", "object": render(record, record.value)})

    def send_bookmarks(self, bookmark: Bookmark, clock: Callable[[], int], annotations: Object | None) -> None:
        """Enable BOOKMARK events, sent about once a minute.

        Args:
            bookmark: Builds a bookmark object from a revision and annotations.
            clock: Returns the current time in nanoseconds.
            annotations: If given, a bookmark with these annotations is sent immediately.
        """
        self._bookmark, self._clock = bookmark, clock
        self._next_bookmark = clock() + BOOKMARK_PERIOD
        # This bookmark marks the end of the initial events.
        if annotations:
            self._pending.append({"type": "BOOKMARK", "object": bookmark(self.revision, annotations)})

    def with_conversion(self, convert: Callable[[Object], Object]) -> Watch:
        """Convert the object of every pending and future event.

        Args:
            convert: The conversion function.

        Returns:
            This watch.
        """
        render, bookmark = self._render, self._bookmark
        self._render = lambda record, obj: convert(render(record, obj))
        if bookmark is not None:
            self._bookmark = lambda revision, annotations: convert(bookmark(revision, annotations))
        self._pending = [{**event, "object": convert(event["object"])} for event in self._pending]
        return self

    def poll(self, limit: int | None = None) -> list[Object]:
        """Read the events since the last call.

        Args:
            limit: The maximum number of store changes to process. `is_behind` reports whether more remain.

        Returns:
            The events, oldest first, as dicts with the keys "type" and "object".

        Raises:
            ApiError: 410 Expired if the next change has already been compacted.
        """
        # A reader that fell behind compaction has missed changes.
        if self.revision < self._store.oldest:
            raise status.expired(f"too old resource version: {self.revision} ({self._store.oldest})")
        events, self._pending = self._pending, []
        # Advance past changes to other resources too, so that an idle watch does not expire.
        for change in islice(self._store.changes(self.revision), limit):
            self.revision = change.revision
            for one in (change, *change.others) if change.others else (change,):
                if one.key.startswith(self.prefix):
                    event = self._event(one.record, one.previous, one.revision)
                    if event is not None:
                        events.append(event)
        # Bookmarks keep an idle client's resourceVersion current for the same reason.
        if self._bookmark is not None and self._clock() >= self._next_bookmark:
            events.append({"type": "BOOKMARK", "object": self._bookmark(self.revision, None)})
            self._next_bookmark = self._clock() + BOOKMARK_PERIOD
        return events

    @property
    def is_behind(self) -> bool:
        """Whether there are unprocessed changes."""
        return self.revision < self._store.revision

    def _event(self, record: KeyValue | None, previous: KeyValue | None, revision: int) -> Object | None:
        # The event type depends on whether the object matched before. A pod that loses a selected label is reported as
        # DELETED although it still exists.
        was = previous is not None and self._matches(previous.value)
        if record is not None and self._matches(record.value):
            return {"type": "MODIFIED" if was else "ADDED", "object": self._render(record, record.value)}
        if was and previous is not None:
            last = previous.value
            # Send the last state with the revision of the deletion, so that the client resumes from there.
            gone = {**last, "metadata": {**last["metadata"], "resourceVersion": str(revision)}}
            return {"type": "DELETED", "object": self._render(previous, gone)}
        return None
