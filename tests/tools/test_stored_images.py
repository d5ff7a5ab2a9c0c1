"""A stored image is replaced only by one that looks different."""

import io
from pathlib import Path

import pytest
from PIL import Image

from tools.screenshots.stored_images import store_image


def picture(*, dot: int = 0, background: int = 255, width: int = 40) -> Image.Image:
    image = Image.new("L", (width, 40), background)
    image.putpixel((5, 5), dot)
    return image


def png(image: Image.Image) -> bytes:
    content = io.BytesIO()
    image.save(content, "PNG")
    return content.getvalue()


def gif(*dots: int, duration: int = 100) -> bytes:
    first, *rest = (picture(dot=dot) for dot in dots)
    content = io.BytesIO()
    first.save(content, "GIF", save_all=True, append_images=rest, duration=duration)
    return content.getvalue()


SAME = {
    "another encoding": (png(picture()), png(picture().convert("RGB"))),
    "antialiasing": (png(picture()), png(picture(dot=10))),
    "antialiasing in an animation": (gif(0, 100), gif(0, 110)),
}
DIFFERENT = {
    "one pixel": (png(picture()), png(picture(dot=255))),
    "a slightly darker background": (png(picture()), png(picture(background=250))),
    "the size": (png(picture()), png(picture(width=41))),
    "a later frame": (gif(0, 100), gif(0, 200)),
    "one more frame": (gif(0, 100), gif(0, 100, 200)),
    "the speed": (gif(0, 100), gif(0, 100, duration=200)),
    "a damaged file": (b"not an image", png(picture())),
}


@pytest.mark.parametrize(("stored", "new"), SAME.values(), ids=SAME)
def test_an_image_that_looks_the_same_is_left_alone(tmp_path: Path, stored: bytes, new: bytes) -> None:
    path = tmp_path / "image"
    path.write_bytes(stored)
    store_image(path, new)
    assert path.read_bytes() == stored != new


@pytest.mark.parametrize(("stored", "new"), DIFFERENT.values(), ids=DIFFERENT)
def test_an_image_that_looks_different_is_replaced(tmp_path: Path, stored: bytes, new: bytes) -> None:
    path = tmp_path / "image"
    path.write_bytes(stored)
    store_image(path, new)
    assert path.read_bytes() == new


def test_a_new_image_is_written(tmp_path: Path) -> None:
    store_image(tmp_path / "new.png", png(picture()))
    assert (tmp_path / "new.png").read_bytes() == png(picture())
