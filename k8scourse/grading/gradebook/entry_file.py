"""Rewrites a YAML file with one list of entries, and keeps the YAML comments that an instructor has added to it."""

import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import cast

import yaml

from k8scourse.host.atomic import atomic_write
from k8scourse.host.encoding import read_text
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.upgrades.course_folder import with_present_header

Key = tuple[str, ...]

_TOP: Key = ("top",)
_END: Key = ("end",)
_COMMENT = re.compile(r"#.*")


def write_entries(
    path: Path, header: str, name: str, key_fields: Sequence[str], entries: Mapping[tuple[str, str], str]
) -> None:
    """Replace the file, which must be valid or missing. Its entries are sorted, so that its diffs stay small.

    Each YAML comment is written above its entry, or at the end of the file if that entry is gone.

    Args:
        path: The file.
        header: The comment with which it begins.
        name: The key of the list.
        key_fields: The fields that identify an entry.
        entries: The text of each item of the list, by the values of those fields.

    Raises:
        OSError: If the file cannot be read or written.
    """
    comments = _read_comments(path, header, name, key_fields)
    lines = [header, *comments.pop(_TOP, ()), f"{name}:\n"]
    for key, text in sorted(entries.items()):
        lines += [*comments.pop(key, ()), text]
    for remaining in comments.values():
        lines += remaining
    with atomic_write(path) as file:
        file.writelines(lines)


def _read_comments(path: Path, header: str, name: str, key_fields: Sequence[str]) -> dict[Key, list[str]]:
    """Return the lines of the instructor's comments, by the entry to which they belong."""
    saved = read_text(path) if path.exists() else ""
    lines = with_present_header(saved).split("\n")
    header_lines = header.splitlines()
    text = "\n".join("" if line in header_lines else line for line in lines)
    if "#" not in text:
        return {}
    [document] = read_documents(text, str(path))
    entries = document.value[name] or []
    keys = [_TOP, *(tuple(entry[field] for field in key_fields) for entry in entries)]
    starts = [document.positions.nearest((name, index)).line for index in range(len(entries))]
    comments: defaultdict[Key, list[str]] = defaultdict(list)
    for line, comment in _comments(text):
        comments[_END if line is None else keys[bisect_right(starts, line)]].append(f"{comment}\n")
    return comments


def _comments(text: str) -> Iterator[tuple[int | None, str]]:
    """Yield each comment with the number of the line that it is beside or above, which is None at the end."""
    end = 0
    for token in yaml.scan(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
        first, last = cast(yaml.Mark, token.start_mark), cast(yaml.Mark, token.end_mark)
        start = first.index
        if start == last.index and not isinstance(token, yaml.StreamEndToken):
            continue  # It marks the structure, and has no text.
        for comment in _COMMENT.finditer(text, end, start):
            if end and "\n" not in text[end : comment.start()]:
                yield text.count("\n", 0, end) + 1, comment[0]
            else:
                yield None if isinstance(token, yaml.StreamEndToken) else first.line + 1, comment[0]
        end = last.index
        # The token of a block scalar includes a comment on its first line.
        if text.startswith(("|", ">"), start) and (comment := _COMMENT.search(text[start:end].partition("\n")[0])):
            yield first.line + 1, comment[0]
