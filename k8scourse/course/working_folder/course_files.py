"""Copies the course into a learner's working folder without overwriting modified files."""

import hashlib
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from typing import Any

from k8scourse.content.folders import FILES_FOLDER
from k8scourse.host.atomic import atomic_write, atomic_write_binary

OUTLINE_FILE = "course.json"
"""The file in the working folder from which the Course menu reads the outline."""

SEARCH_FILE = "course-search.json"
"""The file beside it with the text of the lessons, which the menu reads only for a search."""

HASH_RECORD_FILE = ".k8scourse.json"
"""The file in the working folder that records two hashes of each copied file: of its bytes and of its cells."""

PREFERENCES_FILE = "preferences.json"
"""The file in the working folder in which the Course menu keeps the learner's route, under the key `path`."""

_KERNEL = {"display_name": "Python 3", "language": "python", "name": "python3"}
PYTHON_METADATA = {"kernelspec": _KERNEL, "language_info": {"name": "python"}}
"""The static site has no kernel of that name, and chooses one by the language."""
VERSION_KEY = "k8scourse_version"
"""The notebook metadata that identifies the cells with which the learner's lesson began."""

_TASK_CELL = re.compile(r"%task .+\n?")

_GENERATED_FOLDERS = frozenset({".ipynb_checkpoints", "my-work"})
"""What running the notebooks in the source tree leaves there."""


@dataclass(frozen=True, slots=True)
class SyncResult:
    """The result of `copy_course`, as paths relative to the working folder."""

    added: tuple[str, ...]
    updated: tuple[str, ...]
    kept: tuple[str, ...]
    """Files that have a newer version but were skipped because the learner modified them."""
    withdrawn: tuple[str, ...]
    """Files that the course has just moved or removed, and that stay because the learner modified them."""
    repaired: tuple[tuple[str, str], ...] = ()
    """Files that were damaged and have been written again, each with the name under which the damaged one is kept."""


def copy_course(source: Path, target: Path, pattern: str = "**/*", own: Path | None = None) -> SyncResult:
    """Copy the files that match *pattern* from *source* to *target*, with a teacher's *own* laid over them.

    Missing files are added, unmodified files are updated or removed with their original, and modified files are kept.
    Damaged files are renamed and written again. Notebook outputs are cleared, and running a notebook does not count as
    modifying it. Raises OSError.
    """
    record = _read_record(target)
    added: list[str] = []
    updated: list[str] = []
    kept: list[str] = []
    repaired: list[tuple[str, str]] = []
    originals = dict(_course_files(source, pattern))
    originals.update(_course_files(own, pattern) if own else ())
    for name, path in originals.items():
        local, content = target / name, content_without_outputs(path)
        version = f"{_hash(content)} {fingerprint(content)}"
        if local.is_symlink():  # Writing through the learner's symlink would modify another file.
            kept.append(name)
            continue
        recorded = record.get(name, "").split()
        if not local.exists():
            added.append(name)
        elif (present := local.read_bytes()) != content and _is_damaged(name, present, content, recorded):
            repaired.append((name, _set_aside(local).name))
        elif present == content or _began_as(present, content, recorded):
            record[name] = version
            continue
        elif _matches(present, recorded or [copied_version(present)]):
            updated.append(name)
        else:
            kept.append(name)
            continue
        local.parent.mkdir(parents=True, exist_ok=True)
        with atomic_write_binary(local, durable=False) as output:
            output.write(content)
        record[name] = version
    withdrawn: list[str] = []
    for local in sorted(target.glob(pattern)):
        name = local.relative_to(target).as_posix()
        if name not in record or not local.is_file() or name in originals:
            continue
        if _matches(local.read_bytes(), record.pop(name).split()):
            local.unlink()
            with suppress(OSError):  # Only an empty folder is removed, such as that of an exercise.
                local.parent.rmdir()
        else:
            withdrawn.append(name)
    target.mkdir(parents=True, exist_ok=True)
    with atomic_write(target / HASH_RECORD_FILE) as file:
        file.write(json.dumps(record, indent=1, sort_keys=True) + "\n")
    return SyncResult(tuple(added), tuple(updated), tuple(kept), tuple(withdrawn), tuple(repaired))


def _course_files(source: Path, pattern: str) -> Iterator[tuple[str, Path]]:
    for path in sorted(source.glob(pattern)):
        is_generated = not _GENERATED_FOLDERS.isdisjoint(path.relative_to(source).parts)
        if path.is_file() and not is_generated and not path.is_relative_to(source / FILES_FOLDER):
            yield path.relative_to(source).as_posix(), path


def _is_damaged(name: str, present: bytes, original: bytes, recorded: list[str]) -> bool:
    """Return whether a file that differs from its original is unreadable or incomplete, and not merely edited."""
    if _hash(present) in recorded or cell_sources(present) is not None:
        return False
    if cell_sources(original) is not None:
        return True
    # After a power failure, the part of a file that never reached the disk is missing or reads as zeros.
    # A learner may delete the end of a text, such as a manifest, but not that of a picture.
    may_be_edited = present and b"\0" not in present and not name.endswith(".svg")
    return not may_be_edited and original.startswith(present.rstrip(b"\0"))


def _began_as(present: bytes, original: bytes, recorded: list[str]) -> bool:
    """Return whether a file was copied from this version of its original. Without a record, a notebook says so."""
    if recorded:
        return _hash(original) in recorded
    return copied_version(present) == fingerprint(original)


def _set_aside(path: Path) -> Path:
    """Give a file a name that is not in use, and return it. A damaged notebook may still hold the learner's notes."""
    names = (path.with_name(f"{path.name}.damaged-{number}") for number in count(1))
    return path.rename(next(name for name in names if not name.exists()))


class CopiedFiles:
    """The files that were copied from the course into the working folder *folder*."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._records: dict[str, dict[str, str]] = {}

    def is_unchanged(self, name: str) -> bool:
        """Return whether the file *name* was copied from the course, and at most run since."""
        part, _, rest = name.partition("/")
        if part not in self._records:
            self._records[part] = _read_record(self._folder / part)
        recorded = self._records[part].get(rest, "").split()
        return bool(recorded) and _matches((self._folder / name).read_bytes(), recorded)


def cell_sources(content: bytes) -> list[tuple[str, str]] | None:
    """Return the type and text of each cell that is not empty, or None if *content* is not a notebook."""
    try:
        cells = [(cell["cell_type"], "".join(cell["source"])) for cell in json.loads(content)["cells"]]
    except ValueError, LookupError, TypeError:
        return None
    return [(kind, text) for kind, text in cells if text.strip()]


def _read_record(target: Path) -> dict[str, str]:
    """Return the valid entries of the record. `copy_course` finds the others again from the files themselves."""
    path = target / HASH_RECORD_FILE
    try:
        record = json.loads(path.read_bytes()) if path.is_file() else {}
    except ValueError:
        return {}
    if not isinstance(record, dict):
        return {}
    return {name: hashes for name, hashes in record.items() if isinstance(hashes, str)}


def _matches(content: bytes, recorded: list[str]) -> bool:
    return _hash(content) in recorded or fingerprint(content) in recorded


def fingerprint(content: bytes) -> str:
    """Return a hash that changes when a file is edited, but not when a notebook is run."""
    cells = cell_sources(content)
    return _hash(content if cells is None else json.dumps(cells).encode())


def content_without_outputs(path: Path) -> bytes:
    """Return the content to copy for a course file, with notebook outputs cleared."""
    data = path.read_bytes()
    if path.suffix != ".ipynb":
        return data
    notebook = json.loads(data)
    if not isinstance(notebook, dict):
        return data
    notebook = clear_outputs(notebook)
    notebook["metadata"][VERSION_KEY] = fingerprint(data)
    return serialize_notebook(notebook).encode()


def copied_version(notebook: bytes) -> str:
    """Return the fingerprint of the course's notebook with which the learner's lesson began, or else ""."""
    try:
        return str(json.loads(notebook)["metadata"][VERSION_KEY])
    except ValueError, LookupError, TypeError:
        return ""


def keep_edited_lesson(path: Path) -> str:
    """Save a notebook under another name if the learner has edited it, and return that name or "". Raises OSError."""
    content = path.read_bytes()
    version = fingerprint(content)
    if copied_version(content) == version:
        return ""
    kept = path.with_stem(f"{path.stem}-yours-{version[:6]}")
    kept.write_bytes(content)
    return kept.name


def with_own_code(cells: Sequence[dict[str, Any]], edited: Path) -> list[dict[str, Any]]:
    """Return a lesson's new cells, in which those with the tag `yours` have their text from the *edited* notebook."""
    own = {}
    with suppress(ValueError, LookupError, TypeError):  # The notebook is kept, whatever is wrong with it.
        own = {cell.get("id"): cell["source"] for cell in json.loads(edited.read_bytes())["cells"]}
    updated = []
    for cell in cells:
        is_own = "yours" in cell["metadata"].get("tags", ()) and cell.get("id") in own
        updated.append({**cell, "source": own[cell["id"]]} if is_own else cell)
    return updated


def clear_outputs(notebook: dict[str, Any]) -> dict[str, Any]:
    """Return *notebook* without outputs, which would reveal answers and show widgets that have no kernel.

    The cards of `%task` cells stay, so that they can be read before the kernel has started.
    """
    metadata = {name: value for name, value in notebook.get("metadata", {}).items() if name != "widgets"}
    return {**notebook, "metadata": metadata, "cells": [_clear_cell(cell) for cell in notebook.get("cells", [])]}


def _clear_cell(cell: dict[str, Any]) -> dict[str, Any]:
    if cell.get("cell_type") != "code":
        return cell
    metadata = {name: value for name, value in cell.get("metadata", {}).items() if name != "execution"}
    is_card = _TASK_CELL.fullmatch("".join(cell["source"]))
    return {**cell, "metadata": metadata, "outputs": cell["outputs"] if is_card else [], "execution_count": None}


def plain_notebook(notebook: Mapping[str, Any]) -> dict[str, Any]:
    """Return a notebook without outputs, and without metadata that could hide a cell or choose another kernel."""

    def course_metadata(holder: Mapping[str, Any]) -> dict[str, Any]:
        return {key: dict(value) for key, value in holder.get("metadata", {}).items() if key == "k8scourse"}

    cells: list[dict[str, Any]] = []
    for number, cell in enumerate(notebook["cells"], 1):
        by_type = {"code": {"outputs": [], "execution_count": None}, "markdown": {}, "raw": {}}[cell["cell_type"]]
        common = {"id": f"cell-{number}", "metadata": course_metadata(cell), "source": "".join(cell["source"])}
        if cell["cell_type"] == "markdown" and cell.get("attachments"):
            common["attachments"] = {name: _images(bundle) for name, bundle in cell["attachments"].items()}
        cells.append({"cell_type": cell["cell_type"], **common, **by_type})
    version = {key: str(value) for key, value in notebook.get("metadata", {}).items() if key == VERSION_KEY}
    metadata = {**course_metadata(notebook), **version, **PYTHON_METADATA}
    return {"cells": cells, "metadata": metadata, "nbformat": 4, "nbformat_minor": 5}


def _images(bundle: Mapping[str, Any]) -> dict[str, str]:
    return {kind: "".join(data) for kind, data in bundle.items() if kind.startswith("image/")}


def serialize_notebook(notebook: dict[str, Any]) -> str:
    """Return a notebook as Jupyter writes it."""
    return json.dumps(notebook, indent=1, ensure_ascii=False) + "\n"


def _hash(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()
