"""An index of storage objects by kind and name, and of unbound volumes by class."""

from collections.abc import Iterable, Mapping
from typing import Any

from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.machinery.objects import Object, ObjectKey

KINDS = (
    "PersistentVolumeClaim",
    "PersistentVolume",
    "StorageClass",
    "CSIDriver",
    "CSINode",
    "CSIStorageCapacity",
    "VolumeAttachment",
)
_NONE: dict[Any, Any] = {}
_NO_CLAIM: ObjectKey = ("", "")
"""The claim key of volumes without a claimRef."""


class StorageObjects:
    """The storage objects of a cluster. Objects are replaced, never mutated."""

    __slots__ = ("_by_kind", "_on_node", "_open", "most_taken")

    def __init__(self, objects: Iterable[Object] = ()) -> None:
        self._by_kind: dict[str, dict[tuple[str, str], Object]] = {}
        self._open: dict[tuple[str, ObjectKey], dict[str, Object]] = {}
        self._on_node: dict[str, dict[str, Object]] = {}
        self.most_taken: dict[str, tuple[object, int]] = {}
        """The scheduler's cached attachment count per node and the pods it applies to. Stale entries are removed."""
        for obj in objects:
            self.set(obj["kind"], obj["metadata"].get("namespace", ""), obj["metadata"]["name"], obj)

    def set(self, kind: str, namespace: str, name: str, obj: Object | None) -> None:
        """Add or replace an object, or remove it if *obj* is None."""
        objects = self._by_kind.setdefault(kind, {})
        old = objects.pop((namespace, name), None) if obj is None else objects.get((namespace, name))
        if obj is not None:
            objects[namespace, name] = obj
        if kind == "PersistentVolume":
            if old is not None:
                self._open.get(_index_key(old), _NONE).pop(name, None)
            if obj is not None and (obj.get("status") or {}).get("phase") != "Bound":
                self._open.setdefault(_index_key(obj), {})[name] = obj
        elif kind == "VolumeAttachment" and (either := obj or old):
            node = either["spec"]["nodeName"]
            self.most_taken.pop(node, None)
            self._on_node.setdefault(node, {})[name] = either
            if obj is None:
                del self._on_node[node][name]
        elif kind == "PersistentVolumeClaim" and obj is None:
            self.most_taken.clear()  # its attachment is now orphaned

    def attachments_on(self, node: str) -> Iterable[Object]:
        """Return the VolumeAttachments of a node."""
        return self._on_node.get(node, _NONE).values()

    def claim(self, namespace: str, name: str) -> Object | None:
        """Return the named PersistentVolumeClaim, or None."""
        return self._by_kind.get("PersistentVolumeClaim", _NONE).get((namespace, name))

    def volume(self, name: str) -> Object | None:
        """Return the named PersistentVolume, or None."""
        return self._by_kind.get("PersistentVolume", _NONE).get(("", name))

    def storage_class(self, name: str) -> Object | None:
        """Return the named StorageClass, or None."""
        return self._by_kind.get("StorageClass", _NONE).get(("", name))

    def driver(self, name: str) -> Object | None:
        """Return the named CSIDriver, or None."""
        return self._by_kind.get("CSIDriver", _NONE).get(("", name))

    def csi_node(self, name: str) -> Object | None:
        """Return the named CSINode, or None."""
        return self._by_kind.get("CSINode", _NONE).get(("", name))

    def all(self, kind: str) -> Iterable[Object]:
        """Return all objects of a kind."""
        return self._by_kind.get(kind, _NONE).values()

    def unbound_volumes(self, storage_class: str, claim: ObjectKey) -> Mapping[str, Object]:
        """Return the unbound volumes of a class that are not reserved for another claim, by name."""
        # Indexed by claim because most unbound volumes are reserved during bulk provisioning.
        reserved = self._open.get((storage_class, claim), _NONE)
        free = self._open.get((storage_class, _NO_CLAIM), _NONE)
        return {**free, **reserved} if free and reserved else free or reserved

    def fork(self) -> StorageObjects:
        """Return an independent index that shares the objects."""
        clone = StorageObjects()
        clone._by_kind = {kind: objects.copy() for kind, objects in self._by_kind.items()}
        clone._open = {name: volumes.copy() for name, volumes in self._open.items()}
        clone._on_node = {node: attachments.copy() for node, attachments in self._on_node.items()}
        return clone


def _index_key(volume: Object) -> tuple[str, ObjectKey]:
    reference = volume["spec"].get("claimRef") or {}
    return class_of(volume), (reference.get("namespace", ""), reference.get("name", ""))
