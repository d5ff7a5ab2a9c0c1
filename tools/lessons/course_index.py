"""The generated parts of the notebooks and the documents: navigation, tables, times, links and notes on stages.

Each part is recognized by its form, so the text around it is kept, and it survives being moved to another cell.
"""

import re
from dataclasses import replace
from pathlib import Path
from typing import Any

from k8scourse.content.loader import TaskNotFoundError, find_lesson_start, find_task
from k8scourse.content.outline import START_PAGE, Chapter, Outline, Page
from k8scourse.content.outline_reader import read_outline
from k8scourse.publishing import pages
from k8scourse.publishing.data_files import CONTENT_LIST, content_names
from tools.lessons import gallery
from tools.lessons.execute_notebooks import LessonError, read_notebook, serialize_notebook
from tools.lessons.lesson_time import estimated_minutes

EXERCISE_LIST = "exercises/README.md"

_EXERCISE_TABLE = re.compile(r"^\| Chapter \| Exercise \|.*(?:\n\|.*)*", re.M)
_TOPICS = re.compile(r'<table class="k8s-topics">.*?</table>', re.S)
_PREREQUISITES = re.compile(r"^\*\*What you need:\*\*.*", re.M)
_LESSON_LINE = re.compile(r"^%lesson (\S+) *$", re.M)
_STAGE_NOTE = "<details><summary>What is running</summary>"
_EXERCISE_LINK = re.compile(r"^- \[.*?\]\(((?:\.\./)+exercises/([\w-]+/[\w-]+)/[^)]+)\)(?: \(\d+ minutes\))?", re.M)


def outdated_files(root: Path) -> dict[Path, str]:
    """Return the new text of each file in the repository at *root* whose generated parts are out of date."""
    outline = _with_estimates(root, read_outline(root / "notebooks", root / "exercises"))
    texts = {root / "README.md": _readme(root, outline), root / "notebooks" / START_PAGE: _start_page(root, outline)}
    texts[root / gallery.PAGE] = gallery.gallery_page(root)
    texts[root / EXERCISE_LIST] = _exercise_list(root, outline)
    texts[root / CONTENT_LIST] = "".join(f"{name}\n" for name in content_names(root))
    for chapter in outline.chapters:
        for page in chapter.pages:
            texts[root / "notebooks" / page.file] = _chapter_page(root, outline, chapter, page)
    for page in outline.endings:
        texts[root / "notebooks" / page.file] = _lesson(root, outline, page, _notebook(root, page))
    return {path: text for path, text in texts.items() if text != path.read_text(encoding="utf-8")}


def _with_estimates(root: Path, outline: Outline) -> Outline:
    """Return the outline with the minutes that follow from the lessons' present content."""

    def with_minutes(page: Page) -> Page:
        return replace(page, minutes=estimated_minutes(_notebook(root, page)["cells"], root / "exercises"))

    chapters = []
    for chapter in outline.chapters:
        estimated = (chapter.pages[0], *map(with_minutes, chapter.pages[1:]))
        chapters.append(replace(chapter, pages=estimated, minutes=sum(page.minutes for page in estimated)))
    return replace(outline, chapters=tuple(chapters), endings=tuple(map(with_minutes, outline.endings)))


def _notebook(root: Path, page: Page) -> Any:
    return read_notebook(root / "notebooks" / page.file)


def _exercise_list(root: Path, outline: Outline) -> str:
    rows = []
    for chapter in outline.chapters:
        for name in chapter.exercise_ids:
            exercise = find_task(name, root / "exercises")
            link = f"[{exercise.title}]({name}/{name.partition('/')[2]}.ipynb)"
            after = ""
            if lesson := outline.lesson_before(name):
                number = Path(lesson.file).name.partition("-")[0].lstrip("0")
                after = f"{number}. [{lesson.title}](../notebooks/{lesson.file})"
                after += "" if lesson.core else " (optional)"
            rows.append((f"{chapter.number}. {chapter.title}", link, after, exercise.minutes))
    table = pages.markdown_table(("Chapter", "Exercise", "After lesson", "Minutes"), rows)
    return _EXERCISE_TABLE.sub(lambda _: table, (root / EXERCISE_LIST).read_text(encoding="utf-8"))


def _readme(root: Path, outline: Outline) -> str:
    table = pages.topics_table(_topics(outline), "notebooks/", columns=5)
    text = _TOPICS.sub(lambda _: table, (root / "README.md").read_text(encoding="utf-8"))
    for route in outline.routes:
        text = re.sub(rf"(?i)(\*\*{route.title}\*\* \()[^)]* hours", rf"\g<1>{outline.duration(route)}", text)
    return text


def _topics(outline: Outline) -> list[Chapter]:
    return [chapter for chapter in outline.chapters if chapter.pages[0].experiment]


def _start_page(root: Path, outline: Outline) -> str:
    notebook = read_notebook(root / "notebooks" / START_PAGE)
    pages.replace_text(notebook, _TOPICS, pages.topics_table(_topics(outline), "", columns=2))
    pages.replace_text(notebook, pages.ROUTE_LIST, pages.route_list(outline))
    return serialize_notebook(notebook, START_PAGE)


def _prerequisites(outline: Outline, chapter: Chapter) -> str:
    overview = chapter.pages[0]
    essentials = pages.link(overview, replace(outline.chapters[0].pages[1], title="essentials"))
    text = "**What you need:** if you know Pods, Deployments and Services, start here."
    text += f" Otherwise, read the [primer](../primer.ipynb) in two minutes, or practice with the {essentials}."
    if links := [pages.link(overview, page) for page in outline.lessons_needed(chapter)]:
        listed = " and ".join(filter(None, [", ".join(links[:-1]), links[-1]]))
        text += f" Beyond those, this chapter uses {listed}."
    return text


def _chapter_page(root: Path, outline: Outline, chapter: Chapter, page: Page) -> str:
    notebook = _notebook(root, page)
    if page.file == chapter.file and len(chapter.pages) > 1:
        pages.replace_text(notebook, _PREREQUISITES, _prerequisites(outline, chapter))
        tables = pages.lesson_tables(outline, chapter)
        if not pages.replace_text(notebook, pages.LESSON_TABLES, tables):
            _append(notebook, "lessons", tables)
    return _lesson(root, outline, page, notebook)


def _lesson(root: Path, outline: Outline, page: Page, notebook: Any) -> str:
    if not page.is_overview:
        notebook["metadata"].setdefault("k8scourse", {}).setdefault("lesson", {})["minutes"] = page.minutes
    _update_exercise_links(notebook, page, root / "exercises")
    _put_stage_note(notebook, root / "exercises")
    _put_navigation_last(notebook, pages.navigation(outline, page))
    return serialize_notebook(notebook, page.file)


def _put_stage_note(notebook: Any, exercises: Path) -> None:
    """Say below the `%lesson` cell what the lesson opens with, and how to create that on a real cluster."""
    cells = notebook["cells"] = [cell for cell in notebook["cells"] if not cell["source"].startswith(_STAGE_NOTE)]
    for index, cell in enumerate(cells):
        line = _LESSON_LINE.search(cell["source"])
        if line and (start := find_lesson_start(line[1], exercises)) and start.stage.commands:
            commands = "\n".join(start.stage.commands)
            origin = "The lesson has run these commands:"
            if files := list(start.stage.files):
                subject = "the manifests are" if len(files) > 1 else f"`{files[0]}` is"
                origin = (
                    f"In the course, {subject} in this lesson's folder. "
                    "To start from the same state on a [real cluster](../real-cluster.ipynb), run:"
                )
            text = f"{_STAGE_NOTE}\n\n{start.stage.about}\n\n{origin}\n\n```sh\n{commands}\n```\n\n</details>"
            cells.insert(index + 1, {"cell_type": "markdown", "id": "stage", "metadata": {}, "source": text})
            return


def _put_navigation_last(notebook: Any, navigation: str) -> None:
    """Write the navigation, and move it below any cells that were added after it."""
    cell_id = "navigation"
    for cell in pages.markdown_cells(notebook):
        if pages.NAVIGATION.search(cell["source"]):
            cell["source"] = pages.NAVIGATION.sub("", cell["source"]).strip()
            if not cell["source"]:
                cell_id = cell["id"]
                notebook["cells"].remove(cell)
    _append(notebook, cell_id, navigation)


def _update_exercise_links(notebook: Any, page: Page, exercises: Path) -> None:
    def list_item(link: re.Match[str]) -> str:
        target, name = link.groups()
        try:
            exercise = find_task(name, exercises)
        except TaskNotFoundError:
            raise LessonError(f"notebooks/{page.file} links to {name}, which does not exist. Fix the link.") from None
        return f"- [{exercise.title}]({target}) ({exercise.minutes} minutes)"

    for cell in pages.markdown_cells(notebook):
        cell["source"] = _EXERCISE_LINK.sub(list_item, cell["source"])


def _append(notebook: Any, cell_id: str, text: str) -> None:
    notebook["cells"].append({"cell_type": "markdown", "id": cell_id, "metadata": {}, "source": text})
