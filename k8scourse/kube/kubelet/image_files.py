"""What is known about the files of an image that the simulator does not list completely.

A path that is not listed is one of three kinds. If it is *absent*, a real container certainly lacks it, so nothing can
be created below it. If it is *unlisted*, a real container probably has it, so reading it is not simulated. Any other
path cannot be read, but is assumed to be a directory if a process creates a file in it.
"""

import re
from functools import cache
from posixpath import basename, dirname, join

from k8scourse.kube.images.builder.known_images import BUSYBOX_FOLDERS
from k8scourse.kube.images.image import Image
from k8scourse.kube.images.listening import volume_at
from k8scourse.kube.kubelet import node_files
from k8scourse.kube.kubelet.mounted_programs import comes_from_volume
from k8scourse.kube.kubelet.node_files import host_mounts
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.builtins import SHELLS
from k8scourse.kube.shell.filesystem import FileSystem
from k8scourse.kube.shell.paths import is_within
from k8scourse.kube.shell.tree import Directory, Link

_SYSTEM_DIRECTORIES = ("bin", "boot", "dev", "etc", "lib", "lib64", "proc", "run", "sbin", "sys", "usr", "var")
_EMPTY_DIRECTORIES = ("home", "media", "mnt", "opt", "root", "srv", "tmp")
_BUSYBOX = " ".join(path[1:] for path in (*BUSYBOX_FOLDERS, "/dev/shm", "/var/run"))
_DISTRIBUTION = "bin dev/shm etc home lib media mnt opt proc run sbin srv sys usr var/cache var/lib var/log var/tmp"
_SYSTEM_FILES = re.compile(
    r"((/usr(/local)?)?/(s?bin|lib|lib64)|/usr/share|/etc/(\w+-release|debian_version|group|issue|ssl)"
    r"|/etc/(localtime|mtab|network|nsswitch\.conf|passwd|shadow))(/|$)|(/var)?/run/.*\.pid$"
)
"""Matches the files that every image with a shell has, and the PID files of servers."""
_DISTRIBUTION_FILES = re.compile(
    r"/docker-entrypoint|/usr/(include|libexec|local)(/|$)"
    r"|(/etc|/run|/var/(cache|lib|log|run))/(ap[kt]|dpkg|mongo\w*|mysqld?|nginx|postgresql|rabbitmq|redis)(/|$)"
    r"|/etc/(bash\.bashrc|cron\.\w+|default|fstab|init\.d|profile(\.d)?|protocols|services|shells|timezone)(/|$)"
)
"""Matches the further files of Alpine, Debian and the servers that are built on them."""
_MIXED_DIRECTORIES = ("/etc", "/usr", "/var", "/run", "/var/cache", "/var/lib", "/var/log")


def _is_busybox(image: Image) -> bool:
    return bool(image.passwd)


def is_known(image: Image) -> bool:
    """Return whether the simulator has all of an image's variables and top-level files."""
    return image.knows_files if image.tree is not None else image.listed or _is_busybox(image)


def initial_files(image: Image, container: Object) -> FileSystem:
    """Return the files of an image or, if they are not listed, its standard directories."""
    if image.tree is not None:
        return FileSystem(root=image.tree)
    files = FileSystem(root=_directories(_BUSYBOX if _is_busybox(image) else _DISTRIBUTION))
    if image.passwd:
        files.overlay({"/etc/passwd": image.passwd})
    elif not any(is_within(mount["mountPath"], "/run") for mount in container.get("volumeMounts") or ()):
        # In reality, /var/run links to /run. Mounts keep the path in the manifest, so this link points the other way.
        files.store("/run/secrets", Link("/var/run/secrets"))
    if image.server is not None and image.server.data and image.server.data[1].startswith("/data"):
        files.overlay({f"{image.server.data[1]}/": ""})
    return files


@cache
def _directories(names: str) -> Directory:
    files = FileSystem({f"/{name}/": "" for name in names.split()})
    files.store("/tmp", Directory({}, 0o1777))
    files.store("/root", Directory({}, 0o700))
    return files.root


def is_absent(image: Image, pod: Object, container: Object, path: str) -> bool:
    """Return whether the image certainly lacks *path*, which is outside of all volumes."""
    if is_unlisted(image, pod, container, path) or path == "/dev/shm":
        return False
    if not image.may_hide(path) and not image.is_open:
        return True
    if (image.listed and image.tree is None) or any(is_within(path, one) for one in image.unknown_paths):
        return False
    top, _, rest = path[1:].partition("/")
    if _is_busybox(image) or (top == "tmp" and rest):
        return True
    is_standard = image.programs or image.server is not None or not image.may_hide(path)
    return bool(is_standard) and top not in _SYSTEM_DIRECTORIES and (bool(rest) or top not in _EMPTY_DIRECTORIES)


def is_partly_listed(image: Image, pod: Object, container: Object, folder: str) -> bool:
    """Return whether a real container probably has more entries in *folder* than the simulator lists."""
    if image.tree is not None and not host_mounts(pod, container):
        return False
    if image.tree is None and folder in _MIXED_DIRECTORIES and not comes_from_volume(container, [folder]):
        return True
    return is_unlisted(image, pod, container, join(folder, "entry"))


def is_unlisted(image: Image, pod: Object, container: Object, path: str) -> bool:
    """Return whether a real container probably has *path*, although the simulator does not list it."""
    for mount_path, source in host_mounts(pod, container).items():
        if is_within(path, mount_path) and "hostPath" in volume_at(pod, container, path):
            return node_files.is_unlisted(source + path.removeprefix(mount_path))
    if "image" in volume_at(pod, container, path):
        return True
    if comes_from_volume(container, [path]) or re.match(r"(/var)?/run/secrets\b", path):
        return False
    if re.match(r"/(proc|sys|dev(?!/shm)|etc/(hostname|hosts|resolv\.conf))(/|$)", path):
        return True
    if image.root and is_within(path, image.root):
        return False
    if not image.may_hide(path):
        return image.is_open and bool(_SYSTEM_FILES.match(path))
    if image.tree is None and not (image.listed or image.lacks or image.programs or image.server):
        # An application's image may contain anything, and its own program may create any file.
        is_replaced = container.get("command") or basename("".join(container.get("args", ())[:1])) in SHELLS
        return not (is_replaced and is_within(path, "/tmp"))
    if _SYSTEM_FILES.match(path) or (not _is_busybox(image) and _DISTRIBUTION_FILES.match(path)):
        return True
    configs = map(dirname, image.server.config if image.server else ())
    return any(is_within(path, one) for one in (*configs, *image.unknown_paths))
