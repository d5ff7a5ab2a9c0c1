"""The parts from which the pictures of mechanisms are built: boxes with rows, and labeled arrows between them.

mechanisms.css gives each diagram a grid with named areas, so a diagram needs no layout in the browser.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Literal, NamedTuple

from k8scourse.views.drawing.markup import Html, element
from k8scourse.views.live.scene import Figure, Note, Scene, State

RowStyle = Literal[
    "text", "status", "result", "code", "new", "gone", "fixed", "writable", "changed", "refused", "absent", "error"
]
_MAX_DOTS = 102


class Row(NamedTuple):
    """One line of a box, with a remark at its right end."""

    text: str
    aside: str = ""
    style: RowStyle = "text"


class Meter(NamedTuple):
    """A bar that is filled to a share from 0 to 1, below what it measures."""

    text: str
    share: float


class Dots(NamedTuple):
    """Things that can be counted, such as waiting orders."""

    number: int
    text: str


class Tags(NamedTuple):
    """Labels, or the terms of a selector, after a word that says which."""

    title: str
    terms: Sequence[str]


class Entry(NamedTuple):
    """A key with a value that may need several lines, and what the last command has done to it."""

    key: str
    value: str
    change: Literal["", "new", "gone"] = ""


Line = Row | Meter | Dots | Tags | Entry


@dataclass(frozen=True, slots=True)
class Box:
    """A component or an object. A box with *members* is the ground on which they stand.

    Attributes:
        key: Kind/namespace/name. For anything that is not an object, `note` says what a click shows.
        area: Its place in the grid of the diagram or of its ground, or "" for the next free one.
        kind: The word before its name.
        shape: Selects rules in mechanisms.css.
    """

    key: str
    name: str
    area: str = ""
    kind: str = ""
    aside: str = ""
    rows: Sequence[Line] = ()
    state: State = "plain"
    shape: str = "box"
    members: Sequence[Box | Arrow] | None = None
    note: Note | None = None


class Arrow(NamedTuple):
    """A request, a reading or a flow of work. A `decision` is dashed, and a dot travels along a `flow`."""

    area: str
    direction: Literal["right", "left", "up", "down"]
    label: str = ""
    style: Literal["plain", "decision", "flow", "broken"] = "plain"


def diagram_scene(name: str, parts: Sequence[Box | Arrow]) -> Scene:
    """Return a scene that shows *parts* in the grid that mechanisms.css has for *name*."""
    notes = {box.key: box.note for box in _boxes(parts) if box.note}
    return Scene(figure=Figure(partial(_diagram, name, parts), "\n".join(_lines(parts)), notes), style="mechanism")


def _boxes(parts: Sequence[Box | Arrow]) -> Iterator[Box]:
    for part in parts:
        if isinstance(part, Box):
            yield part
            yield from _boxes(part.members or ())


def _lines(parts: Sequence[Box | Arrow], indent: str = "") -> Iterator[str]:
    for part in parts:
        if isinstance(part, Arrow):
            yield from [f"{indent}({part.label})"] if part.label else []
        elif part.name:
            yield indent + _describe(part)
            yield from _lines(part.members or (), f"{indent}  ")
        else:
            yield from _lines(part.members or (), indent)


def _describe(box: Box) -> str:
    facts = [box.aside, *map(_row_text, box.rows)]
    return f"{box.kind} {box.name}: {', '.join(filter(None, facts))}".strip().removesuffix(":")


def _row_text(row: Line) -> str:
    if isinstance(row, Tags):
        return f"{row.title} {' '.join(row.terms)}"
    if isinstance(row, Entry):
        return f"{row.key} deleted" if row.change == "gone" else f"{row.key}={row.value}"
    if isinstance(row, Row):
        return f"{row.text} {'deleted' if row.style == 'gone' else row.aside}".strip()
    return row.text


def _diagram(name: str, parts: Sequence[Box | Arrow], is_interactive: bool) -> Html:
    drawn = [_part(part, is_interactive) for part in parts]
    return element("div", drawn, class_="k8s-md", data_diagram=name, data_uid=name)


def _part(part: Box | Arrow, is_interactive: bool) -> Html:
    place = f"grid-area:{part.area}" if part.area else None
    if isinstance(part, Arrow):
        label = element("span", part.label) if part.label else None
        attributes = {"data_direction": part.direction, "data_style": part.style, "data_uid": f"arrow {part.area}"}
        return element("div", label, class_="k8s-md-arrow", style=place, **attributes)
    title = [f"{part.kind} " if part.kind else "", element("b", part.name)]
    heading = element("span", element("span", title), _aside(part.aside), class_="k8s-md-title") if part.name else None
    attributes = {"style": place, "data_uid": part.key, "data_shape": part.shape, "data_state": part.state}
    if part.members is not None:
        members = [_part(member, is_interactive) for member in part.members]
        return element("div", heading, members, class_="k8s-md-ground", **attributes)
    is_button = is_interactive and not part.key.startswith("/")  # Such a key only names a place.
    return element(
        "button" if is_button else "div",
        heading,
        map(_row, part.rows),
        class_="k8s-md-box",
        type="button" if is_button else None,
        title=_describe(part),
        data_key=part.key,
        **attributes,
    )


def _aside(text: str) -> Html | None:
    return element("small", text) if text else None


def _row(row: Line) -> Html:
    if isinstance(row, Tags):
        terms = [element("span", term, class_="k8s-lp-tag") for term in row.terms]
        return element("span", element("small", row.title), terms, class_="k8s-md-tags")
    if isinstance(row, Entry):
        parts = element("code", row.key), " ", element("span", row.value)
        return element("span", parts, class_="k8s-md-entry", data_change=row.change or None)
    if isinstance(row, Meter):
        return element("span", row.text, class_="k8s-md-meter", style=f"--share:{min(max(row.share, 0), 1):.0%}")
    if isinstance(row, Dots):
        dots = element("span", [element("i")] * min(row.number, _MAX_DOTS), aria_hidden="true")
        return element("span", dots, row.text, class_="k8s-md-dots")
    return element("span", element("span", row.text), _aside(row.aside), class_="k8s-md-row", data_style=row.style)
