"""The live views of the book: what is recorded, and where a page shows it."""

from pathlib import Path
from typing import Any

import pytest
from bs4 import BeautifulSoup

from k8scourse.cli.publishing import material_of
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import PUBLISHED_FOLDER, using_course
from k8scourse.grading.classroom.course import load_course
from k8scourse.publishing.book.contents import Contents
from k8scourse.publishing.book.listings import parse
from k8scourse.publishing.book.still_figures import still_figure
from k8scourse.publishing.book.stills import record_stills, stills_of
from k8scourse.publishing.book.writer import book_page, write_book
from tests.support.own_course import LESSON, add_cell

START = "%lesson demo {nodes: 2}"
CREATE = "%%shell\nkubectl create deployment web --image=nginx:1.27\nsleep 10"
SCALE = "%%shell\nkubectl scale deployment web --replicas=2\nsleep 10"
LOOK = "%%shell\nkubectl get pods"
MARKED = "Text\n\n<!-- live view: The result. -->"


def cells(*sources: str) -> list[dict[str, Any]]:
    return [{"cell_type": "code" if source[0] == "%" else "markdown", "source": source} for source in sources]


def page_at(path: str) -> BeautifulSoup:
    contents = Contents(course_outline(), "")
    [entry] = [entry for entry in contents.entries if entry.path == f"{path}.html"]
    assert entry.notebook
    return parse(book_page(entry, contents, [], record_stills([entry.notebook])[entry.notebook.file], {})[0])


def teachers_lesson(course: Path, folder: Path) -> BeautifulSoup:
    material_of(load_course(course)).write(folder / PUBLISHED_FOLDER)
    with using_course(folder / PUBLISHED_FOLDER):
        write_book(folder / "book", [])
    return parse((folder / "book/labs/01-first-lesson.html").read_text("utf-8"))


def test_a_mark_records_only_the_commands_directly_above_it() -> None:
    stills = stills_of(cells(START, CREATE, "Text", SCALE, LOOK, MARKED, "%%shell\nkubectl delete deployment web"))
    assert list(stills) == [5]
    still = stills[5]
    assert (still.caption, still.commands) == ("The result.", range(3, 5))
    assert [frame["scene"].count('data-key="Pod/') for frame in (still.before, still.after)] == [1, 2]
    assert len([step for step in still.steps if step["action"]]) == 1
    assert still.steps[0]["action"]


def test_without_marks_all_commands_that_change_the_view_are_recorded() -> None:
    assert list(stills_of(cells(START, CREATE, "Text", LOOK, "Text", SCALE))) == [2, 6]


def test_a_lesson_whose_first_view_is_a_table_gets_one_that_plays() -> None:
    assert stills_of(cells("%lesson demo {panels: [Permissions]}", CREATE))[2].steps


def test_nothing_is_recorded_after_a_cell_that_fails_unless_it_is_meant_to() -> None:
    notebook = cells(START, CREATE, MARKED, "%no_such_magic", SCALE, MARKED)
    assert list(stills_of(notebook)) == [2]
    notebook[3]["metadata"] = {"tags": ["raises-exception"]}
    assert list(stills_of(notebook)) == [2, 5]


def test_a_picture_replaces_rafts_output_and_is_folded_only_if_it_answers_the_prediction() -> None:
    page = page_at("09-etcd/04-raft-replication")
    figures = page.select(".still[data-frames]")
    assert len(figures) == len(page.select(".terminal.replaced")) == 7
    assert not page.select(".prose > .terminal > pre:not(.command)")
    assert page.select(".outcome .still") == figures[-1:]
    assert figures[-1].find_previous(class_="prediction") and not figures[-2].find_previous(class_="prediction")
    assert all(figure.select("noscript :is(img, svg)") for figure in figures)


@pytest.mark.slow
def test_the_output_of_kubectl_stays_beside_a_picture() -> None:
    page = page_at("01-core-concepts/13-rolling-updates")
    assert not page.select(".replaced")
    assert len(page.select(".outcome .still")) == 2


@pytest.mark.slow
def test_a_picture_is_folded_if_it_answers_a_prediction_without_commands() -> None:
    assert len(page_at("01-core-concepts/06-namespaces").select(".outcome .still")) == 1


@pytest.mark.slow
def test_a_teachers_lesson_plays_its_commands(course: Path, tmp_path: Path) -> None:
    add_cell(course / LESSON, "%%shell\nkubectl create deployment campus --image=nginx:1.27\nsleep 10")
    figure = teachers_lesson(course, tmp_path).select(".still")[-1]
    assert "campus" in figure.select(".steps li")[0].get_text()
    assert (tmp_path / "book" / "labs" / str(figure["data-frames"])).is_file()


@pytest.mark.slow
def test_a_teachers_caption_is_shown_with_the_picture_and_is_not_searched(course: Path, tmp_path: Path) -> None:
    add_cell(course / LESSON, "%%shell\nkubectl create deployment campus --image=nginx:1.27")
    add_cell(course / LESSON, "Text\n\n<!-- live view: The `zebra` runs. -->")
    page = teachers_lesson(course, tmp_path)
    assert page.select(".still figcaption code")[-1].get_text() == "zebra"
    assert "zebra" not in (tmp_path / "book" / "search-index.js").read_text("utf-8")


def test_a_step_whose_time_is_unknown_does_not_get_that_of_the_last_command() -> None:
    asked = "%%shell\nkubectl create role reader --verb=list --resource=pods\nkubectl get pods --as=ann\nsleep 45"
    still = stills_of(cells("%lesson demo {panels: [Roles]}", asked))[2]
    steps = parse(still_figure(still, "page.html", "", is_answer=False)).select(".steps li")
    assert "forbids" in steps[-1].get_text()
    assert not any("after" in step.select("small")[0].get_text() for step in steps)


def test_a_look_into_a_container_does_not_replace_the_steps_that_explain_what_it_finds() -> None:
    commands = f"{CREATE}\nkubectl exec deployment/web -- printenv HOME"
    steps = stills_of(cells("%lesson demo {panels: [Pod]}", commands))[2].steps
    assert "Deployment" in steps[0]["action"]
    assert "printenv" in steps[-1]["action"]


def test_the_still_of_a_task_has_the_words_of_its_own_picture() -> None:
    (still,) = stills_of(cells("%task concepts/break-the-shop", MARKED)).values()
    text = parse(still.html).get_text(" ")
    assert "Service" in text
    assert "endpoints" not in text
