"""The prediction questions of the lessons. They are written in Markdown, so that they need no kernel."""

from __future__ import annotations

import hashlib
import html
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from typing import NamedTuple

from k8scourse.course.content import content_file
from k8scourse.course.outline import Page, course_outline

_PREDICTION = re.compile(r"\*\*Predict:\*\* (.*?)\n\n((?:<details[^>]*><summary>[A-Z]\. .*?</details>\s*)+)", re.S)
_OPTION = re.compile(r"<summary>[A-Z]\. (.*?)</summary>\s*> \*\*(Correct|Incorrect)\.\*\* (.*?)\s*</details>", re.S)
_LINK = re.compile(r"\[([^\]]*)\]\([^)]*\)")
_CONTEXT_CELLS = 2


class Option(NamedTuple):
    """A possible answer, and the explanation that the learner reads after choosing it."""

    text: str
    is_correct: bool
    reply: str


class Prediction(NamedTuple):
    """A question, with the commands and manifests that come just `before` it and the ones that it is about."""

    page: Page
    question: str
    options: tuple[Option, ...]
    before: tuple[str, ...]
    after: str


def prediction_key(question: str, options: Iterable[str]) -> str:
    """Return the key under which a prediction is recorded. Its Markdown and its rendered text have the same key."""
    letters = re.sub(r"[\W_]", "", "".join([question, *sorted(re.sub(r"[\W_]", "", option) for option in options)]))
    return f"prediction/{hashlib.sha256(letters.encode()).hexdigest()[:12]}"


@cache
def course_predictions() -> Mapping[str, Prediction]:
    """Return the predictions of the course by key."""
    pages = (page for chapter in course_outline().all_chapters for page in chapter.pages)
    found = (prediction for page in pages for prediction in _read_predictions(page))
    return {prediction_key(one.question, (option.text for option in one.options)): one for one in found}


def _read_predictions(page: Page) -> Iterator[Prediction]:
    cells = json.loads(content_file("notebooks", page.file).read_text("utf-8"))["cells"]
    sources = ["".join(cell["source"]) for cell in cells]
    shown = [index for index, source in enumerate(sources) if source.startswith(("%%shell", "%%manifest"))]
    for index, source in enumerate(sources):
        for question, block in _PREDICTION.findall(source):
            options = tuple(
                Option(html.unescape(re.sub("</?code>", "`", text)), verdict == "Correct", _plain(reply))
                for text, verdict, reply in _OPTION.findall(block)
            )
            before = [_listing(sources[at]) for at in shown if at < index][-_CONTEXT_CELLS:]
            after = _listing(sources[index + 1]) if index + 1 in shown else ""
            yield Prediction(page, _plain(question), options, tuple(before), after)


def _plain(markdown: str) -> str:
    return _LINK.sub(r"\1", markdown).replace("**", "")


def _listing(source: str) -> str:
    return source.removeprefix("%%shell\n").replace("%%manifest", "# File:", 1)
