"""Create a course, and assign and grade exercises.

The settings are in course.yaml. For a workshop, the commands take them as options instead.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from rich.console import Console
from rich.progress import track

from k8scourse.cli import autograder, grade, review, task, workshop
from k8scourse.cli.subparsers import SubParsers
from k8scourse.cli.workshop import UsageError, load_workshop
from k8scourse.course.authoring.exam_validation import exam_errors
from k8scourse.course.authoring.validation import blocking_errors
from k8scourse.course.exam.generator import Exam
from k8scourse.course.loader import find_task, load_all, load_solution
from k8scourse.course.outline import course_outline
from k8scourse.grading.classroom.course import (
    COURSE_FILE,
    EXERCISES_FOLDER,
    NAME,
    NAME_RULE,
    Assignment,
    Course,
    check_worksheet,
    load_course,
)
from k8scourse.grading.classroom.handouts import (
    PRACTICE_NOTICE,
    HandoutResult,
    assignment_files,
    exercise_files,
    record_handouts,
    write_handouts,
)
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.classroom.scaffold import PLANS, copy_exercise, create_course
from k8scourse.grading.execution.grader import Grader
from k8scourse.grading.gradebook.book import Gradebook
from k8scourse.grading.gradebook.history import current_author
from k8scourse.grading.gradebook.overrides_file import overrides_path
from k8scourse.grading.lms.grade_sheet import GradeSheet
from k8scourse.grading.reports import course_total
from k8scourse.grading.reports.console import print_attention
from k8scourse.host.output import OutputFolder
from k8scourse.kube.machinery.text import pluralize
from k8scourse.scenario.diagnostics import suggest

_WORKSHOP_FOLDERS = {"assign": "handouts", "grade": "grades", "review": "grades", "autograder": "autograder"}
"""The default output folder of each command that works without course.yaml."""


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``course`` subcommand."""
    parser = subparsers.add_parser("course", help="create a course, assign and grade", description=__doc__)
    verbs = parser.add_subparsers(dest="verb", required=True, metavar="VERB")

    def add(name: str, action: object, text: str) -> argparse.ArgumentParser:
        verb = verbs.add_parser(name, help=text, description=f"{text[0].upper()}{text[1:]}.")
        verb.set_defaults(action=action)
        if name != "init":
            verb.add_argument("-C", "--course", type=Path, default=Path(), metavar="DIR", help="the course's folder")
        if name in _WORKSHOP_FOLDERS:
            verb.add_argument("name", nargs="?", metavar="ASSIGNMENT", help=f"an assignment in {COURSE_FILE}")
            workshop.add_options(verb, default_out=_WORKSHOP_FOLDERS[name], grading=name in ("grade", "review"))
        return verb

    init = add("init", _init, "create an example course")
    init.add_argument("folder", type=Path, metavar="DIR")
    init.add_argument("--plan", choices=PLANS, help="start with the assignments for a course of this length")
    copy = add("copy", _copy, "copy a built-in exercise into the course, to adapt it")
    copy.add_argument("source", metavar="EXERCISE", help="see `k8scourse task list`")
    copy.add_argument("target", metavar="FOLDER/SLUG", help="the name of the copy")
    task.add_variants_option(add("check", _check, "validate the configuration and your own exercises"))
    add("assign", _assign, "write a folder for each learner to handouts/ASSIGNMENT")
    grade.add_run_options(add("grade", _grade, "grade the submissions and write the results to grades/ASSIGNMENT"))
    review.add_options(add("review", _review, "open a page to review the class and grade pending answers"))
    add("autograder", _autograder, "build autograders/ASSIGNMENT.zip for Gradescope")
    add("total", _total, "combine the final grades of all assignments into grades/course-total.csv")
    add("slides", _slides, "write a presentation for each chapter to slides/")
    parser.set_defaults(run_command=main, exercise_root=None)
    return parser


def main(args: argparse.Namespace) -> int:
    """Run the command. Return 0 on success, 1 if a check fails or files were skipped, or 2 for invalid input."""
    try:
        return args.action(args)
    except grade.FATAL_ERRORS as error:
        print(error, file=sys.stderr)
        return 2


def _load(args: argparse.Namespace) -> Course:
    if not (args.course / COURSE_FILE).is_file():
        raise UsageError(
            f"{args.course / COURSE_FILE} does not exist; change to the course's folder, pass it with -C, or create "
            "a course with `k8scourse course init DIR`"
        )
    return load_course(args.course)


def _load_assignment(args: argparse.Namespace) -> tuple[Course, Assignment]:
    if not (args.course / COURSE_FILE).is_file():
        raise UsageError(
            f"{args.course / COURSE_FILE} does not exist; change to the course's folder or pass it with -C. For a "
            f'workshop, omit "{args.name}" and use --exercises; to create a course, run `k8scourse course init DIR`'
        )
    workshop.reject_options(args)
    course = load_course(args.course)
    if args.name not in course.assignments:
        raise UsageError(f'there is no assignment "{args.name}"; {suggest(args.name, course.assignments)}')
    return course, course.assignments[args.name]


def _init(args: argparse.Namespace) -> int:
    create_course(args.folder, args.plan)
    print(f"Created {args.folder}. Edit {COURSE_FILE} and roster.csv there, then run `k8scourse course check`.")
    print("Keep secret.txt private and back it up: grading needs it.")
    return 0


def _copy(args: argparse.Namespace) -> int:
    course, parts = _load(args), args.target.split("/")
    if len(parts) != 2 or not all(map(NAME.fullmatch, parts)):
        raise UsageError(f'"{args.target}" is not of the form FOLDER/SLUG; {NAME_RULE}')
    if args.target in course.exercise_ids:
        raise UsageError(f"the exercise {args.target} already exists; choose another name")
    source = find_task(args.source)
    if source.project:
        raise UsageError(f"{source.id} is a milestone, which needs its project; assign it under `tasks` instead")
    folder = course.folder / EXERCISES_FOLDER / args.target
    copy_exercise(source, folder)
    print(f"Created {folder}. The original's solution is public, so change the task before you use it for credit.")
    return 0


def _check(args: argparse.Namespace) -> int:
    course = _load(args)
    counts = pluralize(len(course.learners), "learner"), pluralize(len(course.assignments), "assignment")
    print(f"{COURSE_FILE} is valid: {', '.join(counts)}")
    exercises = load_all([one.folder for one in course.own_exercises.values()], with_solutions=True)
    return task.validate(exercises, args.variants, sys.stdout)


def _assign(args: argparse.Namespace) -> int:
    if args.name is None:
        return _assign_workshop(args)
    course, assignment = _load_assignment(args)
    _validate_own_exercises(course, assignment)
    if errors := _exam_errors(course, [one for one in assignment.exercises if isinstance(one, Exam)]):
        print(*errors, "No handouts were written. Run `k8scourse course check`.", sep="\n")
        return 1
    target = course.folder / "handouts" / assignment.name
    result = write_handouts(assignment_files(course, assignment), target)
    record_handouts(course, assignment, result)
    # An exam that is not private takes its faults, and so its fixes, from the package.
    if any(one.id not in course.own_exercises or type(one) is Exam for one in assignment.exercises):
        print(PRACTICE_NOTICE)
    return _report_handouts(result, len(course.learners), target)


def _assign_workshop(args: argparse.Namespace) -> int:
    settings = load_workshop(args)
    if settings.learners is None or settings.secret is None:
        raise UsageError("pass --roster and --secret-file, from which each learner's variants are derived")
    result = write_handouts(exercise_files(settings.exercises, settings.learners, settings.secret), settings.out)
    print(PRACTICE_NOTICE)
    return _report_handouts(result, len(settings.learners), settings.out)


def _report_handouts(result: HandoutResult, learners: int, target: Path) -> int:
    """Report what was written, and return 1 if files were skipped."""
    print(f"Wrote {pluralize(len(result.written), 'file')} for {pluralize(learners, 'learner')} to {target}")
    for name in result.kept:
        print(f"{target / name} has different content and was not overwritten; delete it to get a new one")
    return 1 if result.kept else 0


def _validate_own_exercises(course: Course, assignment: Assignment) -> None:
    """Refuse an exercise that fails validation, because its handouts would never be overwritten."""
    own = [one for one in assignment.exercises if one.id in course.own_exercises and not isinstance(one, Exam)]
    errors = [f"{one.id}: {error}" for one in own for error in blocking_errors(one, load_solution(one))]
    if errors:
        raise UsageError(
            "\n".join([*errors, "No handouts were written. Run `k8scourse course check` as you fix this."])
        )


def _exam_errors(course: Course, exams: Sequence[Exam]) -> list[str]:
    """Verify that each learner's exam is broken, diagnosable and solvable."""
    pairs = [(exam, learner.id) for exam in exams for learner in course.learners]
    shown = track(
        pairs, "Verifying exams", console=Console(stderr=True), transient=True, disable=not sys.stderr.isatty()
    )
    errors: dict[str, str] = {}
    for exam, learner in shown:
        for error in exam_errors(exam, variant_for(exam, learner, course.secret)):
            errors.setdefault(f"{exam.id} {error}", f"{exam.id}, learner {learner}: {error}")
    return list(errors.values())


def _grade(args: argparse.Namespace) -> int:
    if args.name is None:
        return grade.run(args, grade.GradingJob.for_workshop(args), sys.stdout)
    return grade.run(args, _grading_job(*_load_assignment(args)), sys.stdout)


def _review(args: argparse.Namespace) -> int:
    if args.name is None and not (args.course / COURSE_FILE).is_file():
        if not (args.out or args.course / args.default_out).is_dir():
            _load(args)
        job = grade.GradingJob.for_workshop(args)
        return review.run(args, "Workshop", {"workshop": job}, lambda *_: grade.GradingJob.for_workshop(args))
    workshop.reject_options(args)
    course = _load_assignment(args)[0] if args.name else _load(args)
    jobs = {name: _grading_job(course, one, with_worksheet=False) for name, one in course.assignments.items()}

    def load(name: str, with_worksheet: bool) -> grade.GradingJob:
        current, assignment = _load_assignment(argparse.Namespace(**{**vars(args), "name": name}))
        return _grading_job(current, assignment, with_worksheet=with_worksheet)

    return review.run(args, course.title, jobs, load)


def _grading_job(course: Course, assignment: Assignment, *, with_worksheet: bool = True) -> grade.GradingJob:
    policy, worksheet = assignment.policy, assignment.worksheet if with_worksheet else None
    if with_worksheet:
        check_worksheet(course, assignment)
    return grade.GradingJob(
        submissions=assignment.submissions,
        out=course.folder / "grades" / assignment.name,
        gradebook=course.gradebook,
        overrides=overrides_path(course.folder, course.gradebook),
        grader=Grader(
            assignment.exercises,
            course.exercise_ids,
            course.secret,
            regrade=assignment.regrade,
            questions=assignment.questions,
        ),
        roster=course.learners,
        rules=policy,
        sheet=GradeSheet(worksheet, assignment.canvas_assignment, policy.zone) if worksheet else None,
    )


def _total(args: argparse.Namespace) -> int:
    course = _load(args)
    path = course.folder / "grades" / course_total.FILE
    if not path.parent.is_dir():
        raise UsageError("nothing has been graded yet; run `k8scourse course grade ASSIGNMENT` first")
    with closing(Gradebook(course.gradebook, overrides_path(course.folder, course.gradebook))) as gradebook:
        gradebook.read_overrides_file(current_author(None, ""))
        attention = course_total.write_course_total(path, course, gradebook)
    print_attention(attention, sys.stdout, course_total.FILE)
    print(f"wrote {path}")
    return 0


def _slides(args: argparse.Namespace) -> int:
    from k8scourse.grading.classroom.slides import presentation  # Other commands need no syntax highlighting.

    folder = args.course / "slides"
    with OutputFolder(folder, "k8scourse course slides").rebuild() as staging:
        for chapter in course_outline().chapters:
            (staging / f"{chapter.file.partition('/')[0]}.html").write_text(presentation(chapter), "utf-8")
    print(f"Wrote one presentation for each chapter to {folder}. Open one in a browser; press S for the speaker notes.")
    return 0


def _autograder(args: argparse.Namespace) -> int:
    if args.name is None:
        settings = load_workshop(args)
        if args.roster and not args.secret_file:
            raise UsageError("--roster needs --secret-file, because variants depend on both")
        archive = autograder.write_autograder(settings.out, settings.exercises, args.roster, args.secret_file)
    else:
        course, assignment = _load_assignment(args)
        folder = course.folder / "autograders" / assignment.name
        folder.parent.mkdir(exist_ok=True)
        archive = autograder.write_autograder(
            folder,
            assignment.exercises,
            course.roster_file,
            course.secret_file,
            assignment.regrade,
            course.exercise_ids,
        )
    print(f"{archive} is ready: upload it as the assignment's autograder")
    return 0
