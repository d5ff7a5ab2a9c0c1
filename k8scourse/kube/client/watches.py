"""Watch handlers: the implementation of `Cluster.watch`.

Handlers are called like a controller with an informer and a work queue: once for each existing object, then for each
change, one call at a time. Like a reconcile function, they see the latest state and may miss intermediate ones.

Modeled on staging/src/k8s.io/client-go/tools/cache/shared_informer.go.
"""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.kube.client.informers import Informers, Key
from k8scourse.kube.component_helpers.annotations import annotation_path
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.labels import Selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.engine import Engine

WatchHandler = Callable[[str, Object], object]

ADDED, MODIFIED, DELETED = "ADDED", "MODIFIED", "DELETED"
MAX_CALLS = 500
"""Maximum handler calls for one object without time advancing.

This is far more than a correct handler needs, but low enough to detect a loop quickly.
"""


class ReconcileLoopError(K8sCourseError, RuntimeError):
    """A watch handler keeps triggering itself by modifying the object."""


class _TrackedAnnotations(dict[str, str]):
    """An annotations dict that reports each key lookup to a callback."""

    def __init__(self, annotations: Mapping[str, str], on_lookup: Callable[[str], None]) -> None:
        super().__init__(annotations)
        self._on_lookup = on_lookup

    def __getitem__(self, key: str) -> str:
        # Report before the lookup so that missing keys are recorded too.
        self._on_lookup(key)
        return super().__getitem__(key)

    def __contains__(self, key: object) -> bool:
        self._on_lookup(str(key))
        return super().__contains__(key)

    def get(self, key: str, default: Any = None) -> Any:
        """Return the value for *key*, or *default*."""
        self._on_lookup(key)
        return super().get(key, default)


class Watch:
    """A handler registered with `Cluster.watch`. Call `stop` to unregister it.

    Example:
        >>> cluster = Cluster(nodes=1)
        >>> watch = cluster.watch("configmaps", lambda event, obj: print(event), namespace="demo")
        >>> _ = cluster.kubectl("create namespace demo")
        ADDED
        >>> watch.stop()
        >>> _ = cluster.kubectl("create configmap settings -n demo")
    """

    # `_delivered` holds the last version passed to the handler; `pending` holds undelivered changes.
    __slots__ = (
        "_at",
        "_calls",
        "_delivered",
        "_handler",
        "_selector",
        "active",
        "busy",
        "calls",
        "keys",
        "namespace",
        "pending",
        "queued",
        "resource",
    )  # fmt: skip

    def __init__(self, resource: ResourceInfo, namespace: str, selector: Selector, handler: WatchHandler) -> None:
        """Create a watch.

        Args:
            resource: The resource to watch.
            namespace: The namespace, or "" for all namespaces.
            selector: The label selector that objects must match.
            handler: Called with the event type ("ADDED", "MODIFIED" or "DELETED") and a copy of the object.
        """
        self.resource = resource
        self.namespace = namespace
        self.active = True
        self.busy = False
        """Whether the handler is running. It may advance time, and is never reentered."""
        self.calls = 0
        self.keys: dict[str, None] = {}
        """The annotation keys that the handler has looked up, in order."""
        self.queued = False
        self.pending: dict[Key, Object] = {}
        """The latest version of each object with an undelivered change."""
        self._handler = handler
        self._selector = selector
        self._delivered: dict[Key, Object] = {}
        self._at = 0
        self._calls: dict[Key, int] = {}

    def __repr__(self) -> str:
        state = "" if self.active else ", stopped"
        return f"<Watch {self.resource.plural}, {self.calls} {'call' if self.calls == 1 else 'calls'}{state}>"

    @property
    def name(self) -> str:
        """The handler's name."""
        return getattr(self._handler, "__name__", "a function")

    def stop(self) -> None:
        """Stop calling the handler."""
        self.active = False

    def mark_pending(self, obj: Object) -> None:
        """Mark *obj* as pending if this watch covers it."""
        metadata = obj["metadata"]
        key = (metadata.get("namespace", ""), metadata["name"])
        # An object that no longer matches the selector must be reported as deleted.
        if key in self._delivered or self._selects(obj):
            # Keep only the latest state. A real work queue also coalesces intermediate changes.
            self.pending[key] = obj

    def _selects(self, obj: Object) -> bool:
        metadata = obj["metadata"]
        return self.namespace in ("", metadata.get("namespace", "")) and self._selector.matches(
            metadata.get("labels") or {}
        )

    def catch_up(self, informers: Informers) -> None:
        """Mark every object that differs from its last delivered version as pending."""
        objects = informers.list(self.resource.group_resource, self.namespace)
        for obj in objects:
            metadata = obj["metadata"]
            # Stored objects are immutable, so an identity check is enough.
            if self._delivered.get((metadata.get("namespace", ""), metadata["name"])) is not obj:
                self.mark_pending(obj)
        for (namespace, name), obj in self._delivered.items():
            if informers.get(self.resource.group_resource, name, namespace) is None:
                self.mark_pending(obj)

    def dispatch(self, informers: Informers, engine: Engine) -> None:
        """Call the handler for the oldest pending change."""
        key = next(iter(self.pending))
        newest = self.pending.pop(key)
        # The cache may be newer than the pending version, so deliver the cached one.
        before, current = self._delivered.get(key), informers.get(self.resource.group_resource, key[1], key[0])
        if current is not None and not self._selects(current):
            current = None
        # A new UID means that the object was deleted and recreated. Report the deletion first.
        if before is not None and (current is None or current["metadata"]["uid"] != before["metadata"]["uid"]):
            del self._delivered[key]
            if current is not None:
                # Each call reports one change, so the new object stays pending.
                self.pending[key], newest = current, before
            self._call(DELETED, key, newest, engine)
        elif current is not None:
            self._delivered[key] = current
            self._call(ADDED if before is None else MODIFIED, key, current, engine)

    def _call(self, change: str, key: Key, obj: Object, engine: Engine) -> None:
        # Reset the count when time advances, because periodic writes are not a loop.
        if engine.now != self._at:
            self._at, self._calls = engine.now, {}
        times = self._calls[key] = self._calls.get(key, 0) + 1
        if times > MAX_CALLS:
            # Stop first so that the next step does not raise the error again.
            self.stop()
            raise ReconcileLoopError(
                f"{self.name} was called {MAX_CALLS} times at one instant for {self.resource.kind} {key[1]}: "
                "each call changes the object and triggers another call. Write only when the object differs "
                "from the desired state. The watch is stopped."
            )
        self.calls += 1
        self.busy = True
        try:
            self._handler(change, self._copy_for_handler(obj, engine))
        finally:
            self.busy = False

    def _copy_for_handler(self, obj: Object, engine: Engine) -> Object:
        """Return a copy of *obj* for the handler, with annotation lookups recorded in the journal."""
        head = {"apiVersion": self.resource.group_version, "kind": self.resource.kind}
        obj = copy_json(obj)
        metadata = obj["metadata"]
        annotations = metadata.get("annotations")
        if not annotations:
            return {**head, **obj}
        subject = (self.resource.kind, metadata.get("namespace", ""), metadata["name"])

        def on_lookup(key: str) -> None:
            self.keys[key] = None
            # Use the plain dict lookup to avoid recording a second read.
            if dict.__contains__(annotations, key):
                engine.record_read(f"{self.name} (your function)", subject, annotation_path(key))

        return {**head, **obj, "metadata": {**metadata, "annotations": _TrackedAnnotations(annotations, on_lookup)}}


class Watches:
    """A cluster's watches, dispatched through the event queue in the order of the changes."""

    name = "watch"
    """The component name used for queued calls."""

    def __init__(self, engine: Engine, informers: Informers) -> None:
        self._engine = engine
        self._informers = informers
        self._all: list[Watch] = []
        """Stopped watches stay in the list, because queue entries refer to watches by index."""

    @property
    def has_watches(self) -> bool:
        """Whether any watch has ever been registered."""
        return bool(self._all)

    def __iter__(self) -> Iterator[Watch]:
        return (watch for watch in self._all if watch.active)

    def add(self, watch: Watch) -> None:
        """Register *watch* and queue events for the existing objects."""
        self._all.append(watch)
        watch.catch_up(self._informers)
        self._queue(len(self._all) - 1)

    def adopt(self, others: Watches) -> None:
        """Adopt the active watches from another state of the same cluster."""
        for watch in others._all:
            if watch.active:
                watch.queued = False
                watch.pending.clear()
                self.add(watch)

    def changed(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        """Queue a storage change for the watches on its resource."""
        obj = new if new is not None else old
        for number, watch in enumerate(self._all):
            if obj is not None and watch.active and watch.resource.group_resource == group_resource:
                watch.mark_pending(obj)
                self._queue(number)

    def _queue(self, number: int) -> None:
        # Queue at most one call per watch, and none while its handler is running.
        watch = self._all[number]
        if watch.pending and not (watch.queued or watch.busy):
            watch.queued = True
            self._engine.call_soon(self.name, "dispatch", number)

    def dispatch(self, number: int) -> None:
        """Deliver one change to a watch. This does nothing in a fork, which has no watches."""
        # A fork inherits queued calls but must not run the learner's handler.
        if number >= len(self._all):
            return
        watch = self._all[number]
        watch.queued = False
        if watch.active and watch.pending and not watch.busy:
            try:
                watch.dispatch(self._informers, self._engine)
            finally:
                # Deliver the remaining changes even if the handler raised an exception.
                self._queue(number)
