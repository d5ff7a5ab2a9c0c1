"""Draft, check, try, build and list tasks."""

# Repeating a saved report needs no simulator.
__lazy_modules__ = [
    "k8scourse.authoring.exam_validation",
    "k8scourse.authoring.experiment_validation",
    "k8scourse.authoring.help_validation",
    "k8scourse.authoring.validation",
    "k8scourse.checking.fault_verifier",
    "k8scourse.course.assignments.exercise_notebook",
    "k8scourse.pytest_plugin",
    "k8scourse.tasks.exams.model",
    "k8scourse.tasks.exams.private",
    "k8scourse.tasks.model",
]

import argparse
import os
import subprocess
import sys
from collections.abc import Iterable, Iterator, Sequence
from contextlib import nullcontext
from pathlib import Path
from typing import TextIO

from k8scourse.authoring.exam_validation import private_exam_errors
from k8scourse.authoring.experiment_validation import validate_experiment
from k8scourse.authoring.help_validation import fault_variants
from k8scourse.authoring.validation import VARIANTS, ValidationReport, validate_task, variants_of
from k8scourse.checking.fault_verifier import fault_errors
from k8scourse.cli import drafting
from k8scourse.cli.saved_reports import SavedReport
from k8scourse.cli.subparsers import SubParsers, add_verb, group_help
from k8scourse.content.folders import PUBLISHED_FOLDER, content_dir, nearest_course, own_dir, using_course
from k8scourse.content.loader import (
    EXERCISE_FILE,
    EXPERIMENTS_FOLDER,
    LESSON_FOLDER,
    TaskNotFoundError,
    exercise_ids,
    is_built_in,
    load_all,
    load_solution,
    task_ids,
)
from k8scourse.course.assignments.exercise_notebook import is_exercise_notebook, notebook_name, notebook_text
from k8scourse.errors import K8sCourseError
from k8scourse.host.edits import keeping_edits
from k8scourse.host.encoding import read_text
from k8scourse.host.output import check_replaceable
from k8scourse.kube.machinery.text import pluralize
from k8scourse.pytest_plugin import NBVAL_PLUGIN
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.exams.private import PrivateExam
from k8scourse.tasks.model import Task
from k8scourse.upgrades.course_folder import check_course_format

_WIDTH = 24
_PASSED = "ok  "


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``task`` subcommand."""
    parser = subparsers.add_parser(
        "task", help="draft, validate, try and list tasks", description="Draft, validate, try and list tasks."
    )
    _add_subcommands(parser)
    parser.set_defaults(run_command=main)
    return parser


def _add_subcommands(parser: argparse.ArgumentParser) -> None:
    verbs = parser.add_subparsers(dest="verb", required=True, metavar="VERB")
    drafting.add_parsers(verbs)
    check = verbs.add_parser(
        "check",
        help="score a notebook, or validate tasks",
        description=(
            "For a notebook (.ipynb), score its answers without running any cell; exit code 0 means full points. "
            "For a folder or a task's file, validate that correct answers are accepted and incorrect ones rejected."
        ),
    )
    text = "validate this many variants, each with mutants (default: five, with mutants of the first)"
    check.add_argument("--variants", type=int, metavar="N", help=text)
    check.add_argument("--quick", action="store_true", help="validate one variant, without mutants")
    trial = add_verb(verbs, "try", "show what a learner is told about an answer: the score, Check and the report")
    trial.add_argument("task", type=Path, metavar="TASK", help="an ID that `k8scourse task list` prints, or a path")
    text = "a file with the answer, or one for each of its parts (default: each of the task's wrong answers)"
    trial.add_argument("answers", nargs="*", type=Path, metavar="ANSWER", help=text)
    build = add_verb(verbs, "build", "write the learner's notebook of each exercise")
    build.add_argument("--check", action="store_true", help="only report outdated notebooks")
    listing = add_verb(verbs, "list", "list the tasks with their points and versions")
    test = add_verb(verbs, "test", "let nbval check that each solution earns full points, and an empty answer does not")
    for verb in (check, test, build, listing):
        notebooks = ", or notebooks with answers" if verb in (check, test) else ""
        default = "all" if verb is listing else "your course's, or else all built-in ones"
        text = f"task files or folders (default: {default}){notebooks}"
        verb.add_argument("paths", nargs="*", type=Path, metavar="PATH", help=text)
    group_help(parser, verbs, {"To write an exercise or an exam": "draft check try faults list", "For maintainers": ""})


def main(args: argparse.Namespace, *, out: TextIO | None = None) -> int:
    """Run the command. Return 0 on success, 1 if a check fails, or 2 if a file is invalid."""
    try:
        with using_course(_open_course(args)):
            return _run(args, out or sys.stdout)
    except K8sCourseError as error:
        print(error, file=sys.stderr)
        return 2


def _open_course(args: argparse.Namespace) -> Path | None:
    """Return the course that has the named files, or else the current directory. Raises NewerDataError."""
    named = [*getattr(args, "paths", ()), *(getattr(args, name) for name in ("folder", "task") if name in args)]
    courses = [course for path in named if (course := nearest_course(path))]
    if not courses and (current := nearest_course(Path())):
        courses = [current]
    for course in courses:
        if course.name != PUBLISHED_FOLDER:
            check_course_format(course)
    return courses[0] if courses else None


def _run(args: argparse.Namespace, out: TextIO) -> int:
    if args.verb in drafting.VERBS:
        return drafting.VERBS[args.verb](args, out)
    if args.verb == "try":
        from k8scourse.cli import task_try  # Other verbs need nothing of the grader.

        return task_try.run(args, out)
    if args.verb == "check" and any(path.suffix == ".ipynb" for path in args.paths):
        return _check_notebooks(args.paths, out)
    if args.verb == "list":
        return _list(load_all(task_files(args.paths or [content_dir("exercises"), *_own_tasks()])), out)
    paths = args.paths or _own_tasks()
    if args.verb == "test":
        return _test(paths)
    files = task_files(paths, with_experiments=args.verb == "check")
    if args.verb == "build":
        return _build(load_all([file for file in files if file.name == EXERCISE_FILE]), args.check, out)
    return _check_tasks(files, args.variants, out, is_quick=args.quick)


def _own_tasks() -> list[Path]:
    """Return the folder with the tasks of the teacher's course, if it has any."""
    folder = own_dir("exercises")
    return [folder] if folder and (exercise_ids(folder) or task_ids(folder)) else []


def task_files(paths: Sequence[Path], *, with_experiments: bool = False) -> list[Path]:
    """Return the files of the tasks at or below *paths*, by default the built-in ones. Raises TaskNotFoundError."""
    files: list[Path] = []
    folders = (LESSON_FOLDER, EXPERIMENTS_FOLDER) if with_experiments else (LESSON_FOLDER,)
    for path in paths or [content_dir("exercises")]:
        candidates = [path] if path.is_file() else sorted(path.rglob("*.yaml"))
        inside = [one for one in candidates if one.name == EXERCISE_FILE or one.absolute().parent.name in folders]
        if not inside:
            raise TaskNotFoundError(
                f"{path} does not contain {EXERCISE_FILE} or {LESSON_FOLDER}/SLUG.yaml; "
                "pass the path of a folder, such as exercises/CHAPTER/SLUG"
            )
        files += inside
    return list(dict.fromkeys(files))


def _test(paths: Sequence[Path]) -> int:
    """Let nbval test the answers in notebooks, and the solutions of tasks with their notebooks."""
    answered = [path for path in paths if path.suffix == ".ipynb"]
    for path in answered:
        if not is_exercise_notebook(path.read_bytes()):
            raise TaskNotFoundError(f"{path} is not an exercise's notebook; `k8scourse course check` runs lessons")
    others = [path for path in paths if path not in answered]
    files = task_files(others) if others or not paths else []
    tasks = load_all(files, with_solutions=True)  # This reports all invalid files, before pytest starts.
    notebooks = [task.folder / notebook_name(task) for task in tasks if task.policy.has_notebook]
    return 1 if _run_nbval([file.resolve() for file in (*answered, *files, *filter(Path.is_file, notebooks))]) else 0


def _run_nbval(files: Sequence[Path]) -> int:
    """Return the exit code of pytest, on which the settings of a project around the files have no effect."""
    root = os.path.commonpath([file.parent for file in files])
    isolation = ["-c", os.devnull, "--rootdir=.", "--confcutdir=.", "--noconftest", "-p", "no:cacheprovider"]
    options = ["-p", NBVAL_PLUGIN, "--nbval", "--k8scourse-task-test", "--no-header"]
    names = [str(file.relative_to(root)) for file in files]
    return subprocess.call([sys.executable, "-P", "-m", "pytest", *isolation, *options, "--", *names], cwd=root)


def _check_notebooks(paths: Sequence[Path], out: TextIO) -> int:
    """Print the scores of the answers in notebooks."""
    from k8scourse.grading.notebook_check import check_notebook
    from k8scourse.grading.sanitize import printable
    from k8scourse.grading.submissions.notebooks import UnreadableNotebookError

    bad = 0
    for path in paths:
        try:
            results = check_notebook(path)
        except UnreadableNotebookError as error:
            print(printable(f"{path} {error}"), file=sys.stderr)
            return 2
        has_failed = any(result.first_failure or result.penalty or result.problem for result in results)
        feedback = "\n\n".join(map(str, results)).replace("\n", "\n    ")
        print(printable(f"{'FAIL' if has_failed else 'ok  '} {path}\n    {feedback}"), file=out)
        bad += has_failed
    return 1 if bad else 0


def _check_tasks(files: Sequence[Path], variants: int | None, out: TextIO, *, is_quick: bool) -> int:
    """Validate the tasks that have changed since they last passed, and repeat the reports of the others."""
    saved = {file: SavedReport(file, [variants, is_quick]) for file in files}
    changed = [file for file in files if not saved[file].text]
    tasks = dict(zip(changed, load_all(changed, with_solutions=True), strict=True)) if changed else {}

    def reports() -> Iterator[str]:
        for file in files:
            text = saved[file].text or _report(tasks[file], variants, is_quick)
            if file in tasks and text.startswith(_PASSED) and not isinstance(tasks[file], Exam):
                saved[file].save(text)
            yield text

    return _print_reports(reports(), len(files), out)


def validate(tasks: Sequence[Task], variants: int, out: TextIO) -> int:
    """Validate tasks with the mutants of every variant, print the results, and return 1 if one fails."""
    return _print_reports((_report(task, variants, is_quick=False) for task in tasks), len(tasks), out)


def _print_reports(reports: Iterable[str], total: int, out: TextIO) -> int:
    bad = 0
    for report in _with_progress(reports, total, out):
        print(report, file=out)
        bad += not report.startswith(_PASSED)
    print(f"\n{pluralize(total, 'task')}: {total - bad} passed, {bad} failed", file=out)
    return 1 if bad else 0


def _report(task: Task, variants: int | None, is_quick: bool) -> str:
    report = _validate(task, 1 if is_quick else variants, is_quick)
    details = "".join(f"\n{text}" for text in (*report.errors, *report.notes)).replace("\n", "\n    ")
    return f"{_PASSED if report.passed else 'FAIL'} {report}{details}"


def _validate(task: Task, variants: int | None, is_quick: bool) -> ValidationReport:
    if task.policy.has_controls:
        return validate_experiment(task, is_quick=is_quick)
    count = variants or VARIANTS
    if isinstance(task, Exam):
        errors = list(private_exam_errors(task)) if isinstance(task, PrivateExam) and not is_quick else []
        chosen = [] if errors else variants_of(task, count)
        errors += dict.fromkeys(error for variant in chosen for error in fault_errors(task, variant))
        return ValidationReport(task.id, count, errors=errors)
    is_own = not is_built_in(task)
    # Variants with the same fault differ only in their values, so they have the same mutants.
    mutated = 0 if is_quick else max(len(fault_variants(task)), 1) if is_own and not variants else None
    return validate_task(task, load_solution(task), variants=count, mutated=mutated, is_own=is_own)


def _with_progress(reports: Iterable[str], total: int, out: TextIO) -> Iterator[str]:
    """Yield validation results, showing a progress bar if standard error is a terminal."""
    if not sys.stderr.isatty():
        yield from reports
        return
    _draw_progress(0, total)
    for done, report in enumerate(reports, start=1):
        print("\r\033[K", end="", file=sys.stderr, flush=True)
        yield report
        out.flush()
        if done < total:
            _draw_progress(done, total)


def _draw_progress(done: int, total: int) -> None:
    full = _WIDTH * done // total
    print(f"\r[{'#' * full}{'.' * (_WIDTH - full)}] {done}/{total}", end="", file=sys.stderr, flush=True)


def _build(exercises: Sequence[Task], only_check: bool, out: TextIO) -> int:
    if not only_check:
        for task in exercises:
            check_replaceable(task.folder / notebook_name(task), is_exercise_notebook)
    stale = 0
    for task in exercises:
        path, text = task.folder / notebook_name(task), notebook_text(task)
        if path.is_file() and read_text(path) == text:
            continue
        stale += 1
        if only_check:
            print(f"{path} is not up to date; run: k8scourse task build", file=out)
        else:
            # Git has the built-in notebooks. A teacher may have tried an answer in their own.
            with nullcontext() if is_built_in(task) else keeping_edits(path, nearest_course(path) or task.folder):
                path.write_text(text, "utf-8")
            print(f"wrote {path}", file=out)
    return 1 if stale and only_check else 0


def _list(tasks: Sequence[Task], out: TextIO) -> int:
    width = max((len(task.id) for task in tasks), default=0)
    for task in tasks:
        facts = f"{task.type:<9} {task.points:>3} points  {task.version}"
        print(f"{task.id:<{width}}  {facts}  {task.title}", file=out)
    return 0
