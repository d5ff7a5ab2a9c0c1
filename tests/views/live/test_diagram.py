"""The HTML and the text of boxes and their rows."""

import pytest

from k8scourse.kube.control_plane_state import MemberState
from k8scourse.views.live.diagram import (
    Arrow,
    Box,
    Contents,
    Dots,
    Entry,
    Match,
    Members,
    Meter,
    Row,
    diagram_scene,
    draw_part,
)
from tests.support.views.reading import find, texts, values


def drawn(*rows) -> str:
    return draw_part(Box("key", "", rows=rows), is_interactive=False)


@pytest.mark.parametrize(
    ("pictures", "waiting", "printed", "images", "marks", "counts"),
    [
        (6, 0, 0, 6, [], []),
        (7, 0, 0, 5, [], ["+2"]),
        (0, 2, 1, 0, ["false", "false", "true"], ["3 orders"]),
        (0, 0, 7, 0, ["true"] * 6, ["7 orders"]),
        (1, 1, 0, 1, [], ["1 order"]),
    ],
)
def test_a_disk_shows_up_to_six_pictures_or_orders_and_counts_the_rest(
    pictures, waiting, printed, images, marks, counts
):
    html = drawn(Contents("data", ["<svg/>"] * pictures, waiting, printed))
    assert (len(find(html, "img")), values(html, "data-printed"), texts(html, "span/span")) == (images, marks, counts)


def test_a_meter_and_dots_stay_within_their_box():
    assert values(drawn(Meter("", -1), Meter("", 0.25), Meter("", 2)), "style") == [
        "--share:0%",
        "--share:25%",
        "--share:100%",
    ]
    assert [len(find(drawn(Dots(number, "")), "i")) for number in (0, 3, 999)] == [0, 3, 102]


@pytest.mark.parametrize(
    ("match", "verdict"),
    [
        (Match("verbs", "get", "get", True), "✓"),
        (Match("resources", "pods", "pods/log", False), "✕ needs /log"),
        (Match("resources", "pods", "nodes", False), "✕ nodes"),
    ],
)
def test_a_rule_names_the_value_that_it_lacks(match, verdict):
    assert texts(drawn(match), "span/*") == [match.key, verdict, match.values]
    assert values(drawn(match), "data-fits") == ["true" if match.fits else "false"]


def test_what_is_marked_by_color_is_also_in_the_text():
    members = Members([MemberState(1, "down", True)], False, "No quorum")
    html = drawn(Entry("a", "1", "new"), Entry("b", "2", "gone"), Row("c", "3", "gone"), members)
    assert values(html, "title")[0].endswith("a=1, b deleted, c deleted, member 1 down, No quorum")
    assert [values(html, f"data-{name}") for name in ("change", "style", "role", "quorum")] == [
        ["new", "gone"],
        ["gone"],
        ["down"],
        ["false"],
    ]


def test_only_objects_in_a_live_diagram_are_buttons():
    members = [Box("Pod//a", "a", uid="1", state="ready"), Arrow("read", "up", "reads", "broken"), Box("//place", "b")]
    figure = diagram_scene("any", [Box("Node//n1", "n1", "left", members=members)]).figure
    html = figure.draw(True)
    assert figure.text == "n1\n  a\n  (reads)\n  b"
    assert values(html, "data-uid", "button[@data-state='ready']") == values(html, "data-uid", "button") == ["1"]
    assert values(html, "style") == ["grid-area:left", "grid-area:read"]
    assert texts(html, "*[@data-direction='up'][@data-style='broken']") == ["reads"]
    assert not find(figure.draw(False), "button")
