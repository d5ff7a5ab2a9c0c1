"""Prepares a learner's shop for an incident, and repairs it."""

import json
from pathlib import Path

from k8scourse.content.loader import reference_shop
from k8scourse.course import Attempt
from k8scourse.course.working_folder.progress import Progress
from k8scourse.tasks.incidents.incident import Incident
from k8scourse.tasks.incidents.pool import topics

INCIDENT = "on-call/incident-1"


def finish(folder: Path, *chapters: int) -> Progress:
    progress = Progress(folder)
    progress.merge({topics()[chapter].milestone: {"solved": True} for chapter in chapters})
    return progress


def save_shop(folder: Path, chapter: int, old: str, new: str) -> Path:
    """Save the files of a solved milestone, which differ from the reference in one passage."""
    files = {path: text.replace(old, new) for path, text in reference_shop(chapter).files.items()}
    path = finish(folder, chapter).folder / f"{topics()[chapter].milestone}.files.json"
    path.parent.mkdir()
    path.write_text(json.dumps(files))
    return path


def repair(attempt: Attempt) -> None:
    assert isinstance(attempt.task, Incident)
    for fault in attempt.task.faults(attempt.variant):
        attempt.run(fault.fix)
