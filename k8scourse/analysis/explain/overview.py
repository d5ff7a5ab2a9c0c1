"""Sorts the objects of an application into those that work, are only assumed to work, and do not."""

from __future__ import annotations

from collections.abc import Iterator
from enum import Enum
from itertools import dropwhile
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.explain.object import draft_with_effects
from k8scourse.analysis.explanation import Explanation
from k8scourse.analysis.manifests.lineage import owned_pods
from k8scourse.analysis.reasons.links import Finding, describe
from k8scourse.analysis.reasons.words import Severity, table
from k8scourse.analysis.system_objects import HELM_RELEASE, is_system
from k8scourse.analysis.tones import BAD, GOOD
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.kinds.catalog import is_stored_only
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_OBJECTS = 100
_ROUTES = ("Service", "Ingress", "HTTPRoute")
_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "CronJob", "Job", "Pod")
_ACTIVE_KINDS = (
    *_WORKLOADS,
    *(*_ROUTES, "Gateway", "PersistentVolumeClaim"),
    *("HorizontalPodAutoscaler", "ScaledObject", "ScaledJob"),
)
"""The kinds that can be seen to work. The others hold settings, whose purpose is not known."""
_RESTRICTIONS = ("Node", "ResourceQuota", "PodDisruptionBudget")
"""The kinds whose errors may be intended, as with a cordoned node."""
_RECORDS = ("Event", "Endpoints", "Lease", "IPAddress")


class Assessment(Enum):
    """What is known about an object. The value is its heading, and the order is that of the output."""

    UNTESTED = "Exists; test whether it does what you intend"
    RUNS = "Runs"
    WORKS = "Works"
    """Only for an object through which a request has succeeded."""
    ASSUMED = "Assumed to work, because a part is not simulated"
    WAITING = "Waiting"
    DOUBTFUL = "May not work as intended"
    BROKEN = "Broken"


class Entry(NamedTuple):
    """One object, named as `course explain` takes it, and the main thing to know about it."""

    target: str
    assessment: Assessment
    remark: str = ""


def entries(cluster: BaseCluster) -> list[Entry]:
    """Explain each of the learner's objects that no other one controls, up to `MAX_OBJECTS`."""
    explained = []
    for resource, obj in list(_own_objects(cluster))[:MAX_OBJECTS]:
        name, namespace = obj["metadata"]["name"], obj["metadata"].get("namespace", "")
        target = f"{resource.kind.lower()}/{name}" + ("" if namespace in ("", "default") else f" -n {namespace}")
        explanation = draft_with_effects(cluster, resource, name, namespace).finish()
        assessment, remark = _assessment(resource, explanation)
        if assessment is Assessment.RUNS:
            remark = _why_idle(cluster, obj)
        if (refusal := describe(explanation.refusals[:1])) not in remark:
            remark = f"{remark} {refusal}".strip()
        explained.append(Entry(target, assessment, remark))
    return explained


def overview(cluster: BaseCluster) -> str:
    """Return `entries` as text, with the problems last, where a terminal still shows them."""
    explained = entries(cluster)
    if not explained:
        return "There are no objects to list. Create some with `kubectl apply` or `helm install`."
    lines = []
    for assessment in Assessment:
        group = [entry for entry in explained if entry.assessment is assessment]
        lines += [f"{assessment.value}:"] if group else []
        lines += [f"  {entry.target}: {entry.remark}".removesuffix(": ") for entry in group]
    if len(explained) == MAX_OBJECTS:
        lines.append(f"Only the first {MAX_OBJECTS} objects are listed.")
    return "\n".join([*lines, "`course explain OBJECT` says more about each."])


def _own_objects(cluster: BaseCluster) -> Iterator[tuple[ResourceInfo, Object]]:
    """Yield the objects of the application, and any others that the learner has written, such as a ClusterRole."""
    written = _written_by_clients(cluster)
    # Several API versions are views of the same objects.
    resources = {resource.group_resource: resource for resource in cluster.view.registry}
    for resource in sorted(resources.values(), key=lambda resource: resource.kind not in _ACTIVE_KINDS):
        if resource.kind not in _RECORDS:
            for obj in cluster.view.informers.list(resource.group_resource):
                in_application = resource.namespaced and not is_system(obj)
                is_touched = obj["metadata"]["uid"] in written and obj.get("type") != HELM_RELEASE
                if (in_application or is_touched) and controller_of(obj) is None:
                    yield resource, obj


def _written_by_clients(cluster: BaseCluster) -> set[str]:
    """Return the UIDs of the objects that were created or changed from outside since the cluster was ready."""
    view = cluster.view
    uids = set()
    for change in view.store.changes(max(view.initial_revision, view.store.oldest)):
        # etcdctl can store values that are not objects.
        if change.record and isinstance(change.record.value, dict) and not view.author_of(change.revision):
            uids.add(change.record.value["metadata"]["uid"])
    return uids


def _assessment(resource: ResourceInfo, explanation: Explanation) -> tuple[Assessment, str]:
    if explanation.tone == BAD:
        errors = [finding for finding in explanation.findings if finding.severity is Severity.ERROR and finding.chain]
        # The steps between an owner and its Pod would bury the cause.
        roots = [finding._replace(chain=_from_first_error(finding)) for finding in errors[:1]]
        assessment = Assessment.DOUBTFUL if resource.kind in _RESTRICTIONS else Assessment.BROKEN
        return assessment, describe(roots) or explanation.headline
    if explanation.warnings:
        return Assessment.DOUBTFUL, explanation.warnings[0]
    is_waiting = any(finding.severity is Severity.WAITING for finding in explanation.findings)
    if resource.kind not in _ACTIVE_KINDS and not is_stored_only(resource):
        return Assessment.UNTESTED, explanation.headline if is_waiting else "".join(explanation.unchecked[:1])
    if is_waiting:
        return Assessment.WAITING, explanation.headline
    if explanation.unchecked:
        return Assessment.ASSUMED, explanation.unchecked[0]
    if resource.kind == "PersistentVolumeClaim":
        return Assessment.UNTESTED, "It is bound."
    if resource.kind not in _ROUTES:
        return Assessment.RUNS, ""
    assessment = Assessment.WORKS if explanation.tone == GOOD else Assessment.UNTESTED
    return assessment, explanation.outcome or explanation.headline


def _from_first_error(finding: Finding) -> tuple[Reason, ...]:
    chain = tuple(dropwhile(lambda reason: table()[reason.code].severity < Severity.WARNING, finding.chain))
    return chain or finding.chain


def _why_idle(cluster: BaseCluster, obj: Object) -> str:
    """Return a remark for a workload without problems of which nothing runs at the moment."""
    if obj["kind"] not in _WORKLOADS:
        return ""
    pods = [obj] if obj["kind"] == "Pod" else owned_pods(cluster, obj)
    if not all(map(is_terminal, pods)):
        return ""
    return "It has completed." if pods and obj["kind"] in ("Pod", "Job") else "It has no running Pod at present."
