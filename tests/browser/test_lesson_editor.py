"""A `ManifestEditor` in the example lesson of a teacher's course."""

from pathlib import Path

from playwright.sync_api import Page, expect

from tests.support.browser.learner import Learner
from tests.support.own_course import create_own_course
from tools.browser.lab import Lab, axe_findings, running_preview, set_theme


def test_the_editor_opens_in_the_lessons_workbench_and_keeps_its_edits(page: Page, tmp_path: Path) -> None:
    with running_preview(create_own_course(tmp_path)) as lab:
        learner = Learner(page, lab, "Cloud Systems 301")
        routes = learner.notebook.get_by_role("radiogroup", name="Your route")
        expect(routes).to_contain_text("Take the main lessons")
        learner.show_panel().locator(".k8s-course-chapter > summary", has_text="Labs").click()
        learner.panel.get_by_role("button", name="An address that stays").click()
        learner.expect_notebook("An address that stays")
        learner.expect_cluster("Lesson's cluster")
        text = learner.dock.locator(".cm-content")
        choice = learner.dock.get_by_role("group", name="Selector").get_by_role("button", name="web")
        reopen = learner.notebook.get_by_role("button", name="Open service.yaml")

        learner.run_cell("ManifestEditor")
        expect(text).to_contain_text("app: shop")
        expect(learner.dock).to_contain_text("Preview")
        expect(reopen).to_be_visible()
        for part in (".xterm-screen", ".k8s-wb-clock"):
            expect(page.locator(f"{part}:visible")).to_have_count(1)
        learner.look("editor-opened")
        choice.click()
        expect(text).to_contain_text("app: web")
        expect(learner.dock).to_contain_text("2 endpoints")
        expect(learner.dock.locator(".k8s-wb-status")).not_to_contain_text("No Pod")
        learner.look("editor-previewed")
        learner.dock.get_by_role("button", name="Apply", exact=True).click()
        learner.expect_terminal("service/web created")

        learner.dock.get_by_role("button", name="Hide the editor").click()
        expect(text).to_be_hidden()
        reopen.press("Enter")
        expect(text).to_be_focused()

        learner.notebook.locator("button[data-k8s-task]").first.dispatch_event("click")
        learner.expect_cluster("Give the API an address")
        learner.scroll_to(reopen, top=150)
        reopen.click()
        learner.expect_cluster("Lesson's cluster")
        expect(text).to_be_focused()

        learner.run_cell("ManifestEditor")
        expect(learner.dock.get_by_role("alert")).to_contain_text("Continuing with service.yaml")
        expect(choice).to_have_attribute("aria-pressed", "true")
        set_theme(page, "Dark")
        learner.look("editor-dark")
        assert axe_findings(page, page.locator(".k8s-file-card, .k8s-dock:visible .k8s-wb-editor")) == []

        page.evaluate("jupyterapp.shell.widgets('main').find(({ context }) => context).context.save()")
        page.reload()
        learner.expect_cluster("Give the API an address")  # A reload returns to the open task.
        reopen.click()
        expect(choice).to_have_attribute("aria-pressed", "true")
        learner.dock.get_by_role("button", name="Revert").click()
        expect(choice).to_have_attribute("aria-pressed", "false")
        learner.look("editor-reloaded")


def test_a_control_shows_its_whole_line_and_previews_only_its_own_effect(page: Page, course_lab: Lab) -> None:
    learner = Learner(page, course_lab, "Kubernetes without a cluster")
    page.goto(f"{course_lab.url}/lab/tree/notebooks/10-distroless-images/08-container-command.ipynb")
    learner.expect_notebook("Commands and probes without a shell")
    learner.expect_cluster("Lesson's cluster")
    learner.run_cell("kubectl patch deployment albums")
    learner.run_cell("ManifestEditor")
    expect(learner.dock).to_contain_text("1 Pod would not be ready")
    text = learner.dock.locator(".cm-content")
    scroller = learner.dock.locator(".cm-scroller").element_handle()
    whole_line = learner.dock.get_by_role("group", name="command").get_by_role("button", name="the whole line")
    page.wait_for_function("(node) => node.scrollWidth === node.clientWidth", arg=scroller)
    whole_line.click()
    expect(text).to_contain_text("- photo_shop")
    expect(learner.dock).to_contain_text("1 Pod would be ready")
    page.wait_for_function("(node) => node.scrollWidth === node.clientWidth", arg=scroller)
    learner.look("command-chosen")

    # The indentation puts the value beyond the editor's edge.
    indent = " " * 36
    learner.edit(f"spec:\n  containers:\n{indent}- command:\n{indent}    - sh")
    learner.dock.get_by_role("button", name="only the role").click()
    expect(text).to_contain_text("- albums")
    page.wait_for_function("(node) => node.scrollLeft > 0", arg=scroller)
    expect(text.get_by_text("albums")).to_be_in_viewport(ratio=0.9)
    learner.look("command-scrolled")
