"""Renders what a learner was asked and what they answered, for their report and for the review page."""

import re
from collections.abc import Mapping
from functools import lru_cache

from markdown_it import MarkdownIt

from k8scourse.grading.classroom.assigned import received, statement
from k8scourse.grading.classroom.written import GradedItem, WrittenQuestion
from k8scourse.grading.html import Html, element
from k8scourse.grading.sanitize import printable
from k8scourse.session.actions import HEADER
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.model import Task

MAX_SHOWN_LENGTH = 100_000
"""The number of characters of an answer that a page shows."""

_LOG_TITLE = "# The commands, the saved files and the pauses, in order."
_HERE_DOCUMENT = re.compile(r"""(?<!<)<<-? ?['"]?(\w+)""")
_MARKDOWN = MarkdownIt("commonmark", {"html": False}).enable("table").disable("image")


def task_text(item: GradedItem, seed: str) -> Html:
    """Render a question, or the text and the goals of one variant of an exercise."""
    if isinstance(item, WrittenQuestion):
        return _render(item.question)
    texts = dict.fromkeys(entry.text for entry in reversed(received(item, seed))) or [
        statement(item, item.variant(seed))
    ]
    return _render("\n\n**Before a correction, the task was:**\n\n".join(texts))


def answer_key(item: GradedItem, seed: str) -> list[Html]:
    """Render the faults that a learner had in an exam, with the expected values and the fixes."""
    if not isinstance(item, Exam):
        return []
    text = item.assigned[seed].faults if seed in item.assigned else item.answer_key(item.variant(seed))
    return [element("h3", "Faults and fixes"), _render(text)]


@lru_cache(maxsize=1024)
def _render(markdown: str) -> Html:
    return Html(_MARKDOWN.render(printable(markdown)))


def answer_text(item: GradedItem, answers: Mapping[str, str]) -> list[Html]:
    """Render each part of an answer as plain text."""
    style = "code" if isinstance(item, Task) else "written"
    return [
        element(
            "div", element("p", f"Part {part}", class_="facts") if part else None, listing(_introduced(text), style)
        )
        for part, text in answers.items()
    ]


def _introduced(text: str) -> str:
    """Give a log a title for readers, and a here-document the prompt of bash. The lines keep their numbers."""
    if not text.startswith(HEADER):
        return text
    lines = [_LOG_TITLE]
    last_line = ""
    for line in text.split("\n")[1:]:
        is_typed = line.startswith("$ ")
        lines.append(f">{line[1:]}" if is_typed and last_line else line)
        if line == last_line:
            last_line = ""
        elif is_typed and not last_line and (found := _HERE_DOCUMENT.search(line)):
            last_line = f"$ {found[1]}"
    return "\n".join(lines)


def listing(text: str, style: str = "code") -> Html:
    """Render untrusted text, shortened if it is very long."""
    rest = len(text) - MAX_SHOWN_LENGTH
    return element("pre", text[:MAX_SHOWN_LENGTH], f"\n[{rest} more characters]" if rest > 0 else None, class_=style)
