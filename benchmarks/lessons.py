"""What a learner waits for in a lesson, and the memory of a long sitting: python -m benchmarks.lessons

The parts `lab` and `site` compare its first output with that of a notebook with the cell `1 + 1`, and `cells` runs the
slowest lessons. An argument selects one part. K8SCOURSE_SITE names a site that is already built.
"""

import os
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from statistics import median

import psutil
from playwright.sync_api import Page

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout, own_program
from benchmarks.measure import Measurement, report_parts, side_by_side
from k8scourse.content.current_outline import course_outline
from tools.browser.course_menu import choose_route
from tools.browser.lab import TOKEN, notebook_of, running_browser, running_course
from tools.browser.static_site import served_site
from tools.build.static_site import build

LESSON = ("notebooks/01-core-concepts/01-first-application.ipynb", "kubectl get nodes", "Ready")
REFERENCE = ("reference.ipynb", "1 + 1", "2")
"""The path of a notebook, the text of its first command, and a part of that command's output."""
PAGE_BEFORE = "notebooks/01-core-concepts/00-overview.ipynb"
VISITED_LESSONS = 20
REPEATS = 9
"""The time to open a lesson varies by half, so a median of three is not reliable."""
READING_SECONDS = 20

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
SLOWEST_LESSONS = (
    "08-event-driven-scaling/04-scaling-behavior",
    "08-event-driven-scaling/01-horizontal-pod-autoscaler",
    "08-event-driven-scaling/02-keda",
    "09-etcd/09-automated-snapshots",
    "08-event-driven-scaling/05-credentials-and-failures",
    "10-distroless-images/03-non-root",
)
"""The five with the most CPU time, and one whose many files make it slow on the static site."""
_LESSON_PROGRAM = """
import contextlib, io, json, pathlib, sys, tempfile, time
import k8scourse
from IPython.core.interactiveshell import InteractiveShell
from traitlets.config import Config

cells = json.loads(pathlib.Path(sys.argv[1]).read_bytes())["cells"]
sources = ["".join(cell["source"]) for cell in cells if cell["cell_type"] == "code"]
with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder), contextlib.redirect_stdout(io.StringIO()):
    shell = InteractiveShell.instance(config=Config({"HistoryManager": {"enabled": False}}))
    shell.run_cell("%load_ext k8scourse").raise_error()
    magics = shell.magics_manager.registry
    magics["WorkbenchMagics"].service.perform("warm_up", {"lesson": ""})
    start = time.process_time()
    for source in sources:
        if not source.startswith("%task"):
            shell.run_cell(source).raise_error()
            magics["WorkbenchMagics"].service.workbench("")
    seconds = time.process_time() - start
print(seconds)
"""


def measure_cells() -> list[Measurement]:
    """Run all cells of the slowest lessons with the picture open, in a Python that is already loaded."""
    measurements = []
    with baseline_checkout() as baseline:
        for name in SLOWEST_LESSONS:
            command = [*own_program("lessons", "_LESSON_PROGRAM"), f"notebooks/{name}.ipynb"]
            seconds, before = side_by_side(command, [ROOT, baseline])
            measurements.append(Measurement(name, seconds, BASELINE, before, limit=1.2))
    return measurements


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


def memory_growth(page: Page) -> tuple[float, float]:
    """Return the megabytes of the server and its kernels after one lesson and after the last, selecting Next."""
    processes = psutil.Process().children()
    (server,) = (process for process in processes if "jupyterlab" in process.cmdline())
    page.evaluate(_OPEN, LESSON[0])
    choose_route(page, "complete")
    page.keyboard.press("Escape")
    page.evaluate(_OPEN, LESSON[0])  # Its spare kernel was for another route, so it would be measured without one.
    sizes: list[float] = []
    for lesson in course_outline().chapters[0].pages[1 : VISITED_LESSONS + 1]:
        page.wait_for_function(
            "(file) => jupyterapp.shell.currentWidget?.context?.path.endsWith(file)", arg=lesson.file
        )
        page.wait_for_selector(".jp-NotebookPanel:visible .jp-Cell:visible")
        page.wait_for_function("() => jupyterapp.shell.currentWidget.sessionContext.session?.kernel?.status === 'idle'")
        time.sleep(READING_SECONDS)  # The previous kernel stops, and the spare one starts.
        sizes.append(sum(one.memory_info().rss for one in (server, *server.children(recursive=True))) / 1e6)
        page.evaluate("() => jupyterapp.shell.currentWidget.content.scrollToItem(1e6)")
        page.get_by_role("button", name="Next:").click()
    return sizes[0], sizes[-1]


def measure_lab(page: Page, folder: Path) -> list[Measurement]:
    """Measure the waiting times and the memory in JupyterLab."""
    with running_course(folder) as lab:
        page.goto(f"{lab.url}/?token={TOKEN}")
        waiting = compare_waiting(page, "in JupyterLab")
        first, last = memory_growth(page)
    name = f"memory after {VISITED_LESSONS} lessons"
    return [*waiting, Measurement(name, last, "after one", first, limit=1.2, unit="MB")]


def measure_site(page: Page, folder: Path) -> list[Measurement]:
    """Measure the waiting times on the static site."""
    with served_site(built_site(folder)) as site:
        site.open_notebook(page, PAGE_BEFORE)
        return compare_waiting(page, "on the static site")


def in_browser(measure: Callable[[Page, Path], list[Measurement]]) -> list[Measurement]:
    with tempfile.TemporaryDirectory() as name, running_browser(Path(name)) as browser:
        return measure(browser.new_page(), Path(name))


def main() -> int:
    return report_parts(lab=lambda: in_browser(measure_lab), site=lambda: in_browser(measure_site), cells=measure_cells)


if __name__ == "__main__":
    sys.exit(main())
