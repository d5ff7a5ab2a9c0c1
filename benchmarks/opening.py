"""The way to a usable terminal, in seconds and in CPU time: python -m benchmarks.opening

The argument `lab` or `site` selects one part. K8SCOURSE_SITE names a site that is already built, and
K8SCOURSE_BASELINE a checkout of the baseline in which an earlier run has installed the course.
"""

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from pathlib import Path
from statistics import mean, median
from typing import NamedTuple

import psutil
from playwright.sync_api import BrowserContext, CDPSession, Page

from benchmarks.baseline import BASELINE, baseline_checkout
from benchmarks.lessons import REFERENCE, built_site, save_reference, waiting_time
from benchmarks.measure import Measurement, alternately, report
from tools.browser.lab import TOKEN, Lab, resident_bytes, running_browser, running_checkout
from tools.browser.static_site import served_site
from tools.browser.workbench import WorkbenchPage

CHAPTERS = (1, 4, 5, 6, 8)
"""The first lesson of each is opened, then its first task, and then the next lesson."""
STEPS = ("a lesson", "Start", "Next")
MAX_RATIO = 1.1
"""The limit for the CPU time of each step, as a ratio to the baseline."""
MENU_VISITS = 20
RETURNS = 7
CONTINUE = "k8scourse:continue"
READING_SECONDS = 3
SPARE_DELAY_SECONDS = 6
"""After this time, the page has a lesson's first task prepared."""
MAX_LESSON_RATIO = 0.5
"""The limit for the wait from choosing a lesson until its terminal."""

_FIRST_LESSON = """async (chapter) => {
    const options = { type: 'file', format: 'text', content: true };
    const { content } = await jupyterapp.serviceManager.contents.get('course.json', options);
    const outline = typeof content === 'string' ? JSON.parse(content) : content;
    return outline.chapters[chapter - 1].pages[1].path;
}"""
CLOSE_NOTEBOOKS = """async () => {
    for (const widget of [...jupyterapp.shell.widgets('main')].filter(({ context }) => context)) {
        await widget.context.save();
        widget.dispose();
    }
    await jupyterapp.serviceManager.sessions.shutdownAll().catch(() => {});
}"""
_UNTIL_TERMINAL = """async (target) => {
    const prompts = () => [...document.querySelectorAll('.k8s-dock .xterm-rows')]
        .filter((rows) => rows.textContent.includes('$'));
    const earlier = prompts();
    const start = performance.now();
    if (target.endsWith('.ipynb')) void jupyterapp.commands.execute('docmanager:open', { path: target });
    else if (jupyterapp.commands.hasCommand(target)) void jupyterapp.commands.execute(target);
    else [...document.querySelectorAll('.k8s-lesson button')]
        .find((button) => button.textContent.startsWith(target)).click();
    while (prompts().every((rows) => earlier.includes(rows))) await new Promise((resolve) => setTimeout(resolve, 20));
    return (performance.now() - start) / 1000;
}"""
_SPARE = """() => [...jupyterapp.serviceManager.sessions.running()].find(({ name }) => name === 'Next lesson')"""
_AWAIT_KERNEL = """async (model) => {
    const kernel = jupyterapp.serviceManager.kernels.connectTo({ model, handleComms: false });
    for (const _ of [1, 2]) await kernel.requestExecute({ code: '', silent: true }).done;
    kernel.dispose();
}"""


class Step(NamedTuple):
    """What one of the STEPS has taken."""

    seconds: float
    """The time until the terminal's prompt."""
    cpu_seconds: float
    """The CPU time of the page's main thread, the server and its kernels, until READING_SECONDS after the prompt."""


def server_seconds(lab: Lab) -> float:
    """Return the CPU time of a server and all its kernels so far, including those that have ended."""
    server = psutil.Process(lab.pid)
    total = 0.0
    for process in [server, *server.children(recursive=True)]:
        with suppress(psutil.NoSuchProcess):
            times = process.cpu_times()
            total += times.user + times.system + times.children_user + times.children_system
    return total


def thread_seconds(session: CDPSession) -> float:
    """Return the CPU time of a page so far."""
    metrics = session.send("Performance.getMetrics")["metrics"]
    return next(metric["value"] for metric in metrics if metric["name"] == "ThreadTime")


def take_step(page: Page, target: str, lab: Lab | None) -> Step:
    """Open *target*, which is a notebook, a command, or the start of a button's label. The static site has no *lab*."""
    session = page.context.new_cdp_session(page)
    session.send("Performance.enable", {"timeDomain": "threadTicks"})

    def cpu_time() -> float:
        return thread_seconds(session) + (server_seconds(lab) if lab else 0)

    before = cpu_time()
    seconds = page.evaluate(_UNTIL_TERMINAL, target)
    time.sleep(READING_SECONDS)
    step = Step(seconds, cpu_time() - before)
    session.detach()
    return step


def walk(page: Page, chapter: int, lab: Lab | None = None) -> list[Step]:
    """Take the STEPS in a chapter."""
    page.bring_to_front()
    lesson = take_step(page, page.evaluate(_FIRST_LESSON, chapter), lab)
    spare = page.wait_for_function(_SPARE, polling=500).json_value()
    page.evaluate(_AWAIT_KERNEL, spare["kernel"])  # The first request may overtake its warm-up.
    page.locator(".k8s-ending button").first.wait_for(state="attached")  # The last cell is rendered last.
    task = take_step(page, "Start", lab)
    following = take_step(page, "Next:", lab)
    page.evaluate(CLOSE_NOTEBOOKS)
    return [lesson, task, following]


def continue_seconds(page: Page, lab: Lab) -> float:
    """Return the CPU time for Continue. Before any other lesson is opened, it leads both versions to the first task."""
    page.bring_to_front()
    step = take_step(page, CONTINUE, lab)
    page.evaluate(CLOSE_NOTEBOOKS)
    return step.cpu_seconds


def lessons_megabytes(browser: BrowserContext, page: Page, lab: Lab) -> float:
    """Return the memory of a server whose learner has three lessons open, each in a tab."""
    with ExitStack() as stack:
        for chapter in CHAPTERS[:3]:
            tab = stack.enter_context(browser.new_page())
            tab.goto(f"{lab.url}/lab/workspaces/{chapter}/tree/{page.evaluate(_FIRST_LESSON, chapter)}?token={TOKEN}")
            wait_for_first_task(tab)
        time.sleep(2 * SPARE_DELAY_SECONDS)
        size = resident_bytes(psutil.Process(lab.pid)) / 1e6
    page.evaluate(CLOSE_NOTEBOOKS)
    return size


def menu_seconds(page: Page) -> float:
    """Return the CPU time of the page for opening and closing the Course menu."""
    page.bring_to_front()
    session = page.context.new_cdp_session(page)
    session.send("Performance.enable", {"timeDomain": "threadTicks"})
    before = thread_seconds(session)
    for _ in range(MENU_VISITS):
        page.get_by_role("button", name="Course", exact=True).click()
        page.locator(".k8s-course-continue").wait_for()
        page.keyboard.press("Escape")
    return (thread_seconds(session) - before) / MENU_VISITS


def open_start_page(browser: BrowserContext, url: str) -> Page:
    """Begin the first task in a new page, which fills the caches, and close its notebook."""
    page = browser.new_page()
    page.goto(url)
    wait_for_first_task(page)
    WorkbenchPage(page).run("kubectl get pods", "READY")
    page.evaluate(CLOSE_NOTEBOOKS)
    return page


def wait_for_first_task(page: Page) -> None:
    """Wait for the terminal of the start page's task, which opens by itself."""
    page.locator(".k8s-dock .xterm-rows", has_text="$").wait_for()


@contextmanager
def installed_baseline(extras: str = "grading,lite") -> Iterator[Path]:
    """Provide a checkout of the baseline with its own environment."""
    with ExitStack() as stack:
        root = Path(os.environ.get("K8SCOURSE_BASELINE") or stack.enter_context(baseline_checkout()))
        # Without -S, the baseline could import the tools of this checkout.
        subprocess.run([sys.executable, "-S", "start.py", "--install", extras], cwd=root, check=True)
        yield root


def measure_lab(browser: BrowserContext, folder: Path) -> list[Measurement]:
    """Take each chapter's steps in both versions in turn."""
    with (
        installed_baseline() as root,
        running_checkout(folder / "present", Path(sys.executable)) as present,
        running_checkout(folder / "baseline", root / ".venv/bin/python") as baseline,
    ):
        pages = {lab: open_start_page(browser, f"{lab.url}/?token={TOKEN}") for lab in (present, baseline)}
        returns = [partial(continue_seconds, page, lab) for lab, page in pages.items()]
        resuming, earlier_resuming = alternately(RETURNS, *returns)
        walks = [walk(page, chapter, lab) for chapter in CHAPTERS for lab, page in pages.items()]
        menu, earlier_menu = alternately(5, lambda: menu_seconds(pages[present]), lambda: menu_seconds(pages[baseline]))
        memory, earlier_memory = (lessons_megabytes(browser, page, lab) for lab, page in pages.items())
        for page in pages.values():
            page.close()
    results = [
        Measurement("the memory with three lessons", memory, BASELINE, earlier_memory, limit=1, unit="MB"),
        Measurement("the CPU time for the Course menu", menu, BASELINE, earlier_menu, limit=MAX_RATIO),
        Measurement("the CPU time for Continue", resuming, BASELINE, earlier_resuming, limit=MAX_RATIO),
    ]
    for index, step in enumerate(STEPS):
        times = [one[index].seconds for one in walks]
        name = f"from {step} to the terminal in JupyterLab"
        limit = MAX_LESSON_RATIO if index == 0 else None
        results.append(Measurement(name, median(times[::2]), BASELINE, median(times[1::2]), limit=limit))
        work = [one[index].cpu_seconds for one in walks]
        name = f"the CPU time for {step}"
        results.append(Measurement(name, mean(work[::2]), BASELINE, mean(work[1::2]), limit=MAX_RATIO))
    return results


def measure_site(browser: BrowserContext, folder: Path) -> list[Measurement]:
    """Compare Next on the static site with the start of a notebook that does not use the course."""
    next_times = []
    bare_times = []
    with served_site(built_site(folder)) as site, browser.new_page() as page:
        page.goto(f"{site.url}lab/index.html?path=notebooks/00-start.ipynb")
        wait_for_first_task(page)
        page.evaluate(CLOSE_NOTEBOOKS)
        save_reference(page)
        for chapter in CHAPTERS[:3]:
            next_times.append(walk(page, chapter)[-1].seconds)
            bare_times.append(waiting_time(page, REFERENCE, reads_first=False))
            page.evaluate(CLOSE_NOTEBOOKS)
    name = "from Next to the terminal on the static site"
    return [Measurement(name, median(next_times), "1 + 1", median(bare_times), limit=1)]


def main() -> int:
    parts = {"lab": measure_lab, "site": measure_site}
    status = 0
    with tempfile.TemporaryDirectory() as name, running_browser(Path(name)) as browser:
        for part in sys.argv[1:] or parts:
            status |= report(parts[part](browser, Path(name)))
    return status


if __name__ == "__main__":
    sys.exit(main())
