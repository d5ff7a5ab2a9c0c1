"""What a learner costs a JupyterHub, and what links from an LMS cost: python -m benchmarks.hub

The argument `memory` or `links` selects one part. Memory is the resident size of a server and its kernels together.
"""

import sys
import tempfile
import time
from pathlib import Path
from statistics import median

import psutil
from playwright.sync_api import Page

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, report_parts
from k8scourse.content.current_outline import course_outline
from tools.browser.experiment import ExperimentPage
from tools.browser.hub import DEDICATED, SHARED, install_hub, running_hub
from tools.browser.lab import TOKEN, resident_bytes, running_browser, running_course

LESSONS = 5
READING_MS = 25_000
"""Long enough for a spare kernel to start, and for an unused one to stop."""


def megabytes_after_reading(page: Page, server: psutil.Process) -> float:
    page.wait_for_timeout(READING_MS)
    return resident_bytes(server) / 2**20


def learner_megabytes(venv: Path, command: tuple[str, ...], link: str = "") -> float:
    """Return the memory of a learner who has followed Next through the first lessons."""
    with (
        tempfile.TemporaryDirectory() as folder,
        running_hub(Path(folder), venv, command) as hub,
        running_browser(Path(folder)) as browser,
    ):
        page = browser.new_page()
        page.emulate_media(reduced_motion="reduce")
        hub.sign_in(page, "ada", link)
        prompt = page.locator(".k8s-dock:visible .xterm-rows", has_text="$")
        for _ in range(LESSONS):
            prompt.wait_for()
            following = page.locator(".k8s-lesson button", has_text="Next:").element_handle()
            following.dispatch_event("click")
            page.wait_for_function("button => !button.isConnected", arg=following)
        prompt.wait_for()
        return megabytes_after_reading(page, hub.server_of("ada"))


def memory() -> list[Measurement]:
    with tempfile.TemporaryDirectory() as folder, baseline_checkout() as baseline:
        venv = Path(folder, "venv")
        install_hub(venv, baseline)
        before = learner_megabytes(venv, DEDICATED)
        install_hub(venv, ROOT)
        sizes = {
            "a learner on a dedicated hub": learner_megabytes(venv, DEDICATED),
            "a learner on a shared hub": learner_megabytes(venv, SHARED, "lab?k8scourse=continue"),
        }
    return [Measurement(name, size, BASELINE, before, limit=1.1, unit="MB") for name, size in sizes.items()]


def links() -> list[Measurement]:
    """Open the overviews in one tab. They differ in size, so three of them are timed again at the end."""
    overviews = [chapter.file for chapter in course_outline().chapters if chapter.pages[0].experiment]
    seconds = []
    sizes = []
    with (
        tempfile.TemporaryDirectory() as folder,
        running_course(Path(folder)) as lab,
        running_browser(Path(folder)) as browser,
    ):
        page = browser.new_page()
        page.emulate_media(reduced_motion="reduce")
        for number, overview in enumerate([*overviews, *overviews[1:4]], 1):
            start = time.monotonic()
            page.goto(f"{lab.url}/lab/tree/notebooks/{overview}?token={TOKEN}")
            ExperimentPage(page).verdicts.first.wait_for()
            seconds.append(time.monotonic() - start)
            if number in (2, 10):
                sizes.append(megabytes_after_reading(page, psutil.Process(lab.pid)))
            page.wait_for_timeout(4000)  # JupyterLab records its open notebooks after three seconds.
    return [
        Measurement("a link after ten others", median(seconds[-3:]), "at first", median(seconds[1:4]), limit=1.5),
        Measurement("memory after the tenth link", sizes[1], "the second", sizes[0], limit=1.2, unit="MB"),
    ]


if __name__ == "__main__":
    sys.exit(report_parts(memory=memory, links=links))
