"""Answers in plain files, such as a manifest in a Git repository. A file's name says which exercise it answers."""

import re
from collections.abc import Collection, Sequence
from pathlib import Path, PurePosixPath

from k8scourse.grading.classroom.written import WrittenQuestion
from k8scourse.grading.submissions.discovery import read_file
from k8scourse.grading.submissions.notebooks import UnreadableNotebookError
from k8scourse.host.encoding import decode_text
from k8scourse.tasks.model import Task

_KINDS = {".yaml": "manifest", ".yml": "manifest", ".sh": "shell", ".dockerfile": "dockerfile", ".txt": "choice"}

_NAME = re.compile(r"(?:.*_assignsubmission_file_|.*_\d+_)?(?P<name>.*)", re.DOTALL)
"""Canvas and Moodle put the sender before a file's name."""

_DUPLICATE_ENDING = re.compile(r"(?:-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|-\d+|[ +]?\(\d+\))$")
"""Canvas and browsers number a second file with the same name. From the eighth on, Canvas appends a UUID."""


def answered_part(file: str, exercises: Sequence[Task]) -> tuple[Task, str] | None:
    """Return the exercise and the part that a file named `SLUG.TYPE` or `SLUG-PART.TYPE` answers, or None.

    The part may be left out if the exercise has only one of that type. The name must match exactly one part.
    """
    path = PurePosixPath(file.casefold())
    for name in _names(path.stem):
        matches: list[tuple[Task, str]] = []
        for exercise in exercises:
            slug = exercise.id.partition("/")[2]
            parts = [part.name for part in exercise.parts if part.kind == _KINDS.get(path.suffix)]
            is_only_part = len(parts) == 1 and name == slug
            matches += [(exercise, part) for part in parts if is_only_part or name == f"{slug}-{part}"]
        if len(matches) == 1:
            return matches[0]
    return None


def answered_question(file: str, questions: Sequence[WrittenQuestion]) -> WrittenQuestion | None:
    """Return the written question that a file named `SLUG.md` or `SLUG.txt` answers, or None."""
    path = PurePosixPath(file.casefold())
    by_slug = {question.slug: question for question in questions if path.suffix in (".md", ".txt")}
    return next((by_slug[name] for name in _names(path.stem) if name in by_slug), None)


def is_named_after(file: str, ids: Collection[str]) -> bool:
    """Return whether a file is named like the answer to one of the exercises or questions with these IDs."""
    slugs = {name.rpartition("/")[2] for name in ids}
    return not slugs.isdisjoint(_names(PurePosixPath(file.casefold()).stem))


def _names(stem: str) -> list[str]:
    """Return the name that the learner gave a file, with and without each ending that may mark a duplicate."""
    names = [match["name"]] if (match := _NAME.fullmatch(stem)) else []
    while names and (ending := _DUPLICATE_ENDING.search(names[-1])):
        names.append(names[-1][: ending.start()])
    return names


def read_text(path: Path) -> str:
    """Read a file as UTF-8, or as the UTF-16 that PowerShell writes. Raises UnreadableNotebookError."""
    data = read_file(path)
    try:
        return decode_text(data).replace("\r\n", "\n")
    except UnicodeDecodeError as error:
        raise UnreadableNotebookError("is not a text file; save it as UTF-8") from error
