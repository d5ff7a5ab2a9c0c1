"""Moves a learner's work between working folders in one zip file.

The archive has the paths of the working folder, and four kinds of files:

    my-work/           progress, and the log and files of each attempt
    notebooks/files/   the files of the lessons
    *.ipynb            notebooks that the learner changed or added, without outputs
    *.md               the answers to an instructor's written questions

An archive is hostile input. Everything in it is validated before the first file is written. Restoring never puts a
Python module next to a notebook, and never adds Python to a notebook of the course.
"""

from __future__ import annotations

import base64
import io
import json
import stat
import unicodedata
import zipfile
import zlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path, PurePosixPath
from typing import Any, Literal

from k8scourse.course.content import FILES_FOLDER, content_dir
from k8scourse.course.learner.lesson_folder import RECORD_SUFFIX, was_written_by_cell
from k8scourse.course.learner.progress import Progress, working_folder
from k8scourse.course.learner.project_files import FILES_SUFFIX
from k8scourse.course.learner.work_folder import cell_sources, content_without_outputs, is_unchanged_copy
from k8scourse.course.outline import course_notebooks
from k8scourse.errors import K8sCourseError
from k8scourse.host.atomic import atomic_write_binary
from k8scourse.host.filenames import is_portable
from k8scourse.session.journal import current_actions, merge_logs

MAX_FILES = 5000
MAX_FILE_BYTES = 16 * 1024 * 1024
MAX_TOTAL_BYTES = 128 * 1024 * 1024
MAX_PATH_BYTES = 200

_PROGRESS = "my-work/progress.json"
_LESSON_FILES = f"notebooks/{FILES_FOLDER}/"
_DATA_MAGICS = ("%%answer ", "%%manifest ", "%%shell\n")
"""Cells that begin with one of these contain no Python."""
_KERNEL = {"display_name": "Python 3", "language": "python", "name": "python3"}

Kind = Literal["progress", "log", "attempt files", "lesson record", "lesson file", "notebook", "text"]


class ArchiveError(K8sCourseError, ValueError):
    """The file cannot be restored. Nothing was changed."""


@dataclass(slots=True)
class Restored:
    """The result of `restore_work`."""

    written: list[str] = field(default_factory=list)
    """The files that were added or changed, relative to the working folder."""
    notes: list[str] = field(default_factory=list)
    """A summary, followed by a sentence for each file that was restored under another name."""


def pack_work(folder: Path) -> tuple[bytes, list[str]]:
    """Collect the learner's work.

    Args:
        folder: The working folder.

    Returns:
        The zip file, and a sentence for each file that was left out because it could not be restored.

    Raises:
        OSError: If a file cannot be read.
    """
    archive = io.BytesIO()
    notes: list[str] = []
    total = 0
    with zipfile.ZipFile(archive, "w") as packed:
        for path in _files_in(folder):
            name = path.relative_to(folder).as_posix()
            if "/my-work/" in name and name.endswith(".jsonl") and _kind(name) is None:
                expected = name[name.rindex("/my-work/") + 1 :]
                notes.append(f"Left out: {name} is from another working folder. To include it, move it to {expected}.")
            is_work = name.startswith(_LESSON_FILES) or name.endswith(".ipynb") or _kind(name)
            if not is_work or is_unchanged_copy(folder, name):
                continue
            try:
                if path.is_symlink() or not path.is_file() or _kind(name) is None:
                    raise ArchiveError(f"{name} is a link or has a name that cannot be restored")
                content = _validated(name, path.read_bytes())
                if len(packed.filelist) >= MAX_FILES or total + len(content) > MAX_TOTAL_BYTES:
                    raise ArchiveError(f"{name} does not fit into the archive")
            except ArchiveError as error:
                notes.append(f"Left out: {error}.")
                continue
            total += len(content)
            packed.writestr(zipfile.ZipInfo(name), content, zipfile.ZIP_DEFLATED)
    return archive.getvalue(), notes


def _files_in(folder: Path) -> Iterator[Path]:
    """Yield all files and links, except in hidden folders such as checkpoints and virtual environments."""
    for path in sorted(folder.iterdir()):
        if path.is_symlink() or not path.is_dir():
            yield path
        elif not path.name.startswith("."):
            yield from _files_in(path)


def restore_work(archive: bytes, folder: Path) -> Restored:
    """Merge an archive into a working folder, without lowering a score or overwriting the learner's edits.

    If a file was changed in both places, the archive's version is written next to it, with "restored" in its name.

    Args:
        archive: The content of a file that `pack_work` made.
        folder: The working folder.

    Returns:
        What was written.

    Raises:
        ArchiveError: If the archive is invalid or does not fit the folder.
        OSError: If a file cannot be read or written.
    """
    files = _read_archive(archive)
    for name in files:
        _check_target(folder, name)
    merge = _Merge(folder, files)
    for name in files:
        merge.add(name)
    for name, content in merge.writes.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        with atomic_write_binary(folder / name) as file:
            file.write(content)
    progress = Progress(folder)
    if _PROGRESS in files:
        progress.merge(json.loads(files[_PROGRESS]))
    solved = sum(entry.get("solved", False) and "points" in entry for entry in progress.read().values())
    summary = f"Files added or updated: {len(merge.writes)}. Tasks solved: {solved}."
    return Restored(list(merge.writes), [summary, *merge.notes])


def _kind(name: str) -> Kind | None:
    """Return what a path in the working folder holds, or None if it may not be in an archive."""
    parts = name.split("/")
    if len(name.encode(errors="replace")) > MAX_PATH_BYTES or not name.isprintable():
        return None
    if not all(part.strip(".") and is_portable(part) for part in parts):
        return None
    if any(part.startswith(".") for part in parts[:-1]) or parts[-1].casefold() == ".git":
        return None
    if name.casefold().endswith(".ipynb"):
        # A kernel imports modules from its notebook's folder, and lesson files may be Python.
        return None if name.casefold().startswith((_LESSON_FILES, "my-work/")) or "~" in name else "notebook"
    if name.startswith(_LESSON_FILES):
        return "lesson record" if name.endswith(RECORD_SUFFIX) else "lesson file"
    if name == _PROGRESS:
        return "progress"
    if name.startswith("my-work/") and name.endswith((".jsonl", FILES_SUFFIX)):
        return "log" if name.endswith(".jsonl") else "attempt files"
    return "text" if name.endswith(".md") and not name.casefold().startswith((_LESSON_FILES, "my-work/")) else None


def _read_archive(archive: bytes) -> dict[str, bytes]:
    """Return the validated files by name. Raises ArchiveError."""
    files: dict[str, bytes] = {}
    try:
        with zipfile.ZipFile(io.BytesIO(archive)) as packed:
            members = [member for member in packed.infolist() if not member.filename.endswith("/")]
            _check_members(members)
            for member in members:
                with packed.open(member) as file:
                    files[member.filename] = _validated(member.filename, file.read(member.file_size + 1))
    except ArchiveError:
        raise
    except (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError, RuntimeError, ValueError, OverflowError):
        raise ArchiveError("the file is damaged or is not a zip file; use the file from Download my work") from None
    return files


def _check_members(members: list[zipfile.ZipInfo]) -> None:
    if len(members) > MAX_FILES or sum(member.file_size for member in members) > MAX_TOTAL_BYTES:
        raise ArchiveError(f"the archive has more than {MAX_FILES} files or {MAX_TOTAL_BYTES >> 20} MiB")
    for member in members:
        is_file = stat.S_IFMT(member.external_attr >> 16) in (0, stat.S_IFREG)
        # The other methods decompress without a limit.
        is_bounded = member.compress_type in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
        if not is_file or not is_bounded or _kind(member.filename) is None:
            name = member.filename[:MAX_PATH_BYTES]
            raise ArchiveError(f"{name!r} is not course work; use the file from Download my work")
    # Some file systems ignore case and Unicode normalization.
    paths = [PurePosixPath(unicodedata.normalize("NFC", member.filename).casefold()) for member in members]
    if len(set(paths)) < len(paths) or not set(paths).isdisjoint(parent for path in paths for parent in path.parents):
        raise ArchiveError("two entries of the archive have the same name")


def _validated(name: str, content: bytes) -> bytes:
    """Return what to store for a file. Raises ArchiveError."""
    if len(content) > MAX_FILE_BYTES:
        raise ArchiveError(f"{name} is larger than {MAX_FILE_BYTES >> 20} MiB")
    kind = _kind(name)
    try:
        if kind == "notebook":
            return _plain_notebook(json.loads(content))
        if kind in ("progress", "attempt files") and not isinstance(json.loads(content), dict):
            raise TypeError
    except (ValueError, TypeError, LookupError, AttributeError, RecursionError):
        raise ArchiveError(f"{name} is damaged") from None
    return content


def _plain_notebook(notebook: Mapping[str, Any]) -> bytes:
    """Return a notebook without outputs, and without metadata that could hide a cell or choose another kernel."""

    def course_metadata(holder: Mapping[str, Any]) -> dict[str, Any]:
        return {key: dict(value) for key, value in holder.get("metadata", {}).items() if key == "k8scourse"}

    cells: list[dict[str, Any]] = []
    for number, cell in enumerate(notebook["cells"], 1):
        by_type = {"code": {"outputs": [], "execution_count": None}, "markdown": {}, "raw": {}}[cell["cell_type"]]
        common = {"id": f"cell-{number}", "metadata": course_metadata(cell), "source": "".join(cell["source"])}
        cells.append({"cell_type": cell["cell_type"], **common, **by_type})
    metadata = {**course_metadata(notebook), "kernelspec": _KERNEL}
    return json.dumps({"cells": cells, "metadata": metadata, "nbformat": 4, "nbformat_minor": 5}, indent=1).encode()


def _check_target(folder: Path, name: str) -> None:
    """Raise ArchiveError unless *name* can be written as a regular file inside *folder*."""
    target = folder / name
    for path in (target, *(folder / parent for parent in PurePosixPath(name).parents[:-1])):
        has_right_type = path.is_file() if path == target else path.is_dir()
        if path.is_symlink() or (path.exists() and not has_right_type):
            raise ArchiveError(f"{name} cannot be restored, because {path} is in the way; move it and try again")


class _Merge:
    """Decides what to write for each file of an archive, without writing anything."""

    def __init__(self, folder: Path, files: Mapping[str, bytes]) -> None:
        self.writes: dict[str, bytes] = {}
        self.notes: list[str] = []
        self._folder = folder
        self._files = files

    def add(self, name: str) -> None:
        kind = _kind(name)
        local = self._local(name)
        other = self._files[name]
        if kind == "progress" or local == other:
            return
        if local is None:
            self.writes[name] = other
        elif kind == "log":
            self._add_log(name, local, other)
        elif kind == "lesson record":
            self._write(name, b"".join(line + b"\n" for line in dict.fromkeys([*local.split(), *other.split()])))
        elif kind == "lesson file":
            self._add_lesson_file(name, local, other)
        elif kind == "notebook":
            self._add_notebook(name, local, other)
        elif kind == "text":
            self._keep_both(name, other, f"{name.removesuffix('.md')}.restored", ".md", "it is different here")

    def _local(self, name: str) -> bytes | None:
        path = self._folder / name
        return path.read_bytes() if path.is_file() else None

    def _write(self, name: str, content: bytes) -> None:
        if content != self._local(name):
            self.writes[name] = content

    def _add_log(self, name: str, local: bytes, other: bytes) -> None:
        merged = merge_logs(local, other)
        self._write(name, merged)
        files = name.removesuffix(".jsonl") + FILES_SUFFIX
        if files in self._files and current_actions(merged) != current_actions(local):
            self._write(files, self._files[files])

    def _add_lesson_file(self, name: str, local: bytes, other: bytes) -> None:
        if was_written_by_cell(name, other, self._files.get):
            return
        if was_written_by_cell(name, local, self._local):
            self.writes[name] = other
        else:
            # `kubectl apply -f FOLDER` ignores this extension.
            self._keep_both(name, other, f"{name}.restored", "", "you changed it here too")

    def _add_notebook(self, name: str, local: bytes, other: bytes) -> None:
        if cell_sources(local) == cell_sources(other):
            return
        stem = name.rpartition(".")[0]
        if not is_unchanged_copy(self._folder, name):
            self._keep_both(name, other, f"{stem}.restored", ".ipynb", "you changed it here too")
        elif not _python_cells(other) <= _python_cells(local):
            reason = "the other version has different Python code, which you should read before you run it"
            self._keep_both(name, other, f"{stem}.restored", ".ipynb", reason)
        else:
            self.writes[name] = other

    def _keep_both(self, name: str, other: bytes, stem: str, suffix: str, reason: str) -> None:
        for number in count(1):
            copy = f"{stem}{number if number > 1 else ''}{suffix}"
            path = self._folder / copy
            is_in_archive = any(f"{file}/".startswith(f"{copy}/") for file in self._files)
            if path.is_symlink() or is_in_archive:
                continue
            if not path.exists() or self._local(copy) == other:
                self._write(copy, other)
                self.notes.append(f"{name} is unchanged, because {reason}. The restored version is {path.name}.")
                return


def _python_cells(notebook: bytes) -> set[str]:
    cells = cell_sources(notebook) or []
    return {text for kind, text in cells if kind == "code" and text.strip() and not text.startswith(_DATA_MAGICS)}


def download_reply() -> dict[str, Any]:
    """Return the work in this kernel's working folder, as JSON for the JupyterLab extension."""
    archive, notes = pack_work(working_folder())
    return {"archive": base64.b64encode(archive).decode(), "notes": notes}


def restore_reply(encoded: str) -> dict[str, Any]:
    """Restore a base64-encoded archive in this kernel's working folder, and return JSON for the extension."""
    try:
        restored = restore_work(base64.b64decode(encoded), working_folder())
    except ArchiveError as error:
        return {"error": f"Nothing was changed: {error}."}
    return {"written": restored.written, "notes": restored.notes}


def original_reply(name: str) -> dict[str, Any]:
    """Return the cells of the course's notebook *name* as a learner first gets them, as JSON for the extension."""
    notebooks = content_dir("notebooks")
    if notebooks / name not in course_notebooks(notebooks):
        return {"error": f"The installed course has no lesson {name}."}
    return {"cells": json.loads(content_without_outputs(notebooks / name))["cells"]}
