"""A small WebDriver client, for the browsers of which Playwright needs its own patched builds."""

import json
import urllib.request
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from tools.browser.lab import TIMEOUT_MS

ENTER = "\ue007"


@dataclass(frozen=True)
class WebDriver:
    url: str

    def send(self, command: str, method: str = "POST", **body: Any) -> Any:
        request = urllib.request.Request(f"{self.url}{command}", json.dumps(body).encode(), method=method)
        request.add_header("Content-Type", "application/json")
        with urllib.request.urlopen(request) as response:
            return json.load(response)["value"]

    def find(self, xpath: str) -> str:
        """Wait for an element, and return the path of its commands."""
        (element,) = self.send("/element", using="xpath", value=xpath).values()
        return f"/element/{element}"


@contextmanager
def browser_session(address: str, options: Mapping[str, Any]) -> Iterator[WebDriver]:
    """Have the driver at HOST:PORT open its browser."""
    server = WebDriver(f"http://{address}/session")
    session = server.send("", capabilities={"alwaysMatch": {"timeouts": {"implicit": TIMEOUT_MS}, **options}})
    browser = WebDriver(f"{server.url}/{session['sessionId']}")
    try:
        yield browser
    finally:
        browser.send("", "DELETE")


def solve_the_first_task(browser: WebDriver) -> None:
    browser.find("//*[contains(@class, 'xterm-rows')][contains(., '$')]")
    terminal = browser.find("//*[@aria-label='Terminal input']")
    browser.send(f"{terminal}/value", text=f"kubectl delete pods --all{ENTER}")
    browser.find("//*[contains(@class, 'k8s-task-solved')]")
