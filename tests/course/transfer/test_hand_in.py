"""Opening an assignment, and handing it in."""

from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.tasks.assignment_file import AssignmentError, Item, write_assignment_file
from tests.support.course.assignments import ASSIGNMENT


def question_file(**changes: str) -> bytes:
    return write_assignment_file([replace(ASSIGNMENT, items=(Item("question", "why", "Why"),), **changes)])


def test_an_earlier_id_stays_on_record_through_a_correction(tmp_path: Path) -> None:
    first = question_file()
    corrected = question_file(issued="2026-02-01T00:00:00+00:00")
    steps = [(first, "ann"), (first, "ANN"), (first, "bob"), (first, "bob"), (corrected, "bob")]
    earlier = [open_assignment(file, learner, tmp_path)[0].previous_learner for file, learner in steps]
    assert earlier == ["", "", "ann", "ann", "ann"]


def test_namesakes_from_two_courses_are_handed_in_by_their_folders(tmp_path: Path) -> None:
    for digit, answer in (("a", b" \n"), ("b", b"It is so.")):
        assignment, _ = open_assignment(question_file(course_id=digit * 16), "ann", tmp_path)
        (tmp_path / assignment.folder / "why.md").write_bytes(answer)
    with pytest.raises(AssignmentError, match="more than one"):
        hand_in(tmp_path, "week-1")
    assert hand_in(tmp_path, "week-1-aaaaaa").items == [("Why", "empty", "No answer")]
    assert hand_in(tmp_path, "week-1-bbbbbb").items == [("Why", "done", "3 words")]
