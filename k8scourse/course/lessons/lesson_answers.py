"""Reads a learner's answers to what the lessons ask from their saved work, which may be hostile. Nothing is graded."""

import json
import unicodedata
from collections.abc import Callable, Iterable
from typing import NamedTuple

from k8scourse.content.questions import Option, Prediction, Question
from k8scourse.course.working_folder.location import FOLDER
from k8scourse.course.working_folder.progress import FILE, Entry, valid_entries
from k8scourse.host.encoding import decode_text

MAX_EXPLANATION_LENGTH = 2000

ReadFile = Callable[[str], bytes | None]
"""Returns the content of a path in a working folder or an archive, such as my-work/progress.json, or else None."""


class OwnWords(NamedTuple):
    """What a learner wrote in the lesson, and when a later chapter asked again. One of the two can be empty.

    They can change either after comparing it with the good answer. Escape both before you show them.
    """

    text: str
    later_text: str


def first_choices(read: ReadFile, predictions: Iterable[Prediction]) -> dict[str, Option]:
    """Return the option that the learner chose first, by the ID of each of *predictions* that they have answered.

    A damaged file has no choices, and an unknown option is left out.
    """
    entries = _progress(read)
    choices = {}
    for prediction in predictions:
        options = {option.id: option for option in prediction.options}
        choice = entries.get(prediction.id, {}).get("choice")
        if choice in options:
            choices[prediction.id] = options[choice]
    return choices


def explanations(read: ReadFile, questions: Iterable[Question]) -> dict[str, OwnWords]:
    """Return the learner's own words, by the ID of each of *questions* that they have answered.

    A text ends with "…" if it was longer than `MAX_EXPLANATION_LENGTH`, and has no control character but line breaks.
    """
    answered = {}
    for question in questions:
        explanation = OwnWords(_text(read(question.answer_file)), _text(read(question.later_answer_file)))
        if any(explanation):
            answered[question.id] = explanation
    return answered


def _progress(read: ReadFile) -> dict[str, Entry]:
    try:
        return valid_entries(json.loads(read(f"{FOLDER}/{FILE}") or b"{}"))
    except ValueError, RecursionError:
        return {}


def _text(content: bytes | None) -> str:
    text = decode_text(content or b"", errors="replace").replace("\t", " ").strip()
    if len(text) > MAX_EXPLANATION_LENGTH:
        text = text[:MAX_EXPLANATION_LENGTH] + "…"
    return "".join(filter(_is_shown, text)).strip()


def _is_shown(character: str) -> bool:
    return character == "\n" or unicodedata.category(character) != "Cc"
