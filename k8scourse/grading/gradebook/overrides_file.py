"""The text file with everything that instructors decided by hand: points, comments and withdrawn attempts.

It is meant for version control. If it exists, it takes precedence over the table in the gradebook.
"""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from k8scourse.grading.classroom.config_file import read_config_file
from k8scourse.grading.gradebook.entry_file import write_entries
from k8scourse.grading.scores.final_grades import GradeOverride

Overrides = dict[tuple[str, str], GradeOverride]
"""Overrides by learner and exercise."""

_HEADER = """\
# Written by `k8scourse gradebook points` and `withdraw`. You can edit this file.
# `answer` identifies the answer that the points and the comment are about.
"""

_MAX_IMPLICIT_KEY_LENGTH = 1024
"""YAML's limit for a key without `?`. An emoji is written as an escape sequence of ten characters."""

_TEXT = {"type": "string"}
_ENTRY = {
    "type": "object",
    "properties": {
        "learner": _TEXT,
        "exercise": _TEXT,
        "answer": _TEXT,
        "points": {"type": "number", "minimum": 0},
        "out_of": {"type": "integer", "minimum": 0},
        "extra_credit": {"type": "boolean"},
        "comment": _TEXT,
        "deductions": {"type": "object", "additionalProperties": {"type": "number", "minimum": 0}},
        "withdrawn": {"type": "array", "items": _TEXT},
    },
    "required": ["learner", "exercise", "answer"],
    "additionalProperties": False,
}
_SCHEMA = {
    "type": "object",
    "properties": {"overrides": {"type": ["array", "null"], "items": _ENTRY}},
    "required": ["overrides"],
    "additionalProperties": False,
}


def read_overrides(path: Path) -> Overrides:
    """Read the file. Raises InvalidScenarioFileError, which names the line and the key, or OSError."""
    file = read_config_file(path, _SCHEMA)
    overrides: Overrides = {}
    for index, entry in enumerate(file.value["overrides"] or ()):
        key = (entry["learner"], entry["exercise"])
        if key in overrides:
            raise file.error(("overrides", index), f"is the second entry for {', '.join(key)}; delete one of them")
        overrides[key] = GradeOverride(
            earned=entry.get("points"),
            comment=entry.get("comment", ""),
            fingerprint=entry["answer"],
            withdrawn=tuple(entry.get("withdrawn", ())),
            extra_credit=entry.get("extra_credit", False),
            deductions=entry.get("deductions", {}),
            out_of=entry.get("out_of"),
        )
    return overrides


def write_overrides(path: Path, overrides: Mapping[tuple[str, str], GradeOverride]) -> None:
    """Replace the entries of the file. Raises OSError."""
    entries = {}
    for (learner, exercise), override in overrides.items():
        lines = [f"{key}: {_scalar(value)}" for key, value in _entry(learner, exercise, override).items()]
        entries[learner, exercise] = "- " + "\n  ".join(lines) + "\n"
    write_entries(path, _HEADER, "overrides", ("learner", "exercise"), entries)


def _entry(learner: str, exercise: str, override: GradeOverride) -> dict[str, Any]:
    entry: dict[str, Any] = {"learner": learner, "exercise": exercise, "answer": override.fingerprint}
    if override.earned is not None:
        entry["points"] = int(override.earned) if override.earned == int(override.earned) else override.earned
    if override.out_of is not None:
        entry["out_of"] = override.out_of
    if override.extra_credit:
        entry["extra_credit"] = True
    if override.comment:
        entry["comment"] = override.comment
    if override.deductions:
        entry["deductions"] = dict(override.deductions)
    if override.withdrawn:
        entry["withdrawn"] = list(override.withdrawn)
    return entry


def _scalar(value: Any) -> str:
    """Quote every string, because YAML versions disagree on whether `n` or `12e345` is one."""
    if isinstance(value, str):
        return yaml.safe_dump(value, default_style='"', allow_unicode=True, width=2**31).strip()
    if isinstance(value, dict):
        return "".join(f"\n    {_key(text)}: {points:g}" for text, points in value.items())
    return json.dumps(value)


def _key(text: str) -> str:
    """Return what precedes the colon of a deduction."""
    quoted = _scalar(text)
    return quoted if len(quoted) <= _MAX_IMPLICIT_KEY_LENGTH else f"? {quoted}\n    "
