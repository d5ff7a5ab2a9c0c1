"""Finds the values of Secrets in YAML without parsing it, so also in comments and in templates."""

from __future__ import annotations

import re
from collections.abc import Iterator

_SECRET = re.compile(r"kind\W{1,8}Secret\b")
_SECRET_DATA = re.compile(r"(\b|\\n)(data|stringData)\W{0,2}:")
_DOCUMENT = re.compile(r"(?:(?!---).*\n?)+|.+\n?")
_LINES = r":.*\n(?P<lines>(?:(?:(?P=indent)[ -].*|[ \t]*(?:#|\{\{).*|[ \t\r]*$)\n?)*)"
_DATA = re.compile(rf"^(?P<indent> *(?:# *)?)(?:data|stringData){_LINES}", re.MULTILINE)
_GENERATOR = re.compile(rf"^(?P<indent>(?:# ?)?)secretGenerator{_LINES}", re.MULTILINE)


def has_secret(text: str) -> bool:
    """Return whether a text has a Secret with values."""
    return bool(_SECRET.search(text) and _SECRET_DATA.search(text))


def secret_blocks(text: str) -> Iterator[tuple[int, int]]:
    """Yield where the lines below each Secret's `data` or `stringData`, or below `secretGenerator`, begin and end."""
    for document in _DOCUMENT.finditer(text):
        pattern = _DATA if _SECRET.search(document[0]) else _GENERATOR
        for block in pattern.finditer(text, *document.span()):
            yield block.span("lines")
