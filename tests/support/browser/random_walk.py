"""A seeded random walk through a lesson, with failures on the way, which looks for lost work and hangs.

Every piece of typed text has a unique mark. Whenever a task is shown again, downloaded or handed in, all marks that
were typed there must be present. The seed fixes the actions, but not their timing.
"""

import argparse
import json
import os
import random
import re
import resource
import sys
import tempfile
import threading
import time
import zipfile
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import ExitStack, chdir, contextmanager, suppress
from pathlib import Path
from urllib.parse import urlsplit

import psutil
from playwright.sync_api import BrowserContext, Dialog, Locator, expect
from playwright.sync_api import Error as BrowserError
from playwright.sync_api import TimeoutError as BrowserTimeoutError

from k8scourse.cli.main import main as run_command
from k8scourse.content.loader import find_task
from k8scourse.grading.classroom.scaffold import create_course
from tools.browser.course_menu import menu_command
from tools.browser.lab import TIMEOUT_MS, TOKEN, Lab, running_browser, running_checkout, running_course
from tools.browser.static_site import served_site

LESSON = "notebooks/01-core-concepts/03-pods-and-manifests.ipynb"
TASKS = ("concepts/rejected-manifest", "concepts/pod-from-nothing")
WORK = {
    "edit": 4,
    "edit_while_stalled": 3,
    "edit_while_full": 2,
    "command": 2,
    "cell": 2,
    "cell_while_cut_off": 1,
    "hand_in_while_full": 1,
}
MOVES = {"other_task": 6, "next_and_back": 2, "reload": 2, "new_tab": 1, "close_tab": 1, "download": 2, "hand_in": 2}
PAUSES_MS = (0, 0, 300, 1000)
STALL_SECONDS = 4
SAVED = re.compile("^(Files|Task) saved$")
LOSS_MS = 20_000
"""How long a mark may take to appear in a workbench that is ready."""

_DOCUMENT = "node => (node.cmView ?? node.cmTile).view.state.doc.toString()"
_CELLS = """(path) => {
    const { context } = [...jupyterapp.shell.widgets("main")].find(({ context }) => context?.path === path);
    return context.model.sharedModel.cells.map(({ source }) => source).join();
}"""
_KEEP_BUSY = """([path, seconds]) => {
    const { sessionContext } = [...jupyterapp.shell.widgets("main")].find(({ context }) => context?.path === path);
    const code = `import time\nend = time.time() + ${seconds}\nwhile time.time() < end: pass`;
    sessionContext.session.kernel.requestExecute({ code, silent: true });
}"""


def write_assignment(folder: Path) -> Path:
    """Return the file of an assignment with the walk's tasks."""
    create_course(folder)
    with chdir(folder):
        Path("roster.csv").write_text("learner\nada\n", encoding="utf-8")
        settings = {"title": "Walk", "assignments": {"walk": {"tasks": TASKS}}}
        Path("course.yaml").write_text(json.dumps(settings), encoding="utf-8")
        run_command(["course", "assign", "walk"])
    return folder / "handouts/walk/walk.assignment"


class Walk:
    """A learner in *browser*, on the JupyterLab *lab* or else on the static site at the address *site*.

    Attributes:
        faults: What was lost or has hung.
    """

    def __init__(self, browser: BrowserContext, assignment: Path, *, lab: Lab | None = None, site: str = "") -> None:
        self.faults: list[str] = []
        self._browser = browser
        self._lab = lab
        self._url = f"{lab.url}/lab/tree/{LESSON}?token={TOKEN}" if lab else f"{site}lab/index.html?path={LESSON}"
        self._random = random.Random(0)
        self._marks: dict[tuple[str, str], list[str]] = defaultdict(list)
        self._mark_count = 0
        self._task = TASKS[0]
        self._step = "start"
        self._open_tab()
        self._show_task()
        self._open_assignment(assignment)

    def run(self, seed: int, steps: int) -> None:
        """Take random steps."""
        self._random.seed(seed)
        for _ in range(steps):
            work, move = (self._random.choices(list(kinds), list(kinds.values()))[0] for kinds in (WORK, MOVES))
            self.step(work, move, self._random.choice(PAUSES_MS))

    def step(self, work: str, move: str, pause_ms: int = 0) -> None:
        """Do one of `WORK`, then one of `MOVES`, and look for everything that was typed."""
        self._step = f"{work}, {pause_ms} ms, {move}"
        print(time.strftime("%X"), self._step, flush=True)
        try:
            getattr(self, f"_{work}")()
            self.page.wait_for_timeout(pause_ms)
            getattr(self, f"_{move}")()
            self._show_task()
            self._verify()
        except (BrowserTimeoutError, AssertionError) as error:
            self._report(f"hang: {_shorten(str(error))}\nOn the screen: {self._messages()}")
            self._reload()
            self._show_task()

    def finish(self) -> None:
        """Look at both tasks once more."""
        for _ in TASKS:
            self._other_task()
            self._show_task()
            self._verify()

    def _report(self, fault: str) -> None:
        self.faults.append(f"{fault} (after {self._step})")
        print(" ", self.faults[-1], flush=True)
        folder = os.environ.get("K8SCOURSE_SCREENSHOTS") or tempfile.mkdtemp(prefix="walk-")
        screenshot = Path(folder, f"walk-{len(self.faults)}.png")
        with suppress(BrowserError):
            self.page.screenshot(path=screenshot)
            print(f"  screenshot: {screenshot}", flush=True)

    def _messages(self) -> list[str]:
        return self.page.locator(
            "dialog, .k8s-interruption, .k8s-bar-saved, .k8s-dock-notice:visible"
        ).all_inner_texts()

    # The window

    def _open_tab(self) -> None:
        self.page = self._browser.new_page()
        self.page.set_viewport_size({"width": 1366, "height": 768})
        self.page.on("dialog", Dialog.accept)
        self.page.goto(self._url)

    def _in_dock(self, selector: str) -> Locator:
        return self.page.locator(f".k8s-dock:visible {selector}")

    def _expect_status(self, text: str | re.Pattern[str]) -> None:
        expect(self.page.locator(".k8s-bar-saved")).to_have_text(text, timeout=TIMEOUT_MS)

    def _press_in_menu(self, name: str) -> None:
        menu_command(self.page, name).click()

    def _open_assignment(self, file: Path) -> None:
        with self.page.expect_file_chooser() as chooser:
            self._press_in_menu("Open assignment")
        chooser.value.set_files(file)
        self.page.get_by_label("Your ID").fill("ada")
        self.page.get_by_label("Your full name").fill("Ada Lovelace")
        self.page.keyboard.press("Enter")
        self.page.get_by_role("button", name="Hand in").wait_for()
        self.page.keyboard.press("Escape")
        self._show_task()

    def _show_task(self) -> None:
        self.page.locator(f'button[data-k8s-task="{self._task}"]').dispatch_event("click")
        self._in_dock(".k8s-wb-of-task").filter(has_text=find_task(self._task).title).wait_for()
        self._in_dock(".xterm").wait_for()

    def _text_in(self, place: str) -> str:
        if place == "editor":
            return self._in_dock(".k8s-wb-code .cm-content").evaluate(_DOCUMENT)
        if place == "terminal":
            return "".join(self._in_dock(".k8s-wb-log").all_text_contents())
        return self.page.evaluate(_CELLS, LESSON)  # An editor draws only the first lines of a cell that is out of view.

    def _marks_in(self, place: str) -> list[str]:
        return self._marks["" if place == "cell" else self._task, place]

    def _missing_in(self, place: str) -> list[str]:
        text = self._text_in(place)
        return [mark for mark in self._marks_in(place) if mark not in text]

    def _verify(self) -> None:
        for place in ("editor", "terminal", "cell"):
            deadline = time.monotonic() + LOSS_MS / 1000
            while self._missing_in(place) and time.monotonic() < deadline:
                self.page.wait_for_timeout(500)
            for mark in self._missing_in(place):
                self._marks_in(place).remove(mark)
                self._report(f"lost: {mark} in the {place} of {self._task}")

    def _verify_archive(self, press: Callable[[], None]) -> None:
        with self.page.expect_download() as download:
            press()
        with zipfile.ZipFile(download.value.path()) as archive:
            content = b"".join(archive.read(name) for name in archive.namelist())
        for task in TASKS:
            for mark in self._marks[task, "editor"]:
                if mark.encode() not in content:
                    self._report(f"lost: {mark} is not in {download.value.suggested_filename}")

    # Failures

    def _kernels(self) -> list[psutil.Process]:
        return psutil.Process(self._lab.pid).children(recursive=True) if self._lab else []

    def _stall(self) -> None:
        """Stop the kernel for a while. A busy cell is not enough on a server, which serves widgets in a thread."""
        if not self._lab:
            self.page.evaluate(_KEEP_BUSY, [LESSON, STALL_SECONDS])
        for kernel in self._kernels():
            with suppress(psutil.NoSuchProcess):
                kernel.suspend()
                threading.Timer(STALL_SECONDS, _resume, [kernel]).start()

    @contextmanager
    def _full_storage(self) -> Iterator[None]:
        if self._lab:
            kernels = self._kernels()
            _limit_file_size(kernels, 0)
            try:
                yield
            finally:
                _limit_file_size(kernels, resource.RLIM_INFINITY)
            return
        tools = self._browser.new_cdp_session(self.page)
        origin = {"origin": f"http://{urlsplit(self._url).netloc}"}
        tools.send("Storage.overrideQuotaForOrigin", {**origin, "quotaSize": 1})
        try:
            yield
        finally:
            tools.send("Storage.overrideQuotaForOrigin", origin)

    # Work

    def _new_mark(self) -> str:
        self._mark_count += 1
        return f"mark{self._mark_count}x"

    def _type_comment(self, place: str) -> None:
        mark = self._new_mark()
        self.page.keyboard.press("Control+End")
        self.page.keyboard.type(f"\n# {mark}", delay=10)
        self._marks_in(place).append(mark)

    def _edit(self) -> None:
        """The second comment is typed while the first is being saved."""
        self._in_dock(".k8s-wb-code .cm-content").click()
        self._type_comment("editor")
        self.page.keyboard.press("Control+s")
        self._type_comment("editor")

    def _edit_while_stalled(self) -> None:
        self._in_dock(".k8s-wb-code .cm-content").click()
        self._type_comment("editor")
        self._stall()
        self.page.keyboard.press("Control+s")
        self._type_comment("editor")

    def _edit_while_full(self) -> None:
        with self._full_storage():
            self._edit()
            # A browser may still accept a few writes after its quota was lowered.
            self.page.locator(".k8s-bar-saved", has_not_text="Saving").wait_for()
            if self._lab:
                self._expect_status("Not saved")

    def _hand_in_while_full(self) -> None:
        """Hand in must name the edit that it cannot save, or else include it."""
        with self._full_storage():
            self._edit()
            self._press_in_menu("Hand in")
            dialog = self.page.get_by_role("dialog")
            dialog.wait_for()
            download = dialog.get_by_role("button", name="Download the file")
            if download.count():
                self._verify_archive(download.click)
            elif self._lab:
                expect(dialog).to_contain_text(".yaml")
            self.page.keyboard.press("Escape")
            dialog.wait_for(state="hidden")

    def _command(self) -> None:
        mark = self._new_mark()
        self._in_dock(".xterm").click()
        self.page.keyboard.type(f"kubectl create configmap {mark}\n")
        self._in_dock(".k8s-wb-log").filter(has_text=f"{mark} created").wait_for(state="attached")
        self._marks_in("terminal").append(f"{mark} created")

    def _type_in_cell(self) -> None:
        self.page.locator(".jp-Notebook:visible .jp-CodeCell .cm-content", has_text="kind: Pod").first.click()
        self._type_comment("cell")

    def _cell(self) -> None:
        """Until a notebook is saved, the browser asks before it is left. This learner trusts the bar instead."""
        self._type_in_cell()
        self._expect_status(SAVED)

    def _cell_while_cut_off(self) -> None:
        self._browser.set_offline(True)
        try:
            self._type_in_cell()
            self._expect_status("Not saved" if self._lab else SAVED)
        finally:
            self._browser.set_offline(False)
        self._expect_status(SAVED)

    # Moves

    def _other_task(self) -> None:
        self._task = next(task for task in TASKS if task != self._task)

    def _next_and_back(self) -> None:
        self.page.locator('.jp-Notebook:visible .k8s-ending button[data-key="next"]').dispatch_event("click")
        self.page.locator(f'button[data-k8s-task="{self._task}"]').wait_for(state="detached")
        self.page.evaluate("history.back()")

    def _reload(self) -> None:
        self.page.reload()

    def _new_tab(self) -> None:
        old = self.page
        self._open_tab()
        old.get_by_text("open in another tab").wait_for()
        self._show_task()
        old.close()

    def _close_tab(self) -> None:
        self.page.close()
        self._open_tab()

    def _download(self) -> None:
        self._verify_archive(self.page.locator(".k8s-bar").get_by_role("button", name="Download my work").click)

    def _hand_in(self) -> None:
        self._press_in_menu("Hand in")
        dialog = self.page.get_by_role("dialog")
        self._verify_archive(dialog.get_by_role("button", name="Download the file").click)
        self.page.keyboard.press("Escape")
        dialog.wait_for(state="hidden")


def _shorten(error: str) -> str:
    """Keep the start of Playwright's call log, which names the element, and its end, which says what was in the way."""
    lines = [line[:300] for line in error.partition("Aria snapshot:")[0].strip().splitlines()]
    return "\n".join(lines if len(lines) <= 12 else [*lines[:3], "...", *lines[-8:]])


def _resume(kernel: psutil.Process) -> None:
    with suppress(psutil.NoSuchProcess):
        kernel.resume()


def _limit_file_size(processes: list[psutil.Process], size: int) -> None:
    for process in processes:
        with suppress(psutil.NoSuchProcess):
            process.rlimit(resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--steps", type=int, default=300)
    parser.add_argument("--site", type=Path, help="walk on the static site in this folder, and not in JupyterLab")
    parser.add_argument("--python", type=Path, help="use the version of the course that this Python has installed")
    parser.add_argument("--only", nargs=2, metavar=("WORK", "MOVE"), help="repeat one kind of step")
    options = parser.parse_args()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        assignment = write_assignment(folder / "course")
        browser = stack.enter_context(running_browser(folder))
        if options.site:
            walk = Walk(browser, assignment, site=stack.enter_context(served_site(options.site)).url)
        else:
            home = folder / "home"
            server = running_checkout(home, options.python) if options.python else running_course(home)
            walk = Walk(browser, assignment, lab=stack.enter_context(server))
        if options.only:
            for _ in range(options.steps):
                walk.step(*options.only)
        else:
            walk.run(options.seed, options.steps)
        walk.finish()
    print(f"{options.steps} steps, {len(walk.faults)} faults")
    return 1 if walk.faults else 0


if __name__ == "__main__":
    sys.exit(main())
