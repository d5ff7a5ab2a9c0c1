"""The Raft lab: a manually stepped Raft group that is displayed and explained after each step."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from copy import copy
from typing import Any

from k8scourse.kube.etcd.raft.core import Raft
from k8scourse.kube.etcd.raft.group import Disk, Group
from k8scourse.kube.etcd.raft.invariants import ETCD_OPTIONS, CheckedGroup, InvariantViolationError
from k8scourse.kube.etcd.raft.mutants import MUTANTS
from k8scourse.kube.etcd.raft.reasons import explain_uncommitted, reason
from k8scourse.kube.etcd.raft.steps import STEPS, run_step
from k8scourse.views.consensus import drawing


class RaftLab:
    """A Raft group that you control step by step. `do` runs steps, `back` undoes them, and `script` lists them.

    >>> lab = RaftLab(3)
    >>> lab.do("campaign 1", "settle").leader
    1
    """

    def __init__(
        self,
        nodes: int | Iterable[int] = 3,
        *,
        logs: Mapping[int, Iterable[int]] | None = None,
        pre_vote: bool = True,
        check_quorum: bool = True,
        rule_off: str = "",
        group: CheckedGroup | None = None,
    ) -> None:
        """Create a Raft group.

        Args:
            nodes: The number of nodes, or their IDs.
            logs: The terms of each node's initial log entries, such as {1: [1, 1, 2]}.
            pre_vote: Whether to enable PreVote.
            check_quorum: Whether a leader steps down when it loses contact with a quorum.
            rule_off: The name of a Raft safety rule to disable.
            group: An existing group to use instead of creating one.

        Raises:
            ValueError: If `rule_off` is unknown. The message lists the valid names.
        """
        if rule_off and rule_off not in MUTANTS:
            raise ValueError(f"unknown rule {rule_off!r}; choose from: {', '.join(MUTANTS)}")
        members = range(1, nodes + 1) if isinstance(nodes, int) else tuple(nodes)
        given = {node: tuple(terms) for node, terms in (logs or {}).items()}
        term = max((max(terms, default=0) for terms in given.values()), default=0)
        disks = {node: Disk(term, 0, terms) for node, terms in given.items()}
        options = {**ETCD_OPTIONS, "pre_vote": pre_vote, "check_quorum": check_quorum}
        machine = MUTANTS.get(rule_off, Raft)
        self.group = group or CheckedGroup(members, disks=disks, options=options, machine=machine)
        self.script: list[str] = []
        self.reasons: list[str] = []
        """Explanations of what happened during the last call to `do`."""
        self.broken = ""
        """The violated invariant, if any. A violation is possible only if a rule is disabled."""
        self._history: list[Group] = []

    def do(self, *lines: str) -> RaftLab:
        """Run steps in order.

        Args:
            *lines: One step per line, such as `campaign 1` or `deliver 1 3`. See `help`.

        Returns:
            This lab.

        Raises:
            StepError: If a line is not a valid step.
        """
        self.reasons = []
        for line in (line for text in lines for line in text.splitlines()):
            if line.strip() and not line.strip().startswith("#"):
                self._run_step(line.strip())
        for member in self.group.live:
            self._add_reason(explain_uncommitted(member.raft))
        return self

    def _run_step(self, line: str) -> None:
        if self.broken:
            return
        before = self.group.fork()
        self.group.set_logger(lambda _, template, *values: self._add_reason(reason(template, values)))
        try:
            run_step(self.group, line)
        except InvariantViolationError as broken:
            self.broken = str(broken)
            self._add_reason(f"Invariant violated: {broken}")
        finally:
            self.group.set_logger(None)
        self._history.append(before)
        self.script.append(line)

    def _add_reason(self, text: str) -> None:
        if text and text not in self.reasons:
            self.reasons.append(text)

    def back(self, steps: int = 1) -> RaftLab:
        """Undo the most recent steps.

        Args:
            steps: The number of steps to undo.

        Returns:
            This lab.
        """
        for _ in range(min(steps, len(self._history))):
            before = self._history.pop()
            if isinstance(before, CheckedGroup):
                self.group = before.fork()  # Forks of this lab share the history.
            self.script.pop()
        self.reasons, self.broken = [], ""
        return self

    def fork(self) -> RaftLab:
        """Return an independent copy, including the steps that `back` can undo."""
        clone = copy(self)
        clone.group, clone.script, clone._history = self.group.fork(), [*self.script], [*self._history]
        return clone

    @property
    def leader(self) -> int:
        """The ID of the running leader with the highest term, or 0 if there is none."""
        return self.group.leader

    @property
    def data(self) -> dict[str, Any]:
        """The displayed state as plain data."""
        return drawing.as_data(self.group, self.reasons)

    @staticmethod
    def help() -> str:
        """Return the available steps with their descriptions."""
        lines = ((f"{name} {step.usage}".strip(), step.help) for name, step in STEPS.items())
        return "\n".join(f"{usage:<22}{text}" for usage, text in lines)

    def __repr__(self) -> str:
        return drawing.to_text(self.data)

    def _repr_html_(self) -> str:
        return drawing.to_html(self.data)
