"""Digests that tell which edits of a task's content matter for work that has already been done."""

import hashlib
import json
from collections.abc import Collection, Mapping
from typing import Any

_PRESENTATION_KEYS = (
    "title",
    "minutes",
    "objectives",
    "task",
    "takeaway",
    "clock",
    "editor",
    "panels",
    "image_tag",
    "preparation",
    "earlier_versions",
)
_DERIVED_KEYS = ("test_pods",)
"""These follow from the rest of a task. Records store the digests, so what these leave out must not change."""
_GOAL_WORDING_KEYS = ("title", "goal", "feedback", "feedback_fields", "causes", "explanation", "field", "hints", "test")
_JUDGED_LIKE = {"discovery": "practice"}
"""The types that differ from another only in their help, so that a task can change between them."""
_START_KEYS = ("cluster", "addons", "given", "setup", "files", "opening", "starter")


def requirements_digest(content: Mapping[str, Any]) -> str:
    """Return a digest of what a task asks: its starting state, goals and rules, but not their wording."""
    goals = []
    for goal in content["goals"]:
        options = {name: _without(option, ["misconception"]) for name, option in goal.get("options", {}).items()}
        goals.append({**_without(goal, _GOAL_WORDING_KEYS), "options": options})
        if "code" in goal:  # Its blank lines stand for the rest of checks.py.
            goals[-1]["code"] = list(filter(str.strip, goal["code"].split("\n")))
    requirements = {**_without(content, _PRESENTATION_KEYS + _DERIVED_KEYS), "goals": goals}
    if content.get("type") in _JUDGED_LIKE:
        requirements["type"] = _JUDGED_LIKE[content["type"]]
    return _digest(requirements)


def without_wording(content: Mapping[str, Any]) -> dict[str, Any]:
    """Return a task's content without what an author can reword at any time."""
    goals = [_without(goal, _GOAL_WORDING_KEYS) for goal in content["goals"]]
    return {**_without(content, _PRESENTATION_KEYS), "goals": goals}


def start_digest(content: Mapping[str, Any]) -> str:
    """Return a digest of the state on which a learner's actions are replayed."""
    return _digest([content.get(key) for key in _START_KEYS])


def _without(mapping: Mapping[str, Any], keys: Collection[str]) -> dict[str, Any]:
    return {key: value for key, value in mapping.items() if key not in keys}


def _digest(value: object) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()[:12]
