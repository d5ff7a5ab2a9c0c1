"""Records what the grade files were made from, so that the review page can tell when they are out of date."""

import json
import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import datetime
from pathlib import Path

from k8scourse.content.folders import COURSE_FILE
from k8scourse.grading.classroom.course import SUBMISSIONS_FOLDER, Assignment
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.gradebook import history
from k8scourse.grading.gradebook.comments_file import COMMENTS_FILE, read_comments
from k8scourse.grading.gradebook.repairs_file import REPAIRS_FILE, read_repairs
from k8scourse.grading.reports.output_folder import RUN_INPUTS
from k8scourse.grading.sanitize import digest
from k8scourse.grading.timestamps import format_timestamp
from k8scourse.host.atomic import atomic_write
from k8scourse.host.build import build_id
from k8scourse.tasks.model import Task

Inputs = dict[str, str]
"""A digest of each input, by the words for it."""

_TIME = "time"


def current_inputs(folder: Path, assignment: Assignment, roster: Sequence[Learner] | None) -> Inputs:
    """Return the inputs of an assignment in the course's *folder*, except for what the gradebook has.

    Raises:
        InvalidScenarioFileError: If the file with the comments or the rulings is invalid.
        OSError: If a file cannot be read.
    """
    comments = read_comments(folder / COMMENTS_FILE, assignment.graded_ids)
    rulings = read_repairs(folder / REPAIRS_FILE)
    downloads = [assignment.submissions, folder / SUBMISSIONS_FOLDER / assignment.name, assignment.worksheet]
    inputs = {
        COURSE_FILE: (folder / COURSE_FILE).read_bytes().hex(),
        "the roster": [[one.id, one.name, one.email, dict(one.more)] for one in roster or ()],
        "the tasks": list(map(_task_inputs, assignment.exercises)),
        "your comments": [[task, one.text, one.learners] for (task, _), one in sorted(comments.items()) if one.text],
        "your decisions": sorted([*key, *one[:2]] for key, one in rulings.items() if key[0] in assignment.graded_ids),
        "the submissions": [sorted(_file_stamps(path, folder)) for path in downloads if path],
        "k8scourse": build_id(),
    }
    return {name: digest(value) for name, value in inputs.items()}


def _task_inputs(task: Task) -> list[object]:
    return [task.id, task.grading_digest, sorted([seed, entry.version] for seed, entry in task.assigned.items())]


def _file_stamps(path: Path, course: Path) -> Iterator[tuple[str, int, int]]:
    """Yield the name, size and time of a file or of those in a folder, except for those that grading writes."""
    files = [path] if path.is_file() else []
    if not course.resolve().is_relative_to(path.resolve()):
        for parent, folders, names in os.walk(path):
            folders[:] = [name for name in folders if name not in (".git", "feedback")]  # nbgrader has the second.
            files += (Path(parent, name) for name in names)
    for file in files:
        with suppress(OSError):  # It is a broken link, or has just been removed.
            status = file.stat()
            yield str(file).removeprefix(str(path)), status.st_size, status.st_mtime_ns


def forget_inputs(out: Path) -> None:
    """Mark the grade files in *out* as out of date. Raises OSError."""
    (out / RUN_INPUTS).unlink(missing_ok=True)


@contextmanager
def recording_inputs(out: Path, inputs: Inputs) -> Iterator[None]:
    """Record the inputs once the block has written all grade files in *out*. Raises OSError."""
    forget_inputs(out)
    start = format_timestamp(history.clock())
    yield
    with atomic_write(out / RUN_INPUTS, durable=False) as file:
        json.dump({**inputs, _TIME: start}, file, indent=1)


def why_outdated(out: Path, inputs: Inputs, last_deadline: datetime | None = None) -> str:
    """Return a sentence that says why the grade files in *out* do not follow from *inputs*, or "".

    The *last deadline* that has passed changes grades and reports, although no file has changed.
    """
    try:
        recorded = dict(json.loads((out / RUN_INPUTS).read_bytes()))
    except OSError, ValueError, TypeError:
        return "The grade files may be out of date."
    changed = [name for name in inputs if recorded.get(name) != inputs[name]]
    if changed:
        return f"The grade files are older than a change to {' and '.join(changed)}."
    if last_deadline and str(recorded.get(_TIME, "")) <= format_timestamp(last_deadline):
        return "The grade files were written before a deadline that has now passed."
    return ""
