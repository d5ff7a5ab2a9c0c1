"""Experiments and the controls of the manifest editor, operated with the keyboard in JupyterLab."""

from collections.abc import Callable, Sequence
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from k8scourse.cli.main import main
from tools.browser.experiment import ExperimentPage
from tools.browser.lab import TOKEN, Lab, axe_findings_in_both_themes

Run = Callable[[Sequence[str]], Page]

EDITOR = """
from k8scourse import Cluster
from k8scourse.widgets import Control, ManifestEditor
cluster = Cluster(nodes=1).fork()
text = cluster.kubectl("create deployment web --image=nginx --dry-run=client -o yaml").stdout
ManifestEditor(cluster, text, controls=[Control("Copies", "spec.replicas", [1, 2, 3])])
"""
SIDE_BY_SIDE = """
from ipywidgets import HBox
from k8scourse import Cluster
from k8scourse.widgets import PolicyGraph, RaftVisualizer
cluster = Cluster(nodes=1)
cluster.shell("kubectl run web --image=nginx; kubectl run api --image=nginx; sleep 10")
HBox([PolicyGraph(cluster), RaftVisualizer()])
"""
SCALE = "(canvas) => canvas.getBoundingClientRect().width / canvas.offsetWidth"
OCCUPY_KERNEL = """() => {
    window.kernel = jupyterapp.shell.currentWidget.sessionContext.session.kernel;
    const code = 'from k8scourse.widgets.requests import REQUEST_LOCK\\nwith REQUEST_LOCK: input()';
    return new Promise((resolve) => {
        kernel.requestExecute({ code, allow_stdin: true }).onStdin = ({ header }) => resolve(window.asked = header);
    });
}"""


def test_a_visitor_chooses_a_topic_and_plays_without_running_anything(course_lab: Lab, page: Page) -> None:
    page.set_viewport_size({"width": 1366, "height": 768})
    page.goto(f"{course_lab.url}/lab/tree/notebooks/00-start.ipynb?token={TOKEN}")
    expect(page.locator(".k8s-dock")).to_be_visible()
    page.get_by_role("link", name="choose a topic").click()
    expect(page.locator(".k8s-dock")).to_have_count(0)
    page.locator(".k8s-topics").get_by_role("link", name="Core concepts").click()
    experiment = ExperimentPage(page)
    expect(experiment.verdicts).to_have_text(["?", "?"])
    expect(experiment.root).to_be_in_viewport(ratio=1)
    experiment.picture.locator("[data-key^=Pod]").click()
    expect(experiment.verdicts).to_have_text(["No", "?"])
    expect(experiment.picture.locator(".k8s-lp-bars .k8s-lp-failed").first).to_be_in_viewport()
    experiment.watch(1)

    slider = experiment.control(0).get_by_role("slider", name="Copies of the shop")
    page.evaluate(OCCUPY_KERNEL)
    slider.press("End")
    expect(experiment.edited_lines).to_have_text("replicas: 4")
    expect(experiment.root).to_have_attribute("data-state", "computing")
    page.evaluate("kernel.sendInputReply({ status: 'ok', value: '' }, asked)")
    expect(experiment.verdicts).to_have_text(["Yes", "No"])

    health_check = experiment.control(1).get_by_role("button", name="after a health check")
    health_check.press("Enter")
    expect(experiment.root).to_have_attribute("data-state", "solved")
    expect(experiment.root.locator(".k8s-ex-before i")).to_have_text(["Yes", "No"])
    expect(health_check).to_be_focused()
    expect(health_check).to_contain_class("mod-active")
    expect(experiment.picture).to_have_attribute("data-playing", "false")
    assert axe_findings_in_both_themes(page, experiment.root) == []

    experiment.root.get_by_role("button", name="Edit the whole file").press("Enter")
    for key in ("Control+Home", *["ArrowDown"] * 5, "End", "Backspace", "x"):
        page.keyboard.press(key)
    expect(slider).to_have_attribute("aria-valuetext", "custom")
    expect(experiment.root).to_have_attribute("data-state", "rejected")
    experiment.root.get_by_role("button", name="Reset").press("Enter")
    expect(experiment.verdicts).to_have_text(["No", "No"])
    expect(health_check).to_have_attribute("aria-pressed", "false")
    assert not list(course_lab.work.glob("my-work/*/stay-open*"))

    experiment.choose(1, 1)
    experiment.root.get_by_role("button", name="Next experiment").press("Enter")
    expect(experiment.root).to_contain_text("strangers")
    page.goto(f"{course_lab.url}/lab/tree/notebooks/00-start.ipynb")
    expect(page.locator(".k8s-topics [data-won]")).to_contain_text("Core concepts")


def test_the_file_plays_in_a_sandboxed_frame_on_a_phone_and_leads_to_the_notebook(
    course_lab: Lab, page: Page, tmp_path: Path
) -> None:
    arguments = [
        "garbage-collection",
        "etcd",
        "--lab-url",
        f"{course_lab.url}/lab",
        "--out",
        str(tmp_path / "play.html"),
    ]
    assert main(["course", "experiments", *arguments]) == 0
    lms = tmp_path / "lms.html"
    lms.write_text('<iframe src="play.html" sandbox="allow-scripts" width="360" height="700"></iframe>', "utf-8")
    requested = []
    page.on("request", lambda request: requested.append(request.url))
    page.goto(lms.as_uri())
    experiment = ExperimentPage(page.frame_locator("iframe"))
    experiment.picture.locator("[data-key='Deployment/default/sale']").click()
    expect(experiment.verdicts).to_have_text(["No", "?", "?"])
    expect(experiment.picture.locator("[data-mark=good]")).to_have_count(0)
    experiment.choose(3)
    expect(experiment.picture.locator("[data-mark=good]")).to_contain_text("prices")
    experiment.watch_all()
    expect(experiment.picture.locator(".k8s-lp-caption")).to_be_in_viewport(ratio=1)
    assert experiment.root.evaluate("() => document.documentElement.scrollWidth <= innerWidth")
    assert experiment.picture.locator(".k8s-lp-canvas").evaluate(SCALE) > 0.8, "the text of 12 pixels stays legible"
    experiment.root.get_by_role("button", name="Next experiment").press("Enter")
    expect(experiment.events).to_have_count(2)
    experiment.choose(3, 1)
    assert [url for url in requested if not url.startswith(("file:", "data:"))] == []

    link = experiment.root.get_by_role("link", name="Edit the whole file").get_attribute("href")
    page.goto(f"{link}&token={TOKEN}")
    expect(ExperimentPage(page).root.locator(".cm-content:visible")).to_contain_text("machines=4leader=$machines")

    page.goto(f"{link}&token={TOKEN}".replace("setting=", "setting=99"))
    expect(page.get_by_text("did not open with your link's setting").first).to_be_visible()
    expect(ExperimentPage(page).events).to_have_count(2)


def test_two_diagrams_fit_side_by_side_without_scrolling(run_notebook: Run) -> None:
    page = run_notebook([SIDE_BY_SIDE])
    expect(page.locator(".k8s-lp-compact")).to_have_count(2)
    expect(page.locator(".k8s-lp-scrolls")).to_have_count(0)


def test_a_control_and_the_text_of_a_manifest_editor_follow_each_other(run_notebook: Run) -> None:
    page = run_notebook([EDITOR])
    slider = page.get_by_role("slider", name="Copies")
    expect(slider).to_have_attribute("aria-valuetext", "1")
    slider.press("End")
    line = page.locator(".k8s-edited-line")
    expect(line).to_have_text("replicas: 3")
    expect(page.locator(".k8s-lp-previewing button.k8s-lp-pod")).to_have_count(3)
    line.click()
    for key in ("End", "Backspace", "2"):
        page.keyboard.press(key)
    expect(slider).to_have_attribute("aria-valuetext", "2")


@pytest.mark.long
def test_an_experiment_with_a_chart_plays_in_the_output_of_any_notebook(run_notebook: Run) -> None:
    experiment = ExperimentPage(run_notebook(["%reload_ext k8scourse", "%experiment event-driven-scaling/the-sale"]))
    experiment.watch(0)
    experiment.choose(1, 0, 0)
    expect(experiment.verdicts).to_have_text(["Yes", "?"])
    expect(experiment.root.get_by_role("img", name="Waiting orders")).to_contain_text("last try")
    experiment.root.get_by_role("slider", name="The moment").press("Home")
    expect(experiment.picture).to_contain_text("60 waiting")
