"""Operates a workbench through its messages, as the page does."""

from pathlib import Path
from typing import Any

from k8scourse.course import Attempt
from k8scourse.widgets import TaskWorkbench
from k8scourse.widgets.workbench import BaseWorkbench
from tests.support.small_tasks import small_attempt


class View:
    """Keeps the state that a browser would."""

    def __init__(self, workbench: BaseWorkbench) -> None:
        self.workbench = workbench
        self.state = dict(workbench.initial)

    def send(self, kind: str, **content: Any) -> dict[str, Any]:
        response = self.workbench.message_handlers()[kind]({**content, "known": self.state["versions"]})
        self.state |= response
        return response

    def run(self, line: str) -> dict[str, Any]:
        return self.send("act", action=["line", line])

    def check(self) -> dict[str, Any]:
        """Select Check, and return the task once it has its verdict."""
        self.send("check")
        while self.state["task"].get("is_checking"):
            self.send("update")
        return self.state["task"]

    def wait_until_current(self) -> dict[str, Any]:
        while self.state["stale"]:
            self.send("update")
        return self.state["task"]


def open_task(name: str, folder: Path) -> View:
    return View(TaskWorkbench(Attempt.open(name, folder)))


def elapsed(state: dict[str, Any]) -> int:
    return state["seconds"] - state["started"]


def verdicts(task: dict[str, Any]) -> list[str]:
    return [goal["verdict"] for goal in task["goals"]]


def open_small(folder, *goals, **more) -> View:
    return View(TaskWorkbench(small_attempt(folder, *goals, **more)))
