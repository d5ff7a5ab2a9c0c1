"""What a hand-in says about itself: the tasks that the learner received, and what their own Check showed for each.

It is the assignment's manifest with one more key. It is untrusted, so it can make a grade pending but never raise one.
"""

import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, NamedTuple

from k8scourse.tasks.assignment_file import Item, LearnerAssignment, parse_assignment

_KEY = "claims"
_MAX_POINTS = 10**6


class Check(NamedTuple):
    """A result that the learner's own Check showed."""

    version: str
    """The version of the task."""
    goals: list[int | None]
    """The points that each goal earned, or None for a hidden goal."""
    earned: float
    breaks_rule: bool

    @classmethod
    def from_json(cls, data: Any) -> Check | None:
        """Return a saved result, or None if it is missing or malformed."""
        match data:
            case [str(version), list(goals), earned, bool(breaks_rule)]:
                is_valid = _is_points(earned) and all(goal is None or _is_points(goal) for goal in goals)
                return cls(version, goals, earned, breaks_rule) if is_valid else None
        return None


class Claim(NamedTuple):
    """What the learner's computer says about the work on one task or question."""

    is_started: bool
    best: float = 0
    """The highest score that Check has ever shown, which the Course menu keeps showing."""
    log: str = ""
    """The `log_checksum` of the log that was handed in."""
    check: Check | None = None
    """The result for that log, or None if it is not known."""
    build: str = ""
    """The build of k8scourse with which the learner last worked on it."""


@dataclass(frozen=True, slots=True)
class Receipt:
    """The list in one hand-in."""

    assignment: str
    items: Mapping[str, Item]
    """What the learner received, by ID and without its content."""
    claims: Mapping[str, Claim]
    """By ID. A working folder that was packed by hand has none."""


def log_checksum(content: bytes) -> str:
    """Return a short digest of a log file that does not depend on its line endings."""
    return hashlib.sha256(b"\n".join(content.splitlines())).hexdigest()[:16]


def write_receipt(assignment: LearnerAssignment, claims: Mapping[str, Claim]) -> bytes:
    """Return the manifest for a hand-in."""
    return json.dumps({**json.loads(assignment.to_json()), _KEY: claims}, indent=1).encode()


def read_receipt(content: bytes) -> Receipt | None:
    """Return the list in a manifest, or None if that is damaged. Malformed claims are left out."""
    try:
        data = json.loads(content)
        assignment = parse_assignment(data)
        for item in assignment.items:
            if item.due:
                datetime.fromisoformat(item.due)
    except ValueError, RecursionError:
        return None
    items = {item.id: replace(item, content="") for item in assignment.items}
    claims = {}
    for name in items if isinstance(data.get(_KEY), dict) else ():
        match data[_KEY].get(name):
            case [bool(is_started), best, str(log), check, str(build)] if _is_points(best):
                claims[name] = Claim(is_started, best, log, Check.from_json(check), build)
    return Receipt(assignment.name, items, claims)


def _is_points(value: object) -> bool:
    return isinstance(value, int | float) and 0 <= value <= _MAX_POINTS
