"""The feedback on a Raft group names the first obstacle to a commit."""

import pytest

from k8scourse.scenario.findings import RaftCommits
from k8scourse.scenario.wording.etcd import committed, describe_commits


@pytest.mark.parametrize(
    ("running", "leader", "lacking", "obstacles"),
    [
        (2, 0, ("b",), ["only 2 of 4 nodes are running, and a majority is 3"]),
        (3, 0, ("b",), ["there is no leader yet"]),
        (3, 2, ("b",), ["the leader, node 2, does not have `b` in its log"]),
        (3, 2, (), []),
    ],
)
def test_a_commit_needs_a_majority_a_leader_and_the_value(running, leader, lacking, obstacles):
    clauses = describe_commits(RaftCommits({1: ["a"], 2: []}, leader, lacking, running, 4)).split("; ")
    assert clauses == ["node 1 has committed a", "node 2 has committed nothing", *obstacles]


def test_every_expected_node_and_value_is_named():
    assert committed({"node": 1, "values": []}) == "the node 1 has committed exactly nothing"
    assert committed({"node": [1, 2, 3], "values": ["a", "b"]}) == "the nodes 1, 2 and 3 have committed exactly a, b"
