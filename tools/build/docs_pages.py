"""MkDocs hook that adds SECURITY.md to the guides, and links them to the book and the course (`make docs`)."""

import os
import re
from typing import TYPE_CHECKING

from k8scourse.content.current_outline import course_outline
from k8scourse.content.outline import START_PAGE
from k8scourse.publishing.book.contents import COVER, Contents
from tools import ROOT

if TYPE_CHECKING:
    from mkdocs.config.defaults import MkDocsConfig
    from mkdocs.structure.files import Files
    from mkdocs.structure.nav import Navigation
    from mkdocs.structure.pages import Page

BOOK = "../book/"
"""The book is beside the guides, both in dist and on the static site."""
_NOTEBOOK_LINK = re.compile(r"\[([^\]]+)\]\(\.\./(notebooks/[\w/-]+\.ipynb)(?:#([^)]+))?\)")


def _start_button(page: Page) -> str:
    """Return a link to the course on the same site, or "" if there is no such site."""
    homepage = os.environ.get("K8SCOURSE_HOMEPAGE")
    if not homepage:
        return ""
    address = f"{_root_of(page)}{homepage}lab/index.html?path=notebooks/{START_PAGE}"
    return f'<p><a class="md-button md-button--primary" href="{address}">Start the course in your browser</a></p>\n'


def _root_of(page: Page) -> str:
    return "../" * page.url.count("/")


def on_config(config: MkDocsConfig) -> None:
    """Let the logo lead to the static site, if any."""
    config.extra["homepage"] = os.environ.get("K8SCOURSE_HOMEPAGE")


def on_nav(nav: Navigation, **_: object) -> None:
    """Add the book to the navigation, after the home page."""
    from mkdocs.structure.nav import Link

    nav.items.insert(1, Link("Book", f"{BOOK}{COVER}"))


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Add SECURITY.md, which GitHub expects at the top of the repository."""
    from mkdocs.structure.files import File

    security = (ROOT / "SECURITY.md").read_text(encoding="utf-8").replace("](docs/", "](")
    files.append(File.generated(config, "security.md", content=security))
    return files


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    """Add the home page's way into the course, and lead links to SECURITY.md and to notebooks to their pages."""
    contents = Contents(course_outline())

    def book_link(link: re.Match[str]) -> str:
        # As HTML, because MkDocs accepts links only to its own pages.
        return f'<a href="{_root_of(page)}{BOOK}{contents.address(link[2], link[3] or "")}">{link[1]}</a>'

    markdown = markdown.replace("<!-- start -->", _start_button(page))
    markdown = _NOTEBOOK_LINK.sub(book_link, markdown)
    return markdown.replace("](../SECURITY.md", "](security.md")
