"""Makes Markdown from an assignment file safe to show in JupyterLab, which would load what it names."""

import re

_ENTITIES = {ord(character): f"&#{ord(character)};" for character in "[`$\\\n"}


def inert_markdown(text: str) -> str:
    """Return Markdown that shows the same text, with images as links, and with HTML and diagrams as plain text."""
    from markdown_it import MarkdownIt  # Only assignments need the parser.

    html = MarkdownIt("commonmark", {"html": False}).enable("table").disable("image").render(text)
    # The language of a fence can select a renderer, such as Mermaid, which fetches images.
    html = re.sub("<code [^>]*>", "<code>", html)
    # On one line and without their delimiters, no other parser can find an image, a tag or a fence that this one has
    # not, or mistake the text between two shell variables for a formula.
    return html.translate(_ENTITIES)
