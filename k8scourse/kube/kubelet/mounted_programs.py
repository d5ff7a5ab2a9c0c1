"""Resolves executables that volume mounts provide or hide."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from k8scourse.kube.images.behavior import Images, image_of
from k8scourse.kube.images.listening import API_BACKED_VOLUMES
from k8scourse.kube.images.starting import exec_error_for_node
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.filesystem import FileSystem
from k8scourse.kube.shell.machine import Machine
from k8scourse.kube.shell.process import Identity
from k8scourse.kube.shell.tree import EMPTY, File, Node, Owner, find


class MountedExecutable(NamedTuple):
    """Whether a path inside a volume can be executed."""

    runs: bool
    error: str | None = None
    """The container runtime's error message if it cannot."""


class _Mount(NamedTuple):
    mount_path: str
    sub_path: str
    """The mounted subPath, or "" for the whole volume."""
    volume: Object


def _mounts(pod: Object, container: Object) -> Iterator[_Mount]:
    volumes = {volume["name"]: volume for volume in pod["spec"].get("volumes") or ()}
    for mount in container.get("volumeMounts") or ():
        if mount["name"] in volumes:
            below = (mount.get("subPath") or "").strip("/")
            yield _Mount(mount["mountPath"].rstrip("/"), below, volumes[mount["name"]])


def _covers(mount: _Mount, path: str) -> bool:
    return path == mount.mount_path or path.startswith(f"{mount.mount_path}/")


def comes_from_volume(container: Object, paths: Sequence[str]) -> bool:
    """Return whether any of *paths* is inside a volume mount."""
    places = [mount["mountPath"].rstrip("/") for mount in container.get("volumeMounts") or ()]
    return any(path == place or path.startswith(f"{place}/") for path in paths for place in places)


def overlay_mounts(pod: Object, container: Object, files: FileSystem, images: Images) -> None:
    """Remove the files that mounts hide, and add those of image volumes."""
    for mount in sorted(_mounts(pod, container), key=lambda mount: mount.mount_path):
        source = mount.volume.get("image")
        node = find(image_of(source["reference"], images).tree or EMPTY, f"/{mount.sub_path}") if source else None
        files.store(mount.mount_path, node)


def mode_error(name: str, node: Node | None, who: Identity) -> str | None:
    """Return the runtime's error for executing *node*, considering all groups of the process."""
    group = node.owner.group if node is not None and node.owner.group in who.groups else who.group
    return exec_error_for_node(name, node, Owner(who.user, group))


def check_mounted_executable(
    name: str, path: str, pod: Object, container: Object, images: Images, machine: Machine
) -> MountedExecutable | None:
    """Check whether the process can execute *name* at *path*. Return None if *path* is not inside a volume."""
    over = [mount for mount in _mounts(pod, container) if _covers(mount, path)]
    if not over:
        return None
    mount = max(over, key=lambda one: len(one.mount_path))
    volume = mount.volume
    if volume.get("image"):
        image = image_of(volume["image"]["reference"], images)
        if image.tree is None or image.is_open:
            return MountedExecutable(runs=True)
        node = find(image.tree, f"/{mount.sub_path}{path[len(mount.mount_path) :]}")
    else:
        node = machine.files.find(path)
        is_complete = volume.keys() & API_BACKED_VOLUMES or (
            "emptyDir" in volume and _is_only_container(pod, container)
        )
        if not is_complete and not (isinstance(node, File) and machine.knows_modes(path)):
            return MountedExecutable(runs=True)  # another writer may have put the program there
    error = mode_error(name, node, machine.identity)
    return MountedExecutable(error is None, error)


def _is_only_container(pod: Object, container: Object) -> bool:
    """Return whether the pod has no other container that could write to its volumes."""
    spec = pod["spec"]
    return not spec.get("initContainers") and not spec.get("ephemeralContainers") and len(spec["containers"]) == 1
