"""What the picture shows at one moment, as plain data."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from types import MappingProxyType
from typing import Any, Literal, NamedTuple

from k8scourse.views.drawing.markup import Html

MAX_CARDS = 12
"""The number of cards in one column or on one node. The others are counted."""
ASSUMED = "assumed"
UNKNOWN_EFFECT = "The effect on the real cluster is unknown."
Knows = Callable[[str, str], bool]
"""Returns whether the learner has written or looked up a field, given its object's key and its path."""
State = Literal["plain", "ready", "pending", "starting", "unready", "failing", "terminating", "done"]


@dataclass(frozen=True, slots=True)
class Badge:
    """A container of a Pod, or a replica of an owner. Pods from the same template have the same `color`."""

    text: str
    color: int
    is_ready: bool


@dataclass(frozen=True, slots=True)
class Card:
    """One object in the picture."""

    key: str
    uid: str
    kind: str
    label: str
    state: State = "plain"
    status: str = ""
    readings: Sequence[str] = ()
    """What can be counted or measured, such as its restarts."""
    aside: str = ""
    """What explains its status, such as the free capacity of a node."""
    notes: Sequence[str] = ()
    badges: Sequence[Badge] = ()
    links: Sequence[tuple[str, str]] = ()
    """The lines that start here: the key of the other end, and a style such as `route`, `owns` or `blocked`."""
    members: Sequence[Card | None] | None = None
    """The cards inside a group, such as a node's Pods. A place stays empty until a new Pod takes it."""
    tags: Sequence[str] = ()
    sources: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """For each note or tag that is a setting, the fields of the object that tell it."""
    finding: State | None = None
    """How to draw it, if an analysis has found a problem that its own state does not show."""
    meter: float | None = None
    """The length of a bar, from 0 to 1."""
    is_strained: bool = False
    """Whether a Pod needs more CPU than it can count on."""
    is_assumed: bool = False
    """Whether a Pod is only assumed to run, because its image, program or probe is not simulated."""
    details: Sequence[str] = ()
    command: str = ""
    """What a click shows, after `details`, if the card is not one Kubernetes object."""


class Flow(NamedTuple):
    """A request that moves through the cards with the keys in `path`."""

    path: Sequence[str]
    answered: bool


class Note(NamedTuple):
    """What a click shows about a part of a figure that is not one Kubernetes object."""

    title: str
    details: Sequence[str]
    command: str


class Figure(NamedTuple):
    """A drawing that does not consist of cards. The argument of `draw` says whether it can be clicked."""

    draw: Callable[[bool], Html]
    text: str
    notes: Mapping[str, Note] = MappingProxyType({})
    parts: Sequence[Any] = ()
    with_parts: Callable[[Sequence[Any]], Scene] | None = None
    """Returns the same diagram with other boxes and lines in place of `parts`."""


class Caption(NamedTuple):
    """A step that is not a write of an object. A command begins a new story."""

    text: str
    keys: Sequence[str] = ()
    is_command: bool = False
    cause: str = ""
    is_finding: bool = False
    """Whether the caption itself names a cause."""
    time: int | None = None
    """When a command ran, in nanoseconds, if that is known. It then continues the steps that have led to it."""


@dataclass(frozen=True, slots=True)
class Scene:
    """The columns of the picture, in the direction of a request."""

    routes: list[Card] = field(default_factory=list)
    services: list[Card] = field(default_factory=list)
    nodes: list[Card] = field(default_factory=list)
    owners: list[Card] = field(default_factory=list)
    unscheduled: list[Card] = field(default_factory=list)
    data: list[Card] = field(default_factory=list)
    levels: list[list[Card]] = field(default_factory=list)
    """The columns of a scene that shows references between objects instead."""
    hint: str = "The cluster has no nodes."
    """What to say if there is nothing to draw."""
    flows: Sequence[Flow] = ()
    legend: Mapping[str, str] = field(default_factory=dict)
    """What each style of line or note means."""
    figure: Figure | None = None
    connections: Mapping[tuple[str, str], bool] = field(default_factory=dict)
    """Whether each client may connect to each server, including those that are not drawn."""
    unknown_connections: frozenset[tuple[str, str]] = frozenset()
    """Those about which a real cluster may decide otherwise than the policies in its copy."""
    style: str = ""
    """Selects rules in drawing/styles/scenes."""
    max_cards: int = MAX_CARDS
    labels_pods: bool = False
    """Whether each Pod has the word "Pod" before its name, for those who do not know its shape yet."""
    from_outside: Callable[[Knows], Scene] | None = None
    """Returns a scene with only the symptoms, if the very layout of this one explains them."""
    without_unseen: Callable[[Knows], Scene] | None = None
    """Returns the same scene without the objects whose very existence explains a failure."""

    @property
    def is_empty(self) -> bool:
        return not (self.cards or self.figure)

    @property
    def cards(self) -> list[Card]:
        """The cards of all columns, without the members of groups."""
        columns = self.routes, self.services, self.nodes, self.unscheduled, self.owners, self.data, *self.levels
        return [card for column in columns for card in column]
