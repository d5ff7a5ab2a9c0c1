"""An attempt grades what the learner sees, and loses nothing."""

import json
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import find_task, load_solution, load_task
from k8scourse.course import Attempt
from k8scourse.course.attempts.attempt import attempt_path, check_of
from k8scourse.course.working_folder.progress import Progress
from k8scourse.session.actions import Action
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.handout import parse_handout, serialize_handout
from k8scourse.tasks.model import Task
from k8scourse.views import language_service
from tests.support.effort import examples
from tests.support.grading.classes import PLACE_ID
from tests.support.grading.downloads import Course, open_attempt, opened
from tests.support.small_tasks import create, goal, question, small_attempt

REPAIR = "concepts/adapt-a-tutorial"
FIX_IMAGE = "kubectl set image deployment/storefront main=photo-shop:2.0"
FIX_PORT = """kubectl patch service storefront -p '{"spec": {"ports": [{"port": 80, "targetPort": 8080}]}}'"""


@pytest.fixture
def attempt(tmp_path: Path) -> Attempt:
    return Attempt.open(REPAIR, tmp_path)


def solution_of(attempt: Attempt) -> dict[str, str]:
    return as_answers(attempt.task, load_solution(attempt.task).solution, attempt.variant)


def state_of(attempt: Attempt) -> object:
    cluster = attempt.cluster
    return cluster.now, cluster.list("pods"), attempt.session.files.texts(), attempt.session.scrollback


# Any route counts


def test_imperative_commands_solve_a_manifest_exercise_and_the_score_is_recorded(
    attempt: Attempt, tmp_path: Path
) -> None:
    assert attempt.check().earned == 0
    attempt.run(FIX_IMAGE)
    attempt.run(FIX_PORT)
    assert attempt.check().complete
    assert Progress(tmp_path).read()[REPAIR]["solved"]


def test_kubectl_edit_counts(attempt: Attempt) -> None:
    attempt.run(FIX_IMAGE)
    attempt.run("kubectl edit service storefront")
    attempt.do(Action("edit", attempt.session.terminal.editor.text.replace("targetPort: 9376", "targetPort: 8080")))
    assert attempt.check().complete


def test_an_edit_counts_only_when_it_is_applied_and_feedback_says_so(attempt: Attempt) -> None:
    attempt.write("answer.yaml", solution_of(attempt)[""])
    assert "`answer.yaml` have not been applied" in attempt.run("course check").stdout
    assert attempt.check().earned == 0
    attempt.run("kubectl apply -f answer.yaml")
    assert attempt.run("course check").stdout.endswith("Solved · 12 of 12 points\n")


def test_exploring_costs_nothing(attempt: Attempt) -> None:
    for command in (FIX_IMAGE, FIX_PORT, "kubectl run client --image=busybox:1.37 -- sleep 60", "kubectl apply -k ."):
        attempt.run(command)
    attempt.run("alias kubectl=false; \\kubectl config set-context --current --namespace=elsewhere")
    attempt.do(Action("wait", seconds=3600))
    assert attempt.check().complete


@pytest.mark.slow
def test_watching_a_rollout_to_its_end_costs_nothing(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/tune-a-rollout", tmp_path)
    attempt.write("answer.yaml", solution_of(attempt)[""])
    attempt.run("kubectl apply -f answer.yaml")
    attempt.run("sleep 300; kubectl get pods")
    assert attempt.check().complete


def test_a_broken_rule_is_reported_at_once_and_can_be_removed_without_losing_later_work(attempt: Attempt) -> None:
    assert "Warning" in attempt.run("kubectl run tool --image=nginx --privileged").stdout
    attempt.run(FIX_IMAGE)
    attempt.run(FIX_PORT)
    assert attempt.check().penalty
    attempt.remove(attempt.session.step_of(attempt.session.violations[0]))
    assert attempt.check().complete


def test_an_immutable_field_gets_advice(attempt: Attempt) -> None:
    patch = '{"spec": {"selector": {"matchLabels": {"a": "b"}}}}'
    assert "replace --force" in attempt.run(f"kubectl patch deployment storefront -p '{patch}'").stdout


def test_a_dockerfile_is_checked_as_a_file(tmp_path: Path) -> None:
    attempt = Attempt.open("distroless-images/modernize-a-build", tmp_path)
    attempt.write("Dockerfile", solution_of(attempt)[""])
    assert attempt.check().complete
    assert attempt.answers() == solution_of(attempt)


def edited_copy(folder: Path) -> Task:
    raw = json.loads(json.dumps(find_task(REPAIR).raw))
    raw["starter"] += "# a newer version\n"
    (folder / REPAIR).mkdir(parents=True)
    (folder / REPAIR / "exercise.yaml").write_text(yaml.safe_dump(raw))
    return load_task(folder / REPAIR)


def test_explain_uses_the_current_namespace_and_lists_decisions_on_request(attempt: Attempt) -> None:
    attempt.run("kubectl config set-context --current --namespace=kube-public; kubectl run web --image=nginx")
    short = attempt.run("course explain pod/web").stdout
    assert "kube-public/web" in short and "kube-scheduler" not in short
    assert "kube-scheduler" in attempt.run("course explain --verbose pod/web").stdout


@pytest.mark.slow
def test_an_exam_offers_no_help_in_the_terminal(tmp_path: Path) -> None:
    attempt = Attempt.open("on-call/exam-1", tmp_path)
    for command in ("check", "hint", "fix", "solution", "explain node/gpu-1"):
        assert "not available in an exam" in attempt.run(f"course {command}").stdout


# Nothing is lost


def test_start_over_resets_everything_and_undo_brings_it_back(attempt: Attempt) -> None:
    start = state_of(attempt)
    attempt.run(f"rm answer.yaml; {FIX_IMAGE}")
    worked = state_of(attempt)
    attempt.start_over()
    assert state_of(attempt) == start
    assert attempt.undo()
    assert state_of(attempt) == worked


def test_a_damaged_log_loses_its_last_action_and_says_so_once(attempt: Attempt, tmp_path: Path) -> None:
    attempt.run(FIX_IMAGE)
    expected = state_of(attempt)
    attempt.run(FIX_PORT)
    attempt.action_log.path.write_bytes(attempt.action_log.path.read_bytes()[:-9])
    reopened = Attempt.open(REPAIR, tmp_path)
    assert state_of(reopened) == expected
    assert "damaged" in reopened.notices[0]
    assert not Attempt.open(REPAIR, tmp_path).notices


@pytest.mark.slow
def test_two_windows_work_on_one_attempt(attempt: Attempt, tmp_path: Path) -> None:
    other = Attempt.open(REPAIR, tmp_path)
    attempt.run(FIX_IMAGE)
    other.run(FIX_PORT)
    assert attempt.check().complete
    attempt.undo()
    assert not other.check().complete
    assert state_of(attempt) == state_of(other)


def test_an_updated_task_stays_solved_and_keeps_the_old_files(attempt: Attempt, tmp_path: Path) -> None:
    attempt.run(f"{FIX_IMAGE}; {FIX_PORT}; echo '# mine' >> answer.yaml")
    mine = attempt.cluster.workspace.read_text("answer.yaml")
    attempt.check()
    task = edited_copy(tmp_path)
    updated = Attempt(task, task.variant("self-study"), tmp_path)
    assert "updated" in updated.notices[0]
    assert updated.cluster.workspace.read_text("previous/answer.yaml") == mine
    assert Progress(tmp_path).read()[REPAIR]["solved"]


def test_a_lost_summary_is_restored_from_the_log(attempt: Attempt, tmp_path: Path) -> None:
    attempt.run(f"{FIX_IMAGE}; {FIX_PORT}; course check")
    attempt.progress.path.unlink()
    assert Attempt.open(REPAIR, tmp_path).progress.read()[REPAIR]["solved"]


def test_a_command_that_exceeds_the_step_limit_is_left_out(attempt: Attempt) -> None:
    attempt.session.max_action_steps = 200
    pods = attempt.cluster.list("pods")
    assert "undone" in attempt.run("kubectl scale deployment storefront --replicas=500").stdout
    assert attempt.cluster.list("pods") == pods


def test_work_that_cannot_be_saved_is_reported_and_saved_later(attempt: Attempt, tmp_path: Path) -> None:
    attempt.action_log.path.unlink()
    attempt.action_log.path.symlink_to("missing/log")
    attempt.run(FIX_IMAGE)
    assert attempt.action_log.error
    attempt.action_log.path.unlink()
    attempt.run("kubectl get pods")
    assert not attempt.action_log.error
    assert Attempt.open(attempt.task.id, tmp_path).action_log.history[-2:] == [FIX_IMAGE, "kubectl get pods"]


def test_a_handout_cannot_choose_where_it_is_saved(attempt: Attempt, tmp_path: Path) -> None:
    raw = json.loads(serialize_handout(attempt.task, attempt.variant))
    handout = parse_handout(json.dumps({**raw, "id": "../../outside/x"}))
    path = Attempt(handout, handout.variant("x"), tmp_path).action_log.path
    assert path.resolve().is_relative_to(tmp_path.resolve() / "my-work")


def test_a_typed_answer_cell_is_adopted_once(attempt: Attempt) -> None:
    attempt.adopt(solution_of(attempt))
    assert attempt.check().complete
    attempt.run("kubectl create configmap later")
    attempt.adopt(solution_of(attempt))
    assert attempt.cluster.get("configmap", "later")


def test_an_old_answer_cell_never_replaces_newer_work(attempt: Attempt, tmp_path: Path) -> None:
    attempt.run(FIX_IMAGE)
    old_cell = attempt.answers()
    attempt.run(FIX_PORT)
    attempt.adopt(old_cell)
    assert attempt.check().complete
    elsewhere = Attempt.open(REPAIR, tmp_path / "another computer")
    elsewhere.adopt(old_cell)
    assert elsewhere.answers() == old_cell


# Check, the answer cell and the grader agree

COMMANDS = [
    FIX_IMAGE,
    FIX_PORT,
    "kubectl apply -f answer.yaml",
    "kubectl delete -f answer.yaml",
    "kubectl delete pods -l app=storefront",
    "kubectl run client --image=busybox:1.37 -- sleep 3600",
    "kubectl exec -it client -- sh",
    "kubectl edit service storefront",
    "kubectl get pods -w",
    "kubectl cordon n1",
    "kubectl uncordon n1",
    "(sleep 20; kubectl scale deployment storefront --replicas=1) &",
    "sed -i 's/my-app:v1/photo-shop:2.0/; s/9376/8080/' answer.yaml",
    "cat <<EOF > notes",
    "EOF",
    "rm -rf *",
    "sleep 45",
    "course check",
    "course hint",
]
STEPS = st.one_of(
    st.sampled_from([Action("line", command) for command in COMMANDS]),
    st.sampled_from([Action("line", command) for command in COMMANDS[:3]]),
    st.sampled_from([Action("wait", seconds=7), Action("poll", seconds=3), Action("interrupt"), Action("eof")]),
    st.sampled_from([Action("cancel"), Action("edit", "kind: Pod"), Action("write", "a: [", "answer.yaml")]),
    st.sampled_from(["undo", "start_over", "check", "look"]),
)


def look_around(attempt: Attempt) -> None:
    """Do what the editor and the terminal do on their own, none of which is logged."""
    attempt.session.terminal.complete("kubectl get pods ")
    text = "apiVersion: v1\nkind: Pod\nmetadata: {generateName: a-}\nspec: {containers: [{name: a, image: nginx}]}"
    language_service.lint(attempt.cluster, {"text": text})


@pytest.mark.slow
@settings(max_examples=examples(6), deadline=None)
@given(st.lists(STEPS, min_size=4, max_size=14))
def test_check_the_answer_cell_and_a_reopened_attempt_agree(steps: list[Action | str]) -> None:
    with TemporaryDirectory() as folder:
        attempt = Attempt.open(REPAIR, folder)
        for step in steps:
            if step == "look":
                look_around(attempt)
            elif isinstance(step, str):
                getattr(attempt, step)()
            else:
                attempt.do(step)
        result = attempt.check()
        assert check_answer(attempt.task, attempt.variant, attempt.answers()) == result
        reopened = Attempt.open(REPAIR, folder)
        assert state_of(reopened) == state_of(attempt)
        assert reopened.check() == result


def test_the_only_container_of_a_pod_may_have_any_name(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/fix-a-crash", tmp_path)
    attempt.run("kubectl delete pod orders; kubectl run orders --image=postgres:17 --env=POSTGRES_PASSWORD=x")
    assert attempt.check().complete


# Scores and help, in small tasks


def scores_after(attempt: Attempt, command: str) -> tuple[int, int, bool]:
    attempt.run(command)
    attempt.check()
    return attempt.setting("earned", int), attempt.setting("best", int), attempt.setting("solved", bool)


def test_new_work_can_lower_the_score_but_not_the_best_one(tmp_path: Path) -> None:
    attempt = small_attempt(tmp_path, goal("a", points=2), goal("b"))
    assert scores_after(attempt, create("a")) == (2, 2, False)
    assert scores_after(attempt, create("b")) == (3, 3, True)
    assert scores_after(attempt, "kubectl delete configmap a") == (1, 3, True)
    attempt.start_over()
    attempt.check()
    assert attempt.setting("earned", int) == 1


@pytest.mark.parametrize(("new_goal", "is_lower"), [("a", False), ("c", True)])
def test_an_update_is_announced_once_and_never_lowers_the_score(tmp_path: Path, new_goal: str, is_lower: bool) -> None:
    scores_after(small_attempt(tmp_path), create("a"))
    goals = goal(new_goal), goal("b")
    updated = small_attempt(tmp_path, *goals)
    [notice] = updated.notices
    assert ("lower" in notice, "previous" in notice) == (is_lower, False)
    assert scores_after(updated, "true") == (1, 1, True)
    assert small_attempt(tmp_path, *goals).notices == []


def test_waiting_is_not_work_and_a_log_keeps_the_id_of_its_first_work(tmp_path: Path) -> None:
    small_attempt(tmp_path, goal("old")).do(Action("wait", seconds=1))
    attempt = small_attempt(tmp_path)
    assert (attempt.notices, attempt.setting("id", str)) == ([], "")
    attempt.run("true")
    first = attempt.setting("id", str)
    attempt.run("true")
    assert attempt.setting("id", str) == first != ""


@pytest.mark.parametrize(
    ("kind", "is_early", "retake"),
    [("practice", True, "chapter/small 3"), ("practice", False, ""), ("exercise", True, "")],
)
def test_help_before_a_lessons_success_offers_the_first_unsolved_variant(
    tmp_path: Path, kind: str, is_early: bool, retake: str
) -> None:
    attempt = small_attempt(tmp_path, type=kind)
    attempt.progress.merge({"chapter/small 2": {"solved": True}, "chapter/small 3": {"solved": False}})
    if is_early:
        attempt.record_help()
    assert attempt.retake == ""
    scores_after(attempt, create("a"))
    attempt.record_help()
    assert (attempt.retake, attempt.progress.read()[attempt.key]["helped"]) == (retake, is_early)


@pytest.mark.parametrize(("kind", "is_offered"), [("practice", True), ("exam", False)])
def test_a_revealed_solution_is_help_and_stays_available_when_new_hints_appear(
    tmp_path: Path, kind: str, is_offered: bool
) -> None:
    goals = goal("a"), goal("b", after=["a"], hints=["Look."])
    attempt = small_attempt(tmp_path, *goals, type=kind, solution=create("a", "b"))
    attempt.reveal_solution()
    scores_after(attempt, create("a"))
    assert attempt.offers_solution == attempt.had_help == is_offered


@pytest.mark.parametrize(("kind", "explained"), [("practice", ["b"]), ("exam", [])])
def test_only_the_first_failed_goal_is_explained_and_never_in_an_exam(
    tmp_path: Path, kind: str, explained: list[str]
) -> None:
    attempt = small_attempt(tmp_path, goal("a", points=2), goal("b"), goal("c"), goal("d", withheld=True), type=kind)
    attempt.run(create("a"))
    result = attempt.check(diagnoses=True)
    assert [outcome.id for outcome in result.goals if outcome.diagnosis] == list(attempt.observations()) == explained
    assert check_of(result) == (attempt.task.version, [2, 0, 0, None], 2, False)


def test_only_a_wrong_cause_is_a_miss_in_an_incident_and_it_stays_one(tmp_path: Path) -> None:
    parts = [{"type": "shell", "name": "repair"}, {"type": "choice", "name": "cause"}]
    attempt = small_attempt(tmp_path, goal("a"), question("why", after=["a"]), type="assigned incident", parts=parts)
    scores_after(attempt, "true")
    assert not attempt.is_repaired
    assert scores_after(attempt, create("a")) == (1, 1, False)
    assert (attempt.is_repaired, attempt.setting("missed", bool)) == (True, False)
    for option in ("wrong", "right"):
        attempt.choose("why", option)
        assert not attempt.is_result_current
        attempt.check()
    assert (attempt.result.complete, attempt.setting("missed", bool)) == (True, True)


def test_a_course_command_is_not_run_again_by_another_window_or_after_reopening(tmp_path: Path) -> None:
    first = small_attempt(tmp_path)
    first.run("true")
    second = small_attempt(tmp_path)
    assert first.run("course").stdout
    assert second.run("true").stdout == small_attempt(tmp_path).run("true").stdout == ""


@pytest.mark.parametrize(
    ("key", "pattern"),
    [("a/b", "a/b"), ("a/b 2", "a/b@2"), ("a/../b", "other/*"), ("../b", "other/*"), ("a/nul", "other/*")],
)
def test_a_key_becomes_a_path_only_if_both_of_its_parts_are_safe(key: str, pattern: str) -> None:
    assert attempt_path(key).match(pattern)


def test_only_a_command_or_an_edit_makes_a_task_the_last_work(attempt, tmp_path):
    assert "worked" not in attempt.summary
    attempt.run("kubectl get pods")
    other = Attempt.open("concepts/break-the-shop", tmp_path)
    other.do(Action("wait", seconds=1))
    other.check()
    assert [key for key, entry in Progress(tmp_path).read().items() if "worked" in entry] == [REPAIR]
    other.write("notes.txt", "Look at the Service.")
    assert other.summary == Progress(tmp_path).read()[other.key]
    assert other.summary["worked"] > attempt.summary["worked"]


def test_the_variant_of_an_opened_assignment_opens_the_assigned_exercise(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    Course().hand_out()
    opened("ada", tmp_path / "work")
    assigned = open_attempt(tmp_path / "work", PLACE_ID)
    attempt = Attempt.open(PLACE_ID, tmp_path / "work", seed=assigned.variant.seed)
    assert (attempt.key, attempt.instance.text) == (assigned.key, assigned.instance.text)
