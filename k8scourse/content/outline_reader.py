"""Read the outline of a course from its notebooks.

A chapter is either one notebook, `notebooks/NN-name.ipynb`, or a folder `notebooks/NN-name/` with `00-overview.ipynb`
and one notebook for each lesson, in the order of their names. The notebook metadata `k8scourse` describes them:

    chapter   on the chapter's only or first notebook: number, title, about, exercises, minutes
    lesson    on a lesson: minutes, part, needs; on a teacher's lesson also core

A notebook's title is its first heading, and its tasks are its `%task CHAPTER/SLUG` cells. `notebooks/routes.yaml` says
which lessons each route has, and `notebooks/endings/` has the pages that end them.

A teacher's course.yaml chooses and orders the chapters. Their own need neither metadata nor an overview.
"""

import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from k8scourse.content.glossary import definitions
from k8scourse.content.notebook_files import chapter_name, notebook_files
from k8scourse.content.outline import (
    OVERVIEW_PAGE,
    START_PAGE,
    Chapter,
    Outline,
    OutlineError,
    Page,
)
from k8scourse.content.page_reader import cell_text, read_page
from k8scourse.content.routes import COMPLETE, CORE, ROUTES_FILE, Route, read_routes
from k8scourse.content.syllabus import Syllabus
from k8scourse.host.encoding import read_text
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.scenario.model import show_path

ENDINGS_FOLDER = "endings"


def read_outline(notebooks: Path, exercises: Path, syllabus: Syllabus | None = None, *, strict: bool = True) -> Outline:
    """Read the outline of a course.

    Args:
        notebooks: The folder with the start page and the chapters.
        exercises: The folder with one subfolder of exercises for each chapter.
        syllabus: A teacher's choice from these chapters and from their own.
        strict: Whether an invalid notebook is an error. Otherwise, it is an empty page.

    Returns:
        The outline, with the chapters in the order of the syllabus, or else of their numbers.

    Raises:
        OutlineError: If a notebook or its `k8scourse` metadata is invalid.
        InvalidScenarioFileError: If the syllabus names a chapter, a lesson or a route that does not exist.
    """
    groups: dict[str, list[tuple[Page, Mapping[str, Any]]]] = {}
    flagged = set()
    for page, metadata in _read_pages(notebooks, syllabus, strict=strict):
        if "core" in metadata.get("lesson", ()):
            flagged.add(page.file)
        groups.setdefault(page.file.partition("/")[0], []).append((page, metadata))
    start = None
    chapters: list[Chapter] = []
    reference: list[Page] = []
    endings: list[Page] = []
    for name, group in groups.items():
        pages = _with_distinct_names([page for page, _ in group])
        metadata = group[0][1]
        if syllabus and (notebooks / name / OVERVIEW_PAGE).is_file():  # The teacher may have replaced this page.
            metadata = read_page(notebooks / name / OVERVIEW_PAGE, name)[1]
        if not (notebooks / name).exists():
            chapters.append(_own_chapter(name, pages))
        elif "chapter" in metadata:
            chapters.append(_chapter(metadata["chapter"], pages, exercises))
        elif name == START_PAGE:
            start = pages[0]
        elif name == ENDINGS_FOLDER:
            endings.extend(pages)
        else:
            reference.extend(pages)
    chapters.sort(key=lambda chapter: chapter.number)
    routes = _built_in_routes(notebooks, chapters)
    if CORE in routes:
        chapters = [_with_core_path(chapter, routes[CORE], notebooks, flagged) for chapter in chapters]
    listed = _listed_chapters(chapters, syllabus) if syllabus and syllabus.chapters else chapters
    is_own = syllabus and (syllabus.chapters or syllabus.routes)
    return Outline(
        start,
        tuple(listed),
        tuple(chapters),
        tuple(reference),
        _glossary(notebooks / "glossary.ipynb"),
        title=syllabus.title if syllabus else "",
        routes=tuple(_own_routes(listed, syllabus) if is_own or not routes else routes.values()),
        endings=tuple(endings),
    )


def _glossary(path: Path) -> Mapping[str, str]:
    return definitions(cell_text(json.loads(path.read_bytes()), "markdown") if path.is_file() else "")


def _read_pages(
    notebooks: Path, syllabus: Syllabus | None, *, strict: bool
) -> Iterator[tuple[Page, Mapping[str, Any]]]:
    for file, path in notebook_files(notebooks, syllabus).items():
        try:
            page, metadata = read_page(path, file)
        except OutlineError:
            if strict:
                raise
            page, metadata = Page(file, path.stem, ()), {}
        if syllabus:  # An exercise that needs an assignment counts there, and not in the lesson that opens it.
            page = replace(page, tasks=tuple(task for task in page.tasks if task not in syllabus.unpublished))
        yield page, metadata


def _built_in_routes(notebooks: Path, chapters: Sequence[Chapter]) -> dict[str, Route]:
    path = notebooks / ROUTES_FILE
    if not path.is_file():
        return {}
    entries = read_documents(read_text(path), str(path))[0].value
    lessons = [page.name for chapter in chapters for page in chapter.lessons]
    routes = read_routes(entries, lessons, lambda key, text: OutlineError(f"{path}: {show_path(key)}: {text}"))
    return {route.name: route for route in routes}


def _with_core_path(chapter: Chapter, core: Route, notebooks: Path, flagged: Collection[str]) -> Chapter:
    """Mark the built-in lessons that the route has. A teacher's lesson, or their replacement, may say so itself."""
    pages = []
    for page in chapter.pages:
        is_listed = (notebooks / page.file).is_file() and page.file not in flagged and not page.is_overview
        pages.append(replace(page, core=page.name in core.lessons) if is_listed else page)
    return replace(chapter, pages=tuple(pages))


def _own_routes(chapters: Sequence[Chapter], syllabus: Syllabus | None) -> list[Route]:
    """Return the routes that a teacher names, or else the core path, followed by the complete course."""
    lessons = [page for chapter in chapters for page in chapter.lessons]
    names = tuple(page.name for page in lessons)
    if syllabus and COMPLETE in syllabus.routes:
        raise syllabus.error(("routes", COMPLETE), "is the name of the route with all lessons; choose another")
    if syllabus and syllabus.routes:
        routes = read_routes(syllabus.routes, names, lambda key, text: syllabus.error(("routes", *key), text))
    else:
        core = tuple(page.name for page in lessons if page.core)
        routes = [Route(CORE, "Core path", "Take the main lessons of each chapter.", core)]
    routes = [replace(route, about=route.about or _about(route, chapters)) for route in routes]
    return [*routes, Route(COMPLETE, "Complete course", "Take every lesson, including any optional ones.", names)]


def _about(route: Route, chapters: Sequence[Chapter]) -> str:
    """Describe a route whose teacher has not done so."""
    titles = [chapter.title for chapter in chapters if any(page.name in route.lessons for page in chapter.lessons)]
    return f"Take {pluralize(len(route.lessons), 'lesson')} from: {', '.join(titles)}."


def _with_distinct_names(pages: Sequence[Page]) -> tuple[Page, ...]:
    """Let a page keep its number in its ID if an earlier page of the folder has the same ID without it."""
    names = [page.name for page in pages]
    return tuple(replace(page, keeps_number=page.name in names[:index]) for index, page in enumerate(pages))


def _chapter(metadata: Mapping[str, Any], pages: tuple[Page, ...], exercises: Path) -> Chapter:
    for key in ("number", "title", "about", "exercises"):
        if key not in metadata:
            raise OutlineError(f"{pages[0].file}: metadata.k8scourse.chapter.{key} is required")
    folder = metadata["exercises"]
    order = exercises / folder / "order.txt"
    slugs = read_text(order).split() if order.is_file() else []
    tasks = {task for page in pages for task in page.tasks}
    return Chapter(
        number=metadata["number"],
        title=metadata["title"],
        about=metadata["about"],
        exercises=folder,
        minutes=metadata.get("minutes", sum(page.minutes for page in pages)),
        pages=tuple(replace(page, chapter=folder) for page in pages),
        exercise_ids=tuple(name for slug in slugs if (name := f"{folder}/{slug}") not in tasks),
    )


def _own_chapter(folder: str, pages: tuple[Page, ...]) -> Chapter:
    name = chapter_name(folder)
    title = pages[0].title if pages[0].is_overview else name.replace("-", " ").capitalize()
    minutes = sum(page.minutes for page in pages)
    return Chapter(0, title, "", name, minutes, tuple(replace(page, chapter=name) for page in pages), ())


def _listed_chapters(chapters: Sequence[Chapter], syllabus: Syllabus) -> list[Chapter]:
    listed: dict[str, Chapter] = {}
    for index, entry in enumerate(syllabus.chapters):
        key = ("chapters", index)
        named = [chapter for chapter in chapters if chapter.exercises == entry.name]
        if not named:
            own = [chapter_name(path.parent.name) for path in syllabus.folder.glob("notebooks/[!.]*/*.ipynb")]
            if entry.name in own:
                problem = f'"{entry.name}" has only duplicates, links, untitled notebooks or answers'
                raise syllabus.error(key, f"{problem}; rename its lessons, or list them under `lessons`")
            known = ", ".join(dict.fromkeys([*(chapter.exercises for chapter in chapters), *sorted(own)]))
            remedy = f"choose from {known}, or create it with `k8scourse course add {entry.name}`"
            raise syllabus.error(key, f'there is no chapter "{entry.name}"; {remedy}')
        if len(named) > 1:
            folders = " and ".join(f"notebooks/{chapter.file.partition('/')[0]}" for chapter in named)
            raise syllabus.error(key, f'"{entry.name}" is the name of both {folders}; rename your folder')
        if entry.name in listed:
            raise syllabus.error(key, f'"{entry.name}" is listed twice; remove one entry')
        chapter = _with_lessons(named[0], syllabus, index) if entry.lessons else named[0]
        title = entry.title or chapter.title
        listed[entry.name] = replace(chapter, title=title, about=entry.about or chapter.about)
    return list(listed.values())


def _with_lessons(chapter: Chapter, syllabus: Syllabus, index: int) -> Chapter:
    """Return a chapter with its overview and only the lessons of an entry, all of which are then on the core path."""
    lessons = {page.name.partition("/")[2]: page for page in chapter.lessons}
    pages = [page for page in chapter.pages if page.is_overview]
    for position, slug in enumerate(syllabus.chapters[index].lessons):
        if slug not in lessons:
            text = f'{chapter.exercises} has no lesson "{slug}"; choose from {", ".join(lessons)}'
            raise syllabus.error(("chapters", index, "lessons", position), text)
        pages.append(lessons[slug])
    offered = {name for page in pages if not page.is_overview for name in page.exercises}
    return replace(
        chapter,
        pages=tuple(replace(page, core=True) for page in pages),
        minutes=sum(page.minutes for page in pages),
        exercise_ids=tuple(name for name in chapter.exercise_ids if name in offered),
    )
