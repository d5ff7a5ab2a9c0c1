"""nbgrader: import submissions from a course or exchange directory, and release feedback.

File names follow submit.py and release_feedback.py in nbgrader/exchange/default (versions 0.9 and 0.10).
"""

import hashlib
import os
import re
import stat
from collections import defaultdict
from collections.abc import Iterable, Sequence
from pathlib import Path

from k8scourse.grading import timestamps
from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.html import is_document
from k8scourse.grading.lms.layout import Owner, SubmissionTime, list_visible, read_metadata
from k8scourse.grading.sanitize import label
from k8scourse.host.atomic import atomic_write
from k8scourse.host.output import check_replaceable

SYSTEM = "nbgrader"

SECRET = "submission_secret.txt"
_FEEDBACK = "feedback"

_SUBMITTED = re.compile(
    r"(?P<student>.+)\+(?P<assignment>[^+]+)\+(?P<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[^+]*(?: \+\d{4})?)(?:\+[^+]+)?"
)


class ExchangeLayout:
    """The `inbound` directory, with one folder per attempt: `ada+ps1+2026-11-02 08:30:00.123456 UTC+random`."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def owners(self, name: str) -> Sequence[Owner]:
        found = _SUBMITTED.fullmatch(name)
        if found is None:
            return ()
        return (
            Owner(
                Account(SYSTEM, label(found["student"])), SubmissionTime(timestamps.normalize_timestamp(found["time"]))
            ),
        )

    def attempts(self) -> dict[str, list[Path]]:
        """Return the folders of the attempts at each of the course's assignments."""
        attempts: defaultdict[str, list[Path]] = defaultdict(list)
        for folder in _subfolders(self.folder):
            if match := _SUBMITTED.fullmatch(folder.name):
                attempts[match["assignment"]].append(folder)
        return attempts

    def other_assignments(self, assignment: str) -> list[Path]:
        """Return the folders that have nothing of an assignment."""
        return [folder for name, folders in self.attempts().items() if name != assignment for folder in folders]


class SubmittedLayout:
    """A course's `submitted` directory: `ada/ps1/problem.ipynb`, next to a timestamp file."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def owners(self, name: str) -> Sequence[Owner]:
        return (Owner(Account(SYSTEM, label(name))),) if (self.folder / name).is_dir() else ()

    def attempts(self) -> dict[str, list[Path]]:
        """Return the folders of the attempts at each of the course's assignments."""
        attempts: defaultdict[str, list[Path]] = defaultdict(list)
        for learner in _subfolders(self.folder):
            for folder in _subfolders(learner):
                attempts[folder.name].append(folder)
        return attempts

    def other_assignments(self, assignment: str) -> list[Path]:
        """Return the folders that have nothing of an assignment."""
        others = []
        for learner in _subfolders(self.folder):
            folders = [folder for folder in _subfolders(learner) if folder.name != assignment]
            others += [learner] if len(folders) == len(list_visible(learner)) else folders
        return others


def _subfolders(folder: Path) -> list[Path]:
    """Return the folders in a folder, or none if a learner has made it unreadable."""
    try:
        paths = [folder / name for name in list_visible(folder)]
    except OSError:
        return []
    return [path for path in paths if path.is_dir() and not path.is_symlink()]


def detect_layout(folder: Path) -> ExchangeLayout | SubmittedLayout | None:
    """Return the layout of an nbgrader course, submissions or exchange directory, or None if none matches."""
    for inbound in (folder, folder / "inbound"):
        if (
            inbound.is_dir()
            and not inbound.is_symlink()
            and any(_SUBMITTED.fullmatch(name) for name in list_visible(inbound))
        ):
            return ExchangeLayout(inbound)
    if (folder / "submitted").is_dir() and not (folder / "submitted").is_symlink():
        return SubmittedLayout(folder / "submitted")
    return SubmittedLayout(folder) if folder.name == "submitted" else None


def release(exchange: Path, pages: Iterable[tuple[Path, str]]) -> None:
    """Write feedback for `nbgrader fetch_feedback` to the course's *exchange* directory.

    *pages* contains (notebook, HTML) pairs. Only the notebooks that `takes_feedback` accepts get a page.
    """
    folder = exchange / _FEEDBACK
    folder.mkdir(mode=0o700, exist_ok=True)
    mode = stat.S_IMODE(folder.stat().st_mode)
    # A page is protected only by its secret name. With `groupshared`, nbgrader lets the instructors' group list them.
    private_mode = (mode & 0o2770 if mode & stat.S_ISGID and mode & stat.S_IWGRP else mode & 0o2700) | 0o011
    if mode != private_mode:
        folder.chmod(private_mode)
    for notebook, page in pages:
        if path := _feedback_path(exchange, notebook):
            with atomic_write(path) as file:
                file.write(page)
            path.chmod(0o644)


def takes_feedback(notebook: Path) -> bool:
    """Return whether nbgrader fetches feedback for a file. It does so for the notebooks beside an attempt's secret."""
    return notebook.suffix == ".ipynb" and bool(read_metadata(notebook.with_name(SECRET), 1000))


def check_release(exchange: Path, notebooks: Iterable[Path]) -> None:
    """Raise OutputConflictError if `release` would replace feedback from another program, such as nbgrader itself."""
    for notebook in notebooks:
        if path := _feedback_path(exchange, notebook):
            check_replaceable(path, is_document)


def _feedback_path(exchange: Path, notebook: Path) -> Path | None:
    if not takes_feedback(notebook):
        return None
    secret = read_metadata(notebook.with_name(SECRET), 1000) or b""
    name = hashlib.md5(secret + os.fsencode(notebook.stem), usedforsecurity=False).hexdigest()
    return exchange / _FEEDBACK / f"{name}.html"
