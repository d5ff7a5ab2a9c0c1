"""Renders an `Explanation` as HTML."""

from collections.abc import Sequence

from k8scourse.analysis.clock import format_elapsed
from k8scourse.analysis.display import render_html
from k8scourse.analysis.explanation import Explanation, ExplanationStep
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.cluster.origins import SourceLocation
from k8scourse.views.drawing.markup import Child, Glyph, Html, element, muted_paragraph, status, view

_GLYPHS = {GOOD: Glyph("check", "good"), BAD: Glyph("cross", "bad"), PLAIN: Glyph("ring", "plain")}


@render_html.register
def _render_explanation(result: Explanation) -> str:
    origin = (
        None
        if result.origin is None
        else muted_paragraph(f"defined in {result.origin.source}, line {result.origin.line}")
    )
    short, whole = result.shortened(), result.without_repetition()
    steps = tuple(step for step in whole.steps if step not in short.steps)
    notes = tuple(note for note in whole.notes if note not in short.notes)
    return view(
        "explanation",
        f"Explanation of {result.subject}",
        status(_GLYPHS[result.tone], short.headline),
        origin,
        _steps_and_notes(short.steps, short.notes),
        element("details", element("summary", "Details"), _steps_and_notes(steps, notes)) if steps or notes else None,
    )


def _steps_and_notes(steps: Sequence[ExplanationStep], notes: Sequence[str]) -> list[Child]:
    items = [element("li", _step_html(step)) for step in steps]
    return [element("ol", items) if items else None, [muted_paragraph(f"Note: {note}") for note in notes]]


def _step_html(step: ExplanationStep) -> list[Child]:
    details = [element("li", detail) for detail in step.details]
    return [
        element("span", format_elapsed(step.time), class_="k8s-soft"),
        " ",
        element("strong", step.component),
        f": {step.line}",
        None if step.place is None else [" ", _location_html(step.place)],
        element("ul", details) if details else None,
    ]


def _location_html(place: SourceLocation) -> Html:
    return element("code", str(place), class_="k8s-soft")
