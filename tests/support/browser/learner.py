"""What a learner does in the course's window."""

import json
import os
from pathlib import Path
from typing import Any

from playwright.sync_api import Locator, Page, expect

from tools.browser.lab import (
    TOKEN,
    Lab,
)


class Learner:
    """Operates the window only through what is visible in it."""

    def __init__(self, page: Page, lab: Lab, start_heading: str = "Welcome") -> None:
        self.page = page
        self.lab = lab
        self.panel = page.get_by_role("navigation", name="Course")
        self.dock = page.locator(".k8s-dock:visible")
        self.notebook = page.locator(".jp-NotebookPanel:visible")
        self.bar = page.get_by_role("region", name="Course bar")
        self.next = self.notebook.get_by_role("button", name="Next", exact=True)
        self.goals = page.get_by_role("list", name="Goals")
        page.set_viewport_size({"width": 1366, "height": 768})
        theme = {"theme": f"JupyterLab {os.environ.get('K8SCOURSE_THEME', 'Light')}", "adaptive-theme": False}
        self.api("PUT", "lab/api/settings/@jupyterlab/apputils-extension:themes", {"raw": json.dumps(theme)})
        page.goto(f"{lab.url}/?token={TOKEN}")
        self.expect_notebook(start_heading)

    def api(self, method: str, path: str, data: object = None) -> Any:
        headers = {"Authorization": f"token {TOKEN}"}
        response = self.page.request.fetch(f"{self.lab.url}/{path}", method=method, data=data, headers=headers)
        assert response.ok, response.text()
        return response.json() if method == "GET" else None

    def look(self, step: str) -> None:
        if folder := os.environ.get("K8SCOURSE_SCREENSHOTS"):
            self.page.screenshot(path=Path(folder, f"{step}.png"))

    def show_panel(self) -> Locator:
        if not self.panel.is_visible():
            self.page.get_by_role("button", name="Course", exact=True).click()
        return self.panel

    def type(self, command: str) -> None:
        self.dock.locator(".xterm-screen").click()
        self.page.keyboard.type(f"{command}\n")

    def expect_terminal(self, text: str) -> None:
        expect(self.dock.locator(".xterm-rows")).to_contain_text(text)

    def edit(self, text: str) -> None:
        self.dock.locator(".cm-content").click()
        self.page.keyboard.press("ControlOrMeta+a")
        self.page.keyboard.insert_text(text)

    def run_cell(self, text: str) -> Locator:
        cell = self.notebook.locator(".jp-CodeCell:not(.k8s-task-cell)", has_text=text)
        cell.locator(".cm-content").click()
        self.page.keyboard.press("Control+Enter")
        return cell

    def expect_notebook(self, heading: str) -> None:
        """Wait until this notebook is the only one that is open and has a kernel, apart from one spare."""
        expect(self.notebook.get_by_role("heading", name=heading).first).to_be_visible()
        expect(self.page.locator(".jp-NotebookPanel")).to_have_count(1)
        while len(self.sessions()) != 1:
            self.page.evaluate("() => new Promise(requestAnimationFrame)")

    def sessions(self) -> list[dict]:
        """Return the sessions other than the spare one for the next lesson."""
        path = self.page.evaluate("[...jupyterapp.shell.widgets('main')].find(({ context }) => context).context.path")
        sessions = self.api("GET", "api/sessions")
        spares = [session for session in sessions if session["name"] == "Next lesson" and session["path"] != path]
        return [session for session in sessions if session not in spares[:1]]

    def expect_cluster(self, name: str) -> None:
        expect(self.dock.locator(".k8s-wb-owner")).to_contain_text(name)

    def scroll_to(self, target: Locator, top: int = 250) -> None:
        """Turn the mouse wheel until *target* is *top* pixels below the window's edge."""
        self.page.mouse.move(300, 200)
        self.page.mouse.wheel(0, target.evaluate("node => node.getBoundingClientRect().top") - top)
        expect(target).to_be_in_viewport()

    def expect_solved(self) -> None:
        expect(self.next).to_be_in_viewport()
