"""Renders a scene as HTML and as text. The browser adds the lines and the motion; a still picture needs neither."""

import json
import re
from collections.abc import Container, Sequence
from dataclasses import asdict, dataclass, replace
from typing import TYPE_CHECKING

from k8scourse.analysis.scheduling.node_filtering import filter_reasons_by_node
from k8scourse.kube.machinery.status import not_found
from k8scourse.views.drawing.markup import Child, Html, element, prose, view
from k8scourse.views.drawing.picture import Picture
from k8scourse.views.drawing.style_sheets import style_sheet
from k8scourse.views.live.cards import waiting_room
from k8scourse.views.live.scene import MAX_CARDS, Card, Scene
from k8scourse.views.live.scene_builder import SceneBuilder

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_COLORS = 6
_NOTE_LENGTH = 20
_LABEL_LENGTH = 12
_SHORT_KINDS = {
    "HorizontalPodAutoscaler": "Autoscaler",
    "PersistentVolumeClaim": "Volume claim",
    "PodDisruptionBudget": "Disruption budget",
}


def caption_html(caption: str) -> Html:
    """Render a caption's names in bold and its values as code."""
    return Html(re.sub(r"\*\*(.+?)\*\*", r"<b>\1</b>", prose(caption)))


@dataclass(frozen=True)
class Drawing:
    """How to draw a scene: with buttons or without, and which objects to mark as a preview."""

    is_interactive: bool = False
    previewed: Container[str] = ()

    def html(self, scene: Scene) -> Html:
        """Render the columns that have content."""
        side = self._cards(scene.owners, scene.max_cards) + self._cards(scene.data)
        side += self._cards([waiting_room(scene.unscheduled)] if scene.unscheduled else [])
        columns = {
            "routes": self._cards(scene.routes),
            "services": self._cards(scene.services),
            "nodes": self._cards(scene.nodes, scene.max_cards),
            "side": side,
        }
        children = []
        for name, cards in columns.items():
            if cards:
                children.append(element("div", cards, class_=f"k8s-lp-column k8s-lp-{name}", data_uid=name))
        for depth, level in enumerate(scene.levels):
            if level:
                children.append(element("div", self._cards(level), class_="k8s-lp-column k8s-lp-level", data_uid=depth))
        if scene.figure:
            children.append(scene.figure.draw(self.is_interactive))
        if scene.legend and self.is_interactive:
            items = [element("span", text, data_style=style) for style, text in scene.legend.items()]
            children.append(element("div", items, class_="k8s-lp-legend", data_uid="legend"))
        content = children or element("span", scene.hint, class_="k8s-lp-hint")
        return element(
            "div",
            content,
            class_="k8s-lp-scene",
            data_style=scene.style or None,
            data_labels_pods="true" if scene.labels_pods else None,
        )

    def _cards(self, cards: Sequence[Card | None], limit: int = MAX_CARDS) -> list[Html]:
        if len(cards) > limit:
            cards = list(filter(None, cards))
        drawn = [self._card(card) if card else element("span", class_="k8s-lp-place") for card in cards[:limit]]
        if len(cards) > limit:
            drawn.append(element("span", f"and {len(cards) - limit} more", class_="k8s-lp-kind"))
        return drawn

    def _content(self, card: Card) -> Child:
        """Render the text on a card."""
        namespace = card.key.split("/")[1]
        place = None if namespace in ("", "default") else element("span", f" in {namespace}", class_="k8s-lp-namespace")
        kind = _SHORT_KINDS.get(card.kind, card.kind)
        badges = []
        for badge in card.badges:
            color = badge.color % _COLORS if badge.color >= 0 else "none"
            badges.append(element("i", badge.text, data_color=color, data_ready=str(badge.is_ready).lower()))
        notes = [element("span", _breakable(note), class_="k8s-lp-note") for note in (*card.readings, *card.notes)]
        status = _status_of(card)
        return (
            element("span", kind, place, class_="k8s-lp-kind") if kind != "Pod" else None,
            element("b", _breakable(card.label)),
            element("span", badges, class_="k8s-lp-badges", aria_hidden="true") if badges else None,
            element("span", _breakable(status) if card.kind == "Pod" else status, class_="k8s-lp-status")
            if status
            else None,
            [element("span", _breakable(tag, _LABEL_LENGTH), class_="k8s-lp-tag") for tag in card.tags],
            notes,
        )

    def _card(self, card: Card) -> Html:
        is_group = card.members is not None
        is_button = self.is_interactive and not card.key.startswith("/")  # Such a key only names a group.
        shape = "pod" if card.kind == "Pod" else "box"
        drawn = element(
            "button" if is_button else "div",
            self._content(card),
            class_="k8s-lp-head" if is_group else f"k8s-lp-{shape}",
            type="button" if is_button else None,
            style=None if card.meter is None else f"--meter:{card.meter:.1%}",
            title=_describe(card),
            data_uid=card.uid,
            data_key=card.key,
            data_state=card.finding or card.state,
            data_strained="true" if card.is_strained else None,
            data_assumed="true" if card.is_assumed else None,
            data_links=json.dumps(card.links) if card.links and self.is_interactive else None,
            data_preview="true" if card.key in self.previewed else None,
        )
        if card.members is None:
            return drawn
        pods = element("div", self._cards(card.members), class_="k8s-lp-pods")
        return element("div", drawn, pods, class_="k8s-lp-node", data_uid=f"{card.uid}-pods", data_state=card.state)


def _breakable(text: str, limit: int = _NOTE_LENGTH) -> list[Child]:
    """Let a long taint, annotation or status wrap between its parts, and not inside a word."""
    first, *rest = re.split(r"(?<=[:=/])(?=\w{4})|(?<=Container)(?=[A-Z])", text) if len(text) > limit else [text]
    return [first, *((Html("<wbr>"), part) for part in rest)]


def _status_of(card: Card) -> str:
    return " · ".join(filter(None, (card.status, card.aside)))


def _describe(card: Card) -> str:
    name = card.label
    if card.key.startswith(f"{card.kind}/") and " " not in name and not card.command:
        name = card.key.partition("/")[2].removeprefix("default/").lstrip("/")
    facts = ", ".join(filter(None, [_status_of(card), *card.tags, *card.readings, *card.notes]))
    return f"{card.kind} {name}: {facts}".removesuffix(": ").strip()


def to_text(scene: Scene) -> str:
    """Return one line for each object, with the Pods below their nodes."""
    lines = [scene.figure.text] if scene.figure else []
    for card in scene.cards:
        lines.append(_describe(card))
        lines += [f"  {_describe(pod)}" for pod in card.members or () if pod]
    return "\n".join(lines)


def still_html(scene: Scene, *more: Child) -> Html:
    """Render a scene with its style sheet, for a page without a kernel."""
    name = "diagrams/index" if scene.style == "mechanism" else "scenes/index"
    sheet = element("style", Html(style_sheet(name))) if scene.style else None
    return view("still", "Cluster", sheet, Drawing().html(scene), more, style="cards")


def cluster_picture(cluster: BaseCluster, pod: str = "") -> Picture:
    """Draw a cluster's present state.

    Args:
        cluster: The cluster to show.
        pod: An optional "namespace/name". Each node then says whether it accepts that Pod.

    Returns:
        The still picture.

    Raises:
        ApiError: 404 if the Pod does not exist.
    """
    builder = SceneBuilder(fields=("labels", "capacity", "taints", "system"))
    scene = builder.scene_at(cluster, builder.objects_of(cluster), cluster.now)
    if pod:
        if (reasons := filter_reasons_by_node(cluster, pod)) is None:
            raise not_found("pods", pod.partition("/")[2])
        verdicts = {node: f"rejects it: {'; '.join(why)}" if why else "accepts it" for node, why in reasons.items()}
        scene = replace(scene, nodes=[replace(node, status=verdicts[node.label], aside="") for node in scene.nodes])
    return Picture(asdict(scene), to_text(scene), still_html(scene))
