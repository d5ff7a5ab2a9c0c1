"""Compares the static site's first experiment with that of the baseline: python -m benchmarks.experiments

K8SCOURSE_SITE and K8SCOURSE_BASELINE mean what they do in benchmarks.opening.
"""

from __future__ import annotations

import gzip
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

from benchmarks.baseline import BASELINE
from benchmarks.lessons import built_site
from benchmarks.measure import Measurement, report_parts
from benchmarks.opening import installed_baseline
from tools.browser.experiment import ExperimentPage
from tools.browser.lab import running_browser
from tools.browser.static_site import served_site

_VISITS = 5


def first_response(folder: Path) -> tuple[float, float]:
    """Return the seconds and the kilobytes with gzip from a first visit until a moved control has its result."""
    with tempfile.TemporaryDirectory() as name, running_browser(Path(name)) as browser, served_site(folder) as served:
        page = browser.new_page()
        start = time.perf_counter()
        page.goto(served.url)
        ExperimentPage(page).choose(1)
        seconds = time.perf_counter() - start
        files = [file for file in list(served.requested) if file.is_file()]
    return seconds, sum(len(gzip.compress(file.read_bytes(), 6)) for file in {*files, folder / "index.html"}) / 1000


def site() -> list[Measurement]:
    with installed_baseline() as root, tempfile.TemporaryDirectory() as name:
        if not (root / "dist/lite").is_dir():
            subprocess.run(["make", "lite"], cwd=root, check=True)
        sites = built_site(Path(name)), root / "dist/lite"
        visits = [first_response(folder) for folder in sites * _VISITS]
    seconds, size = map(median, zip(*visits[::2], strict=True))
    old_seconds, old_size = map(median, zip(*visits[1::2], strict=True))
    return [
        Measurement("until an experiment responds", seconds, BASELINE, old_seconds),
        Measurement("download until then", size, BASELINE, old_size, unit="kB"),
    ]


if __name__ == "__main__":
    sys.exit(report_parts(site=site))
