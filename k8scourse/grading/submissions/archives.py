"""Extract untrusted zip archives with path traversal protection and size limits.

A rejected member becomes an empty file with a recorded reason, so that it is not overlooked and affects no
other learner.
"""

import errno
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from k8scourse.errors import K8sCourseError
from k8scourse.grading.lms.layout import is_hidden
from k8scourse.grading.sanitize import digest, file_name
from k8scourse.grading.submissions.notebooks import MAX_BYTES, size_limit_message
from k8scourse.host.filenames import is_portable
from k8scourse.host.zip_files import Member, ZipError, ZipProblem, open_zip

ZIP_SUFFIX = ".zip"

METADATA_FILES = frozenset({"timestamp.txt", "submission_secret.txt", "submission_metadata.yml"})
"""LMS metadata files that identify submitters and submission times."""

MAX_MEMBERS = 5000
"""Maximum number of files, and of folders, in a learner's archive."""

MAX_UNPACKED = 100 * 1024**2
"""Maximum total bytes extracted from a learner's archives."""

MAX_DEPTH = 50
"""Maximum number of components in the path of a member."""

_MAX_NAME_BYTES = 200
_NOT_PORTABLE = re.compile(r'[\x00-\x1f<>:"|?*]')

_MAX_METADATA_BYTES = 64 * 1024**2
"""Maximum bytes in an LMS metadata file. Gradescope's includes the output of every test."""

_TOO_LONG = frozenset({errno.ENAMETOOLONG, errno.ENOENT})  # Windows reports the second.
_BAD_NAME = _TOO_LONG | {errno.EEXIST, errno.ENOTDIR, errno.EINVAL, errno.EILSEQ}
"""Errors that a member's name can cause. The member is rejected, so that one learner cannot stop the whole run."""

_REMEDIES = {
    ZipProblem.LINK: "; links are not followed, so submit the file itself",
    ZipProblem.ENCRYPTED: "; submit it without a password",
    ZipProblem.COMPRESSION: "; submit the notebook itself",
}


class UnreadableArchiveError(K8sCourseError, ValueError):
    """The archive cannot be extracted."""


@dataclass(slots=True)
class ExtractionResult:
    """The result of extracting archives."""

    rejected: dict[Path, str] = field(default_factory=dict)
    """The rejection reason for each file that was left empty, and for each folder that lacks a member."""


def unpack_class(archive: Path, target: Path, unpacked: ExtractionResult) -> None:
    """Extract an LMS export of a whole class. Raises UnreadableArchiveError or OSError."""
    _unpack(archive, target, unpacked, max_bytes=None)


def unpack_submission(archive: Path, target: Path, unpacked: ExtractionResult, used_bytes: int = 0) -> int:
    """Extract a learner's archive and return its size. Raises UnreadableArchiveError or OSError.

    *used_bytes* is the size of the learner's other archives, which counts toward the limit.
    """
    if archive.is_symlink() or not archive.is_file():
        raise UnreadableArchiveError("is not a regular file")
    return _unpack(archive, target, unpacked, max_bytes=MAX_UNPACKED - used_bytes)


def member_names(archive: Path) -> list[str]:
    """Return the names in a learner's archive, or none if it cannot be read within the limits."""
    try:
        with open_zip(archive, MAX_MEMBERS) as members:
            return [member.name for member in members]
    except OSError, ZipError:
        return []


def _unpack(archive: Path, target: Path, unpacked: ExtractionResult, *, max_bytes: int | None) -> int:
    total = 0
    try:
        with open_zip(archive, None if max_bytes is None else MAX_MEMBERS) as members:
            if max_bytes is not None:
                _check_folders(members)
            target.mkdir(parents=True, exist_ok=True)
            for member, path in _members(members, target, unpacked):
                reason, size = _extract_member(member, path, None if max_bytes is None else max_bytes - total)
                total += size
                if reason:
                    path.write_bytes(b"")
                    unpacked.rejected[path] = reason
    except ZipError as error:
        is_too_many = error.problem is ZipProblem.TOO_MANY_MEMBERS
        problem = f"contains more than {MAX_MEMBERS} files" if is_too_many else str(error)
        raise UnreadableArchiveError(problem) from error
    return total


def _check_folders(members: list[Member]) -> None:
    """Reject archives whose names imply so many folders that they could fill the disk."""
    folders: set[tuple[str, ...]] = set()
    for member in members:
        parts = tuple(member_parts(member.name, windows=False)[:MAX_DEPTH])
        folders.update(parts[:length] for length in range(1, len(parts)))
        if len(folders) > MAX_MEMBERS:
            raise UnreadableArchiveError(f"contains more than {MAX_MEMBERS} folders")


def _members(members: list[Member], target: Path, unpacked: ExtractionResult) -> Iterator[tuple[Member, Path]]:
    """Yield the files to extract with their target paths. Notebooks come first, so that they fit the size limit."""
    for member in sorted(members, key=lambda member: not member.name.endswith(".ipynb")):
        parts = member_parts(member.name, windows=os.name == "nt")
        if not parts:
            continue
        path = target.joinpath(*parts[:MAX_DEPTH])
        try:
            is_folder = member.is_folder or len(parts) > MAX_DEPTH
            (path if is_folder else path.parent).mkdir(parents=True, exist_ok=True)
            if len(parts) > MAX_DEPTH:
                unpacked.rejected[path] = f"is nested more than {MAX_DEPTH} folders deep"
            if is_folder:
                continue
            # Only the file system knows which names are the same: it may ignore case, or have short aliases.
            path.touch(exist_ok=False)
        except OSError as error:
            if error.errno not in _BAD_NAME:
                raise
            nearest = next(place for place in (path, *path.parents) if os.path.lexists(place))
            is_too_long = error.errno in _TOO_LONG
            problem = "a path that is too long for this computer" if is_too_long else "a duplicate or invalid name"
            unpacked.rejected[nearest] = f"has {problem} in its archive"
        else:
            yield member, path


def member_parts(name: str, *, windows: bool) -> list[str]:
    """Convert the name of an archive member to a path that stays inside the target folder.

    Args:
        name: The untrusted name.
        windows: Whether to replace drives, streams and device names too. Elsewhere they are ordinary names, and
            nbgrader's folder names contain colons.

    Returns:
        The components of a relative path, or an empty list for a member of a hidden folder.
    """
    parts = [part for part in name.replace("\\", "/").split("/") if part not in ("", ".", "..")]
    folders = parts if name.endswith("/") else parts[:-1]
    if any(is_hidden(part) or part.startswith("__MACOSX") for part in folders):
        return []
    return [_safe_name(part, windows=windows) for part in parts]


def _safe_name(name: str, *, windows: bool) -> str:
    """Return a name that the file system accepts. It keeps the start, where an LMS names the learner, and the type."""
    encoded = name.encode("utf-8", "replace")
    if len(encoded) <= _MAX_NAME_BYTES and (not windows or is_portable(name)):
        return name
    start = _NOT_PORTABLE.sub("-", encoded[: _MAX_NAME_BYTES - 30].decode("utf-8", "ignore"))
    ending = next((ending for ending in (".ipynb", ZIP_SUFFIX) if name.endswith(ending)), "")
    shortened = f"{start}-{digest(name)[:12]}"
    return (shortened if is_portable(shortened) else file_name(name)) + ending


def _extract_member(member: Member, path: Path, left: int | None) -> tuple[str, int]:
    """Extract one member and return the rejection reason ("" on success) and its size."""
    maximum = _size_limit(path)
    if member.size > maximum:
        return size_limit_message(member.size), 0
    if left is not None and member.size > left:
        return f"is beyond the first {MAX_UNPACKED // 1024**2} MB of the learner's archives", 0
    try:
        return "", path.write_bytes(member.read(maximum))
    except ZipError as error:
        # Damage may show only after everything has been decompressed, so that work counts toward the limit.
        size = member.size if error.problem is ZipProblem.DAMAGED else 0
        return f"{error}{_REMEDIES.get(error.problem, '')}", size


def _size_limit(path: Path) -> int:
    if path.name in METADATA_FILES:
        return _MAX_METADATA_BYTES
    return MAX_UNPACKED if path.name.lower().endswith(ZIP_SUFFIX) else MAX_BYTES
