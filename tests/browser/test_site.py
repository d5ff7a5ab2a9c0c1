"""The static site runs Python in the browser and makes no third-party requests.

One exercise stands for the course; `make release-check ONLY=browser` (K8SCOURSE_CHAPTERS=all) opens every lesson.
"""

import json
import os
import re
import zipfile
from collections.abc import Callable, Iterator
from itertools import chain
from pathlib import Path
from typing import Any, Literal

import nbformat
import pytest
from playwright.sync_api import BrowserContext, Page, Route, expect

from k8scourse.content.loader import exercise_ids, find_task, load_solution
from k8scourse.content.notebook_files import course_notebooks
from k8scourse.course.sandbox.saved_sandbox import open_sandbox
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.working_folder.course_files import VERSION_KEY
from k8scourse.host.build import build_id
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY
from tools.browser.course_menu import choose_route, menu_command
from tools.browser.experiment import ExperimentPage
from tools.browser.lab import axe_findings, notebook_of
from tools.browser.static_site import Site
from tools.browser.workbench import WorkbenchPage
from tools.lessons.execute_notebooks import serialize_notebook

pytestmark = [pytest.mark.long, pytest.mark.xdist_group("site")]  # in one process, so that it is built once
ROOT = Path(__file__).resolve().parents[2]
NOTEBOOKS = course_notebooks(ROOT / "notebooks")
ALL = os.environ.get("K8SCOURSE_CHAPTERS") == "all"
whole_site = pytest.mark.skipif(not ALL, reason="make release-check ONLY=browser runs it")
EXERCISE = "exercises/concepts/adapt-a-tutorial/adapt-a-tutorial.ipynb"
INSECURE = """
delete Navigator.prototype.serviceWorker;
Object.defineProperty(window, "isSecureContext", { value: false });
"""
SAVE = "([path, model]) => jupyterapp.serviceManager.contents.save(path, model)"
READ = "(path) => jupyterapp.serviceManager.contents.get(path, {content: true, format: 'text'})"
FILL_STORAGE = """() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = () => { throw new DOMException("The storage is full.", "QuotaExceededError"); };
    window.freeStorage = () => void (IDBObjectStore.prototype.put = put);
}"""
# A notification closes when the animation of its hidden progress bar ends.
EXPIRE_NOTIFICATIONS = """() => document.getAnimations()
    .filter(({ animationName }) => animationName === "Toastify__trackProgress")
    .forEach((timer) => timer.finish())"""
SOLUTIONS = """
from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import exercise_ids, find_task, load_solution
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY

for name in exercise_ids():
    exercise = find_task(name)
    variant = exercise.variant(SELF_STUDY)
    result = check_answer(exercise, variant, as_answers(exercise, load_solution(exercise).solution, variant))
    if not result.complete:
        print(result)
print(len(exercise_ids()), "solutions were checked")
"""
SANDBOXED_SEARCH = """
import sys
from importlib import import_module
from k8scourse.host.sandbox import run_sandboxed

sys.modules.pop("re2", None)
print("Found", run_sandboxed(lambda: import_module("re2").compile("[[:digit:]]+").search("a42").group()))
"""


def outputs(notebook: dict[str, Any]) -> dict[str, Any]:
    """What the code cells show, in the form in which it is stored."""
    cells = json.loads(serialize_notebook(notebook, "page"))["cells"]
    shown = {cell["id"]: cell["outputs"] for cell in cells if cell["cell_type"] == "code"}
    for output in chain.from_iterable(shown.values()):
        output.pop("execution_count", None)  # it depends on which cells the extension has run
    return shown


def exercise_solution() -> str:
    """The right answer to EXERCISE."""
    exercise = find_task("concepts/adapt-a-tutorial")
    (answer,) = as_answers(exercise, load_solution(exercise).solution, exercise.variant(SELF_STUDY)).values()
    return answer


@pytest.fixture(scope="module")
def shared_page(browser: BrowserContext) -> Iterator[Page]:
    """A page that stays open from test to test, as Python needs many seconds to start."""
    page = browser.new_page()
    yield page
    page.close()


@pytest.fixture
def learner(shared_page: Page, request: pytest.FixtureRequest) -> Iterator[Page]:
    """The shared page. It is emptied after a failure, whose dialog or running cell would fail the next tests too."""
    failed = request.session.testsfailed
    yield shared_page
    if request.session.testsfailed > failed:
        shared_page.goto("about:blank")


@pytest.fixture
def release_python(browser: BrowserContext) -> Iterator[Callable[[], None]]:
    """Hold back Python's download, and give the function that lets it go on."""
    downloads: list[Route] = []
    browser.route("**/pyodide.asm.wasm", lambda route: downloads.append(route))

    def release() -> None:
        while downloads:
            downloads.pop().continue_()
        browser.unroute("**/pyodide.asm.wasm")

    yield release
    browser.unroute("**/pyodide.asm.wasm")


def restore(page: Page, file: Path) -> str:
    """Restore *file* through the Course menu, and return the report."""
    with page.expect_file_chooser() as chooser:
        menu_command(page, "Restore my work").click()
    chooser.value.set_files(file)
    dialog = page.get_by_role("dialog")
    report = dialog.inner_text()
    dialog.get_by_role("button", name="Ok").click()
    return report


def run_cell(page: Page, text: str) -> None:
    """Run *text* in a new cell below the last one."""
    page.evaluate(
        """async (text) => {
            const { commands, shell } = window.jupyterapp;
            const { content } = shell.currentWidget;
            content.activeCellIndex = content.widgets.length - 1;
            await commands.execute('notebook:insert-cell-below');
            content.activeCell.model.sharedModel.setSource(text);
            await commands.execute('notebook:run-cell');
        }""",
        text,
    )


@whole_site
@pytest.mark.parametrize("path", NOTEBOOKS if ALL else [ROOT / "notebooks/00-start.ipynb"], ids=lambda path: path.stem)
def test_a_chapter_shows_in_a_page_what_is_stored(site: Site, learner: Page, path: Path) -> None:
    stored: Any = nbformat.read(path, as_version=4)
    page = learner
    site.open_notebook(page, path.relative_to(ROOT).as_posix(), shares_kernel=True)
    # The extension shows these when the notebook opens, and gives them buttons.
    cards = {cell["id"] for cell in stored["cells"] if re.search(r"^%(task |review$)", cell["source"], re.MULTILINE)}
    assert not any(shown for name, shown in site.outputs(page).items() if name not in cards), "a learner predicts first"
    site.run_all(page)
    shown = site.outputs(page)
    played = {**stored, "cells": [{**cell, "outputs": shown.get(cell["id"], [])} for cell in stored["cells"]]}
    expected = outputs(stored)
    for name, output in outputs(played).items():
        if name in cards:
            assert [part for part in output if part["output_type"] == "error"] == []
        else:
            assert output == expected[name]
    assert site.external_requests == []


def test_the_sites_first_page_leads_to_the_course_and_the_sandbox(site: Site, page: Page) -> None:
    page.goto(site.url)
    assert axe_findings(page, page.locator("html")) == []
    page.set_viewport_size({"width": 390, "height": 844})
    expect(page.get_by_role("link", name="Start the first task")).to_be_in_viewport()
    assert page.evaluate("document.documentElement.scrollWidth") == 390
    for name, heading in (("Start the first task", "Kubernetes without a cluster"), ("Sandbox", "Sandbox")):
        page.goto(site.url)
        page.get_by_role("link", name=name).click()
        expect(page.get_by_role("heading", name=heading, level=1)).to_be_visible()
    expect(page).to_have_url(f"{site.url}lab/index.html?path=notebooks/sandbox.ipynb")
    expect(menu_command(page, "Restore my work")).to_be_visible()
    expect(page.get_by_role("button", name="Reset this lesson", disabled=False)).to_have_count(0)


@pytest.mark.usefixtures("release_python")
def test_the_start_page_shows_the_shop_before_python_has_started(site: Site, page: Page) -> None:
    page.goto(f"{site.url}lab/index.html?path=notebooks/00-start.ipynb")
    expect(page.locator(".k8s-dock:visible").get_by_role("img")).not_to_have_js_property("naturalWidth", 0)


@pytest.mark.parametrize(("scheme", "other"), [("dark", "Light"), ("light", "Dark")])
def test_the_course_has_the_systems_theme_until_the_learner_chooses(
    site: Site, page: Page, scheme: Literal["dark", "light"], other: str
) -> None:
    page.emulate_media(color_scheme=scheme)
    page.goto(f"{site.first_visit(scheme)}lab/index.html?path=notebooks/glossary.ipynb")
    body = page.locator("body")
    expect(body).to_have_attribute("data-jp-theme-name", f"JupyterLab {scheme.title()}")
    page.get_by_role("button", name="Course", exact=True).click()
    menu_command(page, f"{other} theme").click()
    expect(body).to_have_attribute("data-jp-theme-name", f"JupyterLab {other}")
    page.reload()
    expect(body).to_have_attribute("data-jp-theme-name", f"JupyterLab {other}")


def test_the_page_for_a_wrong_address_leads_to_the_course(site: Site, page: Page) -> None:
    page.goto(f"{site.url}docs/course/moved/")
    expect(page.get_by_role("link", name="Go to the course")).to_have_attribute("href", site.url)
    for path in ("notebooks/02-annotations/99-moved.ipynb", "notebooks", "notebooks/glossary.ipynb/pod"):
        page.goto(f"{site.url}lab/index.html?path={path}", wait_until="commit")
        expect(page.get_by_role("heading", name="Page not found")).to_be_visible()


@pytest.mark.usefixtures("release_python")
def test_a_returning_learner_keeps_their_version_and_is_told_what_became_of_its_tasks(site: Site, page: Page) -> None:
    address = f"{site.first_visit('copy')}lab/index.html?path="
    page.goto(f"{address}notebooks/00-start.ipynb")
    expect(page.get_by_role("heading", name="Kubernetes without a cluster")).to_be_visible()
    replaced, *_ = page.request.get(f"{site.url}files/course.json").json()["replaced"]
    progress = json.dumps({replaced: {"solved": True}, "project/gpu-node": {"solved": True}})
    earlier = notebook_of(["%reload_ext k8scourse", "my_own_note = 1", "%task project/gpu-node"])
    earlier["metadata"] = {**nbformat.read(NOTEBOOKS[0], as_version=4).metadata, VERSION_KEY: "earlier"}
    path = "notebooks/01-core-concepts/99-pods.ipynb"
    page.evaluate(SAVE, ["my-work", {"type": "directory"}])
    page.evaluate(SAVE, ["my-work/progress.json", {"type": "file", "format": "text", "content": progress}])
    page.evaluate(SAVE, [path, {"type": "notebook", "format": "json", "content": earlier}])
    page.goto(address + path)
    expect(page.get_by_text("my_own_note")).to_be_visible()
    news = page.get_by_role("alert").get_by_text("An update has replaced 1 of your tasks")
    way_on = page.get_by_role("alert").get_by_role("button", name="Open:")
    expect(news).to_be_visible()
    expect(way_on).to_be_visible()
    page.evaluate(EXPIRE_NOTIFICATIONS)  # The learner looks through their version first.
    expect(news).to_be_hidden()
    way_on.click()
    expect(page).to_have_url(f"{address}notebooks/03-taints-and-tolerations/04-project.ipynb")


@whole_site
@pytest.mark.usefixtures("release_python")
def test_the_course_can_be_used_after_a_lesson_has_failed_to_load(site: Site, page: Page) -> None:
    address = f"{site.first_visit('damaged')}lab/index.html?path="
    path = "notebooks/01-core-concepts/03-pods-and-manifests.ipynb"
    page.goto(f"{address}notebooks/glossary.ipynb")
    expect(page.get_by_role("heading", name="Glossary", level=1)).to_be_visible()
    page.evaluate(SAVE, [path, {"type": "file", "format": "text", "content": "{"}])
    page.goto(address + path)
    for answer in ("Close", "Discard"):
        page.get_by_role("dialog").get_by_role("button", name=answer).click()
    page.get_by_role("button", name="Course", exact=True).click()
    page.get_by_role("navigation", name="Course").get_by_role("button", name="Sandbox").click()
    expect(page.get_by_role("heading", name="Sandbox", level=1)).to_be_visible()


def test_a_topic_of_the_start_page_opens_with_its_experiment_running(site: Site, page: Page) -> None:
    page.goto(f"{site.first_visit('topic')}lab/index.html?path=notebooks/00-start.ipynb")
    page.get_by_role("link", name="choose a topic").click()
    topic = page.locator(".k8s-topics").get_by_role("link", name="Event-driven scaling")
    topic.scroll_into_view_if_needed()
    expect(topic.locator("img")).not_to_have_js_property("naturalWidth", 0)
    topic.click()
    experiment = ExperimentPage(page)
    experiment.choose(1, 0, 0)
    experiment.watch(0)
    expect(experiment.verdicts).to_have_text(["Yes", "?"])
    expect(experiment.root.get_by_role("img", name="Waiting orders")).to_be_visible()


def test_the_first_page_plays_an_experiment_and_hands_its_setting_to_the_notebook(site: Site, page: Page) -> None:
    page.goto(site.first_visit("experiment"))
    experiment = ExperimentPage(page)
    experiment.choose(2, 0)
    experiment.watch(0)
    expect(experiment.verdicts).to_have_text(["Yes", "?"])
    with page.context.expect_page() as opened:
        page.get_by_role("link", name="Edit the whole file").click()
    with opened.value as notebook:
        experiment = ExperimentPage(notebook)
        editor = experiment.root.locator(".cm-content:visible")
        expect(editor).to_contain_text("replicas: 3")
        editor.locator(".cm-line", has_text="replicas").click()
        for key in ("End", "Backspace", "0"):
            notebook.keyboard.press(key)
        experiment.watch(0)
        expect(experiment.verdicts.first).to_have_text("Not tested")  # The kernel sends None.


def test_a_link_in_a_lesson_opens_in_a_new_tab_or_in_place(site: Site, page: Page) -> None:
    page.goto(f"{site.url}lab/index.html?path=notebooks/00-start.ipynb")
    expect(page.get_by_label("Loading the lesson")).to_be_hidden()
    with page.context.expect_page() as opened:
        page.get_by_role("link", name="Your first application").click(button="middle")
    with opened.value as tab:
        expect(tab.get_by_role("heading", name="Your first application", level=1)).to_be_visible()
    page.get_by_role("link", name="Your first application").click()
    expect(page.get_by_role("heading", name="Your first application", level=1)).to_be_visible()


@whole_site
def test_a_wrong_address_in_a_new_tab_leaves_the_lesson_to_the_first(site: Site, page: Page) -> None:
    address = f"{site.first_visit('tabs')}lab/index.html?path="
    page.goto(f"{address}notebooks/00-start.ipynb")
    terminal = page.locator(".k8s-dock .xterm-screen")
    expect(terminal).to_be_visible()
    with page.context.new_page() as tab:
        tab.goto(f"{address}notebooks/missing.ipynb", wait_until="commit")
        expect(tab.get_by_role("heading", name="Page not found")).to_be_visible()
    assert terminal.is_visible()


def test_a_lesson_is_used_before_python_has_started_and_next_finds_python_running(
    site: Site, page: Page, release_python: Callable[[], None]
) -> None:
    page.goto(f"{site.first_visit('early')}lab/index.html?path=notebooks/01-core-concepts/01-first-application.ipynb")
    loading_screen = page.get_by_label("Loading the lesson")
    expect(loading_screen).to_be_visible()
    expect(loading_screen).to_be_hidden()
    assert page.get_by_role("menubar").count() == 0
    dock = page.locator(".k8s-dock:visible")
    expect(dock).to_contain_text("Starting Python")
    expect(dock.get_by_role("img")).not_to_have_js_property("naturalWidth", 0)
    page.get_by_role("button", name="Start", exact=True).first.click()
    page.keyboard.type("kubectl create configmap typed-early\n")
    page.wait_for_function("() => jupyterapp.serviceManager.kernels.runningCount")
    assert dock.locator(".xterm").count() == 0
    release_python()
    expect(dock.locator(".xterm-rows")).to_contain_text("configmap/typed-early created")

    find_session = "[...jupyterapp.serviceManager.sessions.running()].find(({ path }) => path.includes('/03-pods'))"
    spare = page.wait_for_function(find_session, polling=500).json_value()
    page.get_by_role("button", name="Next:").press("Enter")
    expect(page.get_by_role("heading", name="Pods and manifests", level=1)).to_be_visible()
    dock.locator(".xterm-screen").click()
    page.keyboard.type("kubectl get nodes\n")
    expect(dock.locator(".xterm-rows")).to_contain_text("Ready")
    assert page.evaluate(find_session)["kernel"]["id"] == spare["kernel"]["id"]


def test_back_and_forward_lead_through_the_lessons_and_a_renumbered_one_is_found(site: Site, page: Page) -> None:
    url = site.first_visit("history")  # The next lesson depends on the route, which another test changes.
    page.goto(url)
    page.goto(f"{url}lab/index.html?path=notebooks/01-core-concepts/99-first-application.ipynb")
    first = page.get_by_role("heading", name="Your first application", level=1)
    second = page.get_by_role("heading", name="Pods and manifests", level=1)
    expect(page).to_have_url(re.compile("/01-first-application.ipynb$"))
    first.dblclick()
    expect(first).to_be_visible()
    page.get_by_role("button", name="Next:").press("Enter")
    expect(second).to_be_visible()
    for move, heading in ((page.reload, second), (page.go_back, first), (page.go_forward, second)):
        expect(page.locator(".jp-NotebookPanel")).to_have_count(1)
        expect(page.get_by_label("Loading the lesson")).to_be_hidden()
        move()
        expect(heading).to_be_visible()
    expect(page.locator("#filebrowser")).to_be_hidden()
    page.evaluate("history.go(-2)")
    expect(page).to_have_url(url)


def test_the_first_task_is_saved_even_if_the_service_worker_is_late(site: Site, page: Page) -> None:
    page.add_init_script(
        """const register = navigator.serviceWorker.register.bind(navigator.serviceWorker);
        const allowed = new Promise((resolve) => (window.allowServiceWorker = resolve));
        navigator.serviceWorker.register = (...options) => allowed.then(() => register(...options));
        navigator.storage.persist = async () => false;"""
    )
    page.goto(f"{site.first_visit('late')}lab/index.html?path=notebooks/00-start.ipynb")
    expect(page.locator(".k8s-dock:visible")).to_contain_text("Starting Python")
    page.wait_for_timeout(5000)  # JupyterLite would create the kernel in this time.
    page.evaluate("allowServiceWorker()")
    page.locator(".k8s-dock .xterm-screen").click()
    page.keyboard.type("kubectl delete pods --all\n")
    expect(page.get_by_text("This browser may delete your work")).to_be_visible()
    expect(page.get_by_role("region", name="Course bar")).to_contain_text(": 1 of")  # This is read from the storage.


@pytest.mark.parametrize(
    ("script", "cause"),
    [
        (INSECURE, "HTTPS"),
        ("navigator.serviceWorker.register = () => Promise.reject(new Error('denied'))", "did not start"),
    ],
    ids=["insecure", "denied"],
)
def test_a_page_without_a_service_worker_says_why_it_cannot_save(
    site: Site, page: Page, script: str, cause: str
) -> None:
    page.add_init_script(script)
    page.goto(f"{site.first_visit('unsaved')}lab/index.html?path=notebooks/glossary.ipynb")
    expect(page.get_by_text("Your tasks cannot be saved")).to_contain_text(cause)
    expect(page.get_by_role("region", name="Course bar").get_by_role("status")).to_have_text("Not saved")


def test_a_failed_download_and_a_full_storage_each_have_a_notice_that_leads_on(site: Site, page: Page) -> None:
    address = site.first_visit("failing")
    notice = page.locator(".k8s-interruption")
    status = page.get_by_role("region", name="Course bar").get_by_role("status")
    page.context.route("**/pyodide.asm.wasm", lambda route: route.abort())
    try:
        page.goto(f"{address}lab/index.html?path=notebooks/01-core-concepts/03-pods-and-manifests.ipynb")
        expect(notice).to_contain_text("could not be downloaded")
    finally:
        page.context.unroute("**/pyodide.asm.wasm")
    notice.get_by_role("button").click()
    expect(page.locator(".k8s-dock-download")).to_contain_text("MB")
    cell = page.locator(".jp-CodeCell:not(.k8s-task-cell)", has_text="kubectl replace")
    run = cell.get_by_role("button", name="Run", disabled=False)
    run.press("Enter")
    expect(cell).to_have_attribute("data-k8s-note", re.compile("earlier cells"))
    run.press("Enter")  # This kernel gets no cell IDs, and must still know what has run.
    expect(run).to_be_attached()
    assert cell.get_attribute("data-k8s-note") is None

    page.locator("[data-k8s-task='concepts/pod-from-nothing']").click()
    editor = page.locator(".k8s-dock:visible .cm-content")
    editor.click()
    page.evaluate(FILL_STORAGE)
    page.keyboard.type("# typed while full\n")
    expect(status).to_have_text("Not saved")
    expect(notice).to_contain_text("cannot be written")
    page.locator(".k8s-dock:visible .xterm-screen").click()
    page.keyboard.type("echo still 'answering'\n")
    expect(page.locator(".k8s-dock:visible .xterm-rows")).to_contain_text("still answering")
    page.evaluate("freeStorage()")
    page.evaluate("document.querySelector('.k8s-interruption button')?.click()")  # The clock may try again first.
    expect(status).to_have_text("Task saved")
    assert page.get_by_role("dialog").count() == 0
    log = page.evaluate(READ, "my-work/concepts/pod-from-nothing.jsonl")
    assert "# typed while full" in log["content"] and "answering" in log["content"]


def test_a_milestone_starts_after_one_with_the_same_file_name(site: Site, page: Page) -> None:
    site.open_notebook(page, "notebooks/02-annotations/04-project.ipynb")
    path = "notebooks/03-taints-and-tolerations/04-project.ipynb"
    page.evaluate("async (path) => void (await jupyterapp.commands.execute('docmanager:open', { path }))", path)
    page.locator("[data-k8s-task='project/gpu-node']").click()
    expect(page.locator(".k8s-dock:visible .xterm-rows")).to_contain_text("$")


def test_an_exercise_is_solved_in_its_dock_and_the_work_is_downloaded_and_restored(
    site: Site, learner: Page, tmp_path: Path
) -> None:
    page = learner
    site.open_notebook(page, EXERCISE)
    dock = page.locator(".k8s-dock:visible")
    dock.locator(".cm-content").click()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text(exercise_solution())
    dock.locator(".xterm-screen").click()
    page.keyboard.type("kubectl apply -f answer.yaml\n")
    expect(page.get_by_role("button", name="Next", exact=True)).to_be_visible()
    page.get_by_role("button", name="Course", exact=True).click()
    panel = page.get_by_role("navigation", name="Course")
    choose_route(page, "complete")
    expect(panel.get_by_text(re.compile(r"^1 of \d+ tasks"))).to_be_visible()
    with page.expect_download() as download:
        menu_command(page, "Download my work").click()
    file = tmp_path / "my-work.zip"
    download.value.save_as(file)
    with zipfile.ZipFile(file, "a") as archive:
        assert [name for name in archive.namelist() if name.endswith(".ipynb")] == [EXERCISE]
        archive.writestr("notebooks/files/note.txt", "my own")
    WorkbenchPage(page).run("kubectl get nodes")  # The answer cell is now ahead of the download.
    assert "Files added or updated: 1." in restore(page, file)
    page.reload()
    expect(page.get_by_role("button", name="Next", exact=True)).to_be_visible()


@whole_site
def test_work_is_restored_in_another_browser(site: Site, page: Page, tmp_path: Path) -> None:
    notebook = json.loads((ROOT / EXERCISE).read_text("utf-8"))
    notebook["cells"].append({"cell_type": "markdown", "source": "My notes: 5 € per café"})
    files = {f"notebooks/files/lesson-{number // 6}/{number}.yaml": f"# {number}\n" for number in range(900)}
    files |= {"notebooks/files/empty": "", "notebooks/files/image.png": b"\x89\xff\0"}
    files |= {"notebooks%2Fnotes.md": "not in a folder", "course.json/notes.md": "must not hide the outline"}
    file = tmp_path / "my-work.zip"
    with zipfile.ZipFile(file, "w") as archive:
        for name, content in {**files, EXERCISE: json.dumps(notebook)}.items():
            archive.writestr(name, content)
    page.goto(f"{site.first_visit('restored')}lab/index.html?path={EXERCISE}")
    expect(page.locator(".k8s-dock .cm-content")).to_be_visible()
    assert f"Files added or updated: {len(files) + 1}." in restore(page, file)
    expect(page.get_by_text("My notes: 5 € per café").first).to_be_attached()
    page.reload()
    with page.expect_download() as download:
        page.get_by_role("button", name="Download my work").click()
    with zipfile.ZipFile(download.value.path()) as saved, zipfile.ZipFile(file) as restored:
        assert [name for name in files if saved.read(name) != restored.read(name)] == []


@whole_site
def test_the_sandbox_is_restored_while_its_clock_runs(site: Site, page: Page, tmp_path: Path) -> None:
    open_sandbox(tmp_path / "work").run("kubectl create configmap elsewhere")
    file = tmp_path / "my-work.zip"
    file.write_bytes(pack_work(tmp_path / "work")[0])
    page.goto(f"{site.first_visit('sandbox')}lab/index.html?path=notebooks/sandbox.ipynb")
    terminal = page.locator(".k8s-dock .xterm-rows")
    page.locator(".k8s-dock .xterm-screen").click()
    page.keyboard.type("kubectl create configmap here\n")
    expect(terminal).to_contain_text("configmap/here created")
    # A second kernel would start slowly, and would not wait for a tick that the first is still writing.
    page.evaluate("void (jupyterapp.serviceManager.sessions.startNew = () => Promise.reject(Error('a second kernel')))")
    assert "left out" not in restore(page, file)
    expect(terminal).to_contain_text("configmap/elsewhere created")
    expect(page.get_by_text("Restoring your work")).to_be_hidden()


@whole_site
def test_a_link_replaces_the_lesson_of_the_last_visit(site: Site, learner: Page) -> None:
    site.open_notebook(learner, EXERCISE)
    expect(learner.locator(".k8s-dock .cm-content")).to_be_visible()
    learner.goto(f"{site.url}lab/index.html?path=notebooks/00-start.ipynb")
    # The start page also opens the tab of its task.
    notebooks = learner.locator("#jp-main-dock-panel").locator("[role=tab]").filter(has_text=".ipynb")
    expect(notebooks).to_have_text(["00-start.ipynb"])
    expect(learner.get_by_label("Loading the lesson")).to_be_hidden()


def test_the_site_has_the_build_of_the_clone_that_made_it(site: Site, learner: Page) -> None:
    site.open_notebook(learner, "notebooks/glossary.ipynb")
    run_cell(learner, "from k8scourse.host.build import build_id\nprint('Build', build_id())")
    expect(learner.get_by_text(f"Build {build_id()}").last).to_be_visible()


def test_go_regular_expressions_compile_in_the_sandbox_of_a_check(site: Site, learner: Page) -> None:
    site.open_notebook(learner, "notebooks/glossary.ipynb")
    run_cell(learner, SANDBOXED_SEARCH)
    expect(learner.get_by_text("Found 42").last).to_be_visible()


@whole_site
@pytest.mark.timeout(1800)
def test_every_solution_earns_full_points_in_a_page(site: Site, page: Page) -> None:
    site.open_notebook(page, "notebooks/00-start.ipynb")
    run_cell(page, SOLUTIONS)
    *_, said = site.outputs(page).values()
    text = "".join("".join(output.get("text", "")) for output in said)
    assert text == f"{len(exercise_ids())} solutions were checked\n", said


def test_cells_work_in_jupyterlite(site: Site, learner: Page) -> None:
    page = learner
    site.open_notebook(page, "notebooks/glossary.ipynb")
    run_cell(page, "%reload_ext k8scourse\n%lesson lab")
    run_cell(page, "%%manifest pod.yaml\napiVersion: v1\nkind: Pod")
    cell = page.locator(".jp-Cell:has([data-k8s-language=yaml])")
    cell.locator(".cm-content").click()
    page.keyboard.press("Control+End")
    page.keyboard.insert_text("\nspek: 1")
    expect(cell.locator(".cm-lintRange-error")).to_have_text("spek")
    run_cell(page, "%%manifest app/name.txt\nweb")
    run_cell(page, "%%shell\nkubectl run $(cat app/name.txt) --image=nginx")
    assert "pod/web created" in str(site.outputs(page))


def test_a_new_run_of_a_lesson_starts_with_only_the_learners_files(site: Site, learner: Page) -> None:
    site.open_notebook(learner, "notebooks/glossary.ipynb")
    run_cell(learner, "%lesson repeated")
    run_cell(learner, "%%manifest app/.dockerignore\n.env")
    run_cell(learner, "%%manifest old/pod.yaml\nkind: Pod")
    run_cell(learner, "cluster.workspace.write_text('app/own.txt', 'mine')")
    run_cell(learner, "%lesson repeated")
    run_cell(learner, "%%manifest new.yaml\nkind: Pod")
    run_cell(learner, "[cluster.workspace.kind(path) for path in ('app/.dockerignore', 'old', 'app/own.txt')]")
    *_, shown = site.outputs(learner).values()
    assert "[None, None, 'file']" in str(shown)
