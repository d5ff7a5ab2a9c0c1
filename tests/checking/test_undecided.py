"""A grade that depends on something that is not simulated is pending."""

from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.authoring.detours import Rehearsal
from k8scourse.session.actions import Action, format_log
from k8scourse.tasks.model import Task
from tests.support.checking.exercises import grade, make_exercise

CREATE = "kubectl create deployment web --image="


@pytest.fixture(scope="module")
def task(tmp_path_factory: pytest.TempPathFactory) -> Task:
    folder: Path = tmp_path_factory.mktemp("assumed")
    return make_exercise(folder, "{}", "condition: {kind: Deployment, name: web, type: Available}")


@pytest.mark.parametrize(
    ("answer", "is_pending"),
    [
        (f"{CREATE}acme/shop:1", True),
        (f"{CREATE}registry.example/made-up:1", True),
        (f"{CREATE}python:3.12 -- python -c serve", True),
        (f"{CREATE}python:3.12 -- sh -c 'while true; do python -c serve; sleep 5; done'", True),
        (f"{CREATE}busybox -- sh -c 'while true; do date; sleep 5; done'", False),
        (f"{CREATE}nginx", False),
        (f"{CREATE}busybox -- sleep 3600", False),
        (f"kubectl run test --image=acme/tools\n{CREATE}nginx", False),
        (f"{CREATE}acme/shop:1\nkubectl set image deployment/web '*=nginx'\nsleep 60", False),
    ],
)
def test_a_goal_that_needs_an_assumed_container_is_pending(task: Task, answer: str, is_pending: bool) -> None:
    rehearsal = Rehearsal(task, task.variant("1"))
    rehearsal.enter({"": answer})
    for result in (grade(task, answer), rehearsal.check()):
        assert (result.problem and result.problem.kind) == ("not simulated" if is_pending else None)
        assert result.goals[0].verdict == ("pending" if is_pending else "passed")


@pytest.mark.parametrize(
    ("check", "image", "verdict"),
    [
        ("field: {kind: Deployment, name: web, path: status.unavailableReplicas, equals: 1}", "acme/shop:1", "pending"),
        ("field: {kind: Deployment, name: web, path: spec.replicas, equals: 2}", "acme/shop:1", "failed"),
        ("field: {kind: Deployment, name: web, path: spec.replicas, equals: 1}", "acme/shop:1", "passed"),
        ("condition: {kind: Deployment, name: web, type: Available}", "photoshop:1.0", "failed"),
    ],
)
def test_only_what_rests_on_the_image_is_pending(tmp_path: Path, check: str, image: str, verdict: str) -> None:
    result = grade(make_exercise(tmp_path, "{}", check), f"{CREATE}{image}")
    assert result.goals[0].verdict == verdict
    assert (result.problem is not None and image in result.problem.text) == (verdict == "pending")


@pytest.mark.parametrize(
    ("lines", "is_pending"),
    [
        (["/usr/bin/python3 make.py > web.yaml", "kubectl apply -f web.yaml"], True),
        (["jsonnet web.jsonnet | kubectl apply -f -"], True),
        (["kubectl plugin list"], True),
        (["kubeclt apply -f web.yaml", "cls"], False),
        (["yq --version", f"{CREATE}nginx"], False),
    ],
)
def test_a_missing_program_makes_a_script_pending_but_not_a_log_whose_author_saw_it_fail(
    task: Task, lines: list[str], is_pending: bool
) -> None:
    problem = grade(task, "\n".join(lines)).problem
    assert (problem and problem.kind) == ("not simulated" if is_pending else None)
    assert grade(task, format_log([Action("line", line) for line in lines])).problem is None


@pytest.mark.parametrize(("named", "verdicts"), [("web", ["failed", "failed"]), ("other", ["pending", "failed"])])
def test_an_unknown_image_is_wrong_where_a_goal_names_the_right_one(
    task: Task, named: str, verdicts: list[str]
) -> None:
    image = {"kind": "Deployment", "name": named, "path": "spec.template.spec.containers[0].image", "equals": "nginx"}
    goals = [*task.raw["goals"], {"id": "image", "goal": "It runs `nginx`.", "expect": [{"field": image}]}]
    result = grade(replace(task, raw={**task.raw, "goals": goals}), f"{CREATE}acme/ngnix:1")
    assert [goal.verdict for goal in result.goals] == verdicts
    assert bool(result.problem) == ("pending" in verdicts)


@pytest.mark.parametrize(
    ("script", "verdict"),
    [
        ("while true; do echo tick >> /log; sleep 5; done", "passed"),
        ("while true; do echo tick > /log; sleep 5; done", "failed"),
        ("for i in $(seq 1 1000000); do echo $i >> /log; sleep 5; done", "pending"),
        ("while true; do uptime >> /log; sleep 5; done", "pending"),
    ],
)
def test_a_failure_is_undecided_if_a_part_of_the_command_was_skipped(tmp_path: Path, script: str, verdict: str) -> None:
    count = {"do": [{"run": "1m"}, {"shell": "kubectl exec p -- cat /log | wc -l"}], "goal": "The log of `p` grows."}
    task = make_exercise(tmp_path, "{}", goals=[{**count, "expect": [{"output": {"matches": r"\d\d\s*"}}]}])
    result = grade(task, f"kubectl run p --image=busybox -- sh -c '{script}'")
    assert (result.goals[0].verdict, result.problem is not None) == (verdict, verdict == "pending")


@pytest.mark.parametrize(
    ("patch", "replicas", "verdict"),
    [
        ("{}", 1, "failed"),
        ('{"trafficDistribution": "PreferClose"}', 1, "pending"),
        ('{"trafficDistribution": "PreferClose"}', 2, "passed"),
    ],
)
def test_an_ignored_field_makes_only_a_failure_undecided(
    tmp_path: Path, patch: str, replicas: int, verdict: str
) -> None:
    task = make_exercise(tmp_path, "{}", "field: {kind: Deployment, name: web, path: status.readyReplicas, equals: 2}")
    script = [f"{CREATE}nginx --replicas={replicas}", "kubectl expose deployment web --port=80"]
    result = grade(task, "\n".join([*script, f"kubectl patch service web -p '{{\"spec\": {patch}}}'"]))
    assert result.goals[0].verdict == verdict
