"""Message handling for each Raft role (etcd-io/raft: raft.go Step, stepLeader, stepCandidate, stepFollower)."""

from typing import TYPE_CHECKING

from k8scourse.kube.etcd.raft import leader, log_messages, quorum
from k8scourse.kube.etcd.raft.read_only import LEASE_BASED
from k8scourse.kube.etcd.raft.sizes import total_payload, total_size
from k8scourse.kube.etcd.raft.types import (
    FOLLOWER,
    LEADER,
    NO_LIMIT,
    NO_NODE,
    NO_SNAPSHOT,
    PRE_CANDIDATE,
    TRANSFER,
    Message,
    ProposalDroppedError,
    ReadState,
)

if TYPE_CHECKING:
    from k8scourse.kube.etcd.raft.core import Raft

_FROM_LEADER = frozenset({"MsgApp", "MsgHeartbeat", "MsgSnap"})
_REQUESTS = frozenset({"MsgVote", "MsgPreVote"})
_RESPONSE_TYPES = {"MsgVote": "MsgVoteResp", "MsgPreVote": "MsgPreVoteResp"}


def step(raft: Raft, message: Message) -> None:
    """Process the term of *message*, then its content. Raises ProposalDroppedError."""
    term = message.term
    if term != raft.term and term != 0:
        if term < raft.term:
            _handle_lower_term(raft, message)
            return
        if _ignores_in_lease(raft, message):
            return
        _follow_higher_term(raft, message)
    kind = message.type
    if kind in _REQUESTS:
        _handle_vote_request(raft, message)
    elif kind == "MsgHup":
        hup(raft, "MsgPreVote" if raft.options.pre_vote else "MsgVote")
    elif kind == "MsgStorageAppendResp":
        if message.index:
            raft.log.stable_to(message.log_term, message.index)
        if message.snapshot is not None:
            raft.applied_snapshot(message.snapshot)
    elif kind == "MsgStorageApplyResp":
        _handle_apply_response(raft, message)
    elif raft.role == LEADER:
        leader.step(raft, message)
    elif raft.role == FOLLOWER:
        _step_follower(raft, message)
    else:
        _step_candidate(raft, message)


def _handle_apply_response(raft: Raft, message: Message) -> None:
    entries = message.entries
    if not entries:
        return
    limited = raft.log.max_applying_size != NO_LIMIT
    raft.applied_to(entries[-1].index, total_size(entries) if limited else 0)
    if raft.uncommitted_size:
        raft.uncommitted_size = max(raft.uncommitted_size - total_payload(entries), 0)


# Terms


def _ignores_in_lease(raft: Raft, message: Message) -> bool:
    """Whether a candidate is ignored because this node heard from a leader within an election timeout."""
    if message.type not in _REQUESTS or message.context == TRANSFER:
        return False
    left = raft.options.election_tick - raft.election_elapsed
    if not (raft.options.check_quorum and raft.lead != NO_NODE and left > 0):
        return False
    mine = (raft.log.last_term, raft.log.last_index, raft.vote)
    theirs = (message.type, message.source, message.log_term, message.index)
    raft.log_event(log_messages.INFO, log_messages.IGNORED_IN_LEASE, raft.id, *mine, *theirs, raft.term, left)
    return True


def _follow_higher_term(raft: Raft, message: Message) -> None:
    """Become a follower in the higher term, except for pre-votes, which refer to a future term."""
    if message.type == "MsgPreVote" or (message.type == "MsgPreVoteResp" and not message.reject):
        return
    values = (raft.id, raft.term, message.type, message.source, message.term)
    raft.log_event(log_messages.INFO, log_messages.HIGHER_TERM, *values)
    raft.become_follower(message.term, message.source if message.type in _FROM_LEADER else NO_NODE)


def _handle_lower_term(raft: Raft, message: Message) -> None:
    options = raft.options
    if (options.check_quorum or options.pre_vote) and message.type in ("MsgHeartbeat", "MsgApp"):
        # A node that increased its term while partitioned would ignore the leader forever. This response sends the
        # higher term to the leader, which forces a new election.
        raft.send(Message("MsgAppResp", message.source, raft.id, raft.term))
    elif message.type == "MsgPreVote":
        _reject_vote(raft, message)
    elif message.type == "MsgStorageAppendResp":
        if message.index:
            raft.log_event(
                log_messages.INFO, log_messages.LOWER_TERM_APPEND, raft.id, raft.term, message.type, message.term
            )
        if message.snapshot is not None:
            raft.applied_snapshot(message.snapshot)  # snapshots are committed in any term
    else:
        values = (raft.id, raft.term, message.type, message.source, message.term)
        raft.log_event(log_messages.INFO, log_messages.LOWER_TERM, *values)


# Elections


def hup(raft: Raft, request: str, context: str = "") -> None:
    """Start an election if the node is eligible. *request* is MsgVote or MsgPreVote."""
    if raft.role == LEADER:
        raft.log_event(log_messages.DEBUG, log_messages.ALREADY_LEADER, raft.id)
    elif not raft.promotable:
        raft.log_event(log_messages.WARN, log_messages.UNPROMOTABLE, raft.id)
    elif raft.has_unapplied_conf_change():
        raft.log_event(log_messages.WARN, log_messages.PENDING_CONFIG, raft.id, raft.term)
    else:
        raft.log_event(log_messages.INFO, log_messages.STARTS_ELECTION, raft.id, raft.term)
        _campaign(raft, request, context)


def _campaign(raft: Raft, request: str, context: str = "") -> None:
    if request == "MsgPreVote":
        raft.become_pre_candidate()
        term = raft.term + 1
    else:
        raft.become_candidate()
        term = raft.term
    last_term, last_index = raft.log.last_term, raft.log.last_index
    for node in sorted(raft.config.voters | raft.config.outgoing):
        if node == raft.id:
            raft.send(Message(_RESPONSE_TYPES[request], node, node, term))  # its own vote counts once it is on disk
            continue
        raft.log_event(
            log_messages.INFO, log_messages.SENT_REQUEST, raft.id, last_term, last_index, request, node, raft.term
        )
        raft.send(Message(request, node, raft.id, term, last_term, last_index, context=context))


def _handle_vote_request(raft: Raft, message: Message) -> None:
    """Grant the vote if this node can still vote and the candidate's log is at least as up to date."""
    if not (raft.can_vote(message) and raft.is_candidate_up_to_date(message)):
        _reject_vote(raft, message)
        return
    # Learners vote too, because they may not yet know that they were promoted.
    raft.log_event(log_messages.INFO, log_messages.CAST_VOTE, *_vote_values(raft, message))
    raft.send(Message(_RESPONSE_TYPES[message.type], message.source, raft.id, message.term))
    if message.type == "MsgVote":
        raft.election_elapsed = 0
        raft.vote = message.source


def _reject_vote(raft: Raft, message: Message) -> None:
    raft.log_event(log_messages.INFO, log_messages.REJECTED_VOTE, *_vote_values(raft, message))
    raft.send(Message(_RESPONSE_TYPES[message.type], message.source, raft.id, raft.term, reject=True))


def _vote_values(raft: Raft, message: Message) -> tuple[object, ...]:
    mine = (raft.id, raft.log.last_term, raft.log.last_index, raft.vote)
    return (*mine, message.type, message.source, message.log_term, message.index, raft.term)


def _step_candidate(raft: Raft, message: Message) -> None:
    kind = message.type
    if kind == "MsgProp":
        raft.log_event(log_messages.INFO, log_messages.NO_LEADER_PROPOSAL, raft.id, raft.term)
        raise ProposalDroppedError
    if kind in _FROM_LEADER:
        raft.become_follower(message.term, message.source)
        _handle_leader_message(raft, message)
    elif kind == ("MsgPreVoteResp" if raft.role == PRE_CANDIDATE else "MsgVoteResp"):
        _count_vote(raft, message)
    elif kind == "MsgTimeoutNow":
        raft.log_event(
            log_messages.DEBUG, log_messages.TIMEOUT_NOW_IGNORED, raft.id, raft.term, raft.role, message.source
        )


def _count_vote(raft: Raft, message: Message) -> None:
    template = log_messages.RECEIVED_REJECTION if message.reject else log_messages.RECEIVED_VOTE
    raft.log_event(log_messages.INFO, template, raft.id, message.type, message.source, raft.term)
    raft.votes.setdefault(message.source, not message.reject)
    counted = [raft.votes[node] for node, known in raft.progress.items() if node in raft.votes and not known.is_learner]
    granted = sum(counted)
    raft.log_event(log_messages.INFO, log_messages.TALLY, raft.id, granted, message.type, len(counted) - granted)
    result = quorum.joint_vote_result(raft.config.voters, raft.config.outgoing, raft.votes)
    if result == quorum.LOST:
        raft.become_follower(raft.term, NO_NODE)
    elif result == quorum.WON and raft.role == PRE_CANDIDATE:
        _campaign(raft, "MsgVote")
    elif result == quorum.WON:
        raft.become_leader()
        raft.broadcast_append()


# Following


def _step_follower(raft: Raft, message: Message) -> None:
    kind = message.type
    if kind in _FROM_LEADER:
        raft.election_elapsed = 0
        raft.lead = message.source
        _handle_leader_message(raft, message)
    elif kind == "MsgProp":
        _forward_proposal(raft, message)
    elif kind in ("MsgTransferLeader", "MsgReadIndex"):
        _forward(raft, message)
    elif kind == "MsgForgetLeader":
        if raft.options.read_only == LEASE_BASED:
            raft.log_event(log_messages.ERROR, log_messages.FORGET_REFUSED)
        elif raft.lead != NO_NODE:
            raft.log_event(log_messages.INFO, log_messages.FORGETTING_LEADER, raft.id, raft.lead, raft.term)
            raft.lead = NO_NODE
    elif kind == "MsgTimeoutNow":
        raft.log_event(log_messages.INFO, log_messages.TIMEOUT_NOW_RECEIVED, raft.id, raft.term, message.source)
        hup(raft, "MsgVote", TRANSFER)  # leadership transfers skip the pre-vote
    elif kind == "MsgReadIndexResp":
        if len(message.entries) != 1:
            raft.log_event(
                log_messages.ERROR, log_messages.READ_RESPONSE_INVALID, raft.id, message.source, len(message.entries)
            )
        else:
            raft.read_states.append(ReadState(message.index, message.entries[0].data))


def _forward_proposal(raft: Raft, message: Message) -> None:
    if raft.lead == NO_NODE:
        raft.log_event(log_messages.INFO, log_messages.NO_LEADER_PROPOSAL, raft.id, raft.term)
        raise ProposalDroppedError
    if raft.options.disable_proposal_forwarding:
        raft.log_event(log_messages.INFO, log_messages.NOT_FORWARDING, raft.id, raft.lead, raft.term)
        raise ProposalDroppedError
    raft.send(message._replace(to=raft.lead, source=message.source or raft.id))


def _forward(raft: Raft, message: Message) -> None:
    if raft.lead == NO_NODE:
        reads = message.type == "MsgReadIndex"
        raft.log_event(
            log_messages.INFO,
            log_messages.READ_NO_LEADER if reads else log_messages.TRANSFER_NO_LEADER,
            raft.id,
            raft.term,
        )
        return
    term = 0 if message.type == "MsgReadIndex" else raft.term
    raft.send(message._replace(to=raft.lead, source=message.source or raft.id, term=term))


def _handle_leader_message(raft: Raft, message: Message) -> None:
    """Handle an append, heartbeat or snapshot from the leader."""
    if message.type == "MsgApp":
        _append(raft, message)
    elif message.type == "MsgHeartbeat":
        raft.log.commit_to(message.commit)
        raft.messages.append(Message("MsgHeartbeatResp", message.source, raft.id, raft.term, context=message.context))
    else:
        _handle_snapshot(raft, message)


def _append(raft: Raft, message: Message) -> None:
    log = raft.log
    if message.index < log.committed:
        raft.after_append.append(Message("MsgAppResp", message.source, raft.id, raft.term, index=log.committed))
        return
    last = log.maybe_append(message.index, message.log_term, message.entries, message.commit)
    if last is not None:
        raft.after_append.append(Message("MsgAppResp", message.source, raft.id, raft.term, index=last))
        return
    ours = log.term(message.index) or 0
    theirs = (message.log_term, message.index, message.source)
    raft.log_event(log_messages.DEBUG, log_messages.REJECTED_APPEND, raft.id, ours, message.index, *theirs)
    # The hint lets the leader skip entries that cannot match instead of probing each one.
    hint, term = log.find_conflict_by_term(min(message.index, log.last_index), message.log_term)
    raft.after_append.append(
        Message("MsgAppResp", message.source, raft.id, raft.term, term, message.index, reject=True, reject_hint=hint)
    )


def _handle_snapshot(raft: Raft, message: Message) -> None:
    snapshot = message.snapshot or NO_SNAPSHOT
    taken = raft.restore(snapshot)
    log = raft.log
    template = log_messages.RESTORED if taken else log_messages.IGNORED_SNAPSHOT
    raft.log_event(log_messages.INFO, template, raft.id, log.committed, snapshot.index, snapshot.term)
    index = log.last_index if taken else log.committed
    raft.after_append.append(Message("MsgAppResp", message.source, raft.id, raft.term, index=index))
