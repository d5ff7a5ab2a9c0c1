"""An instructor grades a class by keyboard alone."""

from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from k8scourse.cli import grade
from k8scourse.cli.main import main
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
        press("c", "h", "i", "Escape", "j")
        press("k")
        expect(page.get_by_label("Comment for the learner")).to_have_value("hi")
    assert 'comment: "hi"' in Path("overrides.yaml").read_text()
    assert course.column("final-grades.csv", "learner", "earned") == {"ada": "4", "bob": "6", "cyd": "0", "eve": "0"}


class Demonstration:
    """Stands in for a `Course`, and keeps the files of the demonstration class."""

    def run(self, *words: str) -> None:
        assert main([*words, "-C", "demo"]) == 0


def test_a_mistake_is_presented_part_by_part_on_a_projector(
    page: Page, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(grade, "WorkerPool", HereWorkers)
    assert main(["course", "init", "demo", "--demo"]) == 0
    page.set_viewport_size({"width": 1280, "height": 720})
    errors = []
    page.on("pageerror", errors.append)
    with reviewing(Demonstration()) as client:
        page.goto(client.server.url)
        page.keyboard.press("s")
        mistake = page.get_by_role("listitem").filter(has_text="Visitors find every Pod")
        expect(mistake).to_contain_text("4 of 8", timeout=120_000)
        expect(page.get_by_role("progressbar")).to_have_count(0)
        page.wait_for_load_state()
        for scheme in ("dark", "light"):
            page.emulate_media(color_scheme=scheme)
            assert axe_findings(page, page.locator("html")) == []
        comments = page.locator("details.comment")
        for index, text in enumerate(("Typed first", "Saved advice")):
            comments.nth(index).locator("summary").click()
            comments.nth(index).get_by_label("Comment").fill(text)
        comments.nth(1).get_by_role("button").click()
        expect(comments.nth(1)).to_contain_text("Your comment for")
        expect(comments.first.get_by_label("Comment")).to_have_value("Typed first")
        expect(comments.first).to_contain_text("Your comment for")
        mistake.get_by_role("link", name="Show the class").click()
        expect(page.get_by_role("button", name="Present")).to_be_visible()
        page.wait_for_load_state()
        assert axe_findings(page, page.locator("html")) == []
        page.keyboard.press("p")
        slide = page.get_by_role("article", name="Slide")
        for count, seen in enumerate(("app: shop", "True or false?", "selects no Pod", "+     app: web"), 1):
            expect(page.locator(".part:visible")).to_have_count(count)
            expect(page.locator(".part:visible").last).to_contain_text(seen)
            expect(page.get_by_label("Your headline")).to_be_hidden()
            page.keyboard.press("PageDown")
        assert slide.evaluate("slide => [...slide.children].every(one => one.scrollHeight <= one.clientHeight + 1)")
        page.keyboard.press("Escape")
        expect(page.get_by_label("Your headline")).to_be_visible()
    assert errors == []
