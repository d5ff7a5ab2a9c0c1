"""Replays an answer step by step, and records the terminal and the cluster for an instructor."""

import re
from collections.abc import Mapping
from typing import Any

from k8scourse.api import Cluster
from k8scourse.checking.checker import log_of
from k8scourse.checking.net_change import object_diff
from k8scourse.checking.objects import object_title
from k8scourse.checking.task_session import TaskSession
from k8scourse.kube.machinery.objects import Object
from k8scourse.session.actions import Action, ActionError
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant

MAX_PICTURES = 200
"""The number of steps, counted from the last, that have a picture of the cluster."""
MAX_CHANGES = 20
MAX_TEXT_LENGTH = 6000
"""The number of characters that are kept of a step's output, and of each difference."""

_ANSI = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]")


def replay(task: Task, variant: Variant, answers: Mapping[str, str]) -> list[dict[str, Any]]:
    """Return the starting state, and the state after each command and each saved file.

    A step includes the time that passes before the next one, so it shows what the learner saw when they went on.

    Returns:
        For each step, its `title`, its terminal `output`, the `changes` that the learner made to objects as pairs of a
        sentence and a unified diff, and the `picture` of the cluster as HTML.
    """
    log = log_of(task, variant, answers)
    session = TaskSession(task, variant, log)
    changes = _Changes(session.cluster)
    session.cluster.control.add_listener(changes)
    steps: list[dict[str, Any]] = []
    title, output = "Starting state", session.scrollback
    remaining = sum(action.kind in ("line", "write") for action in log)
    for action in log:
        if action.kind == "write" or (action.kind == "line" and session.terminal.idle):
            steps.append(_step(title, output, changes, session.cluster if remaining < MAX_PICTURES else None))
            title = f"Saved {action.target}" if action.kind == "write" else action.text
            output = ""
        remaining -= action.kind in ("line", "write")
        output += _echo(action, session)
        try:
            output += _line(session.apply(action))
        except (ActionError, StepLimitError) as error:
            return [*steps, _step(title, f"{output}The replay ends here: {error}\n", changes, None)]
    return [*steps, _step(title, output, changes, session.cluster)]


def _echo(action: Action, session: TaskSession) -> str:
    if action.kind == "line":
        return f"{session.terminal.prompt}{action.text}\n"
    if action.kind in ("write", "edit"):
        text = "".join(f"  {line}\n" for line in action.text.splitlines())
        return f"# Saved {action.target or 'in the editor'}:\n{text}"
    return "^C\n" if action.kind == "interrupt" else ""


def _line(text: str) -> str:
    return text and text.removesuffix("\n") + "\n"


def _step(title: str, output: str, changes: _Changes, cluster: Cluster | None) -> dict[str, Any]:
    picture = ""
    if cluster is not None and "kube-apiserver" in cluster.view.config.components:
        picture = cluster.show().html
    output = _shorten(_ANSI.sub("", output))
    return {"title": title[:200], "output": output, "changes": changes.take(), "picture": picture}


def _shorten(text: str) -> str:
    half = MAX_TEXT_LENGTH // 2
    return text if len(text) <= MAX_TEXT_LENGTH else f"{text[:half]}\n[shortened]\n{text[-half:]}"


class _Changes:
    """A storage listener that collects the writes of the learner, and not those of controllers."""

    def __init__(self, cluster: Cluster) -> None:
        self._view = cluster.view
        self._writes: list[tuple[Object | None, Object | None]] = []

    def changed(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        if not (self._view.current_component or group_resource.startswith("events")):
            self._writes.append((old, new))

    def take(self) -> list[tuple[str, str]]:
        """Describe the writes since the last call."""
        writes, self._writes = self._writes, []
        described = [_describe(old, new) for old, new in writes[:MAX_CHANGES]]
        return described + ([(f"{len(writes) - MAX_CHANGES} more changes", "")] if writes[MAX_CHANGES:] else [])


def _describe(old: Object | None, new: Object | None) -> tuple[str, str]:
    name = object_title(new or old or {})
    if new is None or ("deletionTimestamp" in new["metadata"] and "deletionTimestamp" not in (old or new)["metadata"]):
        return f"Deleted {name}", ""
    return f"{'Created' if old is None else 'Changed'} {name}", _shorten(object_diff(old, new))
