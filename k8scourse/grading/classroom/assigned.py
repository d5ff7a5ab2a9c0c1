"""The record of what each learner received, so that editing an exercise does not change what they were asked."""

import json
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any

from k8scourse.grading.classroom.roster import Learner, variant_for
from k8scourse.host.atomic import atomic_write
from k8scourse.host.build import build_id
from k8scourse.host.encoding import decode_text
from k8scourse.scenario.diagnostics import InvalidScenarioFileError, ScenarioDiagnostic
from k8scourse.tasks.digests import requirements_digest, start_digest
from k8scourse.tasks.earlier_versions import earlier_versions, python_checks
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.exams.private import PrivateExam
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import AssignedVariant, Variant, parse_options

RECORDS_FOLDER = "records"

DAMAGED = "is damaged; restore it from a backup, or delete it and run `k8scourse course assign` again"


def write_record(task: Task, folder: Path, learners: Sequence[Learner], secret: str | None) -> None:
    """Save the record of *task* in a course's *folder*, adding the variants of the *learners*. Raises OSError."""
    assigned = dict(task.assigned)
    teams: defaultdict[str, set[str]] = defaultdict(set)
    for learner in learners:
        teams[learner.variant_owners(task)[0]].update(learner.team)
    for owner, team in teams.items():
        variant = variant_for(task, owner, secret)
        requirements, start = _digests(task, variant)
        entry = AssignedVariant(
            # A lesson takes its values from the learner's installation.
            values=variant.values if task.policy.has_notebook else {},
            learner=owner,
            team=sorted(team),
            text=statement(task, variant),
            version=task.version,
            requirements=requirements,
            start=start,
            build=build_id(),
            faults=task.answer_key(variant) if isinstance(task, Exam) else "",
            options=task.drawn_options(variant),
            hides_questions=task.hides_questions,
            checks=python_checks(task),
            stated=_stated(task),
        )
        earlier = [
            old for old in received(task, variant.seed) if (old.version, old.text) != (entry.version, entry.text)
        ]
        assigned[variant.seed] = replace(entry, earlier=tuple(earlier))
    if assigned:
        path = _path(task, folder)
        path.parent.mkdir(parents=True, exist_ok=True)
        with atomic_write(path) as file:
            file.write(json.dumps(assigned, indent=1, default=partial(asdict, dict_factory=_without_unused)))


def _without_unused(fields: list[tuple[str, Any]]) -> dict[str, Any]:
    return {name: value for name, value in fields if value or name not in ("checks", "stated")}


def _stated(task: Task) -> dict[str, list[str]]:
    goals = task.settings["goals"] if isinstance(task, PrivateExam) else {}
    return {name: goal["stated"] for name, goal in goals.items()}


def _digests(task: Task, variant: Variant) -> tuple[str, str]:
    """Return the digests of a variant's requirements and starting state, from its record if that is current."""
    known = task.assigned.get(variant.seed)
    if known and (known.build, known.version, known.values) == (build_id(), task.version, variant.values):
        return known.requirements, known.start
    content = task.definition(variant)
    return requirements_digest(content), start_digest(content)


def with_record(task: Task, folder: Path) -> Task:
    """Return *task* with the variants that a course's *folder* records. Raises InvalidScenarioFileError or OSError."""
    path = _path(task, folder)
    if not path.is_file():
        return task
    try:
        entries = json.loads(path.read_bytes())
        task = replace(task, assigned={seed: _parse_entry(entry) for seed, entry in entries.items()})
    except (ValueError, TypeError, AttributeError) as error:
        raise InvalidScenarioFileError([ScenarioDiagnostic(str(path), 1, task.id, "", DAMAGED)]) from error
    for seed, assigned in task.assigned.items():
        try:
            if assigned.version != task.version:
                task.definition(task.variant(seed))
        except (LookupError, ValueError, StopIteration) as error:
            text = (
                f"the exercise no longer works with the values that {assigned.learner} received ({error}); undo that "
                "edit, or delete this file if nobody has the assignment yet"
            )
            raise InvalidScenarioFileError([ScenarioDiagnostic(str(path), 1, task.id, "values", text)]) from error
    return task


def write_task_list(folder: Path, assignment: str, sources: Mapping[str, str]) -> None:
    """Record what an assignment hands out: the task or question from which each graded ID comes. Raises OSError."""
    path = folder / RECORDS_FOLDER / f"{assignment}.json"
    path.parent.mkdir(exist_ok=True)
    with atomic_write(path) as file:
        json.dump(sources, file, indent=1)


def read_task_lists(folder: Path) -> dict[str, dict[str, str]]:
    """Return what `write_task_list` has recorded, by assignment. Raises InvalidScenarioFileError or OSError."""
    lists = {}
    for path in sorted(folder.glob(f"{RECORDS_FOLDER}/[!.]*.json")):
        try:
            lists[path.stem] = {name: str(source) for name, source in json.loads(path.read_bytes()).items()}
        except (ValueError, AttributeError) as error:
            raise InvalidScenarioFileError([ScenarioDiagnostic(str(path), 1, "", "", DAMAGED)]) from error
    return lists


def write_deadlines(folder: Path, assignment: str, deadlines: Mapping[str, datetime | None]) -> None:
    """Add to the record the deadlines that are handed out, by learner, or by "" for the class. Raises OSError."""
    added = {(learner, due.isoformat()) for learner, due in deadlines.items() if due}
    lines = sorted(f"{due} {learner}\n" for learner, due in read_deadlines(folder, assignment) | added)
    if lines:
        (folder / RECORDS_FOLDER).mkdir(exist_ok=True)
        with atomic_write(folder / RECORDS_FOLDER / f"{assignment}.deadlines") as file:
            file.writelines(lines)


def read_deadlines(folder: Path, assignment: str) -> frozenset[tuple[str, str]]:
    """Return each learner and deadline that `write_deadlines` has recorded. Raises OSError."""
    path = folder / RECORDS_FOLDER / f"{assignment}.deadlines"
    lines = decode_text(path.read_bytes(), "replace").splitlines() if path.is_file() else ()
    return frozenset((learner, due) for due, _, learner in (line.partition(" ") for line in lines))


def has_record(task_id: str, folder: Path) -> bool:
    """Return whether a task was ever handed out from a course's *folder*."""
    return (folder / RECORDS_FOLDER / f"{task_id}.json").is_file()


def _parse_entry(entry: Mapping[str, Any]) -> AssignedVariant:
    earlier = tuple(map(_parse_entry, entry.get("earlier", ())))
    return replace(AssignedVariant(**entry), options=parse_options(entry.get("options", {})), earlier=earlier)


def received(task: Task, seed: str) -> list[AssignedVariant]:
    """Return each version of a variant that was handed out, oldest first."""
    latest = task.assigned.get(seed)
    return [*latest.earlier, replace(latest, earlier=())] if latest else []


def _path(task: Task, folder: Path) -> Path:
    return folder / RECORDS_FOLDER / f"{task.id}.json"


def statement(task: Task, variant: Variant) -> str:
    """Return the present text, goals and questions of a variant, in Markdown."""
    instance = task.instance(variant)
    paragraphs = [instance.text]
    goals = [f"- {goal.text}" for goal in instance.goals if not goal.question]
    if goals and not task.policy.is_timed:
        paragraphs += ["Goals:", "\n".join(goals)]
    for goal in instance.questions:
        paragraphs.append(f"**{goal.id}**: {goal.question}")
        paragraphs.append("\n".join(f"- `{option.name}`: {option.text}" for option in goal.options))
    return "\n\n".join(paragraphs)


def asks_the_same(task: Task, variant: Variant, version: str) -> bool:
    """Return whether a variant has the requirements that it had in *version* of the task."""
    if version == task.version:
        return True
    requirements = requirements_digest(task.definition(variant))
    return any((entry.version, entry.requirements) == (version, requirements) for entry in received(task, variant.seed))


def is_another_exam(task: Task, variant: Variant, version: str) -> bool:
    """Return whether a private exam had another starting state or other stated values in *version*.

    Even full points then prove nothing, because a fault that the learner has overlooked may be gone.
    """
    if not isinstance(task, PrivateExam) or version == task.version:
        return False
    assigned = next((entry for entry in received(task, variant.seed) if entry.version == version), None)
    if assigned is None:
        return False
    has_other_values = bool(assigned.stated) and assigned.stated != _stated(task)
    return has_other_values or assigned.start != start_digest(task.definition(variant))


def versions_that_count(task: Task, seed: str, declared: str) -> list[str]:
    """Return the earlier versions whose checks a learner may rely on. Their answer names the *declared* one."""
    assigned = {entry.version for entry in received(task, seed)}
    versions = [version for version in earlier_versions(task) if version in assigned]
    # A lesson's task comes from the learner's installation, which may be older than the record. The grader leaves
    # points pending that only the declared version gives, so it comes last.
    if not task.policy.has_notebook and declared in earlier_versions(task) and declared not in assigned:
        versions.append(declared)
    return versions


def regrading_doubt(task: Task, variant: Variant, version: str) -> str:
    """Return why an answer to an earlier *version* may lose points through no fault of the learner, or ""."""
    assigned = next((entry for entry in received(task, variant.seed) if entry.version == version), None)
    if assigned is None:
        has_drawn_values = task.policy.has_notebook and variant.values
        return "there is no record of the values that the learner received" if has_drawn_values else ""
    if assigned.start != start_digest(task.definition(variant)):
        return "the starting state has changed since it was handed out"
    if task.policy.has_notebook and variant.values.keys() - assigned.values.keys():
        return "the exercise has variables that the learner did not receive"
    return ""
