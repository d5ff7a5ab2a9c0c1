"""Stores screenshots. Two screenshots of one scene rarely have the same bytes, and Git would keep every version."""

from __future__ import annotations

import io
from pathlib import Path

from PIL import Image, ImageChops, ImageSequence, ImageStat

MAX_PIXEL_DIFFERENCE = 24
"""Of 255 levels. Antialiasing varies by less, and one changed character by more."""
MAX_MEAN_DIFFERENCE = 0.25
"""Also in levels. It detects a slightly different color on a large area."""


def store_image(path: Path, content: bytes) -> None:
    """Write a PNG image or a GIF animation, unless the file at *path* looks the same."""
    if not _looks_the_same(path, content):
        path.write_bytes(content)


def _looks_the_same(path: Path, content: bytes) -> bool:
    try:
        with Image.open(path) as stored, Image.open(io.BytesIO(content)) as new:
            if stored.size != new.size or getattr(stored, "n_frames", 1) != getattr(new, "n_frames", 1):
                return False
            return all(map(_is_same_frame, ImageSequence.Iterator(stored), ImageSequence.Iterator(new)))
    except OSError:  # The stored file is missing or damaged.
        return False


def _is_same_frame(stored: Image.Image, new: Image.Image) -> bool:
    if stored.info.get("duration") != new.info.get("duration"):
        return False
    difference = ImageStat.Stat(ImageChops.difference(stored.convert("RGBA"), new.convert("RGBA")))
    largest = max(highest for _, highest in difference.extrema)
    return largest <= MAX_PIXEL_DIFFERENCE and max(difference.mean) <= MAX_MEAN_DIFFERENCE
