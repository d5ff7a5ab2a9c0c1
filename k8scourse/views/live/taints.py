"""Nodes with their taints as gates, and the way that each new Pod has taken."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from math import sqrt
from typing import TYPE_CHECKING, Self

from k8scourse.analysis.pod_names import workload_name
from k8scourse.analysis.system_objects import is_system
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.component_helpers.tolerations import PREFER_NO_SCHEDULE, any_tolerates, untolerated_taints
from k8scourse.kube.kinds.core.node import node_status
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.scheduler.messages import UNTOLERATED_TAINT
from k8scourse.simulation.journal import Occasion, Reason, Subject
from k8scourse.views.live import settings
from k8scourse.views.live.cards import large_request, pod_state, pod_status_text
from k8scourse.views.live.deletions import DeletionSceneBuilder, uid_of
from k8scourse.views.live.diagram import Box, Rect, Row
from k8scourse.views.live.object_keys import Objects, key_of, label_of
from k8scourse.views.live.placed import FOLD, HEIGHT, LINE, WIDTH, Flight, Label, Part, folded, placed_scene
from k8scourse.views.live.scene import ASSUMED, Note, Scene
from k8scourse.views.live.shop import Orders, orders_at

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_EVICTIONS = (Code.TAINT_NOT_TOLERATED, Code.TOLERATION_EXPIRED)
_DECISIONS = (Code.SCHEDULED, Code.UNSCHEDULABLE, *_EVICTIONS)
_OBSTACLES: Mapping[str, str] = {
    Code.NODE_TAINTED: "taint not tolerated",
    Code.NODE_CORDONED: "closed to new Pods",
    Code.NODE_TOO_FULL: "not enough room",
    Code.NODE_LACKS_LABEL: "no label {label}",
    Code.NODE_FAILS_AFFINITY: "affinity not met",
    Code.HOST_PORT_TAKEN: "port {port} is taken",
}
_BUILT_IN = "node.kubernetes.io/"
_LIST_PODS = "kubectl get pods -A -o wide"
_ENTRANCE = Note("New Pods", ["The scheduler chooses a node for each new Pod."], _LIST_PODS)

_MAX_NODES = 4
_NODE_TOP = 116
_NODE_GAP = 14
_MIN_NODE_WIDTH = 116
_GATE = 30
_OUTSIDE = _NODE_TOP - _GATE / 2
"""The height of the area above the gates."""
_POD = Rect(0, 0, 104, 34)
_MIN_SEAT_WIDTH = 82
_WAITING_WIDTH = 236
_CHARACTER_WIDTH = 6.5
_ROWS = 3
_GAP = 4


class TaintSceneBuilder(DeletionSceneBuilder):
    """Shows where the scheduler has put each Pod, and which taints have turned Pods away or evicted them."""

    kinds = ("Node", "Pod")
    _decisions: Mapping[Subject, Reason] = {}
    _settled: frozenset[str] | None = None
    """The UIDs of the Pods that had a node when the story began. The others are drawn with their way."""
    _orders = Orders(0, 0)

    def tells_about(self, kind: str, author: str) -> bool:
        return kind != "EndpointSlice"

    def begin_story(self) -> None:
        super().begin_story()
        self._settled = self._placed() if self._present else None

    def fork(self) -> Self:
        clone = super().fork()
        clone._settled = None
        return clone

    def _placed(self) -> frozenset[str]:
        return frozenset(uid for uid, obj in self._present.items() if _node_name(obj))

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        revision = self.moment.revision if self.moment else cluster.revision
        self._decisions = {
            entry.reason.subject: entry.reason
            for entry in cluster.view.journal
            if entry.reason.code in _DECISIONS and entry.revision <= revision and entry.occasion is not Occasion.CLOSED
        }
        self._orders = orders_at(cluster, [obj for obj in objects.values() if obj["kind"] == "Pod"], time)
        return super().scene_at(cluster, objects, time)

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        nodes = [obj for obj in objects.values() if obj["kind"] == "Node"]
        if not nodes:
            return Scene()
        if self._settled is None:
            self._settled = self._placed()
        pods = [obj for obj in objects.values() if obj["kind"] == "Pod" and not (is_system(obj) or is_terminal(obj))]
        pods.sort(key=lambda pod: (pod["metadata"]["creationTimestamp"], key_of(pod)))
        pods.sort(key=lambda pod: uid_of(pod) in (self._settled or ()))  # No arrow has to pass an old Pod.
        nodes.sort(key=lambda node: (-_cores(node), label_of(node)))
        self._taints = [taint for node in nodes for taint in _taints_on(node)]
        places = _node_places(nodes[:_MAX_NODES])
        parts: list[Part] = []
        self._seats: dict[str, Rect] = {}
        for node in nodes[:_MAX_NODES]:
            place = places[label_of(node)]
            parts += self._node_parts(node, place)
            boxes = [self._pod_box(pod) for pod in pods if _node_name(pod) == label_of(node)]
            seated = list(_seated(boxes, place))
            self._seats |= {box.uid: _seat_of(box, seated) for box in boxes}
            parts += seated
        parts += self._arrivals(pods, nodes, places)
        parts += self._corner(nodes[_MAX_NODES:])
        return replace(placed_scene("taints", parts), from_outside=lambda _: placed_scene("taints", _symptoms(parts)))

    def _decision(self, pod: Object, *codes: Code) -> Reason | None:
        """Return the latest decision about a Pod's place, if it has one of the *codes*."""
        reason = self._decisions.get(subject_of(pod))
        return reason if reason and reason.code in codes else None

    def _node_parts(self, node: Object, at: Rect) -> Iterator[Part]:
        name = label_of(node)
        facts = [node_status(node).removeprefix("Ready").lstrip(",")]
        facts += settings.labels(node) if "node-labels" in self.fields else [f"{_cores(node):g} CPU"]
        aside = ", ".join(filter(None, facts))
        shape, relation = ("gpu node", "has a GPU") if _has_gpu(node) else ("node", "")
        kind = "" if "node-labels" in self.fields and aside else "Node"  # Labels need its room.
        yield Box(key_of(node), name, kind=kind, aside=aside, shape=shape, at=at, relation=relation)
        if taints := _taints_on(node):
            texts = [taint_text(taint).removeprefix(_BUILT_IN) for taint in taints]
            yield Label("taint", Rect(at.right[0] - 36, _OUTSIDE - LINE - 1, 40, LINE), "warn")
            is_soft = all(taint["effect"] == PREFER_NO_SCHEDULE for taint in taints)
            yield Box(
                f"Taint//{name}",
                _with_break(texts[0], at.width) if len(texts) == 1 else pluralize(len(texts), "taint"),
                shape="soft gate" if is_soft else "gate",
                note=Note(f"Taints of {name}", [f"`{text}`" for text in texts], f"kubectl describe node {name}"),
                at=Rect(at.x - 4, _OUTSIDE, at.width + 8, _GATE),
                relation=f"taint on {name}",
            )

    def _pod_box(self, pod: Object) -> Box:
        name = _workload(pod)
        state = pod_state(pod)
        badge = self._toleration_badge(pod)
        rows = []
        if self._decision(pod, *_EVICTIONS) and state == "terminating":
            rows = [Row("being evicted", style="status")]
        elif state != "ready":
            rows = [Row(pod_status_text(pod, is_plain=True), style="status")]
        elif self._is_assumed(pod):
            rows = [Row(ASSUMED, style="status")]
        elif badge:
            rows = [Row("toleration" if badge == "tolerant" else "no match")]
        elif self._came_before_taint(pod):
            rows = [Row("was here first")]
        elif "capacity" in self.fields and (cores := large_request(pod)):
            rows = [Row(f"{cores:g} CPU")]
        return Box(
            key_of(pod),
            name,
            rows=rows,
            state=state,
            shape=f"{badge} pod".lstrip(),
            uid=uid_of(pod),
            relation=f"Pod on {_node_name(pod) or 'no node'}",
            color=self._colors.setdefault(name, len(self._colors)),
        )

    def _came_before_taint(self, pod: Object) -> bool:
        """Return whether the scheduler has put a Pod on a node that would now turn it away."""
        nodes = [obj for obj in self._present.values() if key_of(obj) == f"Node//{_node_name(pod)}"]
        is_closed = any(untolerated_taints(_taints_on(node), pod["spec"].get("tolerations") or ()) for node in nodes)
        return is_closed and self._decision(pod, Code.SCHEDULED) is not None

    def _toleration_badge(self, pod: Object) -> str:
        tolerations = pod["spec"].get("tolerations") or ()
        if any(any_tolerates(tolerations, taint) for taint in self._taints):
            return "tolerant"
        if all(toleration.get("key", "").startswith(_BUILT_IN) for toleration in tolerations):
            return ""  # Every Pod gets these.
        return "mismatched" if self._taints else "tolerant"

    def _arrivals(self, pods: Sequence[Object], nodes: Sequence[Object], places: Mapping[str, Rect]) -> Iterator[Part]:
        """Yield a box above the nodes for each workload with waiting or new Pods, and the ways of those Pods."""
        groups = self._arriving(pods, set(map(label_of, nodes)))
        if not groups:
            yield Box("Entrance//pods", "New Pods", shape="place", note=_ENTRANCE, at=_POD._replace(y=LINE))
        top = LINE if len(groups) == 1 else 0
        omitted = []
        for lane, ((is_placed, _), group) in enumerate(sorted(groups.items())):
            box = self._origin_box(group) if is_placed else self._waiting_box(group)
            at = Rect(0, top, _POD.width if is_placed else _WAITING_WIDTH, max(_POD.height, 26 + 14 * len(box.rows)))
            if top + at.height > _OUTSIDE:
                omitted += [] if is_placed else [box.text]
                continue
            top += at.height + _GAP
            yield replace(box, at=at)
            for target, pod in {_node_name(pod): pod for pod in reversed(group)}.items():
                gates = [name for name in self._turned_away_by(pod, nodes) if name in places]
                share = 0.6 - 0.16 * lane
                points = [(places[name].x + places[name].width * share, _OUTSIDE - 3) for name in gates[:1]]
                if target in places:
                    seat = self._seats[uid_of(pod)]
                    points.append((seat.x + seat.width / 2, seat.y - 3))
                if points:
                    end = "arrow" if target in places else "cross"
                    start = at.right if points[0][0] > at.width else (points[0][0], at.y + at.height)
                    yield Flight(f"{box.uid} {target}", [start, *points], box.color, end)
        if omitted:
            yield folded(f"{len(omitted)} more wait", omitted, _LIST_PODS, Rect(_WAITING_WIDTH + 8, 0, 110, FOLD))

    def _arriving(self, pods: Sequence[Object], nodes: set[str]) -> dict[tuple[bool, str], list[Object]]:
        """Group the new and the waiting Pods by whether they have a node, and by their workload."""
        groups: dict[tuple[bool, str], list[Object]] = {}
        for pod in pods:
            is_placed = _node_name(pod) in nodes
            is_new = uid_of(pod) not in (self._settled or ()) and self._decision(pod, Code.SCHEDULED)
            if is_new or not is_placed:
                groups.setdefault((is_placed, _workload(pod)), []).append(pod)
        return groups

    def _turned_away_by(self, pod: Object, nodes: Sequence[Object]) -> list[str]:
        """Return the nodes that the scheduler has ruled out for a Pod because of a taint that they still have."""
        tolerations = pod["spec"].get("tolerations") or ()
        closed = [label_of(node) for node in nodes if untolerated_taints(_taints_on(node), tolerations)]
        if waiting := self._decision(pod, Code.UNSCHEDULABLE):
            causes = [cause for cause in waiting.causes if cause.code == Code.NODE_TAINTED]
            return [name for cause in causes for name in cause.facts["nodes"] if name in closed]
        scheduled = self._decision(pod, Code.SCHEDULED)
        if scheduled and _node_name(pod) and UNTOLERATED_TAINT in dict(scheduled.facts["rejections"]):
            return [name for name in closed if name != _node_name(pod)]
        return []

    def _origin_box(self, pods: Sequence[Object]) -> Box:
        box = self._pod_box(pods[-1])
        key = f"//new {box.name}"
        rows = [Row(pluralize(len(pods), "new Pod"))]
        return Box(key, box.name, rows=rows, shape=f"origin {box.shape}", uid=key, color=box.color)

    def _waiting_box(self, pods: Sequence[Object]) -> Box:
        reason = self._decision(pods[-1], Code.UNSCHEDULABLE)
        obstacles: dict[str, list[str]] = {}
        for cause in reason.causes if reason else ():
            if cause.code in _OBSTACLES:
                obstacles.setdefault(_OBSTACLES[cause.code].format_map(cause.facts), []).extend(cause.facts["nodes"])
        rows = [Row(f"{', '.join(dict.fromkeys(names))}: {text}") for text, names in obstacles.items()]
        aside = "waits for a node" if len(pods) == 1 else f"{len(pods)} Pods wait"
        return replace(self._pod_box(pods[-1]), aside=aside, rows=rows[:_ROWS])

    def _corner(self, omitted: Sequence[Object]) -> Iterator[Part]:
        """Yield what is on none of the drawn nodes: the shop's orders, the other nodes, and evicted Pods."""
        at = Rect(WIDTH - 190, 0, 190, FOLD)
        if omitted:
            names = list(map(label_of, omitted))
            yield folded(pluralize(len(names), "more node"), names, _LIST_PODS, at, "nodes")
        elif any(self._orders):
            rows = [Row("Orders: {} waiting, {} printed".format(*self._orders), style="status")]
            yield Box("//orders", "", rows=rows, state="unready" if self._orders.waiting else "plain", at=at)
        evicted = [
            write.old
            for write in self._deletions.values()
            if write.old and write.reason and write.reason.code in _EVICTIONS and not is_system(write.old)
        ]
        if evicted:
            uid = uid_of(evicted[-1])
            name = _workload(evicted[0]) if len(evicted) == 1 else pluralize(len(evicted), "Pod")
            at = Rect(WIDTH - 72, FOLD + 8, 72, _POD.height)
            rows = [Row("evicted", style="status")]
            yield Box(f"//{uid}", name, rows=rows, state="terminating", shape="pod", uid=uid, at=at)


def _with_break(taint: str, width: float) -> str:
    """Put a taint's effect on a second line if one line would not fit a width in pixels."""
    return taint.replace(":", ": ") if len(taint) * _CHARACTER_WIDTH > width else taint


def _node_places(nodes: Sequence[Object]) -> dict[str, Rect]:
    """Share the width. A node with more cores is wider, but not in proportion, so that a small one can hold Pods."""
    weights = [sqrt(max(_cores(node), 1)) for node in nodes]
    spare = WIDTH - 8 + _NODE_GAP - len(nodes) * (_MIN_NODE_WIDTH + _NODE_GAP)
    places = {}
    left = 4.0
    for node, weight in zip(nodes, weights, strict=True):
        width = _MIN_NODE_WIDTH + spare * weight / sum(weights)
        places[label_of(node)] = Rect(left, _NODE_TOP, width, HEIGHT - _NODE_TOP)
        left += width + _NODE_GAP
    return places


def _seated(pods: list[Box], node: Rect) -> Iterator[Box]:
    """Place Pods in rows, from the right, where arrows have room. If they do not fit, equal ones share a box."""
    room = node.width - 8
    columns = max(1, int(room // (_POD.width + _GAP)))
    if len(pods) > columns * _ROWS:
        columns = int(room // _MIN_SEAT_WIDTH)
    seats = columns * _ROWS
    if len(pods) > seats:
        alike: dict[str, list[Box]] = {}
        for pod in pods:
            alike.setdefault(pod.text, []).append(pod)
        pods = [replace(pod, rows=_counted(pod, len(rest) + 1)) if rest else pod for pod, *rest in alike.values()]
    if len(pods) > seats:
        details = [pod.text for pod in pods[seats - 1 :]]
        pods = [*pods[: seats - 1], folded("more", details, _LIST_PODS, node, pods[0].uid)]
    step = min(_POD.width + _GAP, room / columns)
    margin, gap = (40, 12) if len(pods) <= seats - columns else (22, _GAP)
    for index, pod in enumerate(pods):
        row, column = divmod(index, columns)
        right = node.x + (node.width + min(columns, len(pods) - row * columns) * step + _GAP) / 2
        top = node.y + margin + row * (_POD.height + gap)
        yield replace(pod, at=Rect(right - (column + 1) * step, top, step - _GAP, _POD.height))


def _seat_of(pod: Box, seated: Sequence[Box]) -> Rect:
    """Return the place of a Pod, or of the last box, which stands for those that are not drawn."""
    return next((box for box in seated if box.uid == pod.uid), seated[-1]).at or _POD


def _counted(pod: Box, count: int) -> list[Row]:
    states = [row.text for row in pod.rows if isinstance(row, Row) and row.style == "status"]
    return [Row(f"{count} {states[0] if states else 'Pods'}", style="status")]


def _symptoms(parts: Sequence[Part]) -> list[Box]:
    """Return only the nodes, and the Pods with their states."""
    boxes = []
    for box in parts:
        if isinstance(box, Box) and box.key.startswith(("Node/", "Pod/")):
            rows = [row for row in box.rows if isinstance(row, Row) and row.style == "status"]
            aside = "" if box.key.startswith("Node/") else box.aside
            boxes.append(replace(box, rows=rows, aside=aside, shape=box.shape.split()[-1]))
    return boxes


def _workload(pod: Object) -> str:
    return workload_name(pod) or label_of(pod)


def _node_name(pod: Object) -> str:
    return get_path(pod, "spec.nodeName") or ""


def _taints_on(node: Object) -> Sequence[Object]:
    return get_path(node, "spec.taints") or ()


def _cores(node: Object) -> float:
    return parse_quantity(get_path(node, "status.allocatable.cpu") or "0").as_float()


def _has_gpu(node: Object) -> bool:
    """Return whether a node offers a GPU as a resource, or has a label that says so."""
    resources = get_path(node, "status.allocatable") or {}
    is_offered = any(name.endswith("/gpu") and amount != "0" for name, amount in resources.items())
    return is_offered or any(label.endswith(("=gpu", "gpu=true")) for label in settings.labels(node))
