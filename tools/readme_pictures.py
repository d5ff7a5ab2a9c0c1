"""Take two lessons in JupyterLab on a laptop's screen, and save the pictures that the README and the site show.

    python tools/readme_pictures.py

It needs the extra `test`.
"""

from __future__ import annotations

import io
import json
import tempfile
from pathlib import Path

from lab_in_browser import ROOT, TOKEN, running_browser, running_course
from PIL import Image
from playwright.sync_api import Page, expect
from stored_images import store_image
from workbench_in_browser import WorkbenchPage

IMAGES = ROOT / "docs" / "images"
RELEASE_LESSON = "notebooks/01-core-concepts/13-rolling-updates.ipynb"
SCALING_LESSON = "notebooks/08-event-driven-scaling/02-keda.ipynb"
SETUP = "sleep 15; clear\n"


def encode(image: Image.Image, file_format: str, **options: object) -> bytes:
    """Return the content of an image file, as small as Pillow can make it."""
    content = io.BytesIO()
    image.save(content, file_format, optimize=True, **options)
    return content.getvalue()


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
        samples = self.frames[0], self.frames[len(self.frames) // 2], self.frames[-1]
        width, height = samples[0].size
        sheet = Image.frombytes("RGB", (width, 3 * height), b"".join(frame.tobytes() for frame in samples))
        palette = sheet.quantize(255, Image.Quantize.MAXCOVERAGE, kmeans=1000)
        first, *rest = (frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in self.frames)
        store_image(path, encode(first, "GIF", save_all=True, append_images=rest, duration=self.milliseconds, loop=0))


def wait_for_playback(page: Page) -> None:
    for is_playing in ("true", "false"):
        expect(page.locator(".k8s-dock .k8s-live:visible")).to_have_attribute("data-playing", is_playing)


def record_steps(recorder: Recorder) -> None:
    """Take a frame of each step that the picture has played."""
    picture = recorder.page.locator(".k8s-dock .k8s-live:visible")
    wait_for_playback(recorder.page)
    back, forward, _ = picture.locator(".k8s-lp-steps button").all()
    while back.is_enabled():
        back.click()
    while True:
        recorder.page.wait_for_timeout(700)  # The objects are still moving.
        recorder.show(900)
        if not forward.is_enabled():
            return
        forward.click()


def release(recorder: Recorder) -> None:
    """Start version 1, release the broken version, and then the working one."""
    page = recorder.page
    bench = WorkbenchPage(page)
    expect(bench.root.locator(".xterm-rows")).to_contain_text("$")
    bench.paste(SETUP)
    bench.choose("Pause the clock")
    expect(bench.root).to_contain_text("3 endpoints")
    expect(bench.root.locator(".k8s-live")).to_have_attribute("data-playing", "false")
    recorder.show(2000)
    for version, seconds in (("2.1", 10), ("2.0", 35)):
        bench.input.focus()
        recorder.type(f"kubectl set image deployment/web photo-shop=photo-shop:{version}; sleep {seconds}")
        page.keyboard.press("Enter")
        record_steps(recorder)
        page.wait_for_timeout(1500)  # The requests of the previous step are still traveling.
        recorder.show(3000)


def scale_on_a_queue(page: Page, path: Path) -> None:
    """Run the lesson until KEDA has started the workers, and save the window."""
    expect(WorkbenchPage(page).root.locator(".xterm-rows")).to_contain_text("$")
    for text, output in (("seq 100", "TARGETS"), ("kind: ScaledObject", "Saved"), ("delete hpa", "created")):
        cell = page.locator(".jp-CodeCell", has_text=text).first
        cell.get_by_role("button", name="Run").click()
        expect(cell.locator(".jp-OutputArea")).to_contain_text(output)
    picture = page.locator(".k8s-dock .k8s-live:visible")
    expect(picture).to_contain_text("6 Pods")
    expect(picture).to_have_attribute("data-playing", "false")
    picture.get_by_role("listitem").filter(has_text="from 4 to 6").click()
    page.wait_for_timeout(1500)  # The text below the cell is still fading in.
    store_image(path, page.screenshot())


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
            page.goto(f"{lab.url}/lab/tree/{RELEASE_LESSON}?token={TOKEN}")
            recorder = Recorder(page)
            release(recorder)
            store_image(IMAGES / f"workbench-{theme.lower()}.png", encode(recorder.frames[-1], "PNG"))
            recorder.save(IMAGES / f"workbench-{theme.lower()}.gif")
            page.goto(f"{lab.url}/lab/tree/{SCALING_LESSON}?token={TOKEN}")
            scale_on_a_queue(page, IMAGES / f"scaling-{theme.lower()}.png")


if __name__ == "__main__":
    main()
