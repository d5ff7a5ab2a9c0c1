"""Changes the values in a manifest, and keeps the layout, order and comments of all other lines."""

import re
from collections.abc import Sequence
from typing import Any

from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.kube.machinery.yaml import Document, ManifestError, dump_yaml, read_documents

MARK = "# from the course"
"""The comment on the first line of each new or changed field."""

_COMMENT = re.compile(r"(?:^|\s)(#.*)")


def with_values(text: str, values: Sequence[Any]) -> str | None:
    """Return *text* with *values* as its documents, of which None removes one.

    Returns None if that takes more than changing single fields, as with JSON or a changed YAML anchor.
    """
    lines = text.splitlines()
    # All edits go from the bottom to the top, so that the positions of the remaining ones stay valid.
    for document, value in reversed(list(zip(read_documents(text), values, strict=True))):
        editor = _Editor(lines, document)
        if value is None:
            editor.remove_document()
        elif editor.is_block((), document.value):
            editor.update_entries((), document.value, value)
    edited = "".join(f"{line}\n" for line in lines)
    try:
        written = [document.value for document in read_documents(edited)]
    except ManifestError:
        return None
    return edited if written == [value for value in values if value is not None] else None


class EntryLines:
    """Finds the lines of one document's entries. An entry is a field of a mapping or an item of a list."""

    def __init__(self, lines: list[str], document: Document) -> None:
        self._lines = lines
        self._positions = document.positions

    def is_block(self, path: Path, value: Any) -> bool:
        """Return whether *value* is a mapping or list whose entries begin on lines of their own."""
        position = self._positions.value(path)
        if position is None or not value or not isinstance(value, dict | list):
            return False
        return not self._line(position.line - 1).startswith(("{", "[", "&", "*"), position.column - 1)

    def span(self, path: Path) -> tuple[int, int, int]:
        """Return the first line of an entry, the line after its last, and the column of its key or dash."""
        position = self._positions.nearest(path)
        start = position.line - 1
        column = position.column - 1
        is_item = isinstance(path[-1], int)
        if is_item:
            if self._line(start - 1).strip() == "-":
                start -= 1
            column = self._line(start).rfind("-", 0, column)

        end = start + 1
        for number, line in enumerate(self._lines[end:], end):
            content = line.lstrip()
            if not content or content.startswith("#"):
                continue
            indent = len(line) - len(content)
            # kubectl writes the dashes of a list directly below its key.
            is_own_item = not is_item and indent == column and content.split()[0] == "-"
            if indent <= column and not is_own_item:
                break
            end = number + 1
        return start, end, column

    def _line(self, number: int) -> str:
        # With a repeated key or an alias, positions are out of order, and a line may already be gone.
        return self._lines[number] if number < len(self._lines) else ""


class _Editor(EntryLines):
    """Edits the lines of one document in place."""

    def remove_document(self) -> None:
        """Remove the document with its comments and one separator."""
        first = self._positions.first.line - 1
        separators = [number for number, line in enumerate(self._lines) if line.startswith("---")]
        start = max((number for number in separators if number < first), default=0)
        end = min((number for number in separators if number > first), default=len(self._lines))
        del self._lines[start : end if start else end + 1]

    def update_entries(self, path: Path, old: Any, new: Any) -> None:
        """Turn the block *old* at *path* into *new*."""
        if isinstance(old, dict):
            keys = list(old)
            additions = [{key: value} for key, value in new.items() if key not in old]
        else:
            keys = list(range(len(old)))
            additions = [[item] for item in new[len(old) :]]

        _, end, column = self.span((*path, keys[-1]))
        for entry in reversed(additions):
            self._lines[end:end] = _entry_lines(entry, " " * column)
        for key in reversed(keys):
            if isinstance(old, dict) and key not in new:
                start, end, _ = self.span((*path, key))
                del self._lines[start:end]
            elif old[key] != new[key]:
                self._update((*path, key), old[key], new[key])

    def _update(self, path: Path, old: Any, new: Any) -> None:
        if self.is_block(path, old) and _keeps_shape(path, old, new):
            self.update_entries(path, old, new)
            return
        start, end, column = self.span(path)
        entry = [new] if isinstance(path[-1], int) else {path[-1]: new}
        replacement = _entry_lines(entry, self._line(start)[:column])
        for line in self._lines[start:end]:
            if comment := _COMMENT.search(line.replace(MARK, "")):
                replacement[0] += f"  {comment[1]}"
        self._lines[start:end] = replacement


def _keeps_shape(path: Path, old: Any, new: Any) -> bool:
    """Return whether the entries of the block *old* can be edited one by one."""
    if type(old) is not type(new) or not new:
        return False
    if isinstance(old, list):
        return len(new) >= len(old)
    # The first field of an item shares its line with the dash.
    return isinstance(path[-1], str) or next(iter(old)) in new


def _entry_lines(entry: Any, prefix: str) -> list[str]:
    first, *others = dump_yaml(entry).splitlines()
    indent = " " * len(prefix)
    return [f"{prefix}{first}  {MARK}", *(indent + line for line in others)]
