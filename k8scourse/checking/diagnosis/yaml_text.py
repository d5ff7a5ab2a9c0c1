"""Changes the values in a YAML file and keeps the rest of its text, so that a diff shows only the edit."""

import json
import math
from collections.abc import Sequence
from contextlib import suppress
from functools import lru_cache
from typing import Any, NamedTuple

import yaml

from k8scourse.checking.diagnosis.changes import pair
from k8scourse.checking.objects import documents_of

_SEPARATOR = "---\n"


def with_documents(text: str, values: Sequence[Any]) -> str:
    """Return a text whose documents are *values*. It keeps the comments and the layout of *text* where it can."""
    # Anchors, merge keys and repeated keys make a text differ from its values.
    with suppress(yaml.YAMLError, LookupError, ValueError):
        edited = _Editor(text).with_documents(values)
        if [document.value for document in documents_of(edited)] == list(values):
            return edited
    return _SEPARATOR.join(f"{as_block(value)}\n" for value in values)


class _Dumper(yaml.SafeDumper):
    """Indents lists and writes long texts as the lessons do."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)

    def ignore_aliases(self, data: Any) -> bool:
        return True

    def represent_scalar(self, tag: str, value: Any, style: str | None = None) -> yaml.ScalarNode:
        return super().represent_scalar(tag, value, "|" if "\n" in value else style)


def _dump(value: Any, *, is_flow: bool) -> str:
    return yaml.dump(
        value, Dumper=_Dumper, default_flow_style=is_flow, sort_keys=False, width=math.inf, allow_unicode=True
    ).removesuffix("\n")


def as_block(value: Any, column: int = 0) -> str:
    """Return a list or a mapping as lines that begin at a column. The first line is not indented."""
    return _dump(value, is_flow=False).replace("\n", "\n" + " " * column)


def _as_flow(value: Any) -> str:
    """Return the entries of a list or a mapping on one line, without the brackets."""
    return _dump(value, is_flow=True)[1:-1]


@lru_cache(maxsize=16)
def _nodes(text: str) -> list[yaml.Node]:
    return [node for node in yaml.compose_all(text, yaml.SafeLoader) if not node.tag.endswith(":null")]


def _is_block(node: yaml.Node) -> bool:
    return isinstance(node, yaml.CollectionNode) and not node.flow_style


class _Entry(NamedTuple):
    """The text of an entry of a list or a mapping, and its earlier index if it is not new."""

    text: str
    origin: int | None = None


class _Editor:
    def __init__(self, text: str) -> None:
        self._text = text

    def with_documents(self, values: Sequence[Any]) -> str:
        nodes = _nodes(self._text)
        old = [document.value for document in documents_of(self._text)]
        spans = [(node.start_mark.index, self._end(node)) for node in nodes]
        partners = pair(values, old)
        entries = []
        for index, value in enumerate(values):
            origin = partners.get(index)
            kept = None if origin is None else self._in_place(nodes[origin], old[origin], value, is_in_flow=False)
            entries.append(_Entry(kept or as_block(value), origin))
        body = self._joined(entries, spans, f"\n{_SEPARATOR}")
        return self._text[: spans[0][0]] + body + self._text[spans[-1][1] :]

    def _end(self, node: yaml.Node) -> int:
        """Return the index after a node. A block includes the comment on its last line."""
        if not _is_block(node):
            return len(self._text[: node.end_mark.index].rstrip("\n"))
        last = node.value[-1]
        return self._line_end(last[1] if isinstance(last, tuple) else last)

    def _line_end(self, node: yaml.Node) -> int:
        return f"{self._text}\n".index("\n", self._end(node))

    def _in_place(self, node: yaml.Node, old: Any, new: Any, *, is_in_flow: bool) -> str | None:
        """Return the new text of a node, or None if its key or its hyphen must be written again too."""
        if repr(old) == repr(new):
            return self._text[node.start_mark.index : self._end(node)]
        if old and new and isinstance(old, dict) and isinstance(new, dict):
            return self._mapping(node, old, new)
        if old and new and isinstance(old, list) and isinstance(new, list):
            return self._sequence(node, old, new)
        if is_in_flow:
            return _as_flow([new])
        is_one_line = not isinstance(new, dict | list) and "\n" not in str(new)
        if not (is_one_line and isinstance(node, yaml.ScalarNode) and node.value):
            return None
        if node.style == '"' and isinstance(new, str):
            return json.dumps(new, ensure_ascii=False)
        return as_block([new]).removeprefix("- ")

    def _mapping(self, node: yaml.Node, old: dict[str, Any], new: dict[str, Any]) -> str:
        added = [key for key in new if key not in old]
        spans = [(key.start_mark.index, self._entry_end(node, value)) for key, value in node.value]
        entries = []
        for index, (key, (key_node, value_node)) in enumerate(zip(old, node.value, strict=True)):
            if key not in new and not added:
                continue
            # A new key takes the place of one that is removed, as it does when a learner renames it.
            name = key if key in new else added.pop(0)
            text = self._entry(node, value_node, spans[index], old[key], new[name])
            if text is not None and name != key:
                text = name + text[key_node.end_mark.index - key_node.start_mark.index :]
            entries.append(_Entry(text or self._written(node, {name: new[name]}), index))
        entries += [_Entry(self._written(node, {key: new[key]})) for key in added]
        return self._collection(node, entries, spans)

    def _sequence(self, node: yaml.Node, old: list[Any], new: list[Any]) -> str:
        spans = []
        for item in node.value:
            start = item.start_mark.index
            spans.append((self._text.rindex("-", 0, start) if _is_block(node) else start, self._entry_end(node, item)))
        partners = pair(new, old)
        entries = []
        for index, value in enumerate(new):
            origin = partners.get(index)
            text = None if origin is None else self._entry(node, node.value[origin], spans[origin], old[origin], value)
            entries.append(_Entry(text or self._written(node, [value]), origin))
        return self._collection(node, entries, spans)

    def _entry_end(self, parent: yaml.Node, node: yaml.Node) -> int:
        return self._line_end(node) if _is_block(parent) else self._end(node)

    def _entry(self, parent: yaml.Node, node: yaml.Node, span: tuple[int, int], old: Any, new: Any) -> str | None:
        """Return the text of an entry with another value, or None if it must be written again."""
        value = self._in_place(node, old, new, is_in_flow=not _is_block(parent))
        if value is None:
            return None
        return self._text[span[0] : node.start_mark.index] + value + self._text[self._end(node) : span[1]]

    def _written(self, parent: yaml.Node, entry: Any) -> str:
        """Return the only entry of a list or a mapping in the style of *parent*."""
        return as_block(entry, parent.start_mark.column) if _is_block(parent) else _as_flow(entry)

    def _collection(self, node: yaml.Node, entries: Sequence[_Entry], spans: Sequence[tuple[int, int]]) -> str:
        separator = "\n" + " " * node.start_mark.column if _is_block(node) else ", "
        opening = self._text[node.start_mark.index : spans[0][0]]
        closing = self._text[spans[-1][1] : self._end(node)]
        return opening + self._joined(entries, spans, separator) + closing

    def _joined(self, entries: Sequence[_Entry], spans: Sequence[tuple[int, int]], separator: str) -> str:
        """Join entries. One that was there before keeps the comments and blank lines above it."""
        text = entries[0].text
        for entry in entries[1:]:
            above = self._text[spans[entry.origin - 1][1] : spans[entry.origin][0]] if entry.origin else separator
            text += above + entry.text
        return text
