"""What each kind of page keeps when the kernel, the network, the browser's storage or a whole Binder session fails.

Set K8SCOURSE_SCREENSHOTS to a folder to get a picture of each state, and K8SCOURSE_THEME to "Dark" for that theme.
"""

import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from urllib.parse import urlsplit

import psutil
import pytest
from playwright.sync_api import Locator, Page, expect

from k8scourse.content.current_outline import course_outline
from tests.support.browser import visit
from tests.support.browser.learner import Learner
from tools.browser.experiment import ExperimentPage
from tools.browser.lab import TOKEN, Lab, axe_findings, running_course

START = "Kubernetes without a cluster"
REFUSE_STORAGE = """
const refuse = () => { throw new DOMException("The storage is full.", "QuotaExceededError"); };
Storage.prototype.setItem = refuse;
IDBObjectStore.prototype.put = refuse;
"""
UNRELIABLE_SOCKETS = """
window.sockets = new Set();
const { send } = WebSocket.prototype;
WebSocket.prototype.send = function (data) {
    sockets.add(this);
    if (!window.isDropping) send.call(this, data);
};
"""


def status(page: Page) -> Locator:
    return visit.course_bar(page).get_by_role("status")


def notice(page: Page) -> Locator:
    return page.locator(".k8s-interruption")


def toast(page: Page, text: str) -> Locator:
    return page.locator(".Toastify__toast", has_text=text)


def kill(*processes: psutil.Process) -> None:
    for process in processes:
        with suppress(psutil.NoSuchProcess):
            process.kill()


def end_session(lab: Lab) -> None:
    """Do what Binder does to an idle server."""
    server = psutil.Process(lab.pid)
    server.suspend()
    kill(*server.children(recursive=True), server)
    shutil.rmtree(lab.work)


@contextmanager
def stalled_kernels(lab: Lab) -> Iterator[list[psutil.Process]]:
    kernels = psutil.Process(lab.pid).children(recursive=True)
    for kernel in kernels:
        kernel.suspend()
    try:
        yield kernels
    finally:
        for kernel in kernels:
            with suppress(psutil.NoSuchProcess):
                kernel.resume()


def solve_two_tasks(learner: Learner) -> None:
    page = learner.page
    visit.solve_first_task(page)
    expect(toast(page, "Binder deletes")).to_contain_text("1 task is not downloaded")
    expect(status(page)).to_have_text("Temporary")
    learner.look("binder-1-temporary")
    learner.bar.get_by_role("button", name="Continue").click()
    learner.expect_notebook("Your first application")
    learner.notebook.locator("[data-k8s-task]").first.click()
    learner.expect_cluster("Task")
    visit.run_command(page, "kubectl delete deployment trial", "deleted")
    expect(learner.bar).to_contain_text("2 of ")
    visit.run_command(page, "kubectl create configmap last", "configmap/last created")
    expect(status(page)).to_have_attribute("title", re.compile(r"has a backup of your work from [^.]+\.$"))


def continue_with_two_tasks(learner: Learner) -> None:
    dialog = learner.page.get_by_role("dialog")
    expect(dialog).to_contain_text("Files added or updated")
    dialog.get_by_role("button", name="Ok").click()
    expect(learner.bar).to_contain_text("2 of ")
    learner.expect_terminal("deleted")
    assert any("configmap last" in log.read_text("utf-8") for log in learner.lab.work.glob("my-work/*/*.jsonl"))
    visit.run_command(learner.page, "kubectl create configmap continued", "configmap/continued created")


@pytest.mark.slow
def test_work_survives_the_end_of_a_binder_session(page: Page, tmp_path: Path) -> None:
    archive = tmp_path / "work.zip"
    with running_course(tmp_path / "first", "/user/first", is_temporary=True) as lab:
        port = urlsplit(lab.url).port or 0
        learner = Learner(page, lab, START)
        solve_two_tasks(learner)
        end_session(lab)
        expect(notice(page)).to_contain_text("This browser has a backup of your work from")
        expect(notice(page)).not_to_contain_text("saved")
        learner.look("binder-2-ended")
        assert axe_findings(page, notice(page)) == []
        with page.expect_download() as download:
            notice(page).get_by_role("button", name="Download my work").click()
        download.value.save_as(archive)
        page.goto("about:blank")

    # With the same host and port, the new server has the same storage in the browser.
    with running_course(tmp_path / "second", "/user/second", is_temporary=True, port=port) as lab:
        learner = Learner(page, lab, START)
        offer = toast(page, "2 tasks solved")
        expect(offer).to_be_visible()
        expect(learner.bar).to_contain_text("0 of ")
        learner.look("binder-3-offer")
        offer.get_by_role("button", name="Restore it").click()
        continue_with_two_tasks(learner)
        page.goto("about:blank")

    with running_course(tmp_path / "elsewhere", "/user/third", is_temporary=True) as lab:
        learner = Learner(page, lab, START)
        with page.expect_file_chooser() as chooser:
            visit.choose_from_menu(page, "Restore my work")
        chooser.value.set_files(archive)
        continue_with_two_tasks(learner)
        page.goto("about:blank")


@pytest.mark.long
def test_with_a_full_storage_the_page_says_so_and_the_open_tab_still_has_the_work(page: Page, tmp_path: Path) -> None:
    page.add_init_script(REFUSE_STORAGE)
    with running_course(tmp_path, is_temporary=True) as lab:
        learner = Learner(page, lab, START)
        visit.solve_first_task(page)
        expect(status(page)).to_have_text("Temporary: no backup")
        expect(toast(page, "full or blocked")).to_be_visible()
        end_session(lab)
        expect(notice(page)).to_contain_text("Only this tab has a backup")
        learner.look("binder-4-no-storage")
        with page.expect_download():
            learner.bar.get_by_role("button", name="Download my work").click()


@pytest.mark.long
def test_a_command_without_a_response_runs_once_or_returns_to_the_prompt(page: Page, course_lab: Lab) -> None:
    learner = Learner(page, course_lab, START)
    learner.expect_terminal("$")
    expect(status(page)).to_have_text("Saved")
    with stalled_kernels(course_lab) as kernels:
        learner.type("kubectl create configmap lost")
        expect(status(page)).to_have_text("Saving…")
        kill(*kernels)
    expect(notice(page)).to_contain_text("stopped")
    expect(status(page)).to_have_text("Saving…")
    learner.look("command-1-stopped")
    notice(page).get_by_role("button").click()
    learner.expect_terminal("did not run")
    learner.look("command-2-returned")
    learner.type("")
    learner.expect_terminal("configmap/lost created")

    with stalled_kernels(course_lab):
        learner.type("kubectl create configmap late")
        expect(status(page)).to_have_text("Saving…")
        page.reload()
    terminal = learner.dock.locator(".xterm-rows")
    expect(terminal).to_contain_text("configmap late")
    learner.type("")
    visit.run_command(page, "kubectl get configmap late -o jsonpath='found {.metadata.name}'", "found late")
    (log,) = course_lab.work.glob("my-work/*/*.jsonl")
    assert log.read_text("utf-8").count("create configmap late") == 1


@pytest.mark.long
@pytest.mark.parametrize("notebook", ["notebooks/sandbox.ipynb", visit.MANIFEST_LESSON])
def test_a_command_that_the_network_has_dropped_returns(page: Page, course_lab: Lab, notebook: str) -> None:
    page.add_init_script(UNRELIABLE_SOCKETS)
    page.goto(f"{course_lab.url}/lab/tree/{notebook}?token={TOKEN}")
    visit.run_command(page, "kubectl create configmap before", "configmap/before created")
    page.evaluate("window.isDropping = true")
    page.keyboard.type("kubectl create configmap dropped\n")
    expect(status(page)).to_have_text("Saving…")
    page.evaluate("window.isDropping = false; for (const socket of sockets) socket.close(4000)")
    expect(page.locator(".k8s-dock:visible .xterm-rows")).to_contain_text("did not run")
    visit.run_command(page, "", "configmap/dropped created")


@pytest.mark.long
def test_a_lesson_says_what_starts_again_and_an_experiment_keeps_its_edit(page: Page, course_lab: Lab) -> None:
    learner = Learner(page, course_lab, START)
    page.goto(f"{course_lab.url}/lab/tree/{visit.MANIFEST_LESSON}?token={TOKEN}")
    visit.run_command(page, "kubectl create configmap mine", "created")
    expect(status(page)).to_have_text("Files saved")
    learner.notebook.locator(".jp-MarkdownCell:visible").first.click(position={"x": 5, "y": 5})
    page.keyboard.press("Tab")
    expect(page.get_by_text("F6 jumps")).to_be_visible()
    learner.look("lesson-1-keyboard")
    kill(*psutil.Process(course_lab.pid).children(recursive=True))
    expect(notice(page)).to_contain_text("cluster is not saved")
    learner.look("lesson-2-stopped")

    page.goto(f"{course_lab.url}/lab/tree/notebooks/{course_outline().chapters[0].file}?token={TOKEN}")
    experiment = ExperimentPage(page).root
    experiment.get_by_role("button", name="Edit the whole file").click()
    page.keyboard.insert_text("# my edit\n")
    expect(status(page)).to_have_text("Saved")
    page.reload()
    expect(experiment.locator(".cm-content:visible")).to_contain_text("# my edit")
    page.evaluate(f"() => {{ {REFUSE_STORAGE} }}")
    experiment.locator(".cm-content").press("ControlOrMeta+Home")
    page.keyboard.insert_text("# another\n")
    expect(status(page)).to_have_text("Not saved")
    learner.look("experiment-no-storage")
    experiment.get_by_role("button", name="Reset").click()
    expect(status(page)).to_have_text("Saved")
