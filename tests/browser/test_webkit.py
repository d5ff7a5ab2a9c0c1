"""The first task and a lesson in WebKitGTK. It has Safari's engine, but not its storage rules or its keys."""

import os
import shutil
import socket
import subprocess
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest

from tests.support.browser.webdriver import WebDriver, browser_session, solve_the_first_task
from tools.browser.lab import TOKEN, free_port, running_course

pytestmark = pytest.mark.skipif(not os.environ.get("K8SCOURSE_WEBKIT"), reason="make nightly ONLY=webkit runs it")


@pytest.fixture
def webkit(monkeypatch: pytest.MonkeyPatch) -> Iterator[WebDriver]:
    assert shutil.which("WebKitWebDriver"), "install the Debian package webkit2gtk-driver"
    monkeypatch.setenv("WEBKIT_DISABLE_COMPOSITING_MODE", "1")  # Xvfb has no graphics card.
    port = free_port()
    with subprocess.Popen(["WebKitWebDriver", f"--port={port}"]) as driver:
        try:
            while driver.poll() is None:
                with suppress(ConnectionRefusedError), socket.create_connection(("127.0.0.1", port)):
                    break
                time.sleep(0.1)
            with browser_session(f"127.0.0.1:{port}", {}) as browser:
                browser.send("/window/rect", width=1366, height=820)
                yield browser
        finally:
            driver.terminate()


def test_the_first_task_stays_solved_and_a_lesson_runs(webkit: WebDriver, tmp_path: Path) -> None:
    with running_course(tmp_path) as lab:
        webkit.send("/url", url=f"{lab.url}/?token={TOKEN}")
        solve_the_first_task(webkit)
        webkit.send(webkit.find("//*[@id='k8scourse-bar']//button[starts-with(., 'Continue')]") + "/click")
        webkit.find("//*[contains(@class, 'k8s-wb-owner')][contains(., 'Lesson')]")
        webkit.send("/execute/sync", script="void jupyterapp.commands.execute('notebook:run-all-cells')", args=[])
        webkit.find("//*[contains(@class, 'jp-OutputArea-output')][contains(., 'Running')]")
        webkit.find("//*[@id='k8scourse-bar'][contains(., '1 of ')]")
