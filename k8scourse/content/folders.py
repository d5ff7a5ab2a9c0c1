"""Locates the chapters and exercises: the built-in ones, and those of a teacher's course.

Both have the folders `notebooks` and `exercises`, with the same layout. A process works with one course at a time,
which its entry point chooses: a command from its arguments, and a kernel from its working folder.
"""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from k8scourse.errors import K8sCourseError

COURSE_FILE = "course.yaml"
FILES_FOLDER = "files"
"""The folder next to a notebook that contains the workspaces of its clusters. It is not course content."""
PACKAGE = Path(__file__).parents[1]
DATA_FOLDER = "content/data"
"""Where an installed package has the files that a clone has beside the package."""
PUBLISHED_FOLDER = ".course"
"""The teacher's material in a learners' folder. It is hidden, so that nobody takes it for their own lessons."""
BUNDLED_COURSE = f"{DATA_FOLDER}/{PUBLISHED_FOLDER}"
"""Where the package of a teacher's static site has their course."""


class ContentNotFoundError(K8sCourseError, LookupError):
    """Raised if the course files cannot be found."""


@dataclass(frozen=True, eq=False)
class OwnCourse:
    """One use of a teacher's course folder. Caches are keyed by it, so the next use reads the files again."""

    folder: Path

    @property
    def is_published(self) -> bool:
        """Whether this is in the learners' folder, whose files were validated when it was built."""
        return self.folder.name == PUBLISHED_FOLDER


_own = OwnCourse(PACKAGE / BUNDLED_COURSE) if (PACKAGE / BUNDLED_COURSE).is_dir() else None


def own_course() -> OwnCourse | None:
    """Return the teacher's course that this process uses, if any."""
    return _own


def use_course(folder: Path | None) -> None:
    """Add the content of the course in *folder* to the built-in content, in place of any other course's."""
    global _own
    _own = OwnCourse(folder) if folder else None


@contextmanager
def using_course(folder: Path | None) -> Iterator[None]:
    """Call `use_course` for the duration of a block."""
    global _own
    previous = _own
    use_course(folder)
    try:
        yield
    finally:
        _own = previous


def nearest_course(path: Path) -> Path | None:
    """Return the course that a file or a folder is in: a teacher's own, or the published one of a learners' folder."""
    start = path.resolve()
    for folder in (start, *start.parents):
        for course in (folder, folder / PUBLISHED_FOLDER):
            if os.access(course / COURSE_FILE, os.R_OK):  # `Path.is_file` raises in another user's folder.
                return course
    return None


def content_dir(name: str) -> Path:
    """Return a built-in folder such as "notebooks", or a file such as "start.py". Raises ContentNotFoundError."""
    for path in (PACKAGE / DATA_FOLDER / name, PACKAGE.parent / name):
        if path.exists():
            return path
    raise ContentNotFoundError(f"{name} are not part of this installation; reinstall k8scourse")


def own_dir(name: str) -> Path | None:
    """Return the teacher's "notebooks" or "exercises" folder, which need not exist."""
    return _own.folder / name if _own else None


def content_file(name: str, relative: str) -> Path:
    """Return a file below "notebooks" or "exercises": the teacher's if there is one, and otherwise the built-in one."""
    own = own_dir(name)
    return own / relative if own and (own / relative).is_file() else content_dir(name) / relative
