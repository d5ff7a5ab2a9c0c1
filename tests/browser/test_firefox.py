"""The first task in Firefox, on the static site and in a learner's own installation. `make nightly` runs this.

Playwright needs its own patched Firefox, so these tests send WebDriver commands to geckodriver.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import urllib.request
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from tools.browser.lab import TIMEOUT_MS, TOKEN, running_checkout
from tools.browser.static_site import Site

LEARNER_VENV = os.environ.get("K8SCOURSE_LEARNER_VENV", "")
pytestmark = pytest.mark.skipif(not LEARNER_VENV, reason="make nightly ONLY=firefox runs it")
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


@pytest.fixture
def firefox() -> Iterator[WebDriver]:
    assert shutil.which("geckodriver"), "install Firefox and geckodriver, for example from conda-forge"
    options = {"timeouts": {"implicit": TIMEOUT_MS}, "moz:firefoxOptions": {"args": ["-headless"]}}
    with subprocess.Popen(["geckodriver", "--port=0", "--log=info"], stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout
            address = next(line for line in process.stdout if "Listening on" in line).split()[-1]
            server = WebDriver(f"http://{address}/session")
            session = server.send("", capabilities={"alwaysMatch": options})
            browser = WebDriver(f"{server.url}/{session['sessionId']}")
            yield browser
            browser.send("", "DELETE")
        finally:
            process.terminate()


def solve_the_first_task(firefox: WebDriver) -> None:
    firefox.find("//*[contains(@class, 'xterm-rows')][contains(., '$')]")
    terminal = firefox.find("//*[@aria-label='Terminal input']")
    firefox.send(f"{terminal}/value", text=f"kubectl delete pods --all{ENTER}")
    firefox.find("//*[contains(@class, 'k8s-task-solved')]")


def test_the_first_task_is_solved_in_a_learners_installation(firefox: WebDriver, tmp_path: Path) -> None:
    with running_checkout(tmp_path, Path(LEARNER_VENV, "bin", "python")) as lab:
        firefox.send("/url", url=f"{lab.url}/?token={TOKEN}")
        solve_the_first_task(firefox)


def test_the_first_task_is_solved_on_the_static_site(site: Site, firefox: WebDriver) -> None:
    firefox.send("/url", url=site.url)
    firefox.send(firefox.find("//a[.='Start the first task']") + "/click")
    solve_the_first_task(firefox)
