"""Finds the working folder that belongs to a notebook or a command.

A **source** has the original lessons: a clone of this repository, a teacher's course, or a course that was built for
learners. A **working folder** has a learner's copies of them, and their work. Nothing is saved among the originals.

    k8scourse/                      a source
      notebooks/pods/               -> k8scourse/work, because this is an original
      work/                         a working folder
        notebooks/pods/             -> k8scourse/work, because this copy has a record of its files
        my-work/

No setting remembers the place, because folders get moved and synchronized. `working_folder` walks up from where it is
asked, and recognizes each kind of folder by the files that it has.
"""

import os
import sys
from pathlib import Path

from k8scourse.content.folders import COURSE_FILE, PUBLISHED_FOLDER
from k8scourse.course.working_folder.course_files import HASH_RECORD_FILE, OUTLINE_FILE

FOLDER = "my-work"
"""The folder, inside the working folder, that holds the attempts and the summary."""

WORK_FOLDER = "work"
"""The working folder that `k8scourse lab` creates."""
GUEST_FOLDER = "kubernetes-course"
"""The working folder that the tile in JupyterLab's launcher creates."""
SCRATCH_VARIABLE = "K8SCOURSE_SCRATCH"
"""Names a folder to use in place of the working folder of a source, so that tests leave the learner's work alone."""

_SOURCE_PARTS = ("notebooks", "exercises", PUBLISHED_FOLDER, WORK_FOLDER, GUEST_FOLDER)


def working_folder(start: Path | None = None) -> Path:
    """Return the working folder that contains *start* (default: the current directory).

    A working folder holds the copied chapter and exercise folders, each with a record of the copied files. If none
    contains *start*, the result is that of the `source_around` around it, which need not exist yet. Outside any
    course, it is the one that `k8scourse lab` created in *start*, or else *start* itself.
    """
    begin = (start or Path.cwd()).resolve()
    for folder in (begin, *begin.parents):
        if (folder / HASH_RECORD_FILE).is_file():
            return folder.parent
        # A handout is next to the copied folders, and not inside one.
        if (folder / OUTLINE_FILE).is_file() and (folder / "notebooks").is_dir():
            return folder
    if source := source_around(begin):
        return Path(os.environ[SCRATCH_VARIABLE]) if is_scratch() else _folder_for(source)
    return begin / WORK_FOLDER if _has_lessons(begin / WORK_FOLDER) else begin


def source_around(start: Path) -> Path | None:
    """Return the clone, the teacher's course or the built course that is *start*, or has it among its notebooks."""
    if sys.platform == "emscripten":  # A static site has no source, and each file operation there is slow.
        return None
    below = None
    for folder in (start, *start.parents):
        if below in (None, *_SOURCE_PARTS) and _is_source(folder):
            return folder
        below = folder.name
    return None


def is_clone(folder: Path) -> bool:
    """Return whether a folder has the originals of the built-in lessons."""
    has_lessons = all(_exists(folder / "notebooks" / name) for name in ("00-start.ipynb", "sandbox.ipynb"))
    return has_lessons and not _is_working_folder(folder)


def is_scratch() -> bool:
    """Return whether notebooks in a source are being tested, and not studied."""
    return bool(os.environ.get(SCRATCH_VARIABLE))


def _exists(path: Path) -> bool:
    """Unlike `Path.exists`, this accepts a folder that belongs to another user."""
    return os.access(path, os.F_OK)


def _is_source(folder: Path) -> bool:
    is_teachers = _exists(folder / COURSE_FILE) and _exists(folder / "notebooks")
    is_built = _exists(folder / PUBLISHED_FOLDER / COURSE_FILE)
    return is_built or (is_teachers and folder.name != PUBLISHED_FOLDER) or is_clone(folder)


def _is_working_folder(folder: Path) -> bool:
    return _has_lessons(folder) or _exists(folder / OUTLINE_FILE)


def _has_lessons(folder: Path) -> bool:
    return any(_exists(folder / part / HASH_RECORD_FILE) for part in ("notebooks", "exercises"))


def _folder_for(source: Path) -> Path:
    """Prefer a folder that the learner already has. The tile has put it into a clone or, on a hub, beside it."""
    work = source / WORK_FOLDER
    if _has_lessons(work) or _exists(work / FOLDER) or not is_clone(source):
        return work
    return next(filter(_has_lessons, (source / GUEST_FOLDER, source.parent / GUEST_FOLDER)), work)
