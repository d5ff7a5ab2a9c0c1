"""Measure how long the median experiment takes to open, and to respond to a control."""

from __future__ import annotations

import sys
import tempfile
import time
from functools import partial
from pathlib import Path
from statistics import median

from benchmarks.measure import Measurement, best_of, report
from benchmarks.opening import CLOSE_NOTEBOOKS, open_start_page
from k8scourse.course.learner.attempt import Attempt
from k8scourse.course.learner.experiment import Experiment
from k8scourse.course.loader import experiment_ids, find_experiment
from k8scourse.course.outline import course_outline
from k8scourse.course.tasks.variants import SELF_STUDY
from k8scourse.widgets.experiment import ExperimentWidget
from tools.browser.experiment import ExperimentPage
from tools.browser.lab import TOKEN, running_browser, running_course

_OPEN = "(path) => void jupyterapp.commands.execute('docmanager:open', { path })"
_ROUND_TRIP = """async () => {
    const { kernel } = jupyterapp.shell.currentWidget.sessionContext.session;
    const start = performance.now();
    await kernel.requestExecute({ code: '', silent: true }).done;
    return (performance.now() - start) / 1000;
}"""
_WATCH_RESULT = """(root) => {
    let start = 0;
    root.addEventListener('keydown', () => { start = performance.now(); }, true);
    const note = () => { window.seconds = (performance.now() - start) / 1000; };
    new MutationObserver(note).observe(root, { attributeFilter: ['data-state'] });
}"""


def measure_cpu(folder: Path) -> Measurement:
    """Compare the first try, with all its frames, with applying the same file in a task and selecting Check."""
    tries = []
    checks = []
    for name in experiment_ids():
        experiment = Experiment(find_experiment(name))
        play = ExperimentWidget(experiment).message_handlers()["play"]
        tries.append(best_of(1, partial(play, {"text": experiment.text})))
        for repetition in ("warm-up", "measured"):
            attempt = Attempt(experiment.task, experiment.task.variant(SELF_STUDY), folder / repetition)
            start = time.process_time()
            attempt.run(attempt.session.file_command(experiment.path)[1])
            attempt.check()
            checks.append(time.process_time() - start)
    return Measurement("CPU time of a try", median(tries), 1, "Apply and Check", median(checks[1::2]))


def measure_browser(folder: Path) -> list[Measurement]:
    """Open the first lesson and the overview of each topic, and move the first control."""
    openings = []
    results = []
    round_trips = []
    with running_course(folder) as lab, running_browser(folder) as browser:
        page = open_start_page(browser, f"{lab.url}/?token={TOKEN}")
        experiment = ExperimentPage(page)
        prompt = page.locator(".k8s-dock .xterm-rows", has_text="$")
        for chapter in course_outline().chapters:
            if not chapter.pages[0].experiment:
                continue
            for file, sign in ((chapter.pages[1].file, prompt), (chapter.file, experiment.verdicts)):
                page.evaluate(CLOSE_NOTEBOOKS)
                start = time.perf_counter()
                page.evaluate(_OPEN, f"notebooks/{file}")
                sign.first.wait_for()
                openings.append(time.perf_counter() - start)
            page.wait_for_timeout(5000)  # The reader watches the first try, and the spare kernel starts.
            round_trips += [page.evaluate(_ROUND_TRIP) for _ in range(5)]
            experiment.root.evaluate(_WATCH_RESULT)
            experiment.choose(1)
            results.append(page.evaluate("window.seconds"))
    return [
        Measurement("from a key to the result", median(results), 15, "a kernel round trip", median(round_trips)),
        Measurement("opening an overview", median(openings[1::2]), 1, "opening a lesson", median(openings[::2])),
    ]


def main() -> int:
    with tempfile.TemporaryDirectory() as name:
        return report([measure_cpu(Path(name)), *measure_browser(Path(name))])


if __name__ == "__main__":
    sys.exit(main())
