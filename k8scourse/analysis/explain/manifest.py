"""Explains what would happen if a manifest were applied."""

import json
from dataclasses import replace
from functools import partial
from http import HTTPStatus
from pathlib import PurePath
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.object import draft_with_effects, explain_outage
from k8scourse.analysis.explanation import (
    ERROR,
    NOT_CHECKED,
    PASSED,
    WARNING,
    Explanation,
    ExplanationStep,
    Note,
    NoteKind,
)
from k8scourse.analysis.manifests.dry_run import apply_document
from k8scourse.analysis.manifests.errors import rejection_errors
from k8scourse.analysis.reasons.links import open_findings
from k8scourse.analysis.reasons.words import Severity, enumeration
from k8scourse.analysis.tones import BAD, PLAIN
from k8scourse.analysis.what_if import report
from k8scourse.analysis.what_if.impact import Impact
from k8scourse.analysis.what_if.trial import TriedChange
from k8scourse.cluster.manifests import Manifest, as_path, as_text, objects_in
from k8scourse.cluster.origins import Reference, SourceLocation
from k8scourse.host.workspace import Workspace
from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal, is_terminating
from k8scourse.kube.machinery.error_locations import position_of
from k8scourse.kube.machinery.lookalikes import lookalike_in_yaml
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


INLINE_SOURCE = "<text>"
"""The source name of a manifest that does not come from a file."""
_TAKES_TIME = (Code.INIT_RUNNING, Code.POST_START_RUNNING, Code.PROBE_FAILED, Code.MOUNT_FAILED)
_WORST_FIRST = (ERROR, WARNING, NOT_CHECKED, PASSED)
_STEP_SECONDS = 5
_MAX_START_SECONDS = 180


def explain_manifest(cluster: BaseCluster, target: Manifest) -> Explanation:
    """Apply *target* to a fork and explain its worst object, with the problems and assumptions of all others.

    Raises OSError if a file cannot be read.
    """
    text, source = _read_manifest(target, cluster.workspace)
    if lookalike := lookalike_in_yaml(text):
        line, remedy = lookalike
        return Explanation(source, f"Line {line}: {remedy}.", BAD, SourceLocation(source, line, 1))
    try:
        documents = objects_in(read_documents(text, source))
    except ManifestError as error:
        place = SourceLocation(error.source, error.line, error.column)
        return Explanation(error.source, f"Not a manifest: {error}", BAD, place)
    if not documents:
        return Explanation("manifest", "The manifest contains no objects.", PLAIN)
    trial = TriedChange(cluster)
    fork = trial.fork
    applied: list[Reference] = []
    for document in documents:
        try:
            applied.append(apply_document(fork, document))
        except ApiError as error:
            return explain_rejected(fork, document, error)
    _wait_for_pods(fork)
    explanations = map(partial(explain_applied, fork), documents, applied, strict=False)
    shown, *others = sorted(explanations, key=lambda explanation: _WORST_FIRST.index(explanation.result))
    shown = _with_impact(shown, trial.impact())
    return _with_others(shown, others, fork.now - fork.view.config.clock) if others else shown


def _with_impact(shown: Explanation, impact: Impact) -> Explanation:
    """Add what the manifest does to other workloads. The worst of that comes before the object's own state."""
    outages = [harm for harm in impact.harms if harm.goes_down and not harm.is_new]
    warnings = [f"{report.name_of(harm.workload.subject)} would go down. {harm.cause}" for harm in outages]
    warnings += [f"{report.cut_off_text(change)} {change.cause}".strip() for change in impact.cut_off]
    warnings += map(report.loss_text, impact.lost_state)
    notes = [Note(NoteKind.WARNING, text, is_in_headline=not index) for index, text in enumerate(warnings)]
    closed = [change for change in impact.connections if not (change.is_open or change.is_needed)]
    if closed:
        pairs = dict.fromkeys(f"{report.name_of(one.client)} → {report.name_of(one.server)}" for one in closed)
        notes.append(Note(NoteKind.REMARK, f"It would block {enumeration(list(pairs))}."))
    if impact.unknown and str(impact.unknown) not in shown.notes:
        notes.append(Note(NoteKind.CAVEAT, str(impact.unknown)))
    is_bad = shown.tone == BAD or impact.cut_off or any(harm.is_lasting for harm in outages)
    return replace(
        shown,
        headline=" ".join(["The API server would accept it. Then:", *warnings[:1], shown.headline]),
        tone=BAD if is_bad else PLAIN if warnings or impact.unknown else shown.tone,
        typed_notes=(*shown.typed_notes, *notes),
    )


def _with_others(shown: Explanation, others: list[Explanation], elapsed: int) -> Explanation:
    """Add the errors and warnings of other objects as notes, and each object's assumptions as a step."""
    everything = [shown, *others]
    warnings = []
    for other in others:
        texts = [other.headline] if other.tone == BAD else []
        warnings += [
            text if other.subject in text else f"{other.subject}: {text}" for text in (*texts, *other.warnings)
        ]
    assumptions = [
        ExplanationStep(elapsed, "simulator", f"assumptions about {one.subject}", one.unchecked, decides=True)
        for one in everything
        if one.unchecked
    ]
    return replace(
        shown,
        steps=(*shown.steps, *assumptions),
        typed_notes=(
            *shown.typed_notes,
            *(Note(NoteKind.WARNING, text) for text in warnings),
            *(Note(NoteKind.UNCHECKED, text, is_in_headline=True) for other in others for text in other.unchecked),
        ),
        findings=tuple(finding for one in everything for finding in one.findings),
    )


def _wait_for_pods(fork: BaseCluster) -> None:
    """Advance time until every Pod has started or failed."""
    for _ in range(_MAX_START_SECONDS // _STEP_SECONDS):
        if not any(_is_starting(fork, pod) for pod in fork.view.informers.list("pods")):
            return
        fork.run(f"{_STEP_SECONDS}s")


def _is_starting(fork: BaseCluster, pod: Object) -> bool:
    if is_terminating(pod):
        return True  # Its replacement may have to wait for it.
    if not pod["spec"].get("nodeName"):
        return any(claim_names(pod))
    findings = open_findings(fork, subject_of(pod))
    has_failed = any(finding.severity is Severity.ERROR and not finding.has(*_TAKES_TIME) for finding in findings)
    return not (is_pod_ready(pod) or is_terminal(pod) or has_failed)


def _read_manifest(target: Manifest, workspace: Workspace) -> tuple[str, str]:
    """Return a manifest's text and source name. Data is serialized as JSON, which is also valid YAML."""
    target = as_path(target)
    if isinstance(target, PurePath):
        return as_text(target, workspace), str(target)
    if isinstance(target, str):
        return target, INLINE_SOURCE
    values = target if isinstance(target, list) else [target]
    return "\n---\n".join(json.dumps(value) for value in values), INLINE_SOURCE


def explain_applied(cluster: BaseCluster, document: Document, written: Reference) -> Explanation:
    """Explain the object created from *document*."""
    kind, namespace, name = written
    resource = cluster.view.registry.kind(document.value["apiVersion"], kind)
    return draft_with_effects(cluster, resource, name, namespace).finish()


def explain_rejected(cluster: BaseCluster, document: Document, error: ApiError) -> Explanation:
    """Explain why *cluster* rejected an object."""
    whole = document.value if isinstance(document.value, dict) else {}
    subject = f"{whole.get('kind') or 'object'} {(whole.get('metadata') or {}).get('name') or ''}".strip()
    is_server_failure = error.code >= HTTPStatus.INTERNAL_SERVER_ERROR or cluster.view.api_problem
    if is_server_failure and (outage := explain_outage(cluster, subject, f"{subject} cannot be applied now.")):
        return outage
    elapsed = cluster.now - cluster.view.config.clock
    steps = []
    for problem in rejection_errors(cluster, document.value, error.status):
        position = position_of(document.positions, problem.path or ("kind",), name=problem.is_in_name)
        place = SourceLocation(document.source, *position)
        steps.append(ExplanationStep(elapsed, "API server", problem.text, (), place, decides=True))
    headline = f"The API server rejects {subject} ({error.code} {error.reason or 'InternalError'})."
    return Explanation(subject, headline, BAD, SourceLocation(document.source, document.line, 1), tuple(steps))
