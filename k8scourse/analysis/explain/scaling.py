"""`cluster.explain` for autoscalers: recent calculations and the time of the next sync or poll."""

from __future__ import annotations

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
from k8scourse.analysis.explain.common import explain_generic, remedies_of
from k8scourse.analysis.explanation import Explanation, ExplanationStep
from k8scourse.analysis.manifests.lineage import lineage, pod_templates, reference, title
from k8scourse.analysis.reasons.links import Finding, describe, open_findings
from k8scourse.analysis.reasons.words import Severity, in_full
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.cluster.origins import Reference
from k8scourse.kube.addons.keda.scaled_object import autoscaler_name, is_paused, min_replicas
from k8scourse.kube.addons.keda.scaled_objects import ScaledObjectController
from k8scourse.kube.addons.keda.scalers import NO_VALUE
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


def explain_autoscaler(
    cluster: BaseCluster, obj: Object | None, ref: Reference, decisions: Sequence[Decision]
) -> Explanation:
    """Explain the replica count that a HorizontalPodAutoscaler chose."""
    if obj is None:
        return explain_generic(cluster, obj, ref, decisions)
    subject, status = title(reference(obj)), obj.get("status") or {}
    reasons = cluster.view.journal.open_reasons(ref, cluster.now)
    findings = open_findings(cluster, ref)
    if findings:
        headline, tone = describe(findings), BAD if findings[0].severity is Severity.ERROR else PLAIN
    elif not status.get("conditions"):
        headline, tone = f"{subject} has not been reconciled yet.", PLAIN
        findings = [Finding(Severity.WAITING, lead=headline)]
    else:
        held = "".join(f" {in_full(reason)}" for reason in reasons if reason.code == Code.HPA_HOLDS)
        headline, tone = (
            f"{subject} has a desired count of {pluralize(status.get('desiredReplicas', 0), 'pod')}.{held}",
            GOOD,
        )
    warnings = (*_target_warnings(cluster, obj), *_overlap_warnings(cluster, obj), *_memory_warnings(obj))
    unchecked: tuple[str, ...] = ()
    background = _next_sync_notes(cluster, ref)
    if tone == GOOD:
        _, trials = what_if(cluster, ref[2], ref[1])
        background += [f"{trial}." for trial in trials]
        currents = ((one.get("resource") or {}).get("current") or {} for one in status.get("currentMetrics") or ())
        if any(parse_quantity(one["averageValue"]).milli_value() in (0, IDLE_MEMORY * 1000) for one in currents if one):
            unchecked = ("The pods are assumed to be idle. For load, run a Pod whose command is a loop of requests.",)
    origin = cluster.view.origins.locate(reference(obj), ())
    steps = _sync_steps(cluster, decisions)
    if tone == BAD:
        # A failed sync has no calculation, and that of an earlier one would be read as current.
        steps = tuple(map(_with_dated_details, steps))
    elif not findings:
        steps = _decided_by_latest(steps)
    notes = (*remedies_of(findings), *warnings, *background, *unchecked)
    return Explanation(
        subject,
        headline,
        tone,
        origin,
        steps,
        notes,
        warnings,
        unchecked,
        tuple(findings),
        background=tuple(background),
    )


def _decided_by_latest(steps: Sequence[ExplanationStep]) -> tuple[ExplanationStep, ...]:
    """Mark the sync or the poll that is in force. Each one replaces the calculation of the one before it."""
    return (*steps[:-1], *(replace(step, decides=True) for step in steps[-1:]))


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


def _sync_steps(cluster: BaseCluster, decisions: Sequence[Decision]) -> tuple[ExplanationStep, ...]:
    start = cluster.view.config.clock
    return tuple(
        ExplanationStep(
            one.time - start, one.component, describe_sync(result), calculation_lines(result), rule=one.reason.code
        )
        for one in decisions
        if (result := one.reason.facts.get("result"))
    )[-_MAX_RECENT_SYNCS:]


def explain_scaled_object(
    cluster: BaseCluster, obj: Object | None, ref: Reference, decisions: Sequence[Decision]
) -> Explanation:
    """Explain whether KEDA or the HPA currently controls a ScaledObject's replica count, and how."""
    if obj is None:
        return explain_generic(cluster, obj, ref, decisions)
    subject, start = title(reference(obj)), cluster.view.config.clock
    polls = _poll_steps(decisions, start)
    name = autoscaler_name(obj)
    syncs = _sync_steps(cluster, cluster.view.journal.about(("HorizontalPodAutoscaler", ref[1], name)))
    conditions = {one["type"]: one for one in (obj.get("status") or {}).get("conditions") or ()}
    active = conditions.get("Active", {}).get("status") == "True"
    findings = open_findings(cluster, ref)
    notes = _schedule_notes(cluster, ref, name)
    # With a nonzero minimum, KEDA never scales to zero, so activation has no effect.
    has_minimum = min_replicas(obj["spec"]) and obj["spec"].get("idleReplicaCount") is None
    if findings:
        headline, tone = describe(findings), BAD if findings[0].severity is Severity.ERROR else PLAIN
    elif not polls:
        headline, tone = f"{subject} has not been polled. Check that the KEDA operator is running.", BAD
    elif active or has_minimum:
        state = "is active" if active else "is not active, but has a minReplicaCount"
        headline, tone = f"{subject} {state}: {name} controls the replica count.", GOOD
        if not open_findings(cluster, ("HorizontalPodAutoscaler", ref[1], name)):
            syncs = _decided_by_latest(syncs)
        if cluster.view.informers.get(AUTOSCALERS, name, ref[1]) is not None:
            notes += tuple(f"For its HPA {name}: {trial}." for trial in what_if(cluster, name, ref[1])[1])
    else:
        headline, tone = f"{subject} is not active: KEDA decides when to scale down.", PLAIN
        polls = _decided_by_latest(polls)
    return Explanation(
        subject,
        headline,
        tone,
        cluster.view.origins.locate(reference(obj), ()),
        tuple(sorted((*polls, *syncs), key=lambda step: step.time)),
        notes=notes,
        background=notes,
        findings=tuple(findings),
    )


def _poll_steps(decisions: Sequence[Decision], start: int) -> tuple[ExplanationStep, ...]:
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
    return (*([replace(deactivation, details=(), decides=True)] if deactivation else []), *recent)


def _schedule_notes(cluster: BaseCluster, ref: Reference, name: str) -> tuple[str, ...]:
    operator = cluster.view.component(ScaledObjectController)
    polls, next_sync = operator.next_poll_time((ref[1], ref[2])), None
    if cluster.view.journal.about(("HorizontalPodAutoscaler", ref[1], name)):
        next_sync = cluster.view.component(HorizontalController).next_sync_time((ref[1], name))
    found = [(time, who) for time, who in ((polls, "KEDA polls"), (next_sync, f"{name} syncs")) if time is not None]
    return tuple(f"{who} at {format_elapsed(time - cluster.view.config.clock)}." for time, who in sorted(found))


def explain_scaled_job(
    cluster: BaseCluster, obj: Object | None, ref: Reference, decisions: Sequence[Decision]
) -> Explanation:
    """Explain how many Jobs the recent polls of a ScaledJob created, with the calculation."""
    polls = [(one, one.reason.facts["poll"]) for one in decisions if "poll" in one.reason.facts]
    # Each Job of one poll is a write with the same reason.
    polls = list({one.time: (one, poll) for one, poll in polls}.values())[-_MAX_RECENT_SYNCS:]
    if obj is not None and is_paused(obj):
        return Explanation(title(ref), f"{title(ref)} is paused: KEDA creates no Jobs.", PLAIN)
    if findings := open_findings(cluster, ref):
        return Explanation(title(ref), describe(findings), BAD, findings=tuple(findings))
    if obj is None or not polls:
        return explain_generic(cluster, obj, ref, decisions)
    steps: list[ExplanationStep] = []
    for one, poll in polls:
        made = poll.created.jobs if poll.demand.is_active else 0
        seen = f"queue length: {poll.demand.queue}, desired Jobs: {poll.demand.jobs}, unfinished: {poll.running}"
        steps.append(
            ExplanationStep(
                one.time - cluster.view.config.clock,
                one.component,
                f"created {pluralize(made, 'Job')}",
                (seen, in_full(one.reason)),
            )
        )
    state = (
        "is active: each poll creates the Jobs that are missing"
        if polls[-1][1].demand.is_active
        else "is waiting for work"
    )
    subject = title(reference(obj))
    tone = GOOD
    for job in cluster.view.informers.controlled_by("jobs.batch", obj["metadata"]["uid"])[-1:]:
        findings = [one for one in open_findings(cluster, reference(job)) if one.severity is Severity.ERROR]
        if findings:
            state, tone = f"created Job {job['metadata']['name']}. {describe(findings).rstrip('.')}", BAD
    origin = cluster.view.origins.locate(reference(obj), ())
    shown = _decided_by_latest(steps) if tone == GOOD else tuple(steps)
    return Explanation(subject, f"{subject} {state}.", tone, origin, shown)


def explain_keda_object(
    cluster: BaseCluster, obj: Object | None, ref: Reference, decisions: Sequence[Decision]
) -> Explanation:
    """Explain a ScaledObject or ScaledJob, including the objects that its triggers refer to."""
    if obj is not None and cluster.view.find_component(ScaledObjectController) is None:
        text = f"{title(ref)} was not checked: KEDA is simulated only as the keda addon or in its default installation."
        return Explanation(title(ref), text, PLAIN, unchecked=(text,))
    found = (explain_scaled_job if ref[0] == "ScaledJob" else explain_scaled_object)(cluster, obj, ref, decisions)
    if obj is None:
        return found
    broken, stores = list(broken_references(cluster, obj)), external_stores(cluster, obj)
    errors = [finding.chain[0] for finding in found.findings if finding.severity is Severity.ERROR]
    unchecked = ""
    if errors and all(NO_VALUE in reason.facts.get("error", "") for reason in errors):
        unchecked = f"{title(ref)} is valid, but its scaling was not checked: {errors[0].facts['error']}."
    elif errors and broken:
        found = replace(found, headline=f"{title(ref)} is not ready: {'; '.join(broken)}.", notes=(found.headline,))
        return replace(found, findings=(Finding(Severity.ERROR, lead=found.headline),))
    elif stores and any("error parsing" in reason.facts.get("error", "") for reason in errors):
        text = f"{title(ref)} was not checked: {stores[0]}."
        return replace(found, headline=text, tone=PLAIN, notes=(found.headline,), unchecked=(text,), findings=())
    if unchecked:
        found = replace(found, headline=unchecked, tone=PLAIN, unchecked=(unchecked,), findings=())
    mistakes = (*broken, *_cron_warnings(obj), *misspelled_parameters(obj), *unreachable_hosts(cluster, obj))
    warnings = tuple(f"{text[0].upper()}{text[1:]}." for text in mistakes)
    if ref[0] == "ScaledObject":
        warnings += (*_warnings_of_own_hpa(cluster, obj), *_target_warnings(cluster, obj))
    return replace(found, notes=(*found.notes, *warnings), warnings=warnings)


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


EXPLAINERS = {
    AUTOSCALERS: explain_autoscaler,
    "scaledobjects.keda.sh": explain_keda_object,
    "scaledjobs.keda.sh": explain_keda_object,
}
"""The autoscaling explainers, keyed by resource."""
