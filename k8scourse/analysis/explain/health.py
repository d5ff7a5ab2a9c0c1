"""What `explain` knows about one object, in a sentence or two."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from k8scourse.analysis.access.unmatched_terms import UnmatchedTermFinder
from k8scourse.analysis.explain.checks import find_problems
from k8scourse.analysis.explain.common import draft_deleted
from k8scourse.analysis.explain.object import explain_object
from k8scourse.analysis.explanation import Explanation
from k8scourse.analysis.reasons.links import Finding, describe
from k8scourse.analysis.reasons.words import Severity, table
from k8scourse.analysis.tones import BAD
from k8scourse.cluster.base import BaseCluster
from k8scourse.kube.kinds.registry import ResourceInfo, UnknownResourceError
from k8scourse.kube.machinery.objects import Object

_UNDIAGNOSED_RESOURCES = frozenset(("persistentvolumeclaims", "persistentvolumes"))
"""Not diagnosed: a pending claim reports only the last attempt, which is rarely the cause in a task."""


def describe_pod(cluster: BaseCluster, namespace: str, name: str) -> str:
    """Explain a pod's state or deletion. Return "" if it is ready or never existed."""
    reference = ("Pod", namespace, name)
    pod = cluster.view.informers.get("pods", name, namespace)
    if pod is not None:
        return describe(map(brief, find_problems(cluster, "pods", pod)))
    decisions = cluster.view.journal.about(reference)
    return draft_deleted(cluster, reference, decisions).finish().headline if decisions else ""


def describe_object(cluster: BaseCluster, resource: ResourceInfo, namespace: str, name: str) -> str:
    """Describe an object's errors. Return "" if it has none or does not exist."""
    obj = cluster.view.informers.get(resource.group_resource, name, namespace)
    if obj is None or resource.group_resource in _UNDIAGNOSED_RESOURCES:
        return ""
    findings = find_problems(cluster, resource.group_resource, obj)
    return describe(brief(finding) for finding in findings if finding.severity is Severity.ERROR)


def brief(finding: Finding) -> Finding:
    """Leave out the objects that only wait for the one with the problem."""
    chain = tuple(reason for reason in finding.chain if table()[reason.code].severity is not Severity.WAITING)
    return finding._replace(chain=chain or finding.chain)


def object_problems(cluster: BaseCluster, obj: Object) -> list[Finding]:
    """Return the findings for the object in *cluster* that has the kind and name of *obj*."""
    try:
        resource = cluster.view.registry.kind(obj["apiVersion"], obj["kind"])
    except UnknownResourceError:
        return []
    name = obj["metadata"]["name"]
    namespace = obj["metadata"].get("namespace", "")
    current = cluster.view.informers.get(resource.group_resource, name, namespace)
    if current is None:
        return []
    subject = f"{obj['kind']} `{name}`"
    if obj["kind"] in ("Role", "ClusterRole"):
        terms = "; ".join(_unmatched_terms(cluster, current.get("rules") or ()))
        period = "" if terms.endswith((".", "?")) else "."
        return [Finding(Severity.ERROR, lead=f"In the {subject}, {terms}{period}")] if terms else []
    if obj["kind"] == "Pod":
        # A Pod's explanation also calls it bad while it is only starting.
        findings = find_problems(cluster, "pods", current)
        return [brief(finding) for finding in findings if finding.severity >= Severity.WARNING]
    return [brief(finding) for finding in _by_severity(explain_object(cluster, resource, name, namespace), subject)]


def _by_severity(explanation: Explanation, subject: str) -> list[Finding]:
    """Return the errors of an explanation, then its warnings, and then the reasons for what works as intended."""
    errors = [finding for finding in explanation.findings if finding.severity is Severity.ERROR]
    warnings = [finding for finding in explanation.findings if finding.severity is Severity.WARNING]
    # Some explainers have only sentences.
    if explanation.tone == BAD and not errors:
        errors = [Finding(Severity.ERROR, lead=explanation.headline)]
    warnings = warnings or [Finding(Severity.WARNING, lead=f"{subject}: {text}") for text in explanation.warnings]
    remarks = [finding for finding in explanation.findings if finding.severity is Severity.NORMAL and finding.chain]
    remarks = [finding._replace(lead="") for finding in remarks]  # It would also list what works as intended.
    return [*errors, *warnings, *remarks]


def _unmatched_terms(cluster: BaseCluster, rules: Sequence[Mapping[str, Any]]) -> Iterable[str]:
    finder = UnmatchedTermFinder(cluster.view.registry)
    terms = []
    for rule in rules:
        terms += finder.check_rule(rule)
        # An unknown API group would hide the mistakes in the resources.
        terms += finder.check_rule({**rule, "apiGroups": ["*"]})
    return dict.fromkeys(term.text for term in terms)
