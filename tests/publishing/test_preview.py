"""`k8scourse course preview`, up to the start of JupyterLab."""

from pathlib import Path

import pytest
from IPython.core.interactiveshell import InteractiveShell

from k8scourse.cli.main import main
from k8scourse.content.folders import using_course
from k8scourse.course.assignments.received import assigned_exercise
from k8scourse.course.magics.task_magics import CourseMagics
from k8scourse.course.working_folder.course_source import course_around
from k8scourse.publishing import preview
from tests.support.own_course import EXERCISE, LESSON, add_cell, edit


def test_the_preview_opens_a_learners_folder_with_the_latest_edit(
    course: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    lessons = []

    def open_lab(work: Path, *_: object) -> int:
        lessons.append((work / LESSON).read_text("utf-8"))
        return 0

    monkeypatch.setattr(preview, "open_lab", open_lab)
    assert main(["course", "preview"]) == 0
    add_cell(course / LESSON, "We meet on Mondays.")
    assert main(["course", "preview"]) == 0
    assert ["We meet on Mondays." in lesson for lesson in lessons] == [False, True]


def test_a_lesson_opens_the_latest_version_of_an_exercise_as_a_learner_gets_it(course: Path, monkeypatch) -> None:
    attempts = []

    def open_lab(work: Path, *_: object) -> int:
        with using_course(course_around((work / LESSON).parent)):
            lesson = CourseMagics(InteractiveShell(ipython_dir=str(course.parent)), work)
            attempts.append(lesson.attempt(lesson.select(EXERCISE)))
        return 0

    monkeypatch.setattr(preview, "open_lab", open_lab)
    assert main(["course", "preview"]) == 0
    replicas = attempts[0].instance.goals[0].text.split()[0]
    attempts[0].run(f"kubectl scale deployment --all --replicas={replicas}")
    edit(course / "exercises" / EXERCISE / "exercise.yaml", "is overloaded", "is slow")
    assert main(["course", "preview"]) == 0
    assert "is slow" in attempts[1].instance.text
    assert [goal.verdict for goal in attempts[1].check().goals] == ["passed", "hidden"]


def test_a_goal_after_a_hidden_one_counts_among_the_hidden_points(course: Path, monkeypatch) -> None:
    items = []

    def open_lab(work: Path, *_: object) -> int:
        items.append(assigned_exercise(work, EXERCISE))
        return 0

    monkeypatch.setattr(preview, "open_lab", open_lab)
    later = "  - {goal: Pods are left., points: 1, after: [replaced], expect: [count: {kind: Job, equals: 0}]}\n"
    edit(course / "exercises" / EXERCISE / "exercise.yaml", "\nsolution:", f"\n{later}solution:")
    assert main(["course", "preview"]) == 0
    assert items[0].hidden_points == 5
