"""The course's window when it is narrow, open twice or cut off, and beside notebooks that are not lessons."""

import json
import os
import re
import shutil
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, Route, expect

from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.course import Attempt
from k8scourse.course.working_folder.progress import Progress
from k8scourse.tasks.incidents.incident import Incident
from tools.browser.lab import TOKEN, Lab, axe_findings

LESSON = "notebooks/01-core-concepts/01-first-application.ipynb"
CRASH_KERNEL = """(path) => {
    const lesson = [...jupyterapp.shell.widgets("main")].find((widget) => widget.context?.path === path);
    lesson.sessionContext.session.kernel.requestExecute({code: "import os; os._exit(1)"});
}"""
BLOCK_WEBSOCKETS = """window.WebSocket = class extends WebSocket {
    constructor(url, protocols) { super(new URL("/blocked", url), protocols); }
};
"""
SHORTEN_MINUTE = """window.isMinuteShort = true;
const wait = setTimeout;
window.setTimeout = (action, delay, ...rest) => wait(action, isMinuteShort && delay === 60000 ? 2000 : delay, ...rest);
"""


def open_page(page: Page, lab: Lab, path: str) -> None:
    page.goto(f"{lab.url}/lab/workspaces/{Path(path).stem}/tree/{path}?token={TOKEN}&reset")


def terminal(page: Page) -> Locator:
    return page.locator(".k8s-dock:visible .xterm-rows")


def run_command(page: Page, command: str, output: str) -> None:
    expect(terminal(page)).to_contain_text("$")
    page.locator(".k8s-dock:visible .xterm-screen").click()
    page.keyboard.type(f"{command}\n")
    expect(terminal(page)).to_contain_text(output)


@pytest.mark.long
def test_the_start_page_opens_on_the_running_shop(page: Page, course_lab: Lab) -> None:
    page.set_viewport_size({"width": 1366, "height": 768})
    open_page(page, course_lab, "notebooks/00-start.ipynb")
    expect(page.locator(".k8s-dock .k8s-lp-pod")).to_have_count(2)
    expect(page.get_by_role("list", name="Goals")).to_be_in_viewport()


def scroll_to(page: Page, card: Locator) -> None:
    page.mouse.move(300, 200)
    page.mouse.wheel(0, card.evaluate("node => node.getBoundingClientRect().top") - 80)
    expect(card).to_be_in_viewport()


@pytest.mark.long
def test_a_task_that_was_started_stays_open_when_the_reader_reaches_the_next(page: Page, course_lab: Lab) -> None:
    page.set_viewport_size({"width": 1366, "height": 768})
    first_card, second_card = (page.locator(".k8s-task-card").nth(index) for index in (0, 1))
    owner = page.locator(".k8s-dock:visible .k8s-wb-owner")
    offer = page.locator(".k8s-dock:visible").get_by_role("button", name="Go to the task")
    open_page(page, course_lab, LESSON)
    first_card.get_by_role("button", name="Start").click()
    expect(owner).to_contain_text("Task")
    title = owner.text_content() or ""
    page.reload()
    expect(owner).to_have_text(title)
    scroll_to(page, second_card)
    expect(offer).to_be_visible()
    expect(owner).to_have_text(title)
    offer.click()
    expect(owner).not_to_have_text(title)


@pytest.mark.long
def test_a_command_that_only_reads_begins_a_task(page: Page, course_lab: Lab) -> None:
    page.set_viewport_size({"width": 1366, "height": 768})
    first_card, second_card = (page.locator(".k8s-task-card").nth(index) for index in (0, 1))
    owner = page.locator(".k8s-dock:visible .k8s-wb-owner")
    open_page(page, course_lab, LESSON)
    expect(terminal(page)).to_contain_text("$")
    scroll_to(page, first_card)
    expect(owner).to_contain_text("Task")
    title = owner.text_content() or ""
    run_command(page, "kubectl get namespaces", "kube-system")
    scroll_to(page, second_card)
    expect(page.get_by_role("button", name="Go to the task")).to_be_visible()
    expect(owner).to_have_text(title)


@pytest.mark.long
def test_a_lesson_from_the_course_view_has_its_toolbar_in_full_jupyterlab(page: Page, course_lab: Lab) -> None:
    open_page(page, course_lab, LESSON)
    expect(terminal(page)).to_contain_text("$")
    page.locator(".k8s-ending button").first.wait_for(state="attached")
    page.get_by_role("button", name="Next:").press("Enter")
    expect(page.locator(".k8s-lesson h1", has_text="Pods and manifests")).to_be_visible()
    expect(page.locator(".k8s-lesson")).to_have_count(1)
    expect(terminal(page)).to_contain_text("$")
    toolbar = page.locator(".k8s-lesson > .jp-NotebookPanel-toolbar")
    expect(toolbar).to_have_count(0)
    page.set_viewport_size({"width": 1920, "height": 1000})
    page.get_by_role("button", name="Full JupyterLab").click()
    expect(toolbar.locator(".k8s-dock-button")).to_be_visible()
    expect(toolbar.locator("[data-command='notebook:run-cell-and-select-next']")).to_be_visible()


@pytest.mark.long
def test_course_view_puts_away_a_file_that_was_open_beside_the_lesson(page: Page, course_lab: Lab) -> None:
    page.set_viewport_size({"width": 1366, "height": 768})
    bar = page.get_by_role("region", name="Course bar")
    open_page(page, course_lab, LESSON)
    bar.get_by_role("button", name="Full JupyterLab").click()
    run_command(page, "echo 'in the' dock", "in the dock")
    page.evaluate("void jupyterapp.commands.execute('fileeditor:create-new')")
    page.locator(".jp-FileEditor .cm-content").click()
    page.keyboard.type("mine")
    bar.get_by_role("button", name="Course view").click()
    expect(bar.get_by_role("button", name="Full JupyterLab")).to_be_visible()
    expect(terminal(page)).to_contain_text("in the dock")
    expect(page.locator(".jp-FileEditor")).to_be_hidden()
    expect(bar.get_by_role("status")).to_contain_text("untitled.txt")


@pytest.mark.parametrize("name", ["own.ipynb", "own.yaml"])
def test_the_bar_does_not_say_saved_while_a_file_of_the_learner_has_changes(
    page: Page, course_lab: Lab, name: str
) -> None:
    course_lab.write_notebook("own.ipynb", [""])
    (course_lab.work / "own.yaml").touch()
    open_page(page, course_lab, name)
    status = page.get_by_role("region", name="Course bar").get_by_role("status")
    page.locator(".jp-Document .cm-content:visible").click()
    if name == "own.ipynb":  # A kernel changes the notebook once it has started.
        page.wait_for_function("jupyterapp.shell.currentWidget.model.getMetadata('language_info')?.version")
        page.evaluate("jupyterapp.shell.currentWidget.context.save()")
    expect(status).to_have_text("Files saved")
    page.keyboard.type("mine")
    expect(status).to_have_text(f"Unsaved: {name}")
    page.keyboard.press("ControlOrMeta+s")
    expect(status).to_have_text("Files saved", timeout=60_000)  # JupyterLab's autosave would follow after two minutes.
    assert "mine" in (course_lab.work / name).read_text(encoding="utf-8")


def test_the_first_task_is_solved_on_a_phone_and_the_window_then_grows(page: Page, course_lab: Lab) -> None:
    page.set_viewport_size({"width": 390, "height": 768})
    open_page(page, course_lab, "notebooks/00-start.ipynb")
    text = page.locator(".jp-NotebookPanel")
    dock = page.locator(".k8s-dock")
    page.get_by_role("button", name="Start", exact=True).click()
    page.keyboard.type("kubectl delete pods --all\n")
    expect(page.get_by_role("button", name="Next", exact=True)).to_be_in_viewport()
    expect(dock).to_have_js_property("offsetWidth", 390)
    bar = page.get_by_role("region", name="Course bar")
    expect(bar).to_have_js_property("scrollWidth", 390)
    assert axe_findings(page, bar) == []
    bar.get_by_role("button", name="Text").click()
    expect(dock).to_be_hidden()
    expect(text).to_have_js_property("offsetWidth", 390)

    page.set_viewport_size({"width": 820, "height": 1180})
    for part in (text, dock):
        expect(part).to_be_in_viewport(ratio=0.99)
        expect(part).to_have_js_property("offsetWidth", 820)
    page.set_viewport_size({"width": 1366, "height": 768})
    expect(dock).to_have_js_property("offsetTop", 0)
    expect(text).to_be_in_viewport(ratio=0.99)
    expect(terminal(page)).to_contain_text("deleted")
    page.emulate_media(reduced_motion="no-preference")
    dock.get_by_role("button", name="Play again").click()
    expect(dock.locator(".k8s-lp-requests > i").first).to_be_attached()


@pytest.mark.long
def test_a_table_and_an_unfinished_command_survive_a_change_of_the_window(page: Page, course_lab: Lab) -> None:
    page.set_viewport_size({"width": 1920, "height": 1080})
    open_page(page, course_lab, "notebooks/06-rbac/02-cluster-roles.ipynb")
    run_command(page, "kubectl get pods -o wide", "READINESS GATES")
    page.keyboard.type("unfinished")
    header = terminal(page).locator("> div").filter(has_text="RESTARTS")
    for width in (600, 2400):
        page.set_viewport_size({"width": width, "height": 1080})
        expect(header).to_contain_text("READINESS GATES")
        expect(terminal(page).get_by_text("unfinished")).to_have_count(1)


def test_the_sandbox_moves_to_a_second_tab_and_back(page: Page, course_lab: Lab) -> None:
    open_page(page, course_lab, "notebooks/sandbox.ipynb")
    run_command(page, "kubectl create configmap first", "configmap/first created")
    with page.context.new_page() as other:
        # The terminal has the focus, and a copy of the address must still lead to its page.
        expect(page).to_have_url(re.compile(r"/tree/notebooks/sandbox\.ipynb"))
        other.goto(page.url)
        run_command(other, "kubectl create configmap second", "configmap/second created")
        page.get_by_role("alert").get_by_role("button", name="Continue here").click()
        expect(other.get_by_role("button", name="Continue here")).to_be_visible()
    run_command(page, "kubectl get configmaps first second -o name | xargs", "configmap/first configmap/second")


DROP_FILE = """(target) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(["by-drop"], "dropped.txt"));
    target.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}));
}"""


@pytest.mark.long
def test_the_sandbox_takes_a_folder_and_a_dropped_file(page: Page, course_lab: Lab, tmp_path: Path) -> None:
    (tmp_path / "own/k8s").mkdir(parents=True)
    (tmp_path / "own/k8s/settings.yaml").write_text("{apiVersion: v1, kind: ConfigMap, metadata: {name: own}}")
    (tmp_path / "own/requirements.txt").write_text("flask")
    (tmp_path / "own/logo.png").write_bytes(b"\x89PNG")
    open_page(page, course_lab, "notebooks/sandbox.ipynb")
    page.get_by_role("button", name="Add files").click()
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name="A folder").click()
    chooser.value.set_files(tmp_path / "own")
    expect(terminal(page)).to_contain_text("own/logo.png")
    expect(page.locator(".k8s-wb-editor .cm-content:visible")).to_contain_text("ConfigMap")
    run_command(page, "kubectl apply -f own/k8s", "configmap/own created")
    page.locator(".k8s-wb-editor .cm-content:visible").evaluate(DROP_FILE)
    expect(page.locator(".k8s-wb-editor")).to_contain_text("dropped.txt")
    run_command(page, "cat dropped.txt", "by-drop")


def test_ctrl_c_interrupts_a_long_loop_even_after_other_keys(page: Page, course_lab: Lab) -> None:
    open_page(page, course_lab, "notebooks/sandbox.ipynb")
    run_command(page, "echo be'gun'; for i in $(seq 9999); do kubectl get nodes >/dev/null; done", "begun")
    page.keyboard.press("Enter")
    page.keyboard.press("Control+c")
    expect(terminal(page)).to_contain_text("^C")
    run_command(page, "echo code $?", "code 130")


def test_each_interruption_has_one_notice_whose_button_continues_the_lesson(
    page: Page, course_lab: Lab, desk: list[Page]
) -> None:
    while desk:  # The whole browser goes offline, which would leave a dialog in the page that other tests share.
        desk.pop().close()
    open_page(page, course_lab, LESSON)
    run_command(page, "echo 'I was' here", "I was here")
    assert axe_findings(page, page.locator(".jp-Notebook"), only=["aria-input-field-name"]) == []
    reconnect = page.get_by_role("button", name="Reconnect")
    page.context.set_offline(True)
    try:
        page.locator(".jp-CodeCell:not(.k8s-task-cell) .cm-content:visible").first.press("Control+End")
        page.keyboard.insert_text(" # typed offline")
        expect(reconnect).to_have_count(1)
        expect(page.get_by_role("status").get_by_text("Not saved")).to_be_visible()
        page.evaluate("jupyterapp.serviceManager.sessions.refreshRunning().catch(() => {})")
        expect(page.get_by_role("dialog")).to_have_count(0)
    finally:
        page.context.set_offline(False)
    expect(page.get_by_role("status").get_by_text("Files saved")).to_be_visible()
    assert "# typed offline" in (course_lab.work / LESSON).read_text(encoding="utf-8")

    kernel = page.evaluate("jupyterapp.shell.currentWidget.sessionContext.session.kernel.id")
    page.request.post(f"{course_lab.url}/api/kernels/{kernel}/restart?token={TOKEN}")
    reconnect.click()
    expect(reconnect).to_have_count(0)  # Until then, the old terminal would take the command.
    run_command(page, "kubectl get nodes", "Ready")
    expect(reconnect).to_have_count(0)

    page.evaluate(CRASH_KERNEL, LESSON)
    expect(reconnect).to_have_count(1)
    expect(page.get_by_role("dialog")).to_have_count(0)
    reconnect.click()
    run_command(page, "kubectl get namespaces", "kube-system")


@pytest.mark.long
def test_a_kernel_that_never_starts_has_one_notice_whose_button_starts_one(page: Page, course_lab: Lab) -> None:
    unanswered: list[Route] = []

    def ignore_first_start(route: Route) -> None:
        if route.request.method == "POST" and not unanswered:
            unanswered.append(route)
        else:
            route.continue_()

    page.add_init_script(SHORTEN_MINUTE)  # Playwright's clock would also change the pages of other tests.
    page.route(re.compile(r"/api/sessions\?"), ignore_first_start)
    lesson = next(course_lab.work.glob("notebooks/04-*/01-*.ipynb"))
    open_page(page, course_lab, lesson.relative_to(course_lab.work).as_posix())
    reconnect = page.get_by_role("button", name="Reconnect")
    expect(reconnect).to_have_count(1)
    assert page.get_by_role("dialog").count() == 0
    while not unanswered:
        page.wait_for_timeout(100)
    page.evaluate("window.isMinuteShort = false")
    reconnect.click()
    run_command(page, "kubectl get nodes", "Ready")
    expect(reconnect).to_have_count(0)
    unanswered[0].abort()


@pytest.mark.long
def test_blocked_websockets_are_named_as_a_cause(page: Page, course_lab: Lab) -> None:
    page.add_init_script(BLOCK_WEBSOCKETS)
    open_page(page, course_lab, LESSON)
    expect(page.locator(".k8s-interruption")).to_contain_text("WebSockets")


@pytest.mark.long
def test_a_refused_kernel_has_one_notice_whose_button_starts_one(page: Page, course_lab: Lab) -> None:
    def refuse_start(route: Route) -> None:
        if route.request.method == "POST":
            route.fulfill(status=500, json={"message": "Cannot allocate memory"})
        else:
            route.continue_()

    page.route(re.compile(r"/api/sessions\?"), refuse_start)
    lesson = next(course_lab.work.glob("notebooks/05-*/01-*.ipynb"))
    open_page(page, course_lab, lesson.relative_to(course_lab.work).as_posix())
    retry = page.locator(".k8s-interruption").get_by_role("button", name="Reload")
    expect(retry).to_be_visible()
    assert page.get_by_role("dialog").count() == 0
    page.unroute_all(behavior="wait")
    retry.click()
    run_command(page, "kubectl get nodes", "Ready")
    expect(retry).to_have_count(0)


def test_a_server_that_stops_during_a_save_has_one_notice(page: Page, course_lab: Lab) -> None:
    open_page(page, course_lab, "notebooks/06-rbac/01-roles-and-bindings.ipynb")
    expect(page.locator(".k8s-dock .k8s-live")).to_contain_text("ann-can-edit")
    is_stopped = False

    def stop_at_save(route: Route) -> None:
        nonlocal is_stopped
        is_stopped |= route.request.method == "PUT"
        if is_stopped:
            route.abort()
        else:
            route.continue_()

    page.route("**/api/contents**", stop_at_save)
    page.route("**/api/contents/**", stop_at_save)
    page.locator(".jp-CodeCell:not(.k8s-task-cell) .cm-content:visible").first.press("Control+End")
    page.keyboard.insert_text(" # typed at the last moment")
    expect(page.get_by_role("status").get_by_text("Not saved")).to_be_visible()
    expect(page.get_by_text("The server does not respond")).to_be_visible()
    assert page.get_by_role("dialog").count() == 0
    page.unroute_all(behavior="wait")
    expect(page.get_by_role("status").get_by_text("Files saved")).to_be_visible()


@pytest.mark.long
def test_a_source_lesson_is_readable_beside_the_file_browser_and_is_not_saved(lab: Lab, page: Page) -> None:
    source = content_dir("notebooks") / "03-taints-and-tolerations/01-adding-taints.ipynb"
    copy = Path(shutil.copy(source, lab.work / "source.ipynb"))
    page.set_viewport_size({"width": 1366, "height": 768})
    lab.open(page, copy.name)
    lab.run_all(page)
    expect(page.locator(".k8s-dock:visible .k8s-wb-of-task")).to_be_visible()
    expect(page.locator("#filebrowser")).to_be_visible()
    if folder := os.environ.get("K8SCOURSE_SCREENSHOTS"):
        page.screenshot(path=Path(folder, "source-lesson.png"))
    assert page.locator(".k8s-lesson .jp-MarkdownCell p").first.evaluate("node => node.offsetWidth") > 300
    assert copy.read_bytes() == source.read_bytes()
    cells = page.evaluate("[...jupyterapp.shell.widgets('main')].find(({ context }) => context).model.toJSON().cells")
    assert shown_html(cells) == shown_html(json.loads(source.read_bytes())["cells"]), "nbval would compare these"


def shown_html(cells: list[dict]) -> list[str]:
    outputs = [output for cell in cells for output in cell.get("outputs", [])]
    return ["".join(output["data"].get("text/html", "")) for output in outputs if "data" in output]


@pytest.mark.long
def test_a_shell_cell_of_another_package_is_left_alone(lab: Lab, page: Page) -> None:
    lab.write_notebook("foreign.ipynb", ["%%shell\nls", "import sys; print('loaded:', 'k8scourse' in sys.modules)"])
    lab.open(page, "foreign.ipynb")
    page.locator(".jp-Cell .cm-content").first.press("Control+End")
    page.keyboard.type(" -l\t")
    page.keyboard.press("Escape")
    page.locator(".jp-Cell .cm-content").last.press("Control+Enter")
    expect(page.get_by_text("loaded: False")).to_be_visible()
    expect(page.locator(".k8s-lesson, [data-k8s-language]")).to_have_count(0)


def test_a_selected_object_offers_its_command_and_a_tick_stays_while_looking_back(page: Page, course_lab: Lab) -> None:
    page.emulate_media(reduced_motion="no-preference")
    page.set_viewport_size({"width": 1024, "height": 768})
    open_page(page, course_lab, "notebooks/01-core-concepts/05-labels-and-selectors.ipynb")
    dock = page.locator(".k8s-dock:visible")
    dock.locator("[data-key='Pod/default/test']").click()
    dock.get_by_role("button", name="Run kubectl describe pod test").press("Enter")
    expect(terminal(page)).to_contain_text("Started")

    page.get_by_role("button", name="Start", exact=True).dispatch_event("click")
    expect(terminal(page)).to_contain_text("web-3")
    run_command(page, "kubectl label pod web-3 tier-", "unlabeled")
    expect(page.locator(".k8s-wb-passed")).to_have_count(1)
    dock.get_by_role("button", name="Play again").click()
    assert page.locator(".k8s-wb-passed").count() == 1
    page.get_by_role("button", name="Check", exact=True).click()
    expect(page.locator(".k8s-wb-diagnosis")).to_be_in_viewport()
    expect(page.get_by_role("button", name="Hint", exact=True)).to_be_in_viewport(ratio=0.99)


RIGHT_EDGE = """(row, text) => {
    const walker = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
    while (walker.nextNode() && !walker.currentNode.data.includes(text));
    const range = new Range();
    range.setStart(walker.currentNode, walker.currentNode.data.indexOf(text) + text.length);
    return range.getBoundingClientRect().right;
}"""


@pytest.mark.long
def test_the_claim_of_a_volume_is_visible_with_and_without_the_editor(page: Page, course_lab: Lab) -> None:
    page.set_viewport_size({"width": 1366, "height": 768})
    task = "storage/empty-gallery"
    lesson = next(lesson for lesson in course_outline().pages if task in lesson.tasks)
    open_page(page, course_lab, f"notebooks/{lesson.file}")
    page.locator(f'button[data-k8s-task="{task}"]').dispatch_event("click")
    files = page.locator(".k8s-dock:visible").get_by_role("button", name="Files")
    editor = page.locator(".k8s-dock:visible .k8s-wb-code")
    expect(files).to_have_attribute("aria-expanded", "false")
    expect(editor).to_be_hidden()
    for step in ("without", "with"):
        run_command(page, f"kubectl get pv,pvc; echo {step}-$?", f"{step}-0")
        page.wait_for_function(
            f"rows => ({RIGHT_EDGE})(rows, 'default/pictures') < innerWidth", arg=terminal(page).element_handle()
        )
        if step == "without":
            files.click()
            expect(files).to_have_attribute("aria-expanded", "true")
            editor.click()
    expect(page.get_by_role("button", name="Apply", exact=True)).to_be_in_viewport()


@pytest.mark.long
def test_continue_leads_through_the_incident_to_the_next_chapter(page: Page, course_lab: Lab, tmp_path: Path) -> None:
    first, second, third = course_outline().chapters[:3]
    [incident] = [name for lesson in second.pages for name in lesson.incidents]
    done = [name for name in (*first.practice_ids, *second.practice_ids) if name != incident]
    earlier: dict[str, dict[str, object]] = {name: {"solved": True} for name in done}
    earlier[second.pages[1].tasks[0]] |= {"worked": "2026-03-01T10:00:00+00:00"}
    for folder in (course_lab.work, tmp_path):
        Progress(folder).merge(earlier)
    twin = Attempt.open(incident, tmp_path)  # Equal progress gives the same fault.
    assert isinstance(twin.task, Incident)
    [fault] = twin.task.shop_faults(twin.variant)

    def select_continue() -> None:
        page.get_by_role("button", name="Course", exact=True).click()
        page.locator(".k8s-course").get_by_role("button", name="Continue").click()

    open_page(page, course_lab, f"notebooks/{second.pages[1].file}")
    expect(terminal(page)).to_contain_text("$")
    select_continue()
    expect(page.locator(".k8s-wb-report")).to_contain_text(twin.instance.reports[0]["text"])
    run_command(page, fault.repair.strip(), "$")
    closed_shop = page.locator('.k8s-dock [data-uid="shop"]')
    expect(closed_shop).to_be_visible()
    page.get_by_role("button", name=fault.answer.replace("`", "")).click()
    expect(page.get_by_role("region", name="Debrief")).to_be_visible()
    expect(page.locator(".k8s-dock .k8s-lp-pod").first).to_be_visible()
    page.get_by_role("button", name="Next", exact=True).click()
    expect(page.locator(".k8s-ending:visible")).to_contain_text(f"Chapter complete: {second.title}")
    select_continue()
    expect(page.get_by_role("heading", level=1, name=third.pages[1].title)).to_be_visible()
