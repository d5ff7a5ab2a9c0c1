"""The review page: a few minutes of what is due, and a practice exam on the finished chapters."""

from __future__ import annotations

import random
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from itertools import count, zip_longest
from string import ascii_uppercase
from typing import NamedTuple

from k8scourse.course.exam import catalog
from k8scourse.course.learner.practice_exam import practice_exam_id
from k8scourse.course.learner.predictions import Prediction, course_predictions
from k8scourse.course.learner.progress import Entry, Progress
from k8scourse.course.learner.review_schedule import due_items, review_seed
from k8scourse.course.learner.task_card import TaskCard, task_button
from k8scourse.course.loader import TaskNotFoundError, find_task
from k8scourse.course.outline import Chapter, course_outline
from k8scourse.views.drawing.markup import Html, element, fragment, prose

MINUTES = 5
_PREDICTION_MINUTES = 1
_LISTING_STYLE = "margin:6px 0;padding:6px 10px;background:var(--jp-layout-color2,#eee)"


class Item(NamedTuple):
    """A question or a task to review."""

    key: str
    chapter: str
    minutes: int
    html: Html


@dataclass(frozen=True, slots=True, repr=False)
class Review:
    """Today's `items`, the number of due items that are `left` for another review, and the ID of an `exam`."""

    items: tuple[Item, ...]
    left: int
    finished: tuple[Chapter, ...]
    exam: str

    def __repr__(self) -> str:
        return f"<Review: {len(self.items) + self.left} due>"

    def _repr_html_(self) -> str:
        more = f"{self.left} more are due. They appear the next time that you open this page."
        titles = ", ".join(chapter.title for chapter in self.finished)
        return element(
            "div",
            element("h2", "Due today"),
            [element("div", item.html, style="margin-bottom:1.5em") for item in self.items],
            None if self.items else element("p", "Nothing is due."),
            element("p", more) if self.left else None,
            element("h2", "Practice exam"),
            element("p", f"One fault to find for each chapter that you have finished: {titles}.")
            if self.finished
            else element("p", "An exam appears here once you have solved the core tasks of a chapter."),
            task_button(self.exam, "Open the exam") if self.finished else None,
        )


def todays_review(progress: Progress, today: date | None = None) -> Review:
    """Return about five minutes of due items, alternating between chapters. There is at least one if any is due."""
    by_chapter: dict[str, list[Item]] = {}
    due_entries = due_items(progress, today)
    for item in _items(due_entries):
        by_chapter.setdefault(item.chapter, []).append(item)
    due = [item for row in zip_longest(*by_chapter.values()) for item in row if item]
    removed = due_entries.keys() - {item.key for item in due}
    with suppress(OSError):  # The menu would count what an update has removed as due forever.
        progress.merge({key: {"due": date.max.isoformat()} for key in removed})
    chosen: list[Item] = []
    for item in due:
        if not chosen or sum(one.minutes for one in chosen) + item.minutes <= MINUTES:
            chosen.append(item)
    entries = progress.read()
    finished = tuple(chapter for chapter in course_outline().chapters if _is_finished(chapter, entries))
    exams = (practice_exam_id(number, [chapter.exercises for chapter in finished]) for number in count(1))
    exam = next(name for name in exams if not entries.get(name, {}).get("best"))
    return Review(tuple(chosen), len(due) - len(chosen), finished, exam)


def _is_finished(chapter: Chapter, entries: Mapping[str, Entry]) -> bool:
    tasks = [task for page in chapter.pages if page.core for task in page.tasks]
    tasks = [task for task in tasks if not task.startswith("project/")]  # A milestone has no other variant.
    is_solved = all(entries.get(task, {}).get("solved") for task in tasks)
    return bool(tasks) and is_solved and chapter.exercises in catalog.TOPICS


def _items(entries: Mapping[str, Entry]) -> Iterator[Item]:
    """Yield the items for due entries, except those that an update has removed from the course."""
    for key, entry in entries.items():
        seed = review_seed(entry)
        if (prediction := course_predictions().get(key)) is not None:
            yield Item(key, prediction.page.file[:2], _PREDICTION_MINUTES, _question(prediction, seed))
            continue
        try:
            task = find_task(key)
        except TaskNotFoundError:
            continue
        card = TaskCard(f"{key} {seed}", task, task.variant(seed), has_text=True)
        yield Item(key, _chapter_number(key), task.minutes, card.html(has_button=True))


def _chapter_number(task: str) -> str:
    folder = task.partition("/")[0]
    return next((chapter.file[:2] for chapter in course_outline().chapters if chapter.exercises == folder), "")


def _listing(text: str) -> Html:
    return element("pre", text, style=_LISTING_STYLE)


def _question(prediction: Prediction, seed: str) -> Html:
    """Render a prediction as its lesson does, but with the options in another order."""
    options = random.Random(seed + prediction.question).sample(prediction.options, len(prediction.options))
    listings = [_listing(listing) for listing in prediction.before]
    return fragment(
        element("p", "From ", element("a", prediction.page.title, href=prediction.page.file), ":"),
        element("details", element("summary", "What came before"), listings, open=True) if listings else None,
        _listing(prediction.after) if prediction.after else None,
        element("p", element("strong", "Predict:"), " ", prose(prediction.question)),
        [
            element(
                "details",
                element("summary", f"{letter}. ", prose(option.text)),
                element(
                    "blockquote",
                    element("strong", "Correct." if option.is_correct else "Incorrect."),
                    " ",
                    prose(option.reply),
                ),
            )
            for letter, option in zip(ascii_uppercase, options, strict=False)
        ],
    )
