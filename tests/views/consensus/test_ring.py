"""What a click in the ring of members runs, and how messages look."""

import pytest

from k8scourse.views.consensus import RaftLab
from k8scourse.views.consensus.ring import ETCD, RAFT, ring
from tests.support.views.reading import texts, values


@pytest.mark.parametrize("cut", ["cut 1 2", "cut 2 1"])
def test_a_click_reverses_the_state_of_a_link_or_a_member(cut):
    html = ring(RaftLab().do(cut, "crash 3").data, ETCD, True)
    assert values(html, "data-command") == [
        "etcd heal",
        "etcd cut 1 3",
        "etcd cut 2 3",
        "etcd stop 1",
        "etcd stop 2",
        "etcd start 3",
    ]


@pytest.mark.parametrize(
    ("steps", "labels", "tones"),
    [
        (["cut 3 1"], ["vote?", "vote?"], ["plain", "plain"]),
        (["crash 3"], ["vote?", "vote?"], ["plain", "lost"]),
        (["deliver 1"], ["ok", "no"], ["good", "bad"]),
        (["deliver 1", "deliver _ 1"], ["entry", "entry"], ["plain", "plain"]),
    ],
)
def test_a_message_shows_its_fate_and_can_be_dropped_only_while_it_waits(steps, labels, tones):
    data = RaftLab(logs={1: [1], 2: [1], 3: [1, 1]}, pre_vote=False).do("campaign 1", *steps).data
    html = ring(data, RAFT, True)
    assert (texts(html, "*[@data-tone]"), values(html, "data-tone")) == (labels, tones)
    assert values(html, "data-command")[6:] == ["raft lose 1", "raft lose 2"]
    moving = ring(data | {"waiting": False}, RAFT, True)
    assert (values(moving, "data-command")[6:], len(values(moving, "data-keyframes"))) == ([], 2)


def test_a_message_on_a_cut_link_is_lost():
    data = RaftLab().do("campaign 1").data | {"cuts": [[1, 2]]}
    assert values(ring(data, RAFT, False), "data-tone") == ["lost", "plain"]


def test_an_election_timer_shows_the_time_that_is_left():
    data = RaftLab().do("run 3").data
    left, timeout = data["nodes"][0]["timer"]
    assert left == timeout - 3
    assert values(ring(data, RAFT, False), "style", "circle")[0] == f"stroke-dasharray:{left / timeout:.2f} 1"
