"""Validation finds tasks that the workbench would misjudge."""

import json
import re
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml

from k8scourse.authoring.detours import detour_errors
from k8scourse.authoring.validation import validate_task
from k8scourse.cli.main import main
from k8scourse.content.loader import find_task, load_solution, load_task
from k8scourse.tasks.variants import SELF_STUDY

REFERENCE = (Path(__file__).parents[2] / "docs" / "tasks.md").read_text("utf-8")
DOCUMENTED = yaml.safe_load(re.findall(r"```yaml\n(title: .*?)```", REFERENCE, re.DOTALL)[0])


def write_task(folder: Path, **changes: Any) -> Path:
    path = folder / "chapter" / "tasks" / "scale-up.yaml"
    path.parent.mkdir(parents=True)
    path.write_text(yaml.safe_dump({**DOCUMENTED, "type": "practice", **changes}), "utf-8")
    return path


def errors(folder: Path, **changes: Any) -> str:
    task = load_task(write_task(folder, wrong_answers=[], **changes), strict=True)
    return "\n".join(validate_task(task, load_solution(task), variants=1, mutated=0).errors)


def goal(expectation: str, *do: str) -> list[dict[str, Any]]:
    actions = {"do": [{"kubectl": command} for command in do]} if do else {}
    return [{"goal": "It works.", "expect": [yaml.safe_load(expectation)], **actions}]


@pytest.mark.slow
@pytest.mark.parametrize("level", [0, 1, 2])
def test_the_documented_task_is_found_by_file_folder_and_chapter(
    tmp_path: Path, level: int, capsys: pytest.CaptureFixture[str]
) -> None:
    path = write_task(tmp_path)
    assert main(["task", "check", str([path, *path.parents][level])]) == 0
    assert "ok   chapter/scale-up" in capsys.readouterr().out


def test_a_goal_that_time_alone_meets_is_an_error(tmp_path: Path) -> None:
    setup = [{"kubectl": "run p --image=busybox --restart=Never -- sleep 300"}]
    goals = goal("field: {kind: Pod, name: p, path: status.phase, equals: Succeeded}")
    assert "the opening state earns points" in errors(tmp_path, setup=setup, goals=goals, solution="sleep 400")


@pytest.mark.slow
def test_a_failing_command_is_an_error_unless_it_is_marked(tmp_path: Path) -> None:
    solution = DOCUMENTED["solution"] + "\nkubectl get pod missing"
    assert "has a command that fails" in errors(tmp_path / "a", solution=solution)
    assert errors(tmp_path / "b", solution=f"{solution}  # fails") == ""


@pytest.mark.slow
def test_a_goal_that_depends_on_speed_needs_a_paused_clock(tmp_path: Path) -> None:
    task = {
        "goals": goal("field: {kind: Pod, name: p, path: status.phase, equals: Running}"),
        "solution": "kubectl run p --image=busybox --restart=Never -- sleep 300",
    }
    assert "exploring and waiting cost the solution points" in errors(tmp_path / "a", **task)
    assert errors(tmp_path / "b", clock="paused", **task) == ""


def test_leftover_pods_are_not_counted_and_do_not_block_a_goals_own_pod(tmp_path: Path) -> None:
    assert errors(tmp_path, goals=goal("count: {kind: Pod, equals: 4}", "run client --image=nginx")) == ""


def test_a_pod_whose_name_is_left_to_the_learner_counts(tmp_path: Path) -> None:
    goals = goal("count: {kind: Pod, selector: app=cache, equals: 1}")
    assert errors(tmp_path, goals=goals, solution="kubectl run mine --image=redis -l app=cache") == ""


def test_a_goal_that_is_not_simulated_before_the_solution_is_an_error(tmp_path: Path) -> None:
    test = {"do": [{"shell": "kubectl get configmap mine || kubectl plugin list"}]}
    goals = [goal("exists: {kind: ConfigMap, name: mine}")[0] | test]
    assert "the untouched task" in errors(tmp_path, goals=goals, solution="kubectl create configmap mine")


@pytest.mark.slow
def test_a_failure_that_only_the_goals_of_a_milestone_have_is_an_error() -> None:
    task = find_task("project/promote")
    parts = json.loads(json.dumps(task.raw["parts"]).replace("-t my-shop:1.0 ", ""))
    broken = replace(task, raw={**task.raw, "parts": parts})
    found = detour_errors(broken, broken.variant(SELF_STUDY), load_solution(task), is_thorough=False)
    assert "my-shop:1.0" in next(found)
