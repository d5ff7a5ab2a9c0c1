"""The variable `fault`, which gives a diagnosis task several causes for one symptom."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.course.tasks.variants import FAULT, REVIEW_PREFIX, SELF_STUDY


def faults_for(faults: list[Any], seed: str) -> list[Any]:
    """Return the faults from which a seed draws. Self-study has the first, and reviews take the others in turn."""
    if seed == SELF_STUDY:
        return faults[:1]
    others = faults[1:]
    if review := re.fullmatch(rf"{REVIEW_PREFIX}\d+-(\d{{1,3}})", seed):
        return [others[int(review[1]) % len(others)]]
    return others


def fault_names(entry: Any) -> list[str]:
    """Return the faults to which the `when` of a hint or a step limits it. None means that it is for all."""
    names = entry.get("when", []) if isinstance(entry, Mapping) else []
    return [names] if isinstance(names, str) else names


def for_variant(entries: Sequence[Any], values: Mapping[str, Any]) -> list[Any]:
    """Return the hints or steps that apply to the fault of a variant."""
    return [entry for entry in entries if not fault_names(entry) or values[FAULT]["name"] in fault_names(entry)]
