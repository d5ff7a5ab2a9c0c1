"""Finds and loads `exercises/<chapter>/<slug>/exercise.yaml` and its `solution.yaml`.

All errors are reported at once, in the format of scenario files: `FILE:LINE: ID: PATH: problem; expectation`.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache, partial
from importlib import resources
from pathlib import Path as FilePath
from typing import TYPE_CHECKING, Any

from k8scourse.course.content import content_dir
from k8scourse.course.exam.generator import create_exam
from k8scourse.course.exam.private import FAULTS_FILE, PrivateExam, create_private_exam, fault_violations
from k8scourse.course.tasks import lesson_task, project
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.shorthand import answer_of, edit_violations, with_defaults
from k8scourse.course.tasks.variants import UnknownVariableError, choose_variant, substitute_variables
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents
from k8scourse.scenario import grammar
from k8scourse.scenario.diagnostics import InvalidScenarioFileError, ScenarioDiagnostic, Violation, suggest
from k8scourse.scenario.duplicates import repeated_keys
from k8scourse.scenario.model import Path, ScenarioFile, show_path
from k8scourse.scenario.schema_messages import WORLD_KEY_MESSAGE

if TYPE_CHECKING:
    from jsonschema import Draft202012Validator

EXERCISE_FILE, SOLUTION_FILE = "exercise.yaml", "solution.yaml"


class TaskNotFoundError(K8sCourseError, LookupError):
    """Raised for an unknown exercise ID. The message suggests the closest match."""


@dataclass(frozen=True, slots=True)
class WrongAnswer:
    """A typical wrong answer, the checks that must catch it, and the misconception behind it."""

    answer: Any
    caught_by: tuple[str, ...]
    """All checks that fail, or the problem kind, such as "rejected". Empty if any loss of points will do."""
    misconception: str
    is_timing_dependent: bool = False
    """Whether it earns full points for some timings of the KEDA and HPA control loops."""


@dataclass(frozen=True, slots=True)
class EquivalentMutation:
    """Harmless mutations of the solution: those in *part* whose name matches the pattern *change*."""

    part: str
    change: str
    why: str


@dataclass(frozen=True, slots=True)
class Solution:
    """The reference answers used to validate an exercise, with variables not yet substituted."""

    solution: Any
    alternatives: tuple[tuple[str, Any], ...]
    """Other correct answers, as (rationale, answer) pairs."""
    no_alternatives_reason: str
    wrong: tuple[WrongAnswer, ...]
    equivalent: tuple[EquivalentMutation, ...]


def exercise_ids(root: FilePath | None = None) -> list[str]:
    """Return the IDs (chapter/slug) of the exercises under *root*, by default the bundled ones.

    Chapters are sorted by name. Within a chapter, the exercises listed in its order.txt come first, in that order.
    """
    top = root or content_dir("exercises")
    ids: list[str] = []
    for folder in sorted(top.glob("*/")):
        order = folder / "order.txt"
        listed = order.read_text(encoding="utf-8").split() if order.is_file() else []
        slugs = sorted(path.parent.name for path in folder.glob(f"*/{EXERCISE_FILE}"))
        ids += [f"{folder.name}/{slug}" for slug in dict.fromkeys([*listed, *slugs]) if slug in slugs]
    return ids


def task_ids(root: FilePath | None = None, chapter: str = "") -> list[str]:
    """Return the sorted IDs of the lessons' tasks under *root* (default: the bundled ones) in any or one chapter."""
    folders = sorted((root or content_dir("exercises")).glob("*/"))
    return [
        f"{folder.name}/{path.stem}"
        for folder in folders
        if chapter in ("", folder.name)
        for path in sorted(folder.glob(f"{lesson_task.FOLDER}/*.yaml"))
    ]


def select_exercises(names: Sequence[str] | None, known: Sequence[str]) -> list[str]:
    """Return the *known* IDs that chapter or chapter/slug names select (default: all). Raises TaskNotFoundError."""
    found: set[str] = set()
    for name in names or ():
        matching = [item for item in known if item == name or item.startswith(f"{name.rstrip('/')}/")]
        if not matching:
            chapters = sorted({item.partition("/")[0] for item in known})
            raise TaskNotFoundError(f'there is no exercise or chapter "{name}"; {suggest(name, [*chapters, *known])}')
        found.update(matching)
    return [item for item in known if item in found or not names]


@lru_cache(maxsize=256)
def find_task(name: str, root: FilePath | None = None) -> Task:
    """Load the exercise with ID *name* without revalidating it. Raises TaskNotFoundError or
    InvalidScenarioFileError.
    """
    top = root or content_dir("exercises")
    chapter, _, slug = name.partition("/")
    if name in task_ids(root, chapter):
        return load_lesson_task(top / chapter / lesson_task.FOLDER / f"{slug}.yaml")
    known = exercise_ids(root)
    if name not in known:
        known += task_ids(root)
        raise TaskNotFoundError(f'there is no exercise "{name}"; {suggest(name, known)}')
    return load_task(top / name)


def load_task(folder: FilePath, *, strict: bool = False) -> Task:
    """Load the exercise in *folder*. With *strict*, validate it against the schema, which requires jsonschema.

    Raises InvalidScenarioFileError with all errors found.
    """
    name = str(folder / EXERCISE_FILE)
    text, document = _read(folder / EXERCISE_FILE)
    identity = f"{folder.parent.name}/{folder.name}"
    if document.value.get("kind") == "exam":
        if "topics" not in document.value:
            return _load_private_exam(folder, text, document, strict=strict)
        if strict:
            found = [*grammar.violations(document.value, grammar.validator(file_schema("exam"))), *repeated_keys(text)]
            _raise_if_invalid([_to_diagnostic(name, document, identity, violation) for violation in found])
        return create_exam(identity, document.value, folder)
    if strict:
        _raise_if_invalid([*_diagnostics(name, text, document, identity)])
    scenario = document.value.get("scenario")
    if isinstance(scenario, dict) and "world" in scenario:
        # Ignoring the key would run the exercise in the default cluster.
        violation = Violation(("scenario", "world"), True, WORLD_KEY_MESSAGE)
        raise InvalidScenarioFileError([_to_diagnostic(name, document, identity, violation)])
    file = ScenarioFile(name, {}, [], document.positions)
    return Task(
        identity, folder, with_defaults(document.value), file, partial(_read_correct_answers, folder / SOLUTION_FILE)
    )


def load_all(folders: Sequence[FilePath], *, with_solutions: bool = False) -> list[Task]:
    """Load and validate the files of several exercises. Raises InvalidScenarioFileError with the errors of all."""
    exercises: list[Task] = []
    errors: list[ScenarioDiagnostic] = []
    for folder in folders:
        task = None
        try:
            exercises.append(task := load_task(folder, strict=True))
        except InvalidScenarioFileError as error:
            errors += error.errors
        if with_solutions and (task.kind != "exam" if task else (folder / SOLUTION_FILE).is_file()):
            try:
                _read_solution(folder, task, strict=True)
            except InvalidScenarioFileError as error:
                errors += error.errors
    if errors:
        raise InvalidScenarioFileError(errors)
    return exercises


def _load_private_exam(folder: FilePath, text: str, document: Document, *, strict: bool) -> PrivateExam:
    name, identity, raw = str(folder / EXERCISE_FILE), f"{folder.parent.name}/{folder.name}", document.value
    if strict:
        found = [*_schema_violations(raw, identity, _extended_validator("private-exam")), *repeated_keys(text)]
        _raise_if_invalid([_to_diagnostic(name, document, identity, violation) for violation in found])
    generated = _read(folder / FAULTS_FILE)[1] if (folder / FAULTS_FILE).is_file() else read_documents("{}")[0]
    manifests = {slug: read_manifest(folder / task["manifest"]) for slug, task in raw["tasks"].items()}
    if strict:
        schema = {"type": "object", "properties": {slug: {"$ref": "#/$defs/faults"} for slug in manifests}}
        schema |= {"additionalProperties": False, "$defs": _extended_schema("private-exam")["$defs"]}
        found = grammar.violations(generated.value, grammar.validator(schema))
        errors = [_to_diagnostic(str(folder / FAULTS_FILE), generated, identity, violation) for violation in found]
        for slug, objects in () if errors else manifests.items():
            own, others = raw["tasks"][slug].get("faults", []), generated.value.get(slug, [])
            for violation in fault_violations(own, objects, ("tasks", slug, "faults"), others):
                errors.append(_to_diagnostic(name, document, identity, violation))
            for violation in fault_violations(others, objects, (slug,)):
                errors.append(_to_diagnostic(str(folder / FAULTS_FILE), generated, identity, violation))
        _raise_if_invalid(errors)
    tasks = {
        slug: {**task, "objects": manifests[slug], "faults": [*task.get("faults", ()), *generated.value.get(slug, ())]}
        for slug, task in raw["tasks"].items()
    }
    shared = read_manifest(folder / raw["manifest"]) if "manifest" in raw else []
    exam = create_private_exam(identity, {**raw, "objects": shared, "tasks": tasks}, folder)
    try:
        exam.instance(exam.variant("grammar"))
    except UnknownVariableError as error:
        text = f"a manifest or a fault is invalid: {error}; write $$(name) for a literal $(name)"
        raise InvalidScenarioFileError([ScenarioDiagnostic(name, 1, identity, "variables", text)]) from error
    except (KeyError, TypeError) as error:
        text = f"an object lacks a field or has one of the wrong type ({error}); test the manifests with kubectl apply"
        raise InvalidScenarioFileError([ScenarioDiagnostic(name, 1, identity, "tasks", text)]) from error
    return exam


def read_manifest(path: FilePath) -> list[dict[str, Any]]:
    """Return the objects in an author's manifest file. Raises InvalidScenarioFileError."""
    documents = _read_documents(path)[1]
    text = "is not a Kubernetes object; expected apiVersion, kind and metadata.name"
    _raise_if_invalid(
        [
            ScenarioDiagnostic(str(path), document.line, "", "", text)
            for document in documents
            if not all(
                isinstance(get_path(document.value, key), str) for key in ("apiVersion", "kind", "metadata.name")
            )
        ]
    )
    return [document.value for document in documents]


def load_lesson_task(path: FilePath, *, strict: bool = False) -> Task:
    """Load a lesson's task from its file. With *strict*, validate it. Raises InvalidScenarioFileError."""
    text, document = _read(path)
    identity = f"{path.parent.parent.name}/{path.stem}"
    if strict:
        violations = [*_schema_violations(document.value, identity, _extended_validator("task")), *repeated_keys(text)]
        violations = violations or list(_goal_violations(document.value["goals"]))
        _raise_if_invalid([_to_diagnostic(str(path), document, identity, violation) for violation in violations])
    file = ScenarioFile(str(path), {}, [], document.positions)
    is_milestone = (path.parent.parent / project.FILE).is_file()
    raw = _milestone(path) if is_milestone else lesson_task.as_exercise(document.value)
    return Task(identity, path.parent, raw, file, lambda: _correct_answers(lesson_task.as_solution(document.value)))


def _read_correct_answers(path: FilePath) -> list[Any]:
    return _correct_answers(_read(path)[1].value) if path.is_file() else []


def _correct_answers(raw: Mapping[str, Any]) -> list[Any]:
    solution = _parse_solution(raw)
    return [solution.solution, *(answer for _, answer in solution.alternatives)]


def _milestone(path: FilePath) -> dict[str, Any]:
    folder = path.parent.parent
    shared = _read(folder / project.FILE)[1].value
    slugs = shared.get("milestones", [])
    if path.stem not in slugs:
        text = f"does not list {path.stem}; expected every task of the folder"
        raise InvalidScenarioFileError([ScenarioDiagnostic(str(folder / project.FILE), 1, "", "milestones", text)])
    slugs = slugs[: slugs.index(path.stem) + 1]
    return project.as_exercise(
        shared, {f"{folder.name}/{slug}": _read(path.with_stem(slug))[1].value for slug in slugs}
    )


def read_task_solution(task: Task) -> Any:
    """Return the `solution` of a lesson's task as it is written. Raises InvalidScenarioFileError."""
    return _read(FilePath(task.file.name))[1].value["solution"]


def load_solution(task: Task, *, strict: bool = False) -> Solution:
    """Load an exercise's solution file. Raises InvalidScenarioFileError."""
    if task.kind == "task":
        return _parse_solution(lesson_task.as_solution(_read(FilePath(task.file.name))[1].value))
    return _read_solution(task.folder, task, strict=strict)


def _read_solution(folder: FilePath, task: Task | None, *, strict: bool) -> Solution:
    """Read a solution file. *task* is None if its own file is invalid."""
    path, identity = folder / SOLUTION_FILE, f"{folder.parent.name}/{folder.name}"
    text, document = _read(path)
    if strict:
        found = [*grammar.violations(document.value, _solution_validator()), *repeated_keys(text)]
        found = found or [
            *edit_violations(document.value),
            *(_undefined_variables(task, document.value) if task else ()),
        ]
        _raise_if_invalid([_to_diagnostic(str(path), document, identity, violation) for violation in found])
    return _parse_solution(document.value)


def _undefined_variables(task: Task, raw: Mapping[str, Any]) -> Iterator[Violation]:
    variables = task.raw.get("variables", {})
    try:
        substitute_variables(raw, task.variant("grammar").values)
    except UnknownVariableError as error:
        path = _unknown_variable_path(raw, variables, task.id)
        yield Violation(path, False, f"{error}; expected one of these, or $$(name) for a literal $(name)")


def _parse_solution(raw: Mapping[str, Any]) -> Solution:
    return Solution(
        solution=raw["solution"],
        alternatives=tuple(
            (item.get("description", f"number {number}"), answer_of(item, raw["solution"]))
            for number, item in enumerate(raw.get("alternatives", ()), 1)
        ),
        no_alternatives_reason=raw.get("no_alternatives_reason", ""),
        wrong=tuple(_parse_wrong_answer(item, raw["solution"]) for item in raw.get("wrong_answers", ())),
        equivalent=tuple(
            EquivalentMutation(item.get("part", ""), item["mutation"], item["reason"])
            for item in raw.get("equivalent_mutants", ())
        ),
    )


def _parse_wrong_answer(item: Mapping[str, Any], solution: Any) -> WrongAnswer:
    caught_by = item.get("fails", [])
    names = tuple(caught_by) if isinstance(caught_by, list) else (caught_by,)
    return WrongAnswer(answer_of(item, solution), names, item["misconception"], item.get("timing_dependent", False))


def _read(path: FilePath) -> tuple[str, Document]:
    text, documents = _read_documents(path)
    if len(documents) != 1 or not isinstance(documents[0].value, dict):
        raise InvalidScenarioFileError(
            [ScenarioDiagnostic(str(path), 1, "", "", "has the wrong structure; expected a single YAML mapping")]
        )
    return text, documents[0]


def _read_documents(path: FilePath) -> tuple[str, list[Document]]:
    name = str(path)
    try:
        text = path.read_text("utf-8")
        documents = read_documents(text, name)
    except (OSError, UnicodeDecodeError) as error:
        raise InvalidScenarioFileError(
            [ScenarioDiagnostic(name, 1, "", "", f"cannot be read: {error}; expected a YAML file")]
        ) from error
    except ManifestError as error:
        remedy = error.remedy or "expected a single YAML mapping"
        raise InvalidScenarioFileError(
            [ScenarioDiagnostic(name, error.line, "", "", f"is not YAML: {error.message}; {remedy}")]
        ) from error
    return text, documents


def _raise_if_invalid(errors: Sequence[ScenarioDiagnostic]) -> None:
    if errors:
        raise InvalidScenarioFileError(sorted(errors, key=lambda error: (error.line, error.path)))


def _diagnostics(name: str, text: str, document: Document, identity: str) -> Iterator[ScenarioDiagnostic]:
    found = [*_schema_violations(document.value, identity, _exercise_validator()), *repeated_keys(text)]
    if not found:
        found = list(_consistency_violations(document.value))
    for violation in found:
        yield _to_diagnostic(name, document, identity, violation)


def _to_diagnostic(name: str, document: Document, identity: str, violation: Violation) -> ScenarioDiagnostic:
    positions = document.positions
    place = None if violation.at_key else positions.value(violation.path)
    line = violation.line or (place or positions.nearest(violation.path)).line
    return ScenarioDiagnostic(name, line, identity, show_path(violation.path), violation.text)


def _schema_violations(raw: Mapping[str, Any], identity: str, validator: Draft202012Validator) -> list[Violation]:
    """Return the schema violations after substituting a sample variant's values."""
    variables = raw.get("variables", {})
    own = grammar.violations({"variables": variables}, _variables_validator())
    if own:
        return own
    try:
        filled = substitute_variables(raw, choose_variant(variables, identity, "grammar").values)
    except UnknownVariableError as error:
        remedy = "expected one of these"
        if not {"true", "false"}.isdisjoint(variables):
            remedy = "YAML reads the names y, n, yes, no, on and off as booleans, so rename such a variable"
        return [Violation(_unknown_variable_path(raw, variables, identity), False, f"{error}; {remedy}")]
    return grammar.violations({**filled, **({"variables": variables} if variables else {})}, validator)


def _unknown_variable_path(value: Any, variables: Mapping[str, Any], identity: str, path: Path = ()) -> Path:
    """Return the path of the first string that references an unknown variable."""
    items = value.items() if isinstance(value, Mapping) else enumerate(value) if isinstance(value, list) else ()
    for key, item in items:
        try:
            substitute_variables(item, choose_variant(variables, identity, "grammar").values)
        except UnknownVariableError:
            return _unknown_variable_path(item, variables, identity, (*path, key))
    return path


def _consistency_violations(raw: Mapping[str, Any]) -> Iterator[Violation]:
    """Yield inconsistencies among points, checks and parts, which JSON Schema cannot express."""
    total = sum(check["points"] for check in raw["checks"])
    if total != raw.get("points", total):
        yield Violation(("points",), False, f"is {raw['points']}; expected {total}, the sum of the checks' points")
    known: list[str] = []
    for index, check in enumerate(raw["checks"]):
        path: Path = ("checks", index)
        if check["id"] in known:
            yield Violation((*path, "id"), False, f"{check['id']} is the id of another check; expected a unique id")
        for number, need in enumerate(check.get("depends_on", ())):
            if need not in known:
                yield Violation(
                    (*path, "depends_on", number), False, f"is not an earlier check; {suggest(need, known)}"
                )
        if not check.keys() & {"goal", "success_message", "question"}:
            yield Violation(path, False, "has no `goal`; expected the requirement as the learner reads it")
        known.append(check["id"])
    yield from _part_violations(raw)


def _goal_violations(goals: Sequence[Mapping[str, Any]]) -> Iterator[Violation]:
    for index, goal in enumerate(goals):
        if any(number > index for number in goal.get("after", ())):
            yield Violation(
                ("goals", index, "after"), False, "names a later goal; expected earlier ones, counted from 1"
            )


def _part_violations(raw: Mapping[str, Any]) -> Iterator[Violation]:
    answers = [
        (("scenario", "do", index, "answer"), action["answer"])
        for index, action in enumerate(raw["scenario"]["do"])
        if "answer" in action
    ]
    if not answers:
        yield Violation(("scenario", "do"), False, "has no answer; expected one action `answer: {type: ...}`")
    parts: list[str] = []
    for path, answer in answers:
        part = answer.get("part", "")
        if part in parts or (len(answers) > 1 and not part):
            yield Violation(
                path, False, "has a missing or duplicate part name; expected a unique `part` for each answer"
            )
        parts.append(part)
    starter = raw.get("starter", "")
    for part in starter if isinstance(starter, dict) else ():
        if part not in parts:
            yield Violation(("starter", part), True, f"is not an answer part; {suggest(part, parts)}")


@cache
def file_schema(name: str) -> dict[str, Any]:
    """Return the JSON Schema named "exercise", "solution", "task", "exam" or "private-exam"."""
    file = resources.files("k8scourse.course.tasks").joinpath(f"schemas/{name}.schema.json")
    return json.loads(file.read_text("utf-8"))


@cache
def _exercise_validator() -> Draft202012Validator:
    return grammar.validator(file_schema("exercise"))


@cache
def _extended_validator(name: str) -> Draft202012Validator:
    return grammar.validator(_extended_schema(name))


def _extended_schema(name: str) -> dict[str, Any]:
    """Return a schema with the definitions that it borrows from that of exercises."""
    schema = file_schema(name)
    return {**schema, "$defs": {**file_schema("exercise")["$defs"], **schema["$defs"]}}


@cache
def _variables_validator() -> Draft202012Validator:
    rules = file_schema("exercise")
    own = {"type": "object", "properties": {"variables": rules["properties"]["variables"]}}
    return grammar.validator({**own, "$defs": {"variable": rules["$defs"]["variable"]}})


@cache
def _solution_validator() -> Draft202012Validator:
    return grammar.validator(file_schema("solution"))
