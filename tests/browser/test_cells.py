"""The JupyterLab extension's YAML, Dockerfile and shell cells."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tools.browser.lab import Lab

SETUP = 'from k8scourse.course import new_cluster\ncluster = new_cluster("cells", addons=["keda"])'
SOURCE = "() => jupyterapp.shell.currentWidget.content.activeCell.model.sharedModel.source"
RECORD_STATES = """() => {
    const states = [];
    const record = () => {
        const output = document.querySelector('.jp-CodeCell .jp-OutputArea-child');
        const playing = document.querySelector('.k8s-dock .k8s-live')?.dataset.playing;
        if (output) states.push({ opacity: getComputedStyle(output).opacity, playing });
    };
    new MutationObserver(record).observe(document.body, { subtree: true, childList: true, attributes: true });
    return states;
}"""
"""The clock runs, so the picture plays again whenever a container starts. Polling could see that, or miss a state."""
Run = Callable[[list[str]], Page]


def type_at_end(page: Page, text: str) -> None:
    page.locator(".jp-Cell .cm-content").nth(1).click()
    page.keyboard.press("Control+End")
    page.keyboard.type(text)


def test_a_manifest_cell_indents_completes_and_describes_a_custom_resource(run_notebook: Run) -> None:
    page = run_notebook([SETUP, "%%manifest a.yaml\napiVersion: keda.sh/v1alpha1\nkind: ScaledObject\nspec:"])
    type_at_end(page, "\nminRep")
    expect(page.locator(".cm-tooltip-autocomplete")).to_contain_text("minReplicaCount")
    page.wait_for_timeout(150)  # CodeMirror ignores keys just after the list opens.
    page.keyboard.press("Tab")
    page.keyboard.type("1\n#")
    assert page.evaluate(SOURCE).endswith("spec:\n  minReplicaCount: 1\n  #")
    cell = page.locator("[data-k8s-language=yaml]")
    expect(cell.locator(".cm-lineNumbers .cm-gutterElement").last).to_have_text("5")
    cell.get_by_text("minReplicaCount").hover()
    expect(page.locator(".k8s-hover")).to_contain_text("spec.minReplicaCount")


def test_a_misspelled_field_is_underlined(run_notebook: Run) -> None:
    page = run_notebook([SETUP, "%%manifest a.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a"])
    type_at_end(page, "\nlabls: x")
    expect(page.locator(".cm-lintRange-error")).to_have_text("labls")


def test_the_language_follows_the_first_line(run_notebook: Run) -> None:
    page = run_notebook([SETUP, ""])
    type_at_end(page, "%%manifest app/Dockerfile\nFROM scratch\nKOPY a b")
    expect(page.locator("[data-k8s-language=dockerfile] .cm-lintRange-error")).to_have_text("KOPY")
    for source, count in (("%%shell\nls", 1), ("x = 1", 0)):
        page.keyboard.press("Control+a")
        page.keyboard.type(source)
        expect(page.locator("[data-k8s-language=shell]")).to_have_count(count)
        expect(page.locator(".cm-lintRange-error")).to_have_count(0)


def test_a_manifest_highlights_the_lines_that_changed_since_its_last_version(run_notebook: Run) -> None:
    first = "%%manifest a.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  color: red"
    page = run_notebook(["%reload_ext k8scourse\n%lesson versions", first, first.replace("red", "blue")])
    changed = page.locator(".k8s-changed-line")
    expect(changed).to_have_text(["color: blue"])
    changed.click()
    page.keyboard.press("End")
    page.keyboard.insert_text("\n  size: large")
    expect(changed).to_have_text(["color: blue", "size: large"])


@pytest.mark.long
def test_an_edited_manifest_is_previewed_in_the_picture_of_the_lesson(lab: Lab, page: Page) -> None:
    service = "%%manifest a.yaml\napiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  ports: [port: 80]"
    lab.write_notebook("previews.ipynb", ["%reload_ext k8scourse\n%lesson previews", service])
    lab.open(page, "previews.ipynb")
    expect(page.locator(".k8s-dock .k8s-live")).to_be_visible()
    page.locator("[data-k8s-language=yaml] .cm-line").last.click()
    page.keyboard.press("Control+End")
    page.keyboard.insert_text("\n  selector: {app: wbe}")
    expect(page.locator(".k8s-dock .k8s-lp-previewing")).to_contain_text("app=wbe")
    expect(page.locator(".cm-lintRange-warning")).to_have_text("selector")
    page.keyboard.press("Control+Enter")
    expect(page.locator(".k8s-lp-previewing")).to_have_count(0)


def test_a_cell_shows_its_output_after_the_picture_has_played(lab: Lab, page: Page) -> None:
    cells = ["%reload_ext k8scourse\n%lesson watching", "%%shell\nkubectl create deployment web --image=nginx"]
    lab.write_notebook("watching.ipynb", cells)
    lab.open(page, "watching.ipynb")
    picture = page.locator(".k8s-dock .k8s-live")
    expect(picture).to_have_attribute("data-playing", "false")
    page.evaluate("() => document.body.classList.add('k8s-course-view')")
    states = page.evaluate_handle(RECORD_STATES)
    page.locator(".k8s-cell-run").last.click()
    output = page.locator(".jp-CodeCell .jp-OutputArea-child").last
    expect(output).to_have_css("opacity", "1")
    seen = states.json_value()
    first_shown = next(index for index, state in enumerate(seen) if state["opacity"] == "1")
    assert {"opacity": "0", "playing": "true"} in seen[:first_shown]
    assert seen[first_shown]["playing"] == "false"
    assert "kubectl" not in output.inner_text()


def test_saves_of_a_lesson_do_not_overlap(run_notebook: Run) -> None:
    page = run_notebook(["%reload_ext k8scourse\n%lesson saves"])
    expect(page.locator(".k8s-lesson")).to_be_visible()
    states = page.evaluate(
        """async () => {
            const { context } = jupyterapp.shell.currentWidget;
            const states = [];
            context.saveState.connect((_, state) => states.push(state));
            await Promise.all([context.save(), jupyterapp.commands.execute('docmanager:save')]);
            return states.join(' ');
        }"""
    )
    assert "started completed started completed" in states


def test_run_all_keeps_the_order_of_cells_that_are_not_drawn(run_notebook: Run) -> None:
    steps = [f"order.append({number})" for number in range(30)]
    page = run_notebook(["%reload_ext k8scourse\n%lesson order", "order = []", *steps, "order"])
    outputs = page.evaluate("jupyterapp.shell.currentWidget.content.model.sharedModel.cells.at(-1).outputs")
    assert "".join(outputs[0]["data"]["text/plain"].split()) == str(list(range(30))).replace(" ", "")
