"""Open the demonstration class's mistakes at a projector's size, and save the pictures that the guides show.

    python -m tools.screenshots.class_page

It needs the extra `test`.
"""

import subprocess
import tempfile
from pathlib import Path

from playwright.sync_api import expect

from tools import ROOT
from tools.browser.lab import running_browser
from tools.browser.review import COURSE, running_review
from tools.screenshots.stored_images import store_image

IMAGES = ROOT / "docs" / "images"


def main() -> None:
    expect.set_options(timeout=180_000)
    with tempfile.TemporaryDirectory() as folder:
        course = Path(folder, "demo")
        subprocess.run([*COURSE, "init", course, "--demo"], check=True, stdout=subprocess.DEVNULL)
        with running_review(course) as address, running_browser(Path(folder)) as browser:
            page = browser.new_page()
            page.set_viewport_size({"width": 1280, "height": 720})
            page.goto(address)
            page.get_by_role("link", name="What the class found hard").click()
            mistake = page.get_by_role("listitem").filter(has_text="Visitors find every Pod")
            expect(mistake).to_be_visible()
            store_image(IMAGES / "class-mistakes-light.png", page.screenshot())
            mistake.get_by_role("link", name="Show the class").click()
            page.get_by_role("button", name="Present").click()
            for _ in range(3):
                page.keyboard.press("PageDown")
            expect(page.get_by_role("heading", name="A tested fix")).to_be_visible()
            store_image(IMAGES / "class-projector.png", page.screenshot())


if __name__ == "__main__":
    main()
