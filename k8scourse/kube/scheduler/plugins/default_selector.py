"""Derives the selector for the default topology spread constraints from a pod's Services and owner.

This spreads a Service's pods across nodes and zones without any configuration in their manifest.
"""

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.scheduler.pod_info import PodTraits
from k8scourse.kube.scheduler.snapshot import Snapshot

_OWNERS = {("apps/v1", "ReplicaSet"), ("apps/v1", "StatefulSet")}
_REPLICATION_CONTROLLER = ("v1", "ReplicationController")


def default_selector(traits: PodTraits, snapshot: Snapshot) -> Object | None:
    """Return the default selector, or None if no Service or supported owner selects the pod.

    Source: kubernetes: plugins/helper/spread.go DefaultSelector
    """
    labels: dict[str, str] = {}
    # Labels of several Services can be joined without a conflict, since all of them match the pod.
    services = sorted(key for key in snapshot.workloads if key[0] == "Service" and key[1] == traits.namespace)
    for key in services:
        selector = snapshot.workloads[key]
        if _matches(selector, traits):
            labels |= selector or {}
    expressions: list[Object] = []
    if traits.owner is not None:
        # The owner's selector narrows the match to its own pods and, with pod-template-hash, to one revision.
        version, kind, name = traits.owner
        selector = snapshot.workloads.get((kind, traits.namespace, name))
        if selector is not None and (version, kind) in _OWNERS:
            expressions = [
                *(_equals(key, value) for key, value in (selector.get("matchLabels") or {}).items()),
                *(selector.get("matchExpressions") or ()),
            ]
        # Its selector is a plain map, as that of a Service.
        elif selector is not None and (version, kind) == _REPLICATION_CONTROLLER:
            labels |= selector
    if not labels and not expressions:
        return None
    return {"matchLabels": labels, "matchExpressions": expressions}


def _matches(selector: Object | None, traits: PodTraits) -> bool:
    """Return whether a Service's selector matches the pod. None matches nothing, and an empty one matches all."""
    return selector is not None and all(traits.labels.get(key) == value for key, value in selector.items())


def _equals(key: str, value: str) -> Object:
    return {"key": key, "operator": "In", "values": [value]}
