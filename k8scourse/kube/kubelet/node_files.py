"""The files of a node, as `hostPath` volumes show them.

A node has a few known files. Anything else in its system directories is not simulated, and other paths do not exist
until a pod creates them.

Source: pkg/volume/hostpath/host_path.go checkType, containerd internal/cri/opts/spec_linux_opts.go WithMounts
"""

from collections.abc import Collection
from hashlib import md5

from k8scourse.kube.kubelet import messages
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.paths import absolute, is_within
from k8scourse.kube.storage.disks import Disks

_EMPTY_DIRECTORIES = ("/home", "/media", "/mnt", "/srv", "/tmp")
_SYSTEM_DIRECTORIES = (
    *("/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/opt", "/proc", "/root", "/run", "/sbin", "/sys", "/usr"),
    "/var",
)
_OS_RELEASE = """PRETTY_NAME="Debian GNU/Linux 13 (trixie)"
NAME="Debian GNU/Linux"
VERSION_ID="13"
VERSION="13 (trixie)"
VERSION_CODENAME=trixie
ID=debian
"""
_KINDS = {
    "Directory": "directory",
    "File": "file",
    "Socket": "socket file",
    "CharDevice": "character device",
    "BlockDevice": "block device",
}


def _known_files(node: str) -> dict[str, str]:
    """Return the contents by path. A path that ends in a slash is a directory."""
    directories = (*_EMPTY_DIRECTORIES, *_SYSTEM_DIRECTORIES, "/var/lib/kubelet", "/var/log/pods")
    return {f"{path}/": "" for path in directories} | {
        "/etc/hostname": f"{node}\n",
        "/etc/machine-id": f"{md5(node.encode(), usedforsecurity=False).hexdigest()}\n",
        "/etc/os-release": _OS_RELEASE,
    }


def is_unlisted(path: str) -> bool:
    """Return whether a real node may have something at *path* that the simulator does not know."""
    path = absolute(path)
    return path not in _known_files("") and any(is_within(path, folder) for folder in _SYSTEM_DIRECTORIES)


def is_missing(path: str) -> bool:
    """Return whether a node lacks *path* until a pod creates it."""
    path = absolute(path)
    is_known = path in ("/", *_EMPTY_DIRECTORIES) or any(is_within(path, folder) for folder in _SYSTEM_DIRECTORIES)
    return not is_known


def host_mounts(pod: Object, container: Object) -> dict[str, str]:
    """Map the mount path of each hostPath volume to its path on the node, unless the kubelet may create that path."""
    sources = {
        volume["name"]: volume["hostPath"] for volume in pod["spec"].get("volumes") or () if "hostPath" in volume
    }
    return {
        mount["mountPath"].rstrip("/"): absolute(f"{source['path']}/{mount.get('subPath', '')}")
        for mount in container.get("volumeMounts") or ()
        if (source := sources.get(mount["name"])) and not source.get("type", "").endswith("OrCreate")
    }


def mounted_node_files(pod: Object, container: Object, node: str) -> dict[str, str]:
    """Return the node's known files that a container mounts, by their path in the container."""
    return {
        mount_path + path.removeprefix(source.rstrip("/")): text
        for mount_path, source in host_mounts(pod, container).items()
        for path, text in _known_files(node).items()
        if is_within(path.rstrip("/"), source)
    }


def type_error(source: Object, node: str, disks: Disks, mounted: Collection[str]) -> str:
    """Return why a hostPath does not have its declared type, or "". Pods have created the disks in *mounted*."""
    kind = _KINDS.get(source.get("type", ""))
    path = absolute(source["path"])
    if kind is None or is_unlisted(path):
        return ""
    disk = f"node/{node}"
    paths = [*_known_files(node), *(f"/{name}" for name in disks.read(disk))]
    created = [f"{name.removeprefix(disk)}/" for name in mounted if name.startswith(f"{disk}/")]
    is_file = path in paths or f"{path}/" in created
    is_directory = any(name.startswith(f"{path.rstrip('/')}/") for name in (*paths, *created))
    if (kind == "file" and is_file) or (kind == "directory" and is_directory):
        return ""
    return messages.HOST_PATH_TYPE.format(path=source["path"], kind=kind)
