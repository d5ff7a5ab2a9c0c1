"""The generic explainer, and the parts that all explainers share."""

from collections.abc import Sequence
from itertools import groupby
from typing import TYPE_CHECKING

from k8scourse.analysis.annotations.readers import annotation_notes, annotation_read_steps
from k8scourse.analysis.explain.checks import WITH_HEALTH, examine
from k8scourse.analysis.explain.containers import assumed_images, assumptions, pod_warnings, restart_notes
from k8scourse.analysis.explain.draft import Draft, Part
from k8scourse.analysis.explain.network_checks import network_assumptions, network_warnings, pods_behind, similar_labels
from k8scourse.analysis.explain.requests import Reached
from k8scourse.analysis.explain.warnings import object_warnings
from k8scourse.analysis.explanation import ExplanationStep, Note, NoteKind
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
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Decision, Occasion, Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MAX_COMMANDS = 2
_MAX_PODS = 5
_MAX_REQUESTS = 3
_MAX_STEPS = 30
_MAX_WARNINGS = 2


def draft_generic(cluster: BaseCluster, obj: Object, decisions: Sequence[Decision]) -> Draft:
    """Collect what can be said about an object of any kind."""
    origin = cluster.view.origins.locate(reference(lineage(cluster, obj)[-1]), ())
    draft = Draft(title(reference(obj)), origin=origin, steps=decision_steps(cluster, decisions))
    resource = cluster.view.registry.kind(obj["apiVersion"], obj["kind"])
    if resource in stored_only(cluster.view.registry):
        text = f"{draft.subject} is stored but has no effect: the {resource.kind} controller is not simulated."
        draft.say(Part.STATE, text, kind=NoteKind.UNCHECKED)
        return draft
    findings, reached = examine(cluster, resource.group_resource, obj)
    is_bad = any(finding.severity is Severity.ERROR for finding in findings)
    pods = [obj] if resource.group_resource == "pods" else owned_pods(cluster, obj)
    checks_network = resource.group_resource in ("services", "ingresses.networking.k8s.io") and not is_bad
    assumed, mistakes = _assumptions_and_mistakes(cluster, obj, pods, checks_network=checks_network)
    for mistake in mistakes:
        lead = f"{draft.subject} may not work as intended: {mistake.cause}."
        findings.append(Finding(Severity.WARNING, lead=lead, remedy=mistake.remedy))
    draft.refusals += _diversions(reached)
    draft.note(NoteKind.REMARK, [describe(draft.refusals)])
    if resource.group_resource == "services":
        draft.note(NoteKind.REMARK, similar_labels(cluster, obj))
    _add_findings(draft, findings)
    if draft.tone == GOOD:
        _add_evidence(draft, reached, _limit_of_checks(cluster, resource.group_resource, obj, pods, assumed))
    if not is_bad:
        draft.note(NoteKind.REMARK, _restarts(pods))
    # The volume controller writes many annotations for itself.
    if not resource.kind.startswith("PersistentVolume"):
        draft.note(NoteKind.REMARK, annotation_notes(cluster, obj))
    draft.note(NoteKind.UNCHECKED, assumed)
    if draft.tone != GOOD:
        draft.commands = _commands_that_show(cluster, findings)
        draft.note(NoteKind.REMARK, [f"`{command}` shows this on any cluster." for command in draft.commands])
    draft.steps += annotation_read_steps(cluster, obj)
    draft.steps.sort(key=lambda step: step.time)
    return draft


def draft_deleted(cluster: BaseCluster, ref: Reference, decisions: Sequence[Decision]) -> Draft:
    """Collect what is recorded about an object that no longer exists."""
    draft = Draft(title(ref), steps=decision_steps(cluster, decisions))
    draft.say(Part.STATE, f"{draft.subject} no longer exists.", draft.tell(deletion_reason(decisions)))
    return draft


def _add_findings(draft: Draft, findings: Sequence[Finding]) -> None:
    """Put the findings that matter most into the headline, and the others into notes."""
    leading, draft.tone = _leading(findings)
    draft.findings += findings
    draft.say(Part.FINDINGS, describe(leading))
    draft.note(NoteKind.REMEDY, [finding.remedy for finding in findings])
    for finding in findings:
        if finding.severity is Severity.WARNING:
            draft.notes.append(Note(NoteKind.WARNING, finding.text, is_in_headline=finding in leading))
    if draft.tone == BAD:
        draft.note(NoteKind.REMARK, [finding.lead for finding in findings if finding.severity is Severity.WAITING])


def _without_reasons(findings: Sequence[Finding]) -> str:
    return describe(finding._replace(chain=()) for finding in findings)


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


def _restarts(pods: list[Object]) -> list[str]:
    return [f"pod {pod['metadata']['name']}: {note}" for pod in pods[:_MAX_PODS] for note in restart_notes(pod)]


def _diversions(reached: Sequence[Reached]) -> tuple[Finding, ...]:
    sentences = dict.fromkeys(request.sentence for request in reached if request.is_diverted)
    return tuple(Finding(Severity.NORMAL, lead=sentence) for sentence in sentences)[:_MAX_REQUESTS]


def _add_evidence(draft: Draft, reached: Sequence[Reached], limit: str) -> None:
    """Add what is known about an object without problems. *limit* says why it cannot be called healthy, if so."""
    if limit:
        part = Part.STATE if reached else Part.LIMIT
        sentences = [describe(draft.refusals), limit]
    elif reached:
        part = Part.STATE
        shown = sorted(dict.fromkeys(reached), key=lambda request: request.is_success)[:_MAX_REQUESTS]
        sentences = [request.sentence for request in shown]
        if any(request.has_response for request in shown):
            sentences.append("The response's content was not checked.")
    else:
        part = Part.ALL_CLEAR
        sentences = [f"No component reports a problem with {draft.subject}."]
    draft.say(part, *sentences)
    draft.outcome = " ".join([*sentences, _without_reasons(draft.findings)]).strip()
    if limit or not all(request.is_success for request in reached):
        draft.tone = PLAIN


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
        # Removing a finalizer does not help as long as a controller also waits.
        also_waiting = waits if any(error.has(Code.FINALIZERS_REMAIN) for error in errors) else []
        # A recorded warning can be a second fault.
        return [*also_waiting, *errors, *(warning for warning in warnings if warning.chain)], BAD
    if warnings or waits:
        return [*waits, *warnings[:_MAX_WARNINGS]], PLAIN
    return remarks, GOOD


def deletion_reason(decisions: Sequence[Decision]) -> Reason | None:
    """Return why a component deleted the object that *decisions* are about, if one did."""
    return next((one.reason for one in reversed(decisions) if has_flag(one.reason, "deletes")), None)


def decision_steps(cluster: BaseCluster, decisions: Sequence[Decision]) -> list[ExplanationStep]:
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
            elapsed = last.time - cluster.view.config.clock
            has_ended = _has_ended(cluster, last)
            steps.append(ExplanationStep(elapsed, component or "API server", text, rule=code, has_ended=has_ended))
    return steps[-_MAX_STEPS:]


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
