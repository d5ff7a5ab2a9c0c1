"""Finds the lines in which a manifest differs from its last version."""

import re
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import groupby
from typing import NamedTuple

from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.yaml import ManifestError, read_documents

_COMMENT = re.compile(r"(?:^|\s)#.*")
_SEPARATOR = re.compile(r"---\s*(#.*)?")


class _Part(NamedTuple):
    """One document of a file. `identity` is its object's kind and name, or None if it is not an object."""

    identity: tuple[str, str] | None
    lines: dict[int, str]
    """The lines by their number, without comments."""


def changed_lines(path: str, text: str, earlier: Sequence[tuple[str, str]]) -> list[int]:
    """Return the lines of a file that are new or different since its last version, apart from comments.

    The last version of an object is the latest one with its kind and name, in whichever file. Anything else is
    compared with the latest file that has the same path. A file without a last version has no changed lines.

    Args:
        path: The name of the file.
        text: Its content.
        earlier: The path and the content of each file that came before it, oldest first.

    Returns:
        The line numbers, counted from 1.

    Example:
        >>> changed_lines("Dockerfile", "FROM node:24\\nUSER node", [("Dockerfile", "FROM node:24")])
        [2]
    """
    parts = [part for _, content in earlier for part in _parts(content)]
    same_file = [content for name, content in earlier if name == path]
    changed: list[int] = []
    for part in _parts(text):
        versions = [other for other in parts if part.identity and other.identity == part.identity]
        if versions:
            changed += _new_lines(list(versions[-1].lines.values()), part.lines)
        elif same_file:
            old_lines = [line for other in _parts(same_file[-1]) for line in other.lines.values()]
            changed += _new_lines(old_lines, part.lines)
    return changed


def _parts(text: str) -> Iterator[_Part]:
    numbered = enumerate(text.split("\n"), 1)
    for is_separator, group in groupby(numbered, lambda entry: bool(_SEPARATOR.fullmatch(entry[1]))):
        if is_separator:
            continue
        lines = {number: _COMMENT.sub("", line).rstrip() for number, line in group}
        yield _Part(_identity("\n".join(lines.values())), {number: line for number, line in lines.items() if line})


def _identity(text: str) -> tuple[str, str] | None:
    try:
        documents = read_documents(text)
    except ManifestError:
        return None
    if not documents:
        return None
    kind = get_path(documents[0].value, "kind")
    name = get_path(documents[0].value, "metadata.name")
    return (kind, name) if isinstance(kind, str) and isinstance(name, str) else None


def _new_lines(old: list[str], new: dict[int, str]) -> list[int]:
    numbers = list(new)
    matcher = SequenceMatcher(None, old, list(new.values()), autojunk=False)
    changed = []
    for operation, _, _, start, end in matcher.get_opcodes():
        if operation != "equal":
            changed += numbers[start:end]
    return changed
