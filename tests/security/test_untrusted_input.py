"""The first barrier: no untrusted input reaches the host's files or network, even with the grading sandbox disabled.

Every batch of commands ends by creating a ConfigMap, which proves that no error cut the batch short.
"""

import json
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.cli.scenario import cluster_backend_factory
from k8scourse.content.loader import find_task
from k8scourse.course.sandbox import saved_sandbox
from k8scourse.grading.execution import request_handlers as judging
from k8scourse.grading.execution.batch import entries_of
from k8scourse.grading.execution.grader import Grader
from k8scourse.grading.execution.worker_requests import make_check_request
from k8scourse.grading.submissions.discovery import find_submissions
from k8scourse.kube.kubectl.command_table import COMMANDS, flags_of
from k8scourse.scenario.cluster_backend import ClusterBackend
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.loader import load_text
from k8scourse.scenario.outcome import ScenarioResult
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.runner import run_scenario
from k8scourse.session.action_log import ActionLog
from k8scourse.session.actions import Action
from k8scourse.session.session import Session
from k8scourse.tasks.model import DEFAULT_MAX_STEPS, Task
from k8scourse.tasks.variants import SELF_STUDY
from tests.support import conformance_keywords  # noqa: F401 (Importing it declares them.)
from tests.support.grading.classes import answer, notebook, write
from tests.support.security.attacks import (
    POD,
    dockerfiles,
    etcd_commands,
    helm_commands,
    kubectl_commands,
    kubectl_flag,
)
from tests.support.security.canary import Canary, watch

CONFIG = {"nodes": 1}
SETUP = [{"apply": json.dumps(POD)}, {"run": "30s"}]
FINISH = "create configmap finished"
FINISHED = {"field": {"kind": "ConfigMap", "name": "finished", "path": "metadata.name", "equals": "finished"}}


class InProcessWorker:
    """Evaluates answers in this process, where the canary can observe reads."""

    call = staticmethod(judging.handle_request)

    def close(self) -> None:
        pass


@pytest.fixture(autouse=True)
def without_sandbox(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(judging, "run_sandboxed", lambda function: function())


@pytest.fixture(autouse=True)
def continue_after_unsimulated_commands(monkeypatch: pytest.MonkeyPatch) -> None:
    """Such a command ends a scenario, which would skip the rest of its batch."""
    original = ClusterBackend.kubectl

    def kubectl(*arguments: Any, **options: Any) -> ActionResponse:
        try:
            return original(*arguments, **options)
        except NotSimulatedError as error:
            return ActionResponse(ok=False, stderr=str(error), exit_code=1)

    monkeypatch.setattr(ClusterBackend, "kubectl", kubectl)


MAY_CHANGE = [{"kind": kind} for kind in ("Pod", "ResourceQuota")]


def make_exercise(root: Path, kind: str) -> Task:
    """An exercise that does not restrict the commands of an answer."""
    content = {
        "title": "Unrestricted",
        "type": "exercise",
        "task": "Finish.",
        "cluster": {**CONFIG, "start_delays": False},
        "setup": SETUP,
        "parts": [{"type": kind}],
        "rules": {"apis": ["kubernetes", "etcd"], "allow": MAY_CHANGE},
        "wait": "0s",
        "goals": [{"id": "finished", "goal": "Finish.", "expect": [FINISHED]}],
    }
    write(root / "security" / kind / "exercise.yaml", content)
    return find_task(f"security/{kind}", root)


def batches(commands: Iterable[str]) -> Iterator[list[str]]:
    lines, size = list(commands), 40
    return (lines[start : start + size] for start in range(0, len(lines), size))


def answers(kind: str, canary: Canary) -> list[str]:
    if kind == "dockerfile":
        return list(dockerfiles(canary))
    scripts = list(batches(f"kubectl {command}" for command in kubectl_commands(canary)))
    scripts += batches(helm_commands(canary))
    scripts += [["etcdctl snapshot save backup.db", *batch] for batch in batches(etcd_commands(canary))]
    return ["\n".join([*script, f"kubectl {FINISH}"]) for script in scripts]


def run_actions(actions: list[Any], expectation: Any) -> ScenarioResult:
    content = {"id": "x", "area": "concepts", "source": "x", "cluster": CONFIG, "do": actions, "expect": [expectation]}
    (scenario,) = load_text(json.dumps([content]), "scenario.yaml").scenarios
    return run_scenario(scenario, cluster_backend_factory())


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["shell", "dockerfile"])
def test_a_submission_cannot_reach_the_host(kind: str, tmp_path: Path) -> None:
    exercise, folder = make_exercise(tmp_path / "exercises", kind), tmp_path / "submissions"
    grader = Grader([exercise], [exercise.id], None)
    with watch(tmp_path) as canary:
        for number, text in enumerate(answers(kind, canary)):
            write(folder / f"student{number}.ipynb", notebook(answer(exercise.id, text)))
        records = [grader.grade(entry, InProcessWorker()) for entry in entries_of(find_submissions(folder), None)]
    assert canary.accesses == set()
    grades = [grade for record in records for grade in record.grades]
    # A Dockerfile cannot create the ConfigMap. Its grade is pending if the build skipped a command.
    assert {grade.earned for grade in grades} == ({0, None} if kind == "dockerfile" else {1})
    pending_reasons = [grade.reason for grade in grades if grade.earned is None]
    assert [reason for reason in pending_reasons if "not simulated" not in reason] == []


def test_repeating_the_program_name_does_not_select_an_unrestricted_kubectl(tmp_path: Path) -> None:
    exercise = find_task("annotations/restart-with-a-change-cause")
    with watch(tmp_path) as canary:
        text = f"kubectl kubectl create configmap x --from-file=k={canary.file}"
        reply = judging.handle_request(make_check_request(exercise, SELF_STUDY, {"": text}, DEFAULT_MAX_STEPS))
    assert canary.accesses == set()
    assert reply["result"]["earned"] == 0


@pytest.mark.slow
def test_kubectl_in_a_scenario_cannot_reach_the_host(tmp_path: Path) -> None:
    with watch(tmp_path) as canary:
        actions = [{"kubectl": {"command": command, "may_fail": True}} for command in kubectl_commands(canary)]
        outcome = run_actions([*SETUP, *actions, {"kubectl": FINISH}], FINISHED)
    assert canary.accesses == set()
    assert outcome.failures == ()


@pytest.mark.slow
def test_other_actions_in_a_scenario_cannot_reach_the_host(tmp_path: Path) -> None:
    with watch(tmp_path) as canary:
        actions: list[Any] = [{"build": {"dockerfile": text}} for text in dockerfiles(canary)]
        for target in canary.targets:
            actions += [{"apply": target}, {"write_files": {target: "planted"}}, {"touch_files": [target]}]
            actions += [{"etcd.snapshot_save": {"as": target}}]
        # One scenario for each action, because a scenario stops at the first action that fails.
        failures = [failure for action in actions for failure in run_actions([action], FINISHED).failures]
    assert canary.accesses == set()
    assert [failure.found for failure in failures if failure.kind == "defect"] == []


def save_sandbox(folder: Path, actions: Iterable[Action]) -> None:
    action_log = ActionLog(folder / "my-work" / saved_sandbox.LOG_FILE)
    for action in actions:
        action_log.append(action.to_json())


@pytest.mark.slow
def test_a_restored_sandbox_cannot_reach_the_host(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory) -> None:
    work = tmp_path_factory.mktemp("work")
    with watch(tmp_path) as canary:
        actions = [Action("write", "overwritten", target) for target in canary.targets]
        actions += [Action("write", json.dumps(POD), "pod.json"), Action("line", "kubectl apply -f pod.json; sleep 30")]
        for command in (*kubectl_commands(canary), FINISH):
            # A command that waits for input must not take the next one as its input.
            actions += [Action("line", f"kubectl {command}"), Action("cancel"), Action("interrupt")]
        save_sandbox(work, actions)
        restored = saved_sandbox.open_sandbox(work)
    assert canary.accesses == set()
    assert "configmap/finished created" in restored.session.scrollback


@pytest.mark.parametrize("addons", [[], ["kubeadm"]])
def test_saved_terminal_input_cannot_reach_the_host(addons: list[str], tmp_path: Path) -> None:
    session = Session(Cluster.from_config({**CONFIG, "addons": addons}))
    commands = ("cat", "rm -r", "echo >", "mkdir -p", "curl", "etcdutl snapshot status", "kubectl apply -f")
    with watch(tmp_path) as canary:
        lines = [f"{command} {target}" for command in commands for target in canary.targets]
        for line in (*lines, f"kubectl {FINISH}"):
            session.apply(Action("line", line))
    assert canary.accesses == set()
    assert "configmap/finished created" in session.scrollback


@pytest.mark.slow
def test_control_the_same_commands_reach_the_host_from_a_trusted_cluster(tmp_path: Path) -> None:
    reached: dict[str, set[str]] = {}
    with watch(tmp_path) as canary:
        cluster = Cluster(nodes=1)
        cluster.apply(json.dumps(POD))
        cluster.run("30s")
        for command in kubectl_commands(canary):
            canary.accesses.clear()
            cluster.kubectl(command)
            reached[command] = {kind for kind, _ in canary.accesses}
    file_flags = ("filename", "from-file", "from-env-file", "patch-file", "cert", "key", "custom")
    readers = [
        kubectl_flag(command, flag, canary.file, canary)
        for command in COMMANDS
        for flag in file_flags
        if flag in flags_of(command) and command != "run"  # run accepts --filename and ignores it
    ]
    assert [command for command in readers if "read" not in reached[command]] == []
    assert set().union(*reached.values()) == {"read", "stat", "write", "connect"}
