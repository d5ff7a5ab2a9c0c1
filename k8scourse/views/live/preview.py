"""What applying a manifest would change, computed on a fork, and the caption that says so."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING

from k8scourse.analysis.manifests.dry_run import MAX_STEPS
from k8scourse.analysis.reasons.words import enumeration
from k8scourse.analysis.system_objects import is_system
from k8scourse.cluster.origins import Reference
from k8scourse.kube.kubelet.observations import OUTCOME_UNKNOWN
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.simulation.engine import StepLimitError
from k8scourse.views.drawing.markup import Html, element, fragment
from k8scourse.views.live.cards import pod_state, pod_status_text
from k8scourse.views.live.object_keys import key_of
from k8scourse.views.live.scene import UNKNOWN_EFFECT, Scene
from k8scourse.views.live.story import Write, writes_since

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_STEP_SECONDS = 10
_MAX_SECONDS = 60
_MAX_NAMED_CONNECTIONS = 3
_MAX_NAMED_NODES = 6


@dataclass(frozen=True)
class Preview:
    """A cluster as it would be after Apply.

    Attributes:
        cluster: The fork.
        text: The manifest.
        objects: The objects that it describes.
        writes: What has changed on the fork.
        seconds: The virtual time that has passed on the fork.
        notes: What kubectl has said is assumed or not simulated.
    """

    cluster: BaseCluster
    text: str
    objects: Sequence[Reference]
    writes: Sequence[Write]
    seconds: int
    notes: Sequence[str] = ()

    @property
    def edits(self) -> list[Write]:
        """The writes of kubectl itself."""
        return [write for write in self.writes if not write.author]


def preview_of(
    before: BaseCluster, fork: BaseCluster, text: str, objects: Sequence[Reference], notes: Sequence[str] = ()
) -> Preview:
    """Let the Pods settle that a manifest has started or stopped on *fork*, for at most a virtual minute."""
    seconds = 0
    fork.limit_steps(MAX_STEPS)
    with suppress(StepLimitError):  # A large rollout is shown as far as it has come.
        while seconds < _MAX_SECONDS and any(map(_is_changing, _changed_pods(before, fork))):
            fork.run(f"{_STEP_SECONDS}s")
            seconds += _STEP_SECONDS
    return Preview(fork, text, objects, list(writes_since(fork, before.revision)), seconds, notes)


def preview_caption(before: BaseCluster, preview: Preview, present: Scene, scene: Scene) -> str:
    """Say what Apply would write, and what that does to Pods and to the connections that the scenes show."""
    edits = []
    for write in preview.edits:
        kind, _, name = write.key.split("/", 2)
        edits.append(f"{'change' if write.old else 'create'} the {kind} **{name}**")
    sentences = [f"**Apply** would {enumeration(edits)}.", *_connection_changes(present, scene)]
    if placements := _placements(_changed_pods(before, preview.cluster)):
        sentences.append(f"{f'After {preview.seconds} seconds' if preview.seconds else 'Then'}, {placements}.")
    return " ".join(sentences)


def _changed_pods(before: BaseCluster, after: BaseCluster) -> list[Object]:
    versions = {key_of(pod): pod["metadata"]["resourceVersion"] for pod in before.view.informers.list("pods")}
    # In the copy of a real cluster, the system's Pods are the user's too.
    pods = [pod for pod in after.view.informers.list("pods") if after.view.config.copy or not is_system(pod)]
    return [pod for pod in pods if versions.get(key_of(pod)) != pod["metadata"]["resourceVersion"]]


def _is_changing(pod: Object) -> bool:
    waits_for_volume = any("persistentVolumeClaim" in volume for volume in pod["spec"].get("volumes") or ())
    state = pod_state(pod)
    return state in ("starting", "unready", "terminating") or (state == "pending" and waits_for_volume)


def _placements(pods: Sequence[Object]) -> str:
    places: Counter[str] = Counter()
    is_spread = len({pod["spec"].get("nodeName") for pod in pods}) > _MAX_NAMED_NODES
    for pod in pods:
        state = pod_state(pod)
        if state == "pending":
            places["wait for a node"] += 1
        elif state == "ready" and is_spread:
            places["be ready"] += 1
        elif state == "ready":
            places[f"be ready on **{pod['spec']['nodeName']}**"] += 1
        elif state != "terminating" and pod_status_text(pod).endswith(OUTCOME_UNKNOWN):
            places["get a node, with an unknown outcome"] += 1
        elif state not in ("terminating", "done"):
            places["not be ready"] += 1
    clauses = [f"{pluralize(count, 'Pod')} would {place}" for place, count in sorted(places.items())]
    return enumeration(clauses) if clauses else ""


def _changed_connections(present: Scene, scene: Scene) -> Iterator[tuple[str, list[tuple[str, str]]]]:
    """Yield "block" and "allow", each with the connections to which a preview does that, if there are any."""
    changed = [
        pair for pair, is_allowed in scene.connections.items() if present.connections.get(pair, True) != is_allowed
    ]
    for verb, is_allowed in (("block", False), ("allow", True)):
        if pairs := [pair for pair in changed if scene.connections[pair] == is_allowed]:
            yield verb, pairs


def _connection_changes(present: Scene, scene: Scene) -> Iterator[str]:
    is_unknown = False
    for verb, pairs in _changed_connections(present, scene):
        names = enumeration([f"**{' → '.join(pair)}**" for pair in pairs])
        is_unknown |= not scene.unknown_connections.isdisjoint(pairs)
        yield f"In the copy, that would {verb} {names}." if is_unknown else f"That would {verb} {names}."
    if is_unknown:
        yield UNKNOWN_EFFECT


def connection_lists(present: Scene, scene: Scene) -> Html:
    """Render the complete list of the connections of which the caption of a preview names only the first."""
    lists = []
    for verb, pairs in _changed_connections(present, scene):
        if len(pairs) <= _MAX_NAMED_CONNECTIONS:
            continue
        clients: dict[str, list[str]] = {}
        for client, server in pairs:
            clients.setdefault(server, []).append(client)
        items = [
            element("li", f"{', '.join(names)} → ", element("strong", server)) for server, names in clients.items()
        ]
        summary = element("summary", f"The {len(pairs)} connections that Apply would {verb}")
        lists.append(element("details", summary, element("ul", items), class_="k8s-lp-changes"))
    return fragment(lists)
