"""The first task in Firefox, on the static site and in a learner's own installation. `make first-task` runs this."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from lab_in_browser import TIMEOUT_MS, TOKEN, running_checkout
from playwright.sync_api import Page, expect, sync_playwright
from site_in_browser import Site

LEARNER_VENV = os.environ.get("K8SCOURSE_LEARNER_VENV", "")
pytestmark = pytest.mark.skipif(not LEARNER_VENV, reason="make first-task runs it")


@pytest.fixture
def firefox() -> Iterator[Page]:
    program = shutil.which(os.environ.get("FIREFOX", "firefox"))
    assert program, "install Firefox (Debian: apt-get install firefox-esr), or set FIREFOX=/path/to/it"
    # This channel drives an ordinary Firefox, and not the patched one that Playwright would download.
    with (
        sync_playwright() as playwright,
        playwright.firefox.launch(channel="moz-firefox", executable_path=program) as browser,
    ):
        page = browser.new_page(viewport={"width": 1366, "height": 768})
        page.set_default_timeout(TIMEOUT_MS)
        yield page


def solve_the_first_task(page: Page) -> None:
    page.get_by_role("button", name="Start", exact=True).click()
    expect(page.locator(".k8s-dock .xterm-rows")).to_contain_text("$")
    page.keyboard.type("kubectl delete pods --all\n")
    expect(page.get_by_role("region", name="Course bar")).to_contain_text("1 of")


def test_the_first_task_is_solved_in_a_learners_installation(firefox: Page, tmp_path: Path) -> None:
    with running_checkout(tmp_path, Path(LEARNER_VENV, "bin", "python")) as lab:
        firefox.goto(f"{lab.url}/?token={TOKEN}")
        solve_the_first_task(firefox)


def test_the_first_task_is_solved_on_the_static_site(site: Site, firefox: Page) -> None:
    firefox.goto(site.url)
    firefox.get_by_role("link", name="Start the first task").click()
    solve_the_first_task(firefox)
