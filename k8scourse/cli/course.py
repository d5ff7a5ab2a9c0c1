"""Create a course, and assign and grade exercises. The settings are in course.yaml.

What needs the simulator is imported where it is used, because `grade` leaves the simulator to its workers.
"""

__lazy_modules__ = [
    "k8scourse.checking.starting_state",
    # Only the commands that grade need these, which import the workers and SQLAlchemy.
    "k8scourse.cli",
    "k8scourse.cli.grade",
    "k8scourse.grading.gradebook.book",
    "k8scourse.grading.gradebook.history",
    "k8scourse.grading.reports",
    "k8scourse.grading.reports.console",
]

import argparse
import io
import sys
from collections.abc import Mapping, Sequence
from contextlib import closing
from pathlib import Path

from k8scourse.checking.starting_state import BrokenTaskError
from k8scourse.cli import autograder, grade, review
from k8scourse.cli.grade import GradingJob, UsageError
from k8scourse.cli.grading_options import add_review_options, add_run_options
from k8scourse.cli.subparsers import SubParsers, add_verb, group_help
from k8scourse.content.folders import FILES_FOLDER, content_dir, using_course
from k8scourse.content.loader import (
    NAME,
    NAME_RULE,
    exercise_ids,
    find_task,
    is_built_in,
    load_all,
    task_ids,
)
from k8scourse.grading.classroom.assigned import asks_the_same, read_task_lists
from k8scourse.grading.classroom.config_file import read_config_file
from k8scourse.grading.classroom.course import (
    COURSE_FILE,
    EXERCISES_FOLDER,
    OVERRIDES_FILE,
    Assignment,
    Course,
    course_schema,
    load_course,
)
from k8scourse.grading.classroom.csv_tables import read_table
from k8scourse.grading.classroom.scaffold import PLANS, add_chapter, copy_exercise, create_course
from k8scourse.grading.gradebook.book import Gradebook
from k8scourse.grading.gradebook.history import current_author
from k8scourse.grading.reports import course_total
from k8scourse.grading.reports.console import print_attention
from k8scourse.host.characters import is_safe_line
from k8scourse.kube.machinery.text import pluralize
from k8scourse.scenario.diagnostics import suggest
from k8scourse.tasks.earlier_versions import earlier_versions
from k8scourse.upgrades.course_folder import check_course_format, upgrade_course_folder

PRACTICE_NOTICE = (
    "The solutions of built-in tasks and incidents are part of every k8scourse installation. For grades that "
    "matter, use your own exercises, or an exam on your own application; see docs/private-exams.md."
)


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``course`` subcommand."""
    parser = subparsers.add_parser(
        "course",
        help="create a course, assign and grade",
        description="Create a course, and assign and grade exercises. The settings are in course.yaml.",
    )
    verbs = parser.add_subparsers(dest="verb", required=True, metavar="VERB")

    def add(name: str, action: object, text: str) -> argparse.ArgumentParser:
        verb = add_verb(verbs, name, text)
        verb.set_defaults(action=action)
        if name != "init":
            verb.add_argument("-C", "--course", type=Path, default=Path(), metavar="DIR", help="the course's folder")
        if name in ("assign", "grade", "review", "autograder"):
            count = "?" if name == "review" else None
            verb.add_argument("name", nargs=count, metavar="ASSIGNMENT", help=f"an assignment in {COURSE_FILE}")
        return verb

    init = add("init", _init, "create an example course")
    init.add_argument("folder", type=Path, metavar="DIR", help="the folder to create")
    start = init.add_mutually_exclusive_group()
    start.add_argument("--plan", choices=PLANS, help="start with the assignments for a course of this length")
    start.add_argument(
        "--demo", action="store_true", help="add a small class with graded submissions, to try the review"
    )
    copy = add("copy", _copy, "copy a built-in exercise into the course, to adapt it")
    copy.add_argument("source", metavar="EXERCISE", help="an ID that `k8scourse task list` prints")
    copy.add_argument("target", metavar="FOLDER/SLUG", help="the name of the new exercise")
    chapter = add("add", _add, "add a chapter of your own, with an example of a lesson, a task and an experiment")
    chapter.add_argument("chapter", metavar="NAME", help="the chapter's folder, such as labs")
    preview = add("preview", _preview, "open the course as a learner gets it; a reload shows your edits")
    preview.epilog = "Any further options, such as --no-browser or --port=9000, are passed to Jupyter. Put them last."
    preview.set_defaults(passed_on=())
    build = add("build", _build, "write the folder that learners get to public/")
    build.add_argument("--out", type=Path, metavar="DIR", help="another folder to write")
    build.add_argument("--site", action="store_true", help="also write a static site to site/")
    check = add("check", _check, "validate the configuration and your own lessons, tasks and experiments")
    check.add_argument("--variants", type=int, metavar="N", help="number of variants to validate")
    add("assign", _assign, "write the file for your learners to handouts/ASSIGNMENT")
    add_run_options(add("grade", _grade, "grade the submissions and write the results to grades/ASSIGNMENT"))
    add_review_options(add("review", _review, "open a page to review the class and grade pending answers"))
    add("autograder", _autograder, "build autograders/ASSIGNMENT.zip for Gradescope")
    add("total", _total, "combine the final grades of all assignments into grades/course-total.csv")
    add("slides", _slides, "write a presentation for each chapter to slides/")
    experiments = add("experiments", _experiments, "write experiments as one HTML file that needs no installation")
    experiments.add_argument("names", nargs="*", metavar="NAME", help="a chapter, or CHAPTER/SLUG; default: all")
    experiments.add_argument("--out", type=Path, metavar="FILE", help="the file to write (default: experiments.html)")
    notebooks = experiments.add_mutually_exclusive_group()
    notebooks.add_argument("--site-url", default="", metavar="URL", help="link to the notebooks on this static site")
    notebooks.add_argument("--lab-url", default="", metavar="URL", help="link to the notebooks in this JupyterLab")
    groups = {
        "To teach a class": "init assign grade review total",
        "To adapt the course": "copy add preview check build",
    }
    group_help(parser, verbs, {**groups, "For other uses": ""})
    parser.set_defaults(run_command=main)
    return parser


def main(args: argparse.Namespace) -> int:
    """Run the command. Return 0 on success, 1 if a check fails, or 2 for invalid input."""
    try:
        has_course = "course" in args and (args.course / COURSE_FILE).is_file()
        if has_course:
            check_course_format(args.course)
        with using_course(args.course if has_course else None):
            exit_code = args.action(args)
        if has_course and exit_code == 0:  # A command that is refused changes nothing.
            upgrade_course_folder(args.course)
        return exit_code
    except (*grade.FATAL_ERRORS, BrokenTaskError, autograder.BrokenAutograderError) as error:
        print(error, file=sys.stderr)
        return 2


def _require_course(args: argparse.Namespace) -> None:
    if not (args.course / COURSE_FILE).is_file():
        raise UsageError(
            f"{args.course / COURSE_FILE} does not exist; change to the course's folder, pass it with -C, or create "
            "a course with `k8scourse course init DIR`"
        )


def _load(args: argparse.Namespace) -> Course:
    _require_course(args)
    return load_course(args.course, args.name if args.verb == "assign" else "")


def _load_assignment(args: argparse.Namespace) -> tuple[Course, Assignment]:
    course = _load(args)
    if args.name not in course.assignments:
        raise UsageError(f'there is no assignment "{args.name}"; {suggest(args.name, course.assignments)}')
    return course, course.assignments[args.name]


def _init(args: argparse.Namespace) -> int:
    create_course(args.folder, args.plan)
    if args.demo:
        return _add_demo(args.folder)
    files = COURSE_FILE if args.plan == "day" else f"{COURSE_FILE} and roster.csv"
    print(f"Created {args.folder}. Edit {files} there, then run `k8scourse course check`.")
    print("Keep secret.txt private and back it up: grading needs it.")
    return 0


def _add_demo(folder: Path) -> int:
    from k8scourse.cli import demo  # Other commands do not act as a learner.

    demo.add_class(folder)
    course = load_course(folder)
    options = argparse.ArgumentParser()
    add_run_options(options)
    job = GradingJob.of(course, course.assignments[demo.ASSIGNMENT])
    args = options.parse_args(["--jobs", "1", "--give-out-answers"])
    grade.run(args, job, io.StringIO())
    demo.grade_essays(folder)
    grade.run(args, job, io.StringIO())
    print(f"Created {folder} with a graded class. To see it, run `k8scourse course review -C {folder}`.")
    return 0


def _copy(args: argparse.Namespace) -> int:
    _require_course(args)  # It is not loaded, because it may already name the new exercise.
    parts = args.target.split("/")
    if len(parts) != 2 or not all(map(NAME.fullmatch, parts)):
        raise UsageError(f'"{args.target}" is not of the form FOLDER/SLUG; {NAME_RULE}')
    if args.target in (*exercise_ids(), *task_ids(), *exercise_ids(args.course / EXERCISES_FOLDER)):
        raise UsageError(f"the exercise {args.target} already exists; choose another name")
    source = find_task(args.source)
    if source.policy.continues_project:
        raise UsageError(f"{source.id} is a milestone, which needs its project; assign it under `tasks` instead")
    folder = args.course / EXERCISES_FOLDER / args.target
    copy_exercise(source, folder)
    print(f"Created {folder}. The original's solution is public, so change the task before you use it for credit.")
    return 0


def _add(args: argparse.Namespace) -> int:
    _require_course(args)  # It is not loaded, because it may already list the chapter.
    if not NAME.fullmatch(args.chapter) or not args.chapter[0].isalpha():
        raise UsageError(f'"{args.chapter}" is not a valid name; {NAME_RULE}, and begin with a letter')
    if args.chapter in (FILES_FOLDER, "figures") or (content_dir("exercises") / args.chapter).exists():
        raise UsageError(f'the built-in course uses the name "{args.chapter}"; choose another')
    print("Created these examples, for you to edit:", *add_chapter(args.course, args.chapter), sep="\n  ")
    print(f"List the chapter in {COURSE_FILE}, as in `chapters: [concepts, {args.chapter}]`.")
    print("Then run `k8scourse course preview`.")
    return 0


def _preview(args: argparse.Namespace) -> int:
    from k8scourse.cli import publishing

    _require_course(args)
    return publishing.preview(args.course, list(args.passed_on))


def _build(args: argparse.Namespace) -> int:
    from k8scourse.cli import publishing

    return publishing.build(_load(args), args)


def _check(args: argparse.Namespace) -> int:
    from k8scourse.cli import publishing, task

    course = _load(args)
    material = publishing.material_of(course)
    counts = pluralize(len(course.learners or ()), "learner"), pluralize(len(course.assignments), "assignment")
    print(f"{COURSE_FILE} is valid: {', '.join(counts)}")
    paths = [Path(one.file.name) for one in (*material.experiments.values(), *material.tasks.values())]
    tasks = load_all([*paths, *(one.folder for one in course.own_exercises.values())], with_solutions=True)
    lessons_run = publishing.check_lessons(course, material)
    status = task.validate(tasks, args.variants or task.VARIANTS, sys.stdout) if tasks else 0
    if not lessons_run:
        print("A lesson failed; see FAIL above.")
    return status if lessons_run else 1


def _assign(args: argparse.Namespace) -> int:
    from k8scourse.grading.handouts import hand_out
    from k8scourse.grading.verification import Verifier

    course, assignment = _load_assignment(args)
    earlier = read_task_lists(course.folder).get(assignment.name, {})
    with closing(Verifier(course, assignment)) as verifier:
        _refuse_invalid_exercises(assignment, verifier.exercise_errors())
        if errors := verifier.fault_errors():
            print(*errors, "No handouts were written. Run `k8scourse course check`.", sep="\n")
            return 1
        verifier.run_solutions()
        files = hand_out(course, assignment, verifier.tolerated)
        verifier.save()
    _describe_tasks(course, assignment, earlier)
    _warn_of_missing_lessons(course, assignment)
    _describe_files(course, assignment, files)
    return 0


def _describe_tasks(course: Course, assignment: Assignment, earlier: Mapping[str, str]) -> None:
    """Say how the tasks differ from the *earlier* ones, and which of them can be looked up."""
    for name in sorted(earlier.keys() - {*assignment.graded_ids, *assignment.dropped}):
        print(f"{name} is no longer part of the assignment. Whoever has worked on it is pending until you `drop` it.")
    if earlier and (added := [name for name in assignment.graded_ids if name not in earlier]):
        print(f"New in this assignment: {', '.join(added)}. Tell your class, or list these under `drop`.")
    assigned = {task.source_id for one in course.assignments.values() for task in one.exercises}
    if assignment.selections and (newer := sorted(assignment.selections.newer - assigned)):
        print(f"Not added, because the assignment is running: {', '.join(newer)}. To add one, list its ID.")
    if any(map(is_built_in, assignment.exercises)):
        print(PRACTICE_NOTICE)
    for one in assignment.exercises:
        if not is_built_in(one) and not one.policy.has_notebook:
            print(f"{one.id} is a practice task. Learners get it with its solution from `k8scourse course build`.")
        if one.id != one.source_id:
            print(f"{one.source_id} is in two assignments. Here it is {one.id}, with its own values, log and grade.")
        records = {seed: entry for seed, entry in one.assigned.items() if entry.version not in earlier_versions(one)}
        if any(not asks_the_same(one, one.variant(seed), entry.version) for seed, entry in records.items()):
            print(f"{one.id} has changed. An answer to its earlier version is pending if it now loses points.")


def _describe_files(course: Course, assignment: Assignment, files: Sequence[Path]) -> None:
    from k8scourse.grading.handouts import MOODLE_UPLOAD, PREVIEW_FOLDER, RECIPIENTS, moodle_refusal

    folder = files[0].parent
    if not (assignment.has_separate_files and course.learners):
        print(f"Wrote {files[0]}. Post this file for the class.")
        for path in files[1:]:
            print(f"Wrote {path}. It has a personal deadline, so send it only to that learner.")
    else:
        print(f"Wrote {pluralize(len(files), 'file')} to {folder}. Send each learner their own; see {RECIPIENTS}.")
    if (folder / MOODLE_UPLOAD).is_file():
        _describe_moodle_upload(folder / MOODLE_UPLOAD, folder / RECIPIENTS)
    elif (folder / RECIPIENTS).is_file() and (refusal := moodle_refusal(assignment)):
        print(refusal)
    identity = "their name, and their ID from the roster's `learner` column" if course.learners else "their name"
    print(f"Learners choose Open assignment in the Course menu, and enter {identity}.")
    if not all(learner.name for learner in course.learners or ()):
        print("Complete the roster's column `name`. Without an LMS, the grader needs it to notice a mistyped ID.")
    if (folder / PREVIEW_FOLDER).is_dir():
        print(f"To see what the first learner gets, open the notebooks in {folder / PREVIEW_FOLDER}.")


def _warn_of_missing_lessons(course: Course, assignment: Assignment) -> None:
    for name, lesson in course.missing_lessons(assignment).items():
        remedy = (
            f"{lesson.chapter} to `chapters`" if lesson.core or not lesson.tasks else f"{lesson.tasks[0]} to `tasks`"
        )
        print(
            f'Warning: {name} needs the {"" if lesson.core else "optional "}lesson "{lesson.title}", which is not in '
            f"the reading so far. Add {remedy}, or tell your class to read it."
        )


def _describe_moodle_upload(upload: Path, recipients: Path) -> None:
    print(f'To send them through Moodle, choose "Upload feedback files in a zip" with {upload.name}.')
    absent = [row.cell(0) for row in read_table(recipients).rows if row.cells[-1] == "no"]
    print_attention({"not in the worksheet, so send the file yourself": absent}, sys.stdout, recipients.name)


def _refuse_invalid_exercises(assignment: Assignment, validation_errors: Sequence[str]) -> None:
    errors = list(validation_errors)
    for one in assignment.exercises:
        if not is_safe_line(one.title.strip()):
            errors.append(f"{one.id}: the title must be one line without tabs or control characters, got {one.title!r}")
    if errors:
        raise UsageError(
            "\n".join([*errors, "No handouts were written. Run `k8scourse course check` as you fix this."])
        )


def _grade(args: argparse.Namespace) -> int:
    return grade.run(args, GradingJob.of(*_load_assignment(args)), sys.stdout)


def _review(args: argparse.Namespace) -> int:
    course = _load_assignment(args)[0] if args.name else _load(args)
    jobs = {name: GradingJob.of(course, one, with_worksheet=False) for name, one in course.assignments.items()}

    def load(name: str, with_worksheet: bool) -> GradingJob:
        current, assignment = _load_assignment(argparse.Namespace(**{**vars(args), "name": name}))
        return GradingJob.of(current, assignment, with_worksheet=with_worksheet)

    return review.run(args, course.title, jobs, load)


def _total(args: argparse.Namespace) -> int:
    course = _load(args)
    path = course.folder / "grades" / course_total.FILE
    if not path.parent.is_dir():
        raise UsageError("nothing has been graded yet; run `k8scourse course grade ASSIGNMENT` first")
    with closing(Gradebook(course.gradebook, course.folder / OVERRIDES_FILE)) as gradebook:
        gradebook.read_overrides_file(current_author(None, ""))
        attention = course_total.write_course_total(path, course, gradebook)
    print_attention(attention, sys.stdout, course_total.FILE)
    print(f"wrote {path}")
    return 0


def _slides(args: argparse.Namespace) -> int:
    from k8scourse.cli.presenting import write_slides  # Other commands need no widgets and no syntax highlighting.

    _validate_any_course_file(args)
    return write_slides(args.course / "slides")


def _experiments(args: argparse.Namespace) -> int:
    from k8scourse.cli.presenting import write_experiments

    _validate_any_course_file(args)
    file = args.out or args.course / "experiments.html"
    return write_experiments(args.names, args.course, file, args.site_url, args.lab_url)


def _validate_any_course_file(args: argparse.Namespace) -> None:
    if (args.course / COURSE_FILE).is_file():
        read_config_file(args.course / COURSE_FILE, course_schema())


def _autograder(args: argparse.Namespace) -> int:
    course, assignment = _load_assignment(args)
    folder = course.folder / "autograders" / assignment.name
    folder.parent.mkdir(exist_ok=True)
    print("Building the autograder, and testing it with each task's solution...", flush=True)
    archive = autograder.write_autograder(folder, course, assignment)
    print(f"{archive} is ready: upload it as the assignment's autograder")
    return 0
