"""Steps that need nothing but the page, so that they work on any server."""

import os
from pathlib import Path

from playwright.sync_api import Locator, Page, expect

from tools.browser.course_menu import menu_command

MANIFEST_LESSON = "notebooks/01-core-concepts/03-pods-and-manifests.ipynb"


def look(page: Page, step: str) -> None:
    if folder := os.environ.get("K8SCOURSE_SCREENSHOTS"):
        page.screenshot(path=Path(folder, f"{step}.png"))


def course_bar(page: Page) -> Locator:
    return page.get_by_role("region", name="Course bar")


def course_tile(page: Page) -> Locator:
    return page.locator(".jp-LauncherCard:visible", has_text="Kubernetes course")


def choose_from_menu(page: Page, name: str) -> None:
    menu_command(page, name).click()


def run_command(page: Page, command: str, output: str) -> None:
    terminal = page.locator(".k8s-dock:visible .xterm-screen")
    expect(terminal.locator(".xterm-rows")).to_contain_text("$")
    terminal.click()
    page.keyboard.type(f"{command}\n")
    expect(terminal).to_contain_text(output)


def solve_first_task(page: Page) -> None:
    run_command(page, "kubectl delete pods --all", "deleted")
    expect(course_bar(page)).to_contain_text("1 of ")


def run_cell(page: Page, text: str) -> Locator:
    """Run the first cell with *text*, and return its output."""
    cell = page.locator(".jp-NotebookPanel:visible .jp-CodeCell", has_text=text).first
    cell.locator(".cm-content").click()
    page.keyboard.press("Control+Enter")
    return cell.locator(".jp-OutputArea")


def expect_usual_jupyterlab(page: Page) -> None:
    expect(page.get_by_role("menuitem", name="File", exact=True)).to_be_visible()
    expect(page.locator("#filebrowser")).to_be_visible()
    expect(course_bar(page)).to_be_hidden()
