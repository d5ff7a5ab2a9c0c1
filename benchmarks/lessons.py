"""A lesson's first output, against that of a notebook with the cell `1 + 1`: python -m benchmarks.lessons

The argument `lab` or `site` selects one part. K8SCOURSE_SITE names a site that is already built.
"""

import os
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from statistics import median

from playwright.sync_api import Page

from benchmarks.measure import Measurement, report_parts
from tools.browser.lab import TOKEN, notebook_of, running_browser, running_course
from tools.browser.static_site import served_site
from tools.build.static_site import build

LESSON = ("notebooks/01-core-concepts/01-first-application.ipynb", "kubectl get nodes", "Ready")
REFERENCE = ("reference.ipynb", "1 + 1", "2")
"""The path of a notebook, the text of its first command, and a part of that command's output."""
PAGE_BEFORE = "notebooks/01-core-concepts/00-overview.ipynb"
REPEATS = 9
"""The time to open a lesson varies by half, so a median of three is not reliable."""

_SAVE = """async ([path, content]) => {
    const { contents, kernelspecs } = jupyterapp.serviceManager;
    await kernelspecs.ready;
    content.metadata.kernelspec.name = kernelspecs.specs.default;  // JupyterLite has no kernel named python3.
    await contents.save(path, { type: 'notebook', format: 'json', content });
}"""
_OPEN = """async (path) => {
    for (const widget of [...jupyterapp.shell.widgets('main')].filter(({ context }) => context)) {
        await widget.context.sessionContext.shutdown();
        widget.dispose();
    }
    const start = performance.now();
    window.opened = await jupyterapp.commands.execute('docmanager:open', { path });
    await opened.context.ready;
    return (performance.now() - start) / 1000;
}"""
_RUN = """async ([command, output]) => {
    const start = performance.now();
    await opened.sessionContext.ready;
    const index = opened.content.widgets.findIndex(
        ({ model }) => model.type === 'code' && model.sharedModel.source.includes(command));
    const { model } = opened.content.widgets[index];
    model.clearExecution();
    opened.content.activeCellIndex = index;
    jupyterapp.shell.activateById(opened.id);
    void jupyterapp.commands.execute('notebook:run-cell');
    while (!model.outputs.toJSON().some(({ data }) => data?.['text/plain']?.includes(output)))
        await new Promise((resolve) => setTimeout(resolve, 5));
    return (performance.now() - start) / 1000;
}"""
_IS_LOADED = """(hasDock) => opened.sessionContext.session?.kernel?.status === 'idle'
    && (!hasDock || document.querySelector('.k8s-dock .xterm-rows')?.textContent.includes('$'))"""


def waiting_time(page: Page, notebook: tuple[str, str, str], *, reads_first: bool) -> float:
    """Return the seconds from opening a notebook to its first output, without the time in which the learner reads."""
    path, command, output = notebook
    opening = page.evaluate(_OPEN, path)
    if reads_first:
        page.wait_for_function(_IS_LOADED, arg=notebook is LESSON, polling=200)
    return opening + page.evaluate(_RUN, [command, output])


def save_reference(page: Page) -> None:
    page.evaluate(_SAVE, [REFERENCE[0], notebook_of([REFERENCE[1]])])


def built_site(folder: Path) -> Path:
    """Return the site that K8SCOURSE_SITE names, or build one in *folder*."""
    site = Path(os.environ.get("K8SCOURSE_SITE") or folder / "lite")
    if not site.is_dir():
        build(site)
    return site


def compare_waiting(page: Page, place: str) -> list[Measurement]:
    """Open the lesson and the reference in turn, after one visit to each that fills the caches."""
    page.wait_for_selector(".jp-Notebook .jp-Cell:visible")
    save_reference(page)
    results: list[Measurement] = []
    for reads_first, name, limit in ((True, "after reading", 1.5), (False, "at once from a link", None)):
        times = [waiting_time(page, one, reads_first=reads_first) for one in (LESSON, REFERENCE) * (REPEATS + 1)]
        lesson, reference = median(times[2::2]), median(times[3::2])
        results.append(Measurement(f"first output {place}, {name}", lesson, "1 + 1", reference, limit=limit))
    return results


def measure_lab(page: Page, folder: Path) -> list[Measurement]:
    """Measure the waiting times in JupyterLab."""
    with running_course(folder) as lab:
        page.goto(f"{lab.url}/?token={TOKEN}")
        return compare_waiting(page, "in JupyterLab")


def measure_site(page: Page, folder: Path) -> list[Measurement]:
    """Measure the waiting times on the static site."""
    with served_site(built_site(folder)) as site:
        site.open_notebook(page, PAGE_BEFORE)
        return compare_waiting(page, "on the static site")


def in_browser(measure: Callable[[Page, Path], list[Measurement]]) -> list[Measurement]:
    with tempfile.TemporaryDirectory() as name, running_browser(Path(name)) as browser:
        return measure(browser.new_page(), Path(name))


def main() -> int:
    return report_parts(lab=lambda: in_browser(measure_lab), site=lambda: in_browser(measure_site))


if __name__ == "__main__":
    sys.exit(main())
