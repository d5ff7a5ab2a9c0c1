"""Sorts the objects of an application into those that work, are only assumed to work, and do not."""

from collections.abc import Container, Iterator
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.object import draft_with_effects
from k8scourse.analysis.explanation import Explanation
from k8scourse.analysis.manifests.lineage import owned_pods
from k8scourse.analysis.reasons.causes import cause_of
from k8scourse.analysis.reasons.words import Severity
from k8scourse.analysis.status.result import Assessment, Entry
from k8scourse.analysis.system_objects import HELM_RELEASE, is_system
from k8scourse.analysis.tones import BAD, GOOD
from k8scourse.analysis.workloads import target_of
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.kinds.catalog import is_stored_only
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import subject_of

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_ROUTES = ("Service", "Ingress", "HTTPRoute")
_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "CronJob", "Job", "Pod")
_ACTIVE_KINDS = (
    *_WORKLOADS,
    *(*_ROUTES, "Gateway", "PersistentVolumeClaim"),
    *("HorizontalPodAutoscaler", "ScaledObject", "ScaledJob"),
)
"""The kinds that can be seen to work. The others hold settings, whose purpose is not known."""
_RESTRICTIONS = ("ResourceQuota", "PodDisruptionBudget")
"""The kinds whose errors may be intended, as with a quota that is used up."""
_RECORDS = ("Event", "Endpoints", "Lease", "IPAddress")


def inventory(cluster: BaseCluster, namespace: str, skipped: Container[str]) -> list[Entry]:
    """Explain the learner's objects that no other one controls, except the *skipped* targets."""
    entries = []
    own = [(resource, obj) for resource, obj in _own_objects(cluster) if namespace in ("", subject_of(obj)[1])]
    for resource, obj in own:
        _, home, name = subject = subject_of(obj)
        if (target := target_of(subject)) in skipped:
            continue
        explanation = draft_with_effects(cluster, resource, name, home).finish()
        entry = Entry(target, *_assessment(resource, explanation))
        errors = [finding for finding in explanation.findings if finding.severity is Severity.ERROR and finding.chain]
        refusals = [finding for finding in explanation.refusals if finding.severity > Severity.WAITING]
        if explanation.tone == BAD and errors:
            entry = entry._replace(remark=cause_of(errors[0]).text, cause=cause_of(errors[0]))
        elif explanation.tone != BAD and refusals:
            # The learner may have meant to block this request, but its sender must not be listed as fine.
            entry = Entry(target, Assessment.DOUBTFUL, cause_of(refusals[0]).text, cause_of(refusals[0]))
        elif entry.assessment is Assessment.RUNS:
            entry = entry._replace(remark=_why_idle(cluster, obj))
        entries.append(entry)
    return entries


def _own_objects(cluster: BaseCluster) -> Iterator[tuple[ResourceInfo, Object]]:
    """Yield the objects of the application, and any others that the learner has written, such as a ClusterRole."""
    written = _written_by_clients(cluster)
    # Several API versions are views of the same objects.
    resources = {resource.group_resource: resource for resource in cluster.view.registry}
    for resource in sorted(resources.values(), key=lambda resource: resource.kind not in _ACTIVE_KINDS):
        if resource.kind not in (*_RECORDS, "Node"):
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
        return Assessment.DOUBTFUL if resource.kind in _RESTRICTIONS else Assessment.BROKEN, explanation.headline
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


def _why_idle(cluster: BaseCluster, obj: Object) -> str:
    """Return a remark for a workload without problems of which nothing runs at the moment."""
    if obj["kind"] not in _WORKLOADS:
        return ""
    pods = [obj] if obj["kind"] == "Pod" else owned_pods(cluster, obj)
    if not all(map(is_terminal, pods)):
        return ""
    return "It has completed." if pods and obj["kind"] in ("Pod", "Job") else "It has no running Pod at present."
