"""Recognizes the notebooks in a teacher's chapter that are probably no lessons, and that may hold answers."""

import json
import re
from collections.abc import Collection
from pathlib import Path

_DUPLICATE = re.compile(r"^copy of |[-_ .](copy|old|bak|orig|draft|checkpoint)[-_ ]?\d*$| \(\d+\)$", re.I)
_UNTITLED = re.compile(r"untitled[-_ ]?\d*", re.I)
_CONFLICT = re.compile(r"conflicted copy|case conflict|sync-conflict|[(\[_]conflict", re.I)
_ANSWER_WORD = re.compile(r"answer(s|ed|key)?|sol(n|ns|s|ved|utions?)?|instructors?|teachers?")
_PRIVATE_LAST_WORDS = ("key", "private")
"""Elsewhere in a name, these are ordinary subjects, as in private-registries."""
_WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")


def stray_reason(path: Path, neighbors: Collection[Path]) -> str:
    """Return why a notebook is probably not meant for learners, or "".

    Args:
        path: The notebook.
        neighbors: The notebooks of its chapter, including the built-in ones.
    """
    if path.is_symlink():
        return "it is a link"
    if any(other.name == path.name and other != path for other in neighbors):
        return ""  # It replaces a built-in lesson.
    if reason := _reason_in_name(path.stem):
        return reason
    for other in neighbors:
        if _extends(path.stem, other.stem):
            return f"its name is that of a duplicate of {other.name}"
        if _repeats(path, other):
            return f"it has the title and the `%lesson` name of {other.name}"
    return ""


def suggests_answers(name: str) -> bool:
    """Return whether a name, or a path without its extension, has a word such as "solutions"."""
    words = [word.lower() for word in _WORD.findall(name)]
    return any(map(_ANSWER_WORD.fullmatch, words)) or (bool(words) and words[-1] in _PRIVATE_LAST_WORDS)


def _reason_in_name(stem: str) -> str:
    if suggests_answers(stem):
        return "its name suggests answers"
    if _CONFLICT.search(stem):
        return "it is a conflict file"
    if _UNTITLED.fullmatch(stem):
        return "it has no name yet"
    return "its name is that of a duplicate" if _DUPLICATE.search(stem) else ""


def _extends(stem: str, original: str) -> bool:
    """Return whether a name adds something like ` 2` or `-LAPTOP` to another, unlike `pods-and-nodes` to `pods`."""
    added = stem.removeprefix(original)
    if added in ("", stem) or added[0].isalnum():
        return False
    return original[0].isdigit() or not re.match(r"-[a-z]", added)


def _repeats(path: Path, other: Path) -> bool:
    """Return whether a notebook has the title and the `%lesson` name of another, which is likelier the original."""
    if other.is_symlink() or _reason_in_name(other.stem):
        return False
    opening = _opening(path)
    if not opening or opening != _opening(other):
        return False
    slug = opening[1].rpartition("/")[2]

    def rank(notebook: Path) -> tuple[bool, int, str]:
        return not notebook.stem.endswith(slug), len(notebook.stem), notebook.stem

    return rank(other) < rank(path)


def _opening(path: Path) -> tuple[str, str] | None:
    """Return a notebook's title and the name in its first `%lesson` or `%experiment`, if it has both."""
    try:
        text = "\n".join("".join(cell["source"]) for cell in json.loads(path.read_bytes())["cells"])
    except OSError, ValueError, LookupError, TypeError:  # The outline reports a lesson that cannot be read.
        return None
    title = re.search(r"^# +(.+)", text, re.M)
    name = re.search(r"^%(?:lesson|experiment) +(\S+)", text, re.M)
    return (title[1], name[1]) if title and name else None
