"""Finds and loads tasks: `<chapter>/tasks/<slug>.yaml` for a lesson, `<chapter>/<slug>/exercise.yaml` for an exercise.

All errors are reported at once, in the format of scenario files: `FILE:LINE: ID: PATH: problem; expectation`.
"""

__lazy_modules__ = [  # Few tasks need these.
    "k8scourse.content.check_restrictions",
    "k8scourse.content.checks_file",
    "k8scourse.upgrades.course_folder",
]

import os
import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from functools import lru_cache
from itertools import product
from pathlib import Path as FilePath
from typing import Any, NamedTuple

from k8scourse.content.check_restrictions import check_problems
from k8scourse.content.checks_file import ChecksFile, ChecksFileError
from k8scourse.content.folders import OwnCourse, content_dir, content_file, nearest_course, own_course, own_dir
from k8scourse.content.task_schema import consistency_violations, is_private_exam, key_violations, task_schema
from k8scourse.errors import K8sCourseError
from k8scourse.host.encoding import EncodingError, read_text
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.lookalikes import lookalike_in_yaml
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents
from k8scourse.scenario import grammar
from k8scourse.scenario.diagnostics import InvalidScenarioFileError, ScenarioDiagnostic, Violation, suggest
from k8scourse.scenario.duplicates import repeated_keys
from k8scourse.scenario.model import ScenarioFile, show_path
from k8scourse.tasks import project, shop_stage
from k8scourse.tasks.earlier_versions import version_violations, with_python_checks
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.exams.private import FAULTS_FILE, PrivateExam, create_private_exam, fault_violations
from k8scourse.tasks.incidents import pool
from k8scourse.tasks.incidents.incident import find_incident
from k8scourse.tasks.incidents.shop import Shop, needed_files
from k8scourse.tasks.model import CHECKS_FILE, Task
from k8scourse.tasks.policy import EXAM, POLICIES, current_type, type_problem
from k8scourse.tasks.shop_stage import ShopStage, StageError
from k8scourse.tasks.solution import SOLUTION_KEYS, Solution, goal_id, parse_solution
from k8scourse.tasks.variants import UnknownVariableError
from k8scourse.upgrades.course_folder import is_assigned
from k8scourse.upgrades.replaced_tasks import replaced_tasks

EXERCISE_FILE = "exercise.yaml"
LESSON_FOLDER = "tasks"
STARTS_FOLDER = "lessons"
EXPERIMENTS_FOLDER = "experiments"
NAME = re.compile(r"[a-z0-9][a-z0-9-]{0,62}")
"""The name of an assignment, an exercise folder or a slug. It is used in paths and in `%%answer` lines."""
NAME_RULE = "use lowercase letters, digits and hyphens"
_START_KEYS = ("stage", "about", "changes", "prepare", "url", "cluster", "addons", "panels", "hides_causes")


class TaskNotFoundError(K8sCourseError, LookupError):
    """Raised for an unknown task ID. The message suggests the closest match."""


class LessonStart(NamedTuple):
    """What a lesson opens with: a stage, and the options of `%lesson`."""

    stage: ShopStage
    options: dict[str, Any]


def exercise_ids(root: FilePath | None = None) -> list[str]:
    """Return the IDs (chapter/slug) of the exercises under *root*, by default the bundled ones.

    Chapters are sorted by name. Within a chapter, the exercises listed in its order.txt come first, in that order.
    """
    top = root or content_dir("exercises")
    ids: list[str] = []
    for chapter in _names_in(top):
        folder = top / chapter
        order = folder / "order.txt"
        listed = read_text(order).split() if order.is_file() else []
        slugs = [slug for slug in _names_in(folder) if os.path.lexists(f"{folder}/{slug}/{EXERCISE_FILE}")]
        ids += [f"{chapter}/{slug}" for slug in dict.fromkeys([*listed, *slugs]) if slug in slugs]
    return ids


def task_ids(root: FilePath | None = None, chapter: str = "") -> list[str]:
    """Return the sorted IDs of the lessons' tasks under *root* (default: the bundled ones) in any or one chapter."""
    top = root or content_dir("exercises")
    ids: list[str] = []
    for name in _names_in(top):
        if chapter in ("", name):
            files = _names_in(top / name / LESSON_FOLDER)
            ids += [f"{name}/{file.removesuffix('.yaml')}" for file in files if file.endswith(".yaml")]
    return ids


def _names_in(folder: FilePath) -> list[str]:
    """Return the sorted names in a folder, or none if it cannot be listed."""
    try:
        return sorted(os.listdir(folder))  # noqa: PTH208 (A Path for each name takes longer than listing it.)
    except OSError:
        return []


def milestone_ids(chapter: str) -> list[str]:
    """Return the IDs of the milestones of a built-in project, without loading them."""
    shared = _read(content_dir("exercises") / chapter / project.FILE)[1].value
    return [f"{chapter}/{slug}" for slug in shared["milestones"]]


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


def find_task(name: str, root: FilePath | None = None) -> Task:
    """Load the task with ID *name*. Raises TaskNotFoundError or InvalidScenarioFileError.

    It is in the folder *root*, or by default either in the teacher's course or built in. If no course is in use, that
    is the one around the current directory. Only a file that the teacher can still edit is validated.
    """
    course = None if root else own_course()
    if name not in _own_ids(course):
        try:
            return _find_task(name, root)
        except TaskNotFoundError:
            if not (root or course) and (folder := nearest_course(FilePath.cwd())):
                course = OwnCourse(folder)
            if not _own_ids(course) or name in replaced_tasks():
                raise
    if course and name in _own_ids(course):
        return _find_task(name, course.folder / "exercises", course)
    known = [*_own_ids(course), *task_ids(), *exercise_ids()]
    raise TaskNotFoundError(f'there is no task "{name}"; {suggest(name, known)}')


def _own_ids(course: OwnCourse | None) -> list[str]:
    return [*task_ids(course.folder / "exercises"), *exercise_ids(course.folder / "exercises")] if course else []


def is_built_in(task: Task) -> bool:
    """Return whether every installation has a task."""
    return task.policy.is_from_pool or task.folder.resolve().is_relative_to(content_dir("exercises").resolve())


def task_path(name: str, root: FilePath) -> FilePath:
    """Return what `load_task` needs for an ID under *root*: the file of a lesson's task, or an exercise's folder."""
    chapter, _, slug = name.partition("/")
    file = root / chapter / LESSON_FOLDER / f"{slug}.yaml"
    return file if file.is_file() else root / name


@lru_cache(maxsize=256)
def _find_task(name: str, root: FilePath | None, own: OwnCourse | None = None) -> Task:
    strict = own is not None and not own.is_published
    if (incident := find_incident(name, reference_shop)) is not None:
        return incident
    top = root or content_dir("exercises")
    chapter, _, slug = name.partition("/")
    if name in task_ids(root, chapter):
        return load_task(top / chapter / LESSON_FOLDER / f"{slug}.yaml", strict=strict)
    known = exercise_ids(root)
    if name not in known:
        if name in replaced_tasks():
            raise TaskNotFoundError(f'an update of the course has replaced the task "{name}"; choose another one')
        known += task_ids(root)
        raise TaskNotFoundError(f'there is no task "{name}"; {suggest(name, known)}')
    return load_task(top / name, strict=strict)


def experiment_ids(root: FilePath | None = None) -> list[str]:
    """Return the sorted IDs of the experiments under *root*, by default the bundled ones."""
    paths = (root or content_dir("exercises")).glob(f"*/{EXPERIMENTS_FOLDER}/*.yaml")
    return sorted(f"{path.parents[1].name}/{path.stem}" for path in paths)


def find_experiment(name: str) -> Task:
    """Load the teacher's or the built-in experiment *name*. Raises TaskNotFoundError or InvalidScenarioFileError."""
    return _find_experiment(name, own_course())


@lru_cache(maxsize=16)
def _find_experiment(name: str, own: OwnCourse | None) -> Task:
    known = [*experiment_ids(), *(experiment_ids(own_dir("exercises")) if own else ())]
    if name not in known:
        raise TaskNotFoundError(f'there is no experiment "{name}"; {suggest(name, known)}')
    chapter, _, slug = name.partition("/")
    path = content_file("exercises", f"{chapter}/{EXPERIMENTS_FOLDER}/{slug}.yaml")
    return load_task(path, strict=own is not None and not own.is_published)


def load_task(path: FilePath, *, strict: bool = False) -> Task:
    """Load a task.

    Args:
        path: The task's file, or the folder of an exercise.
        strict: Whether to validate the file, which requires jsonschema.

    Returns:
        The task.

    Raises:
        InvalidScenarioFileError: With all errors found.
    """
    if path.suffix != ".yaml":
        path = path / EXERCISE_FILE
    folder = path.parent
    has_notebook = path.name == EXERCISE_FILE
    chapter = folder.absolute().parent
    identity = f"{chapter.name}/{folder.absolute().name if has_notebook else path.stem}"
    text, document = _read(path)
    content = document.value
    is_in_project = not has_notebook and (chapter / project.FILE).is_file()
    if problem := type_problem(content, has_notebook=has_notebook, is_in_project=is_in_project):
        _raise_violations(path, document, identity, [Violation(("type",), False, problem)])
    if strict and (violations := [*_place_violations(path, content["type"]), *key_violations(content)]):
        _raise_violations(path, document, identity, [*violations, *repeated_keys(text)])
    if "stage" in content:
        with _locating_stage_errors(path, document, identity):
            content = shop_stage.staged_task(content, find_stage(content["stage"]))
    if strict:
        violations = [*consistency_violations(content), *repeated_keys(text)]
        _raise_violations(path, document, identity, violations)
    if content["type"] == EXAM and is_private_exam(content):
        return _load_private_exam(path, document, identity, strict=strict)
    if POLICIES[current_type(content["type"])].continues_project:
        content = _read_milestone(path, chapter)
    # Handouts are made from `raw`, so the answers are kept apart from it.
    raw = {key: value for key, value in content.items() if key not in SOLUTION_KEYS}
    solution = parse_solution(content) if "solution" in content else None
    task = Task(identity, folder, raw, ScenarioFile(str(path), {}, [], document.positions), solution)
    if any("check" in goal for goal in raw["goals"]):
        task = _with_checks(task, document)
        if strict:
            _require_sound_checks(task)
    if strict:
        _raise_violations(path, document, identity, version_violations(task))
    return task


def _with_checks(task: Task, document: Document) -> Task:
    """Return a task whose goals have the code of the functions that they name."""
    path = task.folder / CHECKS_FILE
    goals = task.raw["goals"]
    problem = "" if path.is_file() else f"names a function, but there is no {CHECKS_FILE} beside this file; create it"
    if task.policy.has_controls or task.project:
        problem = "is not available in this type of task; expected `expect`"
    if problem:
        first = next(index for index, goal in enumerate(goals) if "check" in goal)
        _raise_violations(
            FilePath(task.file.name), document, task.id, [Violation(("goals", first, "check"), True, problem)]
        )
    named = {goal_id(goals, number): goal for number, goal in enumerate(goals, 1) if "check" in goal}
    hidden = [goal["check"] for goal in named.values() if goal.get("hidden")]
    visible = [goal["check"] for name, goal in named.items() if name not in task.withheld_goals]
    try:
        file = ChecksFile(_read_text(path))
        checks = {name: file.goal_keys(goal["check"], task.raw.get("variables", {})) for name, goal in named.items()}
        for pair in product(hidden, visible):
            file.require_private(*pair)
    except ChecksFileError as error:
        raise _invalid(path, error.line, task.id, "", str(error)) from None
    return with_python_checks(task, checks)


def _require_sound_checks(task: Task) -> None:
    """Raise InvalidScenarioFileError for a check that must not be handed out."""
    errors = check_errors(task)
    # Learners who already have this version must still get their grades.
    if errors and not is_assigned(nearest_course(task.folder), task.id, task.version):
        _raise_if_invalid(errors)


def check_errors(task: Task) -> list[ScenarioDiagnostic]:
    """Return why the Python checks of a task must not be handed out."""
    goals = task.raw["goals"]
    errors = {}
    for number, goal in enumerate(goals, 1):
        is_handed_out = task.policy.has_notebook and goal_id(goals, number) not in task.withheld_goals
        variables = {name: task.raw["variables"][name] for name in goal.get("variant", ()) if is_handed_out}
        for line, text in check_problems(goal.get("code", ""), variables):
            errors[line, text] = ScenarioDiagnostic(str(task.folder / CHECKS_FILE), line, task.id, "", text)
    return list(errors.values())


def _place_violations(path: FilePath, task_type: str) -> Iterator[Violation]:
    """Yield what is wrong with the folder or the name of a lesson's task or an experiment."""
    if path.name == EXERCISE_FILE:
        return
    folder = path.absolute().parent.name
    expected = EXPERIMENTS_FOLDER if POLICIES[current_type(task_type)].has_controls else LESSON_FOLDER
    if folder in (LESSON_FOLDER, EXPERIMENTS_FOLDER) and folder != expected:
        yield Violation(("type",), False, f"{task_type} does not belong in {folder}/; move the file to {expected}/")
    # The log of `task_2` or `task-Copy1` would look like a sync service's conflict file for the log of `task`.
    elif folder == LESSON_FOLDER and not NAME.fullmatch(path.stem):
        yield Violation((), False, f'"{path.stem}" is not a valid task name; rename the file, and {NAME_RULE}')


@lru_cache(maxsize=16)
def reference_shop(chapter: int) -> Shop:
    """Return the shop of the reference solutions at the end of a chapter from 1 to 10."""
    milestone = find_task(pool.topics()[chapter].milestone)
    files = {**milestone.raw["files"], **load_solution(milestone).as_written["files"]}
    return Shop(chapter, needed_files(files), _read(milestone.folder.parent / project.FILE)[1].value)


@lru_cache(maxsize=32)
def find_stage(name: str) -> ShopStage:
    """Return a stage of the shop. Raises StageError if there is no such stage."""
    folder = content_dir("exercises") / "project"
    definitions = _read(folder / shop_stage.FILE)[1].value
    if name not in definitions:
        raise StageError(("stage",), f"is not a stage; {suggest(name, list(definitions))}")
    milestones = {slug: _read(folder / LESSON_FOLDER / f"{slug}.yaml")[1].value for slug in definitions[name]["from"]}
    return shop_stage.stage_of(definitions[name], milestones)


def find_lesson_start(name: str, root: FilePath | None = None) -> LessonStart | None:
    """Load `<chapter>/lessons/<slug>.yaml` for the lesson chapter/slug, or return None if it has no such file.

    Raises InvalidScenarioFileError.
    """
    chapter, _, slug = name.partition("/")
    relative = f"{chapter}/{STARTS_FOLDER}/{slug}.yaml"
    path = root / relative if root else content_file("exercises", relative)
    if not path.is_file():
        return None
    document = _read(path)[1]
    content = document.value
    unknown = [key for key in content if key not in _START_KEYS]
    violations = [Violation((key,), True, f"is unknown; {suggest(key, _START_KEYS)}") for key in unknown]
    _raise_violations(path, document, name, violations)
    with _locating_stage_errors(path, document, name):
        stage = (find_stage(content["stage"]) if "stage" in content else ShopStage()).changed_by(content)
    options = {**content.get("cluster", {}), "panels": content.get("panels", ())}
    if "hides_causes" in content:
        options["hides_causes"] = content["hides_causes"]
    if stage.addons:
        options["addons"] = list(stage.addons)
    return LessonStart(stage, options)


@contextmanager
def _locating_stage_errors(path: FilePath, document: Document, identity: str) -> Iterator[None]:
    try:
        yield
    except StageError as error:
        _raise_violations(path, document, identity, [error.violation])


def load_all(paths: Sequence[FilePath], *, with_solutions: bool = False) -> list[Task]:
    """Load and validate several tasks. Raises InvalidScenarioFileError with the errors of all."""
    tasks: list[Task] = []
    errors: list[ScenarioDiagnostic] = []
    for path in paths:
        try:
            task = load_task(path, strict=True)
            if with_solutions and not isinstance(task, Exam) and not task.policy.has_controls:
                load_solution(task)
            tasks.append(task)
        except InvalidScenarioFileError as error:
            errors += error.errors
    if errors:
        raise InvalidScenarioFileError(errors)
    return tasks


def load_solution(task: Task) -> Solution:
    """Return the answers in a task's file. Raises InvalidScenarioFileError if it has no solution."""
    if task.solution is None:
        text = "is missing; expected an answer that meets all goals"
        raise _invalid(task.file.name, 1, task.id, "solution", text)
    return task.solution


def _load_private_exam(path: FilePath, document: Document, identity: str, *, strict: bool) -> PrivateExam:
    content = document.value
    faults_path = path.with_name(FAULTS_FILE)
    generated = _read(faults_path)[1] if faults_path.is_file() else read_documents("{}")[0]
    if strict:
        properties = {goal["id"]: {"$ref": "#/$defs/faults"} for goal in content["goals"]}
        schema = {"properties": properties, "additionalProperties": False, "$defs": task_schema()["$defs"]}
        violations = grammar.violations(generated.value, grammar.validator(schema))
        _raise_violations(faults_path, generated, identity, violations)
    goals = {}
    for index, goal in enumerate(content["goals"]):
        objects = read_manifest(path.parent / goal["manifest"])
        own = goal.get("faults", [])
        others = generated.value.get(goal["id"], [])
        if strict:
            violations = fault_violations(own, objects, ("goals", index, "faults"), others)
            _raise_violations(path, document, identity, violations)
            _raise_violations(faults_path, generated, identity, fault_violations(others, objects, (goal["id"],)))
        goals[goal["id"]] = {**goal, "objects": objects, "faults": [*own, *others]}
    shared = read_manifest(path.parent / content["manifest"]) if "manifest" in content else []
    exam = create_private_exam(identity, {**content, "objects": shared, "goals": goals}, path.parent)
    try:
        exam.instance(exam.variant("grammar"))
    except UnknownVariableError as error:
        text = f"a manifest or a fault is invalid: {error}; write $$(name) for a literal $(name)"
        raise _invalid(path, 1, identity, "variables", text) from error
    except (KeyError, TypeError) as error:
        text = f"an object lacks a field or has one of the wrong type ({error}); test the manifests with kubectl apply"
        raise _invalid(path, 1, identity, "goals", text) from error
    return exam


def read_manifest(path: FilePath) -> list[dict[str, Any]]:
    """Return the objects in an author's manifest file. Raises InvalidScenarioFileError."""
    documents = _parse(path, _read_text(path))
    text = "is not a Kubernetes object; expected apiVersion, kind and metadata.name"
    errors = []
    for document in documents:
        if not all(isinstance(get_path(document.value, key), str) for key in ("apiVersion", "kind", "metadata.name")):
            errors.append(ScenarioDiagnostic(str(path), document.line, "", "", text))
    _raise_if_invalid(errors)
    return [document.value for document in documents]


def _read_milestone(path: FilePath, folder: FilePath) -> dict[str, Any]:
    """Return the complete content of a milestone."""
    shared = _read(folder / project.FILE)[1].value
    slugs = list(shared.get("milestones", ()))
    if path.stem not in slugs:
        raise _invalid(
            folder / project.FILE, 1, "", "milestones", f"lacks {path.stem}; expected every task of the project"
        )
    slugs = slugs[: slugs.index(path.stem) + 1]
    return project.milestone_content(
        shared, {f"{folder.name}/{slug}": _read(path.with_stem(slug))[1].value for slug in slugs}
    )


def _read(path: FilePath) -> tuple[str, Document]:
    """Return the text of a file and its only mapping, which is shared and must not be modified."""
    text = _read_text(path)
    return text, _parse_mapping(path, text)


@lru_cache(maxsize=32)  # Each milestone and each stage of the shop is made from the files of several milestones.
def _parse_mapping(path: FilePath, text: str) -> Document:
    documents = _parse(path, text)
    if len(documents) != 1 or not isinstance(documents[0].value, dict):
        raise _invalid(path, 1, "", "", "has the wrong structure; expected a single YAML mapping")
    return documents[0]


def _read_text(path: FilePath) -> str:
    try:
        return read_text(path)
    except EncodingError as error:
        raise _invalid(path, error.line, "", "", error.problem) from error
    except OSError as error:
        raise _invalid(path, 1, "", "", f"cannot be read: {error}; expected a YAML file") from error


def _parse(path: FilePath, text: str) -> list[Document]:
    try:
        return read_documents(text, str(path))
    except ManifestError as error:
        if lookalike := lookalike_in_yaml(text):
            raise _invalid(path, lookalike[0], "", "", f"is not YAML: {lookalike[1]}") from error
        remedy = error.remedy or "expected a single YAML mapping"
        raise _invalid(path, error.line, "", "", f"is not YAML: {error.message}; {remedy}") from error


def _invalid(file: FilePath | str, line: int, identity: str, key: str, text: str) -> InvalidScenarioFileError:
    return InvalidScenarioFileError([ScenarioDiagnostic(str(file), line, identity, key, text)])


def _raise_if_invalid(errors: Sequence[ScenarioDiagnostic]) -> None:
    if errors:
        raise InvalidScenarioFileError(sorted(errors, key=lambda error: (error.line, error.path)))


def _raise_violations(path: FilePath, document: Document, identity: str, violations: Iterable[Violation]) -> None:
    errors = []
    for violation in violations:
        place = None if violation.at_key else document.positions.value(violation.path)
        line = violation.line or (place or document.positions.nearest(violation.path)).line
        errors.append(ScenarioDiagnostic(str(path), line, identity, show_path(violation.path), violation.text))
    _raise_if_invalid(errors)
