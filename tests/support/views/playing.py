"""Helpers that read what a picture plays."""

import html
import re
from itertools import combinations

from k8scourse.views.live.diagram import Rect
from k8scourse.views.live.placed import HEIGHT, WIDTH
from k8scourse.widgets import LivePicture


def play(picture: LivePicture, script: str) -> str:
    """Run a script, and return the captions as plain text."""
    picture.cluster.shell(script)
    picture.refresh()
    return html.unescape(re.sub("<.*?>", "", "\n".join(step["caption"] for step in picture.story)))


def assert_in_order(text: str, *parts: str) -> None:
    assert re.search(".*".join(map(re.escape, parts)), text, re.DOTALL), text


def line_of(picture: LivePicture, start: str) -> str:
    """Return the one line of the text form that begins with *start*."""
    [line] = [line for line in picture.describe().splitlines() if line.startswith(start)]
    return line


def wires(frame: dict, style: str) -> list[str]:
    """Return the keys of a frame's wires that have a style."""
    return re.findall(f'<g data-style="{style}" data-uid="wire ([^"]*)"', frame["scene"])


def assert_fits(picture: LivePicture) -> None:
    """Require that in every frame, the boxes lie inside the diagram, and that none covers another."""
    for frame in (*picture.story, picture.present):
        pattern = r'"k8s-md-box"[^>]*style="--l:(-?\d+)px;--t:(-?\d+)px;--w:(\d+)px;--h:(\d+)px'
        places = [Rect(*map(int, numbers)) for numbers in re.findall(pattern, frame["scene"])]
        assert places or frame is not picture.present
        for place in places:
            assert 0 <= place.x <= WIDTH - place.width
            assert 0 <= place.y <= HEIGHT - place.height
        for one, other in combinations(places, 2):
            is_beside = one.x + one.width <= other.x or other.x + other.width <= one.x
            is_above = one.y + one.height <= other.y or other.y + other.height <= one.y
            assert is_beside or is_above, (one, other)
