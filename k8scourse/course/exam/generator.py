"""Generates an exam: an exercise whose variants differ in their names, their values and their faults."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TypeVar

from k8scourse.course.exam import catalog
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.variants import Variant, escape_variables, substitute_variables
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.scenario.model import ScenarioFile

POINTS = {"easy": 4, "hard": 6}
"""The points for a task, by difficulty."""

ExamT = TypeVar("ExamT", bound="Exam")


@dataclass(frozen=True, slots=True)
class Fault:
    """The fault in one task of an exam, with the variant's values substituted."""

    topic: str
    id: str
    cause: str
    diagnosis: Mapping[str, str]
    """A `command` that reveals the fault, and the text that its output `shows` or `lacks`. May be empty."""
    fix: str
    """A shell script."""


class Exam(Task):
    """An exercise with one task for each topic. All variants have the same topics, difficulties and points."""

    def faults(self, variant: Variant) -> list[Fault]:
        """Return the faults of a variant, in the order of the tasks."""
        chosen = (
            (name, substitute_variables(catalog.fault(name, variant.values[fault_variable(name)]), variant.values))
            for name in self.raw["topics"]
        )
        return [Fault(name, one["id"], one["cause"], one["diagnosis"], one["fix"].strip()) for name, one in chosen]

    def correct_answers(self, variant: Variant) -> Sequence[Any]:
        return [escape_variables("\n".join(fault.fix for fault in self.faults(variant)))]

    def definition(self, variant: Variant) -> Mapping[str, Any]:
        states = [catalog.broken_state(fault.topic, fault.id) for fault in self.faults(variant)]
        given = [obj for state in states for obj in state["objects"].values()]
        setup = [action for state in states for action in state["setup"].values()]
        scenario = self.raw["scenario"]
        scenario = {**scenario, "given": [*scenario["given"], *given], "do": [*setup, *scenario["do"]]}
        template = {key: value for key, value in self.raw.items() if key not in ("variables", "topics")}
        return substitute_variables({**template, "scenario": scenario}, variant.values)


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
    shared, topics = catalog.application(), {one: catalog.topic(one) for one in levels}
    variables, config = dict(shared["variables"]), dict(shared["cluster"])
    for one, topic in topics.items():
        faults = [fault["id"] for fault in topic["faults"] if fault["difficulty"] == levels[one]]
        variables |= {**topic.get("variables", {}), fault_variable(one): faults}
        config |= topic.get("cluster", {})

    def combined(key: str) -> list[Any]:
        return [item for topic in topics.values() for item in topic.get(key, ())]

    answer = {
        "apis": ["kubernetes", *combined("apis")],
        "may_change": combined("may_change"),
        "may_alter": combined("may_alter"),
    }
    checks = [
        {"id": one, "title": topic["title"], "goal": topic["task"], "points": POINTS[levels[one]], **topic["check"]}
        for one, topic in topics.items()
    ]
    content = {
        "title": settings["title"],
        "minutes": settings["minutes"],
        "introduction": shared["task"],
        "variables": variables,
        "topics": topics,
        "scenario": {"cluster": config, "given": [shared["client"]], "needs": sorted(set(combined("addons")))},
    }
    return new_exam(Exam, name, folder, content, answer, checks)


def new_exam(
    exam_class: type[ExamT],
    name: str,
    folder: Path,
    content: catalog.Data,
    answer: catalog.Data,
    goals: Sequence[catalog.Data],
) -> ExamT:
    """Add what all exams share to the *content* of an exercise, the restrictions of its *answer*, and its *checks*."""
    # Deleting a Pod or a ReplicaSet is a usual way to restart a workload.
    answer = {**answer, "type": "shell", "may_change": [{"kind": "Pod"}, {"kind": "ReplicaSet"}, *answer["may_change"]]}
    tasks = (
        f"{number}. **{goal['title']}** ({goal['points']} points). {goal['goal']}"
        for number, goal in enumerate(goals, 1)
    )
    raw = {
        **content,
        "kind": "exam",
        "points": sum(goal["points"] for goal in goals),
        "objectives": ["Diagnose and fix faults in a running application."],
        "task": "\n\n".join([content["introduction"], *tasks]),
        "hints": [],
        "max_steps_factor": 5,
        # The first wait lets the symptoms appear. The second outlasts the kubelet's longest back-off.
        "scenario": {**content["scenario"], "do": [{"run": "10m"}, {"answer": answer}, {"run": "6m"}]},
        "checks": [_hidden_check(goal) for goal in goals],
    }
    return exam_class(name, folder, raw, ScenarioFile(name, {}, [], read_documents("{}")[0].positions))


def fault_variable(topic: str) -> str:
    """Return the name of the variable that selects the fault of a task."""
    return f"fault_{topic.replace('-', '_')}"


def _hidden_check(check: catalog.Data) -> dict[str, Any]:
    return {
        **check,
        "hidden": True,
        "success_message": f"{check['title']}: all requirements are met.",
        "failure_message": f"{check['title']}: a requirement is not met.",
    }
