"""Immutable Raft messages and persistent data types (etcd-io/raft: raftpb)."""

# pyright: reportIncompatibleMethodOverride=false
# (The Raft field `index` shadows tuple.index, which is never used.)

from typing import Any, NamedTuple

from k8scourse.errors import K8sCourseError

NO_NODE = 0
"""The placeholder node ID for no leader or no vote."""
APPEND_THREAD = 2**64 - 1
"""The target of messages to the local thread that writes the log, when writes are asynchronous."""
APPLY_THREAD = 2**64 - 2
"""The target of messages to the local thread that applies committed entries, when writes are asynchronous."""
NO_LIMIT = 2**64 - 1

FOLLOWER = "StateFollower"
CANDIDATE = "StateCandidate"
LEADER = "StateLeader"
PRE_CANDIDATE = "StatePreCandidate"

NORMAL = "EntryNormal"
CONF_CHANGE = "EntryConfChange"
CONF_CHANGE_V2 = "EntryConfChangeV2"

LOCAL_MESSAGES = frozenset(
    {
        "MsgHup",
        "MsgBeat",
        "MsgUnreachable",
        "MsgSnapStatus",
        "MsgCheckQuorum",
        "MsgStorageAppend",
        "MsgStorageAppendResp",
        "MsgStorageApply",
        "MsgStorageApplyResp",
    }
)
"""Node-local message types, which are rejected if received from the network."""

RESPONSES = frozenset(
    {
        "MsgAppResp",
        "MsgVoteResp",
        "MsgHeartbeatResp",
        "MsgUnreachable",
        "MsgReadIndexResp",
        "MsgPreVoteResp",
        "MsgStorageAppendResp",
        "MsgStorageApplyResp",
    }
)


class Entry(NamedTuple):
    """A log entry. Its term and index are 0 until a leader appends it.

    data: what the application proposed (opaque here), or a `ConfChange`; None: the empty entry of a new leader.
    """

    term: int = 0
    index: int = 0
    kind: str = NORMAL
    data: Any = None


class HardState(NamedTuple):
    """State that must be persisted before a node sends responses."""

    term: int = 0
    vote: int = 0
    commit: int = 0


class SoftState(NamedTuple):
    """Volatile state that is not persisted."""

    lead: int
    state: str


class ConfState(NamedTuple):
    """The group's membership. If *voters_outgoing* is not empty, both quorums are required (joint consensus)."""

    voters: tuple[int, ...] = ()
    learners: tuple[int, ...] = ()
    voters_outgoing: tuple[int, ...] = ()
    learners_next: tuple[int, ...] = ()
    auto_leave: bool = False


class Snapshot(NamedTuple):
    """The applied state through *index*. Index 0 means no snapshot."""

    index: int = 0
    term: int = 0
    conf_state: ConfState = ConfState()
    data: Any = None


NO_SNAPSHOT = Snapshot()
NO_HARD_STATE = HardState()


class Message(NamedTuple):
    """A Raft message. As in etcd, the meaning of each field depends on the type."""

    type: str
    to: int = 0
    source: int = 0
    term: int = 0
    log_term: int = 0
    index: int = 0
    entries: tuple[Entry, ...] | list[Entry] = ()
    commit: int = 0
    reject: bool = False
    reject_hint: int = 0
    context: str = ""
    snapshot: Snapshot | None = None
    vote: int = 0
    responses: tuple[Message, ...] = ()


class ReadState(NamedTuple):
    """A ReadIndex result: the read identified by *context* can be served once *index* is applied."""

    index: int
    context: str


class ConfChangeSingle(NamedTuple):
    """A single operation in a membership change."""

    kind: str
    node: int


ADD_VOTER = "ConfChangeAddNode"
REMOVE = "ConfChangeRemoveNode"
UPDATE = "ConfChangeUpdateNode"
ADD_LEARNER = "ConfChangeAddLearnerNode"

AUTO = "ConfChangeTransitionAuto"
JOINT_IMPLICIT = "ConfChangeTransitionJointImplicit"
JOINT_EXPLICIT = "ConfChangeTransitionJointExplicit"


class ConfChange(NamedTuple):
    """A change of membership. Without changes it leaves a joint configuration.

    single: the older form, which holds exactly one change and never needs a joint configuration (ConfChange, not V2).
    """

    changes: tuple[ConfChangeSingle, ...] = ()
    transition: str = AUTO
    context: Any = None
    single: bool = False

    @property
    def leaves_joint(self) -> bool:
        """Whether this ends a joint configuration (ConfChangeV2.LeaveJoint)."""
        return not self.changes and self.transition == AUTO

    @property
    def enters_joint(self) -> bool:
        """Whether this goes through a joint configuration (ConfChangeV2.EnterJoint)."""
        return self.transition != AUTO or len(self.changes) > 1

    @property
    def auto_leave(self) -> bool:
        """Whether the leader leaves the joint configuration by itself."""
        return self.enters_joint and self.transition != JOINT_EXPLICIT


TRANSFER = "CampaignTransfer"
"""Marks vote requests of a leadership transfer, which override the leader lease."""


class ProposalDroppedError(K8sCourseError):
    """The proposal was dropped and can be retried."""

    def __init__(self) -> None:
        super().__init__("raft proposal dropped")
