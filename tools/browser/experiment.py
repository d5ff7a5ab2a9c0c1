"""Operates an experiment in a browser, for tests, benchmarks and screenshots."""

import re

from playwright.sync_api import FrameLocator, Locator, Page, expect

from k8scourse.content.loader import find_experiment
from k8scourse.content.outline import Chapter

_OPEN = "(path) => void jupyterapp.commands.execute('docmanager:open', { path })"


class ExperimentPage:
    """The experiment that is visible on a page."""

    def __init__(self, page: Page | FrameLocator) -> None:
        self.root = page.locator(".k8s-experiment:visible")
        self.picture = self.root.locator(".k8s-live")
        self.events = self.root.locator(".k8s-ex-questions button")
        self.verdicts = self.root.locator(".k8s-ex-verdict i")
        self.edited_lines = self.root.locator(".k8s-edited-line:visible")

    def open(self, chapter: Chapter) -> None:
        """Open a chapter's overview without reloading JupyterLab."""
        self.root.page.evaluate(_OPEN, f"notebooks/{chapter.file}")
        expect(self.root).to_contain_text(find_experiment(chapter.pages[0].experiment).title)

    def control(self, number: int) -> Locator:
        """Return a control, counted from 0, once it can be used."""
        control = self.root.locator(".k8s-control").nth(number)
        control.locator("[aria-pressed], [role=slider][aria-label], input").first.wait_for()
        return control

    def move(self, number: int, option: int) -> None:
        """Move a control to an option with the keyboard. Both are counted from 0."""
        control = self.control(number)
        slider = control.get_by_role("slider")
        if slider.count():
            distance = option - round(float(slider.get_attribute("aria-valuenow") or slider.input_value()))
            for _ in range(abs(distance)):
                slider.press("ArrowRight" if distance > 0 else "ArrowLeft")
        else:
            control.get_by_role("button").nth(option).press("Enter")

    def choose(self, *options: int) -> None:
        """Move each control to an option, and wait for the result."""
        for number, option in enumerate(options):
            self.move(number, option)
        self.wait_for_result()

    def wait_for_result(self) -> None:
        """Wait until the outcomes belong to the present text."""
        expect(self.root).to_have_attribute("data-state", re.compile("resting|played|solved|rejected"))

    def watch(self, goal: int) -> None:
        """Cause the event of a question, counted from 0, and wait for its answer."""
        self.events.nth(goal).press("Enter")
        self.wait_for_result()

    def watch_all(self) -> None:
        """Cause every event, and wait only for the last."""
        for event in self.events.all():
            event.press("Enter")
        self.wait_for_result()
