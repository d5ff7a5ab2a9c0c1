"""Run notebooks and store their outputs reproducibly. `make lessons` does this for the changed ones.

    python -m tools.lessons.execute_notebooks [NOTEBOOK...]        run and store (without names: all of notebooks/)
    python -m tools.lessons.execute_notebooks --check [NOTEBOOK..] run and compare; exit code 1 if they differ

A widget is stored as its text and its picture, not as a live view: the view would be empty until the cell is run.
"""

import argparse
import json
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import nbformat
from nbclient import NotebookClient
from nbclient.exceptions import CellExecutionError, CellTimeoutError

from k8scourse.content.notebook_files import course_notebooks
from k8scourse.errors import K8sCourseError
from k8scourse.host.atomic import atomic_write
from tools import ROOT

MAX_BYTES = 100_000
"""Maximum size of a stored cell output, in bytes."""
CELL_TIMEOUT_SECONDS = 60
"""Timeout per cell, in seconds."""
LIVE_VIEW = "application/vnd.jupyter.widget-view+json"
KEPT_METADATA = ("k8scourse",)
METADATA: dict[str, Any] = {
    "kernelspec": {"display_name": "Python 3 (ipykernel)", "language": "python", "name": "python3"},
    "language_info": {"name": "python"},
}


class LessonError(K8sCourseError):
    """A notebook cannot be read, run or stored. The message says how to correct it."""


def read_notebook(path: Path) -> Any:
    """Read a notebook, and give an ID to each cell that lacks one of its own. Raises LessonError."""
    try:
        document = json.loads(path.read_text(encoding="utf-8"))
        _assign_cell_ids(document["cells"])
        document["nbformat_minor"] = 5  # the first version with cell IDs
        nbformat.validate(document)
    except json.JSONDecodeError as error:
        remedy = "Check the commas and quotation marks in this line and the one before it."
        raise LessonError(f"{path}:{error.lineno}: invalid JSON: {error.msg}. {remedy}") from None
    except nbformat.ValidationError as error:
        field = ".".join(map(str, error.absolute_path))
        raise LessonError(f"{path}: {field}: {error.message}. Compare it with another notebook.") from None
    except KeyError, TypeError, AttributeError:
        raise LessonError(f"{path} has no list of cells. Start from a copy of another notebook.") from None
    return nbformat.v4.to_notebook(document)


def _assign_cell_ids(cells: Sequence[dict[str, Any]]) -> None:
    taken = {cell.get("id") for cell in cells}
    seen: set[str] = set()
    for cell in cells:
        if "id" not in cell or cell["id"] in seen:
            number = len(cells)
            while f"cell-{number}" in taken:
                number += 1
            cell["id"] = f"cell-{number}"
            taken.add(cell["id"])
        seen.add(cell["id"])


def execute_notebook(path: Path) -> str:
    """Run the notebook at *path* in a fresh kernel and return it serialized.

    Cell IDs, tags and sources are preserved. Raises LessonError if a cell without the raises-exception tag fails, or
    an output exceeds MAX_BYTES.
    """
    notebook = read_notebook(path)
    started: list[int] = []
    client = NotebookClient(
        notebook,
        timeout=CELL_TIMEOUT_SECONDS,
        store_widget_state=False,
        extra_arguments=["--log-level=ERROR"],
        on_cell_start=lambda cell, cell_index: started.append(cell_index + 1),
    )
    # In an empty folder, the author's own files and progress cannot affect the outputs.
    with tempfile.TemporaryDirectory() as folder:
        try:
            client.execute(cwd=folder)
        except CellExecutionError as error:
            remedy = "Correct the cell, or give it the tag raises-exception if it should fail."
            raise LessonError(f"{path}: cell {started[-1]}: {error.ename}: {error.evalue}\n{remedy}") from None
        except CellTimeoutError:
            problem = f"cell {started[-1]} ran for more than {CELL_TIMEOUT_SECONDS} seconds"
            raise LessonError(f"{path}: {problem}. Simulate fewer objects or less time.") from None
    return serialize_notebook(notebook, str(path))


def store(path: Path, text: str) -> bool:
    """Replace the file in one step if its text differs, and return whether it did."""
    if path.read_text(encoding="utf-8") == text:
        return False
    with atomic_write(path) as file:
        file.write(text)
    return True


def serialize_notebook(notebook: Any, name: str) -> str:
    """Serialize *notebook* without metadata that depends on the time, host or user."""
    kept = {key: notebook["metadata"][key] for key in KEPT_METADATA if key in notebook["metadata"]}
    _assign_cell_ids(notebook["cells"])
    cells = []
    for number, cell in enumerate(notebook["cells"], 1):
        if cell["source"].strip():  # JupyterLab adds an empty cell when the last one is run.
            cells.append(_cell(cell, number, name))
    document = {"cells": cells, "metadata": {**METADATA, **kept}, "nbformat": 4, "nbformat_minor": 5}
    return json.dumps(document, ensure_ascii=False, indent=1, sort_keys=True) + "\n"


def _cell(cell: Any, number: int, name: str) -> dict[str, Any]:
    if cell.get("attachments"):
        raise LessonError(f"{name}: cell {number} has an attachment. Save it in notebooks/figures, and link to it.")
    tags = cell["metadata"].get("tags")
    stored: dict[str, Any] = {
        "cell_type": cell["cell_type"],
        "id": cell["id"],
        "metadata": {"tags": list(tags)} if tags else {},
        "source": _lines(cell["source"]),
    }
    if cell["cell_type"] == "code":
        stored["execution_count"] = cell["execution_count"]
        stored["outputs"] = [_output(output) for output in _merge_streams(cell["outputs"])]
        size = max((len(json.dumps(output)) for output in stored["outputs"]), default=0)
        if size > MAX_BYTES:
            raise LessonError(
                f"{name}: cell {number} ({cell['id']}) would store {size:,} bytes in one output. Show less."
            )
    return stored


def _merge_streams(outputs: Any) -> list[dict[str, Any]]:
    """Merge adjacent outputs of the same stream, because the kernel splits them depending on timing."""
    joined: list[dict[str, Any]] = []
    for output in outputs:
        last = joined[-1] if joined else {}
        if output["output_type"] == last.get("output_type") == "stream" and output["name"] == last["name"]:
            joined[-1] = {**last, "text": last["text"] + output["text"]}
        else:
            joined.append(dict(output))
    return joined


def _output(output: Any) -> dict[str, Any]:
    stored = {key: value for key, value in output.items() if key not in ("data", "metadata", "text")}
    if "text" in output:
        stored["text"] = _lines(output["text"])
    if "data" in output:
        data = {kind: value for kind, value in output["data"].items() if kind != LIVE_VIEW}
        stored["data"] = {kind: _lines(value) if isinstance(value, str) else value for kind, value in data.items()}
        stored["metadata"] = {}
    return stored


def _lines(text: str) -> list[str]:
    return text.splitlines(keepends=True)


def _arguments(words: Sequence[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description="Run notebooks and store their outputs.")
    parser.add_argument("notebooks", nargs="*", type=Path, help="default: all of notebooks/")
    parser.add_argument("--check", action="store_true", help="compare with the stored outputs without writing")
    return parser.parse_args(words)


def main(words: Sequence[str] | None = None) -> int:
    arguments = _arguments(words)
    differing = 0
    for path in arguments.notebooks or course_notebooks(ROOT / "notebooks"):
        try:
            text = execute_notebook(path)
        except LessonError as error:
            print(error, file=sys.stderr)
            return 1
        same = path.read_text(encoding="utf-8") == text
        if not arguments.check:
            store(path, text)
        differing += not same
        print(f"{path.name}: {'as stored' if same else 'differs' if arguments.check else 'stored'}")
    return 1 if arguments.check and differing else 0


if __name__ == "__main__":
    sys.exit(main())
