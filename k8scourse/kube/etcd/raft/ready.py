"""The work that a Raft node passes to its application (etcd-io/raft: node.go Ready)."""

from typing import NamedTuple

from k8scourse.kube.etcd.raft.types import Entry, HardState, Message, ReadState, Snapshot, SoftState


class Ready(NamedTuple):
    """Work for the application, in order: persist, send, apply.

    Attributes:
        soft_state: None if unchanged.
        hard_state: All zeros if unchanged.
        entries: Must be persisted, with the hard state and snapshot, before any message is sent.
        must_sync: Whether an fsync is required. A change to only the commit index does not require one.
    """

    soft_state: SoftState | None
    hard_state: HardState
    read_states: list[ReadState]
    entries: list[Entry]
    snapshot: Snapshot
    committed_entries: list[Entry]
    messages: list[Message]
    must_sync: bool
