"""Runs the page of `k8scourse course review` until it is interrupted."""

import argparse
import asyncio
import io
import signal
import sys
import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from k8scourse.cli import grade
from k8scourse.grading.classroom.assigned import RECORDS_FOLDER
from k8scourse.grading.classroom.course import COURSE_FILE, private_files
from k8scourse.grading.gradebook.history import current_author
from k8scourse.grading.reports.exports import FINAL_GRADES_FILE
from k8scourse.grading.review.assignment import AssignmentReview, ReviewSettings
from k8scourse.host.browser import open_in_browser

if TYPE_CHECKING:
    from k8scourse.grading.review.server import ReviewServer

JobLoader = Callable[[str, bool], grade.GradingJob]


def run(args: argparse.Namespace, title: str, jobs: Mapping[str, grade.GradingJob], load: JobLoader) -> int:
    """Serve the review, and then write the entered points to the grade files.

    Args:
        args: The options.
        title: The name of the course.
        jobs: The assignments by name.
        load: Reads an assignment's settings again, with or without its worksheet.
    """
    reviews = [_review(args, name, job, load) for name, job in jobs.items()]
    with suppress(KeyboardInterrupt), _interrupted_by_sigterm():
        asyncio.run(_serve(args, title, reviews))
    for review in reviews:
        if review.has_entries:
            print(f"\nWriting your changes to the grade files of {review.name}.", flush=True)
            review.write_grade_files()
            print(review.messages, end="")
        elif review.unwritten:  # An earlier review was killed before it could write them.
            print(f"\nThe grade files of {review.name} are out of date. Run `k8scourse course grade {review.name}`.")
    return 0


@contextmanager
def _interrupted_by_sigterm() -> Iterator[None]:
    """Let SIGTERM act like Ctrl-C, so that the grade files are written."""
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    previous = signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, previous)


def _settings(args: argparse.Namespace, job: grade.GradingJob) -> ReviewSettings:
    entries = partial(job.entries, args.system, has_lock=False)
    folder = job.overrides.parent
    sources = [folder / COURSE_FILE, *private_files(folder), folder / RECORDS_FOLDER / f"{job.assignment.name}.json"]
    sources += (Path(task.file.name) for task in job.assignment.exercises)
    return ReviewSettings(
        job.out, job.gradebook, job.overrides, job.grader.items, job.roster, job.assignment, entries, sources
    )


def _review(args: argparse.Namespace, name: str, job: grade.GradingJob, load: JobLoader) -> AssignmentReview:
    def run_grading(received: Sequence[str], give_out_answers: bool) -> str:
        messages = io.StringIO()
        changed = {"received": [*args.received, *received], "give_out_answers": give_out_answers}
        options = argparse.Namespace(**(vars(args) | changed))
        grade.run(options, replace(load(name, True), appends_changes=True), messages)
        return messages.getvalue()

    return AssignmentReview(name, _settings(args, job), lambda: _settings(args, load(name, False)), run_grading)


def _latest_activity(review: AssignmentReview) -> list[float]:
    """Return when an assignment was graded, when its submissions arrived, and when it was handed out."""
    settings = review.settings
    record = settings.overrides.parent / RECORDS_FOLDER / f"{review.name}.json"
    paths = settings.out / FINAL_GRADES_FILE, settings.assignment.submissions, record
    return [path.stat().st_mtime if path.exists() else 0 for path in paths]


async def _serve(args: argparse.Namespace, title: str, reviews: Sequence[AssignmentReview]) -> None:
    from k8scourse.grading.review.server import ReviewServer  # Other commands need no web server.

    first = args.name or max(reviews, key=_latest_activity).name
    server = ReviewServer(title, reviews, first, current_author(args.author, "review page"), args.port, args.jobs)
    try:
        await _wait_for_interrupt(server, args)
    finally:
        await server.close()


async def _wait_for_interrupt(server: ReviewServer, args: argparse.Namespace) -> None:
    print(f"Open {server.url}\nAnyone on this computer who has the link can change grades. Press Ctrl-C to stop.")
    sys.stdout.flush()
    if not args.no_browser and sys.stdout.isatty():
        threading.Thread(target=open_in_browser, args=(server.launch_url,), daemon=True).start()
    await asyncio.Event().wait()
