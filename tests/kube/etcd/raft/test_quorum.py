"""The quorum rules agree with a naive reference implementation."""

from hypothesis import given
from hypothesis import strategies as st

from k8scourse.kube.etcd.raft import quorum

VOTERS = st.sets(st.integers(1, 9), max_size=7)
ACKED = st.dictionaries(st.integers(1, 9), st.integers(0, 12))
VOTES = st.dictionaries(st.integers(1, 9), st.booleans())


def highest_on_a_majority(voters: set[int], acked: dict[int, int]) -> int:
    reached = (index for index in range(13) if 2 * sum(acked.get(node, 0) >= index for node in voters) > len(voters))
    return max(reached, default=0)


@given(VOTERS.filter(bool), ACKED)
def test_the_commit_index_is_the_highest_one_that_a_majority_has(voters: set[int], acked: dict[int, int]) -> None:
    assert quorum.committed_index(voters, acked) == highest_on_a_majority(voters, acked)


@given(VOTERS.filter(bool), VOTERS.filter(bool), ACKED)
def test_a_joint_configuration_needs_both_majorities(old: set[int], new: set[int], acked: dict[int, int]) -> None:
    both = min(highest_on_a_majority(old, acked), highest_on_a_majority(new, acked))
    assert quorum.joint_committed_index(new, old, acked) == both


@given(VOTERS.filter(bool), VOTES)
def test_a_vote_is_decided_as_soon_as_the_missing_answers_cannot_turn_it(
    voters: set[int], votes: dict[int, bool]
) -> None:
    granted = sum(votes.get(node) is True for node in voters)
    missing = sum(node not in votes for node in voters)
    won, winnable = 2 * granted > len(voters), 2 * (granted + missing) > len(voters)
    expected = quorum.WON if won else quorum.PENDING if winnable else quorum.LOST
    assert quorum.joint_vote_result(voters, (), votes) == expected
