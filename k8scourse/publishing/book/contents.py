"""Decides which pages the book has, in which order and with which numbers, and where a link to a notebook leads."""

import posixpath
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import quote, unquote, urlsplit

from k8scourse.content.outline import START_PAGE, Chapter, Outline, Page
from k8scourse.content.routes import Route

COVER = "index.html"
PRACTICE_SECTION = "practice"
"""The ID of the cover's section that says how to open the course."""
_ONLY_IN_COURSE = ("review.ipynb", "sandbox.ipynb", "widgets.ipynb")
"""Without a kernel, these have nothing to read."""


@dataclass(frozen=True, slots=True)
class Entry:
    """A page of the book."""

    path: str
    """Its path in the book's folder."""
    title: str
    number: str = ""
    """As in "6" for an overview, and "6.1" for a lesson."""
    notebook: Page | None = None
    """What it is made from. The cover and a chapter's exercises have none."""


@dataclass(frozen=True, slots=True)
class Part:
    """The pages of one chapter."""

    number: int
    chapter: Chapter
    entries: tuple[Entry, ...]


class Contents:
    """The pages of a course's book.

    Args:
        outline: The course.
        course_link: What opens a notebook when its path is appended, relative to the cover, or "" without a site.
    """

    def __init__(self, outline: Outline, course_link: str = "") -> None:
        self.course_link = course_link
        self.cover = Entry(COVER, outline.title or "Learn Kubernetes by doing it")
        self.parts = [_part(number, chapter) for number, chapter in enumerate(outline.chapters, 1)]
        self.reference = [_entry(page) for page in outline.reference if page.file not in _ONLY_IN_COURSE]
        self.endings = [_entry(page) for page in outline.offered_endings]
        lessons = [entry for part in self.parts for entry in part.entries]
        self.entries = [self.cover, *lessons, *self.endings, *self.reference]
        self._by_path = {entry.path: entry for entry in self.entries}
        self._routes = [(route, [page_path(page.file) for page in outline.pages_on(route)]) for route in outline.routes]
        self._entries = {f"notebooks/{entry.notebook.file}": entry for entry in self.entries if entry.notebook}
        self._entries[f"notebooks/{START_PAGE}"] = self.cover
        self._exercises = {
            exercise_notebook(name): f"{quote(part.entries[-1].path)}#{exercise_anchor(name)}"
            for part in self.parts
            for name in part.chapter.exercise_ids
        }

    def entry_of(self, notebook: str) -> Entry | None:
        """Return the page that is made from a notebook, such as "notebooks/primer.ipynb"."""
        return self._entries.get(notebook)

    def route_of(self, entry: Entry) -> Route | None:
        """Return the shortest route that has a page, or None for a page such as the glossary."""
        return next((route for route, paths in self._routes if entry.path in paths), None)

    def previous(self, entry: Entry) -> Entry | None:
        """Return the page before one on its shortest route or, if it is on none, in the contents."""
        paths = next((paths for _, paths in self._routes if entry.path in paths), list(self._by_path))
        position = paths.index(entry.path)
        if position == 0:
            return None if entry == self.cover else self.cover
        return self._by_path[paths[position - 1]]

    def following(self, entry: Entry) -> dict[Entry, list[Route]]:
        """Return each page that can come next, with the routes on which it does. The first is the default."""
        following: dict[Entry, list[Route]] = {}
        for route, paths in self._routes:
            if entry.path in paths[:-1]:
                following.setdefault(self._by_path[paths[paths.index(entry.path) + 1]], []).append(route)
        if self.route_of(entry):
            return following
        later = [other for other in self.entries[self.entries.index(entry) + 1 :] if other not in self.endings]
        return {later[0]: []} if later else {}

    def address(self, notebook: str, fragment: str = "", root: str = "") -> str:
        """Return where a link to a notebook leads: to its page, or else `in_course`. *root* leads to the cover."""
        if entry := self.entry_of(notebook):
            return root + quote(entry.path) + (f"#{fragment}" if fragment else "")
        if notebook in self._exercises:
            return root + self._exercises[notebook]
        return self.in_course(notebook, root=root)

    def in_course(self, notebook: str, task: str = "", root: str = "") -> str:
        """Return the address that opens a notebook in the course, or "" without a site. *root* leads to the cover."""
        if not self.course_link:
            return ""
        return root + self.course_link + quote(notebook) + (f"&task={quote(task)}" if task else "")


def page_path(file: str) -> str:
    """Return the path in the book of the page for a notebook, given its path below notebooks/."""
    return f"{file.removesuffix('.ipynb')}.html"


def root_of(entry: Entry) -> str:
    """Return what leads from a page to the book's folder."""
    return "../" * entry.path.count("/")


def exercise_notebook(name: str) -> str:
    """Return the path of an exercise's notebook in the course."""
    return f"exercises/{name}/{exercise_anchor(name)}.ipynb"


def exercise_anchor(name: str) -> str:
    """Return the ID of an exercise's heading."""
    return name.partition("/")[2]


def linked_file(entry: Entry, link: str) -> str:
    """Return the path in the course of the file that a link on a page names, or "" if it names none."""
    parts = urlsplit(link)
    if parts.scheme or parts.netloc or not parts.path or parts.path.startswith("/"):
        return ""
    return posixpath.normpath(posixpath.join("notebooks", posixpath.dirname(entry.path), unquote(parts.path)))


def _entry(page: Page, number: str = "") -> Entry:
    return Entry(page_path(page.file), page.title, number, page)


def _part(number: int, chapter: Chapter) -> Part:
    return Part(number, chapter, tuple(_chapter_entries(number, chapter)))


def _chapter_entries(number: int, chapter: Chapter) -> Iterator[Entry]:
    if chapter.pages[0].is_overview:
        yield Entry(page_path(chapter.file), chapter.title, str(number), chapter.pages[0])
    for position, page in enumerate(chapter.lessons, 1):
        yield _entry(page, f"{number}.{position}")
    if chapter.exercise_ids:
        yield Entry(f"{chapter.file.partition('/')[0]}/exercises.html", f"Exercises for chapter {number}")
