"""Changes the values in a YAML file and keeps the rest of its text, so that a diff shows only the edit.

The editor walks the old values, the new values and the parser's nodes together. It copies the text of whatever is
unchanged, and writes a new entry in the style of its parent. The result is read again, and is used only if it has the
wanted values.

    >>> print(with_documents("ports: [80]  # HTTP\\n", [{"ports": [80, 443], "type": "NodePort"}]), end="")
    ports: [80, 443]  # HTTP
    type: NodePort
"""

import json
import math
import re
from collections.abc import Sequence
from contextlib import suppress
from functools import cached_property, lru_cache
from itertools import pairwise
from typing import Any, NamedTuple

import yaml

from k8scourse.analysis.differences import pair
from k8scourse.kube.machinery.fieldpath import MISSING, Path
from k8scourse.kube.machinery.yaml import ManifestError, read_documents

TRAILING_COMMENT = re.compile(r"""\s+#[^"']*$""")
_SEPARATOR = "---\n"
_MAX_LIST_COLUMNS = 42
"""What the editor beside a lesson shows on a laptop. A longer list gets a line for each item."""


def with_documents(text: str, values: Sequence[Any]) -> str:
    """Return a text whose documents are *values*. It keeps the comments and the layout of *text* where it can."""
    return edited(text, values) or _SEPARATOR.join(f"{as_block(value)}\n" for value in values)


def edited(text: str, values: Sequence[Any], mark: str = "") -> str | None:
    """Return *text* with *values* as its documents, or None if its layout cannot be kept.

    Args:
        text: The file.
        values: Its new documents.
        mark: A comment for each new or changed entry.
    """
    # Anchors, merge keys and repeated keys make a text differ from its values.
    with suppress(yaml.YAMLError, ManifestError, LookupError, ValueError):
        result = _Editor(text, mark).with_documents(values) if values else ""
        if [document.value for document in read_documents(result)] == list(values):
            return result
    return None


class EntryLines(NamedTuple):
    """The whole lines of a field or a list item, which can be replaced without reading the file again.

    Attributes:
        path: The entry's path.
        start: The first line, counted from 0.
        end: The line after the last. It equals `start` if the entry does not exist.
        prefix: What stands before its key or its hyphen.
        comment: The comment on its first line, with the spaces before it.
    """

    path: Path
    start: int
    end: int
    prefix: str
    comment: str = ""

    def with_value(self, value: Any) -> list[str]:
        """Return the lines for another value, which is MISSING to remove the entry."""
        if value is MISSING:
            # The first field of an item shares its line with the hyphen, which the other fields still need.
            return [self.prefix.rstrip()] if self.prefix.strip() else []
        key = self.path[-1]
        first, *others = as_block([value] if isinstance(key, int) else {key: value}, len(self.prefix)).split("\n")
        return [f"{self.prefix}{first}{self.comment}", *others]


def entry_lines(text: str, document: int, path: Path) -> EntryLines | None:
    """Return the lines of a field, or of the parent that must be written with it: one that is absent or inline.

    Returns None if the document, counted from 0, is not written in block style.
    """
    with suppress(yaml.YAMLError, LookupError):
        return _Editor(text).entry_lines(_nodes(text)[document], path)
    return None


class _Dumper(yaml.SafeDumper):
    """Writes YAML as the lessons do, with indented lists, double quotes, and long texts as blocks."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)

    def ignore_aliases(self, data: Any) -> bool:
        return True

    def choose_scalar_style(self) -> str:
        return super().choose_scalar_style().replace("'", '"')

    def represent_scalar(self, tag: str, value: Any, style: str | None = None) -> yaml.ScalarNode:
        return super().represent_scalar(tag, value, "|" if "\n" in value else style)


class _CompactDumper(_Dumper):
    """Writes a field's list of plain values on a single line."""

    def represent_mapping(self, tag: str, mapping: Any, flow_style: bool | None = None) -> yaml.MappingNode:
        node = super().represent_mapping(tag, mapping, flow_style)
        for _, value in node.value:
            if isinstance(value, yaml.SequenceNode):
                value.flow_style = all(isinstance(item, yaml.ScalarNode) and not item.style for item in value.value)
        return node


class _KubectlDumper(_Dumper):
    """Writes the hyphens of a list directly below its key."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        yaml.SafeDumper.increase_indent(self, flow, indentless)


def _dump(value: Any, dumper: type[_Dumper], *, is_flow: bool = False) -> str:
    return yaml.dump(
        value, Dumper=dumper, default_flow_style=is_flow, sort_keys=False, width=math.inf, allow_unicode=True
    ).removesuffix("\n")


def as_block(value: Any, column: int = 0) -> str:
    """Return a list or a mapping as lines that begin at a column. The first line is not indented."""
    text = _dump(value, _CompactDumper)
    if "\n" not in text and column + len(text) > _MAX_LIST_COLUMNS:
        text = _dump(value, _Dumper)
    return text.replace("\n", "\n" + " " * column)


def _as_flow(value: Any) -> str:
    """Return the entries of a list or a mapping on one line, without the brackets."""
    return _dump(value, _Dumper, is_flow=True)[1:-1]


class _Loader(yaml.SafeLoader):
    """Gives an alias a node at its own place, and not the node of its anchor."""

    def compose_node(self, parent: yaml.Node | None, index: Any) -> Any:
        if not self.check_event(yaml.AliasEvent):
            return super().compose_node(parent, index)
        alias = self.get_event()
        return yaml.ScalarNode("alias", alias.anchor, alias.start_mark, alias.end_mark)


@lru_cache(maxsize=16)
def _nodes(text: str) -> list[yaml.Node]:
    return [node for node in yaml.compose_all(text, _Loader) if not node.tag.endswith(":null")]


def _is_block(node: yaml.Node) -> bool:
    return isinstance(node, yaml.CollectionNode) and not node.flow_style


class _Entry(NamedTuple):
    """The text of an entry of a list or a mapping, and its earlier index if it is not new."""

    text: str
    origin: int | None = None


class _Editor:
    def __init__(self, text: str, mark: str = "") -> None:
        self._text = text
        self._mark = mark and f"  {mark}"

    def entry_lines(self, node: yaml.Node, path: Path, depth: int = 0) -> EntryLines | None:
        if not _is_block(node) or self._text[node.start_mark.index] == "&":
            return None
        is_mapping = isinstance(node, yaml.MappingNode)
        keys: Sequence[Any] = [key.value for key, _ in node.value] if is_mapping else list(range(len(node.value)))
        own_path = path[: depth + 1]
        spans = self._spans(node)
        if path[depth] not in keys:
            line = self._text.count("\n", 0, spans[-1][1]) + 1
            return EntryLines(own_path, line, line, " " * node.start_mark.column)
        index = keys.index(path[depth])
        value = node.value[index][1] if is_mapping else node.value[index]
        if own_path != path and (inner := self.entry_lines(value, path, depth + 1)):
            return inner
        start, end = spans[index]
        lines_before = self._text[:start].split("\n")
        own_lines = self._text[start:end].split("\n")
        comment = TRAILING_COMMENT.search(own_lines[0])
        line = len(lines_before) - 1
        return EntryLines(own_path, line, line + len(own_lines), lines_before[-1], comment[0] if comment else "")

    def with_documents(self, values: Sequence[Any]) -> str:
        nodes = _nodes(self._text)
        old = [document.value for document in read_documents(self._text)]
        spans = [(node.start_mark.index, self._end(node)) for node in nodes]
        partners = pair(values, old)
        entries = []
        for index, value in enumerate(values):
            origin = partners.get(index)
            kept = None if origin is None else self._in_place(nodes[origin], old[origin], value, is_in_flow=False)
            entries.append(_Entry(kept or as_block(value), origin))
        body = self._joined(entries, spans, f"\n{_SEPARATOR}")
        # The comments above a document go where it goes.
        first = entries[0].origin or 0
        head = self._text[: spans[first][0]]
        if first:
            head = re.split(r"(?m)^---.*\n", head)[-1]
        return head + body + self._text[spans[-1][1] :]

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
        if old and new and isinstance(node, yaml.MappingNode) and isinstance(new, dict):
            return self._mapping(node, old, new)
        if old and new and isinstance(node, yaml.SequenceNode) and isinstance(new, list):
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
        spans = self._spans(node)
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
        spans = self._spans(node)
        partners = pair(new, old)
        entries = []
        for index, value in enumerate(new):
            origin = partners.get(index)
            text = None if origin is None else self._entry(node, node.value[origin], spans[origin], old[origin], value)
            entries.append(_Entry(text or self._written(node, [value]), origin))
        return self._collection(node, entries, spans)

    def _spans(self, node: yaml.Node) -> list[tuple[int, int]]:
        """Return where each entry of a list or a mapping begins and ends, with its hyphen or its key."""
        if isinstance(node, yaml.MappingNode):
            return [(key.start_mark.index, self._entry_end(node, value)) for key, value in node.value]
        spans = []
        for item in node.value:
            start = item.start_mark.index
            spans.append((self._text.rindex("-", 0, start) if _is_block(node) else start, self._entry_end(node, item)))
        return spans

    def _entry_end(self, parent: yaml.Node, node: yaml.Node) -> int:
        return self._line_end(node) if _is_block(parent) else self._end(node)

    def _entry(self, parent: yaml.Node, node: yaml.Node, span: tuple[int, int], old: Any, new: Any) -> str | None:
        """Return the text of an entry with another value, or None if it must be written again."""
        value = self._in_place(node, old, new, is_in_flow=not _is_block(parent))
        if value is None:
            return None
        comment = self._text[self._end(node) : span[1]]
        if old != new and _is_block(parent) and not _is_block(node) and self._mark not in comment:
            comment = self._mark + comment
        return self._text[span[0] : node.start_mark.index] + value + comment

    def _written(self, parent: yaml.Node, entry: Any) -> str:
        """Return the only entry of a list or a mapping in the style of *parent*."""
        if not _is_block(parent):
            return _as_flow(entry)
        column = parent.start_mark.column
        text = as_block(entry, column)
        if self._is_like_kubectl:
            text = _dump(entry, _KubectlDumper).replace("\n", "\n" + " " * column)
        first, *others = text.split("\n")
        return "\n".join([first + self._mark, *others])

    @cached_property
    def _is_like_kubectl(self) -> bool:
        """Whether the file has a list that is not indented. The scanner begins no block for such a list."""
        kinds = map(type, yaml.scan(self._text))
        return (yaml.ValueToken, yaml.BlockEntryToken) in pairwise(kinds)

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
