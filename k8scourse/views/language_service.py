"""Completion, help and diagnostics for notebook cells and the manifest editor."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from k8scourse.analysis.manifests.changed_lines import changed_lines
from k8scourse.analysis.manifests.custom_fields import Definitions
from k8scourse.analysis.manifests.dry_run import dry_run
from k8scourse.analysis.manifests.fields import completions, field_names
from k8scourse.analysis.manifests.indentation import fitted_block
from k8scourse.messages.common import HtmlText, PlainText
from k8scourse.messages.editor import (
    ChangedLines,
    ChangesRequest,
    Completions,
    CursorRequest,
    Diagnostics,
    FitRequest,
    LanguageRequests,
    SourceText,
)
from k8scourse.views.manifests.fields import field_help

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def complete(cluster: BaseCluster, request: CursorRequest) -> Completions:
    """Return the completions at the cursor."""
    text, line, column = request["text"], request["line"], request["column"]
    if request.get("language") == "dockerfile":
        from k8scourse.views.images.instruction_help import instruction_completions

        return {"options": instruction_completions(text, line, column)}
    schemas, kinds = cluster.view.schemas, cluster.view.registry
    return {"options": completions(text, line, column, schemas=schemas, kinds=kinds, definitions=_definitions(cluster))}


def describe(cluster: BaseCluster, request: CursorRequest) -> HtmlText:
    """Return help for the field or instruction at the cursor."""
    text, line, column = request["text"], request["line"], request["column"]
    if request.get("language") == "dockerfile":
        from k8scourse.views.images.instruction_help import instruction_help

        return {"html": instruction_help(text, line)}
    return {"html": field_help(text, line, column, schemas=cluster.view.schemas, definitions=_definitions(cluster))}


def lint(cluster: BaseCluster, request: SourceText) -> Diagnostics:
    """Return the errors in the text itself. Errors that depend on other objects or files appear when it is used."""
    if request.get("language") == "dockerfile":
        from k8scourse.views.images.dockerfile_errors import syntax_diagnostics

        return {"diagnostics": syntax_diagnostics(request["text"])}
    return {"diagnostics": dry_run(cluster, request["text"]).errors}


def changes(request: ChangesRequest) -> ChangedLines:
    """Return the lines of the file `path` that differ from its last version among the `earlier` paths and texts."""
    return {"lines": changed_lines(request["path"], request["text"], request["earlier"])}


def fit(cluster: BaseCluster, request: FitRequest) -> PlainText:
    """Return the `text` that replaces the cursor's line if `block` is pasted there, or "" to leave it as pasted."""

    def is_field(text: str, line: int, column: int, name: str) -> bool:
        return name in field_names(text, line, column, schemas=cluster.view.schemas, definitions=_definitions(cluster))

    return {"text": fitted_block(request["text"], request["line"], request["column"], request["block"], is_field)}


def handlers(cluster: Callable[[], BaseCluster]) -> LanguageRequests:
    """Return the handler for each kind of request. Each one calls *cluster* for the cluster to ask."""
    return {
        "complete": lambda request: complete(cluster(), request),
        "fit": lambda request: fit(cluster(), request),
        "help": lambda request: describe(cluster(), request),
        "lint": lambda request: lint(cluster(), request),
        "changes": changes,
    }


def _definitions(cluster: BaseCluster) -> Definitions:
    return cluster.view.informers.list("customresourcedefinitions.apiextensions.k8s.io")
