"""A Raft group on a simulated network with crashes, partitions, and in-flight messages.

The group advances only through explicit calls, such as a tick, a delivery, or a crash. Messages are delivered at most
once, and in order on each link. `Member.values` holds each node's applied state.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Self

from k8scourse.errors import K8sCourseError
from k8scourse.kube.etcd.raft.config import Options
from k8scourse.kube.etcd.raft.core import Raft
from k8scourse.kube.etcd.raft.log import Logger
from k8scourse.kube.etcd.raft.raw_node import RawNode, StepRejectedError
from k8scourse.kube.etcd.raft.ready import Ready
from k8scourse.kube.etcd.raft.storage import Storage
from k8scourse.kube.etcd.raft.types import (
    LEADER,
    NO_HARD_STATE,
    NO_NODE,
    NO_SNAPSHOT,
    ConfChange,
    ConfState,
    Entry,
    HardState,
    Message,
    ProposalDroppedError,
    Snapshot,
)

NO_MEMBERS = ConfState()
_MAX_UNSYNCED_WRITES = 8
"""The number of writes after which the operating system flushes to disk without an fsync."""
_MAX_ROUNDS = 10_000


class EndlessExchangeError(K8sCourseError, ValueError):
    """A group does not settle, which only a wrong `machine` can cause."""


@dataclass(slots=True)
class Member:
    """A node and its disk. A crash clears `node`, which holds all in-memory state.

    Attributes:
        values: The applied values in order, persisted like the log.
        refused: The number of appends that it has rejected.
        reads: The values returned by each completed read, keyed by read name.
    """

    id: int
    storage: Storage
    node: RawNode | None
    applied: int = 0
    values: list[Any] = field(default_factory=list)
    conf_state: ConfState = NO_MEMBERS
    reads: dict[str, tuple[Any, ...]] = field(default_factory=dict)
    waiting_reads: list[tuple[int, str]] = field(default_factory=list)
    refused: int = 0
    synced: Member | None = None
    """The state that survives a power failure when fsync is disabled."""
    writes: int = 0
    """The number of writes since `synced` was saved."""

    @property
    def raft(self) -> Raft:
        """The state machine of a live member."""
        if self.node is None:
            raise ValueError(f"member {self.id} is down")
        return self.node.raft

    def fork(self) -> Member:
        """Return an independent copy."""
        node = self.node.fork() if self.node is not None else None
        storage = node.raft.log.storage if node is not None else self.storage.fork()
        return Member(
            self.id,
            storage,
            node,
            self.applied,
            self.values.copy(),
            self.conf_state,
            self.reads.copy(),
            self.waiting_reads.copy(),
            self.refused,
        )


@dataclass(frozen=True, slots=True)
class Disk:
    """A node's initial persistent state. *terms* lists the term of each log entry, starting at index 1."""

    term: int = 0
    vote: int = NO_NODE
    terms: tuple[int, ...] = ()
    commit: int = 0

    def write(self, conf_state: ConfState) -> Storage:
        """Return a Storage with this state. Each entry's value is "INDEX.TERM"."""
        storage = Storage()
        storage.snapshot = Snapshot(conf_state=conf_state)
        storage.append([Entry(term, index, data=f"{index}.{term}") for index, term in enumerate(self.terms, 1)])
        storage.hard_state = HardState(self.term, self.vote, self.commit)
        return storage


class Proposal(NamedTuple):
    """A client's write, and whether its node accepted it."""

    value: Any
    accepted: bool
    earlier: int
    """The number of writes that had been applied before it."""


class Group:
    """The members, links, and in-flight messages of a Raft group.

    Args:
        options: The Raft options for every member, without the ID.
        machine: The state machine class. Tests pass a `Raft` subclass that disables a rule.
        fsync: Whether members wait for writes to reach the disk. False corresponds to etcd's --unsafe-no-fsync.
    """

    def __init__(
        self,
        voters: Sequence[int],
        learners: Sequence[int] = (),
        *,
        disks: Mapping[int, Disk] | None = None,
        options: Mapping[str, Any] | None = None,
        machine: type[Raft] = Raft,
        logger: Logger | None = None,
        fsync: bool = True,
    ) -> None:
        self.fsync = fsync
        self.revision = 0
        """Counts the calls of `announce`."""
        self.observer: Callable[[Sequence[Message]], None] | None = None
        self.last_proposal: Proposal | None = None
        self.stalled: set[int] = set()
        self.first_config = ConfState(tuple(sorted(voters)), tuple(sorted(learners)))
        self.options = dict(options or {})
        self.machine = machine
        self.logger = logger
        self.members: dict[int, Member] = {}
        self.in_flight: list[Message] = []
        self.cuts: set[tuple[int, int]] = set()
        self.groups: tuple[frozenset[int], ...] = ()
        self.ever_cut_off: frozenset[int] = frozenset()
        """The nodes that a partition or a cut has separated from a majority at some time."""
        for id_ in sorted([*voters, *learners]):
            self.add_member(id_, (disks or {}).get(id_, Disk()))

    def fork(self) -> Self:
        """Return an independent copy without a logger or an observer."""
        clone = type(self).__new__(type(self))
        clone.__dict__.update(self.__dict__)
        clone.logger = None
        clone.observer = None
        clone.members = {id_: member.fork() for id_, member in self.members.items()}
        clone.in_flight = self.in_flight.copy()
        clone.cuts = self.cuts.copy()
        clone.stalled = self.stalled.copy()
        return clone

    def announce(self, messages: Sequence[Message] = ()) -> None:
        """Tell the observer that the group has changed, or that *messages* are about to arrive."""
        self.revision += 1
        if self.observer is not None:
            self.observer(messages)

    def set_logger(self, logger: Logger | None) -> None:
        """Send the members' subsequent log messages to *logger*."""
        self.logger = logger
        for member in self.live:
            member.raft.logger = member.raft.log.logger = logger

    def add_member(self, id_: int, disk: Disk | None = None) -> None:
        """Start a node with the initial configuration. A new node joins only through a configuration change."""
        storage = (disk or Disk()).write(self.first_config)
        self.members[id_] = Member(id_, storage, None, conf_state=self.first_config)
        self.restart(id_)

    # Leadership

    @property
    def live(self) -> Iterator[Member]:
        return (member for member in self.members.values() if member.node is not None)

    @property
    def leader(self) -> int:
        """The live leader with the highest term, or 0. A partitioned leader may not have stepped down yet."""
        leaders = [(member.raft.term, member.id) for member in self.live if member.raft.role == LEADER]
        return max(leaders)[1] if leaders else NO_NODE

    # Steps

    def tick(self, id_: int) -> None:
        """Tick one node without delivering the messages that it sends."""
        member = self.members[id_]
        if member.node is not None:
            member.node.tick()
            self._handle(member)

    def run_ticks(self, count: int) -> None:
        """Tick every live node and deliver all messages, *count* times."""
        for _ in range(count):
            for member in list(self.live):
                member.raft.tick()
            self.settle()

    def settle(self) -> None:
        """Deliver messages until none are in flight, without ticking."""
        for member in self.live:
            self._handle(member)
        rounds = 0
        while self.in_flight:
            if (rounds := rounds + 1) > _MAX_ROUNDS:
                raise EndlessExchangeError("the nodes keep sending messages, and never agree on a log")
            waiting, self.in_flight = self.in_flight, []
            self.announce(waiting)
            touched: dict[int, Member] = {}
            for message in waiting:
                member = self._receive(message)
                if member is not None:
                    touched[member.id] = member
            for member in touched.values():
                self._handle(member)

    def deliver(self, sender: int | None = None, receiver: int | None = None) -> int:
        """Deliver the messages from *sender* to *receiver* (None matches any node) and return their count."""
        chosen = self._take(sender, receiver)
        self.announce(chosen)
        for message in chosen:
            member = self._receive(message)
            if member is not None:
                self._handle(member)
        return len(chosen)

    def deliver_one(self, index: int) -> Message:
        """Deliver the message at *index* in `in_flight`."""
        message = self.in_flight.pop(index)
        self.announce([message])
        member = self._receive(message)
        if member is not None:
            self._handle(member)
        return message

    def drop_one(self, index: int) -> Message:
        """Drop the message at *index* in `in_flight`."""
        message = self.in_flight.pop(index)
        self._report_lost(message)
        return message

    def drop(self, sender: int | None = None, receiver: int | None = None) -> int:
        """Drop the messages from *sender* to *receiver* (None matches any node) and return their count."""
        lost = self._take(sender, receiver)
        for message in lost:
            self._report_lost(message)
        return len(lost)

    def _take(self, sender: int | None, receiver: int | None) -> list[Message]:
        chosen, rest = [], []
        for message in self.in_flight:
            matches = sender in (None, message.source) and receiver in (None, message.to)
            (chosen if matches else rest).append(message)
        self.in_flight = rest
        return chosen

    def _receive(self, message: Message) -> Member | None:
        member = self.members.get(message.to)
        if member is None or member.node is None or self._is_cut(message):
            self._report_lost(message)
            return None
        try:
            member.node.step(message)
        except StepRejectedError, ProposalDroppedError:
            return member  # from a removed member, or a proposal that came too late
        if message.type == "MsgSnap":
            self._report_snapshot(message, failed=False)
        return member

    def _report_lost(self, message: Message) -> None:
        """Report a lost snapshot to its sender. Other messages are dropped silently."""
        if message.type == "MsgSnap":
            self._report_snapshot(message, failed=True)

    def _report_snapshot(self, message: Message, *, failed: bool) -> None:
        sender = self.members[message.source]
        if sender.node is not None:
            sender.node.report_snapshot(message.to, failed=failed)
            self._handle(sender)

    # Requests

    def campaign(self, id_: int) -> None:
        """Trigger a node's election timeout immediately."""
        self._submit(id_, RawNode.campaign)

    def propose(self, id_: int, value: Any) -> bool:
        """Propose *value* at node *id_*. Return False if the node is down or drops the proposal."""
        earlier = max(len(member.values) for member in self.members.values())
        is_accepted = self._submit(id_, lambda node: node.propose(value))
        self.last_proposal = Proposal(value, is_accepted, earlier)
        return is_accepted

    def propose_conf_change(self, id_: int, change: ConfChange) -> bool:
        """Propose a configuration change. Return False if the proposal was dropped."""
        return self._submit(id_, lambda node: node.propose_conf_change(change))

    def transfer(self, id_: int, to: int) -> None:
        """Ask node *id_* to hand leadership to *to*."""
        self._submit(id_, lambda node: node.transfer_leader(to))

    def read(self, id_: int, name: str) -> None:
        """Request a linearizable read at node *id_*. The result is stored in `Member.reads` once it is served."""
        self._submit(id_, lambda node: node.read_index(name))

    def _submit(self, id_: int, request: Callable[[RawNode], None]) -> bool:
        member = self.members[id_]
        if member.node is None:
            return False
        try:
            request(member.node)
        except ProposalDroppedError:
            return False
        finally:
            self._handle(member)
        return True

    # Faults

    def linked(self, sender: int, receiver: int) -> bool:
        """Return whether messages from *sender* can reach *receiver*."""
        if (sender, receiver) in self.cuts:
            return False
        return not self.groups or any(sender in group and receiver in group for group in self.groups)

    def _is_cut(self, message: Message) -> bool:
        return bool(self.groups or self.cuts) and not self.linked(message.source, message.to)

    def partition(self, groups: Iterable[Collection[int]]) -> None:
        """Partition the network into *groups*, isolating unlisted nodes and dropping messages between groups."""
        self.groups = tuple(frozenset(group) for group in groups)
        self._drop_unreachable()

    def cut(self, sender: int, receiver: int) -> None:
        """Cut one direction of one link."""
        self.cuts.add((sender, receiver))
        self._drop_unreachable()

    def heal(self) -> None:
        """End partitions and cuts."""
        self.groups = ()
        self.cuts.clear()

    def _drop_unreachable(self) -> None:
        running = [id_ for id_, member in self.members.items() if member.node is not None]
        for id_ in running:
            peers = [
                other for other in running if other == id_ or (self.linked(id_, other) and self.linked(other, id_))
            ]
            if len(peers) <= len(self.members) // 2:
                self.ever_cut_off |= {id_}
        waiting, self.in_flight = self.in_flight, []
        for message in waiting:
            if self._is_cut(message):
                self._report_lost(message)
            else:
                self.in_flight.append(message)

    def crash(self, id_: int) -> None:
        """Crash a node, discarding its in-memory state. The persisted term, vote, log, and applied state remain."""
        member = self.members[id_]
        self.stalled.discard(id_)
        if member.synced is not None and member.node is not None:
            kept, member.synced = member.synced, None
            member.storage, member.applied, member.values = kept.storage, kept.applied, kept.values
            member.conf_state = kept.conf_state
        member.node = None
        member.waiting_reads = []

    def stall(self, id_: int) -> None:
        """Stall a node's disk. The node receives messages but cannot respond until its writes complete."""
        if self.members[id_].node is not None:
            self.stalled.add(id_)

    def resume(self, id_: int) -> None:
        """Resume a stalled disk."""
        if id_ in self.stalled:
            self.stalled.remove(id_)
            self._handle(self.members[id_])

    def tear(self, id_: int) -> None:
        """Crash a node during a write, persisting only the first half of the pending entries."""
        member = self.members[id_]
        if member.node is not None and member.node.has_ready():
            ready = member.node.ready()
            half = ready.entries[: len(ready.entries) // 2]
            self.write(member, ready._replace(entries=half, hard_state=NO_HARD_STATE, snapshot=NO_SNAPSHOT))
        self.crash(id_)

    def restart(self, id_: int) -> None:
        """Start a node from its disk."""
        member = self.members[id_]
        if member.node is not None:
            return
        # Use the configuration from the applied state, not from the last snapshot.
        snapshot = member.storage.snapshot
        member.storage.snapshot = snapshot._replace(conf_state=member.conf_state)
        options = Options(id=id_, applied=member.applied, **self.options)
        member.node = RawNode(options, member.storage, self.logger, machine=self.machine)
        member.storage.snapshot = snapshot
        self._handle(member)

    def compact(self, id_: int) -> None:
        """Turn the applied log of a node into a snapshot."""
        member = self.members[id_]
        storage = member.storage
        if member.applied < storage.first_index:
            return
        term = storage.term(member.applied) or 0
        storage.snapshot = Snapshot(member.applied, term, member.conf_state, tuple(member.values))
        storage.compact(member.applied)

    # Ready processing

    def _handle(self, member: Member) -> None:
        """Persist, send, and apply each Ready from *member* until none remain."""
        node = member.node
        if member.id in self.stalled:
            return
        while node is not None and node.has_ready():
            ready = node.ready()
            self.write(member, ready)
            if ready.messages:
                self.in_flight += ready.messages
                member.refused += sum([message.reject and message.type == "MsgAppResp" for message in ready.messages])
            if ready.committed_entries:
                self.apply(member, ready.committed_entries)
            if ready.read_states:
                member.waiting_reads += ready.read_states
            if member.waiting_reads:
                self._serve_reads(member)
            node.advance()

    def write(self, member: Member, ready: Ready) -> None:
        """Persist the state that must be on disk before messages are sent."""
        member.writes += 1
        if not self.fsync and (member.synced is None or member.writes > _MAX_UNSYNCED_WRITES):
            member.writes = 0
            member.synced = Member(
                member.id, member.storage.fork(), None, member.applied, member.values.copy(), member.conf_state
            )
        storage = member.storage
        if ready.hard_state != NO_HARD_STATE:
            storage.hard_state = ready.hard_state
        if ready.snapshot.index:
            storage.apply_snapshot(ready.snapshot)
            member.applied = ready.snapshot.index
            member.conf_state = ready.snapshot.conf_state
            member.values = list(ready.snapshot.data)
        if ready.entries:
            storage.append(ready.entries)

    def apply(self, member: Member, entries: Sequence[Entry]) -> None:
        """Apply committed *entries* to the state of *member*."""
        for entry in entries:
            if isinstance(entry.data, ConfChange):
                member.conf_state = member.raft.apply_conf_change(entry.data)
            elif entry.data is not None:
                member.values.append(entry.data)
        member.applied = entries[-1].index

    @staticmethod
    def _serve_reads(member: Member) -> None:
        served = [name for index, name in member.waiting_reads if index <= member.applied]
        member.waiting_reads = [read for read in member.waiting_reads if read[0] > member.applied]
        for name in served:
            member.reads[name] = tuple(member.values)
