"""Reads from a saved log the states at which the learner asked for Check, including those that they undid later.

The log is untrusted. Its marks only say where to look, and every state is checked again.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any, TypedDict

from k8scourse.checking.diagnosis.command_lines import only_reads
from k8scourse.course.attempts.attempt import REQUESTED_CHECK
from k8scourse.grading.sanitize import digest
from k8scourse.grading.submissions.attempt_logs import carried_actions
from k8scourse.session.action_log import ActionLog, Record, has_work
from k8scourse.session.actions import Action, check_limits, merged
from k8scourse.tasks.model import Task

MAX_STATES = 30
"""The number of different Checks that are read from one log."""

Log = list[list[Any]]
"""Actions in their JSON form."""

_HELP_COMMAND = re.compile(r"\s*course\s+(check|hint|fix|solution|explain)\b[\w /.-]*")


class History(TypedDict):
    """One learner's way through one task.

    Attributes:
        checked: The states to look at, oldest first.
        solved: The state that first solved the task, which needs no look, or None.
        help: The most help that came before the first success: "solution", "hints" or "".
    """

    checked: list[Log]
    solved: Log | None
    help: str


def read_history(content: bytes, task: Task, *, is_solved: bool) -> History:
    """Read a log file.

    Args:
        content: The file.
        task: Its task.
        is_solved: Whether the grader has given it full points. What follows the first success is then an experiment,
            and no mistake. Otherwise, the final state is the last one to look at.

    Raises:
        ActionError: If a state exceeds the limits of a log.
    """
    states = _States(ends_at_success=is_solved)
    action_log = ActionLog.from_bytes(content, states.watch)
    checked = states.checked
    last = action_log.actions if states.solved is None else states.solved
    checked.pop(_work_of(last), None)
    logs = [*checked.values(), *([last] if has_work(last) and not is_solved else [])]
    carried = carried_actions(task, action_log.settings)
    return {
        "checked": [_as_json([*carried, *log]) for log in logs],
        "solved": _as_json([*carried, *last]) if is_solved else None,
        "help": states.help,
    }


@dataclass
class _States:
    """Collects the states while a log is read."""

    ends_at_success: bool
    checked: dict[str, list[Action]] = field(default_factory=dict)
    solved: list[Action] | None = None
    help: str = ""

    def watch(self, record: Record, action_log: ActionLog) -> None:
        if self.solved is not None:
            return
        match record:
            case ["set", "solved", True] if self.ends_at_success:
                self.solved = list(action_log.actions)
            case ["set", "solution", True]:
                self.help = "solution"
            case ["set", "helped", True]:
                self.help = self.help or "hints"
            case ["set", name, _] if name == REQUESTED_CHECK:
                self._add(action_log.actions)
            # A Check that was typed counts, also if no setting marks it.
            case ["line", text] if text.split()[:2] == ["course", "check"]:
                self._add(action_log.actions)

    def _add(self, actions: list[Action]) -> None:
        if len(self.checked) < MAX_STATES and (work := _work_of(actions)) != _work_of(()):
            self.checked[work] = list(actions)


def _is_help(action: Action) -> bool:
    return action.kind == "note" or (action.kind == "line" and bool(_HELP_COMMAND.fullmatch(action.text)))


def _work_of(actions: Iterable[Action]) -> str:
    """Return a digest that waiting, looking around and asking for help do not change."""
    work = []
    for action in actions:
        # What runs inside a container may change it.
        is_look = action.kind == "line" and only_reads(action.text) and "exec" not in action.text.split()
        if not (is_look or _is_help(action) or action.kind in ("wait", "poll", "interrupt")):
            work.append(action.to_json())
    return digest(work)


def _as_json(actions: list[Action]) -> Log:
    check_limits(actions)
    return [action.to_json() for action in merged(action for action in actions if not _is_help(action))]
