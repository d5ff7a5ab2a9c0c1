"""The options of a node (etcd-io/raft: raft.go Config)."""

from dataclasses import dataclass

from k8scourse.kube.etcd.raft.read_only import LEASE_BASED, SAFE
from k8scourse.kube.etcd.raft.types import APPEND_THREAD, APPLY_THREAD, NO_LIMIT, NO_NODE


@dataclass(frozen=True, slots=True)
class Options:
    """The configuration of a Raft node. Times are in ticks and sizes in bytes.

    Attributes:
        election_tick: A follower starts an election after one to two times this many ticks without contact.
        check_quorum: A leader steps down after an election timeout without a quorum, and followers with a recent leader
            ignore candidates.
        pre_vote: Check that an election can be won before incrementing the term.

    Raises:
        ValueError: With etcd's message, if a value is invalid.
    """

    id: int
    election_tick: int = 10
    heartbeat_tick: int = 1
    applied: int = 0
    async_storage_writes: bool = False
    max_size_per_message: int = NO_LIMIT
    max_committed_size_per_ready: int = 0
    max_uncommitted_size: int = NO_LIMIT
    max_inflight: int = 2**31 - 1
    max_inflight_bytes: int = NO_LIMIT
    check_quorum: bool = False
    pre_vote: bool = False
    read_only: str = SAFE
    disable_proposal_forwarding: bool = False
    disable_conf_change_validation: bool = False
    step_down_on_removal: bool = False
    seed: int = 0

    def __post_init__(self) -> None:
        if self.id == NO_NODE:
            raise ValueError("cannot use none as id")
        if self.id in (APPEND_THREAD, APPLY_THREAD):
            raise ValueError("cannot use local target as id")
        if self.heartbeat_tick <= 0:
            raise ValueError("heartbeat tick must be greater than 0")
        if self.election_tick <= self.heartbeat_tick:
            raise ValueError("election tick must be greater than heartbeat tick")
        if self.max_inflight <= 0:
            raise ValueError("max inflight messages must be greater than 0")
        if self.max_inflight_bytes < self.max_size_per_message:
            raise ValueError("max inflight bytes must be >= max message size")
        if self.read_only == LEASE_BASED and not self.check_quorum:
            raise ValueError("CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased")
