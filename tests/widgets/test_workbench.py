"""The kernel's side of the workbench, driven by the requests that a view sends."""

from pathlib import Path
from typing import Any

import pytest

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.checking.answer_log import TypedCommand, actions_for, parse_answer
from k8scourse.content.loader import exercise_ids, find_task, load_solution, task_ids
from k8scourse.course import Attempt
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.widgets import TaskWorkbench, Terminal, Workbench, task_workbench
from k8scourse.widgets.panels import PANELS, PanelTabs
from tests.support.widgets.workbench import View, elapsed, open_task, verdicts


def test_a_response_has_the_files_and_the_screen_only_if_the_view_lacks_them() -> None:
    workbench = Workbench(Cluster(workspace=MemoryWorkspace({"a.yaml": "old"})), "a.yaml")
    first, second = View(workbench), View(workbench)
    assert not {"files", "screen"} & first.run("echo hello").keys()
    assert first.run("echo new > a.yaml")["files"][0]["text"] == "new\n"
    assert "hello" in second.send("state")["screen"]["text"]


def test_the_clock_of_a_lesson_runs_for_a_while_after_a_typed_command() -> None:
    view = View(Workbench(Cluster(workspace=MemoryWorkspace())))
    assert elapsed(view.send("tick")) == 0
    view.run("kubectl run web --image=nginx:1.27")
    for _ in range(40):
        view.send("tick")
    assert (elapsed(view.state), view.state["paused"]) == (30, True)
    assert "Running" in view.run("kubectl get pods")["output"]


def test_a_cell_or_the_pause_button_stops_the_clock_that_a_command_started() -> None:
    cluster = Cluster(workspace=MemoryWorkspace())
    view = View(Workbench(cluster))
    view.run("kubectl get pods")
    cluster.kubectl("create namespace shop")
    assert elapsed(view.send("tick")) == 0
    view.send("pause", paused=True)
    view.run("kubectl get pods")
    assert elapsed(view.send("tick")) == 0


@pytest.mark.parametrize("seconds", [0, float("inf")])
def test_course_check_leaves_a_long_search_to_the_background(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, seconds: float
) -> None:
    monkeypatch.setattr(task_workbench, "_TERMINAL_CHECK_SECONDS", seconds)
    view = open_task("concepts/pod-from-nothing", tmp_path)
    view.run("kubectl run nihgt --image=photo-shop:2.0 --labels=app=web")
    assert ("nihgt" in view.run("course check")["output"]) == (seconds > 0)
    assert "default" in view.run("kubectl get namespaces")["output"]
    assert "nihgt" in str(view.wait_until_current()["goals"][0])


def test_the_editor_lists_every_file_of_a_project() -> None:
    files = {f"shop/part-{number}.yaml": "" for number in range(30)}
    view = View(Workbench(Cluster(workspace=MemoryWorkspace(files)), *files))
    assert [file["path"] for file in view.state["files"]] == list(files)


def test_apply_works_from_another_directory() -> None:
    view = View(Workbench(Cluster(workspace=MemoryWorkspace({"a.yaml": ""})), "a.yaml"))
    assert view.run("mkdir sub; cd sub")["files"][0]["command"] == "kubectl apply -f ../a.yaml"


@pytest.mark.parametrize(
    ("path", "command"),
    [
        ("overlay/patch.yaml", "kubectl kustomize overlay"),
        ("chart/templates/web.yaml", "helm template chart"),
        ("shop-values.yaml", ""),
    ],
)
def test_files_for_kustomize_and_helm_are_neither_applied_nor_checked_as_manifests(path: str, command: str) -> None:
    files = dict.fromkeys((path, "overlay/kustomization.yaml", "chart/Chart.yaml"), "")
    view = View(Workbench(Cluster(workspace=MemoryWorkspace(files)), path))
    assert view.state["files"][0]["command"] == command
    patch = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: 2}"
    assert not view.send("lint", text=patch, path=path)["diagnostics"]
    assert view.send("lint", text=patch, path="web.yaml")["diagnostics"]


def test_goals_are_checked_between_commands_and_never_during_one(tmp_path: Path) -> None:
    view = open_task("concepts/first-pod", tmp_path)
    assert verdicts(view.wait_until_current()) == ["open", "waiting"]
    assert verdicts(view.run("kubectl run hello --image=nginx:1.277")["task"]) == ["open", "waiting"]
    assert verdicts(view.wait_until_current()) == ["passed", "open"]
    # The verdict comes first, and the terminal is served while the cause is being searched for.
    task = view.check()
    assert verdicts(task) == ["passed", "failed"]
    assert task["is_searching"]
    [observed] = task["goals"][1]["feedback"]
    assert "hello" in view.run("kubectl get pods")["output"]
    goal = view.wait_until_current()["goals"][1]
    assert "nginx:1.277" in goal["diagnosis"]["explanation"][0]
    assert observed == goal["diagnosis"]["observed"]
    assert not goal["feedback"]
    view.send("undo")
    view.run("kubectl run hello --image=nginx:1.27")
    assert view.wait_until_current()["solved"]
    assert open_task("concepts/first-pod", tmp_path).state["task"]["solved"]


def test_the_solution_is_offered_after_the_last_hint(tmp_path: Path) -> None:
    view = open_task("concepts/first-pod", tmp_path)
    assert not view.send("solution")["task"]["solution"]
    assert view.send("hint")["task"]["hints"][0]["goal"] == "goal-1"
    assert not view.send("hint")["task"]["has_hint"]
    assert "kubectl run hello" in str(view.send("solution")["task"]["solution"]["steps"])


def test_answer_cells_follow_the_work_without_a_request_for_them(tmp_path: Path) -> None:
    view = open_task("garbage-collection/rename-a-deployment", tmp_path)
    view.wait_until_current()
    assert "answer" not in view.state
    view.run("kubectl get nodes")
    view.run("kubectl label node n1 pool=gpu")
    view.wait_until_current()
    assert view.state["answer"]["cells"][0].endswith("$ kubectl get nodes\n$ kubectl label node n1 pool=gpu")
    view.run("echo done")
    view.wait_until_current()
    assert view.state["answer"]["cells"][0].endswith("$ echo done")


@pytest.mark.slow
@pytest.mark.parametrize("keeps_probe", [True, False])
def test_a_milestone_reports_its_new_goals_first_and_serves_the_terminal_between_all_goals(
    keeps_probe: bool, tmp_path: Path
) -> None:
    view = open_task("project/albums", tmp_path)
    view.workbench.attempt.apply_solution()
    if not keeps_probe:
        view.run("sed -i s/readinessProbe/livenessProbe/ shop/web.yaml; kubectl apply -f shop/")
    task = view.send("check")["task"]
    assert verdicts(task)[:2] == ["passed", "testing"]
    while "testing" in verdicts(task)[:-1]:
        assert "albums" in view.run("kubectl get deployments")["output"]
        task = view.send("update")["task"]
    *new, earlier = verdicts(task)
    assert (set(new), earlier, task["solved"]) == ({"passed"}, "testing", False)
    assert "albums" in view.run("kubectl get deployments")["output"]
    assert verdicts(view.state["task"])[-1] == "testing"
    task = view.wait_until_current()
    assert task["solved"] == keeps_probe
    assert bool(task["goals"][-1]["diagnosis"]) != keeps_probe


@pytest.mark.slow
def test_an_edit_takes_back_the_new_goals_of_an_unfinished_check(tmp_path: Path) -> None:
    view = open_task("project/safe-updates", tmp_path)
    view.workbench.attempt.apply_solution()
    assert "passed" in verdicts(view.send("check")["task"])
    assert set(verdicts(view.run("rm shop/web.yaml")["task"])) == {"open"}
    assert not view.wait_until_current()["solved"]


def test_the_pane_and_the_terminal_give_the_same_score(tmp_path: Path) -> None:
    view = open_task("concepts/first-pod", tmp_path)
    assert "scores" not in view.state["task"]
    view.run("kubectl run hello --image=nginx:1.277")
    in_terminal = Attempt.open("concepts/first-pod", tmp_path).run("course check").stdout.splitlines()[-1]
    task = view.check()
    assert task["scores"][len(task["goals"])][verdicts(task).count("passed")] == in_terminal


def test_a_choice_is_judged_only_on_request(tmp_path: Path) -> None:
    view = open_task("taints/taint-effects", tmp_path)
    attempt = view.workbench.attempt
    for line in as_answers(attempt.task, load_solution(attempt.task).solution, attempt.variant)[""].splitlines():
        view.send("act", action=["choose", *line.split(": ")])
    assert set(verdicts(view.wait_until_current())) == {"open"}
    assert view.send("check")["task"]["solved"]


@pytest.mark.slow
def test_an_exam_shows_no_result_until_it_is_finished_and_keeps_its_flags(tmp_path: Path) -> None:
    name = "on-call/exam-1"
    view = open_task(name, tmp_path)
    attempt = view.workbench.attempt
    view.send("start_exam", time=1000)
    view.send("flag", goal="symptom-2")
    attempt.apply_solution()
    view = open_task(name, tmp_path)
    exam = view.wait_until_current()["exam"]
    assert (exam["started"], exam["flags"], exam["review"]) == (1000, ["symptom-2"], "")
    assert "check" not in view.workbench.message_handlers()
    points = attempt.task.points
    assert f"{points} of {points} points" in view.send("finish_exam")["task"]["exam"]["review"]


@pytest.mark.slow
@pytest.mark.parametrize("name", exercise_ids())
def test_an_exercise_opens_with_its_pictures_and_without_warnings(name: str, tmp_path: Path) -> None:
    view = open_task(name, tmp_path)
    for title in view.state["panels"]["titles"]:
        assert "output" not in view.send("panel", title=title)
    assert not view.state["task"]["warnings"]
    assert not view.state["notices"]
    view.workbench.close()


def is_solved_by_building(name: str) -> bool:
    task = find_task(name)
    return any(part.kind == "dockerfile" for part in task.parts) or "docker build" in str(load_solution(task).solution)


def press_build(view: View) -> None:
    view.send("state")
    (command,) = {file["command"] for file in view.state["files"] if file["action"] == "Build"}
    assert view.workbench.model.run(command).exit_code == 0


@pytest.mark.slow
@pytest.mark.parametrize("seed", [SELF_STUDY, "another-variant"])
def test_every_dockerfile_solution_passes_through_the_build_button(seed: str, tmp_path: Path) -> None:
    names = list(filter(is_solved_by_building, [*exercise_ids(), *task_ids()]))
    assert names
    for name in names:
        attempt = Attempt.open(name, tmp_path, seed=seed)
        view = View(TaskWorkbench(attempt))
        answers = as_answers(attempt.task, load_solution(attempt.task).solution, attempt.variant)
        for entry in parse_answer(attempt.task, attempt.instance, answers).entries:
            if isinstance(entry, TypedCommand) and entry.text.startswith("docker build"):
                press_build(view)
            else:
                for action in actions_for(entry, attempt.session):
                    attempt.do(action)
        if attempt.task.parts[0].kind == "dockerfile":
            press_build(view)
        view.send("check")
        assert view.wait_until_current()["solved"], name
        for title in view.state["panels"]["titles"]:
            assert "output" not in view.send("panel", title=title), name
        view.workbench.close()


@pytest.mark.parametrize("title", PANELS)
def test_a_picture_can_be_drawn_for_an_empty_cluster(title: str) -> None:
    assert PANELS[title](Cluster(nodes=1)).static_html()


def test_the_permissions_follow_the_namespace_of_the_last_binding() -> None:
    cluster = Cluster(nodes=1)
    tabs = PanelTabs({"Permissions": PANELS["Permissions"]})
    for namespace in ("shop", "office"):
        cluster.kubectl(f"create namespace {namespace}")
        cluster.kubectl(f"create rolebinding ann --clusterrole=view --user=ann -n {namespace}")
        tabs.update(cluster)
        assert f"namespace {namespace}" in repr(tabs.widget)


def test_a_milestone_waits_for_apply_which_opens_the_whole_shop(tmp_path: Path) -> None:
    attempt = Attempt.open("project/front-page", tmp_path)
    view = View(TaskWorkbench(attempt))
    manifest = Cluster().kubectl("create deployment web --image=photo-shop:1.0 --replicas=2 --dry-run=client -o yaml")
    view.send("act", action=["write", "shop/web.yaml", manifest.stdout])
    assert not view.wait_until_current()["solved"]
    view.run(next(file["command"] for file in view.state["files"] if file["path"] == "shop/web.yaml"))
    assert view.wait_until_current()["solved"]
    assert attempt.cluster.kubectl("get service web -n shop").ok


@pytest.mark.slow
def test_the_terminal_has_notes_about_the_learners_containers_and_none_about_the_given_ones(tmp_path: Path) -> None:
    view = open_task("project/finale", tmp_path)
    assert view.run("kubectl get namespace shop -o name")["output"] == "namespace/shop\n"
    assert "example.com/mine" in view.run("kubectl run mine -n default --image=example.com/mine; sleep 30")["output"]


def test_a_file_beside_a_dockerfile_can_start_the_build() -> None:
    view = View(Workbench(Cluster(workspace=MemoryWorkspace())))
    view.run("mkdir app; echo 'FROM scratch' > app/Dockerfile; echo .env > app/.dockerignore; echo hi > notes.txt")
    buttons = {file["path"]: file["action"] for file in view.state["files"]}
    assert buttons == {"app/Dockerfile": "Build", "app/.dockerignore": "Build", "notes.txt": ""}


def open_terminal() -> View:
    return View(Terminal(Cluster(nodes=1, workspace=MemoryWorkspace({"a.txt": "old"}))))


def test_a_view_that_has_missed_output_gets_the_screen_in_place_of_its_own_output() -> None:
    first = open_terminal()
    second = View(first.workbench)
    assert first.run("echo one")["output"] == "one\n"
    response = second.run("echo two")
    assert response["output"] == ""
    assert response["screen"]["text"].splitlines()[1::2] == ["one", "two"]
    assert response["screen"]["history"] == ["echo one", "echo two"]


@pytest.mark.parametrize(
    ("command", "is_vi", "is_object"),
    [
        ("vi a.txt", True, False),
        ("vim a.txt", True, False),
        ("nano a.txt", False, False),
        ("KUBE_EDITOR=nano kubectl edit node n1", False, True),
    ],
)
def test_a_command_opens_the_kind_of_editor_that_it_asks_for(command: str, is_vi: bool, is_object: bool) -> None:
    view = open_terminal()
    edit = view.run(command)["terminal"]["edit"]
    assert (edit["is_vi"], edit["is_object"], edit["text"] == "old") == (is_vi, is_object, not is_object)
    assert view.send("act", action=["cancel"])["terminal"]["edit"] is None


def test_undo_names_a_file_that_it_has_not_restored():
    view = open_terminal()
    view.run("echo new > a.txt")
    view.send("act", action=["write", "a.txt", "typed"])
    assert "Undone, except in a.txt: echo new > a.txt" in view.send("undo")["screen"]["text"]


def test_undo_names_what_it_takes_back_and_is_silent_if_there_is_nothing() -> None:
    view = open_terminal()
    assert "screen" not in view.send("undo")
    assert "Undo" not in view.send("start_over")["screen"]["text"]
    view.run("echo new > a.txt")
    [file] = view.state["files"]
    assert (file["original"], file["text"], file["has_preview"]) == ("old", "new\n", False)
    assert view.send("start_over")["undo"] == "Start over"
    assert "Undone: Start over" in view.send("undo")["screen"]["text"]
    assert (view.state["undo"], view.state["files"]) == ("echo new > a.txt", [file])


@pytest.mark.parametrize(
    ("kind", "content", "keeps_draft"),
    [
        ("tick", {}, True),
        ("start_over", {}, False),
        ("act", {"action": ["line", "true"]}, False),
        ("act", {"action": ["write", "a.txt", ""]}, False),
    ],
)
def test_a_draft_outlasts_only_the_passing_of_time(kind: str, content: dict[str, Any], keeps_draft: bool) -> None:
    view = open_terminal()
    view.send("pause", paused=False)
    view.send("act", action=["write", "a.yaml", "kind:"])
    view.send("tick")
    assert view.workbench.panels.draft.text == "kind:"
    view.send("draft", path="a.yaml", text="kind: Pod")
    view.send(kind, **content)
    assert view.workbench.panels.draft == (("a.yaml", "kind: Pod", ()) if keeps_draft else None)


def test_a_notice_is_shown_once_until_it_is_dismissed() -> None:
    view = open_terminal()
    view.workbench.model.notices += ["b", "a", "b"]
    assert view.send("state")["notices"] == ["b", "a"]
    assert view.send("dismiss")["notices"] == []


def test_a_request_that_fails_is_reported_in_the_terminal_which_keeps_working() -> None:
    view = open_terminal()
    assert "nothing was changed" in view.send("act", action=["surprise"])["output"]
    response = view.send("complete_command", line="cat a.")
    assert (response["start"], [option.strip() for option in response["options"]]) == (4, ["a.txt"])
