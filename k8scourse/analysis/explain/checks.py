"""Collects what is wrong with an object: its open reasons, traced requests, and mistakes in its own settings.

A kind for which none of these can say anything is never reported as healthy.
"""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from k8scourse.analysis.explain import access_checks, gateway_checks, network_checks, requests, status_checks
from k8scourse.analysis.manifests.lineage import owned_pods, title
from k8scourse.analysis.reasons.links import EVICTIONS, Finding, distinct, follow, open_findings
from k8scourse.analysis.reasons.words import Severity, statement, table, word
from k8scourse.kube.machinery.duration import MINUTE
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.simulation.journal import Decision, Occasion

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_RECENT_MINUTES = 5
_AT_THE_ENTRANCE = (Code.ERROR_RESPONSE, Code.REQUEST_STOPPED, Code.NAME_NOT_RESOLVED)
_WITH_REASONS = (
    *("deployments.apps", "replicasets.apps", "replicationcontrollers", "statefulsets.apps", "daemonsets.apps"),
    *("jobs.batch", "cronjobs.batch", "poddisruptionbudgets.policy", "horizontalpodautoscalers.autoscaling"),
    *("pods", "persistentvolumeclaims", "persistentvolumes", "namespaces", "gateways.gateway.networking.k8s.io"),
)
"""The resources whose components give reasons for everything that their conditions report."""
_SETTINGS = {
    "statefulsets.apps": network_checks.check_governing_service,
    "services": network_checks.check_service,
    "endpointslices.discovery.k8s.io": network_checks.check_endpoint_slice,
    "ingresses.networking.k8s.io": network_checks.check_ingress,
    "gateways.gateway.networking.k8s.io": gateway_checks.check_gateway,
    "httproutes.gateway.networking.k8s.io": gateway_checks.check_parents,
    "nodes": status_checks.check_node,
    "resourcequotas": status_checks.check_quota,
    "rolebindings.rbac.authorization.k8s.io": access_checks.check_binding,
    "clusterrolebindings.rbac.authorization.k8s.io": access_checks.check_binding,
    "roles.rbac.authorization.k8s.io": access_checks.check_role,
    "clusterroles.rbac.authorization.k8s.io": access_checks.check_role,
}
_REQUESTS = {
    "services": requests.service_findings,
    "ingresses.networking.k8s.io": requests.ingress_findings,
    "httproutes.gateway.networking.k8s.io": requests.route_findings,
}
CHECKED_RESOURCES = frozenset((*_WITH_REASONS, *_SETTINGS, "configmaps", "secrets", "serviceaccounts"))
"""The resources about which there can be findings."""
WITH_HEALTH = frozenset((*_WITH_REASONS, *_REQUESTS, "nodes", "endpointslices.discovery.k8s.io"))
"""The resources that are healthy if there is no finding. The others only hold settings, whose purpose is not known."""


def find_problems(cluster: BaseCluster, resource: str, obj: Object) -> list[Finding]:
    """Return the findings about *obj*. *resource* is its type, such as "nodes" or "deployments.apps"."""
    return examine(cluster, resource, obj)[0]


def examine(cluster: BaseCluster, resource: str, obj: Object) -> tuple[list[Finding], list[requests.Reached]]:
    """Return the findings about *obj*, and the traced requests that arrived."""
    reached = []
    subject = subject_of(obj)
    findings = open_findings(cluster, subject)
    if "deletionTimestamp" in obj["metadata"]:
        return findings or [Finding(Severity.WAITING, lead=f"{title(subject)} is being deleted.")], reached
    problems = list(_SETTINGS[resource](cluster, obj)) if resource in _SETTINGS else []
    if resource in _REQUESTS:
        results = list(_REQUESTS[resource](cluster, obj))
        reached = [result for result in results if isinstance(result, requests.Reached)]
        traced = [result for result in results if isinstance(result, Finding)]
        if any(table()[problem.code].severity is Severity.ERROR for problem in problems):
            # A request that ends at this object would only repeat what is wrong with its settings.
            traced = [finding for finding in traced if not finding.has(*_AT_THE_ENTRANCE)]
        findings = [*traced, *findings] if resource == "services" else [*findings, *traced]
    if resource not in _WITH_REASONS:
        problems += status_checks.check_conditions(obj)
    for problem in problems:
        _, cause, remedy = word(problem)
        findings.append(
            Finding(table()[problem.code].severity, lead=f"{title(problem.subject)}: {cause}.", remedy=remedy)
        )
    return _with_pods(cluster, resource, obj, findings), reached


def _with_pods(cluster: BaseCluster, resource: str, obj: Object, findings: list[Finding]) -> list[Finding]:
    """Return an object's own findings, followed by those about the Pods that it runs, selects or owns."""
    worst = max((finding.severity for finding in findings), default=Severity.NORMAL)
    if resource == "nodes" and obj["spec"].get("unschedulable"):
        on_node = cluster.view.informers.pods_on(obj["metadata"]["name"])
        return [*findings, *distinct(refused_evictions(cluster, on_node))]
    if resource == "services" and worst > Severity.WAITING:
        # What stops a request may hide a fault of the Pods behind it. That makes the Service itself no worse.
        behind = _of_pods(cluster, obj, network_checks.selected_pods(cluster, obj))
        return [*findings, *(one._replace(severity=min(one.severity, worst)) for one in distinct(behind, findings))]
    pods = [obj] if resource == "pods" else owned_pods(cluster, obj)
    findings = [*findings, *distinct(_of_pods(cluster, obj, pods), findings)]
    if resource == "pods" or worst is Severity.ERROR:
        return findings
    return [*findings, *_repeated_evictions(cluster, pods)]


def _of_pods(cluster: BaseCluster, owner: Object, pods: list[Object]) -> Iterator[Finding]:
    """Yield the problems of Pods, including those for which their owner does not wait, such as those of ready ones."""
    for pod in pods:
        # A failed Pod remains after it has been replaced. For a Job that goes on, it is no problem at all.
        has_failed = pod["status"].get("phase") == "Failed"
        if has_failed and owner["kind"] in ("Job", "CronJob"):
            continue
        for finding in open_findings(cluster, subject_of(pod)):
            if finding.severity > Severity.WAITING:
                yield finding._replace(severity=Severity.WARNING) if has_failed else finding
    yield from requests.application_findings(cluster, pods)


def refused_evictions(cluster: BaseCluster, pods: Iterable[Object]) -> Iterator[Finding]:
    """Yield why Pods that a drain has tried to evict are still there, as long as a budget still holds them."""
    for pod in pods:
        reasons = [decision.reason for decision in cluster.view.journal.about(subject_of(pod))]
        for refusal in [reason for reason in reasons if reason.code == Code.EVICTION_REFUSED][-1:]:
            if (finding := follow(cluster, refusal)).severity:
                yield finding


def _repeated_evictions(cluster: BaseCluster, pods: list[Object]) -> Iterator[Finding]:
    """Yield a finding if the workload that owns *pods* has recently lost more Pods than it has."""
    prefixes = {(pod["metadata"]["namespace"], pod["metadata"].get("generateName")) for pod in pods}
    evictions = {}
    for decision in cluster.view.informers.derived(_evictions, cluster) if pods else ():
        reason = decision.reason
        is_recent = decision.time >= cluster.now - _RECENT_MINUTES * MINUTE
        _, namespace, name = reason.subject
        if is_recent and (namespace, f"{name.rpartition('-')[0]}-") in prefixes:
            evictions[name] = reason
    if len(evictions) > len(pods):
        lead = statement("repeated_evictions", count=len(evictions), minutes=_RECENT_MINUTES)
        yield Finding(Severity.WARNING, (list(evictions.values())[-1],), lead)


def _evictions(cluster: BaseCluster) -> list[Decision]:
    journal = cluster.view.journal
    return [one for one in journal if one.reason.code in EVICTIONS and one.occasion is not Occasion.CLOSED]
