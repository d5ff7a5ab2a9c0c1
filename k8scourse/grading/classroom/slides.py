"""Generates a reveal.js presentation from the lessons of a chapter.

A slide shows the definitions, lists, tables, figures, manifests, commands, predictions and tasks of a lesson. The
other text becomes speaker notes. A presentation is one file that needs no network.
"""

from __future__ import annotations

import html
import json
import re
from base64 import b64encode
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from importlib import resources
from pathlib import Path
from typing import Any

from markdown_it import MarkdownIt
from pygments import highlight
from pygments.formatters.html import HtmlFormatter
from pygments.lexers import get_lexer_by_name

from k8scourse.course.content import ContentNotFoundError, content_dir
from k8scourse.course.loader import find_task
from k8scourse.course.outline import Chapter, Page
from k8scourse.course.tasks.variants import SELF_STUDY
from k8scourse.grading.reports.task_and_answer import task_text
from k8scourse.views.drawing.markup import Child, Html, element, join_html

MAX_LINES = 14
"""The estimated lines of text after which a new slide begins. The browser shrinks a slide that is still too long."""

_LINE_LENGTH = 75
_LONG_LISTING = 21
"""The number of lines above which a file is shown in two columns."""

_MARKDOWN = MarkdownIt("commonmark").enable("table")
_OPTION = re.compile(r"<summary>([A-Z]\. .*?)</summary>\s*> \*\*(Correct|Incorrect)\.\*\*(.*?)</details>", re.S)
_FIGURE = re.compile(r"!\[(.*)\]\((\S+\.svg)\)", re.S)
_COURSE_LINK = re.compile(r"(?<!!)\[([^\]]*)\]\((?!https?:)[^)]*\)")
_SENTENCE_END = re.compile(r"(?<=[.?])\s+(?=[A-Z`*])")
_BACK_REFERENCE = re.compile(r"\b(it|its|they|them|their|this|these|both|such|then|instead)\b", re.I)
_PAGE_FURNITURE = ("---", "Previous:", "**Next:", "**Documentation:")


@dataclass(slots=True)
class _Slide:
    title: str
    content: list[Html] = field(default_factory=list)
    notes: list[Html] = field(default_factory=list)
    lines: float = 0


def presentation(chapter: Chapter) -> str:
    """Return the HTML file for a chapter.

    Raises:
        ContentNotFoundError: If the package was built without JavaScript.
    """
    lessons = chapter.pages[1:]
    links = [
        element("li", element("a", page.title, href=f"#/lesson-{number}")) for number, page in enumerate(lessons, 1)
    ]
    title = f"{chapter.number}. {chapter.title}"
    slides = [element("section", element("h1", title), element("ol", links, class_="lessons"))]
    for number, page in enumerate(lessons, 1):
        slides += _Lesson(page).render(number)
    head = (
        element("meta", charset="utf-8"),
        element("meta", name="viewport", content="width=device-width, initial-scale=1"),
        element("title", title),
        element("style", _bundled("slides.css")),
    )
    deck = element("div", element("div", slides, class_="slides"), class_="reveal")
    body = element("body", deck, element("script", _bundled("slides.js"), type="module"))
    return f"<!DOCTYPE html>\n{element('html', element('head', *head), body, lang='en')}\n"


def _bundled(name: str) -> Html:
    file = resources.files("k8scourse").joinpath("widgets", "static", name)
    if not file.is_file():
        raise ContentNotFoundError("slides need the JavaScript bundle; reinstall k8scourse without K8SCOURSE_NO_JS")
    # Either sequence in a string would change where the browser ends the script.
    return Html(file.read_text("utf-8").replace("</script", "<\\/script").replace("<!--", "\\x3C!--"))


class _Lesson:
    """Divides the cells of one notebook into slides."""

    def __init__(self, page: Page) -> None:
        self._page = page
        self._path = content_dir("notebooks") / page.file
        self._heading = page.title
        self._is_new_section = True
        self._slides = [_Slide(page.title)]
        self._notes: list[Html] = []
        for cell in json.loads(self._path.read_text("utf-8"))["cells"]:
            source = "".join(cell["source"])
            if cell["cell_type"] == "markdown":
                self._add_markdown(_COURSE_LINK.sub(r"\1", source))
            else:
                self._add_code(source, cell.get("outputs", ()))
        self._slides[-1].notes += self._notes

    def render(self, number: int) -> Iterator[Html]:
        """Yield the title slide, and the slides that have content."""
        facts = f"Lesson {number} · about {self._page.minutes} minutes"
        yield element("section", element("h1", self._page.title), element("p", facts), id=f"lesson-{number}")
        for slide in (slide for slide in self._slides if slide.content):
            title = element("h2", Html(_MARKDOWN.renderInline(slide.title)))
            yield element("section", title, slide.content, element("aside", slide.notes, class_="notes"))

    def _add(self, content: Html, lines: float, *, alone_as: str = "") -> None:
        """Add to the last slide if it has room and the same title, or else to a new one."""
        slide, title = self._slides[-1], alone_as or self._heading
        if alone_as or slide.title != title or (slide.content and slide.lines + lines > MAX_LINES):
            slide = _Slide(title)
            self._slides.append(slide)
        slide.content.append(content)
        slide.lines += lines
        slide.notes += self._notes
        self._notes = []

    def _add_markdown(self, source: str) -> None:
        text, is_prediction, prediction = source.partition("**Predict:**")
        lines = text.splitlines()
        blocks = [token.map for token in _MARKDOWN.parse(text) if token.level == 0 and token.map]
        paragraphs = ["\n".join(lines[start:end]).strip() for start, end in blocks]
        for block, following in zip(paragraphs, [*paragraphs[1:], ""], strict=False):
            self._add_block(block, introduces_list=following.startswith(("- ", "1. ", "|", "```")))
        if is_prediction:
            self._add(_prediction(prediction), MAX_LINES, alone_as="Predict")

    def _add_block(self, block: str, *, introduces_list: bool) -> None:
        if block.startswith("#"):
            self._heading = block.lstrip("# ")
        elif figure := _FIGURE.fullmatch(block):
            self._add(_figure(self._path.parent / figure[2], figure[1]), MAX_LINES - 3)
        elif block.startswith(("- ", "1. ", "|", "```")):
            self._add(_markdown(block), _height(block))
        elif not block.startswith(_PAGE_FURNITURE):
            self._notes.append(_markdown(block))
            if shown := _key_sentences(block, is_first=self._is_new_section, introduces_list=introduces_list):
                if introduces_list and self._slides[-1].lines + _height(shown) > MAX_LINES / 2:
                    self._slides.append(_Slide(self._heading))  # The introduction stays with its list.
                self._add(_markdown(shown), _height(shown))
        self._is_new_section = block.startswith("#")

    def _add_code(self, source: str, outputs: Sequence[Mapping[str, Any]]) -> None:
        magic, _, body = source.partition("\n")
        words = magic.split()
        if words[:1] == ["%task"]:
            task = find_task(words[1])
            self._add(task_text(task, SELF_STUDY), MAX_LINES, alone_as=f"Your turn: {task.title}")
        elif words[:1] == ["%%manifest"]:
            self._add(_listing(words[-1], body), 0.75 * len(body.splitlines()) + 2)
        elif words[:1] == ["%%shell"]:
            printed = "".join("".join(output.get("data", {}).get("text/plain", "")) for output in outputs) or body
            self._add(_transcript(printed), 0.75 * len(printed.splitlines()) + 1)
        elif not source.startswith("%"):
            self._notes.append(element("p", "Show this in the lesson: ", element("code", source)))


def _key_sentences(paragraph: str, *, is_first: bool, introduces_list: bool) -> str:
    """Return the sentences that open a section, define a term or lead to a list, with those that they refer to."""
    if paragraph.startswith(("<", ">", "**On a real cluster")):
        return ""
    sentences = _SENTENCE_END.split(paragraph)
    chosen = {index for index, sentence in enumerate(sentences) if re.search(r"\*\*.+\*\*", sentence)}
    chosen |= {0} if is_first else set()
    chosen |= {len(sentences) - 1} if introduces_list else set()
    for index in reversed(range(1, len(sentences))):
        if index in chosen and _BACK_REFERENCE.search(sentences[index]):
            chosen.add(index - 1)
    return " ".join(sentences[index] for index in sorted(chosen))


def _markdown(text: str) -> Html:
    return Html(_MARKDOWN.render(text))


def _height(text: str) -> float:
    return sum(1 + len(line) // _LINE_LENGTH for line in text.splitlines()) + 0.4


def _figure(path: Path, description: str) -> Html:
    source = f"data:image/svg+xml;base64,{b64encode(path.read_bytes()).decode()}"
    return Html(f'<img src="{source}" alt="{html.escape(description)}">')


def _prediction(text: str) -> Html:
    """Render a question with its options. The correct one appears at the next key press."""
    options = _OPTION.findall(text)
    answers = [
        _markdown(f"**{label[0]}.** {reply.strip()}") for label, verdict, reply in options if verdict == "Correct"
    ]
    choices = [element("p", Html(label)) for label, _, _ in options]
    question = _markdown(text.partition("<details")[0].strip())
    return element("div", question, choices, element("div", answers, class_="answer fragment") if answers else None)


def _listing(name: str, text: str) -> Html:
    language = "docker" if "Dockerfile" in name else "yaml" if name.endswith((".yaml", ".yml")) else "text"
    code = highlight(f"# {name}\n{text}", get_lexer_by_name(language), HtmlFormatter(nowrap=True))
    return element("pre", Html(code), class_="long" if text.count("\n") > _LONG_LISTING else None)


def _transcript(text: str) -> Html:
    lines: list[Child] = [element("b", line) if line.startswith(("$ ", "> ")) else line for line in text.splitlines()]
    return element("pre", join_html("\n", lines), class_="terminal")
