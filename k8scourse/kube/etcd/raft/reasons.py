"""One-sentence explanations of Raft decisions, derived from the log message templates."""

from collections.abc import Callable, Mapping

from k8scourse.kube.etcd.raft import log_messages, quorum
from k8scourse.kube.etcd.raft.core import Raft
from k8scourse.kube.etcd.raft.types import LEADER, NO_NODE


def _format_position(term: object, index: object) -> str:
    return f"(term {term}, index {index})"


def _explain_rejected_vote(
    node: int, my_term: int, my_index: int, vote: int, kind: str, candidate: int, term: int, index: int, now: int
) -> str:
    question = "pre-vote request" if kind == "MsgPreVote" else "vote request"
    if (term, index) < (my_term, my_index):
        compared = f"{_format_position(term, index)} is older than {node}'s {_format_position(my_term, my_index)}"
        return f"{node} rejects {candidate}'s {question}: {candidate}'s last entry {compared}"
    if vote not in (NO_NODE, candidate):
        return f"{node} rejects {candidate}'s {question}: in term {now} it already voted for {vote}"
    return f"{node} rejects {candidate}'s {question}: it already has a leader in term {now}"


def _explain_vote(node: int, _a: int, _b: int, _c: int, kind: str, candidate: int, _d: int, _e: int, now: int) -> str:
    return "" if kind == "MsgPreVote" else f"{node} votes for {candidate} in term {now}"


def _explain_leader_lease(
    node: int, _a: int, _b: int, _c: int, _kind: str, candidate: int, _d: int, _e: int, _f: int, left: int
) -> str:
    return f"{node} ignores candidate {candidate}: it recently heard from a leader (check-quorum, {left} ticks left)"


def _explain_rejected_append(node: int, has_term: int, index: int, term: int, _: int, leader: int) -> str:
    has = f"an entry of term {has_term} there" if has_term else "no entry there"
    return (
        f"{node} rejects the append from {leader}: it must follow entry {index} of term {term}, but the log has {has}"
    )


_EXPLANATIONS: Mapping[str, Callable[..., str]] = {
    log_messages.REJECTED_VOTE: _explain_rejected_vote,
    log_messages.CAST_VOTE: _explain_vote,
    log_messages.IGNORED_IN_LEASE: _explain_leader_lease,
    log_messages.REJECTED_APPEND: _explain_rejected_append,
    log_messages.BECAME_LEADER: lambda node, term: f"{node} becomes leader in term {term}: a majority voted for it",
    log_messages.LOST_QUORUM: lambda node: f"{node} steps down: no quorum responded within an election timeout",
    log_messages.LOWER_TERM: lambda node, term, _, other, old: (
        f"{node} ignores {other}: term {old} is older than its term {term}"
    ),
    log_messages.NO_LEADER_PROPOSAL: lambda node, term: f"{node} drops the proposal: it has no leader in term {term}",
    log_messages.UNPROMOTABLE: lambda node: f"{node} does not start an election: it is not a voter",
    log_messages.FOUND_CONFLICT: lambda index, old, new: (
        f"the entry of term {old} at index {index} is overwritten by one of term {new}"
    ),
    log_messages.IGNORED_CONF_CHANGE: lambda node, _, __, why: f"{node} ignores the membership change: {why}",
}


def reason(template: str, values: tuple[object, ...]) -> str:
    """Return the explanation for a log message, or "" if it does not describe a decision."""
    make = _EXPLANATIONS.get(template)
    return "" if make is None else make(*values)


def explain_uncommitted(raft: Raft) -> str:
    """Explain why a leader has uncommitted entries. Returns "" if it has none or is not the leader."""
    last, committed = raft.log.last_index, raft.log.committed
    if raft.role != LEADER or last <= committed:
        return ""
    matches = {node: progress.match for node, progress in raft.progress.items()}
    shared = quorum.joint_committed_index(raft.config.voters, raft.config.outgoing, matches)
    if shared > committed:
        term = raft.log.term(shared)
        return (
            f"{raft.id} does not commit entry {shared}, though a majority has it: its term is {term}, not {raft.term}"
        )
    having = sum(match >= committed + 1 for node, match in matches.items() if node in raft.config.voters)
    voters = len(raft.config.voters)
    return f"{raft.id} does not commit entry {committed + 1}: {having} of {voters} have it, quorum is {voters // 2 + 1}"
