"""Stores screenshots. Two screenshots of one scene rarely have the same bytes, and Git would keep every version."""

import io
from collections import Counter
from itertools import chain
from pathlib import Path

from PIL import Image, ImageChops, ImageSequence, ImageStat

MAX_PIXEL_DIFFERENCE = 48
"""Of 255 levels. Antialiasing and the palette together account for less, and one changed character for more."""
MAX_MEAN_DIFFERENCE = 0.6
"""Also in levels. It detects a slightly different color on a large area."""
PALETTE_SHARE = 0.5
"""The share of both limits that the palette may use up. The rest is for the noise of the next screenshot."""
EXACT_COLORS = 96
"""The palette keeps so many of the most frequent colors unchanged, which include all backgrounds."""


def store_image(path: Path, content: bytes) -> None:
    """Write a PNG image or a GIF animation, unless the file at *path* looks the same.

    A PNG image gets a palette, which saves more than half of its size, unless that would change how it looks.
    """
    if _looks_the_same(path, content):
        return
    with Image.open(io.BytesIO(content)) as image:
        if image.format == "PNG":
            reduced = _with_palette(image.convert("RGB"))
            if _is_same_frame(reduced, image, PALETTE_SHARE):
                reduced.save(path, "PNG", optimize=True)
                return
    path.write_bytes(content)


def _with_palette(image: Image.Image) -> Image.Image:
    """Return *image* in 256 colors. On their own, Pillow's methods either tint the backgrounds or lose rare colors."""
    channels = image.tobytes()
    pixels = list(zip(channels[0::3], channels[1::3], channels[2::3], strict=True))
    colors = [color for color, _ in Counter(pixels).most_common()]
    frequent, rare = colors[:EXACT_COLORS], colors[EXACT_COLORS:]
    indexes = {color: index for index, color in enumerate(frequent)}
    palette = list(chain.from_iterable(frequent))
    if rare:
        strip = Image.frombytes("RGB", (len(rare), 1), bytes(chain.from_iterable(rare)))
        approximate = strip.quantize(256 - EXACT_COLORS, Image.Quantize.MAXCOVERAGE, kmeans=1)
        indexes |= {color: EXACT_COLORS + index for color, index in zip(rare, approximate.tobytes(), strict=True)}
        palette += approximate.getpalette() or ()
    reduced = Image.frombytes("P", image.size, bytes(indexes[pixel] for pixel in pixels))
    reduced.putpalette(palette)
    return reduced


def _looks_the_same(path: Path, content: bytes) -> bool:
    try:
        with Image.open(path) as stored, Image.open(io.BytesIO(content)) as new:
            if stored.size != new.size or getattr(stored, "n_frames", 1) != getattr(new, "n_frames", 1):
                return False
            return all(map(_is_same_frame, ImageSequence.Iterator(stored), ImageSequence.Iterator(new), strict=False))
    except OSError:  # The stored file is missing or damaged.
        return False


def _is_same_frame(stored: Image.Image, new: Image.Image, share: float = 1) -> bool:
    if stored.info.get("duration") != new.info.get("duration"):
        return False
    difference = ImageStat.Stat(ImageChops.difference(stored.convert("RGBA"), new.convert("RGBA")))
    largest = max(highest for _, highest in difference.extrema)
    return largest <= share * MAX_PIXEL_DIFFERENCE and max(difference.mean) <= share * MAX_MEAN_DIFFERENCE
