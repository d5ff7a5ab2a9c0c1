"""The chapters, run in a real JupyterLab."""

import json
import os
import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Locator, Page

from k8scourse.content.notebook_files import course_notebooks
from tools.browser.lab import axe_findings, notebook_of


def representative(notebooks: list[Path]) -> list[Path]:
    """Return the first notebook and two that show many kinds of pictures. K8SCOURSE_CHAPTERS=all selects all."""
    if os.environ.get("K8SCOURSE_CHAPTERS") == "all":
        return notebooks
    chosen: list[Path] = []
    kinds = {
        path: set(re.findall(r'"<([A-Z]\w+)|k8s-view (k8s-[\w-]+)', path.read_text("utf-8"))) for path in notebooks
    }
    missing = set().union(*kinds.values())
    for _ in range(2):
        chosen.append(max(notebooks, key=lambda path: len(kinds[path] & missing)))
        missing -= kinds[chosen[-1]]
    return sorted({notebooks[0], *chosen})


NOTEBOOKS = representative(course_notebooks(Path(__file__).resolve().parents[2] / "notebooks"))
Notebook = Mapping[str, Any]
READ = ".jp-RenderedMarkdown, .jp-OutputArea-output"
"""What the course has written; the rest of the page is JupyterLab's."""
_TERMINALS_FIT = """() => {
    const screens = [...document.querySelectorAll('.k8s-wb-screen')];
    const tooHigh = screens.find((node) => node.scrollHeight > node.clientHeight + 3);
    tooHigh?.scrollIntoView({ block: 'nearest' });
    return !tooHigh;
}"""
"""Whether every terminal has adapted its height. Off the screen, xterm.js resizes only when the page is idle."""
_CLOSE_DOCKS = """() => {
    for (const widget of [...window.jupyterapp.shell.widgets('main')]) if (widget.hasClass('k8s-dock')) widget.close();
}"""


@contextmanager
def every_cell_drawn(page: Page) -> Iterator[None]:
    """Let JupyterLab draw all cells, not only those near the window, for as long as this lasts."""
    # It draws the rest while nothing else is to do, which on a busy machine takes a while.
    all_are_there = """() => document.querySelectorAll('.jp-Notebook .jp-Cell').length
                             >= window.jupyterapp.shell.currentWidget.content.widgets.length"""
    page.wait_for_function(all_are_there)
    style = page.add_style_tag(content=".jp-Notebook * { content-visibility: visible !important }")
    yield
    style.evaluate("(node) => node.remove()")


@contextmanager
def twice_as_large(page: Page) -> Iterator[None]:
    """Zoom to 200 %: half as many pixels for the whole of JupyterLab."""
    before = page.viewport_size
    assert before is not None
    page.set_viewport_size({"width": before["width"] // 2, "height": before["height"] // 2})
    yield
    page.set_viewport_size(before)


def cut_off(page: Page) -> list[str]:
    """The elements whose text does not fit and cannot be scrolled to. Pictures and editors scroll themselves."""
    return page.evaluate(
        """(read) => [...document.querySelectorAll(read)].flatMap((root) => [root, ...root.querySelectorAll('*')])
             .filter((node) => {
               const style = getComputedStyle(node);
               const isShown = node.clientWidth > 2 && style.clip === 'auto' && style.clipPath === 'none';
               const hides = (overflow) => ['hidden', 'clip'].includes(overflow);
               return isShown && node.textContent.trim() && !node.closest('svg, .cm-editor')
                 && ((hides(style.overflowX) && node.scrollWidth > node.clientWidth + 1)
                     || (hides(style.overflowY) && node.scrollHeight > node.clientHeight + 3));
             }).map((node) => node.outerHTML.slice(0, 200))""",
        READ,
    )


def one_of_each_view(page: Page) -> list[Locator]:
    """The notebook's first picture of each kind. It is found by its classes, because a widget may draw it again."""
    outputs = page.locator(".jp-Notebook .jp-OutputArea-output")
    kinds = outputs.locator(".k8s-view").evaluate_all("(views) => views.map((view) => view.className)")
    return [outputs.locator(f'[class="{kind}"]').first for kind in sorted(set(kinds))]


@pytest.mark.long
@pytest.mark.parametrize("path", NOTEBOOKS, ids=lambda path: f"{path.parent.name}/{path.stem}")
def test_a_notebook_runs_without_errors_and_is_accessible(run_notebook: Callable[[Notebook], Page], path: Path) -> None:
    page = run_notebook(json.loads(path.read_text(encoding="utf-8")))
    failed = page.evaluate(
        """() => window.jupyterapp.shell.currentWidget.content.model.sharedModel.cells
             .flatMap((cell) => cell.outputs ?? []).filter((output) => output.output_type === 'error')"""
    )
    assert failed == []
    with every_cell_drawn(page):
        # Colours are dear to check: one view of each kind will do, and widgets' own tests look at both themes.
        assert axe_findings(page, page.locator(READ), without=["color-contrast"]) == []
        for view in one_of_each_view(page):
            assert axe_findings(page, view, only=["color-contrast"]) == []
        with twice_as_large(page):
            page.wait_for_function(_TERMINALS_FIT)
            assert cut_off(page) == []
    # With a task still open, the next notebook would need a new page and a new kernel.
    page.evaluate(_CLOSE_DOCKS)


def test_a_long_caption_is_not_cut_off(run_notebook: Callable[[Notebook], Page]) -> None:
    """The test above sees only the caption that happens to be playing."""
    imports = "from k8scourse import Cluster\nfrom k8scourse.widgets import LivePicture"
    page = run_notebook(notebook_of([imports, "LivePicture(Cluster())"]))
    with twice_as_large(page):
        caption = page.locator(".jp-Notebook .k8s-lp-caption")
        caption.evaluate("(node, text) => node.replaceChildren(text)", f"https://registry.example/{'a' * 200} " * 6)
        assert cut_off(page) == []
