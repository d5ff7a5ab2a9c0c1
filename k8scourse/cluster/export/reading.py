"""Reads the files of an export, which are confidential and may be hostile. Credentials are masked here."""

import json
import re
from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple

from k8scourse.cluster.credentials.screening import screen
from k8scourse.cluster.export.messages import Place, error_about, log_line_about, without_messages
from k8scourse.host.encoding import EncodingError, decode_file
from k8scourse.host.export_files import REMEDY, ExportError, File, unpacked
from k8scourse.kube.machinery import yaml_composer
from k8scourse.simulation.engine import gc_paused

MAX_OBJECTS = 100_000
_MAX_VALUES = 20_000_000
"""The values in one YAML file, with its aliases expanded."""
_LOG_START, _LOG_END = "==== START logs for container ", "==== END logs for container "
"""`kubectl cluster-info dump` prints these around each log."""
_DUMP_END = re.compile(r"^Cluster info dumped to .*", re.MULTILINE)
_JSON_ITEM = re.compile(r"^ {8}\{$", re.MULTILINE)
"""The first line of an item in a list that kubectl has printed."""
_STARS = re.compile(r"(?<=[ \[])\*(?=\*\*)")
_STAR = "\U000f002a"
"""A private-use character. It hides from YAML the first star of a redacted value, which would begin an alias."""
_QUOTED_VALUE = re.compile(r"(invalid map key|unsupported map key|cannot decode|unknown anchor).*", re.DOTALL)
_SERVER_FIELDS = ("uid", "resourceVersion", "creationTimestamp")
_OPEN_END = re.compile(r'\n---\s*\Z|[^\n}\]"]\Z')

Progress = Callable[[str, float], None]
"""Is called with the name of a step, and the part of it that is done, from 0 to 1."""


class Item(NamedTuple):
    """What should be an object, and where it was found, such as "cluster.yaml:120"."""

    value: Any
    place: str


class Export(NamedTuple):
    """The content of an export."""

    items: tuple[Item, ...]
    lists: frozenset[tuple[str, str]]
    """The apiVersion and kind of the typed lists, such as a PodList. An empty one still shows what was exported."""
    masked_values: int = 0
    open_ended: str = ""
    """The name of a file that ends where more could have followed, such as after `---`."""
    failed: frozenset[str] = frozenset()
    """The resources that kubectl could not read, according to its errors in the files."""
    read: frozenset[Place] = frozenset()
    """The lists that kubectl has read, according to its log in the files."""

    @property
    def is_from_server(self) -> bool:
        """Whether an object has what only a cluster adds to a manifest."""
        objects = [item.value for item in self.items if item.value]
        return any(obj["metadata"].get(field) for obj in objects for field in _SERVER_FIELDS)

    def __repr__(self) -> str:
        return f"<Export of {len(self.items)} objects>"

    def to_json(self) -> bytes:
        """Return a file from which `read_export` reads the same content."""
        documents = [{"apiVersion": version, "kind": kind, "items": []} for version, kind in sorted(self.lists)]
        documents.append({"apiVersion": "v1", "kind": "List", "items": [item.value for item in self.items]})
        lines = [json.dumps(document, separators=(",", ":")) for document in documents]
        messages = [*map(log_line_about, sorted(self.read)), *map(error_about, sorted(self.failed))]
        return "\n".join([*messages, *lines]).encode()


def ignore_progress(_step: str, _done: float) -> None:
    """Show no progress."""


def read_export(files: Iterable[File], progress: Progress = ignore_progress, key: bytes = b"") -> Export:
    """Parse what kubectl has printed, and mask its credentials.

    Args:
        files: YAML or JSON from `kubectl get` or `kubectl cluster-info dump`, or ZIP archives of such files.
        progress: Is told how much of a large file has been read.
        key: Makes the placeholders equal to those of other files with this key.

    Returns:
        The objects, which are not validated yet.

    Raises:
        ExportError: If a file is too large, incomplete or not valid YAML or JSON, or if there is no object.
    """
    export = read_unmasked(files, progress)
    with gc_paused():
        screened = screen([item.value for item in export.items], key=key)
    items = tuple(Item(value, item.place) for value, item in zip(screened.objects, export.items, strict=True))
    return export._replace(items=items, masked_values=screened.masked_values)


def read_unmasked(files: Iterable[File], progress: Progress = ignore_progress) -> Export:
    """Do what `read_export` does, but keep all values. This is for course material, and for a caller that screens."""
    items: list[Item] = []
    lists: set[tuple[str, str]] = set()
    failed: set[str] = set()
    read: set[Place] = set()
    names = []
    open_ended = ""
    with gc_paused():
        for name, content in unpacked(files):
            names.append(name)
            text = without_messages(_text_of(name, content), failed, read)
            open_ended = name if _OPEN_END.search(text[-100:]) else open_ended
            for document in _documents(name, text, progress):
                items += _items_of(document, name, lists)
            if len(items) > MAX_OBJECTS:
                raise ExportError(f"{name}: An export can have at most {MAX_OBJECTS:,} objects. Export fewer kinds.")
    if not any(map(_is_object, items)):
        raise ExportError(f"{names[0] if names else 'The export'}: There is no Kubernetes object in it. {REMEDY}")
    objects = tuple(Item(_without_bookkeeping(item), item.place) for item in items)
    return Export(objects, frozenset(lists), open_ended=open_ended, failed=frozenset(failed), read=frozenset(read))


class _CutOffError(Exception):
    """A YAML list has lost its end. The argument is the line of its last item."""


class _AppendedError(Exception):
    """A YAML document runs into the next, whose fields would replace its own. The argument is a line of the next."""


class _Document(NamedTuple):
    value: Any
    line: int
    item_lines: list[int]
    """The first line of each entry in `items`, as far as it is known."""


def _text_of(name: str, content: bytes) -> str:
    try:
        return _without_logs(decode_file(content, name))
    except EncodingError as error:
        raise ExportError(f"{name}:{error.line}: The file {error.problem}.") from None


def _documents(name: str, text: str, progress: Progress) -> Iterator[_Document]:
    try:
        if re.match(r'\s*(\[\s*)?\{\s*"', text):
            yield from _json_documents(text)
        else:
            yield from _yaml_documents(text, lambda done: progress(f"Reading {name}", done))
    except json.JSONDecodeError as error:
        is_cut_off = error.pos >= len(text.rstrip()) or error.msg.startswith("Unterminated")
        problem = "The file ends too early" if is_cut_off else f"This is not valid JSON: {error.msg}"
        raise ExportError(f"{name}:{error.lineno}: {problem}. {REMEDY}") from None
    except yaml_composer.ComposeError as error:
        problem = _QUOTED_VALUE.sub(r"\1", error.message)  # The value could be that of a Secret.
        raise ExportError(f"{name}:{error.line + 1}: This is not valid YAML: {problem}. {REMEDY}") from None
    except _CutOffError as error:
        problem = "The file ends too early: `kind: List` does not follow this item"
        raise ExportError(f"{name}:{error}: {problem}. {REMEDY}") from None
    except _AppendedError as error:
        remedy = "Put a line with `---` before each `apiVersion:` that is not indented, or load several files."
        raise ExportError(f"{name}:{error}: A second export has been appended to the first. {remedy}") from None
    except RecursionError, ValueError:
        raise ExportError(f"{name}: A value is too long or too deeply nested. {REMEDY}") from None


def _without_logs(text: str) -> str:
    """Replace the logs in a dump with empty lines."""
    text = _DUMP_END.sub("", text) if "\nCluster info dumped" in text else text
    if f"\n{_LOG_START}" not in text:
        return text
    lines = []
    is_log = False
    for line in text.split("\n"):
        is_log = is_log or line.startswith(_LOG_START)
        lines.append("" if is_log else line)
        is_log = is_log and _LOG_END not in line
    return "\n".join(lines)


def _json_documents(text: str) -> Iterator[_Document]:
    decoder = json.JSONDecoder(parse_constant=str)
    position = 0
    line = 1
    while first := re.compile(r"\S").search(text, position):
        value, end = decoder.raw_decode(text, first.start())
        starts = [first.start(), *(match.start() for match in _JSON_ITEM.finditer(text, first.start(), end))]
        lines = []
        for start in (*starts, end):
            line += text.count("\n", position, start)
            position = start
            lines.append(line)
        yield _Document(value, lines[0], lines[1:-1])


class _ListComposer(yaml_composer.Composer):
    """Applies the limits of a manifest to each item of a list, and keeps no positions but their first lines."""

    def __init__(self, text: str, progress: Callable[[float], None]) -> None:
        has_stars = "***" in text and _STAR not in text
        super().__init__(_STARS.sub(_STAR, text) if has_stars else text)
        if has_stars:
            self.scalar_value = self._value_with_stars
        self._progress = progress
        self._lines = text.count("\n") + 1
        self._total = 0

    def _value_with_stars(self, event: Any, mark: Any) -> Any:
        value = super().scalar_value(event, mark)
        return value.replace(_STAR, "*") if isinstance(value, str) else value

    def close(self) -> Any:
        root = self.stack[0]
        if len(self.stack) == 2 and root.key_place and root.key in root.value:
            raise _AppendedError(root.key_place[0] + 1)
        is_item = len(self.stack) == 3 and root.key == "items"
        if is_item or len(self.stack) == 1:
            frame = self.stack[-1]
            self._total += self.nodes
            if self._total > _MAX_VALUES:
                raise yaml_composer.ComposeError("the file has too many values", *frame.place[:2])
            if is_item and frame.anchor is None:
                frame.place = (*frame.place[:2], None)
            self._progress(frame.place[0] / self._lines)
            done = super().close()
            self.nodes = self.alias_nodes = 0
            return done
        return super().close()


def _yaml_documents(text: str, progress: Callable[[float], None]) -> Iterator[_Document]:
    with yaml_composer.syntax_errors(text):
        composer = _ListComposer(text, progress)
        while (document := composer.run()) is not None:
            value, (line, _, fields) = document
            is_list = isinstance(value, dict) and isinstance(value.get("items"), list)
            lines = [place[0] + 1 for place in fields["items"][2][2]] if is_list else []
            # kubectl prints the fields in alphabetical order, so the kind of a list follows its items.
            if lines and not str(value.get("kind")).endswith("List"):
                raise _CutOffError(lines[-1])
            yield _Document(value, line + 1, lines)


def _items_of(document: _Document, name: str, lists: set[tuple[str, str]]) -> list[Item]:
    """Return the objects in a document, and add it to *lists* if it is a typed list."""
    value = {"items": document.value} if isinstance(document.value, list) else document.value
    if not isinstance(value, dict) or "items" not in value:
        return [] if value is None else [Item(value, f"{name}:{document.line}")]
    entries, kind, version = value["items"] or [], value.get("kind"), value.get("apiVersion")
    if not isinstance(entries, list):
        raise ExportError(f"{name}:{document.line}: `items` must be a list. {REMEDY}")
    lines = document.item_lines if len(document.item_lines) == len(entries) else [document.line] * len(entries)
    implied = {}
    if kind != "List" and isinstance(kind, str) and isinstance(version, str):
        lists.add((version, kind))
        implied = {"apiVersion": version, "kind": kind.removesuffix("List")}
    return [
        Item({**implied, **entry} if isinstance(entry, dict) else entry, f"{name}:{line}")
        for entry, line in zip(entries, lines, strict=True)
    ]


def _is_object(item: Item) -> bool:
    value = item.value
    return isinstance(value, dict) and isinstance(value.get("metadata"), dict) and isinstance(value.get("kind"), str)


def _without_bookkeeping(item: Item) -> Any:
    """Return an object without the fields that only take room. Nothing is kept of what is no object."""
    if not _is_object(item):
        return None
    metadata = item.value["metadata"]
    kept = {name: value for name, value in metadata.items() if name not in ("managedFields", "selfLink")}
    return {**item.value, "metadata": kept}
