"""The course in a JupyterLab that was not started for it, and reached through links."""

import shutil
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.course.launcher.lab import sync_work_folder
from tests.support.browser import visit
from tools.browser.experiment import ExperimentPage
from tools.browser.lab import TIMEOUT_MS, TOKEN, Lab, running_lab

CUT_LABELS = """(dock) => [...dock.querySelectorAll("*")]
    .filter((node) => node.checkVisibility() && !node.closest(".xterm, .cm-editor") && node.clientWidth > 2)
    .filter((node) => node.scrollWidth > node.clientWidth + 1 && getComputedStyle(node).overflowX !== "visible")
    .map((node) => node.textContent)"""

# As on a busy computer, a list of kernels is made before a new kernel exists, and arrives after it has started.
DELAY_LISTS_OF_KERNELS = """{
    const fetchNow = fetch;
    const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
    window.fetch = async (request, ...options) => {
        if (window.isBusy && request.method === "POST") await pause(300);
        const response = await fetchNow(request, ...options);
        if (window.isBusy && response.url.includes("/api/kernels?")) await pause(1200);
        return response;
    };
}"""


def expect_kernels(page: Page, lab: Lab, paths: set[str]) -> None:
    """Wait until exactly these notebooks have kernels, apart from one spare."""
    for _ in range(TIMEOUT_MS // 500):
        sessions = page.request.get(f"{lab.url}/api/sessions?token={TOKEN}").json()
        others = [session["name"] for session in sessions if session["path"] not in paths]
        if others in ([], ["Next lesson"]):
            break
        page.wait_for_timeout(500)
    assert others in ([], ["Next lesson"])
    assert paths <= {session["path"] for session in sessions}


@pytest.mark.slow
def test_the_tile_opens_the_course_in_any_folder_and_leaves_the_window_as_it_was(page: Page, tmp_path: Path) -> None:
    with running_lab(tmp_path) as lab:
        (lab.work / "año 2").mkdir()
        page.add_init_script(DELAY_LISTS_OF_KERNELS)
        page.goto(f"{lab.url}/lab/tree/año 2?token={TOKEN}")
        expect(page.locator(".jp-Launcher-cwd")).to_have_text("año 2")
        visit.course_tile(page).click()
        visit.solve_first_task(page)
        assert (lab.work / "año 2/kubernetes-course/my-work").is_dir()
        expect(page.locator("#filebrowser")).to_be_hidden()
        page.evaluate("void jupyterapp.commands.execute('launcher:create', {cwd: ''})")
        visit.expect_usual_jupyterlab(page)
        page.evaluate("window.isBusy = true")
        visit.course_tile(page).click()
        expect(visit.course_bar(page)).to_be_visible()
        expect(visit.course_bar(page)).to_contain_text("1 of ")

        sync_work_folder(lab.work / "second")
        page.evaluate("void jupyterapp.commands.execute('docmanager:open', {path: 'second/notebooks/00-start.ipynb'})")
        expect(visit.course_bar(page)).to_contain_text("0 of ")
        expect(page.locator(".jp-NotebookPanel")).to_have_count(1)


@pytest.mark.slow
@pytest.mark.parametrize("width", [1366, 1440])
def test_an_exercise_in_a_clone_is_usable_beside_the_file_browser(page: Page, tmp_path: Path, width: int) -> None:
    with running_lab(tmp_path) as lab:
        for part in ("notebooks", "exercises"):
            shutil.copytree(content_dir(part), lab.work / part, ignore=shutil.ignore_patterns("my-work", "files"))
        page.set_viewport_size({"width": width, "height": 768})
        exercise = "exercises/rbac/restrict-to-one-secret/restrict-to-one-secret.ipynb"
        page.goto(f"{lab.url}/lab/tree/{exercise}?token={TOKEN}")
        dock = page.locator(".k8s-dock:visible")
        expect(dock.get_by_text("No binding")).to_be_visible()
        expect(page.locator("#filebrowser")).to_be_visible()
        assert dock.evaluate(CUT_LABELS) == []

        visit.run_command(page, "kubectl create deployment b --image=nginx", "b created")
        visit.run_command(page, "kubectl set serviceaccount deployment b storefront", "updated")
        visit.run_command(page, "kubectl events --types=Warning", "found")
        visit.look(page, f"events-{width}")
        right_edge = dock.evaluate("(node) => node.getBoundingClientRect().right")
        end = dock.locator(".xterm-rows span", has_text="found").last.bounding_box()
        assert end and end["x"] + end["width"] <= right_edge
        assert list(lab.work.rglob("my-work")) == [lab.work / "work/my-work"]


@pytest.mark.long
def test_links_replace_each_other_and_leave_other_tabs_and_notebooks_running(course_lab: Lab, page: Page) -> None:
    lab = course_lab
    lab.write_notebook("mine.ipynb", ["1"])
    mine = {"path": "mine.ipynb", "name": "mine.ipynb", "type": "notebook"}
    page.request.post(f"{lab.url}/api/sessions?token={TOKEN}", data=mine)
    with page.context.new_page() as other_tab:
        other_tab.emulate_media(reduced_motion="reduce")
        # With another host name, it has the same workspace but no channel to the first tab, as in a second browser.
        with other_tab.expect_request(lambda sent: "/workspaces/" in sent.url and "03-pods" in (sent.post_data or "")):
            other_tab.goto(
                f"{lab.url.replace('127.0.0.1', 'localhost')}/lab/tree/{visit.MANIFEST_LESSON}?token={TOKEN}"
            )
        visit.run_command(other_tab, "kubectl create namespace kept", "created")
        page.bring_to_front()
        for chapter in course_outline().chapters[:3]:
            path = f"notebooks/{chapter.file}"
            page.goto(f"{lab.url}/lab/tree/{path}?token={TOKEN}")
            expect(ExperimentPage(page).verdicts.first).to_be_visible()
            expect(page.locator(".jp-NotebookPanel")).to_have_count(1)
            expect_kernels(page, lab, {path, visit.MANIFEST_LESSON, "mine.ipynb"})
        other_tab.bring_to_front()
        visit.run_command(other_tab, "kubectl get namespace kept", "Active")


@pytest.mark.long
def test_leaving_while_a_kernel_starts_neither_keeps_it_nor_endangers_its_next_tab(course_lab: Lab, page: Page) -> None:
    lab = course_lab
    left, reopened, last = (f"notebooks/{chapter.file}" for chapter in course_outline().chapters[3:6])
    not_yet_renamed = {"path": left.replace("00-overview.ipynb", "0cbae08b"), "name": "00-overview.ipynb"}
    page.request.post(f"{lab.url}/api/sessions?token={TOKEN}", data={**not_yet_renamed, "type": "notebook"})
    of_a_link = {"path": "transfer-1", "name": "My work", "type": "console"}
    page.request.post(f"{lab.url}/api/sessions?token={TOKEN}", data=of_a_link)
    with page.context.new_page() as other_tab:
        for path in (reopened, left):
            with other_tab.expect_response(lambda response: "/api/sessions" in response.url and response.status == 201):
                other_tab.goto(f"{lab.url}/lab/tree/{path}?token={TOKEN}")
            other_tab.wait_for_timeout(200)  # The server has the connection now, and waits for the kernel.
        other_tab.goto(f"{lab.url}/lab/tree/{reopened}?token={TOKEN}")
        expect(ExperimentPage(other_tab).verdicts.first).to_be_visible()
        expect_kernels(page, lab, {reopened})
        page.bring_to_front()
        with page.expect_request(lambda sent: "Next lesson" in (sent.post_data or "")):
            page.goto(f"{lab.url}/lab/tree/{last}?token={TOKEN}")
        expect_kernels(page, lab, {reopened, last})
