"""The memory that a learner needs on a JupyterHub: python -m benchmarks.hub

It is that of a server and its kernels together, in which shared pages count once.
"""

import sys
import tempfile
from pathlib import Path

import psutil
from playwright.sync_api import Page

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, report
from tools.browser.hub import DEDICATED, SHARED, install_hub, running_hub
from tools.browser.lab import resident_bytes, running_browser

LESSONS = 5
READING_MS = 25_000
"""Long enough for an unused kernel to stop."""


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


if __name__ == "__main__":
    sys.exit(report(memory()))
