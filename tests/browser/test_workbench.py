"""The workbench inside a notebook. test_journey.py uses it in its dock."""

import re
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import find_task, load_solution
from k8scourse.course import Attempt
from k8scourse.course.assignments.exercise_notebook import handout_notebook, public_part
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.handout import parse_handout
from k8scourse.tasks.incidents.incident import Incident
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.exams import example_exam
from tools.browser.lab import TIMEOUT_MS, Lab, axe_findings
from tools.browser.workbench import WorkbenchPage

POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: main, image: nginx}]}\n"


@pytest.fixture
def bench(run_notebook: Callable[..., Page], request: pytest.FixtureRequest) -> WorkbenchPage:
    cells = [
        'from k8scourse.course import new_cluster\ncluster = new_cluster("lab")',
        f"%%manifest pod.yaml\n{POD}",
        f"from k8scourse.widgets import Workbench\nWorkbench(cluster, 'pod.yaml', task={request.node.name!r})",
    ]
    return WorkbenchPage(run_notebook(cells)).reveal()


def test_editor_terminal_and_map_share_one_cluster(bench: WorkbenchPage, lab: Lab) -> None:
    bench.write(POD.replace("web", "second"))
    bench.click("Apply")
    picture = bench.root.locator(".k8s-wb-panels")
    expect(picture).to_contain_text("second")
    assert "second" in (lab.work / "files/lab/pod.yaml").read_text()
    bench.run("sed -i s/second/third/ pod.yaml")
    expect(bench.editor).to_contain_text("third")
    bench.choose("Pause the clock")
    expect(bench.root.get_by_role("button", name="paused")).to_be_visible()
    # While the picture catches up, the clock shows the time of its frame.
    seconds = bench.root.locator('.k8s-wb-clock[data-present="true"]').inner_text().removeprefix("00:")
    bench.choose("Skip 1 minute")
    expect(bench.clock).to_have_text(f"01:{seconds}")
    bench.click("Undo")
    expect(bench.clock).to_have_text(f"00:{seconds}")
    assert axe_findings(bench.page, bench.root) == []
    bench.choose("Start over")
    expect(picture).not_to_contain_text("second")


def test_completion_history_and_line_editing(bench: WorkbenchPage) -> None:
    bench.run("kubectl apply -f - <<EOF\n" + POD + "EOF", "pod/web created")
    keyboard = bench.page.keyboard
    for prefix in ("kubec", "lab", "pod w"):
        keyboard.type(prefix)
        keyboard.press("Tab")
    keyboard.type("a=b\n")
    expect(bench.log).to_contain_text("pod/web labeled")
    for key in ("ArrowUp", "ArrowLeft", "Backspace", "Delete", "-", "Enter"):
        keyboard.press(key)
    expect(bench.root.locator(".xterm-rows")).to_contain_text("pod/web unlabeled")
    keyboard.press("Shift+Tab")
    expect(bench.input).not_to_be_focused()


def test_a_narrow_terminal_keeps_a_row_on_one_line_and_scrolls_to_its_end(bench: WorkbenchPage) -> None:
    bench.root.evaluate("root => { root.style.width = '358px' }")
    bench.run("kubectl run a-pod-with-a-long-name --image=nginx; kubectl get pods", "RESTARTS")
    header = bench.root.locator(".xterm-rows > div", has_text=re.compile(r"^NAME.*RESTARTS\s+AGE"))
    expect(header).to_have_count(1)
    screen = bench.root.locator(".k8s-wb-screen")
    screen.evaluate("screen => { screen.scrollLeft = screen.scrollWidth }")
    row, visible = header.bounding_box(), screen.bounding_box()
    assert row["x"] < visible["x"]
    assert row["x"] + row["width"] <= visible["x"] + visible["width"] + 1


def test_ctrl_c_stops_a_watch(bench: WorkbenchPage) -> None:
    bench.run("kubectl get nodes -w", "Ready")
    expect(bench.clock).not_to_have_text("00:00")
    bench.input.press("Control+c")
    bench.run("echo stopped", "stopped")


def test_kubectl_edit_and_vi_use_the_editor(bench: WorkbenchPage) -> None:
    bench.run("kubectl create configmap settings && kubectl edit configmap settings")
    expect(bench.editor).to_contain_text("ConfigMap")
    expect(bench.editor).to_be_focused()
    bench.editor.press("Control+End")
    bench.page.keyboard.insert_text("data: {color: blue}")
    bench.click("Save and continue")
    expect(bench.log).to_contain_text("configmap/settings edited")
    bench.run("vi notes.txt; cat notes.txt")
    expect(bench.editor).to_be_focused()
    bench.page.keyboard.type("imy notes")
    bench.page.keyboard.press("Escape")
    bench.page.keyboard.type(":wq\n")
    expect(bench.log).to_contain_text("my notes")
    bench.run("echo [$(cat notes.txt)]", "[my notes]")


def open_task(run_notebook: Callable[..., Page], name: str) -> WorkbenchPage:
    """Show a task inside the notebook, as applications without our extension do."""
    cell = f"from k8scourse.widgets import TaskWorkbench\nTaskWorkbench({name!r})"
    return WorkbenchPage(run_notebook([cell])).reveal()


def test_a_diagnosis_leads_to_its_line_in_the_editor(run_notebook: Callable[..., Page]) -> None:
    bench = open_task(run_notebook, "concepts/room-for-the-sale")
    bench.run("sed -i s/800/400/ web.yaml; kubectl apply -f web.yaml", "configured")
    bench.click("Check")
    diagnosis = bench.root.locator(".k8s-wb-diagnosis")
    expect(diagnosis).to_contain_text("cpu: 400", timeout=TIMEOUT_MS)
    expect(diagnosis.locator("del, ins")).to_have_count(0)
    diagnosis.get_by_role("button", name="Show the fix").click()
    expect(diagnosis.locator("del, ins")).to_have_text(["cpu: 400", "cpu: 400m"], timeout=TIMEOUT_MS)
    expect(diagnosis).to_contain_text("400 requested")
    evidence = diagnosis.get_by_text("kubectl run visitor")
    expect(evidence).to_be_hidden()
    diagnosis.get_by_text("What was tested").click()
    expect(evidence).to_be_visible()
    # The Pods that request 800 cores come from a template that the learner has replaced.
    expect(diagnosis).not_to_contain_text("800 requested")
    bench.click("web.yaml, line 20")
    bench.page.keyboard.type(" # here")
    expect(bench.root.locator(".cm-line", has_text="cpu: 400")).to_contain_text("# here")
    assert axe_findings(bench.page, bench.root) == []


def test_the_clock_runs_until_it_is_paused_and_goals_are_ticked_as_it_does(run_notebook: Callable[..., Page]) -> None:
    bench = open_task(run_notebook, "concepts/first-pod")
    expect(bench.clock).not_to_have_text("00:00")
    bench.choose("Pause the clock")
    expect(bench.root.get_by_role("button", name="paused")).to_be_visible()
    bench.run("kubectl run hello --image=nginx:1.277", "created")
    expect(bench.root.get_by_role("img", name="done", exact=True)).to_have_count(1)
    bench.click("Check")
    expect(bench.root.locator(".k8s-wb-feedback")).to_contain_text("nginx:1.277")
    bench.click("Hint")
    expect(bench.root.get_by_role("note")).to_contain_text("Hint 1")
    assert axe_findings(bench.page, bench.root) == []
    bench.run("kubectl set image pod/hello hello=nginx:1.27", "updated")
    expect(bench.root.get_by_role("button", name="Next", exact=True)).to_be_visible()
    assert axe_findings(bench.page, bench.root) == []


def test_the_solution_is_read_step_by_step_with_the_keyboard(run_notebook: Callable[..., Page]) -> None:
    bench = open_task(run_notebook, "concepts/ready-but-refused")
    for count in (1, 2):
        bench.click("Hint")
        expect(bench.root.get_by_role("note")).to_have_count(count)
    bench.click("Solution")
    solution = bench.root.get_by_role("region", name="Solution")
    expect(solution.locator("mark")).to_contain_text(["Running", "Running"])
    solution.get_by_role("button", name="Next step").click()
    bench.page.keyboard.press("Enter")
    expect(solution.locator("ins")).to_contain_text("targetPort: 9000")
    assert axe_findings(bench.page, bench.root) == []
    bench.click("Solution")
    expect(bench.root.get_by_role("note")).to_have_count(2)


def test_a_warning_takes_back_only_the_command_that_broke_the_rule(run_notebook: Callable[..., Page]) -> None:
    bench = open_task(run_notebook, "concepts/ready-but-refused")
    bench.run("kubectl scale deployment web --replicas=3", "Warning")
    bench.run("""kubectl patch service web -p '{"spec": {"ports": [{"port": 80, "targetPort": 9000}]}}'""", "patched")
    bench.root.locator(".k8s-wb-warning").get_by_role("button", name="Undo").click()
    expect(bench.root.get_by_role("button", name="Next", exact=True)).to_be_visible()
    expect(bench.log).not_to_contain_text("scaled")


def test_panes_can_be_resized_and_hidden(bench: WorkbenchPage) -> None:
    terminal = bench.root.locator(".k8s-wb-terminal")
    before = terminal.bounding_box()["height"]
    bench.root.get_by_role("separator", name="Size of the picture").press("ArrowUp")
    assert terminal.bounding_box()["height"] > before
    bench.choose("Hide the editor")
    expect(bench.editor).to_be_hidden()
    bench.run("vi pod.yaml", "")
    expect(bench.editor).to_be_focused()
    bench.click("Cancel")


def test_a_stopped_kernel_is_reported_and_unsaved_text_returns(lab: Lab, page: Page) -> None:
    lab.write_notebook("stopped.ipynb", ['from k8scourse.widgets import *\nTaskWorkbench("concepts/pod-from-nothing")'])
    lab.open(page, "stopped.ipynb")
    lab.run_all(page)
    bench = WorkbenchPage(page).reveal()
    bench.run("echo before", "before")
    page.evaluate("() => jupyterapp.shell.currentWidget.sessionContext.shutdown()")
    expect(bench.root.get_by_role("alert")).to_contain_text("The kernel has stopped")
    bench.write(POD)
    page.evaluate("() => jupyterapp.shell.currentWidget.sessionContext.changeKernel({name: 'python3'}).then(() => 0)")
    lab.run_all(page)
    expect(bench.root.get_by_role("alert")).to_be_hidden()
    expect(bench.log).to_contain_text("before")
    bench.run("kubectl apply -f pod.yaml", "pod/web created")


def test_a_prediction_is_answered_and_checked(run_notebook: Callable[..., Page]) -> None:
    exercise = find_task("taints/taint-effects")
    bench = open_task(run_notebook, exercise.id)
    (answer,) = as_answers(exercise, load_solution(exercise).solution, exercise.variant(SELF_STUDY)).values()
    for question, option in (line.split(": ") for line in answer.splitlines()):
        bench.root.locator(f'[data-question="{question}"] [value="{option}"]').check()
    bench.click("Check")
    expect(bench.root.get_by_role("button", name="Next", exact=True)).to_be_visible()
    assert axe_findings(bench.page, bench.root) == []


def test_an_exam_handout_fills_its_answer_cell_and_shows_no_verdict(run_notebook: Callable[..., Page]) -> None:
    exam = example_exam()
    variant = exam.variant("ada")
    notebook = handout_notebook(parse_handout(public_part(exam, variant)))
    without_docks = "get_ipython().magics_manager.registry['WorkbenchMagics'].service._client = None\n"
    notebook["cells"][1]["source"].insert(-1, without_docks)
    del notebook["metadata"]["k8scourse"]  # In a new page, it would open a second workbench in a dock.
    bench = WorkbenchPage(run_notebook(notebook)).reveal()
    bench.run("kubectl create configmap notes", "created")
    bench.run("echo the last command", "the last command")
    cell = "jupyterapp.shell.currentWidget.content.model.sharedModel.cells.at(-1).source"
    bench.page.wait_for_function(f"{cell}.includes('the last command')")
    answer = bench.page.evaluate(cell).partition("\n")[2]
    assert "kubectl create configmap notes" in answer
    assert check_answer(exam, variant, {"": answer}).problem is None
    expect(bench.root.get_by_role("button", name="Check")).to_have_count(0)


def test_a_practice_exam_has_flags_a_timer_and_a_confirmation(run_notebook: Callable[..., Page]) -> None:
    bench = open_task(run_notebook, "on-call/exam-1")
    bench.click("Start the exam (20 min)")
    expect(bench.root.get_by_role("timer", name="Time left")).to_contain_text("19:")
    bench.root.get_by_role("button", name=re.compile("^Goal 2")).click()
    bench.click("Flag")
    expect(bench.root.get_by_role("button", name=re.compile("^Goal 2.*flagged"))).to_be_visible()
    assert axe_findings(bench.page, bench.root) == []
    bench.click("Finish exam")
    expect(bench.root.get_by_role("alert")).to_contain_text("1 goal is flagged")
    bench.click("Finish now")
    bench.root.get_by_text(": 0 of 5").first.click(timeout=TIMEOUT_MS)
    expect(bench.root.get_by_text("See the lesson").first).to_be_visible()
    assert axe_findings(bench.page, bench.root) == []


def test_an_incident_goes_from_its_report_to_its_debrief(run_notebook: Callable[..., Page], tmp_path: Path) -> None:
    twin = Attempt.open("on-call/incident-1", tmp_path)  # Equal progress gives the same fault.
    assert isinstance(twin.task, Incident)
    [fault] = twin.task.shop_faults(twin.variant)
    bench = open_task(run_notebook, "on-call/incident-1")
    expect(bench.root.locator(".k8s-wb-report")).to_contain_text(twin.instance.reports[0]["text"])
    expect(bench.root.locator(".k8s-wb-follow-up")).to_have_count(0)
    picture, terminal = (bench.root.locator(f".k8s-wb-{pane}").bounding_box() for pane in ("panels", "terminal"))
    assert picture and terminal and terminal["height"] > picture["height"]
    bench.run(fault.repair.strip())
    bench.root.get_by_role("button", name=fault.answer.replace("`", "")).click(timeout=TIMEOUT_MS)
    expect(bench.root.get_by_role("region", name="Debrief")).to_be_visible(timeout=TIMEOUT_MS)
    assert axe_findings(bench.page, bench.root) == []


@pytest.mark.long
def test_the_finale_fills_the_workbench_and_marks_each_goal_when_its_drill_is_over(
    run_notebook: Callable[..., Page],
) -> None:
    cell = "from k8scourse.widgets import TaskWorkbench\nTaskWorkbench('project/finale')"
    bench = WorkbenchPage(run_notebook([cell])).reveal()
    bench.click("Check")
    expect(bench.root.locator("[aria-current=step]")).to_have_text("Sale", timeout=TIMEOUT_MS)
    bench.click("Node failure")
    expect(bench.root).to_contain_text("504 Gateway Timeout", timeout=TIMEOUT_MS)
    failed_goals = bench.root.locator(".k8s-wb-failed")
    expect(failed_goals).to_have_count(1)
    expect(bench.editor).to_be_hidden()
    bench.click("Intruder")
    expect(bench.root.locator(".k8s-wb-passed")).to_contain_text("Releases")
    bench.click("Report")
    expect(bench.editor).to_be_visible()
    expect(bench.root.locator(".k8s-wb-feedback")).to_have_count(3, timeout=TIMEOUT_MS)
    expect(bench.root.locator(".k8s-wb-score")).to_contain_text("1 of 4")
    expect(failed_goals).to_have_count(3, timeout=TIMEOUT_MS)
    intruder = bench.root.get_by_role("row").filter(has_text="intruder")
    expect(intruder.get_by_role("cell")).to_have_text(["the internet", "nothing"])
    assert axe_findings(bench.page, bench.root) == []


LOSES_ITS_FIRST_MESSAGE = """
from k8scourse import Cluster, widgets
class LossyWorkbench(widgets.Workbench):
    count = 0
    def _receive(self, *message):
        self.count += 1
        if self.count > 1:
            super()._receive(*message)
LossyWorkbench(Cluster(), "pod.yaml")
"""


@pytest.mark.long
def test_a_workbench_starts_although_its_first_request_is_lost(lab: Lab, page: Page) -> None:
    lab.write_notebook("lossy.ipynb", [LOSES_ITS_FIRST_MESSAGE])
    lab.open(page, "lossy.ipynb")
    lab.run_all(page)
    WorkbenchPage(page).reveal().run("kubectl get nodes", "Ready")


@pytest.mark.long
def test_a_workbench_and_its_picture_work_although_their_models_load_slowly(lab: Lab, page: Page) -> None:
    page.add_init_script("const {timeout} = AbortSignal; AbortSignal.timeout = (ms) => timeout(ms === 2000 ? 0 : ms)")
    imports = "from k8scourse import Cluster\nfrom k8scourse.widgets import Workbench"
    lab.write_notebook("slow.ipynb", [f"{imports}\nWorkbench(Cluster(nodes=1), 'pod.yaml')"])
    lab.open(page, "slow.ipynb")
    lab.run_all(page)
    bench = WorkbenchPage(page).reveal()
    bench.run("kubectl run late --image=nginx", "pod/late created")
    expect(bench.root.locator(".k8s-live")).to_contain_text("late")


HAS_A_LATE_PICTURE = """
from comm import create_comm
from k8scourse import Cluster, widgets
class LateWorkbench(widgets.Workbench):
    def describe_state(self, known):
        state = super().describe_state(known)
        return {**state, "panels": {**state["panels"], "id": "late"}}
    def _act(self, message):
        data = {"state": self.panels.widget.get_state(), "buffer_paths": []}
        self.late = create_comm(target_name="jupyter.widget", comm_id="late", data=data, metadata={"version": "2.1.0"})
        return super()._act(message)
LateWorkbench(Cluster(), "pod.yaml")
"""


def test_a_picture_appears_although_its_model_arrives_late(run_notebook: Callable[..., Page]) -> None:
    bench = WorkbenchPage(run_notebook([HAS_A_LATE_PICTURE])).reveal()
    expect(bench.root.locator(".xterm-rows")).to_contain_text("$")
    bench.page.wait_for_timeout(3000)  # ipywidgets gives up on a model after two seconds.
    assert bench.root.locator(".k8s-live").count() == 0
    bench.run("kubectl get nodes", "Ready")
    expect(bench.root.locator(".k8s-lp-node").first).to_be_visible()
