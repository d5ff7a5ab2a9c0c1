"""`k8scourse gradebook points | settle | deduction | withdraw | release | history`: change and audit grades."""

import argparse
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import TextIO

from rich.console import Console
from rich.table import Table
from rich.text import Text

from k8scourse.cli.subparsers import SubParsers, add_verb
from k8scourse.errors import K8sCourseError
from k8scourse.grading.classroom.assigned import read_task_lists
from k8scourse.grading.classroom.course import COURSE_FILE, OVERRIDES_FILE, gradebook_url, load_course
from k8scourse.grading.classroom.written import InvalidRubricScoreError
from k8scourse.grading.gradebook.book import Gradebook
from k8scourse.grading.gradebook.database import GradebookError
from k8scourse.grading.gradebook.history import GradebookChange, HistoryEntry, current_author
from k8scourse.grading.numbers import parse_number
from k8scourse.grading.reports.run_inputs import forget_inputs
from k8scourse.grading.sanitize import printable
from k8scourse.scenario.diagnostics import suggest

_RERUN_HINT = "to update the output files, rerun your grading command"


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``gradebook`` subcommand."""
    parser = subparsers.add_parser(
        "gradebook", help="override, release and audit grades", description="Override, release and audit grades."
    )
    verbs = parser.add_subparsers(dest="verb", required=True, metavar="VERB")
    points = add_verb(verbs, "points", "set the points or a comment for a learner's current answer")
    withdraw = add_verb(verbs, "withdraw", "stop counting an attempt, such as work that was misfiled")
    for verb in (points, withdraw):
        verb.add_argument("learner", metavar="LEARNER", help="an ID in the roster")
        verb.add_argument("exercise", metavar="EXERCISE", help="the ID of the exercise, as in CHAPTER/SLUG")
    points.add_argument("points", metavar="POINTS", type=float, nargs="?", help="omit to set only the comment")
    points.add_argument("--comment", metavar="TEXT", help="comment shown to the learner")
    points.add_argument(
        "--rubric", nargs="+", metavar="NAME=POINTS", help="points for each criterion of a written answer"
    )
    points.add_argument(
        "--deduct", nargs=2, action="append", metavar=("POINTS", "TEXT"), help="with --rubric: a reusable comment"
    )
    deduction = add_verb(verbs, "deduction", "change a reusable comment on all written answers that have it")
    deduction.add_argument("exercise", metavar="QUESTION", help="the ID of the question, as in ASSIGNMENT/SLUG")
    deduction.add_argument("text", metavar="TEXT", help="the present comment")
    deduction.add_argument("points", metavar="POINTS", type=float, help="the points that it deducts from now on")
    deduction.add_argument("--text", dest="new_text", metavar="TEXT", help='the new wording, or "" to remove it')
    points.add_argument("--extra-credit", action="store_true", help="allow more points than the exercise has")
    points.add_argument("--clear", action="store_true", help="remove the points and the comment")
    settle = add_verb(verbs, "settle", "decide all of a learner's pending grades, as after a wrong upload")
    settle.add_argument("learner", metavar="LEARNER", help="an ID in the roster")
    settle.add_argument("assignment", metavar="ASSIGNMENT", help="an assignment in course.yaml")
    settle.add_argument("percent", metavar="PERCENT", type=float, help="the share of the points, from 0 to 100")
    settle.add_argument("--comment", metavar="TEXT", help="comment shown to the learner")
    selection = withdraw.add_mutually_exclusive_group()
    selection.add_argument("--attempt", type=int, metavar="N", help="which attempt, if there are several")
    selection.add_argument("--clear", action="store_true", help="count the withdrawn attempts again")
    release = add_verb(verbs, "release", "release grades and feedback when the release rule is `manual`")
    release.add_argument("exercises", nargs="+", metavar="EXERCISE", help="a chapter, or CHAPTER/SLUG")
    history = add_verb(verbs, "history", "list changes with their author, time and reason")
    history.add_argument("learner", nargs="?", default="", metavar="LEARNER", help="list only this learner's changes")
    history.add_argument("--exercise", default="", metavar="EXERCISE", help="list only the changes to this exercise")
    for verb in (points, settle, deduction, withdraw, release, history):
        verb.add_argument("-C", "--course", type=Path, default=Path(), metavar="DIR", help="the course's folder")
    for verb in (points, settle, deduction, withdraw, release):
        verb.add_argument("--reason", required=True, metavar="TEXT", help="reason to record in the history")
        verb.add_argument("--author", metavar="NAME", help="author of the change (default: current user)")
    parser.set_defaults(run_command=main)
    return parser


def main(args: argparse.Namespace, *, out: TextIO | None = None) -> int:
    """Run the subcommand. Return 0 on success, or 2 on a gradebook error."""
    stream = out or sys.stdout
    try:
        gradebook = Gradebook(gradebook_url(args.course), args.course / OVERRIDES_FILE)
        try:
            _run_subcommand(args, gradebook, stream)
        finally:
            gradebook.close()
    except K8sCourseError as error:
        print(error, file=sys.stderr)
        return 2
    return 0


def _run_subcommand(args: argparse.Namespace, gradebook: Gradebook, out: TextIO) -> None:
    if args.verb == "history":
        _print_history(gradebook.history(args.learner, args.exercise), out)
        return
    author = current_author(args.author, args.reason)
    if args.verb == "release":
        changes = gradebook.release(args.exercises, author)
        for name, tasks in read_task_lists(args.course).items():
            if any(change.exercise in tasks for change in changes):
                forget_inputs(args.course / "grades" / name)
    elif args.verb == "deduction":
        new_text = args.text if args.new_text is None else args.new_text
        changes = gradebook.change_deduction(args.exercise, args.text, author, new_text, args.points)
    elif args.verb == "settle":
        assignments = load_course(args.course).assignments
        if args.assignment not in assignments:
            raise GradebookError(f'there is no assignment "{args.assignment}"; {suggest(args.assignment, assignments)}')
        tasks = assignments[args.assignment].graded_ids
        changes = gradebook.settle(args.learner, tasks, author, args.percent, args.comment)
        print("grades that were not pending, and written answers, stay as they are", file=out)
    elif args.verb == "withdraw" and args.clear:
        changes = gradebook.clear_withdrawals(args.learner, args.exercise, author)
    elif args.verb == "withdraw":
        changes = gradebook.withdraw(args.learner, args.exercise, author, args.attempt)
    elif args.clear:
        if args.points is not None or args.comment is not None or args.rubric:
            raise GradebookError("--clear removes the points and the comment, so omit POINTS, --rubric and --comment")
        changes = gradebook.clear_override(args.learner, args.exercise, author)
    elif args.rubric:
        earned, comment = _rubric_score(args)
        deductions = {text: _deducted_points(points) for points, text in args.deduct or ()}
        changes = gradebook.override(
            args.learner, args.exercise, author, earned=earned, comment=comment, deductions=deductions
        )
    elif args.deduct:
        raise GradebookError("--deduct takes points from those of the rubric, so add --rubric")
    else:
        if args.points is None and args.comment is None:
            raise GradebookError("nothing to change: specify POINTS, --comment or --clear")
        changes = gradebook.override(
            args.learner,
            args.exercise,
            author,
            earned=args.points,
            comment=args.comment,
            extra_credit=args.extra_credit,
            deductions=None if args.points is None else {},
        )
    for change in changes:
        print(_format_change(change), file=out)
    print(_RERUN_HINT if changes else "nothing changed", file=out)


def _deducted_points(text: str) -> float:
    if (points := parse_number(text)) is None:
        raise GradebookError(f'--deduct needs a number and then the comment, got "{text}"')
    return points


def _rubric_score(args: argparse.Namespace) -> tuple[float, str]:
    """Return the points of a written answer, and a comment that lists them by criterion."""
    if args.points is not None:
        raise InvalidRubricScoreError("--rubric adds up the points itself, so omit POINTS")
    assignments = load_course(args.course).assignments.values()
    questions = {question.id: question for assignment in assignments for question in assignment.questions}
    if args.exercise not in questions:
        raise InvalidRubricScoreError(f"{args.exercise} is not a written question in {COURSE_FILE}; specify POINTS")
    earned, lines = questions[args.exercise].score(args.rubric)
    return earned, "\n".join(filter(None, (lines, args.comment)))


def _format_change(change: GradebookChange) -> str:
    whose = f"{change.learner}, {change.exercise}" if change.learner else change.exercise
    return printable(f"{whose}: {change.what}: {change.before or '(none)'} -> {change.after or '(none)'}")


def _print_history(noted: Sequence[HistoryEntry], out: TextIO) -> None:
    table = Table()
    for name in ("Time", "Author", "Reason", "Change"):
        table.add_column(name, overflow="fold")
    for item in noted:
        table.add_row(*(Text(printable(text)) for text in (item.at, item.who, item.why, _format_change(item.change))))
    Console(file=out, width=None if out.isatty() else 160, highlight=False).print(table)
