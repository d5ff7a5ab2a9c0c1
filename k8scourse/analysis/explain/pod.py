"""Explains a pod from the admission, scheduler, kubelet and eviction decisions, in chronological order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from k8scourse.analysis.annotations.readers import annotation_read_steps, unread_annotation_notes
from k8scourse.analysis.clock import format_elapsed
from k8scourse.analysis.explain import containers
from k8scourse.analysis.explain.explanation import Explanation, ExplanationStep
from k8scourse.analysis.explain.other_checks import check_claim
from k8scourse.analysis.explain.scheduling import label_advice, scheduled_details, unschedulable_details
from k8scourse.analysis.explain.warnings import object_warnings
from k8scourse.analysis.explain.workload_checks import check_rollout_deadlock
from k8scourse.analysis.manifests.lineage import (
    TEMPLATES,
    is_default_toleration,
    lineage,
    pod_field_location,
    pod_from_manifest,
    reference,
    title,
)
from k8scourse.analysis.storage.pods import describe_claim_conflict, describe_provisioning_problem
from k8scourse.analysis.suggestions.edits import CHANGE, Edit
from k8scourse.analysis.suggestions.search import EditSearchResult, SuggestedEdit, search_pod_edits
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.cluster.origins import Reference, SourceLocation
from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.machinery.well_known import NOT_READY_TAINT, UNREACHABLE_TAINT
from k8scourse.simulation.journal import Decision

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


SCHEDULER = "kube-scheduler"
_ROLLOUT_TIMEOUT = "10m"
"""The time allowed for a rollout triggered by a suggested edit."""
_NO_STATIC_VOLUME = "its class has no provisioner, and no matching PersistentVolume is available on a feasible node"
_EVICTION = "taint-eviction-controller"
_LIFECYCLE = "node-lifecycle-controller"


def explain_pod(
    cluster: BaseCluster, pod: Object | None, ref: Reference, decisions: Sequence[Decision], *, edits: bool = True
) -> Explanation:
    """Explain a pod (None if deleted). If *edits* is true, also search for edits that would let it run."""
    family = lineage(cluster, pod) if pod is not None else []
    headline, tone = _headline(cluster, pod, ref, decisions)
    readings = annotation_read_steps(cluster, pod) if pod is not None else []
    steps = sorted((*_steps(cluster, pod, family, decisions), *readings), key=lambda step: step.time)
    if pod is not None:
        steps += _status_steps(cluster, pod)
    start = None
    if pod is not None and cluster.view.has_built_images:
        from k8scourse.analysis.images.startup import process_steps, search_startup_edits

        steps += process_steps(cluster, pod, family)
        start = search_startup_edits(cluster, pod, family) if edits else None
    unread = unread_annotation_notes(cluster, pod) if pod is not None else []
    search = _search_edits(cluster, pod, family, decisions) if edits and pod is not None else None
    origin = cluster.view.origins.locate(reference(family[-1]), ()) if family else cluster.view.origins.locate(ref, ())
    assumed = containers.assumptions(cluster, pod) if pod is not None else ()
    advice = _advice(cluster, pod, family) if edits and search is not None and pod is not None else ()
    causes = containers.root_causes(cluster, pod) if pod is not None and tone == BAD else ()
    warnings = (*containers.pod_warnings(cluster, pod), *object_warnings(cluster, pod)) if pod is not None else ()
    if pod is not None and warnings and tone == GOOD and is_pod_ready(pod):
        headline = f"{title(ref)} runs on {pod['spec']['nodeName']}, but {warnings[0]}."
        tone = PLAIN
    restarts = containers.restart_notes(pod) if pod is not None and tone != BAD else ()
    notes = (*causes, *warnings, *restarts, *_notes(family, decisions), *advice, *unread, *assumed)
    return Explanation(title(ref), headline, tone, origin, tuple(steps), search or start, notes, warnings, assumed)


def _last_decision(decisions: Sequence[Decision], component: str) -> Decision | None:
    return next((one for one in reversed(decisions) if one.component == component), None)


# Headline


def _headline(
    cluster: BaseCluster, pod: Object | None, ref: Reference, decisions: Sequence[Decision]
) -> tuple[str, str]:
    subject = title(ref)
    if pod is None:
        last = next((one for one in reversed(decisions) if one.verdict in ("Evicted", "Preempted", "KeptUntil")), None)
        return f"{subject} no longer exists{_termination_reason(last)}.", PLAIN
    if pod["metadata"].get("deletionTimestamp"):
        last = next((one for one in reversed(decisions) if one.verdict in ("Evicted", "Preempted", "KeptUntil")), None)
        return f"{subject} is terminating{_termination_reason(last)}.", BAD
    status = pod.get("status") or {}
    node, phase = pod["spec"].get("nodeName"), status.get("phase") or "Pending"
    if not node:
        return f"{subject} is Pending: {_pending_reason(cluster, pod, decisions)}", BAD
    if phase == "Failed":
        problem = containers.first_container_problem(cluster, pod)
        words = status.get("message") or problem or status.get("reason") or "a container failed"
        return f"{subject} is Failed on {node}: {words.rstrip('. ')}.", BAD
    if phase == "Succeeded":
        return f"{subject} completed successfully on {node}.", GOOD
    if not is_pod_ready(pod):
        problem = containers.first_container_problem(cluster, pod)
        return f"{subject} is on {node} but not ready{f': {problem}' if problem else ''}.", BAD
    if loop := containers.restart_loop(cluster, pod):
        return f"{subject} is ready on {node} at the moment, but {loop}.", BAD
    return f"{subject} runs on {node}: {_placement_reason(decisions)}.", GOOD


def _termination_reason(decision: Decision | None) -> str:
    if decision is None:
        return ""
    words = {"Evicted": "evicted", "Preempted": "preempted", "KeptUntil": "evicted when its toleration expired"}
    return f": {words[decision.verdict]} ({decision.rule})"


def _pending_reason(cluster: BaseCluster, pod: Object, decisions: Sequence[Decision]) -> str:
    gates = [gate["name"] for gate in pod["spec"].get("schedulingGates") or ()]
    if gates:
        return f"it is blocked by scheduling gates ({', '.join(gates)})."
    last = _last_decision(decisions, SCHEDULER)
    if last is None:
        wanted = pod["spec"].get("schedulerName")
        if wanted != "default-scheduler":
            return f"it requests the scheduler {wanted}, which is not running."
        return "no scheduler has processed it."
    if last.verdict == "WaitingForVolumes":
        why = describe_provisioning_problem(cluster, pod)
        return f"{last.rule} was selected for it, but {_volumes_phrase(last)} not ready{f': {why}' if why else ' yet'}."
    if last.verdict == "Error":
        return f"the scheduler will try again after an error ({last.rule})."
    nominated = (pod.get("status") or {}).get("nominatedNodeName")
    if nominated:
        return f"it is waiting for preempted pods on {nominated} to terminate."
    if taken := describe_claim_conflict(cluster, pod):
        return f"{taken}."
    for name in claim_names(pod):
        found = cluster.view.informers.get("persistentvolumeclaims", name, pod["metadata"]["namespace"])
        if found is None:
            return f"there is no PersistentVolumeClaim {name}."
        for error in check_claim(cluster, found):
            if not error.pending:
                return (
                    f"its PersistentVolumeClaim {name} has no volume: {error.text.removeprefix('it has no volume: ')}."
                )
        if "available persistent volumes" in last.detail.get("message", "") and not found["spec"].get("volumeName"):
            return f"its PersistentVolumeClaim {name} has no volume: {_NO_STATIC_VOLUME} (explain pvc/{name})."
    nodes = len(cluster.view.informers.list("nodes"))
    if not nodes:
        return "the cluster has no nodes."
    return f"{'the only node rejects' if nodes == 1 else f'all {nodes} nodes reject'} it."


def _volumes_phrase(waiting: Decision) -> str:
    """Return a subject and verb for the volumes that are being bound or provisioned."""
    names = ", ".join(sorted(waiting.detail))
    return f"the volume of claim {names} is" if len(waiting.detail) == 1 else f"the volumes of claims {names} are"


def _placement_reason(decisions: Sequence[Decision]) -> str:
    last = next((one for one in reversed(decisions) if one.verdict == "Scheduled"), None)
    if last is None:
        return "spec.nodeName specifies the node, which bypasses the scheduler"
    feasible, nodes = last.detail["feasible"], last.detail["nodes"]
    if nodes == 1:
        return "it is the only node, and it passes all filters"
    if feasible == 1:
        return f"the only feasible node out of {nodes}"
    return f"the highest score among {feasible} feasible nodes"


# Steps


def _steps(
    cluster: BaseCluster, pod: Object | None, family: Sequence[Object], decisions: Sequence[Decision]
) -> Iterator[ExplanationStep]:
    start = cluster.view.config.clock
    if pod is not None:
        yield from _admission_steps(cluster, pod, family)
    if any(one.component == _EVICTION for one in decisions):
        yield from _node_steps(cluster, pod, decisions)
    scheduling = [one for one in decisions if one.component == SCHEDULER]
    current = scheduling[-1] if scheduling else None
    for decision, times in _collapse_repeats(decisions):
        step = _step(cluster, pod, family, decision, decision is current)
        again = f" (and {times} more {'time' if times == 1 else 'times'} for the same reason)" if times else ""
        yield replace(step, time=decision.time - start, text=step.text + again)


def _collapse_repeats(decisions: Sequence[Decision]) -> Iterator[tuple[Decision, int]]:
    """Collapse consecutive equal decisions, yielding the last one and the number that preceded it."""
    times = 0
    for index, one in enumerate(decisions):
        later = decisions[index + 1] if index + 1 < len(decisions) else None
        if later is not None and (one.component, one.verdict, one.detail) == (
            later.component, later.verdict, later.detail
        ):  # fmt: skip
            times += 1
            continue
        yield one, times
        times = 0


def _step(
    cluster: BaseCluster, pod: Object | None, family: Sequence[Object], decision: Decision, current: bool
) -> ExplanationStep:
    at = _field_location(cluster, family, decision.field)
    if decision.component == SCHEDULER and decision.verdict == "Scheduled":
        details = scheduled_details(cluster, pod, decision) if current else ()
        return ExplanationStep(0, SCHEDULER, f"Scheduled to {decision.rule}", tuple(details), None)
    if decision.component == SCHEDULER and decision.verdict == "Unschedulable":
        details, cause = unschedulable_details(cluster, family, pod) if current and pod is not None else ((), None)
        at = cause if current else at
        victims = decision.detail.get("victims") or ()
        if victims:
            names = ", ".join("/".join(key) for key in victims)
            details = [*details, f"preempts lower-priority {names} on {decision.detail['nominated']}"]
        return ExplanationStep(0, SCHEDULER, decision.detail["message"], tuple(details), at, decision.rule)
    return ExplanationStep(
        0, decision.component, _describe_decision(decision, cluster.view.config.clock), (), at, decision.rule
    )


def _field_location(cluster: BaseCluster, family: Sequence[Object], field: str | None) -> SourceLocation | None:
    if not family or not field or not field.startswith("spec."):
        return None
    return pod_field_location(cluster, family, tuple(field.split(".")))


def _describe_decision(decision: Decision, start: int) -> str:
    detail = decision.detail if isinstance(decision.detail, dict) else {}
    if decision.verdict == "WaitingForVolumes":
        return f"Selected {decision.rule}: {_volumes_phrase(decision)} not ready yet"
    if decision.verdict == "KeptUntil":
        return f"Kept until {format_elapsed(parse_time(detail['until']) - start)}: {decision.rule}"
    if decision.verdict == "Evicted" and detail.get("key"):
        value = f"={detail['value']}" if detail.get("value") else ""
        return f"Evicted: {decision.rule} {detail['key']}{value}:{detail['effect']}"
    if decision.verdict == "Preempted" and "by" in detail:
        return f"Preempted by pod {'/'.join(detail['by'])}: {decision.rule}"
    return f"{decision.verdict}{f': {decision.rule}' if decision.rule else ''}"


def _admission_steps(cluster: BaseCluster, pod: Object, family: Sequence[Object]) -> Iterator[ExplanationStep]:
    """Yield the steps at pod creation: default tolerations, priority and the owner's template."""
    written = pod_from_manifest(cluster, family)["spec"].get("tolerations") or []
    added = [one for one in pod["spec"].get("tolerations") or () if is_default_toleration(one) and one not in written]
    created = parse_time(pod["metadata"]["creationTimestamp"]) - cluster.view.config.clock
    if len(added) == 2:
        yield ExplanationStep(
            created,
            "API server",
            f"added tolerations for {NOT_READY_TAINT} and {UNREACHABLE_TAINT}: NoExecute, 300 s",
            rule="DefaultTolerationSeconds",
        )
    if pod["spec"].get("priorityClassName"):
        text = f"priority {pod['spec'].get('priority', 0)}, from PriorityClass {pod['spec']['priorityClassName']}"
        yield ExplanationStep(created, "API server", text, rule="Priority")
    if len(family) > 1:
        owners = " of ".join(f"{one['kind']} {one['metadata']['name']}" for one in family[1:])
        yield ExplanationStep(created, "controllers", f"created from the template of {owners}")


def _node_steps(cluster: BaseCluster, pod: Object | None, decisions: Sequence[Decision]) -> Iterator[ExplanationStep]:
    """Yield the lifecycle changes of the pod's node since the pod was scheduled."""
    arrival = next((one for one in decisions if one.verdict == "Scheduled"), None)
    node = pod["spec"].get("nodeName") if pod is not None else arrival.detail["node"] if arrival is not None else None
    if not node:
        return
    since = arrival.time if arrival is not None else 0
    tainted: set[str] = set()
    for one in cluster.view.journal.about(("Node", "", node), component=_LIFECYCLE):
        if one.time <= since or (one.verdict == "Untainted" and one.rule not in tainted):
            continue
        if one.verdict == "Tainted":
            tainted.add(one.rule)
        rule = f": {one.rule}" if one.rule else ""
        yield ExplanationStep(
            one.time - cluster.view.config.clock, one.component, f"node {node} {one.verdict}{rule}", rule=one.rule
        )


def _status_steps(cluster: BaseCluster, pod: Object) -> list[ExplanationStep]:
    """Return a step with the pod's current status as reported by the kubelet."""
    node = pod["spec"].get("nodeName")
    if not node:
        return []
    status, elapsed = pod.get("status") or {}, cluster.now - cluster.view.config.clock
    phase = status.get("phase") or "Pending"
    ready = ", ready" if is_pod_ready(pod) else ", not ready" if phase == "Running" else ""
    problem = containers.first_container_problem(cluster, pod)
    warnings = _warnings(cluster, pod) if not is_pod_ready(pod) and phase != "Succeeded" else ()
    return [
        ExplanationStep(
            elapsed, "kubelet", f"{phase} on {node}{ready}{f': {problem}' if problem else ''}", tuple(warnings)
        )
    ]


def _warnings(cluster: BaseCluster, pod: Object) -> list[str]:
    """Return the kubelet's latest Warning event about the pod for each reason."""
    newest: dict[str, str] = {}
    for event in cluster.events(namespace=pod["metadata"]["namespace"]):
        about = event.get("involvedObject") or {}
        by = (event.get("source") or {}).get("component")
        if event.get("type") == "Warning" and by == "kubelet" and about.get("uid") == pod["metadata"]["uid"]:
            newest[event.get("reason", "")] = event.get("message", "")
    return [f"{reason}: {message}" for reason, message in newest.items()]


# Suggested edits


def _search_edits(
    cluster: BaseCluster, pod: Object, family: Sequence[Object], decisions: Sequence[Decision]
) -> EditSearchResult | None:
    waits = not pod["spec"].get("nodeName") and not pod["metadata"].get("deletionTimestamp")
    nominated = (pod.get("status") or {}).get("nominatedNodeName")
    if not waits or nominated:
        return None
    found = search_pod_edits(cluster, pod_from_manifest(cluster, family), family)
    prefix = TEMPLATES.get(family[-1]["kind"], ())
    remedies = tuple(
        replace(
            one,
            edit=replace(one.edit, path=(*prefix, *one.edit.path)),
            place=pod_field_location(cluster, family, one.edit.path),
        )
        for one in found.suggestions
    )
    if not remedies and family[-1]["kind"] == "Deployment" and any(check_rollout_deadlock(cluster, family[-1])):
        return EditSearchResult(tuple(_suggest_rollout_strategy(cluster, family[-1])), found.tried + 1)
    return EditSearchResult(remedies, found.tried)


def _suggest_rollout_strategy(cluster: BaseCluster, deployment: Object) -> Iterator[SuggestedEdit]:
    """Suggest removing an old pod before creating a new one, if that completes the rollout on a fork."""
    name, namespace = deployment["metadata"]["name"], deployment["metadata"]["namespace"]
    strategy = {"maxSurge": 0, "maxUnavailable": 1}
    fork = cluster.fork()
    fork.patch("deploy", name, {"spec": {"strategy": {"rollingUpdate": strategy}}}, namespace=namespace)
    fork.run(_ROLLOUT_TIMEOUT)
    now = fork.get("deploy", name, namespace=namespace)
    if now["status"].get("updatedReplicas") == now["status"].get("readyReplicas") == now["spec"]["replicas"]:
        edit = Edit(
            CHANGE, ("spec", "strategy", "rollingUpdate"), deployment["spec"]["strategy"]["rollingUpdate"], strategy
        )
        yield SuggestedEdit(edit, f"Deployment {name} would finish its rollout")


def _advice(cluster: BaseCluster, pod: Object, family: Sequence[Object]) -> Iterator[str]:
    """Yield changes to the owner or to a node that would let a pending pod be scheduled."""
    if family[-1]["kind"] == "Deployment":
        for error in check_rollout_deadlock(cluster, family[-1]):
            yield f"{error.text}: {error.suggestion}"
    yield from label_advice(cluster, pod)


def _notes(family: Sequence[Object], decisions: Sequence[Decision]) -> Iterator[str]:
    for one in decisions:
        if one.verdict == "NotSimulated":
            yield one.rule
    if family and family[-1]["kind"] == "DaemonSet" and not family[0]["spec"].get("nodeName"):
        yield "a DaemonSet pod is tied to one node and cannot be scheduled on any other"
