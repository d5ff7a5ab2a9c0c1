"""The course outline: its chapters, pages and routes."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from k8scourse.content.routes import COMPLETE, Route, duration_text
from k8scourse.errors import K8sCourseError
from k8scourse.tasks.incidents.pool import topics

START_PAGE = "00-start.ipynb"
INCIDENT_TITLE = "On call"
OVERVIEW_PAGE = "00-overview.ipynb"
ESSENTIALS = "Essentials"
"""The part of the first chapter after which a learner may choose any topic."""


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
