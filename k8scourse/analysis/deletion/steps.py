"""Data types that describe the steps of a cascading deletion."""

from typing import NamedTuple

from k8scourse.cluster.origins import Reference
from k8scourse.kube.machinery.objects import Object

BACKGROUND, FOREGROUND, ORPHAN = "Background", "Foreground", "Orphan"
POLICIES = (BACKGROUND, FOREGROUND, ORPHAN)

DELETED, WAITS, ORPHANED, ADOPTED, CREATED = "gone", "terminating", "orphaned", "adopted", "created"
"""Step types: the object is removed, starts terminating, loses an owner, is adopted, or is created."""

YOU = "you"
USER_REQUESTED = "you requested its deletion"
STOPPED = "its containers have stopped"


class DeletionStep(NamedTuple):
    """A change to one object during a deletion."""

    time: int
    """Nanoseconds after the request."""
    what: str
    """DELETED, WAITS, ORPHANED, ADOPTED, or CREATED."""
    object: Reference
    by: str
    """The actor: YOU, or a component such as garbage-collector-controller or kubelet."""
    reason: str
    """The reason recorded in the journal."""
    owner: str = ""
    """The kind and name of the adopting controller."""


class PendingDeletion(NamedTuple):
    """An object that is stuck terminating."""

    object: Reference
    reason: str


class DeletionTrace(NamedTuple):
    """The ordered steps of a deletion and the objects that are still terminating afterward."""

    steps: tuple[DeletionStep, ...]
    pending: tuple[PendingDeletion, ...]


def reference(obj: Object) -> Reference:
    """Return the (kind, namespace, name) of an object."""
    metadata = obj["metadata"]
    return obj["kind"], metadata.get("namespace", ""), metadata["name"]


def describe_blockers(finalizers: list[str], *, kubelet: bool) -> str:
    """Describe what blocks a pending deletion."""
    if finalizers:
        return f"waits for its finalizers: {', '.join(finalizers)}"
    return "waits for its kubelet" if kubelet else "waits"
