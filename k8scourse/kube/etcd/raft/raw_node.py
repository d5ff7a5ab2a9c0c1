"""The application interface to a Raft member (etcd-io/raft: rawnode.go).

node = RawNode(Options(id=1), storage)
node.tick(); node.propose("a"); node.step(message)      # inputs
while node.has_ready():
    ready = node.ready()                                # write, send, apply
    node.advance()
"""

from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.kube.etcd.raft import roles
from k8scourse.kube.etcd.raft.config import Options
from k8scourse.kube.etcd.raft.core import Raft
from k8scourse.kube.etcd.raft.log import Logger
from k8scourse.kube.etcd.raft.ready import Ready
from k8scourse.kube.etcd.raft.storage import Storage
from k8scourse.kube.etcd.raft.types import (
    APPEND_THREAD,
    APPLY_THREAD,
    CONF_CHANGE,
    CONF_CHANGE_V2,
    LOCAL_MESSAGES,
    NO_HARD_STATE,
    NO_SNAPSHOT,
    RESPONSES,
    ConfChange,
    ConfState,
    Entry,
    HardState,
    Message,
)


class StepRejectedError(K8sCourseError, ValueError):
    """A message cannot be accepted from the network. The error text matches etcd's."""


class RawNode:
    """A single-threaded Raft node. *logger* is called with (level, template, values)."""

    __slots__ = ("_previous_hard", "_previous_soft", "_steps_on_advance", "asynchronous", "raft")

    def __init__(
        self, options: Options, storage: Storage, logger: Logger | None = None, *, machine: type[Raft] = Raft
    ) -> None:
        self.raft = machine(options, storage, logger)
        self.asynchronous = options.async_storage_writes
        self._previous_soft = self.raft.soft_state
        self._previous_hard = self.raft.hard_state
        self._steps_on_advance: list[Message] = []

    def fork(self) -> RawNode:
        """Return an independent copy, including the storage but not the logger."""
        clone = RawNode.__new__(RawNode)
        clone.raft = self.raft.fork()
        clone.asynchronous = self.asynchronous
        clone._previous_soft = self._previous_soft
        clone._previous_hard = self._previous_hard
        clone._steps_on_advance = self._steps_on_advance.copy()
        return clone

    # Input

    def tick(self) -> None:
        self.raft.tick()

    def campaign(self) -> None:
        """Start an election."""
        self.raft.step(Message("MsgHup"))

    def propose(self, data: Any) -> None:
        """Propose appending *data* to the log. Raises ProposalDroppedError."""
        self.raft.step(Message("MsgProp", source=self.raft.id, entries=(Entry(data=data),)))

    def propose_conf_change(self, change: ConfChange) -> None:
        """Propose a configuration change. Raises ProposalDroppedError."""
        kind = CONF_CHANGE if change.single else CONF_CHANGE_V2
        self.raft.step(Message("MsgProp", entries=(Entry(kind=kind, data=change),)))

    def apply_conf_change(self, change: ConfChange) -> ConfState:
        """Apply a committed configuration change. The application calls this when it applies the entry."""
        return self.raft.apply_conf_change(change)

    def step(self, message: Message) -> None:
        """Process a message from the network. Raises StepRejectedError or ProposalDroppedError."""
        kind, source = message.type, message.source
        if source < APPLY_THREAD:
            if kind in LOCAL_MESSAGES:
                raise StepRejectedError("raft: cannot step raft local message")
            if kind in RESPONSES and source not in self.raft.progress:
                raise StepRejectedError("raft: cannot step as peer not found")
        roles.step(self.raft, message)

    def transfer_leader(self, to: int) -> None:
        self.raft.step(Message("MsgTransferLeader", source=to))

    def forget_leader(self) -> None:
        """Let a follower forget its leader, so that it may vote for another one."""
        self.raft.step(Message("MsgForgetLeader"))

    def read_index(self, context: str) -> None:
        """Request a linearizable read index. The result is delivered as a read state with *context*."""
        self.raft.step(Message("MsgReadIndex", entries=(Entry(data=context),)))

    def report_unreachable(self, node: int) -> None:
        self.raft.step(Message("MsgUnreachable", source=node))

    def report_snapshot(self, node: int, *, failed: bool) -> None:
        """Report whether sending a snapshot to *node* failed."""
        self.raft.step(Message("MsgSnapStatus", source=node, reject=failed))

    # Output

    def has_ready(self) -> bool:
        """Return whether there is a Ready to process."""
        raft = self.raft
        log = raft.log
        if raft.messages or raft.after_append or raft.read_states:
            return True
        if log.unstable and log.in_progress < log.offset + len(log.unstable):
            return True
        if log.has_next_committed(not self.asynchronous) or log.next_snapshot is not None:
            return True
        if (raft.lead, raft.role) != self._previous_soft:
            return True
        hard = (raft.term, raft.vote, log.committed)
        return hard != self._previous_hard and hard != NO_HARD_STATE

    def ready(self) -> Ready:
        """Return the pending work, which the caller must complete before calling `advance`."""
        raft = self.raft
        log = raft.log
        soft, hard = raft.soft_state, raft.hard_state
        previous = self._previous_hard
        entries = log.next_unstable()
        ready = Ready(
            soft if soft != self._previous_soft else None,
            hard if hard != previous else NO_HARD_STATE,
            raft.read_states,
            entries,
            log.next_snapshot or NO_SNAPSHOT,
            log.next_committed(not self.asynchronous),
            raft.messages,
            bool(entries) or hard.vote != previous.vote or hard.term != previous.term,
        )
        if self.asynchronous:
            self._add_storage_messages(ready)
        else:
            ready.messages.extend([message for message in raft.after_append if message.to != raft.id])
        self._accept(ready, soft, hard)
        return ready

    def _accept(self, ready: Ready, soft: Any, hard: HardState) -> None:
        raft = self.raft
        self._previous_soft = soft
        if ready.hard_state != NO_HARD_STATE:
            self._previous_hard = hard
        if ready.read_states:
            raft.read_states = []
        if not self.asynchronous:
            steps = [message for message in raft.after_append if message.to == raft.id]
            if raft.log.unstable or ready.snapshot.index:
                steps.append(self._append_response(ready))
            if ready.committed_entries:
                steps.append(self._apply_response(ready))
            self._steps_on_advance = steps
        raft.messages = []
        raft.after_append = []
        raft.log.accept_unstable()
        if ready.committed_entries:
            raft.log.accept_applying(ready.committed_entries, not self.asynchronous)

    def advance(self) -> None:
        """Report that the last Ready has been persisted, sent, and applied."""
        steps, self._steps_on_advance = self._steps_on_advance, []
        for message in steps:
            roles.step(self.raft, message)

    # Asynchronous writes: the work is sent as messages to two local threads, which respond on completion

    def _append_response(self, ready: Ready) -> Message:
        """Build the append thread's response. It includes the term because a later term may overwrite the entries."""
        log = self.raft.log
        term, index = (log.last_term, log.last_index) if log.unstable else (0, 0)
        snapshot = ready.snapshot if ready.snapshot.index else None
        return Message(
            "MsgStorageAppendResp", self.raft.id, APPEND_THREAD, self.raft.term, term, index, snapshot=snapshot
        )

    def _apply_response(self, ready: Ready) -> Message:
        return Message("MsgStorageApplyResp", self.raft.id, APPLY_THREAD, entries=ready.committed_entries)

    def _add_storage_messages(self, ready: Ready) -> None:
        raft = self.raft
        has_snapshot = bool(ready.snapshot.index)
        if ready.entries or ready.hard_state != NO_HARD_STATE or has_snapshot or raft.after_append:
            responses = list(raft.after_append)
            if raft.log.unstable or has_snapshot:
                responses.append(self._append_response(ready))
            state = ready.hard_state
            append = Message(
                "MsgStorageAppend",
                APPEND_THREAD,
                raft.id,
                state.term,
                entries=ready.entries,
                commit=state.commit,
                vote=state.vote,
                snapshot=ready.snapshot if has_snapshot else None,
                responses=tuple(responses),
            )
            ready.messages.append(append)
        if ready.committed_entries:
            response = (self._apply_response(ready),)
            entries = ready.committed_entries
            ready.messages.append(
                Message("MsgStorageApply", APPLY_THREAD, raft.id, entries=entries, responses=response)
            )
