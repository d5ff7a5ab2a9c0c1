"""Builds deterministic, self-contained HTML with automatic escaping.

`element` escapes all plain strings. Only `Html` values produced by this module are inserted unchanged, so cluster data
and learner answers cannot inject markup.
"""

import re
from collections.abc import Iterable
from functools import cache
from html import escape
from typing import NamedTuple

from k8scourse.views.drawing.style_sheets import style_sheet

_CODE = re.compile(r"`([^`\n]+)`")
_VOID_ELEMENTS = frozenset({"br", "img", "input", "link", "meta", "wbr"})
_SHAPES = frozenset({"circle", "path"})
"""Self-closing SVG elements."""


class Html(str):
    """A string of safe HTML. Only the functions in this module create instances."""

    __slots__ = ()


Child = str | int | Iterable["Child"] | None
"""Element content: a string, Html, an integer, None, or an iterable of these."""


def element(name: str, /, *children: Child, **attributes: str | float | bool | None) -> Html:
    """Build an HTML element, escaping all children that are not Html.

    The attribute `class_` becomes `class`, and `data_row` becomes `data-row`. Attributes set to None or False are
    omitted.
    """
    written = ""
    for key, value in attributes.items():
        if value is True:
            written += f" {key}"
        elif value is not None and value is not False:
            written += f' {key.rstrip("_").replace("_", "-")}="{escape(str(value))}"'
    if name in _VOID_ELEMENTS:
        return Html(f"<{name}{written}>")
    if name in _SHAPES:
        return Html(f"<{name}{written}/>")
    return Html(f"<{name}{written}>{''.join(map(_render_child, children))}</{name}>")


def fragment(*children: Child) -> Html:
    """Concatenate *children* without an enclosing element."""
    return Html("".join(map(_render_child, children)))


def _render_child(child: Child) -> str:
    if isinstance(child, Html):
        return child
    if child is None:
        return ""
    if isinstance(child, str):
        return escape(child)
    if isinstance(child, int):
        return str(child)
    return "".join(map(_render_child, child))


def join_html(separator: str, children: Iterable[Child]) -> Html:
    """Join *children* with *separator*, which may be plain text or Html."""
    return Html(_render_child(separator).join(map(_render_child, children)))


# Text


def prose(text: str) -> Html:
    """Escape *text* and render spans in backticks as code."""
    return Html(_CODE.sub(r"<code>\1</code>", escape(text)))


def prose_with_buttons(text: str) -> Html:
    """Render *text* as `prose` does, with a button's name in `**` as bold."""
    return Html(re.sub(r"\*\*(\w[\w ]*)\*\*", r"<b>\1</b>", prose(text)))


def breakable(text: str) -> Html:
    """Escape *text* and insert line break opportunities in long resource names and verbs."""
    marked = escape(text).replace("deletecollection", "delete<wbr>collection")
    return Html(marked.replace(".", ".<wbr>").replace("/", "/<wbr>"))


def paragraphs(texts: Iterable[str]) -> Html:
    """Render each string as a paragraph."""
    return fragment(element("p", text) for text in texts)


def muted_paragraph(*children: Child) -> Html:
    """Render a de-emphasized paragraph."""
    return element("p", *children, class_="k8s-soft")


class Glyph(NamedTuple):
    """An icon whose shape indicates a state. It is always shown with a text label."""

    shape: str
    role: str


UNKNOWN_GLYPH = Glyph("ring", "plain")
"""Marks a result that the copy of a real cluster cannot know."""
_GLYPH_SHAPES = {
    "disc": element("circle", cx=6, cy=6, r=4.5),
    "ring": element("circle", cx=6, cy=6, r=4, fill="none", stroke_dasharray="2.2 1.6"),
    "half": fragment(element("circle", cx=6, cy=6, r=4.5, fill="none"), element("path", d="M6 1.5a4.5 4.5 0 0 0 0 9z")),
    "triangle": element("path", d="M6 1.5 11 10.5H1z", fill="none"),
    "square": element("path", d="M2 2h8v8H2z"),
    "cross": element("path", d="M2 2l8 8M10 2l-8 8", fill="none"),
    "check": element("path", d="M1.5 6.5 5 10l5.5-8", fill="none"),
    "diamond": element("path", d="M6 1 11 6 6 11 1 6z", fill="none"),
}


@cache
def glyph(sign: Glyph) -> Html:
    """Render the icon as inline SVG, hidden from screen readers because its label is equivalent."""
    size = {"viewBox": "0 0 12 12", "width": 12, "height": 12}
    return element("svg", _GLYPH_SHAPES[sign.shape], class_=f"k8s-glyph k8s-{sign.role}", **size, aria_hidden="true")


def status(sign: Glyph, *children: Child) -> Html:
    """Render a status line with an icon."""
    return element("p", glyph(sign), " ", *children, class_=f"k8s-status k8s-{sign.role}")


# tables


def table(headers: Iterable[str], rows: Iterable[Iterable[Child]], *, caption: str, style: str | None = None) -> Html:
    """Render a table in which the first cell of each row is its header. *style* is CSS applied to every cell."""
    drawn = [
        element(
            "tr", element("th", first, style=style, scope="row"), [element("td", cell, style=style) for cell in rest]
        )
        for first, *rest in rows
    ]
    return rows_table([element("th", header, style=style, scope="col") for header in headers], drawn, caption=caption)


def rows_table(headers: Child, rows: Child, *, caption: str, class_: str | None = None) -> Html:
    """Build a table from rendered header cells and rows."""
    return groups_table(headers, [element("tbody", rows)], caption=caption, class_=class_)


def groups_table(headers: Child, bodies: Child, *, caption: str, class_: str | None = None) -> Html:
    """Build a table from several `tbody` row groups."""
    head = element("thead", element("tr", headers))
    return element("table", element("caption", caption), head, bodies, class_=class_)


# views


def view(name: str, label: str, *parts: Child, style: str = "") -> Html:
    """Wrap a view in a self-contained section that embeds the shared style sheet and the one named by *style*.

    The ARIA role is "group" rather than "region" because landmarks need unique names, and a notebook can show the same
    view many times.
    """
    sheet = Html(style_sheet("tokens/theme") + style_sheet("views") + (style_sheet(style) if style else ""))
    return element(
        "section", element("style", sheet), *parts, class_=f"k8s-view k8s-{name}", role="group", aria_label=label
    )
