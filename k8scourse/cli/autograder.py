"""Create a Gradescope autograder that grades submissions without executing them.

Gradescope builds an image from the zip archive by running `setup.sh`. For each submission, `run_autograder` reads
/autograder/submission and writes /autograder/results/results.json. The archive bundles this version of k8scourse.
"""

import json
import os
import re
import shutil
import stat
import subprocess
import sys
import zipfile
from collections.abc import Iterable, Sequence
from contextlib import closing, suppress
from dataclasses import asdict
from importlib import metadata
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import BinaryIO

import k8scourse
from k8scourse.cli import autograder_run
from k8scourse.cli.autograder_run import ROSTER, SECRET, SELF_TEST, SETTINGS
from k8scourse.content.folders import DATA_FOLDER, content_dir
from k8scourse.errors import K8sCourseError
from k8scourse.grading.classroom.assigned import write_record
from k8scourse.grading.classroom.course import OVERRIDES_FILE, Assignment, Course
from k8scourse.grading.classroom.lesson_tasks import PROJECT
from k8scourse.grading.gradebook.book import Gradebook
from k8scourse.grading.gradebook.overrides_file import read_overrides
from k8scourse.grading.gradebook.repairs_file import REPAIRS_FILE, read_repairs
from k8scourse.host.atomic import atomic_write_binary
from k8scourse.host.installation import requirements
from k8scourse.host.output import OutputFolder, check_replaceable
from k8scourse.tasks.model import Task

PACKAGE = "lib"
_LIBRARIES = frozenset(
    ("google-re2", "gotpl", "graphviz", "jsonschema", "markdown-it-py", "purejq", "pyyaml", "tzdata", "webencodings")
)
"""The dependencies that an autograder installs. The others serve JupyterLab and the instructor's commands."""
_ZIP_COMMENT = b"Created by k8scourse course autograder"
_ZIP_UNIX = 3
"""The code for Unix file attributes in a zip entry."""

SETUP = """\
#!/usr/bin/env bash
# Runs once, while Gradescope builds the image: installs Python 3.14 or later and the dependencies.
set -euo pipefail
cd /autograder/source
find_python() {
	for name in python3.15 python3.14 python3; do
		if "$name" -c 'import sys, venv, ensurepip; sys.exit(sys.version_info < (3, 14))' 2>/dev/null; then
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
if ! find_python >/dev/null; then # Ubuntu 24.04 and older have no Python 3.14
	add-apt-repository -y ppa:deadsnakes/ppa
	apt-get install -y python3.14 python3.14-venv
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
exec "${PYTHON:-$home/venv/bin/python}" -m k8scourse.cli.autograder_run "$home"
"""

SCRIPTS = {"setup.sh": SETUP, "run_autograder": RUN}


class BrokenAutograderError(K8sCourseError):
    """A finished autograder could not grade one of its tasks."""


def write_autograder(folder: Path, course: Course, assignment: Assignment) -> Path:
    """Write an autograder folder, and a zip archive of the generated files next to it.

    Args:
        folder: A new or empty folder, or the output of an earlier call.
        course: The course, whose roster, secret and decisions the archive includes.
        assignment: The assignment to grade. Its written questions and deadlines are left to Gradescope.

    Returns:
        The path of the archive.

    Raises:
        OutputConflictError: If the folder or the archive would replace other files.
        BrokenAutograderError: If the archive fails its test. It is then not written.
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
            "moment": _moment(course, assignment),
            **_decisions(course, assignment),
        }
        (staging / SETTINGS).write_text(json.dumps(settings) + "\n", "utf-8")
    with atomic_write_binary(archive) as file:
        Path(file.name).chmod(0o600)
        _pack(folder, output.files, file)
        file.flush()
        _test(Path(file.name))
    return archive


def _moment(course: Course, assignment: Assignment) -> str:
    """Return when the answers came out, or "". That takes a run of the grader, so no gradebook is created here."""
    if not (course.folder / "grades" / assignment.name).is_dir():
        return ""
    with closing(Gradebook(course.gradebook, course.folder / OVERRIDES_FILE)) as gradebook:
        return gradebook.moment(assignment.name)


def _decisions(course: Course, assignment: Assignment) -> dict[str, list[object]]:
    """Return what the instructor has decided about the exercises. Gradescope cannot edit an autograder's score."""
    ids = {task.id for task in assignment.exercises}
    path = course.folder / OVERRIDES_FILE
    overrides = read_overrides(path) if path.exists() else {}
    repairs = read_repairs(course.folder / REPAIRS_FILE)
    return {
        "overrides": [[learner, task, asdict(one)] for (learner, task), one in overrides.items() if task in ids],
        "repairs": [[task, case, one] for (task, case), one in repairs.items() if task in ids],
    }


def _pack(folder: Path, names: Iterable[str], file: BinaryIO) -> None:
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED, strict_timestamps=False) as packed:
        packed.comment = _ZIP_COMMENT
        for name in names:
            packed.write(folder / name, name)
            if name in SCRIPTS:
                # Windows has no execute permission to copy.
                entry = packed.getinfo(name)
                entry.create_system, entry.external_attr = _ZIP_UNIX, (stat.S_IFREG | 0o755) << 16


def _test(archive: Path) -> None:
    """Unpack an archive, and let its own copy of k8scourse grade each task. Raises BrokenAutograderError."""
    with TemporaryDirectory() as home:
        shutil.unpack_archive(archive, Path(home, "source"), "zip")
        library = Path(home, "source", PACKAGE)
        for module in _optional_modules():  # They are installed here, but not in Gradescope.
            (library / f"{module}.py").write_text(f"raise ModuleNotFoundError({module!r})\n", "utf-8")
        environment = {**os.environ, "PYTHONPATH": str(library), "PYTHONUTF8": "1"}
        command = [sys.executable, "-m", autograder_run.__name__, home, SELF_TEST]
        test = subprocess.run(command, cwd=home, env=environment, capture_output=True, encoding="utf-8")
    if test.returncode:
        cause = test.stderr.strip().rpartition("\n")[2].replace(home, "")
        raise BrokenAutograderError(
            f"The autograder failed its test, so no new archive was written: {cause}\n"
            "Run `k8scourse course check`. If that passes, report this as a bug in k8scourse."
        )


def _populate(folder: Path, exercises: Sequence[Task], roster: Path | None, secret: Path | None) -> None:
    package = Path(k8scourse.__file__).parent
    unneeded = shutil.ignore_patterns("__pycache__", "widgets", "notebooks", "*.pyc", ".*")
    shutil.copytree(package, folder / PACKAGE / "k8scourse", ignore=unneeded)
    # Copy the selected exercises next to the package, as in a source checkout. Most start from a stage of the project.
    shutil.copytree(content_dir("exercises") / PROJECT, folder / PACKAGE / "exercises" / PROJECT, ignore=unneeded)
    for exercise in exercises:
        write_record(exercise, folder, (), None)
        if exercise.policy.is_from_pool:
            continue
        source, name = _needed_folder(exercise)
        shutil.copytree(source, folder / PACKAGE / "exercises" / name, ignore=unneeded, dirs_exist_ok=True)
    shutil.rmtree(folder / PACKAGE / "k8scourse" / DATA_FOLDER, ignore_errors=True)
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
    if task.policy.has_notebook:
        return task.folder, task.id
    return task.folder.parent, task.folder.parent.name  # A milestone needs the rest of its project.


def _requirements() -> list[str]:
    """Return the libraries that grading needs, with the versions that k8scourse accepts."""
    return [line for line in requirements() if _project_names([line]) <= _LIBRARIES]


def _needed_projects() -> set[str]:
    """Return all that pip installs for an autograder, including the dependencies of its dependencies."""
    needed: set[str] = set()
    pending = set(_LIBRARIES)
    while pending:
        project = pending.pop()
        needed.add(project)
        with suppress(metadata.PackageNotFoundError):  # It is required only on another platform.
            pending |= _project_names(requirements(project)) - needed
    return needed


def _optional_modules() -> list[str]:
    """Return the installed modules that k8scourse requires only outside an autograder."""
    optional = _project_names(metadata.requires("k8scourse") or ()) - _needed_projects()
    return [module for module, names in metadata.packages_distributions().items() if _project_names(names) & optional]


def _project_names(lines: Iterable[str]) -> set[str]:
    return {re.split(r"[^\w.-]", line)[0].lower().replace("_", "-") for line in lines}
