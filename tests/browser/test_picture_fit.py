"""On a laptop's screen, no frame of a core lesson or task is cut off, and no text in it is smaller than 12 pixels.

JupyterLab is opened once, to measure the picture's pane. The frames are then drawn at that size on an empty page.
"""

import json
from collections.abc import Iterator

import pytest
from IPython.core.interactiveshell import InteractiveShell
from playwright.sync_api import BrowserContext, FloatRect, Page, expect

import k8scourse
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.widgets import LivePicture
from k8scourse.widgets.bundle import bundle
from k8scourse.widgets.panels import LivePanel, find_panels
from tests.support.widgets.workbench import open_task
from tools.browser.lab import TOKEN, running_course

pytestmark = pytest.mark.long

LESSONS = [page for chapter in course_outline().chapters for page in chapter.pages[1:] if page.core]
TASKS = [task for lesson in (course_outline().start, *LESSONS) for task in lesson.tasks]
TASK_WITH_EDITOR = "storage/keep-the-orders"
LOAD = """async (script) => {
    window.renderers = await import(URL.createObjectURL(new Blob([script], { type: "text/javascript" })));
}"""
FIND_PROBLEMS = """([json, { width, height }]) => {
    const state = JSON.parse(json);
    const el = document.querySelector(".k8s-wb-panels");
    el.style = `position: relative; width: ${width}px; height: ${height}px`;
    const remove = renderers.picture({ model: { get: (name) => state[name], on() {}, off() {} }, el });
    const part = (name) => el.querySelector(`.k8s-lp-${name}`);
    const [view, canvas, caption] = ["viewport", "canvas", "caption"].map(part);
    const problems = [];
    for (const step of state.test.steps) {
        const report = (problem) => problems.push(`${problem}, at "${caption.textContent}"`);
        const excess = Math.max(canvas.offsetWidth - view.offsetWidth, canvas.offsetHeight - view.offsetHeight);
        if (excess > 0) report(`${excess} pixels are cut off`);
        if (caption.clientHeight > 1 && caption.scrollHeight > caption.clientHeight + 1) report("the caption scrolls");
        const scale = new DOMMatrix(canvas.style.transform).a;
        const isSmall = (node) => scale * parseFloat(getComputedStyle(node).fontSize) < 12;
        if ([...canvas.querySelectorAll("*")].some((node) => node.textContent && isSmall(node))) report("small text");
        el.querySelector('[aria-label="Next step"]').click();
    }
    remove();
    return problems;
}"""


@pytest.fixture(scope="module")
def panes(browser: BrowserContext, tmp_path_factory: pytest.TempPathFactory) -> dict[str, FloatRect | None]:
    """The picture's pane at 1366x768, while the learner is `reading`, and beside the `editor`."""
    lesson = next(lesson for lesson in LESSONS if TASK_WITH_EDITOR in lesson.tasks)
    with running_course(tmp_path_factory.mktemp("course")) as lab, browser.new_page() as page:
        page.set_viewport_size({"width": 1366, "height": 768})
        page.goto(f"{lab.url}/lab/tree/notebooks/{lesson.file}?token={TOKEN}")
        picture = page.locator(".k8s-dock .k8s-live:visible")
        expect(picture).to_be_visible()
        reading = picture.bounding_box()
        start = page.get_by_role("button", name="Start", exact=True).nth(lesson.tasks.index(TASK_WITH_EDITOR))
        start.dispatch_event("click")
        expect(page.locator(".k8s-dock .k8s-wb-code:visible")).to_be_visible()
        expect(picture).to_be_visible()
        return {"reading": reading, "editor": picture.bounding_box()}


@pytest.fixture(scope="module")
def easel(browser: BrowserContext) -> Iterator[Page]:
    script, sheet = bundle()
    with browser.new_page() as page:
        page.emulate_media(reduced_motion="reduce")
        page.set_content('<!doctype html><div class="k8s-wb-panels"></div>')
        page.add_style_tag(content=sheet.decode())
        page.evaluate(LOAD, script.decode())
        yield page


@pytest.fixture(scope="module")
def shell() -> Iterator[InteractiveShell]:
    shell = InteractiveShell.instance()
    k8scourse.load_ipython_extension(shell)
    yield shell
    InteractiveShell.clear_instance()


def problems_of(picture: LivePicture, page: Page, pane: FloatRect) -> list[str]:
    """Step through all frames of a picture as if they were a test, so that a banner takes its room too."""
    present = {**picture.present, "caption": picture.present.get("invitation", "")}
    steps = []
    for number, frame in enumerate([*picture.story, *(picture.test or {}).get("steps", ()), present]):
        traffic = frame["traffic"] and {**frame["traffic"], "page": ""}  # Its frame has a fixed size.
        steps.append({"delay": "", **frame, "number": number, "traffic": traffic})
    test = {"number": 1, "steps": steps, "stays": True}
    return page.evaluate(
        FIND_PROBLEMS, [json.dumps({"story": [], "test": test, "present": present, "preview": None}), pane]
    )


@pytest.mark.parametrize("name", TASKS)
def test_a_task_fits_at_the_start_after_a_failed_check_and_when_it_is_solved(name, panes, easel, tmp_path) -> None:
    view = open_task(name, tmp_path)
    attempt = view.workbench.attempt
    tabs = view.workbench.panels
    view.wait_until_current()
    first, *others = tabs.describe(attempt.cluster)["titles"]
    for moment in ("start", "failed", "solved"):
        if moment == "solved":
            attempt.apply_solution()
        if moment != "start":
            view.check()
            view.wait_until_current()
        for title in (first, *others):
            tabs.select(title, attempt.cluster)
            if tabs.live:
                assert problems_of(tabs.live, easel, panes["editor"]) == [], (moment, title)
        tabs.select(first, attempt.cluster)
    view.workbench.close()


@pytest.mark.parametrize("file", [lesson.file for lesson in LESSONS])
def test_a_lesson_fits_after_each_cell(file: str, panes, easel, shell, tmp_path, monkeypatch) -> None:
    cells = json.loads((content_dir("notebooks") / file).read_text(encoding="utf-8"))["cells"]
    monkeypatch.chdir(tmp_path)
    shell.user_ns.pop("cluster", None)
    pictures = {}
    checked = {}
    for cell in cells:
        source = "".join(cell["source"])
        if cell["cell_type"] != "code" or source.startswith("%task"):
            continue
        shell.run_cell(source).raise_error()
        if "cluster" in shell.user_ns and not pictures:
            lesson = shell.magics_manager.registry["ClusterMagics"]
            panels = find_panels(lesson.panels or ["Cluster"], hides_causes=lesson.hides_causes)
            pictures = {
                title: panel(shell.user_ns["cluster"])
                for title, panel in panels.items()
                if isinstance(panel, LivePanel)
            }
        for title, picture in pictures.items():
            picture.stop_updates()
            picture.refresh()
            if checked.get(title) != (picture.story, picture.present):
                assert problems_of(picture, easel, panes["reading"]) == [], (source, title)
            checked[title] = picture.story, picture.present
    for picture in pictures.values():
        picture.close()


def test_a_pane_that_is_too_small_is_reported(panes, easel, tmp_path) -> None:
    view = open_task(TASK_WITH_EDITOR, tmp_path)
    view.wait_until_current()
    assert panes["editor"]["width"] < panes["reading"]["width"]
    assert problems_of(view.workbench.panels.live, easel, {**panes["editor"], "height": 300})
