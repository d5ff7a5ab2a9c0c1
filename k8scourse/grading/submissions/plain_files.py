"""Answers in plain files, such as a manifest in a Git repository. A file's name says which exercise it answers."""

from __future__ import annotations

import codecs
import re
from collections.abc import Sequence
from pathlib import Path, PurePosixPath

from k8scourse.course.learner.project_files import project_of
from k8scourse.course.tasks.model import Task
from k8scourse.grading.classroom.written import WrittenQuestion
from k8scourse.grading.submissions.discovery import read_file
from k8scourse.grading.submissions.notebooks import UnreadableNotebookError

_KINDS = {".yaml": "manifest", ".yml": "manifest", ".sh": "shell", ".dockerfile": "dockerfile", ".txt": "choice"}

_COPY_NUMBER = r"(-\d+| \(\d+\)|\.restored\d*)?"
"""What Canvas, a browser or Restore my work appends to the name of a second copy."""


def answered_part(file: str, exercises: Sequence[Task]) -> tuple[Task, str] | None:
    """Return the exercise and the name of the part that a file answers.

    The names are `SLUG.yaml` or `SLUG/ANYTHING.yaml`, and likewise for the other types. If an exercise has several
    parts of one type, they are `SLUG-PART.yaml` or `SLUG/PART.yaml`. If the assignment asks for only one
    Dockerfile, a file named `Dockerfile` can be anywhere.

    Args:
        file: The path within the download. The name may start with a prefix that an LMS added.
        exercises: The exercises of the assignment.

    Returns:
        None unless exactly one part matches.
    """
    path = PurePosixPath(file.casefold())
    kind = "dockerfile" if _has_name(path.name, "dockerfile") else _KINDS.get(path.suffix)
    by_name: list[tuple[Task, str]] = []
    by_folder: list[tuple[Task, str]] = []
    for exercise in exercises:
        slug = exercise.id.partition("/")[2]
        parts = [part.name for part in exercise.parts if part.kind == kind]
        for part in parts:
            if _has_name(path.stem, f"{slug}-{part}" if part else slug) or (
                len(parts) == 1 and _has_name(path.stem, slug)
            ):
                by_name.append((exercise, part))
            elif path.parent.name == slug and (len(parts) == 1 or _has_name(path.stem, part)):
                by_folder.append((exercise, part))
    matches = by_name or by_folder
    if not matches and _has_name(path.name, "dockerfile"):
        matches = [(exercise, part.name) for exercise in exercises for part in exercise.parts if part.kind == kind]
    return matches[0] if len(matches) == 1 else None


def project_path(file: str, milestone: Task) -> str | None:
    """Return the path that a file has in a project, such as `shop/web.yaml`, or None if it is not in its folders."""
    parts = file.split("/")
    # The first part names the learner.
    starts = [index for index, name in enumerate(parts[1:-1], 1) if name in project_of(milestone).folders]
    return "/".join(parts[starts[-1] :]) if starts else None


def answered_question(file: str, questions: Sequence[WrittenQuestion]) -> WrittenQuestion | None:
    """Return the written question that a file named `SLUG.md` or `SLUG.txt` answers, or None."""
    path = PurePosixPath(file.casefold())
    return next(
        (item for item in questions if path.suffix in (".md", ".txt") and _has_name(path.stem, item.slug)), None
    )


def _has_name(stem: str, name: str) -> bool:
    """Return whether *stem* is *name*, apart from an LMS prefix and the number of a copy."""
    return re.fullmatch(rf"(.*_)?{re.escape(name)}{_COPY_NUMBER}", stem, re.IGNORECASE) is not None


def read_text(path: Path) -> str:
    """Read a file as UTF-8, or as the UTF-16 that PowerShell writes. Raises UnreadableNotebookError."""
    data = read_file(path)
    encoding = "utf-16" if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8-sig"
    try:
        return data.decode(encoding).replace("\r\n", "\n")
    except UnicodeDecodeError as error:
        raise UnreadableNotebookError("is not a text file; save it as UTF-8") from error
