"""Take a lesson and three experiments on a laptop's screen, and save the pictures that the README shows.

    python -m tools.screenshots.readme

It needs the extra `test`.
"""

import io
import json
import tempfile
from pathlib import Path
from typing import NamedTuple

from PIL import Image, ImageDraw
from playwright.sync_api import Locator, Page, expect

from k8scourse.content.current_outline import course_outline
from tools import ROOT
from tools.browser.experiment import ExperimentPage
from tools.browser.lab import TOKEN, running_browser, running_course
from tools.browser.workbench import WorkbenchPage
from tools.screenshots.stored_images import store_image

IMAGES = ROOT / "docs" / "images"
SCALING_LESSON = "notebooks/08-event-driven-scaling/02-keda.ipynb"
POINTER = ((0, 0), (0, 34), (8, 27), (14, 40), (22, 36), (16, 24), (26, 24))
POINTER_STEPS = 10
REST_MS = 1800
EXACT_COLORS = 16


class Shot(NamedTuple):
    """Starting from `options`, one `control` moves to an `option`. Each step of the `goal` lasts `milliseconds`."""

    chapter: int
    options: tuple[int, ...]
    control: int
    option: int
    goal: int
    milliseconds: int


SHOTS = (
    Shot(chapter=8, options=(1, 0, 2), control=1, option=1, goal=0, milliseconds=500),
    Shot(chapter=5, options=(0, 0), control=0, option=2, goal=0, milliseconds=700),
    Shot(chapter=4, options=(0, 0), control=0, option=2, goal=1, milliseconds=900),
)
"""None of them gives a solution away."""


def point_on(target: Locator) -> tuple[float, float]:
    """Return the position, in pixels, at which the pointer touches an element without covering its label."""
    box = target.evaluate("(node) => node.getBoundingClientRect().toJSON()")
    return box["x"] + box["width"] / 2, box["y"] + box["height"] * 0.75


def encode(image: Image.Image, file_format: str, **options: object) -> bytes:
    """Return the content of an image file, as small as Pillow can make it."""
    content = io.BytesIO()
    image.save(content, file_format, optimize=True, **options)
    return content.getvalue()


class Recorder:
    """Takes a frame after each step. Their durations are fixed, so a busy machine gives the same animation."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.pointer = (400.0, 600.0)
        self.frames: list[Image.Image] = []
        self.milliseconds: list[int] = []

    def show(self, milliseconds: int) -> None:
        self._add(self._screenshot(), milliseconds)

    def move_to(self, target: Locator) -> None:
        screenshot = self._screenshot()
        start_x, start_y = self.pointer
        end_x, end_y = point_on(target)
        for step in range(1, POINTER_STEPS + 1):
            share = 1 - (1 - step / POINTER_STEPS) ** 2
            self.pointer = (start_x + share * (end_x - start_x), start_y + share * (end_y - start_y))
            self._add(screenshot.copy(), 40 if step < POINTER_STEPS else 300)

    def _screenshot(self) -> Image.Image:
        self.page.evaluate("document.activeElement.blur()")
        self.page.wait_for_timeout(1000)  # The visitors' page is painted by another process.
        return Image.open(io.BytesIO(self.page.screenshot())).convert("RGB")

    def _add(self, frame: Image.Image, milliseconds: int) -> None:
        """Append a frame with the pointer, which a screenshot lacks."""
        left, top = self.pointer
        outline = [(left + x, top + y) for x, y in POINTER]
        ImageDraw.Draw(frame).polygon(outline, fill="black", outline="white", width=2)
        self.frames.append(frame)
        self.milliseconds.append(milliseconds)

    def save(self, path: Path) -> None:
        # With one palette, a frame stores only the pixels that changed.
        samples = [frame for frame, duration in zip(self.frames, self.milliseconds, strict=True) if duration == REST_MS]
        width, height = samples[0].size
        sheet = Image.frombytes("RGB", (width, len(samples) * height), b"".join(frame.tobytes() for frame in samples))
        palette = sheet.quantize(255 - EXACT_COLORS, Image.Quantize.MAXCOVERAGE, kmeans=1000)
        # Quantizing would merge the backgrounds, which differ only slightly.
        frequent = sorted(sheet.getcolors(sheet.width * sheet.height) or [])[-EXACT_COLORS:]
        palette.putpalette(b"".join(bytes(color) for _, color in frequent) + bytes(palette.getpalette() or []))
        first, *rest = (frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in self.frames)
        store_image(path, encode(first, "GIF", save_all=True, append_images=rest, duration=self.milliseconds, loop=0))


def record_experiment(recorder: Recorder, shot: Shot) -> None:
    """Move one control with the pointer, and take a frame of each step of a test."""
    experiment = ExperimentPage(recorder.page)
    experiment.open(course_outline().chapters[shot.chapter - 1])
    experiment.choose(*shot.options)
    experiment.watch(shot.goal)
    control = experiment.control(shot.control)
    is_slider = control.get_by_role("slider").count() > 0
    target = control.get_by_role("slider") if is_slider else control.get_by_role("button").nth(shot.option)
    recorder.show(700)
    recorder.move_to(target)
    experiment.move(shot.control, shot.option)
    experiment.wait_for_result()
    experiment.watch(shot.goal)
    recorder.pointer = point_on(target)
    back = experiment.picture.get_by_label("Previous step")
    forward = experiment.picture.get_by_label("Next step")
    while back.is_enabled():
        back.press("Enter")
    while forward.is_enabled():
        recorder.show(shot.milliseconds)
        forward.press("Enter")
    recorder.show(REST_MS)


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
            page.request.put(
                settings, data={"raw": json.dumps({"theme": f"JupyterLab {theme}", "adaptive-theme": False})}
            )
            page.goto(f"{lab.url}/lab/tree/{SCALING_LESSON}?token={TOKEN}")
            scale_on_a_queue(page, IMAGES / f"workbench-{theme.lower()}.png")
            page.emulate_media(reduced_motion="reduce")
            recorder = Recorder(page)
            for shot in SHOTS:
                record_experiment(recorder, shot)
            recorder.save(IMAGES / f"experiment-{theme.lower()}.gif")


if __name__ == "__main__":
    main()
