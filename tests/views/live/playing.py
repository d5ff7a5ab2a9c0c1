"""Helpers that read what a picture plays."""

from __future__ import annotations

import html
import re

from k8scourse.widgets import LivePicture


def play(picture: LivePicture, script: str) -> str:
    """Run a script, and return the captions as plain text."""
    picture.cluster.shell(script)
    picture.refresh()
    return html.unescape(re.sub("<.*?>", "", "\n".join(step["caption"] for step in picture.story)))


def assert_in_order(text: str, *parts: str) -> None:
    assert re.search(".*".join(map(re.escape, parts)), text, re.DOTALL), text
