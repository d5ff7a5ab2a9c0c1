"""Keeps a notebook from an archive from adding anything that runs, or that loads an address when it is shown."""

import json
import re

from k8scourse.course.working_folder.course_files import cell_sources, plain_notebook, serialize_notebook

_DATA_MAGICS = ("%%answer ", "%%manifest ", "%%shell\n")
"""Below such a first line, a cell has no Python. The simulator reads it, without a network, in the lesson's folder."""

_PASTED_IMAGE = re.compile(r"!\[[\w .-]*\]\(attachment:[\w.-]+\)")
_CAN_LOAD = re.compile(r"!\[|<|```|~~~")
"""An image, HTML, or a fence, which can select a renderer that fetches images."""


def has_same_code(restored: bytes, trusted: bytes) -> bool:
    """Return whether two notebooks have the same code cells, apart from their answers, manifests and commands."""
    return _code(restored) == _code(trusted)


def _code(notebook: bytes) -> list[str]:
    sources = [text for kind, text in cell_sources(notebook) or () if kind == "code"]
    return [text.partition("\n")[0] if text.startswith(_DATA_MAGICS) else text for text in sources]


def as_text(restored: bytes) -> bytes:
    """Return a notebook in which all code, and Markdown that can load an address, is in raw cells."""
    return _with_raw_cells(restored, b"", keeps_code=False)


def with_inert_notes(restored: bytes, trusted: bytes) -> bytes:
    """Return a notebook in which Markdown that can load an address is in raw cells, unless *trusted* has it too."""
    return _with_raw_cells(restored, trusted, keeps_code=True)


def _with_raw_cells(restored: bytes, trusted: bytes, *, keeps_code: bool) -> bytes:
    known = set(cell_sources(trusted) or ())
    notebook = plain_notebook(json.loads(restored))
    for cell in notebook["cells"]:
        kind = cell["cell_type"]
        if kind == "code":
            is_safe = keeps_code
        else:
            is_safe = (kind, cell["source"]) in known or not _CAN_LOAD.search(_PASTED_IMAGE.sub("x", cell["source"]))
        if not is_safe:
            cell["cell_type"] = "raw"
    return serialize_notebook(plain_notebook(notebook)).encode(errors="replace")
