"""The files that `k8scourse course grade` owns in `grades/ASSIGNMENT`.

The gradebook is not among them: it is opened and updated, never replaced.
"""

from __future__ import annotations

import shutil
from pathlib import Path

from k8scourse.grading.execution import cache, grade_log
from k8scourse.grading.lms import canvas, moodle
from k8scourse.grading.reports.exports import ANSWERS_FILE, FINAL_GRADES_FILE, JSONL_FILE, REPORTS
from k8scourse.host.atomic import remove_unfinished_writes
from k8scourse.host.output import OutputFolder

UNFINISHED_RUN = ".unfinished-run"
RUN_INPUTS = ".inputs.json"
UNPACKED_PREFIX = ".unpacked-"
STATE = (grade_log.FILE, cache.FILE, f"{cache.FILE}-wal", f"{cache.FILE}-shm", UNFINISHED_RUN, RUN_INPUTS)
RUN_ATTENTION = "attention.json"
ALL_ATTENTION = "attention.txt"
LOSSES = "lost-points.csv"
HAND_INS = "hand-ins.json"
SUMMARIES = (ANSWERS_FILE, JSONL_FILE, FINAL_GRADES_FILE, RUN_ATTENTION, ALL_ATTENTION, LOSSES, HAND_INS)
CHANGED_GRADES = "changed-grades.csv"
SHEETS = {system: f"{system}-grades.csv" for system in (canvas.SYSTEM, moodle.SYSTEM)}
LAST_EXPORT = ".moodle-export.csv"
EXPORT_RECORD = ".moodle-exports.json"
FEEDBACK = "moodle-feedback.zip"


def open_output(path: Path) -> OutputFolder:
    """Open a folder for grades without changing it.

    Args:
        path: The folder `grades/ASSIGNMENT` of a course, which need not exist.

    Returns:
        The folder with the files of earlier runs.

    Raises:
        OutputConflictError: If the folder cannot be used for grades.
    """
    return OutputFolder(path, "k8scourse course grade", home=path.parent.parent)


def remove_leftovers(path: Path) -> None:
    """Delete the unpacked submissions and half-written files of a killed run. The caller holds the folder's lock."""
    for unpacked in path.glob(f"{UNPACKED_PREFIX}????????"):
        shutil.rmtree(unpacked, ignore_errors=True)
    for folder in (path, path / REPORTS):
        remove_unfinished_writes(folder)
