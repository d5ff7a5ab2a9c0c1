"""Keeps exports and keys out of downloads, hand-ins and problem reports, wherever they have come from.

Anyone can copy a file into the working folder or paste text into a notebook.
"""

import json
import re
import zlib
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import groupby

from k8scourse.cluster.credentials.documents import DocumentMasker
from k8scourse.cluster.credentials.masks import Masks
from k8scourse.cluster.credentials.private_files import (
    Exported,
    Private,
    exported_in,
    is_key_file,
    is_password_file,
    why_private,
)
from k8scourse.cluster.credentials.screening import screen_yaml
from k8scourse.host.encoding import decode_text
from k8scourse.host.export_files import ExportError, unpacked
from k8scourse.session.actions import HEADER, Action, ActionError, format_log, parse_log

_NO_EXPORT = "# The export of a cluster was left out here.\n"
_DATA_LINE = re.compile(r"""\s|$|- |---$|[\[\]{}"]|[\w./-]+:(\s|$)""")
"""How a line of YAML or JSON begins, and no command does."""
_LATER_OBJECT = re.compile(r"""creationTimestamp\W+(?!2026-01-01T0[0-5])\d{4}-""")
"""An object that was not created in the first hours of a simulated cluster."""
_SECRET = re.compile(r"kind\W+Secret")
_KEY_MATERIAL = re.compile(r"""[\w+/-]{40}|(token|password|secret|key-data)"?: ?["']?(?!REDACTED|DATA\+OMITTED)\w""")
_MAX_UNPACKED_BYTES = 16_000_000


def outgoing_coursework(content: bytes) -> bytes | None:
    """Return a lesson's file or a note, or None if it is an export. A single exported object is masked."""
    extent = _exported_in_file(content)
    if extent != Exported.OBJECT:
        return content if extent < Exported.OBJECT else None
    try:
        text = decode_text(content)
    except UnicodeDecodeError:
        return None
    masked = outgoing_text(text)
    return content if masked == text else masked.encode()


def _exported_in_file(content: bytes) -> Exported:
    return max(map(exported_in, _texts_in(content)), default=Exported.NOTHING)


def is_confidential(name: str, content: bytes) -> bool:
    """Return whether a file that is no coursework is an export, a key, a kubeconfig, a state file or a `.env` file."""
    text = decode_text(content, errors="replace")
    if _is_practice_output(text):
        return False
    if is_password_file(name, text) or _exported_in_file(content) > Exported.NOTHING:
        return True
    return why_private(name, text) is not None


def _is_practice_output(text: str) -> bool:
    """Return whether a text lists objects of the simulator, and has nothing that would be masked in an export."""
    if exported_in(text) != Exported.SIMULATED_LIST or "\0" in text:
        return False
    return not (_LATER_OBJECT.search(text) or _SECRET.search(text) or _has_credentials(text))


@lru_cache(maxsize=16)
def _has_credentials(text: str) -> bool:
    return DocumentMasker(Masks()).mask_yaml(text) != text


def has_real_key(name: str, content: bytes) -> bool:
    """Return whether a lesson's file is a key, a kubeconfig or a state file that could be real.

    A name alone does not tell, because learners practice with files such as `.env` and `password.txt`.
    """
    try:
        text = decode_text(content)
    except UnicodeDecodeError:
        return is_key_file(name) or name.endswith(".key")
    reason = Private.KEY if is_key_file(name) else why_private("file", text)
    # A learner can make up a key, and `kubectl config view` omits the credentials.
    if reason is Private.KEY or (reason is Private.KUBECONFIG and "DATA+OMITTED" in text):
        return _KEY_MATERIAL.search(text) is not None
    return reason in (Private.KUBECONFIG, Private.STATE)


def _texts_in(content: bytes) -> Iterator[str]:
    if content.startswith(b"\x1f\x8b"):
        with suppress(zlib.error):
            content = zlib.decompressobj(16 + zlib.MAX_WBITS).decompress(content, _MAX_UNPACKED_BYTES)
    with suppress(ExportError):
        for _, member in unpacked([("", content)]):
            # Without its zeros, UTF-16 is also found inside a tar archive.
            yield decode_text(member, errors="replace").replace("\0", "")


def outgoing_text(text: str) -> str:
    """Return a text, or one line in its place if it is an export. A single exported object is masked."""
    extent = exported_in(text)
    if extent == Exported.OBJECT:
        return screen_yaml(text)
    return _NO_EXPORT if extent > Exported.OBJECT else text


def outgoing_actions(actions: Sequence[Action], *, is_task: bool) -> list[Action]:
    """Return as many actions, without exports.

    Args:
        actions: A log.
        is_task: Whether the log may be graded. A task can start from an export, so a file with its objects stays.
    """
    least = Exported.CLUSTER if is_task else Exported.OBJECTS
    result = list(actions)
    for index, action in enumerate(result):
        if exported_in(action.text) >= least:
            result[index] = action._replace(text="#" if action.kind == "line" else _NO_EXPORT)
    typed = [index for index, action in enumerate(result) if action.kind == "line"]
    for _, run in groupby(typed, lambda index: bool(_DATA_LINE.match(result[index].text))):
        indexes = list(run)
        if exported_in("\n".join(result[index].text for index in indexes)) >= Exported.OBJECTS:
            for index in indexes:
                result[index] = Action("line", "#")
    return result


def outgoing_log(content: bytes, *, is_task: bool) -> bytes:
    """Apply `outgoing_actions` to the file of a log, which also has what was undone."""
    if is_task and b"uid" not in content and b"resourceVersion" not in content:
        return content
    lines = content.split(b"\n")
    records = {}
    for index, line in enumerate(lines):
        with suppress(ValueError, TypeError, RecursionError):
            number, *record = json.loads(line)
            records[index] = number, Action.from_json(record)
    actions = outgoing_actions([action for _, action in records.values()], is_task=is_task)
    for (index, (number, old)), new in zip(records.items(), actions, strict=True):
        if new != old:
            lines[index] = json.dumps([number, *new.to_json()], separators=(",", ":")).encode()
    return b"\n".join(lines)


def outgoing_notebook(content: bytes) -> bytes:
    """Replace the cells with an export in a notebook that has no outputs."""
    notebook = json.loads(content)
    sources = [cell["source"] for cell in notebook["cells"]]
    for cell in notebook["cells"]:
        cell["source"] = _outgoing_cell(cell["source"])
    is_changed = sources != [cell["source"] for cell in notebook["cells"]]
    return json.dumps(notebook, indent=1).encode() if is_changed else content


def _outgoing_cell(source: str) -> str:
    if exported_in(source) < Exported.OBJECT or source.lstrip("%").startswith("handout"):
        return source
    magic, header, log = source.partition(HEADER)
    if header:
        with suppress(ActionError):
            actions = parse_log(log)
            outgoing = outgoing_actions(actions, is_task=True)
            return source if outgoing == actions else magic + format_log(outgoing)
    first_line = source.partition("\n")[0] + "\n" if source.startswith("%%") else ""
    return first_line + outgoing_text(source.removeprefix(first_line))


def outgoing_files(content: bytes) -> bytes:
    """Replace the exports in the saved files of an attempt, which are a JSON object."""
    files = json.loads(content)
    kept = {path: outgoing_text(text) if isinstance(text, str) else text for path, text in files.items()}
    return content if kept == files else json.dumps(kept).encode()
