"""What a picture for beginners says about a selected object, in the words of the first lessons."""

from collections.abc import Collection
from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.links import open_findings
from k8scourse.analysis.reasons.words import Severity, capitalized, enumeration, plain, table, word
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.live import settings
from k8scourse.views.live.cards import pod_status_text

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

PURPOSES = {
    "Pod": "A Pod is one copy of a program.",
    "Service": "A Service is an address. It passes each request on to one of its ready Pods.",
    "Deployment": "A Deployment asks for a number of Pods, and replaces any that are deleted.",
    "ReplicaSet": "A ReplicaSet keeps a number of identical Pods running.",
    "Node": "A node is a machine on which Pods can run.",
}
"""The kinds that a beginner meets first."""


def plain_details(cluster: BaseCluster, obj: Object, fields: Collection[str]) -> list[str]:
    """Return what an object of one of the first kinds is for, and its state. *fields* are those of the picture."""
    texts = [PURPOSES[obj["kind"]]]
    if obj["kind"] == "Pod":
        texts.append(_pod_state(obj))
        if "labels" in fields and (labels := settings.labels(obj)):
            texts.append(f"Labels: {', '.join(labels)}")
    elif obj["kind"] in ("Deployment", "ReplicaSet"):
        ready = get_path(obj, "status.readyReplicas") or 0
        texts.append(f"This one asks for {pluralize(obj['spec']['replicas'], 'Pod')}, and has {ready} ready.")
    if symptoms := _symptoms(cluster, obj):
        texts.append(" ".join(symptoms))
    return texts


def _pod_state(pod: Object) -> str:
    node = pod["spec"].get("nodeName")
    place = f"on the node `{node}`" if node else "waiting for a node"
    images = enumeration([f"`{container['image']}`" for container in pod["spec"]["containers"]])
    return f"This one is a copy of {images}, {place}. Its status is `{pod_status_text(pod, is_plain=True)}`."


def _symptoms(cluster: BaseCluster, obj: Object) -> list[str]:
    """Return what is wrong. The causes have later terms, and the offered command leads to them."""
    symptoms = []
    for finding in open_findings(cluster, subject_of(obj)):
        for reason in finding.chain:
            if table()[reason.code].severity > Severity.WAITING:
                symptoms.append(capitalized(plain(word(reason, is_plain=True).symptom)))
    return list(dict.fromkeys(filter(None, symptoms)))
