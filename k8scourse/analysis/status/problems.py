"""Finds the problems of a cluster, and lists each affected object under its cause."""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.requests import ingress_findings
from k8scourse.analysis.explain.sent_requests import refused_requests
from k8scourse.analysis.reasons.causes import cause_key, cause_of
from k8scourse.analysis.reasons.links import Finding, follow, open_findings
from k8scourse.analysis.reasons.words import Severity
from k8scourse.analysis.status.inventory import inventory
from k8scourse.analysis.status.result import PROBLEMS, Assessment, Entry, Problem, Status
from k8scourse.analysis.workloads import Workload, lost_nodes, pods_by_workload, problems_of, target_of, workload
from k8scourse.kube.component_helpers.pod_status import pod_condition
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.networking.ingress_entry import simulated_ingresses

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_OTHER_RESOURCES = ("persistentvolumeclaims", "horizontalpodautoscalers.autoscaling", "services", "namespaces")
_ASSESSMENTS = {
    Severity.WAITING: Assessment.WAITING,
    Severity.WARNING: Assessment.DOUBTFUL,
    Severity.ERROR: Assessment.BROKEN,
}


def status(cluster: BaseCluster, namespace: str = "") -> Status:
    """Return the status of one *namespace*, or of the whole cluster for "". Explaining objects may change *cluster*."""
    lost = lost_nodes(cluster)
    entries = [] if namespace else list(_of_nodes(cluster))
    if problem := cluster.view.api_problem:
        entries.append(Entry("the API server", Assessment.BROKEN, f"The API server does not respond: {problem}."))
    elif obstacle := cluster.view.etcd_obstacle:
        entries.append(_entry(cluster, "etcd", follow(cluster, obstacle)._replace(severity=Severity.ERROR)))
    workloads = []
    for subject, pods in pods_by_workload(cluster).items():
        if namespace in ("", subject[1]):
            workloads.append(workload(cluster, subject, pods, lost))
            entries += _of_workload(cluster, workloads[-1], pods, lost)
    coverage = cluster.view.coverage
    if coverage is None:
        # Workloads that are known to be broken need no second opinion.
        broken = {entry.target for entry in entries if entry.assessment is Assessment.BROKEN}
        listed = inventory(cluster, namespace, broken)
        doubted = {entry.target for entry in listed if entry.assessment in PROBLEMS}
        entries = [entry for entry in entries if entry.target not in doubted]
        named = {entry.target for entry in entries}
        entries += [entry for entry in listed if entry.target not in named]
        unknown = None
    else:
        entries += _of_other_objects(cluster, namespace)
        unknown = coverage.unknown_in(namespace, "pods")
    problems = _by_cause([entry for entry in entries if entry.assessment in PROBLEMS], workloads)
    others = tuple(entry for entry in entries if entry.assessment not in PROBLEMS)
    return Status(tuple(workloads), problems, others, unknown)


def _by_cause(entries: Iterable[Entry], workloads: Sequence[Workload]) -> tuple[Problem, ...]:
    groups: dict[Hashable, list[Entry]] = {}
    for entry in entries:
        groups.setdefault(cause_key(entry.cause) if entry.cause else entry.remark, []).append(entry)
    by_target = {str(workload): workload for workload in workloads}
    problems = []
    for group in groups.values():
        worst = max(group, key=lambda entry: PROBLEMS.index(entry.assessment))
        targets = tuple(dict.fromkeys(entry.target for entry in group))
        affected = tuple(by_target[target] for target in targets if target in by_target)
        reasons = worst.cause.chain if worst.cause else ()
        problems.append(Problem(worst.assessment, worst.remark, reasons, targets, affected))
    return tuple(problems)


def _entry(cluster: BaseCluster, target: str, finding: Finding, obj: Object | None = None) -> Entry:
    """Return the entry for a finding, with what a copy assumes about *obj*."""
    cause = cause_of(finding)
    caveats = cluster.view.caveats
    notes = caveats.of_object(obj, []) if caveats and obj else []
    assessment = Assessment.UNKNOWN if cause.has(Code.REPAIR_UNKNOWN) else _ASSESSMENTS[finding.severity]
    return Entry(target, assessment, " ".join([cause.text, *notes]), cause)


def _of_workload(cluster: BaseCluster, workload: Workload, pods: Sequence[Object], lost: set[str]) -> Iterator[Entry]:
    is_short = workload.serving < workload.desired
    if not is_short:
        # These Pods have been replaced, and their node is listed by itself.
        pods = [pod for pod in pods if pod["spec"].get("nodeName") not in lost]
    findings = problems_of(cluster, workload.subject, pods)
    if pods:
        findings += refused_requests(cluster, pods[0], pods)
    serious = _most_serious(findings)
    by_subject = {subject_of(pod): pod for pod in pods}
    for finding in serious:
        pod = by_subject.get(finding.chain[0].subject) if finding.chain else None
        yield _entry(cluster, str(workload), finding, pod)
    if is_short and not serious:
        waits = [finding for finding in (*findings, *open_findings(cluster, workload.subject)) if finding.severity]
        waits.append(Finding(Severity.WAITING, lead="No component says why Pods are missing."))
        yield _entry(cluster, str(workload), waits[0])


def _most_serious(findings: Iterable[Finding]) -> list[Finding]:
    serious = [finding for finding in findings if finding.severity > Severity.WAITING]
    if any(finding.severity is Severity.ERROR for finding in serious):
        serious = [finding for finding in serious if finding.severity is Severity.ERROR]
    # The Pods that a changed template is to replace still fail, but that is no longer the question.
    return [finding for finding in serious if finding.has(Code.REPAIR_UNKNOWN)] or serious


def _of_nodes(cluster: BaseCluster) -> Iterator[Entry]:
    for node in cluster.view.informers.list("nodes"):
        target = target_of(subject_of(node))
        findings = open_findings(cluster, subject_of(node))
        yield from (_entry(cluster, target, finding) for finding in findings[:1])
        ready = pod_condition(node, "Ready") or {}
        if ready.get("status") != "True" and not findings:
            message = ready.get("message", "").rstrip(".") or "it has not reported"
            yield Entry(target, Assessment.BROKEN, f"A node is not ready ({message}).")
        for condition in node["status"].get("conditions") or ():
            if condition["status"] == "True" and condition["type"].endswith(("Pressure", "Unavailable")):
                yield Entry(target, Assessment.BROKEN, f"A node has the condition {condition['type']}.")
        if node["spec"].get("unschedulable"):
            yield Entry(target, Assessment.DOUBTFUL, "A cordoned node gets no new Pods.")


def _of_other_objects(cluster: BaseCluster, namespace: str) -> Iterator[Entry]:
    """Yield the problems of a copy's other objects. It has too many to explain each."""
    for ingress in simulated_ingresses(cluster.view.informers, namespace):
        findings = ingress_findings(cluster, ingress)
        for finding in _most_serious(one for one in findings if isinstance(one, Finding))[:1]:
            yield _entry(cluster, target_of(subject_of(ingress)), finding)
    for resource in _OTHER_RESOURCES:
        for obj in cluster.view.informers.list(resource, namespace):
            target = target_of(subject_of(obj))
            errors = [one for one in open_findings(cluster, subject_of(obj)) if one.severity is Severity.ERROR]
            if errors:
                yield _entry(cluster, target, errors[0], obj)
            elif observed := _observed_problem(obj):
                yield Entry(target, Assessment.DOUBTFUL, observed)


def _observed_problem(obj: Object) -> str:
    """Return what the status of an exported object reports, although no component of the copy has a reason for it."""
    if obj["spec"].get("type") == "LoadBalancer" and not get_path(obj, "status.loadBalancer.ingress"):
        return "A Service of the type LoadBalancer has no external address."
    for name in ("AbleToScale", "ScalingActive"):
        condition = pod_condition(obj, name) or {}
        if condition.get("status") == "False" and condition.get("reason") != "ScalingDisabled":
            return f"An autoscaler reports that {name} is False: {condition.get('message', '').rstrip('.')}."
    return ""
