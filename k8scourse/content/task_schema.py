"""Finds the errors in the content of a task's file: against its JSON Schema, and between its keys."""

import json
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from importlib import resources
from typing import TYPE_CHECKING, Any

from k8scourse.kube.machinery.fieldpath import all_fields
from k8scourse.scenario import grammar
from k8scourse.scenario.diagnostics import Violation, one_of, suggest
from k8scourse.scenario.keywords import KEYWORDS
from k8scourse.scenario.model import Path
from k8scourse.scenario.schemas import fields
from k8scourse.tasks.faults import fault_names
from k8scourse.tasks.model import DEFAULT_PARTS
from k8scourse.tasks.policy import EARLIER_TYPES, EXAM, POLICIES, current_type
from k8scourse.tasks.solution import SOLUTION_KEYS, as_text, goal_id, has_files
from k8scourse.tasks.variants import FAULT, UnknownVariableError, choose_variant, substitute_variables

if TYPE_CHECKING:
    from jsonschema import Draft202012Validator

Content = Mapping[str, Any]

_PRIVATE_EXAM_KEYS = ("title", "type", "minutes", "task", "variables", "cluster", "addons", "manifest", "goals")
_PRIVATE_GOAL_KEYS = ("id", "title", "points", "goal", "manifest", "do", "expect", "rules", "operators", "faults")


@cache
def task_schema() -> dict[str, Any]:
    """Return the JSON Schema of a task's file: task.schema.json, with the types and the keywords."""
    from k8scourse.checking import keywords  # noqa: F401 (It declares them. Listing tasks needs none.)

    schema = json.loads(resources.files("k8scourse.tasks").joinpath("task.schema.json").read_text("utf-8"))
    types = [name for name, policy in POLICIES.items() if not policy.is_from_pool]
    schema["properties"]["type"]["anyOf"] = [{"enum": types}, {"pattern": f"^({'|'.join(EARLIER_TYPES)})$"}]
    answer = {**fields(part={"$ref": "#/$defs/id"}), "description": "Runs a part of the learner's answer again."}
    records = {word: record for word, record in KEYWORDS.items() if record.is_declared_in("k8scourse")}
    schema["$defs"] |= grammar.step_schemas(records, answer=answer, check={"$ref": "#/$defs/expectations"})
    return schema


def is_private_exam(content: Content) -> bool:
    """Return whether a task names manifests, from which its starting state is generated with faults."""
    return "manifest" in content or any("manifest" in goal for goal in content.get("goals", ()))


def key_violations(content: Content) -> list[Violation]:
    """Return the errors in single keys of a task, as it is written."""
    if "hints" in content:
        return [Violation(("hints",), True, "belongs to a goal; expected `hints` in each goal that they help with")]
    return _schema_violations(content) or list(_missing_stage(content))


def consistency_violations(content: Content) -> list[Violation]:
    """Return the errors between the keys of a task, each of which is valid. Its stage must be written out."""
    policy = POLICIES[current_type(content["type"])]
    violations = []
    if content["type"] != EXAM and is_private_exam(content):
        return [Violation(("type",), False, f"does not generate faults from `manifest`; expected {EXAM}")]
    if is_private_exam(content):
        return [*_goal_violations(content), *_private_exam_violations(content)]
    if not policy.has_notebook:
        for name, values in content.get("variables", {}).items():
            if not isinstance(values, list) or len(values) < 2 or values[0] in values[1:]:
                text = "has no value for other variants; expected a list of the lesson's value and different ones"
                violations.append(Violation(("variables", name), False, text))
    violations += _unknown_faults(content)
    violations += _unstated_limits(content)
    return [*violations, *_goal_violations(content), *_part_violations(content), *_solution_violations(content)]


@cache
def _validator() -> Draft202012Validator:
    return grammar.validator(task_schema())


@cache
def _variables_validator() -> Draft202012Validator:
    schema = task_schema()
    return grammar.validator({"properties": {"variables": schema["properties"]["variables"]}, "$defs": schema["$defs"]})


def _schema_violations(content: Content) -> list[Violation]:
    """Return the schema violations after substituting a sample variant's values."""
    variables = content.get("variables", {})
    if violations := grammar.violations({"variables": variables}, _variables_validator()):
        return violations
    if violations := list(_fault_violations(variables.get(FAULT, ()))):
        return violations
    values = choose_variant({name: rule for name, rule in variables.items() if name != FAULT}, "", "sample").values
    try:
        values = choose_variant(variables, "", "sample").values
        filled = substitute_variables(content, values)
    except UnknownVariableError as error:
        remedy = "expected one of these, or $$(name) for a literal $(name)"
        if "true" in variables or "false" in variables:
            remedy = "YAML reads the names y, n, yes, no, on and off as booleans, so rename such a variable"
        return [Violation(_unknown_variable_path(content, values), False, f"{error}; {remedy}")]
    return grammar.violations(filled, _validator())


def _missing_stage(content: Content) -> Iterator[Violation]:
    if "stage" in content:
        return
    for path, value in all_fields(content):
        is_file_edit = path[-2:-1] == ("files",) and isinstance(value, Mapping)
        if path in (("changes",), ("prepare",)) or (is_file_edit and path[0] in ("files", *SOLUTION_KEYS)):
            yield Violation(path, True, "refers to a stage; expected `stage` with its name")


def _fault_violations(faults: Sequence[Content]) -> Iterator[Violation]:
    for index, fault in enumerate(faults):
        path = ("variables", FAULT, index)
        for key in sorted(fault.keys() ^ faults[0].keys()):
            difference = "has" if key in fault else "lacks"
            yield Violation(path, False, f"{difference} `{key}`, unlike the first fault; expected the same keys in all")
        if any(fault["name"] == earlier["name"] for earlier in faults[:index]):
            yield Violation((*path, "name"), False, "is the name of another fault; expected a unique name")


def _unknown_faults(content: Content) -> Iterator[Violation]:
    known = [fault["name"] for fault in content.get("variables", {}).get(FAULT, ())]
    lists: dict[Path, Sequence[Any]] = {("walkthrough",): content.get("walkthrough", ())}
    for index, goal in enumerate(content["goals"]):
        lists["goals", index, "hints"] = goal.get("hints", ())
    for path, entries in lists.items():
        for index, entry in enumerate(entries):
            for name in fault_names(entry):
                if name not in known:
                    remedy = suggest(name, known) if known else "expected a variable `fault` that lists it"
                    yield Violation((*path, index, "when"), False, f"{name} is not a fault; {remedy}")


def _unstated_limits(content: Content) -> Iterator[Violation]:
    texts = [content["task"], *(goal.get("goal", "") for goal in content["goals"])]
    for index, limit in enumerate(content.get("rules", {}).get("limits", ())):
        if not any(limit["says"] in " ".join(text.split()) for text in texts):
            text = "is not in the task or a goal; expected the exact words with which the learner is told of this limit"
            yield Violation(("rules", "limits", index, "says"), False, text)


def _unknown_variable_path(content: Content, values: Content) -> Path:
    """Return the path of the first key or string that references an unknown variable."""
    for path, value in all_fields(content):
        try:
            substitute_variables([path[-1], value if isinstance(value, str) else ""], values)
        except UnknownVariableError:
            return path
    return ()


def _unused_keys(mapping: Content, path: Path, used: Sequence[str]) -> Iterator[Violation]:
    for key in mapping:
        if key not in used:
            yield Violation((*path, key), True, f"has no effect in this exam; expected only {one_of(list(used))}")


def _private_exam_violations(content: Content) -> Iterator[Violation]:
    yield from _unused_keys(content, (), _PRIVATE_EXAM_KEYS)
    if "minutes" not in content:
        yield Violation((), False, "has no `minutes`; expected the duration of the exam")
    for index, goal in enumerate(content["goals"]):
        yield from _unused_keys(goal, ("goals", index), _PRIVATE_GOAL_KEYS)
        if "manifest" not in goal:
            yield Violation(("goals", index), False, "has no `manifest`; expected the file with its healthy objects")


def _goal_violations(content: Content) -> Iterator[Violation]:
    if not any(goal.get("points", 1) for goal in content["goals"]):
        yield Violation(("goals",), True, "are all worth 0 points; expected at least one goal with points")
    earlier: list[str] = []
    for index, goal in enumerate(content["goals"]):
        path: Path = ("goals", index)
        name = goal_id(content["goals"], index + 1)
        if name in earlier:
            yield Violation((*path, "id"), False, f"{name} is the id of another goal; expected a unique id")
        for position, reference in enumerate(goal.get("after", ())):
            if reference not in earlier and reference not in range(1, index + 1):
                text = f"is not an earlier goal; {suggest(str(reference), earlier)}"
                yield Violation((*path, "after", position), False, text)
        if goal.get("hidden") and not POLICIES[content["type"]].has_notebook:
            text = "would hide nothing, because learners get this whole file; remove it, or make the task an exercise"
            yield Violation((*path, "hidden"), True, text)
        is_explained_later = goal.get("hidden") and "explanation" in goal
        if not ("goal" in goal or "question" in goal or is_explained_later):
            yield Violation(path, False, "has no `goal`; expected the requirement as the learner reads it")
        if POLICIES[current_type(content["type"])].is_timed and "title" not in goal:
            yield Violation(path, False, "has no `title`; expected one for each goal of an exam")
        earlier.append(name)


def _part_names(content: Content) -> list[str]:
    return [part.get("name", "") for part in content.get("parts", DEFAULT_PARTS)]


def _part_violations(content: Content) -> Iterator[Violation]:
    names = _part_names(content)
    parts = content.get("parts", DEFAULT_PARTS)
    yield from _misplaced_answers(content.get("setup", ()), ("setup",))
    for index, name in enumerate(names):
        yield from _misplaced_answers(parts[index].get("then", ()), ("parts", index, "then"))
        if name in names[:index] or (len(names) > 1 and not name):
            yield Violation(("parts", index), False, "has a missing or duplicate name; expected a unique `name`")
    yield from _unknown_parts(content.get("starter"), ("starter",), names)
    has_choice = any(part["type"] == "choice" for part in parts)
    for index, goal in enumerate(content["goals"]):
        if "question" in goal and not has_choice:
            text = "cannot be answered; expected `parts: [{type: choice}]`"
            yield Violation(("goals", index, "question"), True, text)


def _misplaced_answers(actions: Sequence[Content], path: Path) -> Iterator[Violation]:
    for index, action in enumerate(actions):
        if "answer" in action:
            yield Violation((*path, index, "answer"), True, "is an action for goals; expected the answer in `parts`")


def _unknown_parts(answer: Any, path: Path, names: Sequence[str]) -> Iterator[Violation]:
    if isinstance(answer, Mapping):
        known = ["files", "run"] if has_files(answer) else names
        for name in answer:
            if name not in known:
                remedy = suggest(name, known) if any(known) else "expected a text"
                yield Violation((*path, name), True, f"is not a part of the answer; {remedy}")


def _solution_violations(content: Content) -> Iterator[Violation]:
    names = _part_names(content)
    yield from _unknown_parts(content.get("solution"), ("solution",), names)
    solution = as_text(content.get("solution", ""))
    texts = solution.values() if isinstance(solution, Mapping) else [solution]
    for key in ("alternatives", "wrong_answers"):
        for index, entry in enumerate(content.get(key, [])):
            yield from _unknown_parts(entry.get("answer"), (key, index, "answer"), names)
            if ("answer" in entry) == ("replace" in entry or "append" in entry):
                text = "has no single answer; expected `answer`, or `replace` or `append`"
                yield Violation((key, index), False, text)
            # An experiment's solution is known only once it has been played.
            elif (
                "replace" in entry
                and "controls" not in content
                and not any(entry["replace"][0] in text for text in texts)
            ):
                text = "does not occur in the solution; expected its exact text, with the same spaces"
                yield Violation((key, index, "replace", 0), False, text)
            count = len(content["goals"])
            if any(isinstance(goal, int) and goal > count for goal in entry.get("fails", ())):
                yield Violation((key, index, "fails"), False, f"names no goal; expected numbers from 1 to {count}")
