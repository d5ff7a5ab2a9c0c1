"""Raft's safety properties, checked after every step (figure 3 of the Raft paper).

The checks cover election safety, log matching, state machine safety, and monotonic terms. Together, they imply leader
completeness.
"""

from collections.abc import Mapping, Sequence
from typing import Any, Self

from k8scourse.errors import K8sCourseError
from k8scourse.kube.etcd.raft.core import Raft
from k8scourse.kube.etcd.raft.group import Disk, Group, Member
from k8scourse.kube.etcd.raft.ready import Ready
from k8scourse.kube.etcd.raft.types import LEADER, Entry


class InvariantViolationError(K8sCourseError, AssertionError):
    """A Raft safety property was violated. *invariant* names the property."""

    def __init__(self, invariant: str, found: str) -> None:
        super().__init__(f"{invariant}: {found}")
        self.invariant = invariant


ELECTION_SAFETY = "at most one leader a term"
LOG_MATCHING = "logs that agree on an entry agree before it"
STATE_MACHINE_SAFETY = "an applied entry is never replaced"
MONOTONIC_TERMS = "terms never go back"


class CheckedGroup(Group):
    """A group that raises InvariantViolationError as soon as a safety property is violated."""

    def __init__(
        self,
        voters: Sequence[int],
        learners: Sequence[int] = (),
        *,
        disks: Mapping[int, Disk] | None = None,
        options: Mapping[str, Any] | None = None,
        machine: type[Raft] = Raft,
        fsync: bool = True,
    ) -> None:
        self.leaders: dict[int, int] = {}
        self.terms: dict[int, int] = {}
        self.known: dict[tuple[int, int], tuple[int, Any]] = {}
        self.applied: dict[int, Entry] = {}
        super().__init__(voters, learners, disks=disks, options=options, machine=machine, fsync=fsync)
        for member in self.members.values():
            storage = member.storage
            self._check_entries(member, storage.entries(storage.first_index, storage.last_index + 1))

    def fork(self) -> Self:
        clone = super().fork()
        clone.leaders, clone.terms = self.leaders.copy(), self.terms.copy()
        clone.known, clone.applied = self.known.copy(), self.applied.copy()
        return clone

    def _handle(self, member: Member) -> None:
        super()._handle(member)
        if member.node is None or member.id in self.stalled:
            return  # The invariants apply only to persisted state.
        term = member.raft.term
        if term < self.terms.get(member.id, 0):
            raise InvariantViolationError(
                MONOTONIC_TERMS, f"node {member.id} was in term {self.terms[member.id]}, now in {term}"
            )
        self.terms[member.id] = term
        if member.raft.role == LEADER and self.leaders.setdefault(term, member.id) != member.id:
            raise InvariantViolationError(
                ELECTION_SAFETY, f"{self.leaders[term]} and {member.id} are both leaders in term {term}"
            )

    def write(self, member: Member, ready: Ready) -> None:
        super().write(member, ready)
        self._check_entries(member, ready.entries)

    def _check_entries(self, member: Member, entries: Sequence[Entry]) -> None:
        for entry in entries:
            before = member.storage.term(entry.index - 1) or 0
            known = self.known.setdefault((entry.index, entry.term), (before, entry.data))
            if known != (before, entry.data):
                found = (
                    f"entry {entry.term}/{entry.index} of node {member.id} is {(before, entry.data)}, elsewhere {known}"
                )
                raise InvariantViolationError(LOG_MATCHING, found)

    def apply(self, member: Member, entries: Sequence[Entry]) -> None:
        for entry in entries:
            if self.applied.setdefault(entry.index, entry) != entry:
                found = f"node {member.id} applies {entry}, another one applied {self.applied[entry.index]}"
                raise InvariantViolationError(STATE_MACHINE_SAFETY, found)
        super().apply(member, entries)


_OPTIONS = {"election_ticks": "election_tick", "heartbeat_ticks": "heartbeat_tick"}
ETCD_OPTIONS = {"pre_vote": True, "check_quorum": True, "step_down_on_removal": True}
"""etcd's defaults since 3.5."""


def build_group(config: Mapping[str, Any]) -> CheckedGroup:
    """Build the group described by `cluster.raft`. It raises InvariantViolationError if an invariant is violated."""
    given: Mapping[str, Any] = config.get("options") or {}
    options: dict[str, Any] = {_OPTIONS.get(name, name): value for name, value in given.items()}
    disks = {
        int(node): Disk(state["term"], state.get("vote") or 0, tuple(state["log"]), state.get("commit", 0))
        for node, state in (config.get("state") or {}).items()
    }
    return CheckedGroup(config["nodes"], config.get("learners") or (), disks=disks, options={**ETCD_OPTIONS, **options})
