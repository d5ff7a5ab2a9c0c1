"""Reads the widget gallery, which is a notebook, and derives its page in the documentation."""

import re
from pathlib import Path

from tools import ROOT
from tools.lessons.execute_notebooks import read_notebook

NOTEBOOK = "notebooks/widgets.ipynb"
PAGE = "docs/widgets.md"
_ORIGIN = f"""<!-- Generated from {NOTEBOOK} by `make lessons`. -->

This page is also a notebook. Open it from the **Course** menu, under **Reference**.
The [Python API](api.md#k8scoursewidgets) lists the arguments of each widget."""


def examples(root: Path = ROOT) -> dict[str, str]:
    """Return the first code cell of each section, which runs by itself, by the name of its screenshot."""
    sources: dict[str, str] = {}
    name = ""
    for cell in read_notebook(root / NOTEBOOK)["cells"]:
        if cell["cell_type"] == "code":
            sources.setdefault(name, cell["source"])
        elif heading := re.match(r"## (.+)", cell["source"]):
            name = heading[1].replace(" ", "-")
    return sources


def gallery_page(root: Path) -> str:
    """Return the notebook as Markdown, with a screenshot for each section."""
    names = {source: name for name, source in examples(root).items()}
    parts = []
    for cell in read_notebook(root / NOTEBOOK)["cells"]:
        source = cell["source"]
        if name := names.get(source):
            parts.append(f"![Screenshot: {name.replace('-', ' ')}](images/widgets/{name}.png)")
        parts.append(f"```python\n{source}\n```" if cell["cell_type"] == "code" else source)
    parts.insert(1, _ORIGIN)
    return "\n\n".join(parts) + "\n"
