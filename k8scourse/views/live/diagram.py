"""The parts from which the pictures of mechanisms are built: boxes with rows, and labeled arrows between them.

Each diagram's style sheet gives it a grid with named areas, so it needs no layout in the browser. `placed.py`
is for those that have no fixed grid.
"""

from base64 import b64encode
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Literal, NamedTuple

from k8scourse.kube.control_plane_state import MemberState
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.drawing.markup import Html, element
from k8scourse.views.live.scene import Figure, Note, Scene, State

RowStyle = Literal[
    "text",
    "status",
    "result",
    "code",
    "new",
    "gone",
    "fixed",
    "writable",
    "changed",
    "refused",
    "absent",
    "error",
    "loss",
    "cause",
    "finalizer",
    "unknown",
]
_MAX_DOTS = 102
_MAX_PICTURES = 6
_MAX_PICTURE_LENGTH = 5_000
_MAX_ORDERS = 6
_SHORT_MATCH = 13


class Rect(NamedTuple):
    """A place in a diagram without a grid, in pixels."""

    x: float
    y: float
    width: float
    height: float

    @property
    def left(self) -> tuple[float, float]:
        """The middle of the left edge."""
        return self.x, self.y + self.height / 2

    @property
    def right(self) -> tuple[float, float]:
        """The middle of the right edge."""
        return self.x + self.width, self.y + self.height / 2

    @property
    def css(self) -> str:
        """The properties from which the style sheet computes the place, for the width that the diagram gets."""
        return f"--l:{self.x:.0f}px;--t:{self.y:.0f}px;--w:{self.width:.0f}px;--h:{self.height:.0f}px"

    def around(self, middle: float, height: float) -> Rect:
        """Return a place in the same column, given its vertical middle and its height."""
        return self._replace(y=middle - height / 2, height=height)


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
    terms: Mapping[str, Sequence[str]]
    """Each with the fields of the object that tell it."""


class Entry(NamedTuple):
    """A key with a value that may need several lines, and what the last command has done to it."""

    key: str
    value: str
    change: Literal["", "new", "gone"] = ""


class Contents(NamedTuple):
    """What the shop has stored: its pictures as SVG, and the numbers of waiting and printed orders."""

    text: str
    pictures: Sequence[str]
    waiting: int
    printed: int


class Match(NamedTuple):
    """A field of a rule with its values, and whether they cover the value that a request has."""

    key: str
    values: str
    wanted: str
    fits: bool
    is_unwanted: bool = False
    """Whether the request should be refused, so that the rule does not need the value."""

    @property
    def text(self) -> str:
        """The comparison in words."""
        return f"{self.key} [{self.values}] {'cover' if self.fits else 'lack'} {self.wanted}"


class Members(NamedTuple):
    """The members of etcd, above a verdict on their quorum."""

    members: Sequence[MemberState]
    has_quorum: bool
    verdict: str

    @property
    def text(self) -> str:
        """The roles and the verdict in words."""
        return ", ".join([*(f"member {member.number} {member.role}" for member in self.members), self.verdict])


Line = Row | Meter | Dots | Tags | Entry | Contents | Match | Members


@dataclass(frozen=True, slots=True)
class Box:
    """A component or an object. A box with *members* is the ground on which they stand.

    Attributes:
        key: Kind/namespace/name. For anything that is not an object, `note` says what a click shows.
        area: Its place in the grid of the diagram or of its ground, or "" for the next free one.
        kind: The word before its name.
        shape: Selects rules in drawing/styles/diagrams.
        at: Its place in a diagram without a grid.
        uid: Identifies it from frame to frame, if its key does not.
        relation: What its wires mean, for those who cannot see them.
        focus: What a click asks the scene builder to put in the middle, in place of showing details.
        is_finding: Whether it stands for something whose absence explains a failure.
        color: The number of a color that tells it from others, and has no meaning.
        is_assumed: Whether it stands in for an object that the export of a real cluster lacks.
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
    at: Rect | None = None
    uid: str = ""
    relation: str = ""
    focus: str = ""
    is_finding: bool = False
    color: int | None = None
    is_assumed: bool = False

    @property
    def text(self) -> str:
        """Everything that the box says, in one line."""
        facts = [self.aside, *map(_row_text, self.rows), self.relation]
        return f"{self.kind} {self.name}: {', '.join(filter(None, facts))}".strip().removesuffix(":")


class Arrow(NamedTuple):
    """A request, a reading or a flow of work. A `decision` is dashed, and a dot travels along a `flow`."""

    area: str
    direction: Literal["right", "left", "up", "down"]
    label: str = ""
    style: Literal["plain", "decision", "flow", "broken"] = "plain"


def diagram_scene(name: str, parts: Sequence[Box | Arrow]) -> Scene:
    """Return a scene that shows *parts* in the grid of drawing/styles/diagrams/*name*.css."""
    figure = boxes_figure(partial(_diagram, name, parts), parts)
    return Scene(figure=figure._replace(parts=parts, with_parts=partial(diagram_scene, name)), style="mechanism")


def boxes_figure(draw: Callable[[bool], Html], parts: Sequence[Box | Arrow]) -> Figure:
    """Return a figure that has the text form and the notes of *parts*."""
    return Figure(draw, "\n".join(_lines(parts)), {box.key: box.note for box in _boxes(parts) if box.note})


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
            yield indent + part.text
            yield from _lines(part.members or (), f"{indent}  ")
        else:
            yield from _lines(part.members or (), indent)


def _row_text(row: Line) -> str:
    if isinstance(row, Tags):
        return f"{row.title} {' '.join(row.terms)}"
    if isinstance(row, Entry):
        return f"{row.key} deleted" if row.change == "gone" else f"{row.key}={row.value}"
    if isinstance(row, Row):
        return f"{row.text} {'deleted' if row.style == 'gone' else row.aside}".strip()
    return row.text


def _diagram(name: str, parts: Sequence[Box | Arrow], is_interactive: bool) -> Html:
    drawn = [draw_part(part, is_interactive) for part in parts]
    return element("div", drawn, class_="k8s-md", data_diagram=name, data_uid=name)


def draw_part(part: Box | Arrow, is_interactive: bool) -> Html:
    """Render an arrow, or a box with its members."""
    place = f"grid-area:{part.area}" if part.area else None
    if isinstance(part, Arrow):
        label = element("span", part.label) if part.label else None
        attributes = {"data_direction": part.direction, "data_style": part.style, "data_uid": f"arrow {part.area}"}
        return element("div", label, class_="k8s-md-arrow", style=place, **attributes)
    place = part.at.css if part.at else place
    title = [element("span", f"{part.kind} ", class_="k8s-md-kind") if part.kind else "", element("b", part.name)]
    heading = element("span", element("span", title), _aside(part.aside), class_="k8s-md-title") if part.name else None
    attributes = {"style": place, "data_uid": part.uid or part.key, "data_shape": part.shape, "data_state": part.state}
    attributes["data_assumed"] = "true" if part.is_assumed else None
    if part.members is not None:
        members = [draw_part(member, is_interactive) for member in part.members]
        return element("div", heading, members, class_="k8s-md-ground", **attributes)
    is_button = is_interactive and not part.key.startswith("/")  # Such a key only names a place.
    return element(
        "button" if is_button else "div",
        heading,
        map(_row, part.rows),
        class_="k8s-md-box",
        type="button" if is_button else None,
        title=part.text,
        role="group" if part.relation and not is_button else None,  # A screen reader then reads the title.
        data_focus=part.focus or None,
        data_color=part.color,
        data_key=part.key,
        **attributes,
    )


def _aside(text: str) -> Html | None:
    return element("small", text) if text else None


def _contents(contents: Contents) -> Html:
    items = []
    for svg in contents.pictures[:_MAX_PICTURES]:
        # A browser runs no scripts and loads nothing for an SVG file in an img element.
        data = b64encode(svg[:_MAX_PICTURE_LENGTH].encode(errors="replace")).decode()
        items.append(element("img", src=f"data:image/svg+xml;base64,{data}", alt=""))
    if len(contents.pictures) > _MAX_PICTURES:
        items[-1] = element("span", f"+{len(contents.pictures) - _MAX_PICTURES + 1}")
    if orders := contents.waiting + contents.printed:
        for number in range(0 if items else min(orders, _MAX_ORDERS)):
            items.append(element("i", data_printed=str(number >= contents.waiting).lower()))
        items.append(element("span", pluralize(orders, "order")))
    return element("span", items, class_="k8s-md-contents", role="img", aria_label=contents.text)


def _missing(match: Match) -> str:
    """Name the value that a rule lacks, as fully as there is room beside the name of its field."""
    wanted = match.wanted[max(match.wanted.find("/"), 0) :]
    if match.is_unwanted:
        return "only" if match.key == "resourceNames" else f"lacks {wanted}"
    return f"✕ needs {wanted}" if len(match.key + wanted) <= _SHORT_MATCH else f"✕ {wanted}"


def _members(row: Members) -> Html:
    members = [
        element("span", element("i", str(member.number)), member.role, data_role=member.role) for member in row.members
    ]
    parts = element("span", members), element("b", row.verdict)
    return element("span", parts, class_="k8s-md-members", data_quorum=str(row.has_quorum).lower())


def _row(row: Line) -> Html:
    if isinstance(row, Members):
        return _members(row)
    if isinstance(row, Contents):
        return _contents(row)
    if isinstance(row, Match):
        verdict = element("b", "✓" if row.fits else _missing(row))
        parts = element("small", row.key), verdict, element("code", row.values)
        return element("span", parts, class_="k8s-md-match", data_fits=str(row.fits).lower())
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
