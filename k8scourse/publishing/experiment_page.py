"""Writes experiments as HTML that needs neither a kernel nor a network.

The simulator plays every setting of the controls now, and the page looks the results up. It draws them with the same
code as the notebook. See js/src/chunks/experiments.js.
"""

import gzip
import json
import sys
from base64 import b64encode
from collections.abc import Mapping, Sequence
from contextlib import closing
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

from k8scourse.checking.starting_state import BrokenTaskError
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_file
from k8scourse.content.loader import find_experiment
from k8scourse.content.outline import Chapter, Page
from k8scourse.course.experiments.experiment import Experiment
from k8scourse.host.atomic import atomic_write
from k8scourse.kube.machinery.version import RELEASE
from k8scourse.publishing.pages import topic_figure
from k8scourse.tasks.model import Task
from k8scourse.views.drawing.markup import Html, element, fragment
from k8scourse.widgets.bundle import inlined, picture_styles
from k8scourse.widgets.experiment import ExperimentWidget

SITE_LINK = "lab/index.html?path="
"""What opens a notebook of the static site, between the site's address and the notebook's path."""
_COURSE = "k8scourse"
_SHARED_LENGTH = 200
"""A longer string, such as a scene or a visitor's page, is stored once. Its copies are too far apart for gzip."""
_FOLLOW_THEME = """
const dark = matchMedia("(prefers-color-scheme: dark)");
dark.onchange = () => (document.documentElement.dataset.jpThemeLight = !dark.matches);
dark.onchange();
"""


class Recording(NamedTuple):
    """The results of the experiment with the ID `name`, as the page reads them."""

    name: str
    packed: str


def course_experiments(chapters: Sequence[Chapter]) -> list[str]:
    """Return the IDs of the experiments in the chapters' pages, in their order."""
    return list(dict.fromkeys(page.experiment for chapter in chapters for page in chapter.pages if page.experiment))


def record_all(names: Sequence[str], cache: Path | None = None) -> list[Recording]:
    """Play every setting of the experiments, which takes some seconds for each.

    Args:
        names: Their IDs.
        cache: A folder that keeps the results until the experiment or the simulator changes.

    Raises:
        TaskNotFoundError: If there is no such experiment.
        InvalidScenarioFileError: If its file is invalid.
        BrokenTaskError: If its setup fails, or a control has no place in its file.
    """
    recordings = []
    for number, task in enumerate(list(map(find_experiment, names)), 1):
        stored = cache / task.grading_digest if cache else None
        if stored and stored.is_file():
            recordings.append(Recording(task.id, stored.read_text("ascii")))
            continue
        if sys.stderr.isatty() and len(names) > 1:
            print(f"Recording experiment {number} of {len(names)}: {task.id}", file=sys.stderr)
        packed = _record(task)
        if stored:
            stored.parent.mkdir(parents=True, exist_ok=True)
            with atomic_write(stored) as file:
                file.write(packed)
        recordings.append(Recording(task.id, packed))
    return recordings


def is_recorded(name: str, cache: Path) -> bool:
    """Return whether `record_all` would find an experiment in *cache*. Raises the errors of finding it."""
    return (cache / find_experiment(name).grading_digest).is_file()


def _record(task: Task) -> str:
    try:
        with closing(ExperimentWidget(Experiment(task))) as widget:
            return pack(widget.record())
    except ValueError as error:
        raise BrokenTaskError(f"{task.file.name}: {error}") from None


def pack(value: object) -> str:
    """Compress JSON data with many equal scenes into Base64 text, which js/src/packed.js reads."""
    strings: dict[str, int] = {}
    content = _with_shared_strings(value, strings)
    text = f"{json.dumps(list(strings))}\n{json.dumps(content, separators=(',', ':'))}"
    return b64encode(gzip.compress(text.encode(), mtime=0)).decode()


def _with_shared_strings(value: Any, strings: dict[str, int]) -> Any:
    if isinstance(value, str):
        return {"$": strings.setdefault(value, len(strings))} if len(value) > _SHARED_LENGTH else value
    if isinstance(value, Mapping):
        return {key: _with_shared_strings(item, strings) for key, item in value.items()}
    if isinstance(value, Sequence):
        return [_with_shared_strings(item, strings) for item in value]
    return value


def experiments_file(recordings: Sequence[Recording], link: str = "") -> str:
    """Return a whole HTML file. It takes the arguments of `experiments_section`, and raises its errors."""
    title = f"{course_outline().title or _COURSE}: experiments"
    if len(recordings) == 1:
        title = find_experiment(recordings[0].name).title
    head = (
        element("meta", charset="utf-8"),
        element("meta", name="viewport", content="width=device-width, initial-scale=1"),
        element("title", title),
        element("script", Html(_FOLLOW_THEME)),
    )
    # A single experiment shows its own title, and must fit a slide.
    heading = _header() if len(recordings) > 1 else element("h1", title, class_="k8s-ex-spoken")
    main = element("main", heading, experiments_section(recordings, link), _next_step(link))
    body = element("body", main, class_="k8s-theme k8s-ex-page")
    return f"<!DOCTYPE html>\n{element('html', element('head', *head), body, lang='en')}\n"


def experiments_section(recordings: Sequence[Recording], link: str = "", *, offers_lesson: bool = True) -> Html:
    """Return experiments with their script and styles, for the body of a page.

    Args:
        recordings: The experiments. If there are several, each gets a tab.
        link: The address that opens a notebook when its path is appended, such as "lab/index.html?path=", or "".
        offers_lesson: Whether a solved experiment links to its chapter's first notebook.

    Raises:
        ContentNotFoundError: If the package was built without JavaScript.
    """
    tabs = [_tab(recording.name) for recording in recordings]
    note = f"A simulator of Kubernetes {RELEASE} recorded the results of every setting when this page was built."
    return fragment(
        element("style", Html(picture_styles()), inlined("experiments.css")),
        element("nav", tabs, class_="k8s-ex-tabs", aria_label="Experiments") if len(tabs) > 1 else None,
        element("noscript", "The experiments need JavaScript."),
        element("div", [_panel(recording, link, offers_lesson) for recording in recordings], class_="k8s-ex-panels"),
        element("p", note, class_="k8s-ex-origin"),
        element("script", inlined("experiments.js"), type="module"),
    )


def _header() -> Html:
    title = course_outline().title
    name = element("h1", title or f"{_COURSE}: learn Kubernetes by trying it")
    instruction = "Press a ▶ button below the picture, then change the settings until every answer is Yes."
    return element("header", name, element("p", instruction))


def _next_step(link: str) -> Html:
    """Name the course, and say how to start it."""
    outline = course_outline()
    name = element("b", outline.title or _COURSE)
    if link:
        step = element("a", "Open the course", href=link + quote(f"notebooks/{outline.pages[0].file}"), target="_blank")
    else:
        step = "To go on, ask the sender for its folder, and run ", element("code", "python3 start.py"), " there."
    about = ", a Kubernetes course in Jupyter notebooks that needs no cluster. "
    return element("p", "This is a part of ", name, about, step, class_="k8s-ex-next")


def _place_of(name: str) -> tuple[Chapter, Page] | None:
    outline = course_outline()
    for chapter in (*outline.chapters, *outline.all_chapters):
        for page in chapter.pages:
            if page.experiment == name:
                return chapter, page
    return None


def _tab(name: str) -> Html:
    question = find_experiment(name).title
    place = _place_of(name)
    figure = content_file("notebooks", topic_figure(name.partition("/")[0]))
    picture = Html(f'<img src="data:image/svg+xml;base64,{b64encode(figure.read_bytes()).decode()}" alt="">')
    label = place[0].title if place and place[1].is_overview else question
    return element("button", picture, element("span", label), title=question)


def _panel(recording: Recording, link: str, offers_lesson: bool) -> Html:
    links = {}
    if link and (place := _place_of(recording.name)):
        chapter, page = place
        first_lesson = next(iter(chapter.lessons), page)
        links["data_notebook"] = link + quote(f"notebooks/{page.file}")
        if offers_lesson:
            links["data_lesson"] = link + quote(f"notebooks/{first_lesson.file}")
    packed = element("script", Html(recording.packed), type="application/gzip")
    return element("div", packed, data_experiment=recording.name, hidden="hidden", **links)
