"""Serve the course's static site and drive it in Chromium."""

import functools
import http.server
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http import HTTPStatus
from pathlib import Path
from typing import Any

from playwright.sync_api import Page, Request

from tools.browser.lab import RESET_KERNEL

BASE_PATH = "some/folder"
"""The site is served below a path, as GitHub Pages does."""
_IDLE = "() => window.jupyterapp?.shell.currentWidget?.sessionContext?.session?.kernel?.status === 'idle'"
_IS_CURRENT = """(path) => {
    const dialog = document.querySelector('.jp-Dialog');
    if (dialog) throw new Error(`A dialog is open: ${dialog.innerText}`);
    return window.jupyterapp?.shell.currentWidget?.context?.path === path;
}"""
_SWITCH = """async (path) => {
    const { commands, shell } = window.jupyterapp;
    for (const notebook of [...shell.widgets('main')].filter(({ context }) => context)) {
        await notebook.context.sessionContext.shutdown();
        notebook.dispose();
    }
    await commands.execute('docmanager:open', { path });
}"""
_PASS_KERNEL_ON = """async ([path, code]) => {
    const { commands, shell } = window.jupyterapp;
    const notebook = [...shell.widgets('main')].find(({ context }) => context);
    const { sessionContext } = notebook;
    await sessionContext.session.kernel.requestExecute({ code, store_history: false }).done;
    const { model } = sessionContext.session;
    sessionContext.kernelPreference = { ...sessionContext.kernelPreference, shutdownOnDispose: false };
    const closed = new Promise((resolve) => sessionContext.disposed.connect(resolve));
    notebook.dispose();
    await closed;
    await sessionContext.sessionManager.stopIfNeeded(path); // The notebook might take the spare kernel instead.
    const session = sessionContext.sessionManager.connectTo({ model, kernelConnectionOptions: { handleComms: false } });
    await session.setPath(path);
    session.dispose();
    await sessionContext.sessionManager.refreshRunning();
    await commands.execute('docmanager:open', { path });
}"""
_RUN_ALL = """() => {
    const run = (window.k8scourseRun = { cells: 0, hasEnded: false });
    const { commands, shell } = window.jupyterapp;
    shell.currentWidget.sessionContext.iopubMessage.connect((_, { header }) => {
        if (header.msg_type === 'execute_input') run.cells++;
    });
    void commands.execute('notebook:run-all-cells').finally(() => (run.hasEnded = true));
}"""
_OPEN_PATH = "() => [...window.jupyterapp.shell.widgets('main')].find(({ context }) => context)?.context.path ?? ''"
_OUTPUTS = """() => window.jupyterapp.shell.currentWidget.content.model.sharedModel.cells
    .filter((cell) => cell.cell_type === 'code').map((cell) => [cell.id, cell.toJSON().outputs])"""


@dataclass
class Site:
    """A served site that records requests to other origins."""

    url: str
    folder: Path
    external_requests: list[str] = field(default_factory=list)
    requested: set[Path] = field(default_factory=set)
    """The paths on disk for which the server has been asked."""

    def watch(self, page: Page) -> None:
        """Record external requests made by *page*, its frames and its workers."""
        page.on("request", self._record_request)

    def _record_request(self, request: Request) -> None:
        if not request.url.startswith((self.origin, "data:", "blob:")):
            self.external_requests.append(request.url)

    @property
    def origin(self) -> str:
        """The server URL without the base path. The service worker also handles requests at the root."""
        return self.url.removesuffix(f"{BASE_PATH}/")

    def first_visit(self, name: str) -> str:
        """Return the URL under the host name *name*, which has its own storage, settings and service worker."""
        return self.url.replace("127.0.0.1", f"{name}.localhost")

    def open_notebook(self, page: Page, path: str, *, shares_kernel: bool = False) -> None:
        """Open the notebook at *path* in place of the current one, and wait for its kernel.

        Starting Python takes longer than running a lesson. With *shares_kernel*, a notebook in the same folder takes
        over the current kernel, without its variables and widgets.
        """
        if not page.url.startswith(f"{self.url}lab/"):
            self.watch(page)
            page.goto(f"{self.url}lab/index.html?path={path}")
        elif shares_kernel and Path(page.evaluate(_OPEN_PATH)).parent == Path(path).parent:
            page.evaluate(_PASS_KERNEL_ON, [path, RESET_KERNEL])
        else:
            page.evaluate(_SWITCH, path)
        # JupyterLab first restores the previous workspace.
        page.wait_for_function(_IS_CURRENT, arg=path)
        page.wait_for_selector(".jp-Notebook .jp-Cell:visible")
        page.wait_for_function(_IDLE)

    def run_all(self, page: Page) -> None:
        """Run every cell of the open notebook and wait until the kernel is idle."""
        page.evaluate(_RUN_ALL)
        # Each cell has its own timeout, so that a long lesson may take longer. After an error, JupyterLite drops the
        # queued cells without a reply.
        while not (run := page.evaluate("window.k8scourseRun"))["hasEnded"]:
            page.wait_for_function("(cells) => k8scourseRun.hasEnded || k8scourseRun.cells > cells", arg=run["cells"])
        page.wait_for_function(_IDLE)

    def outputs(self, page: Page) -> dict[str, list[dict[str, Any]]]:
        """Return the outputs of the open notebook by cell ID."""
        return dict(page.evaluate(_OUTPUTS))


class _QuietHandler(http.server.SimpleHTTPRequestHandler):
    def __init__(self, *arguments: Any, directory: str, requested: set[Path]) -> None:
        self._requested = requested
        super().__init__(*arguments, directory=directory)

    def log_message(self, format: str, *args: Any) -> None:
        """Suppress request logging."""

    def send_error(self, code: int, message: str | None = None, explain: str | None = None) -> None:
        """Use the site's own page for a wrong address, as GitHub Pages does."""
        if code == HTTPStatus.NOT_FOUND and (page := Path(self.directory, "404.html")).is_file():
            self.error_message_format = page.read_text("utf-8").replace("%", "%%")
        super().send_error(code, message, explain)

    def translate_path(self, path: str) -> str:
        file = super().translate_path(path.removeprefix(f"/{BASE_PATH}"))
        self._requested.add(Path(file))
        return file


class _Server(http.server.ThreadingHTTPServer):
    def handle_error(self, request: Any, client_address: Any) -> None:
        """Suppress errors, because closing or reloading a page drops its connections."""


@contextmanager
def served_site(folder: Path) -> Iterator[Site]:
    """Serve *folder* on a free loopback port with `http.server`."""
    requested: set[Path] = set()
    handler = functools.partial(_QuietHandler, directory=str(folder), requested=requested)
    with _Server(("127.0.0.1", 0), handler) as server:
        thread = threading.Thread(target=server.serve_forever, daemon=True)
        thread.start()
        try:
            yield Site(f"http://127.0.0.1:{server.server_port}/{BASE_PATH}/", folder, requested=requested)
        finally:
            server.shutdown()
            thread.join()
