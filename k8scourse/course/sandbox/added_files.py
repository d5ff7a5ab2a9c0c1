"""Chooses the files of a learner's own project that fit into the Sandbox. Folders and archives are hostile input."""

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import ExitStack
from dataclasses import dataclass, field
from enum import Enum
from fnmatch import fnmatchcase
from functools import partial
from itertools import islice
from typing import NamedTuple

from k8scourse.cluster.credentials.private_files import Private, why_private
from k8scourse.errors import K8sCourseError
from k8scourse.host.encoding import decode_text
from k8scourse.host.zip_files import Member, ZipError, open_zip
from k8scourse.kube.machinery.text import pluralize

MAX_FILES = 200
MAX_FILE_BYTES = 100_000
MAX_TOTAL_BYTES = 300_000
"""This leaves room for commands in a log, which is limited too."""
MAX_UPLOAD_BYTES = 6_000_000
"""For a ZIP file. In Base64, it must fit into one message to the kernel."""
MAX_ENTRIES = 5_000
IGNORED_FOLDERS = (
    ".git",
    ".idea",
    ".k8scourse-backups",
    ".k8scourse-copy",
    ".k8scourse-masks",
    ".terraform",
    ".venv",
    "__MACOSX",
    "__pycache__",
    "node_modules",
    "venv",
)
STAND_IN = "The Sandbox has left out the content of this file.\n"

_MAX_PATH_LENGTH = 250
_MAX_NAMED = 8
_DOCKERFILE = re.compile(r"(?i)(.*[/.])?(docker|container)file([.-][^/]*)?")
_DEPLOYMENT_FILE = re.compile(r"(?i).*(\.(ya?ml|tpl|sh|env|helmignore|dockerignore|gitignore)|readme\.md)")
_KUSTOMIZATION = re.compile(r"(.*/)?[kK]ustomization(\.ya?ml)?")
_COPIED = re.compile(r"(?im)^[ \t]*(?:COPY|ADD)[ \t]+(?!--from)(.+)")


class AddFilesError(K8sCourseError, ValueError):
    """Nothing was added, for the reason in the message."""


class Skip(Enum):
    """Why a file is left out."""

    IGNORED = "version control, dependencies or caches"
    BINARY = "not UTF-8 text"
    TOO_LARGE = f"larger than {MAX_FILE_BYTES // 1000} kB"
    NO_ROOM = f"beyond the limit of {MAX_FILES} files and {MAX_TOTAL_BYTES // 1000} kB"
    UNREADABLE = "a link, or not readable"
    BAD_PATH = "an unusable path"


_UNREAD = (Skip.BINARY, Skip.TOO_LARGE, Skip.NO_ROOM)


class Upload(NamedTuple):
    """A file from the learner's computer. `content` is None if the browser has not read it."""

    path: str
    size: int
    content: bytes | None


class _Candidate(NamedTuple):
    path: str
    size: int
    read: Callable[[], bytes | None]


@dataclass
class Selection:
    """The text of the files to add by path, and the reason for each one that is skipped."""

    texts: dict[str, str] = field(default_factory=dict)
    skipped: dict[str, Skip | Private] = field(default_factory=dict)
    stand_ins: list[str] = field(default_factory=list)
    """The skipped files that get one line of text, because a Dockerfile or a kustomization needs them."""

    def describe_skipped(self) -> list[str]:
        """Return a line for each reason for which files were skipped."""
        lines = []
        for reason in (*Private, *Skip):
            if paths := sorted(path for path, why in self.skipped.items() if why is reason):
                lines.append(f"Skipped ({reason.value}): {_some_of(paths)}")
        if self.stand_ins:
            lines.append(f"Added without their content, because a build needs them: {_some_of(self.stand_ins)}")
        return lines


def select_files(uploads: Iterable[Upload]) -> Selection:
    """Return the files that fit, unchanged. Dockerfiles and manifests come first, and then the small ones.

    Args:
        uploads: Files with relative paths. A ZIP file that is not inside a folder is unpacked.

    Raises:
        AddFilesError: If a ZIP file is damaged or too large.
    """
    candidates: list[_Candidate] = []
    selection = Selection()
    with ExitStack() as archives:
        for upload in uploads:
            if "/" not in upload.path and upload.path.lower().endswith(".zip"):
                candidates += _unpacked(upload, archives)
            else:
                candidates.append(_Candidate(upload.path, upload.size, partial(_content_of, upload)))
        _read_all(candidates, selection)
    selection.stand_ins = list(_needed_by_builds(selection))[:_MAX_NAMED]
    selection.texts.update(dict.fromkeys(selection.stand_ins, STAND_IN))
    return selection


def _read_all(candidates: list[_Candidate], selection: Selection) -> None:
    """Add the texts of the files to *selection*, the most needed first, and record why the others are skipped."""
    room = MAX_TOTAL_BYTES
    for candidate in sorted(candidates, key=_priority):
        if folder := _ignored_folder(candidate.path):
            selection.skipped[_printable(folder)] = Skip.IGNORED
            continue
        text = _text_of(candidate, room if len(selection.texts) < MAX_FILES else -1)
        if isinstance(text, Skip):
            selection.skipped[_printable(candidate.path)] = text
        elif reason := why_private(candidate.path, text):
            selection.skipped[candidate.path] = reason
        else:
            selection.texts[candidate.path] = text
            room -= len(text.encode())


def _content_of(upload: Upload) -> bytes | None:
    return upload.content


def _unpacked(upload: Upload, archives: ExitStack) -> list[_Candidate]:
    """Return the files in an archive, inside a folder with its name unless they are in one folder already."""
    name = _printable(upload.path)
    remedy = "Unpack it, and add the folder."
    if upload.content is None or len(upload.content) > MAX_UPLOAD_BYTES:
        raise AddFilesError(f"{name} is larger than {MAX_UPLOAD_BYTES // 1_000_000} MB. {remedy}")
    try:
        entries = archives.enter_context(open_zip(upload.content))
    except ZipError as error:
        raise AddFilesError(f"{name} is not a ZIP file that can be read. {remedy}") from error
    members = {member.name: member for member in entries if not member.is_folder}
    own = [path for path in members if not _ignored_folder(path)]
    if len(own) > MAX_ENTRIES:
        raise AddFilesError(f"{name} has more than {MAX_ENTRIES} files. Add only the folders that you deploy.")
    has_one_folder = len({path.partition("/")[0] for path in own}) == 1 and "/" in own[0]
    prefix = "" if has_one_folder else f"{upload.path[: -len('.zip')]}/"
    return [_Candidate(prefix + path, member.size, partial(_read, member)) for path, member in members.items()]


def _read(member: Member) -> bytes | None:
    try:
        return member.read(MAX_FILE_BYTES)
    except ZipError:
        return None


def _priority(candidate: _Candidate) -> tuple[bool, int, str]:
    path = candidate.path[-_MAX_PATH_LENGTH:]
    is_needed = _DOCKERFILE.fullmatch(path) or _DEPLOYMENT_FILE.fullmatch(path)
    return not is_needed, candidate.size, candidate.path


def _ignored_folder(path: str) -> str:
    """Return the beginning of *path*, up to a folder that holds nothing to deploy, or ""."""
    folders = path.split("/")[:-1]
    depth = next((depth for depth, name in enumerate(folders, 1) if name in IGNORED_FOLDERS), 0)
    return "".join(f"{name}/" for name in folders[:depth])


def _text_of(candidate: _Candidate, room: int) -> str | Skip:
    """Return the text of a file, or why it is skipped. *room* is in bytes."""
    if not _is_usable(candidate.path):
        return Skip.BAD_PATH
    if candidate.size > MAX_FILE_BYTES:
        return Skip.TOO_LARGE
    if candidate.size > room:
        return Skip.NO_ROOM
    content = candidate.read()
    # The stated size is only a claim.
    if content is None or len(content) > candidate.size:
        return Skip.UNREADABLE
    try:
        text = decode_text(content)
    except UnicodeDecodeError:
        return Skip.BINARY
    return Skip.BINARY if "\0" in text else text


def _is_usable(path: str) -> bool:
    has_plain_parts = all(part not in ("", ".", "..") for part in path.split("/"))
    return has_plain_parts and path == _printable(path).strip()


def _printable(path: str) -> str:
    return "".join(character if character.isprintable() else "?" for character in path[:_MAX_PATH_LENGTH])


def _needed_by_builds(selection: Selection) -> Iterator[str]:
    """Yield a skipped file for each source of a COPY or a generator that would otherwise be missing."""
    left_out = [path for path, why in selection.skipped.items() if why in (*_UNREAD, *Private)]
    for source in islice(_sources(selection.texts), MAX_ENTRIES) if left_out else ():
        if not any(_is_copied(path, source) for path in selection.texts):
            yield from islice((path for path in left_out if _is_copied(path, source)), 1)


def _sources(texts: Mapping[str, str]) -> Iterator[str]:
    for path in filter(_DOCKERFILE.fullmatch, texts):
        for arguments in _COPIED.findall(texts[path]):
            for source in re.findall(r'[^\s",\[\]]+', arguments)[:-1]:
                yield posixpath.normpath(posixpath.join(posixpath.dirname(path), source.lstrip("/")))
    for path in filter(_KUSTOMIZATION.fullmatch, texts):
        for word in re.findall(r"[\w./-]+", texts[path]):
            yield posixpath.normpath(posixpath.join(posixpath.dirname(path), word))


def _is_copied(path: str, source: str) -> bool:
    return fnmatchcase(path, source) or path.startswith(f"{source}/")


def _some_of(paths: list[str]) -> str:
    named = ", ".join(paths[:_MAX_NAMED])
    return f"{named} and {pluralize(len(paths) - _MAX_NAMED, 'other')}" if paths[_MAX_NAMED:] else named
