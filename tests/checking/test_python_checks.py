"""Only a failed assertion fails a Python goal. Anything else leaves it undecided."""

from pathlib import Path
from textwrap import indent

import pytest

from k8scourse.authoring.validation import blocking_errors
from k8scourse.checking.checker import check_answer
from k8scourse.checking.result import TaskResult
from k8scourse.content.loader import load_solution
from k8scourse.course import Attempt
from k8scourse.scenario.findings import FailedAssertion
from tests.support.python_goals import SOLUTION, python_task

OTHER_GOAL = {"expect": [{"count": {"kind": "Pod", "equals": 3}}]}


def checks(body: str) -> str:
    return f"from k8scourse import expect\nRUNS = []\ndef check(cluster):\n{indent(body, '    ')}\n"


def result_of(folder: Path, body: str, answer: str = SOLUTION) -> TaskResult:
    task = python_task(folder, checks(body), {"check": "check"}, OTHER_GOAL, {"check": "check"})
    return check_answer(task, task.variant("ada"), {"": answer}, diagnoses=True)


@pytest.mark.parametrize(
    "body",
    [
        "expect.works(cluster, kind='Deployment', name='web')",
        "RUNS.append(1)\nassert RUNS == [1]",
        "cluster.delete('deployment', 'web')",
        "assert cluster.kubectl('get deployment web').ok and cluster.shell('kubectl get deployment web').ok",
        "assert cluster.kubectl('create configmap probe').ok",
    ],
)
def test_each_run_is_independent_of_the_others_and_of_the_learners_shell(tmp_path: Path, body: str) -> None:
    habits = "kubectl create configmap probe\nkubectl config set-context --current --namespace=a\nalias kubectl=false"
    assert result_of(tmp_path, body, f"{SOLUTION}\n{habits}").complete


@pytest.mark.parametrize(
    ("body", "found"),
    [
        ("assert False, 'It is wrong.'", "It is wrong."),
        ("pods = cluster.list('pods')\nassert len(pods) == 4", "Expected `len(pods) == 4`, but `len(pods)` is `3`."),
        ("a = {'y', 'x'}\nassert a and not a", "Expected `a and (not a)`, but `a` is `{'x', 'y'}`."),
        ("assert cluster.request('deployment/web', 'http://web')", "no such name"),
        ("expect.exists(cluster, kind='Service', name='web')", "Service"),
    ],
)
def test_a_failure_says_what_the_check_saw(tmp_path: Path, body: str, found: str) -> None:
    result = result_of(tmp_path, body)
    assert (result.earned, result.problem) == (1, None)
    assert found in result.goals[0].found


def test_a_failure_has_its_place_and_its_command(tmp_path: Path) -> None:
    source = (
        "def check(cluster):\n    helper(cluster)\ndef helper(cluster):\n    assert cluster.kubectl('get pod a').ok"
    )
    task = python_task(tmp_path, source)
    attempt = Attempt(task, task.variant("ada"), tmp_path)
    attempt.run(SOLUTION)
    attempt.check()
    assert attempt.runner
    [failure] = attempt.runner.failures.values()
    assert failure.place == "check:2 > helper:4"
    assert isinstance(failure.found, FailedAssertion)
    assert failure.command == "kubectl get pod a"
    assert failure.found.output and failure.found.output.exit_code == 1


PREPARATION = """cluster.kubectl('run stranger --image=busybox -- sleep 3600')
cluster.kubectl('create rolebinding kim --clusterrole=view --user=kim')
cluster.kubectl('expose deployment web --port=80 --target-port=81')
cluster.run('30s')
"""
DENY = """cluster.apply({
    'apiVersion': 'networking.k8s.io/v1', 'kind': 'NetworkPolicy', 'metadata': {'name': 'closed'},
    'spec': {'podSelector': {}},
})
"""


@pytest.mark.parametrize(
    ("body", "evidence"),
    [
        ("assert not cluster.connect('stranger', 'deployment/web', 80), 'Wrong.'", "for ingress"),
        (f"{DENY}assert cluster.connect('stranger', 'deployment/web', 80).allowed, 'Wrong.'", "closed"),
        ("assert not cluster.can_i('get', 'pods', user='kim'), 'Wrong.'", "RoleBinding default/kim"),
        (
            "assert all(cluster.can_i(verb, 'pods', user='kim') for verb in ('get', 'delete', 'list')), 'Wrong.'",
            "delete",
        ),
        (
            "page = cluster.request('stranger', 'http://web')\ncluster.kubectl('get ns')\nassert page.code, 'Wrong.'",
            "81",
        ),
        (
            "text = cluster.kubectl('get svc').stdout\ncluster.kubectl('get ns')\nassert 'db' in text, 'Wrong.'",
            "get svc",
        ),
        ("assert cluster.kubectl('get ns').ok and cluster.kubectl('get pod a').ok, 'Wrong.'", "NotFound"),
        ("assert cluster.kubectl('exec stranger -- wget -qO- web').ok, 'Wrong.'", "81"),
        ("assert not cluster.list('pods'), 'Wrong.'", ""),
        ("assert all([cluster.can_i(verb, 'pods', user='kim') for verb in ('delete', 'get')]), 'Wrong.'", ""),
    ],
)
def test_the_evidence_is_what_the_assertion_tested(tmp_path: Path, body: str, evidence: str) -> None:
    task = python_task(tmp_path, checks(PREPARATION + body))
    [goal] = check_answer(task, task.variant("ada"), {"": SOLUTION}, diagnoses=True).goals
    assert goal.diagnosis and goal.diagnosis.observed == "Wrong."
    shown = " ".join([*goal.diagnosis.reasons, *goal.diagnosis.steps, goal.diagnosis.command, goal.diagnosis.output])
    assert evidence in shown if evidence else not shown.strip()
    assert not any(word in shown for word in ("created", "exposed", "kubectl run", "get ns"))


@pytest.mark.parametrize(
    "expression",
    [
        "{name for name in NAMES}",
        "set(NAMES)",
        "frozenset(NAMES) | {'a'}",
        "dict.fromkeys(NAMES).keys() - {'z'}",
        "set().union(NAMES)",
    ],
)
def test_a_set_has_the_same_order_in_every_process(tmp_path: Path, expression: str) -> None:
    body = f"NAMES = 'hgfedcba'\nnames = {expression}\nassert ''.join(names) == 'abcdefgh' and set(names).pop() == 'a'"
    assert result_of(tmp_path, body).complete


def test_an_annotation_needs_no_import(tmp_path: Path) -> None:
    task = python_task(tmp_path, "def check(cluster: Cluster) -> None | Never: ...")
    assert check_answer(task, task.variant("ada"), {"": SOLUTION}).complete


@pytest.mark.parametrize(
    ("body", "error"),
    [
        ("{}['PRIVATE']", "KeyError: 'PRIVATE'"),
        ("cluster.get('pod', 'PRIVATE')", "ApiError"),
        ("cluster.kubectl('get pod a', check=True)", "CommandError"),
        ("raise SystemExit", "SystemExit"),
        ("import io\nio.FileIO('PRIVATE', 'w')", "PermissionError"),
        ("return False", "return nothing"),
        ("yield", "return nothing"),
        ("check(cluster)", "RecursionError"),
        ("while True:\n    try: cluster.run('0s')\n    except Exception: pass", "LoopLimitError"),
        ("any(False for _ in iter(int, 1))", "LoopLimitError"),
        ("cluster.kubectl('scale deployment web --replicas=900')", "StepLimitError"),
        ("assert cluster.shell('terraform plan').ok", "NotSimulatedError"),
        ("try: cluster.fork().shell('terraform plan')\nexcept Exception: pass", "NotSimulatedError"),
    ],
)
def test_anything_else_is_undecided_and_only_the_author_sees_why(tmp_path: Path, body: str, error: str) -> None:
    result = result_of(tmp_path, body)
    assert [goal.verdict for goal in result.goals] == ["pending", "passed", "pending"]
    assert result.problem and error in result.problem.traceback
    assert error not in str(result) and "PRIVATE" not in str(result)


def test_an_image_that_is_only_assumed_to_work_gets_no_verdict(tmp_path: Path) -> None:
    result = result_of(tmp_path, "pass", f"{SOLUTION}\nkubectl set image deployment/web nginx=example/unknown:1")
    assert result.goals[0].verdict == "pending"


def test_validation_shows_the_traceback_for_an_answer_that_lacks_an_object(tmp_path: Path) -> None:
    solution = "kubectl create configmap a"
    task = python_task(tmp_path, checks("assert cluster.get('configmap', 'a')"), solution=solution)
    [error] = blocking_errors(task, load_solution(task))
    assert 'File "checks.py", line 4, in check' in error and "expect.exists" in error


def test_validation_says_how_an_image_that_is_not_simulated_becomes_the_tasks_own(tmp_path: Path) -> None:
    source = checks("expect.works(cluster, kind='Pod', name='a')")
    solution = "kubectl run a --image=alpine/curl:3.14 -- sleep 3600"
    task = python_task(tmp_path, source, solution=solution)
    assert "write its name in `task`" in blocking_errors(task, load_solution(task))[0]
    task = python_task(tmp_path, source, solution=solution, task="Run `alpine/curl:3.14`.")
    assert check_answer(task, task.variant("ada"), {"": solution}).complete
