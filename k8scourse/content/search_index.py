"""The text of the lessons, section by section, for the search in the Course menu and in the book."""

import html
import json
import re
from collections.abc import Mapping, Sequence
from importlib import resources
from pathlib import Path
from typing import NamedTuple

from k8scourse.content.outline import Outline
from k8scourse.kube.machinery.yaml import read_documents

GLOSSARY_PAGE = "glossary.ipynb"

_CODE_OR_HEADING = re.compile(r"(?ms:^ *```.*?^ *```)|(?m:^(#{1,3}) +(.+)$)")
"""A block of code, in which no line is a heading, or a heading."""
_LEFT_OUT = re.compile(
    r"(?s:<details.*?</details>)"  # A result must not give away the answer to a question.
    r"|^---\n\nPrevious: .*"
    r"|!\[[^\]]*\]\([^)]*\)"  # images
    r"|(?s:<!--.*?-->)"
    r"|^\|[-| :]+$"  # the rule of a table
    r"|^ *(?:```.*|[->] )",  # fences, bullets and quotation marks
    re.M,
)
_BOLD = re.compile(r"\*\*([^*\n]+)\*\*")
_ENTRY = re.compile(r"^\*\*.+", re.M)
_LINK = re.compile(r"\[([^\]]*)\]\([^)]*\)")
_MARKUP = re.compile(r"`([^`\n]*)`|</?[a-z][^>]*>|\*+|(?<= )\||^\|", re.M)


class SearchWords(NamedTuple):
    """The everyday `words` by which a page is found too, and how a beginner describes the `problems` that it solves."""

    words: str = ""
    problems: Sequence[str] = ()


def search_index(outline: Outline, notebooks: Mapping[str, Path]) -> list[dict[str, str]]:
    """Return the sections of the pages that a course lists.

    Args:
        outline: The outline.
        notebooks: The files from which it was read, as `notebook_files` returns them.

    Returns:
        For each section: its page's `path` in the working folder and `title`, its `heading`, and its plain `text`.
        The section with which a page begins has no heading. A section's `terms` are the words in bold, which it
        defines. Those of the first one include the page's `search_words`, and its `problems` are one on each line.
        Its `kind` is "lesson" if the page has a task, and "reference" otherwise, as for a summary. Each entry of the
        glossary is a section of the kind "definition", whose heading is its letter.
    """
    pages = [page for chapter in outline.chapters for page in chapter.pages]
    words = search_words()
    index = []
    for page in (*pages, *outline.offered_endings, *outline.reference):
        place = {"path": f"notebooks/{page.file}", "title": page.title, "kind": "lesson" if page.tasks else "reference"}
        for heading, pieces in _sections(notebooks[page.file]):
            if page.file == GLOSSARY_PAGE and heading:
                for entry in _ENTRY.findall("".join(pieces)):
                    index.append({**place, "kind": "definition", **_content(heading, [entry])})
            elif heading or page.name not in words:
                index.append({**place, **_content(heading, pieces)})
            else:
                own = words[page.name]
                index.append({**place, **_content(heading, pieces, own.words), "problems": "\n".join(own.problems)})
    return index


def search_words() -> Mapping[str, SearchWords]:
    """Return what leads to each built-in lesson besides its text, by the lesson's ID."""
    text = resources.files("k8scourse.content").joinpath("search_words.yaml").read_text("utf-8")
    return {name: SearchWords(**entry) for name, entry in read_documents(text)[0].value.items()}


def _sections(notebook: Path) -> list[tuple[str, list[str]]]:
    """Return each heading with the pieces of Markdown below it."""
    sections: list[tuple[str, list[str]]] = [("", [])]
    for cell in json.loads(notebook.read_bytes()).get("cells", ()):
        source = "".join(cell["source"])
        if cell["cell_type"] == "markdown":
            start = 0
            for match in _CODE_OR_HEADING.finditer(source):
                if match[1]:
                    sections[-1][1].append(source[start : match.start()])
                    start = match.end()
                    if match[1] != "#":
                        sections.append((_plain(match[2]).strip(), []))
            sections[-1][1].append(source[start:])
        elif source.startswith(("%%shell", "%%manifest")):
            sections[-1][1].extend(f"`{line}`" for line in source.splitlines()[1:])
    return sections


def _content(heading: str, pieces: Sequence[str], words: str = "") -> dict[str, str]:
    terms = [term.removesuffix(":") for piece in pieces for term in _BOLD.findall(_LEFT_OUT.sub("", piece))]
    text = " ".join(map(_plain, pieces))
    if words:
        terms.append(words)
    return {"heading": heading, "terms": _plain(", ".join(terms)), "text": " ".join(text.split())}


def _plain(markdown: str) -> str:
    text = _LINK.sub(r"\1", _LEFT_OUT.sub("", markdown))
    return html.unescape(_MARKUP.sub(r"\1", text))
