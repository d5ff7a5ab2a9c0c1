"""What a first visit to the static site downloads: python -m benchmarks.downloads [task] [experiment] [book]

K8SCOURSE_SITE and K8SCOURSE_BASELINE mean what they do in benchmarks.opening.
"""

import gzip
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from statistics import median

from playwright.sync_api import Page, expect

from benchmarks.baseline import BASELINE
from benchmarks.lessons import built_site
from benchmarks.measure import Measurement, report_parts
from benchmarks.opening import installed_baseline, wait_for_first_task
from k8scourse.publishing.static_site import PYODIDE
from tools.browser.experiment import ExperimentPage
from tools.browser.lab import running_browser
from tools.browser.static_site import Site, served_site

VISITS = 5
BOOK_LIMIT = 1 / 20
BOOK_PAGES = {
    "a lesson in the book, with its fonts and pictures": "01-core-concepts/01-first-application.html",
    "a lesson with seven moving pictures, read to its end": "09-etcd/04-raft-replication.html",
    "a lesson with moving pictures of the shop, to its end": "01-core-concepts/13-rolling-updates.html",
    "an overview in the book, with its experiment": "08-event-driven-scaling/00-overview.html",
}


@contextmanager
def first_visit(folder: Path) -> Iterator[tuple[Page, Site]]:
    """Serve a site, and provide a page of a browser whose cache is empty."""
    with tempfile.TemporaryDirectory() as name, running_browser(Path(name)) as browser, served_site(folder) as site:
        yield browser.new_page(), site


def kilobytes(site: Site) -> float:
    """Return the size of the files that a site has served, each once and with gzip."""
    files = {file / "index.html" if file.is_dir() else file for file in list(site.requested)}
    return sum(len(gzip.compress(file.read_bytes(), 6)) for file in files if file.is_file()) / 1000


@contextmanager
def baseline_site() -> Iterator[Path]:
    """Provide the static site of the baseline."""
    with installed_baseline() as root:
        if not (root / "dist/lite").is_dir():
            subprocess.run(["make", "lite"], cwd=root, check=True)
        yield root / "dist/lite"


def task_kilobytes(folder: Path) -> float:
    """Return the size of the files from the landing page to the first task's terminal."""
    with first_visit(folder) as (page, site):
        page.goto(site.url)
        page.get_by_role("link", name="Start the first task").click()
        wait_for_first_task(page)
    return kilobytes(site)


def first_response(folder: Path) -> tuple[float, float]:
    """Return the seconds and the kilobytes from the landing page until a moved control has its result."""
    with first_visit(folder) as (page, site):
        start = time.perf_counter()
        page.goto(site.url)
        ExperimentPage(page).choose(1)
        return time.perf_counter() - start, kilobytes(site)


def page_kilobytes(folder: Path, path: str) -> float:
    """Return the size of all that a page of the book downloads, with the frames of every picture."""
    with first_visit(folder) as (page, site):
        page.goto(f"{site.url}book/{path}", wait_until="networkidle")
        for summary in page.locator(".outcome > summary").all():
            summary.click()
        for figure in page.locator(".still[data-frames]").all():
            figure.get_by_role("button", name="Previous step").press("Home")
            expect(figure.get_by_role("status")).not_to_be_empty()
    assert not any(file.is_relative_to(folder / PYODIDE) for file in site.requested), "the book has loaded Python"
    return kilobytes(site)


def task(folder: Path) -> list[Measurement]:
    with baseline_site() as baseline:
        before = task_kilobytes(baseline)
    return [Measurement("download for the first task", task_kilobytes(folder), BASELINE, before, limit=1, unit="kB")]


def experiment(folder: Path) -> list[Measurement]:
    with baseline_site() as baseline:
        visits = [first_response(site) for site in (folder, baseline) * VISITS]
    seconds, size = map(median, zip(*visits[::2], strict=True))
    old_seconds, old_size = map(median, zip(*visits[1::2], strict=True))
    return [
        Measurement("until an experiment responds", seconds, BASELINE, old_seconds),
        Measurement("download until then", size, BASELINE, old_size, unit="kB"),
    ]


def book(folder: Path) -> list[Measurement]:
    first_task = task_kilobytes(folder)
    sizes = {label: page_kilobytes(folder, path) for label, path in BOOK_PAGES.items()}
    return [Measurement(label, size, "the first task", first_task, BOOK_LIMIT, "kB") for label, size in sizes.items()]


def main() -> int:
    with tempfile.TemporaryDirectory() as name:
        folder = built_site(Path(name))
        return report_parts(**{part.__name__: partial(part, folder) for part in (task, experiment, book)})


if __name__ == "__main__":
    sys.exit(main())
