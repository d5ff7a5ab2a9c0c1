"""Parses YAML and JSON manifests with source positions, and serializes YAML, as kubectl does.

`read_documents` splits documents like kubectl's decoder, resolves scalars like sigs.k8s.io/yaml (`y` is a boolean,
`12:30` a string, `1e3` a number), and records the line and column of every key and value. The last duplicate key wins.

Source: k8s.io/apimachinery, pkg/util/yaml/decoder.go.
"""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, Any, NamedTuple

from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.indentation import indentation_hint
from k8scourse.kube.machinery.manifest_error import ManifestError
from k8scourse.kube.machinery.yaml_writer import dump_yaml

if TYPE_CHECKING:
    from k8scourse.kube.machinery.yaml_composer import PositionTree, Repeated

__all__ = ["MAX_CHARACTERS", "Document", "ManifestError", "Position", "Positions", "dump_yaml", "read_documents"]

MAX_CHARACTERS = 3 * 1024 * 1024
"""The maximum size of one document, equal to the API server's request body limit."""

# JSON numbers of this size overflow Go's int64 and become floats.
_JSON_NUMBER_LIMIT = 2**63
_PathSegments = tuple[str | int, ...]


class Position(NamedTuple):
    """A 1-based line and column in the whole input."""

    line: int
    column: int


@dataclass(frozen=True)
class Positions:
    """The positions of a document's keys and values. Paths are tuples of field names and list indexes."""

    tree_or_json: PositionTree | str
    """A JSON text is parsed again only if a position is needed, because that is slower than reading its values."""
    first_line: int = 1
    """The line on which the document starts. Stored positions are relative to it."""

    @cached_property
    def place(self) -> PositionTree:
        """The position of the root value, with those of its children."""
        return _json_positions(self.tree_or_json) if isinstance(self.tree_or_json, str) else self.tree_or_json

    def key(self, path: _PathSegments) -> Position | None:
        """Return the position of the key (or list item) at *path*, or None if it is absent."""
        parent = self._find(path[:-1]) if path else None
        if parent is None:
            return None
        # Only mappings have key positions.
        if isinstance(parent[2], dict) and path[-1] in parent[2]:
            return self._position(parent[2][path[-1]])
        return self.value(path)

    def value(self, path: _PathSegments) -> Position | None:
        """Position of the value at *path*, or None when it is not in the text."""
        place = self._find(path)
        return None if place is None else self._position(place)

    def nearest(self, path: _PathSegments) -> Position:
        """Position of the field at *path*, or of the nearest field above it that is in the text."""
        for length in range(len(path), 0, -1):
            position = self.key(path[:length])
            if position is not None:
                return position
        return self._position(self.place)

    @property
    def first(self) -> Position:
        """The position of the root value."""
        return self._position(self.place)

    def below(self, path: _PathSegments) -> Positions:
        """Return the positions relative to the value at *path*, or these positions if it is absent."""
        place = self._find(path)
        return self if place is None else Positions(place, self.first_line)

    def _find(self, path: _PathSegments) -> PositionTree | None:
        place = self.place
        for segment in path:
            children = place[2]
            # A value's position is nested inside that of its key.
            if isinstance(children, dict) and segment in children:
                place = children[segment][2]
            elif isinstance(children, list) and isinstance(segment, int) and 0 <= segment < len(children):
                place = children[segment]
            else:
                return None
        return place

    def _position(self, place: Any) -> Position:
        return Position(place[0] + self.first_line, place[1] + 1)


@dataclass(frozen=True, slots=True)
class Document:
    """A parsed document with its source name, positions and 1-based starting line."""

    value: Any
    source: str
    positions: Positions = field(repr=False)
    line: int

    def part(self, path: _PathSegments) -> Document:
        """Return the subdocument at *path*, such as an item of a List, keeping its source positions."""
        if not path:
            return self
        positions = self.positions.below(path)
        return Document(get_path(self.value, path), self.source, positions, positions.first.line)


def read_documents(text: str, source: str = "<text>", *, as_written: bool = False) -> list[Document]:
    """Parse YAML or JSON *text* into documents, skipping empty ones as kubectl does.

    Values are JSON data, and integers beyond 64 bits become floats. With *as_written*, all scalars remain strings.
    Raises ManifestError for invalid input, and fails fast on malicious input: more than 200 nesting levels, alias
    bombs, or a document longer than MAX_CHARACTERS.
    """
    # Strip the byte order mark that some Windows editors add.
    text = text.removeprefix("\ufeff")
    _reject_surrogates(text, source)
    # Like kubectl, try JSON first if the input starts with a brace (GuessJSONStream).
    if text.lstrip().startswith("{") and not as_written:
        return list(_json_documents(text, source))
    return list(_yaml_documents(_chunks(text, source), source, as_written))


def _check_length(text: str, line: int, source: str) -> None:
    if len(text) > MAX_CHARACTERS:
        message = f"document has {len(text)} characters, more than {MAX_CHARACTERS}"
        raise ManifestError(source, line, 1, message, remedy="split it, or remove some of its content")


def _reject_surrogates(text: str, source: str) -> None:
    try:
        text.encode()
    except UnicodeEncodeError as error:
        before = text[: error.start]
        column = error.start - before.rfind("\n")
        raise ManifestError(source, before.count("\n") + 1, column, "invalid Unicode character") from error


def _chunks(text: str, source: str) -> Iterator[tuple[str, int]]:
    """Split at lines that begin with `---`, which may be followed by a comment only; yield (chunk, first line).

    A separator at the start stays part of its chunk, so that lines count as kubectl counts them.
    """
    if "---" not in text:
        yield text, 1
        return
    lines: list[str] = []
    first = 1
    for number, line in enumerate(text.split("\n"), start=1):
        # An indented --- is part of a scalar.
        if line.startswith("---"):
            rest = line[3:].strip()
            if rest and not rest.startswith("#"):
                message = f"invalid Yaml document separator: {rest}"
                raise ManifestError(
                    source, number, 4, message, remedy="put --- on a line of its own", kubectl_text=message
                )
            if lines:
                yield "\n".join(lines) + "\n", first
                lines, first = [], number + 1
                continue
        lines.append(line)
    yield "\n".join(lines) + "\n", first


def _yaml_documents(chunks: Iterable[tuple[str, int]], source: str, as_written: bool = False) -> Iterator[Document]:
    from k8scourse.kube.machinery import yaml_composer  # Importing PyYAML is slow.

    repeated = yaml_composer.Repeated()
    for chunk, line in chunks:
        yield from _compose(chunk, line, source, as_written, repeated)


def _compose(text: str, first_line: int, source: str, as_written: bool, repeated: Repeated) -> Iterator[Document]:
    from k8scourse.kube.machinery import yaml_composer

    _check_length(text, first_line, source)
    if text and text[-1] != "\n":
        text += "\n"
    try:
        composed = yaml_composer.compose(text, as_written=as_written, repeated=repeated)
    except yaml_composer.ComposeError as error:
        remedy = indentation_hint(text.split("\n"), error.line, error.column, error.message)
        raise ManifestError(
            source,
            error.line + first_line,
            error.column + 1,
            error.message,
            remedy=remedy,
            kubectl_text=error.kubectl_text,
        ) from error
    # Skip chunks that are empty or contain only comments.
    if composed is not None and composed[0] is not None:
        value, place = composed
        yield Document(value, source, Positions(place, first_line), place[0] + first_line)


def _json_documents(text: str, source: str) -> Iterator[Document]:
    """Parse a stream of JSON objects, falling back to YAML if the first or second one is invalid."""
    decoder = json.JSONDecoder(parse_constant=_reject_constant, parse_int=_parse_int, parse_float=_parse_float)
    position, count = 0, 0
    while (start := _skip_space(text, position)) < len(text):
        line = text.count("\n", 0, start) + 1
        try:
            value, end = decoder.raw_decode(text, start)
        # Excessive nesting raises RecursionError.
        except (ValueError, RecursionError) as error:
            yield from _yaml_after_json(text, position, count, error, source)
            return
        if value is not None:
            _check_length(text[start:end], line, source)
            yield Document(value, source, Positions(text[start:end], line), line)
        position, count = end, count + 1


def _yaml_after_json(text: str, position: int, count: int, error: Exception, source: str) -> Iterator[Document]:
    json_error = _json_error(text, error, source, with_offset=count <= 1)
    # After two valid objects, kubectl no longer falls back to YAML.
    if count > 1:
        raise json_error from error
    rest = re.match(r"[^\S\n]*\n?", text[position:])
    position += rest.end() if rest else 0
    skipped = text.count("\n", 0, position)
    try:
        chunks = ((chunk, line + skipped) for chunk, line in _chunks(text[position:], source))
        documents = list(_yaml_documents(chunks, source))
    except ManifestError as yaml_error:
        # Keep errors about size limits. Otherwise, the JSON error is more informative.
        if yaml_error.kubectl_text.startswith(("error converting YAML to JSON: yaml: exceeded", "document has")):
            raise
        raise json_error from error
    yield from documents


def _json_positions(text: str) -> PositionTree:
    from k8scourse.kube.machinery import yaml_composer

    try:
        composed = yaml_composer.compose(text + "\n")
    except yaml_composer.ComposeError:
        # JSON that YAML cannot read (surrogate escapes) keeps the position of its start.
        composed = None
    return composed[1] if composed else (0, 0, None)


def _skip_space(text: str, position: int) -> int:
    while position < len(text) and text[position].isspace():
        position += 1
    return position


def _reject_constant(name: str) -> Any:
    raise ValueError(f"{name} is not JSON")


def _parse_int(digits: str) -> int | float:
    # int() rejects thousands of digits, but float() does not.
    if len(digits) > 20:
        return float(digits)
    number = int(digits)
    return number if -_JSON_NUMBER_LIMIT <= number < _JSON_NUMBER_LIMIT else float(number)


def _parse_float(digits: str) -> int | float:
    """Parse a JSON float. Whole numbers become integers, because kubectl sends them without a fraction."""
    number = float(digits)
    return int(number) if number.is_integer() and abs(number) < _JSON_NUMBER_LIMIT else number


_GO_JSON_PROBLEMS = {
    "Expecting ':' delimiter": "after object key",
    "Expecting property name enclosed in double quotes": "looking for beginning of object key string",
    "Illegal trailing comma before end of object": "looking for beginning of object key string",
    "Illegal trailing comma before end of array": "looking for beginning of value",
    "Expecting value": "looking for beginning of value",
    "Invalid control character at": "in string literal",
    "Invalid \\escape": "in string escape code",
    "Invalid \\uXXXX escape": "in \\u hexadecimal character escape",
}


def _json_error(text: str, error: Exception, source: str, *, with_offset: bool) -> ManifestError:
    """Convert a JSON error to Go's message (encoding/json, scanner.go), with the byte offset of the invalid
    character.
    """
    if not isinstance(error, json.JSONDecodeError):
        return ManifestError(source, 1, 1, "exceeded max depth", kubectl_text="exceeded max depth")
    # At the end of the input, Go reports only an unexpected EOF.
    if error.pos >= len(text.rstrip()) or error.msg.startswith("Unterminated string"):
        return ManifestError(
            source, error.lineno, error.colno, "unexpected end of JSON", remedy="close every { [ and \"",
            kubectl_text="unexpected EOF",
        )  # fmt: skip
    # The beginning of Python's message is enough: some of them end in details.
    problem = _GO_JSON_PROBLEMS.get(error.msg.split(":")[0], "")
    if error.msg.startswith("Expecting ':'"):
        problem = "after object key"
    elif error.msg.startswith("Expecting ','"):
        problem = "after array element" if _inside_array(text, error.pos) else "after object key:value pair"
    # Python reports the backslash, and Go the following character.
    position = error.pos + 1 if "escape" in problem else error.pos
    message = f"invalid character {_quoted(text[position : position + 1])} {problem}"
    offset = len(text[:position].encode()) + 1
    kubectl_text = f"json: offset {offset}: {message}" if with_offset else message
    return ManifestError(source, error.lineno, error.colno, message, kubectl_text=kubectl_text)


def _quoted(character: str) -> str:
    return {"'": r"'\''", '"': "'\"'"}.get(character) or repr(character)


def _inside_array(text: str, position: int) -> bool:
    """Whether the innermost bracket open at *position* is a list's."""
    brackets: list[str] = []
    # Match strings as single tokens so that brackets inside them are ignored.
    for token in re.finditer(r'"(?:[^"\\]|\\.)*"|[\[\]{}]', text[:position]):
        if token.group() in "[{":
            brackets.append(token.group())
        elif token.group() in "]}" and brackets:
            brackets.pop()
    return bool(brackets) and brackets[-1] == "["
