"""Quotes objects, fields and values, and points to the learner's lines and commands."""

import json
import re
from dataclasses import replace
from typing import Any

from k8scourse.checking.diagnosis.case import AnswerState, SourceDocument
from k8scourse.checking.diagnosis.changes import field_names
from k8scourse.checking.objects import is_object, object_id
from k8scourse.checking.result import Diagnosis
from k8scourse.checking.task_session import CommandRecord
from k8scourse.kube.machinery.fieldpath import Path, all_fields, format_path, get_path
from k8scourse.kube.machinery.objects import Object

_MAX_QUOTE_LENGTH = 120
_METADATA_NOUNS = {"labels": "label", "annotations": "annotation"}


def at_line(answer: AnswerState, file: str, line: int | None, text: str = "") -> Diagnosis:
    """Return a diagnosis that points to a line of a file."""
    lines = answer.files[file].splitlines()
    line = line and min(line, len(lines))
    quoted = lines[line - 1].strip()[:_MAX_QUOTE_LENGTH] if line else ""
    return Diagnosis(text, file=file, line=line or None, quoted=quoted)


def at_field(answer: AnswerState, source: SourceDocument, path: Path, text: str = "") -> Diagnosis:
    """Return a diagnosis that points to a field of a document, or to the closest one that the document has."""
    document = source.document
    diagnosis = at_line(answer, source.file, document.positions.nearest(path).line if path else None, text)
    key = object_id(document.value) if is_object(document.value) else ""
    return replace(diagnosis, source=key, field=format_path(path))


def at_command(command: CommandRecord | None, text: str = "") -> Diagnosis:
    """Return a diagnosis that points to a command of the learner, if there is one."""
    return Diagnosis(text, quoted=shorten(command.text.partition("\n")[0]) if command else "")


def at_rule(answer: AnswerState, source: SourceDocument, path: Path) -> Diagnosis:
    """Return a diagnosis that points to all lines of a block, and quotes none, because no single one is at fault."""
    positions = source.document.positions
    inner = [path, *(place for place, _ in all_fields(get_path(source.document.value, path), path))]
    return replace(
        at_field(answer, source, path), quoted="", last_line=max(positions.nearest(one).line for one in inner)
    )


def shorten(text: str, length: int = _MAX_QUOTE_LENGTH) -> str:
    """Return a text on one line, cut off after *length* characters."""
    text = " ".join(text.split())
    return text if len(text) <= length else f"{text[:length]}…"


def sentence(text: str) -> str:
    """Return a text with a capital letter and a final period."""
    capital = text[:1] if text.startswith("etcd") else text[:1].upper()
    return text and capital + text[1:] + ("" if text.endswith((".", "?", "…")) else ".")


def code(value: Any) -> str:
    """Return a value as Markdown code, in YAML's one-line notation."""
    return f"`{shorten(_flow(value)).replace('`', chr(39))}`"


def _flow(value: Any, *, is_nested: bool = False) -> str:
    if isinstance(value, dict):
        entries = ", ".join(f"{key}: {_flow(item, is_nested=True)}" for key, item in value.items())
        return f"{{{entries}}}" if is_nested or not entries else entries
    if isinstance(value, list):
        return f"[{', '.join(_flow(item, is_nested=True) for item in value)}]"
    is_plain = isinstance(value, str) and value and value == value.strip()
    return value if is_plain else json.dumps(value, default=str)


def title(obj: Object) -> str:
    """Return the kind and name of an object, such as "Deployment `web`"."""
    return f"{obj['kind']} {code(obj['metadata'].get('name', ''))}"


def section(path: Path) -> str:
    """Return the end of a path as code, which is enough to find the place in a manifest."""
    dotted = re.sub(r"^.*spec\.(?=(initC|c)ontainers)", "", ".".join(field_names(path)))
    names = dotted.split(".")
    # An inner `spec` at the start would look like that of the object.
    return code(".".join(names if names[-4:-3] == ["spec"] else names[-4:]))


def metadata_noun(path: Path) -> str:
    """Return "label" or "annotation" for the path of one, and otherwise ""."""
    return _METADATA_NOUNS.get(str(path[-2]), "") if path[-3:-2] == ("metadata",) else ""


def place(path: Path) -> str:
    """Return where a field is, such as "under `spec.strategy`"."""
    if not field_names(path[:-1]):
        return "at the top level"
    return f"{'in' if isinstance(path[-1], int) else 'under'} {section(path[:-1])}"


def setting(path: Path, value: Any) -> str:
    """Return a field with its value, such as "`port: 53`"."""
    if noun := metadata_noun(path):
        return f"the {noun} {code(f'{path[-1]}={value}')}"
    if isinstance(path[-1], int):
        return f"the entry {code(value)} in {section(path)}"
    limit = _MAX_QUOTE_LENGTH / 2 if isinstance(value, dict) else _MAX_QUOTE_LENGTH
    return code(path[-1] if len(_flow(value)) > limit else {path[-1]: value})
