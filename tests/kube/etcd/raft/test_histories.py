"""Linearizability checking, compared with a naive checker and run on faulty groups."""

from itertools import permutations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8scourse.kube.etcd.raft.invariants import CheckedGroup, InvariantViolationError
from k8scourse.kube.etcd.raft.read_only import LEASE_BASED
from tests.support.raft.histories import LINEARIZABLE, NEVER, Clients, Operation, first_violation, linearize
from tests.support.raft.mutants import MUTANTS

PLAIN = {"pre_vote": False, "check_quorum": False}


def write(value: str, called: float, returned: float = NEVER) -> Operation:
    return Operation(True, value, called, returned)


def read(value: str | None, called: float, returned: float) -> Operation:
    return Operation(False, value, called, returned)


def test_a_read_may_see_a_write_that_is_under_way_or_not() -> None:
    assert linearize([write("a", 1, 4), read("a", 2, 3)])
    assert linearize([write("a", 1, 4), read(None, 2, 3)])


def test_time_never_goes_back() -> None:
    stale = [write("a", 1, 2), write("b", 3, 4), read("a", 5, 6)]
    assert linearize(stale) is None
    assert first_violation(stale) == stale[2]
    assert linearize([write("a", 1, 9), read("a", 2, 3), read(None, 4, 5)]) is None


def test_a_write_without_an_answer_may_come_late_or_never() -> None:
    assert linearize([write("a", 1), read(None, 2, 3), read("a", 4, 5)])
    assert linearize([write("a", 1), read(None, 2, 3)])


def fits(order: tuple[Operation, ...]) -> bool:
    value = None
    for place, one in enumerate(order):
        if any(later.returned < one.called for later in order[place:]):
            return False
        if not one.is_write and one.value != value:
            return False
        value = one.value if one.is_write else value
    return True


OPERATIONS = st.builds(
    lambda writes, value, called, lasts: Operation(writes, value, called, called + lasts),
    st.booleans(),
    st.sampled_from(["a", "b"]),
    st.integers(0, 8),
    st.integers(1, 5),
)


@given(st.lists(OPERATIONS, max_size=5, unique=True))
@settings(max_examples=60, deadline=None)
def test_it_finds_an_order_exactly_if_there_is_one(history: list[Operation]) -> None:
    assert (linearize(history) is not None) == any(map(fits, permutations(history)))


def ask(clients: Clients, node: int, value: str = "") -> None:
    if value:
        clients.write(node, value)
    else:
        clients.read(node)


def test_a_leader_that_trusts_its_clock_answers_with_old_news() -> None:
    """Lease-based reads: node 1's clock stands still, so that it does not notice that it is out of office."""

    def clients(read_only: str) -> Clients:
        group = CheckedGroup((1, 2, 3), options={"check_quorum": True, "read_only": read_only})
        asking = Clients(group)
        group.campaign(1)
        group.settle()
        ask(asking, 1, "old")
        group.settle()
        asking.collect_responses()
        group.partition([[1], [2, 3]])
        for _ in range(60):
            group.tick(2)
            group.tick(3)
            group.deliver(2)
            group.deliver(3)
        assert group.leader in (2, 3)
        ask(asking, group.leader, "new")
        group.settle()
        asking.collect_responses()
        ask(asking, 1)
        group.settle()
        asking.collect_responses()
        return asking

    clients("safe").check()
    with pytest.raises(InvariantViolationError, match=r"read old .* cannot be linearized") as caught:
        clients(LEASE_BASED).check()
    assert caught.value.invariant == LINEARIZABLE


def lose_power(group: CheckedGroup) -> None:
    """A write is confirmed by 1 and 2; then 2 restarts and votes for 3, which has never heard of the write."""
    asking = Clients(group)
    group.campaign(1)
    group.settle()
    group.partition([[1, 2], [3]])
    ask(asking, 1, "kept")
    group.settle()
    asking.collect_responses()
    group.crash(1)
    group.crash(2)
    group.restart(2)
    group.heal()
    for _ in range(3):
        group.campaign(3)
        group.settle()
    group.restart(1)
    group.run_ticks(30)
    ask(asking, 3)
    group.run_ticks(3)
    asking.check()


def test_a_disk_that_is_not_waited_for_loses_what_was_confirmed() -> None:
    lose_power(CheckedGroup((1, 2, 3), options=PLAIN))
    with pytest.raises(InvariantViolationError):
        lose_power(CheckedGroup((1, 2, 3), options=PLAIN, fsync=False))


def test_a_voter_that_trusts_any_log_loses_what_was_confirmed() -> None:
    with pytest.raises(InvariantViolationError):
        lose_power(CheckedGroup((1, 2, 3), options=PLAIN, machine=MUTANTS["trusts any log"]))


def test_a_leader_whose_disk_hangs_is_replaced_and_comes_back() -> None:
    group = CheckedGroup((1, 2, 3), options={"pre_vote": True, "check_quorum": True})
    group.campaign(1)
    group.settle()
    group.stall(1)
    assert group.propose(1, "a")
    group.run_ticks(40)
    assert group.leader in (2, 3)
    group.resume(1)
    group.run_ticks(10)
    assert group.members[1].raft.lead == group.leader


def test_a_torn_write_was_never_acknowledged() -> None:
    group = CheckedGroup((1, 2, 3), options=PLAIN)
    group.campaign(1)
    group.settle()
    group.stall(3)
    for value in "abcd":
        group.propose(1, value)
    group.settle()
    group.tear(3)
    assert group.members[3].storage.last_index == 3
    group.restart(3)
    group.run_ticks(5)
    assert group.members[3].values == list("abcd")
