"""Moves files into and out of a working folder: assignments, submissions, and all of a learner's work.

An archive of work has the paths of the working folder. A submission is the part that one assignment needs:

    my-work/           progress, and the log and files of each attempt
    notebooks/files/   the files of the lessons, and in own-files/ the learner's other files
    *.ipynb            notebooks that the learner changed or added, without outputs
    explanations/      the answers to the lessons' questions
    *.md               notes and written answers
    assignments/       the assignments that the learner has opened
    preferences.json   the route that they chose
    unsaved/           edits that the browser could not save, which the learner copies back by hand

An archive is hostile input. Everything in it is validated before the first file is written. Restoring never puts a
Python module next to a notebook, and never adds a code cell: other code than the course's comes back as text.
"""

from __future__ import annotations

import io
import json
import posixpath
import stat
import textwrap
import unicodedata
import zipfile
import zlib
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path, PurePosixPath
from typing import Literal

from k8scourse.content.folders import FILES_FOLDER
from k8scourse.content.questions import EXPLANATIONS_FOLDER, asked_beside
from k8scourse.content.routes import CORE
from k8scourse.course.assignments.received import (
    ItemStatus,
    assignment_files,
    attempt_key,
    describe_update,
    find_assignment,
    item_claim,
    item_status,
    log_name,
    other_logs,
    own_work,
    typed_cells,
)
from k8scourse.course.sandbox.saved_sandbox import LOG_FILE
from k8scourse.course.transfer.outgoing import (
    has_real_key,
    is_confidential,
    outgoing_coursework,
    outgoing_files,
    outgoing_log,
    outgoing_notebook,
)
from k8scourse.course.transfer.own_files import (
    MAX_ARCHIVE_BYTES,
    MAX_OWN_FILE_BYTES,
    MAX_OWN_FILES,
    OWN_FOLDER,
    is_by_product,
    is_plain_data,
    reason_to_omit,
)
from k8scourse.course.working_folder.course_files import (
    OUTLINE_FILE,
    PREFERENCES_FILE,
    SEARCH_FILE,
    CourseCopies,
    cell_sources,
    copied_version,
    plain_notebook,
)
from k8scourse.course.working_folder.file_merge import ArchiveError, FileMerge, check_targets
from k8scourse.course.working_folder.lesson_folder import RECORD_SUFFIX, was_written_by_cell
from k8scourse.course.working_folder.progress import FILES_SUFFIX, Entry, Progress
from k8scourse.course.working_folder.progress import FOLDER as ATTEMPTS_FOLDER
from k8scourse.course.working_folder.restored_notebooks import as_text, has_same_code, with_inert_notes
from k8scourse.course.working_folder.sync_conflicts import merge_conflicting_copies
from k8scourse.host.filenames import is_portable
from k8scourse.kube.machinery.text import pluralize
from k8scourse.session.action_log import ActionLog, continues, has_work
from k8scourse.session.actions import ActionError, is_log, parse_log
from k8scourse.tasks.assignment_file import FOLDER as ASSIGNMENTS_FOLDER
from k8scourse.tasks.assignment_file import (
    MANIFEST,
    AssignmentError,
    Item,
    LearnerAssignment,
    normalized_id,
    parse_assignment,
    read_assignment_file,
    read_manifest,
)
from k8scourse.tasks.receipt import Claim, write_receipt

MAX_FILES = 5000
MAX_FILE_BYTES = 16 * 1024 * 1024
MAX_TOTAL_BYTES = 128 * 1024 * 1024
MAX_PATH_BYTES = 200

HISTORY_NOTE = (
    "The file has your commands, edits, Checks and hints in these tasks, including what you undid. "
    "Mistakes that you corrected cost no points. Your instructor may show one to the class, without your name."
)

PROGRESS_PATH = "my-work/progress.json"
UNSAVED_FOLDER = "unsaved/"
_LESSON_FILES = f"notebooks/{FILES_FOLDER}/"
_AS_TEXT = "Its code is in raw cells, which do not run. Read a cell before you change its type to Code."

Kind = Literal[
    "preferences", "assignment", "progress", "log", "attempt files", "lesson record", "lesson file", "notebook", "text"
]


@dataclass(slots=True)
class Restored:
    """The result of `restore_work` or `open_assignment`."""

    written: list[str] = field(default_factory=list)
    """The files that were added or changed, relative to the working folder."""
    notes: list[str] = field(default_factory=list)
    """A summary, followed by a sentence for each file that was not restored under its own name."""


@dataclass(frozen=True, slots=True)
class HandIn:
    """The file that a learner submits for one assignment, and what it holds."""

    file_name: str
    archive: bytes
    items: list[ItemStatus]
    notes: list[str]
    """A sentence for each file that was left out, and for work that was done with other values."""
    lesson_answers: str
    """What it has of the answers in the lessons of its tasks, such as "3 predictions and 1 explanation", or ""."""
    archive_without_lesson_answers: bytes


def open_assignment(content: bytes, learner: str, folder: Path) -> tuple[LearnerAssignment, Restored]:
    """Add an assignment to a working folder, or update it and keep the work.

    Args:
        content: The assignment file.
        learner: The learner's ID.
        folder: The working folder.

    Returns:
        The assignment, and what was written.

    Raises:
        AssignmentError: If the file is invalid, or is the personal file of somebody else.
        ArchiveError: If another file is in the way.
        OSError: If a file cannot be read or written.
    """
    assignment = read_assignment_file(content, learner)
    merge = _Merge(folder, {})
    previous = read_manifest(merge.local(f"{assignment.folder}/{MANIFEST}"))
    if previous is None:
        note = f"Opened {assignment.name} for {assignment.learner}."
    elif normalized_id(previous.learner) != normalized_id(learner):
        assignment = replace(assignment, previous_learner=previous.learner)
        note = (
            f"{assignment.name} is now open for {assignment.learner}. Do its exercises again, with your own values. "
            f"The written answers and lesson tasks of {previous.learner} are kept, and your instructor sees both IDs. "
            "If that work is not yours, use another working folder or browser profile."
        )
    elif previous.issued >= assignment.issued:
        assignment = previous
        note = f"You already have this version of {assignment.name}, or a newer one."
    else:
        assignment = replace(assignment, previous_learner=previous.previous_learner)
        note = describe_update(previous, assignment)
    merge.add_assignment(assignment)
    merge.save()
    return assignment, Restored(list(merge.writes), [note])


def hand_in(folder: Path, name: str) -> HandIn:
    """Collect the work on one assignment. `restore_work` accepts the result too.

    Args:
        folder: The working folder.
        name: The name of the assignment, or of its folder.

    Returns:
        The submission.

    Raises:
        AssignmentError: If no such assignment is open.
        OSError: If a file cannot be read.
    """
    assignment = find_assignment(folder, name)
    paths = list(_files_in(folder / assignment.folder))
    sync_notes = []
    for item in assignment.items:
        log = folder / log_name(item)
        sync_notes += merge_conflicting_copies(log)
        paths += [log, log.with_name(log.stem + FILES_SUFFIX), *other_logs(folder, item)]
    files, notes, others = _collect(folder, filter(Path.exists, paths))
    for other in map(posixpath.basename, others):
        if not other.startswith(".") and not other.endswith(".bak"):
            notes.append(f"Left out: {other}. If it is a part of your answer, submit it as a separate file.")
    for item in assignment.items:
        if other_logs(folder, item):
            notes.append(f'You did "{item.title}" with other values. Do it again, or ask your instructor to accept it.')
    keys = set(map(attempt_key, assignment.items))
    progress = {key: entry for key, entry in Progress(folder).read().items() if key in keys}
    files[PROGRESS_PATH] = json.dumps(progress).encode()
    claims = _add_receipt(folder, files, assignment, checks=True)
    statuses = [item_status(assignment, item, claims[item.id], files.get) for item in assignment.items]
    summary, answers = _lesson_answers(folder, assignment, progress)
    return HandIn(assignment.hand_in_name, _zip(files | answers), statuses, [*sync_notes, *notes], summary, _zip(files))


def _lesson_answers(
    folder: Path, assignment: LearnerAssignment, progress: Mapping[str, Entry]
) -> tuple[str, dict[str, bytes]]:
    """Count what the learner has answered in the lessons of an assignment's tasks, and return the files with that."""
    tasks = [item.id for item in assignment.items if item.kind == "task"]
    if not tasks:
        return "", {}
    predictions, questions = asked_beside(tasks)
    entries = Progress(folder).read()
    choices = {
        one.id: {"choice": entries[one.id]["choice"]} for one in predictions if "choice" in entries.get(one.id, {})
    }
    written = _collect(folder, filter(Path.exists, (folder / question.answer_file for question in questions)))[0]
    files = {name: content for name, content in written.items() if content.strip()}
    counts = {"prediction": len(choices), "explanation": len(files)}
    summary = " and ".join(pluralize(number, noun) for noun, number in counts.items() if number)
    return summary, {**files, PROGRESS_PATH: json.dumps({**progress, **choices}).encode()}


def pack_work(folder: Path) -> tuple[bytes, list[str]]:
    """Collect the learner's work.

    Args:
        folder: The working folder.

    Returns:
        The zip file, and sentences about the files that were left out.

    Raises:
        OSError: If a file cannot be read.
    """
    logs = sorted(folder.glob(f"{ATTEMPTS_FOLDER}/*/*.jsonl"))
    sync_notes = [note for log in logs for note in merge_conflicting_copies(log)]
    files, notes, others = _collect(folder, _files_in(folder))
    for name in list(files):
        if _kind(name) == "assignment":  # Some learners submit this file.
            _add_receipt(folder, files, parse_assignment(json.loads(files[name])), checks=False)
    notes += _add_own_files(folder, files, others)
    return _zip(files), [*sync_notes, *notes]


def pack_rest(folder: Path, archive: bytes) -> bytes | None:
    """Return a ZIP file with the large, hidden and ZIP files that *archive*, from `pack_work`, lacks, if there are any.

    It has no hidden folders and nothing confidential. Raises OSError.
    """
    with zipfile.ZipFile(io.BytesIO(archive)) as packed:
        included = set(packed.namelist())
    files = {}
    room = MAX_TOTAL_BYTES
    for name in _collect(folder, _files_in(folder))[2]:
        path = folder / name
        if OWN_FOLDER + name in included or path.is_symlink() or not path.is_file() or path.stat().st_size > room:
            continue
        if not is_confidential(name, content := path.read_bytes()):
            files[name] = content
            room -= len(content)
    return _zip(files) if files else None


def holds_work(archive: bytes) -> bool:
    """Return whether the result of `pack_work` has more than what opening a task leaves."""
    with zipfile.ZipFile(io.BytesIO(archive)) as packed:
        for name in packed.namelist():
            if _kind(name) == "log":
                log = ActionLog.from_bytes(packed.read(name))
                if has_work(log.actions) or log.earlier:
                    return True
            elif _kind(name) not in ("progress", "attempt files", "preferences"):
                return True
    return False


def _add_own_files(folder: Path, files: dict[str, bytes], names: list[str]) -> list[str]:
    """Add to *files* those of *names* for which the course work leaves room. Return notes on the others."""
    if not names:
        return []
    free_bytes = min(MAX_ARCHIVE_BYTES - len(_zip(files)), MAX_TOTAL_BYTES - sum(map(len, files.values())))
    max_files = min(len(files) + MAX_OWN_FILES, MAX_FILES)
    taken = _Names(files)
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
    return [f"Left out: {_listed(paths)}. {reason} Copy them yourself." for reason, paths in left_out.items()]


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


def _listed(names: Iterable[str]) -> str:
    return textwrap.shorten(", ".join(names), 2 * MAX_PATH_BYTES, placeholder=" and more")


class _Names:
    """Paths that can exist together, even on a file system that ignores case and Unicode normalization."""

    def __init__(self, names: Iterable[str] = ()) -> None:
        self._files: set[PurePosixPath] = set()
        self._folders: set[PurePosixPath] = set()
        for name in names:
            self.add(name)

    def add(self, name: str) -> bool:
        """Add the path of a file, or return False if it conflicts with an earlier one."""
        path = PurePosixPath(unicodedata.normalize("NFC", name).casefold())
        if path in self._files or path in self._folders or not self._files.isdisjoint(path.parents):
            return False
        self._files.add(path)
        self._folders.update(path.parents)
        return True

    def add_numbered(self, name: str) -> str:
        """Add and return *name*, with a number if it is taken. Raises ArchiveError if it could not be restored."""
        if _kind(name):
            for candidate in (name, *(f"{name}.{number}" for number in range(2, 100))):
                if _is_safe_path(candidate) and self.add(candidate):
                    return candidate
        raise ArchiveError("Their names cannot be restored on every system.")


def _add_receipt(
    folder: Path, files: dict[str, bytes], assignment: LearnerAssignment, *, checks: bool
) -> dict[str, Claim]:
    progress = Progress(folder).read()
    claims = {}
    for item in assignment.items:
        claims[item.id] = item_claim(assignment, item, files.get, progress.get(attempt_key(item), {}), checks=checks)
    files[f"{assignment.folder}/{MANIFEST}"] = write_receipt(assignment, claims)
    return claims


def _zip(files: Mapping[str, bytes]) -> bytes:
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as packed:
        for name, content in files.items():
            packed.writestr(zipfile.ZipInfo(name), content, zipfile.ZIP_DEFLATED)
    return archive.getvalue()


def _collect(folder: Path, paths: Iterable[Path]) -> tuple[dict[str, bytes], list[str], list[str]]:
    """Return the work by name, a note on each part of it that is left out, and the learner's other files."""
    files: dict[str, bytes] = {}
    notes: list[str] = []
    others: list[str] = []
    total = 0
    copies = CourseCopies(folder)
    for path in paths:
        name = path.relative_to(folder).as_posix()
        if "/my-work/" in name and name.endswith(".jsonl") and _kind(name) is None:
            expected = name[name.rindex("/my-work/") + 1 :]
            notes.append(f"Left out: {name} is from another working folder. To include it, move it to {expected}.")
            continue
        if name in (OUTLINE_FILE, SEARCH_FILE) or (path.is_file() and copies.is_unchanged(name)):
            continue
        is_work = name.startswith(_LESSON_FILES) or name.endswith(".ipynb") or _kind(name)
        if not is_work or path.is_dir():
            if not is_by_product(path.name):
                others.append(name)
            continue
        try:
            if path.is_symlink() or not path.is_file() or _kind(name) is None:
                raise ArchiveError(f"{name} is a link or has a name that cannot be restored")
            content = _outgoing(folder, name, _validated(name, path.read_bytes()))
            if len(files) >= MAX_FILES or total + len(content) > MAX_TOTAL_BYTES:
                raise ArchiveError(f"{name} does not fit into the archive")
        except ArchiveError as error:
            notes.append(f"Left out: {error}.")
            continue
        total += len(content)
        files[name] = content
    return files, notes, others


def _outgoing(folder: Path, name: str, content: bytes) -> bytes:
    """Return a part of the work without the exports in it. Raises ArchiveError if it is an export or a key."""
    kind = _kind(name)
    if kind == "log":
        return outgoing_log(content, is_task=name != f"{ATTEMPTS_FOLDER}/{LOG_FILE}")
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


def _record(folder: Path, name: str) -> bytes | None:
    return (folder / name).read_bytes() if (folder / name).is_file() else None


def _files_in(folder: Path) -> Iterator[Path]:
    """Yield all files and links. Hidden folders and caches are yielded in place of their content."""
    for path in sorted(folder.iterdir(), key=lambda path: path.name):
        if path.is_symlink() or not path.is_dir() or path.name.startswith(".") or is_by_product(path.name):
            yield path
        else:
            yield from _files_in(path)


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
        OSError: If a file cannot be read or written.
    """
    files = _read_archive(archive)
    unsaved = [f"{name} is an edit that was not saved. Copy it from the zip file." for name in files if not _kind(name)]
    files = {name: content for name, content in files.items() if _kind(name)}
    entries = json.loads(files.get(PROGRESS_PATH, "{}"))
    if entries and PREFERENCES_FILE not in files and Progress(folder).chosen_route is None:
        files[PREFERENCES_FILE] = json.dumps({"path": CORE}).encode()  # The work is older than the short routes.
    files = _with_own_files_in_place(folder, files)
    check_targets(folder, files)
    merge = _Merge(folder, files)
    try:
        merge.add_all()
    except AssignmentError as error:
        raise ArchiveError(str(error)) from None
    merge.save()
    progress = Progress(folder)
    progress.merge(entries)
    solved = sum(entry.get("solved", False) and "points" in entry for entry in progress.read().values())
    summary = f"Files added or updated: {len(merge.writes)}. Tasks solved: {solved}."
    notes = [summary, *merge.notes, *unsaved]
    if set_aside := [name.removeprefix(OWN_FOLDER) for name in merge.writes if name.startswith(OWN_FOLDER)]:
        notes.append(
            f"These files are in {OWN_FOLDER}, where nothing runs them: {_listed(set_aside)}. "
            "Read a file before you move it back."
        )
    return Restored(list(merge.writes), notes)


def _with_own_files_in_place(folder: Path, files: Mapping[str, bytes]) -> dict[str, bytes]:
    """Give the learner's own data files their original paths, and drop the own files that *folder* already has."""
    placed: dict[str, bytes] = {}
    taken = _Names(files)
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


def _is_safe_path(name: str) -> bool:
    """Return whether a path stays inside the working folder on every system, and outside its hidden folders."""
    parts = name.split("/")
    if len(name.encode(errors="replace")) > MAX_PATH_BYTES or not name.isprintable():
        return False
    if not all(part.strip(".") and is_portable(part) for part in parts):
        return False
    return not any(part.startswith(".") for part in parts[:-1]) and parts[-1].casefold() != ".git"


def _kind(name: str) -> Kind | None:
    """Return what a path in the working folder holds, or None if it may not be restored."""
    if not _is_safe_path(name):
        return None
    parts = name.split("/")
    if name.casefold().endswith(".ipynb"):
        # A kernel imports modules from its notebook's folder, and lesson files may be Python.
        return None if name.casefold().startswith((_LESSON_FILES, "my-work/")) or "~" in name else "notebook"
    if name.startswith(_LESSON_FILES):
        return "lesson record" if name.endswith(RECORD_SUFFIX) else "lesson file"
    if name == PREFERENCES_FILE:
        return "preferences"
    if len(parts) == 3 and (parts[0], parts[2]) == (ASSIGNMENTS_FOLDER, MANIFEST):
        return "assignment"
    if name == PROGRESS_PATH:
        return "progress"
    if name.startswith("my-work/") and name.endswith((".jsonl", FILES_SUFFIX)):
        return "log" if name.endswith(".jsonl") else "attempt files"
    return "text" if name.endswith(".md") and not name.casefold().startswith((_LESSON_FILES, "my-work/")) else None


def _read_archive(archive: bytes) -> dict[str, bytes]:
    """Return the validated files by name. Raises ArchiveError."""
    files: dict[str, bytes] = {}
    try:
        with zipfile.ZipFile(io.BytesIO(archive)) as packed:
            members = [member for member in packed.infolist() if not member.filename.endswith("/")]
            _check_members(members)
            for member in members:
                with packed.open(member) as file:
                    files[member.filename] = _validated(member.filename, file.read(member.file_size + 1))
    except ArchiveError:
        raise
    except (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError, RuntimeError, ValueError, OverflowError):
        raise ArchiveError("the file is damaged or is not a zip file; use the file from Download my work") from None
    return files


def _check_members(members: list[zipfile.ZipInfo]) -> None:
    if len(members) > MAX_FILES or sum(member.file_size for member in members) > MAX_TOTAL_BYTES:
        raise ArchiveError(f"the archive has more than {MAX_FILES} files or {MAX_TOTAL_BYTES >> 20} MiB")
    for member in members:
        if member.filename == MANIFEST:
            raise ArchiveError("the file is an assignment; use Open assignment")
        is_file = stat.S_IFMT(member.external_attr >> 16) in (0, stat.S_IFREG)
        # The other methods decompress without a limit.
        is_bounded = member.compress_type in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
        is_unsaved = member.filename.startswith(UNSAVED_FOLDER) and _is_safe_path(member.filename)
        if not is_file or not is_bounded or not (is_unsaved or _kind(member.filename)):
            name = member.filename[:MAX_PATH_BYTES]
            raise ArchiveError(f"{name!r} is not course work; use the file from Download my work")
    names = _Names()
    if not all(names.add(member.filename) for member in members):
        raise ArchiveError("two entries of the archive have the same name")


def _validated(name: str, content: bytes) -> bytes:
    """Return what to store for a file. Raises ArchiveError."""
    if len(content) > MAX_FILE_BYTES:
        raise ArchiveError(f"{name} is larger than {MAX_FILE_BYTES >> 20} MiB")
    kind = _kind(name)
    try:
        if kind == "notebook":
            return json.dumps(plain_notebook(json.loads(content)), indent=1).encode()
        if kind == "assignment" and name != f"{parse_assignment(json.loads(content)).folder}/{MANIFEST}":
            raise ValueError
        if kind in ("preferences", "progress", "attempt files") and not isinstance(json.loads(content), dict):
            raise TypeError
    except (ValueError, TypeError, LookupError, AttributeError, RecursionError):
        raise ArchiveError(f"{name} is damaged") from None
    return content


class _Merge(FileMerge):
    """Decides what to write for each file of an archive. Nothing is written before `save`."""

    def add_all(self) -> None:
        merged = set()
        for name, content in self._files.items():
            if _kind(name) == "assignment":
                merged.update(self._restore_assignment(parse_assignment(json.loads(content))))
        for name in self._files:
            if name not in merged:
                self._add(name)

    def add_assignment(self, assignment: LearnerAssignment) -> None:
        files = assignment_files(assignment, lambda name: self.writes.get(name, self.local(name)))
        for name, content in files.items():
            self.writes.pop(name, None)
            self._write(name, content)

    def _restore_assignment(self, restored: LearnerAssignment) -> list[str]:
        """Combine the answers of both places under the newer version, and return the files that this covers."""
        manifest = f"{restored.folder}/{MANIFEST}"
        present = read_manifest(self.local(manifest)) or restored
        present_items = {item.id: item for item in (*present.reading, *present.items)}
        merged = [manifest]
        for item in (*restored.reading, *restored.items):
            name = restored.path(item)
            if name not in self._files or item.kind in ("task", "chapter"):
                continue
            if item.kind == "question":
                self._add_written_answer(name, f'Your answer to "{item.title}"')
            else:
                self._add_handout(name, item, present_items.get(item.id, item))
            merged.append(name)
        is_same_learner = normalized_id(present.learner) == normalized_id(restored.learner)
        if not is_same_learner:
            self.notes.append(
                f"{present.name} stays open for {present.learner}. The file is that of {restored.learner}."
            )
        self.add_assignment(restored if is_same_learner and restored.issued > present.issued else present)
        return merged

    def _add_written_answer(self, name: str, subject: str) -> None:
        local = (self.local(name) or b"").strip()
        other = self._files[name].strip()
        if other in (b"", local):
            return
        if not local:
            self.writes[name] = self._files[name]
        elif local in other or other in local:
            # A text has no action log, so the shorter one may be the later one.
            if local in other:
                self.writes[name] = self._files[name]
            self.notes.append(f"{subject} is the longer of two versions. Read it again.")
        else:
            self.writes[name] = local + b"\n\n" + other
            self.notes.append(f"{subject} now has both versions. Delete the one that you do not want.")

    def _add_handout(self, name: str, restored: Item, present: Item) -> None:
        local = self.local(name)
        other = self._files[name]
        if local is not None and typed_cells(other, restored) <= typed_cells(local, present):
            return
        work, is_complete = own_work(other, restored)
        is_free = local is None or (present.variant == restored.variant and not typed_cells(local, present))
        if is_free:
            self.writes[name] = work
        if not (is_free and is_complete):
            self._keep_as_text(name, other, "it has other code" if is_free else "you changed it here too")

    def _add(self, name: str) -> None:
        kind = _kind(name)
        local = self.local(name)
        other = self._files[name]
        if kind == "progress" or local == other:
            return
        if kind == "notebook":
            self._add_notebook(name, local, other)
        elif local is None or kind == "preferences":
            self.writes[name] = other
        elif kind == "log":
            self.add_attempt_file(name)
        elif kind in ("lesson record", "lesson file"):
            self.add_lesson_file(name)
        elif kind == "text" and name.startswith(f"{EXPLANATIONS_FOLDER}/"):
            self._add_written_answer(name, f"Your answer in {name}")
        elif kind == "text":
            self._keep_both(name, other, f"{name.removesuffix('.md')}.restored", ".md", "it is different here")
        elif kind is None:  # One of the learner's own files.
            self._keep_both(name, other, f"{name}.restored", "", "it is different here")

    def _add_notebook(self, name: str, local: bytes | None, other: bytes) -> None:
        if local is None:
            self.writes[name] = as_text(other)
            if cell_sources(self.writes[name]) != cell_sources(other):
                origin = "is a copy from another version" if copied_version(other) else "is not a notebook"
                self.notes.append(f"{name} {origin} of the course. {_AS_TEXT}")
            return
        safe = with_inert_notes(other, local)
        if any(_includes(local, version) for version in (other, safe, as_text(other))):
            return
        if not (CourseCopies(self._folder).is_unchanged(name) or _includes(safe, local)):
            self._keep_as_text(name, other, "you changed it here too")
        elif has_same_code(other, local):
            self.writes[name] = safe
        elif copied_version(other) not in ("", copied_version(local)):
            self._keep_as_text(name, other, "it is from another version of the course")
        else:
            self._keep_as_text(name, other, "it has other code")

    def _keep_as_text(self, name: str, other: bytes, reason: str) -> None:
        self._keep_both(name, as_text(other), f"{name.rpartition('.')[0]}.restored", ".ipynb", reason)
        self.notes[-1] += f" {_AS_TEXT}"


def _includes(later: bytes, earlier: bytes) -> bool:
    """Return whether two notebooks have the same cells, except that the logs in *later* may go further."""
    later_cells = cell_sources(later)
    earlier_cells = cell_sources(earlier)
    if later_cells is None or earlier_cells is None or len(later_cells) != len(earlier_cells):
        return False
    for (later_kind, later_text), (earlier_kind, earlier_text) in zip(later_cells, earlier_cells, strict=True):
        if later_kind != earlier_kind:
            return False
        if later_text != earlier_text and not _continues_answer(later_text, earlier_text):
            return False
    return True


def _continues_answer(later: str, earlier: str) -> bool:
    later_header, _, later_log = later.partition("\n")
    earlier_header, _, earlier_log = earlier.partition("\n")
    if later_header != earlier_header or not (is_log(later_log) and is_log(earlier_log)):
        return False
    try:
        return continues(parse_log(later_log), parse_log(earlier_log))
    except ActionError:
        return False
