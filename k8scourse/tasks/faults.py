"""The variable `fault`, which gives a diagnosis task several causes for one symptom."""

from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.tasks.variants import FAULT


def fault_names(entry: Any) -> list[str]:
    """Return the faults to which the `when` of a hint or a step limits it. None means that it is for all."""
    names = entry.get("when", []) if isinstance(entry, Mapping) else []
    return [names] if isinstance(names, str) else names


def for_variant(entries: Sequence[Any], values: Mapping[str, Any]) -> list[Any]:
    """Return the hints or steps that apply to the fault of a variant."""
    return [entry for entry in entries if not fault_names(entry) or values[FAULT]["name"] in fault_names(entry)]
