"""Restore my work: adds a download or a hand-in to a working folder."""

import json
from collections.abc import Mapping
from pathlib import Path

from k8scourse.course.sandbox.private_work import is_part_of
from k8scourse.course.sandbox.saved_sandbox import LOG_FILE
from k8scourse.course.transfer.archive import (
    MAX_FILES,
    MAX_TOTAL_BYTES,
    PathSet,
    kind_of,
    listed_paths,
    read_archive,
    write_archive,
)
from k8scourse.course.transfer.archive_merge import ArchiveMerge, Restored
from k8scourse.course.transfer.own_files import (
    OWN_FOLDER,
    is_plain_data,
)
from k8scourse.course.working_folder.file_merge import ArchiveError, check_targets
from k8scourse.course.working_folder.progress import FOLDER as ATTEMPTS_FOLDER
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
    archived = read_archive(archive)
    files = upgraded_work(archived.files, "the file", has_route=progress.chosen_route is not None)
    unsaved = [
        f"{name} is an edit that was not saved. Copy it from the zip file." for name in files if not kind_of(name)
    ]
    files = {name: content for name, content in files.items() if kind_of(name)}
    entries = json.loads(files.get(PROGRESS_PATH, "{}"))
    files = _with_own_files_in_place(folder, files)
    check_targets(folder, files)
    log = f"{ATTEMPTS_FOLDER}/{LOG_FILE}"
    if log in files and (folder / log).is_file() and is_part_of(files[log], (folder / log).read_bytes()):
        del files[log]  # The Sandbox here also has the added files, which a download leaves out.
    merge = ArchiveMerge(folder, files)
    try:
        merge.add_all()
    except AssignmentError as error:
        raise ArchiveError(str(error)) from None
    merge.save()
    progress.merge(entries)
    summary = f"Files added or updated: {len(merge.writes)}."
    notes = [summary, *merge.notes, *unsaved]
    if archived.left_out:
        notes.append(f"Left out, because it is not course work: {listed_paths(map(repr, archived.left_out))}.")
    if set_aside := [name.removeprefix(OWN_FOLDER) for name in merge.writes if name.startswith(OWN_FOLDER)]:
        notes.append(
            f"These files are in {OWN_FOLDER}, where nothing runs them: {listed_paths(set_aside)}. "
            "Read a file before you move it back."
        )
    return Restored(list(merge.writes), notes)


def read_download(path: Path) -> bytes:
    """Return a download, which a browser may have unpacked into a folder. Raises ArchiveError or OSError."""
    if not path.is_dir():
        return path.read_bytes()
    if not (path / PROGRESS_PATH).is_file():
        raise ArchiveError("the folder is not an unpacked download; use the file from Download my work")
    paths = [one for one in sorted(path.rglob("*")) if one.is_file() and not one.is_symlink()]
    if len(paths) > MAX_FILES or sum(one.stat().st_size for one in paths) > MAX_TOTAL_BYTES:
        raise ArchiveError(f"the folder has more than {MAX_FILES} files or {MAX_TOTAL_BYTES >> 20} MiB")
    return write_archive({one.relative_to(path).as_posix(): one.read_bytes() for one in paths})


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
