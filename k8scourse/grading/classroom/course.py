"""An instructor's course: a folder with course.yaml, a roster, a secret, and the instructor's own exercises."""

import json
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from importlib import resources
from pathlib import Path
from typing import Any

from k8scourse._lazy import loading_without_gc
from k8scourse.content.current_outline import course_outline, readable_outline
from k8scourse.content.folders import COURSE_FILE, using_course
from k8scourse.content.loader import (
    NAME,
    NAME_RULE,
    TaskNotFoundError,
    exercise_ids,
    find_task,
    load_all,
    select_exercises,
    task_ids,
    task_path,
)
from k8scourse.content.outline import Chapter, Page
from k8scourse.grading.classroom.assigned import has_record, read_deadlines, read_task_lists, with_record
from k8scourse.grading.classroom.config_file import ConfigFile, read_config_file
from k8scourse.grading.classroom.lesson_tasks import PROJECT, in_course, select_tasks
from k8scourse.grading.classroom.policy import (
    GradingPolicy,
    check_extensions,
    parse_deadline,
    parse_policy,
)
from k8scourse.grading.classroom.roster import Learner, read_roster
from k8scourse.grading.classroom.secret import read_secret
from k8scourse.grading.classroom.selections import Selections
from k8scourse.grading.classroom.written import Criterion, WrittenQuestion
from k8scourse.host.characters import is_safe_line
from k8scourse.scenario.diagnostics import InvalidScenarioFileError, suggest
from k8scourse.scenario.model import Path as KeyPath
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.incidents.incident import assigned_ids, assigned_ids_for_topics, listed_topics
from k8scourse.tasks.incidents.pool import topics
from k8scourse.tasks.model import Task
from k8scourse.upgrades.course_folder import check_course_format

OVERRIDES_FILE = "overrides.yaml"
EXERCISES_FOLDER = "exercises"
SUBMISSIONS_FOLDER = "submissions"
_PASSWORD_IN_URL = re.compile(r"://[^:/]*:[^@]+@|[?&]password=")
_MAX_TITLE_LENGTH = 300
_PRIVATE_FILES = {"roster": "roster.csv", "secret_file": "secret.txt"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Assignment:
    """Exercises that are handed out and graded together."""

    name: str
    exercises: tuple[Task, ...]
    """The lesson tasks and milestones, followed by the exercises."""
    submissions: Path
    chapters: tuple[Chapter | Path, ...] = ()
    """The reading: built-in chapters and the instructor's own Markdown files."""
    incident_topics: tuple[str, ...] = ()
    """The chapters from which its incidents' faults come."""
    questions: tuple[WrittenQuestion, ...] = ()
    policy: GradingPolicy = field(default_factory=GradingPolicy)
    dropped: frozenset[str] = frozenset()
    """The tasks and questions that count for nobody."""
    dropped_faults: frozenset[str] = frozenset()
    accept_variant: frozenset[str] = frozenset()
    """The learners who are graded in the variant that they used, although it is somebody else's."""
    issued_deadlines: frozenset[tuple[str, str]] = frozenset()
    """Each deadline that was ever handed out, with the ID of its learner, or "" for the class."""
    unissued: tuple[str, ...] = ()
    """What course.yaml selects although it was not handed out. It is not graded."""
    unlisted: tuple[str, ...] = ()
    """What was handed out although course.yaml no longer selects it. It is graded."""
    selections: Selections | None = field(default=None, compare=False)
    """What each entry of its `tasks` and `exercises` selects."""
    has_separate_files: bool = False
    worksheet: Path | None = None
    canvas_assignment: str = ""
    weight: float | None = None
    """The share of the course total, or None if assignments count with their points."""

    @property
    def graded_ids(self) -> list[str]:
        """The IDs under which the gradebook has this assignment's grades."""
        return [item.id for item in (*self.exercises, *self.questions)]


@dataclass(frozen=True, slots=True)
class Course:
    """A validated course."""

    folder: Path
    title: str
    roster_file: Path | None
    secret_file: Path | None
    learners: Sequence[Learner] | None
    """None in a course that accepts anyone."""
    secret: str | None
    """None if everyone has the self-study variant."""
    gradebook: str
    """A SQLAlchemy URL."""
    own_exercises: Mapping[str, Task]
    assignments: Mapping[str, Assignment]

    @property
    def exercise_ids(self) -> list[str]:
        """The IDs of everything that is built in, the instructor's own, or assigned."""
        assigned = [task.id for one in self.assignments.values() for task in one.exercises]
        return list(dict.fromkeys([*exercise_ids(), *task_ids(), *self.own_exercises, *assigned]))

    def missing_lessons(self, assignment: Assignment) -> dict[str, Page]:
        """Return the lesson that each exercise needs, if neither this assignment nor an earlier one has it.

        Reading a chapter does not include an optional lesson that has tasks, unless one of these is assigned.
        """
        reading: set[str] = set()
        tasks: set[str] = set()
        for earlier in self.assignments.values():
            tasks.update(earlier.graded_ids)
            for chapter in earlier.chapters:
                if isinstance(chapter, Chapter):
                    reading.update(page.file for page in chapter.pages if page.core or not page.tasks)
            if earlier.name == assignment.name:
                break
        missing = {}
        for exercise in assignment.exercises:
            lesson = course_outline().lesson_before(exercise.source_id)
            if lesson is not None and lesson.file not in reading and tasks.isdisjoint(lesson.tasks):
                missing[exercise.id] = lesson
        return missing


def course_schema() -> dict[str, Any]:
    """Return the JSON Schema of course.yaml."""
    file = resources.files("k8scourse.grading.classroom").joinpath("schemas/course.schema.json")
    return json.loads(file.read_text("utf-8"))


def _open_course(folder: Path) -> ConfigFile:
    """Return a course's settings, unless it is from a newer release."""
    if (folder / COURSE_FILE).is_file():
        check_course_format(folder)
    return read_config_file(folder / COURSE_FILE, course_schema())


def gradebook_url(folder: Path) -> str:
    """Return the URL of the gradebook that grading in *folder* uses. Raises InvalidScenarioFileError or OSError."""
    return _gradebook(_open_course(folder))


def private_files(folder: Path) -> list[Path]:
    """Return a course's roster and secret, if they exist, without loading it. Raises InvalidScenarioFileError."""
    settings = _open_course(folder).value
    names = [*_PRIVATE_FILES.values(), *map(settings.get, _PRIVATE_FILES)]
    return [folder / name for name in names if isinstance(name, str) and (folder / name).is_file()]


def _gradebook(file: ConfigFile) -> str:
    url = file.value.get("gradebook", f"sqlite:///{file.path.parent / 'grades' / 'gradebook.db'}")
    if _PASSWORD_IN_URL.search(url):
        problem = "has a password, and Git tracks this file; remove it, and put it into ~/.pgpass or PGPASSWORD"
        raise file.error(("gradebook",), problem)
    return url


@loading_without_gc()
def load_course(folder: Path, assigning: str = "") -> Course:
    """Read and validate a course.

    Args:
        folder: The folder that contains course.yaml.
        assigning: The assignment that is about to be handed out. It has the tasks that course.yaml selects now,
            whereas the others have those that were handed out.

    Returns:
        The course, with its roster, secret and exercises loaded.

    Raises:
        InvalidScenarioFileError: If course.yaml or an exercise is invalid. The message names the file, line and key.
        InvalidRosterError: If the roster or the secret is invalid.
        InvalidExtensionError: If a deadline extension in the roster is invalid.
        OSError: If a file cannot be read, or the course is from a newer release.
    """
    file = _open_course(folder)
    with using_course(folder):
        if assigning:
            course_outline()  # The tasks of an invalid notebook must not be left out in silence.
        return _load_course(file, assigning)


def _load_course(file: ConfigFile, assigning: str) -> Course:
    folder = file.path.parent
    roster = _optional_file(file, "roster")
    secret = _optional_file(file, "secret_file") if roster else None
    learners = read_roster(roster) if roster else None
    own = _load_own_exercises(file)
    assignments: dict[str, Assignment] = {}
    recorded = read_task_lists(folder)
    for name in file.value.get("assignments", ()):
        taken = {one: other for other, assignment in assignments.items() for one in assignment.graded_ids}
        for other, sources in recorded.items():
            # An assignment that is no longer in course.yaml still has its logs and its grades.
            if other != name and (other in file.value["assignments"] or name in (assigning, *recorded)):
                taken |= dict.fromkeys(sources, other)
        is_issued = name in recorded and name != assigning
        issued = recorded.get(name, {})
        selections = Selections(folder, name, issued.values(), file.value["assignments"][name].get("drop", ()))
        selected = _selection(file, name, own, taken, issued, selections, is_issued=is_issued)
        assignment = _parse_assignment(file, name, own, selected, issued if is_issued else selected)
        reading = _reading(file, name, is_issued=is_issued)
        assignments[name] = replace(assignment, chapters=reading, selections=selections)
    _check_weights(file, assignments)
    if roster and learners:
        check_extensions(learners, list(assignments), roster)
        _check_learner_ids(file, assignments, [learner.id for learner in learners])
    return Course(
        folder,
        _title(file, ("title",), file.value["title"]),
        roster,
        secret,
        learners,
        secret and read_secret(secret, folder),
        _gradebook(file),
        own,
        assignments,
    )


def check_worksheet(course: Course, assignment: Assignment) -> None:
    """Raise InvalidScenarioFileError if the assignment's worksheet is missing. Only grading needs it."""
    if assignment.worksheet is not None and not assignment.worksheet.is_file():
        text = f"{assignment.worksheet} does not exist; download it from your LMS, or remove this key"
        file = read_config_file(course.folder / COURSE_FILE, course_schema())
        raise file.error(("assignments", assignment.name, "worksheet"), text)


def _title(file: ConfigFile, key: KeyPath, text: str) -> str:
    if not (0 < len(text.strip()) <= _MAX_TITLE_LENGTH and is_safe_line(text.strip())):
        problem = f"must be one line of at most {_MAX_TITLE_LENGTH} characters, without tabs or control characters"
        raise file.error(key, f"{problem}, got {text[:80]!r}")
    return text


def _check_weights(file: ConfigFile, assignments: Mapping[str, Assignment]) -> None:
    unweighted = [name for name, assignment in assignments.items() if assignment.weight is None]
    if unweighted and any(assignment.weight for assignment in assignments.values()):
        text = "has no weight, but other assignments have one; add a weight, or 0 if it does not count"
        raise file.error(("assignments", unweighted[0]), text)


def _check_learner_ids(file: ConfigFile, assignments: Mapping[str, Assignment], ids: Sequence[str]) -> None:
    for name, assignment in assignments.items():
        for learner in sorted(assignment.accept_variant.difference(ids)):
            text = f'the roster has no learner "{learner}"; {suggest(learner, ids)}'
            raise file.error(("assignments", name, "accept_variant"), text)


def _optional_file(file: ConfigFile, key: str) -> Path | None:
    name = file.value.get(key, True)
    return _existing_file(file, (key,), _PRIVATE_FILES[key] if name is True else name) if name else None


def _existing_file(file: ConfigFile, key: KeyPath, name: str) -> Path:
    path = file.path.parent / name
    if not path.is_file():
        raise file.error(key, f"{path} does not exist; paths are relative to {COURSE_FILE}")
    return path


def _load_own_exercises(file: ConfigFile) -> dict[str, Task]:
    root = file.path.parent / EXERCISES_FOLDER
    names, built_in = exercise_ids(root), [*exercise_ids(), *task_ids()]
    for name in sorted(set(task_ids(root)).intersection([*names, *built_in])):
        raise file.error((), f"{task_path(name, root)} has the ID of another task; rename the file")
    for name in names:
        if name in built_in:
            raise file.error((), f"{root / name} has the name of a built-in exercise; rename the folder")
        if not all(map(NAME.fullmatch, name.split("/"))):
            raise file.error((), f"{root / name} is not a valid exercise name; {NAME_RULE}")
    return dict(zip(names, load_all([root / name for name in names]), strict=True))


def _selection(
    file: ConfigFile,
    name: str,
    own: Mapping[str, Task],
    taken: Mapping[str, str],
    recorded: Mapping[str, str],
    selections: Selections,
    *,
    is_issued: bool,
) -> dict[str, str]:
    """Return the task or question that course.yaml selects for each graded ID. *taken* has those of the others."""
    key, value = ("assignments", name), file.value["assignments"][name]
    if not NAME.fullmatch(name):
        raise file.error(key, f"is not a valid assignment name; {NAME_RULE}")
    if not any(value.get(kind) for kind in ("exercises", "tasks", "incidents", "written")):
        raise file.error(key, "has nothing to grade; add `exercises`, `tasks`, `incidents` or `written`")
    for index, one in enumerate(value.get("exercises", ())):
        if one not in own and (one == PROJECT or one in _lesson_task_ids(file)):
            raise file.error((*key, "exercises", index), f"{one} is done in a lesson; list it under `tasks`")
    tasks = _selected_lesson_tasks(file, name, taken, recorded, selections, is_issued=is_issued)
    sources = {one: one for one in tasks}
    issued_as = {source: one for one, source in recorded.items()}
    listed = value.get("exercises", ())
    known = [*exercise_ids(), *own] if listed else []
    exercises = _select(file, (*key, "exercises"), listed, known, selections=selections)
    for one in (*exercises, *_incident_ids(file, key, value.get("incidents"), recorded)):
        # Under an ID of its own, a retake has its own values, log and grade.
        sources[issued_as.get(one) or (f"{one}-{name}" if one in taken else one)] = one
    return sources | {f"{name}/{slug}": f"{name}/{slug}" for slug in value.get("written", {})}


def _lesson_task_ids(file: ConfigFile) -> list[str]:
    """Return the built-in tasks, and those of the teacher's that learners get with a lesson."""
    own = task_ids(file.path.parent / EXERCISES_FOLDER)
    opened = {task for page in readable_outline().pages for task in page.tasks} if own else set()
    return [*task_ids(), *(name for name in own if name in opened)]


def _selected_lesson_tasks(
    file: ConfigFile,
    name: str,
    taken: Mapping[str, str],
    recorded: Mapping[str, str],
    selections: Selections,
    *,
    is_issued: bool,
) -> list[str]:
    """Return the lesson tasks and milestones under an assignment's key `tasks`. Each can be assigned only once."""
    key = ("assignments", name, "tasks")
    assignments = file.value["assignments"]
    listed = assignments[name].get("tasks", ())
    select = partial(select_tasks, issued=recorded, is_final=is_issued)
    try:
        tasks = _select(file, key, listed, _lesson_task_ids(file), select, selections)
    except InvalidScenarioFileError:
        course_outline()  # An invalid notebook is the likelier cause.
        raise
    # A chapter leaves out the tasks that another assignment names, unless they were handed out here.
    named = {one for other in assignments.values() for one in other.get("tasks", ())}
    named -= {*listed, *recorded}
    tasks = [one for one in tasks if one not in named]
    if listed == [PROJECT]:  # A milestone may already be assigned with its lesson.
        tasks = [one for one in tasks if one not in taken]
    for one in tasks:
        if taken.get(one) in assignments and one not in recorded:
            text = f"{one} is already part of {taken[one]}; a lesson's task has one log, so assign it only once"
            raise file.error(key, text)
    return tasks


def _incident_ids(
    file: ConfigFile, key: KeyPath, settings: Mapping[str, Any] | None, issued: Mapping[str, str]
) -> list[str]:
    """Return the IDs of the tasks that an assignment's `incidents` stands for."""
    if settings is None:
        return []
    chapters = _incident_chapters(file, key, settings, issued)
    if isinstance(chapters, range):
        ids = assigned_ids(settings["count"], chapters.start, chapters.stop - 1)
    else:
        ids = assigned_ids_for_topics(settings["count"], chapters)
    try:
        find_task(ids[-1])
    except TaskNotFoundError:
        text = "asks for more incidents than these chapters have faults; lower `count`, or write `chapters: 1-10`"
        raise file.error((*key, "incidents"), text) from None
    return ids


def _incident_chapters(
    file: ConfigFile, key: KeyPath, settings: Mapping[str, Any] | None, issued: Mapping[str, str]
) -> Sequence[int]:
    """Return the numbers of the built-in chapters that `incidents` names, by default those of the course."""
    if settings is None:
        return []
    if "chapters" not in settings:
        # The chapters are part of an incident's ID, so the default is fixed once it is handed out.
        return next(filter(None, map(listed_topics, issued.values())), None) or readable_outline().incident_chapters
    if not isinstance(settings["chapters"], list):
        first, _, last = str(settings["chapters"]).partition("-")
        return range(int(first), int(last or first) + 1)
    numbers = {topic.name: number for number, topic in topics().items()}
    for index, name in enumerate(settings["chapters"]):
        if name not in numbers:
            text = f'"{name}" is not a chapter with incidents; choose from {", ".join(numbers)}'
            raise file.error((*key, "incidents", "chapters", index), text)
    return [numbers[name] for name in settings["chapters"]]


def _issued_task(file: ConfigFile, assignment: str, graded_id: str, source: str, own: Mapping[str, Task]) -> Task:
    try:
        task = own.get(source) or find_task(source)
    except TaskNotFoundError as error:
        text = f"{graded_id} was handed out, but no longer exists; restore it, or list it under `drop`"
        raise file.error(("assignments", assignment), text) from error
    return with_record(task if task.id == graded_id else replace(task, id=graded_id), file.path.parent)


def _parse_assignment(
    file: ConfigFile, name: str, own: Mapping[str, Task], selected: Mapping[str, str], issued: Mapping[str, str]
) -> Assignment:
    key, value, folder = ("assignments", name), file.value["assignments"][name], file.path.parent
    policy = parse_policy(file)
    deadline = parse_deadline(file, key, policy.zone)
    dropped = value.get("drop", [])
    written = {f"{name}/{slug}": slug for slug in value.get("written", {})}
    ids = [one for one in issued if one not in written]
    known = [*exercise_ids(), *task_ids(), *own] if written else []
    questions = [_question(file, name, slug, known, ids) for slug in written.values()]
    graded_ids = list({**issued, **selected})
    extra_credit = frozenset(_select(file, (*key, "extra_credit"), value.get("extra_credit", ()), graded_ids))
    penalty = value.get("penalty", file.value.get("penalty"))
    exercises = [
        _issued_task(file, name, one, issued[one], own).with_penalty(penalty) for one in ids if one not in dropped
    ]
    faults = [fault for exam in exercises if isinstance(exam, Exam) for fault in exam.fault_names]
    _check_dropped(file, name, [*graded_ids, *faults])
    if extra_credit.union(dropped).issuperset(issued):
        text = "includes every exercise, so the maximum is 0; leave at least one out"
        raise file.error((*key, "drop" if dropped else "extra_credit"), text)
    regrade = frozenset(_select(file, (*key, "regrade"), value.get("regrade", ()), graded_ids))
    policy = replace(policy, extra_credit=extra_credit, regrade=regrade).for_tasks(exercises)
    return Assignment(
        name=name,
        exercises=tuple(exercises),
        incident_topics=tuple(
            topics()[number].name for number in _incident_chapters(file, key, value.get("incidents"), issued)
        ),
        questions=tuple(question for question in questions if question.id in issued and question.id not in dropped),
        dropped=frozenset(dropped),
        unissued=_without(selected, {*issued, *dropped}),
        unlisted=_without(issued, {*selected, *dropped}),
        dropped_faults=frozenset(faults).intersection(dropped),
        accept_variant=frozenset(value.get("accept_variant", ())),
        issued_deadlines=read_deadlines(folder, name),
        has_separate_files=value.get("separate_files", bool(faults)),
        policy=replace(policy, general=replace(deadline, late=deadline.late or policy.general.late), assignment=name),
        submissions=folder / value.get("submissions", f"{SUBMISSIONS_FOLDER}/{name}"),
        worksheet=folder / value["worksheet"] if "worksheet" in value else None,
        canvas_assignment=value.get("canvas_assignment", ""),
        weight=value.get("weight"),
    )


def _check_dropped(file: ConfigFile, assignment: str, known: Sequence[str]) -> None:
    """Reject an entry of `drop` that is neither among the *known* tasks and faults, nor one that was removed."""
    for index, name in enumerate(file.value["assignments"][assignment].get("drop", [])):
        is_removed = has_record(name, file.path.parent) or name.rpartition("/")[0] == assignment
        if name not in known and not is_removed:
            text = f'the assignment has no task or fault "{name}"; {suggest(name, known)}'
            raise file.error(("assignments", assignment, "drop", index), text)


def _without(ids: Iterable[str], excluded: set[str]) -> tuple[str, ...]:
    return tuple(name for name in ids if name not in excluded)


def _question(
    file: ConfigFile, assignment: str, slug: str, known: Sequence[str], assigned: Sequence[str]
) -> WrittenQuestion:
    key = ("assignments", assignment, "written", slug)
    value = file.value["assignments"][assignment]["written"][slug]
    for name in (slug, *value["rubric"]):
        if not NAME.fullmatch(name):
            raise file.error(key, f'"{name}" is not a valid name; {NAME_RULE}')
    if f"{assignment}/{slug}" in known or any(name.endswith(f"/{slug}") for name in assigned):
        raise file.error(key, "has the name of an exercise; choose another name")
    rubric = tuple(Criterion(name, item["points"], item["description"]) for name, item in value["rubric"].items())
    title = _title(file, (*key, "title"), value["title"])
    return WrittenQuestion(f"{assignment}/{slug}", title, value["question"], rubric)


def _select(
    file: ConfigFile,
    key: KeyPath,
    names: Sequence[str],
    known: Sequence[str],
    select: Callable[[Sequence[str], Sequence[str]], list[str]] = select_exercises,
    selections: Selections | None = None,
) -> list[str]:
    found: list[str] = []
    for index, name in enumerate(names):
        try:
            tasks = select([name], known)
        except TaskNotFoundError as error:
            raise file.error((*key, index), str(error)) from error
        found += selections.keep(str(key[-1]), name, tasks) if selections else tasks
    return list(dict.fromkeys(found))


def _reading(file: ConfigFile, assignment: str, *, is_issued: bool) -> tuple[Chapter | Path, ...]:
    """Return an assignment's `chapters`. Once it is handed out, one of them may leave the course."""
    reading: list[Chapter | Path] = []
    for index, name in enumerate(file.value["assignments"][assignment].get("chapters", ())):
        key = ("assignments", assignment, "chapters", index)
        if name.endswith(".ipynb"):
            text = "an assignment file carries no code; use a Markdown file, or list the notebook's chapter"
            raise file.error(key, text)
        outline = readable_outline()
        chapters = {chapter.exercises: chapter for chapter in (*outline.all_chapters, *outline.chapters)}
        if name.endswith(".md"):
            reading.append(_existing_file(file, key, name))
        elif name in chapters:
            reading.append(chapters[name])
        elif not is_issued:
            text = f'"{name}" is neither a chapter{in_course()} nor an .md file; {suggest(name, chapters)}'
            raise file.error(key, text)
    return tuple(reading)
