"""Download my work: packs all of a learner's work."""

import io
import json
import stat
import zipfile
from collections.abc import Sequence
from pathlib import Path

from k8scourse.course.sandbox.private_work import UNSAVED_PREFIX, has_added_files
from k8scourse.course.sandbox.saved_sandbox import LOG_FILE, open_sandbox, saved_files
from k8scourse.course.transfer.archive import (
    MAX_FILES,
    MAX_TOTAL_BYTES,
    PathSet,
    kind_of,
    listed_paths,
    with_stamp,
    write_archive,
)
from k8scourse.course.transfer.collection import add_receipt, collect, files_in
from k8scourse.course.transfer.outgoing import (
    is_confidential,
)
from k8scourse.course.transfer.own_files import (
    MAX_ARCHIVE_BYTES,
    MAX_OWN_FILE_BYTES,
    MAX_OWN_FILES,
    OWN_FOLDER,
    reason_to_omit,
)
from k8scourse.course.working_folder.file_merge import ArchiveError
from k8scourse.course.working_folder.progress import FOLDER as ATTEMPTS_FOLDER
from k8scourse.course.working_folder.sync_conflicts import merge_conflict_files
from k8scourse.session.action_log import ActionLog, has_work
from k8scourse.tasks.assignment_file import (
    parse_assignment,
)
from k8scourse.upgrades.work import upgrade_working_folder


def pack_work(folder: Path) -> tuple[bytes, list[str]]:
    """Collect the learner's work.

    Args:
        folder: The working folder.

    Returns:
        The zip file, and sentences about the files that were left out.

    Raises:
        OSError: If a file cannot be read.
    """
    upgrade_working_folder(folder)
    logs = sorted(folder.glob(f"{ATTEMPTS_FOLDER}/*/*.jsonl"))
    sync_notes = [note for log in logs for note in merge_conflict_files(log)]
    files, notes, others = collect(folder, files_in(folder))
    for name in list(files):
        if kind_of(name) == "assignment":  # Some learners submit this file.
            add_receipt(folder, files, parse_assignment(json.loads(files[name])), checks=False)
    files = with_stamp(files)
    notes += _add_own_files(folder, files, others)
    return write_archive(files), [*sync_notes, *notes]


def pack_rest(folder: Path, archive: bytes) -> bytes | None:
    """Return a ZIP file with what *archive*, from `pack_work`, lacks, if it lacks anything.

    It has the large, hidden and ZIP files, and those of the Sandbox if some were added. It has no keys or exports.
    Raises OSError.
    """
    with zipfile.ZipFile(io.BytesIO(archive)) as packed:
        included = set(packed.namelist())
    files = {}
    if _sandbox_has_added_files(folder):
        files = {f"sandbox/{path}": content for path, content in saved_files(open_sandbox(folder).session).items()}
    room = MAX_TOTAL_BYTES
    for name in collect(folder, files_in(folder))[2]:
        path = folder / name
        if OWN_FOLDER + name in included or path.is_symlink() or not path.is_file() or path.stat().st_size > room:
            continue
        if not is_confidential(name, content := path.read_bytes()):
            files[name] = content
            room -= len(content)
    return write_archive(files) if files else None


def outgoing_edits(folder: Path, unsaved: Sequence[Sequence[str]]) -> list[Sequence[str]]:
    """Return those of the browser's unsaved edits, each a path and a text, that may enter a download."""
    if not unsaved or not _sandbox_has_added_files(folder):
        return list(unsaved)
    return [edit for edit in unsaved if not edit[0].startswith(UNSAVED_PREFIX)]


def _sandbox_has_added_files(folder: Path) -> bool:
    return has_added_files(ActionLog(folder / ATTEMPTS_FOLDER / LOG_FILE).actions)


def holds_work(archive: bytes) -> bool:
    """Return whether the result of `pack_work` has more than what opening a task leaves."""
    with zipfile.ZipFile(io.BytesIO(archive)) as packed:
        for name in packed.namelist():
            if kind_of(name) == "log":
                log = ActionLog.from_bytes(packed.read(name))
                if has_work(log.actions) or log.earlier:
                    return True
            elif kind_of(name) not in ("progress", "attempt files", "preferences"):
                return True
    return False


def _add_own_files(folder: Path, files: dict[str, bytes], names: list[str]) -> list[str]:
    """Add to *files* those of *names* for which the course work leaves room. Return notes on the others."""
    if not names:
        return []
    free_bytes = min(MAX_ARCHIVE_BYTES - len(write_archive(files)), MAX_TOTAL_BYTES - sum(map(len, files.values())))
    max_files = min(len(files) + MAX_OWN_FILES, MAX_FILES)
    taken = PathSet(files)
    left_out: dict[str, list[str]] = {}
    # A deep folder, such as an installed tool, must not take the room of the learner's manifests.
    for name in sorted(names, key=lambda name: name.count("/")):
        try:
            content = _read_own_file(folder, name, free_bytes if len(files) < max_files else -1)
            if files.get(OWN_FOLDER + name) != content:
                files[taken.add_numbered(OWN_FOLDER + name)] = content
                free_bytes -= len(content)
        except ArchiveError as error:
            left_out.setdefault(str(error), []).append(name)
    return [f"Left out: {listed_paths(paths)}. {reason} Copy them yourself." for reason, paths in left_out.items()]


def _read_own_file(folder: Path, name: str, free_bytes: int) -> bytes:
    """Return the content of a learner's own file. Raises ArchiveError with the reason for leaving it out."""
    if reason := reason_to_omit(name):
        raise ArchiveError(reason)
    try:
        status = (folder / name).lstat()
        if not stat.S_ISREG(status.st_mode):
            raise ArchiveError("Links and special files are not read.")
        if status.st_size > min(free_bytes, MAX_OWN_FILE_BYTES):
            raise ArchiveError("They do not fit into the download.")
        content = (folder / name).read_bytes()
    except OSError as error:
        raise ArchiveError(f"They cannot be read: {error.strerror}.") from None
    if is_confidential(name, content):
        raise ArchiveError(
            "They may be confidential, because they look like keys, kubeconfigs, state files, .env files or exports."
        )
    return content
