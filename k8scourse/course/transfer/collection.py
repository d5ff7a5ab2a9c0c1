"""Collects the files of a working folder that may leave it, for a download or a hand-in."""

from collections.abc import Iterable, Iterator
from functools import partial
from pathlib import Path

from k8scourse.course.assignments.received import (
    attempt_key,
    item_claim,
)
from k8scourse.course.sandbox.private_work import LEFT_OUT, log_has_added_files, log_without_added_files
from k8scourse.course.sandbox.saved_sandbox import LOG_FILE
from k8scourse.course.transfer.archive import (
    LESSON_FILES,
    MAX_FILES,
    MAX_TOTAL_BYTES,
    kind_of,
    validated,
)
from k8scourse.course.transfer.outgoing import (
    has_real_key,
    is_confidential,
    outgoing_coursework,
    outgoing_files,
    outgoing_log,
    outgoing_notebook,
)
from k8scourse.course.transfer.own_files import (
    OWN_FOLDER,
    is_by_product,
)
from k8scourse.course.working_folder.course_files import (
    OUTLINE_FILE,
    SEARCH_FILE,
    CopiedFiles,
)
from k8scourse.course.working_folder.file_merge import ArchiveError
from k8scourse.course.working_folder.lesson_folder import was_written_by_cell
from k8scourse.course.working_folder.progress import FOLDER as ATTEMPTS_FOLDER
from k8scourse.course.working_folder.progress import Progress
from k8scourse.tasks.assignment_file import (
    MANIFEST,
    LearnerAssignment,
)
from k8scourse.tasks.receipt import Claim, write_receipt


def add_receipt(
    folder: Path, files: dict[str, bytes], assignment: LearnerAssignment, *, checks: bool
) -> dict[str, Claim]:
    progress = Progress(folder).read()
    claims = {}
    for item in assignment.items:
        claims[item.id] = item_claim(assignment, item, files.get, progress.get(attempt_key(item), {}), checks=checks)
    files[f"{assignment.folder}/{MANIFEST}"] = write_receipt(assignment, claims)
    return claims


def collect(folder: Path, paths: Iterable[Path]) -> tuple[dict[str, bytes], list[str], list[str]]:
    """Return the work by name, a note on each part of it that is left out, and the learner's other files."""
    files: dict[str, bytes] = {}
    notes: list[str] = []
    others: list[str] = []
    total = 0
    copied = CopiedFiles(folder)
    for path in paths:
        name = path.relative_to(folder).as_posix()
        if _is_from_another_folder(name):
            expected = name[name.rindex("/my-work/") + 1 :]
            notes.append(f"Left out: {name} is from another working folder. To include it, move it to {expected}.")
            continue
        if name in (OUTLINE_FILE, SEARCH_FILE) or (path.is_file() and copied.is_unchanged(name)):
            continue
        is_work = name.startswith(LESSON_FILES) or name.endswith(".ipynb") or kind_of(name)
        if not is_work or path.is_dir():
            if not is_by_product(path.name):
                others.append(name)
            continue
        try:
            if path.is_symlink() or not path.is_file() or kind_of(name) is None:
                raise ArchiveError(f"{name} is a link or has a name that cannot be restored")
            content = _outgoing(folder, name, validated(name, path.read_bytes()))
            if len(files) >= MAX_FILES or total + len(content) > MAX_TOTAL_BYTES:
                raise ArchiveError(f"{name} does not fit into the archive")
        except ArchiveError as error:
            notes.append(f"Left out: {error}.")
            continue
        if _is_sandbox_log(name) and log_has_added_files(path.read_bytes()):
            notes.append(LEFT_OUT)
        total += len(content)
        files[name] = content
    return files, notes, others


def _is_from_another_folder(name: str) -> bool:
    return "/my-work/" in name and name.endswith(".jsonl") and kind_of(name) is None


def _outgoing(folder: Path, name: str, content: bytes) -> bytes:
    """Return a part of the work without the exports in it. Raises ArchiveError if it is an export or a key."""
    kind = kind_of(name)
    if _is_sandbox_log(name):
        return outgoing_log(log_without_added_files(content), is_task=False)
    if kind == "log":
        return outgoing_log(content, is_task=True)
    if kind == "notebook":
        return outgoing_notebook(content)
    if kind == "attempt files":
        return outgoing_files(content)
    if kind == "assignment":
        return content
    if name.startswith(OWN_FOLDER):  # The files that a restore has set aside are no coursework.
        is_private = is_confidential(name, content)
    else:
        is_private = has_real_key(name, content) and not was_written_by_cell(name, content, partial(_record, folder))
    if is_private or (kept := outgoing_coursework(content)) is None:
        raise ArchiveError(f"{name} may be confidential, because it looks like a key or the export of a cluster")
    return kept


def _is_sandbox_log(name: str) -> bool:
    """A sync service or a file manager may have put a copy with a longer name beside the log."""
    return (
        kind_of(name) == "log" and name.startswith(f"{ATTEMPTS_FOLDER}/{Path(LOG_FILE).stem}") and name.count("/") == 1
    )


def _record(folder: Path, name: str) -> bytes | None:
    return (folder / name).read_bytes() if (folder / name).is_file() else None


def files_in(folder: Path) -> Iterator[Path]:
    """Yield all files and links. Hidden folders and caches are yielded in place of their content."""
    for path in sorted(folder.iterdir(), key=lambda path: path.name):
        if path.is_symlink() or not path.is_dir() or path.name.startswith(".") or is_by_product(path.name):
            yield path
        else:
            yield from files_in(path)
