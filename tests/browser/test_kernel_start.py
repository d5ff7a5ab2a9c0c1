"""A lesson gets a working terminal, whatever happens while its kernel starts."""

import json
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from k8scourse.course.launcher.lab import sync_work_folder
from tests.support.browser import visit
from tests.support.browser.held_response import HeldResponse
from tests.support.browser.restless_learner import RestlessLearner, running_place
from tools.browser.lab import TOKEN, Lab, running_lab, running_launcher

START = "notebooks/00-start.ipynb"
LESSON = "notebooks/01-core-concepts/01-first-application.ipynb"
OTHER_LESSON = "notebooks/01-core-concepts/02-shell-primer.ipynb"
"""It does not follow the start page, so no spare kernel waits for it."""
POLL = "kind => void (window.polled = jupyterapp.serviceManager[kind].requestRunning())"
"""What JupyterLab does every ten seconds."""
OPEN = "path => void jupyterapp.commands.execute('docmanager:open', { path })"
CLOSE = "path => [...jupyterapp.shell.widgets('main')].find(({ context }) => context?.path === path).dispose()"


def open_page(page: Page, lab: Lab, path: str) -> None:
    page.goto(f"{lab.url}/lab/tree/{path}?token={TOKEN}")


def expect_working_terminal(page: Page, path: str) -> None:
    expect(page.locator(f'.k8s-dock[data-k8s-owner*="{path}"] .xterm-rows')).to_contain_text("$")
    visit.run_command(page, "kubectl get nodes -o name", "node/")
    expect(page.locator(".k8s-interruption")).to_be_hidden()


@pytest.mark.parametrize("method", ["POST", pytest.param("PATCH", marks=pytest.mark.long)])
def test_a_lesson_that_was_closed_while_its_kernel_started_works_when_it_is_opened_again(
    course_lab: Lab, page: Page, method: str
) -> None:
    open_page(page, course_lab, START)
    expect_working_terminal(page, START)
    held = HeldResponse(page, method, r"api/sessions[-/\w]*")
    page.evaluate(OPEN, LESSON)
    held.wait()
    page.evaluate(CLOSE, LESSON)
    if method == "POST":
        with page.expect_response(lambda response: response.request.method == "DELETE"):
            held.release()
    page.evaluate(OPEN, LESSON)
    expect_working_terminal(page, LESSON)
    if method == "PATCH":
        held.release()
    visit.run_command(page, "kubectl create namespace shop", "created")


@pytest.mark.parametrize("kind", ["kernels", pytest.param("sessions", marks=pytest.mark.long)])
def test_a_list_from_before_a_kernel_started_does_not_end_it(course_lab: Lab, page: Page, kind: str) -> None:
    open_page(page, course_lab, START)
    expect_working_terminal(page, START)
    held = HeldResponse(page, "GET", f"api/{kind}")
    page.evaluate(POLL, kind)
    held.wait()
    page.evaluate(OPEN, OTHER_LESSON)
    expect_working_terminal(page, OTHER_LESSON)
    visit.run_command(page, "kubectl create namespace kept", "created")
    held.release()
    page.evaluate("polled")
    expect(page.locator(".k8s-interruption")).to_be_hidden()
    visit.run_command(page, "kubectl get namespace kept", "Active")


@pytest.mark.long
def test_a_reload_replaces_a_workbench_whose_comm_was_closed(course_lab: Lab, page: Page) -> None:
    close_comms = """async () => {
        const { kernel } = [...jupyterapp.shell.widgets("main")].find(({ context }) => context).sessionContext.session;
        await Promise.all([...kernel._comms.values()].map((comm) => comm.close().done));
    }"""
    open_page(page, course_lab, LESSON)
    visit.run_command(page, "kubectl create namespace kept", "created")
    page.evaluate(close_comms)
    page.reload()
    visit.run_command(page, "kubectl get namespace kept", "Active")


@contextmanager
def port_taken(folder: Path, channel: str) -> Iterator[list[int]]:
    """Take a port of the first kernel below *folder* before it binds that, as a classmate's kernel can."""
    taken: list[int] = []
    finished = threading.Event()

    def take(rival: socket.socket) -> None:
        while not taken and not finished.wait(0.01):
            for file in folder.glob("runtime/kernel-*.json"):
                with suppress(ValueError):  # The file is still being written.
                    port = json.loads(file.read_bytes())[channel]
                    rival.bind(("127.0.0.1", port))
                    rival.listen()
                    taken.append(port)

    with socket.socket() as rival:
        thread = threading.Thread(target=take, args=[rival])
        thread.start()
        try:
            yield taken
        finally:
            finished.set()
            thread.join()


@pytest.mark.long
@pytest.mark.parametrize("channel", ["iopub_port", "shell_port"])
def test_a_kernel_that_has_lost_a_port_is_replaced(page: Page, tmp_path: Path, channel: str) -> None:
    with running_lab(tmp_path) as lab, port_taken(tmp_path / "jupyter_data_dir", channel) as taken:
        sync_work_folder(lab.work)
        open_page(page, lab, START)
        expect_working_terminal(page, START)
        assert taken


@pytest.mark.long
@pytest.mark.parametrize(("name", "transport"), [("ada", "ipc"), ("a" * 60, "tcp")], ids=["short", "long"])
def test_the_launchers_kernels_have_no_ports_unless_the_path_is_too_long(page: Page, name: str, transport: str) -> None:
    with TemporaryDirectory(dir="/tmp") as homes:
        home = Path(homes, name)
        home.mkdir()
        with running_launcher(home) as lab:
            open_page(page, lab, START)
            expect_working_terminal(page, START)
            assert {json.loads(file.read_bytes())["transport"] for file in home.rglob("kernel-*.json")} == {transport}


@pytest.mark.long
@pytest.mark.parametrize(("place", "seed"), [("launcher", 1), ("working_folder", 16), ("clone", 24)])
def test_a_restless_learner_meets_no_dead_terminal_and_loses_nothing(
    browser: BrowserContext, tmp_path: Path, place: str, seed: int
) -> None:
    with running_place(tmp_path, place) as (lab, root):
        learner = RestlessLearner(browser, lab, root, seed)
        try:
            learner.visit(steps=3)
        finally:
            learner.page.close()
