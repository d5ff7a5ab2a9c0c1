"""Locates missing colons and values of the wrong type in a manifest."""

from __future__ import annotations

import re

from k8scourse.kube.machinery.error_locations import position_of, type_mismatch_field
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.yaml import Document

_EXPECTS_OBJECT = re.compile(r" of type (?:v1|map)")
_WITHOUT_COLON = re.compile(r"\s*(?:- +)*([A-Za-z][\w./-]*) +([^\s#:][^#:]*?)\s*(?:#.*)?")
_WITHOUT_SPACE = re.compile(r"\s*(?:- +)*([A-Za-z][\w./-]*):([^\s/]\S*)\s*(?:#.*)?")
_MISSING_COLON_ERRORS = ("mapping values are not allowed", "could not find expected ':'", "did not find expected")


def missing_colon_hint(text: str) -> str:
    """Return a suggested fix if *text* looks like `key value` or `key:value`, otherwise ""."""
    if match := _WITHOUT_SPACE.fullmatch(text):
        return f"a space is missing after the colon: write `{match[1]}: {match[2]}`"
    match = _WITHOUT_COLON.fullmatch(text)
    return f"a colon is missing after {match[1]}: write `{match[1]}: {match[2]}`" if match else ""


def line_without_colon(text: str, line: int, message: str) -> tuple[int, str] | None:
    """Return the 1-based line with a missing colon and a suggested fix for a YAML error at *line*, or None.

    The parser may report the error at the next field, so the preceding line is also checked.
    """
    if not message.startswith(_MISSING_COLON_ERRORS):
        return None
    lines = dict(enumerate(text.splitlines(), 1))
    above = [number for number in lines if number < line and lines[number].partition("#")[0].strip()]
    for number in (line, *above[-1:]):
        if remedy := missing_colon_hint(lines.get(number, "")):
            return number, remedy
    return None


def locate_type_error(document: Document, message: str) -> tuple[int, str] | None:
    """Return the line of the value that caused a decoder type error, and a suggested fix if a colon is missing.

    Return None for other errors or if the value is not in the document.
    """
    error = type_mismatch_field(document.value, message)
    if error is None:
        return None
    value = get_path(document.value, error.path)
    remedy = missing_colon_hint(value) if isinstance(value, str) and _EXPECTS_OBJECT.search(message) else ""
    return position_of(document.positions, error.path).line, remedy
