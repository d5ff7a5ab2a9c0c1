"""Dry runs of manifests on a fork, reporting errors with their locations and the effects on pods.

Results are JSON-serializable; the views render them as HTML or text.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from k8scourse.analysis.manifests.lineage import reference
from k8scourse.analysis.manifests.structure import StructureProblem, structure_problems
from k8scourse.analysis.snapshot import pod_key
from k8scourse.cluster.manifests import objects_in
from k8scourse.cluster.origins import Reference
from k8scourse.kube.component_helpers.pod_status import pod_condition
from k8scourse.kube.kinds.core.pod.columns import pod_status
from k8scourse.kube.machinery.error_locations import invalid_fields, position_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

ACCEPTED, REJECTED, UNREADABLE, EMPTY = "accepted", "refused", "unreadable", "empty"
APPLIED = "applied"

_MAX_PODS = 12

Diagnostic = dict[str, Any]


class DryRunResult(NamedTuple):
    """The result of applying a manifest to a fork."""

    verdict: dict[str, Any]
    fork: BaseCluster
    """The fork after the apply, or the original cluster if there was nothing to apply."""
    written: tuple[Reference, ...] = ()


def check_manifest(cluster: BaseCluster, text: str, source: str = "<text>") -> dict[str, Any]:
    """Report what applying *text* would do, without modifying *cluster*.

    Returns ``{status, diagnostics: [{line, column, end_column, severity, message, remedy}], outcome: [text], pods:
    [...]}`` with 1-based lines and columns. Invalid input produces diagnostics, never an exception.
    """
    return apply_on_fork(cluster, text, source).verdict


def apply_on_fork(cluster: BaseCluster, text: str, source: str = "<text>") -> DryRunResult:
    """Apply *text* to a fork and return the report together with the fork."""
    try:
        documents = read_documents(text, source)
    except ManifestError as error:
        return DryRunResult(_report(UNREADABLE, [_parse_diagnostic(error, text)]), cluster)
    objects = objects_in(documents)
    if not objects:
        return DryRunResult(_report(EMPTY, []), cluster)
    fork = cluster.fork()
    before = _pods(fork)
    lines = text.split("\n")
    diagnostics: list[Diagnostic] = []
    done: list[Reference] = []
    for document in objects:
        problems = structure_problems(document.value, schemas=fork.view.schemas, kinds=fork.view.registry)
        if problems:
            diagnostics += _structure_diagnostics(problems, document, lines)
            continue
        try:
            done.append(apply_document(fork, document))
        except ApiError as error:
            diagnostics += _api_diagnostics(error, document, lines)
    fork.control.settle()
    pods = list(_changes(before, _pods(fork)))
    status, names = REJECTED if diagnostics else ACCEPTED, [_name(one) for one in done]
    return DryRunResult(_report(status, diagnostics, names, pods), fork, tuple(done))


def lint_manifest(cluster: BaseCluster, text: str) -> list[Diagnostic]:
    """Return syntax, schema and validation errors that do not depend on which objects exist in *cluster*."""
    try:
        documents = objects_in(read_documents(text))
    except ManifestError as error:
        return [_parse_diagnostic(error, text)]
    fork, lines = cluster.fork(), text.split("\n")
    diagnostics: list[Diagnostic] = []
    for document in documents:
        if not isinstance(document.value, dict) or not {"apiVersion", "kind"} & document.value.keys():
            continue  # Other YAML, such as a patch.
        problems = structure_problems(document.value, schemas=fork.view.schemas, kinds=fork.view.registry)
        if problems:
            diagnostics += _structure_diagnostics(problems, document, lines)
            continue
        status = fork.kubectl("create --dry-run=server -f -", json.dumps(document.value, default=str)).status
        if status and status.get("reason") in ("Invalid", "BadRequest"):
            diagnostics += _api_diagnostics(ApiError(status), document, lines)
    return diagnostics


def apply_report(before: BaseCluster, after: BaseCluster, text: str) -> dict[str, Any]:
    """Report what applying *text* changed between *before* and *after*, in the same format as a dry run."""
    objects = [_name(reference(document.value)) for document in objects_in(read_documents(text))]
    pods = list(_changes(_pods(before), _pods(after), done=True))
    return _report(APPLIED, [], objects, pods)


def diagnose(cluster: BaseCluster, document: Document, text: str, error: ApiError) -> list[Diagnostic]:
    """Return diagnostics for a document that *cluster* rejected with *error*."""
    lines = text.split("\n")
    # Prefer structural errors: unlike the API server's message, they suggest the intended field.
    problems = structure_problems(document.value, schemas=cluster.view.schemas, kinds=cluster.view.registry)
    return [
        *(_structure_diagnostics(problems, document, lines) if problems else _api_diagnostics(error, document, lines))
    ]


def apply_document(fork: BaseCluster, document: Document) -> Reference:
    """Apply one object and record its source locations. Raises ApiError."""
    written = reference(fork.apply(document.value))
    fork.control.record_origin(written, document)
    return written


def _name(ref: Reference) -> str:
    return f"{ref[0].lower()}/{ref[2]}"


def _report(
    status: str, diagnostics: list[Diagnostic], done: list[str] | None = None, pods: list[dict[str, Any]] | None = None
) -> dict[str, Any]:
    pods = pods or []
    outcome = [pod["text"] for pod in pods[:_MAX_PODS]]
    if len(pods) > _MAX_PODS:
        outcome.append(f"and {len(pods) - _MAX_PODS} more pods")
    if status == REJECTED and done:
        outcome.insert(0, f"{', '.join(done)} would still be applied.")
    if status == ACCEPTED and not outcome:
        outcome.append("No pod starts, stops or moves.")
    if status == APPLIED and not outcome:
        outcome.append("No pod started, stopped or moved.")
    return {"status": status, "diagnostics": diagnostics, "objects": done or [], "outcome": outcome, "pods": pods}


def _parse_diagnostic(error: ManifestError, text: str) -> Diagnostic:
    """Convert a parse error to a diagnostic, moving it from a blank line to the preceding text so that it is
    visible.
    """
    lines = text.split("\n")
    line, column = error.line, error.column
    while line > 1 and not "".join(lines[line - 1 : line]).strip():
        line, column = line - 1, max(len("".join(lines[line - 2 : line - 1]).rstrip()), 1)
    return diagnostic(lines, line, column, error.message, error.remedy)


def _structure_diagnostics(
    problems: list[StructureProblem], document: Document, lines: list[str]
) -> Iterator[Diagnostic]:
    for problem in problems:
        line, column = position_of(document.positions, problem.path, name=problem.name)
        yield diagnostic(lines, line, column, problem.message, problem.remedy)


def _api_diagnostics(error: ApiError, document: Document, lines: list[str]) -> Iterator[Diagnostic]:
    """Yield one diagnostic per cause in a Status, or one for the whole object if there are no causes."""
    for cause in error.causes:
        field = cause.get("field", "")
        message = f"{field}: {cause['message']}" if field and not field.startswith("<") else cause["message"]
        path = next((failure.path for failure in invalid_fields(document.value, "", [field])), ())
        line, column = position_of(document.positions, path)
        yield diagnostic(lines, line, column, message)
    if not error.causes:
        line, column = position_of(document.positions, ("kind",))
        yield diagnostic(lines, line, column, error.message)


def diagnostic(
    lines: list[str],
    line: int,
    column: int,
    message: str,
    remedy: str = "",
    *,
    severity: str = "error",
    insert: str = "",
) -> Diagnostic:
    """Build a diagnostic for the word at a position. *insert* is an optional replacement."""
    return {
        "line": line,
        "column": column,
        "end_column": _end_of_word(lines[line - 1] if line <= len(lines) else "", column),
        "severity": severity,
        "message": message,
        "remedy": remedy,
        "insert": insert,
    }


def _end_of_word(row: str, column: int) -> int:
    """Return the column after the token that starts at *column*."""
    end = column - 1
    while end < len(row) and row[end] not in " ,:]}\t#":
        end += 1
    return max(end + 1, min(column + 1, len(row) + 1))


def _pods(cluster: BaseCluster) -> dict[str, Mapping[str, Any]]:
    return {pod_key(pod): pod for pod in cluster.view.informers.list("pods")}


def _changes(
    before: Mapping[str, Mapping[str, Any]], after: Mapping[str, Mapping[str, Any]], *, done: bool = False
) -> Iterator[dict[str, Any]]:
    """Yield an entry for each pod that is created, deleted, scheduled or terminating. *done* selects the past tense."""
    words = _APPLIED_MESSAGES if done else _DRY_RUN_MESSAGES
    for key in sorted({*before, *after}):
        old, new = before.get(key), after.get(key)
        if old is new:
            continue
        text = _change_text(key.removeprefix("default/"), old, new, words)
        if text:
            node = None if new is None else new["spec"].get("nodeName")
            yield {"pod": key, "node": node, "status": pod_status(new) if new else "gone", "text": text}


class _MessageTemplates(NamedTuple):
    deleted: str
    stopped: str
    runs: str
    waits: str


_DRY_RUN_MESSAGES = _MessageTemplates(
    "pod {} would be deleted.",
    "pod {} would be stopped and deleted.",
    "pod {} would be scheduled to {}.",
    "pod {} would stay Pending: {}",
)
_APPLIED_MESSAGES = _MessageTemplates(
    "pod/{} was deleted.",
    "pod/{} is being stopped and deleted.",
    "pod/{} was scheduled to {}.",
    "pod/{} is Pending: {}",
)


def _change_text(
    name: str, old: Mapping[str, Any] | None, new: Mapping[str, Any] | None, words: _MessageTemplates
) -> str:
    if new is None:
        return words.deleted.format(name)
    if new["metadata"].get("deletionTimestamp"):
        return "" if old and old["metadata"].get("deletionTimestamp") else words.stopped.format(name)
    node = new["spec"].get("nodeName")
    if node:
        return "" if old and old["spec"].get("nodeName") == node else words.runs.format(name, node)
    scheduled = pod_condition(new, "PodScheduled") or {}
    if old is not None and (pod_condition(old, "PodScheduled") or {}).get("message") == scheduled.get("message"):
        return ""
    return words.waits.format(name, scheduled.get("message") or "no scheduler has processed it.")
