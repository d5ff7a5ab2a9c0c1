"""Measure the time from an edit to the updated figure, relative to a bare widget round trip."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path
from statistics import median

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "tools"))

from lab_in_browser import notebook_of, running_browser, running_lab
from widget_gallery import example, rendered

from benchmarks.editor import SETUP_CELL, WATCH, time_round_trips
from benchmarks.measure import Measurement, report


def main() -> int:
    results: list[Measurement] = []
    with (
        tempfile.TemporaryDirectory() as folder,
        running_lab(Path(folder)) as lab,
        running_browser(Path(folder)) as browser,
    ):
        page = browser.new_page()
        lab.write_notebook("figures.ipynb", [])
        lab.open(page, "figures.ipynb")
        for name, limit in (("PolicyEditor", 4.5), ("AutoscalingEditor", 6)):
            lab.replace(page, notebook_of([SETUP_CELL, example(name)]))
            lab.run_all(page)
            rendered(page).locator(".cm-content").press("Control+End")
            page.keyboard.press("ArrowLeft")
            page.evaluate(WATCH)
            for count, key in enumerate(key for digit in "12345678" for key in (digit, "Backspace")):
                page.keyboard.press(key)
                page.wait_for_function(f"times.length > {count}")
            edit, bare = median(page.evaluate("times")), median(time_round_trips(page))
            title = f"{name}: edit to figure"
            results.append(Measurement(title, edit / 1000, 2, "bare round trip", bare / 1000, limit=limit))
    return report(results)


if __name__ == "__main__":
    sys.exit(main())
