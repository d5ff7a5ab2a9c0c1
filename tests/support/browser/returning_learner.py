"""The restless learner over several days: they skip tasks, leave some half done, change routes and restart the server.

After each return, Continue must show their last work. The seed fixes the moves and the delays of the responses.
"""

import random
from pathlib import Path
from typing import NamedTuple

from playwright.sync_api import BrowserContext, Locator, expect

from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import find_task
from tests.support.browser.restless_learner import START, tab_with_late_responses
from tools.browser.lab import TOKEN, free_port, running_launcher

MOVES = ("skip", "skip", "command", "command", "edit", "change_route", "play_on_start_page")
ROUTES = ("evening", "day", "core", "complete")

_RECORD_OFFERS = """window.offers = new Set();
new MutationObserver(() => {
    const label = document.querySelector(".k8s-bar-action")?.textContent;
    if (label?.startsWith("Continue")) offers.add(label);
}).observe(document, { subtree: true, childList: true, characterData: true });"""


class Place(NamedTuple):
    path: str
    lesson_title: str
    task: str


class Work(NamedTuple):
    place: Place
    pane: str
    """The selector of what shows the mark."""
    mark: str


def practice_places() -> list[Place]:
    """Return the tasks with a terminal in the first two chapters, on any route."""
    return [
        Place(f"notebooks/{lesson.file}", lesson.title, task)
        for chapter in course_outline().chapters[:2]
        for lesson in chapter.lessons
        for task in lesson.tasks
        if find_task(task).raw["type"] != "milestone" and "cluster" in find_task(task).raw
    ]


class ReturningLearner:
    """A learner whose working folder is in *folder*."""

    def __init__(self, browser: BrowserContext, folder: Path, seed: int) -> None:
        self._browser = browser
        self._folder = folder
        self._random = random.Random(seed)
        self._port = free_port()
        self._places = practice_places()
        self._work: list[Work] = []

    def visit(self, moves: int) -> None:
        """Start the server, select Continue, make some moves, and stop it again. Raises AssertionError at a fault."""
        if self._random.random() < 0.5:
            self._port = free_port()  # The browser then remembers nothing of the earlier visits.
        with (
            running_launcher(self._folder, self._port) as self._lab,
            tab_with_late_responses(self._browser, self._random) as self._page,
        ):
            self._page.add_init_script(_RECORD_OFFERS)
            self._go_to(START)
            if self._work:
                self._continue(self._work[-1])
            else:
                self._command()
            for move in self._random.choices(MOVES, k=moves):
                print(move, flush=True)
                getattr(self, f"_{move}")()

    def _continue(self, work: Work) -> None:
        label = f"Continue: {work.place.lesson_title}"
        self._in_dock(".xterm-screen").wait_for()  # The start page has opened its own task.
        assert self._page.evaluate("[...offers]") == [label]
        self._page.get_by_role("button", name=label).click()
        self._expect_task(work.place.task)
        expect(self._in_dock(work.pane)).to_contain_text(work.mark)
        card = self._page.locator(".k8s-task-cell", has=self._page.locator(f'[data-k8s-task="{work.place.task}"]'))
        expect(card).to_be_in_viewport()

    # Moves

    def _skip(self) -> None:
        self._open(self._random.choice(self._places))

    def _command(self) -> None:
        place = self._random.choice(self._places)
        self._open(place)
        self._work.append(Work(place, ".k8s-wb-log", self._run_command()))

    def _edit(self) -> None:
        place = self._random.choice([place for place in self._places if _shows_file(place.task)])
        self._open(place)
        work = Work(place, ".k8s-wb-code .cm-content", self._new_mark())
        self._in_dock(work.pane).click()
        self._page.keyboard.press("Control+Home")
        self._page.keyboard.insert_text(f"# {work.mark}\n")
        expect(self._page.locator(".k8s-bar-saved")).to_have_text("Task saved")
        self._work.append(work)

    def _change_route(self) -> None:
        self._page.get_by_role("button", name="Course", exact=True).click()
        self._page.get_by_role("combobox", name="Your route").select_option(self._random.choice(ROUTES))
        self._page.keyboard.press("Escape")

    def _play_on_start_page(self) -> None:
        self._go_to(START)
        self._run_command()

    # The window

    def _go_to(self, path: str) -> None:
        self._page.goto(f"{self._lab.url}/lab/tree/{path}?token={TOKEN}")

    def _open(self, place: Place) -> None:
        print("  in", place.task, flush=True)
        self._go_to(place.path)
        self._page.locator(f'button[data-k8s-task="{place.task}"]').dispatch_event("click")
        self._expect_task(place.task)

    def _expect_task(self, task: str) -> None:
        expect(self._in_dock(".k8s-wb-of-task")).to_contain_text(find_task(task).title)

    def _in_dock(self, selector: str) -> Locator:
        return self._page.locator(f".k8s-dock:visible {selector}")

    def _new_mark(self) -> str:
        return f"mark{self._random.randrange(10**9)}x"

    def _run_command(self) -> str:
        mark = self._new_mark()
        self._in_dock(".xterm-screen").click()
        self._page.keyboard.type(f"echo {mark} | tr a-z A-Z\n")
        expect(self._in_dock(".k8s-wb-log")).to_contain_text(mark.upper())
        return mark.upper()


def _shows_file(task: str) -> bool:
    definition = find_task(task).raw
    return bool(definition.get("files")) and definition.get("editor") != "closed"
