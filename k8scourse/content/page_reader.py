"""Read one notebook as a page of the outline: its title, its tasks and its `k8scourse` metadata."""

import json
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from k8scourse.content.outline import (
    OutlineError,
    Page,
)
from k8scourse.tasks.incidents.incident import is_incident_id, is_personal_incident

_TASK = re.compile(r"^%task +(\S+)", re.M)
_EXPERIMENT = re.compile(r"^%experiment +(\S+)", re.M)
_EXERCISE_LINK = re.compile(r"\]\((?:\.\./)+exercises/([\w-]+/[\w-]+)/")
_FENCE = re.compile(r"^ *(`{3,}|~{3,}).*?(^ *\1|\Z)", re.M | re.S)
_HEADING = re.compile(r"^# +(.+)$", re.M)
_LESSON_FIELDS = (
    ("minutes", int, "15"),
    ("core", bool, "true"),
    ("part", str, '"Pods"'),
    ("needs", list, '["concepts/services"]'),
)


def read_page(path: Path, file: str) -> tuple[Page, Mapping[str, Any]]:
    """Return the page for a notebook, and its `k8scourse` metadata."""
    notebook = _read_notebook(path)
    lesson = _mapping_at(notebook, "metadata.k8scourse.lesson", path)
    metadata = _mapping_at(notebook, "metadata.k8scourse", path)
    if unknown := sorted(lesson.keys() - {"minutes", "core", "part", "needs"}):
        raise OutlineError(
            f"{file}: metadata.k8scourse.lesson.{unknown[0]} is unknown; use minutes, core, part or needs"
        )
    for key, kind, example in _LESSON_FIELDS:
        if key in lesson and not isinstance(lesson[key], kind):
            problem = f"is {json.dumps(lesson[key])}; use a value such as {example}"
            raise OutlineError(f"{file}: metadata.k8scourse.lesson.{key} {problem}")
    if not all(isinstance(name, str) for name in lesson.get("needs", ())):
        raise OutlineError(f'{file}: metadata.k8scourse.lesson.needs must list names, such as "concepts/services"')
    heading = _HEADING.search(_FENCE.sub("", cell_text(notebook, "markdown")))
    opened = dict.fromkeys(_TASK.findall(cell_text(notebook, "code")))
    tasks = tuple(task for task in opened if not is_incident_id(task))
    incidents = tuple(filter(is_personal_incident, opened))
    lesson = {**lesson, "needs": tuple(lesson.get("needs", ())), "incidents": incidents}
    exercises = tuple(_EXERCISE_LINK.findall(cell_text(notebook, "markdown")))
    if experiment := _EXPERIMENT.search(cell_text(notebook, "code")):
        lesson["experiment"] = experiment[1]
    return Page(file, heading[1].strip() if heading else path.stem, tasks, exercises=exercises, **lesson), metadata


def _mapping_at(notebook: dict[str, Any], field_path: str, path: Path) -> dict[str, Any]:
    value = notebook
    for key in field_path.split("."):
        value = value.get(key, {})
        if not isinstance(value, dict):
            example = '"metadata": {"k8scourse": {"lesson": {"minutes": 20}}}'
            raise OutlineError(f'{path}: "{key}" is {json.dumps(value)}; use an object, as in {example}')
    return value


def _read_notebook(path: Path) -> dict[str, Any]:
    remedy = "restore an earlier version, or create it again in JupyterLab"
    try:
        notebook = json.loads(path.read_bytes())
        cell_text(notebook, "code")
    except json.JSONDecodeError as error:
        raise OutlineError(f"{path}:{error.lineno}: is not a notebook ({error.msg}); {remedy}") from None
    except ValueError, LookupError, TypeError, AttributeError:
        raise OutlineError(f"{path}:1: is not a notebook; {remedy}") from None
    return notebook


def cell_text(notebook: Mapping[str, Any], cell_type: str) -> str:
    """Return the source of all cells of one type, joined by line breaks."""
    return "\n".join("".join(cell["source"]) for cell in notebook.get("cells", ()) if cell["cell_type"] == cell_type)
