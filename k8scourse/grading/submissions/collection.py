"""Collect submissions from a folder or an archive exported by a supported LMS."""

from __future__ import annotations

from datetime import UTC, tzinfo
from pathlib import Path

from k8scourse.grading.lms.detection import detect_layout
from k8scourse.grading.lms.layout import WithPlainEntries
from k8scourse.grading.submissions.archives import ExtractionResult, UnreadableArchiveError, unpack_class
from k8scourse.grading.submissions.discovery import Submission, find_submissions


def collect(
    source: Path, scratch: Path, system: str = "", *, leave_out: Path | None = None, zone: tzinfo = UTC
) -> list[Submission]:
    """Find the submissions in a folder or zip archive.

    Args:
        source: The folder or archive.
        scratch: An empty folder for extracted files. The caller removes it after grading.
        system: The LMS that exported the files. By default it is detected.
        leave_out: A folder in `source` that is not a submission.
        zone: The time zone of a timestamp file that names none.

    Returns:
        The submissions, sorted by learner.

    Raises:
        UnreadableArchiveError: If `source` is not a valid zip archive.
        UnknownLayoutError: If the files are not arranged as `system` exports them.
    """
    extract_dir = scratch.resolve()
    unpacked = ExtractionResult()
    folder = source
    if source.is_file():
        folder = extract_dir / "class"
        folder.mkdir(parents=True)
        unpack_class(source, folder, unpacked)
        if folder in unpacked.rejected:
            raise UnreadableArchiveError(
                f"{source} has a file name that is invalid here; extract it and grade the folder"
            )
    layout = WithPlainEntries(detect_layout(folder.resolve(), system))
    own = extract_dir / "learners"
    return find_submissions(
        layout.folder, leave_out=leave_out, layout=layout, extract_dir=own, unpacked=unpacked, zone=zone
    )
