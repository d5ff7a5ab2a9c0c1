"""Take the screenshots of docs/widgets.md by running the gallery's examples in JupyterLab.

With --review FOLDER, save screenshots in both themes and at two widths there as well.
"""

import argparse
import tempfile
from pathlib import Path

from playwright.sync_api import Locator, Page

from tools import ROOT
from tools.browser.lab import notebook_of, running_browser, running_lab, set_theme
from tools.lessons.gallery import examples
from tools.screenshots.stored_images import store_image

PAGE_WIDTH = 880
"""At this width of the window, a widget is as wide as the documentation's text, so its picture is not reduced."""
WIDER = {"ManifestEditor": 1200, "A-small-application": 1200}
"""The widths for widgets whose picture has only a part of the room."""


def rendered(page: Page, count: int = 1) -> Locator:
    """Wait for *count* widgets and all of their figures, and return the widgets."""
    roots = page.locator(".k8scourse-widget:not(.k8scourse-widget *)")
    roots.nth(count - 1).wait_for(state="attached")
    page.wait_for_function("() => !document.querySelector('[data-figure]:not(:has(> div svg))')")
    return roots


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--review", type=Path, metavar="FOLDER")
    parser.add_argument("names", nargs="*", default=list(examples()), metavar="WIDGET", help="take only these pictures")
    options = parser.parse_args()
    review = options.review
    with (
        tempfile.TemporaryDirectory() as folder,
        running_lab(Path(folder)) as lab,
        running_browser(Path(folder), scale=2) as browser,
    ):
        page = browser.new_page()
        lab.write_notebook("gallery.ipynb", [])
        lab.open(page, "gallery.ipynb")
        page.evaluate("jupyterapp.shell.collapseLeft()")
        page.add_style_tag(content=".jp-Cell-inputWrapper { display: none !important }")
        for theme in ("Light", "Dark") if review else ("Light",):
            set_theme(page, theme)
            for name in options.names:
                lab.replace(page, notebook_of([examples()[name]]))
                lab.run_all(page)
                stored_width = WIDER.get(name, PAGE_WIDTH)
                for width in (1440, stored_width) if review else (stored_width,):
                    page.set_viewport_size({"width": width, "height": 1600})
                    output = page.locator(".jp-OutputArea-output", has=rendered(page))
                    copy = review and review / f"{theme}-{width}-{name}.png"
                    image = output.screenshot(path=copy, animations="disabled")
                    if (theme, width) == ("Light", stored_width):
                        store_image(ROOT / "docs" / "images" / "widgets" / f"{name}.png", image)


if __name__ == "__main__":
    main()
