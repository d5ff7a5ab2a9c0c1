"""Submission directory layouts, which map files and folders to their submitters."""

import re
from collections.abc import Sequence
from pathlib import Path
from typing import Literal, NamedTuple, Protocol

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.sanitize import label
from k8scourse.tasks.assignment_file import HAND_IN_NAME

GRADESCOPE_METADATA = "submission_metadata.yml"

_INNER_SUFFIX = re.compile(r"\.(ipynb|zip)$", re.IGNORECASE)
"""What remains of a file's type after a browser has appended another, as in `ada.ipynb.json`."""


class SubmissionTime(NamedTuple):
    """The time and late status of a submission."""

    at: str = ""
    """UTC timestamp such as 2026-11-02T08:30:00Z, or empty if unknown."""
    late: bool | None = None
    """The late flag reported by the LMS, or None if not reported."""
    source: Literal["", "worksheet", "instructor"] = ""
    """Where the time is from, unless it came inside the download."""
    upload: str = ""
    """The ID of the upload in the gradebook."""


class Owner(NamedTuple):
    """The submitter of a file or folder."""

    account: Account
    arrival: SubmissionTime = SubmissionTime()
    is_typed: bool = False
    """Whether the learner chose that ID, so that neither an LMS nor the instructor vouches for it."""


class Layout(Protocol):
    """The naming convention of an LMS export."""

    folder: Path
    """The directory that contains the submissions."""

    def owners(self, name: str) -> Sequence[Owner]:
        """Return the submitters of the entry *name*, or an empty sequence if it is not a submission."""
        ...


class PlainLayout:
    """One folder or file per learner, named after the learner or by Hand in."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def owners(self, name: str) -> Sequence[Owner]:
        if match := re.fullmatch(HAND_IN_NAME.pattern, name, re.IGNORECASE):
            return (Owner(Account("", label(match["learner"])), is_typed=True),)
        path = self.folder / name
        return (Owner(Account("", label(name if path.is_dir() else _INNER_SUFFIX.sub("", path.stem)))),)


class WithPlainEntries:
    """A layout in which an entry that the LMS did not name belongs to the learner of that name, so none is skipped."""

    def __init__(self, layout: Layout) -> None:
        self.folder = layout.folder
        self._layout = layout

    def owners(self, name: str) -> Sequence[Owner]:
        return () if name == GRADESCOPE_METADATA else self._layout.owners(name) or PlainLayout(self.folder).owners(name)


class SingleSubmissionLayout:
    """A single folder that contains one learner's submission."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder.parent
        self._name = folder.name

    def owners(self, name: str) -> Sequence[Owner]:
        return (Owner(Account("", label(name))),) if name == self._name else ()


def read_metadata(path: Path, limit: int) -> bytes | None:
    """Return the first `limit` bytes of a submitted file, or None for a link, a pipe or an unreadable file."""
    try:
        if path.is_symlink() or not path.is_file():
            return None
        with path.open("rb") as file:
            return file.read(limit)
    except OSError:
        return None


def is_hidden(name: str) -> bool:
    """Return whether a name is that of a dotfile, and not Moodle's for the work of a group such as `.NET`."""
    return name.startswith("._") or (name.startswith(".") and "_assignsubmission_" not in name)


def list_visible(folder: Path) -> list[str]:
    """Return the sorted names in *folder*, excluding dotfiles. Raises OSError."""
    return sorted(path.name for path in folder.iterdir() if not is_hidden(path.name))
