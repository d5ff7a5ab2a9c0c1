"""Forces an order of responses that a busy computer produces only by chance."""

import re

from playwright.sync_api import APIResponse, Page, Route


class HeldResponse:
    """Lets the server answer the page's next request of one kind, and keeps the response until `release`."""

    def __init__(self, page: Page, method: str, path: str) -> None:
        self._page = page
        self._method = method
        self._route: Route | None = None
        self._response: APIResponse | None = None
        page.route(re.compile(rf"/{path}(\?|$)"), self._hold)

    def _hold(self, route: Route) -> None:
        if self._route or route.request.method != self._method:
            route.fallback()
            return
        self._route = route
        self._response = route.fetch()
        self._page.evaluate("window.isHeld = true")

    def wait(self) -> None:
        """Wait until the server has answered."""
        self._page.wait_for_function("window.isHeld")

    def release(self) -> None:
        self._route.fulfill(response=self._response)
