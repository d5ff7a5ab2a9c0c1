"""Edits of a role or a binding that remove, change or add one value. policy_edits.py tests them on a fork."""

from __future__ import annotations

import difflib
import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from k8scourse.kube.machinery.fieldpath import Path, format_path, get_path, remove_path, set_path
from k8scourse.kube.machinery.objects import Object

DROP, CHANGE, ADD = "drop", "change", "add"
_MAX_COMPARED_LENGTH = 200
"""Comparing strings takes quadratic time."""


@dataclass(frozen=True, slots=True)
class Edit:
    """An edit that removes, changes, or adds one field or list item."""

    action: str
    path: Path
    """The field path. For an addition, the new position."""
    old: Any = None
    new: Any = None

    def apply(self, obj: Object) -> Object:
        """Return an edited copy of *obj*."""
        if self.action == DROP:
            return _without(obj, self.path)
        return set_path(obj, self.path, self.new)

    @property
    def size(self) -> tuple[float, str]:
        """A sort key: the cost of the edit, with its description as a deterministic tiebreaker."""
        return round(self._cost(), 3), str(self)

    def _cost(self) -> float:
        if self.action == CHANGE:
            old = str(self.old)[:_MAX_COMPARED_LENGTH]
            new = str(self.new)[:_MAX_COMPARED_LENGTH]
            return 2 - difflib.SequenceMatcher(None, old, new, autojunk=False).ratio()
        leaves = _count_leaves(self.old if self.action == DROP else self.new)
        return 2 + leaves / 100 if self.action == DROP else 3 + leaves / 100

    def __str__(self) -> str:
        where = format_path(self.path)
        if self.action == DROP:
            return f"remove {where}{_value_suffix(self.old)}"
        if self.action == ADD and isinstance(self.path[-1], int):
            return f"add to {format_path(self.path[:-1])}: {format_flow(self.new)}"
        if self.action == ADD:
            return f"add {where}: {format_flow(self.new)}"
        return f"change {where} from {format_flow(self.old)} to {format_flow(self.new)}"


def _without(obj: Object, path: Path) -> Object:
    """Return a copy of *obj* without the field, also removing its list if that becomes empty."""
    shorter = remove_path(obj, path)
    parent = path[:-1]
    if parent and get_path(shorter, parent) in ([], {}) and isinstance(path[-1], int):
        return remove_path(shorter, parent)
    return shorter


def _value_suffix(value: Any) -> str:
    """Return the value in parentheses, or "" if it is too long to display."""
    text = format_flow(value)
    return f" ({text})" if len(text) <= 60 else ""


def _count_leaves(value: Any) -> int:
    if isinstance(value, Mapping):
        return sum(_count_leaves(item) for item in value.values()) or 1
    if isinstance(value, list):
        return sum(_count_leaves(item) for item in value) or 1
    return 1


def format_flow(value: Any) -> str:
    """Format *value* in YAML flow style with quoted strings."""
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{key}: {format_flow(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(format_flow(item) for item in value) + "]"
    return json.dumps(value, ensure_ascii=False)
