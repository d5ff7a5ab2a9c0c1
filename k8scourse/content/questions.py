"""Reads what lessons ask: predictions, and questions to explain. Both are Markdown, so that they need no kernel.

docs/your-own-course.md describes their form. `learner/lesson_answers.py` reads what a learner has answered.
"""

import hashlib
import json
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import count
from pathlib import Path
from typing import Any, NamedTuple

from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import OwnCourse, content_file, own_course
from k8scourse.content.outline import Chapter, Outline, Page
from k8scourse.content.predictions import plain_text, predictions_in_markdown
from k8scourse.content.routes import Route

EXPLANATIONS_FOLDER = "explanations"
"""The folder, inside the working folder, that has a file for each answer to a question."""
INTERVIEW_PAGE = "interview.ipynb"

_QUESTION = re.compile(r"(?ms)^\*\*Explain it:\*\*\s+(.*?)\s*<details([^>]*)>.*?</summary>\s*(.*?)\s*</details>")
_OWN_ID = re.compile(r"""\sid=["']([^"']+)""")
_CONTEXT_CELLS = 2


class Option(NamedTuple):
    """A possible answer, and the explanation that the learner reads after choosing it."""

    text: str
    is_correct: bool
    reply: str

    @property
    def id(self) -> str:
        """What is recorded when it is chosen. It stays the same if the options are put into another order."""
        return option_key(self.text)


class Prediction(NamedTuple):
    """A question, with the commands and manifests that come just `before` it and the ones that it is about."""

    page: Page
    question: str
    options: tuple[Option, ...]
    before: tuple[str, ...]
    after: str

    @property
    def id(self) -> str:
        """Its key in the progress. Rewording makes it another prediction, to which no earlier choice applies."""
        return prediction_key(self.question, (option.text for option in self.options))


class Question(NamedTuple):
    """A question to answer in one's own words. Its `text` and its `good_answer` are Markdown."""

    page: Page
    id: str
    """The name of its lesson, as in taints/dedicated-nodes, or else its chapter's and the `id` of its `<details>`."""
    text: str
    good_answer: str

    @property
    def answer_file(self) -> str:
        """The file, relative to the working folder, with what the learner wrote in the lesson."""
        return f"{EXPLANATIONS_FOLDER}/{self.id.replace('/', '.')}.md"

    @property
    def later_answer_file(self) -> str:
        """The file with what they wrote when a later chapter asked again."""
        return f"{self.answer_file.removesuffix('.md')}.again.md"


def prediction_key(question: str, options: Iterable[str]) -> str:
    """Return the key under which a prediction is recorded. Its Markdown and its rendered text have the same key."""
    letters = re.sub(r"[\W_]", "", "".join([question, *sorted(re.sub(r"[\W_]", "", option) for option in options)]))
    return f"prediction/{_digest(letters)}"


def option_key(text: str) -> str:
    """Return the same for an option. Signs count here, because they may be all that tells two options apart."""
    return _digest(re.sub(r"[\s`*_]", "", text))


def course_predictions() -> Mapping[str, Prediction]:
    """Return the predictions of the course that is in use, by ID and in reading order.

    Lessons that a teacher has left out are included, because links and assignments can lead to them.

    Raises:
        K8sCourseError: If `course_outline` cannot read the course.
    """
    return _course_predictions(own_course())


@lru_cache(maxsize=2)
def _course_predictions(_use: OwnCourse | None) -> Mapping[str, Prediction]:
    predictions = {}
    for page in _all_pages(course_outline()):
        predictions |= {prediction.id: prediction for prediction in _read_predictions(page)}
    return predictions


def course_questions() -> Mapping[str, Question]:
    """Return the questions to explain, by ID. Like `course_predictions`, this includes lessons that are left out.

    Raises:
        K8sCourseError: If `course_outline` cannot read the course.
    """
    outline = course_outline()
    return _questions(outline, {page.file: content_file("notebooks", page.file) for page in _all_pages(outline)})


def asked_beside(tasks: Collection[str]) -> tuple[list[Prediction], list[Question]]:
    """Return the predictions and the questions of the lessons that have one of the *tasks*, which are given by ID.

    Raises:
        K8sCourseError: If `course_outline` cannot read the course.
    """
    pages = [page for page in _all_pages(course_outline()) if any(task in tasks for task in page.tasks)]
    predictions = [prediction for page in pages for prediction in _read_predictions(page)]
    questions = [question for question in course_questions().values() if question.page in pages] if pages else []
    return predictions, questions


def _questions(outline: Outline, notebooks: Mapping[str, Path]) -> dict[str, Question]:
    questions: dict[str, Question] = {}
    for page in _all_pages(outline):
        for question in _read_questions(page, notebooks[page.file]):
            numbered = (question.id if number == 1 else f"{question.id}-{number}" for number in count(1))
            free_id = next(name for name in numbered if name not in questions)
            questions[free_id] = question._replace(id=free_id)
    return questions


def questions_on_path(chapter: Chapter, questions: Iterable[Question]) -> list[Question]:
    """Return those of *questions* that are in a chapter's core lessons, in the order of these."""
    return _questions_in([page for page in chapter.pages if page.core], questions)


def _questions_in(pages: Sequence[Page], questions: Iterable[Question]) -> list[Question]:
    files = [page.file for page in pages]
    asked = [question for question in questions if question.page.file in files]
    return sorted(asked, key=lambda question: files.index(question.page.file))


def returning_questions(outline: Outline, route: Route, questions: Mapping[str, Question]) -> dict[str, list[Question]]:
    """Return the two earlier questions with which each chapter ends on a route, by the file of its last lesson there.

    One is from the chapter before, and one from the first, on which all others build. No question returns twice, and
    none comes from a lesson that the route omits.
    """
    returning = {}
    waiting: list[list[Question]] = []
    for chapter in outline.chapters:
        lessons = [page for page in chapter.lessons if page.name in route.lessons]
        if not lessons:
            continue
        chosen = []
        if waiting := [earlier for earlier in waiting if earlier]:
            # A chapter's main idea is rarely in its first lesson.
            chosen.append(waiting[-1].pop(len(waiting[-1]) // 2))
        if waiting := [earlier for earlier in waiting if earlier]:
            # Later lessons repeat the early ones anyway, and the very last may have just been read.
            chosen.append(waiting[0].pop(max(len(waiting[0]) - 2, 0)))
        # Even a learner who takes everything may skip an optional lesson.
        last = ([page for page in lessons if page.core] or lessons)[-1]
        returning[last.file] = chosen
        waiting.append(_questions_in(lessons, questions.values()))
    return returning


def questions_data(outline: Outline, notebooks: Mapping[str, Path]) -> list[dict[str, Any]]:
    """Return the questions as JSON data for the extension, with paths relative to the working folder.

    Args:
        outline: The outline.
        notebooks: The files from which it was read, as `notebook_files` returns them.
    """
    questions = _questions(outline, notebooks)
    returns_in: dict[str, dict[str, str]] = {name: {} for name in questions}
    for route in outline.routes:
        for file, returning in returning_questions(outline, route, questions).items():
            for question in returning:
                returns_in[question.id][route.name] = f"notebooks/{file}"
    return [
        {
            "lesson": f"notebooks/{question.page.file}",
            "text": question.text,
            "good_answer": question.good_answer,
            "answer_file": question.answer_file,
            "later_answer_file": question.later_answer_file,
            "returns_in": returns_in[question.id],
        }
        for question in questions.values()
    ]


def _all_pages(outline: Outline) -> list[Page]:
    return [page for chapter in outline.all_chapters for page in chapter.pages]


def _cells(notebook: Path) -> Sequence[Mapping[str, Any]]:
    return json.loads(notebook.read_bytes()).get("cells", ())


def _read_predictions(page: Page) -> Iterator[Prediction]:
    sources = ["".join(cell["source"]) for cell in _cells(content_file("notebooks", page.file))]
    shown = [index for index, source in enumerate(sources) if source.startswith(("%%shell", "%%manifest"))]
    for index, source in enumerate(sources):
        for prediction in predictions_in_markdown(source):
            options = tuple(
                Option(plain_text(option.label), option.is_correct, plain_text(option.reply))
                for option in prediction.options
            )
            before = [_listing(sources[at]) for at in shown if at < index][-_CONTEXT_CELLS:]
            after = _listing(sources[index + 1]) if index + 1 in shown else ""
            yield Prediction(page, plain_text(prediction.question), options, tuple(before), after)


def _read_questions(page: Page, notebook: Path) -> Iterator[Question]:
    chapter, _, lesson = page.name.partition("/")
    for cell in _cells(notebook):
        if cell["cell_type"] != "markdown":
            continue
        for text, attributes, good_answer in _QUESTION.findall("".join(cell["source"])):
            own_id = _OWN_ID.search(attributes)
            yield Question(page, f"{_slug(chapter)}/{_slug(own_id[1] if own_id else lesson)}", text, good_answer)


def _slug(name: str) -> str:
    """Return a name that can be part of a file name on every system."""
    return re.sub(r"[^\w-]+", "-", name.lower())


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:12]


def _listing(source: str) -> str:
    return source.removeprefix("%%shell\n").replace("%%manifest", "# File:", 1)
