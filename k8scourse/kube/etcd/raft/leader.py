"""The leader's handlers for proposals, responses, reads, and transfers (etcd-io/raft: raft.go stepLeader)."""

from typing import TYPE_CHECKING

from k8scourse.kube.etcd.raft import log_messages, quorum
from k8scourse.kube.etcd.raft.describe import conf_change_text
from k8scourse.kube.etcd.raft.progress import PROBE, REPLICATE, SNAPSHOT, Progress
from k8scourse.kube.etcd.raft.read_only import SAFE
from k8scourse.kube.etcd.raft.types import (
    NO_NODE,
    ConfChange,
    Entry,
    Message,
    ProposalDroppedError,
    ReadState,
)

if TYPE_CHECKING:
    from k8scourse.kube.etcd.raft.core import Raft


def step(raft: Raft, message: Message) -> None:
    """Process *message* as the leader. Raises ProposalDroppedError."""
    kind = message.type
    if kind == "MsgProp":
        _propose(raft, message)
    elif kind == "MsgBeat":
        raft.broadcast_heartbeat(raft.read_only.last_context)
    elif kind == "MsgCheckQuorum":
        _check_quorum(raft)
    elif kind == "MsgReadIndex":
        _read(raft, message)
    elif kind != "MsgForgetLeader":
        progress = raft.progress.get(message.source)
        if progress is None:
            raft.log_event(log_messages.DEBUG, log_messages.NO_PROGRESS, raft.id, message.source)
        elif kind in _FOLLOWER_MESSAGE_HANDLERS:
            _FOLLOWER_MESSAGE_HANDLERS[kind](raft, message, progress)


def _check_quorum(raft: Raft) -> None:
    """Step down unless a quorum has been active since the last check."""
    active = {node: known.recent_active for node, known in raft.progress.items() if not known.is_learner}
    if quorum.joint_vote_result(raft.config.voters, raft.config.outgoing, active) != quorum.WON:
        raft.log_event(log_messages.WARN, log_messages.LOST_QUORUM, raft.id)
        raft.become_follower(raft.term, NO_NODE)
    for node, known in raft.progress.items():
        if node != raft.id:
            known.recent_active = False


# Proposals


def _propose(raft: Raft, message: Message) -> None:
    if raft.id not in raft.progress:
        raise ProposalDroppedError  # The leader was removed from the group.
    if raft.transferee != NO_NODE:
        raft.log_event(log_messages.DEBUG, log_messages.TRANSFER_DROPS, raft.id, raft.term, raft.transferee)
        raise ProposalDroppedError
    entries = list(message.entries)
    if any(isinstance(entry.data, ConfChange) for entry in entries):
        entries = [_checked_conf_change(raft, entry, place) for place, entry in enumerate(entries)]
    if not raft.append_entries(entries):
        raise ProposalDroppedError
    raft.broadcast_append()


def _checked_conf_change(raft: Raft, entry: Entry, place: int) -> Entry:
    """Return *entry*, or an empty entry if it is a configuration change that is not currently allowed."""
    change = entry.data
    if not isinstance(change, ConfChange):
        return entry
    joint = bool(raft.config.outgoing)
    leaves = not change.changes
    rejection = ""
    if raft.pending_conf_index > raft.log.applied:
        rejection = log_messages.PENDING_CONF_CHANGE % (raft.pending_conf_index, raft.log.applied)
    elif joint and not leaves:
        rejection = log_messages.STILL_JOINT
    elif not joint and leaves:
        rejection = log_messages.NOT_JOINT
    if rejection and not raft.options.disable_conf_change_validation:
        values = (conf_change_text(change), str(raft.config), rejection)
        raft.log_event(log_messages.INFO, log_messages.IGNORED_CONF_CHANGE, raft.id, *values)
        return Entry()
    raft.pending_conf_index = raft.log.last_index + place + 1
    return entry


# Append responses


def _handle_append_response(raft: Raft, message: Message, progress: Progress) -> None:
    progress.recent_active = True
    if message.reject:
        _handle_append_rejection(raft, message, progress)
        return
    source, index = message.source, message.index
    if not (progress.acknowledge(index) or (progress.match == index and progress.state == PROBE)):
        return
    if progress.state == REPLICATE:
        progress.inflights.free_to(index)
    elif progress.state == PROBE:
        progress.replicate()
    elif progress.match + 1 >= raft.log.first_index:
        # The follower can now catch up from the log, regardless of the snapshot's index.
        raft.log_event(log_messages.DEBUG, log_messages.RECOVERED_FROM_SNAPSHOT, raft.id, source, str(progress))
        progress.probe()
        progress.replicate()
    if raft.maybe_commit():
        _release_reads(raft)
        raft.broadcast_append()
    elif source != raft.id and progress.can_bump_commit(raft.log.committed):
        raft.send_append(source)
    if source != raft.id:
        while raft.send_append(source, if_empty=False):
            pass
        if source == raft.transferee and progress.match == raft.log.last_index:
            raft.log_event(log_messages.INFO, log_messages.TIMEOUT_NOW_CAUGHT_UP, raft.id, source)
            _send_timeout_now(raft, source)


def _handle_append_rejection(raft: Raft, message: Message, progress: Progress) -> None:
    source = message.source
    values = (message.reject_hint, message.log_term, source, message.index)
    raft.log_event(log_messages.DEBUG, log_messages.APPEND_REJECTED, raft.id, *values)
    probe = message.reject_hint
    if message.log_term > 0:
        # Skip entries with a higher term than the follower's hint, because they cannot match.
        probe, _ = raft.log.find_conflict_by_term(message.reject_hint, message.log_term)
    if progress.step_back(message.index, probe):
        raft.log_event(log_messages.DEBUG, log_messages.DECREASED_PROGRESS, raft.id, source, str(progress))
        if progress.state == REPLICATE:
            progress.probe()
        raft.send_append(source)


def _handle_heartbeat_response(raft: Raft, message: Message, progress: Progress) -> None:
    progress.recent_active = True
    progress.paused = False
    if progress.match < raft.log.last_index or progress.state == PROBE:
        raft.send_append(message.source)
    if raft.options.read_only != SAFE or not message.context:
        return
    acks = raft.read_only.acknowledge(message.source, message.context)
    if quorum.joint_vote_result(raft.config.voters, raft.config.outgoing, acks) != quorum.WON:
        return
    for pending in raft.read_only.advance(message.context):
        _respond_to_read(raft, pending.request, pending.index)


def _handle_snapshot_status(raft: Raft, message: Message, progress: Progress) -> None:
    if progress.state != SNAPSHOT:
        return
    if message.reject:
        progress.pending_snapshot = 0
    progress.probe()
    template = log_messages.SNAPSHOT_FAILED if message.reject else log_messages.SNAPSHOT_SUCCEEDED
    raft.log_event(log_messages.DEBUG, template, raft.id, message.source, str(progress))
    progress.paused = True  # Wait for the follower's response or the next heartbeat.


def _handle_unreachable(raft: Raft, message: Message, progress: Progress) -> None:
    if progress.state == REPLICATE:
        progress.probe()  # most likely an append is lost
    raft.log_event(log_messages.DEBUG, log_messages.UNREACHABLE, raft.id, message.source, str(progress))


# Reads


def _read(raft: Raft, message: Message) -> None:
    if len(raft.config.voters) == 1 and not raft.config.outgoing:
        _respond_to_read(raft, message, raft.log.committed)
    elif not raft.committed_in_term:
        raft.pending_reads.append(message)  # a new leader does not know yet what is committed
    else:
        _confirm_read(raft, message)


def _confirm_read(raft: Raft, message: Message) -> None:
    if raft.options.read_only != SAFE:
        _respond_to_read(raft, message, raft.log.committed)
        return
    context = message.entries[0].data
    raft.read_only.add(raft.log.committed, message)
    raft.read_only.acknowledge(raft.id, context)
    raft.broadcast_heartbeat(context)


def _release_reads(raft: Raft) -> None:
    if raft.pending_reads and raft.committed_in_term:
        waiting, raft.pending_reads = raft.pending_reads, []
        for message in waiting:
            _confirm_read(raft, message)


def _respond_to_read(raft: Raft, request: Message, index: int) -> None:
    if request.source in (NO_NODE, raft.id):
        raft.read_states.append(ReadState(index, request.entries[0].data))
    else:
        answer = Message("MsgReadIndexResp", request.source, raft.id, raft.term, index=index, entries=request.entries)
        raft.send(answer)


# Transfer of leadership


def _transfer(raft: Raft, message: Message, progress: Progress) -> None:
    target, previous = message.source, raft.transferee
    if progress.is_learner:
        raft.log_event(log_messages.DEBUG, log_messages.TRANSFEREE_IS_LEARNER, raft.id)
        return
    if previous == target:
        raft.log_event(log_messages.INFO, log_messages.TRANSFER_REPEATED, raft.id, raft.term, target, target)
        return
    if previous != NO_NODE:
        raft.transferee = NO_NODE
        raft.log_event(log_messages.INFO, log_messages.TRANSFER_ABORTED, raft.id, raft.term, previous)
    if target == raft.id:
        raft.log_event(log_messages.DEBUG, log_messages.TRANSFER_TO_SELF, raft.id)
        return
    raft.log_event(log_messages.INFO, log_messages.TRANSFER_STARTS, raft.id, raft.term, target)
    raft.election_elapsed = 0  # the target has one election timeout
    raft.transferee = target
    if progress.match == raft.log.last_index:
        _send_timeout_now(raft, target)
        raft.log_event(log_messages.INFO, log_messages.TIMEOUT_NOW_AT_ONCE, raft.id, target, target)
    else:
        raft.send_append(target)


def _send_timeout_now(raft: Raft, to: int) -> None:
    raft.send(Message("MsgTimeoutNow", to, raft.id, raft.term))


_FOLLOWER_MESSAGE_HANDLERS = {
    "MsgAppResp": _handle_append_response,
    "MsgHeartbeatResp": _handle_heartbeat_response,
    "MsgSnapStatus": _handle_snapshot_status,
    "MsgUnreachable": _handle_unreachable,
    "MsgTransferLeader": _transfer,
}
