"""The wires on one side of a workload."""

import pytest

from k8scourse.views.live.diagram import Box
from k8scourse.views.live.placed import WIDTH, Wire, placed_scene
from k8scourse.views.live.walls import Lane, Side
from tests.support.views.building import (
    box_named,
    labels_of,
    lines_of,
    parts_of,
    wire_styles,
)


def side_with(lanes: list[Lane], *, is_ingress: bool = True, has_wall: bool | None = None):
    return placed_scene("side", list(Side(is_ingress, lanes, has_wall, "").parts()))


def peers(names: str) -> list[Box]:
    return [Box(name, name) for name in names]


@pytest.mark.parametrize(
    ("is_ingress", "lane", "styles", "labels"),
    [
        (True, {}, ["allowed"], ["Callers"]),
        (False, {"is_unused": True, "door": "rule", "ports": "80"}, ["faint"], ["Destinations", "80"]),
        (True, {"is_stopped_here": True}, ["broken"], ["Callers"]),
        (True, {"is_stopped_there": True}, ["wall", "broken", "faint"], ["Callers", "its egress"]),
        (False, {"is_stopped_here": True}, ["broken", "faint"], ["Destinations"]),
        (False, {"is_stopped_there": True}, ["wall", "broken"], ["Destinations", "its ingress"]),
    ],
)
def test_a_wire_runs_from_left_to_right_until_the_wall_that_stops_it(is_ingress, lane, styles, labels):
    lanes = [Lane(**lane, peers=peers("a"))]
    scene = side_with(lanes, is_ingress=is_ingress)
    assert (wire_styles(scene), labels_of(scene)) == (styles, labels)
    assert (box_named(scene, "a").at.x < WIDTH / 2) == is_ingress
    for wire in parts_of(side_with(lanes, is_ingress=is_ingress, has_wall=True), Wire):
        start, end = wire.points[0][0], wire.points[-1][0]
        assert start <= end
        if wire.style == "wall":
            last_wall = start
        elif wire.style == "broken":
            assert 0 < last_wall - end < 15


def test_the_longest_lane_is_folded_without_losing_a_peer():
    scene = side_with([Lane(peers=peers("ab")), Lane(is_stopped_here=True, peers=peers("cdefghijk"))])
    assert lines_of(scene) == [*"abcdefg", "4 more"]
    assert box_named(scene, "4 more").note.details == list("hijk")


def test_unused_rules_are_left_out_first_and_blocked_peers_last():
    lanes = [Lane(name, is_unused=name == "a", peers=peers(name)) for name in "abcdefghi"]
    scene = side_with([*lanes, Lane(is_stopped_here=True, peers=peers("z"))])
    assert box_named(scene, "2 more").note.details == ["a", "i"]
