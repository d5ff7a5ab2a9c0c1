"""Quotes a value from a manifest in a sentence."""

import re

_MAX_LENGTH = 120


def as_code(value: object) -> str:
    """Return a value as a short code span in Markdown."""
    text = str(value).lower() if isinstance(value, bool) else str(value)
    text = " ".join(re.sub("[^ -_a-~\xa0-\ufffc]+", " ", text).split())  # Drops backticks and control characters.
    return f"`{text[:_MAX_LENGTH]}{'…' if len(text) > _MAX_LENGTH else ''}`" if text else "empty"
