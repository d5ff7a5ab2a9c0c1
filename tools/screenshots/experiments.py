"""Store a still of each chapter's experiment for readers on GitHub."""

import tempfile
from pathlib import Path

from playwright.sync_api import expect

from k8scourse.content.current_outline import course_outline
from tools import ROOT
from tools.browser.experiment import ExperimentPage
from tools.browser.lab import TIMEOUT_MS, TOKEN, running_browser, running_course
from tools.screenshots.stored_images import store_image

FIGURES = ROOT / "notebooks" / "figures"
MOMENTS = {
    "concepts": ((2, 0), 1, 1),
    "annotations": ((1, 2), 0, 0),
    "taints": ((1, 1, 0), 0, 0),
    "storage": ((2, 0), 1, 0),
    "network-policies": ((2, 2), 2, 0),
    "rbac": ((1, 1, 2), 1, 0),
    "garbage-collection": ((1, 0), 0, 0),
    "event-driven-scaling": ((1, 0, 2), 0, 2),
    "etcd": ((3, 0), 0, 0),
    "distroless-images": ((2, 1, 0), 1, 0),
}
"""For each chapter: options that do not give the solution away, the goal to watch, and the steps before its end."""


def main() -> None:
    expect.set_options(timeout=TIMEOUT_MS)
    with (
        tempfile.TemporaryDirectory() as name,
        running_course(Path(name)) as lab,
        running_browser(Path(name)) as browser,
    ):
        page = browser.new_page()
        page.set_viewport_size({"width": 1366, "height": 768})
        page.emulate_media(reduced_motion="reduce")
        page.goto(f"{lab.url}/lab/tree/notebooks/glossary.ipynb?token={TOKEN}")
        page.get_by_role("heading", name="Glossary").wait_for()
        experiment = ExperimentPage(page)
        for chapter in course_outline().chapters:
            if not chapter.pages[0].experiment:
                continue
            options, goal, steps_back = MOMENTS[chapter.exercises]
            experiment.open(chapter)
            experiment.choose(*options)
            experiment.watch(goal)
            for _ in range(steps_back):
                experiment.picture.get_by_label("Previous step").press("Enter")
            page.evaluate("document.activeElement.blur()")
            page.wait_for_timeout(1000)  # The visitors' page is painted by another process.
            store_image(FIGURES / "stills" / f"{chapter.number:02}-experiment.png", experiment.root.screenshot())
            print(chapter.title, flush=True)


if __name__ == "__main__":
    main()
