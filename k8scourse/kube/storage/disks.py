"""Disk contents, stored independently of API objects.

A disk outlives pods, claims and even its PersistentVolume. A new volume with the same handle sees the same files until
the disk itself is deleted.
"""

from collections.abc import Callable, Mapping
from typing import Any

from k8scourse.kube.storage.migration import migrated_disk
from k8scourse.simulation.state_log import Moment, StateLog

Files = Mapping[str, str]
"""File contents by path relative to the disk root. Copied on write."""

_EMPTY: Files = {}
_IDENTITY_FIELDS = {
    "azureFile": ("secretName", "shareName"),
    "fc": ("targetWWNs", "lun", "wwids"),
    "iscsi": ("targetPortal", "iqn", "lun"),
    "vsphereVolume": ("volumePath",),
}
"""Identifying fields of the other network volume types."""


def disk_of(source: Mapping[str, Any], node: str) -> str | None:
    """Return the disk behind a volume source on *node*, or None if it has none.

    *source* is the spec of a PersistentVolume or a volume of a pod.
    """
    if source.get("csi") is not None:
        return f"csi/{source['csi']['driver']}/{source['csi'].get('volumeHandle', '')}"
    if (migrated := migrated_disk(source, {})) is not None:
        return "/".join(("csi", *migrated))
    if source.get("nfs") is not None:
        return f"nfs/{source['nfs']['server']}{source['nfs']['path']}"
    for kind in ("hostPath", "local"):
        if source.get(kind) is not None:
            return f"node/{node}{source[kind]['path'].rstrip('/')}"
    for kind in source:
        if kind in _IDENTITY_FIELDS and source[kind] is not None:
            return "/".join([kind, *(str(source[kind].get(field, "")) for field in _IDENTITY_FIELDS[kind])])
    return None


def _split_disk_path(disk: str) -> tuple[str, str]:
    """Split a node or NFS disk into its file system name and a directory prefix ending in a slash."""
    if not disk.startswith(("node/", "nfs/")):
        return disk, ""
    kind, machine, *folders = disk.split("/")
    return f"{kind}/{machine}", "".join(f"{folder}/" for folder in folders if folder)


class Disks:
    """The files of all disks of a cluster."""

    __slots__ = ("_clock", "_files", "_history", "flush")

    def __init__(self) -> None:
        self._files: dict[str, Files] = {}
        self._history: StateLog[dict[str, Files]] | None = None
        self._clock: Callable[[], Moment] | None = None
        self.flush: Callable[[set[str]], None] = lambda _: None
        """Stores what running containers have written to the given disks. The kubelet sets it."""

    def read(self, disk: str) -> Files:
        """Return the files on a disk."""
        whole, folder = _split_disk_path(disk)
        files = self._files.get(whole, _EMPTY)
        return (
            {path[len(folder) :]: text for path, text in files.items() if path.startswith(folder)} if folder else files
        )

    def contents(self) -> dict[str, Files]:
        """Return the files of each file system. All directories of a node or an NFS server are one file system."""
        return self._files.copy()

    def keep_history(self, clock: Callable[[], Moment]) -> None:
        """Record each change from now on. That costs memory, so only a picture asks for it, and no fork goes on."""
        self._clock = clock
        self._history = self._history or StateLog(self.contents())

    def at(self, moment: Moment) -> Disks:
        """Return a copy with the files of a moment since `keep_history`."""
        clone = self.fork()
        if self._history:
            clone._files = self._history.at(moment).copy()
        return clone

    def _record(self) -> None:
        if self._history and self._clock:
            self._history.record(self._clock(), self.contents())

    def write(self, disk: str, changes: Mapping[str, str | None]) -> None:
        """Write files to a disk; None removes one."""
        if changes:
            whole, folder = _split_disk_path(disk)
            files = {**self.read(whole), **{folder + path: text for path, text in changes.items()}}
            self._files[whole] = {path: text for path, text in files.items() if text is not None}
            self._record()

    def clone(self, source: Mapping[str, Any], target: Mapping[str, Any]) -> None:
        """Copy the files of one volume spec's disk to another's."""
        if (original := disk_of(source, "")) and (copy := disk_of(target, "")):
            self.flush({original})
            self.write(copy, self.read(original))

    def erase(self, source: Mapping[str, Any]) -> None:
        """Delete the disk behind a volume spec. A host path is deleted on every node."""
        disk = disk_of(source, "")
        if disk is None:
            return
        whole, folder = _split_disk_path(disk)
        for name in [name for name in self._files if name.startswith("node/")] if whole == "node/" else [whole]:
            files = self._files.pop(name, _EMPTY)
            self.write(name, {path: text for path, text in files.items() if not path.startswith(folder)})
        self._record()

    def forget(self, prefix: str) -> None:
        """Delete the disks whose names begin with *prefix*, such as those of a pod that is gone."""
        for disk in [name for name in self._files if name.startswith(prefix)]:
            del self._files[disk]
        self._record()

    def fork(self) -> Disks:
        """An independent copy; files are shared."""
        clone = Disks()
        clone._files = self._files.copy()
        return clone
