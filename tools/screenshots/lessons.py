"""Store a still of each lesson's live picture, for readers on GitHub, and for those of the book who have no JavaScript.

    python -m tools.screenshots.lessons [NOTEBOOK...]

A lesson marks the moment with a Markdown cell that contains only `![CAPTION]()`, below the cell whose result it should
show. Below a task, on a page without a cluster, that is the task's start. This tool adds the link, and prints the
caption's first sentence below the picture. JupyterLab hides the cell, because it has the picture.
"""

import argparse
import re
import tempfile
from html import escape
from pathlib import Path

from playwright.sync_api import Page

from k8scourse.content.notebook_files import course_notebooks
from k8scourse.publishing.book.stills import live_view_after
from k8scourse.widgets.bundle import bundle
from tools import ROOT
from tools.browser.lab import running_browser
from tools.lessons.execute_notebooks import read_notebook, serialize_notebook, store
from tools.screenshots.stored_images import store_image

STILLS = ROOT / "notebooks" / "figures" / "stills"
_STILL = re.compile(r"!\[(?P<caption>[^\]]+)\]\(([./]*figures/stills/[^)]+)?\)")
_STYLE = """
.k8scourse-widget.k8s-live { width: 790px; height: 390px }
.k8s-lp-steps, .k8s-raft-buttons { display: none !important }
"""
_LOAD = """async (script) => {
    window.renderers = await import(URL.createObjectURL(new Blob([script], { type: "text/javascript" })));
}"""
_DRAW = """async (state) => {
    window.remove?.();
    window.remove = renderers.picture({ model: { get: (name) => state[name], on() {}, off() {} }, el: document.body });
    const frame = document.querySelector("iframe");
    if (frame) await new Promise((resolve) => frame.addEventListener("load", resolve));
    const viewport = document.querySelector(".k8s-lp-viewport");
    const hidden = Math.max(0, viewport.firstChild.offsetHeight - viewport.offsetHeight); // A still cannot scroll.
    viewport.parentElement.style.height = `${viewport.parentElement.offsetHeight + hidden}px`;
    await new Promise((resolve) => setTimeout(resolve, 500)); // The frame is painted by another process.
}"""


def update(path: Path, page: Page) -> None:
    """Take the still of one lesson, if it marks a moment."""
    notebook = read_notebook(path)
    cells = notebook["cells"]
    index = next((index for index, cell in enumerate(cells) if _STILL.fullmatch(cell["source"])), None)
    # experiment_stills.py takes those of the experiments, whose controls need JupyterLab.
    if index is None or "%experiment" in cells[index - 1]["source"]:
        return
    state = live_view_after(cells[:index])
    if state is None:
        raise SystemExit(f"{path}: a cell above the still fails, or none creates a cluster")
    caption = re.split(r"(?<=\.) ", cells[index]["source"][2:].partition("](")[0])[0]
    present = {**state, "invitation": escape(caption)}
    page.evaluate(_DRAW, {"story": [], "test": None, "present": present, "preview": None})
    page_path = path.relative_to(ROOT / "notebooks")
    name = f"{page_path.parts[0][:2]}-{path.stem.partition('-')[2]}.png"
    store_image(STILLS / name, page.locator(".k8s-live").screenshot())
    link = f"{'../' * len(page_path.parent.parts)}figures/stills/{name}"
    cells[index]["source"] = _STILL.sub(rf"![\g<caption>]({link})", cells[index]["source"])
    store(path, serialize_notebook(notebook, str(path)))
    print(name, flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("notebooks", nargs="*", type=Path, help="default: all of notebooks/")
    paths = parser.parse_args().notebooks or course_notebooks(ROOT / "notebooks")
    script, sheet = bundle()
    STILLS.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory() as folder, running_browser(Path(folder)) as browser:
        page = browser.new_page()
        page.emulate_media(reduced_motion="reduce")
        page.add_style_tag(content=sheet.decode() + _STYLE)
        page.evaluate(_LOAD, script.decode())
        for path in paths:
            update(path.resolve(), page)


if __name__ == "__main__":
    main()
