"""Finds the predictions in a lesson's text, for the votes, the slides and the book.

It reads the rendered text as js/src/labextension/lesson/predictions.js does, and so finds what a learner is offered.
"""

import html
import re
from collections.abc import Iterator, Sequence
from functools import cache
from html.parser import HTMLParser
from typing import TYPE_CHECKING, NamedTuple
from xml.etree.ElementTree import Element, SubElement, tostring

if TYPE_CHECKING:
    from markdown_it import MarkdownIt

LEAD = "Predict:"

_LETTER = re.compile(r"[A-Z]\. ")
_VERDICT = re.compile(r"<strong>(Correct|Incorrect)\.</strong>\s*")
_VOID_TAGS = ("br", "hr", "img", "input", "wbr")


class RenderedOption(NamedTuple):
    """An option. Its `label` has no letter, and its `reply` no verdict. Both are HTML."""

    letter: str
    label: str
    is_correct: bool
    reply: str


class RenderedPrediction(NamedTuple):
    """A `question` as HTML, without the word that introduces it, and its options."""

    question: str
    options: tuple[RenderedOption, ...]


def predictions_in_markdown(text: str) -> list[RenderedPrediction]:
    """Return the predictions in the source of a Markdown cell."""
    return predictions_in_html(_markdown().render(text)) if LEAD in text else []


def predictions_in_html(rendered: str) -> list[RenderedPrediction]:
    """Return each paragraph that begins with "Predict:", with the `<details>` after it that begin with a letter."""
    predictions = []
    for parent in _parse(rendered).iter():
        for index, paragraph in enumerate(parent):
            is_question = paragraph.tag == "p" and _text(paragraph).startswith(LEAD)
            if is_question and (options := tuple(_options(parent[index + 1 :]))):
                question = _content(paragraph).replace(LEAD, "", 1).removeprefix("<strong></strong>")
                predictions.append(RenderedPrediction(question.strip(), options))
    return predictions


def plain_text(rendered: str) -> str:
    """Return the text of some HTML, with its code between backticks."""
    return _text(_parse(re.sub(r"</?code\b[^>]*>", "`", rendered))).strip()


def _options(siblings: Sequence[Element]) -> Iterator[RenderedOption]:
    for details in siblings:
        summary = details.find(".//summary") if details.tag == "details" else None
        if summary is None or not _LETTER.match(_text(summary)):
            return
        verdict = details.find(".//blockquote//strong")
        is_correct = verdict is not None and _text(verdict) == "Correct."
        reply = "".join(map(_content, details.findall("blockquote")))
        label = _LETTER.sub("", _content(summary), count=1)
        yield RenderedOption(_text(summary)[0], label, is_correct, _VERDICT.sub("", reply, count=1).strip())


def _text(node: Element) -> str:
    return "".join(node.itertext())


def _content(node: Element) -> str:
    children = [tostring(child, encoding="unicode", method="html") for child in node]
    return html.escape(node.text or "", quote=False) + "".join(children)


@cache
def _markdown() -> MarkdownIt:
    from markdown_it import MarkdownIt  # A lesson's kernel starts without it.

    return MarkdownIt("commonmark").enable(["table", "strikethrough"])


def _parse(rendered: str) -> Element:
    builder = _TreeBuilder()
    builder.feed(rendered)
    builder.close()
    return builder.open_elements[0]


class _TreeBuilder(HTMLParser):
    """Builds a tree from HTML. Beautiful Soup would do that, but only the book depends on it."""

    def __init__(self) -> None:
        super().__init__()
        self.open_elements = [Element("root")]

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        node = SubElement(self.open_elements[-1], tag, {name: value or "" for name, value in attrs})
        if tag not in _VOID_TAGS:
            self.open_elements.append(node)

    def handle_endtag(self, tag: str) -> None:
        for depth in reversed(range(1, len(self.open_elements))):
            if self.open_elements[depth].tag == tag:
                del self.open_elements[depth:]
                return

    def handle_data(self, data: str) -> None:
        parent = self.open_elements[-1]
        if len(parent):
            parent[-1].tail = (parent[-1].tail or "") + data
        else:
            parent.text = (parent.text or "") + data
