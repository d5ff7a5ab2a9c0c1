"""The compact format of a lesson's task, `exercises/<chapter>/tasks/<slug>.yaml`, as an exercise."""

from __future__ import annotations

import shlex
from collections.abc import Mapping
from typing import Any

from k8scourse.course.tasks.restrictions import ASPECTS

FOLDER = "tasks"

DEFAULT_WAIT = "1m"
"""How long the goals wait for the cluster, so that a Pod that is still starting does not fail one."""

_COPIED_KEYS = ("title", "task", "variables", "files", "clock", "panels", "hints", "takeaway", "diagnosis")
_ANSWER_KEYS = ("apis", "forbid", "may_change", "may_alter")
_SOLUTION_KEYS = ("solution", "alternatives", "wrong_answers", "equivalent_mutants")


def as_exercise(task: Mapping[str, Any]) -> dict[str, Any]:
    """Return the content of the equivalent exercise.yaml. Each goal is worth one point."""
    # A short task shows one thing, which is often a probe, a command or a failure.
    may_alter = [aspect for aspect in ASPECTS if aspect != "data"]
    answer = {"type": "shell", "may_alter": may_alter, **{key: task[key] for key in _ANSWER_KEYS if key in task}}
    return {
        **{key: task[key] for key in _COPIED_KEYS if key in task},
        "kind": "task",
        "minutes": task.get("minutes", 3),
        "objectives": [task["title"]],
        "points": len(task["goals"]),
        "opening": task.get("opening", []),
        "scenario": {
            "cluster": {"start_delays": True, **task.get("cluster", {"nodes": 2})},
            "needs": task.get("addons", []),
            "given": task.get("given", []),
            "do": [*task.get("setup", ()), {"answer": answer}, {"run": task.get("wait", DEFAULT_WAIT)}],
        },
        "checks": [_check(goal, number) for number, goal in enumerate(task["goals"], 1)],
    }


def _check(goal: Mapping[str, Any], number: int) -> dict[str, Any]:
    return {
        "id": f"goal-{number}",
        "points": 1,
        "success_message": goal["goal"],
        "failure_message": goal.get("feedback", ""),
        "depends_on": [f"goal-{earlier}" for earlier in goal.get("after", ())],
        **{key: goal[key] for key in ("goal", "do", "expect") if key in goal},
    }


def as_solution(task: Mapping[str, Any]) -> dict[str, Any]:
    """Return the content of the equivalent solution.yaml."""
    solution = {key: task[key] for key in _SOLUTION_KEYS if key in task}
    return {
        **solution,
        "solution": as_script(task["solution"]),
        "alternatives": [
            {"description": f"number {number}", "answer": as_script(answer)}
            for number, answer in enumerate(task.get("alternatives", ()), 1)
        ],
        "no_alternatives_reason": "Alternatives are optional in a lesson's task.",
        "wrong_answers": [
            {
                "answer": as_script(wrong["answer"]),
                "fails": [f"goal-{number}" for number in wrong["fails"]] or "rule violation",
                "misconception": wrong["misconception"],
            }
            for wrong in task.get("wrong_answers", ())
        ],
    }


def as_script(answer: str | Mapping[str, Any]) -> str:
    """Return a script for an answer that is a script, or `files` to save and commands to `run`."""
    if isinstance(answer, str):
        return answer
    files = (f"cat > {shlex.quote(path)} <<'EOF'\n{text.rstrip()}\nEOF\n" for path, text in answer["files"].items())
    return "".join(files) + answer.get("run", "")
