"""Collect submissions from a folder or an archive exported by a supported LMS."""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, tzinfo
from pathlib import Path
from typing import NamedTuple

from k8scourse.grading.lms import canvas, nbgrader
from k8scourse.grading.lms.detection import UnknownLayoutError, detect_layout
from k8scourse.grading.lms.layout import WithPlainEntries, list_visible
from k8scourse.grading.sanitize import label
from k8scourse.grading.submissions.archives import ExtractionResult, UnreadableArchiveError, unpack_class
from k8scourse.grading.submissions.discovery import Submission, find_submissions, read_file
from k8scourse.grading.submissions.file_types import NOTEBOOK_SUFFIX
from k8scourse.grading.submissions.notebooks import UnreadableNotebookError, read_notebook
from k8scourse.grading.submissions.plain_files import answered_part
from k8scourse.tasks.assignment_file import HAND_IN_NAME
from k8scourse.tasks.model import Task


class Expected(NamedTuple):
    """What the course knows about the submissions of an assignment."""

    assignment: str
    tasks: Sequence[Task] = ()
    people: Sequence[str] = ()
    """The names of the learners."""
    groups: Sequence[str] = ()
    """The names of their groups."""


def collect(
    source: Path,
    scratch: Path,
    system: str = "",
    *,
    leave_out: Collection[Path] = (),
    zone: tzinfo = UTC,
    expected: Expected | None = None,
) -> list[Submission]:
    """Find the submissions in a folder or zip archive.

    Args:
        source: The folder or archive.
        scratch: An empty folder for extracted files. The caller removes it after grading.
        system: The LMS that exported the files. By default it is detected.
        leave_out: The entries of `source` that are not submissions.
        zone: The time zone of a timestamp file that names none.
        expected: What the course knows about the submissions.

    Returns:
        The submissions, sorted by learner.

    Raises:
        UnreadableArchiveError: If `source` is not a valid zip archive.
        UnknownLayoutError: If the files are not arranged as `system` exports them, or nbgrader lacks the assignment.
    """
    extract_dir = scratch.resolve()
    unpacked = ExtractionResult()
    folder = source
    if source.is_file():
        folder = extract_dir / "in"
        folder.mkdir(parents=True)
        unpack_class(source, folder, unpacked)
        if folder in unpacked.rejected:
            raise UnreadableArchiveError(
                f"{source} has a file name that is invalid here; extract it and grade the folder"
            )
    layout = detect_layout(folder.resolve(), system)
    if expected and isinstance(layout, canvas.CanvasLayout):
        layout = canvas.CanvasLayout(layout.folder, expected.people, expected.groups)
    elif expected and isinstance(layout, nbgrader.ExchangeLayout | nbgrader.SubmittedLayout):
        leave_out = [*leave_out, *layout.other_assignments(_nbgrader_assignment(layout.attempts(), expected))]
    layout = WithPlainEntries(layout)
    own = extract_dir / "out"
    return find_submissions(
        layout.folder, leave_out=leave_out, layout=layout, extract_dir=own, unpacked=unpacked, zone=zone
    )


def _nbgrader_assignment(attempts: Mapping[str, Sequence[Path]], expected: Expected) -> str:
    """Return nbgrader's name for the assignment: the same one, or else that of the only one with work on it."""
    names = [name for name in attempts if name.casefold() == expected.assignment.casefold()]
    if not names:
        names = [name for name, folders in attempts.items() if any(_has_work(one, expected) for one in folders)]
    if attempts and len(names) != 1:
        raise UnknownLayoutError(
            f"nbgrader has no submission of {expected.assignment}, only of {', '.join(map(label, sorted(attempts)))}; "
            "give the assignment the same name there, or wait until somebody has submitted it"
        )
    return names[0] if names else expected.assignment


def _has_work(folder: Path, expected: Expected) -> bool:
    """Return whether a folder has a hand-in for the assignment, or an answer to one of its tasks."""
    for path in (folder / name for name in list_visible(folder)):
        if _is_hand_in(path.name, expected.assignment) or answered_part(path.name, expected.tasks):
            return True
        with suppress(UnreadableNotebookError):
            answers = read_notebook(read_file(path)).answers if path.suffix == NOTEBOOK_SUFFIX else {}
            if any(task.id in answers for task in expected.tasks):
                return True
    return False


def _is_hand_in(name: str, assignment: str) -> bool:
    return bool(HAND_IN_NAME.fullmatch(name)) and name.startswith(f"{assignment}_")


def misplaced_submissions(source: Path, assignment: str, learners: Collection[str]) -> list[Path]:
    """Return what lies beside *source*, and is a hand-in for the assignment or has a learner's ID as its name."""
    paths = []
    for name in list_visible(source.parent):
        path = source.parent / name
        if path != source and (_is_hand_in(name, assignment) or name in learners or path.stem in learners):
            paths.append(path)
    return paths
