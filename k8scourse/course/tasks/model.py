"""The exercise data model: task text, cluster configuration, answer parts and checks."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from pathlib import Path as FilePath
from typing import Any, Literal

from k8scourse.course.tasks.restrictions import Restrictions, describe_restrictions
from k8scourse.course.tasks.variants import SELF_STUDY, Variant, choose_variant, substitute_variables
from k8scourse.scenario.model import LocatedValue, Path, ScenarioFile

Kind = Literal["predict", "repair", "build", "explain", "exam", "task"]
AnswerKind = Literal["manifest", "shell", "choice", "dockerfile"]

DEFAULT_MAX_STEPS = 2_000
"""The limit on simulation steps and on writes per answer. The course's solutions need fewer than 300 of each."""

_NEW_CLUSTER_NOTE = "The goals test your latest objects on a new cluster, so your earlier tries do not count."

_GRADED_KEYS = ("points", "variables", "starter", "scenario", "checks", "topics", "files", "opening")
"""The keys of exercise.yaml that affect grading. Changing any of them changes the exercise version."""


@dataclass(frozen=True, slots=True)
class AnswerPart:
    """One part of the answer, with its format and allowed content."""

    name: str
    """Empty if the exercise has a single answer."""
    kind: AnswerKind
    kinds: tuple[str, ...] = ()
    """The object kinds allowed in a manifest. Empty allows all."""
    subject: Literal["cluster", "objects", "file"] = "cluster"
    """What the goals of a manifest check: the learner's cluster, their objects on a new cluster, or the file."""

    @property
    def is_file(self) -> bool:
        """Whether the goals of a manifest are about the file, and not about the learner's cluster."""
        return self.subject == "file"

    @property
    def is_about_cluster(self) -> bool:
        """Whether any way of changing the cluster at the workbench counts as an answer."""
        return self.kind in ("manifest", "shell") and not self.is_file

    @property
    def file_name(self) -> str:
        """The name of the part's file at the workbench, or "" for a choice."""
        suffix = {"manifest": ".yaml", "shell": ".sh"}.get(self.kind)
        return f"{self.name or 'answer'}{suffix}" if suffix else "Dockerfile" if self.kind == "dockerfile" else ""

    @property
    def language(self) -> str:
        """The editor language: yaml, dockerfile, shell or text."""
        return {"manifest": "yaml", "dockerfile": "dockerfile", "choice": "text"}.get(self.kind, "shell")


@dataclass(frozen=True, slots=True)
class Option:
    """A multiple-choice option. It is correct if its expectations hold in the simulation."""

    name: str
    text: str
    misconception: str
    """The misconception behind this choice, or ""."""
    do: tuple[LocatedValue, ...]
    expect: tuple[LocatedValue, ...]


@dataclass(frozen=True, slots=True)
class Goal:
    """A graded requirement that an answer must meet."""

    id: str
    points: int
    success_message: str
    feedback: str
    after: tuple[str, ...]
    """The checks that must pass before this one is evaluated."""
    field: str
    """The field of the learner's manifest to point to on failure, or ""."""
    do: tuple[LocatedValue, ...]
    expect: tuple[LocatedValue, ...]
    question: str
    options: tuple[Option, ...]
    path: Path
    is_withheld: bool = False
    """Whether this is a handout's placeholder for a hidden check."""
    text: str = ""
    """The requirement, in the words that the learner sees."""
    title: str = ""
    """The name of an exam's task."""


@dataclass(frozen=True, slots=True)
class TaskInstance:
    """An exercise with one variant's values substituted."""

    text: str
    """The task in Markdown, followed by its rules."""
    config: Mapping[str, Any]
    given: tuple[LocatedValue, ...]
    do: tuple[LocatedValue, ...]
    goals: tuple[Goal, ...]
    hints: tuple[str, ...]
    starter: Mapping[str, str]
    restrictions: Mapping[str, Restrictions]
    """The restrictions of each part."""
    files: Mapping[str, str] = field(default_factory=dict)
    """The files that the workbench opens, other than those of the parts."""
    opening: tuple[str, ...] | None = None
    """The commands with which the terminal opens, or None to derive them from the task."""
    is_diagnosis: bool = False
    """Whether the learner is to find a cause, so that feedback only says where to look."""

    @property
    def questions(self) -> tuple[Goal, ...]:
        """The checks that ask a question."""
        return tuple(goal for goal in self.goals if goal.question)

    def names(self, name: str) -> bool:
        """Return whether the text or a goal has *name* in backticks."""
        return any(f"`{name}`" in text for text in (self.text, *(goal.text for goal in self.goals)))


@dataclass(frozen=True, eq=False)
class Task:
    """An exercise as loaded from its file, before variable substitution."""

    id: str
    """chapter/slug"""
    folder: FilePath
    raw: Mapping[str, Any] = field(repr=False)
    file: ScenarioFile = field(repr=False)
    read_correct_answers: Callable[[], Sequence[Any]] = field(default=tuple, repr=False)
    """Reads the solution and its alternatives, which most answers can be graded without."""

    @property
    def title(self) -> str:
        return self.raw["title"]

    @property
    def kind(self) -> Kind:
        return self.raw["kind"]

    @property
    def points(self) -> int:
        """The total points of all checks."""
        return self.raw["points"]

    @property
    def minutes(self) -> int:
        """The estimated duration in minutes."""
        return self.raw["minutes"]

    @property
    def objectives(self) -> tuple[str, ...]:
        return tuple(self.raw["objectives"])

    @property
    def is_milestone(self) -> bool:
        """Whether this task is a part of a project."""
        return "project" in self.raw

    @property
    def max_steps_factor(self) -> int:
        """The multiple of the usual step limit that this exercise gets."""
        return self.raw.get("max_steps_factor", 1)

    @cached_property
    def version(self) -> str:
        """A 12-digit hexadecimal hash of everything that affects grading."""
        graded_fields = {key: self.raw[key] for key in _GRADED_KEYS if key in self.raw}
        text = json.dumps(graded_fields, sort_keys=True, separators=(",", ":"))
        return hashlib.sha256(text.encode()).hexdigest()[:12]

    @cached_property
    def parts(self) -> tuple[AnswerPart, ...]:
        """The answers that the exercise asks for, in order."""
        requested = [action["answer"] for action in self.raw["scenario"]["do"] if "answer" in action]
        return tuple(
            AnswerPart(item.get("part", ""), item["type"], tuple(item.get("kinds", ())), item.get("subject", "cluster"))
            for item in requested
        )

    @property
    def is_checked_on_new_cluster(self) -> bool:
        """Whether the goals apply the learner's objects to the starting state, and ignore the rest of their cluster."""
        return all(part.subject == "objects" for part in self.parts)

    @cached_property
    def _text(self) -> str:
        return json.dumps(self.raw)

    def mentions(self, word: str) -> bool:
        """Return whether *word* occurs anywhere in the exercise."""
        return word in self._text

    @cached_property
    def _correct_answers(self) -> Sequence[Any]:
        return self.read_correct_answers()

    def correct_answers(self, variant: Variant) -> Sequence[Any]:
        """Return the solution and its alternatives as they are written, or nothing if they are not available."""
        return self._correct_answers

    def part(self, name: str) -> AnswerPart | None:
        """Return the part named *name*, or None."""
        return next((part for part in self.parts if part.name == name), None)

    def variant(self, seed: str) -> Variant:
        """Return the variant determined by *seed*."""
        return _variant(self, seed)

    def definition(self, variant: Variant) -> Mapping[str, Any]:
        """Return the content of exercise.yaml for one variant, without the variables."""
        return substitute_variables({key: item for key, item in self.raw.items() if key != "variables"}, variant.values)

    def instance(self, variant: Variant) -> TaskInstance:
        """Return the exercise with the variant's values substituted. Raises UnknownVariableError."""
        return _instance(self, variant.seed)


@lru_cache(maxsize=4096)  # called several times per submission during grading
def _variant(task: Task, seed: str) -> Variant:
    variables = task.raw.get("variables", {})
    if task.kind == "task":
        # The lesson always has the first value, and a review never has it.
        variables = {name: values[:1] if seed == SELF_STUDY else values[1:] for name, values in variables.items()}
    return choose_variant(variables, task.id, seed)


@lru_cache(maxsize=256)
def _instance(task: Task, seed: str) -> TaskInstance:
    raw = task.definition(task.variant(seed))
    scenario = raw["scenario"]
    starter = raw.get("starter", "")
    answers = [action["answer"] for action in scenario["do"] if "answer" in action]
    restrictions = {answer.get("part", ""): Restrictions.from_answer(answer) for answer in answers}
    text = raw["task"]
    # A lesson's task is a few sentences long, so it mentions a rule only when one is broken.
    if task.kind != "task" and any(part.kind in ("shell", "manifest") for part in task.parts):
        scripts = {part.name: restrictions[part.name] for part in task.parts if part.kind == "shell"}
        note = [_NEW_CLUSTER_NOTE] if task.is_checked_on_new_cluster else []
        text = "\n\n".join([text.rstrip(), *note, describe_restrictions(scripts)]) + "\n"
    return TaskInstance(
        text=text,
        restrictions=restrictions,
        config={**scenario.get("cluster", {}), **({"addons": scenario["needs"]} if "needs" in scenario else {})},
        given=_with_paths(scenario.get("given", ()), ("scenario", "given")),
        do=_with_paths(scenario["do"], ("scenario", "do")),
        goals=tuple(_parse_goal(item, ("checks", index)) for index, item in enumerate(raw["checks"])),
        hints=tuple(raw["hints"]),
        files=raw.get("files", {}),
        is_diagnosis=raw.get("diagnosis", False),
        opening=tuple(raw["opening"]) if "opening" in raw else None,
        starter=starter if isinstance(starter, dict) else {part.name: starter for part in task.parts[:1]},
    )


def _parse_goal(item: Mapping[str, Any], path: Path) -> Goal:
    options = item.get("options", {})
    return Goal(
        id=item["id"],
        points=item["points"],
        success_message=item["success_message"],
        feedback=item["failure_message"],
        after=tuple(item.get("depends_on", ())),
        field=item.get("field", ""),
        do=_with_paths(item.get("do", ()), (*path, "do")),
        expect=_with_paths(item.get("expect", ()), (*path, "expect")),
        question=item.get("question", ""),
        options=tuple(_parse_option(name, body, (*path, "options", name)) for name, body in options.items()),
        path=path,
        is_withheld=item.get("withheld", False),
        text=item.get("goal") or item.get("question") or item["success_message"],
        title=item.get("title", ""),
    )


def _parse_option(name: str, body: Mapping[str, Any], path: Path) -> Option:
    return Option(
        name=name,
        text=body["text"],
        misconception=body.get("misconception", ""),
        do=_with_paths(body.get("do", ()), (*path, "do")),
        expect=_with_paths(body["expect"], (*path, "expect")),
    )


def _with_paths(values: Any, path: Path) -> tuple[LocatedValue, ...]:
    return tuple(LocatedValue(value, (*path, index)) for index, value in enumerate(values))
