from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path

import pytest

from k8scourse.cli.grade import GradingJob
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.review.assignment import AssignmentReview, ReviewSettings
from tests.support.grading.reviewing import QUESTION


@pytest.fixture
def review(course) -> Iterator[AssignmentReview]:
    """Ada's solution and written answer are a day late, Bob's file is unreadable, and the others have sent nothing."""
    course.settings["time_zone"] = "Europe/Berlin"
    course.assignment |= {"written": {"why": QUESTION}, "due": "2030-03-01 12:00 UTC", "late": {"per_day": 10}}
    course.submit(
        {
            "ada/a.ipynb": course.notebook("ada"),
            "ada/why.md": b"Because.",
            "ada/timestamp.txt": b"2030-03-01 12:30 UTC",
            "bob/a.pdf": b"x",
        }
    )
    course.grade()
    loaded = load_course(Path())
    job = GradingJob.of(loaded, loaded.assignments["homework"])
    settings = ReviewSettings(
        job.out,
        job.gradebook,
        job.overrides,
        job.grader.items,
        job.roster,
        job.assignment,
        partial(job.entries, "", has_lock=False),
    )
    with closing(AssignmentReview("homework", settings, lambda: settings, lambda *_: str(course.grade()))) as review:
        review.refresh()
        yield review
