"""Draws an `Impact`: a timeline for each harmed workload, and below them the connections and permissions."""

from __future__ import annotations

from k8scourse.analysis.display import render_html
from k8scourse.analysis.what_if import report
from k8scourse.analysis.what_if.impact import Harm, Impact
from k8scourse.views.drawing.markup import (
    UNKNOWN_GLYPH,
    Child,
    Glyph,
    Html,
    breakable,
    element,
    groups_table,
    muted_paragraph,
    prose,
    status,
    view,
)

_MAX_SHOWN_CAUSES = 8
_AXIS_MARGIN = 1.5


@render_html.register
def impact_html(impact: Impact) -> Html:
    """Render the report. The bars only repeat the words beside them, so a screen reader skips them."""
    groups = report.by_cause(impact.harms)
    more = None
    if rest := groups[_MAX_SHOWN_CAUSES:]:
        more = element("details", element("summary", f"{sum(map(len, rest))} more"), _timelines(impact, rest))
    return view(
        "impact",
        "What the change would do",
        muted_paragraph("What if ", element("code", impact.change)),
        status(_glyph(impact), report.headline(impact)),
        [element("p", prose(text)) for text in (str(impact.unknown or ""), *impact.failure.splitlines()) if text],
        _timelines(impact, groups[:_MAX_SHOWN_CAUSES]) if groups else None,
        more,
        map(section_html, report.sections(impact)),
        muted_paragraph(report.closing(impact)),
        style="impact",
    )


def section_html(section: report.Section) -> Html:
    """Render a list that is folded unless it is urgent."""
    items = element("ul", [element("li", prose(line)) for line in section.lines])
    return element("details", element("summary", section.title), items, open=section.is_urgent)


def _glyph(impact: Impact) -> Glyph:
    if impact.unknown:
        return UNKNOWN_GLYPH
    if not impact.stays_up:
        return Glyph("cross", "bad")
    return Glyph("check", "good") if impact else Glyph("triangle", "warn")


def _timelines(impact: Impact, groups: list[list[Harm]]) -> Html:
    # The quiet time at the end would make a short outage invisible.
    moments = [time for harm in impact.harms for span in harm.spans for time in span[:2] if time < impact.seconds]
    length = min(impact.seconds, (int(max(moments, default=0) * _AXIS_MARGIN) // 60 + 1) * 60) or 1
    axis = element("div", element("span", "now"), element("span", report.duration(length)), class_="k8s-impact-axis")
    headers = [
        element("th", "Workload", scope="col"),
        element("th", axis, aria_hidden="true"),
        element("th", "Effect", scope="col"),
    ]
    bodies = []
    for harms in groups:
        text = report.cause_text(harms[0].cause, len(harms))
        cause = element("tr", element("td", prose(text), colspan=3, class_="k8s-impact-cause"))
        bodies.append(element("tbody", [_row(impact, harm, length) for harm in harms], cause))
    return groups_table(headers, bodies, caption="The affected workloads, each group with its cause")


def _row(impact: Impact, harm: Harm, length: int) -> Html:
    parts: list[Child] = []
    for start, end, serving in harm.spans:
        place = f"left:{100 * start / length:.1f}%;width:{100 * (min(end, length) - start) / length:.1f}%"
        parts.append(element("span", style=place, data_state="reduced" if serving else "down"))
    is_unknown = impact.unknown is not None or not harm.spans
    bar = element("div", parts, class_="k8s-impact-bar", data_state="unknown" if is_unknown else "up")
    return element(
        "tr",
        element("th", breakable(report.name_of(harm.workload.subject)), scope="row"),
        element("td", bar, aria_hidden="true"),
        element("td", report.extent(impact, harm), class_="k8s-bad" if harm.may_go_down else "k8s-warn"),
    )
