"""The manifest editor, by keyboard, in a real JupyterLab."""

import re
from collections.abc import Callable, Sequence

import pytest
from nbconvert import HTMLExporter
from playwright.sync_api import Locator, Page, expect

from k8scourse.widgets.bundle import bundle_id, loader
from tools.browser.lab import Lab, axe_findings_in_both_themes
from tools.browser.workbench import WorkbenchPage

MAKE = """
from k8scourse import Cluster, MemoryWorkspace
from k8scourse.widgets import ManifestEditor

TEXT = '''apiVersion: v1
kind: Pod
metadata:
  name: gpu-pod
spec:
  tolerations:
  - key: gpu
    operator: Exists
    effect: NoSchedule
  containers:
  - name: app
    image: nginx
'''
cluster = Cluster(nodes=[{"name": "n1", "taints": ["gpu=true:NoSchedule"]}], workspace=MemoryWorkspace())
cluster.workspace.write_text("gpu-pod.yaml", TEXT)
"""
SHOW = "editor = ManifestEditor(cluster, 'gpu-pod.yaml')\neditor"
LOSING = """
from k8scourse.widgets import Terminal

class Losing(Terminal):
    def __init__(self, kind):
        self.lost = kind
        super().__init__(cluster)

    def _receive(self, widget, message, buffers):
        if message.get("kind") != self.lost:
            super()._receive(widget, message, buffers)
"""
EFFECT_LINE = 9


class Editor:
    """What a person does with the editor."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.root: Locator = page.locator(".k8s-workbench")
        self.content: Locator = self.root.locator(".cm-content")
        self.status: Locator = self.root.locator(".k8s-wb-status")
        self.preview: Locator = self.root.locator(".k8s-lp-previewing")
        expect(self.preview).to_contain_text("be ready on n1")

    def press(self, *keys: str) -> None:
        for key in keys:
            self.page.keyboard.press(key)

    def to_end_of_line(self, line: int) -> None:
        self.content.focus()
        self.press("Control+Home", *["ArrowDown"] * (line - 1), "End")

    def retype_effect(self, value: str) -> None:
        self.to_end_of_line(EFFECT_LINE)
        self.press("Control+Shift+ArrowLeft", "Delete")
        self.page.keyboard.type(value)
        self.press("Escape")  # closes the list of completions


@pytest.fixture
def editor(run_notebook: Callable[[Sequence[str]], Page]) -> Editor:
    return Editor(run_notebook([MAKE, SHOW]))


def test_a_mistake_is_marked_at_its_characters_and_reported_with_its_line(editor: Editor) -> None:
    editor.retype_effect("NoSched")
    expect(editor.root.locator(".cm-lintRange-error")).to_have_text("NoSched")
    expect(editor.status).to_contain_text("Line 9")
    expect(editor.root.locator(".k8s-lp-outdated")).to_be_visible()
    editor.press("F8")
    expect(editor.page.locator(".cm-tooltip-lint")).to_contain_text("PreferNoSchedule")


def test_the_message_leaves_a_mistake_in_the_last_line_visible(editor: Editor) -> None:
    editor.content.press("Control+End")
    editor.page.keyboard.insert_text("#\n" * 50 + "  restartPolicy: Sometimes")
    expect(editor.status).to_contain_text("Line 63")
    expect(editor.root.locator(".cm-lintRange-error")).to_be_in_viewport(ratio=1)


def test_the_picture_previews_each_edit_and_can_show_the_present(editor: Editor) -> None:
    editor.to_end_of_line(7)
    editor.page.keyboard.type("x")
    expect(editor.preview.locator("[data-uid='unscheduled-pods']")).to_contain_text("gpu-pod")
    editor.root.get_by_role("button", name="Back to the present").click()
    expect(editor.root.locator(".k8s-lp-pod")).to_have_count(0)
    editor.content.press("Control+z")
    expect(editor.preview.locator(".k8s-lp-nodes .k8s-lp-node")).to_contain_text("gpu-pod")


def test_the_key_for_saving_also_saves_the_notebook(lab: Lab, page: Page) -> None:
    lab.write_notebook("saved.ipynb", [MAKE, SHOW])
    lab.open(page, "saved.ipynb")
    lab.run_all(page)
    editor = Editor(page)
    editor.content.click()
    editor.press("ControlOrMeta+s")
    expect(page.locator(".lm-TabBar-tab.jp-mod-dirty")).to_have_count(0, timeout=30_000)  # Autosave would come later.
    assert "<ManifestEditor gpu-pod.yaml" in (lab.work / "saved.ipynb").read_text(encoding="utf-8")


def test_a_long_line_scrolls_sideways_and_the_editor_returns_to_its_left_edge(editor: Editor) -> None:
    editor.content.press("Control+End")
    editor.page.keyboard.insert_text(f"    args: [{'--a-long-flag-that-does-not-fit, ' * 3}{'x' * 200}]")
    scroller = editor.root.locator(".cm-scroller")
    expect(scroller).not_to_have_js_property("scrollLeft", 0)
    assert scroller.evaluate("(node) => node.getBoundingClientRect().right <= innerWidth")
    editor.press("Enter")
    expect(scroller).to_have_js_property("scrollLeft", 0)
    editor.press("ArrowUp", "End")
    expect(scroller).not_to_have_js_property("scrollLeft", 0)
    editor.content.blur()
    expect(scroller).to_have_js_property("scrollLeft", 0)


def test_the_keyboard_is_never_trapped(editor: Editor) -> None:
    editor.content.focus()
    before = editor.content.inner_text()
    editor.press("Tab")
    expect(editor.content).to_be_focused()
    assert editor.content.inner_text() != before
    editor.press("Escape", "Tab")
    expect(editor.content).not_to_be_focused()
    editor.press("Shift+Tab")
    expect(editor.content).to_be_focused()
    editor.press("Tab")
    expect(editor.content).not_to_be_focused()
    editor.press("Shift+Tab", "End", "Tab", "Tab")
    expect(editor.content).to_be_focused()


def test_fields_and_values_are_completed(editor: Editor) -> None:
    editor.retype_effect("")
    editor.press("Control+Space")
    options = editor.page.locator(".cm-tooltip-autocomplete")
    expect(options).to_contain_text("PreferNoSchedule")
    editor.press("Escape", "Control+End")
    editor.page.keyboard.type("  restartP")
    expect(options).to_contain_text("restartPolicy")
    editor.page.wait_for_timeout(150)  # CodeMirror takes no choice in the first 75 ms, against slips
    editor.press("ArrowDown", "Enter")
    expect(options).to_contain_text("OnFailure")


def test_enter_makes_a_new_line_unless_a_completion_was_chosen(editor: Editor) -> None:
    editor.content.press("Control+a")
    editor.page.keyboard.type("apiVersion: v1", delay=40)
    expect(editor.page.locator(".cm-tooltip-autocomplete")).to_be_visible()
    editor.page.wait_for_timeout(300)
    editor.page.keyboard.type("\nkind: Pod")
    expect(editor.content.locator(".cm-line")).to_have_text(["apiVersion: v1", "kind: Pod"])


def test_a_click_below_the_text_places_the_cursor(editor: Editor) -> None:
    pane = editor.root.locator(".k8s-wb-code")
    height = pane.evaluate("(node) => node.clientHeight")
    pane.click(position={"x": 150, "y": height - 10})
    editor.page.keyboard.type("# mine")
    expect(editor.content).to_contain_text("# mine")


def test_a_pasted_block_is_indented_to_fit_and_undo_leaves_it_as_pasted(editor: Editor) -> None:
    editor.content.press("Control+End")
    WorkbenchPage(editor.page).paste_into_editor("readinessProbe:\n  tcpSocket:\n    port: 80")
    last = editor.content.locator(".cm-line").last
    expect(last).to_have_js_property("textContent", "        port: 80")
    editor.press("Control+z")
    expect(last).to_have_js_property("textContent", "    port: 80")


def test_apply_by_keyboard_writes_to_the_cluster_and_can_be_undone(editor: Editor) -> None:
    editor.content.press("Control+Enter")
    expect(editor.root.get_by_role("log")).to_contain_text("pod/gpu-pod created")
    expect(editor.preview).to_have_count(0)
    expect(editor.root.locator(".k8s-lp-nodes .k8s-lp-node")).to_contain_text("gpu-pod")
    editor.root.get_by_role("button", name="Undo", exact=True).press("Enter")
    expect(editor.preview).to_be_visible()


def test_a_warning_about_the_cluster_goes_with_the_command_that_resolves_it(editor: Editor) -> None:
    editor.content.press("Control+Enter")
    expect(editor.root.get_by_role("log")).to_contain_text("pod/gpu-pod created")
    editor.to_end_of_line(11)
    editor.page.keyboard.type("2")
    expect(editor.status).to_contain_text("Apply would fail")
    editor.root.locator(".xterm").click()
    editor.page.keyboard.type("kubectl replace --force -f gpu-pod.yaml\n", delay=20)
    expect(editor.status).not_to_contain_text("Apply would fail")


def test_axe_finds_nothing_in_light_and_dark_and_with_an_error_shown(editor: Editor) -> None:
    editor.retype_effect("NoSched")
    expect(editor.status).to_contain_text("Line 9")
    assert axe_findings_in_both_themes(editor.page, editor.root) == []


def test_the_bundle_travels_once_for_all_widgets_of_a_page(run_notebook: Callable[[Sequence[str]], Page]) -> None:
    page = run_notebook([MAKE, SHOW, SHOW, SHOW])
    expect(page.locator(".k8s-workbench .cm-content")).to_have_count(3)
    assert page.evaluate("() => Object.keys(globalThis.k8scourseBundles).length") == 1
    assert page.locator("style[data-k8scourse]").count() == 1


@pytest.mark.long
def test_a_widget_loads_although_earlier_requests_for_its_scripts_were_lost(lab: Lab, page: Page) -> None:
    lab.write_notebook("lost.ipynb", [MAKE, LOSING, "Losing('bundle')", "Losing('chunk')", "Terminal(cluster)"])
    lab.open(page, "lost.ipynb")
    lab.run_all(page)
    page.locator(".jp-CodeCell").last.locator(".xterm").scroll_into_view_if_needed()
    expect(page.locator(".jp-CodeCell").last.locator(".xterm-rows")).to_contain_text("$")


@pytest.mark.long
def test_a_widget_loads_although_an_earlier_one_had_no_kernel(lab: Lab, page: Page) -> None:
    lab.write_notebook("stopped.ipynb", [MAKE, "from k8scourse.widgets import Terminal\nTerminal(cluster)"])
    lab.open(page, "stopped.ipynb")
    render_without_kernel = """async ([source, id]) => {
        const { default: widget } = await import(URL.createObjectURL(new Blob([source], { type: "text/javascript" })));
        const model = { get: () => id, on() {}, off() {}, send() { throw new Error("Cannot send"); } };
        await widget.render({ model, el: document.createElement("div") });
    }"""
    page.evaluate(render_without_kernel, [loader(), bundle_id()])
    lab.run_all(page)
    expect(page.locator(".jp-CodeCell").last.locator(".xterm-rows")).to_contain_text("$")


@pytest.mark.long
def test_without_the_bundle_the_manifest_can_be_read(lab: Lab, page: Page) -> None:
    switch_off = "import os\nos.environ['K8SCOURSE_NO_JS'] = '1'"
    remove = "from k8scourse.widgets import bundle\nbundle._source_hash = lambda: ''"
    lab.write_notebook("form.ipynb", [switch_off, MAKE, SHOW, remove, MAKE, SHOW])
    lab.open(page, "form.ipynb")
    lab.run_all(page)
    switched_off, missing = (page.locator(".jp-CodeCell .jp-OutputArea").nth(index) for index in (2, 5))
    for output in (switched_off, missing):
        expect(output.locator("code")).to_contain_text("name: gpu-pod")
    expect(missing).to_contain_text("Install k8scourse again")
    expect(switched_off).not_to_contain_text("Install k8scourse again")


def test_closing_the_widget_leaves_nothing_behind(editor: Editor) -> None:
    expect(editor.content).to_be_visible()
    editor.page.evaluate("() => window.jupyterapp.commands.execute('notebook:clear-all-cell-outputs')")
    expect(editor.root).to_have_count(0)


@pytest.mark.long
def test_after_a_restart_of_the_kernel_the_editor_says_that_it_is_over(lab: Lab, page: Page) -> None:
    lab.write_notebook("restart.ipynb", [MAKE, SHOW])
    lab.open(page, "restart.ipynb")
    lab.run_all(page)
    editor = Editor(page)
    editor.page.evaluate("() => window.jupyterapp.shell.currentWidget.sessionContext.restartKernel()")
    expect(editor.root.get_by_role("alert").first).to_contain_text("kernel")


@pytest.mark.long
def test_after_a_reload_of_the_page_the_mark_is_there_again(editor: Editor) -> None:
    editor.retype_effect("NoSched")
    expect(editor.status).to_contain_text("Line 9")
    editor.page.evaluate("() => window.jupyterapp.commands.execute('docmanager:save')")
    editor.page.reload()
    expect(editor.status).to_contain_text("Line 9")
    expect(editor.root.locator(".cm-lintRange-error")).to_have_text("NoSched")


def test_a_widget_that_was_reported_as_missing_too_early_is_shown_after_all(editor: Editor) -> None:
    report = """() => {
        const output = window.jupyterapp.shell.currentWidget.content.widgets[1].outputArea.widgets[0];
        output.widgets.at(-1).node.textContent = "Error displaying widget: model not found";
    }"""
    editor.page.evaluate(report)
    expect(editor.preview).to_be_visible()


def test_the_help_under_the_pointer_goes_with_the_first_key(editor: Editor) -> None:
    hover = editor.page.locator(".k8s-hover")
    editor.content.focus()
    editor.root.get_by_text("tolerations", exact=True).first.hover()
    expect(hover).to_be_visible()
    editor.press("End")
    expect(hover).to_have_count(0)
    editor.page.keyboard.type(" # quiet", delay=60)
    expect(hover).to_have_count(0)


IN_A_ROW = """
from ipywidgets import Dropdown, HBox, Textarea, VBox, link

editor = ManifestEditor(cluster, TEXT, layout={"height": "450px"})
copy, image = Textarea(description="Copy"), Dropdown(options=["nginx", "redis"], description="Image")
link((editor, "value"), (copy, "value"))
editor.bind(image, "spec.containers[0].image")
HBox([VBox([copy, image]), editor])
"""


def test_typing_is_kept_beside_linked_widgets(run_notebook: Callable[[Sequence[str]], Page]) -> None:
    page = run_notebook([MAKE, IN_A_ROW])
    editor = Editor(page)
    box = editor.root.bounding_box()
    assert box["width"] > 400
    assert 430 < box["height"] <= 450
    page.get_by_label("Image", exact=True).select_option("redis")
    expect(editor.root.locator(".k8s-edited-line")).to_have_text("image: redis")
    editor.content.press("Control+End")
    page.keyboard.type("# each key is saved", delay=260)
    expect(page.get_by_label("Copy", exact=True)).to_have_value(re.compile("redis\\n# each key is saved$"))
    expect(editor.root.get_by_role("alert")).to_have_count(0)


@pytest.mark.long
def test_a_saved_notebook_shows_the_edited_manifest_without_its_kernel(lab: Lab, page: Page) -> None:
    lab.write_notebook("saved.ipynb", [MAKE + IN_A_ROW])
    lab.open(page, "saved.ipynb")
    lab.run_all(page)
    Editor(page)
    page.get_by_label("Image", exact=True).select_option("redis")
    page.wait_for_function("() => document.querySelector('.k8s-host').k8scourseStill().includes('image: redis')")
    page.evaluate("() => jupyterapp.commands.execute('docmanager:save')")
    page.evaluate("() => jupyterapp.shell.currentWidget.sessionContext.shutdown()")
    lab.open(page, "saved.ipynb")
    expect(page.locator(".k8s-saved-widget")).to_contain_text("image: redis")
    expect(page.locator(".k8s-saved-widget .k8s-lp-pod")).to_be_visible()
    assert "image: redis" in HTMLExporter().from_filename(str(lab.work / "saved.ipynb"))[0]


def test_tooltip_focus_and_the_errors_of_callbacks_work_as_in_any_widget(lab: Lab, page: Page) -> None:
    code = """
from ipywidgets import Button, VBox
from k8scourse import Cluster
from k8scourse.widgets import ManifestEditor, WhoCan
cluster = Cluster(nodes=1)
editor = ManifestEditor(cluster, "kind: Pod", tooltip="A tip")
editor.on_apply(lambda _: 1 / 0)
button = Button(description="To the text")
button.on_click(lambda _: editor.focus())
VBox([button, editor, WhoCan(cluster)])
"""
    lab.write_notebook("habits.ipynb", [code])
    lab.open(page, "habits.ipynb")
    lab.run_all(page)
    text = page.get_by_title("A tip").locator(".cm-content")
    expect(text).to_be_visible()
    page.get_by_role("button", name="To the text").click()
    expect(text).to_be_focused()
    page.get_by_role("button", name="Apply", exact=True).click()
    page.evaluate("void jupyterapp.commands.execute('logconsole:open')")
    expect(page.locator(".jp-LogConsolePanel")).to_contain_text("ZeroDivisionError")
    page.evaluate("[...jupyterapp.shell.widgets('main')].find((one) => one.sessionContext).sessionContext.shutdown()")
    page.locator(".k8s-explorer").get_by_label("Verb").first.fill("delete")
    page.keyboard.press("Enter")
    expect(page.locator(".k8s-explorer").get_by_role("alert")).to_be_visible()
