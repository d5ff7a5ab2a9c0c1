"""The first task in Firefox, on the static site and in a learner's own installation. `make nightly` runs this."""

import os
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.browser.webdriver import WebDriver, browser_session, solve_the_first_task
from tools.browser.lab import TOKEN, running_checkout
from tools.browser.static_site import Site

LEARNER_VENV = os.environ.get("K8SCOURSE_LEARNER_VENV", "")
pytestmark = pytest.mark.skipif(not LEARNER_VENV, reason="make nightly ONLY=firefox runs it")


@pytest.fixture
def firefox() -> Iterator[WebDriver]:
    assert shutil.which("geckodriver"), "install Firefox and geckodriver, for example from conda-forge"
    with subprocess.Popen(["geckodriver", "--port=0", "--log=info"], stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout
            address = next(line for line in process.stdout if "Listening on" in line).split()[-1]
            with browser_session(address, {"moz:firefoxOptions": {"args": ["-headless"]}}) as browser:
                yield browser
        finally:
            process.terminate()


def test_the_first_task_is_solved_in_a_learners_installation(firefox: WebDriver, tmp_path: Path) -> None:
    with running_checkout(tmp_path, Path(LEARNER_VENV, "bin", "python")) as lab:
        firefox.send("/url", url=f"{lab.url}/?token={TOKEN}")
        solve_the_first_task(firefox)


def test_the_first_task_is_solved_on_the_static_site(site: Site, firefox: WebDriver) -> None:
    firefox.send("/url", url=site.url)
    firefox.send(firefox.find("//a[.='Start the first task']") + "/click")
    solve_the_first_task(firefox)
