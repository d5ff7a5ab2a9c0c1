"""Quorum calculations for the commit index and election results (etcd-io/raft: quorum)."""

from collections.abc import Collection, Iterable, Mapping

MAX_INDEX = 2**64 - 1
"""The commit index of an empty voter set, so that it never limits the other half of a joint configuration."""

WON = "VoteWon"
LOST = "VoteLost"
PENDING = "VotePending"


def committed_index(voters: Collection[int], acknowledged: Mapping[int, int]) -> int:
    """Return the highest index that a majority of *voters* has acknowledged. Missing voters count as 0."""
    if not voters:
        return MAX_INDEX
    indexes = sorted([acknowledged.get(voter, 0) for voter in voters])
    return indexes[(len(indexes) - 1) // 2]


def joint_committed_index(incoming: Collection[int], outgoing: Collection[int], acknowledged: Mapping[int, int]) -> int:
    """Return the highest index that both majorities have acknowledged."""
    return min(committed_index(incoming, acknowledged), committed_index(outgoing, acknowledged))


def vote_result(voters: Collection[int], votes: Mapping[int, bool]) -> str:
    """Return WON, LOST, or PENDING if outstanding votes could still decide the result."""
    if not voters:
        return WON
    needed = len(voters) // 2 + 1
    given = [votes[voter] for voter in voters if voter in votes]
    if sum(given) >= needed:
        return WON
    return PENDING if sum(given) + len(voters) - len(given) >= needed else LOST


def joint_vote_result(incoming: Collection[int], outgoing: Collection[int], votes: Mapping[int, bool]) -> str:
    """Return the result of a vote that requires both majorities."""
    results = {vote_result(incoming, votes), vote_result(outgoing, votes)}
    if len(results) == 1:
        return results.pop()
    return LOST if LOST in results else PENDING


def id_list(voters: Iterable[int]) -> str:
    """Format voter IDs as etcd does: `(1 2 3)`."""
    return f"({' '.join(map(str, sorted(voters)))})"
