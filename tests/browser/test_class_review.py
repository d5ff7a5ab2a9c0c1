"""An instructor grades a class by keyboard alone."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from k8scourse.cli import grade
from tests.support.grading.downloads import Course, download
from tests.support.grading.in_process import HereWorkers
from tests.support.grading.reviewing import QUESTION, reviewing
from tools.browser.lab import axe_findings


def test_the_queue_and_the_replay_work_by_keyboard(page: Page, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(grade, "WorkerPool", HereWorkers)
    course = Course()
    course.assignment["written"] = {"why": QUESTION}
    files = {name: {"place.yaml": course.manifest(name).encode(), "why.md": b"Because."} for name in ("ada", "bob")}
    course.submit(download("folders", files))
    course.grade()

    def press(*keys: str) -> None:
        """Press keys, the last of which loads a page."""
        with page.expect_navigation():
            for key in keys:
                page.keyboard.press(key)

    with reviewing(course) as client:
        page.goto(client.server.url)
        press("q")
        press("f", "Enter")
        press("u")
        press("1", "Enter", "0", "c", "o", "k", "Control+Enter")
        press("f", "Enter")
        page.emulate_media(color_scheme="dark")
        assert axe_findings(page, page.locator("html")) == []
        press("/", "b", "o", "Enter", "ArrowRight", "Enter")
        expect(page.locator("h1")).to_contain_text("Bob Kahn")
        page.emulate_media(color_scheme="light")
        page.keyboard.press("r")
        picture = page.get_by_role("group", name="Cluster", exact=True)
        expect(picture).to_contain_text("green")
        assert axe_findings(page, page.locator("html")) == []
        page.keyboard.press("h")
        expect(picture).not_to_contain_text("green")
    assert course.column("final-grades.csv", "learner", "earned") == {"ada": "4", "bob": "6", "cyd": "0", "eve": "0"}
