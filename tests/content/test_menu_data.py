"""The data from which the Course menu is built."""

import pytest

from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import TaskNotFoundError, find_task
from k8scourse.content.menu_data import outline_data


@pytest.mark.slow
def test_every_entry_of_the_course_panel_has_a_notebook() -> None:
    chapters = outline_data(course_outline())["chapters"]
    paths = [entry["path"] for chapter in chapters for entry in (*chapter["pages"], *chapter["exercises"])]
    assert paths
    assert [path for path in paths if not (content_dir("notebooks").parent / path).is_file()] == []


@pytest.mark.slow
def test_only_the_last_lesson_of_the_essentials_offers_the_topics() -> None:
    pages = outline_data(course_outline())["chapters"][0]["pages"]
    [last] = [index for index, page in enumerate(pages) if page["ends_essentials"]]
    assert pages[1]["part"] == pages[last]["part"] != pages[last + 1]["part"]


@pytest.mark.slow
def test_no_replaced_task_is_still_in_the_course() -> None:
    replaced = outline_data(course_outline())["replaced"]
    assert "project/backup" in replaced
    for task in replaced:
        with pytest.raises(TaskNotFoundError):
            find_task(task)


def test_the_menu_counts_each_chapters_incident_but_no_practice_exam() -> None:
    outline = course_outline()
    pages = [page for chapter in outline_data(outline)["chapters"] for page in chapter["pages"] if page["core"]]
    counted = [task["id"] for page in pages for task in page["tasks"] if task["id"].startswith("on-call/")]
    assert counted == [f"on-call/chapter-{number}" for number in outline.incident_chapters]
