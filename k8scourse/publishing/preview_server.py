"""Makes a Jupyter server bring the preview up to date before it serves one of its pages."""

import re
from collections.abc import Callable
from typing import Any

from jupyterlab_server.handlers import LabHandler
from tornado.web import authenticated, url

from k8scourse.errors import K8sCourseError
from k8scourse.views.drawing.markup import element


def refresh_on_reload(server: Any, folder: str, refresh: Callable[[], bool]) -> None:
    """Call *refresh* whenever a page below *folder* is loaded, and stop the kernels there if it returns True."""

    class PageHandler(LabHandler):
        @authenticated
        async def get(self, mode: str | None = None, workspace: str | None = None, tree: str | None = None) -> None:
            try:
                has_changed = refresh()
            except (K8sCourseError, OSError) as error:
                self.write(_error_page(str(error)))
                return
            sessions = await self.session_manager.list_sessions() if has_changed else []
            for session in sessions:
                if session["path"].startswith(folder):  # Its kernel has read the earlier files.
                    await self.session_manager.delete_session(session["id"])
            super().get(mode, workspace, tree)

    address = rf"(?P<mode>lab|doc)(?P<workspace>/workspaces/auto-\w+)?(?P<tree>/tree/{re.escape(folder)}.*)?"
    rule = url(re.escape(server.base_url) + address, PageHandler, {"name": "lab"})
    server.web_app.default_router.rules.insert(0, rule)  # `add_handlers` would put it behind JupyterLab's own.


def _error_page(error: str) -> str:
    title = "The preview was not updated"
    body = element(
        "body",
        element("h1", title),
        element("pre", error, style="white-space: pre-wrap"),
        element("p", "Correct the file, save it, and reload this page."),
        style="font: 1.1rem/1.5 system-ui; max-width: 50rem; margin: 20vh auto; padding: 0 1rem",
    )
    page = element("html", element("title", title), body, lang="en", style="color-scheme: light dark")
    return f"<!DOCTYPE html>{page}"
