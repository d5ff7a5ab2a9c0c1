"""The Raft group behind an etcd store, which tracks replication progress and quorum.

Log entries carry no data. All members share one store, and a lagging member reads it at the revision of its last
applied entry.
"""

from bisect import bisect_right
from collections.abc import Sequence
from typing import Self

from k8scourse.kube.etcd.raft.group import Group, Member
from k8scourse.kube.etcd.raft.types import LEADER, NO_NODE, ConfChange, Entry, Snapshot

TICK = 100_000_000
"""The heartbeat interval in nanoseconds. An election timeout is ten ticks."""
ELECTION_TICKS = 10
_OPTIONS = {"election_tick": ELECTION_TICKS, "pre_vote": True, "check_quorum": True, "step_down_on_removal": True}
_MAX_ELECTION_TICKS = 40 * ELECTION_TICKS
"""The maximum number of ticks to wait for an election."""
SNAPSHOT_COUNT = 10_000
"""Entries after which a member makes a snapshot of its state (--snapshot-count)."""
CATCH_UP_ENTRIES = 5_000
"""Entries kept for followers that are a little behind."""


class Replication(Group):
    """The members of an etcd cluster, with etcd's Raft options."""

    def __init__(self, members: int, revision: int, learners: int = 0) -> None:
        numbers = range(1, members + 1)
        super().__init__(numbers[: members - learners], numbers[members - learners :], options=_OPTIONS)
        self._base = revision
        self._indexes: list[int] = []
        self._revisions: list[int] = []
        self.campaign(1)
        self.settle()

    def fork(self) -> Self:
        clone = super().fork()
        clone._indexes, clone._revisions = self._indexes.copy(), self._revisions.copy()
        return clone

    # The log

    def append(self, server: int = NO_NODE) -> bool:
        """Propose an entry at member *server* (default: the leader) and return whether it was committed."""
        leader = self.leader
        if leader == NO_NODE or not self.propose(server or leader, ""):
            return False
        self.settle()
        member = self.members[leader]
        return member.node is not None and member.applied == member.raft.log.last_index

    def record_revision(self, revision: int) -> None:
        """Record the *revision* produced by the latest entry, for members that have not applied it yet."""
        newest = self.members[self.leader].applied if self.leader else 0
        if all(member.applied >= newest for member in self.members.values()):
            self._indexes.clear()
            self._revisions.clear()
            self._base = revision
        else:
            self._indexes.append(newest)
            self._revisions.append(revision)

    def revision_of(self, server: int) -> int:
        """The revision that member *server* has reached."""
        place = bisect_right(self._indexes, self.members[server].applied)
        return self._revisions[place - 1] if place else self._base

    def apply(self, member: Member, entries: Sequence[Entry]) -> None:
        for entry in entries:
            if isinstance(entry.data, ConfChange):
                member.conf_state = member.raft.apply_conf_change(entry.data)
        member.applied = entries[-1].index
        if member.applied - member.storage.snapshot.index >= SNAPSHOT_COUNT:
            self.compact(member.id)

    def compact(self, id_: int) -> None:
        member = self.members[id_]
        storage = member.storage
        term = storage.term(member.applied) or 0
        storage.snapshot = Snapshot(member.applied, term, member.conf_state, ())
        if member.applied - CATCH_UP_ENTRIES >= storage.first_index:
            storage.compact(member.applied - CATCH_UP_ENTRIES)

    # Health

    @property
    def voters(self) -> tuple[int, ...]:
        """The voters according to the most up-to-date member."""
        return max(self.members.values(), key=lambda member: member.applied).conf_state.voters

    def reaches_quorum(self, server: int) -> bool:
        """Return whether member *server* is running and connected to a quorum."""
        if self.members[server].node is None:
            return False
        voters = self.voters
        return 2 * sum(self.can_communicate(server, voter) for voter in voters) > len(voters)

    def can_communicate(self, one: int, other: int) -> bool:
        """Return whether *other* is running and connected to *one* in both directions."""
        if other not in self.members or self.members[other].node is None:
            return False
        return one == other or (self.linked(one, other) and self.linked(other, one))

    @property
    def is_settled(self) -> bool:
        """Whether the group is stable: all reachable members follow one leader, or no leader can be elected."""
        leading = [member for member in self.live if member.raft.role == LEADER]
        if not leading:
            return not any(self.reaches_quorum(member.id) for member in self.live if member.id in self.voters)
        if len(leading) > 1 or not self.reaches_quorum(leading[0].id):
            return False
        leader = leading[0]
        return all(
            member.raft.lead == leader.id and member.applied == leader.applied
            for member in self.live
            if self.can_communicate(leader.id, member.id) and member.id in leader.raft.progress
        )

    def wait(self) -> int:
        """Tick until the group is stable and return the number of ticks."""
        self.announce()
        ticks = 0
        while ticks < _MAX_ELECTION_TICKS and not self.is_settled:
            self.run_ticks(1)
            ticks += 1
        self.announce()
        return ticks
