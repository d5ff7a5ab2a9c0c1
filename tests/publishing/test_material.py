"""What a teacher's course consists of, and what is wrong with it."""

import json
import shutil
from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.cli.publishing import material_of
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import using_course
from k8scourse.content.outline import OutlineError
from k8scourse.course.on_call.next_incident import finished_chapters
from k8scourse.grading.classroom.course import load_course
from k8scourse.publishing.checks import prerequisite_warnings
from k8scourse.tasks.incidents.pool import topics
from tests.support.own_course import EXERCISE, LESSON, TASK, TASK_FILE, add_cell, edit

EXPERIMENT_FILE = "exercises/labs/experiments/find-the-pods.yaml"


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


def test_the_start_page_leads_to_the_widgets_but_to_no_chapter_that_is_left_out(course: Path) -> None:
    start = material_of(load_course(course)).files["notebooks/00-start.ipynb"].decode()
    assert "[widget gallery](widgets.ipynb)" in start
    assert "11-releasing-and-routing" not in start
    with using_course(course):
        assert "widgets.ipynb" in [page.file for page in course_outline().reference]


def test_only_the_checks_of_practice_tasks_are_published(course: Path) -> None:
    edit(course / TASK_FILE, "  - goal:", "  - check: practice\n    goal:")
    (course / TASK_FILE).with_name("checks.py").write_text("def practice(cluster): ...")
    add_cell(course / LESSON, "%task pods/heartbeat")
    files = material_of(load_course(course)).files
    assert [name for name in files if name.endswith(".py")] == ["exercises/labs/tasks/checks.py"]
    shutil.copy(course / "exercises/pods/heartbeat/checks.py", course / "notebooks/labs/helpers.py")
    add_cell(course / LESSON, "[helpers](helpers.py)")
    with pytest.raises(OutlineError, match="a graded exercise"):
        material_of(load_course(course))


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
        (LESSON, "Each new", "[a](../labs)", f"{LESSON}: cell 1, line 3:", "is a folder"),
        (LESSON, "Each new", "[a](../../secret.txt)", f"{LESSON}: cell 1, line 3:", "secret.txt"),
        (LESSON, "Each new", "<img src='link.png'>", f"{LESSON}: cell 1, line 3:", "secret.txt"),
        (TASK_FILE, "  - goal:", "  - hidden: true\n    goal:", f"{TASK_FILE}:", "exercise"),
        (TASK_FILE, "opening:", "openning:", f"{TASK_FILE}:11:", "opening"),
    ],
)
def test_a_mistake_gets_one_error_and_writes_nothing(course, capsys, file, old, new, place, remedy) -> None:
    (course / "notebooks/labs/link.png").symlink_to(course / "secret.txt")
    edit(course / file, old, new)
    assert main(["course", "build"]) == 2
    [error] = capsys.readouterr().err.splitlines()
    assert error.startswith(place) and remedy in error
    assert "copy" not in error
    assert not (course / "public").exists()


@pytest.mark.slow
def test_check_passes_the_examples_and_finds_broken_lessons_and_experiments(course: Path, capsys) -> None:
    assert main(["course", "check", "--variants=1"]) == 0
    add_cell(course / LESSON, "%%shell\nkubectl get podz")
    add_cell(course / LESSON, "%%manifest\nkind: Pod")
    edit(course / EXPERIMENT_FILE, "[8080, 80]", "[8080, 81]")
    assert main(["course", "check", "--variants=1"]) == 1
    output = capsys.readouterr().out
    assert f"FAIL {LESSON}" in output and "kubectl get podz" in output and "FAIL labs/find-the-pods" in output


def test_slides_follow_the_list(course: Path) -> None:
    assert main(["course", "slides"]) == 0
    assert {path.stem for path in course.glob("slides/*.html")} == {"01-core-concepts", "labs", "06-rbac"}


def build_error(capsys) -> str:
    assert main(["course", "build"]) == 2
    assert not Path("public").exists()
    return capsys.readouterr().err


@pytest.mark.slow
def test_slides_find_a_figure_with_a_space_in_its_name(course: Path) -> None:
    add_cell(course / LESSON, "![a](my%20figure.svg)")
    (course / "notebooks/labs/my figure.svg").write_text("<svg/>")
    assert main(["course", "slides"]) == 0
    assert "base64,PHN2Zy8+" in (course / "slides/labs.html").read_text("utf-8")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "metadata", "line"),
    [
        ("42", {"tags": ["solution"]}, 1),
        ("42", {"tags": ["remove-cell"]}, 1),
        ("42", {"nbgrader": {"solution": True}}, 1),
        ("%%shell\nls # SOLUTION", {}, 2),
        ("%%shell\n### BEGIN SOLUTION\nls\n### END SOLUTION", {}, 2),
    ],
)
def test_a_cell_that_is_marked_as_private_is_not_published(course: Path, capsys, source, metadata, line) -> None:
    add_cell(course / LESSON, source, metadata=metadata)
    assert build_error(capsys).startswith(f"{LESSON}: cell 8, line {line}:")


@pytest.mark.slow
@pytest.mark.parametrize(("key", "name"), [("roster", "roster.csv"), ("secret_file", "secret.txt")])
def test_a_link_cannot_publish_a_roster_or_a_secret_beside_the_lesson(course: Path, capsys, key, name) -> None:
    (course / name).rename(course / "notebooks/labs" / name)
    edit(course / "course.yaml", "assignments:", f"{key}: notebooks/labs/{name}\nassignments:")
    add_cell(course / LESSON, f"[a]({name})")
    assert build_error(capsys).startswith(f"{LESSON}: cell 8, line 1: notebooks/labs/{name}")


@pytest.mark.parametrize("name", ["secret.txt", f"exercises/{EXERCISE}/exercise.yaml"])
def test_a_private_file_is_recognized_under_another_name(course: Path, capsys, name: str) -> None:
    (course / "notebooks/labs/notes.txt").hardlink_to(course / name)
    add_cell(course / LESSON, "[a](notes.txt)")
    assert build_error(capsys).startswith(f"{LESSON}: cell 8, line 1: notebooks/labs/notes.txt")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["labs/answers.yaml", "labs/solutions/web.yaml", "teacher/lab.pdf", "labs/lab-key.md"])
def test_a_link_cannot_publish_a_file_whose_name_suggests_answers(course: Path, capsys, name: str) -> None:
    path = course / "notebooks" / name
    path.parent.mkdir(exist_ok=True)
    path.write_text("replicas: 3")
    add_cell(course / LESSON, f"[a](../{name})")
    assert build_error(capsys).startswith(f"{LESSON}: cell 8, line 1: the link leads to notebooks/{name}, whose name")


STRAYS = (
    "labs/01-first-lesson-Copy1",
    "labs/01-first-lesson 2",
    "labs/01-first-lesson-LAPTOP",
    "labs/01-first-lesson (Jo's conflicted copy 2030-03-01)",
    "labs/Copy of lab",
    "labs/Untitled3",
    "labs/answers",
    "labs/Lab2Solutions",
    "labs/lab-2_KEY",
    "06-rbac/01-roles-and-bindings-mine",
)
LESSONS = ("02-private-registries", "03-etcd-backup", "dns-resolution", "pods", "pods-and-nodes", "lab 1", "lab 10")


@pytest.mark.slow
def test_copies_links_and_answers_are_left_out_and_lessons_are_not(course: Path) -> None:
    for name in (*STRAYS, *(f"labs/{lesson}" for lesson in LESSONS)):
        add_cell(course / f"notebooks/{name}.ipynb", f"# {name}")
    shutil.copy(LESSON, "notebooks/labs/00-tried.ipynb")
    (course / "notebooks/labs/link.ipynb").symlink_to(course / "notebooks/labs/answers.ipynb")
    material = material_of(load_course(course))
    expected = {f"notebooks/{name}.ipynb" for name in (*STRAYS, "labs/00-tried", "labs/link")}
    assert material.left_out.keys() == expected and expected.isdisjoint(material.files)
    assert {LESSON, *(f"notebooks/labs/{name}.ipynb" for name in LESSONS)} <= set(material.lessons)


@pytest.mark.slow
def test_a_build_says_what_is_new_and_what_it_leaves_out_until_that_is_listed(course: Path, capsys) -> None:
    answers = "notebooks/labs/02-answers.ipynb"
    add_cell(course / answers, "# Last week's answers")
    assert main(["course", "build"]) == 0
    assert f"{answers}: its name suggests answers" in capsys.readouterr().out
    edit(course / "course.yaml", "  - labs", "  - {name: labs, lessons: [first-lesson, answers]}")
    assert main(["course", "build"]) == 0
    assert capsys.readouterr().out.startswith(f"New since the last build:\n    {answers}\nWrote")
    with using_course(course / "public/.course"):
        assert course_outline().chapters[1].lessons[-1].title == "Last week's answers"


@pytest.mark.slow
@pytest.mark.parametrize("metadata", [20, {"lesson": 20}, {"lesson": {"needs": [{}]}}])
def test_metadata_of_the_wrong_type_is_an_error(course: Path, capsys, metadata) -> None:
    (course / "notebooks/labs/new.ipynb").write_text(json.dumps({"cells": [], "metadata": {"k8scourse": metadata}}))
    assert "labs/new.ipynb:" in build_error(capsys)


@pytest.mark.slow
@pytest.mark.parametrize("suffix", ["_2", "-Copy1", ".old"])
def test_a_task_cannot_be_named_like_a_conflicting_copy(course: Path, capsys, suffix: str) -> None:
    copy = shutil.copy(TASK_FILE, TASK_FILE.replace(".yaml", f"{suffix}.yaml"))
    material_of(load_course(course))  # A file that no lesson opens does no harm.
    add_cell(course / LESSON, f"%task {TASK}{suffix}")
    assert build_error(capsys).startswith(f"{copy}:")
    assert main(["course", "assign", "homework"]) == 2


@pytest.mark.slow
@pytest.mark.parametrize(("source", "target"), [(TASK_FILE, EXPERIMENT_FILE), (EXPERIMENT_FILE, TASK_FILE)])
def test_tasks_and_experiments_belong_in_their_own_folders(course: Path, capsys, source: str, target: str) -> None:
    shutil.copy(source, target)
    assert build_error(capsys).startswith(f"{target}:")
    assert main(["task", "check", "--quick", target]) == 2


@pytest.mark.slow
@pytest.mark.parametrize("marks", ["kind: Podd", "kind: Pod, selector: 'a in'", "kind: Pod, field_selector: a=b"])
def test_invalid_marks_fail_the_check_of_an_experiment(course: Path, capsys, marks: str) -> None:
    path = course / EXPERIMENT_FILE
    path.write_text(f"{path.read_text()}    marks: {{{marks}}}\n")
    assert main(["task", "check", "--quick", EXPERIMENT_FILE]) == 1
    assert "`marks`" in capsys.readouterr().out
