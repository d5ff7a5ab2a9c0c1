"""Non-recursive conversion of YAML events to plain data with source positions.

PyYAML's parser (the C version, if installed) produces the events, and values are built as go-yaml v2 builds them for
kubectl. Limits on depth, size and aliases protect against malicious input.
"""

import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any, cast

import yaml
from yaml.reader import ReaderError
from yaml.scanner import ScannerError

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery import yaml_scalars
from k8scourse.kube.machinery.go_format import go_float, go_quote

# Far above any real manifest, but low enough to fail quickly.
MAX_DEPTH = 200
MAX_NODES = 300_000
MAX_ALIAS_NODES = 100_000
MAX_ALIAS_CHARACTERS = 3 * 1024 * 1024
"""The text that aliases may repeat in all documents of a file. A collection counts as one character."""
_MAX_ESCAPED_QUOTES = 50

_MERGE_TAG = "tag:yaml.org,2002:merge"
# Only the loader's event API is used. The C loader is ten times faster and has go-yaml's error messages.
_PARSER: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_OPEN = object()
"""Marks an anchor whose value is still being parsed. An alias to it would be circular."""

# A position is (line, column, children), zero-based and relative to the parsed text. The children of a mapping are
# {key: (key line, key column, value position)}, and those of a sequence are a list of positions.
PositionTree = tuple[int, int, Any]


class ComposeError(K8sCourseError):
    """Invalid YAML at a zero-based line and column. *prefix* is go-yaml's "line N: " prefix, if any."""

    def __init__(self, message: str, line: int, column: int, *, prefix: str = "", yaml_error: bool = True) -> None:
        super().__init__(message)
        self.message, self.line, self.column = message, line, column
        self.kubectl_text = f"error converting YAML to JSON: {'yaml: ' if yaml_error else ''}{prefix}{message}"


@dataclass(slots=True)
class _Frame:
    """A collection under construction. For a mapping, `key` is the most recently read key."""

    value: Any
    place: PositionTree
    anchor: str | None
    nodes_before: int
    characters_before: int
    key: Any = None
    key_place: PositionTree | None = None
    merging: bool = False


@dataclass(slots=True)
class Repeated:
    """Counts the characters that aliases have repeated in the documents of one file."""

    characters: int = 0


def compose(
    text: str, *, as_written: bool = False, repeated: Repeated | None = None
) -> tuple[Any, PositionTree] | None:
    """Return the value and positions of the first document in *text*, or None if there is none.

    With *as_written*, scalars such as `no` and `1.0` remain strings. Raises ComposeError. Follows go-yaml v2
    (decode.go) and sigs.k8s.io/yaml (convertToJSONableObject).
    """
    with syntax_errors(text):
        return _compose_with_escaped_quotes(text, as_written, repeated)


@contextmanager
def syntax_errors(text: str) -> Iterator[None]:
    """Turn the errors that PyYAML raises about *text* into ComposeError."""
    try:
        yield
    except ReaderError as error:
        raise ComposeError("control characters are not allowed", *_control_character(text)) from error
    except yaml.MarkedYAMLError as error:
        raise _syntax_error(error) from error


def _compose_with_escaped_quotes(
    text: str, as_written: bool, repeated: Repeated | None
) -> tuple[Any, PositionTree] | None:
    r"""Accept `\'` in double-quoted strings, as go-yaml does. Only the parser can tell where these strings are."""
    for _ in range(_MAX_ESCAPED_QUOTES):
        try:
            return Composer(text, as_written, repeated).run()
        except ScannerError as error:
            if error.problem_mark is None or not (error.problem or "").startswith("found unknown escape"):
                raise
            # The C parser points at the backslash, and the Python parser at the character after it.
            start = text.find("\\'", error.problem_mark.index - 1, error.problem_mark.index + 2)
            if start < 0:
                raise
            text = text[:start] + text[start + 1 :]
    return Composer(text, as_written, repeated).run()


_TOO_DEEP = "exceeded maximum nesting depth"
"""libyaml reads ahead, so it can reach its own limit before MAX_DEPTH is checked."""


def _control_character(text: str) -> tuple[int, int]:
    # The ReaderError has no line or column, so search for the character.
    index = next((index for index, sign in enumerate(text) if sign < " " and sign not in "\t\r\n"), 0)
    before = text[:index]
    return before.count("\n"), index - (before.rfind("\n") + 1)


def _syntax_error(error: yaml.MarkedYAMLError) -> ComposeError:
    mark = error.problem_mark or error.context_mark
    line, column = (mark.line, mark.column) if mark else (0, 0)
    if error.problem == _TOO_DEEP:
        return ComposeError(f"exceeded max depth of {MAX_DEPTH}", line, column)
    # Match kubectl's line numbers: go-yaml counts from 1 for scanner errors and from 0 for parser errors, and omits
    # line 0 (decode.go, fail).
    number = line
    if line and isinstance(error, ScannerError):
        number += 1
    elif not line and error.context_mark:
        number = error.context_mark.line
    message = _problem(error)
    return ComposeError(message, line, column, prefix=f"line {number}: " if number else "")


# Translate the messages of PyYAML's pure Python parser to those of libyaml and go-yaml.
_PROBLEMS = (
    (r"mapping values are not allowed here", "mapping values are not allowed in this context"),
    (r"found character '\\t' that cannot start any token", "found a tab character that violates indentation"),
    (r"found character .* that cannot start any token", "found character that cannot start any token"),
    (r"expected ',' or '(.)', but got .*", r"did not find expected ',' or '\1'"),
    (r"found unknown escape character .*", "found unknown escape character"),
    (r"found incompatible YAML document .*", "found incompatible YAML document"),
    (r"expected '<document start>', but found .*", "did not find expected <document start>"),
    (r"expected the node content, but found .*", "did not find expected node content"),
    (
        r"expected alphabetic or numeric character, but found .*",
        "did not find expected alphabetic or numeric character",
    ),
    (r"expected <block end>, but found .*", "did not find expected key"),
)


def _problem(error: yaml.MarkedYAMLError) -> str:
    message = error.problem or "unknown problem parsing YAML content"
    if error.context == "while parsing a block collection" and message.startswith("expected <block end>"):
        return "did not find expected '-' indicator"
    for pattern, replacement in _PROBLEMS:
        if re.fullmatch(pattern, message):
            return re.sub(pattern, replacement, message)
    return message


class Composer:
    """Builds the values of *text*. Each call of `run` returns the next document."""

    def __init__(self, text: str, as_written: bool = False, repeated: Repeated | None = None) -> None:
        self.parser = _PARSER(text)
        self.as_written = as_written
        self.stack: list[_Frame] = []
        self.anchors: dict[str, Any] = {}
        self.nodes = 0
        self.alias_nodes = 0
        self.characters = 0
        self.repeated = repeated or Repeated()

    def run(self) -> tuple[Any, PositionTree] | None:
        # Avoid an attribute lookup for each event.
        get_event = self.parser.get_event
        while True:
            event = get_event()
            if isinstance(event, yaml.ScalarEvent):
                done = self.scalar(event)
            elif isinstance(event, yaml.MappingStartEvent | yaml.SequenceStartEvent):
                self.open(event)
                continue
            elif isinstance(event, yaml.CollectionEndEvent):
                done = self.close()
            elif isinstance(event, yaml.AliasEvent):
                done = self.alias(event)
            elif isinstance(event, yaml.StreamEndEvent) or event is None:
                return None
            else:
                # Skip the stream and document start events.
                continue
            if done is not None:
                # Validate the end of the document, ignoring anything after it.
                get_event()
                return done

    def count(self, mark: Any, nodes: int = 1) -> None:
        self.nodes += nodes
        if self.nodes > MAX_NODES:
            raise ComposeError(f"document has more than {MAX_NODES} values", mark.line, mark.column)

    def open(self, event: Any) -> None:
        mark = event.start_mark
        if len(self.stack) >= MAX_DEPTH:
            raise ComposeError(f"exceeded max depth of {MAX_DEPTH}", mark.line, mark.column)
        mapping = isinstance(event, yaml.MappingStartEvent)
        place = (mark.line, mark.column, {} if mapping else [])
        if event.anchor is not None:
            self.anchors[event.anchor] = _OPEN
        self.stack.append(_Frame({} if mapping else [], place, event.anchor, self.nodes, self.characters))
        self.characters += 1
        self.count(mark)

    def close(self) -> tuple[Any, PositionTree] | None:
        frame = self.stack.pop()
        if frame.anchor is not None:
            # Store the size, because an alias counts as its expanded value.
            size = self.nodes - frame.nodes_before, self.characters - frame.characters_before
            self.anchors[frame.anchor] = (frame.value, frame.place, *size)
        return self.add(frame.value, frame.place)

    def alias(self, event: Any) -> tuple[Any, PositionTree] | None:
        mark, name = event.start_mark, event.anchor
        if name not in self.anchors:
            raise ComposeError(f"unknown anchor '{name}' referenced", mark.line, mark.column)
        if self.anchors[name] is _OPEN:
            raise ComposeError(f"anchor '{name}' value contains itself", mark.line, mark.column)
        value, place, nodes, characters = self.anchors[name]
        self.alias_nodes += nodes
        self.nodes += nodes
        # go-yaml's protection against alias bombs (decode.go).
        share = self.alias_nodes / self.nodes
        if self.alias_nodes > MAX_ALIAS_NODES or (self.alias_nodes > 100 and self.nodes > 1000 and share > 0.99):
            raise ComposeError("document contains excessive aliasing", mark.line, mark.column)
        self.characters += characters
        self.repeated.characters += characters
        if self.repeated.characters > MAX_ALIAS_CHARACTERS:
            raise ComposeError(f"aliases repeat more than {MAX_ALIAS_CHARACTERS:,} characters", mark.line, mark.column)
        # The alias has its own position, but its children keep the anchor's positions.
        return self.add(value, (mark.line, mark.column, place[2]))

    def scalar(self, event: Any) -> tuple[Any, PositionTree] | None:
        mark = event.start_mark
        self.count(mark)
        place = (mark.line, mark.column, None)
        frame = self.stack[-1] if self.stack else None
        value = self.scalar_value(event, mark)
        characters = len(event.value) or 1
        self.characters += characters
        if event.anchor is not None:
            self.anchors[event.anchor] = (value, place, 1, characters)
        # `<<` is special only as a key.
        if frame is not None and frame.key_place is None and type(frame.value) is dict:
            if event.value == "<<" and (event.implicit[0] or event.tag == _MERGE_TAG):
                frame.merging, frame.key_place = True, place
                return None
        # Only values become JSON numbers; `_key_text` converts keys.
        elif type(value) is float:
            value = _json_number(value, mark)
        elif type(value) is int and value > yaml_scalars.INT64_MAX:
            value = float(value)
        return self.add(value, place)

    def scalar_value(self, event: Any, mark: Any) -> Any:
        if self.as_written:
            return event.value
        if event.tag is None:
            return yaml_scalars.resolve(event.value)[1] if event.implicit[0] else event.value
        try:
            return yaml_scalars.resolve_tagged(event.tag, event.value)[1]
        except yaml_scalars.ScalarError as error:
            raise ComposeError(str(error), mark.line, mark.column) from error

    def add(self, value: Any, place: PositionTree) -> tuple[Any, PositionTree] | None:
        """Add a completed value to its parent collection, or return it if it is the document root."""
        if not self.stack:
            return value, place
        frame = self.stack[-1]
        # An exact type check is fastest, and subclasses cannot occur.
        if type(frame.value) is list:
            frame.value.append(value)
            frame.place[2].append(place)
        elif frame.key_place is None:
            if isinstance(value, dict | list):
                raise ComposeError(f"invalid map key: {_go_syntax(value)}", place[0], place[1])
            frame.key, frame.key_place = value, place
        elif frame.merging:
            _merge(frame, value, place)
            frame.merging, frame.key_place = False, None
        else:
            key_place = frame.key_place
            # A large export repeats the same keys thousands of times. Shared ones save memory and speed up lookups.
            key = sys.intern(frame.key) if type(frame.key) is str else _key_text(frame.key, value, key_place)
            frame.value[key] = value
            frame.place[2][key] = (key_place[0], key_place[1], place)
            frame.key_place = None
        return None


def _merge(frame: _Frame, value: Any, place: PositionTree) -> None:
    """Merge mappings into the frame's; fields read before `<<` are overridden too, as go-yaml v2 does."""
    sources = [(value, place)] if isinstance(value, dict) else []
    if isinstance(value, list):
        sources = list(zip(value, cast("list[PositionTree]", place[2]), strict=True))
    if not (isinstance(value, dict | list) and all(isinstance(source, dict) for source, _ in sources)):
        raise ComposeError("map merge requires map or sequence of maps as the value", place[0], place[1])
    # The first source takes precedence, so apply it last.
    for source, source_place in reversed(sources):
        frame.value.update(source)
        frame.place[2].update(source_place[2])


def _json_number(value: float, mark: Any) -> int | float:
    """Return the number after a JSON round trip, which turns 2.0 into the integer 2."""
    if value != value or value in (float("inf"), float("-inf")):
        raise ComposeError(f"json: unsupported value: {go_float(value)}", mark.line, mark.column, yaml_error=False)
    return int(value) if value.is_integer() and abs(value) < 2**63 else value


def _key_text(key: Any, value: Any, place: PositionTree) -> str:
    if isinstance(key, bool):
        return "true" if key else "false"
    if isinstance(key, float):
        return {"+Inf": ".inf", "-Inf": "-.inf", "NaN": ".nan"}.get(go_float(key), go_float(key))
    if isinstance(key, int) and key <= yaml_scalars.INT64_MAX:
        return str(key)
    kind = "%!s(<nil>)" if key is None else "uint64"
    shown = "<nil>" if key is None else hex(key)
    message = f"unsupported map key of type: {kind}, key: {shown}, value: {_go_syntax(value)}"
    raise ComposeError(message, place[0], place[1], yaml_error=False)


def _go_syntax(value: Any) -> str:
    """Format a decoded value like Go's `%#v`."""
    if isinstance(value, dict):
        # Go sorts the keys when it prints a map.
        pairs = ", ".join(f"{_go_syntax(key)}:{_nested(item)}" for key, item in sorted(value.items()))
        return f"map[interface {{}}]interface {{}}{{{pairs}}}"
    if isinstance(value, list):
        return f"[]interface {{}}{{{', '.join(map(_nested, value))}}}"
    if isinstance(value, str):
        return go_quote(value)
    if isinstance(value, bool):
        return "true" if value else "false"
    return "<nil>" if value is None else str(value)


def _nested(value: Any) -> str:
    return "interface {}(nil)" if value is None else _go_syntax(value)
