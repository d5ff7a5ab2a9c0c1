"""Draws an `Impact`: a timeline for each workload that is harmed or recovers, and then the other changes."""

from collections.abc import Sequence
from itertools import groupby

from k8scourse.analysis.display import render_html
from k8scourse.analysis.what_if import report
from k8scourse.analysis.what_if.impact import Harm, Impact, Recovery
from k8scourse.analysis.what_if.timeline import Span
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
        element("p", prose(str(impact.unknown))) if impact.unknown is not None else None,
        _failure(impact.failure),
        _timelines(impact, groups[:_MAX_SHOWN_CAUSES]) if groups else None,
        more,
        _recoveries(impact) if impact.recoveries else None,
        _legend() if groups or impact.recoveries else None,
        map(section_html, report.sections(impact)),
        muted_paragraph(report.closing(impact)) if impact.seconds else None,
        style="impact",
    )


def section_html(section: report.Section) -> Html:
    """Render a list that is folded unless it is urgent."""
    items = element("ul", [element("li", prose(line)) for line in section.lines])
    return element("details", element("summary", section.title), items, open=section.is_urgent)


def _failure(text: str) -> list[Html]:
    """Render each line as a paragraph, and the indented ones as a list."""
    parts = []
    for is_item, lines in groupby(filter(None, text.splitlines()), key=lambda line: line.startswith(" ")):
        elements = [element("li" if is_item else "p", prose(line.strip())) for line in lines]
        parts += [element("ul", elements)] if is_item else elements
    return parts


def _glyph(impact: Impact) -> Glyph:
    if impact.unknown:
        return UNKNOWN_GLYPH
    if not impact.stays_up:
        return Glyph("cross", "bad")
    return Glyph("check", "good") if impact else Glyph("triangle", "warn")


def _legend() -> Html:
    states = {"up": "all Pods", "reduced": "fewer Pods", "down": "down", "unknown": "at risk, or unknown"}
    keys = [element("span", _bar((), 1, state), text) for state, text in states.items()]
    return element("div", keys, class_="k8s-impact-legend", aria_hidden="true")


def _headers(title: str, length: int) -> list[Html]:
    axis = element("div", element("span", "now"), element("span", report.duration(length)), class_="k8s-impact-axis")
    return [
        element("th", title, scope="col"),
        element("th", axis, aria_hidden="true"),
        element("th", "Effect", scope="col"),
    ]


def _timelines(impact: Impact, groups: list[list[Harm]]) -> Html:
    length = impact.seconds or 1
    bodies = []
    for harms in groups:
        text = report.cause_text(harms)
        cause = element("tr", element("td", prose(text), colspan=3, class_="k8s-impact-cause"))
        bodies.append(element("tbody", [_row(impact, harm, length) for harm in harms], cause))
    return groups_table(
        _headers("Workload", length), bodies, caption="The affected workloads, each group with its cause"
    )


def _recoveries(impact: Impact) -> Html:
    length = impact.seconds or 1
    body = element("tbody", [_recovery_row(recovery, length) for recovery in impact.recoveries])
    return groups_table(_headers(report.RECOVERIES, length), [body], caption="The workloads that recover or improve")


def _row(impact: Impact, harm: Harm, length: int) -> Html:
    is_unknown = bool(impact.gaps) or not harm.spans
    return element(
        "tr",
        element("th", breakable(report.name_of(harm.workload.subject)), scope="row"),
        element("td", _bar(harm.spans, length, "unknown" if is_unknown else "up"), aria_hidden="true"),
        element("td", report.extent(impact, harm), class_="k8s-bad" if harm.may_go_down else "k8s-warn"),
    )


def _recovery_row(recovery: Recovery, length: int) -> Html:
    spans = [Span(0, recovery.seconds, recovery.had)]
    if not recovery.is_complete:
        spans.append(Span(recovery.seconds, length, recovery.workload.serving))
    return element(
        "tr",
        element("th", breakable(report.name_of(recovery.workload.subject)), scope="row"),
        element("td", _bar(spans, length, "up"), aria_hidden="true"),
        element("td", report.gain(recovery), class_="k8s-good"),
    )


def _bar(spans: Sequence[Span], length: int, state: str) -> Html:
    parts: list[Child] = []
    for start, end, serving in spans:
        place = f"left:{100 * start / length:.1f}%;width:{100 * (min(end, length) - start) / length:.1f}%"
        parts.append(element("span", style=place, data_state="reduced" if serving else "down"))
    return element("div", parts, class_="k8s-impact-bar", data_state=state)
