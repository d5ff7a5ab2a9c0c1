"""Generates a reveal.js presentation from the lessons of a chapter.

Each lesson contributes its figures, one prediction to vote on, and the commands that demonstrate the answer.
A presentation is one file that needs no network.
"""

import html
import json
import posixpath
import re
from base64 import b64encode
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any
from urllib.parse import unquote

from markdown_it import MarkdownIt
from pygments import highlight
from pygments.formatters.html import HtmlFormatter
from pygments.lexers import get_lexer_by_name

from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_file
from k8scourse.content.outline import Chapter, Page
from k8scourse.content.predictions import RenderedPrediction, predictions_in_markdown
from k8scourse.publishing.experiment_page import Recording, course_experiments, experiments_file
from k8scourse.views.drawing.markup import Child, Html, element, join_html
from k8scourse.widgets.bundle import inlined

_LONG_LISTING = 21
"""The number of lines above which a file is shown in two columns."""

_MARKDOWN = MarkdownIt("commonmark").enable("table")
_FIGURE = re.compile(r"!\[(.*?)\]\(([^\s:]+\.svg)\)", re.S)
_COURSE_LINK = re.compile(r"(?<!!)\[([^\]]*)\]\((?!https?:)[^)]*\)")


def write_presentations(folder: Path, recordings: Sequence[Recording]) -> None:
    """Write a presentation for each chapter, which begins with its experiments. Raises ContentNotFoundError."""
    pages = {recording.name: experiments_file([recording]) for recording in recordings}
    folder.mkdir(exist_ok=True)
    for chapter in course_outline().chapters:
        text = presentation(chapter, [pages[name] for name in course_experiments([chapter])])
        (folder / presentation_file(chapter)).write_text(text, "utf-8")


def presentation_file(chapter: Chapter) -> str:
    """Return the name of a chapter's presentation."""
    return f"{chapter.file.partition('/')[0]}.html"


def presentation(chapter: Chapter, experiments: Sequence[str] = ()) -> str:
    """Return the HTML file for a chapter. Each of *experiments* is an HTML file that gets a slide at the beginning.

    Raises:
        ContentNotFoundError: If the package was built without JavaScript.
    """
    links = []
    slides = [element("section", element("iframe", srcdoc=page, title="Experiment")) for page in experiments]
    for number, page in enumerate(chapter.lessons, 1):
        if own := _lesson_slides(page):
            links.append(element("li", element("a", page.title, href=f"#/lesson-{number}"), value=str(number)))
            slides += [element("section", own[0], id=f"lesson-{number}"), *(element("section", one) for one in own[1:])]
    title = f"{course_outline().chapters.index(chapter) + 1}. {chapter.title}"
    slides.insert(0, element("section", element("h1", title), element("ol", links, class_="lessons")))
    head = (
        element("meta", charset="utf-8"),
        element("meta", name="viewport", content="width=device-width, initial-scale=1"),
        element("title", title),
        element("style", inlined("slides.css")),
    )
    deck = element("div", element("div", slides, class_="slides"), class_="reveal")
    body = element("body", deck, element("script", inlined("slides.js"), type="module"), class_="k8s-theme")
    return f"<!DOCTYPE html>\n{element('html', element('head', *head), body, lang='en')}\n"


def _lesson_slides(page: Page) -> list[list[Child]]:
    """Return the content of each slide. The speaker notes have the text that leads to it."""
    path = content_file("notebooks", page.file)
    cells = json.loads(path.read_bytes())["cells"]
    sources = [_COURSE_LINK.sub(r"\1", "".join(cell["source"])) for cell in cells]
    slides: list[list[Child]] = []
    has_prediction = False
    for index, source in enumerate(sources):
        text = source.partition("**Predict:**")[0]
        notes = element("aside", _markdown(_FIGURE.sub("", text)), class_="notes")
        for description, file in _FIGURE.findall(text):
            slides.append([element("h2", page.title), _figure(page, file, description), notes])
        if not has_prediction and (predictions := predictions_in_markdown(source)):
            has_prediction = True
            magic, _, manifest = sources[index - 1].partition("\n")
            if magic.startswith("%%manifest"):
                slides.append([element("h2", page.title), _listing(magic.split()[-1], manifest), notes])
            slides.append([element("h2", f"Predict: {page.title}"), _prediction(predictions[0]), notes])
            if "".join(sources[index + 1 : index + 2]).startswith("%%shell"):
                slides.append([element("h2", f"Demonstration: {page.title}"), _transcript(cells[index + 1])])
    return slides


def _markdown(text: str) -> Html:
    return Html(_MARKDOWN.render(text))


def _figure(page: Page, link: str, description: str) -> Html:
    path = content_file("notebooks", posixpath.normpath(posixpath.join(posixpath.dirname(page.file), unquote(link))))
    source = f"data:image/svg+xml;base64,{b64encode(path.read_bytes()).decode()}"
    return Html(f'<img src="{source}" alt="{html.escape(description)}">')


def _prediction(prediction: RenderedPrediction) -> Html:
    """Render a question with its options. The correct one appears at the next key press."""
    answers = []
    for option in prediction.options:
        if option.is_correct:
            answers.append(Html(option.reply.replace("<p>", f"<p><strong>{option.letter}.</strong> ", 1)))
    choices = [element("p", f"{option.letter}. ", Html(option.label)) for option in prediction.options]
    question = element("p", Html(prediction.question))
    return element("div", question, choices, element("div", answers, class_="answer fragment") if answers else None)


def _listing(name: str, text: str) -> Html:
    language = "docker" if "Dockerfile" in name else "yaml" if name.endswith((".yaml", ".yml")) else "text"
    code = highlight(f"# {name}\n{text}", get_lexer_by_name(language), HtmlFormatter(nowrap=True))
    return element("pre", Html(code), class_="long" if text.count("\n") > _LONG_LISTING else None)


def _transcript(cell: Mapping[str, Any]) -> Html:
    text = "".join("".join(output.get("data", {}).get("text/plain", "")) for output in cell["outputs"])
    text = text or "".join(cell["source"]).partition("\n")[2]  # A teacher's lessons are published without outputs.
    lines: list[Child] = [element("b", line) if line.startswith(("$ ", "> ")) else line for line in text.splitlines()]
    return element("pre", join_html("\n", lines), class_="terminal")
