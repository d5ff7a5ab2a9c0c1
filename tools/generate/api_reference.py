"""Writes docs/api.md: a summary of each public name, and the directives with which mkdocstrings adds its docstring."""

import inspect
from collections.abc import Iterator, Mapping, Sequence
from pkgutil import resolve_name
from typing import Any

from k8scourse.publishing.pages import markdown_table
from tools import ROOT

PAGE = ROOT / "docs" / "api.md"
_OPENING = """\
<!-- Written by `python -m tools.generate.api_reference`. Edit the docstrings. -->
# Python API

This page lists what you can import from k8scourse. For examples, begin with [these recipes](cookbook.md) or the
[widget gallery](widgets.md). The functions of `k8scourse.expect` are the
[expectations of goals](keywords.md#in-python).

The site that `make docs` builds shows the arguments, results and errors of each name below its table.
If you are reading the Markdown file, ask Python for them, as in `help(Cluster)`."""

MODULES = (
    "k8scourse",
    "k8scourse.expect",
    "k8scourse.widgets",
    "k8scourse.views",
    "k8scourse.views.access",
    "k8scourse.views.images",
    "k8scourse.views.policies",
    "k8scourse.course",
)
"""The modules whose `__all__` is public."""

RESULTS = (
    "k8scourse.analysis.access.queries.AuthorizedSubjects",
    "k8scourse.kube.images.builder.builder.Build",
    "k8scourse.cluster.interfaces.ClusterControl",
    "k8scourse.cluster.load.ClusterLoad",
    "k8scourse.analysis.policies.connections.ConnectionCheck",
    "k8scourse.analysis.what_if.impact.ConnectionChange",
    "k8scourse.analysis.what_if.impact.Harm",
    "k8scourse.analysis.what_if.impact.DataLoss",
    "k8scourse.analysis.what_if.impact.Recovery",
    "k8scourse.kube.networking.request_trace.Hop",
    "k8scourse.views.storage.match_table.MatchTable",
    "k8scourse.analysis.access.queries.Permission",
    "k8scourse.analysis.what_if.impact.PermissionChange",
    "k8scourse.analysis.status.result.Problem",
    "k8scourse.kube.networking.request_trace.RequestTrace",
    "k8scourse.kube.http_server.service.ServedCluster",
    "k8scourse.analysis.what_if.timeline.Span",
    "k8scourse.checking.result.TaskResult",
    "k8scourse.kube.terminal.session.TerminalSession",
    "k8scourse.analysis.workloads.Workload",
)
"""The classes that nobody imports, but whose members the callers of public functions use."""

_CHOSEN_MEMBERS: Mapping[str, Sequence[str]] = {
    "Attempt": (
        "open",
        "cluster",
        "run",
        "write",
        "choose",
        "undo",
        "redo",
        "start_over",
        "next_hint",
        "check",
        "trust",
    ),
    "ClusterControl": ("load_fixture", "with_defaults"),
    "ManifestEditor": ("value", "text", "result", "controls", "apply", "bind", "on_apply", "observe", "close"),
    "TerminalSession": ("prompt", "run", "feed", "poll", "interrupt", "eof", "complete", "exit_code"),
    "Watch": ("stop",),
}
"""The public members of the classes whose other members serve the workbench or the grader."""


def entries() -> Iterator[tuple[str, list[Any]]]:
    """Yield the title of each section with its classes and functions."""
    for name in MODULES:
        module = resolve_name(name)
        exported = [getattr(module, export) for export in module.__all__]
        yield name, [value for value in exported if inspect.isclass(value) or inspect.isfunction(value)]
    yield "Objects that functions return", [resolve_name(path) for path in RESULTS]


def chosen_members(value: Any) -> Sequence[str] | None:
    """Return the members of a class that the page shows, or None if it shows all without a leading underscore."""
    is_widget = value.__module__.startswith("k8scourse.widgets.") or value.__name__ == "Control"
    return _CHOSEN_MEMBERS.get(value.__name__, () if is_widget else None)


def page() -> str:
    """Return the text of the page."""
    parts = [_OPENING]
    for title, values in entries():
        rows = [(f"[`{value.__name__}`](#{_path(value)})", _summary(value)) for value in values]
        parts += [f"## {title}", markdown_table(("Name", "Summary"), rows), *map(_directive, values)]
    return "\n\n".join(parts) + "\n"


def _path(value: Any) -> str:
    return f"{value.__module__}.{value.__name__}"


def _summary(value: Any) -> str:
    first_paragraph = (inspect.getdoc(value) or "").partition("\n\n")[0]
    return " ".join(first_paragraph.split())


def _directive(value: Any) -> str:
    members = chosen_members(value)
    if members is None:
        return f"::: {_path(value)}"
    if not members:  # For mkdocstrings, an empty list selects every member.
        return f"::: {_path(value)}\n    options: {{members: false, inherited_members: false}}"
    return f"::: {_path(value)}\n    options: {{members: [{', '.join(members)}]}}"


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
