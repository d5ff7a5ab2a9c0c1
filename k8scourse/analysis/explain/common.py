"""The generic explainer, and the parts that all explainers share."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby
from typing import TYPE_CHECKING

from k8scourse.analysis.annotations.readers import annotation_notes, annotation_read_steps
from k8scourse.analysis.explain.checks import WITH_HEALTH, examine
from k8scourse.analysis.explain.containers import assumed_images, assumptions, pod_warnings, restart_notes
from k8scourse.analysis.explain.network_checks import network_assumptions, network_warnings, pods_behind, similar_labels
from k8scourse.analysis.explain.requests import Reached
from k8scourse.analysis.explain.warnings import object_warnings
from k8scourse.analysis.explanation import HAS_ENDED, Explanation, ExplanationStep
from k8scourse.analysis.manifests.lineage import lineage, owned_pods, reference, title
from k8scourse.analysis.reasons.links import Finding, describe
from k8scourse.analysis.reasons.words import (
    Severity,
    Wording,
    command_for,
    enumeration,
    evidence_for,
    has_flag,
    in_full,
    table,
)
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.cluster.origins import Reference
from k8scourse.kube.kinds.catalog import stored_only
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.journal import Decision, Occasion

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_COMMANDS = 2
_MAX_PODS = 5
_MAX_REQUESTS = 3
_MAX_STEPS = 30
_MAX_WARNINGS = 2


def explain_generic(
    cluster: BaseCluster, obj: Object | None, ref: Reference, decisions: Sequence[Decision]
) -> Explanation:
    """Explain an object of any kind. *obj* is None if it has been deleted."""
    subject = title(ref)
    steps = decision_steps(cluster, decisions)
    if obj is None:
        return Explanation(subject, f"{subject} no longer exists. {deletion_cause(decisions)}".strip(), steps=steps)
    resource = cluster.view.registry.kind(obj["apiVersion"], obj["kind"])
    origin = cluster.view.origins.locate(reference(lineage(cluster, obj)[-1]), ())
    if resource in stored_only(cluster.view.registry):
        text = f"{subject} is stored but has no effect: the {resource.kind} controller is not simulated."
        return Explanation(subject, text, PLAIN, origin, steps, unchecked=(text,))
    findings, reached = examine(cluster, resource.group_resource, obj)
    is_bad = any(finding.severity is Severity.ERROR for finding in findings)
    pods = [obj] if resource.group_resource == "pods" else owned_pods(cluster, obj)
    checks_network = resource.group_resource in ("services", "ingresses.networking.k8s.io") and not is_bad
    assumed, mistakes = _assumptions_and_mistakes(cluster, obj, pods, checks_network=checks_network)
    for mistake in mistakes:
        lead = f"{subject} may not work as intended: {mistake.cause}."
        findings.append(Finding(Severity.WARNING, lead=lead, remedy=mistake.remedy))
    leading, tone = _leading(findings)
    headline = describe(leading)
    outcome = ""
    diversions = _diversions(reached)
    if tone == GOOD:
        limit = _limit_of_checks(cluster, resource.group_resource, obj, pods, assumed)
        verdict = _evidence(subject, reached, limit)
        headline = " ".join(filter(None, (verdict, headline) if reached else (headline, verdict)))
        outcome = f"{verdict} {_without_reasons(leading)}".strip()
        if limit or not all(request.is_success for request in reached):
            tone = PLAIN
    shown = _commands_that_show(cluster, findings) if tone != GOOD else ()
    warnings = tuple(finding.text for finding in findings if finding.severity is Severity.WARNING)
    notes = (
        *remedies_of(findings),
        # What the headline has is left out when the explanation is shown.
        describe(diversions),
        *(similar_labels(cluster, obj) if resource.group_resource == "services" else ()),
        *_lesser_findings(findings, leading),
        *(() if is_bad else _restarts(pods)),
        # The volume controller writes many annotations for itself.
        *(() if resource.kind.startswith("PersistentVolume") else annotation_notes(cluster, obj)),
        *assumed,
        *(f"`{command}` shows this on any cluster." for command in shown),
    )
    steps = tuple(sorted((*steps, *annotation_read_steps(cluster, obj)), key=lambda step: step.time))
    return Explanation(
        subject,
        headline,
        tone,
        origin,
        steps,
        tuple(filter(None, notes)),
        warnings,
        tuple(assumed),
        tuple(findings),
        shown,
        outcome,
        refusals=diversions,
    )


def _without_reasons(findings: Sequence[Finding]) -> str:
    return describe(finding._replace(chain=()) for finding in findings)


def remedies_of(findings: Sequence[Finding]) -> list[str]:
    return list(dict.fromkeys(finding.remedy for finding in findings if finding.remedy))


def _assumptions_and_mistakes(
    cluster: BaseCluster, obj: Object, pods: list[Object], *, checks_network: bool
) -> tuple[list[str], list[Wording]]:
    """Return what is only assumed about an object and its Pods, and the settings that are probably not intended."""
    assumed = list(assumptions(cluster, pods[0])) if pods else []
    mistakes = [Wording(cause=text) for text in pod_warnings(cluster, pods)]
    mistakes += object_warnings(cluster, obj)
    if checks_network:
        assumed += dict.fromkeys(network_assumptions(cluster, obj))
        mistakes += network_warnings(cluster, obj)
    return assumed, mistakes


def _lesser_findings(findings: Sequence[Finding], leading: Sequence[Finding]) -> list[str]:
    """Return the warnings that the headline leaves out, and what only takes time if an error has the headline."""
    notes = [finding.text for finding in findings if finding.severity is Severity.WARNING and finding not in leading]
    if any(finding.severity is Severity.ERROR for finding in findings):
        notes += [finding.lead for finding in findings if finding.severity is Severity.WAITING and finding.lead]
    return notes


def _restarts(pods: list[Object]) -> list[str]:
    return [f"pod {pod['metadata']['name']}: {note}" for pod in pods[:_MAX_PODS] for note in restart_notes(pod)]


def _diversions(reached: Sequence[Reached]) -> tuple[Finding, ...]:
    sentences = dict.fromkeys(request.sentence for request in reached if request.is_diverted)
    return tuple(Finding(Severity.NORMAL, lead=sentence) for sentence in sentences)[:_MAX_REQUESTS]


def _evidence(subject: str, reached: Sequence[Reached], limit: str) -> str:
    """Return what is known about an object without problems. *limit* says why it cannot be called healthy, if so."""
    if limit:
        return f"{describe(_diversions(reached))} {limit}".strip()
    if not reached:
        return f"No component reports a problem with {subject}."
    shown = sorted(dict.fromkeys(reached), key=lambda request: request.is_success)[:_MAX_REQUESTS]
    sentences = [request.sentence for request in shown]
    if any(request.has_response for request in shown):
        sentences.append("The response's content was not checked.")
    return " ".join(sentences)


def _limit_of_checks(
    cluster: BaseCluster, resource: str, obj: Object, pods: Sequence[Object], assumed: Sequence[str]
) -> str:
    """Return why an object without problems cannot be called healthy, or "" if it can."""
    subject = title(reference(obj))
    if resource not in WITH_HEALTH:
        return f"{subject} exists. Whether it does what you intend was not tested."
    images = assumed_images(cluster, [*pods, *pods_behind(cluster, obj)])
    lead = "It" if resource == "pods" else subject
    if images:
        return f"{lead} is only assumed to work: the program in {enumeration(images)} is not simulated."
    return f"{lead} is only assumed to work, because a part is not simulated." if assumed else ""


def _commands_that_show(cluster: BaseCluster, findings: Sequence[Finding]) -> tuple[str, ...]:
    """Run the commands for the reasons at which the findings end, and return those whose output has the cause."""
    ends = [finding.chain[-1] for finding in findings if finding.chain]
    wanted = list(dict.fromkeys((command_for(reason), evidence_for(reason)) for reason in ends))
    wanted = [(command, evidence) for command, evidence in wanted if command and evidence][:_MAX_COMMANDS]
    shown = {}
    for command, evidence in wanted:
        output = cluster.fork().kubectl(command.removeprefix("kubectl ")).stdout
        if " ".join(evidence.split()) in " ".join(output.split()):
            shown[command] = None
    return tuple(shown)


def _leading(findings: Sequence[Finding]) -> tuple[list[Finding], str]:
    """Return the findings for the headline, and its tone."""
    errors, warnings, waits, remarks = (
        [finding for finding in findings if finding.severity is severity] for severity in reversed(Severity)
    )
    if errors:
        # A recorded warning can be a second fault.
        return [*errors, *(warning for warning in warnings if warning.chain)], BAD
    if warnings or waits:
        return [*waits, *warnings[:_MAX_WARNINGS]], PLAIN
    return remarks, GOOD


def deletion_cause(decisions: Sequence[Decision]) -> str:
    """Return why a component deleted the object that *decisions* are about, or ""."""
    return next((in_full(one.reason) for one in reversed(decisions) if has_flag(one.reason, "deletes")), "")


def decision_steps(cluster: BaseCluster, decisions: Sequence[Decision]) -> tuple[ExplanationStep, ...]:
    """Return a step for each of the latest decisions. Equal ones in a row share a step.

    A wait that is over is left out, a problem that is over says so, and one that keeps coming back is shown once.
    """
    decisions = [decision for decision in decisions if _is_problem(decision) or not _has_ended(cluster, decision)]
    latest = {_kind_of_problem(decision): decision for decision in decisions if _is_problem(decision)}
    decisions = [decision for decision in decisions if latest.get(_kind_of_problem(decision), decision) is decision]
    steps = []
    for (component, code), run in groupby(decisions, key=lambda decision: (decision.component, decision.reason.code)):
        *_, last = run
        if text := in_full(last.reason):
            text += HAS_ENDED if _has_ended(cluster, last) else ""
            steps.append(
                ExplanationStep(last.time - cluster.view.config.clock, component or "API server", text, rule=code)
            )
    return tuple(steps[-_MAX_STEPS:])


def _kind_of_problem(decision: Decision) -> tuple[str, object]:
    return decision.reason.code, decision.reason.facts.get("container")


def _is_problem(decision: Decision) -> bool:
    return table()[decision.reason.code].severity > Severity.WAITING


def _has_ended(cluster: BaseCluster, decision: Decision) -> bool:
    """Return whether a decision opened a reason that is no longer open."""
    if decision.occasion not in (Occasion.OPENED, Occasion.CHANGED):
        return False
    present = cluster.view.journal.open_reasons(decision.reason.subject, cluster.now)
    if _is_problem(decision):
        return all(reason.code != decision.reason.code for reason in present)
    return decision.reason not in present
