"""The course with a Mac's keys, a finger and a dark system theme, as far as Chromium can imitate them."""

import pytest
from playwright.sync_api import Locator, Page, expect

from tools.browser.course_menu import menu_command
from tools.browser.lab import TOKEN, Lab, axe_findings_in_both_themes

pytestmark = pytest.mark.long


def open_start_page(page: Page, lab: Lab) -> Locator:
    """Return the terminal's rows."""
    page.goto(f"{lab.url}/lab/tree/notebooks/00-start.ipynb?token={TOKEN}")
    rows = page.locator(".k8s-dock:visible .xterm-rows")
    expect(rows).to_contain_text("$")
    return rows


def enter(page: Page, command: str) -> None:
    page.locator(".k8s-dock:visible .xterm-screen").click()
    page.keyboard.insert_text(command)
    page.keyboard.press("Enter")


def drag(page: Page, target: Locator, pixels: int) -> None:
    box = target.bounding_box()
    assert box
    device = page.context.new_cdp_session(page)
    for step in range(11):
        point = {"x": box["x"] + 8, "y": box["y"] + 60 + pixels * step / 10}
        device.send("Input.dispatchTouchEvent", {"type": "touchMove" if step else "touchStart", "touchPoints": [point]})
    device.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})


def test_a_dark_mac_gets_the_dark_theme_and_saves_with_either_key(page: Page, course_lab: Lab) -> None:
    page.add_init_script("Object.defineProperty(Navigator.prototype, 'platform', {get: () => 'MacIntel'})")
    page.emulate_media(color_scheme="dark")
    open_start_page(page, course_lab)
    expect(page.locator("body")).to_have_attribute("data-jp-theme-name", "JupyterLab Dark")
    editor = page.locator(".k8s-wb-modal:visible")
    for keys in ("Meta+s", "Control+s", "Meta+Enter", "Control+Enter"):
        enter(page, "kubectl edit service web")
        expect(editor.locator(".cm-content")).to_be_focused()
        expect(editor).to_contain_text("Cmd+S")
        page.keyboard.press(keys)
        expect(editor).to_have_count(0)
    menu_command(page, "Light theme").click()
    expect(page.locator("body")).to_have_attribute("data-jp-theme-name", "JupyterLab Light")


def test_a_finger_scrolls_the_terminal_and_a_button_stops_a_command(page: Page, course_lab: Lab) -> None:
    page.context.new_cdp_session(page).send("Emulation.setTouchEmulationEnabled", {"enabled": True})
    rows = open_start_page(page, course_lab)
    enter(page, "seq 1000 1200")
    expect(rows).to_contain_text("1199")
    drag(page, rows, 200)
    expect(rows).not_to_contain_text("1192")
    drag(page, rows, -300)
    expect(rows).to_contain_text("1199")
    stop = page.get_by_role("button", name="Stop", exact=True)
    enter(page, "kubectl get pods -w")
    assert axe_findings_in_both_themes(page, stop) == []
    stop.click()
    expect(stop).to_be_hidden()
    enter(page, "echo code $?")
    expect(rows).to_contain_text("code 130")
