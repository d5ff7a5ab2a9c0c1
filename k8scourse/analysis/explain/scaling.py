"""`cluster.explain` for autoscalers: recent calculations and the time of the next sync or poll."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from k8scourse.analysis.autoscaling.arithmetic import calculation_lines, describe_poll, describe_sync, trigger_lines
from k8scourse.analysis.autoscaling.references import (
    broken_references,
    external_stores,
    misspelled_parameters,
    unreachable_hosts,
)
from k8scourse.analysis.autoscaling.what_if import what_if
from k8scourse.analysis.clock import format_elapsed
from k8scourse.analysis.explain.common import draft_generic
from k8scourse.analysis.explain.draft import Draft, Part
from k8scourse.analysis.explanation import ExplanationStep, NoteKind
from k8scourse.analysis.manifests.lineage import lineage, pod_templates, reference, title
from k8scourse.analysis.reasons.links import Finding, describe, open_findings
from k8scourse.analysis.reasons.words import Severity, in_full
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.cluster.origins import Reference
from k8scourse.kube.addons.keda.scaled_object import autoscaler_name, is_paused, min_replicas
from k8scourse.kube.addons.keda.scaled_objects import ScaledObjectController
from k8scourse.kube.autoscaling.horizontal_controller import AUTOSCALERS, HorizontalController
from k8scourse.kube.kubelet.usage import IDLE_MEMORY
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.text import pluralize
from k8scourse.simulation.journal import Decision

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_RECENT_SYNCS = 5
"""The number of recent syncs or polls to show."""


def draft_autoscaler(cluster: BaseCluster, obj: Object, decisions: Sequence[Decision]) -> Draft:
    """Collect why a HorizontalPodAutoscaler chose its replica count."""
    ref = reference(obj)
    status = obj.get("status") or {}
    draft = Draft(title(ref), origin=cluster.view.origins.locate(ref, ()), steps=_sync_steps(cluster, decisions))
    findings = open_findings(cluster, ref)
    if not (findings or status.get("conditions")):
        findings = [Finding(Severity.WAITING, lead=f"{draft.subject} has not been reconciled yet.")]
    draft.note(NoteKind.WARNING, _target_warnings(cluster, obj))
    draft.note(NoteKind.WARNING, [*_overlap_warnings(cluster, obj), *_memory_warnings(obj)])
    draft.note(NoteKind.BACKGROUND, _next_sync_notes(cluster, ref))
    if findings:
        _add_findings(draft, findings)
        if draft.tone == BAD:
            # A failed sync has no calculation, and that of an earlier one would be read as current.
            draft.steps = list(map(_with_dated_details, draft.steps))
        return draft
    draft.tone = GOOD
    draft.steps = _decided_by_latest(draft.steps)
    desired = pluralize(status.get("desiredReplicas", 0), "pod")
    holds = [reason for reason in cluster.view.journal.open_reasons(ref, cluster.now) if reason.code == Code.HPA_HOLDS]
    draft.say(Part.STATE, f"{draft.subject} has a desired count of {desired}.", *map(draft.tell, holds))
    draft.note(NoteKind.BACKGROUND, [f"{trial}." for trial in what_if(cluster, ref[2], ref[1])[1]])
    currents = ((one.get("resource") or {}).get("current") or {} for one in status.get("currentMetrics") or ())
    if any(parse_quantity(one["averageValue"]).milli_value() in (0, IDLE_MEMORY * 1000) for one in currents if one):
        text = "The pods are assumed to be idle. For load, run a Pod whose command is a loop of requests."
        draft.note(NoteKind.UNCHECKED, [text])
    return draft


def _add_findings(draft: Draft, findings: Sequence[Finding]) -> None:
    draft.findings += findings
    draft.tone = BAD if findings[0].severity is Severity.ERROR else PLAIN
    draft.say(Part.FINDINGS, describe(findings))
    draft.note(NoteKind.REMEDY, [finding.remedy for finding in findings])


def _decided_by_latest(steps: Sequence[ExplanationStep]) -> list[ExplanationStep]:
    """Mark the sync or the poll that is in force. Each one replaces the calculation of the one before it."""
    return [*steps[:-1], *(replace(step, decides=True) for step in steps[-1:])]


def _target_warnings(cluster: BaseCluster, scaler: Object) -> Iterator[str]:
    """Report the errors of an autoscaler's target, or the workloads that have its name if there is no such target."""
    target = scaler["spec"]["scaleTargetRef"]
    subject = (target.get("kind", "Deployment"), scaler["metadata"]["namespace"], target["name"])
    namesakes = [one for one, _ in pod_templates(cluster) if one["metadata"]["name"] == target["name"]]
    found = next((one for one in namesakes if reference(one) == subject), None)
    if namesakes and found is None:
        names = ", ".join(title(reference(one)) for one in namesakes)
        yield f"Its scaleTargetRef does not match the kind or namespace of {names}."
    elif found and target.get("apiVersion", "apps/v1").partition("/")[0] != found["apiVersion"].partition("/")[0]:
        yield f"Its scaleTargetRef needs the apiVersion {found['apiVersion']}."
    for finding in open_findings(cluster, subject):
        if finding.severity is Severity.ERROR:
            yield f"Its target has a problem. {finding.text}"


def _memory_warnings(autoscaler: Object) -> Iterator[str]:
    """Report an HPA that memory usage keeps at maxReplicas."""
    for one in (autoscaler.get("status") or {}).get("conditions") or ():
        is_at_maximum = autoscaler["status"].get("desiredReplicas") == autoscaler["spec"]["maxReplicas"]
        if is_at_maximum and one["type"] == "ScalingActive" and "from memory resource" in one["message"]:
            yield (
                "Memory usage holds the target at maxReplicas. More replicas do not reduce the memory that each pod "
                "needs when idle: raise the memory request or the target, or scale by another metric."
            )


def _overlap_warnings(cluster: BaseCluster, autoscaler: Object) -> Iterator[str]:
    """Report other workloads whose pods match the target's selector, because the HPA includes their metrics."""
    target, namespace = autoscaler["spec"]["scaleTargetRef"], autoscaler["metadata"]["namespace"]
    informers = cluster.view.informers
    workload = informers.get(f"{target['kind'].lower()}s.apps", target["name"], namespace)
    if workload is None:
        return
    selector = selector_from(workload["spec"]["selector"])
    pods = [pod for pod in informers.list("pods", namespace) if selector.matches(pod["metadata"].get("labels") or {})]
    families = [[reference(one) for one in lineage(cluster, pod)] for pod in pods]
    for other in dict.fromkeys(family[-1] for family in families if reference(workload) not in family):
        yield f"The target's selector also matches the pods of {title(other)}, so the HPA includes their metrics."


def _next_sync_notes(cluster: BaseCluster, ref: Reference) -> list[str]:
    controller = cluster.view.component(HorizontalController)
    time = controller.next_sync_time((ref[1], ref[2]))
    return [] if time is None else [f"The next sync is at {format_elapsed(time - cluster.view.config.clock)}."]


def _with_dated_details(step: ExplanationStep) -> ExplanationStep:
    if not step.details:
        return step
    return replace(step, details=(f"as calculated earlier, at {format_elapsed(step.time)}:", *step.details))


def _sync_steps(cluster: BaseCluster, decisions: Sequence[Decision]) -> list[ExplanationStep]:
    start = cluster.view.config.clock
    return [
        ExplanationStep(
            one.time - start, one.component, describe_sync(result), calculation_lines(result), rule=one.reason.code
        )
        for one in decisions
        if (result := one.reason.facts.get("result"))
    ][-_MAX_RECENT_SYNCS:]


def _draft_scaled_object(cluster: BaseCluster, obj: Object, decisions: Sequence[Decision], *, is_well: bool) -> Draft:
    """Collect a ScaledObject's polls and syncs. If it *is_well*, say whether KEDA or the HPA controls the replicas."""
    ref = reference(obj)
    draft = Draft(title(ref), origin=cluster.view.origins.locate(ref, ()))
    polls = _poll_steps(decisions, cluster.view.config.clock)
    name = autoscaler_name(obj)
    syncs = _sync_steps(cluster, cluster.view.journal.about(("HorizontalPodAutoscaler", ref[1], name)))
    conditions = {one["type"]: one for one in (obj.get("status") or {}).get("conditions") or ()}
    active = conditions.get("Active", {}).get("status") == "True"
    draft.note(NoteKind.BACKGROUND, _schedule_notes(cluster, ref, name))
    # With a nonzero minimum, KEDA never scales to zero, so activation has no effect.
    has_minimum = min_replicas(obj["spec"]) and obj["spec"].get("idleReplicaCount") is None
    if is_well and not polls:
        draft.tone = BAD
        draft.say(Part.STATE, f"{draft.subject} has not been polled. Check that the KEDA operator is running.")
    elif is_well and (active or has_minimum):
        state = "is active" if active else "is not active, but has a minReplicaCount"
        draft.tone = GOOD
        draft.say(Part.STATE, f"{draft.subject} {state}: {name} controls the replica count.")
        if not open_findings(cluster, ("HorizontalPodAutoscaler", ref[1], name)):
            syncs = _decided_by_latest(syncs)
        if cluster.view.informers.get(AUTOSCALERS, name, ref[1]) is not None:
            _, trials = what_if(cluster, name, ref[1])
            draft.note(NoteKind.BACKGROUND, [f"For its HPA {name}: {trial}." for trial in trials])
    elif is_well:
        draft.say(Part.STATE, f"{draft.subject} is not active: KEDA decides when to scale down.")
        polls = _decided_by_latest(polls)
    draft.steps = sorted((*polls, *syncs), key=lambda step: step.time)
    return draft


def _poll_steps(decisions: Sequence[Decision], start: int) -> list[ExplanationStep]:
    """Return the latest polls, and the one that scaled the target down if it has stayed so ever since."""
    steps: list[ExplanationStep] = []
    deactivation = None
    for one in decisions:
        if poll := one.reason.facts.get("poll"):
            text, code = describe_poll(poll), one.reason.code
            steps.append(ExplanationStep(one.time - start, one.component, text, trigger_lines(poll), rule=code))
            if poll.is_active or poll.decided != poll.replicas:
                deactivation = steps[-1] if code in (Code.DEACTIVATED, Code.NEVER_ACTIVE) else None
    recent = [step for step in steps[-_MAX_RECENT_SYNCS:] if step is not deactivation]
    return [replace(deactivation, details=(), decides=True), *recent] if deactivation else recent


def _schedule_notes(cluster: BaseCluster, ref: Reference, name: str) -> tuple[str, ...]:
    operator = cluster.view.component(ScaledObjectController)
    polls, next_sync = operator.next_poll_time((ref[1], ref[2])), None
    if cluster.view.journal.about(("HorizontalPodAutoscaler", ref[1], name)):
        next_sync = cluster.view.component(HorizontalController).next_sync_time((ref[1], name))
    found = [(time, who) for time, who in ((polls, "KEDA polls"), (next_sync, f"{name} syncs")) if time is not None]
    return tuple(f"{who} at {format_elapsed(time - cluster.view.config.clock)}." for time, who in sorted(found))


def _draft_scaled_job(cluster: BaseCluster, obj: Object, decisions: Sequence[Decision]) -> Draft:
    """Collect how many Jobs the recent polls of a ScaledJob created, with the calculation."""
    polls = [(one, one.reason.facts["poll"]) for one in decisions if "poll" in one.reason.facts]
    # Each Job of one poll is a write with the same reason.
    polls = list({one.time: (one, poll) for one, poll in polls}.values())[-_MAX_RECENT_SYNCS:]
    draft = Draft(title(reference(obj)), origin=cluster.view.origins.locate(reference(obj), ()))
    if is_paused(obj):
        draft.say(Part.STATE, f"{draft.subject} is paused: KEDA creates no Jobs.")
        return draft
    if not polls:
        return draft_generic(cluster, obj, decisions)
    for one, poll in polls:
        made = poll.created.jobs if poll.demand.is_active else 0
        seen = f"queue length: {poll.demand.queue}, desired Jobs: {poll.demand.jobs}, unfinished: {poll.running}"
        draft.steps.append(
            ExplanationStep(
                one.time - cluster.view.config.clock,
                one.component,
                f"created {pluralize(made, 'Job')}",
                (seen, in_full(one.reason)),
            )
        )
    for job in cluster.view.informers.controlled_by("jobs.batch", obj["metadata"]["uid"])[-1:]:
        if errors := [one for one in open_findings(cluster, reference(job)) if one.severity is Severity.ERROR]:
            draft.tone = BAD
            draft.say(Part.STATE, f"{draft.subject} created Job {job['metadata']['name']}.", describe(errors))
            return draft
    is_active = polls[-1][1].demand.is_active
    state = "is active: each poll creates the Jobs that are missing" if is_active else "is waiting for work"
    draft.tone = GOOD
    draft.say(Part.STATE, f"{draft.subject} {state}.")
    draft.steps = _decided_by_latest(draft.steps)
    return draft


def draft_keda_object(cluster: BaseCluster, obj: Object, decisions: Sequence[Decision]) -> Draft:
    """Collect the state of a ScaledObject or ScaledJob, including the objects that its triggers refer to."""
    draft = Draft(title(reference(obj)))
    if cluster.view.find_component(ScaledObjectController) is None:
        limit = "KEDA is simulated only as the keda addon or in its default installation"
        draft.say(Part.LIMIT, f"{draft.subject} was not checked: {limit}.", kind=NoteKind.UNCHECKED)
        return draft
    findings = open_findings(cluster, reference(obj))
    if obj["kind"] == "ScaledObject":
        draft = _draft_scaled_object(cluster, obj, decisions, is_well=not findings)
    elif not findings:
        draft = _draft_scaled_job(cluster, obj, decisions)
    broken = list(broken_references(cluster, obj))
    stores = external_stores(cluster, obj)
    errors = [finding.chain[0].facts for finding in findings if finding.severity is Severity.ERROR]
    if errors and all(facts.get("is_unsimulated") for facts in errors):
        text = f"{draft.subject} is valid, but its scaling was not checked: {errors[0]['error']}."
        draft.say(Part.LIMIT, text, kind=NoteKind.UNCHECKED)
    elif errors and broken:
        _add_findings(draft, [Finding(Severity.ERROR, lead=f"{draft.subject} is not ready: {'; '.join(broken)}.")])
        draft.note(NoteKind.REMARK, [describe(findings)])
        return draft
    elif stores and any("error parsing" in facts.get("error", "") for facts in errors):
        draft.say(Part.LIMIT, f"{draft.subject} was not checked: {stores[0]}.", kind=NoteKind.UNCHECKED)
        draft.note(NoteKind.REMARK, [describe(findings)])
        return draft
    elif findings:
        _add_findings(draft, findings)
    mistakes = (*broken, *_cron_warnings(obj), *misspelled_parameters(obj), *unreachable_hosts(cluster, obj))
    draft.note(NoteKind.WARNING, [f"{text[0].upper()}{text[1:]}." for text in mistakes])
    if obj["kind"] == "ScaledObject":
        draft.note(NoteKind.WARNING, [*_warnings_of_own_hpa(cluster, obj), *_target_warnings(cluster, obj)])
    return draft


def _warnings_of_own_hpa(cluster: BaseCluster, scaled_object: Object) -> Iterator[str]:
    """Yield what is wrong with the HPA that KEDA has created for a ScaledObject."""
    hpa = cluster.view.informers.get(AUTOSCALERS, autoscaler_name(scaled_object), reference(scaled_object)[1])
    if hpa is None:
        return
    yield from _overlap_warnings(cluster, hpa)
    for finding in open_findings(cluster, reference(hpa)):
        # The polls already show the errors of external metrics.
        if finding.has(Code.HPA_FAILS) and not finding.chain[0].facts.get("external_metric"):
            yield finding.text


def _cron_warnings(obj: Object) -> list[str]:
    return [
        'a cron trigger with desiredReplicas "0" cannot scale down: it is active during its window, and the HPA uses '
        "the highest value of all triggers. Give the window in which pods should run instead"
        for trigger in (obj.get("spec") or {}).get("triggers") or ()
        if trigger["type"] == "cron" and str(trigger["metadata"].get("desiredReplicas")) == "0"
    ]
