"""The static site in a real browser: seconds until the playground answers, first and next visit, and bytes on the way.

The reference in the same run is the page itself, with its picture and without its Python.

    python -m benchmarks.site [FOLDER]        a site that is there already is not built again
"""

from __future__ import annotations

import sys
import tempfile
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "tools"))

from build_site import build
from lab_in_browser import running_browser
from playwright.sync_api import BrowserContext, Request
from site_in_browser import Site, served_site

from benchmarks.measure import Figure

GOALS = {"first visit": 3.5, "next visit": 2.1}


def visit(site: Site, browser: BrowserContext) -> tuple[float, float, int]:
    """Seconds until the picture stands, until kubectl has answered, and the bytes that came over the network."""
    page = browser.new_page()
    page.set_default_timeout(120_000)
    requests: list[Request] = []
    page.on("requestfinished", requests.append)
    start = time.perf_counter()
    page.goto(f"{site.url}playground/")
    # Asked every 20 ms: a locator pauses for up to half a second between two looks.
    page.wait_for_function("() => document.querySelector('#explainer .k8s-view') !== null", polling=20)
    picture = time.perf_counter() - start
    page.get_by_role("textbox", name="kubectl").fill("get pods")
    page.keyboard.press("Enter")
    page.wait_for_function("() => document.getElementById('terminal').textContent.includes('train')", polling=20)
    answer = time.perf_counter() - start
    size = sum(max(0, request.sizes()["responseBodySize"]) for request in requests)
    page.close()
    return picture, answer, size


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        built = Path(sys.argv[1] if len(sys.argv) > 1 else Path(folder, "lite"))
        if not built.is_dir():
            build(built)
        with served_site(built) as site, running_browser(Path(folder)) as browser:
            for name, goal in GOALS.items():
                picture, answer, size = visit(site, browser)
                print(Figure(f"kubectl answers, {name}", answer, goal, "the picture alone", picture).line())
                print(f"     bytes, {name}: {size / 1e6:.1f} MB")
    return 0


if __name__ == "__main__":
    sys.exit(main())
