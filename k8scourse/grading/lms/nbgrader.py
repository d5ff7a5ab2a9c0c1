"""nbgrader: import submissions from a course or exchange directory, and release feedback.

File names follow submit.py and release_feedback.py in nbgrader/exchange/default (versions 0.9 and 0.10).
"""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Iterable, Sequence
from pathlib import Path

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.lms import timestamps
from k8scourse.grading.lms.layout import Owner, SubmissionTime, list_visible, read_metadata
from k8scourse.grading.reports.html import is_document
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


class SubmittedLayout:
    """A course's `submitted` directory: `ada/ps1/problem.ipynb`, next to a timestamp file."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def owners(self, name: str) -> Sequence[Owner]:
        return (Owner(Account(SYSTEM, label(name))),) if (self.folder / name).is_dir() else ()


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


def release(exchange: Path, pages: Iterable[tuple[Path, str]]) -> int:
    """Write feedback for `nbgrader fetch_feedback` to the course's *exchange* directory.

    *pages* contains (notebook, HTML) pairs. Feedback is looked up by submission secret, so notebooks without one are
    skipped. Returns the number of pages written.
    """
    count = 0
    (exchange / _FEEDBACK).mkdir(exist_ok=True)
    for notebook, page in pages:
        if path := _feedback_path(exchange, notebook):
            with atomic_write(path) as file:
                file.write(page)
            count += 1
    return count


def check_release(exchange: Path, notebooks: Iterable[Path]) -> None:
    """Raise OutputConflictError if `release` would replace feedback from another program, such as nbgrader itself."""
    for notebook in notebooks:
        if path := _feedback_path(exchange, notebook):
            check_replaceable(path, is_document)


def _feedback_path(exchange: Path, notebook: Path) -> Path | None:
    secret = read_metadata(notebook.with_name(SECRET), 1000)
    if secret is None:
        return None
    name = hashlib.md5(secret + os.fsencode(notebook.stem), usedforsecurity=False).hexdigest()
    return exchange / _FEEDBACK / f"{name}.html"
