"""Measure the input latency of the manifest editor and the terminal in a browser.

The baseline is an empty round trip between page and kernel through the same server. The part `cpu` needs no browser:
it compares the kernel's work for a keystroke with that of the previous release.
"""

import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from statistics import median

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, report_parts, side_by_side
from tools.browser.lab import notebook_of, running_browser, running_lab
from tools.browser.workbench import WorkbenchPage
from tools.lessons.gallery import examples

EDITS = 40
DEBOUNCE = 200  # milliseconds, as in js/src/editor/lint.js
PAUSE = 120  # milliseconds between keystrokes, a fast typist

SETUP_CELL = """
from k8scourse.api import Cluster
from k8scourse.widgets import ManifestEditor, TaskWorkbench
import anywidget

class Echo(anywidget.AnyWidget):
    _esm = '''export default { render({ model, el }) {
        globalThis.bareRoundTrip = () => new Promise((resolve) => {
            const start = performance.now();
            const back = () => { model.off("msg:custom", back); resolve(performance.now() - start); };
            model.on("msg:custom", back);
            model.send({});
        });
        el.textContent = "echo"; } };'''

cluster = Cluster(nodes=[{"name": "n1", "taints": ["gpu=true:NoSchedule"]}, "n2", "n3"])
echo = Echo()
echo.on_msg(lambda widget, message, buffers: widget.send(message))
echo
"""
DEPLOYMENT_CELL = """
cluster.workspace.write_text("web.yaml", '''apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx}]}
  replicas: 1
''')
ManifestEditor(cluster, "web.yaml")
"""
WATCH = """(scene) => {
  globalThis.times = [];
  let start = 0;
  document.addEventListener("keydown", () => { start = performance.now(); }, true);
  new MutationObserver(() => {
    if (start) globalThis.times.push(performance.now() - start);
    start = 0;
  }).observe(scene, { childList: true, subtree: true, characterData: true });
}"""
WATCH_TERMINAL = """(log) => {
  globalThis.times = [];
  let start = 0;
  document.addEventListener("keydown", () => { start = performance.now(); }, true);
  new MutationObserver(() => globalThis.times.push(performance.now() - start)).observe(log, { childList: true });
}"""
KEYSTROKES = """
import os, sys, tempfile, time
sys.path.insert(0, os.getcwd())
from k8scourse import Cluster
from k8scourse.widgets import ManifestEditor

def send(kind, **content):
    editor._handle_custom_msg({"kind": kind, "known": state["versions"], **content}, [])

with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    cluster = Cluster()
    first = cluster.kubectl("create deployment web --image=nginx --dry-run=client -o yaml").stdout
    cluster.workspace.write_text("web.yaml", first)
    editor = ManifestEditor(cluster, "web.yaml")
    state = dict(editor.initial)
    editor.send = state.update
    seconds = 0
    for number in range(1, 151):
        text = first.replace("replicas: 1", f"replicas: {2 + number % 2}")
        edit = {"writer": "page", "number": number, "path": "web.yaml", "text": text, "bases": [editor.text]}
        start = time.process_time()
        send("draft", path="web.yaml", text=text, language="yaml")
        previewed = time.process_time()
        send("edit", edit=edit)
        while state["stale"]:
            send("update")
        seconds += (previewed if sys.argv[1] == "preview" else time.process_time()) - start
print(seconds / number)
"""


def time_previews(bench: WorkbenchPage, keys: Sequence[str]) -> tuple[list[float], list[float]]:
    """Return the milliseconds from each key to its preview without the debounce, and of alternating round trips.

    Each of the *keys* replaces the last character of the file.
    """
    page, round_trips = bench.page, []
    bench.root.locator(".k8s-lp-previewing .k8s-lp-caption").evaluate(WATCH)
    for key in ("Control+End", "ArrowLeft"):
        bench.editor.press(key)
    for number in range(EDITS):
        page.keyboard.press("Shift+ArrowLeft")
        page.keyboard.press(keys[number % len(keys)])
        page.wait_for_timeout(4 * DEBOUNCE)
        page.wait_for_function("(number) => times.length > number", arg=number)
        round_trips.append(page.evaluate("() => bareRoundTrip()"))
    return [time - DEBOUNCE for time in page.evaluate("() => times")], round_trips


def time_commands(bench: WorkbenchPage) -> tuple[list[float], list[float]]:
    """Return the milliseconds from Enter until the terminal receives the output, and of alternating round trips."""
    page, round_trips = bench.page, []
    bench.run("kubectl set image deployment/storefront main=photo-shop:2.0", "updated")
    bench.log.evaluate(WATCH_TERMINAL)
    for number in range(EDITS):
        bench.paste("kubectl get pods")
        page.wait_for_timeout(PAUSE)
        page.keyboard.press("Enter")
        page.wait_for_timeout(PAUSE)
        page.wait_for_function("(number) => times.length > number", arg=number)
        round_trips.append(page.evaluate("() => bareRoundTrip()"))
    return page.evaluate("() => times"), round_trips


def cpu() -> list[Measurement]:
    """Measure a keystroke's preview, and all its work, which includes saving and the still picture after a pause."""
    results = []
    with baseline_checkout() as baseline:
        for part, limit in (("preview", 1.1), ("whole work", None)):
            seconds, before = side_by_side([sys.executable, "-c", KEYSTROKES, part], [ROOT, baseline])
            results.append(Measurement(f"editor: a keystroke's {part}", seconds, BASELINE, before, limit=limit))
    return results


def latency() -> list[Measurement]:
    """Measure the time from a key to its result on the page."""
    results = []
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        with running_lab(folder) as lab, running_browser(folder) as browser:
            page = browser.new_page()
            lab.write_notebook("editor.ipynb", [])
            lab.open(page, "editor.ipynb")
            for kind, cell, keys in (
                ("Deployment", DEPLOYMENT_CELL, "23"),
                ("policy", examples()["ManifestEditor"], "xi"),
            ):
                lab.replace(page, notebook_of([SETUP_CELL, cell]))
                lab.run_all(page)
                previews, round_trips = time_previews(WorkbenchPage(page).reveal(), keys)
                results.append(_measurement(f"editor: last key to the preview of a {kind}", previews, round_trips))
            lab.replace(page, notebook_of([SETUP_CELL, "TaskWorkbench('concepts/adapt-a-tutorial')"]))
            lab.run_all(page)
            commands, round_trips = time_commands(WorkbenchPage(page).reveal())
    title = "live goals: Enter to output of kubectl get pods"
    return [*results, _measurement(title, commands, round_trips, limit=3)]


def _measurement(title: str, times: list[float], round_trips: list[float], limit: float | None = None) -> Measurement:
    return Measurement(title, median(times) / 1000, "bare round trip", median(round_trips) / 1000, limit=limit)


if __name__ == "__main__":
    sys.exit(report_parts(cpu=cpu, latency=latency))
