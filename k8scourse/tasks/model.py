"""The task data model: task text, cluster configuration, answer parts and goals."""

import dataclasses
import hashlib
import json
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, lru_cache
from pathlib import Path as FilePath
from typing import Any, Literal

from k8scourse.host.build import build_id
from k8scourse.kube.machinery.fieldpath import all_fields
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.messages.task import IncidentReport
from k8scourse.scenario.keywords import KEYWORDS, applies, keyword_of
from k8scourse.scenario.model import LocatedValue, Path, ScenarioFile
from k8scourse.shop.packages import MANIFEST_FOLDER, SOURCE_FOLDER
from k8scourse.tasks.digests import requirements_digest
from k8scourse.tasks.faults import for_variant
from k8scourse.tasks.policy import POLICIES, Policy, current_type
from k8scourse.tasks.restrictions import DEFAULT_PENALTY, Restrictions, describe_restrictions
from k8scourse.tasks.solution import Solution, goal_id, goal_ids
from k8scourse.tasks.variants import (
    SELF_STUDY,
    AssignedVariant,
    DrawnOptions,
    Variant,
    choose_variant,
    substitute_variables,
)

AnswerKind = Literal["manifest", "shell", "choice", "dockerfile"]

CHECKS_FILE = "checks.py"
"""The file, beside a task's own, with the functions that its goals name under `check`."""

DEFAULT_MAX_STEPS = 2_000
"""The limit on simulation steps and on writes per answer. The course's solutions need fewer than 300 of each."""

_SHIPPING_STEPS_FACTOR = 10
"""The goals of a task that ships a program deploy all of it, and replace its Pods several times."""

_NEW_CLUSTER_NOTE = "The goals test your latest objects on a new cluster, so your earlier tries do not count."

DEFAULT_PARTS: Sequence[Mapping[str, Any]] = ({"type": "shell"},)

DEFAULT_WAIT = "1m"
"""How long the goals wait for the cluster, so that a Pod that is still starting does not fail one."""

_NO_FILE = ScenarioFile("", {}, [], read_documents("{}")[0].positions)


@dataclass(frozen=True, slots=True)
class AnswerPart:
    """One part of the answer, with its format and allowed content."""

    name: str
    """Empty if the task has a single answer."""
    kind: AnswerKind
    kinds: tuple[str, ...] = ()
    """The object kinds allowed in a manifest. Empty allows all."""
    subject: Literal["cluster", "objects"] = "cluster"
    """What the goals of a manifest check: the learner's cluster, or their objects on a new cluster."""

    @property
    def is_about_cluster(self) -> bool:
        """Whether any way of changing the cluster at the workbench counts as an answer."""
        return self.kind in ("manifest", "shell")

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
    is_false: bool = False
    """Whether it is wrong by its origin, as is the explanation of another fault. Nothing is simulated then."""


@dataclass(frozen=True, slots=True)
class Cause:
    """An author's explanation of a failed goal, which is shown only if the expectations `when` hold."""

    when: tuple[LocatedValue, ...]
    text: str


@dataclass(frozen=True, slots=True)
class Repair:
    """A test that shows some of the faults of an exam's goal to be repaired."""

    faults: tuple[str, ...]
    do: tuple[LocatedValue, ...]
    expect: tuple[LocatedValue, ...]
    guards: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Goal:
    """A graded requirement that an answer must meet."""

    id: str
    points: int
    explanation: str
    """Shown when the goal is met."""
    feedback: str
    """The rule that the goal is about, and where to look."""
    after: tuple[str, ...]
    """The goals that must pass before this one is evaluated."""
    field: str
    """The field of the learner's manifest to point to on failure, or ""."""
    do: tuple[LocatedValue, ...]
    expect: tuple[LocatedValue, ...]
    question: str
    options: tuple[Option, ...]
    guards: Mapping[str, Any] = dataclasses.field(default_factory=dict)
    """What an exam's goal is compared with, by keyword. See `exam.requirements.guards`."""
    repairs: tuple[Repair, ...] = ()
    """The tests for partial credit, if the goal has several faults."""
    is_withheld: bool = False
    """Whether this is a handout's placeholder for a hidden goal."""
    text: str = ""
    """The requirement, in the words that the learner sees."""
    title: str = ""
    """The heading in a timed task."""
    is_hidden: bool = False
    """Whether handouts omit the goal's test."""
    hints: tuple[str, ...] = ()
    """From where to look to what to change."""
    feedback_fields: tuple[str, ...] | None = None
    """The names of the fields that `feedback` is about, or None if it fits any mistake."""
    causes: tuple[Cause, ...] = ()
    test: str = ""
    """The name of the event that `do` causes, such as "Cut the power". The learner can play it with a button."""
    check: str = ""
    """The name of the Python function that runs after `do` and `expect`."""
    code: str = ""
    """The part of `checks.py` that this function needs."""
    variant: Mapping[str, Any] = dataclasses.field(default_factory=dict)
    """The values that it reads."""

    @property
    def may_send_load(self) -> bool:
        """Whether its function uses a part of `Cluster` to which autoscalers react."""
        return ".set_metric" in self.code or ".load" in self.code

    @property
    def counts_requests(self) -> bool:
        """Whether the goal looks at the visitors' past requests, even in a nested expectation."""
        steps = repr((self.do, self.expect, self.causes, self.code))
        return any(word in steps for word, record in KEYWORDS.items() if record.counts_requests)

    @property
    def steps(self) -> list[Any]:
        """The actions and expectations of its test, as they are written."""
        return [*(step.value for step in (*self.do, *self.expect)), self.guards]

    @property
    def page_expectations(self) -> list[LocatedValue]:
        """The expectations that visitors get a working page."""
        return [item for item in self.expect if applies(keyword_of(item.value).is_page, item.value)]


@dataclass(frozen=True, slots=True)
class TaskInstance:
    """A task with one variant's values substituted."""

    seed: str
    """The seed of the variant."""
    policy: Policy
    text: str
    """The task in Markdown, followed by its rules."""
    config: Mapping[str, Any]
    given: tuple[LocatedValue, ...]
    do: tuple[LocatedValue, ...]
    """The setup, an `answer` action for each part followed by its `then`, and the final wait."""
    goals: tuple[Goal, ...]
    starter: Mapping[str, str]
    restrictions: Mapping[str, Restrictions]
    """The restrictions of each part."""
    files: Mapping[str, str] = field(default_factory=dict)
    """The files that the workbench opens, other than those of the parts."""
    opening: tuple[str, ...] = ()
    """The commands with which the terminal opens."""
    image_tag: str = ""
    """The name and tag that the Build button gives an image, if the goals need a particular one."""
    reports: tuple[IncidentReport, ...] = ()
    """What people have noticed in an incident: who it is `from`, and their `text`."""
    test_pods: tuple[tuple[str, str], ...] = ()
    """The name and namespace of each Pod that only serves an exam's tests. The goals get it back as it was."""
    hidden_goals: frozenset[str] = frozenset()
    """The IDs of the goals whose results a handout cannot show."""

    @property
    def visible_text(self) -> str:
        """What the learner has read."""
        return " ".join([self.text, *(goal.text for goal in self.goals if not goal.is_hidden)])

    @property
    def questions(self) -> tuple[Goal, ...]:
        """The goals that ask a question."""
        return tuple(goal for goal in self.goals if goal.question)

    @property
    def follow_ups(self) -> tuple[Goal, ...]:
        """The questions that would give a fault away, and so appear only after the goals that they follow."""
        return self.questions if self.policy.is_from_pool else ()

    def names(self, name: str) -> bool:
        """Return whether a test, a starter or `allow` has *name*. The prose is left out, so that it decides nothing."""
        allowed = [entry.name for rules in self.restrictions.values() for entry in rules.allow]
        data = [self.starter, self.files, allowed, *([goal.steps, goal.code, goal.variant] for goal in self.goals)]
        word = re.compile(rf"(?<![\w-]){re.escape(name)}(?![\w-])")
        return any(isinstance(text, str) and word.search(text) for _, text in all_fields(data))


@dataclass(frozen=True, slots=True)
class Project:
    """What a milestone knows about the project to which it adds."""

    folders: Sequence[str]
    """The folders of the learner's files."""
    reference: Mapping[str, Mapping[str, str]]
    """The reference files of each earlier milestone, by its ID."""
    adds: Mapping[str, str]
    """What each earlier milestone adds to the shop, in a few words."""
    starters: Mapping[str, str]
    """The files that this milestone introduces."""
    source_folder: str
    """Where the learner finds the shop's source, or "" if the milestone builds no image."""


@dataclass(frozen=True, eq=False)
class Task:
    """A task as loaded from its file, before variable substitution."""

    id: str
    """chapter/slug"""
    folder: FilePath
    raw: Mapping[str, Any] = field(repr=False)
    """The content of the file, without the solution and the other answers."""
    file: ScenarioFile = field(default_factory=lambda: _NO_FILE, repr=False)
    solution: Solution | None = field(default=None, repr=False)
    assigned_penalty: float | None = None
    """The penalty that a course sets in place of the file's. It does not change the version."""
    assigned: Mapping[str, AssignedVariant] = field(default_factory=dict, repr=False)
    """The variants that were handed out, by seed. They keep their values when the variables are edited."""

    @property
    def source_id(self) -> str:
        """The ID of the task's file. An exercise that a course assigns a second time has another `id` there."""
        return "/".join(self.folder.absolute().parts[-2:]) if self.policy.has_notebook else self.id

    @property
    def title(self) -> str:
        return self.raw["title"]

    @property
    def type(self) -> str:
        """The declared type, such as "practice". Ask `policy` for what follows from it."""
        return current_type(self.raw["type"])

    @property
    def policy(self) -> Policy:
        """What is hidden in this task, what blocks a solution, and what Check may say."""
        return POLICIES[self.type]

    @cached_property
    def points(self) -> int:
        """The total points of all goals."""
        return sum(goal.get("points", 1) for goal in self.raw["goals"])

    @property
    def minutes(self) -> int:
        """The estimated duration in minutes."""
        return self.raw.get("minutes", 3)

    @property
    def objectives(self) -> tuple[str, ...]:
        return tuple(self.raw.get("objectives", ()))

    @cached_property
    def project(self) -> Project | None:
        """The project whose files the goals check. A task that ships a program is a project of its own."""
        if self.policy.ships_program:
            return Project((SOURCE_FOLDER, MANIFEST_FOLDER), reference={}, adds={}, starters={}, source_folder="")
        return Project(**self.raw["project"]) if self.policy.continues_project else None

    @property
    def penalty(self) -> float:
        """The share of the points that breaking a rule costs."""
        if self.assigned_penalty is not None:
            return self.assigned_penalty
        return self.raw.get("rules", {}).get("penalty", DEFAULT_PENALTY)

    @property
    def has_hidden_goals(self) -> bool:
        return bool(self.withheld_goals)

    @cached_property
    def withheld_goals(self) -> Mapping[str, int]:
        """The points by ID of the hidden goals, and of all that come after one."""
        return self._with_dependents(lambda goal: goal.get("hidden", "question" in goal and self.hides_questions))

    def _with_dependents(self, is_chosen: Callable[[Mapping[str, Any]], bool]) -> dict[str, int]:
        goals = self.raw["goals"]
        withheld: dict[str, int] = {}
        for number, goal in enumerate(goals, 1):
            if is_chosen(goal) or not withheld.keys().isdisjoint(goal_ids(goals, goal.get("after", ()))):
                withheld[goal_id(goals, number)] = goal.get("points", 1)
        return withheld

    @property
    def checks(self) -> list[Mapping[str, Any]]:
        """The goals that have a Python function, as they are in `raw`."""
        return [goal for goal in self.raw["goals"] if "code" in goal]

    @property
    def hides_questions(self) -> bool:
        """Whether a question is hidden unless its author says otherwise. Running work stays as it was issued."""
        return self.policy.is_strict and all(entry.hides_questions for entry in self.assigned.values())

    @property
    def has_plain_view(self) -> bool:
        """Whether its live view is for beginners, who do not know all its terms yet."""
        return any("plain" in panel.split("+") for panel in self.raw.get("panels", ()))

    @property
    def has_only_questions(self) -> bool:
        return all(part.kind == "choice" for part in self.parts)

    @property
    def is_about_cluster(self) -> bool:
        """Whether all work happens in the cluster. The questions of an incident only follow that work."""
        return self.policy.is_from_pool or all(part.is_about_cluster for part in self.parts)

    @property
    def has_terminal(self) -> bool:
        return self.raw.get("terminal", True)

    @property
    def starts_paused(self) -> bool:
        """Whether the workbench's clock stands still until the learner starts it."""
        return self.raw.get("clock") == "paused" or not self.has_terminal

    @property
    def max_steps_factor(self) -> int:
        """The multiple of the usual step limit that this task gets."""
        return self.raw.get("max_steps_factor", _SHIPPING_STEPS_FACTOR if self.policy.ships_program else 1)

    @property
    def common_setup_length(self) -> int:
        """How many of the first setup actions other tasks have too. Later actions must not use their responses."""
        return 0

    @cached_property
    def version(self) -> str:
        """A 12-digit hexadecimal hash of the starting state, the goals and the rules. Rewording keeps it."""
        return requirements_digest(self.raw)

    @cached_property
    def grading_digest(self) -> str:
        """A key for cached results. It covers everything that decides one, apart from the variant and the answer."""
        return hashlib.sha256(ascii([build_id(), self._text, self.penalty, self.solution]).encode()).hexdigest()

    def with_penalty(self, penalty: float | None) -> Task:
        """Return the task with a course's penalty, or unchanged for None."""
        return self if penalty is None else replace(self, assigned_penalty=penalty)

    @cached_property
    def parts(self) -> tuple[AnswerPart, ...]:
        """The answers that the task asks for, in order."""
        return tuple(
            AnswerPart(item.get("name", ""), item["type"], tuple(item.get("kinds", ())), item.get("subject", "cluster"))
            for item in self.raw.get("parts", DEFAULT_PARTS)
        )

    @property
    def is_checked_on_new_cluster(self) -> bool:
        """Whether the goals apply the learner's objects to the starting state, and ignore the rest of their cluster."""
        return all(part.subject == "objects" for part in self.parts)

    @cached_property
    def _text(self) -> str:
        return json.dumps(self.raw)

    def mentions(self, word: str) -> bool:
        """Return whether *word* occurs anywhere in the task."""
        return word in self._text

    def correct_answers(self, variant: Variant) -> Sequence[Any]:
        """Return the solution and its alternatives as they are written, or nothing if they are not available."""
        if self.solution is None:
            return []
        return [self.solution.solution, *(answer for _, answer in self.solution.alternatives)]

    def part(self, name: str) -> AnswerPart | None:
        """Return the part named *name*, or None."""
        return next((part for part in self.parts if part.name == name), None)

    def variant(self, seed: str) -> Variant:
        """Return the variant determined by *seed*."""
        return _variant(self, seed)

    def drawn_options(self, variant: Variant) -> DrawnOptions:
        """Return the options that a variant's questions get from outside the task's file."""
        return {}

    def definition(self, variant: Variant) -> Mapping[str, Any]:
        """Return the content of the task's file for one variant, without the variables."""
        content = {key: item for key, item in self.raw.items() if key != "variables"}
        content["goals"] = [_with_own_hints(goal, variant) for goal in content["goals"]]
        return substitute_variables(content, variant.values)

    def instance(self, variant: Variant) -> TaskInstance:
        """Return the task with the variant's values substituted. Raises UnknownVariableError."""
        return _instance(self, variant.seed)

    def variant_digest(self, variant: Variant) -> str:
        """Return a digest of the complete task as one learner has it. Only equal ones may share a result."""
        return _variant_digest(self, variant.seed)


def _with_own_hints(goal: Mapping[str, Any], variant: Variant) -> Mapping[str, Any]:
    """Return a goal whose hints are plain texts, without those for other faults."""
    hints = for_variant(goal.get("hints", ()), variant.values)
    return {**goal, "hints": [hint if isinstance(hint, str) else hint["hint"] for hint in hints]}


@lru_cache(maxsize=4096)  # called several times per submission during grading
def _variant(task: Task, seed: str) -> Variant:
    variables = task.raw.get("variables", {})
    if not task.policy.has_notebook:
        # The lesson always has the first value, and another variant never has it.
        variables = {name: values[:1] if seed == SELF_STUDY else values[1:] for name, values in variables.items()}
    drawn = choose_variant(variables, task.id, seed)
    if seed not in task.assigned:
        return drawn
    recorded = task.assigned[seed].values
    return Variant(seed, {name: recorded.get(name, value) for name, value in drawn.values.items()})


@lru_cache(maxsize=4096)
def _variant_digest(task: Task, seed: str) -> str:
    variant = task.variant(seed)
    # A value may occur only in the solutions, which decide what the rules tolerate.
    return hashlib.sha256(json.dumps([task.definition(variant), variant.values]).encode()).hexdigest()


@lru_cache(maxsize=256)
def _instance(task: Task, seed: str) -> TaskInstance:
    raw = task.definition(task.variant(seed))
    goals = tuple(_parse_goal(raw["goals"], index) for index in range(len(raw["goals"])))
    restrictions = {}
    for part in raw.get("parts", DEFAULT_PARTS):
        rules = {**raw.get("rules", {}), **part.get("rules", {})}
        restrictions[part.get("name", "")] = _restrictions(json.dumps(rules), is_strict=task.policy.is_strict)
    starter = raw.get("starter", "")
    config = {"start_delays": True, **raw.get("cluster", {"nodes": 2}), "addons": raw.get("addons", [])}
    if "image_tag" in raw:
        config["builds"] = [*config.get("builds", ()), raw["image_tag"]]
    return TaskInstance(
        seed=seed,
        policy=task.policy,
        text=_full_text(task, raw["task"], goals, restrictions),
        restrictions=restrictions,
        config=config,
        given=with_paths(raw.get("given", ()), ("given",)),
        do=tuple(_actions(raw)),
        goals=goals,
        hidden_goals=frozenset(task.withheld_goals),
        files=raw.get("files", {}),
        image_tag=raw.get("image_tag", ""),
        reports=tuple({"from": str(report["from"]), "text": str(report["text"])} for report in raw.get("reports", ())),
        test_pods=tuple((str(pod["name"]), str(pod.get("namespace", "default"))) for pod in raw.get("test_pods", ())),
        opening=tuple(raw.get("opening", ())),
        starter=starter if isinstance(starter, dict) else {task.parts[0].name: starter},
    )


@lru_cache(maxsize=64)  # Most variants of a task have the same rules.
def _restrictions(rules: str, *, is_strict: bool) -> Restrictions:
    return Restrictions.from_rules(json.loads(rules), strict=is_strict)


def _full_text(task: Task, situation: str, goals: Sequence[Goal], restrictions: Mapping[str, Restrictions]) -> str:
    additions = []
    if task.policy.is_timed:
        for number, goal in enumerate(goals, 1):
            additions.append(f"{number}. **{goal.title}** ({pluralize(goal.points, 'point')}). {goal.text}")
    if task.is_checked_on_new_cluster:
        additions.append(_NEW_CLUSTER_NOTE)
    if task.policy.is_strict and any(part.is_about_cluster for part in task.parts):
        scripts = {part.name: restrictions[part.name] for part in task.parts if part.kind == "shell"}
        additions.append(describe_restrictions(scripts, task.penalty))
    if not additions:
        return situation
    return "\n\n".join([situation.rstrip(), *additions]) + "\n"


def _actions(raw: Mapping[str, Any]) -> Iterator[LocatedValue]:
    yield from with_paths(raw.get("setup", ()), ("setup",))
    for index, part in enumerate(raw.get("parts", DEFAULT_PARTS)):
        answer = {"part": part.get("name", ""), "until": part.get("until", {})}
        yield LocatedValue({"answer": answer}, ("parts", index))
        yield from with_paths(part.get("then", ()), ("parts", index, "then"))
    wait = raw.get("wait", DEFAULT_WAIT)
    if wait != "0s":
        yield LocatedValue({"run": wait}, ("wait",))


def _parse_goal(goals: Sequence[Mapping[str, Any]], index: int) -> Goal:
    item = goals[index]
    path = ("goals", index)
    options = item.get("options", {})
    causes = []
    for number, cause in enumerate(item.get("causes", ())):
        causes.append(Cause(with_paths(cause["when"], (*path, "causes", number, "when")), cause["text"]))
    expect, guards = _split_guards(item.get("expect", ()))
    return Goal(
        id=goal_id(goals, index + 1),
        points=item.get("points", 1),
        explanation=item.get("explanation", item.get("goal", "Correct.")),
        feedback=item.get("feedback", ""),
        feedback_fields=tuple(item["feedback_fields"]) if "feedback_fields" in item else None,
        causes=tuple(causes),
        after=goal_ids(goals, item.get("after", ())),
        field=item.get("field", ""),
        do=with_paths(item.get("do", ()), (*path, "do")),
        expect=with_paths(expect, (*path, "expect")),
        guards=guards,
        question=item.get("question", ""),
        options=tuple(_parse_option(name, body, (*path, "options", name)) for name, body in options.items()),
        repairs=tuple(_parse_repair(body, path) for body in item.get("repairs", ())),
        is_withheld=item.get("withheld", False),
        text=item.get("goal") or item.get("question") or item.get("explanation", ""),
        is_hidden=item.get("hidden", False),
        title=item.get("title", ""),
        hints=tuple(item.get("hints", ())),
        test=item.get("test", ""),
        check=item["check"] if "code" in item else "",
        code=item.get("code", ""),
        variant=item.get("variant", {}),
    )


def _parse_repair(body: Mapping[str, Any], path: Path) -> Repair:
    do = with_paths(body.get("do", ()), (*path, "do"))
    expect, guards = _split_guards(body["expect"])
    return Repair(tuple(body["faults"]), do, with_paths(expect, (*path, "expect")), guards)


def _split_guards(expect: Sequence[Mapping[str, Any]]) -> tuple[Sequence[Mapping[str, Any]], dict[str, Any]]:
    """Separate a goal's tests from the guards that an exam appends. A course's records have a digest of that list."""
    first = next((index for index, item in enumerate(expect) if "same_application" in item), len(expect))
    return expect[:first], {word: argument for item in expect[first:] for word, argument in item.items()}


def _parse_option(name: str, body: Mapping[str, Any], path: Path) -> Option:
    return Option(
        name=name,
        text=body["text"],
        misconception=body.get("misconception", ""),
        do=with_paths(body.get("do", ()), (*path, "do")),
        expect=with_paths(body["expect"], (*path, "expect")),
        is_false=body.get("is_false", False),
    )


def with_paths(values: Any, path: Path) -> tuple[LocatedValue, ...]:
    """Return the items of the list at *path* in a task's file, each with its own path."""
    return tuple(LocatedValue(value, (*path, index)) for index, value in enumerate(values))
