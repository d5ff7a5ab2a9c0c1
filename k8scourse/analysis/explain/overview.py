"""Sorts the objects of an application into those that work, are only assumed to work, and do not."""

from __future__ import annotations

from collections.abc import Iterator
from enum import Enum
from itertools import dropwhile
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.explain.explanation import Explanation
from k8scourse.analysis.explain.object import explain_object
from k8scourse.analysis.reasons.links import Finding, describe
from k8scourse.analysis.reasons.words import Severity, table
from k8scourse.analysis.system_objects import is_system
from k8scourse.analysis.tones import BAD
from k8scourse.kube.kinds.catalog import stored_only
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_OBJECTS = 100
_KINDS = (
    *("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "CronJob", "Job", "Pod"),
    *("Service", "Ingress", "Gateway", "HTTPRoute", "PersistentVolumeClaim"),
    *("HorizontalPodAutoscaler", "ScaledObject", "ScaledJob"),
)


class Standing(Enum):
    """What is known about an object. The value is its heading, and the order is that of the output."""

    WORKS = "Works"
    ASSUMED = "Assumed to work, because a part is not simulated"
    WAITING = "Waiting"
    DOUBTFUL = "May not work as intended"
    BROKEN = "Broken"


class Entry(NamedTuple):
    """One object, named as `course explain` takes it, and the main thing to know about it."""

    target: str
    standing: Standing
    remark: str = ""


def entries(cluster: BaseCluster) -> list[Entry]:
    """Explain each of the user's workloads, routes, claims and autoscalers, up to `MAX_OBJECTS`."""
    explained = []
    for resource, obj in list(_own_objects(cluster))[:MAX_OBJECTS]:
        name, namespace = obj["metadata"]["name"], obj["metadata"].get("namespace", "")
        target = f"{resource.kind.lower()}/{name}" + ("" if namespace in ("", "default") else f" -n {namespace}")
        explained.append(Entry(target, *_standing(explain_object(cluster, resource, name, namespace))))
    return explained


def overview(cluster: BaseCluster) -> str:
    """Return `entries` as text, with the problems last, where a terminal still shows them."""
    explained = entries(cluster)
    if not explained:
        return "Nothing of yours is in the cluster yet. Create it with `kubectl apply` or `helm install`."
    lines = []
    for standing in Standing:
        group = [entry for entry in explained if entry.standing is standing]
        lines += [f"{standing.value}:"] if group else []
        lines += [f"  {entry.target}: {entry.remark}".removesuffix(": ") for entry in group]
    if len(explained) == MAX_OBJECTS:
        lines.append(f"Only the first {MAX_OBJECTS} objects are listed.")
    return "\n".join([*lines, "`course explain OBJECT` says more about each."])


def _own_objects(cluster: BaseCluster) -> Iterator[tuple[ResourceInfo, Object]]:
    registry = cluster.view.registry
    without_effect = stored_only(registry)
    for resource in registry:
        if resource.kind in _KINDS or (resource in without_effect and resource.namespaced):
            for obj in cluster.view.informers.list(resource.group_resource):
                if not is_system(obj) and controller_of(obj) is None:
                    yield resource, obj


def _standing(explanation: Explanation) -> tuple[Standing, str]:
    if explanation.tone == BAD:
        errors = [finding for finding in explanation.findings if finding.severity is Severity.ERROR and finding.chain]
        # The steps between an owner and its Pod would bury the cause.
        roots = [finding._replace(chain=_from_first_error(finding)) for finding in errors]
        return Standing.BROKEN, describe(roots) or explanation.headline
    if explanation.warnings:
        return Standing.DOUBTFUL, explanation.warnings[0]
    if any(finding.severity is Severity.WAITING for finding in explanation.findings):
        return Standing.WAITING, explanation.headline
    if explanation.unchecked:
        return Standing.ASSUMED, explanation.unchecked[0]
    return Standing.WORKS, ""


def _from_first_error(finding: Finding) -> tuple[Reason, ...]:
    chain = tuple(dropwhile(lambda reason: table()[reason.code].severity < Severity.WARNING, finding.chain))
    return chain or finding.chain
