"""Drives a workbench in a browser, for tests, benchmarks and screenshots."""

from playwright.sync_api import Page, expect

from tools.browser.lab import TIMEOUT_MS


class WorkbenchPage:
    """The only workbench on a page."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.root = page.locator(".k8s-workbench")
        self.editor = self.root.locator(".k8s-wb-code .cm-content")
        self.input = self.root.get_by_label("Terminal input")
        self.log = self.root.get_by_role("log")
        self.clock = self.root.get_by_title("Virtual time")

    def paste(self, text: str) -> None:
        """Paste *text* into the terminal."""
        self.input.evaluate(_PASTE, text)

    def run(self, command: str, output: str = "") -> None:
        """Paste *command* into the terminal, press Enter, and wait for *output*."""
        self.paste(command)
        self.input.press("Enter")
        expect(self.log).to_contain_text(output, timeout=TIMEOUT_MS)

    def write(self, text: str) -> None:
        """Replace the editor's text."""
        self.editor.press("Control+a")
        self.paste_into_editor(text)

    def paste_into_editor(self, text: str) -> None:
        """Paste *text* at the editor's cursor."""
        self.editor.evaluate(_PASTE, text)

    def click(self, name: str) -> None:
        """Click the button or tab labeled *name*."""
        self.root.get_by_role("button", name=name, exact=True).click()

    def choose(self, name: str) -> None:
        """Select an item of the menu beside the clock."""
        self.clock.click()
        self.click(name)

    def reveal(self) -> WorkbenchPage:
        """Scroll the notebook to the workbench. JupyterLab does not render cells that are off screen."""
        self.page.evaluate(_SCROLL)
        self.root.locator(".k8s-wb-bar").first.wait_for()
        return self


_PASTE = """(target, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    target.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}"""
_SCROLL = """() => {
    const notebook = jupyterapp.shell.currentWidget.content;
    notebook.activeCellIndex = notebook.widgets.findIndex(
        ({ model }) => /(Workbench|Exam|Editor)\\(|^%(task|exercise|handout) /m.test(model.sharedModel.source));
    return notebook.scrollToItem(notebook.activeCellIndex, "start");
}"""
