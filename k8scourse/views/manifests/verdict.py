"""Renders the dry-run result of a manifest as HTML and text."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from k8scourse.analysis.manifests.dry_run import (
    ACCEPTED,
    APPLIED,
    EMPTY,
    REJECTED,
    UNREADABLE,
    Diagnostic,
)
from k8scourse.views.drawing.markup import Child, Glyph, element, status, view

_HEADLINES = {
    ACCEPTED: "Accepted",
    REJECTED: "Rejected by the API server",
    UNREADABLE: "Not a manifest",
    EMPTY: "Nothing to apply",
    APPLIED: "Applied",
}

_SUCCESS_STATUSES = (ACCEPTED, APPLIED)


def _headline_and_details(data: Mapping[str, Any]) -> tuple[str, list[str]]:
    """Return the headline and detail lines. The outcome of a single applied pod is merged into the headline."""
    headline, outcome, objects = _HEADLINES[data["status"]], data["outcome"], data["objects"]
    if data["status"] not in (ACCEPTED, APPLIED) or not objects:
        return headline, outcome
    if data["status"] == APPLIED and len(objects) == len(outcome) == 1 and outcome[0].startswith(f"{objects[0]} "):
        return f"{headline}: {outcome[0]}", []
    return f"{headline}: {', '.join(objects)}", outcome


def to_html(data: Mapping[str, Any]) -> str:
    """Render the result as HTML.

    Source locations are buttons with data-line and data-column. Quick fixes also have data-insert.
    """
    sign = Glyph("check", "good") if data["status"] in _SUCCESS_STATUSES else Glyph("cross", "bad")
    if data["status"] == EMPTY:
        sign = Glyph("ring", "plain")
    headline, details = _headline_and_details(data)
    problems = [element("li", _problem(one)) for one in data["diagnostics"]]
    outcome = [element("li", line) for line in details]
    return view(
        "verdict",
        "Verdict",
        status(sign, headline),
        element("ul", problems, class_="k8s-problems") if problems else None,
        element("ul", outcome, class_="k8s-outcome") if outcome else None,
    )


def _problem(one: Diagnostic) -> list[Child]:
    place = f"line {one['line']}, column {one['column']}"
    where = {"type": "button", "class_": "k8s-place", "data_line": one["line"], "data_column": one["column"]}
    parts: list[Child] = [element("button", place, **where, data_key=place), f" {one['message']}"]
    if one["insert"]:
        fix = {"data_end": one["end_column"], "data_insert": one["insert"], "data_key": f"fix {place}"}
        return [*parts, " ", element("button", one["remedy"], **where, **fix)]
    return [*parts, " ", element("span", one["remedy"], class_="k8s-soft")] if one["remedy"] else parts


def to_text(data: Mapping[str, Any]) -> str:
    """Render the result as plain text."""
    headline, details = _headline_and_details(data)
    lines = [headline]
    for one in data["diagnostics"]:
        remedy = f" ({one['remedy']})" if one["remedy"] else ""
        lines.append(f"  line {one['line']}, column {one['column']}: {one['message']}{remedy}")
    return "\n".join(lines + [f"  {line}" for line in details])
