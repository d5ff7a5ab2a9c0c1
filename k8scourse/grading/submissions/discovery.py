"""Find each learner's files without following symbolic links.

Every file is accounted for: it is a notebook, another file, a rejected file, or a known by-product such as `.DS_Store`.
"""

import errno
import hashlib
import os
import stat
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, tzinfo
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.lms.layout import Layout, PlainLayout, SubmissionTime, list_visible, read_metadata
from k8scourse.grading.sanitize import label, printable
from k8scourse.grading.scores.grades import RejectedFile
from k8scourse.grading.submissions.archives import (
    METADATA_FILES,
    ExtractionResult,
    UnreadableArchiveError,
    unpack_submission,
)
from k8scourse.grading.submissions.doubts import Cause
from k8scourse.grading.submissions.file_types import NOTEBOOK_SUFFIX, file_type
from k8scourse.grading.submissions.notebooks import MAX_BYTES, UnreadableNotebookError, size_limit_message
from k8scourse.grading.submissions.typed_ids import id_in_archive, names_in_files
from k8scourse.grading.timestamps import normalize_timestamp
from k8scourse.host.encoding import decode_text
from k8scourse.host.filenames import SYSTEM_FILES
from k8scourse.tasks.assignment_file import normalized_id

MAX_NOTEBOOKS = 400
"""The maximum number of notebooks per learner. A working folder has about 250."""

MAX_ENTRIES = 5000
"""The maximum number of files and folders per learner."""

MAX_ARCHIVES = 20
"""The maximum number of archives per learner, including nested ones."""

MAX_ARCHIVE_DEPTH = 3
"""The maximum nesting of a learner's archives."""

TIMESTAMP = "timestamp.txt"
"""The file in which nbgrader or the instructor records the submission time."""


class Sender(NamedTuple):
    """The LMS account or the group under which files came. A learner's plain folder has the defaults."""

    system: str = ""
    id: str = ""
    is_group: bool = False


@dataclass(frozen=True, slots=True)
class Submission:
    """The files that one learner submitted. The learner ID comes from the LMS, or else from the folder or file name."""

    learner: str
    notebooks: tuple[Path, ...]
    """Sorted by path."""
    root: Path
    """The folder in which it was found."""
    rejected_files: tuple[RejectedFile, ...] = ()
    account: Account | None = None
    """The learner's LMS account, or None for a plain folder."""
    arrivals: Mapping[Path, SubmissionTime] = field(default_factory=dict)
    """The submission time of each file, if known."""
    other_roots: Mapping[Path, str] = field(default_factory=dict)
    """The folder of each extracted archive with its submitted path, and that of each other way of sending with ""."""
    other_files: tuple[Path, ...] = ()
    """The files that are not notebooks, sorted by path."""
    names: tuple[str, ...] = ()
    """The names of its folders and files in the download, sanitized for display."""
    typed_names: tuple[str, ...] = ()
    """The `names` that say whose they are only by an ID that the learner has typed."""
    group: Account | None = None
    """The group for which it was submitted."""
    doubt: Cause | None = None
    """How it contradicts the grade sheet."""
    is_combined: bool = False
    """Whether it came by several ways, so that only a part of it may be the group's."""
    senders: Mapping[Path, Sender] = field(default_factory=dict)
    """The sender of each file, if it was combined."""
    inner_id: str = ""
    """The ID inside a hand-in that is in nobody's folder, if the name of the file has another."""
    full_names: frozenset[str] = frozenset()
    """What was typed as the learner's name in its hand-ins, unless they came through an LMS."""

    @property
    def sender(self) -> Sender:
        """The account or the group under which it came."""
        if self.group:
            # Only Moodle's download has a number of the group itself.
            number = self.group.id if self.group.system == "moodle" else ""
            return Sender(self.group.system, number or self.group.name, is_group=True)
        return Sender(self.account.system, f"{self.account.id} {self.account.name}") if self.account else Sender()

    def arrival(self, path: Path) -> SubmissionTime:
        """Return the submission time of a file, which may be unknown."""
        return self.arrivals.get(path, SubmissionTime())

    def display_path(self, path: Path) -> str:
        """Return a notebook's path as submitted, sanitized for display."""
        return label(_submitted_path(path, {self.root: "", **self.other_roots}).as_posix())

    def with_times(self, time_of: Callable[[SubmissionTime], SubmissionTime]) -> Submission:
        """Return the submission with another time for each file."""
        paths = (*self.notebooks, *self.other_files)
        return replace(self, arrivals={path: time_of(self.arrival(path)) for path in paths})


def _submitted_path(path: Path, roots: Mapping[Path, str]) -> PurePosixPath:
    innermost = max(filter(path.is_relative_to, roots))
    return PurePosixPath(roots[innermost], *path.relative_to(innermost).parts)


def combined(submissions: Sequence[Submission]) -> Submission:
    """Return what one learner has sent by several ways, under the account of the first. Each file keeps its time."""
    senders: dict[Path, Sender] = {}
    roots: dict[Path, str] = {}
    for submission in submissions:
        roots |= {submission.root: "", **submission.other_roots}
        senders |= dict.fromkeys((*submission.notebooks, *submission.other_files), submission.sender)
    return replace(
        submissions[0],
        senders=senders,
        other_roots=roots,
        notebooks=tuple(path for one in submissions for path in one.notebooks),
        other_files=tuple(path for one in submissions for path in one.other_files),
        rejected_files=tuple(file for one in submissions for file in one.rejected_files),
        arrivals={path: time for one in submissions for path, time in one.arrivals.items()},
        typed_names=tuple(name for one in submissions for name in one.typed_names),
        full_names=frozenset().union(*(one.full_names for one in submissions)),
        is_combined=len(submissions) > 1,
    )


def find_submissions(
    root: Path,
    *,
    leave_out: Collection[Path] = (),
    layout: Layout | None = None,
    extract_dir: Path | None = None,
    unpacked: ExtractionResult | None = None,
    zone: tzinfo = UTC,
) -> list[Submission]:
    """Return the submissions in *root*, sorted by learner. Raises OSError.

    Hidden files and the paths *leave_out* are skipped. *layout* maps files and folders to learners, by
    default by name. Learners' archives are extracted into *extract_dir*, or rejected if it is None.
    *zone* applies to a timestamp file that names none.
    """
    top = root.resolve(strict=True)
    arranged = layout or PlainLayout(top)
    skipped = {path.resolve() for path in leave_out}
    extracted = unpacked or ExtractionResult()
    builders: dict[tuple[str, ...], _SubmissionBuilder] = {}
    for name in list_visible(top):
        if top / name in skipped or name in SYSTEM_FILES:
            continue
        for account, arrival, is_typed in arranged.owners(name):
            inner_id = "" if account.system else id_in_archive(top / name)
            inner_id = "" if inner_id == normalized_id(account.id) else inner_id
            identity = (account.system, account.id, account.email, account.name, inner_id)
            if identity not in builders:
                # The members of a group share their archives, so each learner needs a folder to extract them into.
                folder = extract_dir / str(len(builders)) if extract_dir else None
                builders[identity] = _SubmissionBuilder(account, top, folder, extracted, zone, skipped)
            builders[identity].names[label(name)] = is_typed
            builders[identity].add(top / name, arrival)
    submissions = [replace(builder.submission(), inner_id=identity[-1]) for identity, builder in builders.items()]
    return sorted(submissions, key=lambda item: item.learner)


class _SubmissionBuilder:
    """A collector for one learner's files."""

    def __init__(
        self,
        account: Account,
        root: Path,
        extract_dir: Path | None,
        unpacked: ExtractionResult,
        zone: tzinfo,
        skipped: Collection[Path],
    ) -> None:
        self.skipped = skipped
        self.names: dict[str, bool] = {}
        self.zone = zone
        self.account = account
        self.root = root
        self.extract_dir = extract_dir
        self.roots = {root: ""}
        self.unpacked = unpacked
        self.notebooks: dict[Path, SubmissionTime] = {}
        self.other_files: dict[Path, SubmissionTime] = {}
        self.rejected_files: list[RejectedFile] = []
        self.times: dict[Path, str] = {}
        self.entries = 0
        self.archives = 0
        self.extracted_bytes = 0

    def add(self, path: Path, arrival: SubmissionTime) -> None:
        """Add a file or folder. Any error rejects it, except a full disk, which affects everyone."""
        try:
            if path.is_symlink() or not path.is_dir():
                self._add_file(path, arrival, 0)
            else:
                self._add_folder(path, arrival, 0)
        except Exception as error:
            if isinstance(error, OSError) and error.errno == errno.ENOSPC:
                raise
            self._reject(path, f"cannot be read: {type(error).__name__}")
        if self.entries + self.archives and not (self.notebooks or self.other_files or self.rejected_files):
            self._reject(path, "contains no answer files")

    def _add_folder(self, folder: Path, arrival: SubmissionTime, depth: int) -> None:
        for path in self._entries(folder):
            self.entries += 1
            if self.entries > MAX_ENTRIES:
                self._reject(folder, f"contains more than {MAX_ENTRIES} files; the rest were skipped")
                return
            if not _is_by_product(path.name):
                time = "" if depth or arrival.at else self._time_of(path, folder)
                source = "" if self.account.system else "instructor"
                self._add_file(path, SubmissionTime(time, source=source) if time else arrival, depth)

    def _time_of(self, path: Path, folder: Path) -> str:
        """Return the time from the instructor or nbgrader. A timestamp file elsewhere is the learner's."""
        if self.account.system == "nbgrader":
            folder = folder.joinpath(*path.relative_to(folder).parts[:-1][:1])  # It has one for each assignment.
        elif self.account.system:
            return ""
        if folder not in self.times:
            content = read_metadata(folder / TIMESTAMP, 100)
            if TIMESTAMP.encode() in (read_metadata(folder / ".git" / "index", MAX_BYTES) or b""):
                content = None  # It was committed to the learner's repository.
            self.times[folder] = normalize_timestamp(decode_text(content or b"", errors="replace"), self.zone)
            if content is not None and not self.times[folder]:
                self._reject(folder / TIMESTAMP, "does not contain a time such as 2030-03-02 09:30:00 UTC")
        return self.times[folder]

    def _entries(self, folder: Path) -> Iterator[Path]:
        """Yield the files and links below *folder*, skipping hidden folders."""
        waiting = [folder]
        while waiting:
            below: list[Path] = []
            for entry in self._list_directory(waiting.pop()):
                if not entry.is_dir(follow_symlinks=False):
                    yield Path(entry.path)
                    continue
                self.entries += 1
                if not entry.name.startswith(".") and entry.name not in SYSTEM_FILES:
                    below.append(Path(entry.path))
            waiting += [path for path in reversed(below) if path not in self.skipped]

    def _list_directory(self, folder: Path) -> list[os.DirEntry[str]]:
        if folder in self.unpacked.rejected:
            self._reject(folder, self.unpacked.rejected[folder])
        try:
            return sorted(os.scandir(folder), key=lambda entry: entry.name)
        except OSError as error:
            self._reject(folder, f"cannot be opened: {error.strerror}")
            return []

    def _add_file(self, path: Path, arrival: SubmissionTime, depth: int) -> None:
        if path.is_symlink():
            self._reject(path, "is a link; links are not followed, so submit the file itself")
        elif path in self.unpacked.rejected:
            self._reject(path, self.unpacked.rejected[path])
        elif (kind := file_type(path)) == "archive" and self.extract_dir is not None:
            self._add_archive(path, arrival, self.extract_dir, depth + 1)
        elif kind != "notebook":
            self.other_files[path] = arrival
        elif len(self.notebooks) == MAX_NOTEBOOKS:
            self._reject(path, f"was skipped: the limit is {MAX_NOTEBOOKS} notebooks")
        else:
            self.notebooks[path] = arrival

    def _add_archive(self, path: Path, arrival: SubmissionTime, extract_dir: Path, depth: int) -> None:
        self.archives += 1
        if depth > MAX_ARCHIVE_DEPTH:
            self._reject(path, f"was skipped: the limit is {MAX_ARCHIVE_DEPTH} nested archives")
            return
        if self.archives > MAX_ARCHIVES:
            self._reject(path, f"was skipped: the limit is {MAX_ARCHIVES} archives")
            return
        target = extract_dir / str(self.archives)  # With an LMS's long names, a path would exceed Windows's limit.
        self.roots[target] = self._submitted_path(path).as_posix()
        try:
            self.extracted_bytes += unpack_submission(path, target, self.unpacked, self.extracted_bytes)
        except UnreadableArchiveError as error:
            self._reject(path, str(error))
        if os.path.lexists(target):
            self._add_folder(target, arrival, depth)

    def _reject(self, path: Path, reason: str) -> None:
        if len(self.rejected_files) < MAX_NOTEBOOKS:
            self.rejected_files.append(RejectedFile(label(self._submitted_path(path).as_posix()), printable(reason)))

    def _submitted_path(self, path: Path) -> PurePosixPath:
        return _submitted_path(path, self.roots)

    def _sorted(self, paths: Iterable[Path]) -> tuple[Path, ...]:
        return tuple(sorted(paths, key=lambda path: self._submitted_path(path).parts))

    def submission(self) -> Submission:
        """Return the collected files as a submission."""
        times = self.notebooks | self.other_files
        return Submission(
            learner=self.account.id,
            notebooks=self._sorted(self.notebooks),
            root=self.root,
            rejected_files=tuple(self.rejected_files),
            account=self.account if self.account.system else None,
            arrivals={path: arrival for path, arrival in times.items() if arrival != SubmissionTime()},
            other_roots=self.roots,
            other_files=self._sorted(self.other_files),
            names=tuple(self.names),
            typed_names=tuple(name for name, is_typed in self.names.items() if is_typed),
            full_names=frozenset() if self.account.system else names_in_files(self.other_files),
        )


def _is_by_product(name: str) -> bool:
    """Return whether a file comes from an LMS, an operating system or a tool, so that it cannot be an answer."""
    is_hidden = name.startswith("._") or (name.startswith(".") and not name.endswith(NOTEBOOK_SUFFIX))
    return is_hidden or name in METADATA_FILES or name in SYSTEM_FILES


def read_file(path: Path) -> bytes:
    """Read a notebook file. Raises UnreadableNotebookError for links, devices, oversized files and I/O errors."""
    try:
        handle = os.open(path, os.O_RDONLY | getattr(os, "O_NOFOLLOW", 0) | getattr(os, "O_NONBLOCK", 0))
        with os.fdopen(handle, "rb") as file:
            status = os.fstat(file.fileno())
            if not stat.S_ISREG(status.st_mode):
                raise UnreadableNotebookError("is not a regular file")
            if status.st_size > MAX_BYTES:
                raise UnreadableNotebookError(size_limit_message(status.st_size))
            return file.read(MAX_BYTES + 1)
    except OSError as error:
        raise UnreadableNotebookError(f"cannot be read: {error.strerror}") from error


def fingerprint(path: Path) -> str:
    """Return the SHA-256 digest of a file, or the error message if it cannot be read."""
    try:
        return hashlib.sha256(read_file(path)).hexdigest()
    except UnreadableNotebookError as error:
        return str(error)
