"""Writes **Find a topic** for a chapter's overview, from the topics of its article in articles.yaml."""

from __future__ import annotations

import posixpath
import re
from pathlib import Path

import yaml

from k8scourse.content.outline import Chapter, Outline, Page
from k8scourse.publishing import pages
from tools.lessons.execute_notebooks import LessonError

ARTICLES = "tools/lessons/articles.yaml"
SECTION = re.compile(r"^## Find a topic\n.*", re.M | re.S)


def lesson_number(lesson: Page) -> str:
    """Return the number with which a lesson's file name begins."""
    return posixpath.basename(lesson.file).partition("-")[0].lstrip("0")


def find_a_topic(root: Path, outline: Outline, chapter: Chapter) -> str:
    """Return the section for *chapter* of the repository at *root*, or an empty string if it has no article."""
    article = yaml.safe_load((root / ARTICLES).read_text(encoding="utf-8")).get(chapter.number)
    if article is None:
        return ""
    title = article["title"]
    rows = []
    corrections = []
    for entry in article["topics"]:
        links = [pages.link(chapter.pages[0], _lesson(outline, number)) for number in entry["lessons"]]
        rows.append((entry["topic"], " · ".join(links)))
        if "correction" in entry:
            corrections.append(f"- {entry['correction']}")
    paragraphs = [
        "## Find a topic",
        f"This chapter grew from the article *{title}*, which you need not have read. Its topics are in these lessons:",
        pages.markdown_table(("Topic", "Lessons"), rows),
    ]
    if corrections:
        paragraphs += ["Where the article is outdated, incomplete or mistaken:", "\n".join(corrections)]
    return "\n\n".join(paragraphs)


def _lesson(outline: Outline, number: str) -> Page:
    for chapter in outline.chapters:
        for lesson in chapter.pages[1:]:
            if number == f"{chapter.number}.{lesson_number(lesson)}":
                return lesson
    raise LessonError(f'{ARTICLES} names the lesson {number}, which does not exist. Write a string such as "4.2".')
