"""Merges the work that releases up to 0.7.0 saved beside a notebook in a course's source.

The old folders stay as they are. Each gets a record, so that it is merged again only if it changes.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from k8scourse.content.folders import FILES_FOLDER
from k8scourse.course.working_folder.location import FOLDER, is_scratch, source_around, working_folder
from k8scourse.course.working_folder.progress import FILE, Progress
from k8scourse.errors import K8sCourseError
from k8scourse.host.locks import exclusive_lock

_RECORD_FILE = ".k8scourse-merged"
_LOCK_FILE = ".k8scourse-lock"


def merge_stray_attempts(start: Path | None = None) -> list[str]:
    """Merge each `my-work` folder of the course around *start* into its working folder. Return notes on conflicts."""
    source = _source_for(start)
    if source is None:
        return []
    patterns = (FOLDER, f"notebooks/**/{FOLDER}", f"exercises/**/{FOLDER}")
    folders = [folder for pattern in patterns for folder in sorted(source.glob(pattern))]
    return _merge(source, [(folder.parent, folder) for folder in folders])


def merge_stray_lesson_files(start: Path | None = None) -> list[str]:
    """Do the same for the files of the lessons."""
    source = _source_for(start)
    return _merge(source, [(source, source / "notebooks" / FILES_FOLDER)]) if source else []


def _source_for(start: Path | None) -> Path | None:
    """Return the source whose working folder is also that of *start*."""
    begin = (start or Path.cwd()).absolute()
    # The launcher names its folder as it was typed, which may lead through a link or through "..".
    source = source_around(Path(os.path.normpath(begin))) or source_around(begin.resolve())
    if source is None or is_scratch() or working_folder(source).resolve() != working_folder(begin).resolve():
        return None
    return source


def _merge(source: Path, strays: Iterable[tuple[Path, Path]]) -> list[str]:
    """Merge folders, each of which is given after the one that was its working folder."""
    work = working_folder(source)
    notes: list[str] = []
    for origin, folder in strays:
        try:
            if _is_pending(folder):
                # Without the lock, a slower kernel would overwrite what the learner has done since in another.
                with exclusive_lock(work / _LOCK_FILE):
                    notes += _merge_folder(origin, folder, work) if _is_pending(folder) else []
        except (K8sCourseError, OSError) as error:
            notes.append(f"Your work in {folder} was not added to {work}: {error}")
    return notes


def _merge_folder(origin: Path, folder: Path, work: Path) -> list[str]:
    from k8scourse.course.working_folder.file_merge import FileMerge

    state = _state(folder)
    files = {path.relative_to(origin).as_posix(): path.read_bytes() for path in _files(folder)}
    has_progress = files.pop(f"{FOLDER}/{FILE}", None) is not None
    merge = FileMerge(work, files)
    add = merge.add_attempt_file if folder.name == FOLDER else merge.add_lesson_file
    for name in files:
        add(name)
    merge.save()
    if has_progress:
        Progress(work).merge(Progress(origin).read())
    with suppress(OSError):  # A read-only folder is merged each time, which adds nothing twice.
        (folder / _RECORD_FILE).write_text(state, "utf-8")
    return merge.notes


def _is_pending(folder: Path) -> bool:
    # On a hub, a link may lead to somebody else's work.
    if folder.is_symlink() or not any(_files(folder)):
        return False
    record = folder / _RECORD_FILE
    return not record.is_file() or record.read_bytes() != _state(folder).encode()


def _files(folder: Path) -> Iterator[Path]:
    for path in sorted(folder.rglob("*")):
        if path.is_file() and not path.is_symlink() and not path.name.startswith(".k8scourse"):
            yield path


def _state(folder: Path) -> str:
    """Return a hash of the names and contents. Times would change when the course is copied to another place."""
    digest = hashlib.sha256()
    for path in _files(folder):
        digest.update(ascii(path.relative_to(folder).parts).encode())
        digest.update(hashlib.sha256(path.read_bytes()).digest())
    return digest.hexdigest()
