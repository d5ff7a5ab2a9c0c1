"""Rendering of a request's hops as HTML."""

from __future__ import annotations

from collections.abc import Iterable

from k8scourse.analysis.policies.packet_trace import PASSED, STOPPED
from k8scourse.views.drawing.markup import Glyph, Html, element, glyph, muted_paragraph, view

_SIGNS = {PASSED: Glyph("check", "good"), STOPPED: Glyph("cross", "bad")}


def path_view(title: str, steps: Iterable[Html], *below: Html) -> Html:
    """Connect the results of `path_step` with arrows."""
    return view("path", title, element("ol", steps), *below, style="path")


def path_step(kind: str, name: str, state: str, message: str, *details: str) -> Html:
    """Render a box, and beside it what happened there. *state* is that of a `TraceStage`."""
    sign = _SIGNS.get(state, Glyph("ring", "plain"))
    box = element("div", glyph(sign), " ", element("strong", kind), class_=f"k8s-hop k8s-{sign.role}")
    if state != PASSED:
        message = f"{state.capitalize()}: {message}" if message else state.capitalize()
    text = element("p", message, class_="k8s-bad" if state == STOPPED else "k8s-soft")
    return element("li", box, element("div", element("code", name), text, map(muted_paragraph, details)))
