"""The logs, the client and the buttons of a Raft group."""

import pytest

from k8scourse.views.consensus import RaftLab
from k8scourse.views.consensus.drawing import as_data, figure, to_text
from k8scourse.views.consensus.presets import preset_lab
from k8scourse.views.consensus.ring import ETCD, RAFT
from tests.support.views.reading import find, texts, values


def elected(*steps: str) -> RaftLab:
    return RaftLab().do("campaign 1", "settle", *steps)


def test_committed_entries_are_left_of_the_bar_also_on_a_stopped_node():
    data = as_data(elected("propose 1 a", "settle", "crash 3", "partition 1,2 3", "propose 1 b").group)
    assert [" ".join(line.split()) for line in to_text(data).splitlines()][:5] == [
        "1 ★ leader term 1 1:- 1:a | 1:b",
        "2 ● follower term 1 1:- 1:a |",
        "3 ✕ down term 1 1:- 1:a |",
        "partitions: 1,2 | 3",
        "1 -> 2: AppendEntries, 1 entry (term 1)",
    ]
    assert [bool(node["timer"]) for node in data["nodes"]] == [False, True, False]
    assert values(figure(data, RAFT, False), "data-committed", "div[@data-role='leader']/span") == [
        "true",
        "true",
        "false",
    ]


@pytest.mark.parametrize(("change", "role", "quorum"), [("l3", "learner", "2 of 2"), ("v4", "follower", "3 of 4")])
def test_only_voters_count_toward_the_quorum(change, role, quorum):
    data = elected(f"change 1 {change}", "run 5", "settle").data
    html = figure(data, RAFT, False)
    assert data["nodes"][2]["role"] == role
    assert f"The quorum is {quorum}" in html
    assert "has written nothing" in html


@pytest.mark.parametrize(
    ("lab", "client", "write"),
    [
        (lambda: elected("propose 1 a", "settle", "propose 1 b"), "b, and waits for a response", "1 c"),
        (lambda: elected("propose 1 a", "deliver 1 2", "deliver 2 1"), "a, and it is committed", "1 b"),
        (lambda: preset_lab("Log repair"), "d, and it is committed", "2 e"),
    ],
)
def test_the_client_follows_the_latest_write_and_the_newest_leader(lab, client, write):
    html = figure(lab().data, RAFT, True)
    assert texts(html, "*[@class='k8s-raft-client']") == [f"Client wrote {client}"]
    assert values(html, "data-command", "button") == ["raft run 20", "raft step", f"raft propose {write}; raft settle"]


def test_the_logs_show_the_last_six_indexes_and_say_where_a_shorter_one_ends():
    data = RaftLab(logs={1: [1] * 8, 2: [1] * 3, 3: [1] * 2}).do("cut 1 2").data
    html = figure(data, ETCD, True)
    assert [list(row.itertext()) for row in find(html, "*[@class='k8s-raft-log']")] == [
        ["1", "1:3", "1:4", "1:5", "1:6", "1:7", "1:8"],
        ["2", "1:3"],
        ["3", "ends earlier, at index 2"],
    ]
    assert values(html, "data-command", "button") == ["etcd heal"]
    assert not values(figure(data, ETCD, False), "data-command")
