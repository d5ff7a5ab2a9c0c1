"""The commands that write the first version of an exercise, and the faults of a private exam."""

# The other verbs of `task` need only the parsers.
__lazy_modules__ = [
    "rich.console",
    "rich.progress",
    "k8scourse.authoring",
    "k8scourse.authoring.draft",
    "k8scourse.authoring.exam_validation",
    "k8scourse.authoring.export_start",
    "k8scourse.kube.shell.filesystem",
    "k8scourse.tasks.exams.private",
    "k8scourse.tasks.model",
]

import argparse
import sys
from collections import Counter
from pathlib import Path
from typing import TextIO

from rich.console import Console
from rich.progress import track

from k8scourse.authoring import fault_search
from k8scourse.authoring.draft import DraftError, StartError, draft_task, named_files
from k8scourse.authoring.exam_validation import application_errors, stated_value_errors
from k8scourse.authoring.export_start import MANIFEST_SUFFIXES, disclosures, exported_start
from k8scourse.cli.subparsers import SubParsers, add_verb
from k8scourse.content.folders import COURSE_FILE
from k8scourse.content.loader import EXERCISE_FILE, load_task, read_manifest
from k8scourse.host.atomic import atomic_write
from k8scourse.host.encoding import EncodingError, read_text
from k8scourse.host.export_files import ExportError
from k8scourse.host.output import OutputConflictError
from k8scourse.kube.addons.addon import names as addon_names
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.shell.filesystem import printable
from k8scourse.tasks.exams.private import FAULTS_FILE, PrivateExam
from k8scourse.tasks.model import CHECKS_FILE


def add_parsers(verbs: SubParsers) -> None:
    """Register `task draft` and `task faults`."""
    text = "write an exercise whose goals are the changes that your solution makes"
    draft = add_verb(verbs, "draft", text)
    draft.add_argument("folder", type=Path, metavar="DIR", help="the new exercise, such as exercises/apps/web")
    draft.add_argument("--solution", type=Path, required=True, metavar="FILE", help="a manifest, or a script (.sh)")
    draft.add_argument("--start", type=Path, metavar="FILE", help="the objects at the start: a manifest, or an export")
    draft.add_argument("--namespace", default="", metavar="NAME", help="the namespace to take from an export")
    draft.add_argument(
        "--addon",
        action="append",
        default=[],
        choices=addon_names(),
        metavar="NAME",
        help="install one of: %(choices)s",
    )
    text = f"generate and verify the faults of an exam on your own application, and write {FAULTS_FILE}"
    faults = add_verb(verbs, "faults", text)
    faults.add_argument("folder", type=Path, metavar="DIR", help="the exam, such as exercises/exams/final")


def _draft(args: argparse.Namespace, out: TextIO) -> int:
    path = args.folder / EXERCISE_FILE
    for existing in filter(Path.exists, (path, args.folder / CHECKS_FILE)):
        raise OutputConflictError(existing, "already exists")
    is_script = args.solution.suffix not in MANIFEST_SUFFIXES
    if not is_script:
        read_manifest(args.solution)
    folder = args.solution.parent
    try:
        solution = read_text(args.solution)
        files = {**(named_files(solution, folder) if is_script else {}), args.solution.name: solution}
    except (OSError, EncodingError) as error:
        print(error, file=sys.stderr)
        return 2
    try:
        exported = exported_start(args.start, args.namespace, files) if args.start else None
    except ExportError as error:
        print(error, file=sys.stderr)
        return 2
    if exported:
        start, files = exported
    else:
        start = read_manifest(args.start) if args.start else []
    try:
        draft = draft_task(
            args.folder.name,
            start,
            files.pop(args.solution.name, ""),
            is_script=is_script,
            addons=args.addon,
            files=files,
            is_export=bool(exported),
        )
        for name in draft.files:
            _refuse_private_file(folder / name, args.folder)
    except (DraftError, ExportError, OSError) as error:
        print(
            f"{args.start if isinstance(error, StartError | ExportError) else args.solution}: {error}", file=sys.stderr
        )
        return 2
    args.folder.mkdir(parents=True, exist_ok=True)
    for name, text in ((CHECKS_FILE, draft.checks), (EXERCISE_FILE, draft.text)):
        with atomic_write(args.folder / name) as file:
            file.write(text)
    task = load_task(args.folder)
    print(f"Wrote {EXERCISE_FILE} and {CHECKS_FILE} in {args.folder}, with these goals:", file=out)
    for goal in task.instance(task.variant("1")).goals:
        print(f"  - {goal.text} ({pluralize(goal.points, 'point')})", file=out)
    if draft.files:
        print(f"The solution has a copy of the files that it read: {', '.join(draft.files)}", file=out)
    if exported:
        print("Passwords are masked, and settings that your solution does not touch have placeholders.", file=out)
        print("Learners will see these objects of your cluster, with their labels and addresses:", file=out)
        print(*(printable(f"  - {line}") for line in disclosures(exported.objects)), sep="\n", file=out)
    if draft.untested:
        print("Not tested:", *(f"  - {sentence}" for sentence in draft.untested), sep="\n", file=out)
    print(
        f"Replace each TODO, reword the goals, edit their checks, and run `k8scourse task check {args.folder}`.",
        file=out,
    )
    return 0


def _refuse_private_file(path: Path, exercise: Path) -> None:
    """Raise DraftError for the secret or the roster of a course that the file or the exercise is in."""
    from k8scourse.grading.classroom.course import private_files  # Other verbs need nothing of the grader.

    for folder in dict.fromkeys([*path.resolve().parents, *exercise.resolve().parents]):
        if (folder / COURSE_FILE).is_file() and any(map(path.samefile, private_files(folder))):
            raise DraftError(f"{path} is your class's secret or roster, and a goal could reveal it; use another file")


def _faults(args: argparse.Namespace, out: TextIO) -> int:
    path = args.folder / FAULTS_FILE
    if path.exists():
        raise OutputConflictError(path, "already exists, and handouts may depend on it")
    exam = load_task(args.folder, strict=True)
    if not isinstance(exam, PrivateExam):
        print(f"{args.folder} is not an exam whose goals have a `manifest`; see docs/private-exams.md", file=sys.stderr)
        return 2
    if errors := list(application_errors(exam)) or list(stated_value_errors(exam)):
        print(*errors, "No faults were generated. Correct the manifests or the requirements.", sep="\n", file=out)
        return 1
    proposed = track(
        fault_search.candidates(exam),
        "Verifying faults",
        console=Console(stderr=True),
        transient=True,
        disable=not sys.stderr.isatty(),
    )
    kept, dropped = fault_search.verify(exam, proposed)
    with atomic_write(path) as file:
        file.write(fault_search.faults_text(kept))
    for name, goal in exam.settings["goals"].items():
        counts = Counter(fault["operator"] for owner, fault in kept if owner == name)
        counts.update(["your own"] * len(goal["faults"]))
        kinds = ", ".join(f"{count} {operator}" for operator, count in counts.items())
        print(f"{name}: {pluralize(counts.total(), 'fault')} ({kinds or 'write your own'})", file=out)
        if stated := ", ".join(f"$({variable})" for variable in goal["stated"]):
            print(f"  Only the requirement determines {stated}.", file=out)
    for reason, count in dropped.items():
        print(f"Dropped, because it {reason}: {pluralize(count, 'fault')}", file=out)
    print(f"Wrote {path}. Read it, and run `k8scourse task check {args.folder}`.", file=out)
    return 0


VERBS = {"draft": _draft, "faults": _faults}
"""The function of each command. It returns the exit code."""
