"""A learner's way through the course, in JupyterLab as `k8scourse lab` configures it, on a laptop's screen.

Set K8SCOURSE_SCREENSHOTS to a folder to get a picture of each step, and K8SCOURSE_THEME to "Dark" for that theme.
"""

import json
import random
import re
import shutil
import zipfile
from importlib.metadata import version
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from k8scourse import __version__
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import find_task, load_solution
from k8scourse.course.launcher import lab as lab_module
from k8scourse.course.problem_report.file_format import parse_report
from k8scourse.course.problem_report.replay import replay
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.course_files import cell_sources
from k8scourse.host.build import build_id
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.browser.learner import Learner
from tests.support.earlier_work import download_of
from tools.browser.course_menu import choose_route, menu_command
from tools.browser.lab import (
    TOKEN,
    Lab,
    axe_findings,
    memory_samples,
    notebook_of,
    running_as_installed,
    running_course,
)

TASK = find_task("concepts/adapt-a-tutorial")
EXERCISE = find_task("concepts/tune-a-rollout")
APP = TASK.variant(SELF_STUDY).values["app"]
LESSON = "notebooks/01-basics/01-services.ipynb"
FIRST_LESSON = "01-core-concepts/01-first-application.ipynb"
MAX_MEMORY_MB = 1000
"""Half of what a server on mybinder.org has."""
STRAY_KEYS = (*"abdmrvxyz10M", "Enter", "ArrowLeft", "Control+Backspace", "Control+Shift+M", "Control+Shift+ArrowUp")
LESSON_CELLS = (
    "%reload_ext k8scourse\n%lesson basics/services {nodes: 2}",
    "# Services\n\nA Service gives a group of Pods one address. First, create a namespace.",
    "%%manifest shop.yaml\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop",
    "%%shell\nkubectl apply -f shop.yaml",
    "%%shell\nkubectl get namespace shop",
    f"%task {TASK.id}",
    f"# Summary\n\nPractice with [an exercise](../../exercises/{EXERCISE.id}/tune-a-rollout.ipynb).",
)


def write_notebook(path: Path, cells: tuple[str, ...], **metadata: Any) -> None:
    notebook = notebook_of(cells)
    notebook["metadata"] = {**notebook["metadata"], "k8scourse": metadata}
    for cell in notebook["cells"]:
        if cell["source"].startswith("# "):
            cell["cell_type"] = "markdown"
            del cell["outputs"], cell["execution_count"]
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(notebook), encoding="utf-8")


@pytest.fixture
def short_course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The real course with a first chapter of one lesson and one exercise, which other edits do not affect."""
    notebooks = tmp_path / "notebooks"
    first = course_outline().chapters[0].file.partition("/")[0]
    shutil.copytree(content_dir("notebooks"), notebooks, ignore=shutil.ignore_patterns(first, "files", "routes.yaml"))
    write_notebook(notebooks / "00-start.ipynb", ("# Welcome",))
    chapter = {"number": 1, "title": "Basics", "about": "Pods and Services", "exercises": "concepts"}
    write_notebook(notebooks / "01-basics/00-overview.ipynb", ("# Basics",), chapter=chapter)
    write_notebook(tmp_path / LESSON, LESSON_CELLS, lesson={"minutes": 10})
    exercises = shutil.copytree(content_dir("exercises"), tmp_path / "exercises")
    (exercises / "concepts/order.txt").write_text(f"{EXERCISE.id.partition('/')[2]}\n", encoding="utf-8")
    monkeypatch.setattr(lab_module, "content_dir", {"notebooks": notebooks, "exercises": exercises}.get)


def study_the_lesson(learner: Learner) -> None:
    learner.look("01-start")
    assert axe_findings(learner.page, learner.show_panel()) == []
    learner.show_panel().get_by_role("button", name="Continue Services").press("Enter")
    learner.expect_notebook("Services")
    learner.expect_terminal("$")
    expect(learner.panel).to_be_hidden()
    expect(learner.notebook.get_by_text("%lesson")).to_be_hidden()
    cell = learner.run_cell("kubectl get namespace shop")
    expect(cell).to_contain_text("Active")
    learner.expect_cluster("Lesson")
    learner.type("kubectl get namespaces")
    learner.expect_terminal("shop")
    expect(learner.page.locator("#jp-main-dock-panel")).to_have_js_property("offsetWidth", 1366)
    learner.look("02-lesson")
    # A section stays open even if the menu is redrawn before the browser has sent its `toggle` event.
    chapter = learner.show_panel().locator(".k8s-course-chapter").last
    chapter.evaluate("""(node) => {
        node.firstChild.click();
        for (const selectedIndex of [1, 0])
            Object.assign(node.closest(".k8s-course").querySelector("select"), { selectedIndex })
                .dispatchEvent(new Event("change"));
    }""")
    expect(chapter).to_have_attribute("open", "")
    learner.page.keyboard.press("Escape")


def cycle_through_the_panes(learner: Learner) -> None:
    check = learner.notebook.get_by_role("button", name="Check", exact=True)
    editor = learner.dock.locator(".cm-content")
    terminal = learner.dock.get_by_label("Terminal input")
    expect(terminal).to_be_focused()
    for key, stop in (("F6", check), ("F6", editor), ("F6", terminal), ("Shift+F6", editor)):
        learner.page.keyboard.press(key)
        expect(stop).to_be_focused()
    for key in ("Escape", "Shift+Tab", "Tab"):
        learner.page.keyboard.press(key)
    expect(editor).to_be_focused()
    learner.page.keyboard.press("Tab")
    expect(editor).not_to_be_focused()


def solve_the_task_in_the_terminal(learner: Learner) -> None:
    learner.notebook.locator("[data-k8s-task]").click()
    expect(learner.goals).to_be_in_viewport()
    learner.expect_terminal("$")
    for part in (".cm-editor", ".xterm-screen"):
        expect(learner.dock.locator(part)).to_be_in_viewport(ratio=0.99)
    lines = learner.dock.locator(".cm-scroller").evaluate(
        "editor => editor.clientHeight / editor.querySelector('.cm-line').offsetHeight"
    )
    assert lines >= 25
    learner.look("03-task")
    cycle_through_the_panes(learner)
    learner.type(f"kubectl set image deployment/{APP} main=photo-shop:2.0")
    learner.expect_terminal("image updated")
    learner.type(f"""kubectl patch service {APP} -p '{{"spec":{{"ports":[{{"port":80,"targetPort":8080}}]}}}}'""")
    learner.expect_solved()
    learner.look("04-solved")
    learner.page.reload()
    learner.expect_solved()
    learner.expect_terminal("patched")
    # JupyterLab 4.2 opens the address once more when its file browser is ready, which can take several seconds.
    expect(learner.page.locator("#filebrowser.jp-mod-restoring")).to_have_count(0)
    learner.next.click()
    expect(learner.notebook.get_by_role("heading", name="Summary")).to_be_in_viewport()
    learner.expect_terminal("kubectl get namespaces")
    learner.type("kubectl label namespace shop still=there")
    learner.expect_terminal("labeled")
    learner.look("05-next")


def report_a_problem(learner: Learner, logged: str) -> str:
    """Read and download a report with the keyboard, and return its replay."""
    page = learner.page
    menu_command(learner.page, "Report a problem").press("Enter")
    text = page.get_by_role("region", name="Text of the file")
    expect(text).to_contain_text(logged)
    assert axe_findings(page, page.get_by_role("dialog")) == []
    with page.expect_download() as download:
        for key in ("Tab", "Tab", "Enter"):
            page.keyboard.press(key)
    content = download.value.path().read_bytes()
    assert content.decode() == text.text_content()
    page.keyboard.press("Escape")
    expect(page.get_by_role("button", name="Course", exact=True)).to_be_focused()
    report = parse_report(content)
    assert (report.fields["Version"], report.fields["Build"]) == (__version__, build_id())
    return "\n".join(replay(report))


def solve_the_exercise_in_the_editor(learner: Learner) -> None:
    learner.notebook.get_by_role("link", name="an exercise").click()
    learner.expect_notebook(EXERCISE.title)
    learner.expect_terminal("$")
    learner.type("kubectl create configmap before-the-break")
    learner.expect_terminal("configmap/before-the-break created")
    learner.look("06-exercise")
    (session,) = learner.sessions()
    learner.api("DELETE", f"api/kernels/{session['kernel']['id']}")
    reconnect = learner.page.get_by_role("button", name="Reconnect")
    expect(reconnect).to_be_visible()
    learner.look("07-kernel-lost")
    assert "configmap/before-the-break created" in report_a_problem(learner, "$ kubectl create configmap")
    reconnect.click()
    learner.expect_terminal("configmap/before-the-break created")
    learner.type("kubectl delete configmap before-the-break")
    learner.expect_terminal("deleted")
    (solution,) = as_answers(EXERCISE, load_solution(EXERCISE).solution, EXERCISE.variant(SELF_STUDY)).values()
    learner.edit(solution)
    learner.dock.get_by_role("button", name="Apply").click()
    learner.expect_solved()
    expect(learner.notebook.locator(".jp-CodeCell", has_text="%%answer")).to_contain_text("readinessProbe")
    learner.look("08-exercise-solved")


@pytest.mark.usefixtures("short_course")
def test_a_learner_solves_tasks_loses_the_kernel_and_continues_on_a_new_server(page: Page, tmp_path: Path) -> None:
    archive = tmp_path / "work.zip"
    with running_course(tmp_path / "home") as lab:
        learner = Learner(page, lab)
        study_the_lesson(learner)
        solve_the_task_in_the_terminal(learner)
        solve_the_exercise_in_the_editor(learner)
        expect(learner.show_panel().get_by_text(re.compile(r"^1 of \d+ tasks"))).to_be_visible()
        choose_route(learner.page, "complete")
        expect(learner.panel.get_by_text(re.compile(r"^2 of \d+ tasks"))).to_be_visible()
        learner.look("09-progress")
        with page.expect_download() as download:
            menu_command(learner.page, "Download my work").click()
        download.value.save_as(archive)
        page.goto("about:blank")
    with running_course(tmp_path / "binder", "/user/ada") as lab:
        learner = Learner(page, lab)
        with page.expect_file_chooser() as chooser:
            menu_command(learner.page, "Restore my work").click()
        chooser.value.set_files(archive)
        expect(page.get_by_role("dialog")).to_contain_text("Files added or updated")
        learner.look("10-restored")
        page.get_by_role("dialog").get_by_role("button", name="Ok").click()
        learner.show_panel().locator("summary", has_text="Basics").click()
        learner.show_panel().get_by_role("button", name=f"{EXERCISE.title} , solved").click()
        learner.expect_solved()
        learner.expect_terminal("before-the-break")
        learner.look("11-continued")
        learner.next.click()
        expect(learner.notebook.get_by_role("group", name="Experiment")).to_be_visible()
        learner.notebook.get_by_role("link", name="start the chapter").click()
        learner.expect_notebook(course_outline().chapters[1].pages[1].title)


@pytest.mark.usefixtures("short_course")
def test_opening_runs_no_python_and_edited_files_and_cells_are_kept(page: Page, tmp_path: Path) -> None:
    trap = "open('ran', 'w')"
    cells = (f"{LESSON_CELLS[0]}\n{trap}", f"%task a/{{{trap}}}", f"%handout {{{trap}}}", "# Trap")
    with running_course(tmp_path / "home") as lab:
        overview = lab.work / "notebooks/01-basics/00-overview.ipynb"
        metadata = json.loads(overview.read_bytes())["metadata"]
        write_notebook(overview, cells, exercise=f"a/b {{{trap}}}")
        # Without the present version, the trap would be replaced as an outdated lesson.
        notebook = json.loads(overview.read_bytes())
        overview.write_text(json.dumps({**notebook, "metadata": metadata | notebook["metadata"]}), encoding="utf-8")
        learner = Learner(page, lab)
        learner.show_panel().get_by_role("button", name="Overview").click()
        learner.expect_terminal("$")
        expect(learner.notebook.get_by_text("%lesson")).to_be_visible()
        assert list(lab.work.rglob("ran")) == []

        learner.show_panel().get_by_role("button", name=re.compile("^Services")).click()
        learner.expect_notebook("Services")
        expect(learner.run_cell("kubectl get namespace shop")).to_contain_text("Active")
        learner.type("sed -i s/shop/mine/ shop.yaml; grep name: shop.yaml")
        learner.expect_terminal("name: mine")
        learner.bar.get_by_role("button", name="Full JupyterLab").click()
        learner.notebook.get_by_role("button", name="Restart the kernel", exact=True).click()
        page.get_by_role("dialog").get_by_role("button", name="Confirm Kernel Restart").click()
        expect(learner.dock.locator(".xterm-rows")).to_have_text(re.compile(r"^\$\s*$"))
        expect(learner.run_cell("kubectl apply")).to_contain_text("namespace/mine created")
        expect(learner.notebook).to_contain_text("Kept your changes")
        learner.type("kubectl get namespace mine")
        learner.expect_terminal("Active")
        learner.look("12-restarted")

        learner.show_panel().locator("summary:visible", has_text="More lessons").click()
        learner.panel.get_by_role("button", name=EXERCISE.title).click()
        learner.expect_notebook(EXERCISE.title)
        learner.expect_terminal("kubectl")
        learner.notebook.locator(".jp-CodeCell", has_text="%%answer").locator(".cm-content").press("ControlOrMeta+End")
        page.keyboard.insert_text("# typed by hand")
        learner.type("kubectl create configmap recorded")
        expect(learner.notebook.locator(".jp-RawCell")).to_contain_text("# typed by hand")
        expect(learner.notebook.locator(".jp-CodeCell", has_text="%%answer")).to_contain_text("configmap recorded")

        # The file browser runs this command. The focus is in the terminal, but the notebook must not open there.
        page.evaluate("path => void jupyterapp.commands.execute('docmanager:open', {path})", LESSON)
        learner.expect_cluster("Lesson")
        expect(learner.dock).to_have_css("width", re.compile(r"^7\d\d"))


def type_before_the_first_workbench_has_started(learner: Learner) -> None:
    learner.notebook.get_by_role("button", name="Start", exact=True).click()
    learner.page.keyboard.type("kubectl delete pods --all\n")
    learner.look("20-typed-ahead")
    learner.expect_solved()
    learner.look("21-first-task")


def type_while_a_cell_runs(learner: Learner) -> None:
    """JupyterLab asks for the focus when it has scrolled to the cell, which is in the middle of this command."""
    learner.expect_terminal("$")
    terminal = learner.dock.locator(".xterm-screen").bounding_box()
    assert terminal is not None
    learner.run_cell("kubectl create deployment web")
    learner.page.mouse.click(terminal["x"] + 50, terminal["y"] + 50)
    learner.page.keyboard.type("kubectl run a-pod-of-my-own --image=nginx:1.27 --labels=typed=by-hand\n", delay=20)
    learner.expect_terminal("pod/a-pod-of-my-own created")
    expect(learner.dock.locator("[data-key='Pod/default/a-pod-of-my-own']")).to_have_attribute("data-state", "ready")
    learner.look("22-time-passes")


def read_on_and_let_the_workbench_follow(learner: Learner) -> None:
    cards = learner.notebook.locator(".k8s-task-card")
    expect(cards).to_have_count(2)  # JupyterLab renders distant cells only when it is idle.
    first_card, second_card = cards.all()
    learner.scroll_to(first_card)  # The cell above it is still in view, and has not run.
    expect(learner.dock.get_by_role("button", name="Go to the task")).to_be_visible()
    learner.expect_cluster("Lesson")
    learner.scroll_to(first_card, top=80)
    learner.expect_cluster("Task")
    learner.page.keyboard.type("kubectl delete deployment trial\n")
    learner.expect_solved()
    learner.look("23-followed")
    expect(learner.run_cell("kubectl scale")).to_contain_text("scaled")
    learner.expect_cluster("Lesson")
    learner.page.keyboard.type("kubectl create configmap")
    learner.scroll_to(second_card)
    expect(learner.dock.get_by_role("button", name="Go to the task")).to_be_visible()
    learner.page.keyboard.type(" misplaced\n")
    learner.expect_terminal("configmap/misplaced created")
    learner.expect_cluster("Lesson")
    learner.look("24-offer")
    learner.dock.get_by_role("button", name="Repeat in the task").click()
    learner.expect_cluster("Task")
    learner.expect_terminal("configmap/misplaced created")
    learner.page.reload()
    learner.expect_terminal("configmap/misplaced created")
    expect(second_card).to_be_in_viewport()


def press_stray_keys(learner: Learner) -> None:
    places = learner.notebook.locator(".jp-MarkdownCell h2, .k8s-task-card > p:first-child strong").all()
    chance = random.Random(1)
    for key in STRAY_KEYS:
        chance.choice(places).dblclick(position={"x": 5, "y": 5})
        learner.page.keyboard.press(key)
        learner.page.keyboard.press(key)
    expect(learner.notebook.locator(".jp-MarkdownCell .cm-content:visible")).to_have_count(0)
    learner.look("25-stray-keys")


def test_a_careless_learner_gets_through_the_real_start_page_and_first_lesson(page: Page, tmp_path: Path) -> None:
    with running_as_installed(tmp_path / "home") as lab, memory_samples(lab) as memory:
        learner = Learner(page, lab, "Kubernetes without a cluster")
        config = json.loads(page.locator("#jupyter-config-data").text_content() or "")
        assert config["appVersion"] == version("jupyterlab")
        assert "pyproject.toml" not in [entry["name"] for entry in learner.api("GET", "api/contents")["content"]]
        type_before_the_first_workbench_has_started(learner)
        learner.show_panel().get_by_role("button", name=re.compile("^Your first application")).click()
        learner.expect_notebook("Your first application")
        type_while_a_cell_runs(learner)
        read_on_and_let_the_workbench_follow(learner)
        press_stray_keys(learner)

        expect(page.locator("[title='Download visible']")).to_have_count(0)  # Binder's button for one notebook
        with page.expect_download() as download:
            page.get_by_role("button", name="Download").click()
        with zipfile.ZipFile(download.value.path()) as archive:
            assert "my-work/concepts/pod-that-returns.jsonl" in archive.namelist()
        for name in ("00-start.ipynb", FIRST_LESSON):
            saved = (lab.work / "notebooks" / name).read_bytes()
            assert cell_sources(saved) == cell_sources((content_dir("notebooks") / name).read_bytes())

        learner.bar.get_by_role("button", name="Full JupyterLab").click()
        page.get_by_role("menuitem", name="Edit").click()
        page.locator(".lm-Menu").get_by_text("Protect this lesson").click()
        learner.notebook.get_by_role("heading", level=1).dblclick(position={"x": 5, "y": 5})
        expect(learner.notebook.locator(".jp-MarkdownCell .cm-content:visible")).to_have_count(1)
    peak_mb = max(memory) / 1e6
    print(f"JupyterLab {config['appVersion']} and its kernels used at most {peak_mb:.0f} MB.")
    assert peak_mb < MAX_MEMORY_MB


def predict_and_run(learner: Learner) -> None:
    explanation = learner.notebook.locator(".jp-RenderedMarkdown p", has_text="surprises everyone")
    prediction = learner.notebook.get_by_role("group", name="Prediction")
    expect(prediction).to_be_attached()
    expect(explanation).to_be_hidden()
    prediction.locator("[data-right=false] summary").first.press("Enter")
    expect(explanation).to_be_visible()
    prediction.locator("[data-right=true] summary").click()
    expect(prediction.locator("[data-chosen]")).to_have_attribute("data-right", "false")
    assert axe_findings(learner.page, prediction.or_(learner.bar)) == []

    creation = learner.notebook.locator(".jp-CodeCell:not(.k8s-task-cell)", has_text="kubectl create deployment web")
    creation.get_by_role("button", name="Copy").click()
    learner.type(learner.page.evaluate("navigator.clipboard.readText()").splitlines()[0])
    learner.expect_terminal("web created")
    scaling = learner.notebook.locator(".jp-CodeCell", has_text="kubectl scale")
    scaling.get_by_role("button", name="Run").press("Enter")
    expect(scaling).to_contain_text("scaled")
    expect(creation.locator(".jp-OutputArea-output")).to_have_count(0)


def return_to_a_task_from_another_lesson(learner: Learner) -> None:
    learner.notebook.locator("[data-k8s-task]").first.click()
    learner.page.keyboard.type("kubectl create deployment gallery --image=httpd:2.4\n")
    learner.expect_terminal("gallery created")
    expect(learner.notebook.locator(".k8s-task-card").first.get_by_role("list")).to_have_accessible_name("Goals")
    learner.scroll_to(learner.notebook.get_by_role("heading", level=1))
    expect(learner.goals).to_be_in_viewport(ratio=0.99)
    assert axe_findings(learner.page, learner.notebook.get_by_role("region", name="Open task")) == []
    learner.show_panel().get_by_role("button", name=re.compile("^Labels")).click()
    learner.expect_notebook("Labels")
    learner.expect_cluster("Lesson")
    expect(learner.goals).to_have_count(0)
    learner.look("30-consulting")
    way_back = learner.bar.get_by_role("button", name=find_task("concepts/pod-that-returns").title)
    way_back.click()
    learner.expect_terminal("gallery created")
    expect(way_back).to_have_count(0)
    learner.page.keyboard.type("kubectl delete deployment trial\n")
    learner.next.click()
    expect(learner.notebook.locator(".k8s-task-card").first.get_by_role("button")).to_have_text("Show my solution")


def reset_the_lesson(learner: Learner) -> None:
    first_cell = learner.notebook.locator(".jp-CodeCell", has_text="kubectl get nodes")
    learner.scroll_to(first_cell)  # The next task may have opened. Only the reader's own scrolling leaves it.
    learner.expect_cluster("Lesson")
    first_cell.locator(".cm-content").press("ControlOrMeta+End")
    learner.page.keyboard.insert_text(" --damaged")
    expect(first_cell).to_contain_text("--damaged")
    learner.page.get_by_role("button", name="Lesson's cluster").click()
    learner.page.get_by_role("button", name="Start over").click()
    learner.page.get_by_role("dialog").get_by_role("button", name="Reset").click()
    expect(first_cell).not_to_contain_text("--damaged")
    expect(learner.notebook.locator("[data-k8s-task]")).to_have_count(2)
    expect(learner.run_cell("kubectl create deployment web")).to_contain_text("web created")
    # The first choice is part of the progress, which a reset keeps, and so the new kernel brings it back.
    expect(learner.notebook.locator("[data-chosen]")).to_have_attribute("data-right", "false")
    ending = learner.notebook.get_by_role("region", name="Your progress")
    expect(ending.get_by_role("img", name="solved", exact=True)).to_have_count(1)
    assert axe_findings(learner.page, ending) == []


def follow_the_chosen_path(learner: Learner) -> None:
    pages = course_outline().chapters[0].pages
    index = next(index for index, page in enumerate(pages) if not page.core)
    next_core = next(page for page in pages[index:] if page.core)
    learner.show_panel().get_by_role("button", name=re.compile(f"^{pages[index - 1].title}")).click()
    learner.expect_notebook(pages[index - 1].title)
    button = learner.notebook.get_by_role("button", name="Next:")
    expect(button).to_contain_text(next_core.title)
    choose_route(learner.page, "complete")
    learner.page.keyboard.press("Escape")
    button.press("Enter")
    learner.expect_notebook(pages[index].title)


def look_up_a_term(learner: Learner) -> None:
    term = learner.notebook.locator(".k8s-term[data-term=node]")
    definition = learner.page.get_by_role("tooltip")
    for point_at in (term.hover, term.focus):
        point_at()
        expect(definition).to_have_text(course_outline().glossary["node"])
        learner.page.keyboard.press("Escape")
        expect(definition).to_be_hidden()


def open_the_first_lesson(page: Page, lab: Lab) -> Learner:
    learner = Learner(page, lab, "Kubernetes without a cluster")
    learner.show_panel().get_by_role("button", name=re.compile("^Your first application")).click()
    learner.expect_notebook("Your first application")
    learner.expect_terminal("$")
    return learner


def test_a_reader_predicts_consults_another_lesson_resets_and_follows_a_path(page: Page, course_lab: Lab) -> None:
    page.context.grant_permissions(["clipboard-read"])
    learner = open_the_first_lesson(page, course_lab)
    look_up_a_term(learner)
    predict_and_run(learner)
    return_to_a_task_from_another_lesson(learner)
    reset_the_lesson(learner)
    follow_the_chosen_path(learner)


def test_tab_neither_stops_behind_pinned_goals_nor_skips_them(page: Page, course_lab: Lab) -> None:
    learner = Learner(page, course_lab, "Kubernetes without a cluster")
    learner.expect_terminal("$")
    keyboard = page.keyboard
    pinned = page.get_by_role("region", name="Open task")
    topics = learner.notebook.locator("td a:has(img)").all()
    learner.scroll_to(topics[0], top=400)
    topics[0].focus()
    for topic in topics[1:]:
        expect(pinned).to_be_visible()
        keyboard.press("Tab")
        expect(topic).to_be_focused()
        top = "node => node.getBoundingClientRect().top"
        assert topic.evaluate(top) < pinned.evaluate(top)
    stops = []
    for _ in range(len(topics) + 10):
        keyboard.press("Shift+Tab")
        stops.append(page.evaluate("document.activeElement.textContent"))
        if "Check" in stops:
            break
    assert stops[-2:] == ["Hint", "Check"]
    expect(pinned).to_be_hidden()
    page.get_by_role("button", name="Download my work").focus()
    expect(page.locator(":focus-visible")).to_have_css("outline-offset", "2px")


@pytest.mark.long
def test_next_takes_over_the_kernel_that_was_started_while_the_learner_read(page: Page, course_lab: Lab) -> None:
    find_spare = (
        "[...jupyterapp.serviceManager.sessions.running()].find(({ path }) => path.includes('pods-and-manifests'))"
    )
    learner = open_the_first_lesson(page, course_lab)
    spare = page.wait_for_function(find_spare, polling=500).json_value()
    learner.notebook.get_by_role("button", name="Next:").press("Enter")
    learner.expect_notebook("Pods and manifests")
    expect(learner.run_cell("kubectl replace")).to_contain_text("web replaced")
    kernel = page.evaluate("jupyterapp.shell.currentWidget.sessionContext.session.kernel.id")
    assert kernel == spare["kernel"]["id"]


@pytest.mark.long
def test_the_steps_are_listed_until_the_terminal_needs_the_room(page: Page, course_lab: Lab) -> None:
    page.set_viewport_size({"width": 1366, "height": 768})
    learner = open_the_first_lesson(page, course_lab)
    learner.run_cell("kubectl create deployment web")
    picture = page.locator(".k8s-dock .k8s-live:visible")
    steps = picture.get_by_role("list", name="What happened")
    steps.get_by_role("listitem").filter(has_text="counted too few Pods").click()
    expect(picture.locator("[data-uid='unscheduled-pods'] .k8s-lp-pod")).to_have_count(2)
    assert axe_findings(page, steps) == []
    learner.type("kubectl get nodes")
    expect(steps).to_be_hidden()


@pytest.mark.long
def test_a_cause_stays_in_view_after_a_long_story(page: Page, course_lab: Lab) -> None:
    page.set_viewport_size({"width": 1366, "height": 768})
    learner = open_the_first_lesson(page, course_lab)
    choose_route(learner.page, "complete")
    learner.panel.get_by_text("Init containers, sidecars").click()
    learner.expect_notebook("Init containers, sidecars")
    learner.run_cell("kubectl run shop")
    picture = page.locator(".k8s-dock .k8s-live:visible")
    steps = picture.get_by_role("list", name="What happened")
    show_all = picture.get_by_role("button", name="Show all")
    expect(show_all).to_be_visible()
    expect(steps.get_by_text("The wait doubles")).to_be_in_viewport(ratio=1)
    expect(steps.get_by_text("scheduler")).to_be_hidden()
    assert axe_findings(page, picture) == []
    show_all.press("Enter")
    expect(steps.get_by_text("scheduler")).to_be_visible()
    expect(steps).to_be_focused()


@pytest.mark.long
def test_a_returning_learner_gets_the_corrected_lesson(page: Page, course_lab: Lab) -> None:
    lesson = course_lab.work / "notebooks" / FIRST_LESSON
    write_notebook(lesson, ("# Your first application\n\nAn old text with my own note",))
    learner = open_the_first_lesson(page, course_lab)
    expect(learner.run_cell("kubectl create deployment web")).to_contain_text("web created")
    (kept,) = lesson.parent.glob("*-yours-*")
    assert "my own note" in kept.read_text(encoding="utf-8")


@pytest.mark.long
def test_a_returning_learner_gets_the_present_text_of_an_exercise_that_they_have_solved(
    page: Page, course_lab: Lab
) -> None:
    name = "exercises/concepts/three-way-merge/three-way-merge.ipynb"
    old_text = "A colleague then runs"
    restore_work(download_of("0.3.0"), course_lab.work)
    assert old_text in (course_lab.work / name).read_text(encoding="utf-8")
    page.goto(f"{course_lab.url}/lab/tree/{name}?token={TOKEN}")
    notebook = page.locator(".jp-NotebookPanel:visible")
    expect(notebook.get_by_role("heading", level=1)).to_be_visible()
    expect(notebook).not_to_contain_text(old_text)
    expect(page.locator(".k8s-wb-success")).to_be_visible()
    expect(notebook.locator(".jp-CodeCell", has_text="%%answer")).to_contain_text("older")
    assert list((course_lab.work / name).parent.glob("*-yours-*"))


@pytest.mark.long
@pytest.mark.usefixtures("short_course")
def test_cells_that_run_all_has_cancelled_keep_their_cards_and_run_later(page: Page, tmp_path: Path) -> None:
    with running_course(tmp_path / "home") as lab:
        learner = Learner(page, lab)
        learner.show_panel().get_by_role("button", name=re.compile("^Services")).click()
        learner.expect_notebook("Services")
        learner.expect_terminal("$")
        cell = learner.notebook.locator(".jp-CodeCell", has_text="kind: Namespace")
        cell.locator(".cm-content").press("ControlOrMeta+a")
        page.keyboard.insert_text("1 / 0")
        page.evaluate("async () => void (await jupyterapp.commands.execute('notebook:run-all-cells'))")
        expect(learner.notebook.get_by_text("division by zero")).to_be_attached()
        expect(learner.notebook.locator(".k8s-task-card")).to_have_count(1)
        learner.notebook.locator(".jp-CodeCell .cm-content", has_text="1 / 0").press("ControlOrMeta+a")
        page.keyboard.insert_text(LESSON_CELLS[2])
        expect(learner.run_cell("kind: Namespace")).to_contain_text("Saved shop.yaml")
        expect(learner.run_cell("kubectl get namespace shop")).to_contain_text("Active")
        for move, heading in ((page.go_back, "Welcome"), (page.go_forward, "Services")):
            move()
            learner.expect_notebook(heading)


def act_at_random(page: Page, chance: random.Random) -> None:
    """Scroll, click, drag or press a key in the lesson, except on what leads to another page."""
    x = chance.randrange(5, 540)
    y = chance.randrange(50, 760)
    page.mouse.move(x, y)
    action = chance.choice(["scroll", "click", "click", "drag", "key", "key", "key"])
    if action == "scroll":
        page.mouse.wheel(0, chance.randrange(-600, 700))
    elif action == "key":
        if not page.locator(":is(a, .k8s-ending button):focus").count():
            key = chance.choice([*STRAY_KEYS, "Escape", "Delete", "Shift+Enter", "Shift+ArrowDown", "Control+z"])
            page.keyboard.press(key)
            page.keyboard.press(key)
    elif page.evaluate("([x, y]) => !!document.elementFromPoint(x, y).closest('a, .k8s-ending')", [x, y]):
        return
    elif action == "click":
        page.mouse.click(x, y, click_count=chance.choice([1, 2]))
    else:
        page.mouse.down()
        page.mouse.move(x, chance.randrange(50, 760), steps=3)
        page.mouse.up()


def protected_content(notebook: Path) -> list[tuple[str, str]]:
    """Return the ID of each cell, with its text unless the learner may edit that."""
    content = []
    for cell in json.loads(notebook.read_text(encoding="utf-8"))["cells"]:
        source = "".join(cell["source"])
        is_fixed = cell["cell_type"] != "code" or source.startswith(("%task", "%reload_ext"))
        content.append((cell["id"], source if is_fixed else ""))
    return content


@pytest.mark.long
@pytest.mark.parametrize("seed", ["1", "2", "3"])
def test_random_keys_and_clicks_damage_neither_the_lesson_nor_the_work(page: Page, course_lab: Lab, seed: str) -> None:
    learner = open_the_first_lesson(page, course_lab)
    learner.notebook.locator("[data-k8s-task]").first.click()
    page.keyboard.type("x")
    page.keyboard.press("Control+c")  # The workbench is usually still starting.
    page.keyboard.type("kubectl create deployment gallery --image=httpd:2.4\n")
    learner.expect_terminal("gallery created")
    chance = random.Random(seed)
    for _ in range(150):
        act_at_random(page, chance)
    learner.look(f"40-random-{seed}")
    with page.expect_download():  # This waits until the notebook is saved.
        learner.bar.get_by_role("button", name="Download my work").click()
    original = protected_content(content_dir("notebooks") / FIRST_LESSON)
    assert protected_content(course_lab.work / "notebooks" / FIRST_LESSON) == original
    page.reload()
    learner.expect_notebook("Your first application")
    learner.notebook.get_by_role("region", name="Your progress").get_by_role("button").first.click()
    learner.expect_cluster(find_task("concepts/pod-that-returns").title)
    learner.dock.locator(".xterm-screen").click()
    page.keyboard.press("Control+c")
    learner.type("kubectl get deployment gallery -o jsonpath='found {.metadata.name}'")
    learner.expect_terminal("found gallery")
