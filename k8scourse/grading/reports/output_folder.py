"""The files that `k8scourse course grade` owns in `grades/ASSIGNMENT`.

The gradebook is not among them: it is opened and updated, never replaced.
"""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from k8scourse.grading.execution import cache, grade_log
from k8scourse.grading.lms import canvas, moodle
from k8scourse.grading.reports.exports import ANSWERS_FILE, FINAL_GRADES_FILE, JSONL_FILE, REPORTS
from k8scourse.host.atomic import remove_unfinished_writes
from k8scourse.host.locks import exclusive_lock
from k8scourse.host.output import OutputConflictError, OutputFolder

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
_LOCK_FILE = ".grading.lock"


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


@contextmanager
def grading_lock(folder: Path) -> Iterator[None]:
    """Keep other grading runs out of an output folder, which is created if necessary. Raises LockError."""
    lock = folder / _LOCK_FILE
    is_new = not lock.exists()
    try:
        with exclusive_lock(lock, timeout=0, holder="another run is grading into this folder"):
            yield
    except OutputConflictError:
        if is_new:  # The folder is not ours, so leave it as it was.
            lock.unlink()
        raise


def remove_leftovers(path: Path) -> None:
    """Delete the unpacked submissions and half-written files of a killed run. The caller holds the folder's lock."""
    for unpacked in path.glob(f"{UNPACKED_PREFIX}????????"):
        shutil.rmtree(unpacked, ignore_errors=True)
    for folder in (path, path / REPORTS):
        remove_unfinished_writes(folder)
