"""Diagrams whose boxes depend on the cluster, so that no fixed grid suits them. Their builders compute each place.

All measures are CSS pixels from the top left corner. The size is fixed, and fits beside the editor together with a
banner and a long caption. A scene builder that has more to show folds it into a line that can be opened.
In a narrower pane, the browser moves the parts together and makes them taller; see js/src/styles/picture/compact.css.
"""

from collections.abc import Sequence
from functools import partial
from itertools import pairwise
from typing import Literal, NamedTuple

from k8scourse.views.drawing.markup import Html, element
from k8scourse.views.live.diagram import Box, Rect, boxes_figure, draw_part
from k8scourse.views.live.scene import Note, Scene

WIDTH = 560
HEIGHT = 276
LINE = 16
"""The height of a line of text."""
FOLD = 24
"""The height of a box with one line."""

Point = tuple[float, float]
WireStyle = Literal[
    "plain", "faint", "strong", "setting", "allowed", "broken", "breach", "repelled", "stopped", "wall", "open"
]
"""What should pass is `allowed` or `broken`, and what should not is a `breach` or `repelled`. `stopped` is neutral."""
_BOUNCE = 56


class Wire(NamedTuple):
    """A line through points, which it passes horizontally. Between frames, it moves with its *key*."""

    key: str
    points: Sequence[Point]
    style: WireStyle = "plain"
    end: Literal["", "arrow", "cross"] = "arrow"


class Flight(NamedTuple):
    """The way of something that is thrown from the first point, and comes down on each of the others."""

    key: str
    points: Sequence[Point]
    color: int | None
    end: Literal["arrow", "cross"]


class Label(NamedTuple):
    """A heading, or a word beside a wire. The text form omits it, so a box must have any fact that it states."""

    text: str
    at: Rect
    style: Literal["plain", "good", "warn", "wall"] = "plain"


Part = Box | Wire | Flight | Label


def placed_scene(name: str, parts: Sequence[Part]) -> Scene:
    """Return a scene that shows *parts*, each of which knows its place."""
    boxes = [part for part in parts if isinstance(part, Box)]
    figure = boxes_figure(partial(_draw, name, parts), boxes)
    return Scene(figure=figure._replace(parts=parts, with_parts=partial(placed_scene, name)), style="mechanism")


def folded(text: str, details: Sequence[str], command: str, at: Rect, key: str = "rest") -> Box:
    """Return the line that stands for what is not drawn. A click lists the *details*, and the *command* for them."""
    return Box(f"Folded//{key}", text, shape="folded", at=at, note=Note(text, details, command))


def stacked(heights: Sequence[float], top: float, bottom: float, max_gap: float) -> list[float]:
    """Return the upper edges of things that stand above each other, in the middle between *top* and *bottom*."""
    spare = bottom - top - sum(heights)
    gaps = len(heights) - 1
    gap = min(max_gap, spare / gaps) if gaps > 0 else 0
    edge = top + (spare - gap * gaps) / 2
    edges = []
    for height in heights:
        edges.append(edge)
        edge += height + gap
    return edges


def _draw(name: str, parts: Sequence[Part], is_interactive: bool) -> Html:
    wires = [_wire(part) for part in parts if isinstance(part, Wire)]
    wires += [_flight(part) for part in parts if isinstance(part, Flight)]
    drawn = [element("svg", wires, width=WIDTH, height=HEIGHT, aria_hidden="true", data_uid="wires")]
    for part in parts:
        if isinstance(part, Box):
            drawn.append(draw_part(part, is_interactive))
        elif isinstance(part, Label):
            drawn.append(element("span", part.text, class_="k8s-md-label", style=part.at.css, data_style=part.style))
    return element("div", drawn, class_="k8s-md k8s-md-placed", data_diagram=name, data_uid=name)


def _wire(wire: Wire) -> Html:
    points = [(round(x), round(y)) for x, y in wire.points]
    x, y = points[-1]
    direction = 1 if x >= points[-2][0] else -1
    ending = ""
    if wire.end == "arrow":
        points[-1] = x - 7 * direction, y
        ending = f"M{x},{y}l{-8 * direction},-4.5v9z"
    elif wire.end == "cross":
        ending = f"M{x - 5},{y - 5}l10,10m0,-10l-10,10"
    path = f"M{points[0][0]},{points[0][1]}"
    for (start_x, start_y), (end_x, end_y) in pairwise(points):
        middle = (start_x + end_x) // 2
        path += f"C{middle},{start_y} {middle},{end_y} {end_x},{end_y}"
    return element(
        "g",
        element("path", d=path),
        element("path", d=ending, data_end=wire.end) if ending else None,
        element("path", d=path, class_="k8s-md-pulse") if wire.style in ("allowed", "breach") else None,
        data_style=wire.style,
        data_uid=f"wire {wire.key}",
    )


def _flight(flight: Flight) -> Html:
    (start_x, start_y), *landings = [(round(x), round(y)) for x, y in flight.points]
    x, y = landings[0]
    path = f"M{start_x},{start_y}Q{x},{start_y} {x},{y}"
    for (from_x, from_y), (x, y) in pairwise(landings):
        path += f"C{(2 * from_x + x) // 3},{from_y - _BOUNCE} {x},{from_y - _BOUNCE} {x},{y}"
    ending = f"M{x},{y + 2}l-6,-11h12z" if flight.end == "arrow" else f"M{x - 6},{y - 12}l12,12m0,-12l-12,12"
    return element(
        "g",
        element("path", d=path),
        element("path", d=ending, data_end=flight.end),
        element("path", d=path, class_="k8s-md-pulse"),
        data_color=flight.color,
        data_uid=f"flight {flight.key}",
    )
