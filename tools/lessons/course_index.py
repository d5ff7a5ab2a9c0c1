"""The generated parts of the notebooks and the documents: navigation, tables, times, links and notes on stages.

Each part is recognized by its form, so the text around it is kept, and it survives being moved to another cell.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.course.loader import TaskNotFoundError, find_experiment, find_lesson_start, find_task
from k8scourse.course.outline import START_PAGE, Chapter, Outline, Page, read_outline
from tools.lessons.execute_notebooks import LessonError, read_notebook, serialize_notebook
from tools.lessons.lesson_time import estimated_minutes

PROJECT_PART = "Project"
TEACHING_NOTES = "docs/teaching-notes.md"
EXERCISE_LIST = "exercises/README.md"

_NAVIGATION = re.compile(r"^---\n\nPrevious: .*", re.M)
_LESSON_TABLE = r"## .*\n\n\| Lesson \| Minutes \|.*(?:\n\|.*)*"
_LESSON_TABLES = re.compile(rf"^{_LESSON_TABLE}(?:\n\n{_LESSON_TABLE})*", re.M)
_CHAPTER_TABLE = re.compile(r"^\| Chapter \| Topics \|.*(?:\n\|.*)*", re.M)
_EXERCISE_TABLE = re.compile(r"^\| Chapter \| Exercise \|.*(?:\n\|.*)*", re.M)
_TOPICS = re.compile(r'<table class="k8s-topics">.*?</table>', re.S)
_PREREQUISITES = re.compile(r"^\*\*What you need:\*\*.*", re.M)
_ESSENTIAL_MINUTES = re.compile(r"\*\*essentials\*\* take about \w+ minutes")
_CORE_HOURS = re.compile(r"\*\*core path\*\* takes about \w+ hours")
_ALL_HOURS = re.compile(r"all lessons about \w+ hours")
_LESSON_LINE = re.compile(r"^%lesson (\S+) *$", re.M)
_STAGE_NOTE = "<details><summary>What is running</summary>"
_EXERCISE_LINK = re.compile(r"^- \[.*?\]\(((?:\.\./)+exercises/([\w-]+/[\w-]+)/[^)]+)\)(?: \(\d+ minutes\))?", re.M)


def outdated_files(root: Path) -> dict[Path, str]:
    """Return the new text of each file in the repository at *root* whose generated parts are out of date."""
    outline = _with_estimates(root, read_outline(root / "notebooks", root / "exercises"))
    texts = {root / "README.md": _readme(root, outline), root / "notebooks" / START_PAGE: _start_page(root, outline)}
    texts[root / TEACHING_NOTES] = _teaching_notes(root, outline)
    texts[root / EXERCISE_LIST] = _exercise_list(root, outline)
    for chapter in outline.chapters:
        for page in chapter.pages:
            texts[root / "notebooks" / page.file] = _chapter_page(root, outline, chapter, page)
    return {path: text for path, text in texts.items() if text != path.read_text(encoding="utf-8")}


def _with_estimates(root: Path, outline: Outline) -> Outline:
    """Return the outline with the minutes that follow from the lessons' present content."""
    chapters = []
    for chapter in outline.chapters:
        pages = [chapter.pages[0]]
        for page in chapter.pages[1:]:
            cells = read_notebook(root / "notebooks" / page.file)["cells"]
            pages.append(replace(page, minutes=estimated_minutes(cells, root / "exercises")))
        chapters.append(replace(chapter, pages=tuple(pages), minutes=sum(page.minutes for page in pages)))
    return replace(outline, chapters=tuple(chapters))


def _teaching_notes(root: Path, outline: Outline) -> str:
    text = (root / TEACHING_NOTES).read_text(encoding="utf-8")
    for chapter in outline.chapters:
        lessons = chapter.pages[1:]
        numbers = [f"**{_number(page)}**" if page.core else _number(page) for page in lessons]
        table = _table(("Lesson", *numbers), [("Minutes", *(page.minutes for page in lessons))])
        text = re.sub(rf"(?m)^(## {chapter.number}\. .*\n\n)(?:(?:\|.*\n)+\n)?", rf"\1{table}\n\n", text)
    return text


def _number(lesson: Page) -> str:
    """Return the number with which a lesson's file name begins."""
    return posixpath.basename(lesson.file).partition("-")[0].lstrip("0")


def _exercise_list(root: Path, outline: Outline) -> str:
    rows = []
    for chapter in outline.chapters:
        for name in chapter.exercise_ids:
            exercise = find_task(name, root / "exercises")
            link = f"[{exercise.title}]({name}/{name.partition('/')[2]}.ipynb)"
            after = ""
            if lesson := outline.lesson_before(name):
                after = f"{_number(lesson)}. [{lesson.title}](../notebooks/{lesson.file})"
                after += "" if lesson.core else " (optional)"
            rows.append((f"{chapter.number}. {chapter.title}", link, after, exercise.minutes))
    table = _table(("Chapter", "Exercise", "After lesson", "Minutes"), rows)
    return _EXERCISE_TABLE.sub(lambda _: table, (root / EXERCISE_LIST).read_text(encoding="utf-8"))


def _readme(root: Path, outline: Outline) -> str:
    table = _topics(outline.chapters, "notebooks/", columns=3)
    text = _TOPICS.sub(lambda _: table, (root / "README.md").read_text(encoding="utf-8"))
    hours = round(sum(chapter.minutes for chapter in outline.chapters) / 60)
    return _ALL_HOURS.sub(f"all lessons about {hours} hours", _CORE_HOURS.sub(_core_hours(outline), text))


def _core_hours(outline: Outline) -> str:
    minutes = sum(page.minutes for chapter in outline.chapters for page in chapter.pages if page.core)
    return f"**core path** takes about {round(minutes / 60)} hours"


def _start_page(root: Path, outline: Outline) -> str:
    rows = []
    for chapter in outline.chapters:
        core_minutes = sum(page.minutes for page in chapter.pages if page.core)
        rows.append(
            (f"{chapter.number}. [{chapter.title}]({chapter.file})", _about(chapter), core_minutes, chapter.minutes)
        )
    table = _table(("Chapter", "Topics", "Core minutes", "All minutes"), rows)
    notebook = read_notebook(root / "notebooks" / START_PAGE)
    if not _replace(notebook, _CHAPTER_TABLE, table):
        raise LessonError(f"notebooks/{START_PAGE} has no table of chapters. Add the line `| Chapter | Topics |`.")
    topics = [chapter for chapter in outline.chapters if chapter.pages[0].experiment]
    _replace(notebook, _TOPICS, _topics(topics, "", columns=2))
    minutes = sum(page.minutes for page in outline.essentials)
    _replace(notebook, _ESSENTIAL_MINUTES, f"**essentials** take about {minutes} minutes")
    _replace(notebook, _CORE_HOURS, _core_hours(outline))
    return serialize_notebook(notebook, START_PAGE)


def _about(chapter: Chapter) -> str:
    return chapter.about[:1].upper() + chapter.about[1:]


def _topics(chapters: Sequence[Chapter], folder: str, columns: int) -> str:
    """Return a table of links to the chapters in *folder*, with the picture and the question of each experiment."""
    cells = []
    for chapter in chapters:
        picture = ""
        text = _about(chapter)
        if name := chapter.pages[0].experiment:
            source = f"{folder}figures/topics/{chapter.exercises}.png"
            picture = f'<img src="{source}" alt="Experiment" width="240" loading="lazy"><br>'
            text = find_experiment(name).title
        width = f' width="{100 // columns}%"' if len(cells) < columns else ""  # Otherwise the longest text decides.
        cells.append(f'<td{width}><a href="{folder}{chapter.file}">{picture}<b>{chapter.title}</b><br>{text}</a></td>')
    starts = range(0, len(cells), columns)
    rows = [f'<tr valign="top">{"".join(cells[first : first + columns])}</tr>' for first in starts]
    return "\n".join(['<table class="k8s-topics">', *rows, "</table>"])


def _prerequisites(outline: Outline, chapter: Chapter) -> str:
    overview = chapter.pages[0]
    essentials = _link(overview, replace(outline.chapters[0].pages[1], title="essentials"))
    text = "**What you need:** if you know Pods, Deployments and Services, start here."
    text += f" Otherwise, begin with the {essentials}."
    if links := [_link(overview, page) for page in outline.lessons_needed(chapter)]:
        text += f" Beyond those, this chapter uses {enumeration(links)}."
    return text


def _chapter_page(root: Path, outline: Outline, chapter: Chapter, page: Page) -> str:
    notebook = read_notebook(root / "notebooks" / page.file)
    if page.file == chapter.file and len(chapter.pages) > 1:
        _replace(notebook, _PREREQUISITES, _prerequisites(outline, chapter))
        tables = _lesson_tables(chapter)
        if not _replace(notebook, _LESSON_TABLES, tables):
            _append(notebook, "lessons", tables)
    if page.file != chapter.file:
        notebook["metadata"].setdefault("k8scourse", {}).setdefault("lesson", {})["minutes"] = page.minutes
    _update_exercise_links(notebook, page, root / "exercises")
    _put_stage_note(notebook, root / "exercises")
    _put_navigation_last(notebook, _navigation(outline, chapter, page))
    return serialize_notebook(notebook, page.file)


def _put_stage_note(notebook: Any, exercises: Path) -> None:
    """Say below the `%lesson` cell what the lesson opens with, and how to create that on a real cluster."""
    cells = notebook["cells"] = [cell for cell in notebook["cells"] if not cell["source"].startswith(_STAGE_NOTE)]
    for index, cell in enumerate(cells):
        line = _LESSON_LINE.search(cell["source"])
        if line and (start := find_lesson_start(line[1], exercises)) and start.stage.commands:
            commands = "\n".join(start.stage.commands)
            origin = "The lesson has run these commands:"
            if start.stage.files:
                origin = (
                    "The manifests are in this lesson's folder. "
                    "To start from the same state on a [real cluster](../real-cluster.ipynb), run:"
                )
            text = f"{_STAGE_NOTE}\n\n{start.stage.about}\n\n{origin}\n\n```sh\n{commands}\n```\n\n</details>"
            cells.insert(index + 1, {"cell_type": "markdown", "id": "stage", "metadata": {}, "source": text})
            return


def _lesson_tables(chapter: Chapter) -> str:
    overview, *lessons = chapter.pages
    parts: dict[str, list[Sequence[object]]] = {}
    heading = "Lessons"
    for lesson in lessons:
        path = "Core" if lesson.core else "Optional"
        if lesson.part == PROJECT_PART:
            path = f"{path} project"  # A single milestone needs no table of its own.
        elif lesson.part:
            heading = lesson.part
        parts.setdefault(heading, []).append((_link(overview, lesson), lesson.minutes, path))
    tables = [f"## {part}\n\n{_table(('Lesson', 'Minutes', 'Path'), rows)}" for part, rows in parts.items()]
    return "\n\n".join(tables)


def _navigation(outline: Outline, chapter: Chapter, page: Page) -> str:
    pages: list[Page] = []
    for other in outline.chapters:
        pages += other.pages
    position = pages.index(page)
    # Learners choose the order of the chapters, so an overview leads back to their list.
    previous = Page(START_PAGE, "Start page", ()) if page.file == chapter.file else pages[position - 1]
    text = f"---\n\nPrevious: {_link(page, previous)}"
    if position + 1 < len(pages):
        text += f" · **Next: {_link(page, pages[position + 1])}**"
    if outline.ends_essentials(page):
        text += f" · These were the essentials, so you can also [choose a topic](../{START_PAGE}#Choose-a-topic)."
    return text


def _put_navigation_last(notebook: Any, navigation: str) -> None:
    """Write the navigation, and move it below any cells that were added after it."""
    cell_id = "navigation"
    for cell in _markdown_cells(notebook):
        if _NAVIGATION.search(cell["source"]):
            cell["source"] = _NAVIGATION.sub("", cell["source"]).strip()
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

    for cell in _markdown_cells(notebook):
        cell["source"] = _EXERCISE_LINK.sub(list_item, cell["source"])


def _markdown_cells(notebook: Any) -> list[Any]:
    return [cell for cell in notebook["cells"] if cell["cell_type"] == "markdown"]


def _replace(notebook: Any, pattern: re.Pattern[str], text: str) -> bool:
    """Replace the first match of *pattern*, and return whether there was one."""
    for cell in _markdown_cells(notebook):
        if match := pattern.search(cell["source"]):
            cell["source"] = cell["source"].replace(match[0], text, 1)
            return True
    return False


def _append(notebook: Any, cell_id: str, text: str) -> None:
    notebook["cells"].append({"cell_type": "markdown", "id": cell_id, "metadata": {}, "source": text})


def _link(source: Page, target: Page) -> str:
    return f"[{target.title}]({posixpath.relpath(target.file, posixpath.dirname(source.file) or '.')})"


def _table(headings: Sequence[str], rows: Sequence[Sequence[object]]) -> str:
    lines = [f"| {' | '.join(map(str, row))} |" for row in (headings, *rows)]
    lines.insert(1, "|---" * len(headings) + "|")
    return "\n".join(lines)
