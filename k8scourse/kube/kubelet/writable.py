"""Determines which container paths are writable, based on the mounts, the user, and file ownership and modes.

Sources: pkg/kubelet/kubelet_pods.go makeMounts, containerd internal/cri/opts (mounts of every container)
"""

from collections.abc import Callable
from posixpath import dirname
from stat import S_ISGID
from typing import cast

from k8scourse.kube.component_helpers.pod_references import claim_name
from k8scourse.kube.images.image import Image
from k8scourse.kube.images.listening import API_BACKED_VOLUMES
from k8scourse.kube.kubelet.namespaces import block_file_system
from k8scourse.kube.kubelet.node_files import is_missing
from k8scourse.kube.kubelet.runtime import PodRuntime
from k8scourse.kube.kubelet.users import identity_of
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.filesystem import with_permissions
from k8scourse.kube.shell.paths import is_within
from k8scourse.kube.shell.process import WRITE, Identity
from k8scourse.kube.shell.tree import Directory, File, Node, Owner, find
from k8scourse.kube.storage.well_known import PROVISIONED_BY

_ALWAYS_WRITABLE = ("/dev", "/proc")
"""Always writable because they are not part of the image: devices, /dev/shm, /dev/termination-log."""
_READ_ONLY_VOLUME_TYPES = (*API_BACKED_VOLUMES, "image")
"""Volume types that are always mounted read-only."""
READ_ONLY = "Read-only file system"
DENIED = "Permission denied"
_ROOT_OWNED = ("/bin", "/etc", "/lib", "/opt", "/root", "/sbin", "/usr", "/var/cache")
"""In catalog images whose files are not listed, only root may write below these directories."""
_ROOT_OWNED_PARENTS = ("/", "/home", "/run", "/var", "/var/lib", "/var/log")
"""The same for directories whose subdirectories may belong to other users."""


def is_read_only(mount: Object, volume: Object) -> bool:
    """Return whether the mount, the volume source, or the volume type is read-only."""
    return bool(mount.get("readOnly")) or any(
        kind in _READ_ONLY_VOLUME_TYPES or (isinstance(source, dict) and source.get("readOnly"))
        for kind, source in volume.items()
    )


def mounted_folders(pod: Object, container: Object) -> frozenset[str]:
    """Return the mount points known to be directories. A subPath or hostPath mount may be a file."""
    of_host = {volume["name"] for volume in pod["spec"].get("volumes") or () if "hostPath" in volume}
    return frozenset(
        mount["mountPath"].rstrip("/")
        for mount in container.get("volumeMounts") or ()
        if not (mount.get("subPath") or mount.get("subPathExpr") or mount["name"] in of_host)
    )


def make_write_checker(pod: Object, container: Object, image: Image) -> Callable[[str], str]:
    """Return a function that maps a path to its write error or ""."""
    obstacle = write_obstacles(pod, container, image)
    return lambda path: obstacle(path)[0]


def write_obstacles(pod: Object, container: Object, image: Image) -> Callable[[str], tuple[str, str]]:
    """Return a function that maps a path to its write error and the cause, which are empty if it is writable."""
    who = identity_of(pod, container, image)
    context = container.get("securityContext") or {}
    volumes = {volume["name"]: volume for volume in pod["spec"].get("volumes") or ()}
    mounts = {_resolve_run(mount["mountPath"]): mount for mount in container.get("volumeMounts") or ()}

    def write_error(path: str) -> tuple[str, str]:
        path = _resolve_run(path)
        over = max((at for at in (*mounts, *_ALWAYS_WRITABLE) if is_within(path, at)), key=len, default=None)
        if over not in mounts and path.startswith(("/sys/", "/proc/sys/")) and not context.get("privileged"):
            return READ_ONLY, "only a privileged container can change kernel settings"
        if over is None:
            # The kubelet mounts this file separately.
            if context.get("readOnlyRootFilesystem") and path != "/etc/hosts":
                return READ_ONLY, "readOnlyRootFilesystem is set, and no volume is mounted there"
            if not _may_write(image, who, path):
                return DENIED, f"it runs as UID {who.user}, and the image does not give that user write access"
        elif (mount := mounts.get(over)) and is_read_only(mount, volumes.get(mount["name"], {})):
            return READ_ONLY, f"volume {mount['name']} is mounted read-only"
        return "", ""

    return write_error


def _resolve_run(path: str) -> str:
    """Follow the /var/run symlink that all distributions have."""
    return (path.removeprefix("/var") if is_within(path, "/var/run") else path).rstrip("/") or "/"


def volume_root(pod: Object, volume: Object, runtime: PodRuntime) -> Directory | None:
    """Return the top directory of a new, writable volume, or None if its mode and owner are unknown."""
    claimed = runtime.mounted.get(claim_name(pod, volume) or "")
    # fsGroup does not apply to host paths.
    if (host := (claimed["spec"] if claimed else volume).get("hostPath")) is not None:
        if claimed and PROVISIONED_BY in (claimed["metadata"].get("annotations") or {}):
            return Directory({}, 0o777)
        # Without a type, the runtime creates a missing path. That of a PersistentVolume is assumed to be prepared.
        is_left_to_runtime = not (claimed or host.get("type")) and is_missing(host["path"])
        return Directory({}, 0o755) if is_left_to_runtime or host.get("type") == "DirectoryOrCreate" else None
    if "emptyDir" not in volume and not block_file_system(pod, volume, runtime):
        return None
    root = Directory({}, 0o777 if "emptyDir" in volume else 0o755)
    return cast("Directory", with_fs_group(pod, root))


def with_fs_group(pod: Object, node: Node) -> Node:
    """Return a file or directory after the pod's fsGroup has been applied (pkg/volume/volume_linux.go)."""
    group = (pod["spec"].get("securityContext") or {}).get("fsGroup")
    if group is None:
        return node
    mode = node.mode | (S_ISGID | 0o770 if isinstance(node, Directory) else 0o660)
    is_guessed = isinstance(node, File) and not node.has_explicit_mode
    return with_permissions(node, mode | 0o111 * is_guessed, Owner(node.owner.user, group))


def _may_write(image: Image, who: Identity, path: str) -> bool:
    """Return whether the image's modes let *who* write *path*. Unknown modes are assumed to."""
    if "DAC_OVERRIDE" in who.capabilities or is_within(path, "/tmp") or is_within(path, "/var/tmp"):
        return True
    if image.tree is not None and path.startswith("/") and not image.may_hide(path):
        while (node := find(image.tree, path)) is None:
            path = dirname(path)
        return who.may(WRITE, node)
    is_standard = image.server is not None or (not image.listed and bool(image.lacks))
    # A server with its own user has prepared its directories for that user.
    if not is_standard or not who.user or (image.user and image.server is not None and not image.listed):
        return True
    if image.programs and image.tree is None:
        return dirname(path).startswith("/home/")
    return dirname(path) not in _ROOT_OWNED_PARENTS and not any(is_within(path, one) for one in _ROOT_OWNED)
