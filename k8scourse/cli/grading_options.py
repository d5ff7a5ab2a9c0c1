"""The options of `course grade` and `course review`. Declaring them needs neither the graders nor the gradebook."""

import argparse
import os
from pathlib import Path

from k8scourse.grading.lms.detection import FOLDERS, SYSTEMS


def add_run_options(parser: argparse.ArgumentParser, *, has_modes: bool = True) -> None:
    """Add the options that `grade.run` reads. Without *has_modes*, every run writes its results."""
    add = parser.add_argument
    add(
        "--jobs",
        type=_parse_job_count,
        default=os.cpu_count() or 1,
        metavar="N",
        help="number of worker processes (default: one per CPU)",
    )
    if has_modes:
        add("--watch", action="store_true", help="monitor incoming submissions and show which learners are stuck")
        add("--dry-run", action="store_true", help="show grade changes without updating the gradebook")
        add(
            "--give-out-answers",
            action="store_true",
            help="write the full reports and all grades now, although late work can still earn points; this is final",
        )
    else:
        parser.set_defaults(watch=False, dry_run=False, give_out_answers=False)
    add(
        "--received",
        action="append",
        default=[],
        metavar="[LEARNER=]TIME",
        help="when the files without a time arrived, or a learner's corrected time; the gradebook remembers it",
    )
    add("--dask", metavar="ADDRESS", help="grade on the Dask cluster at this address, or `local`")
    add("--author", metavar="NAME", help="author to record in the gradebook history (default: current user)")
    add("--reason", default="graded", metavar="TEXT", help="reason to record in the gradebook history")
    add = parser.add_argument_group("LMS integration").add_argument
    add(
        "--from",
        dest="system",
        choices=[*SYSTEMS, FOLDERS],
        default="",
        help="submission format (default: detect automatically)",
    )
    add("--exchange", type=Path, metavar="DIR", help="the course's folder in nbgrader's exchange, for feedback")


def add_review_options(parser: argparse.ArgumentParser) -> None:
    """Add the options that `review.run` reads."""
    parser.add_argument("--port", type=int, default=0, metavar="N", help="port on 127.0.0.1 (default: any free one)")
    parser.add_argument("--no-browser", action="store_true", help="only print the link")
    add_run_options(parser, has_modes=False)


def _parse_job_count(text: str) -> int:
    number = int(text)
    if not 1 <= number <= 256:
        raise argparse.ArgumentTypeError("expected a number from 1 to 256")
    return number
