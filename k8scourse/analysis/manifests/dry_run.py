"""Applies a manifest to a fork, and marks the places in its text that the API server rejects."""

import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Literal, NamedTuple

from k8scourse.analysis.differences import Comparison
from k8scourse.analysis.manifests.errors import immutable_error, is_about_immutable_field, rejection_errors
from k8scourse.analysis.manifests.lineage import reference
from k8scourse.analysis.manifests.schema_errors import FieldError
from k8scourse.analysis.manifests.syntax_errors import hidden_mistake, syntax_remedy
from k8scourse.cluster.manifests import objects_in
from k8scourse.cluster.origins import Reference
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.machinery.error_locations import position_of
from k8scourse.kube.machinery.fieldpath import MISSING, get_path, set_path
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents
from k8scourse.messages.editor import Diagnostic
from k8scourse.simulation.engine import StepLimitError

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_STEPS = 1500
"""The simulation steps that a dry run may take, so that `replicas: 1000` does not keep the kernel busy."""
_MAX_TRIED_CHANGES = 10


class DryRun(NamedTuple):
    """The result of applying a manifest to a fork.

    Attributes:
        errors: The mistakes in the text itself, at most one for each object.
        refusals: Why this cluster would refuse objects that are valid, for example because of an immutable field.
        fork: The cluster afterward, or None if applying fails or takes too many steps.
        written: The objects that were accepted.
        notes: What kubectl has said is assumed or not simulated.
        is_too_large: Whether applying takes too many steps.
    """

    errors: Sequence[Diagnostic] = ()
    refusals: Sequence[Diagnostic] = ()
    fork: BaseCluster | None = None
    written: Sequence[Reference] = ()
    notes: Sequence[str] = ()
    is_too_large: bool = False


def dry_run(
    cluster: BaseCluster, text: str, source: str = "<text>", on_fork: Callable[[BaseCluster], None] | None = None
) -> DryRun:
    """Apply the file *source* with the content *text* to a fork of *cluster*. No text raises an exception.

    *on_fork* is called with the fork before anything is applied to it.
    """
    try:
        documents = objects_in(read_documents(text, source))
    except ManifestError as error:
        line, remedy = syntax_remedy(text, error, cluster)
        return DryRun([_mark_line(text, line, remedy or error.message, "error")])
    fork = cluster.fork()
    fork.limit_steps(MAX_STEPS)
    if on_fork:
        on_fork(fork)
    errors: list[Diagnostic] = []
    refusals: list[Diagnostic] = []
    written: list[Reference] = []
    notes: list[str] = []
    try:
        for document in filter(_is_meant_as_object, documents):
            output = _send(fork, "apply -o jsonpath={.metadata.namespace}", document)
            notes += output.notes
            if output.ok:
                written.append((document.value["kind"], output.stdout, get_path(document.value, "metadata.name")))
                fork.control.record_origin(written[-1], document)
            elif error := _error_in_new_object(fork, document):
                errors.append(_mark_field(text, document, error, "error"))
            else:
                refusal = refusal_of(fork, document, output.status or {"message": output.stderr})
                refusal = refusal._replace(text=f"Apply would fail: {refusal.text}")
                refusals.append(_mark_field(text, document, refusal, "warning"))
    except StepLimitError:
        return DryRun(errors, refusals, is_too_large=True)
    is_applied = not (errors or refusals)
    # Whatever the server says about such an object follows from this mistake.
    if mistake := hidden_mistake(text):
        errors = [_mark_line(text, *mistake, "warning" if is_applied else "error")]
        refusals = []
    return DryRun(errors, refusals, fork if is_applied else None, written, notes)


def apply_document(fork: BaseCluster, document: Document) -> Reference:
    """Apply one object and record its source locations. Raises ApiError."""
    written = reference(fork.apply(document.value))
    fork.control.record_origin(written, document)
    return written


def _is_meant_as_object(document: Document) -> bool:
    """Tell a manifest from other YAML, such as a patch."""
    return isinstance(document.value, dict) and bool({"apiVersion", "kind"} & document.value.keys())


def _send(fork: BaseCluster, command: str, document: Document) -> Output:
    return fork.kubectl(f"{command} -f -", json.dumps(document.value, default=str))


def _error_in_new_object(fork: BaseCluster, document: Document) -> FieldError | None:
    """Return the reason for which an object is rejected whatever else the cluster has."""
    output = _send(fork, "create --dry-run=server", document)
    status = output.status or {"reason": "BadRequest", "message": output.stderr}
    if output.ok or status.get("reason") not in ("Invalid", "BadRequest"):
        return None
    return rejection_errors(fork, document.value, status)[0]


def refusal_of(fork: BaseCluster, document: Document, status: Mapping[str, Any]) -> FieldError:
    """Return why an update is rejected. For an immutable field, the server may name only `spec`, so try each change."""
    if is_about_immutable_field(status) and (stored := _send(fork, "get -o json", document)).ok:
        (live,) = json.loads(stored.stdout)["items"]
        differences = Comparison().differences(document.value, live)
        paths = [difference.path for difference in differences if difference.before is not MISSING]
        for path in paths[:_MAX_TRIED_CHANGES]:
            changed = set_path(live, path, get_path(document.value, path))
            output = _send(fork, "replace --dry-run=server", replace(document, value=changed))
            if is_about_immutable_field(output.status or {}):
                return immutable_error(path, document.value)
    return rejection_errors(fork, document.value, status)[0]


def _mark_field(text: str, document: Document, error: FieldError, severity: Literal["error", "warning"]) -> Diagnostic:
    line, column = position_of(document.positions, error.path or ("kind",), name=error.is_in_name)
    return diagnostic(text, line, column, error.text, severity)


def _mark_line(text: str, line: int, message: str, severity: Literal["error", "warning"]) -> Diagnostic:
    """Mark a whole line, or the last one before it that is not blank."""
    rows = "\n".join(text.split("\n")[:line]).rstrip().split("\n")
    indent = len(rows[-1]) - len(rows[-1].lstrip())
    return {**diagnostic(text, len(rows), indent + 1, message, severity), "end_column": len(rows[-1]) + 1}


def diagnostic(text: str, line: int, column: int, message: str, severity: Literal["error", "warning"]) -> Diagnostic:
    """Return a mark on the word of *text* that begins at a 1-based position. *message* becomes a sentence."""
    row = "".join(text.split("\n")[line - 1 : line])
    end = column
    while end < len(row) and row[end] not in " ,:]}\t#":
        end += 1
    sentence = message[:1].upper() + message[1:] + ("" if message.endswith((".", "?")) else ".")
    return {"line": line, "column": column, "end_column": end + 1, "severity": severity, "message": sentence}
