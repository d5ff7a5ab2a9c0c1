"""Generated histories of Apply, Undo, Start over, Restore and Hand in, graded from what an LMS makes of them."""

import shutil
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import pytest
from hypothesis import HealthCheck, Phase, example, given, settings
from hypothesis import strategies as st

from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.restore import restore_work
from tests.support.effort import examples
from tests.support.grading.classes import PLACE, PLACE_ID, hide_a_goal
from tests.support.grading.downloads import MOODLE_HEADER, Course, download, open_attempt, opened

pytestmark = pytest.mark.slow

STEPS = st.sampled_from(["right", "half", "look", "undo", "start over", "other computer", "restore"])
SESSIONS = st.lists(st.lists(STEPS, min_size=1, max_size=4), min_size=2, max_size=3)
"""What a learner does before each Hand in. There is one a day, and the deadline follows the first."""
POLICIES = st.sampled_from(["best", "last", "hidden"])
SETTINGS = settings(
    max_examples=examples(4),
    deadline=None,
    suppress_health_check=list(HealthCheck),
    phases=[Phase.explicit, Phase.generate],
)


class Upload(NamedTuple):
    archive: bytes
    day: int
    most: float
    """The most that it can earn on its own day, judged from the learner's cluster and not by the grader."""


def live(course: Course, sessions: Sequence[Sequence[str]], policy: str) -> list[Upload]:
    Path("exercises", PLACE_ID, "exercise.yaml").write_text(PLACE)
    if policy == "hidden":
        hide_a_goal()
    course.settings["attempts"] = "last" if policy == "last" else "best"
    course.assignment |= {"due": "2030-03-01 23:59", "late": {"per_day": 10}}
    course.assignment.pop("worksheet", None)
    course.hand_out()
    here, there = (Path(tempfile.mkdtemp(dir=".")).resolve() for _ in range(2))
    for folder in (here, there):
        opened("ada", folder)
    uploads = []
    for day, steps in enumerate(sessions, 1):
        for step in steps:
            attempt = open_attempt(here, PLACE_ID)
            if step in ("right", "half"):
                attempt.write("answer.yaml", course.manifest("ada", 3 if step == "right" else 1))
                attempt.run("kubectl replace --force -f answer.yaml")
            elif step == "look":
                attempt.run("kubectl get pods")
            elif step == "undo":
                attempt.undo()
            elif step == "start over":
                attempt.start_over()
            elif step == "restore":
                restore_work(pack_work(there)[0], here)
            else:
                here, there = there, here
        pods = open_attempt(here, PLACE_ID).cluster.list("pods")
        points = sum(3 if pod["spec"].get("nodeName") == "n2" else 1 for pod in pods)
        uploads.append(Upload(hand_in(here, "homework").archive, day, max(0, points - 0.3 * (day - 1))))
    return uploads


def forget_grades() -> None:
    shutil.rmtree("grades", ignore_errors=True)


def from_moodle(course: Course, uploads: Sequence[Upload], day: int) -> str:
    """Grade one submission with several files, which all have the time of its last change."""
    files = {f"homework_ada.handin ({number}).zip": upload.archive for number, upload in enumerate(uploads)}
    course.submit(download("moodle", {"ada": files}))
    row = f'Participant 201,Ada Lovelace,ada@example.org,Submitted for grading,,3,"{day} March 2030, 9:00 AM",\n'
    course.use_worksheet(MOODLE_HEADER + row)
    return course.grade()["ada"]


def from_exchange(course: Course, uploads: Sequence[Upload]) -> str:
    """Grade uploads that each have their own time."""
    course.submit({f"inbound/ada+homework+2030-03-0{one.day} 09:00:00 UTC/a.zip": one.archive for one in uploads})
    return course.grade()["ada"]


@SETTINGS
@given(SESSIONS, POLICIES)
@example([["right", "half"], ["undo", "undo"]], "hidden")
def test_an_older_file_never_lowers_a_grade_and_names_and_order_do_not_matter(course, sessions, policy) -> None:
    uploads = live(course, sessions, policy)
    day = uploads[-1].day
    grades = []
    for files in (uploads[1:], uploads):
        forget_grades()
        grades.append(from_exchange(course, files))
    for files in (uploads[1:], uploads, uploads[::-1]):
        forget_grades()
        grades.append(from_moodle(course, files, day))
    for without, with_older in (grades[:2], grades[2:4]):
        assert "" in (without, with_older) or float(with_older) >= float(without)
    assert grades[3] == grades[4]


@SETTINGS
@given(SESSIONS, POLICIES, st.lists(st.sampled_from(["replace", "add", "old worksheet"]), min_size=3, max_size=3))
@example([["half"], ["right"]], "best", ["replace", "old worksheet", "add"])
def test_work_after_the_deadline_never_counts_as_on_time(course, sessions, policy, events) -> None:
    uploads = live(course, sessions, policy)
    forget_grades()
    files: list[Upload] = []
    day = 1
    for upload, event in zip(uploads, events, strict=False):
        files = [*files, upload] if event == "add" else [upload]
        day = day if event == "old worksheet" else upload.day
        grade = from_moodle(course, files, day)
        assert not grade or float(grade) <= max(one.most for one in uploads[: upload.day]) + 0.001
        assert grade or "ada" in course.attention
