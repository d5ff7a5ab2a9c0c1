"""Explains a pod. It adds the details of scheduling, and of how its containers start."""

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.common import decision_steps, deletion_reason, draft_generic
from k8scourse.analysis.explain.draft import Draft, Part
from k8scourse.analysis.explain.policy import notes_on_pod
from k8scourse.analysis.explanation import ExplanationStep, NoteKind
from k8scourse.analysis.manifests.lineage import lineage
from k8scourse.analysis.reasons.words import in_full, plain, with_causes, word
from k8scourse.analysis.tones import BAD, GOOD
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminating
from k8scourse.kube.etcd.store import RevisionCompactedError
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.simulation.journal import Decision, Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_SCORED = 3


def draft_pod(cluster: BaseCluster, pod: Object, decisions: Sequence[Decision]) -> Draft:
    """Collect what can be said about a pod."""
    draft = draft_generic(cluster, pod, decisions)
    family = lineage(cluster, pod)
    since = parse_time(pod["metadata"]["creationTimestamp"])
    steps = []
    if owners := " of ".join(f"{owner['kind']} {owner['metadata']['name']}" for owner in family[1:]):
        created = since - cluster.view.config.clock
        steps.append(ExplanationStep(created, "controllers", f"created from the template of {owners}"))
    steps += _scheduling_steps(cluster, decisions)
    of_node = cluster.view.journal.about(("Node", "", pod["spec"].get("nodeName", "")))
    steps += decision_steps(cluster, [decision for decision in of_node if decision.time > since])
    steps += [step for step in draft.steps if step.rule not in (Code.SCHEDULED, Code.UNSCHEDULABLE)]
    steps.sort(key=lambda step: step.time)
    if cluster.view.has_built_images:
        from k8scourse.analysis.images.startup import process_steps

        steps += process_steps(cluster, pod, family)
    ignored = [in_full(decision.reason) for decision in decisions if decision.reason.code == Code.SCHEDULER_IGNORES]
    state, reason, is_well = _state(cluster, pod, decisions)
    draft.steps = steps
    draft.say(Part.STATE, f"{draft.subject} {state}", draft.tell(reason))
    draft.note(NoteKind.REMARK, [*ignored, *notes_on_pod(cluster, pod)])
    if draft.tone == GOOD and not is_well:
        draft.tone = BAD
    return draft


def _state(cluster: BaseCluster, pod: Object, decisions: Sequence[Decision]) -> tuple[str, Reason | None, bool]:
    """Return what a pod's status says, the decision behind it, and whether that is how it should be."""
    node = pod["spec"].get("nodeName")
    phase = pod["status"].get("phase")
    if is_terminating(pod):
        return "is terminating.", deletion_reason(decisions), False
    if not node:
        return "is Pending.", None, False
    if phase == "Failed":
        return f"is Failed on {node}.", None, False
    if phase == "Succeeded":
        return f"completed successfully on {node}.", None, True
    if not is_pod_ready(pod):
        return f"is on {node} but not ready.", None, False
    cycle = next((one.reason for one in reversed(decisions) if one.reason.code == Code.SCHEDULED), None)
    if (copy := cluster.view.config.copy) and copy.has(pod) and cycle is None:
        return f"runs on {node}, as it did in the export.", None, True
    if cycle is None:
        return f"runs on {node}, which the default scheduler did not choose.", None, True
    feasible, nodes = cycle.facts["feasible"], cycle.facts["nodes"]
    if feasible > 1:
        choice = f"the highest score among {feasible} feasible nodes"
    else:
        choice = (
            "it is the only node, and it passes all filters" if nodes == 1 else f"the only feasible node out of {nodes}"
        )
    return f"runs on {node}: {choice}.", cycle, True


def _scheduling_steps(cluster: BaseCluster, decisions: Sequence[Decision]) -> Iterator[ExplanationStep]:
    """Yield the latest scheduling cycles in the scheduler's own words, with what ruled out each node."""
    cycles = [decision for decision in decisions if decision.reason.code in (Code.SCHEDULED, Code.UNSCHEDULABLE)]
    for time, _, component, reason, _ in cycles[-2:]:
        if reason.code == Code.SCHEDULED:
            text = f"Scheduled to {reason.facts['node']}"
            details = _scheduled_details(cluster, reason)
        else:
            text = reason.facts["message"]
            details = filter(None, (plain(word(link).cause) for link in with_causes(reason)))
        yield ExplanationStep(time - cluster.view.config.clock, component, text, tuple(details), rule=reason.code)


def _scheduled_details(cluster: BaseCluster, reason: Reason) -> Iterator[str]:
    """Yield the reasons that nodes were filtered out, and the scores of the feasible nodes."""
    detail = reason.facts
    for rejection, count in sorted(detail["rejections"].items()):
        yield f"{count} of {detail['nodes']} nodes ruled out: {rejection}"
    if detail["feasible"] < 2:
        return
    _, namespace, name = reason.subject
    try:
        scores = cluster.view.scheduling(name, namespace=namespace).scores
    except LookupError, RevisionCompactedError:
        return
    totals = {node: sum(points.values()) for node, points in scores.items()}
    order = sorted(totals, key=lambda node: (node != detail["node"], -totals[node], node))
    for node in order[:_MAX_SCORED]:
        parts = ", ".join(f"{plugin} {points}" for plugin, points in scores[node].items() if points)
        yield f"{node}: {totals[node]} points ({parts})"
    if any(totals[node] == totals[detail["node"]] for node in order[1:]):
        yield (
            "tied scores: the simulator picks the node with fewer pods, then the first by name; a real scheduler "
            "picks at random"
        )
