"""The Raft lab: a manually stepped Raft group that is displayed and explained after each step."""

from collections.abc import Iterable, Mapping
from typing import Any

from k8scourse.kube.etcd.raft.group import Disk
from k8scourse.kube.etcd.raft.invariants import ETCD_OPTIONS, CheckedGroup
from k8scourse.kube.etcd.raft.reasons import explain_uncommitted, reason
from k8scourse.kube.etcd.raft.steps import STEPS, run_step
from k8scourse.views.consensus import drawing


class RaftLab:
    """A Raft group that you control step by step. `do` runs steps, and `script` lists them.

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
        group: CheckedGroup | None = None,
    ) -> None:
        """Create a Raft group.

        Args:
            nodes: The number of nodes, or their IDs.
            logs: The terms of each node's initial log entries, such as {1: [1, 1, 2]}.
            pre_vote: Whether to enable PreVote.
            check_quorum: Whether a leader steps down when it loses contact with a quorum.
            group: An existing group to use instead of creating one.
        """
        members = range(1, nodes + 1) if isinstance(nodes, int) else tuple(nodes)
        given = {node: tuple(terms) for node, terms in (logs or {}).items()}
        term = max((max(terms, default=0) for terms in given.values()), default=0)
        disks = {node: Disk(term, 0, terms) for node, terms in given.items()}
        options = {**ETCD_OPTIONS, "pre_vote": pre_vote, "check_quorum": check_quorum}
        self.group = group or CheckedGroup(members, disks=disks, options=options)
        self.script: list[str] = []
        self.reasons: list[str] = []
        """Explanations of what happened during the last call to `do`."""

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
        self.group.set_logger(lambda _, template, *values: self._add_reason(reason(template, values)))
        try:
            run_step(self.group, line)
        finally:
            self.group.set_logger(None)
        self.script.append(line)

    def _add_reason(self, text: str) -> None:
        if text and text not in self.reasons:
            self.reasons.append(text)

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
