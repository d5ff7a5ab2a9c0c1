"""Converts chapter notebooks, with their stored outputs, to Markdown pages for the documentation site."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

_ANSI_COLOR = re.compile(r"\x1b\[[0-9;]*m")
_LANGUAGES = {".yaml": "yaml", ".go": "go", ".js": "javascript", ".py": "python", ".json": "json"}


def chapter_page(notebook: Path) -> str:
    """Return the Markdown page for a notebook."""
    cells = json.loads(notebook.read_text(encoding="utf-8"))["cells"]
    return "\n\n".join(block for cell in cells for block in _blocks(cell)) + "\n"


def _blocks(cell: Mapping[str, Any]) -> Iterator[str]:
    source = "".join(cell["source"])
    magic, _, body = source.partition("\n")
    if cell["cell_type"] == "markdown":
        source = re.sub(r'(?s)<table class="k8s-topics">.*</table>', _topic_list, source)
        # Exercises need a kernel, so they have no page to link to.
        source = re.sub(r"\[([^\]]+)\]\((?:\.\./)+exercises/[^)]+\)", r"\1", source)
        source = re.sub(r"\]\((?:([\w./-]+)\.ipynb)?(#[^)]+)?\)", _page_link, source)
        yield source.replace("<details", '<details markdown="1"')
    elif magic.startswith("%%manifest"):
        name = magic.split()[1]
        language = "dockerfile" if "Dockerfile" in name else _LANGUAGES.get(Path(name).suffix, "text")
        yield f'````{language} title="{name}"\n{body}\n````'
    elif magic.startswith("%%shell"):
        yield f"````sh\n{body}\n````"
        # Collapsed, because the output would reveal the answer to a prediction.
        output = "\n\n".join(map(_text, cell["outputs"]))
        yield f'<details class="output" markdown="1"><summary>Output</summary>\n\n{output}\n\n</details>'
    else:
        # As in JupyterLab, the cells that set up a lesson or show a task's card are hidden.
        if magic.startswith(("%reload_ext", "%lesson")) and "%task" not in source:
            return
        if not magic.startswith("%"):
            yield f"````python\n{source}\n````"
        for output in cell["outputs"]:
            html = "".join(output.get("data", {}).get("text/html", ""))
            yield f"<div>{html}</div>" if html and ".ipynb" not in html else _text(output)


def _text(output: Mapping[str, Any]) -> str:
    text = "".join(output.get("text") or output.get("data", {}).get("text/plain") or output.get("evalue", ""))
    return f"````text\n{_ANSI_COLOR.sub('', text).rstrip()}\n````"


def _topic_list(table: re.Match[str]) -> str:
    """Convert the table of topics to a list, because MkDocs does not resolve the links in HTML."""
    topics = re.findall(r'<a href="(.+?)">.*?<b>(.+?)</b><br>(.+?)</a>', table[0])
    return "\n".join(f"- [{title}]({target}): {question}" for target, title, question in topics)


def _page_link(link: re.Match[str]) -> str:
    """Convert a notebook link. MkDocs lowercases anchors and removes punctuation, whereas JupyterLab keeps both."""
    page = f"{link[1]}.md" if link[1] else ""
    anchor = re.sub(r"-+", "-", re.sub(r"[^#\w-]", "", link[2] or "")).lower()
    return f"]({page}{anchor})"
