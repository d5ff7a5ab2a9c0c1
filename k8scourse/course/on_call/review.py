"""The page On call: the next incident, the predictions that are due, and a practice exam."""

import random
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from itertools import count, zip_longest
from string import ascii_uppercase

from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import find_task
from k8scourse.content.questions import Prediction, course_predictions
from k8scourse.course.help.task_card import TaskCard, task_button
from k8scourse.course.on_call.next_incident import finished_chapters
from k8scourse.course.on_call.review_schedule import due_items, is_due, topic_key
from k8scourse.course.working_folder.progress import Entry, Progress
from k8scourse.tasks.incidents.incident import FOLDER
from k8scourse.tasks.incidents.pool import topics
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.views.drawing.markup import Html, element, fragment, prose

MAX_PREDICTIONS = 5
_LISTING_STYLE = "margin:6px 0;padding:6px 10px;background:var(--jp-layout-color2,#eee)"


@dataclass(frozen=True, slots=True, repr=False)
class Review:
    """What the page offers today.

    Attributes:
        incident: The ID of the first incident that is not solved and has not been passed over.
        is_opened: Whether the learner has seen that incident.
        exam: The ID of the next practice exam.
        topics: The title of each finished chapter, with its schedule.
        predictions: The due predictions to ask now, from alternating chapters, each with its due date.
        left: The number of those that wait for the next visit.
    """

    incident: str
    is_opened: bool
    exam: str
    topics: Mapping[str, Entry]
    predictions: tuple[tuple[Prediction, str], ...]
    left: int
    today: date | None

    def __repr__(self) -> str:
        return f"<Review: {len(self.predictions) + self.left} predictions due>"

    def _repr_html_(self) -> str:
        return element("div", self._incident(), self._topics(), self._predictions(), self._exam())

    def _incident(self) -> Html:
        task = find_task(self.incident)
        card = TaskCard(self.incident, task, task.variant(SELF_STUDY), has_text=True)
        if not self.is_opened:
            return card.html(has_button=True)
        another = f"{FOLDER}/incident-{int(self.incident.rpartition('-')[2]) + 1}"
        button = task_button(another, "Leave it, and take another", f"For another one, run `%task {another}`.")
        return fragment(card.html(has_button=True), element("div", button, style="margin-top:12px"))

    def _topics(self) -> Html:
        if not self.topics:
            return element("p", "You have not finished a chapter yet, so the faults are from chapter 1.")
        rows = [_row("th", "Topic", "Diagnosed without help", "Returns")]
        for title, entry in self.topics.items():
            returns = "today" if is_due(entry, self.today) else entry.get("due", "any time")
            rows.append(_row("td", title, "yes" if entry.get("solved") else "not yet", returns))
        return fragment(element("h2", "Your topics"), element("table", rows, style="margin-left:0"))

    def _predictions(self) -> Html:
        more = f"{self.left} more are due. They appear the next time that you open this page."
        return fragment(
            element("h2", "Predictions that you missed"),
            [element("div", _question(*one), style="margin-bottom:1.5em") for one in self.predictions],
            None if self.predictions else element("p", "None is due. If you miss one, it returns here on a later day."),
            element("p", more) if self.left else None,
        )

    def _exam(self) -> Html:
        about = "Three faults at once in the reference shop, with a timer, and without hints or pictures."
        return fragment(element("h2", "Practice exam"), element("p", about), task_button(self.exam, "Open the exam"))


def todays_review(progress: Progress, today: date | None = None) -> Review:
    """Return what the page offers to a learner."""
    numbers = finished_chapters(progress.read())
    with suppress(OSError):
        _retire_removed_items(progress, today)
    due = _due_predictions(progress, today)
    entries = progress.read()
    finished = [chapter for chapter in course_outline().chapters if chapter.number in numbers]
    incident = _next_id(f"{FOLDER}/incident", entries, lambda entry: entry.get("solved", False))
    return Review(
        incident=incident,
        is_opened=incident in entries,
        exam=_next_id(f"{FOLDER}/exam", entries, lambda entry: entry.get("best", 0) > 0),
        topics={chapter.title: entries.get(topic_key(chapter.exercises), {}) for chapter in finished},
        predictions=tuple(due[:MAX_PREDICTIONS]),
        left=len(due[MAX_PREDICTIONS:]),
        today=today,
    )


def _next_id(prefix: str, entries: Mapping[str, Entry], is_done: Callable[[Entry], bool]) -> str:
    """Return the last numbered task that the learner has opened, or the one after it if that is done."""
    unopened = next(number for number in count(2) if f"{prefix}-{number}" not in entries)
    last = f"{prefix}-{unopened - 1}"
    return f"{prefix}-{unopened}" if is_done(entries.get(last, {})) else last


def _retire_removed_items(progress: Progress, today: date | None) -> None:
    """End the schedule of what an update has removed, which the menu would count as due forever. Raises OSError."""
    known = {*course_predictions(), *(topic_key(topic.name) for topic in topics().values())}
    progress.merge({key: {"due": date.max.isoformat()} for key in due_items(progress, today) if key not in known})


def _due_predictions(progress: Progress, today: date | None) -> list[tuple[Prediction, str]]:
    """Return the due predictions with their dates, alternating between chapters."""
    by_chapter: dict[str, list[tuple[Prediction, str]]] = {}
    for key, entry in due_items(progress, today).items():
        if (prediction := course_predictions().get(key)) is not None:
            by_chapter.setdefault(prediction.page.chapter, []).append((prediction, entry["due"]))
    return [item for row in zip_longest(*by_chapter.values()) for item in row if item]


def _row(tag: str, *texts: str) -> Html:
    return element("tr", [element(tag, text, style="text-align:left") for text in texts])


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
