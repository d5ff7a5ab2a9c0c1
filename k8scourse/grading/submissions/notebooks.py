"""Extract the answers from a notebook without executing it.

Notebooks are untrusted input. They are parsed as JSON with limits on size, nesting depth and cell count.
"""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.grading.sanitize import printable
from k8scourse.host.encoding import EncodingError, decode_file
from k8scourse.tasks.answer_cells import FORMAT

MAX_BYTES = 10 * 1024 * 1024
"""The maximum notebook size in bytes. A notebook without images is typically a few kilobytes."""

MAX_DEPTH = 50
"""The maximum JSON nesting depth. nbformat needs fewer than ten levels."""

MAX_NODES = 200_000
"""The maximum number of JSON arrays and objects, which bounds parsing time and memory."""

MAX_CELLS = 2000
"""The maximum number of cells in a notebook."""

MAX_VERSIONS = 5
"""The number of distinct texts that are kept for one part."""

MAGIC = "%%answer"

_WORD = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,62}(/[A-Za-z0-9][A-Za-z0-9._-]{0,62})?")
_WORK_CELL = re.compile(r"%%shell|%kubectl|\bcluster\.")
_HEADER = re.compile(rf"^[ \t]*{MAGIC}(?!\S)", re.MULTILINE)
_TOKENS = re.compile(rb'[\[{]|[\]}]|"[^"\\]*+(?:\\.[^"\\]*+)*+"?', re.DOTALL)


class UnreadableNotebookError(K8sCourseError, ValueError):
    """The file cannot be graded as a notebook. The message explains why."""


@dataclass(frozen=True, slots=True)
class ExerciseMetadata:
    """The exercise that a notebook's metadata declares. Only the version is trusted."""

    exercise: str
    version: str
    variant: str


@dataclass(slots=True)
class Notebook:
    """The answers of a notebook: by exercise, the text of each part."""

    answers: dict[str, dict[str, str]] = field(default_factory=dict)
    versions: dict[str, dict[str, list[str]]] = field(default_factory=dict)
    """The distinct texts of each part that has several, by exercise, in the order of their last cells."""
    origin: ExerciseMetadata | None = None
    warnings: list[str] = field(default_factory=list)
    """Warnings about skipped content."""
    has_unread_answer: bool = False
    """Whether a cell looks like an answer but was skipped."""
    has_work_cells: bool = False
    """Whether a cell works on an exercise's cluster. What it has done is in the log, and not in the notebook."""


def read_notebook(data: bytes) -> Notebook:
    """Extract the answers from notebook bytes. If several cells answer the same part, `answers` has the last one.

    Only the grader knows the starter text, so it uses `versions` to find the last cell that was edited.

    Raises UnreadableNotebookError.
    """
    content = _decode(data)
    cells = content.get("cells")
    if "worksheets" in content or content.get("nbformat") == 3:
        raise UnreadableNotebookError("is a notebook of format 3; open it in JupyterLab and save it again")
    if not isinstance(cells, list):
        raise UnreadableNotebookError("is not a notebook: it has no list of cells")
    if len(cells) > MAX_CELLS:
        raise UnreadableNotebookError(f"has {len(cells)} cells; at most {MAX_CELLS} are read")
    found = Notebook()
    found.origin = _origin(content.get("metadata"), found.warnings)
    for number, cell in enumerate(cells, start=1):
        _read_cell(cell, number, found)
    if not found.answers and not found.warnings:
        found.warnings.append(f"has no {MAGIC} cell")
    return found


# JSON


def _decode(data: bytes) -> dict[str, Any]:
    if len(data) > MAX_BYTES:
        raise UnreadableNotebookError(size_limit_message(len(data)))
    if not data.strip():
        raise UnreadableNotebookError("is empty")
    try:
        text = decode_file(data, "")
    except EncodingError as error:
        raise UnreadableNotebookError(error.problem) from error
    _check_structure(text.encode())
    try:
        value = json.loads(text, object_pairs_hook=_unique_key_dict, parse_constant=_reject_constant)
    except json.JSONDecodeError as error:
        cut = error.pos >= len(error.doc.rstrip()) or error.msg.startswith("Unterminated")
        why = "unexpected end of file; was it truncated?" if cut else f"{error.msg}, line {error.lineno}"
        raise UnreadableNotebookError(f"is not valid JSON: {why}") from error
    except UnreadableNotebookError:
        raise
    except ValueError as error:
        raise UnreadableNotebookError("cannot be parsed as JSON: a number in it is too long") from error
    if not isinstance(value, dict):
        raise UnreadableNotebookError("is not a notebook: the top-level value must be a JSON object")
    return value


def size_limit_message(size: int) -> str:
    """Return the error message for an oversized notebook of *size* bytes."""
    maximum = MAX_BYTES // 1024**2
    return f"is {size / 1024**2:.1f} MB; the limit is {maximum} MB: clear its outputs and submit it again"


def _check_structure(data: bytes) -> None:
    """Limit the depth and number of arrays and objects. Brackets within strings, as in an answer, do not count."""
    depth = 0
    nodes = 0
    for token in _TOKENS.finditer(data):
        first = data[token.start()]
        if first in b"[{":
            depth += 1
            nodes += 1
            if nodes > MAX_NODES:
                raise UnreadableNotebookError(
                    f"contains more than {MAX_NODES} lists and maps: clear its outputs and submit it again"
                )
            if depth > MAX_DEPTH:
                raise UnreadableNotebookError(f"is nested more than {MAX_DEPTH} levels deep")
        elif first in b"]}":
            depth -= 1


def _unique_key_dict(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    result = dict(pairs)
    if len(result) != len(pairs):
        seen: set[str] = set()
        repeated = next(key for key, _ in pairs if key in seen or seen.add(key))
        raise UnreadableNotebookError(f'has the key "{printable(repeated[:40])}" twice in one map')
    return result


def _reject_constant(name: str) -> Any:
    raise UnreadableNotebookError(f"is not valid JSON: {name} is not a valid number")


# metadata


def _origin(metadata: Any, warnings: list[str]) -> ExerciseMetadata | None:
    if not isinstance(metadata, Mapping):
        warnings.append("has no metadata" if metadata is None else "has invalid metadata: expected a JSON object")
        return None
    own = metadata.get("k8scourse")
    if own is None:
        return None
    values = [own.get(key) for key in ("exercise", "version", "variant")] if isinstance(own, Mapping) else []
    texts = [value for value in values if isinstance(value, str) and len(value) <= 200]
    if len(texts) != 3:
        warnings.append("has invalid metadata: the k8scourse entry is malformed")
        return None
    if own.get("format") != FORMAT:
        shown = printable(str(own.get("format"))[:20])
        raise UnreadableNotebookError(
            f"was created by another version of k8scourse: found format {shown}, expected format {FORMAT}"
        )
    return ExerciseMetadata(*(printable(text) for text in texts))


# cells


def _read_cell(cell: Any, number: int, found: Notebook) -> None:
    source = _source(cell)
    header = _HEADER.search(source)
    if header is None:
        found.has_work_cells |= _WORK_CELL.search(source) is not None and cell.get("cell_type") == "code"
        return
    first, _, body = source[header.start() :].partition("\n")
    words = first.split()
    above = [
        line for line in source[: header.start()].splitlines() if line.strip() and not line.lstrip().startswith("#")
    ]
    is_code = cell.get("cell_type") == "code"
    if above and not is_code:
        return  # Instructions may show an answer cell.
    if above or not is_code:
        problem = f"was not read: {MAGIC} must be the first line of a code cell"
    elif len(words) not in (2, 3) or not all(_WORD.fullmatch(word) for word in words[1:]) or "/" not in words[1]:
        problem = f"does not say which exercise it answers: {printable(first[:80])}"
    else:
        _add_answer(found, words, body)
        return
    found.warnings.append(f"cell {number} {problem}")
    found.has_unread_answer = True


def _add_answer(found: Notebook, words: list[str], body: str) -> None:
    part = words[2] if len(words) == 3 else ""
    parts = found.answers.setdefault(words[1], {})
    text = body.encode("utf-8", "replace").decode()  # JSON allows lone surrogates.
    if part in parts and parts[part] != text:
        versions = found.versions.setdefault(words[1], {})
        earlier = [version for version in versions.get(part, [parts[part]]) if version.strip() != text.strip()]
        versions[part] = [*earlier, text][-MAX_VERSIONS:]
    parts[part] = text


def _source(cell: Any) -> str:
    """Return the source of a cell, or "" if it is invalid. nbformat stores it as a string or a list of lines."""
    source = cell.get("source") if isinstance(cell, Mapping) else None
    if isinstance(source, list) and all(isinstance(line, str) for line in source):
        source = "".join(source)
    return source.replace("\r\n", "\n") if isinstance(source, str) else ""
