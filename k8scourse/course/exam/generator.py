"""Generates an exam: an exercise whose variants differ in their names, their values and their faults."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from k8scourse.course.exam import catalog
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.policy import EXAM
from k8scourse.course.tasks.variants import Variant, escape_variables, substitute_variables

POINTS = {"easy": 4, "hard": 6}
"""The points for a goal, by difficulty."""


@dataclass(frozen=True, slots=True)
class Fault:
    """The fault in one goal of an exam, with the variant's values substituted."""

    topic: str
    id: str
    cause: str
    diagnosis: Mapping[str, str]
    """A `command` that reveals the fault, and the text that its output `shows` or `lacks`. May be empty."""
    fix: str
    """A shell script."""


class Exam(Task):
    """An exercise with one goal for each topic. All variants have the same topics, difficulties and points."""

    def faults(self, variant: Variant) -> list[Fault]:
        """Return the faults of a variant, in the order of the goals."""
        chosen = (
            (name, substitute_variables(catalog.fault(name, variant.values[fault_variable(name)]), variant.values))
            for name in self.raw["topics"]
        )
        return [Fault(name, one["id"], one["cause"], one["diagnosis"], one["fix"].strip()) for name, one in chosen]

    @property
    def fault_names(self) -> list[str]:
        """The names of all faults that a learner can have, as EXAM/GOAL/FAULT."""
        names = []
        for goal in self.raw["goals"]:
            names += [f"{self.id}/{goal['id']}/{one}" for one in self.raw["variables"][fault_variable(goal["id"])]]
        return names

    def fault_name(self, fault: Fault) -> str:
        """Return the entry of `fault_names` for a fault."""
        return f"{self.id}/{fault.topic}/{fault.id}"

    def answer_key(self, variant: Variant) -> str:
        """Return the faults of a variant with their fixes, in Markdown."""
        titles = {goal.id: goal.title for goal in self.instance(variant).goals}
        paragraphs = []
        for fault in self.faults(variant):
            heading = f"**{titles[fault.topic]}** (`{self.fault_name(fault)}`)"
            paragraphs += [heading, fault.cause, f"````sh\n{fault.fix}\n````"]
        return "\n\n".join(paragraphs)

    def correct_answers(self, variant: Variant) -> Sequence[Any]:
        return [escape_variables("\n".join(fault.fix for fault in self.faults(variant)))]

    def definition(self, variant: Variant) -> Mapping[str, Any]:
        states = [catalog.broken_state(fault.topic, fault.id) for fault in self.faults(variant)]
        given = [obj for state in states for obj in state["objects"].values()]
        setup = [action for state in states for action in state["setup"].values()]
        template = {key: value for key, value in self.raw.items() if key not in ("variables", "topics")}
        template["given"] = [*template["given"], *given]
        template["setup"] = [*setup, *template["setup"]]
        return substitute_variables(template, variant.values)


def create_exam(name: str, settings: Mapping[str, Any], folder: Path = Path()) -> Exam:
    """Create an exam.

    Args:
        name: The exercise ID, as folder/slug. Exams with different names have independent variants.
        settings: The `title`, the `minutes`, and the `topics` as a mapping from topic to "easy" or "hard".
        folder: The folder of the exam's exercise.yaml, if it has one.

    Returns:
        The exam.
    """
    levels = {one: settings["topics"][one] for one in catalog.TOPICS if one in settings["topics"]}
    shared = catalog.application()
    topics = {one: catalog.topic(one) for one in levels}
    variables = dict(shared["variables"])
    config = dict(shared["cluster"])
    addons: set[str] = set()
    rules: dict[str, list[Any]] = {"apis": ["kubernetes"], "allow": []}
    goals = []
    for one, topic in topics.items():
        faults = [fault["id"] for fault in topic["faults"] if fault["difficulty"] == levels[one]]
        variables |= {**topic.get("variables", {}), fault_variable(one): faults}
        config |= topic.get("cluster", {})
        addons.update(topic.get("addons", ()))
        for key, entries in topic.get("rules", {}).items():
            rules[key] += entries
        goals.append({**topic, "id": one, "points": POINTS[levels[one]]})
    content = {
        "title": settings["title"],
        "minutes": settings["minutes"],
        "task": shared["task"],
        "variables": variables,
        "topics": topics,
        "cluster": config,
        "addons": sorted(addons),
        "given": [shared["client"]],
        "rules": rules,
        "goals": goals,
    }
    return Exam(name, folder, with_exam_settings(content))


def with_exam_settings(content: catalog.Data) -> dict[str, Any]:
    """Return the content of a task with the settings that all exams share."""
    # Deleting a Pod or a ReplicaSet is a usual way to restart a workload.
    allow = [{"kind": "Pod"}, {"kind": "ReplicaSet"}, *content["rules"]["allow"]]
    return {
        **content,
        "type": EXAM,
        "objectives": ["Diagnose and fix faults in a running application."],
        "max_steps_factor": 5,
        "cluster": {"start_delays": False, **content["cluster"]},
        "rules": {**content["rules"], "allow": allow},
        "setup": [{"run": "10m"}],  # This lets the symptoms appear.
        "wait": "6m",  # This outlasts the kubelet's longest back-off.
        "goals": [_hidden_goal(goal) for goal in content["goals"]],
    }


def fault_variable(topic: str) -> str:
    """Return the name of the variable that selects the fault of a goal."""
    return f"fault_{topic.replace('-', '_')}"


def _hidden_goal(goal: catalog.Data) -> dict[str, Any]:
    return {
        **{key: goal[key] for key in ("id", "title", "points", "goal", "do", "expect") if key in goal},
        "hidden": True,
        "explanation": f"{goal['title']}: all requirements are met.",
        "feedback": f"{goal['title']}: a requirement is not met.",
    }
