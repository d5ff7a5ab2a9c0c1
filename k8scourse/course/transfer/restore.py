"""Restore my work: adds a download or a hand-in to a working folder."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path

from k8scourse.course.transfer.archive import (
    PathSet,
    kind_of,
    listed_paths,
    read_archive,
)
from k8scourse.course.transfer.archive_merge import ArchiveMerge, Restored
from k8scourse.course.transfer.own_files import (
    OWN_FOLDER,
    is_plain_data,
)
from k8scourse.course.working_folder.file_merge import ArchiveError, check_targets
from k8scourse.course.working_folder.progress import Progress
from k8scourse.tasks.assignment_file import (
    AssignmentError,
)
from k8scourse.upgrades.work import PROGRESS_PATH, upgraded_work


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
        NewerDataError: If the archive or the folder is from a newer release.
        OSError: If a file cannot be read or written.
    """
    progress = Progress(folder)
    files = upgraded_work(read_archive(archive), "the file", has_route=progress.chosen_route is not None)
    unsaved = [
        f"{name} is an edit that was not saved. Copy it from the zip file." for name in files if not kind_of(name)
    ]
    files = {name: content for name, content in files.items() if kind_of(name)}
    entries = json.loads(files.get(PROGRESS_PATH, "{}"))
    files = _with_own_files_in_place(folder, files)
    check_targets(folder, files)
    merge = ArchiveMerge(folder, files)
    try:
        merge.add_all()
    except AssignmentError as error:
        raise ArchiveError(str(error)) from None
    merge.save()
    progress.merge(entries)
    solved = sum(entry.get("solved", False) and "points" in entry for entry in progress.read().values())
    summary = f"Files added or updated: {len(merge.writes)}. Tasks solved: {solved}."
    notes = [summary, *merge.notes, *unsaved]
    if set_aside := [name.removeprefix(OWN_FOLDER) for name in merge.writes if name.startswith(OWN_FOLDER)]:
        notes.append(
            f"These files are in {OWN_FOLDER}, where nothing runs them: {listed_paths(set_aside)}. "
            "Read a file before you move it back."
        )
    return Restored(list(merge.writes), notes)


def _with_own_files_in_place(folder: Path, files: Mapping[str, bytes]) -> dict[str, bytes]:
    """Give the learner's own data files their original paths, and drop the own files that *folder* already has."""
    placed: dict[str, bytes] = {}
    taken = PathSet(files)
    for name, content in files.items():
        original = name.removeprefix(OWN_FOLDER)
        if original == name or not _is_possible_target(folder, original):
            placed[name] = content
        elif is_plain_data(original) and taken.add(original):
            placed[original] = content
        elif not (folder / original).is_file() or (folder / original).read_bytes() != content:
            placed[name] = content
    return placed


def _is_possible_target(folder: Path, name: str) -> bool:
    try:
        check_targets(folder, [name])
    except ArchiveError:
        return False
    return True
