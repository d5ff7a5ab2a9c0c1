"""Follows the links of reasons from a symptom to its root, such as from a Service to a Pod and on to its node."""

import re
from collections import Counter
from collections.abc import Hashable, Iterable, Iterator
from enum import Enum
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.manifests.lineage import pod_templates
from k8scourse.analysis.reasons.words import Severity, capitalized, command_for, plain, table, word
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.simulation.journal import Reason, Subject

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_ALIKE = 2
"""The most branches that have the same codes, and differ only in their objects."""
_SCALERS = ("scaledobjects.keda.sh", "horizontalpodautoscalers.autoscaling")
EVICTIONS = (Code.TAINT_NOT_TOLERATED, Code.TOLERATION_EXPIRED, Code.PREEMPTED, Code.EVICTED_BY_KUBELET)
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

    @property
    def gist(self) -> frozenset[Hashable]:
        """What it says, apart from which of several replicas it is about."""
        return gist(self.chain) if self.chain else frozenset([self.lead])

    def has(self, *codes: Code) -> bool:
        """Return whether any of its reasons has one of *codes*."""
        return any(reason.code in codes for reason in self.chain)


def gist(reasons: Iterable[Reason]) -> frozenset[Hashable]:
    """Return what tells different problems apart. The same problem in another Pod has the same gist."""
    return frozenset(map(_gist_of, reasons))


def _gist_of(reason: Reason) -> Hashable:
    kind, namespace, name = reason.subject
    if kind != "Pod":
        return reason.code, reason.subject
    # The replicas of one template differ only in the end of their names.
    template = name.rpartition("-")[0] or name
    return reason.code, namespace, template, reason.facts.get("container"), reason.facts.get("image")


def distinct(findings: Iterable[Finding], known: Iterable[Finding] = ()) -> list[Finding]:
    """Return the findings that say something which the earlier ones, and the *known* ones, do not."""
    told = {part for finding in known for part in finding.gist}
    alike: Counter[tuple[str, ...]] = Counter()
    kept = []
    for finding in findings:
        codes = tuple(reason.code for reason in finding.chain)
        if not finding.gist <= told and alike[codes] < _MAX_ALIKE:
            told |= finding.gist
            alike[codes] += 1
            kept.append(finding)
    return kept


def roots(findings: Iterable[Finding]) -> list[Reason]:
    """Return the reasons at which the findings end, of which there is one for each fault."""
    ends = []
    for finding in findings:
        subjects = {reason.subject for reason in finding.chain}
        for reason in finding.chain:
            continues = reason.causes or (subjects - {reason.subject}) & {*reason.awaits}
            if reason is finding.chain[-1] or not (continues or table()[reason.code].severity is Severity.WAITING):
                ends.append(reason)
    return ends


def commands(findings: Iterable[Finding]) -> list[str]:
    """Return the kubectl commands with which to look into the roots of the findings on any cluster."""
    return list(dict.fromkeys(filter(None, map(command_for, roots(findings)))))


def describe(findings: Iterable[Finding], *, capitalizes: bool = False) -> str:
    """Return the text of several findings, which says nothing twice, and nothing again about another replica.

    The errors of programs stay as they were printed, unless it *capitalizes* them like the other sentences.
    """
    parts = []
    examples: dict[Hashable, Subject] = {}
    for finding in findings:
        parts.append(finding.lead)
        for reason in finding.chain:
            if examples.setdefault(_gist_of(reason), reason.subject) == reason.subject:
                parts += word(reason)[:2]
    return plain(" ".join(dict.fromkeys(filter(None, map(capitalized, parts) if capitalizes else parts))))


def open_findings(cluster: BaseCluster, subject: Subject) -> list[Finding]:
    """Return why an object is not as it should be, the most severe first."""
    reasons = cluster.view.journal.open_reasons(subject, cluster.now)
    findings = [follow(cluster, reason, (subject,)) for reason in reasons]
    return sorted((finding for finding in findings if finding.severity), key=lambda finding: -finding.severity)


def follow(cluster: BaseCluster, reason: Reason, visited: tuple[Subject, ...] = ()) -> Finding:
    """Return the finding that begins with *reason* and leads to all its roots, except through the *visited* objects."""
    finding = _branch(cluster, reason, visited)
    remedies = dict.fromkeys(plain(word(link).remedy) for link in reversed(finding.chain))
    return finding._replace(remedy=" ".join(filter(None, remedies)))


def _branch(cluster: BaseCluster, reason: Reason, visited: tuple[Subject, ...]) -> Finding:
    severity = table()[reason.code].severity
    chain = [reason]
    for cause in reason.causes or _eviction_behind(cluster, reason):
        chain += _branch(cluster, cause, visited).chain
    branches = []
    owners = list(_referenced(cluster, reason))
    for subject in (*reason.awaits, *owners):
        if subject not in visited:
            for awaited in cluster.view.journal.open_reasons(subject, cluster.now):
                branches.append(_branch(cluster, awaited, (*visited, subject)))
    if owners and reason.code in _SELECTING:
        severity = Severity.WAITING  # The selector is right, and the workload says why it has no Pods.
    branches.sort(key=lambda branch: -branch.severity)
    # What merely takes time does not count beside an error.
    lowest = Severity.WARNING if branches and branches[0].severity > Severity.WAITING else Severity.WAITING
    for branch in distinct(branch for branch in branches if branch.severity >= lowest):
        severity = max(severity, branch.severity)
        # A ReplicaSet would only repeat what its Deployment has said.
        chain += branch.chain[1:] if branch.chain[0].code == reason.code else branch.chain
    return Finding(severity, tuple(chain))


def _eviction_behind(cluster: BaseCluster, reason: Reason) -> list[Reason]:
    """Return why the latest Pod of a failing Job was evicted. The Job controller only sees that it is gone."""
    if reason.code not in (Code.JOB_BACKS_OFF, Code.JOB_FAILED):
        return []
    _, namespace, job = reason.subject
    pod_name = re.compile(rf"{re.escape(job)}(-\d+)?-\w{{5}}")
    by_pod: dict[str, list[Reason]] = {}
    for decision in cluster.view.journal:
        kind, home, name = decision.reason.subject
        if (kind, home) == ("Pod", namespace) and pod_name.fullmatch(name):
            by_pod.setdefault(name, []).append(decision.reason)
    return [earlier for earlier in next(reversed(by_pod.values()), ()) if earlier.code in EVICTIONS][:1]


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
    elif reason.code == Code.EVICTION_REFUSED and (pod := informers.get("pods", name, namespace)):
        for budget in informers.list(_SELECTING[Code.BUDGET_SELECTS_NO_POD], namespace):
            if selector_from(budget["spec"].get("selector")).matches(pod["metadata"].get("labels")):
                yield subject_of(budget)
    elif reason.code == Code.SCALED_TO_ZERO:
        for scaler in autoscalers_of(cluster, reason.subject):
            if not scaler["metadata"].get("ownerReferences"):
                yield subject_of(scaler)


def autoscalers_of(cluster: BaseCluster, workload: Subject) -> Iterator[Object]:
    """Yield the ScaledObjects that target a workload, and then the HPAs, including those that KEDA has created."""
    kind, namespace, name = workload
    for resource in _SCALERS:
        for scaler in cluster.view.informers.list(resource, namespace):
            target = scaler["spec"]["scaleTargetRef"]
            if (target.get("kind", "Deployment"), target["name"]) == (kind, name):
                yield scaler
