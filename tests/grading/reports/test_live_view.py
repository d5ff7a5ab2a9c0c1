"""The live view shows which learners are stuck, at which check, and for how long."""

import io

from k8scourse.cli import grade as command
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.reports.live_view import LabProgress, lines
from k8scourse.grading.scores.grades import LearnerGrades
from tests.support.grading.classes import PLACE_ID, answer, notebook, place, pod, solved, write
from tests.support.grading.in_process import HereWorkers, grader, submit
from tests.support.grading.workshop import parse, write_workshop


def test_attempts_and_minutes_count_from_the_first_failure(tmp_path, root, here) -> None:
    now = [0.0]
    lab, judge, app = LabProgress(clock=lambda: now[0]), grader(root), place(root).variant("self-study").values["app"]

    def hand_in(text: str) -> LearnerGrades:
        return judge.grade(submit(tmp_path, answer(PLACE_ID, text)), here)

    def stuck(minute: int, text: str) -> list[tuple[str, int, int]]:
        now[0] = minute * 60
        lab.update([hand_in(text)])
        return [(item.goal, item.attempts, item.minutes) for item in lab.stuck]

    assert stuck(0, "kind: [") == [("unreadable", 1, 0)]
    assert stuck(5, pod(app, selector="")) == [("place", 1, 0)]
    assert stuck(9, pod(app, selector="")) == [("place", 1, 4)]
    assert stuck(12, pod(app, selector="\n  nodeName: n1")) == [("place", 2, 7)]
    *_, line = lines(lab, {"ada": Learner("ada")}, [place(root)])
    assert line.startswith("ada: demo/place, place, 2 attempts in 7 min")
    assert stuck(13, pod(app)) == []
    assert lab.done == {PLACE_ID: 1}


def test_the_terminal_follows_the_folder(tmp_path, root, monkeypatch) -> None:
    monkeypatch.setattr(command, "WorkerPool", HereWorkers)
    write(tmp_path / "lab" / "ada.ipynb", solved(place(root), place=False))
    write(tmp_path / "lab" / "bob.ipynb", notebook())
    write_workshop(tmp_path, root, "lab", exercises=[PLACE_ID])
    course = load_course(tmp_path)
    args = parse("grade", "lab", "--watch")
    out = io.StringIO()
    command._watch(args, command.GradingJob.of(course, course.assignments["lab"]), out, rounds=2)
    assert out.getvalue().count("ada: demo/place, place, 1 attempt in 0 min") == 1, (
        "what has not changed is not repeated"
    )
    assert "demo/place: 0 of 2 done" in out.getvalue()
    assert not (tmp_path / "grades/gradebook.db").exists()
