"""The data that the browser gets for charts and graphs."""

import pytest

from k8scourse.views.drawing.figures import Graph, bands, bar_chart, without_specs


@pytest.mark.parametrize(("states", "periods"), [("...", []), ("xx.", [(0, 2)]), (".x..xx", [(1, 2), (4, 9)])])
def test_a_band_lasts_from_the_first_true_sample_to_the_next_false_one_or_the_end(states, periods):
    samples = [(time, state == "x") for time, state in enumerate(states)]
    assert [(band.start, band.end) for band in bands("Cooldown", "atom", samples, 9)] == periods


def test_a_saved_figure_keeps_only_its_alternative():
    assert without_specs(bar_chart("Sizes", [("a", 1, "1B")], "text") * 2) == "<div>text</div>" * 2
    assert bar_chart("Sizes", [], "text") == ""
    assert Graph("Empty").figure("text") == "<div>text</div>"


def test_a_repeated_box_keeps_its_first_tone_and_an_arrow_its_direction():
    graph = Graph("Roles")
    for tone in ("good", "bad"):
        graph.edge(graph.node("User", "a", tone=tone), graph.node("Role", "a", group="shop"), style="dashed")
    dot = " ".join(graph.to_dot().split())
    assert (dot.count("->"), dot.count("k8s-good"), dot.count("k8s-bad")) == (1, 1, 0)
    assert dot.endswith('n1 } n0 -> n1 [label="" style=dashed] }')
