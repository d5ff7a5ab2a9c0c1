"""The commands and the outputs in docs/your-own-course.md."""

from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import using_course
from k8scourse.grading.classroom.scaffold import create_course
from k8scourse.publishing.checks import prerequisite_warnings
from tests.support.documents import ROOT, fences

TUTORIAL = (ROOT / "docs/your-own-course.md").read_text("utf-8")


def test_the_commands_print_what_is_shown(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys) -> None:
    create_course(tmp_path)
    monkeypatch.chdir(tmp_path)
    course, _, single_class, _ = fences(TUTORIAL, "yaml")
    Path("course.yaml").write_text(course)
    for block in fences(TUTORIAL, "console"):
        command, _, output = block.partition("\n")
        assert main(command.split()[2:]) == 0
        assert capsys.readouterr().out == output
    Path("course.yaml").write_text(single_class)
    assert main(["course", "build"]) == main(["course", "assign", "class"]) == 0
    assert not Path("public/.course/notebooks/labs").exists()


def test_the_routes_of_the_example_have_all_that_they_need(tmp_path: Path) -> None:
    _, routes, _, _ = fences(TUTORIAL, "yaml")
    (tmp_path / "course.yaml").write_text(f"title: Ours\n{routes}")
    with using_course(tmp_path):
        outline = course_outline()
    assert [route.name for route in outline.routes] == ["taste", "access", "complete"]
    assert list(prerequisite_warnings(outline)) == []
    assert outline.routes[0].about == "Take 2 lessons from: Core concepts."
    assert all(route.about for route in outline.routes)


def test_every_built_in_chapter_is_named() -> None:
    assert [one.exercises for one in course_outline().chapters if f"`{one.exercises}`" not in TUTORIAL] == []
