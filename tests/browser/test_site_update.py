"""A returning learner gets a corrected lesson on the static site, although their browser keeps the old one."""

import shutil
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from k8scourse.content.folders import content_dir
from k8scourse.course.launcher import lab
from tools.browser.static_site import served_site
from tools.build import static_site

START = "notebooks/00-start.ipynb"
SAVE_AN_EDIT = """async () => {
    const { context, model } = [...jupyterapp.shell.widgets("main")].find(({ context }) => context);
    model.sharedModel.addCell({ cell_type: "markdown", source: "My own note" });
    await context.save();
}"""
KEPT_VERSION = """async () => {
    const { contents } = jupyterapp.serviceManager;
    const folder = await contents.get("notebooks", { content: true });
    const kept = folder.content.find(({ name }) => name.includes("yours"));
    const { context, content } = await jupyterapp.commands.execute("docmanager:open", { path: kept.path });
    await context.ready;
    return content.widgets.map(({ model }) => model.sharedModel.source);
}"""


@pytest.mark.long
@pytest.mark.timeout(1800)
def test_a_second_build_corrects_a_lesson_and_keeps_the_work(page: Page, tmp_path: Path, monkeypatch) -> None:
    earlier = shutil.copytree(content_dir("notebooks"), tmp_path / "notebooks")
    start = tmp_path / START
    start.write_text(start.read_text("utf-8").replace("without a cluster", "without a clutser"), "utf-8")
    with monkeypatch.context() as patch:
        patch.setattr(lab, "content_dir", lambda name: earlier if name == "notebooks" else content_dir(name))
        static_site.build(tmp_path / "site")
    with served_site(tmp_path / "site") as site:
        site.open_notebook(page, START)
        expect(page.get_by_role("heading", name="Kubernetes without a clutser")).to_be_visible()
        page.locator(".k8s-dock .xterm-screen").click()
        page.keyboard.type("kubectl delete pods --all\n")
        expect(page.locator(".k8s-task-solved")).to_be_visible(timeout=120_000)
        page.evaluate(SAVE_AN_EDIT)
        page.goto("about:blank")

        static_site.build(tmp_path / "site")
        page.goto(f"{site.url}lab/index.html?path={START}")
        expect(page.get_by_role("heading", name="Kubernetes without a cluster")).to_be_visible(timeout=120_000)
        expect(page.locator(".k8s-task-solved")).to_be_visible()
        assert "My own note" in page.evaluate(KEPT_VERSION)
