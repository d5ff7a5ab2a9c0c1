"""Raft commands, and the explanations of members' decisions."""

import pytest

from k8scourse.kube.etcd.raft.steps import STEPS, StepError
from k8scourse.views.consensus import RaftLab

PLAIN = {"pre_vote": False, "check_quorum": False}


def test_a_vote_is_rejected_for_an_older_last_entry() -> None:
    lab = RaftLab(3, logs={1: [1, 1, 1], 2: [1, 3], 3: [1, 3]}, **PLAIN).do("campaign 1", "settle")
    assert lab.leader == 0
    refusal = "1's last entry (term 1, index 3) is older than 2's (term 3, index 2)"
    assert f"2 rejects 1's vote request: {refusal}" in lab.reasons


def test_a_vote_is_rejected_that_is_given_away() -> None:
    lab = RaftLab(3, **PLAIN).do("campaign 1", "deliver 1 3", "campaign 2", "deliver 2 3")
    assert "3 rejects 2's vote request: in term 1 it already voted for 1" in lab.reasons


def test_a_write_waits_for_a_majority() -> None:
    lab = RaftLab(5).do("campaign 1", "settle", "partition 1,2 3,4,5", "propose 1 x", "settle")
    assert "1 does not commit entry 2: 2 of 5 have it, quorum is 3" in lab.reasons


def test_an_entry_of_an_older_term_is_not_committed_by_counting() -> None:
    logs = {1: [1, 2], 2: [1, 2], 3: [1, 2], 4: [1], 5: [1, 3]}
    lab = RaftLab(5, logs=logs, **PLAIN).do("campaign 1", "deliver 1", "deliver _ 1")
    lab.do("deliver 1 2", "deliver 2 1", "partition 1 2,3,4,5")
    assert lab.group.members[1].raft.log.committed == 0
    lab.do("heal", "run 3")
    assert lab.group.members[1].values[:2] == ["1.1", "2.2"]


def test_a_run_can_be_played_again() -> None:
    lab = RaftLab(3).do("campaign 1", "settle", "propose 2 a", "settle", "crash 1", "run 40")
    assert repr(RaftLab(3).do(*lab.script)) == repr(lab)


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("compaign 1", "did you mean campaign?"),
        ("campaign 9", "there is no node 9; valid nodes: 1, 2, 3"),
        ("run forever", "forever is not a number from 1 to 1000"),
        ("transfer 1", "usage: `transfer NODE TO`"),
        ("settle 1", "usage: `settle`"),
        ("change 1 x4", "write v4 for a new voter"),
        ("arrive 1", "no messages are in flight"),
    ],
)
def test_an_invalid_step_is_rejected(line: str, said: str) -> None:
    with pytest.raises(StepError, match=said.replace("?", r"\?")):
        RaftLab(3).do(line)


def test_every_step_is_explained() -> None:
    assert all(name in RaftLab.help() for name in STEPS)


def test_the_script_has_only_valid_steps_and_the_reasons_are_those_of_the_last_call() -> None:
    lab = RaftLab([4, 5]).do("# elect\n campaign 4\n\nsettle")
    assert lab.reasons
    with pytest.raises(StepError):
        lab.do("crash 1")
    assert (lab.script, lab.reasons) == (["campaign 4", "settle"], [])


@pytest.mark.parametrize(("check_quorum", "leader"), [(True, 0), (False, 1)])
def test_a_lone_leader_steps_down_only_with_check_quorum(check_quorum: bool, leader: int) -> None:
    assert RaftLab(2, check_quorum=check_quorum).do("campaign 1", "settle", "crash 2", "run 30").leader == leader
