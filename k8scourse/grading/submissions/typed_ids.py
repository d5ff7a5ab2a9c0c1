"""Finds the ID and the name that a learner typed when they opened an assignment. They are inside every hand-in."""

from collections.abc import Iterable
from pathlib import Path, PurePath

from k8scourse.grading.lms.layout import read_metadata
from k8scourse.grading.sanitize import label
from k8scourse.grading.submissions.archives import MAX_MEMBERS
from k8scourse.host.zip_files import ZipError, open_zip
from k8scourse.tasks.assignment_file import FOLDER, MANIFEST, MAX_BYTES, normalized_id, read_manifest

_MAX_MANIFESTS = 20


def id_in_archive(path: Path) -> str:
    """Return the normalized ID in a hand-in, or "" for any other file or folder."""
    if path.is_symlink() or not path.is_file():
        return ""
    try:
        with open_zip(path, MAX_MEMBERS) as members:
            manifests = [member for member in members if _is_manifest(PurePath(member.name))]
            return _only_id(member.read(MAX_BYTES) for member in manifests[:_MAX_MANIFESTS])
    except ZipError, OSError:  # Unpacking the file reports what is wrong with it.
        return ""


def id_in_files(paths: Iterable[Path]) -> str:
    """Return the normalized ID in the files of an unpacked hand-in, or ""."""
    manifests = list(filter(_is_manifest, paths))
    return _only_id(read_metadata(path, MAX_BYTES) for path in manifests[:_MAX_MANIFESTS])


def names_in_files(paths: Iterable[Path]) -> frozenset[str]:
    """Return the names in unpacked hand-ins, with "" for an omitted one. A release that asked for none adds nothing."""
    manifests = list(filter(_is_manifest, paths))[:_MAX_MANIFESTS]
    assignments = filter(None, (read_manifest(read_metadata(path, MAX_BYTES)) for path in manifests))
    return frozenset(label(one.full_name) for one in assignments if one.full_name is not None)


def _is_manifest(path: PurePath) -> bool:
    return path.name == MANIFEST and path.match(f"{FOLDER}/*/{MANIFEST}")


def _only_id(manifests: Iterable[bytes | None]) -> str:
    assignments = filter(None, map(read_manifest, manifests))
    ids = {normalized_id(label(assignment.learner)) for assignment in assignments}
    return ids.pop() if len(ids) == 1 else ""
