"""Persists the files that containers write to their volumes.

A process's writes are computed lazily from its command (kube/shell/). They are flushed to the disks when the
process exits or before the files are read, so that other pods see them.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from k8scourse.kube.client.informers import Informers
from k8scourse.kube.component_helpers.pod_references import claim_name
from k8scourse.kube.images.image import Image
from k8scourse.kube.kubelet.environment import expand, variables_of
from k8scourse.kube.kubelet.runtime import ContainerRuntime, PodRuntime, container_id
from k8scourse.kube.kubelet.writable import is_read_only
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.filesystem import StoredFile
from k8scourse.kube.shell.paths import is_within
from k8scourse.kube.shell.tree import WHITEOUT, Directory, Owner
from k8scourse.kube.storage.disks import Disks, disk_of
from k8scourse.kube.storage.well_known import CLAIMS, VOLUMES

Changes = Mapping[str, str | None]
"""Maps paths to their new content, or to None if removed.

Disks are stored outside the kubelet (`context.disks`), because a volume can outlive pods and nodes.
"""


class Mount(NamedTuple):
    """A disk directory that is mounted in a container."""

    mount_path: str
    """The mount path, without a trailing slash."""
    disk: str
    sub_path: str
    """The mounted subdirectory with a trailing slash, or "" for the whole disk."""
    read_only: bool
    is_from_image: bool = False
    """Whether it stands for a VOLUME of the image."""


def disk_mounts(pod: Object, container: Object, runtime: PodRuntime, informers: Informers) -> tuple[Mount, ...]:
    """Return a container's disk-backed mounts, which exclude ConfigMaps, Secrets, and similar volumes."""
    mounts = container.get("volumeMounts") or ()
    volumes = {volume["name"]: volume for volume in pod["spec"].get("volumes") or ()} if mounts else {}
    found: list[Mount] = []
    for mount in mounts:
        disk = _disk(pod, volumes.get(mount["name"], {}), runtime, informers)
        if disk is not None:
            folder = _sub_path(pod, container, mount, runtime, informers).strip("/")
            read_only = is_read_only(mount, volumes[mount["name"]])
            found.append(Mount(mount["mountPath"].rstrip("/"), disk, folder and f"{folder}/", read_only))
    return tuple(found)


def hiding_volumes(container: Object, image: Image) -> dict[str, str]:
    """Return the image's VOLUME paths that hide a part of a mount, each with the path of that mount.

    The runtime gives each VOLUME a directory that ends with the container, unless the Pod mounts exactly that path.

    Source: containerd internal/cri/server/container_create.go (volumeMounts)
    """
    if not image.volumes:
        return {}
    paths = sorted(mount["mountPath"].rstrip("/") for mount in container.get("volumeMounts") or ())
    uncovered = [volume for volume in image.volumes if volume not in paths]
    return {volume: path for volume in uncovered for path in paths if is_within(volume, path)}


def image_mounts(pod: Object, container: Object, runtime: PodRuntime, image: Image) -> tuple[Mount, ...]:
    """Return a mount for each of `hiding_volumes`. Any other VOLUME behaves like the writable layer."""
    hidden = hiding_volumes(container, image)
    if not hidden:
        return ()
    layer = writable_layer(pod, container, runtime.containers.get(container["name"]) or ContainerRuntime())
    return tuple(layer._replace(mount_path=path, sub_path=f"{path[1:]}/", is_from_image=True) for path in hidden)


def _sub_path(pod: Object, container: Object, mount: Object, runtime: PodRuntime, informers: Informers) -> str:
    if not mount.get("subPathExpr"):
        return mount.get("subPath", "")
    state = runtime.containers.get(container["name"]) or ContainerRuntime()
    return expand(mount["subPathExpr"], variables_of(pod, container, runtime, state, informers))


def _disk(pod: Object, volume: Object, runtime: PodRuntime, informers: Informers) -> str | None:
    metadata, node = pod["metadata"], runtime.node
    # An emptyDir survives container restarts and is deleted with the pod.
    if volume.get("emptyDir") is not None or volume.get("csi") is not None:
        return f"{pod_disk_prefix(metadata['uid'])}{volume['name']}"
    name = claim_name(pod, volume)
    if name is None:
        # Neither claim nor emptyDir: perhaps a hostPath, which is the node's own disk.
        return disk_of(volume, node)
    if name in runtime.mounted:
        return disk_of(runtime.mounted[name]["spec"], node)
    # An ephemeral container may mount a claim that no other container uses.
    claim = informers.get(CLAIMS, name, metadata["namespace"])
    found = informers.get(VOLUMES, claim["spec"].get("volumeName", "")) if claim is not None else None
    return disk_of(found["spec"], node) if found is not None else None


def pod_disk_prefix(uid: str) -> str:
    """Return the name prefix of a pod's own disks."""
    return f"pod/{uid}/"


def writable_layer(pod: Object, container: Object, state: ContainerRuntime) -> Mount:
    """Return the mount for the container's writable layer."""
    name = container_id(pod["metadata"]["uid"], container["name"], state.serial)
    # The name includes the start count, so a restarted container gets an empty writable layer.
    return Mount("", f"{pod_disk_prefix(pod['metadata']['uid'])}{name}", "", read_only=False)


def container_files[Content: str | None](
    mounts: Iterable[Mount], files: Mapping[str, Mapping[str, Content]]
) -> dict[str, Content | str]:
    """Return {container path: content} for *mounts*. *files* is keyed by disk."""
    found: dict[str, Content | str] = {}
    for mount in mounts:
        disk = files.get(mount.disk, {})
        if mount.is_from_image:
            found = {path: text for path, text in found.items() if not path.startswith(f"{mount.mount_path}/")}
        # The kubelet creates a missing subPath with the mode of the volume's top directory.
        if isinstance(top := disk.get(""), StoredFile) and mount.sub_path and mount.sub_path[:-1] not in disk:
            found[f"{mount.mount_path}/"] = StoredFile.of(Directory({}, top.node.mode, Owner(0, top.node.owner.group)))
        for path, text in disk.items():
            if path.startswith(mount.sub_path):
                found[f"{mount.mount_path}/{path[len(mount.sub_path) :]}"] = text
            elif f"{path}/" == mount.sub_path:
                found[mount.mount_path] = text
    return found


def write(disks: Disks, mounts: Iterable[Mount], changes: Changes) -> None:
    """Write a container's file changes to its disks."""
    for disk, files in disk_changes(mounts, changes).items():
        disks.write(disk, files)


def disk_changes(mounts: Iterable[Mount], changes: Changes) -> dict[str, dict[str, str | None]]:
    """Group a container's file changes by the disk of the deepest matching mount."""
    # /data/cache and /data may be different volumes.
    by_depth = sorted(mounts, key=lambda mount: len(mount.mount_path), reverse=True)
    by_disk: dict[str, dict[str, str | None]] = {}
    for path, text in changes.items():
        mount = next((one for one in by_depth if path.startswith(f"{one.mount_path}/")), None)
        # Writes to read-only mounts are discarded.
        if mount is not None and not mount.read_only:
            # The writable layer must hide a deleted file, which may come from the image.
            stored = StoredFile.of(WHITEOUT) if text is None and not mount.mount_path else text
            by_disk.setdefault(mount.disk, {})[f"{mount.sub_path}{path[len(mount.mount_path) + 1 :]}"] = stored
    return by_disk


def record_initial_files(state: ContainerRuntime, mounts: Iterable[Mount], disks: Disks) -> None:
    """Record the initial disk contents from which the container's process is simulated."""
    # No copy is needed, because disk contents are replaced rather than mutated.
    state.found = {mount.disk: disks.read(mount.disk) for mount in mounts}
    state.written = {}


def flush_changes(state: ContainerRuntime, mounts: tuple[Mount, ...], disks: Disks, changes: Changes) -> None:
    """Write the process's changes since the last flush."""
    known = state.written or {}
    # Skip earlier changes, which another container may have overwritten since.
    write(disks, mounts, {path: text for path, text in changes.items() if path not in known or known[path] != text})
    state.written = dict(changes)
