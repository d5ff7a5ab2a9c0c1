"""A course folder that release 0.4.0 has assigned and graded is graded again, without an edit.

In `course-0.4.0.zip`, six learners have repaired an incident, and two have each fault. Eve then chose a wrong reason,
and Fay a wrong place. All other choices are right, but that release gave Cyd, Eve and Fay 8 of 10 points.
"""

import csv
import shutil
from pathlib import Path

import pytest

from k8scourse.cli import grade
from k8scourse.cli.main import main
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.handouts import hand_out
from tests.support.grading.in_process import HereWorkers


def columns(file: str, *names: str) -> list[tuple[str, ...]]:
    with Path("grades/homework", file).open(encoding="utf-8-sig") as table:
        return [tuple(row[name] for name in names) for row in csv.DictReader(table)]


@pytest.mark.slow
@pytest.mark.parametrize("is_assigned_again", [False, True])
def test_wrong_grades_are_replaced_and_listed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, is_assigned_again: bool
) -> None:
    shutil.unpack_archive(Path(__file__).with_name("course-0.4.0.zip"), tmp_path)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(grade, "WorkerPool", HereWorkers)
    if is_assigned_again:
        course = load_course(Path())
        hand_out(course, course.assignments["homework"])
    for _ in range(2):  # The second run changes nothing, and leaves the list.
        assert main(["course", "grade", "homework", "--jobs", "1"]) == 0
        earned = dict(columns("final-grades.csv", "learner", "earned"))
        assert earned == {"ada": "10", "ben": "10", "cyd": "10", "dan": "10", "eve": "9", "fay": "9"}
        assert columns("changed-grades.csv", "learner", "before", "after") == [
            ("cyd", "8 of 10", "10 of 10"),
            ("eve", "8 of 10", "9 of 10"),
            ("fay", "8 of 10", "9 of 10"),
        ]
