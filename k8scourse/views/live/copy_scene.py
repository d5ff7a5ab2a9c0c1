"""The picture of a real cluster's copy, which is too large to draw: one namespace, with what is wrong in it first."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from k8scourse.analysis.pod_names import workload_name
from k8scourse.analysis.system_objects import is_system_namespace
from k8scourse.cluster.export.coverage import listing
from k8scourse.cluster.export.stand_ins import is_stand_in
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.drawing.markup import Html, element, prose
from k8scourse.views.live.cards import pod_state, waiting_room
from k8scourse.views.live.diagram import Box, Row
from k8scourse.views.live.object_keys import Objects
from k8scourse.views.live.scene import Card, Scene
from k8scourse.views.live.scene_builder import SceneBuilder

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

STAND_IN = "stand-in"
_MAX_CARDS = 36
_FEW_NODES = 6
"""Of more nodes, only those are drawn that have a Pod of the namespace, or a problem."""
_MAX_NAME_LENGTH = 30
_MAX_EXPLAINED_PODS = 20
_URGENCY = {"failing": 0, "pending": 0, "unready": 1}
_MAX_SHOWN_CAVEATS = 1


class CopySceneBuilder(SceneBuilder):
    """Draws the workloads of one namespace beside the nodes of their Pods. Lines between so many would hide them."""

    invitation = "A solid Pod is as the export shows it. A dashed one is new, and assumed to run. Select any object."

    def caveats(self, cluster: BaseCluster) -> list[str]:
        self._copy = cluster.view.config.copy
        caveats = cluster.view.caveats
        pods = [pod for pod in cluster.view.informers.list("pods", self.namespace) if not self._is_observed(pod)]
        notes = [note for pod in pods[:_MAX_EXPLAINED_PODS] for note in caveats.of_object(pod, [])] if caveats else []
        # A drain can look harmless in this namespace, and leave a Pod of another without a node.
        waiting = [pod for pod in cluster.view.informers.list("pods") if pod_state(pod) == "pending"]
        if others := sorted({pod["metadata"]["namespace"] for pod in waiting} - {self.namespace}):
            notes.insert(0, f"Pods wait for a node in other namespaces: {listing(others)}.")
        return list(dict.fromkeys(notes))

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        scene = super().scene(objects, queues)
        nodes = scene.nodes
        if len(nodes) > _FEW_NODES:
            nodes = [node for node in nodes if any(node.members or ()) or node.status]
            nodes.sort(key=lambda node: not node.status and all(map(_is_calm, node.members or ())))
        waiting = [waiting_room(scene.unscheduled)] if scene.unscheduled else []
        claims = [card for card in scene.data if card.kind == "PersistentVolumeClaim"]
        others = [*scene.owners, *scene.routes, *scene.services, *claims]
        others.sort(key=lambda card: _URGENCY.get(card.finding or card.state, 2))
        legend: dict[str, str] = {}
        if omitted := len(scene.nodes) - len(nodes):
            legend["omitted"] = f"Not drawn: {pluralize(omitted, 'node')} without a Pod of this namespace"
        return Scene(
            nodes=[*waiting, *(_marked(node, objects) for node in nodes)],
            owners=[replace(_marked(card, objects), links=(), badges=()) for card in others],
            hint="The export has no workloads in this namespace.",
            legend=legend,
            style="copy",
            max_cards=_MAX_CARDS,
        )

    def with_room(self, scene: Scene) -> Scene:
        return scene

    def _seat(self, cards: list[Card], places: dict[str, int]) -> list[Card | None]:
        return [*sorted(cards, key=_is_calm)]

    def _pod(self, pod: Object) -> Card:
        card = super()._pod(pod)
        exported = self._copy and self._copy.objects.find("pods", pod["metadata"]["name"], self.namespace)
        is_as_exported = exported and self._is_observed(pod) and pod_state(exported) in ("failing", "unready")
        if card.state in ("failing", "unready") and is_as_exported:
            card = replace(card, readings=["observed", *card.readings])
        if "…" in card.label and (workload := workload_name(pod)):
            card = replace(card, label=f"{_shortened(workload)}-…{pod['metadata']['name'][-5:]}")
        return replace(card, links=(), badges=(), notes=card.notes if card.state == "pending" else ())

    def _node(self, node: Object, pods: list[Object], system: list[Object], waiting: list[Object]) -> Card:
        card = super()._node(node, pods, system, waiting)
        name = _shortened(re.sub(r"\.[a-z][a-z0-9-]*\..*", "", card.label))  # Its domain is that of all nodes.
        capacity = "" if is_stand_in(node) else card.aside  # That of a stand-in is made up.
        return replace(card, label=name, aside=capacity)


def _is_calm(card: Card | None) -> bool:
    return card is None or card.state in ("ready", "done")


def _marked(card: Card, objects: Objects) -> Card:
    return replace(card, tags=[STAND_IN, *card.tags]) if _is_made_up(card.key, objects) else card


def _is_made_up(key: str, objects: Objects) -> bool:
    return key in objects and is_stand_in(objects[key])


def _shortened(name: str) -> str:
    """Leave out the middle of a long name. Its end tells the nodes of a pool apart."""
    return name if len(name) <= _MAX_NAME_LENGTH else f"{name[:10]}…{name[11 - _MAX_NAME_LENGTH :]}"


def with_marked_stand_ins(scene: Scene, objects: Objects) -> Scene:
    """Return a diagram in which the objects that the export lacks are marked, and have no made-up details."""
    if scene.figure is None or scene.figure.with_parts is None:
        return scene
    parts = []
    for part in scene.figure.parts:
        if isinstance(part, Box) and _is_made_up(part.key, objects):
            parts.append(replace(part, aside="", rows=[Row(STAND_IN)], is_assumed=True))
        else:
            parts.append(part)
    return replace(scene, figure=scene.figure.with_parts(parts).figure)


def namespace_choices(cluster: BaseCluster) -> dict[str, str]:
    """Return a label for each namespace. Those with a problem come first, and then those of applications."""
    pods = [pod for pod in cluster.view.informers.list("pods") if not is_terminal(pod)]
    sizes = Counter(pod["metadata"]["namespace"] for pod in pods)
    unready = Counter(pod["metadata"]["namespace"] for pod in pods if pod_state(pod) in (*_URGENCY, "terminating"))
    names = [namespace["metadata"]["name"] for namespace in cluster.view.informers.list("namespaces")]
    names.sort(key=lambda name: (not unready[name], not sizes[name], is_system_namespace(name), name))
    labels = {}
    for name in names:
        size = pluralize(sizes[name], "Pod")
        labels[name] = f"{name} · {unready[name]} of {size} not ready" if unready[name] else f"{name} · {size}"
    return labels


def copy_heading(
    choices: Mapping[str, str], namespace: str, caveats: Sequence[str], changes: Html | None = None
) -> Html:
    """Render the chooser for the namespace, what may be different on the real cluster, and a preview's *changes*."""
    options = []
    for name, label in {**choices, namespace: choices.get(namespace, namespace)}.items():
        options.append(element("option", label, value=name, selected="" if name == namespace else None))
    chooser = element("label", "Namespace", element("select", options))
    notes = [element("li", prose(caveat)) for caveat in caveats]
    more = None
    if rest := notes[_MAX_SHOWN_CAVEATS:]:
        more = element("details", element("summary", f"{len(rest)} more"), element("ul", rest))
    shown = element("ul", notes[:_MAX_SHOWN_CAVEATS]) if notes else None
    return element("div", chooser, element("div", shown, more, class_="k8s-lp-caveats"), changes, class_="k8s-lp-copy")
