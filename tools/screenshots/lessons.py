"""Store a still of each lesson's live picture, for readers on GitHub and in the documentation.

    python -m tools.screenshots.lessons [NOTEBOOK...]

A lesson marks the moment with a Markdown cell that contains only `![CAPTION]()`, below the cell whose result it should
show. Below a task, on a page without a cluster, that is the task's start. This tool adds the link, and prints the
caption's first sentence below the picture. JupyterLab hides the cell, because it has the picture.
"""

from __future__ import annotations

import argparse
import re
import tempfile
from contextlib import chdir
from html import escape
from pathlib import Path
from typing import Any

from IPython.core.interactiveshell import InteractiveShell
from IPython.utils.capture import capture_output
from playwright.sync_api import Page

import k8scourse
from k8scourse.course import Attempt
from k8scourse.course.outline import course_notebooks
from k8scourse.widgets.bundle import bundle
from k8scourse.widgets.panels import PANELS, find_panels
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


def play(shell: Any, cells: list[Any]) -> Any:
    """Run the cells, and return the lesson's first picture, which has followed them."""
    picture: Any = None
    shell.user_ns.pop("cluster", None)
    with tempfile.TemporaryDirectory() as folder, chdir(folder):
        for cell in cells:
            if cell["cell_type"] != "code":
                continue
            if cell["source"].startswith("%task"):
                if "cluster" not in shell.user_ns:
                    picture = PANELS["Cluster"](Attempt.open(cell["source"].split()[1], folder).cluster)
                continue
            with capture_output():
                shell.run_cell(cell["source"]).raise_error()
            cluster = shell.user_ns.get("cluster")
            if cluster is not None and (picture is None or picture.cluster is not cluster):
                lesson = shell.magics_manager.registry["ClusterMagics"]
                titles = lesson.panels or ["Cluster"]
                [panel] = find_panels(titles[:1], hides_causes=lesson.hides_causes).values()
                picture = panel(cluster)
    return picture


def update(path: Path, shell: Any, page: Page) -> None:
    """Take the still of one lesson, if it marks a moment."""
    notebook = read_notebook(path)
    cells = notebook["cells"]
    index = next((index for index, cell in enumerate(cells) if _STILL.fullmatch(cell["source"])), None)
    # experiment_stills.py takes those of the experiments, whose controls need JupyterLab.
    if index is None or "%experiment" in cells[index - 1]["source"]:
        return
    picture = play(shell, cells[:index])
    caption = re.split(r"(?<=\.) ", cells[index]["source"][2:].partition("](")[0])[0]
    present = {**picture.present, "invitation": escape(caption)}
    page.evaluate(_DRAW, {"story": [], "test": None, "present": present, "preview": None})
    page_path = path.relative_to(ROOT / "notebooks")
    name = f"{page_path.parts[0][:2]}-{path.stem.partition('-')[2]}.png"
    store_image(STILLS / name, page.locator(".k8s-live").screenshot())
    link = f"{'../' * len(page_path.parent.parts)}figures/stills/{name}"
    cells[index]["source"] = _STILL.sub(rf"![\g<caption>]({link})", cells[index]["source"])
    store(path, serialize_notebook(notebook, str(path)))
    picture.close()
    print(name, flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("notebooks", nargs="*", type=Path, help="default: all of notebooks/")
    paths = parser.parse_args().notebooks or course_notebooks(ROOT / "notebooks")
    shell = InteractiveShell.instance()
    k8scourse.load_ipython_extension(shell)
    script, sheet = bundle()
    STILLS.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory() as folder, running_browser(Path(folder)) as browser:
        page = browser.new_page()
        page.emulate_media(reduced_motion="reduce")
        page.add_style_tag(content=sheet.decode() + _STYLE)
        page.evaluate(_LOAD, script.decode())
        for path in paths:
            update(path.resolve(), shell, page)


if __name__ == "__main__":
    main()
