"""`k8scourse lab` in Python for Windows under Wine, with the browser on Linux."""

import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from k8scourse.course.launcher.lab import FIRST_PAGE
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.progress import Progress
from tests.support.browser import visit
from tools.browser.lab import free_port
from tools.browser.wine import PYTHON, wine_environment

PREFIX = os.environ.get("K8SCOURSE_WINE", "")
pytestmark = pytest.mark.skipif(not PREFIX, reason="make nightly ONLY=wine runs it")


@pytest.fixture
def address(tmp_path: Path) -> Iterator[str]:
    """The address that the command prints, for a working folder whose name is outside the code page."""
    environment = wine_environment(Path(PREFIX))
    command = [*PYTHON, "-m", "k8scourse", "lab", "Zoë Wałęsa\\work", "--no-browser", f"--port={free_port()}"]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with subprocess.Popen(command, cwd=tmp_path, env=environment, errors="replace", **pipes) as server:
        try:
            output = ""
            while not (printed := re.search(r"http\S+token=\w+", output)):
                line = server.stdout.readline()
                assert line, output
                output += line
            yield printed[0]
        finally:
            subprocess.run(["wineserver", "--kill"], env=environment, check=False)


def test_work_that_is_done_under_wine_is_restored_on_linux(address: str, page: Page, tmp_path: Path) -> None:
    page.goto(address)
    visit.solve_first_task(page)
    page.goto(address.replace(FIRST_PAGE, visit.MANIFEST_LESSON))
    expect(visit.run_cell(page, "kubectl apply -f pod.yaml")).to_contain_text("created")
    with page.expect_download() as download:
        visit.choose_from_menu(page, "Download my work")
    restore_work(Path(download.value.path()).read_bytes(), tmp_path / "linux")
    assert any(entry.get("solved") for entry in Progress(tmp_path / "linux").read().values())
