"""The playground in a browser. The tests share one page, as its Python needs seconds to start."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from lab_in_browser import axe_findings
from playwright.sync_api import BrowserContext, Locator, Page, expect
from site_in_browser import Site
from workbench_in_browser import WorkbenchPage

from k8scourse.cli.scenario import cluster_backend_factory
from k8scourse.playground.examples import examples
from k8scourse.scenario.loader import load_file
from k8scourse.scenario.runner import run_scenario
from tests.effort import long_except

pytestmark = pytest.mark.xdist_group("site")  # in one process, so that it is built once
POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: NAME}\nspec: {containers: [{name: main, image: nginx}]}\n"
PHONE = 360
DROP = """(text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "pod.yaml"));
    dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
}"""


@pytest.fixture(scope="module")
def visited(site: Site, browser: BrowserContext) -> Iterator[Page]:
    """The playground, just opened."""
    browser.grant_permissions(["clipboard-read", "clipboard-write"])
    page = browser.new_page()
    site.watch(page)
    page.goto(f"{site.url}playground/")
    yield page
    page.close()
    assert site.external_requests == []


@pytest.fixture
def page(visited: Page) -> Page:
    """The page with its Python started."""
    expect(visited.locator("body[data-python]")).to_be_attached()
    return visited


def why(page: Page) -> Locator:
    WorkbenchPage(page).click("Explain")
    return page.get_by_role("group", name="Explain", exact=True)


def choose(page: Page, example: str) -> None:
    page.locator("#example").select_option(example)
    expect(page.locator("#status")).to_have_text("Ready.")
    expect(WorkbenchPage(page).editor).to_be_visible()


def test_work_typed_during_the_download_is_run_and_stored_in_the_url(site: Site, browser: BrowserContext) -> None:
    with browser.new_page() as page:
        bench, held = WorkbenchPage(page), []
        page.route("**/python.zip", lambda route: held.append(route), times=1)
        # Under the other host name, JupyterLite's service worker would bypass the route.
        page.goto(f"{site.url.replace('127.0.0.1', 'localhost')}playground/")
        expect(bench.editor).to_contain_text("apiVersion")
        bench.write(examples()["taints"].action_log.opening[0].text.replace("True", "true"))
        bench.click("Apply")
        bench.choose("Skip 5 minutes")
        expect(page.get_by_role("progressbar")).to_have_attribute("value", re.compile(r"0\.\d+"))
        held[0].continue_()
        expect(bench.clock).to_have_text(re.compile("^05:"))
        page.get_by_role("button", name="Copy link").click()
        expect(page.locator("#status")).to_contain_text("link")
        page.reload()
        expect(bench.clock).to_have_text(re.compile("^05:"))
        expect(why(page)).to_contain_text("Deployment default/train is healthy")


def test_text_tools_run_in_the_browser(page: Page) -> None:
    choose(page, "taints")
    WorkbenchPage(page).run("k get nodes -o json | jq -r '.items[].metadata.name' | grep gpu | sed s/-/_/", "gpu_1")


@pytest.mark.parametrize("name", long_except(examples(), "taints", "netpol", "etcd"))
def test_an_example_shows_its_reason_and_leads_to_its_chapter(page: Page, name: str) -> None:
    example = examples()[name]
    choose(page, example.name)
    cluster = example.action_log.open_session().cluster
    if example.action_log.about:
        expect(why(page)).to_contain_text(cluster.explain(example.action_log.about).headline)
    else:
        WorkbenchPage(page).click("Apply")
        expect(page.get_by_role("log")).to_contain_text(re.compile("error", re.IGNORECASE))
    address = page.get_by_role("link", name="Open in the course").get_attribute("href")
    assert address == f"../lab/index.html?path=notebooks/{example.chapter}"


def test_a_copied_link_opens_the_same_cluster(page: Page) -> None:
    choose(page, "concepts")
    WorkbenchPage(page).run("kubectl create configmap copied")
    expect(page.get_by_role("log")).to_contain_text("configmap/copied created")
    page.get_by_role("button", name="Copy link").click()
    expect(page.locator("#status")).to_contain_text("Copied")
    link = page.evaluate("() => navigator.clipboard.readText()")
    choose(page, "taints")
    expect(page.get_by_role("log")).not_to_contain_text("copied")
    page.goto(link)
    expect(page.get_by_role("log")).to_contain_text("configmap/copied created")
    expect(why(page)).to_contain_text("wbe")


def test_a_downloaded_scenario_holds(page: Page, tmp_path: Path) -> None:
    choose(page, "storage")
    with page.expect_download() as download:
        page.get_by_role("button", name="Download as scenario").click()
    file = tmp_path / download.value.suggested_filename
    download.value.save_as(file)
    (scenario,) = load_file(str(file)).scenarios
    assert run_scenario(scenario, cluster_backend_factory()).verdict == "ok"


def test_a_manifest_can_be_dropped_or_chosen(page: Page, tmp_path: Path) -> None:
    choose(page, "concepts")
    page.evaluate(DROP, POD.replace("NAME", "dropped"))
    expect(WorkbenchPage(page).editor).to_contain_text("dropped")
    file = tmp_path / "pod.yaml"
    file.write_text(POD.replace("NAME", "chosen"), encoding="utf-8")
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name="Open a manifest").click()
    chooser.value.set_files(file)
    expect(WorkbenchPage(page).editor).to_contain_text("chosen")


def test_the_keyboard_reaches_everything(page: Page) -> None:
    choose(page, "taints")
    page.locator("#example").focus()
    wanted = ["course", "copy", "scenario", "open", "theme"]
    reached: list[str] = []
    for _ in range(80):
        page.keyboard.press("Escape")
        page.keyboard.press("Tab")
        reached.append(page.evaluate("() => document.activeElement.id || document.activeElement.className"))
        if page.evaluate("() => document.activeElement.closest('footer') !== null"):
            break
    assert [name for name in reached if name in wanted] == wanted
    assert any("cm-content" in name for name in reached) and any("xterm" in name for name in reached)


@pytest.mark.parametrize("dark", [False, True], ids=["light", "dark"])
def test_the_page_is_accessible_on_wide_and_narrow_screens(page: Page, dark: bool) -> None:
    choose(page, "netpol")
    theme = page.locator("#theme")
    if theme.get_attribute("aria-pressed") != str(dark).lower():
        theme.click()
    assert axe_findings(page, page.locator("html")) == []
    size = page.viewport_size or {"width": 1280, "height": 1000}
    page.set_viewport_size({"width": PHONE, "height": 740})
    try:
        assert page.evaluate("() => document.documentElement.scrollWidth") == PHONE
        assert axe_findings(page, page.locator("html")) == []
    finally:
        page.set_viewport_size({"width": size["width"], "height": size["height"]})


def test_a_damaged_link_is_reported_in_a_sentence(page: Page) -> None:
    page.evaluate("() => { location.hash = '1.AAAA' }")
    expect(page.locator("#status")).to_have_text(re.compile("this link is corrupt"))
