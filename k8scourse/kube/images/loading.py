"""The checks that the kernel and the dynamic loader make after the runtime has found a program.

Sources: execve(2), ld.so(8)
"""

from posixpath import basename, dirname
from typing import NamedTuple

from k8scourse.kube.images.image import Image
from k8scourse.kube.images.starting import exec_error
from k8scourse.kube.shell.paths import DEFAULT_PATH, absolute, is_within
from k8scourse.kube.shell.tree import Binary, Directory, File, find, locate, walk

GLIBC_LOADER, MUSL_LOADER = "/lib64/ld-linux-x86-64.so.2", "/lib/ld-musl-x86_64.so.1"
LIBC = "/usr/lib/x86_64-linux-gnu/libc.so.6"
_NODE_PLATFORMS = ("linux/amd64", "linux/386")
_SOURCE_SUFFIXES = (".sh", ".py", ".js", ".mjs", ".ts", ".rb", ".pl", ".php", ".go", ".jar", ".dll")
_EXEC_FAILED, _CANNOT_EXECUTE, _NOT_FOUND = 255, 126, 127


class LoadError(NamedTuple):
    """The exit code and log line of a program that cannot start, and the cause in plain words."""

    code: int
    message: str
    cause: str = ""


def glibc_version(root: Directory) -> int:
    """Return the minor version of glibc in a file system, or 0 if it is unknown."""
    libc = find(root, LIBC)
    return libc.binary.glibc if isinstance(libc, File) and libc.binary else 0


def load_error(image: Image, name: str, search: str, directory: str) -> LoadError | None:
    """Return why the program *name* fails before its first instruction, or None if no reason is known."""
    if image.tree is None:
        return None
    path = locate(image.tree, name, search, directory)
    file = find(image.tree, path) if path else None
    shown = name if "/" in name else path or name
    if image.platform not in _NODE_PLATFORMS and not (isinstance(file, File) and file.binary):
        return _wrong_platform(shown, image.platform)
    if not isinstance(file, File):
        return None
    if file.binary is not None:
        return _binary_error(image, image.tree, shown, file.binary)
    text = file.content or ""
    # A step that is not simulated may have replaced a placeholder with a binary, or run dos2unix.
    is_certain = image.knows_files or (text.startswith("#!") and not image.converts_scripts)
    return _script_error(image, shown, text, search) if text and is_certain else None


def _program_file(image: Image, name: str, search: str, directory: str) -> File | None:
    """Return the file of the program *name*, or None if the image does not list one."""
    path = locate(image.tree, name, search, directory) if image.tree else None
    file = find(image.tree, path) if image.tree and path else None
    return file if isinstance(file, File) else None


def shell_load_error(image: Image, search: str, name: str, directory: str) -> LoadError | None:
    """Return why a shell fails to execute a file of the image, or None if no reason is known."""
    file = _program_file(image, name, search, directory)
    if file is None:
        return None
    if "/" in name and image.knows_files and file.has_explicit_mode and not file.mode & 0o111:
        return LoadError(_CANNOT_EXECUTE, f"sh: {name}: Permission denied", f"{name} has the mode {file.mode:04o}")
    # A shell runs a script without a #! line itself.
    is_loaded = file.binary is not None or (file.content or "").startswith("#!")
    error = load_error(image, name, search, directory) if is_loaded else None
    if error is None or error.code != _EXEC_FAILED:
        return error
    code, text = (_CANNOT_EXECUTE, "Exec format error") if "format" in error.message else (_NOT_FOUND, "not found")
    return LoadError(code, f"sh: {name}: {text}", error.cause)


def binary_of(image: Image, name: str, search: str, directory: str) -> Binary | None:
    """Return the requirements of the program *name* if a simulated compiler has built it, or None."""
    file = _program_file(image, name, search, directory)
    return None if file is None else file.binary


def is_application(image: Image, search: str, name: str, directory: str) -> bool:
    """Return whether *name* is the image's own program, even if a simulated utility has the same name."""
    if binary_of(image, name, search, directory) is not None:
        return True
    path = absolute(name, directory)
    # A link may be the interpreter of a virtual environment, which has its own packages.
    is_unlisted = "/" in name and image.tree is not None and not isinstance(find(image.tree, path, follow=False), File)
    is_standard = dirname(path) in DEFAULT_PATH.split(":")
    return is_unlisted and not is_standard and any(is_within(path, one) for one in image.unknown_paths)


def _wrong_platform(name: str, platform: str) -> LoadError:
    return LoadError(
        _EXEC_FAILED,
        f"exec {name}: exec format error",
        f"{name} was built for {platform}, but the node runs linux/amd64",
    )


def _binary_error(image: Image, root: Directory, name: str, binary: Binary) -> LoadError | None:
    if binary.platform not in _NODE_PLATFORMS:
        return _wrong_platform(name, binary.platform)
    if not binary.loader or not image.knows_libraries:
        return None
    if find(root, binary.loader) is None:
        libc = "musl" if binary.loader == MUSL_LOADER else "glibc"
        cause = f"{name} is dynamically linked against {libc}, but the image lacks its loader {binary.loader}"
        return LoadError(_EXEC_FAILED, f"exec {name}: no such file or directory", cause)
    for library in () if image.is_open else binary.libraries:
        if all(basename(path) != library for path, _ in walk(root)):
            message = (
                f"{name}: error while loading shared libraries: {library}: cannot open shared object file: "
                "No such file or directory"
            )
            return LoadError(_NOT_FOUND, message, f"{name} needs the library {library}, which the image lacks")
    if 0 < (version := glibc_version(root)) < binary.glibc:
        message = (
            f"{name}: {LIBC.removeprefix('/usr')}: version `GLIBC_2.{binary.glibc}' not found (required by {name})"
        )
        return LoadError(1, message, f"{name} was linked against a newer glibc than the image's 2.{version}")
    return None


def _script_error(image: Image, name: str, text: str, search: str) -> LoadError | None:
    if not text.startswith("#!"):
        # Other text is a placeholder for a binary, because a build context holds only text.
        if name.endswith(_SOURCE_SUFFIXES) or "\n" in text.strip():
            return LoadError(
                _EXEC_FAILED, f"exec {name}: exec format error", f"{name} is not a binary and has no #! line"
            )
        return None
    interpreter, _, argument = text[2:].partition("\n")[0].strip(" \t").partition(" ")
    for program in (interpreter, argument) if basename(interpreter) == "env" else (interpreter,):
        if program.endswith("\r"):
            cause = f"{name} has Windows line endings, so its #! line ends with a carriage return"
        elif program and not program.startswith("-") and exec_error(image, program, search) is not None:
            cause = f"the image lacks {program}, which the #! line of {name} names"
        else:
            continue
        if program == interpreter:
            return LoadError(_EXEC_FAILED, f"exec {name}: no such file or directory", cause)
        return LoadError(_NOT_FOUND, f"env: can't execute {program!r}: No such file or directory", cause)
    return None
