"""An answer cell can hold commands or a manifest, whichever the exercise suggests."""

from pathlib import Path

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import find_task
from k8scourse.course import Attempt
from k8scourse.tasks.answer_cells import as_answers
from tests.support.checking.exercises import grade, make_exercise

RESTART = "annotations/restart-with-a-change-cause"
COMMANDS = """\
# The container listens on another port.
$ kubectl patch service albums --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":"http"}]'
$ kubectl set selector service albums app=albums,track=$(track)
"""
MANIFEST = """\
# kubectl apply -f answer.yaml
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, annotations: {kubernetes.io/change-cause: $(ticket)}}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {shop.example/owner: $(owner)}}
    spec:
      containers:
      - name: photo-shop
        image: photo-shop:1.0
        env: [{name: SHOP_TITLE, valueFrom: {configMapKeyRef: {name: settings, key: title}}}]
        resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 128Mi}}
        readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 5}
        lifecycle: {preStop: {sleep: {seconds: 5}}}
  replicas: 2
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "text", "is_correct"),
    [
        ("concepts/reconnect-the-gallery", COMMANDS, True),
        ("concepts/reconnect-the-gallery", COMMANDS + "kubectl delete deployment albums-preview\n", False),
        ("concepts/reconnect-the-gallery", COMMANDS.replace("$ kubectl", "k"), True),
        (RESTART, MANIFEST, True),
        (RESTART, MANIFEST + "  revisionHistoryLimit: 0\n", False),
    ],
)
def test_grader_and_workbench_accept_the_other_form_under_the_same_rules(
    tmp_path: Path, name: str, text: str, is_correct: bool
) -> None:
    task = find_task(name)
    variant = task.variant("1")
    answers = as_answers(task, text, variant)
    attempt = Attempt(task, variant, tmp_path)
    attempt.adopt(answers)
    graded = check_answer(task, variant, answers)
    assert (graded.problem, graded.complete) == (None, is_correct)
    assert attempt.check().earned == graded.earned


@pytest.mark.parametrize(
    ("name", "text", "is_pending"),
    [
        (RESTART, "kubectl get deploy web -o yaml | yq '.spec.paused=false' | kubectl replace -f -", True),
        (RESTART, "kubeclt get configmaps  # not python or yq", False),
        ("concepts/reconnect-the-gallery", "kubectl edit service albums", True),
        ("concepts/reconnect-the-gallery", COMMANDS + "kubectl get services -o yaml | yq .items", False),
        ("concepts/pod-from-nothing", "python3 generate.py | kubectl apply -f -", True),
    ],
)
def test_a_script_that_may_lose_points_to_a_missing_program_is_not_graded(
    name: str, text: str, is_pending: bool
) -> None:
    task = find_task(name)
    variant = task.variant("1")
    problem = check_answer(task, variant, as_answers(task, text, variant)).problem
    assert (problem and problem.kind) == ("not simulated" if is_pending else None)


@pytest.mark.parametrize("name", ["concepts/reconnect-the-gallery", RESTART, "distroless-images/modernize-a-build"])
@pytest.mark.parametrize("layout", ["```\n{}```", "My answer: see below.\n\n~~~yaml\n{}~~~\nIt works.", "```sh\n{}"])
def test_an_answer_in_a_markdown_fence_loses_no_points_unseen(name: str, layout: str) -> None:
    task = find_task(name)
    variant = task.variant("1")
    solution = as_answers(task, task.correct_answers(variant)[0], variant)[""]
    problem = check_answer(task, variant, {"": layout.format(solution)}).problem
    assert (problem and problem.kind) == "not simulated"


@pytest.mark.parametrize(
    ("start", "continues"),
    [("exit 0", False), ("set -e\nfalse", False), ("false", True), ("set -e\nfalse || true", True)],
)
def test_a_script_ends_where_bash_would_end_it(tmp_path: Path, start: str, continues: bool) -> None:
    parts = "parts: [{type: shell, name: a}, {type: shell, name: b}]"
    task = make_exercise(tmp_path, parts, "exists: {kind: ConfigMap, name: a}", "exists: {kind: ConfigMap, name: b}")
    answers = {"a": f"{start}\nkubectl create configmap a", "b": "false\nkubectl create configmap b"}
    result = check_answer(task, task.variant("1"), answers)
    assert [goal.verdict == "passed" for goal in result.goals] == [continues, True]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["taints/one-replica-per-node", "storage/fast-disk-quota", "network-policies/default-deny-egress"]
)
def test_a_manifest_earns_the_same_when_typed_and_at_the_workbench(name: str, tmp_path: Path) -> None:
    attempt = Attempt.open(name, tmp_path)
    task = attempt.task
    for answer in (*task.correct_answers(attempt.variant), *(wrong.answer for wrong in task.solution.wrong)):
        answers = as_answers(task, answer, attempt.variant)
        attempt.start_over()
        attempt.write("answer.yaml", answers[""])
        attempt.run("kubectl apply -f answer.yaml")
        assert attempt.check().earned == check_answer(task, attempt.variant, answers).earned


def test_a_typed_manifest_that_renames_an_object_replaces_it() -> None:
    task = find_task("network-policies/admit-the-uploaders")
    solution = as_answers(task, task.solution.solution, task.variant("1"))[""]
    assert grade(task, solution.replace("name: ", "name: new-", 1)).complete


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        "concepts/turn-into-a-sidecar",
        "distroless-images/modernize-a-build",
        "etcd/backup-and-restore",
        "on-call/incident-1",
        "project/front-page",
        "taints/taint-effects",
        "taints/one-replica-per-node",
    ],
)
def test_the_solution_of_every_form_of_task_can_be_applied(name: str, tmp_path: Path) -> None:
    Attempt.open(name, tmp_path).apply_solution()
    assert Attempt.open(name, tmp_path).check().complete
