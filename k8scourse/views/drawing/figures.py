"""Charts and graphs that widgets draw in the browser with Observable Plot and Graphviz.

A figure is a placeholder that carries its specification and contains a text alternative. Without JavaScript, the
alternative is displayed instead.
"""

import json
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from html import escape
from textwrap import wrap
from typing import Literal, TypedDict

from k8scourse.views.drawing.markup import Child, Html, element


@dataclass(frozen=True)
class Series:
    """A curve of (seconds, value) points. *color* names a design token. Every style but "linear" draws steps."""

    name: str
    points: Sequence[tuple[float, float]]
    color: str = "focus"
    style: Literal["area", "line", "dashed", "linear"] = "area"


@dataclass(frozen=True)
class Panel:
    """Curves that share a unit. The main panel is taller and shows the bands and events."""

    label: str
    series: Sequence[Series]
    main: bool = False


@dataclass(frozen=True)
class Band:
    """A shaded period."""

    name: str
    color: str
    start: float
    end: float


@dataclass(frozen=True)
class ChartEvent:
    """A point that shows an explanation when it is selected."""

    time: float
    value: float
    title: str
    lines: Sequence[str]


class TimeChartSpec(TypedDict):
    """What the page gets of `time_chart`."""

    panels: Sequence[Panel]
    extent: tuple[float, float]
    bands: Sequence[Band]
    events: Sequence[ChartEvent]
    focus: tuple[float, float] | None


class Bar(TypedDict):
    """A value, and its formatted text."""

    name: str
    value: float
    text: str


class BarChartSpec(TypedDict):
    """What the page gets of `bar_chart`."""

    label: str
    bars: Sequence[Bar]


class GraphSpec(TypedDict):
    """What the page gets of a `Graph`."""

    label: str
    dot: str


def bands(name: str, color: str, states: Iterable[tuple[float, bool]], end: float) -> list[Band]:
    """Return a band for each period in which the (time, state) samples are true."""
    result: list[Band] = []
    start = None
    for time, active in (*states, (end, False)):
        if active and start is None:
            start = time
        elif not active and start is not None:
            result.append(Band(name, color, start, time))
            start = None
    return result


def time_chart(
    panels: Sequence[Panel],
    extent: tuple[float, float],
    alternative: Child,
    *,
    shaded: Sequence[Band] = (),
    events: Sequence[ChartEvent] = (),
    focus: tuple[float, float] | None = None,
) -> Html:
    """Return panels on one time axis, initially zoomed to *focus*."""
    return _figure(
        "charts", alternative, TimeChartSpec(panels=panels, extent=extent, bands=shaded, events=events, focus=focus)
    )


def bar_chart(label: str, bars: Iterable[tuple[str, float, str]], alternative: Child = None) -> Html:
    """Return a chart of (name, value, formatted value) bars, or nothing if there are none."""
    rows: list[Bar] = [{"name": name, "value": value, "text": text} for name, value, text in bars]
    return _figure("charts", alternative, BarChartSpec(label=label, bars=rows)) if rows else Html()


def _figure(library: str, alternative: Child, spec: TimeChartSpec | BarChartSpec | GraphSpec) -> Html:
    encoded = json.dumps(spec, default=vars, separators=(",", ":"))
    return element("div", alternative, data_figure=library, data_spec=encoded)


def without_specs(html: str) -> str:
    """Remove the figures' data from HTML that is saved in a notebook, leaving their text alternatives."""
    return re.sub(r' data-figure="\w+" data-spec="[^"]*"', "", html)


class Graph:
    """A directed graph of labeled boxes. Repeated nodes and edges are drawn once."""

    def __init__(self, label: str, direction: Literal["LR", "TB"] = "LR") -> None:
        self.label, self.direction = label, direction
        self.nodes: dict[str, tuple[str, str, str, str, str]] = {}
        self.edges: dict[tuple[str, str, str], str] = {}

    def node(self, kind: str, name: str, note: str = "", *, tone: str = "done", group: str = "", key: str = "") -> str:
        """Add a box and return its key, by default "kind/name". *tone* is good, warn, bad, done or plain."""
        key = key or f"{kind}/{name}"
        self.nodes.setdefault(key, (kind, name, note, tone, group))
        return key

    def edge(self, start: str, end: str, label: str = "", *, style: str = "solid") -> None:
        """Connect two keys with an arrow in a Graphviz line style."""
        self.edges[start, end, label] = style

    def to_dot(self) -> str:
        """Return the DOT source. Names appear only in escaped labels."""
        from graphviz import Digraph  # imported here because most commands draw no graph

        ids = {key: f"n{number}" for number, key in enumerate(self.nodes)}
        graph = Digraph()
        graph.attr("graph", rankdir=self.direction, bgcolor="transparent", fontname="Arial")
        graph.attr("graph", nodesep="0.14", ranksep="0.26")
        graph.attr("node", shape="box", style="rounded", fontname="Arial", margin="0.13,0.05", height="0.4")
        graph.attr("edge", fontname="Arial", arrowsize="0.6")
        groups: dict[str, list[str]] = {}
        for key, (kind, name, note, tone, group) in self.nodes.items():
            graph.node(ids[key], _label((kind, 9), (name, 10), (note, 9)), **{"class": f"k8s-{tone}"})
            if group:
                groups.setdefault(group, []).append(ids[key])
        for number, (group, members) in enumerate(groups.items()):
            box = Digraph(f"cluster{number}", graph_attr={"style": "rounded", "label": _label((group, 9))})
            for member in members:
                box.node(member)
            graph.subgraph(box)
        for (start, end, label), style in self.edges.items():
            graph.edge(ids[start], ids[end], _label((label, 9)), style=style)
        return graph.source

    def figure(self, alternative: Child = None) -> Html:
        """Return the graph as a figure, or only *alternative* if it is empty."""
        if not self.nodes:
            return element("div", alternative)
        return _figure("graphs", alternative, GraphSpec(label=self.label, dot=self.to_dot()))


def _label(*parts: tuple[str, float]) -> str:
    rows = "".join(
        f'<tr><td><font point-size="{size}">{escape(line)}</font></td></tr>'.replace("\\", "\\\\")
        for text, size in parts
        for line in wrap("".join(char if char.isprintable() else " " for char in text), 28)
    )
    return f'<<table border="0" cellspacing="0" cellpadding="1">{rows}</table>>' if rows else ""
