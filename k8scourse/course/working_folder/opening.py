"""Opens the working folder of a notebook or a command, with all the work that belongs in it."""

import os
from collections.abc import Mapping
from functools import partial
from pathlib import Path

from k8scourse.course.working_folder.course_files import PREFERENCES_FILE
from k8scourse.course.working_folder.location import FOLDER, is_scratch, source_around, working_folder
from k8scourse.course.working_folder.progress import Progress
from k8scourse.upgrades.stamp import parse_stamped
from k8scourse.upgrades.stray_work import merge_stray_work
from k8scourse.upgrades.work import PROGRESS_PATH, upgrade_working_folder, upgraded_work


def open_working_folder(start: Path | None = None) -> list[str]:
    """Upgrade the working folder of *start* (default: the current directory), and return notes for the learner.

    Raises:
        NewerDataError: If the folder is from a newer release.
    """
    begin = (start or Path.cwd()).absolute()
    work = working_folder(begin)
    upgrade_working_folder(work)
    # The launcher names its folder as it was typed, which may lead through a link or through "..".
    source = source_around(Path(os.path.normpath(begin))) or source_around(begin.resolve())
    if source is None or is_scratch() or working_folder(source).resolve() != work.resolve():
        return []
    return merge_stray_work(source, work, partial(_add, work))


def _add(work: Path, found: Mapping[str, bytes]) -> list[str]:
    from k8scourse.course.working_folder.file_merge import FileMerge

    progress = Progress(work)
    files = upgraded_work(found, "it", has_route=progress.chosen_route is not None)
    entries = parse_stamped(files.pop(PROGRESS_PATH, b""))
    merge = FileMerge(work, files)
    for name, content in files.items():
        if name == PREFERENCES_FILE:
            merge.writes[name] = content
        elif name.startswith(f"{FOLDER}/"):
            merge.add_attempt_file(name)
        else:
            merge.add_lesson_file(name)
    merge.save()
    progress.merge(entries)
    return merge.notes
