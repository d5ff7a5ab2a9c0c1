"""Linearizable reads: the leader confirms its leadership before responding (etcd-io/raft: read_only.go)."""

# pyright: reportIncompatibleMethodOverride=false

from typing import NamedTuple

from k8scourse.kube.etcd.raft.types import Message

SAFE = "safe"
"""A majority confirms the leader by one round of heartbeats."""
LEASE_BASED = "lease-based"
"""Relies on the leader's lease, and therefore on bounded clock drift. etcd does not use this mode."""


class PendingRead(NamedTuple):
    """A read awaiting heartbeat confirmation. *index* is the commit index when it arrived."""

    request: Message
    index: int


class ReadOnly:
    """The leader's pending reads, oldest first. Confirming one read also confirms all earlier ones."""

    __slots__ = ("acks", "option", "queue")

    def __init__(self, option: str) -> None:
        self.option = option
        self.queue: dict[str, PendingRead] = {}
        self.acks: dict[str, dict[int, bool]] = {}

    def fork(self) -> ReadOnly:
        clone = ReadOnly(self.option)
        clone.queue = self.queue.copy()
        clone.acks = {context: acks.copy() for context, acks in self.acks.items()}
        return clone

    def add(self, index: int, request: Message) -> None:
        context = request.entries[0].data
        if context not in self.queue:
            self.queue[context] = PendingRead(request, index)
            self.acks[context] = {}

    def acknowledge(self, node: int, context: str) -> dict[int, bool]:
        """Record a heartbeat response from *node* for *context* and return all acknowledgments."""
        acks = self.acks.get(context)
        if acks is None:
            return {}
        acks[node] = True
        return acks

    def advance(self, context: str) -> list[PendingRead]:
        """Remove and return the read *context* and all earlier reads."""
        if context not in self.queue:
            return []
        confirmed = []
        for name in list(self.queue):
            confirmed.append(self.queue.pop(name))
            del self.acks[name]
            if name == context:
                break
        return confirmed

    @property
    def last_context(self) -> str:
        return next(reversed(self.queue), "")
