"""A right answer earns full points, whoever else is in the class."""

import csv
import shutil
import subprocess
import sys
from collections.abc import Sequence
from importlib import resources
from pathlib import Path

import pytest
import yaml

from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.classroom.scaffold import PLANS, create_course
from k8scourse.grading.handouts import hand_out
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.assignment_file import read_assignment_file
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.handout import parse_handout
from k8scourse.tasks.incidents.incident import Incident
from k8scourse.tasks.model import Task
from tests.support.grading.classes import answer, notebook, write
from tests.support.grading.downloads import SECRET, open_attempt, opened

SMALL = {"incidents": {"count": 1, "chapters": "2-2"}, "exercises": ["deployments/scale-out"]}
EVERY_TYPE = {
    "incidents": {"count": 1, "chapters": "2-2"},
    "tasks": ["concepts/pod-from-nothing", "taints/prints-have-stopped", "project/front-page"],
    "exercises": ["deployments/scale-out", "taints/taint-effects", "exams/final", "capstone/ship-it"],
}
A_CLASS_TAKES_LONG = [pytest.mark.long, pytest.mark.timeout(3600)]


def shipped_assignments() -> list[tuple[str | None, str]]:
    assignments = []
    for plan in (None, *PLANS):
        path = f"plans/{plan}.yaml" if plan else "template/course.yaml"
        settings = yaml.safe_load(resources.files("k8scourse.grading.classroom").joinpath(path).read_text("utf-8"))
        assignments += [(plan, name) for name in settings["assignments"]]
    return assignments


def pool_size(tasks: Sequence[Task]) -> int:
    return sum(len(task.fault_names) for task in tasks if isinstance(task, Exam))


class Class:
    """The learners of one assignment of the course in a folder."""

    def __init__(self, folder: Path, name: str, size: int) -> None:
        self.folder = folder
        self.name = name
        self.learners = [f"learner-{number:02}" for number in range(size)]
        (folder / "secret.txt").write_text(SECRET)
        (folder / "roster.csv").write_text("\n".join(["learner", *self.learners]))
        course = load_course(folder, name)
        self.tasks = course.assignments[name].exercises
        self.secret = course.secret
        hand_out(course, course.assignments[name])

    def answers(self, task: Task, learner: str, *, is_right: bool = True) -> dict[str, str]:
        """Return the solution. As a person would, choose an incident's options by their text in the learner's file."""
        variant = variant_for(task, learner, self.secret)
        answers = as_answers(task, task.correct_answers(variant)[0], variant)
        if isinstance(task, Incident):
            [fault] = task.shop_faults(variant)
            file = self.folder / "handouts" / self.name / f"{self.name}-{learner}.assignment"
            [item] = [item for item in read_assignment_file(file.read_bytes(), learner).items if item.id == task.id]
            handout = parse_handout(item.content)
            [question] = handout.instance(handout.variant(item.variant)).questions
            text = fault.answer if is_right else fault.wrong[0]
            [option] = [option for option in question.options if option.text == text]
            answers["cause"] = f"{question.id}: {option.name}\n"
        return answers

    def submit_notebook(self, learner: str, *, is_right: bool = True) -> None:
        cells = []
        for task in self.tasks:
            for part, text in self.answers(task, learner, is_right=is_right).items():
                cells.append(answer(task.id, text, part))
        self._submit(learner, "answers.ipynb", notebook(*cells))

    def submit_hand_in(self, learner: str) -> None:
        work = self.folder.parent / "work" / learner
        opened(learner, work, self.name, self.folder)
        for task in self.tasks:
            if task.policy.has_notebook:
                open_attempt(work, task.id, self.name).adopt(self.answers(task, learner))
            else:
                attempt = Attempt.open(task.id, work)
                attempt.apply_solution()
                attempt.check()
        self._submit(learner, "hand-in.zip", hand_in(work, self.name).archive)

    def _submit(self, learner: str, file: str, content: object) -> None:
        write(self.folder / "submissions" / self.name / learner / file, content)
        write(self.folder / "submissions" / self.name / learner / "timestamp.txt", b"2020-01-01 10:00")

    def lost_points(self, *options: str) -> dict[str, float | None]:
        """Grade in a new process, which has no result in memory. None stands for a pending grade."""
        command = [sys.executable, "-m", "k8scourse", "course", "grade", self.name, "--jobs", "1", *options]
        subprocess.run(command, cwd=self.folder, check=True)
        lost = {}
        with (self.folder / "grades" / self.name / "final-grades.csv").open(encoding="utf-8-sig") as file:
            for row in csv.DictReader(file):
                is_pending = not all(row[task.id] for task in self.tasks)
                losses = (task.points - float(row[task.id]) for task in self.tasks)
                lost[row["learner"]] = None if is_pending else sum(losses)
        return lost


@pytest.mark.parametrize(
    ("plan", "name"), [pytest.param(*assignment, marks=A_CLASS_TAKES_LONG) for assignment in shipped_assignments()]
)
def test_a_class_that_is_larger_than_the_pool_earns_full_points(tmp_path: Path, plan: str | None, name: str) -> None:
    folder = tmp_path / "course"
    create_course(folder, plan)
    group = Class(folder, name, pool_size(load_course(folder, name).assignments[name].exercises) + 3)
    *others, last = group.learners
    for learner in others:
        group.submit_notebook(learner)
    group.submit_hand_in(last)
    assert group.lost_points() == dict.fromkeys(group.learners, 0)


@pytest.mark.parametrize(
    "assignment",
    [
        pytest.param(SMALL, id="small", marks=pytest.mark.slow),
        pytest.param(EVERY_TYPE, id="every type", marks=A_CLASS_TAKES_LONG),
    ],
)
def test_a_grade_does_not_depend_on_classmates_order_caches_or_workers(tmp_path: Path, assignment: dict) -> None:
    folder = tmp_path / "course"
    create_course(folder, "term")
    (folder / "course.yaml").write_text(yaml.safe_dump({"title": "Test", "assignments": {"lab": assignment}}))
    incidents = [task for task in load_course(folder, "lab").assignments["lab"].exercises if isinstance(task, Incident)]
    group = Class(folder, "lab", pool_size(incidents) + 3)
    mistaken, *others, last = group.learners
    expected = dict.fromkeys(group.learners, 0) | {mistaken: 2}  # The question of the incident.

    group.submit_hand_in(last)
    assert group.lost_points()[last] == 0, "alone"

    group.submit_notebook(mistaken, is_right=False)
    for learner in others:
        group.submit_notebook(learner)
    assert group.lost_points() == expected, "the last learner first"
    results = (folder / "grades/lab/grades.jsonl").read_text("utf-8")

    (folder / "grades/lab/journal.jsonl").unlink()
    assert group.lost_points() == expected, "from the cache"
    assert (folder / "grades/lab/grades.jsonl").read_text("utf-8") == results

    shutil.rmtree(folder / "grades")
    assert group.lost_points("--dask", "local") == expected, "in the order of the roster, with Dask"
    assert (folder / "grades/lab/grades.jsonl").read_text("utf-8") == results
