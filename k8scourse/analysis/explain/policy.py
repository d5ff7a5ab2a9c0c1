"""`cluster.explain` for network policies and the pods that they select."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.common import explain_generic
from k8scourse.analysis.explanation import Explanation, ExplanationStep
from k8scourse.analysis.manifests.lineage import reference, title
from k8scourse.analysis.policies.descriptions import describe_policy, summarize_policy
from k8scourse.analysis.policies.linter import PolicyLinter
from k8scourse.analysis.reasons.links import Finding
from k8scourse.analysis.reasons.words import Severity, capitalized
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.cluster.origins import Reference
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import join_shortened, pluralize
from k8scourse.kube.networking.policies.messages import policy_names
from k8scourse.kube.networking.policies.rules import DIRECTIONS, Policy
from k8scourse.simulation.journal import Decision

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_PODS = 5


def explain_policy(
    cluster: BaseCluster, obj: Object | None, ref: Reference, decisions: Sequence[Decision]
) -> Explanation:
    """Explain which pods a policy selects, what it allows, and any likely mistakes."""
    if obj is None:
        return explain_generic(cluster, obj, ref, decisions)
    network = cluster.view.network
    policy = next(one for one in network.book.policies if one.source["metadata"]["uid"] == obj["metadata"]["uid"])
    selected = [
        str(end) for end in network.endpoints if end.is_selectable(network.behaviour) and policy.subject.match(end)
    ]
    subject, now = title(reference(obj)), cluster.now - cluster.view.config.clock
    headline, tone = f"{subject} selects {pluralize(len(selected), 'pod')}{_format_pods(selected)}.", GOOD
    if not network.behaviour.enforces:
        headline, tone = f"{subject} has no effect: this cluster's network plugin does not enforce policies.", BAD
    elif not selected:
        tone = PLAIN
    else:
        headline = f"{summarize_policy(policy)} {headline}"
    steps = [
        ExplanationStep(now, "network plugin", "interprets it as", tuple(describe_policy(policy)), decides=not selected)
    ]
    found = [one for one in PolicyLinter(cluster).review([policy]) if one.rule != "plugin"]
    texts = [(one.rule, f"{capitalized(one.text)}. {one.remedy}".rstrip()) for one in found]
    warnings = tuple(text for rule, text in texts if rule != "elsewhere")
    unchecked = tuple(
        f"{text} They are assumed to be deployed separately." for rule, text in texts if rule == "elsewhere"
    )
    return Explanation(
        subject,
        headline,
        tone,
        cluster.view.origins.locate(reference(obj), ()),
        tuple(steps),
        notes=(*warnings, *unchecked),
        warnings=warnings,
        unchecked=unchecked,
        findings=tuple(
            Finding(Severity.WARNING, lead=f"In the {policy.kind} `{policy.name}`, {one.text}.", remedy=one.remedy)
            for one in found
            if one.rule != "elsewhere"
        ),
    )


def _format_pods(pods: list[str]) -> str:
    return f": {join_shortened(pods, _MAX_PODS)}" if pods else ""


def notes_on_pod(cluster: BaseCluster, pod: Object | None) -> tuple[str, ...]:
    """Return a note that lists the policies selecting a pod, if there are any."""
    network = cluster.view.network
    if pod is None or is_terminal(pod) or not network.policies or not network.behaviour.enforces:
        return ()
    end = network.find(f"{pod['metadata']['namespace']}/{pod['metadata']['name']}")
    if end is None or not end.is_selectable(network.behaviour):
        return ()
    found: dict[str, list[Policy]] = {way: network.book.policies_for(end, way) for way in DIRECTIONS}
    clauses = [f"its {way} is controlled by {policy_names(policies)}" for way, policies in found.items() if policies]
    return (f"Network policies select this pod: {'; '.join(clauses)}.",) if clauses else ()
