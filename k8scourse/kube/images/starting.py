"""Checks whether a program in an image can be executed, using runc's error messages.

Source: opencontainers/runc libcontainer/standard_init_linux.go, which looks it up as Go's exec.LookPath does
"""

import json
from difflib import SequenceMatcher
from functools import cache, lru_cache
from importlib.resources import files
from posixpath import basename

from k8scourse.kube.images.image import Image
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.shell.paths import DEFAULT_PATH, absolute, is_within
from k8scourse.kube.shell.programs import KNOWN_PROGRAMS
from k8scourse.kube.shell.tree import ROOT, Directory, File, Link, Node, Owner, find, get, parts_of, resolve, walk

SHELLS = ("sh", "bash", "ash", "dash", "zsh", "ksh", "busybox")
"""The programs that run a script. BusyBox does so as `busybox sh`."""

_MIN_NAME_LENGTH, _MIN_SIMILARITY = 4, 0.8
_PROGRAM_FOLDERS = ("/bin/", "/sbin/", "/usr/bin/", "/usr/sbin/", "/usr/local/bin/", "/usr/local/sbin/")
_SYSTEM_DIRECTORIES = ("/usr/", "/bin/", "/sbin/", "/lib/", "/lib64/", "/opt/", "/nodejs/")
"""Directories in which an image may contain programs that the catalog does not list."""


def exec_error(image: Image, name: str, search: str, who: Owner = ROOT, directory: str = "") -> str | None:
    """Return the error that *who* would get when executing *name*, or None if it would start.

    A name without a slash is looked up in the PATH *search*. Other names are resolved against *directory*, by default
    the image's working directory.
    """
    is_standard = image.tree is None and "/" not in name and name in _standard_programs()
    if is_standard and not any(f"{folder.rstrip('/')}/" in _PROGRAM_FOLDERS for folder in search.split(":")):
        return _not_in_path(name)
    if image.programs and image.tree is None:
        is_system_program = "/" not in name or absolute(name, directory or image.workdir).startswith(_PROGRAM_FOLDERS)
        return missing_program(name) if is_system_program and basename(name) not in image.programs else None
    if "/" not in name:
        if image.tree is not None and _in_path(image.tree, name, search, who):
            return None
        if any(_may_have_been_copied(image, f"{folder}/{name}") for folder in search.split(":")):
            return None
        if image.lacks and is_likely_typo(name):
            return _not_in_path(name)
        known = image.tree is not None and (not image.is_open or name in image.lacks)
        return _not_in_path(name) if known or (image.tree is None and name in image.lacks) else None
    path = absolute(name, directory or image.workdir)
    if image.tree is not None and inaccessible_directory(image.tree, path, who):
        return f"exec: {go_quote(name)}: stat {name}: permission denied"
    node = find(image.tree, path) if image.tree is not None else None
    if node is None:
        # For a dangling link, what matters is whether its target may exist.
        if image.tree is not None and isinstance(find(image.tree, path, follow=False), Link):
            path = resolve(image.tree, path)
        in_base = image.is_open and path.startswith(_SYSTEM_DIRECTORIES) and basename(path) not in image.lacks
        is_certain = image.knows_files and not in_base and not _may_have_been_copied(image, path)
        is_lacking = image.tree is None and path.startswith(_SYSTEM_DIRECTORIES) and basename(path) in image.lacks
        return missing_program(name) if is_certain or is_lacking else None
    return exec_error_for_node(name, node, who)


def find_shell(image: Image) -> str | None:
    """Return the path or name of a shell in an image, or None. An image with unknown programs is taken to have one."""
    if image.tree is None:
        return next((name for name in ("sh", "bash") if exec_error(image, name, DEFAULT_PATH) is None), None)
    shells = []
    for path, _ in walk(image.tree):
        node = find(image.tree, path) if basename(path) in SHELLS else None
        if isinstance(node, File) and _is_executable(node, ROOT):
            shells.append(path)
    if shells:
        return min(shells, key=lambda path: SHELLS.index(basename(path)))
    return "sh" if image.is_open and "sh" not in image.lacks else None


def _may_have_been_copied(image: Image, path: str) -> bool:
    """Return whether a COPY of unlisted files may have added the program *path*."""
    # An application that is copied to / does not bring system programs with it.
    return any(
        is_within(path, one) and not (one == "/" and path.startswith(_SYSTEM_DIRECTORIES))
        for one in image.unknown_paths
    )


def exec_error_for_node(name: str, node: Node | None, who: Owner) -> str | None:
    """Return the error that *who* would get when executing *node* as *name*, or None."""
    if node is None:
        return missing_program(name)
    if isinstance(node, Directory):
        return f"exec: {go_quote(name)}: is a directory"
    return None if _is_executable(node, who) else f"exec: {go_quote(name)}: permission denied"


@cache
def _standard_programs() -> frozenset[str]:
    """Return the names of the programs in BusyBox and Debian."""
    return installed_programs("alpine") | installed_programs("ubuntu")


@cache
def installed_programs(image: str) -> frozenset[str]:
    """Return all programs of the official image with this short name, or an empty set if they are not known."""
    if image not in ("busybox", "alpine", "debian", "ubuntu"):
        return frozenset()
    names = json.loads(files("k8scourse.kube.images").joinpath("data/programs.json").read_text(encoding="utf-8"))
    lists = names["debian"].values() if image in ("debian", "ubuntu") else (names["busybox"], names["newer_busybox"])
    own = names[image] if image in ("alpine", "ubuntu") else ""
    return frozenset(" ".join((*lists, own)).split())


@lru_cache(maxsize=1024)
def is_likely_typo(name: str) -> bool:
    """Return whether *name* looks like a misspelling of a common program, such as `slep`."""
    # A program such as python3.12 differs from a known one only in its version.
    is_known = name in KNOWN_PROGRAMS or name.rstrip("0123456789.") in KNOWN_PROGRAMS
    if is_known or not _MIN_NAME_LENGTH <= len(name) <= 2 * max(map(len, KNOWN_PROGRAMS)):
        return False
    return name not in _standard_programs() and any(
        SequenceMatcher(None, name, known).ratio() > _MIN_SIMILARITY
        for known in KNOWN_PROGRAMS
        if len(known) >= _MIN_NAME_LENGTH
    )


def missing_program(name: str) -> str:
    """Return runc's error message for a missing executable."""
    if "/" in name:
        return f"exec: {go_quote(name)}: stat {name}: no such file or directory"
    return _not_in_path(name)


def _not_in_path(name: str) -> str:
    return f"exec: {go_quote(name)}: executable file not found in $PATH"


def _in_path(root: Directory, name: str, search: str, who: Owner) -> bool:
    return any(_is_executable(find(root, f"{folder}/{name}"), who) for folder in search.split(":") if folder)


def inaccessible_directory(root: Directory, path: str, who: Owner) -> str:
    """Return the first parent directory of *path* on which *who* lacks search permission, or ""."""
    parts = parts_of(resolve(root, path)) if who.user else []
    for end in range(1, len(parts)):
        if isinstance(node := get(root, parts[:end]), Directory) and not _allows(node.mode, node.owner, who):
            return "/" + "/".join(parts[:end])
    return ""


def _is_executable(node: Node | None, who: Owner) -> bool:
    return isinstance(node, File) and (not node.has_explicit_mode or _allows(node.mode, node.owner, who))


def _allows(mode: int, owner: Owner, who: Owner) -> bool:
    """Return whether *who* has execute permission. For root, any execute bit is sufficient."""
    if who.user == 0:
        return bool(mode & 0o111)
    shift = 6 if who.user == owner.user else 3 if who.group == owner.group else 0
    return bool(mode >> shift & 1)
