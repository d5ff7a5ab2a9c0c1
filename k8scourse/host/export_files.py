"""Finds the files of a real cluster's export, on disk or in an archive, within a limit on their size."""

from collections.abc import Iterable, Iterator, Sequence
from os import PathLike
from pathlib import Path

from k8scourse.errors import K8sCourseError
from k8scourse.host.zip_files import ZipError, ZipProblem, open_zip

MAX_BYTES = 200_000_000
"""The size of all files together. An export of 5,000 Pods has about 30 MB."""
MAX_FILES = 20_000
REMEDY = "Export the cluster again with `kubectl get ... -o yaml > cluster.yaml 2>&1`."
_SUFFIXES = (".json", ".yaml", ".yml")
_TOO_LARGE = f"An export can have at most {MAX_BYTES // 1_000_000} MB in {MAX_FILES:,} files. Export fewer namespaces."
_UNREADABLE = "The archive is damaged, encrypted or compressed in an unusual way. Unpack it, and load its files."

File = tuple[str, bytes]
"""A file's name and its content."""
Source = str | PathLike[str]


class ExportError(K8sCourseError, ValueError):
    """An export cannot be loaded. The message has the file, the line if there is one, and a remedy.

    Example:
        >>> try:
        ...     Cluster.from_export("missing.yaml")
        ... except ExportError as error:
        ...     print(error)
        missing.yaml: No such file or directory.
    """

    def _render_traceback_(self) -> list[str]:
        """IPython's hook: the line to show instead of a traceback."""
        return [str(self)]


def files_at(sources: Iterable[Source | Sequence[Source]]) -> Iterator[File]:
    """Yield the given files, and the YAML and JSON files below the given folders. Raises ExportError."""
    for source in sources:
        if not isinstance(source, str | PathLike):
            yield from files_at(source)
            continue
        path = Path(source).expanduser()
        files = sorted(filter(_is_part_of_dump, path.rglob("*"))) if path.is_dir() else [path]
        if not files:
            raise ExportError(f"{path}: The folder has no YAML or JSON file. {REMEDY}")
        yield from map(_read, files)


def _is_part_of_dump(path: Path) -> bool:
    return path.suffix in _SUFFIXES and path.is_file() and not path.is_symlink()


def _read(path: Path) -> File:
    try:
        if path.stat().st_size > MAX_BYTES:
            raise ExportError(f"{path}: {_TOO_LARGE}")
        with path.open("rb") as stream:
            # A device or a pipe has no size.
            return str(path), stream.read() if path.is_file() else stream.read(MAX_BYTES + 1)
    except OSError as error:
        raise ExportError(f"{path}: {error.strerror}.") from None


def unpacked(files: Iterable[File]) -> Iterator[File]:
    """Yield *files*, with the YAML and JSON files of each ZIP archive in its place. Raises ExportError."""
    size = count = 0
    for file in files:
        for name, content in _members(*file) if file[1].startswith(b"PK\x03\x04") else [file]:
            size += len(content)
            count += 1
            if size > MAX_BYTES or count > MAX_FILES:
                raise ExportError(f"{name}: {_TOO_LARGE}")
            yield name, content


def _members(name: str, content: bytes) -> Iterator[File]:
    place = name
    try:
        with open_zip(content) as members:
            for member in members:
                if member.name.endswith(_SUFFIXES) and not member.name.startswith("__MACOSX/"):
                    place = f"{name}/{member.name}"
                    yield place, member.read(MAX_BYTES)
    except ZipError as error:
        if error.problem is ZipProblem.TOO_LARGE:
            raise ExportError(f"{place}: {_TOO_LARGE}") from None
        raise ExportError(f"{name}: {_UNREADABLE}") from None
