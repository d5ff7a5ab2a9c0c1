"""The format of the zip files in which work leaves a working folder: a download, or a hand-in.

An archive of work has the paths of the working folder. A hand-in is the part that one assignment needs:

    my-work/           progress with the format version, and the log and files of each attempt
    notebooks/files/   the files of the lessons, and in own-files/ the learner's other files
    *.ipynb            notebooks that the learner changed or added, without outputs
    explanations/      the answers to the lessons' questions
    *.md               notes and written answers
    assignments/       the assignments that the learner has opened
    preferences.json   the route that they chose
    unsaved/           edits that the browser could not save, which the learner copies back by hand

A browser may unpack it, and the learner then compresses the folder again, so these paths can be below other folders.
An archive is hostile input. Everything in it is validated before the first file is written.
"""

import io
import json
import textwrap
import unicodedata
import zipfile
from collections.abc import Iterable, Mapping
from pathlib import PurePosixPath
from typing import Literal, NamedTuple

from k8scourse.content.folders import FILES_FOLDER
from k8scourse.course.working_folder.course_files import (
    PREFERENCES_FILE,
    plain_notebook,
)
from k8scourse.course.working_folder.file_merge import ArchiveError
from k8scourse.course.working_folder.lesson_folder import RECORD_SUFFIX
from k8scourse.course.working_folder.progress import FILES_SUFFIX
from k8scourse.host.filenames import SYSTEM_FILES, is_portable
from k8scourse.host.zip_files import Member, ZipError, ZipProblem, open_zip
from k8scourse.tasks.assignment_file import FOLDER as ASSIGNMENTS_FOLDER
from k8scourse.tasks.assignment_file import (
    MANIFEST,
    parse_assignment,
)
from k8scourse.upgrades.stamp import STAMP, parse_stamped, refuse_newer
from k8scourse.upgrades.work import PROGRESS_PATH

MAX_FILES = 5000
MAX_FILE_BYTES = 16 * 1024 * 1024
MAX_TOTAL_BYTES = 128 * 1024 * 1024
MAX_PATH_BYTES = 200
_MAX_WRAPPERS = 2

UNSAVED_FOLDER = "unsaved/"
LESSON_FILES = f"notebooks/{FILES_FOLDER}/"
_USE_DOWNLOAD = "use the file from Download my work"

Kind = Literal[
    "preferences", "assignment", "progress", "log", "attempt files", "lesson record", "lesson file", "notebook", "text"
]


def listed_paths(names: Iterable[str]) -> str:
    return textwrap.shorten(", ".join(names), 2 * MAX_PATH_BYTES, placeholder=" and more")


class PathSet:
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
        if kind_of(name):
            for candidate in (name, *(f"{name}.{number}" for number in range(2, 100))):
                if _is_safe_path(candidate) and self.add(candidate):
                    return candidate
        raise ArchiveError("Their names cannot be restored on every system.")


def with_stamp(files: Mapping[str, bytes]) -> dict[str, bytes]:
    """Return the files of a download or a hand-in with their format version."""
    progress = parse_stamped(files.get(PROGRESS_PATH, b""))
    return {**files, PROGRESS_PATH: json.dumps(progress | STAMP).encode()}


def write_archive(files: Mapping[str, bytes]) -> bytes:
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as packed:
        for name, content in files.items():
            packed.writestr(zipfile.ZipInfo(name), content, zipfile.ZIP_DEFLATED)
    return archive.getvalue()


def _is_safe_path(name: str) -> bool:
    """Return whether a path stays inside the working folder on every system, and outside its hidden folders."""
    parts = name.split("/")
    if len(name.encode(errors="replace")) > MAX_PATH_BYTES or not name.isprintable():
        return False
    if not all(part.strip(".") and is_portable(part) for part in parts):
        return False
    return not any(part.startswith(".") for part in parts[:-1]) and parts[-1].casefold() != ".git"


def kind_of(name: str) -> Kind | None:
    """Return what a path in the working folder holds, or None if it may not be restored."""
    if not _is_safe_path(name):
        return None
    parts = name.split("/")
    if name.casefold().endswith(".ipynb"):
        # A kernel imports modules from its notebook's folder, and lesson files may be Python.
        return None if name.casefold().startswith((LESSON_FILES, "my-work/")) or "~" in name else "notebook"
    if name.startswith(LESSON_FILES):
        return "lesson record" if name.endswith(RECORD_SUFFIX) else "lesson file"
    if name == PREFERENCES_FILE:
        return "preferences"
    if len(parts) == 3 and (parts[0], parts[2]) == (ASSIGNMENTS_FOLDER, MANIFEST):
        return "assignment"
    if name == PROGRESS_PATH:
        return "progress"
    if name.startswith("my-work/") and name.endswith((".jsonl", FILES_SUFFIX)):
        return "log" if name.endswith(".jsonl") else "attempt files"
    return "text" if name.endswith(".md") and not name.casefold().startswith((LESSON_FILES, "my-work/")) else None


class ArchivedWork(NamedTuple):
    """The validated files of an archive by name, and the names of those that somebody has added to it."""

    files: dict[str, bytes]
    left_out: list[str]


def read_archive(archive: bytes, wrappers: int = 0) -> ArchivedWork:
    """Read an archive that is inside a number of others, its *wrappers*. Raises ArchiveError or NewerDataError."""
    try:
        with open_zip(archive) as entries:
            members = [member for member in entries if not (member.is_folder or _is_from_system(member.name))]
            if len(members) == 1 and members[0].name.casefold().endswith(".zip") and wrappers < _MAX_WRAPPERS:
                return read_archive(members[0].read(MAX_TOTAL_BYTES), wrappers + 1)
            members, left_out = _without_top_folders(members)
            # This comes first, because a newer release may have other files and other limits.
            if progress := next((member for member in members if member.name == PROGRESS_PATH), None):
                refuse_newer(parse_stamped(_read_member(progress)), "the file")
            _check_members(members)
            files = {member.name: validated(member.name, _read_member(member)) for member in members}
            return ArchivedWork(files, left_out)
    except ZipError:
        raise ArchiveError(f"the file is damaged or is not a zip file; {_USE_DOWNLOAD}") from None


def _is_from_system(name: str) -> bool:
    parts = name.split("/")
    return parts[-1].startswith("._") or not SYSTEM_FILES.isdisjoint(parts)


def _without_top_folders(members: list[Member]) -> tuple[list[Member], list[str]]:
    """Return the work under its paths in a working folder, and the names of the other members.

    The summary of progress shows where the work is. Without one, every member has to be work.
    """
    names = [member.name for member in members]
    tops = [name.removesuffix(PROGRESS_PATH) for name in names if f"/{name}".endswith(f"/{PROGRESS_PATH}")]
    if not tops:
        return members, []
    top = min(tops, key=len)
    if not all(other.startswith(top) for other in tops):
        raise ArchiveError("the file has several downloads; compress and restore each folder separately")
    work, others = [], []
    for member in members:
        name = member.name.removeprefix(top)
        if member.name.startswith(top) and _is_work(name):
            member.name = name
            work.append(member)
        else:
            others.append(name)
    return work, others


def _is_work(name: str) -> bool:
    return bool(kind_of(name)) or (name.startswith(UNSAVED_FOLDER) and _is_safe_path(name))


def _read_member(member: Member) -> bytes:
    try:
        return member.read(MAX_FILE_BYTES)
    except ZipError as error:
        if error.problem is ZipProblem.TOO_LARGE:
            raise _too_large(member.name) from None
        raise ArchiveError(f"{member.name} {error}; {_USE_DOWNLOAD}") from None


def _too_large(name: str) -> ArchiveError:
    return ArchiveError(f"{name} is larger than {MAX_FILE_BYTES >> 20} MiB")


def _check_members(members: list[Member]) -> None:
    if len(members) > MAX_FILES or sum(member.size for member in members) > MAX_TOTAL_BYTES:
        raise ArchiveError(f"the archive has more than {MAX_FILES} files or {MAX_TOTAL_BYTES >> 20} MiB")
    for member in members:
        if member.name == MANIFEST:
            raise ArchiveError("the file is an assignment; use Open assignment")
        if not _is_work(member.name):
            raise ArchiveError(f"{member.name[:MAX_PATH_BYTES]!r} is not course work; {_USE_DOWNLOAD}")
    names = PathSet()
    if not all(names.add(member.name) for member in members):
        raise ArchiveError("two entries of the archive have the same name")


def validated(name: str, content: bytes) -> bytes:
    """Return what to store for a file. Raises ArchiveError."""
    if len(content) > MAX_FILE_BYTES:
        raise _too_large(name)
    kind = kind_of(name)
    try:
        if kind == "notebook":
            return json.dumps(plain_notebook(json.loads(content)), indent=1).encode()
        if kind == "assignment" and name != f"{parse_assignment(json.loads(content)).folder}/{MANIFEST}":
            raise ValueError
        if kind in ("preferences", "progress", "attempt files") and not isinstance(json.loads(content), dict):
            raise TypeError
    except ValueError, TypeError, LookupError, AttributeError, RecursionError:
        raise ArchiveError(f"{name} is damaged") from None
    return content
