"""Formats Ready structs, messages, and entries as etcd's library does (etcd-io/raft: util.go)."""

import json
from collections.abc import Collection, Iterable, Mapping

from k8scourse.kube.etcd.raft.describe import CHANGE_LETTERS
from k8scourse.kube.etcd.raft.progress import Progress
from k8scourse.kube.etcd.raft.ready import Ready
from k8scourse.kube.etcd.raft.types import (
    APPEND_THREAD,
    APPLY_THREAD,
    NO_HARD_STATE,
    NO_NODE,
    ConfChange,
    ConfChangeSingle,
    Entry,
    HardState,
    Message,
    Snapshot,
)

MESSAGE_TYPES = (
    "MsgHup",
    "MsgBeat",
    "MsgProp",
    "MsgApp",
    "MsgAppResp",
    "MsgVote",
    "MsgVoteResp",
    "MsgSnap",
    "MsgHeartbeat",
    "MsgHeartbeatResp",
    "MsgUnreachable",
    "MsgSnapStatus",
    "MsgCheckQuorum",
    "MsgTransferLeader",
    "MsgTimeoutNow",
    "MsgReadIndex",
    "MsgReadIndexResp",
    "MsgPreVote",
    "MsgPreVoteResp",
    "MsgStorageAppend",
    "MsgStorageAppendResp",
    "MsgStorageApply",
    "MsgStorageApplyResp",
    "MsgForgetLeader",
)
_SHORT = {kind: letter for letter, kind in CHANGE_LETTERS.items()}
_TARGETS = {NO_NODE: "None", APPEND_THREAD: "AppendThread", APPLY_THREAD: "ApplyThread"}


def changes_text(changes: Iterable[ConfChangeSingle]) -> str:
    """Format configuration changes in short form: `v1 l2 r3`."""
    return " ".join(f"{_SHORT[change.kind]}{change.node}" for change in changes)


def _ids(nodes: Iterable[int]) -> str:
    return f"[{' '.join(map(str, nodes))}]"


def describe_snapshot(snapshot: Snapshot) -> str:
    state = snapshot.conf_state
    return (
        f"Index:{snapshot.index} Term:{snapshot.term} ConfState:Voters:{_ids(state.voters)} "
        f"VotersOutgoing:{_ids(state.voters_outgoing)} Learners:{_ids(state.learners)} "
        f"LearnersNext:{_ids(state.learners_next)} AutoLeave:{str(state.auto_leave).lower()}"
    )


def describe_entry(entry: Entry) -> str:
    """Format an entry as `TERM/INDEX KIND DATA`."""
    if isinstance(entry.data, ConfChange):
        text = changes_text(entry.data.changes)
    else:
        text = json.dumps("" if entry.data is None else str(entry.data), ensure_ascii=False)
    return f"{entry.term}/{entry.index} {entry.kind}{' ' if text else ''}{text}"


def describe_entries(entries: Iterable[Entry]) -> str:
    return "".join(describe_entry(entry) + "\n" for entry in entries)


def _target(node: int) -> str:
    return _TARGETS.get(node) or f"{node:x}"


def describe_message(message: Message, indent: str = "") -> str:
    """Format a message with its entries, snapshot, and responses."""
    ends = f"{_target(message.source)}->{_target(message.to)}"
    text = f"{indent}{ends} {message.type} Term:{message.term} Log:{message.log_term}/{message.index}"
    if message.reject:
        text += f" Rejected (Hint: {message.reject_hint})"
    if message.commit:
        text += f" Commit:{message.commit}"
    if message.vote:
        text += f" Vote:{message.vote}"
    if len(message.entries) == 1:
        text += f" Entries:[{describe_entry(message.entries[0])}]"
    elif message.entries:
        lines = "".join(f"\n{indent}  {describe_entry(entry)}" for entry in message.entries)
        text += f" Entries:[{lines}\n{indent}]"
    if message.snapshot is not None and message.snapshot.index:
        text += f"\n{indent}  Snapshot: {describe_snapshot(message.snapshot)}"
    if message.responses:
        lines = "".join("\n" + describe_message(response, indent + "  ") for response in message.responses)
        text += f" Responses:[{lines}\n{indent}]"
    return text


def describe_hard_state(state: HardState) -> str:
    vote = f" Vote:{state.vote}" if state.vote else ""
    return f"Term:{state.term}{vote} Commit:{state.commit}"


def describe_ready(ready: Ready) -> str:
    """Format all non-empty fields of a Ready."""
    lines = []
    if ready.soft_state is not None:
        lines.append(f"Lead:{ready.soft_state.lead} State:{ready.soft_state.state}\n")
    if ready.hard_state != NO_HARD_STATE:
        lines.append(f"HardState {describe_hard_state(ready.hard_state)}\n")
    if ready.read_states:
        reads = " ".join(f"{{{read.index} {_ids(read.context.encode())}}}" for read in ready.read_states)
        lines.append(f"ReadStates [{reads}]\n")
    if ready.entries:
        lines.append("Entries:\n" + describe_entries(ready.entries))
    if ready.snapshot.index:
        lines.append(f"Snapshot {describe_snapshot(ready.snapshot)}\n")
    if ready.committed_entries:
        lines.append("CommittedEntries:\n" + describe_entries(ready.committed_entries))
    if ready.messages:
        lines.append("Messages:\n" + "".join(describe_message(message) + "\n" for message in ready.messages))
    return f"Ready MustSync={str(ready.must_sync).lower()}:\n{''.join(lines)}" if lines else "<empty Ready>"


def describe_progress(progress: dict[int, Progress]) -> str:
    """Format one line per follower, sorted by ID."""
    return "".join(f"{node}: {progress[node]}\n" for node in sorted(progress))


def describe_quorum(voters: Collection[int], acknowledged: Mapping[int, int]) -> str:
    """Return a text bar chart of each voter's acknowledged index (quorum: MajorityConfig.Describe)."""
    if not voters:
        return "<empty majority quorum>"
    size = len(voters)
    in_order = sorted(voters, key=lambda voter: (acknowledged.get(voter, 0), voter))
    bars = dict.fromkeys(in_order, 0)
    for place in range(1, size):
        before, voter = in_order[place - 1], in_order[place]
        equal = acknowledged.get(before, 0) == acknowledged.get(voter, 0)
        bars[voter] = bars[before] if equal else place
    lines = [" " * size + "    idx"]
    for voter in sorted(voters):
        mark = ("x" * bars[voter] + ">").ljust(size + 1) if voter in acknowledged else "?".ljust(size + 1)
        lines.append(f"{mark} {acknowledged.get(voter, 0):5d}    (id={voter:x})")
    return "\n".join(lines) + "\n"
