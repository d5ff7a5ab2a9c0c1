"""Solve a task in JupyterLab on a laptop's screen, and save the pictures that the README and the site show.

    python tools/readme_pictures.py

It needs the extras `test` and `docs`.
"""

from __future__ import annotations

import io
import json
import tempfile
from pathlib import Path

from lab_in_browser import ROOT, TOKEN, running_browser, running_course
from PIL import Image
from playwright.sync_api import Page, expect

IMAGES = ROOT / "docs" / "images"
LESSON = "notebooks/01-core-concepts/10-deployments.ipynb"
TASK = "concepts/complete-a-deployment"
EDITS = {
    "# Add the selector here.": ("selector:", "matchLabels:", "app: gallery"),
    "# Add the labels of the Pods here.": ("metadata:", "labels:", "app: gallery"),
}
"""The lines that replace each comment. The editor indents them."""


class Recorder:
    """Takes a frame after each step. Their durations are fixed, so a busy machine gives the same animation."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.frames: list[Image.Image] = []
        self.milliseconds: list[int] = []

    def show(self, milliseconds: int) -> None:
        self.frames.append(Image.open(io.BytesIO(self.page.screenshot())).convert("RGB"))
        self.milliseconds.append(milliseconds)

    def type(self, text: str) -> None:
        for start in range(0, len(text), 4):
            self.page.keyboard.type(text[start : start + 4])
            self.show(110)

    def save(self, path: Path) -> None:
        # With one palette, a frame stores only the pixels that changed.
        palette = self.frames[-1].quantize(255)
        first, *rest = (frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in self.frames)
        first.save(path, save_all=True, append_images=rest, duration=self.milliseconds, loop=0, optimize=True)


def record_steps(recorder: Recorder) -> None:
    """Take a frame of each step that the picture has played."""
    picture = recorder.page.locator(".k8s-dock .k8s-live:visible")
    expect(picture).to_have_attribute("data-playing", "false")
    back, forward, _ = picture.locator(".k8s-lp-steps button").all()
    while back.is_enabled():
        back.click()
    while True:
        recorder.page.wait_for_timeout(700)  # The objects are still moving.
        recorder.show(1500)
        if not forward.is_enabled():
            return
        forward.click()


def solve(recorder: Recorder) -> None:
    """Open the task, complete its manifest, apply it, and list the Pods."""
    page = recorder.page
    dock = page.locator(".k8s-dock:visible")
    terminal = dock.locator(".xterm-rows")
    expect(terminal).to_contain_text("$")
    card = page.locator(f'[data-k8s-task="{TASK}"]')
    card.click()
    expect(page.get_by_role("list", name="Goals")).to_be_visible()
    expect(dock.get_by_text("n1", exact=True).first).to_be_visible()
    recorder.show(2000)
    for comment, lines in EDITS.items():
        dock.locator(".cm-line", has_text=comment).click()
        page.keyboard.press("End")
        page.keyboard.press("Shift+Home")
        for line in lines:
            recorder.type(line)
            if line != lines[-1]:
                page.keyboard.press("End")
                page.keyboard.press("Shift+Enter")
    dock.locator(".xterm-screen").click()
    recorder.type("kubectl apply -f gallery.yaml")
    page.keyboard.press("Enter")
    expect(terminal).to_contain_text("created")
    expect(page.get_by_role("button", name="Next", exact=True)).to_be_visible()
    expect(dock.get_by_text("Ready", exact=True).nth(1)).to_be_visible()
    record_steps(recorder)
    dock.locator(".xterm-screen").click()
    recorder.type("kubectl get pods\n")
    expect(terminal).to_contain_text("Running")
    recorder.show(4000)


def main() -> None:
    expect.set_options(timeout=60_000)
    for theme in ("Light", "Dark"):
        with (
            tempfile.TemporaryDirectory() as folder,
            running_course(Path(folder)) as lab,
            running_browser(Path(folder)) as browser,
        ):
            page = browser.new_page()
            page.set_viewport_size({"width": 1366, "height": 768})
            page.set_default_timeout(60_000)
            settings = f"{lab.url}/lab/api/settings/@jupyterlab/apputils-extension:themes?token={TOKEN}"
            page.request.put(settings, data={"raw": json.dumps({"theme": f"JupyterLab {theme}"})})
            page.goto(f"{lab.url}/lab/tree/{LESSON}?token={TOKEN}")
            recorder = Recorder(page)
            solve(recorder)
            recorder.frames[-1].save(IMAGES / f"workbench-{theme.lower()}.png", optimize=True)
            recorder.save(IMAGES / f"workbench-{theme.lower()}.gif")


if __name__ == "__main__":
    main()
