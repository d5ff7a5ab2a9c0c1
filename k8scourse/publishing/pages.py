"""Writes the parts of notebooks that follow from the outline: the start page, tables, and Previous and Next."""

import json
import posixpath
import re
from collections.abc import Iterator, Sequence
from html import escape
from typing import Any
from urllib.parse import quote

from k8scourse.content.folders import content_dir
from k8scourse.content.loader import find_experiment
from k8scourse.content.outline import START_PAGE, Chapter, Outline, Page
from k8scourse.content.routes import Route

PROJECT_PART = "Project"
NAVIGATION = re.compile(r"^---\n\nPrevious: .*", re.M)
ROUTE_LIST = re.compile(r'<ul class="k8s-routes">.*?</ul>', re.S)
_LESSON_TABLE = r"## .*\n\n\| Lesson \| Minutes \|.*(?:\n\|.*)*"
LESSON_TABLES = re.compile(rf"^{_LESSON_TABLE}(?:\n\n{_LESSON_TABLE})*", re.M)


def generated_pages(outline: Outline) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield each built-in notebook that must be different in a teacher's course, with its file."""
    yield START_PAGE, _start_page(outline)
    for chapter in outline.chapters:
        for page in chapter.pages:
            if not (content_dir("notebooks") / page.file).is_file():
                continue
            notebook = _built_in(page.file)
            before = [cell["source"] for cell in notebook["cells"]]
            replace_text(notebook, NAVIGATION, navigation(outline, page))
            if page.is_overview:
                replace_text(notebook, LESSON_TABLES, lesson_tables(outline, chapter))
            if before != [cell["source"] for cell in notebook["cells"]]:
                yield page.file, notebook


def _built_in(file: str) -> dict[str, Any]:
    notebook = json.loads((content_dir("notebooks") / file).read_bytes())
    for cell in notebook["cells"]:
        cell["source"] = "".join(cell["source"])
    return notebook


def _start_page(outline: Outline) -> dict[str, Any]:
    """Return the built-in start page with the course's title and chapters. Its first task suits any course."""
    notebook = _built_in(START_PAGE)
    start = Page(START_PAGE, outline.title, ())
    following = link(start, first_lesson(outline, outline.routes[0]))
    replace_text(notebook, re.compile(r"^# .*"), f"# {outline.title}")
    replace_text(notebook, ROUTE_LIST, route_list(outline))
    replace_text(notebook, re.compile(r", and one evening is enough.*"), ". Begin with the task below.")
    cells = {cell["id"]: cell for cell in notebook["cells"]}
    cells["first-lesson"]["source"] = f"**Next: {following}**"
    cells["topics"]["source"] = (
        "## Choose a topic\n\n"
        "The **Course** menu at the top lists all lessons, and its **Continue** opens your next step.\n\n"
        + topics_table(outline.chapters, "", columns=2)
    )
    # The other paragraphs of this cell lead to chapters that the teacher may have left out.
    paragraphs = cells["shortcuts"]["source"].split("\n\n")
    cells["shortcuts"]["source"] = next(paragraph for paragraph in paragraphs if "](widgets.ipynb)" in paragraph)
    return notebook


def about(chapter: Chapter) -> str:
    return chapter.about[:1].upper() + chapter.about[1:]


def topic_figure(chapter: str) -> str:
    """Return the path below notebooks/ of the picture for a chapter, such as "rbac". A teacher's get the same one."""
    figure = f"figures/topics/{chapter}.svg"
    return figure if (content_dir("notebooks") / figure).is_file() else "figures/topics/other.svg"


def first_lesson(outline: Outline, route: Route) -> Page:
    """Return the page with which a route begins after the start page."""
    return next((page for page in outline.pages_on(route) if not page.is_overview), outline.chapters[0].pages[0])


def route_list(outline: Outline) -> str:
    """Return the routes with their times. In the course, the extension makes a choice of this list."""
    items = [
        f"<li><b>{escape(route.title)}</b> (about {outline.duration(route)}). {escape(route.about)}</li>"
        for route in outline.routes
    ]
    return "\n".join(['<ul class="k8s-routes">', *items, "</ul>"])


def topics_table(chapters: Sequence[Chapter], folder: str, columns: int) -> str:
    """Return a table of links to the chapters in *folder*, with the picture and the question of each experiment."""
    cells = []
    for chapter in chapters:
        picture = ""
        text = about(chapter)
        if name := chapter.pages[0].experiment:
            text = find_experiment(name).title
            figure = topic_figure(chapter.exercises)
            picture = f'<img src="{folder}{figure}" alt="Experiment" width="240" loading="lazy"><br>'
        label = f"{picture}<b>{escape(chapter.title, quote=False)}</b><br>{escape(text, quote=False)}"
        width = f' width="{100 // columns}%"' if len(cells) < columns else ""  # Otherwise the longest text decides.
        cells.append(f'<td{width}><a href="{folder}{quote(chapter.file)}">{label}</a></td>')
    starts = range(0, len(cells), columns)
    rows = [f'<tr valign="top">{"".join(cells[first : first + columns])}</tr>' for first in starts]
    return "\n".join(['<table class="k8s-topics">', *rows, "</table>"])


def lesson_tables(outline: Outline, chapter: Chapter) -> str:
    overview, *lessons = chapter.pages
    parts: dict[str, list[Sequence[object]]] = {}
    heading = "Lessons"
    for lesson in lessons:
        if lesson.part and lesson.part != PROJECT_PART:  # A single milestone needs no table of its own.
            heading = lesson.part
        row = (link(overview, lesson), lesson.minutes or "", outline.shortest_route(lesson).title)
        parts.setdefault(heading, []).append(row)
    headings = ("Lesson", "Minutes", "Shortest route")
    tables = [f"## {part}\n\n{markdown_table(headings, rows)}" for part, rows in parts.items()]
    return "\n\n".join(tables)


def navigation(outline: Outline, page: Page) -> str:
    """Return the links that end a page. Next follows its shortest route, and others follow where they turn off."""
    pages = outline.pages_on(outline.shortest_route(page))
    # Learners choose the order of the chapters, so an overview leads back to their list.
    is_first = page.is_overview or page == pages[0]
    previous = Page(START_PAGE, "Start page", ()) if is_first else pages[pages.index(page) - 1]
    text = f"---\n\nPrevious: {link(page, previous)}"
    for index, (following, routes) in enumerate(outline.following(page).items()):
        target = link(page, following)
        text += f" · {routes[0].title}: {target}" if index else f" · **Next: {target}**"
    if outline.ends_essentials(page):
        text += f" · These were the essentials, so you can also [choose a topic](../{START_PAGE}#Choose-a-topic)."
    return text


def markdown_cells(notebook: Any) -> list[Any]:
    return [cell for cell in notebook["cells"] if cell["cell_type"] == "markdown"]


def replace_text(notebook: Any, pattern: re.Pattern[str], text: str) -> bool:
    """Replace the first match of *pattern*, and return whether there was one."""
    for cell in markdown_cells(notebook):
        if match := pattern.search(cell["source"]):
            cell["source"] = cell["source"].replace(match[0], text, 1)
            return True
    return False


def link(source: Page, target: Page) -> str:
    return f"[{target.title}]({quote(posixpath.relpath(target.file, posixpath.dirname(source.file) or '.'))})"


def markdown_table(headings: Sequence[str], rows: Sequence[Sequence[object]]) -> str:
    lines = [f"| {' | '.join(map(str, row))} |" for row in (headings, *rows)]
    lines.insert(1, "|---" * len(headings) + "|")
    return "\n".join(lines)
