"""Which of its own code a container can overwrite or replace."""

from collections.abc import Iterator
from pathlib import PurePosixPath
from posixpath import basename
from stat import S_ISVTX
from typing import Literal, NamedTuple

from k8scourse.kube.images.image import Image
from k8scourse.kube.shell.machine import Machine
from k8scourse.kube.shell.paths import absolute
from k8scourse.kube.shell.tree import Directory, walk

Part = Literal["code", "libraries"]
Cause = Literal["root", "owner", "mode"]


class WritableCode(NamedTuple):
    """A file or a folder through which a program can be changed."""

    part: Part
    path: str
    cause: Cause


def code_folder(image: Image, machine: Machine) -> str:
    """Return the folder of the application's package, or the working directory if the program is not known."""
    application = image.application
    directory = application.directory_in(machine) if application else None
    return machine.directory if application is None or directory is None else f"{directory}/{application.package}"


def writable_code(image: Image, machine: Machine) -> list[WritableCode]:
    """Return one way to change the program's code and one to change its libraries, as far as there are any."""
    names = image.application.libraries if image.application else ()
    entries = filter(None, machine.variables.get("PYTHONPATH", "").split(":"))
    libraries = [absolute(entry, machine.directory) for entry in entries]
    libraries += [path for path, _ in walk(machine.files.root) if basename(path) in names]
    # Python looks in the working directory first, so a new file there takes the place of any module.
    code_paths = [*_paths_to(code_folder(image, machine), machine), machine.directory]
    library_paths = [path for folder in libraries for path in _paths_to(folder, machine)]
    found = []
    parts: dict[Part, list[str]] = {"code": code_paths, "libraries": library_paths}
    for part, paths in parts.items():
        for path in paths:
            if cause := _cause(path, machine):
                found.append(WritableCode(part, path, cause))
                break
    return found


def _paths_to(folder: str, machine: Machine) -> Iterator[str]:
    """Yield a folder, everything in it, and the folders above it, in which it could be exchanged for another."""
    yield folder
    node = machine.files.find(folder)
    if isinstance(node, Directory) and folder != "/":
        yield from (path for path, _ in walk(node, folder))
    for parent in map(str, PurePosixPath(folder).parents):
        above = machine.files.find(parent)
        # In a sticky folder, such as /tmp, users cannot rename what belongs to others.
        if above is not None and (not above.mode & S_ISVTX or above.owner.user == machine.identity.user):
            yield parent


def _cause(path: str, machine: Machine) -> Cause | None:
    node = machine.files.find(path)
    error = machine.write_error(f"{path.rstrip('/')}/new" if isinstance(node, Directory) else path)
    # An owner can change the mode, but not on a file system that is mounted read-only.
    is_owner = node is not None and node.owner.user == machine.identity.user
    if error and not (is_owner and error == "Permission denied"):
        return None
    if machine.identity.user == 0:
        return "root"
    return "owner" if is_owner else "mode"
