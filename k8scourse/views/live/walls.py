"""Draws one side of a workload: its peers, a wall if that side is isolated, and a door for each rule."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby
from statistics import mean
from typing import Literal

from k8scourse.views.live.diagram import Box, Rect
from k8scourse.views.live.placed import FOLD, HEIGHT, LINE, WIDTH, Label, Part, Point, Wire, WireStyle, folded, stacked

_TOP = LINE + 4
_BOTTOM = HEIGHT - 2 * LINE - 4
CENTER = Rect(226, 0, 108, 0).around((_TOP + _BOTTOM) / 2, 96)
"""The place of the workload."""
_PEER_WIDTH = 124
_WALL = 192
_DOOR = 11
"""Half the height of a door."""
_GAP = 4

Aim = Literal["wanted", "unwanted", "neutral", "untried"]
_STYLES: dict[Aim, tuple[WireStyle, WireStyle]] = {
    "wanted": ("allowed", "broken"),
    "unwanted": ("breach", "repelled"),
    "neutral": ("plain", "stopped"),
}
"""The styles of a connection that is allowed, and of one that is blocked."""


@dataclass
class Lane:
    """Peers whose connections have the same result for the same reason, and so share a wire.

    Attributes:
        door: Identifies the rule that lets them through the workload's wall, or is "".
        ports: Those of that rule.
        is_stopped_here: Whether the workload's own side denies the connection.
        is_stopped_there: Whether the peer's side does.
        is_unused: Whether no tested connection passes the door. The peer may then stand for the rule itself.
        aim: Whether their connections should work, which decides the colors. An `untried` lane shows no result.
    """

    door: str = ""
    ports: str = ""
    is_stopped_here: bool = False
    is_stopped_there: bool = False
    is_unused: bool = False
    aim: Aim = "wanted"
    peers: list[Box] = field(default_factory=list, compare=False, repr=False)

    @property
    def height(self) -> int:
        return sum(map(_height, self.peers)) + (2 * len(self.peers) + 4 if len(self.peers) > 1 else 0)


@dataclass
class Side:
    """The callers or the destinations of the workload.

    Attributes:
        has_wall: Whether a policy isolates this side, or None if that is not to be shown.
        remark: Why it is isolated or open.
    """

    is_ingress: bool
    lanes: list[Lane]
    has_wall: bool | None
    remark: str
    is_plain: bool = False

    def parts(self) -> Iterator[Part]:
        """Yield the drawing. Both sides are laid out as the left one, and the right one is mirrored."""
        heading = "Callers" if self.is_ingress else "Destinations"
        place = self._rect(0, 0, _PEER_WIDTH, LINE + 2)
        omitted = self._fold()
        yield replace(self._folded(omitted, "rest"), at=place) if omitted else Label(heading, place)
        tops = stacked([lane.height for lane in self.lanes], _TOP, _BOTTOM, 26)
        middles = [top + lane.height / 2 for lane, top in zip(self.lanes, tops, strict=True)]
        doors = {}
        for door, pairs in groupby(zip(self.lanes, middles, strict=True), lambda pair: pair[0].door):
            lanes, heights = zip(*pairs, strict=True)
            if door:
                doors[door] = mean(heights)
                place = self._rect(_PEER_WIDTH, min(heights) - LINE - 4, _WALL - _PEER_WIDTH - 4, LINE)
                yield Label(
                    lanes[0].ports, place, "plain" if lanes[0].is_unused or lanes[0].aim != "wanted" else "good"
                )
        yield from self._wall(sorted(doors.values()))
        for lane, top, middle in zip(self.lanes, tops, middles, strict=True):
            yield from self._peers(lane, top)
            yield from self._wires(lane, middle, doors.get(lane.door, middle))

    def alone(self, workload: Box) -> Iterator[Part]:
        """Yield this side and the workload, stretched over the whole width."""
        scale = WIDTH / CENTER.right[0]
        left = 0 if self.is_ingress else CENTER.x
        for part in (workload, *self.parts()):
            if isinstance(part, Wire):
                yield part._replace(points=[((x - left) * scale, y) for x, y in part.points])
            elif isinstance(part, Box | Label) and part.at:
                at = part.at._replace(x=(part.at.x - left) * scale, width=part.at.width * scale)
                yield replace(part, at=at) if isinstance(part, Box) else part._replace(at=at)

    def _fold(self) -> list[Box]:
        """Shorten the longest lanes until all fit. Return the peers of those for which there is no room at all."""
        omitted = []
        while sum(lane.height + _GAP for lane in self.lanes) > _BOTTOM - _TOP + _GAP:
            longest = max(self.lanes, key=lambda lane: len(lane.peers))
            if len(longest.peers) > 1:
                longest.peers[-2:] = [self._folded(longest.peers[-2:], repr(longest))]
            else:
                least = max(reversed(self.lanes), key=lambda lane: (lane.is_unused, bool(lane.door)))
                self.lanes.remove(least)
                omitted += least.peers
        return omitted

    def _folded(self, peers: Sequence[Box], key: str) -> Box:
        details = []
        for peer in peers:
            details += peer.note.details if peer.note and peer.shape == "folded" else [peer.text]
        return folded(
            f"{len(details)} more", details, "kubectl get pods -A --show-labels", CENTER, f"{self._name} {key}"
        )

    @property
    def _name(self) -> str:
        return "Ingress" if self.is_ingress else "Egress"

    def _rect(self, x: float, y: float, width: float, height: float) -> Rect:
        return Rect(x if self.is_ingress else WIDTH - x - width, y, width, height)

    def _points(self, *points: Point) -> list[Point]:
        """Return points that are given from the peer to the workload, in the direction of the connection."""
        return list(points) if self.is_ingress else [(WIDTH - x, y) for x, y in reversed(points)]

    def _wall(self, doors: Sequence[float]) -> Iterator[Part]:
        if self.has_wall is None:
            return
        edges = [_TOP - 8, *(edge for door in doors for edge in (door - _DOOR, door + _DOOR)), _BOTTOM + 2]
        for index, (start, end) in enumerate(zip(edges[::2], edges[1::2], strict=True)):
            points = self._points((_WALL, start), (_WALL, end))
            yield Wire(f"{self._name} wall {index}", points, "wall" if self.has_wall else "open", "")
        name = f"{self._name} is {'isolated' if self.has_wall else 'open'}"
        if self.is_plain:
            name = f"Wall for {'incoming' if self.is_ingress else 'outgoing'} calls" if self.has_wall else "No wall"
        place = self._rect(0, _BOTTOM + 4, WIDTH / 2 - 4, 2 * LINE)
        yield Box(f"//{self._name}", name, aside=self.remark, shape="isolated" if self.has_wall else "open", at=place)

    def _peers(self, lane: Lane, top: float) -> Iterator[Box]:
        inset = 3 if len(lane.peers) > 1 else 0
        if inset:
            place = self._rect(0, top, _PEER_WIDTH, lane.height)
            yield Box(f"//{self._name} {lane}", "", shape="group", members=(), at=place)
        for peer in lane.peers:
            yield replace(peer, at=self._rect(inset, top + inset, _PEER_WIDTH - 2 * inset, _height(peer)))
            top += _height(peer) + 2

    def _wires(self, lane: Lane, middle: float, door: float) -> Iterator[Part]:
        key = f"{self._name} {lane}"
        peer = _PEER_WIDTH, middle
        wall = _WALL, door
        workload = CENTER.x, CENTER.left[1] + (door - CENTER.left[1]) / 4
        their_wall = _PEER_WIDTH + 22 if self.is_ingress else _PEER_WIDTH + 5
        if lane.aim == "untried":
            way = (peer, (_WALL - 24, middle)) if self.is_ingress else ((_WALL + 10, middle), workload)
            yield Wire(key, self._points(*way), "stopped")
            yield Label("?", self._rect(_WALL - 22, middle - LINE / 2, 14, LINE), "warn")
            return
        allowed, blocked = _STYLES[lane.aim]
        if lane.is_stopped_there:
            yield Wire(f"{key} wall", self._points((their_wall, middle - 11), (their_wall, middle + 11)), "wall", "")
            side = "its egress" if self.is_ingress else "its ingress"
            if self.is_plain:
                side = "not let out" if self.is_ingress else "not let in"
            yield Label(side, self._rect(_PEER_WIDTH + 1, middle + 10, _WALL - _PEER_WIDTH - 4, LINE), "wall")
        if not (lane.is_stopped_here or lane.is_stopped_there):
            yield Wire(key, self._points(peer, wall, workload), "faint" if lane.is_unused else allowed)
        elif self.is_ingress:
            stop = their_wall if lane.is_stopped_there else _WALL
            yield Wire(key, self._points(peer, (stop - 11, middle)), blocked, "cross")
            if not lane.is_stopped_here:
                yield Wire(f"{key} rest", self._points((stop + 6, middle), wall, workload), "faint")
        elif lane.is_stopped_here:
            yield Wire(key, self._points((_WALL + 11, middle), workload), blocked, "cross")
            yield Wire(f"{key} rest", self._points(peer, (_WALL - 6, middle)), "faint", "")
        else:
            yield Wire(key, self._points((their_wall + 12, middle), wall, workload), blocked, "cross")


def _height(peer: Box) -> int:
    return FOLD + 14 * len(peer.rows)
