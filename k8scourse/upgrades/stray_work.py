"""Finds the work that releases up to 0.7.0 saved beside a notebook in a course's source.

The old folders stay as they are. Each gets a record, so that it is merged again only if it changes.
"""

import hashlib
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from k8scourse.errors import K8sCourseError
from k8scourse.host.locks import exclusive_lock

_ATTEMPTS = ("my-work", "notebooks/**/my-work", "exercises/**/my-work")
_LESSON_FILES = "notebooks/files"
_RECORD_FILE = ".k8scourse-merged"
_LOCK_FILE = ".k8scourse-lock"

Merge = Callable[[Mapping[str, bytes]], list[str]]
"""Adds files, by their paths in a working folder, and returns notes on conflicts."""


def merge_stray_work(source: Path, work: Path, merge: Merge) -> list[str]:
    """Pass each stray folder of attempts or lesson files in *source* to *merge*, which adds it to *work*."""
    strays = [(folder.parent, folder) for pattern in _ATTEMPTS for folder in sorted(source.glob(pattern))]
    notes: list[str] = []
    for origin, folder in (*strays, (source, source / _LESSON_FILES)):
        try:
            if _is_pending(folder):
                # Without the lock, a slower kernel would overwrite what the learner has done since in another.
                with exclusive_lock(work / _LOCK_FILE):
                    notes += _merge_folder(origin, folder, merge) if _is_pending(folder) else []
        except (K8sCourseError, OSError) as error:
            notes.append(f"Your work in {folder} was not added to {work}: {error}")
    return notes


def _merge_folder(origin: Path, folder: Path, merge: Merge) -> list[str]:
    """Merge a folder, whose working folder was *origin*."""
    state = _state(folder)
    notes = merge({path.relative_to(origin).as_posix(): path.read_bytes() for path in _files(folder)})
    with suppress(OSError):  # A read-only folder is merged each time, which adds nothing twice.
        (folder / _RECORD_FILE).write_text(state, "utf-8")
    return notes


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
