"""Hand in: packs the work on one assignment."""

import json
import posixpath
from collections.abc import Mapping
from dataclasses import dataclass
from itertools import count
from pathlib import Path

from k8scourse.content.questions import asked_beside
from k8scourse.course.assignments.received import (
    ItemStatus,
    attempt_key,
    find_assignment,
    item_status,
    log_name,
    other_logs,
)
from k8scourse.course.transfer.archive import (
    with_stamp,
    write_archive,
)
from k8scourse.course.transfer.collection import add_receipt, collect, files_in
from k8scourse.course.working_folder.progress import FILES_SUFFIX, Entry, Progress
from k8scourse.course.working_folder.sync_conflicts import merge_conflict_files
from k8scourse.host.atomic import write_new_file
from k8scourse.kube.machinery.text import pluralize
from k8scourse.tasks.assignment_file import (
    LearnerAssignment,
)
from k8scourse.upgrades.work import PROGRESS_PATH, upgrade_working_folder

HISTORY_NOTE = (
    "The file has your commands, edits, Checks and hints in these tasks, including what you undid. "
    "Mistakes that you corrected cost no points. Your instructor may show one to the class, without your name."
)


@dataclass(frozen=True, slots=True)
class HandIn:
    """The file that a learner submits for one assignment, and what it holds."""

    file_name: str
    archive: bytes
    items: list[ItemStatus]
    notes: list[str]
    """A sentence for each file that was left out, and for work that was done with other values."""
    lesson_answers: str
    """What it has of the answers in the lessons of its tasks, such as "3 predictions and 1 explanation", or ""."""
    archive_without_lesson_answers: bytes


def hand_in(folder: Path, name: str) -> HandIn:
    """Collect the work on one assignment. `restore_work` accepts the result too.

    Args:
        folder: The working folder.
        name: The name of the assignment, or of its folder.

    Returns:
        The submission.

    Raises:
        AssignmentError: If no such assignment is open.
        OSError: If a file cannot be read.
    """
    upgrade_working_folder(folder)
    assignment = find_assignment(folder, name)
    paths = list(files_in(folder / assignment.folder))
    sync_notes = []
    for item in assignment.items:
        log = folder / log_name(item)
        sync_notes += merge_conflict_files(log)
        paths += [log, log.with_name(log.stem + FILES_SUFFIX), *other_logs(folder, item)]
    files, notes, others = collect(folder, filter(Path.exists, paths))
    for other in map(posixpath.basename, others):
        if not other.startswith(".") and not other.endswith(".bak"):
            notes.append(f"Left out: {other}. If it is a part of your answer, submit it as a separate file.")
    for item in assignment.items:
        if other_logs(folder, item):
            notes.append(f'You did "{item.title}" with other values. Do it again, or ask your instructor to accept it.')
    keys = set(map(attempt_key, assignment.items))
    progress = {key: entry for key, entry in Progress(folder).read().items() if key in keys}
    files[PROGRESS_PATH] = json.dumps(progress).encode()
    claims = add_receipt(folder, files, assignment, checks=True)
    statuses = [item_status(assignment, item, claims[item.id], files.get) for item in assignment.items]
    summary, answers = _lesson_answers(folder, assignment, progress)
    return HandIn(
        assignment.hand_in_name,
        write_archive(with_stamp(files | answers)),
        statuses,
        [*sync_notes, *notes],
        summary,
        write_archive(with_stamp(files)),
    )


def save_hand_in(first: Path, archive: bytes) -> Path:
    """Write a submission at the path *first*, or under a numbered name if that is taken. Raises OSError."""
    first.parent.mkdir(parents=True, exist_ok=True)
    path = first
    for number in count(1):
        if not path.exists():
            break
        path = first.with_stem(f"{first.stem} ({number})")
    write_new_file(path, archive)
    return path


def _lesson_answers(
    folder: Path, assignment: LearnerAssignment, progress: Mapping[str, Entry]
) -> tuple[str, dict[str, bytes]]:
    """Count what the learner has answered in the lessons of an assignment's tasks, and return the files with that."""
    tasks = [item.id for item in assignment.items if item.kind == "task"]
    if not tasks:
        return "", {}
    predictions, questions = asked_beside(tasks)
    entries = Progress(folder).read()
    choices = {
        one.id: {"choice": entries[one.id]["choice"]} for one in predictions if "choice" in entries.get(one.id, {})
    }
    written = collect(folder, filter(Path.exists, (folder / question.answer_file for question in questions)))[0]
    files = {name: content for name, content in written.items() if content.strip()}
    counts = {"prediction": len(choices), "explanation": len(files)}
    summary = " and ".join(pluralize(number, noun) for noun, number in counts.items() if number)
    return summary, {**files, PROGRESS_PATH: json.dumps({**progress, **choices}).encode()}
