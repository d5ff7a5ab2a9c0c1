"""What a teacher's course consists of, and what is wrong with it."""

from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.cli.publishing import material_of
from k8scourse.course.content import using_course
from k8scourse.course.learner.on_call import finished_chapters
from k8scourse.course.on_call.pool import topics
from k8scourse.course.outline import course_outline
from k8scourse.grading.classroom.course import load_course
from k8scourse.publishing.checks import prerequisite_warnings
from tests.support.own_course import EXERCISE, LESSON, TASK_FILE, add_cell, edit


def test_plain_notebooks_are_a_chapter_in_the_order_of_their_numbers(course: Path) -> None:
    for name in ("lab 10", "lab 2"):
        add_cell(course / f"notebooks/03-week-three/{name}.ipynb", f"# {name}")
    edit(course / "course.yaml", "  - labs", "  - week-three\n  - {name: labs, title: Ours}")
    with using_course(course):
        chapters = course_outline().chapters
    assert [chapter.title for chapter in chapters] == ["Core concepts", "Week three", "Ours", "RBAC"]
    assert [page.title for page in chapters[1].lessons] == ["lab 2", "lab 10"]


def test_a_lesson_can_join_a_built_in_chapter(course: Path) -> None:
    add_cell(course / "notebooks/06-rbac/01a-campus.ipynb", "# Campus logins")
    with using_course(course):
        assert course_outline().chapters[-1].lessons[1].title == "Campus logins"


def test_without_a_list_the_course_is_the_built_in_one(course: Path) -> None:
    (course / "course.yaml").write_text("title: As before")
    built_in = course_outline().chapters
    with using_course(course):
        assert course_outline().chapters == built_in
    assert list(material_of(load_course(course)).files) == ["course.yaml"]


def test_prerequisites_that_are_left_out_or_come_later_are_named(course: Path) -> None:
    def warnings(chapters: str) -> str:
        (course / "course.yaml").write_text(f"title: Test\nchapters: [{chapters}]")
        with using_course(course):
            return " ".join(prerequisite_warnings(course_outline()))

    assert warnings("concepts, rbac") == ""
    assert "concepts/namespaces" in warnings("rbac")
    assert "concepts/namespaces" in warnings("rbac, concepts")


@pytest.mark.slow
def test_incidents_come_only_from_the_listed_chapters(course: Path) -> None:
    edit(course / "course.yaml", "assignments:", "assignments:\n  test: {incidents: {count: 2}}")
    for incident in load_course(course).assignments["test"].exercises:
        assert {fault.topic.chapter for fault in incident.pool.values()} == {1, 6}
    with using_course(course):
        assert finished_chapters({topic.milestone: {"solved": True} for topic in topics().values()}) == [1, 6]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("file", "old", "new", "place", "remedy"),
    [
        ("course.yaml", "- rbac", "- rabc", "course.yaml:5:", "rbac"),
        ("course.yaml", "- rbac", "- labs", "course.yaml:5:", "remove"),
        ("course.yaml", "services", "service", "course.yaml:3:", "services"),
        (LESSON, '"cells"', "cells", f"{LESSON}:1:", "JupyterLab"),
        (LESSON, "scale-out", "scale-up", f"{LESSON}: cell 7, line 1:", EXERCISE),
        (LESSON, f"%task {EXERCISE}", f"%%answer {EXERCISE}", f"{LESSON}: cell 7, line 1:", "%task"),
        (LESSON, "%lesson", "# lesson", f"{LESSON}: cell 3, line 1:", "%lesson labs/first-lesson"),
        (LESSON, "Each new", "![a](gone.png)", f"{LESSON}: cell 1, line 3:", "gone.png"),
        (LESSON, "Each new", "[a](../../secret.txt)", f"{LESSON}: cell 1, line 3:", "secret.txt"),
        (LESSON, "Each new", "<img src='link.png'>", f"{LESSON}: cell 1, line 3:", "secret.txt"),
        (TASK_FILE, "opening:", "openning:", f"{TASK_FILE}:11:", "opening"),
    ],
)
def test_a_mistake_gets_one_error_and_writes_nothing(course, capsys, file, old, new, place, remedy) -> None:
    (course / "notebooks/labs/link.png").symlink_to(course / "secret.txt")
    edit(course / file, old, new)
    assert main(["course", "build"]) == 2
    [error] = capsys.readouterr().err.splitlines()
    assert error.startswith(place) and remedy in error
    assert not (course / "public").exists()


@pytest.mark.slow
def test_check_passes_the_examples_and_finds_broken_lessons_and_experiments(course: Path, capsys) -> None:
    assert main(["course", "check", "--variants=1"]) == 0
    add_cell(course / LESSON, "%%shell\nkubectl get podz")
    add_cell(course / LESSON, "%%manifest\nkind: Pod")
    edit(course / "exercises/labs/experiments/find-the-pods.yaml", "[8080, 80]", "[8080, 81]")
    assert main(["course", "check", "--variants=1"]) == 1
    output = capsys.readouterr().out
    assert f"FAIL {LESSON}" in output and "kubectl get podz" in output and "FAIL labs/find-the-pods" in output


@pytest.mark.slow
def test_slides_follow_the_list(course: Path) -> None:
    assert main(["course", "slides"]) == 0
    assert {path.stem for path in course.glob("slides/*.html")} == {"01-core-concepts", "labs", "06-rbac"}
