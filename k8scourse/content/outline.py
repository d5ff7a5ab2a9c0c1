"""The course outline: chapters, lessons, tasks and exercises, read from the notebooks.

A chapter is either one notebook, `notebooks/NN-name.ipynb`, or a folder `notebooks/NN-name/` with `00-overview.ipynb`
and one notebook for each lesson, in the order of their names. The notebook metadata `k8scourse` describes them:

    chapter   on the chapter's only or first notebook: number, title, about, exercises, minutes
    lesson    on a lesson: minutes, part, needs; on a teacher's lesson also core

A notebook's title is its first heading, and its tasks are its `%task CHAPTER/SLUG` cells. `notebooks/routes.yaml` says
which lessons each route has, and `notebooks/endings/` has the pages that end them.

A teacher's course.yaml chooses and orders the chapters. Their own need neither metadata nor an overview.
"""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

from k8scourse.content.folders import (
    FILES_FOLDER,
    PUBLISHED_FOLDER,
    ContentNotFoundError,
    OwnCourse,
    content_dir,
    own_course,
)
from k8scourse.content.glossary import definitions
from k8scourse.content.loader import find_task, replaced_tasks
from k8scourse.content.routes import COMPLETE, CORE, ROUTES_FILE, Route, duration_text, read_routes
from k8scourse.content.stray_notebooks import stray_reason
from k8scourse.content.syllabus import Syllabus, course_syllabus
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.scenario.model import show_path
from k8scourse.tasks.incidents.incident import is_incident_id, is_personal_incident
from k8scourse.tasks.incidents.pool import topics

START_PAGE = "00-start.ipynb"
INCIDENT_TITLE = "On call"
OVERVIEW_PAGE = "00-overview.ipynb"
ENDINGS_FOLDER = "endings"
ESSENTIALS = "Essentials"
"""The part of the first chapter after which a learner may choose any topic."""

_TASK = re.compile(r"^%task +(\S+)", re.M)
_EXPERIMENT = re.compile(r"^%experiment +(\S+)", re.M)
_EXERCISE_LINK = re.compile(r"\]\((?:\.\./)+exercises/([\w-]+/[\w-]+)/")
_FENCE = re.compile(r"^ *(`{3,}|~{3,}).*?(^ *\1|\Z)", re.M | re.S)
_HEADING = re.compile(r"^# +(.+)$", re.M)
_LESSON_FIELDS = (
    ("minutes", int, "15"),
    ("core", bool, "true"),
    ("part", str, '"Pods"'),
    ("needs", list, '["concepts/services"]'),
)


class OutlineError(K8sCourseError, ValueError):
    """A notebook's course metadata is invalid."""


@dataclass(frozen=True, slots=True)
class Page:
    """One notebook of the course."""

    file: str
    """The path relative to the notebooks folder."""
    title: str
    tasks: tuple[str, ...]
    minutes: int = 0
    core: bool = True
    """Whether the lesson is on the core path, as the route's list says or, in a teacher's lesson, its metadata."""
    part: str = ""
    """The heading under which the lesson is listed, in a chapter with several parts."""
    needs: tuple[str, ...] = ()
    """The names of the lessons without which this one cannot be followed."""
    chapter: str = ""
    """The name that its chapter has in the IDs of tasks, such as concepts."""
    exercises: tuple[str, ...] = ()
    """The IDs of the exercises to which it links."""
    experiment: str = ""
    """The ID of the experiment with which it opens."""
    incidents: tuple[str, ...] = ()
    """They count as the learner's progress. Unlike `tasks`, no assignment includes them, and no lesson needs them."""
    keeps_number: bool = False
    """Whether its ID includes the number of its file, which alone tells it from another lesson."""

    @property
    def name(self) -> str:
        """Its ID, as in its `%lesson` line: concepts/services. That stays the same if the files are renumbered."""
        stem = Path(self.file).stem
        slug = stem if self.keeps_number else re.sub(r"^\d+-", "", stem)
        return f"{self.chapter}/{slug}" if self.chapter else slug

    @property
    def is_overview(self) -> bool:
        """Whether it introduces its chapter, and is not a lesson."""
        return self.file.endswith(f"/{OVERVIEW_PAGE}")


@dataclass(frozen=True, slots=True)
class Chapter:
    """A chapter with its notebooks and exercises."""

    number: int
    """Its place in the built-in course, whatever order a teacher chooses, or 0 for a teacher's chapter."""
    title: str
    about: str
    exercises: str
    """The name of its folder in `exercises/`."""
    minutes: int
    pages: tuple[Page, ...]
    """The chapter's only notebook, or its overview followed by its lessons."""
    exercise_ids: tuple[str, ...]
    """The exercises that its order.txt lists, except for those that are tasks of its lessons."""

    @property
    def file(self) -> str:
        """The first notebook, relative to the notebooks folder."""
        return self.pages[0].file

    @property
    def lessons(self) -> list[Page]:
        """Its pages without the overview."""
        return [page for page in self.pages if not page.is_overview]

    @property
    def practice_ids(self) -> tuple[str, ...]:
        """The tasks and incidents of its pages, in order, as the Course menu counts them."""
        return tuple(name for page in self.pages for name in (*page.tasks, *page.incidents))

    @property
    def task_ids(self) -> tuple[str, ...]:
        """The tasks of the lessons, followed by the exercises."""
        return (*(task for page in self.pages for task in page.tasks), *self.exercise_ids)


@dataclass(frozen=True, slots=True)
class Outline:
    """All notebooks of the course."""

    start: Page | None
    chapters: tuple[Chapter, ...]
    """What the course teaches, in order."""
    all_chapters: tuple[Chapter, ...]
    """Also the chapters and lessons that a teacher has left out. Links and assignments can still lead to them."""
    reference: tuple[Page, ...]
    """The notebooks that belong to no chapter, such as the glossary."""
    glossary: Mapping[str, str] = field(default_factory=dict)
    """The definition of each term, as it is written inside a sentence."""
    title: str = ""
    """The name of a teacher's course."""
    routes: tuple[Route, ...] = ()
    """From the shortest to the longest. A learner who has chosen none is on the first."""
    endings: tuple[Page, ...] = ()
    """The pages that end the built-in routes, whether or not this course offers those."""

    @property
    def offered_endings(self) -> list[Page]:
        """The pages that end the routes of this course."""
        return [page for page in self.endings if any(page.name in route.ending for route in self.routes)]

    def pages_on(self, route: Route) -> list[Page]:
        """Return the pages of a route in order: its lessons, the overviews of their chapters, and its ending."""
        pages: list[Page] = []
        for chapter in self.chapters:
            if route.name == COMPLETE or any(page.name in route.lessons for page in chapter.lessons):
                pages += [page for page in chapter.pages if page.is_overview or page.name in route.lessons]
        endings = {page.name: page for page in self.endings}
        return [*pages, *(endings[name] for name in route.ending)]

    def shortest_route(self, page: Page) -> Route:
        """Return the first route that has a page, or the last of all if none does."""
        return next((route for route in self.routes if page in self.pages_on(route)), self.routes[-1])

    def duration(self, route: Route) -> str:
        """Return how long a route takes, as in "7 hours"."""
        return duration_text(sum(page.minutes for page in self.pages_on(route)))

    def following(self, page: Page) -> dict[Page, list[Route]]:
        """Return the pages that come after *page*, each with the routes on which it does, the shortest first."""
        following: dict[Page, list[Route]] = {}
        for route in self.routes:
            pages = self.pages_on(route)
            if page in pages[:-1]:
                following.setdefault(pages[pages.index(page) + 1], []).append(route)
        return following

    @property
    def pages(self) -> list[Page]:
        """The start page, and the pages of the chapters."""
        pages = [page for chapter in self.chapters for page in chapter.pages]
        return [self.start, *pages] if self.start else pages

    @property
    def incident_chapters(self) -> list[int]:
        """The numbers of the chapters that have faults for incidents. A course without any uses the first."""
        return sorted(chapter.number for chapter in self.chapters if chapter.number in topics()) or [1]

    @property
    def essentials(self) -> list[Page]:
        """The core lessons on which every chapter builds."""
        return [page for chapter in self.chapters for page in chapter.pages if page.core and page.part == ESSENTIALS]

    def ends_essentials(self, page: Page) -> bool:
        """Return whether a page is the one after which a learner may choose any topic."""
        return page in self.essentials[-1:]

    def lessons_needed(self, chapter: Chapter) -> list[Page]:
        """Return the lessons of other chapters, beyond the essentials, on which a chapter's core lessons build."""
        lessons = [page for page in chapter.pages if page.core] or chapter.pages
        names = {name for page in lessons for name in page.needs}
        others = [page for other in self.chapters if other != chapter for page in other.pages]
        return [page for page in others if page.name in names and page not in self.essentials]

    def lesson_before(self, exercise: str) -> Page | None:
        """Return the lesson after which an exercise can be solved: the first that offers it, if any does."""
        lessons = (page for chapter in self.all_chapters for page in chapter.lessons)
        return next((page for page in lessons if exercise in (*page.exercises, *page.tasks)), None)


def course_outline() -> Outline:
    """Return the outline of the course that is in use. Raises ContentNotFoundError, and what `read_outline` raises."""
    syllabus = course_syllabus()
    if syllabus is None:
        return _built_in_outline()
    if syllabus.chapters or syllabus.routes:
        return _own_outline(own_course())
    return replace(_built_in_outline(), title=syllabus.title)


def readable_outline() -> Outline:
    """Return `course_outline`, with an empty page for each invalid notebook. A draft must not stop grading."""
    return _readable_outline(own_course())


@lru_cache(maxsize=2)
def _readable_outline(_use: OwnCourse | None) -> Outline:
    try:
        return course_outline()
    except OutlineError:
        return read_outline(content_dir("notebooks"), content_dir("exercises"), course_syllabus(), strict=False)


@cache
def _built_in_outline() -> Outline:
    return read_outline(content_dir("notebooks"), content_dir("exercises"))


@lru_cache(maxsize=2)
def _own_outline(_use: OwnCourse | None) -> Outline:
    return read_outline(content_dir("notebooks"), content_dir("exercises"), course_syllabus())


def lesson_notes(names: Sequence[str]) -> list[str]:
    """Return a sentence that refers to each of the named lessons. Without the notebooks, there are none."""
    try:
        chapters = readable_outline().all_chapters if names else ()
    except ContentNotFoundError:
        return []
    pages = [(chapter, page) for chapter in chapters for page in chapter.pages if page.name in names]
    if own_course():  # Its chapters have other numbers.
        return [f'See the lesson "{page.title}" in the chapter "{chapter.title}".' for chapter, page in pages]
    return [f'See the lesson "{page.title}" in chapter {chapter.number}.' for chapter, page in pages]


def course_notebooks(notebooks: Path) -> list[Path]:
    """Return the notebooks in the folder *notebooks* and in its chapter folders, in reading order."""
    nested = [path for path in notebooks.glob("[!.]*/*.ipynb") if path.parent.name != FILES_FOLDER]
    return sorted([*notebooks.glob("*.ipynb"), *nested])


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
            metadata = _read_page(notebooks / name / OVERVIEW_PAGE, name)[1]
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
    return definitions(_text(json.loads(path.read_text(encoding="utf-8")), "markdown") if path.is_file() else "")


def _read_pages(
    notebooks: Path, syllabus: Syllabus | None, *, strict: bool
) -> Iterator[tuple[Page, Mapping[str, Any]]]:
    for file, path in notebook_files(notebooks, syllabus).items():
        try:
            page, metadata = _read_page(path, file)
        except OutlineError:
            if strict:
                raise
            page, metadata = Page(file, path.stem, ()), {}
        if syllabus:  # An exercise that needs an assignment counts there, and not in the lesson that opens it.
            page = replace(page, tasks=_without(page.tasks, syllabus.unpublished))
        yield page, metadata


def _built_in_routes(notebooks: Path, chapters: Sequence[Chapter]) -> dict[str, Route]:
    path = notebooks / ROUTES_FILE
    if not path.is_file():
        return {}
    entries = read_documents(path.read_text(encoding="utf-8"), str(path))[0].value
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
        routes = [Route(CORE, "Core path", "", tuple(page.name for page in lessons if page.core))]
    return [*routes, Route(COMPLETE, "Complete course", "", names)]


def notebook_files(notebooks: Path, syllabus: Syllabus | None) -> dict[str, Path]:
    """Return the notebooks in reading order, by relative path. A teacher's replaces a built-in one of the same path.

    A teacher's folder that is neither listed nor that of a built-in chapter is a draft, and is not read. Neither are
    the `stray_notebooks`.
    """
    files = {path.relative_to(notebooks).as_posix(): path for path in course_notebooks(notebooks)}
    if syllabus and syllabus.chapters:
        strays = stray_notebooks(notebooks, syllabus)
        files |= {file: path for file, path in _own_files(notebooks, syllabus).items() if file not in strays}
    return {file: files[file] for file in sorted(files, key=_reading_order)}


def _own_files(notebooks: Path, syllabus: Syllabus) -> dict[str, Path]:
    files = {}
    names = [chapter.name for chapter in syllabus.chapters]
    for path in course_notebooks(syllabus.folder / "notebooks"):
        file = path.relative_to(syllabus.folder / "notebooks").as_posix()
        top = file.partition("/")[0]
        if (_chapter_name(top) in names or (notebooks / top).exists()) and not path.name.startswith("."):
            files[file] = path
    return files


def stray_notebooks(notebooks: Path, syllabus: Syllabus) -> dict[str, str]:
    """Return why each of a teacher's notebooks is probably no lesson, by relative path, unless `lessons` lists it."""
    if syllabus.folder.name == PUBLISHED_FOLDER:
        return {}
    listed = {(chapter.name, slug) for chapter in syllabus.chapters for slug in chapter.lessons}
    strays = {}
    for file, path in _own_files(notebooks, syllabus).items():
        built_in = (notebooks / file).parent
        neighbors = sorted([*built_in.glob("*.ipynb"), *path.parent.glob("[!.]*.ipynb")])
        reason = stray_reason(path, neighbors)
        slugs = Page(file, "", ()).name, path.stem
        if reason and listed.isdisjoint((_name_in_syllabus(built_in), slug) for slug in slugs):
            strays[file] = reason
    return strays


def _name_in_syllabus(folder: Path) -> str:
    """Return the name of the chapter that has, or would have, this folder among the built-in notebooks."""
    if (folder / OVERVIEW_PAGE).is_file():
        return _read_page(folder / OVERVIEW_PAGE, folder.name)[1]["chapter"]["exercises"]
    return _chapter_name(folder.name)


def _reading_order(file: str) -> list[str]:
    """Sort lab-2 before lab-10."""
    return re.sub(r"\d+", lambda number: number[0].zfill(9), file).split("/")


def _with_distinct_names(pages: Sequence[Page]) -> tuple[Page, ...]:
    """Let a page keep its number in its ID if an earlier page of the folder has the same ID without it."""
    names = [page.name for page in pages]
    return tuple(replace(page, keeps_number=page.name in names[:index]) for index, page in enumerate(pages))


def _chapter_name(folder: str) -> str:
    return re.sub(r"^\d+-", "", folder)


def _own_chapter(folder: str, pages: tuple[Page, ...]) -> Chapter:
    name = _chapter_name(folder)
    title = pages[0].title if pages[0].is_overview else name.replace("-", " ").capitalize()
    minutes = sum(page.minutes for page in pages)
    return Chapter(0, title, "", name, minutes, tuple(replace(page, chapter=name) for page in pages), ())


def _listed_chapters(chapters: Sequence[Chapter], syllabus: Syllabus) -> list[Chapter]:
    listed: dict[str, Chapter] = {}
    for index, entry in enumerate(syllabus.chapters):
        key = ("chapters", index)
        named = [chapter for chapter in chapters if chapter.exercises == entry.name]
        if not named:
            own = [_chapter_name(path.parent.name) for path in syllabus.folder.glob("notebooks/[!.]*/*.ipynb")]
            if entry.name in own:
                problem = f'"{entry.name}" has only copies, links, untitled notebooks or answers'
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


def _without(names: Sequence[str], excluded: Sequence[str]) -> tuple[str, ...]:
    return tuple(name for name in names if name not in excluded)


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


def _read_page(path: Path, file: str) -> tuple[Page, Mapping[str, Any]]:
    """Return the page for a notebook, and its `k8scourse` metadata."""
    notebook = _read_notebook(path)
    lesson = _mapping_at(notebook, "metadata.k8scourse.lesson", path)
    metadata = _mapping_at(notebook, "metadata.k8scourse", path)
    if unknown := sorted(lesson.keys() - {"minutes", "core", "part", "needs"}):
        raise OutlineError(
            f"{file}: metadata.k8scourse.lesson.{unknown[0]} is unknown; use minutes, core, part or needs"
        )
    for key, kind, example in _LESSON_FIELDS:
        if key in lesson and not isinstance(lesson[key], kind):
            problem = f"is {json.dumps(lesson[key])}; use a value such as {example}"
            raise OutlineError(f"{file}: metadata.k8scourse.lesson.{key} {problem}")
    if not all(isinstance(name, str) for name in lesson.get("needs", ())):
        raise OutlineError(f'{file}: metadata.k8scourse.lesson.needs must list names, such as "concepts/services"')
    heading = _HEADING.search(_FENCE.sub("", _text(notebook, "markdown")))
    opened = dict.fromkeys(_TASK.findall(_text(notebook, "code")))
    tasks = tuple(task for task in opened if not is_incident_id(task))
    incidents = tuple(filter(is_personal_incident, opened))
    lesson = {**lesson, "needs": tuple(lesson.get("needs", ())), "incidents": incidents}
    exercises = tuple(_EXERCISE_LINK.findall(_text(notebook, "markdown")))
    if experiment := _EXPERIMENT.search(_text(notebook, "code")):
        lesson["experiment"] = experiment[1]
    return Page(file, heading[1].strip() if heading else path.stem, tasks, exercises=exercises, **lesson), metadata


def _mapping_at(notebook: dict[str, Any], field_path: str, path: Path) -> dict[str, Any]:
    value = notebook
    for key in field_path.split("."):
        value = value.get(key, {})
        if not isinstance(value, dict):
            example = '"metadata": {"k8scourse": {"lesson": {"minutes": 20}}}'
            raise OutlineError(f'{path}: "{key}" is {json.dumps(value)}; use an object, as in {example}')
    return value


def _read_notebook(path: Path) -> dict[str, Any]:
    remedy = "restore an earlier version, or create it again in JupyterLab"
    try:
        notebook = json.loads(path.read_bytes())
        _text(notebook, "code")
    except json.JSONDecodeError as error:
        raise OutlineError(f"{path}:{error.lineno}: is not a notebook ({error.msg}); {remedy}") from None
    except (ValueError, LookupError, TypeError, AttributeError):
        raise OutlineError(f"{path}:1: is not a notebook; {remedy}") from None
    return notebook


def _text(notebook: Mapping[str, Any], cell_type: str) -> str:
    return "\n".join("".join(cell["source"]) for cell in notebook.get("cells", ()) if cell["cell_type"] == cell_type)


def _chapter(metadata: Mapping[str, Any], pages: tuple[Page, ...], exercises: Path) -> Chapter:
    for key in ("number", "title", "about", "exercises"):
        if key not in metadata:
            raise OutlineError(f"{pages[0].file}: metadata.k8scourse.chapter.{key} is required")
    folder = metadata["exercises"]
    order = exercises / folder / "order.txt"
    slugs = order.read_text(encoding="utf-8").split() if order.is_file() else []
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


def outline_data(outline: Outline, exercises: Path | None = None) -> dict[str, Any]:
    """Return the outline as JSON data for the Course menu, with paths relative to the working folder.

    Args:
        outline: The outline.
        exercises: The folder in which its tasks are defined. Defaults to those of the course that is in use.

    Raises:
        TaskNotFoundError: If a task or an exercise does not exist.
    """

    def page_data(page: Page) -> dict[str, Any]:
        tasks = [{"id": task, "title": find_task(task, exercises).title} for task in page.tasks]
        incidents = [{"id": name, "title": INCIDENT_TITLE, "is_incident": True} for name in page.incidents]
        facts = {"minutes": page.minutes, "core": page.core, "part": page.part, "experiment": page.experiment}
        facts["is_overview"] = page.is_overview
        facts["ends_essentials"] = outline.ends_essentials(page)
        return {"path": f"notebooks/{page.file}", "title": page.title, **facts, "tasks": [*tasks, *incidents]}

    def exercise_data(name: str) -> dict[str, Any]:
        exercise = find_task(name, exercises)
        path = f"exercises/{name}/{name.partition('/')[2]}.ipynb"
        return {"id": name, "path": path, "title": exercise.title, "minutes": exercise.minutes}

    chapters = [
        {
            "number": chapter.number,
            "title": chapter.title,
            "about": chapter.about,
            "topic": chapter.exercises,
            "needs": [page.title for page in outline.lessons_needed(chapter)],
            "minutes": chapter.minutes,
            "pages": [page_data(page) for page in chapter.pages],
            "exercises": [exercise_data(name) for name in chapter.exercise_ids],
        }
        for chapter in outline.chapters
    ]
    files = {page.file for page in outline.pages}
    exercise_ids = [name for chapter in outline.chapters for name in chapter.exercise_ids]
    routes = [
        {
            "name": route.name,
            "title": route.title,
            "about": route.about,
            "duration": outline.duration(route),
            "pages": [f"notebooks/{page.file}" for page in outline.pages_on(route)],
            "built": route.built,
        }
        for route in outline.routes
    ]
    hidden = [page_data(page) for page in outline.endings if page not in outline.offered_endings]
    for chapter in outline.all_chapters:
        hidden += [{**page_data(page), "chapter": chapter.number} for page in chapter.pages if page.file not in files]
        hidden += [{**exercise_data(name), "tasks": []} for name in _without(chapter.exercise_ids, exercise_ids)]
    return {
        "start": page_data(outline.start) if outline.start else None,
        "chapters": chapters,
        "routes": routes,
        "endings": [page_data(page) for page in outline.offered_endings],
        "title": outline.title,
        "hidden": hidden,
        "reference": [page_data(page) for page in outline.reference],
        "glossary": dict(outline.glossary),
        "replaced": replaced_tasks(exercises),
    }
