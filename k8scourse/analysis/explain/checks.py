"""Collects what is wrong with an object: its open reasons, traced requests, and mistakes in its own settings.

A kind for which none of these can say anything is never reported as healthy.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

from k8scourse.analysis.explain import gateway_checks, network_checks, other_checks, requests
from k8scourse.analysis.explain.problem import HealthCheck
from k8scourse.analysis.manifests.lineage import owned_pods, title
from k8scourse.analysis.reasons.links import Finding, open_findings
from k8scourse.analysis.reasons.words import Severity
from k8scourse.kube.machinery.duration import MINUTE
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.simulation.journal import Occasion

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_RECENT_MINUTES = 5
_EVICTIONS = (Code.TAINT_NOT_TOLERATED, Code.TOLERATION_EXPIRED, Code.PREEMPTED, Code.EVICTED_BY_KUBELET)
_WITH_REASONS = (
    *("deployments.apps", "replicasets.apps", "replicationcontrollers", "statefulsets.apps", "daemonsets.apps"),
    *("jobs.batch", "cronjobs.batch", "poddisruptionbudgets.policy", "horizontalpodautoscalers.autoscaling"),
    *("pods", "persistentvolumeclaims", "persistentvolumes", "namespaces", "gateways.gateway.networking.k8s.io"),
)
"""The resources whose components give reasons for everything that their conditions report."""
_SETTINGS: Mapping[str, HealthCheck] = {
    "statefulsets.apps": other_checks.check_governing_service,
    "services": network_checks.check_service,
    "endpointslices.discovery.k8s.io": network_checks.check_endpoint_slice,
    "ingresses.networking.k8s.io": network_checks.check_ingress,
    "gateways.gateway.networking.k8s.io": gateway_checks.check_gateway,
    "httproutes.gateway.networking.k8s.io": gateway_checks.check_parents,
    "volumesnapshots.snapshot.storage.k8s.io": other_checks.check_snapshot,
    "nodes": other_checks.check_node,
    "resourcequotas": other_checks.check_quota,
    "rolebindings.rbac.authorization.k8s.io": other_checks.check_binding,
    "clusterrolebindings.rbac.authorization.k8s.io": other_checks.check_binding,
    "roles.rbac.authorization.k8s.io": other_checks.check_role,
    "clusterroles.rbac.authorization.k8s.io": other_checks.check_role,
}
_REQUESTS = {
    "services": requests.service_findings,
    "ingresses.networking.k8s.io": requests.ingress_findings,
    "httproutes.gateway.networking.k8s.io": requests.route_findings,
}
CHECKED_RESOURCES = frozenset((*_WITH_REASONS, *_SETTINGS, "configmaps", "secrets", "serviceaccounts"))
"""The resources that are healthy if there is no finding."""


def find_problems(cluster: BaseCluster, resource: str, obj: Object) -> list[Finding]:
    """Return the findings about *obj*. *resource* is its type, such as "nodes" or "deployments.apps"."""
    subject = subject_of(obj)
    findings = open_findings(cluster, subject)
    if "deletionTimestamp" in obj["metadata"]:
        return findings or [Finding(Severity.WAITING, lead=f"{title(subject)} is being deleted.")]
    problems = list(_SETTINGS[resource](cluster, obj)) if resource in _SETTINGS else []
    if resource in _REQUESTS and all(problem.pending for problem in problems):
        traced = list(_REQUESTS[resource](cluster, obj))
        findings = [*traced, *findings] if resource == "services" else [*findings, *traced]
    if resource not in _WITH_REASONS:
        problems += other_checks.check_conditions(obj)
    for problem in problems:
        severity = Severity.WAITING if problem.pending else Severity.ERROR
        findings.append(Finding(severity, lead=f"{title(subject)}: {problem.text}.", remedy=problem.suggestion))
    pods = [obj] if resource == "pods" else owned_pods(cluster, obj)
    if resource != "pods" and not any(finding.severity is Severity.ERROR for finding in findings):
        findings += [*_of_pods(cluster, obj, pods), *_repeated_evictions(cluster, pods)]
    return [*findings, *requests.application_findings(cluster, pods)]


def _of_pods(cluster: BaseCluster, owner: Object, pods: list[Object]) -> Iterator[Finding]:
    """Yield one finding for each problem of the Pods for which their owner does not wait, such as ready ones."""
    findings: dict[str, Finding] = {}
    for pod in pods:
        # A failed Pod remains after it has been replaced. For a Job that goes on, it is no problem at all.
        has_failed = pod["status"].get("phase") == "Failed"
        for finding in (
            () if has_failed and owner["kind"] in ("Job", "CronJob") else open_findings(cluster, subject_of(pod))
        ):
            if finding.severity > Severity.WAITING:
                findings.setdefault(
                    finding.chain[0].code, finding._replace(severity=Severity.WARNING) if has_failed else finding
                )
    yield from findings.values()


def _repeated_evictions(cluster: BaseCluster, pods: list[Object]) -> Iterator[Finding]:
    """Yield a finding if the workload that owns *pods* has recently lost more Pods than it has."""
    prefixes = {(pod["metadata"]["namespace"], pod["metadata"].get("generateName")) for pod in pods}
    evictions = {}
    for decision in cluster.view.journal if pods else ():
        reason = decision.reason
        is_recent = decision.time >= cluster.now - _RECENT_MINUTES * MINUTE and decision.occasion is not Occasion.CLOSED
        _, namespace, name = reason.subject
        if is_recent and reason.code in _EVICTIONS and (namespace, f"{name.rpartition('-')[0]}-") in prefixes:
            evictions[name] = reason
    if len(evictions) > len(pods):
        lead = f"{len(evictions)} of its Pods were evicted or preempted in the last {_RECENT_MINUTES} minutes."
        yield Finding(Severity.WARNING, (list(evictions.values())[-1],), lead)
