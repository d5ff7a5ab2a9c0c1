"""The outline is read from the notebooks."""

import json
from pathlib import Path
from typing import Any

import pytest

from k8scourse.content.outline import OutlineError, Page
from k8scourse.content.outline_reader import read_outline

CHAPTER = {"number": 1, "title": "Basics", "about": "Pods", "exercises": "basics"}


def write(path: Path, title: str, *code: str, **metadata: Any) -> None:
    cells = [{"cell_type": "code", "source": source} for source in code]
    cells.append({"cell_type": "markdown", "source": [f"# {title}\n", "%task not/code"]})
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps({"cells": cells, "metadata": {"k8scourse": metadata}}), encoding="utf-8")


def test_a_chapter_is_a_notebook_or_a_folder_of_lessons(tmp_path: Path) -> None:
    notebooks = tmp_path / "notebooks"
    write(notebooks / "00-start.ipynb", "Start", "%task start/hello")
    write(notebooks / "01-basics/00-overview.ipynb", "Basics", chapter=CHAPTER)
    write(notebooks / "01-basics/01-pods.ipynb", "Pods", "# comment", "%task basics/a", lesson={"minutes": 12})
    write(notebooks / "02-more.ipynb", "More", chapter={**CHAPTER, "number": 2, "exercises": "more"})
    write(notebooks / "glossary.ipynb", "Glossary")
    write(notebooks / ".ipynb_checkpoints/02-more-checkpoint.ipynb", "More", chapter=CHAPTER)
    (tmp_path / "basics").mkdir()
    (tmp_path / "basics/order.txt").write_text("c\na\nb\n", encoding="utf-8")
    outline = read_outline(notebooks, tmp_path)
    folder, single = outline.chapters
    assert outline.start == Page("00-start.ipynb", "Start", ("start/hello",))
    assert folder.pages[1] == Page("01-basics/01-pods.ipynb", "Pods", ("basics/a",), minutes=12, chapter="basics")
    assert folder.task_ids == ("basics/a", "basics/c", "basics/b")
    assert folder.minutes == 12
    assert (single.file, single.task_ids) == ("02-more.ipynb", ())
    assert [page.title for page in outline.reference] == ["Glossary"]


@pytest.mark.parametrize(
    ("metadata", "field"),
    [
        ({"chapter": {"number": 1}}, "chapter.title"),
        ({"lesson": {"time": 1}}, "lesson.time"),
        ({"lesson": {"minutes": "25"}}, "lesson.minutes"),
    ],
)
def test_invalid_metadata_is_reported_with_file_and_field(tmp_path: Path, metadata: dict[str, Any], field: str) -> None:
    write(tmp_path / "01-a.ipynb", "A", **metadata)
    with pytest.raises(OutlineError, match=f"01-a.ipynb: .*{field}"):
        read_outline(tmp_path, tmp_path)


def test_a_comment_in_code_is_no_title_and_lessons_that_differ_only_in_their_number_get_two_ids(tmp_path: Path) -> None:
    write(tmp_path / "01-basics/00-overview.ipynb", "Basics", chapter=CHAPTER)
    write(tmp_path / "01-basics/02-lab.ipynb", "Lab")
    cell = {"cell_type": "markdown", "source": "```yaml\n# pod.yaml\n```\n\n# Pods"}
    (tmp_path / "01-basics/03-lab.ipynb").write_text(json.dumps({"cells": [cell]}), encoding="utf-8")
    lessons = read_outline(tmp_path, tmp_path).chapters[0].lessons
    assert [(page.name, page.title) for page in lessons] == [("basics/lab", "Lab"), ("basics/03-lab", "Pods")]
