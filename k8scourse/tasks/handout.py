"""The part of an exercise that a learner receives: one variant's task, starting state and public goals."""

import ast
import hashlib
import json
import re
from collections.abc import Container, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.tasks.model import Task
from k8scourse.tasks.policy import POLICIES, current_type
from k8scourse.tasks.solution import goal_id
from k8scourse.tasks.variant_reads import only_read, variant_reads
from k8scourse.tasks.variants import SELF_STUDY, Variant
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


@dataclass(frozen=True, eq=False)
class Handout(Task):
    """An exercise whose variables are already substituted, and whose hidden goals are placeholders.

    Anybody can write one. Unless the learner has trusted it, its Python goals are placeholders too.
    """

    is_trusted: bool = False

    @cached_property
    def untrusted_goals(self) -> Mapping[str, int]:
        """The points by ID of the goals that only the grader tests, because they depend on untrusted code."""
        return {} if self.is_trusted else self._with_dependents(lambda goal: "code" in goal)

    def without_code(self) -> Mapping[str, Any]:
        """Return the content, with a placeholder for each goal that depends on a Python function."""
        untested = self._with_dependents(lambda goal: "code" in goal)
        return {**self.raw, "goals": _with_placeholders(self.raw["goals"], untested)}

    @cached_property
    def version(self) -> str:
        """The version of the instructor's exercise."""
        return str(self.raw.get("version", ""))

    @property
    def hides_questions(self) -> bool:
        """False, because a hidden question is already a placeholder."""
        return False

    def definition(self, variant: Variant) -> Mapping[str, Any]:
        if not self.is_trusted:
            return self.without_code()
        goals = [{**goal, "withheld": False} if "code" in goal else goal for goal in self.raw["goals"]]
        return {**self.raw, "goals": goals}


def variant_id(seed: str) -> str:
    """Return an identifier for a variant that does not reveal its seed."""
    return hashlib.sha256(f"variant {seed}".encode()).hexdigest()[:12]


def public_variant(seed: str) -> str:
    """Return how a report names a variant. A seed would give learners the faults of an exam."""
    return seed if seed in ("", SELF_STUDY) else variant_id(seed)


def serialize_handout(task: Task, variant: Variant, tolerated: Sequence[str] | None = None) -> str:
    """Return one line of JSON with everything that a learner may see of a variant."""
    definition = task.definition(variant)
    goals = _with_placeholders(definition["goals"], task.withheld_goals)
    goals = [_public_check(goal) if "code" in goal else goal for goal in goals]
    public: dict[str, Any] = {"id": task.id, "version": task.version, "variant": variant_id(variant.seed)}
    public |= {key: definition[key] for key in _PUBLIC_KEYS if key in definition}
    public["rules"] = {**definition.get("rules", {}), "penalty": task.penalty}
    if tolerated is not None:
        public[TOLERATED] = tolerated
    return json.dumps({**public, "goals": goals}, separators=(",", ":"))


def _public_check(goal: Mapping[str, Any]) -> dict[str, Any]:
    paths = [read.keys for read in variant_reads(ast.parse(goal["code"]))]
    # Without `withheld`, an installation that knows no Python goals would let them pass.
    return {**goal, "variant": only_read(goal["variant"], paths), "withheld": True}


def _with_placeholders(goals: Sequence[Mapping[str, Any]], ids: Container[str]) -> list[Mapping[str, Any]]:
    return [_placeholder(goal) if goal_id(goals, number) in ids else goal for number, goal in enumerate(goals, 1)]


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
