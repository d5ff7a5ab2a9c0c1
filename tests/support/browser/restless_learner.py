"""A seeded learner who opens, leaves, reloads and returns, often without waiting, while responses are delayed.

After each step, the terminal must answer without a button, and the page's task must have all earlier work, also
after a refused Apply, Undo and Redo. The seed fixes the moves and the delays, but not the rest of the timing.
"""

import argparse
import random
import re
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from playwright.sync_api import BrowserContext, Dialog, Locator, Page, expect
from playwright.sync_api import Error as BrowserError

from k8scourse.content.loader import find_task
from k8scourse.course.launcher.lab import sync_work_folder
from tools.browser.lab import ROOT, TIMEOUT_MS, TOKEN, Lab, running_browser, running_lab, running_launcher

START = "notebooks/00-start.ipynb"
START_TASK = "concepts/break-the-shop"
PAGES = {
    START: None,
    "notebooks/01-core-concepts/01-first-application.ipynb": None,
    "notebooks/01-core-concepts/03-pods-and-manifests.ipynb": "concepts/rejected-manifest",
}
"""The pages between which the learner moves, with the task in which they leave work."""
PLACES = ("launcher", "working_folder", "clone")
"""`k8scourse lab`, and a plain `jupyter lab` above a working folder or in a clone of the repository."""
MOVES = ("link", "address", "reload", "back", "close_and_open", "second_tab", "glance_at_second_tab", "next_day")
HASTY_MOVES = ("link", "link", "address", "reload", "close_and_open")
"""What the learner may do first, without waiting for the result."""
HASTE_MS = (0, 200, 700, 2000)

_LATE_RESPONSES = """(seed) => {
    const random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
    const lateness = () => [0, 0, 0, 0, 0, 0, 100, 300, 800, 2500][Math.floor(10 * random())];
    const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
    const fetchNow = fetch;
    window.fetch = async (request, ...options) => {
        const response = await fetchNow(request, ...options);
        if (/api\\/(sessions|kernels|contents)/.test(response.url)) await pause(lateness());
        return response;
    };
    window.WebSocket = class extends WebSocket {
        #delivered = pause(lateness());
        #listeners = {};
        #deliver = (event) => {
            const due = pause(lateness() / 10);
            this.#delivered = this.#delivered.then(() => due).then(() => this.#listeners[event.type](event));
        };
        set onopen(listener) { this.#listeners.open = listener; super.onopen = this.#deliver; }
        set onmessage(listener) { this.#listeners.message = listener; super.onmessage = this.#deliver; }
    };
}"""
_FOLLOW_ADDRESS = """Object.defineProperty(window, "jupyterapp", { configurable: true, set(app) {
    Object.defineProperty(window, "jupyterapp", { value: app });
    let pending = 0;
    app.commands.commandExecuted.connect((_, { id, result }) => {
        if (id !== "filebrowser:open-path" && id !== "filebrowser:go-to-path") return;
        pending++;
        void result.finally(() => (window.hasOpenedAddress ||= --pending === 0));
    });
}})"""
"""Notes when JupyterLab has brought the page in the address to the front, which would hide one that came earlier."""
_CURRENT_PATH = """() => [...window.jupyterapp?.shell.widgets("main") ?? []]
    .find((widget) => widget.context && widget.isVisible)?.context.path"""
_CLOSE = """() => [...jupyterapp.shell.widgets("main")].find((widget) => widget.context && widget.isVisible)?.close()"""
_DOCUMENT = "node => (node.cmView ?? node.cmTile).view.state.doc.toString()"


@contextmanager
def running_place(folder: Path, place: str) -> Iterator[tuple[Lab, str]]:
    """Start one of the PLACES. Yield it with the path of the course there."""
    if place == "launcher":
        with running_launcher(folder) as lab:
            yield lab, ""
        return
    with running_lab(folder) as lab:
        if place == "working_folder":
            sync_work_folder(lab.work / "kubernetes-course")
            yield lab, "kubernetes-course/"
        else:
            subprocess.run(["git", "checkout-index", "--all", f"--prefix={lab.work}/"], cwd=ROOT, check=True)
            yield lab, ""


def tab_with_late_responses(browser: BrowserContext, chance: random.Random) -> Page:
    """Open a tab in which the server's and the kernels' responses are delayed at random."""
    page = browser.new_page()
    page.set_viewport_size({"width": 1366, "height": 768})
    page.emulate_media(reduced_motion="reduce")
    page.on("dialog", Dialog.accept)
    page.add_init_script(f"({_LATE_RESPONSES})({chance.randrange(1, 2**31 - 1)})")
    return page


class RestlessLearner:
    """One visit in *browser* to the course, which is in the folder *root* of *lab*."""

    def __init__(self, browser: BrowserContext, lab: Lab, root: str, seed: int) -> None:
        self._browser = browser
        self._lab = lab
        self._root = root
        self._random = random.Random(seed)
        self._marks: dict[str, list[str]] = defaultdict(list)
        self._mark_count = 0
        self._path = list(PAGES)[-1]
        self.page = self._new_tab()

    def visit(self, steps: int) -> None:
        """Take random steps, and end at the task. Raises AssertionError or Playwright's error at the first fault."""
        first = self._path
        self._go_to(first)
        self._verify()
        for _ in range(steps):
            for move in self._random.choices(HASTY_MOVES, k=self._random.randrange(3)):
                self._move(move)
                self.page.wait_for_timeout(self._random.choice(HASTE_MS))
            self._move(self._random.choice(MOVES))
            self._verify()
        self._follow_link(first)
        self._verify()

    def _move(self, move: str) -> None:
        print(time.strftime("%X"), move, "from", Path(self._path).stem, flush=True)
        getattr(self, f"_{move}")()

    # The window

    def _new_tab(self) -> Page:
        page = tab_with_late_responses(self._browser, self._random)
        page.add_init_script(_FOLLOW_ADDRESS)
        # JupyterLab asks this about a clone's notebook, which is not saved automatically.
        question = page.get_by_role("dialog").filter(has_text="Save your work")
        page.add_locator_handler(question, lambda: question.get_by_role("button", name="Discard").click())
        return page

    def _go_to(self, path: str) -> None:
        self._path = path
        self.page.goto(f"{self._lab.url}/lab/tree/{self._root}{path}?token={TOKEN}", wait_until="commit")
        self._await_notebook()

    def _follow_link(self, path: str) -> None:
        self._path = path
        self.page.wait_for_function("window.hasOpenedAddress")
        link = "path => void jupyterapp.commands.execute('rendermime:handle-local-link', { path })"
        self.page.evaluate(link, self._root + path)
        self._await_notebook()

    def _await_notebook(self) -> None:
        """Wait only for the notebook's tab. Its text and its kernel may still be on their way."""
        self.page.wait_for_function(f"path => ({_CURRENT_PATH})() === path", arg=self._root + self._path, polling=50)

    def _another_page(self) -> str:
        return self._random.choice([path for path in PAGES if path != self._path])

    def _in_dock(self, selector: str) -> Locator:
        return self.page.locator(f".k8s-dock:visible {selector}")

    # Moves

    def _link(self) -> None:
        self._follow_link(self._another_page())

    def _address(self) -> None:
        self._go_to(self._another_page())

    def _reload(self) -> None:
        self.page.wait_for_url(f"**/{self._path}*", wait_until="commit")
        self.page.reload(wait_until="commit")
        self._await_notebook()

    def _back(self) -> None:
        path = self._path
        self.page.wait_for_url(f"**/{path}*", wait_until="commit")
        self.page.goto("about:blank")
        self.page.go_back(wait_until="commit")
        self._await_notebook()

    def _close_and_open(self) -> None:
        self.page.evaluate(_CLOSE)
        expect(self.page.get_by_role("dialog")).to_have_count(0)
        self._follow_link(self._path)

    def _second_tab(self) -> None:
        first_tab = self.page
        self.page = self._new_tab()
        self._go_to(self._random.choice(list(PAGES)))
        self._run_command()
        first_tab.close()

    def _glance_at_second_tab(self) -> None:
        first_tab = self.page
        self._run_command()
        with self._new_tab() as self.page:
            self._go_to(self._path)
            self._run_command()
        self.page = first_tab
        take_back = self.page.get_by_role("button", name="Continue here")
        take_back.click()
        expect(take_back).to_be_hidden()

    def _next_day(self) -> None:
        """The kernels have ended, and JupyterLab restores the last lesson beside the start page."""
        last_path = self._path
        self.page.close()
        self.page = self._new_tab()
        sessions = f"{self._lab.url}/api/sessions"
        for session in self.page.request.get(f"{sessions}?token={TOKEN}").json():
            self.page.request.delete(f"{sessions}/{session['id']}?token={TOKEN}")
        self._go_to(START)
        self.page.wait_for_timeout(self._random.choice(HASTE_MS))
        self._follow_link(last_path)

    # Checks

    def _new_mark(self) -> str:
        self._mark_count += 1
        return f"mark{self._mark_count}x"

    def _run_command(self) -> str:
        """Create a ConfigMap in the terminal in front, and return its name."""
        mark = self._new_mark()
        self._await_notebook()
        if self._path == START:  # In a clone, its task does not open by itself.
            self.page.locator(f'button[data-k8s-task="{START_TASK}"]').dispatch_event("click")
        dock = self.page.locator(f'.k8s-dock[data-k8s-owner*="{self._path}"]:visible')
        dock.locator(".xterm-screen").click()
        self.page.keyboard.insert_text(f"kubectl create configmap {mark}")
        self.page.keyboard.press("Enter")
        expect(dock.locator(".k8s-wb-log")).to_contain_text(f"{mark} created")
        return mark

    def _verify(self) -> None:
        """Try the terminal. Where there is a task, look for the earlier work, and leave more just before moving on."""
        self._run_command()
        if not (task := PAGES[self._path]):
            return
        self.page.locator(f'button[data-k8s-task="{task}"]').dispatch_event("click")
        self._in_dock(".k8s-wb-of-task").filter(has_text=find_task(task).title).wait_for()
        self._marks["terminal"].append(self._run_command())
        for mark in self._marks["terminal"]:
            expect(self._in_dock(".k8s-wb-log"), "A command is lost.").to_contain_text(f"{mark} created")
        self._await_typed_text()
        self._undo_and_redo()
        self._await_typed_text()
        self._type()

    def _undo_and_redo(self) -> None:
        """Type, have the file refused, and take back the command before. Then type again, or Redo at once."""
        log = self._in_dock(".k8s-wb-log")
        mark = self._marks["terminal"][-1]
        self._type()
        self.page.keyboard.press("Control+Enter")
        expect(log).to_contain_text(re.compile(f"{mark} created.*error", re.DOTALL | re.IGNORECASE))
        undo = self._in_dock(".k8s-wb-undo")
        expect(undo).to_have_attribute("title", f"Undo: kubectl create configmap {mark}")
        undo.click()
        expect(log).not_to_contain_text(f"{mark} created")
        if self._random.random() < 0.5:
            self._type()
        self._in_dock(".k8s-wb-cluster").get_by_role("button", name="Redo").click()
        expect(log).to_contain_text(f"{mark} created")

    def _await_typed_text(self) -> None:
        editor = self._in_dock(".k8s-wb-code .cm-content")
        has_marks = f"([node, marks]) => marks.every((mark) => ({_DOCUMENT})(node).includes(mark))"
        self.page.wait_for_function(has_marks, arg=[editor.element_handle(), self._marks["editor"]])

    def _type(self) -> None:
        self._marks["editor"].append(self._new_mark())
        self._in_dock(".k8s-wb-code .cm-content").click()
        self.page.keyboard.press("Control+End")
        self.page.keyboard.type(f"\n# {self._marks['editor'][-1]}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--steps", type=int, default=3)
    parser.add_argument("--place", choices=PLACES, default=PLACES[0])
    parser.add_argument("--patience", type=int, default=TIMEOUT_MS // 1000, help="the seconds to wait for anything")
    options = parser.parse_args()
    expect.set_options(timeout=1000 * options.patience)
    with (
        tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder,
        running_place(Path(folder), options.place) as (lab, root),
        running_browser(Path(folder)) as browser,
    ):
        browser.set_default_timeout(1000 * options.patience)
        browser.on("weberror", lambda error: print("  page error:", error.error.message[:200], flush=True))
        learner = RestlessLearner(browser, lab, root, options.seed)
        try:
            learner.visit(options.steps)
        except AssertionError, BrowserError:
            screenshot = Path(tempfile.gettempdir(), f"restless-{options.place}-{options.seed}.png")
            with suppress(BrowserError):
                learner.page.screenshot(path=screenshot)
                print(f"screenshot: {screenshot}", flush=True)
            raise
    return 0


if __name__ == "__main__":
    sys.exit(main())
