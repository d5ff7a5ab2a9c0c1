"""What a reader downloads for a lesson in the book: python -m benchmarks.book

K8SCOURSE_SITE names a site that is already built.
"""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from playwright.sync_api import BrowserContext, expect

from benchmarks.lessons import built_site
from benchmarks.measure import Measurement, report_parts
from benchmarks.opening import compressed_kilobytes, downloaded_kilobytes
from k8scourse.publishing.static_site import PYODIDE
from tools.browser.lab import running_browser
from tools.browser.static_site import served_site

LIMIT = 1 / 20
PAGES = {
    "a lesson in the book, with its fonts and pictures": "01-core-concepts/01-first-application.html",
    "a lesson with seven moving pictures, read to its end": "09-etcd/04-raft-replication.html",
    "a lesson with moving pictures of the shop, to its end": "01-core-concepts/13-rolling-updates.html",
    "an overview in the book, with its experiment": "08-event-driven-scaling/00-overview.html",
}


def page_kilobytes(browser: BrowserContext, folder: Path, path: str) -> float:
    """Return the size of all that a first visit to a page of the book downloads, with the frames of every picture."""
    with served_site(folder) as site, browser.new_page() as page:
        page.goto(f"{site.url}book/{path}", wait_until="networkidle")
        for summary in page.locator(".outcome > summary").all():
            summary.click()
        for figure in page.locator(".still[data-frames]").all():
            figure.get_by_role("button", name="Previous step").press("Home")
            expect(figure.get_by_role("status")).not_to_be_empty()
    assert not any(file.is_relative_to(folder / PYODIDE) for file in site.requested), "the book has loaded Python"
    return compressed_kilobytes(site)


def measure_download() -> list[Measurement]:
    with tempfile.TemporaryDirectory() as name, running_browser(Path(name)) as browser:
        folder = built_site(Path(name))
        task = downloaded_kilobytes(browser, folder)
        sizes = {label: page_kilobytes(browser, folder, path) for label, path in PAGES.items()}
    return [Measurement(label, size, "the first task", task, LIMIT, "kB") for label, size in sizes.items()]


if __name__ == "__main__":
    sys.exit(report_parts(download=measure_download))
