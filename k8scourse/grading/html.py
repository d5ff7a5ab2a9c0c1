"""HTML helpers that escape untrusted text and replace unprintable characters."""

from collections.abc import Sequence

from k8scourse.grading.sanitize import printable
from k8scourse.views.drawing import markup
from k8scourse.views.drawing.markup import Child, Html


def element(name: str, /, *children: Child, **attributes: str) -> Html:
    """Build an element like `markup.element`, replacing unprintable characters."""
    shown = {key: printable(value) for key, value in attributes.items()}
    return markup.element(name, *map(_printable, children), **shown)


def prose(text: str) -> Html:
    """Render text as HTML, formatting spans in backticks as code, and a button's name in `**` as bold."""
    return markup.prose_with_buttons(printable(text))


def table(caption: Child, columns: Sequence[str], rows: Child) -> Html:
    """Build a table with a header for each of its *columns*."""
    header = element("thead", element("tr", [element("th", text, scope="col") for text in columns]))
    return element("table", element("caption", caption), header, element("tbody", rows))


def _printable(child: Child) -> Child:
    if child is None or isinstance(child, (Html, int)):
        return child
    return printable(child) if isinstance(child, str) else [_printable(one) for one in child]


def is_document(content: bytes) -> bool:
    """Return whether a file starts with the header that `document` writes."""
    return content.startswith(document("", "").partition("<title")[0].encode())


def document(title: str, style: str, *body: Child) -> str:
    """Return a standalone page without external resources or scripts. *style* must be trusted CSS."""
    policy = "default-src 'none'; style-src 'unsafe-inline'"
    head = (
        element("meta", charset="utf-8"),
        element("meta", name="viewport", content="width=device-width, initial-scale=1"),
        element("meta", http_equiv="Content-Security-Policy", content=policy),
        element("meta", name="color-scheme", content="light dark"),
        element("title", title),
        element("style", Html(style)),
    )
    page = element("html", element("head", *head), element("body", element("main", *body)), lang="en")
    return f"<!DOCTYPE html>\n{page}\n"
