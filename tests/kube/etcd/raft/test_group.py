"""Raft invariants hold under injected faults, and disabling any rule violates one."""

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from k8scourse.kube.etcd.raft.core import Raft
from k8scourse.kube.etcd.raft.group import Disk
from k8scourse.kube.etcd.raft.invariants import (
    ELECTION_SAFETY,
    STATE_MACHINE_SAFETY,
    CheckedGroup,
    InvariantViolationError,
)
from k8scourse.kube.etcd.raft.types import FOLLOWER
from tests.support.raft.faults import FaultStep, minimize_schedule, run_schedule, schedule
from tests.support.raft.fuzz import find_violation
from tests.support.raft.mutants import MUTANTS

PLAIN = {"pre_vote": False, "check_quorum": False}
AS_ETCD = {"pre_vote": True, "check_quorum": True, "step_down_on_removal": True}


@pytest.mark.slow
@given(st.integers(0, 2**32), st.sampled_from([1, 3, 4, 5]), st.sampled_from([PLAIN, AS_ETCD]))
@example(337067, 4, PLAIN)
@settings(max_examples=100, deadline=None)
def test_members_converge_after_any_fault_schedule(seed: int, size: int, options: dict[str, bool]) -> None:
    group = CheckedGroup(range(1, size + 1), options=options)
    run_schedule(group, schedule(seed, group.members, 150))
    # Raft promises a leader only eventually. In the example, four members split their votes for all of that recovery.
    group.run_ticks(200)
    assert group.leader
    assert len({tuple(member.values) for member in group.members.values()}) == 1


def test_the_same_seed_returns_the_same_story() -> None:
    def story() -> list[tuple[int, int, list[str]]]:
        group = CheckedGroup((1, 2, 3), options=AS_ETCD)
        run_schedule(group, schedule(7, group.members, 200))
        return [(member.raft.term, member.raft.lead, member.values) for member in group.members.values()]

    assert story() == story()


def test_a_fork_goes_its_own_way() -> None:
    group = CheckedGroup((1, 2, 3), options=AS_ETCD)
    group.campaign(1)
    twin = group.fork()
    twin.settle()
    assert twin.leader == 1
    assert group.leader == 0
    group.settle()
    assert [member.raft.hard_state for member in group.live] == [member.raft.hard_state for member in twin.live]


# Scripts that only a rule saves: each is harmless with Raft as it is.


def vote_restart_vote(machine: type[Raft]) -> None:
    """Node 3 votes for 1, restarts, and is asked by 2 in the same term."""
    group = CheckedGroup((1, 2, 3), options=PLAIN, machine=machine)
    group.campaign(1)
    group.deliver(1, 3)
    group.crash(3)
    group.restart(3)
    group.campaign(2)
    group.deliver(2, 3)
    group.settle()


def three_votes(machine: type[Raft]) -> None:
    """Node 3 is asked by 1 and by 2 in one term."""
    group = CheckedGroup((1, 2, 3), options=PLAIN, machine=machine)
    group.campaign(1)
    group.campaign(2)
    group.drop(1, 2)
    group.drop(2, 1)
    group.settle()


def late_comer(machine: type[Raft]) -> None:
    """Node 3 missed what is committed, and stands for election."""
    group = CheckedGroup((1, 2, 3), options=PLAIN, machine=machine)
    group.campaign(1)
    group.settle()
    group.partition([[1, 2], [3]])
    group.propose(1, "kept")
    group.settle()
    group.heal()
    group.crash(1)
    for _ in range(2):
        group.campaign(3)
        group.settle()


def figure_8(machine: type[Raft]) -> None:
    """An entry of term 2 reaches a majority in term 4, and node 5 with a newer last entry is still electable."""
    disks = {
        1: Disk(3, 1, (1, 2)),
        2: Disk(3, 1, (1, 2)),
        3: Disk(2, 1, (1,)),
        4: Disk(3, 5, (1,)),
        5: Disk(3, 5, (1, 3)),
    }
    options = {**PLAIN, "max_size_per_message": 0, "max_committed_size_per_ready": 1000}  # one entry a message
    group = CheckedGroup((1, 2, 3, 4, 5), disks=disks, options=options, machine=machine)
    group.partition([[1, 2, 3], [4, 5]])
    group.campaign(1)
    while group.members[3].storage.last_index < 2:
        group.deliver(1)
        group.deliver(receiver=1)
    group.deliver(3, 1)
    assert group.members[1].raft.term == 4
    group.crash(1)
    group.heal()
    group.drop()
    for _ in range(2):
        group.campaign(5)
        group.settle()
    assert group.leader == 5


@pytest.mark.parametrize(
    ("mutant", "script", "broken"),
    [
        ("forgets votes", vote_restart_vote, ELECTION_SAFETY),
        ("votes for every candidate", three_votes, ELECTION_SAFETY),
        ("trusts any log", late_comer, STATE_MACHINE_SAFETY),
        ("commits old terms", figure_8, STATE_MACHINE_SAFETY),
    ],
)
def test_a_missing_rule_is_missed(mutant: str, script: object, broken: str) -> None:
    assert callable(script)
    script(Raft)
    with pytest.raises(InvariantViolationError) as caught:
        script(MUTANTS[mutant])
    assert caught.value.invariant == broken


def test_without_its_first_entry_a_leader_commits_nothing_that_it_inherited() -> None:
    def values(machine: type[Raft]) -> list[str]:
        disks = {node: Disk(1, 1, (1, 1)) for node in (1, 2, 3)}
        group = CheckedGroup((1, 2, 3), disks=disks, options=PLAIN, machine=machine)
        group.campaign(2)
        group.run_ticks(20)
        return group.members[2].values

    assert values(Raft) == ["1.1", "2.1"]
    assert values(MUTANTS["begins without an entry"]) == []


def breaks(group: CheckedGroup, steps: list[FaultStep]) -> bool:
    try:
        run_schedule(group.fork(), steps)
    except InvariantViolationError:
        return True
    return False


@pytest.mark.slow
def test_a_schedule_that_breaks_something_gets_short() -> None:
    group = CheckedGroup((1, 2, 3), options=PLAIN, machine=MUTANTS["votes for every candidate"])
    schedules = (list(schedule(seed, group.members, 80)) for seed in range(100))
    steps = next(steps for steps in schedules if breaks(group, steps))
    few = minimize_schedule(group, steps, InvariantViolationError)
    assert len(few) < len(steps) / 2
    assert breaks(group, few)


def test_a_crash_loses_what_is_in_memory_only() -> None:
    group = CheckedGroup((1, 2, 3), options=AS_ETCD)
    group.campaign(1)
    group.settle()
    group.propose(1, "a")
    group.settle()
    group.crash(1)
    group.restart(1)
    member = group.members[1]
    assert (member.raft.role, member.raft.lead, member.values) == (FOLLOWER, 0, ["a"])


def test_injected_faults_violate_no_invariant() -> None:
    assert find_violation(range(7, 27)) is None
