"""What a click on an object shows: its state, the reason, and the command that reveals it on any cluster."""

from __future__ import annotations

import shlex
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.dispatch import explain
from k8scourse.analysis.scheduling.node_filtering import filter_reasons_by_node
from k8scourse.kube.kubectl.output import format_note
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.views.drawing.markup import Html, element, fragment, paragraphs
from k8scourse.views.live.drawing import node_verdicts
from k8scourse.views.live.scene import Scene, Stage

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def details(cluster: BaseCluster, key: str, stage: Stage, scene: Scene) -> Html:
    """Describe the present state of the object Kind/namespace/name. If causes are hidden, only say where to look."""
    for group in scene.cards:
        for card in (group, *(group.members or ())):
            if card and card.key == key and card.command:
                title = element("b", f"{card.kind} {card.label}")
                return fragment(title, paragraphs(card.details), element("code", card.command))
    if key.startswith(("User//", "Group//")):
        return _subject_details(*key.split("//", 1))
    obj = stage.objects_of(cluster).get(key)
    if obj is None:
        return element("p", "This object is not in the cluster now.")
    kind, namespace, name = key.split("/")
    command = f"kubectl describe {kind.lower()} {name}" + ("" if namespace in ("", "default") else f" -n {namespace}")
    try:
        # Explaining sends requests, so it runs on a fork.
        reasons = ["Finding the cause is part of this task."] if stage.hides_causes else _reasons(cluster.fork(), obj)
    except ApiError as error:
        reasons = [str(error)]
    return fragment(element("b", f"{kind} {name}"), paragraphs(reasons), element("code", command))


def _subject_details(kind: str, name: str) -> Html:
    flag = "--as" if kind == "User" else "--as=someone --as-group"
    texts = [
        f"Kubernetes stores no {kind.lower()}s. The name comes from the credentials of a request.",
        "This command lists the permissions in one namespace, which you choose with `-n`.",
    ]
    command = f"kubectl auth can-i --list {flag}={shlex.quote(name)}"
    return fragment(element("b", f"{kind} {name}"), paragraphs(texts), element("code", command))


def _reasons(cluster: BaseCluster, obj: Object) -> list[str]:
    namespace = obj["metadata"].get("namespace", "default")
    name = obj["metadata"]["name"]
    reasons = [explain(cluster, f"{obj['kind'].lower()}/{name}", namespace).headline]
    if obj["kind"] != "Pod":
        return reasons
    if not obj["spec"].get("nodeName"):
        verdicts = node_verdicts(filter_reasons_by_node(cluster, f"{namespace}/{name}") or {})
        reasons += [f"{node} {verdict}." for node, verdict in verdicts.items()]
    reasons += [f"Container {container['name']}: {container['image']}" for container in obj["spec"]["containers"]]
    if labels := obj["metadata"].get("labels"):
        reasons.append("Labels: " + ", ".join(f"{key}={value}" for key, value in labels.items()))
    if (kubelet := cluster.view.find_component(Kubelet)) is not None:
        reasons += map(format_note, kubelet.notes.of(obj))
    return reasons
