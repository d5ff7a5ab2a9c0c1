"""Typed text survives stalled kernels, failed writes and every way of leaving a task."""

from pathlib import Path

from playwright.sync_api import BrowserContext

from tests.support.browser.random_walk import Walk, write_assignment
from tools.browser.lab import running_course

STOP_CLOCK = "Object.defineProperty(document, 'hidden', { value: true })"
"""Until the next reload, no tick tells the page that there is room again."""


def test_a_short_walk_loses_nothing(browser: BrowserContext, tmp_path: Path) -> None:
    with running_course(tmp_path / "home") as lab:
        walk = Walk(browser, write_assignment(tmp_path / "course"), lab=lab)
        walk.page.emulate_media(reduced_motion="reduce")
        walk.step("edit_while_stalled", "other_task")
        walk.step("edit_while_stalled", "hand_in")
        walk.page.evaluate(STOP_CLOCK)
        walk.step("hand_in_while_full", "download")
        walk.step("edit_while_stalled", "reload")
        walk.finish()
        walk.page.close()
    assert walk.faults == []
