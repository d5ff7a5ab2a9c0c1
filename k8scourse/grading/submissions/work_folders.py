"""The layout of the files from Hand in and Download my work, which have the paths of the learner's working folder."""

import re
from pathlib import Path
from typing import NamedTuple

from k8scourse.content.folders import FILES_FOLDER
from k8scourse.content.questions import EXPLANATIONS_FOLDER
from k8scourse.course.working_folder.course_files import PREFERENCES_FILE
from k8scourse.grading.lms.layout import read_metadata
from k8scourse.grading.submissions.discovery import Submission
from k8scourse.tasks.assignment_file import FOLDER as ASSIGNMENTS_FOLDER
from k8scourse.tasks.assignment_file import MANIFEST, MAX_BYTES
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.upgrades.stamp import FORMAT, format_of, parse_stamped
from k8scourse.upgrades.work import PROGRESS_PATH

ATTEMPTS_FOLDER = "my-work"

_LOG = re.compile(rf"(?:^|/){ATTEMPTS_FOLDER}/([^/]+/[^/@]+)(?:@([0-9a-f]{{12}}))?\.jsonl$")
"""The log of a self-study attempt or of a handout. The variants of reviews have other names, and are not answers."""


class SavedAttempt(NamedTuple):
    """What the name of an attempt's log says."""

    exercise: str
    variant: str
    """`SELF_STUDY`, or the ID that a handout gives its variant."""


def saved_attempt(path: Path) -> SavedAttempt | None:
    """Return the attempt whose log a file is, or None."""
    match = _LOG.search(path.as_posix())
    return SavedAttempt(match[1], match[2] or SELF_STUDY) if match else None


def is_from_newer_release(root: Path) -> bool:
    """Return whether a working folder among a learner's files has a format that this release does not know."""
    return format_of(parse_stamped(read_metadata(root / PROGRESS_PATH, MAX_BYTES) or b"")) > FORMAT


class WorkFolders:
    """The working folders among a learner's files."""

    def __init__(self, submission: Submission) -> None:
        self.roots = {
            folder.parent
            for path in submission.other_files
            for folder in path.parents[:2]
            if folder.name == ATTEMPTS_FOLDER and f"/{ATTEMPTS_FOLDER}/" in submission.display_path(path)
        }
        self.roots.update(path.parents[2] for path in submission.other_files if self.is_manifest(path))

    def root_of(self, path: Path) -> Path | None:
        """Return the innermost working folder that contains a file, or None."""
        return next((parent for parent in path.parents if parent in self.roots), None)

    def is_manifest(self, path: Path) -> bool:
        """Return whether a file describes an assignment that the learner has opened."""
        return path.match(f"{ASSIGNMENTS_FOLDER}/*/{MANIFEST}")

    def is_written_by_course(self, path: Path) -> bool:
        """Return whether a file belongs to an attempt or a lesson, so that its name says nothing about an answer."""
        names = ATTEMPTS_FOLDER, EXPLANATIONS_FOLDER, PREFERENCES_FILE, f"notebooks/{FILES_FOLDER}"
        return self.is_manifest(path) or any(path.is_relative_to(root / name) for root in self.roots for name in names)
