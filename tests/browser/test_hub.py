"""The course on a real JupyterHub. `make nightly` runs this with and without jupyter-collaboration."""

import json
import os
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urlencode
from zipfile import ZipFile

import pytest
from playwright.sync_api import Page, expect

from k8scourse.cli.main import main
from k8scourse.course.launcher.kernel_transport import IPC_OPTION
from tests.support.browser import visit
from tests.support.own_course import create_own_course
from tools.browser.hub import DEDICATED, SHARED, Hub, running_hub
from tools.browser.lab import ROOT, notebook_of

HUB_VENV = os.environ.get("K8SCOURSE_HUB_VENV", "")
pytestmark = pytest.mark.skipif(not HUB_VENV, reason="make nightly ONLY=hub runs it")


@pytest.fixture(scope="module")
def hub(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Hub]:
    with running_hub(tmp_path_factory.mktemp("hub"), Path(HUB_VENV), SHARED) as running:
        yield running


@pytest.fixture(autouse=True)
def signed_out(page: Page) -> None:
    page.context.clear_cookies()
    page.set_viewport_size({"width": 1366, "height": 768})


def test_a_learner_takes_the_course_beside_another_one(hub: Hub, page: Page) -> None:
    other = hub.homes / "ada/statistics/week1.ipynb"
    other.parent.mkdir(parents=True)
    other.write_text(json.dumps(notebook_of(["total = 6 * 7; total", "total + 1"])), encoding="utf-8")
    hub.sign_in(page, "ada", "lab")
    expect(visit.course_tile(page)).to_be_visible()
    visit.expect_usual_jupyterlab(page)
    visit.look(page, "hub-launcher")
    visit.course_tile(page).click()
    visit.solve_first_task(page)
    visit.look(page, "hub-first-task")
    with page.expect_file_chooser() as chooser:
        visit.choose_from_menu(page, "Open assignment")
    chooser.value.set_files(other)
    expect(page.get_by_label("Your ID")).to_have_value("ada")
    page.keyboard.press("Escape")

    page.goto(f"{hub.url}/user/ada/lab/tree/statistics/week1.ipynb")
    expect(page.locator(".jp-NotebookPanel", has_text="total + 1").locator("[data-status=idle]")).to_be_visible()
    expect(page.locator("#jp-main-statusbar")).to_contain_text("Idle")
    expect(visit.run_cell(page, "total + 1")).to_contain_text("NameError")  # Only a lesson runs its earlier cells.
    visit.expect_usual_jupyterlab(page)
    visit.look(page, "hub-other-course")

    page.goto(f"{hub.url}/hub/user-redirect/lab?k8scourse={visit.MANIFEST_LESSON}")
    expect(visit.run_cell(page, "kubectl apply -f pod.yaml")).to_contain_text("created")
    expect(visit.course_bar(page).get_by_role("status")).to_have_text("Files saved")
    assert "k8scourse=" not in page.url
    with page.expect_download() as download:
        visit.choose_from_menu(page, "Download my work")
    with ZipFile(download.value.path()) as archive:
        assert any(name.endswith("progress.json") for name in archive.namelist())
        assert not any("statistics" in name for name in archive.namelist())
    visit.course_bar(page).get_by_role("button", name="Log Out").click()
    expect(page.get_by_label("Username")).to_be_visible()
    lesson = json.loads((hub.homes / "ada/kubernetes-course" / visit.MANIFEST_LESSON).read_bytes())
    assert "created" in str([cell.get("outputs") for cell in lesson["cells"]])


def git(folder: Path, *words: str | Path) -> None:
    subprocess.run(["git", "-c", "user.name=T", "-c", "user.email=t@example.org", *words], cwd=folder, check=True)


def published(repository: Path, start: str = "notebooks/00-start.ipynb") -> str:
    """Commit a folder, and return the nbgitpuller link to its start page."""
    git(repository, "init", "--quiet", "--initial-branch=main")
    git(repository, "add", ".")
    git(repository, "commit", "--quiet", "--message=Publish")
    page = f"lab/tree/{repository.name}/{start}"
    return f"git-pull?{urlencode({'repo': repository.as_uri(), 'branch': 'main', 'urlpath': page})}"


def test_nbgitpuller_delivers_a_working_folder_and_keeps_the_progress(hub: Hub, page: Page, tmp_path: Path) -> None:
    subprocess.run([f"{HUB_VENV}/bin/k8scourse", "lab", "--copy-only", tmp_path / "cs240"], check=True)
    hub.sign_in(page, "bob", published(tmp_path / "cs240"))
    visit.solve_first_task(page)
    (tmp_path / "cs240/week2.md").write_text("Read chapter 2.\n", encoding="utf-8")
    page.goto(f"{hub.url}/hub/user-redirect/{published(tmp_path / 'cs240')}")
    expect(visit.course_bar(page)).to_contain_text("1 of ")
    assert (hub.homes / "bob/cs240/week2.md").is_file()


def test_nbgitpuller_delivers_a_teachers_own_course(hub: Hub, page: Page, tmp_path: Path) -> None:
    course = create_own_course(tmp_path / "course")
    assert main(["course", "build", "-C", str(course)]) == 0
    hub.sign_in(page, "kim", published(course / "public", ""))
    expect(page.locator(".jp-DirListing")).to_contain_text("start.py")
    visit.course_tile(page).click()
    expect(page.get_by_role("heading", name="Cloud Systems 301", level=1)).to_be_visible()
    visit.solve_first_task(page)


def test_a_pulled_clone_of_the_project_leads_to_the_learners_version(hub: Hub, page: Page, tmp_path: Path) -> None:
    git(ROOT, "checkout-index", "--all", f"--prefix={tmp_path}/k8scourse/")
    hub.sign_in(page, "eve", published(tmp_path / "k8scourse"))
    page.get_by_role("button", name="Open my version").click()
    page.wait_for_url("**/k8scourse/work/notebooks/00-start.ipynb")
    visit.solve_first_task(page)


@pytest.mark.parametrize("root", [[], ["--notebook-dir", "."]])
def test_a_dedicated_hub_opens_the_course_and_passes_options_on(page: Page, tmp_path: Path, root: list[str]) -> None:
    origin = "https://lms.example.org"
    options = [f"--ServerApp.allow_origin={origin}", "--allow-root", *root]
    with running_hub(tmp_path, Path(HUB_VENV), DEDICATED, options) as hub:
        hub.sign_in(page, "ada")
        visit.solve_first_task(page)
        assert page.request.get(f"{hub.url}/user/ada/api").headers["access-control-allow-origin"] == origin
        assert (hub.homes / "ada/work/my-work").is_dir()


@pytest.mark.parametrize(
    ("command", "options", "transport"),
    [(SHARED, [], "tcp"), (SHARED, [IPC_OPTION], "ipc"), (DEDICATED, [], "ipc")],
    ids=["shared", "shared-with-ipc", "dedicated"],
)
def test_five_learners_start_together(page: Page, command: tuple[str, ...], options: list[str], transport: str) -> None:
    link = "lab?k8scourse=continue" if command is SHARED else ""
    with (
        TemporaryDirectory(dir="/tmp") as folder,  # A socket's path must be short.
        running_hub(Path(folder), Path(HUB_VENV), command, options) as hub,
        ExitStack() as stack,
    ):
        browser = page.context.browser
        assert browser
        pages = {name: stack.enter_context(browser.new_page(reduced_motion="reduce")) for name in "abcde"}
        for name, tab in pages.items():
            hub.sign_in(tab, name, link)
        for tab in pages.values():
            visit.solve_first_task(tab)
            expect(tab.locator(".k8s-interruption")).to_be_hidden()
        for name in pages:
            kernels = (hub.homes / name).rglob("kernel-*.json")
            assert {json.loads(file.read_bytes())["transport"] for file in kernels} == {transport}
