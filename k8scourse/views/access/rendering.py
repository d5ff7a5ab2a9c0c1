"""Renders the results of RBAC analysis as HTML."""

from collections.abc import Sequence

from k8scourse.analysis.access.escalation_search import Escalation, Escalations, EscalationStep
from k8scourse.analysis.access.matrices import Matrix
from k8scourse.analysis.access.permissions import Permission
from k8scourse.analysis.access.who_can import AuthorizedSubjects
from k8scourse.analysis.display import render_html
from k8scourse.kube.machinery.unknown import UNKNOWN
from k8scourse.views.drawing.markup import (
    UNKNOWN_GLYPH,
    Child,
    Glyph,
    Html,
    element,
    fragment,
    glyph,
    muted_paragraph,
    paragraphs,
    prose,
    status,
    table,
    view,
)


@render_html.register
def _render_escalation(result: Escalation) -> str:
    return view("escalation", result.headline.rstrip(":"), escalation_html(result), style="access")


def escalation_html(result: Escalation) -> Html:
    """Render an escalation path as a list without the enclosing view."""
    sign = _GLYPHS[None if result.unknown else not result.has_path]
    return fragment(
        status(sign, prose(result.headline) if result.unknown else result.headline),
        element("ol", map(_step, result.steps)) if result.steps else None,
    )


def _step(step: EscalationStep) -> Html:
    matches = [element("li", element("code", str(match))) for match in step.matches]
    return element("li", "as ", element("strong", str(step.actor)), f": {step.text}", element("ul", matches))


@render_html.register
def _render_escalations(result: Escalations) -> str:
    rest = element("p", prose(result.omitted_note())) if result.omitted_note() else None
    return view(
        "escalation", "Who could become cluster-admin", *(escalation_html(one) for one in result), rest, style="access"
    )


@render_html.register
def _render_matrix(result: Matrix) -> str:
    nothing = UNKNOWN if result.unknown else "no permissions"
    drawn = [
        table([header[0].capitalize(), *header[1:]], rows, caption=caption if rows else f"{caption}: {nothing}")
        for caption, header, rows in result.tables()
    ]
    legend = [muted_paragraph(prose(line)) for line in result.legend()]
    return view("matrix", result.title, element("p", result.title), *drawn, *legend, style="access")


_GLYPHS = {True: Glyph("check", "good"), False: Glyph("cross", "bad"), None: UNKNOWN_GLYPH}


@render_html.register
def _render_permission(result: Permission) -> str:
    parts: list[Child] = [paragraphs(result.hints), status(_GLYPHS[result.allowed], result.headline)]
    parts += [muted_paragraph(prose(note)) for note in result.note_lines()]
    parts.append(_items([[glyph(_GLYPHS[one.allows]), " ", str(one)] for one in result.trials]))
    return view("permission", f"Whether {result.user} can {result.question}", *parts, style="access")


def _items(items: Sequence[Child]) -> Html | None:
    return element("ul", [element("li", item) for item in items]) if items else None


@render_html.register
def _render_authorized_subjects(result: AuthorizedSubjects) -> str:
    header, *rows = result.to_table()
    caption = "At least these can" if result.unknown else result.title
    drawn = table([word.capitalize() for word in header], rows, caption=caption)
    unknown = result.unknown and fragment(
        status(UNKNOWN_GLYPH, f"{result.title}."), element("p", prose(str(result.unknown)))
    )
    others = [muted_paragraph(line.strip()) for line in result.omitted_lines()]
    return view("holders", result.title, unknown, drawn, others, style="access")
