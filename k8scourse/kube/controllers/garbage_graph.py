"""The garbage collector's graph of owner references.

Sources: pkg/controller/garbagecollector/{graph,graph_builder}.go
"""

from typing import NamedTuple

from k8scourse.kube.client.informers import Object

FOREGROUND = "foregroundDeletion"
ORPHAN = "orphan"


class OwnerChanges(NamedTuple):
    """How the owner references of an object have changed."""

    added: list[Object]
    removed: list[Object]
    unblocked: list[Object]
    """References that no longer block their owner's deletion, including removed ones."""


def owners_of(obj: Object) -> list[Object]:
    """The owner references of an object."""
    return obj["metadata"].get("ownerReferences") or []


def namespace_of(obj: Object) -> str:
    """The namespace of an object, empty for cluster-scoped ones."""
    return obj["metadata"].get("namespace", "")


def is_being_deleted(obj: Object) -> bool:
    """Whether the deletion of an object has begun."""
    return "deletionTimestamp" in obj["metadata"]


def has_finalizer(obj: Object, finalizer: str) -> bool:
    """Whether an object has this finalizer."""
    return finalizer in (obj["metadata"].get("finalizers") or ())


def policy_of(obj: Object) -> str:
    """The propagation policy that an object's own finalizers ask for."""
    if has_finalizer(obj, ORPHAN):
        return "Orphan"
    return "Foreground" if has_finalizer(obj, FOREGROUND) else "Background"


def waits_for(obj: Object | None, finalizer: str) -> bool:
    """Return whether an object is terminating and has *finalizer*."""
    return obj is not None and is_being_deleted(obj) and has_finalizer(obj, finalizer)


def same_coordinates(reference: Object, owner: Object) -> bool:
    """Return whether *reference* matches the apiVersion, kind and name of *owner*."""
    # The version counts, too: a reference to apps/v1beta1 finds no owner in apps/v1.
    return (
        reference["name"] == owner["metadata"]["name"]
        and reference["kind"] == owner["kind"]
        and reference["apiVersion"] == owner["apiVersion"]
    )


def blocks(obj: Object, owner: str) -> bool:
    """Return whether an object blocks the foreground deletion of the owner with uid *owner*."""
    return any(ref["uid"] == owner and ref.get("blockOwnerDeletion") for ref in owners_of(obj))


def reference_changes(old: Object | None, new: Object | None) -> OwnerChanges:
    """Compare the owner references of *old* and *new*, either of which may be None."""
    before = {ref["uid"]: ref for ref in owners_of(old)} if old is not None else {}
    after = {ref["uid"]: ref for ref in owners_of(new)} if new is not None else {}
    return OwnerChanges(
        added=[ref for uid, ref in after.items() if uid not in before],
        removed=[ref for uid, ref in before.items() if uid not in after],
        unblocked=[
            ref
            for uid, ref in before.items()
            if ref.get("blockOwnerDeletion") and not after.get(uid, {}).get("blockOwnerDeletion")
        ],
    )


class Graph:
    """All objects by uid, with their dependents in insertion order."""

    __slots__ = ("_dependents", "_objects")

    def __init__(self) -> None:
        self._objects: dict[str, Object] = {}
        self._dependents: dict[str, dict[str, None]] = {}

    def get(self, uid: str) -> Object | None:
        """Return the object with this uid, or None."""
        return self._objects.get(uid)

    def put(self, obj: Object) -> None:
        """Add or update an object."""
        self._objects[obj["metadata"]["uid"]] = obj

    def remove(self, uid: str) -> None:
        """Remove an object but keep the edges to its dependents."""
        self._objects.pop(uid, None)

    def link(self, dependent: str, owner: str) -> None:
        """Add an edge from *dependent* to *owner* (both uids)."""
        self._dependents.setdefault(owner, {})[dependent] = None

    def unlink(self, dependent: str, owner: str) -> None:
        """Remove the edge from *dependent* to *owner*."""
        dependents = self._dependents.get(owner)
        if dependents is not None:
            dependents.pop(dependent, None)
            if not dependents:
                del self._dependents[owner]

    def dependents(self, owner: str) -> list[Object]:
        """Return the dependents of the object with uid *owner*."""
        # Insertion order keeps deletions deterministic.
        return [self._objects[uid] for uid in self._dependents.get(owner, ()) if uid in self._objects]

    def possible_owners(self, obj: Object) -> list[Object]:
        """Return the objects that could keep *obj*: those in its scope that are not waiting for their dependents."""
        in_scope = [other for other in self._objects.values() if namespace_of(other) in ("", namespace_of(obj))]
        return [other for other in in_scope if not waits_for(other, FOREGROUND)]

    def fork(self) -> Graph:
        """An independent graph of the same objects."""
        clone = Graph()
        clone._objects = self._objects.copy()
        clone._dependents = {owner: dependents.copy() for owner, dependents in self._dependents.items()}
        return clone
