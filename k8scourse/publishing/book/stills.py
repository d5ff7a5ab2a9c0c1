"""Runs a lesson, and records its live view for the book: a still, and the steps that have led to it.

The book draws them with the course's own code, so that they fit a phone and follow the dark theme.
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import chdir, contextmanager, redirect_stderr, redirect_stdout
from copy import copy
from io import StringIO
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from k8scourse.api import Cluster
from k8scourse.authoring.notebook_runner import temporary_shell
from k8scourse.content.folders import content_file
from k8scourse.content.outline import Page
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.messages.picture import PresentFrame, StoryStep
from k8scourse.publishing.book.listings import parse
from k8scourse.widgets.base import update_all
from k8scourse.widgets.live_picture import LivePicture
from k8scourse.widgets.panels import PANELS, LivePanel, find_panels, panel_names

Cell = Mapping[str, Any]

_SCREENSHOT = re.compile(r"^!\[(?P<caption>[^\]]+)\]\((?P<address>[./]*figures/stills/[^)]+)\)$", re.M)
_COMMENT = re.compile(r"<!-- live view: (?P<caption>.+?) -->", re.S)
_USUAL_CAPTION = "The cluster after these commands."
_MIN_UNMARKED_STEPS = 2
"""A single step only repeats the command."""


class Still(NamedTuple):
    """The live view after the commands that stand together above a Markdown cell.

    Attributes:
        caption: What it shows, as Markdown.
        screenshot: The address of the image in that cell, which the still replaces, or "".
        before: The view before the commands.
        steps: What the view has played.
        after: The view after the commands.
        html: The same, for a browser without JavaScript.
        commands: The positions of the commands' cells in the notebook.
    """

    caption: str
    screenshot: str
    before: PresentFrame
    steps: Sequence[StoryStep]
    after: PresentFrame
    html: str
    commands: range


def record_stills(pages: Iterable[Page]) -> dict[str, dict[int, Still]]:
    """Return what `stills_of` finds in each lesson, by its file."""
    notebooks = {}
    for page in pages:
        if not page.experiment:
            notebooks[page.file] = json.loads(content_file("notebooks", page.file).read_bytes())["cells"]
    stills = {file: stills_of(cells) for file, cells in notebooks.items()}
    # A page without a cluster can show the screenshot of another page.
    by_screenshot = {still.screenshot: still for own in stills.values() for still in own.values() if still.screenshot}
    for file, cells in notebooks.items():
        for index, mark in _marks_in(cells).items():
            if other := by_screenshot.get(mark.get("address", "")):
                stills[file].setdefault(index, other._replace(caption=mark["caption"], steps=()))
    return stills


def stills_of(cells: Sequence[Cell]) -> dict[int, Still]:
    """Run a notebook until a cell fails, and return its stills by the position of the cell that follows the commands.

    An author marks such a cell with a screenshot or a comment (see docs/your-own-course.md). If a notebook has no
    marks, it gets a still wherever its commands make the view play.
    """
    marks = _marks_in(cells)
    if not (marks or any(_source(cell).startswith("%%shell") for cell in cells)):
        return {}
    stills = {}
    with _new_lesson() as lesson:
        for commands in _command_groups(cells[: max(marks, default=len(cells))]):
            if not lesson.play(cells[commands.start : commands.stop]):
                break
            mark = marks.get(commands.stop, {})
            is_wanted = bool(mark) if marks else len(lesson.steps) >= _MIN_UNMARKED_STEPS
            if is_wanted and (still := lesson.still(commands, mark)):
                stills[commands.stop] = still
    return stills


def live_view_after(cells: Sequence[Cell]) -> dict[str, Any] | None:
    """Run the cells, and return what the lesson's first view then shows. Without a cluster, or if one fails, None."""
    with _new_lesson() as lesson:
        return dict(lesson.view.present) if lesson.play(cells) and lesson.view else None


def around_screenshot(text: str) -> tuple[str, str]:
    """Return the Markdown above and below the place of a cell's still. Without a screenshot, that is its beginning."""
    screenshot = _SCREENSHOT.search(text)
    return (text[: screenshot.start()], text[screenshot.end() :]) if screenshot else ("", text)


def _source(cell: Cell) -> str:
    return "".join(cell["source"])


def _marks_in(cells: Sequence[Cell]) -> dict[int, dict[str, str]]:
    """Return the caption of each marked cell by its position, and the address of its screenshot if it has one."""
    marks = {}
    for index, cell in enumerate(cells):
        source = _source(cell)
        if cell["cell_type"] == "markdown" and (mark := _SCREENSHOT.search(source) or _COMMENT.search(source)):
            marks[index] = mark.groupdict()
    return marks


def _command_groups(cells: Sequence[Cell]) -> Iterator[range]:
    """Yield the positions of the code cells, if any, directly above each other cell and above the end."""
    start = 0
    for index, cell in enumerate(cells):
        if cell["cell_type"] != "code":
            yield range(start, index)
            start = index + 1
        elif _source(cell).startswith("%task"):  # The picture of the commands above it must not follow the task.
            yield range(start, index)
            start = index
    yield range(start, len(cells))


def _without_chooser(html: str) -> str:
    """Replace the menu of namespaces with the name of the chosen one, because nothing in a figure can be selected."""
    if "<select" not in html:
        return html
    soup = parse(html)
    for menu in soup.select("select"):
        menu.replace_with(f" {menu.select('[selected]')[0]['value']}")
    return str(soup)


def _without_chooser_in[F: (PresentFrame, StoryStep)](frame: F) -> F:
    frame = copy(frame)
    frame["heading"] = _without_chooser(frame.get("heading", ""))
    return frame


class _Lesson:
    """A running notebook with its first live view, and the steps of the cells that it has played last."""

    def __init__(self, shell: Any, folder: str) -> None:
        self.view: LivePicture | None = None
        self.steps: list[StoryStep] = []
        self._before: PresentFrame | None = None
        self._shell = shell
        self._folder = folder

    def play(self, cells: Iterable[Cell]) -> bool:
        """Run the cells. Returns False as soon as one fails that is not meant to."""
        self.steps = []
        commands = [cell for cell in cells if cell["cell_type"] == "code"]
        traffic = self.view and self.view.present["traffic"]
        # A reader has not watched the outage that is over, and would blame it on these commands.
        if self.view and commands and traffic and traffic["failed"] and not traffic["error"]:
            self.view.restart_counts()
        if self.view and commands:
            self.view.return_to_subject()
        self._before = self.view and self.view.present
        return all(map(self._run, commands))

    def still(self, commands: range, mark: Mapping[str, str]) -> Still | None:
        """Return the view after the last `play`, or None if the notebook has no cluster."""
        if self.view is None or self._before is None:
            return None
        return Still(
            caption=mark.get("caption", _USUAL_CAPTION),
            screenshot=mark.get("address", ""),
            before=_without_chooser_in(self._before),
            steps=list(map(_without_chooser_in, self.steps)),
            after=_without_chooser_in(self.view.present),
            html=_without_chooser(self.view.static_html()),
            commands=commands,
        )

    def _run(self, cell: Cell) -> bool:
        source = _source(cell)
        if source.startswith("%task"):
            if "cluster" not in self._shell.user_ns:
                attempt = Attempt.open(source.split()[1], self._folder)
                hides_causes = attempt.task.policy.pictures_hide_causes
                self._show(attempt.cluster, panel_names(attempt.session), hides_causes=hides_causes)
            return True
        ignored = StringIO()
        known = self.view.story[-1]["number"] if self.view and self.view.story else 0
        with redirect_stdout(ignored), redirect_stderr(ignored):
            has_run = self._shell.run_cell(source, store_history=False).success
        magics = self._shell.magics_manager.registry["ClusterMagics"]
        cluster = magics.find_cluster()
        if cluster is not None and (self.view is None or self.view.cluster is not cluster):
            # The view must follow the cluster from the start, to count the visitors' requests.
            self._show(cluster, magics.panels, hides_causes=magics.hides_causes)
        elif self.view:
            update_all()  # A kernel does this after each cell.
            self.steps += [step for step in self.view.story if step["number"] > known]
        return has_run or "raises-exception" in cell.get("metadata", {}).get("tags", ())

    def _show(self, cluster: Cluster, names: Iterable[str] | None, *, hides_causes: bool = False) -> None:
        """Begin to follow a cluster with the first live view among the named pictures."""
        panels = find_panels(names or ["Cluster"], hides_causes=hides_causes).values()
        view: Any = next((panel for panel in panels if isinstance(panel, LivePanel)), PANELS["Cluster"])(cluster)
        if self.view:
            self.view.close()
        self.view = view
        self.steps = []
        self._before = view.present


@contextmanager
def _new_lesson() -> Iterator[_Lesson]:
    with TemporaryDirectory() as folder, chdir(folder), temporary_shell() as shell:
        lesson = _Lesson(shell, folder)
        try:
            yield lesson
        finally:
            if lesson.view:
                lesson.view.close()
