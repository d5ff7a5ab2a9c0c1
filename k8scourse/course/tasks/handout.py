"""The part of an exercise that a learner receives: one variant's task, starting state and public checks."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any

from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.variants import Variant
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.scenario.model import ScenarioFile

TOLERATED = "tolerated"
"""The key for digests of what the reference solutions do, so that the workbench can judge as the grader does."""


class Handout(Task):
    """An exercise whose variables are already substituted, and whose hidden checks are placeholders."""

    @cached_property
    def version(self) -> str:
        """The version of the instructor's exercise."""
        return str(self.raw.get("version", ""))

    def definition(self, variant: Variant) -> Mapping[str, Any]:
        return self.raw


def variant_id(seed: str) -> str:
    """Return an identifier for a variant that does not reveal its seed."""
    return hashlib.sha256(f"variant {seed}".encode()).hexdigest()[:12]


def serialize_handout(task: Task, variant: Variant, tolerated: Sequence[str] | None = None) -> str:
    """Return one line of JSON with everything that a learner may see of a variant."""
    definition = task.definition(variant)
    hidden: set[str] = set()
    for check in definition["checks"]:
        # The result of a check that depends on a hidden one is not known either.
        if check.get("hidden") or not hidden.isdisjoint(check.get("depends_on", ())):
            hidden.add(check["id"])
    checks = [
        _placeholder(check, number) if check["id"] in hidden else check
        for number, check in enumerate(definition["checks"], 1)
    ]
    public = {"id": task.id, "version": task.version, "variant": variant_id(variant.seed)}
    definition = definition if tolerated is None else {**definition, TOLERATED: tolerated}
    return json.dumps({**public, **definition, "checks": checks}, separators=(",", ":"))


def _placeholder(check: Mapping[str, Any], number: int) -> dict[str, Any]:
    shown = {"points": check["points"], "withheld": True, "success_message": "", "failure_message": ""}
    shown |= {key: check[key] for key in ("goal", "title") if key in check}
    if "question" not in check:
        return {"id": f"check-{number}", **shown}
    options = {name: {"text": option["text"], "expect": []} for name, option in check["options"].items()}
    return {"id": check["id"], **shown, "question": check["question"], "options": options}


def parse_handout(text: str) -> Handout:
    """Return the handout that `serialize_handout` wrote. Raises ValueError if *text* is damaged."""
    raw = json.loads(text)
    if not isinstance(raw, dict) or not {"id", "variant", "scenario", "checks"} <= raw.keys():
        raise ValueError("required keys are missing")
    return Handout(raw["id"], Path(), raw, ScenarioFile(raw["id"], {}, [], read_documents("{}")[0].positions))
