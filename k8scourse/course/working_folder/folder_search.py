"""Chooses the working folder in a JupyterLab that also shows the learner's other files."""

import os
from collections.abc import Iterator
from itertools import chain, count
from pathlib import Path

from k8scourse.course.working_folder.course_files import HASH_RECORD_FILE
from k8scourse.course.working_folder.course_source import published_course
from k8scourse.course.working_folder.location import GUEST_FOLDER, WORK_FOLDER, is_clone, working_folder

MAX_SEARCH_DEPTH = 3


def choose_working_folder(root: Path, shown: Path, last_used: Path | None = None) -> Path:
    """Return the learner's working folder. A second one would look as if their progress were lost.

    Args:
        root: The server's top folder, without symbolic links.
        shown: The folder that the file browser shows. The nearest working folder is preferred.
        last_used: The working folder that this browser remembers.

    Returns:
        An existing working folder, the one in a teacher's folder that nbgitpuller has fetched, the one in which
        the lessons of a clone save their work, or else an unused name in *shown*.
    """
    around = [folder for folder in (shown, *shown.parents) if folder.is_relative_to(root)]
    remembered = [last_used] if last_used else []
    inside = sorted(_own_subfolders(shown), key=lambda folder: folder != last_used)
    clones = []
    for folder in chain(around, inside, remembered, _below(root)):
        if os.access(folder / "notebooks" / HASH_RECORD_FILE, os.W_OK):
            return folder
        if published_course(folder) and os.access(folder, os.W_OK):
            return folder / WORK_FOLDER
        if is_clone(folder) and os.access(folder, os.W_OK):
            clones.append(folder)
    for work in map(working_folder, clones):
        if work.is_relative_to(root):
            return work
    parent = shown if os.access(shown, os.W_OK) else root
    names = chain([GUEST_FOLDER], (f"{GUEST_FOLDER}-{number}" for number in count(2)))
    return next(parent / name for name in names if not os.path.lexists(parent / name))


def _below(top: Path) -> Iterator[Path]:
    """Yield the folders below *top*, the nearest first."""
    level = [top]
    for _ in range(MAX_SEARCH_DEPTH):
        level = [child for folder in level for child in _own_subfolders(folder)]
        yield from level


def _own_subfolders(folder: Path) -> list[Path]:
    """Leave out links and mounts, which on a hub lead to folders that the whole class shares."""
    try:
        with os.scandir(folder) as entries:
            folders = [Path(entry) for entry in entries if entry.is_dir(follow_symlinks=False)]
    except OSError:
        return []
    return sorted(child for child in folders if not child.name.startswith(".") and not os.path.ismount(child))
