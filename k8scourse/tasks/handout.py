"""The part of an exercise that a learner receives: one variant's task, starting state and public goals."""

import hashlib
import json
import re
from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any

from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.tasks.model import Task
from k8scourse.tasks.policy import POLICIES, current_type
from k8scourse.tasks.solution import goal_id
from k8scourse.tasks.variants import Variant
from k8scourse.upgrades.assignments import upgraded_handout

TOLERATED = "tolerated"
"""The key for digests of what the reference solutions do, so that the workbench can judge as the grader does."""

_PUBLIC_KEYS = (
    *("title", "type", "minutes", "objectives", "task", "reports"),
    *("cluster", "addons", "given", "setup", "files", "opening", "parts", "starter", "wait"),
    *("clock", "panels", "image_tag", "terminal", "max_steps_factor", "test_pods"),
)
"""Only these keys are handed out, so that a new or misspelled key cannot reveal a solution."""

_PART_NAME = re.compile(r"([A-Za-z0-9][A-Za-z0-9.-]*)?")
"""A part's name goes into the first line of an answer cell, and into the name of a file."""


class Handout(Task):
    """An exercise whose variables are already substituted, and whose hidden goals are placeholders."""

    @cached_property
    def version(self) -> str:
        """The version of the instructor's exercise."""
        return str(self.raw.get("version", ""))

    @property
    def hides_questions(self) -> bool:
        """False, because a hidden question is already a placeholder."""
        return False

    def definition(self, variant: Variant) -> Mapping[str, Any]:
        return self.raw


def variant_id(seed: str) -> str:
    """Return an identifier for a variant that does not reveal its seed."""
    return hashlib.sha256(f"variant {seed}".encode()).hexdigest()[:12]


def serialize_handout(task: Task, variant: Variant, tolerated: Sequence[str] | None = None) -> str:
    """Return one line of JSON with everything that a learner may see of a variant."""
    definition = task.definition(variant)
    withheld = task.withheld_goals
    goals = []
    for number, goal in enumerate(definition["goals"], 1):
        goals.append(_placeholder(goal) if goal_id(definition["goals"], number) in withheld else goal)
    public: dict[str, Any] = {"id": task.id, "version": task.version, "variant": variant_id(variant.seed)}
    public |= {key: definition[key] for key in _PUBLIC_KEYS if key in definition}
    public["rules"] = {**definition.get("rules", {}), "penalty": task.penalty}
    if tolerated is not None:
        public[TOLERATED] = tolerated
    return json.dumps({**public, "goals": goals}, separators=(",", ":"))


def _placeholder(goal: Mapping[str, Any]) -> dict[str, Any]:
    shown = {key: goal[key] for key in ("points", "goal", "title") if key in goal}
    # The hints of a requirement that is not stated would reveal it.
    if goal.get("hints") and ("goal" in goal or "question" in goal):
        shown["hints"] = goal["hints"]
    if "question" in goal:
        shown |= {key: goal[key] for key in ("id", "question", "after") if key in goal}
        shown["options"] = {name: {"text": option["text"], "expect": []} for name, option in goal["options"].items()}
    return {**shown, "explanation": "", "withheld": True}


def parse_handout(text: str) -> Handout:
    """Return the handout that `serialize_handout` wrote. Raises ValueError if *text* is damaged."""
    raw = json.loads(text)
    if not isinstance(raw, dict) or not {"id", "variant", "task", "goals"} <= raw.keys():
        raise ValueError("required keys are missing")
    raw = upgraded_handout(raw)
    policy = POLICIES.get(str(current_type(raw["type"])))
    ships_program = bool(get_path(raw, "cluster.program"))
    if policy is None or policy.continues_project or policy.is_drawn or policy.ships_program != ships_program:
        raise ValueError("its type is invalid")
    match raw.get("parts", []):
        case list(parts) if all(map(_has_valid_name, parts)):
            return Handout(raw["id"], Path(), raw)
    raise ValueError("a part has an invalid name")


def _has_valid_name(part: Any) -> bool:
    name = part.get("name", "") if isinstance(part, dict) else None
    return isinstance(name, str) and bool(_PART_NAME.fullmatch(name))
