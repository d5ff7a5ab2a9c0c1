"""Renders the results of NetworkPolicy analysis as HTML."""

from collections.abc import Sequence

from k8scourse.analysis.display import render_html
from k8scourse.analysis.policies.connections import ConnectionCheck
from k8scourse.analysis.policies.evidence import DirectionEvidence, EvidenceLine
from k8scourse.analysis.policies.linter import PolicyWarnings
from k8scourse.analysis.policies.matrices import MAX_ENDPOINTS, SELF, ReachMatrix
from k8scourse.views.drawing.markup import (
    UNKNOWN_GLYPH,
    Child,
    Glyph,
    Html,
    breakable,
    element,
    glyph,
    join_html,
    muted_paragraph,
    prose,
    rows_table,
    status,
    view,
)

_SIGNS = {True: Glyph("check", "good"), False: Glyph("cross", "bad"), None: UNKNOWN_GLYPH}


@render_html.register
def _render_connection_check(result: ConnectionCheck) -> str:
    parts: list[Child] = [
        status(_SIGNS[result.allowed], result.headline),
        [element("p", prose(line)) for line in result.unknown_lines],
    ]
    for name, sides in result.evidence:
        if len(result.evidence) > 1:
            parts.append(element("p", "endpoint ", element("code", name), ":"))
        parts.append(element("ul", map(_side_html, sides)))
    parts += [muted_paragraph(f"To block it: {one}") for one in result.to_stop]
    parts += [muted_paragraph(f"Note: {note}") for note in result.notes]
    return view("connected", result.headline, *parts, style="access")


def _side_html(side: DirectionEvidence) -> Html:
    below = element("ul", map(_line_html, side.lines)) if side.lines else None
    return element("li", glyph(_SIGNS[side.allowed]), " ", element("strong", side.direction), f": {side.text}", below)


def _line_html(line: EvidenceLine) -> Html:
    place = [" ", element("code", str(line.place), class_="k8s-soft")] if line.place else None
    return element("li", line.text, place, style=f"margin-left:{line.depth * 1.2 + 1.2:.1f}em")


@render_html.register
def _render_reach_matrix(result: ReachMatrix) -> str:
    names = result.names[:MAX_ENDPOINTS]
    head = [element("th", breakable(name), scope="col") for name in ("from \\ to", *map(result.heading, names))]
    body = [_html_row(result, source, names) for source in names]
    notes = result.legend()
    if len(result.names) > MAX_ENDPOINTS:
        notes.append(f"Showing the first {MAX_ENDPOINTS} of {len(result.names)} endpoints")
    table = element("div", rows_table(head, body, caption=result.title), class_="k8s-scroll", tabindex=0)
    return view("reach", result.title, table, [muted_paragraph(prose(note)) for note in notes], style="access")


def _html_row(result: ReachMatrix, source: str, names: Sequence[str]) -> Html:
    cells = [_html_cell(result, source, target) for target in names]
    return element("tr", element("th", breakable(source), scope="row"), cells, data_row=source)


def _html_cell(result: ReachMatrix, source: str, target: str) -> Html:
    text = result.cell(source, target)
    if text == SELF:
        return element("td", SELF)
    kind = text.rstrip("?")
    return element("td", text, class_=f"k8s-{kind}")


@render_html.register
def _render_warnings(result: PolicyWarnings) -> str:
    items = [element("li", join_html(element("br"), str(one).split("\n"))) for one in result]
    return view("reach", "Policy warnings", element("ul", items) if items else element("p", str(result)))
