"""Follows the links of reasons from a symptom to its root, such as from a Service to a Pod and on to its node."""

from __future__ import annotations

import re
from collections.abc import Hashable, Iterable, Iterator
from enum import Enum
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.manifests.lineage import pod_templates
from k8scourse.analysis.reasons.words import Severity, plain, table, word
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.simulation.journal import Reason, Subject

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_BRANCHES = 3
_SCALERS = ("scaledobjects.keda.sh", "horizontalpodautoscalers.autoscaling")
_SELECTING = {
    Code.SELECTS_NO_POD: "services",
    Code.BUDGET_SELECTS_NO_POD: "poddisruptionbudgets.policy",
}


class Finding(NamedTuple):
    """Something that keeps an object from working as intended."""

    severity: Severity
    chain: tuple[Reason, ...] = ()
    """The reasons, from the symptom to the root. A check of an object's settings has none."""
    lead: str = ""
    """A sentence that comes before those of the reasons."""
    remedy: str = ""

    @property
    def text(self) -> str:
        """What is wrong and why, without the remedy."""
        return describe([self])

    @property
    def identity(self) -> Hashable:
        """What the same problem has in common in two clusters, whose Pods have other names."""
        return (self.chain[-1].code, self.values) if self.chain else self.lead

    @property
    def values(self) -> frozenset[str]:
        """The names and values in the facts of its root, or the words of a finding without reasons."""
        facts = self.chain[-1].facts.values() if self.chain else [self.lead]
        items = [item for fact in facts for item in (fact if isinstance(fact, tuple) else [fact])]
        texts = [str(item) for item in items if isinstance(item, str | int | Enum)]
        return frozenset(token.rstrip(".:") for text in texts for token in re.findall(r"[\w./:-]+", text))

    def has(self, *codes: Code) -> bool:
        """Return whether any of its reasons has one of *codes*."""
        return any(reason.code in codes for reason in self.chain)


class _Branch(NamedTuple):
    severity: Severity
    chain: tuple[Reason, ...]


def describe(findings: Iterable[Finding]) -> str:
    """Return the text of several findings, which says nothing twice."""
    parts = []
    for finding in findings:
        parts += [finding.lead, *(part for reason in finding.chain for part in word(reason)[:2])]
    return plain(" ".join(dict.fromkeys(filter(None, parts))))


def open_findings(cluster: BaseCluster, subject: Subject) -> list[Finding]:
    """Return why an object is not as it should be, the most severe first."""
    reasons = cluster.view.journal.open_reasons(subject, cluster.now)
    findings = [follow(cluster, reason, (subject,)) for reason in reasons]
    return sorted((finding for finding in findings if finding.severity), key=lambda finding: -finding.severity)


def follow(cluster: BaseCluster, reason: Reason, visited: tuple[Subject, ...] = ()) -> Finding:
    """Return the finding that begins with *reason*. The objects in *visited* are not followed."""
    severity, chain = _branch(cluster, reason, visited)
    remedies = (plain(word(link).remedy) for link in reversed(chain))
    return Finding(severity, chain, remedy=next(filter(None, remedies), ""))


def _branch(cluster: BaseCluster, reason: Reason, visited: tuple[Subject, ...]) -> _Branch:
    severity = table()[reason.code].severity
    chain = [reason]
    for cause in reason.causes:
        chain += _branch(cluster, cause, visited).chain
    branches = []
    owners = list(_referenced(cluster, reason))
    for subject in (*reason.awaits, *owners):
        if subject not in visited:
            for awaited in cluster.view.journal.open_reasons(subject, cluster.now):
                branches.append(_branch(cluster, awaited, (*visited, subject)))
    if owners and reason.code in _SELECTING:
        severity = Severity.WAITING  # The selector is right, and the workload says why it has no Pods.
    for branch in _most_severe(branches):
        severity = max(severity, branch.severity)
        # A ReplicaSet would only repeat what its Deployment has said.
        chain += branch.chain[1:] if branch.chain[0].code == reason.code else branch.chain
    return _Branch(severity, tuple(chain))


def _most_severe(branches: Iterable[_Branch]) -> list[_Branch]:
    """Return one branch for each different problem. What merely takes time does not count beside an error."""
    distinct = {}
    for branch in sorted(branches, key=lambda branch: -branch.severity):
        distinct.setdefault(tuple(reason.code for reason in branch.chain), branch)
    worst = max((branch.severity for branch in distinct.values()), default=Severity.NORMAL)
    lowest = Severity.WARNING if worst > Severity.WAITING else Severity.WAITING
    return [branch for branch in distinct.values() if branch.severity >= lowest][:_MAX_BRANCHES]


def _referenced(cluster: BaseCluster, reason: Reason) -> Iterator[Subject]:
    """Yield the links that a reference in a manifest provides, and that the deciding controller does not watch."""
    kind, namespace, name = reason.subject
    informers = cluster.view.informers
    if reason.code in _SELECTING and (obj := informers.get(_SELECTING[Code(reason.code)], name, namespace)):
        selector = obj["spec"].get("selector")
        selector = selector_from({"matchLabels": selector} if kind == "Service" else selector)
        for workload, labels in pod_templates(cluster):
            if workload["metadata"]["namespace"] == namespace and selector.matches(labels):
                yield subject_of(workload)
    elif reason.code == Code.SCALED_TO_ZERO:
        for resource in _SCALERS:
            for scaler in informers.list(resource, namespace):
                target = scaler["spec"]["scaleTargetRef"]
                is_top = not scaler["metadata"].get("ownerReferences")
                if is_top and (target.get("kind", "Deployment"), target["name"]) == (kind, name):
                    yield subject_of(scaler)
