"""Follows a route as a beginner does, and collects every text that they can meet, in order."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from html import unescape
from pathlib import Path
from typing import Any, Literal, NamedTuple

from k8scourse.content.folders import content_dir
from k8scourse.content.loader import find_task, load_solution
from k8scourse.content.outline import Page
from k8scourse.course import Attempt
from k8scourse.course.lessons.lesson_start import lesson_cluster, lesson_start
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.widgets import TaskWorkbench, Workbench
from k8scourse.widgets.live_picture import LivePicture
from tests.support.widgets.workbench import View

_SIGNPOSTS = re.compile(r"---\n|\*\*Documentation:|\*\*More practice:")
"""Cells that only name other pages."""
_OUTLOOKS = ("## How much time do you have?", "## Where to go from here")
"""From these headings on, a page names what lies beyond the route."""
_WORDING_KEYS = {
    "title", "task", "goal", "feedback", "text", "test", "show", "hints", "hint", "takeaway", "why",
    "symptom", "diagnose", "fix", "verify", "misconception", "outcome",
}  # fmt: skip


class Text(NamedTuple):
    """Something that the learner reads. Only a `verbatim` text is shown without being rendered as Markdown."""

    place: str
    text: str
    form: Literal["markdown", "verbatim"] = "markdown"


def texts_on(page: Page, mistakes: Mapping[str, Sequence[str]], folder: Path) -> Iterator[Text]:
    """Yield a page's paragraphs, commands, pictures and tasks. The output of real programs is left out.

    *mistakes* has further commands to try in a task, besides its wrong answers.
    """
    path = content_dir("notebooks") / page.file
    lesson = None
    # A command may show something new, if the text below it gives the name. Its pictures count from the end of that.
    pictures: list[Text] = []
    has_run = False
    for number, cell in enumerate(json.loads(path.read_bytes())["cells"]):
        source = "".join(cell["source"])
        place = f"{page.file}, cell {number}"
        magic, _, body = source.partition("\n")
        if source.startswith(_OUTLOOKS):
            return
        if cell["cell_type"] == "code" and has_run:
            yield from pictures
            pictures.clear()
        if source.startswith("!["):
            pictures += _prose(source, path.parent, place)
        elif cell["cell_type"] == "markdown":
            yield from _prose(source, path.parent, place)
        elif magic.startswith("%task"):
            name = magic.split()[1]
            yield from _task(name, mistakes.get(name, ()), folder)
            yield Text(place, _words_in("".join(cell["outputs"][-1]["data"]["text/html"])), "verbatim")
        elif body.startswith("%lesson"):
            name = body.split()[1]
            start = lesson_start(name, {})
            lesson = View(Workbench(lesson_cluster(name, start), panels=start.options["panels"]))
            pictures += _pictures(lesson, place)
        elif lesson and magic.startswith("%%manifest"):
            lesson.workbench.cluster.workspace.write_text(magic.split()[1], f"{body}\n")
        elif lesson and magic == "%%shell":
            yield Text(place, body)
            for line in body.splitlines():
                lesson.workbench.cluster.terminal().run(line)
            has_run = True
            pictures += _pictures(lesson, place)
    yield from pictures


def _prose(source: str, folder: Path, place: str) -> Iterator[Text]:
    if _SIGNPOSTS.match(source):
        return
    for paragraph in re.sub(r"(?s)```.*?```", "", source).split("\n\n"):
        if not paragraph.startswith("#"):  # A heading names what its section is about to teach.
            yield Text(place, re.sub(r"\]\([^)]*\)|</?\w[^>]*>", " ", paragraph))
        for diagram in re.findall(r"\]\(([^)]+\.svg)\)", paragraph):
            labels = re.findall(r">([^<]+)</text>", (folder / diagram).read_text(encoding="utf-8"))
            yield Text(f"{place}, diagram", "\n".join(labels), "verbatim")


def _task(name: str, mistakes: Sequence[str], folder: Path) -> Iterator[Text]:
    task = find_task(name)
    solution = load_solution(task)
    yield Text(name, task.raw["task"])
    for text in wording([task.raw, task.solution]):
        yield Text(name, text)
    answers = [*mistakes, *(wrong.answer for wrong in solution.wrong), solution.solution]
    for number, answer in enumerate(["", *answers]):
        attempt = Attempt.open(name, folder / name / str(number))
        view = View(TaskWorkbench(attempt))
        view.wait_until_current()
        for line in as_answers(task, answer, attempt.variant)[""].splitlines():
            view.run(line)
            view.wait_until_current()
        view.check()
        yield from _feedback(view.wait_until_current(), f"{name}, Check of answer {number}")
        yield from _pictures(view, f"{name}, answer {number}")


def wording(value: Any, key: str = "") -> Iterator[str]:
    """Yield the sentences in a task's definition, for all of its variants."""
    if isinstance(value, str) and key in _WORDING_KEYS and not value.startswith("kubectl "):
        yield value
    elif isinstance(value, Mapping):
        for name, item in value.items():
            yield from wording(item, name)
    elif isinstance(value, list | tuple):
        for item in value:
            yield from wording(item, key)


def _feedback(card: Mapping[str, Any], place: str) -> Iterator[Text]:
    for warning in card["warnings"]:
        yield Text(place, warning["text"])
    for problem in card["problems"]:
        yield Text(place, problem["heading"])
        yield Text(place, problem["text"], "verbatim")
    for goal in card["goals"]:
        for line in goal["feedback"]:
            yield Text(place, line)
        if diagnosis := goal["diagnosis"]:
            steps = [step for step in diagnosis["remedy"] if isinstance(step, str)]
            for line in (diagnosis["observed"], *diagnosis["explanation"], *steps, *diagnosis["steps"]):
                yield Text(place, line)


def _pictures(view: View, place: str) -> Iterator[Text]:
    """Yield what the first picture has played, and then what each tab shows, also of a selected object."""
    panels = view.workbench.panels
    cluster = view.workbench.cluster
    titles = panels.describe(cluster)["titles"]
    for title in (*titles, titles[0]):
        panels.select(title, cluster)
        panels.update(cluster)
        shown = [panels.static_html()]
        if isinstance(picture := panels.shown, LivePicture):
            shown.append(picture.present.get("invitation", ""))
            for step in (*picture.story, *(picture.test["steps"] if picture.test else ())):
                shown += [step["scene"], step["caption"]]
        for markup in dict.fromkeys(shown):
            yield Text(f"{place}, picture {title}", _words_in(markup), "verbatim")
        if isinstance(picture, LivePicture):
            yield from _selections(picture, f"{place}, picture {title}")


def _selections(picture: LivePicture, place: str) -> Iterator[Text]:
    """Yield what the picture says about each object that the learner can select."""
    select = picture.message_handlers()["details"]
    for key in dict.fromkeys(re.findall(r'data-key="([^"]+)"', picture.present["scene"])):
        yield Text(f"{place}, selecting {key}", _words_in(select({"key": unescape(key)})["html"]), "verbatim")


def _words_in(markup: str) -> str:
    text = re.sub(r"(?s)<style.*?</style>|<[^>]*>", " ", markup.replace("<wbr>", ""))
    return " ".join(unescape(text).split())
