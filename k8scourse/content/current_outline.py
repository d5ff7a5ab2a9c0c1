"""The outline of the course that is in use, which is read once and then cached."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cache, lru_cache

from k8scourse.content.folders import (
    ContentNotFoundError,
    OwnCourse,
    content_dir,
    own_course,
)
from k8scourse.content.outline import (
    Outline,
    OutlineError,
)
from k8scourse.content.outline_reader import read_outline
from k8scourse.content.syllabus import course_syllabus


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
