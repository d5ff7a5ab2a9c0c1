"""Restores a task as it was handed out before its checks changed.

A version is a digest of what the task asks, so it also proves that the restored task is the one that learners had.
The author lists what has changed in the task's file, or for a built-in task in `upgrades`.
The earlier Python checks come from the course's records.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import lru_cache
from typing import Any

from k8scourse.kube.machinery.fieldpath import remove_path, set_path
from k8scourse.scenario.diagnostics import Violation
from k8scourse.tasks.model import Task
from k8scourse.tasks.solution import goal_id
from k8scourse.upgrades.earlier_versions import built_in_versions

_KEY = "earlier_versions"
_CHECK_KEYS = ("check", "code", "variant")


def earlier_versions(task: Task) -> list[str]:
    """Return the versions that `at_version` can restore."""
    recorded = _recorded_checks(task)
    if _KEY in task.raw and not (task.checks or recorded):
        return list(task.raw[_KEY])
    candidates = [version for version in dict.fromkeys([*_listed(task), *recorded]) if version != task.version]
    return [version for version in candidates if _is_restored(task, version)]


def _listed(task: Task) -> Mapping[str, Mapping[str, Any]]:
    return task.raw[_KEY] if _KEY in task.raw else built_in_versions(task.source_id)


def _is_restored(task: Task, version: str) -> bool:
    try:
        return at_version(task, version).version == version
    except ValueError, LookupError, TypeError, AttributeError:  # A teacher's task has the ID of a built-in one.
        return False


@lru_cache(maxsize=256)  # Starting states and results are cached for each object.
def at_version(task: Task, version: str) -> Task:
    """Return a task with the checks of one of its `earlier_versions`."""
    raw = task.raw
    for path, value in _listed(task).get(version, {}).items():
        raw = remove_path(raw, path) if value is None else set_path(raw, path, value)
    raw = {**raw, "goals": [goal if "check" in goal else _without_code(goal) for goal in raw["goals"]]}
    return with_python_checks(replace(task, raw=raw), _recorded_checks(task).get(version, {}))


def _without_code(goal: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in goal.items() if key not in _CHECK_KEYS}


def python_checks(task: Task) -> dict[str, Any]:
    """Return what each Python goal has from checks.py, by the goal's ID."""
    goals = task.raw["goals"]
    numbered = [(number, goal) for number, goal in enumerate(goals, 1) if "code" in goal]
    return {goal_id(goals, number): {key: goal[key] for key in _CHECK_KEYS} for number, goal in numbered}


def with_python_checks(task: Task, checks: Mapping[str, Any]) -> Task:
    """Return a task whose goals have the result of an earlier `python_checks`."""
    if not checks:
        return task
    goals = task.raw["goals"]
    restored = [{**goal, **checks.get(goal_id(goals, number), {})} for number, goal in enumerate(goals, 1)]
    return replace(task, raw={**task.raw, "goals": restored})


@lru_cache(maxsize=256)
def _recorded_checks(task: Task) -> dict[str, Mapping[str, Any]]:
    entries = [entry for latest in task.assigned.values() for entry in (*latest.earlier, latest)]
    return {entry.version: entry.checks for entry in entries if entry.checks}


def version_violations(task: Task) -> Iterator[Violation]:
    """Yield the entries of `earlier_versions` that do not restore their version."""
    for version in task.raw.get(_KEY, ()):
        if problem := _problem(task, version):
            yield Violation((_KEY, version), True, problem)


def _problem(task: Task, version: str) -> str:
    remedy = "list every field that has changed, with the value that it had"
    try:
        earlier = at_version(task, version)
        # Only the course's records know whether checks.py has changed too.
        if earlier.version != version and not task.checks:
            return f"leads to version {earlier.version}; {remedy}"
    except (ValueError, LookupError, TypeError, AttributeError) as error:
        return f"does not fit the task ({error}); {remedy}"
    if earlier.points != task.points or earlier.raw.get("variables") != task.raw.get("variables"):
        return "has other points or variables; remove it, and list the task under `regrade` in its assignment"
    return ""
