"""Reads the code blocks of the documentation."""

import re
from pathlib import Path

ROOT = Path(__file__).parent.parent.parent


def fences(text: str, language: str = "") -> list[str]:
    """The contents of fenced blocks in a language."""
    return re.findall(rf"^```{language}\n(.*?)^```$", text, re.MULTILINE | re.DOTALL)
