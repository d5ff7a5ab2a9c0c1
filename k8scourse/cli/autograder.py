"""Create a Gradescope autograder that grades submissions without executing them.

Gradescope builds an image from the zip archive by running `setup.sh`. For each submission, `run_autograder` reads
/autograder/submission and writes /autograder/results/results.json. The archive bundles this version of k8scourse.
"""

from __future__ import annotations

import json
import shutil
import stat
import sys
import zipfile
from collections.abc import Sequence
from dataclasses import replace
from importlib import metadata
from pathlib import Path
from typing import Any

import k8scourse
from k8scourse.course.content import content_dir
from k8scourse.course.loader import find_task
from k8scourse.course.tasks.model import Task
from k8scourse.grading.audit import GradeAudit
from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.assigned import with_record, write_record
from k8scourse.grading.classroom.course import Assignment, Course
from k8scourse.grading.classroom.lesson_tasks import PROJECT
from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.classroom.roster import Learner, read_roster
from k8scourse.grading.classroom.secret import read_secret
from k8scourse.grading.execution.batch import entries_of
from k8scourse.grading.execution.grader import Grader, GradingEntry
from k8scourse.grading.execution.workers import Worker
from k8scourse.grading.lms.gradescope import SYSTEM, results
from k8scourse.grading.lms.layout import SingleSubmissionLayout
from k8scourse.grading.sanitize import printable
from k8scourse.grading.scores.final_grades import compute_final_grades
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.grading.submissions.archives import ExtractionResult
from k8scourse.grading.submissions.discovery import Submission, find_submissions
from k8scourse.grading.submissions.receipts import find_hand_ins
from k8scourse.host.atomic import atomic_write, atomic_write_binary
from k8scourse.host.output import OutputFolder, check_replaceable

SETTINGS = "settings.json"
ROSTER, SECRET = "roster.csv", "secret.txt"
PACKAGE = "lib"
_ZIP_COMMENT = b"Created by k8scourse course autograder"
_ZIP_UNIX = 3
"""The code for Unix file attributes in a zip entry."""

SETUP = """\
#!/usr/bin/env bash
# Runs once, while Gradescope builds the image: installs Python 3.11 or later and the dependencies.
set -euo pipefail
cd /autograder/source
find_python() {
	for name in python3.13 python3.12 python3.11 python3; do
		if "$name" -c 'import sys, venv, ensurepip; sys.exit(sys.version_info < (3, 11))' 2>/dev/null; then
			command -v "$name"
			return
		fi
	done
	return 1
}
export DEBIAN_FRONTEND=noninteractive
if ! find_python >/dev/null; then
	apt-get update
	apt-get install -y python3-venv software-properties-common
fi
if ! find_python >/dev/null; then # Ubuntu 22.04 and older have no Python 3.11
	add-apt-repository -y ppa:deadsnakes/ppa
	apt-get install -y python3.12 python3.12-venv
fi
"$(find_python)" -m venv /autograder/venv
/autograder/venv/bin/pip install --quiet -r requirements.txt
"""

RUN = """\
#!/usr/bin/env bash
# Runs for each submission. Notebooks are read as data; nothing in them is ever run.
set -euo pipefail
home="${AUTOGRADER:-/autograder}"
export PYTHONPATH="$home/source/lib"
exec "${PYTHON:-$home/venv/bin/python}" -m k8scourse.cli.autograder "$home"
"""

SCRIPTS = {"setup.sh": SETUP, "run_autograder": RUN}


def write_autograder(folder: Path, course: Course, assignment: Assignment) -> Path:
    """Write an autograder folder, and a zip archive of the generated files next to it.

    Args:
        folder: A new or empty folder, or the output of an earlier call.
        course: The course, whose roster and secret the archive includes.
        assignment: The assignment to grade. Its written questions and deadlines are left to Gradescope.

    Returns:
        The path of the archive.

    Raises:
        OutputConflictError: If the folder or the archive would replace other files.
    """
    output, archive = OutputFolder(folder, "k8scourse course autograder"), Path(f"{folder.resolve()}.zip")
    check_replaceable(archive, lambda content: content.endswith(_ZIP_COMMENT))
    with output.rebuild() as staging:
        _populate(staging, assignment.exercises, course.roster_file, course.secret_file)
        settings = {
            "assignment": assignment.name,
            "penalties": {task.id: task.assigned_penalty for task in assignment.exercises},
            "incidents": {task.id: task.source_id for task in assignment.exercises if task.policy.is_from_pool},
            "regrade": sorted(assignment.policy.regrade),
            "omitted": sorted({*assignment.dropped, *(question.id for question in assignment.questions)}),
            "dropped_faults": sorted(assignment.dropped_faults),
            "accept_variant": sorted(assignment.accept_variant),
            "known": sorted(course.exercise_ids),
        }
        (staging / SETTINGS).write_text(json.dumps(settings) + "\n", "utf-8")
    with (
        atomic_write_binary(archive) as file,
        zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED, strict_timestamps=False) as packed,
    ):
        Path(file.name).chmod(0o600)
        packed.comment = _ZIP_COMMENT
        for name in output.files:
            packed.write(folder / name, name)
            if name in SCRIPTS:
                # Windows has no execute permission to copy.
                entry = packed.getinfo(name)
                entry.create_system, entry.external_attr = _ZIP_UNIX, (stat.S_IFREG | 0o755) << 16
    return archive


def _populate(folder: Path, exercises: Sequence[Task], roster: Path | None, secret: Path | None) -> None:
    package = Path(k8scourse.__file__).parent
    unneeded = shutil.ignore_patterns("__pycache__", "widgets", "notebooks", "*.pyc", ".*")
    shutil.copytree(package, folder / PACKAGE / "k8scourse", ignore=unneeded)
    # Copy the selected exercises next to the package, as in a source checkout.
    for exercise in exercises:
        write_record(exercise, folder, (), None)
        source, name = _needed_folder(exercise)
        shutil.copytree(source, folder / PACKAGE / "exercises" / name, ignore=unneeded, dirs_exist_ok=True)
    shutil.rmtree(folder / PACKAGE / "k8scourse" / "course" / "data", ignore_errors=True)
    for source, name in ((roster, ROSTER), (secret, SECRET)):
        if source is not None:
            shutil.copyfile(source, folder / name)
            (folder / name).chmod(0o600)
    (folder / "requirements.txt").write_text("\n".join(_requirements()) + "\n", "utf-8")
    for name, text in SCRIPTS.items():
        (folder / name).write_text(text, "utf-8", newline="\n")  # bash rejects Windows line endings.
        (folder / name).chmod(0o755)


def _needed_folder(task: Task) -> tuple[Path, str]:
    """Return the folder from which a task is loaded, and its path under `exercises`."""
    if task.policy.is_from_pool:
        return content_dir("exercises") / PROJECT, PROJECT
    if task.policy.has_notebook:
        return task.folder, task.id
    return task.folder.parent, task.folder.parent.name  # A milestone needs the rest of its project.


def _requirements() -> list[str]:
    """Return the dependencies of k8scourse, excluding extras."""
    return [item for item in metadata.requires("k8scourse") or () if "extra ==" not in item]


# inside Gradescope


def grade_submission(home: Path) -> dict[str, Any]:
    """Grade the submission in *home*, which has the layout of /autograder. Raises OSError."""
    source = home / "source"
    settings = json.loads((source / SETTINGS).read_text("utf-8"))
    secret = read_secret(source / SECRET, source) if (source / SECRET).is_file() else None
    exercises = []
    for name, penalty in settings["penalties"].items():
        task = find_task(settings["incidents"].get(name, name))
        exercises.append(with_record(task if task.id == name else replace(task, id=name), source).with_penalty(penalty))
    assignment = Assignment(
        name=settings["assignment"],
        exercises=tuple(exercises),
        submissions=home / "submission",
        policy=GradingPolicy(regrade=frozenset(settings["regrade"])),
        dropped=frozenset(settings["omitted"]),
        dropped_faults=frozenset(settings["dropped_faults"]),
    )
    grader = Grader(
        assignment.exercises,
        settings["known"],
        secret,
        regrade=assignment.policy.regrade,
        dropped_faults=assignment.dropped_faults,
        accept_variant=frozenset(settings["accept_variant"]),
    )
    entry = _entry(home, source / ROSTER)
    worker = Worker()
    try:
        record = grader.grade(entry, worker)
    finally:
        worker.close()
    return results(_audited(record, entry, assignment), {task.id: task for task in assignment.exercises})


def _audited(record: LearnerGrades, entry: GradingEntry, assignment: Assignment) -> LearnerGrades:
    """Return the grades, with those made pending whose lost points have no reason."""
    hand_ins = find_hand_ins(entry.submission, assignment.name) if entry.submission else []
    attempts = {grade.exercise: record.attempts(grade) for grade in record.grades}
    final = compute_final_grades(entry.learner, attempts, {}, assignment.policy.for_tasks(assignment.exercises))
    final = GradeAudit(assignment, {entry.learner.id: hand_ins}).review(entry.learner, record, final, {})
    grades = []
    for grade, mark in zip(record.grades, final.marks, strict=True):
        if mark.earned is None and grade.earned is not None:
            # Only the instructor sees this output, which may reveal the result of a hidden goal.
            print(printable(f"ATTENTION: {grade.exercise}: {mark.attention}"))
            reason = "your instructor has to confirm this result"
            grades.append(replace(grade, earned=None, reason=reason, reason_code=""))
        else:
            grades.append(grade)
    return replace(record, grades=tuple(grades))


def _entry(home: Path, roster: Path) -> GradingEntry:
    """Match the submission to a learner. For a group, use the first member who is on the roster."""
    about = json.loads((home / "submission_metadata.json").read_text("utf-8"))
    accounts = [
        Account(
            SYSTEM,
            str(user.get("sid") or user.get("email") or user.get("id")),
            user.get("name", ""),
            user.get("email", ""),
        )
        for user in about.get("users", ())
    ]
    found = find_submissions(
        home,
        layout=SingleSubmissionLayout(home / "submission"),
        extract_dir=home / "unpacked",
        unpacked=ExtractionResult(),
    )
    submission = found[0] if found else Submission("", (), home)
    if not roster.is_file():
        return GradingEntry(Learner(accounts[0].id if accounts else "learner"), submission)
    own = [replace(submission, learner=account.id, account=account) for account in accounts]
    entries = entries_of(own, read_roster(roster))
    known = [entry for entry in entries if entry.submission and entry.on_roster]
    return (
        known
        or [entry for entry in entries if entry.submission]
        or [GradingEntry(Learner("?"), submission, on_roster=False)]
    )[0]


if __name__ == "__main__":
    place = Path(sys.argv[1])
    (place / "results").mkdir(exist_ok=True)
    text = json.dumps(grade_submission(place), indent=1)
    with atomic_write(place / "results" / "results.json") as file:
        file.write(text)
