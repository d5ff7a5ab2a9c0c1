"""Checks whether the history of client operations on a register is linearizable.

This is the Wing and Gong algorithm with Lowe's memoization, as in Porcupine, which etcd's tests use. It searches for a
total order that is consistent with the results and with real-time order.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from k8scourse.kube.etcd.raft.group import Group
from k8scourse.kube.etcd.raft.invariants import InvariantViolationError
from k8scourse.kube.etcd.raft.raw_node import RawNode

NEVER = float("inf")
"""The return time of an operation with no response, which may take effect at any time or never."""

LINEARIZABLE = "clients see one register"


@dataclass(frozen=True, slots=True)
class Operation:
    """A write of *value*, or a read that returned it (None before any write). Times are logical."""

    is_write: bool
    value: Any
    called: float
    returned: float = NEVER

    def __str__(self) -> str:
        end = "?" if self.returned == NEVER else f"{self.returned:g}"
        return f"{'write' if self.is_write else 'read'} {self.value} [{self.called:g}, {end}]"


def linearize(history: Iterable[Operation]) -> list[Operation] | None:
    """Return a valid sequential order of the operations, or None if there is none."""
    operations = sorted(history, key=lambda one: one.called)
    everything = sum(1 << place for place, one in enumerate(operations) if one.returned != NEVER)
    # Each entry holds a bitmask of completed operations, the register value, and the order so far.
    waiting: list[tuple[int, Any, tuple[int, ...]]] = [(0, None, ())]
    seen: set[tuple[int, Any]] = {(0, None)}
    while waiting:
        done, value, order = waiting.pop()
        if done & everything == everything:
            return [operations[place] for place in order]
        # An operation cannot precede one that returned before it was called.
        ends = min(one.returned for place, one in enumerate(operations) if not done >> place & 1)
        for place, one in enumerate(operations):
            if one.called > ends:
                break
            if done >> place & 1 or not (one.is_write or one.value == value):
                continue
            found = (done | 1 << place, one.value)
            if found not in seen:
                seen.add(found)
                waiting.append((*found, (*order, place)))
    return None


def first_violation(history: Sequence[Operation]) -> Operation | None:
    """Return the first operation whose result makes the history non-linearizable, or None."""
    answered = sorted((one for one in history if one.returned != NEVER), key=lambda one: one.returned)
    for count, last in enumerate(answered, 1):
        acknowledged = set(answered[:count])
        known = [
            one if one in acknowledged else replace(one, returned=NEVER)
            for one in history
            if one.called <= last.returned
        ]
        if linearize([one for one in known if one.is_write or one in acknowledged]) is None:
            return last
    return None


class _Pending(NamedTuple):
    operation: Operation
    member: int
    node: RawNode
    """The node instance that received the request. A restarted node cannot respond to it."""
    name: str


class Clients:
    """Clients that read and write one register in a Raft group and record the operations in `history`."""

    def __init__(self, group: Group) -> None:
        self._group = group
        self._pending: list[_Pending] = []
        self._clock = 0
        self.history: list[Operation] = []

    def _tick(self) -> int:
        self._clock += 1
        return self._clock

    def write(self, node: int, value: str) -> bool:
        """Write *value* through *node*. Return False if the write is rejected immediately."""
        requested = self._group.members[node].node
        operation = Operation(True, value, self._tick())
        if requested is None or not self._group.propose(node, value):
            return False
        self._pending.append(_Pending(operation, node, requested, value))
        return True

    def read(self, node: int) -> None:
        """Request the latest value from *node*."""
        requested = self._group.members[node].node
        if requested is not None:
            operation = Operation(False, None, self._tick())
            name = f"r{operation.called}"
            self._pending.append(_Pending(operation, node, requested, name))
            self._group.read(node, name)

    def collect_responses(self) -> None:
        """Record the responses received since the last call."""
        waiting, self._pending = self._pending, []
        for one in waiting:
            member = self._group.members[one.member]
            if member.node is not one.node:
                if one.operation.is_write:
                    self.history.append(one.operation)  # The outcome is unknown.
            elif one.operation.is_write and one.name in member.values:
                self.history.append(replace(one.operation, returned=self._tick()))
            elif not one.operation.is_write and one.name in member.reads:
                seen = member.reads[one.name]
                found = replace(one.operation, value=seen[-1] if seen else None, returned=self._tick())
                self.history.append(found)
            else:
                self._pending.append(one)

    def check(self) -> None:
        """Raise InvariantViolationError if the history is not linearizable."""
        self.collect_responses()
        history = [*self.history, *(one.operation for one in self._pending if one.operation.is_write)]
        if linearize(history) is None:
            raise InvariantViolationError(LINEARIZABLE, f"{first_violation(history)} cannot be linearized")
