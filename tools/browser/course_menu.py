"""Operates the Course menu."""

from playwright.sync_api import Locator, Page

_UNTIL_ROUTE_IS_SAVED = """async (name) => {
  const { context } = [...jupyterapp.shell.widgets("main")].find(({ context }) => context);
  const path = context.path.replace(/(notebooks|exercises|assignments)\\/.*/, "preferences.json");
  const options = { type: "file", format: "text", content: true };
  const read = () => jupyterapp.serviceManager.contents.get(path, options).catch(() => ({}));
  while (!JSON.stringify((await read()).content ?? "").includes(name)) await new Promise(requestAnimationFrame);
}"""


def open_menu(page: Page) -> Locator:
    """Return the Course menu, and open it if it is closed."""
    menu = page.get_by_role("navigation", name="Course")
    if not menu.is_visible():
        page.get_by_role("button", name="Course", exact=True).click()
    return menu


def choose_route(page: Page, name: str) -> None:
    """Choose a route in the Course menu, which stays open, and wait until the choice is saved."""
    menu = open_menu(page)
    menu.get_by_label("Your route").select_option(name)
    page.evaluate(_UNTIL_ROUTE_IS_SAVED, name)


def menu_command(page: Page, name: str) -> Locator:
    """Return a button of the Course menu, and open the menu and its folded commands."""
    menu = open_menu(page)
    footer = menu.locator(".k8s-course-footer")
    if footer.get_attribute("open") is None:
        footer.locator("summary").click()
    return menu.get_by_role("button", name=name)
