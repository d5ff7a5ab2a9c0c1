"""The settings of a workshop: built-in exercises that `k8scourse course` assigns and grades without a course.yaml."""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from k8scourse.course.loader import exercise_ids, find_task, select_exercises, task_ids
from k8scourse.course.tasks.model import Task
from k8scourse.errors import K8sCourseError
from k8scourse.grading.classroom.course import COURSE_FILE
from k8scourse.grading.classroom.lesson_tasks import select_tasks
from k8scourse.grading.classroom.roster import Learner, read_roster, read_secret


class UsageError(K8sCourseError):
    """The command-line arguments are invalid. The message explains how to fix them."""


def add_options(parser: argparse.ArgumentParser, *, default_out: str, grading: bool = False) -> None:
    """Add the options that replace course.yaml, and record them in `workshop_options`."""
    group = parser.add_argument_group(f"a workshop, without ASSIGNMENT and {COURSE_FILE}")
    options: list[argparse.Action] = []

    def add(flag: str, metavar: str, text: str, **settings: Any) -> None:
        options.append(group.add_argument(flag, metavar=metavar, help=text, **settings))

    add(
        "--exercises",
        "NAME",
        "built-in chapters or exercises (chapter/slug); without --tasks, all by default",
        nargs="+",
    )
    add("--tasks", "NAME", "lesson tasks: a chapter's core lessons, chapter/slug, or `project`", nargs="+")
    add("--roster", "FILE", "CSV with the columns learner, name, email", type=Path)
    add("--secret-file", "FILE", "the secret from which each learner's variants are derived", type=Path)
    add("--out", "DIR", f"output folder (default: {default_out})", type=Path)
    if grading:
        add("--submissions", "PATH", "folder or zip file with the submissions (default: submissions)", type=Path)
        add("--gradebook", "URL", "SQLAlchemy URL of the gradebook (default: SQLite, in the output folder)")
        add("--rules", "FILE", "YAML file with deadlines, late penalties, attempts and exclusions", type=Path)
        add("--regrade", "NAME", "exercises that were corrected after they were handed out", nargs="+")
        add("--worksheet", "FILE", "Moodle's grading worksheet or Canvas's gradebook to fill in", type=Path)
        add("--canvas-assignment", "TITLE", "title or ID of the Canvas assignment")
    parser.set_defaults(workshop_options=options, default_out=default_out)


def reject_options(args: argparse.Namespace) -> None:
    """Raise UsageError if a workshop option was given, because an assignment would ignore it."""
    for option in args.workshop_options:
        if getattr(args, option.dest) is not None:
            flag = option.option_strings[0]
            raise UsageError(f"{flag} cannot be used with an assignment, whose settings are in {COURSE_FILE}")


@dataclass(frozen=True)
class Workshop:
    """The validated options that assigning, grading and building an autograder share."""

    exercises: Sequence[Task]
    known_ids: Sequence[str]
    learners: Sequence[Learner] | None
    secret: str | None
    out: Path


def load_workshop(args: argparse.Namespace) -> Workshop:
    """Read the files that the options name. Raises UsageError, TaskNotFoundError or InvalidRosterError."""
    if (args.course / COURSE_FILE).is_file():
        raise UsageError(f"name one of the assignments in {args.course / COURSE_FILE}")
    if args.secret_file and not args.roster:
        raise UsageError("--secret-file needs --roster, because variants are assigned by roster entry")
    known_ids = exercise_ids(args.exercise_root)
    tasks = select_tasks(args.tasks or (), task_ids())
    names = select_exercises(args.exercises, known_ids) if args.exercises or not tasks else []
    return Workshop(
        exercises=[*map(find_task, tasks), *(find_task(name, args.exercise_root) for name in names)],
        known_ids=[*known_ids, *task_ids()],
        learners=read_roster(args.roster) if args.roster else None,
        secret=read_secret(args.secret_file) if args.secret_file else None,
        out=args.out or args.course / args.default_out,
    )
