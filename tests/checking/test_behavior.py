"""Goals and rules that judge an answer by what it does, and the validation that looks for their gaps."""

from pathlib import Path

import pytest

from k8scourse.authoring.validation import validate_task
from k8scourse.checking.behavior import linked_urls, pauses
from k8scourse.content.loader import load_solution, load_task
from k8scourse.course import Attempt
from k8scourse.kube.machinery.cron import parse_schedule
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.checking.exercises import grade

WEB = """\
kubectl apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        resources: {requests: {cpu: 100m}, limits: {cpu: 100m}}
        livenessProbe: {httpGet: {port: 80}}
EOF
"""
SYNC = "kubectl create cronjob sync --image=busybox:1.37 --schedule='0 * * * *' -- true"
CONTAINER = "kind: Deployment, name: web, path: 'spec.template.spec.containers[0]"
FIELDS = f"""
  - field: {{{CONTAINER}.image', equals: "nginx:1.27"}}
  - field: {{{CONTAINER}.resources.requests.cpu', equals: 100m}}
  - field: {{kind: Deployment, name: web, path: status.readyReplicas, equals: 1}}"""
JANUARY_FIRST = 1_767_225_600 * 10**9


def task_with(folder: Path, expect: str, solution: str, more: str = "", *, is_graded: bool = False) -> Task:
    path = folder / "apps" / ("own/exercise.yaml" if is_graded else "tasks/own.yaml")
    path.parent.mkdir(parents=True)
    indented = solution.replace("\n", "\n  ")
    task_type = "exercise" if is_graded else "practice"
    head = f"title: Own\ntype: {task_type}\ntask: Run `web` with `nginx:1.27`.\n"
    path.write_text(f"{head}{more}goals:\n- goal: It works.\n  expect: {expect}\nsolution: |\n  {indented}\n", "utf-8")
    return load_task(path, strict=True)


@pytest.mark.parametrize(
    ("old", "new", "is_solved"),
    [
        ("nginx:1.27", "docker.io/library/nginx:1.27", True),
        ("requests: {cpu: 100m}, ", "", True),
        ("httpGet: {port: 80}", "exec: {command: [curl, -f, localhost]}", True),
        ("nginx:1.27", "nginx:1.26", False),
        ("requests: {cpu: 100m}, limits: {cpu: 100m}", "limits: {cpu: 200m}", False),
        ("httpGet: {port: 80}", "exec: {command: [ls, /etc]}", False),
        ("livenessProbe: {httpGet: {port: 80}}", "command: [sleep, infinity]", False),
    ],
)
def test_a_server_must_work_in_any_spelling(tmp_path: Path, old: str, new: str, is_solved: bool) -> None:
    task = task_with(tmp_path, FIELDS, WEB, is_graded=True)
    assert grade(task, WEB.replace(old, new)).is_accepted == is_solved


def test_a_broken_rule_names_the_command_to_take_back(tmp_path: Path) -> None:
    limit = "rules: {limits: [{says: with `nginx:1.27`, rule: command}]}\n"
    task = task_with(tmp_path, "[{exists: {kind: Deployment, name: web}}]", WEB, limit, is_graded=True)
    attempt = Attempt(task, task.variant(SELF_STUDY), tmp_path)
    command = "kubectl create deployment web --image=nginx:1.27 -- sleep infinity"
    attempt.run(command)
    assert f"`{command}`" in attempt.run("course check").stdout


def test_the_probe_expectation_needs_a_probe_that_can_fail(tmp_path: Path) -> None:
    task = task_with(tmp_path, "[{probe: {kind: Deployment, name: web, type: liveness}}]", WEB)
    assert grade(task, WEB).complete
    assert not grade(task, WEB.replace("liveness", "readiness")).earned
    assert not grade(task, WEB.replace("httpGet: {port: 80}", "exec: {command: ['true']}")).earned


@pytest.mark.parametrize(
    ("schedule", "shortest", "longest"),
    [
        ("0 * * * *", "1h", "1h"),
        ("@every 30m", "30m", "30m"),
        ("0 1 * * *", "24h", "24h"),
        ("*/45 * * * *", "15m", "45m"),
        ("0 * * * 1-5", "1h", "49h"),
        ("0 * * 1-11 *", "1h", "745h"),
    ],
)
def test_a_schedule_is_judged_over_a_whole_year(schedule: str, shortest: str, longest: str) -> None:
    assert pauses(parse_schedule(schedule), JANUARY_FIRST, None) == (parse_duration(shortest), parse_duration(longest))


def test_copies_are_not_the_objects_that_were_to_be_kept(tmp_path: Path) -> None:
    create = "run web --image=nginx:1.27 --labels=app=web"
    more = f"setup: [{{kubectl: {create}}}]\nrules: {{allow: [{{kind: Pod}}]}}\n"
    task = task_with(tmp_path, "[{kept: {kind: Pod, selector: app=web}}]", "true", more)
    assert grade(task, "kubectl annotate pod web a=b").complete
    assert not grade(task, f"kubectl delete pod web; kubectl {create}").earned


def test_only_links_to_the_same_host_are_followed() -> None:
    page = '<a href="./">, <form action="orders">, <img src="data:x">, <a href="https://other.example/a">'
    assert linked_urls("https://shop.example/", page) == ["https://shop.example/orders"]


@pytest.mark.slow
def test_validation_finds_a_goal_that_takes_one_sample(tmp_path: Path) -> None:
    def errors(name: str, expect: str) -> str:
        task = task_with(tmp_path / name, expect, SYNC)
        return "\n".join(validate_task(task, load_solution(task), variants=1, is_own=True).errors)

    assert "weaker design" in errors("weak", "[{exists: {kind: CronJob, name: sync}}]")
    assert not errors("strong", "[{schedule: {kind: CronJob, name: sync, at_least_every: 1h}}]")
