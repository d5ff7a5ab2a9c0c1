"""`cluster.explain` for network policies and the pods that they select."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.draft import Draft, Part
from k8scourse.analysis.explanation import ExplanationStep, NoteKind
from k8scourse.analysis.manifests.lineage import reference, title
from k8scourse.analysis.policies.descriptions import describe_policy, summarize_policy
from k8scourse.analysis.policies.linter import PolicyLinter
from k8scourse.analysis.policies.overrides import describe_overrides
from k8scourse.analysis.reasons.links import Finding
from k8scourse.analysis.reasons.words import Severity, capitalized
from k8scourse.analysis.tones import BAD, GOOD
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import join_shortened, pluralize
from k8scourse.kube.networking.policies.messages import policy_names
from k8scourse.kube.networking.policies.rules import DIRECTIONS, Policy
from k8scourse.simulation.journal import Decision

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_PODS = 5


def draft_policy(cluster: BaseCluster, obj: Object, _: Sequence[Decision]) -> Draft:
    """Collect which pods a policy selects, what it allows, and any likely mistakes."""
    network = cluster.view.network
    policy = cluster.view.informers.derived(_policies_by_uid, cluster)[obj["metadata"]["uid"]]
    linter = cluster.view.informers.derived(PolicyLinter, cluster)
    selected = linter.selected_pods(policy)
    draft = Draft(title(reference(obj)), origin=cluster.view.origins.locate(reference(obj), ()))
    selection = f"{draft.subject} selects {pluralize(len(selected), 'pod')}{_format_pods(list(map(str, selected)))}."
    if not network.behaviour.enforces:
        draft.tone = BAD
        draft.say(
            Part.STATE, f"{draft.subject} has no effect: this cluster's network plugin does not enforce policies."
        )
    elif selected:
        draft.tone = GOOD
        draft.say(Part.STATE, summarize_policy(policy), selection)
        draft.say(Part.DETAIL, *describe_overrides(policy, selected, network.book))
    else:
        draft.say(Part.STATE, selection)
    now = cluster.now - cluster.view.config.clock
    rules = tuple(describe_policy(policy))
    draft.steps.append(ExplanationStep(now, "network plugin", "interprets it as", rules, decides=not selected))
    for mistake in linter.review([policy]):
        text = f"{capitalized(mistake.text)}. {mistake.remedy}".rstrip()
        if mistake.rule == "elsewhere":
            draft.note(NoteKind.UNCHECKED, [f"{text} They are assumed to be deployed separately."])
        elif mistake.rule != "plugin":
            draft.note(NoteKind.WARNING, [text])
            lead = f"In the {policy.kind} `{policy.name}`, {mistake.text}."
            draft.findings.append(Finding(Severity.WARNING, lead=lead, remedy=mistake.remedy))
    return draft


def _policies_by_uid(cluster: BaseCluster) -> dict[str, Policy]:
    return {policy.source["metadata"]["uid"]: policy for policy in cluster.view.network.book.policies}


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
