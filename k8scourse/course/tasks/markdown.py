"""Makes Markdown from an assignment file safe to show in JupyterLab, which would load its images and embedded HTML."""

from __future__ import annotations


def inert_markdown(text: str) -> str:
    """Return Markdown that shows the same text, with images as links and with HTML as plain text."""
    if "<" not in text and "![" not in text:
        return text
    from markdown_it import MarkdownIt  # Most texts need no parser.

    html = MarkdownIt("commonmark", {"html": False}).enable("table").disable("image").render(text)
    # On one line and without brackets, no other Markdown parser can find an image or a tag that this one has not.
    return html.replace("[", "&#91;").replace("\n", "&#10;")
