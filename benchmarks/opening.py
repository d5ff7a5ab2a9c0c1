"""The way to a usable terminal, and the memory of three open lessons: python -m benchmarks.opening

The argument `lab` or `site` selects one part. K8SCOURSE_SITE names a site that is already built, and
K8SCOURSE_BASELINE a checkout of the baseline in which an earlier run has installed the course.
"""

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from statistics import median

import psutil
from playwright.sync_api import BrowserContext, Page

from benchmarks.baseline import BASELINE, baseline_checkout
from benchmarks.lessons import REFERENCE, built_site, save_reference, waiting_time
from benchmarks.measure import Measurement, report
from tools.browser.lab import TOKEN, Lab, resident_bytes, running_browser, running_checkout
from tools.browser.static_site import served_site
from tools.browser.workbench import WorkbenchPage

CHAPTERS = (1, 4, 5, 6, 8)
"""The first lesson of each is opened, then its first task, and then the next lesson."""
STEPS = ("a lesson", "Start", "Next")
READING_SECONDS = 3
SPARE_DELAY_SECONDS = 6
"""After this time, the page prepares a lesson's first task and the next lesson."""
MAX_LESSON_RATIO = 1.1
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


def walk(page: Page, chapter: int) -> list[float]:
    """Take the STEPS in a chapter, and return the seconds from each until the terminal's prompt."""
    page.bring_to_front()
    lesson = page.evaluate(_UNTIL_TERMINAL, page.evaluate(_FIRST_LESSON, chapter))
    spare = page.wait_for_function(_SPARE, polling=500).json_value()
    page.evaluate(_AWAIT_KERNEL, spare["kernel"])  # The first request may overtake its warm-up.
    page.locator(".k8s-ending button").first.wait_for(state="attached")  # The last cell is rendered last.
    seconds = [lesson]
    for button in ("Start", "Next:"):
        seconds.append(page.evaluate(_UNTIL_TERMINAL, button))
        time.sleep(READING_SECONDS)
    page.evaluate(CLOSE_NOTEBOOKS)
    return seconds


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
        walks = [walk(page, chapter) for chapter in CHAPTERS for page in pages.values()]
        memory, earlier_memory = (lessons_megabytes(browser, page, lab) for lab, page in pages.items())
        for page in pages.values():
            page.close()
    results = [Measurement("the memory with three lessons", memory, BASELINE, earlier_memory, limit=1.1, unit="MB")]
    for index, step in enumerate(STEPS):
        times = [one[index] for one in walks]
        name = f"from {step} to the terminal in JupyterLab"
        limit = MAX_LESSON_RATIO if index == 0 else None
        results.append(Measurement(name, median(times[::2]), BASELINE, median(times[1::2]), limit=limit))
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
            next_times.append(walk(page, chapter)[-1])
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
