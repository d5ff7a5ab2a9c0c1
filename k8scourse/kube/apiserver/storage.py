"""API objects in the key-value store, under the keys that a real cluster uses.

Source: pkg/kubeapiserver/default_storage_factory_builder.go (SpecialDefaultResourcePrefixes)
"""

from collections.abc import Callable
from functools import lru_cache
from typing import Protocol

from k8scourse.kube.apiserver.encryption import Encryption
from k8scourse.kube.apiserver.managed_fields.ownership import FieldOwnership
from k8scourse.kube.etcd.store import Store
from k8scourse.kube.machinery.objects import Object

# Historical key prefixes that are still visible in etcd.
_SPECIAL_PREFIXES = {
    "replicationcontrollers": "controllers",
    "endpoints": "services/endpoints",
    "nodes": "minions",
    "services": "services/specs",
    "ingresses.networking.k8s.io": "ingress",
    # These API servers are embedded in kube-apiserver but keep their own key prefixes.
    "apiservices.apiregistration.k8s.io": "apiregistration.k8s.io/apiservices",
    "customresourcedefinitions.apiextensions.k8s.io": "apiextensions.k8s.io/customresourcedefinitions",
}
# A group with a domain other than k8s.io belongs to a custom resource.
_CUSTOM_GROUP_MARK = "."


class Listener(Protocol):
    """An observer that is notified after every write."""

    def changed(self, group_resource: str, old: Object | None, new: Object | None, /) -> None:
        """An object was created (old is None), updated, or deleted (new is None)."""


class ConsensusLog(Protocol):
    """The consensus hooks for a multi-member etcd. Methods raise ApiError."""

    def commit(self, *, is_deletion: bool = False) -> None:
        """Commit a log entry before a write."""

    def written(self) -> None:
        """Signal that the write has completed."""

    def check_quorum(self) -> None:
        """Confirm that the next read will be linearizable."""


@lru_cache(maxsize=1024)  # called for every read and write
def key_prefix(group_resource: str) -> str:
    """Return a resource's key prefix, such as /registry/pods/ or /registry/minions/.

    The prefix of a custom resource includes its group.
    """
    plural, _, group = group_resource.partition(_CUSTOM_GROUP_MARK)
    place = _SPECIAL_PREFIXES.get(group_resource)
    if place is None:
        # apps, batch and the like have no dot; networking.k8s.io has one.
        builtin = not group or "." not in group or group.endswith(".k8s.io")
        place = plural if builtin else f"{group}/{plural}"
    return f"/registry/{place}/"


def object_key(group_resource: str, namespace: str, name: str) -> str:
    """Return the storage key of an object."""
    prefix = key_prefix(group_resource)
    # Keys of cluster-scoped objects have no namespace segment.
    return f"{prefix}{namespace}/{name}" if namespace else prefix + name


def _noop() -> None:
    """Do nothing: without an API server, there is no compaction."""


class Storage:
    """Object storage in which each write creates one revision and notifies the listeners.

    Stored objects are immutable: readers may keep references, and writers must pass new objects.
    """

    __slots__ = ("cached_from", "catch_up", "encryption", "listeners", "log", "store")

    def __init__(self, store: Store) -> None:
        self.store = store
        self.listeners: list[Listener] = []
        """In registration order, which is deterministic."""
        self.log: ConsensusLog | None = None
        self.catch_up: Callable[[], None] = _noop
        """Applies pending compactions. Call it before reading history."""
        self.encryption = Encryption()
        self.cached_from = 0
        """The oldest revision in the watch caches, which survive compaction."""

    @property
    def revision(self) -> int:
        """The newest revision."""
        return self.store.revision

    def get(self, group_resource: str, namespace: str, name: str) -> Object | None:
        """Return the stored object, or None."""
        record = self.store.get(object_key(group_resource, namespace, name))
        return None if record is None else record.value

    def list(self, group_resource: str, namespace: str = "") -> list[Object]:
        """Return the objects in one namespace or in all, in key order."""
        prefix = key_prefix(group_resource)
        # Fast path: every write lists policies, quotas and limits, which most clusters do not have.
        if not self.store.may_have(prefix):
            return []
        if namespace:
            prefix += f"{namespace}/"
        return [record.value for _, record in self.store.range(prefix)]

    def ownership(self, group_resource: str, namespace: str, name: str) -> FieldOwnership | None:
        """Return the object's field ownership, or None if it is unknown."""
        record = self.store.get(object_key(group_resource, namespace, name))
        return None if record is None else record.companion

    def write(self, group_resource: str, obj: Object, ownership: FieldOwnership | None = None) -> Object:
        """Store *obj* without copying it, set its resourceVersion and notify the listeners.

        If *ownership* is None, as for a binding, the field managers are unchanged.
        """
        if self.log is not None:
            self.log.commit()
        metadata = obj["metadata"]
        key = object_key(group_resource, metadata.get("namespace", ""), metadata["name"])
        previous = self.store.get(key)
        # Set this first, because stored objects are immutable. There are no concurrent writes, so the next revision is
        # known.
        metadata["resourceVersion"] = str(self.store.revision + 1)
        # Bindings and evictions modify an object without owning any fields.
        if ownership is None and previous is not None:
            ownership = previous.companion
        self.store.put(key, obj, ownership)
        if self.log is not None:
            self.log.written()
        # Notify synchronously, so informers are up to date when the write returns (kube/client/informers.py).
        self.notify(group_resource, None if previous is None else previous.value, obj)
        return obj

    def notify(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        """Notify the listeners of a change."""
        for listener in self.listeners:
            listener.changed(group_resource, old, new)

    def remove(self, group_resource: str, namespace: str, name: str) -> None:
        """Remove an object and notify the listeners."""
        if self.log is not None:
            self.log.commit(is_deletion=True)
        previous = self.store.delete(object_key(group_resource, namespace, name))
        if previous is not None:
            if self.log is not None:
                self.log.written()
            self.notify(group_resource, previous.value, None)
