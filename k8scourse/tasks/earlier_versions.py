"""Restores a task as it was handed out before its checks changed.

A version is a digest of what the task asks, so it also proves that the restored task is the one that learners had.
"""

from collections.abc import Iterator
from dataclasses import replace
from functools import lru_cache

from k8scourse.kube.machinery.fieldpath import remove_path, set_path
from k8scourse.scenario.diagnostics import Violation
from k8scourse.tasks.model import Task

_KEY = "earlier_versions"


def earlier_versions(task: Task) -> list[str]:
    """Return the versions that `at_version` can restore."""
    return list(task.raw.get(_KEY, ()))


@lru_cache(maxsize=256)  # Starting states and results are cached for each object.
def at_version(task: Task, version: str) -> Task:
    """Return a task with the checks of one of its `earlier_versions`."""
    raw = task.raw
    for path, value in task.raw[_KEY][version].items():
        raw = remove_path(raw, path) if value is None else set_path(raw, path, value)
    return replace(task, raw=raw)


def version_violations(task: Task) -> Iterator[Violation]:
    """Yield the entries of `earlier_versions` that do not restore their version."""
    for version in earlier_versions(task):
        if problem := _problem(task, version):
            yield Violation((_KEY, version), True, problem)


def _problem(task: Task, version: str) -> str:
    remedy = "list every field that has changed, with the value that it had"
    try:
        earlier = at_version(task, version)
        if earlier.version != version:
            return f"leads to version {earlier.version}; {remedy}"
    except (ValueError, LookupError, TypeError, AttributeError) as error:
        return f"does not fit the task ({error}); {remedy}"
    if earlier.points != task.points or earlier.raw.get("variables") != task.raw.get("variables"):
        return "has other points or variables; remove it, and list the task under `regrade` in its assignment"
    return ""
