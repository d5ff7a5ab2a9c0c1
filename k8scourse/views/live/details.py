"""What a click on an object shows: its state, the reason, and the command that reveals it on any cluster."""

import shlex
from collections.abc import Callable, Collection, Iterable
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.dispatch import explain
from k8scourse.analysis.reasons.links import commands
from k8scourse.analysis.reasons.words import capitalized
from k8scourse.analysis.workloads import lost_nodes
from k8scourse.kube.kubectl.output import format_note
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.views.drawing.markup import Html, element, fragment, paragraphs, prose
from k8scourse.views.live.disclosure import EVERYTHING, Disclosure, Explanation
from k8scourse.views.live.plain_details import PURPOSES, plain_details
from k8scourse.views.live.scene import Scene
from k8scourse.views.live.scene_builder import SceneBuilder

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def details(
    cluster: BaseCluster,
    key: str,
    builder: SceneBuilder,
    scene: Scene,
    lesson_notes: Callable[[list[str]], list[str]],
    disclosure: Disclosure = EVERYTHING,
) -> Html:
    """Describe the present state of the object Kind/namespace/name.

    *lesson_notes* returns the sentences that refer to lessons, given their names.
    """
    if scene.figure and (note := scene.figure.notes.get(key)):
        return _described(note.title, map(prose, note.details), note.command)
    for group in scene.cards:
        for card in (group, *(group.members or ())):
            if card and card.key == key and card.command:
                return _described(f"{card.kind} {card.label}", card.details, card.command)
    if key.startswith(("User//", "Group//")):
        return _subject_details(*key.split("//", 1))
    obj = builder.objects_of(cluster).get(key)
    if obj is None:
        return element("p", "This object is not in the cluster now.")
    kind, namespace, name = key.split("/")
    command = f"kubectl describe {kind.lower()} {name}"
    if namespace and not namespace == cluster.control.kube_config().namespace == "default":
        command += f" -n {namespace}"
    # `basics` is for lessons whose captions already name the components, but that have not explained them all.
    if kind in PURPOSES and {"plain", "basics"}.intersection(builder.fields):
        texts, confirming = disclosure.explanation(lambda: _explained_plainly(cluster, obj, builder.fields))
    else:
        texts, confirming = disclosure.explanation(lambda: _explained(cluster, obj, lesson_notes))
    shown = dict.fromkeys([command, *confirming])
    return _described(f"{kind} {name}", map(prose, texts), *shown)


def what_if_offer(cluster: BaseCluster, key: str) -> Html:
    """Return a button that asks about the failure of a node, or nothing if *key* is not that of a running node."""
    name = key.removeprefix("Node//")
    if name == key or cluster.view.informers.get("nodes", name) is None or name in lost_nodes(cluster):
        return fragment()
    line = f"course what-if power-off {name}"
    ask = element("button", "What if it fails?", type="button", class_="k8s-button", data_command=line, title=line)
    return element("div", ask, class_="k8s-lp-command")


def _described(title: str, texts: Iterable[str], *lines: str) -> Html:
    """Return the details, with a button for each of the command *lines*."""
    offers = []
    for line in filter(None, lines):
        run = element("button", "Run", type="button", class_="k8s-button", data_command=line, aria_label=f"Run {line}")
        offers.append(element("div", element("code", line), run, class_="k8s-lp-command"))
    return fragment(element("b", title), paragraphs(texts), offers)


def _explained(cluster: BaseCluster, obj: Object, lesson_notes: Callable[[list[str]], list[str]]) -> Explanation:
    fork = cluster.fork()  # Explaining sends requests.
    metadata = obj["metadata"]
    try:
        explanation = explain(fork, f"{obj['kind'].lower()}/{metadata['name']}", metadata.get("namespace") or "default")
    except ApiError as error:
        return [str(error)], []
    texts = [capitalized(explanation.headline), *_about_pod(fork, obj), *lesson_notes(explanation.lessons)]
    return texts, list(commands(explanation.findings))


def _explained_plainly(cluster: BaseCluster, obj: Object, fields: Collection[str]) -> Explanation:
    return [*plain_details(cluster, obj, fields), *_assumptions(cluster, obj)], []


def _subject_details(kind: str, name: str) -> Html:
    flag = "--as" if kind == "User" else "--as=someone --as-group"
    texts = [
        f"Kubernetes stores no {kind.lower()}s. The name comes from the credentials of a request.",
        "This command lists the permissions in one namespace, which you choose with `-n`.",
    ]
    command = f"kubectl auth can-i --list {flag}={shlex.quote(name)}"
    return _described(f"{kind} {name}", map(prose, texts), command)


def _about_pod(cluster: BaseCluster, obj: Object) -> list[str]:
    if obj["kind"] != "Pod":
        return []
    facts = [f"Container {container['name']}: {container['image']}" for container in obj["spec"]["containers"]]
    if labels := obj["metadata"].get("labels"):
        facts.append("Labels: " + ", ".join(f"{key}={value}" for key, value in labels.items()))
    return [*facts, *_assumptions(cluster, obj)]


def _assumptions(cluster: BaseCluster, obj: Object) -> list[str]:
    kubelet = cluster.view.find_component(Kubelet)
    if obj["kind"] != "Pod" or kubelet is None:
        return []
    return [format_note(note) for note in kubelet.notes.of(obj)]
