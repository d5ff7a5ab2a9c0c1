"""Checks an answer as a pure function of the exercise, the variant, and the answer text.

It reads no clock or file, and timeouts are measured in simulation steps. `evaluation` computes the results, and this
module adds their source locations.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from k8scourse import __version__
from k8scourse.cluster.manifests import items_of
from k8scourse.course.checking.answers import AnswerParseError
from k8scourse.course.checking.assumed_programs import without_images
from k8scourse.course.checking.error_location import locate_type_error
from k8scourse.course.checking.evaluation import Evaluation, FailedAction, Steps, evaluate, evaluate_snapshots
from k8scourse.course.checking.evaluation_cache import evaluate_cached
from k8scourse.course.checking.parsing import ParsedAnswer, parse_answer
from k8scourse.course.checking.phases import PHASES, PollingPhase, first_load
from k8scourse.course.checking.reference import unexcused
from k8scourse.course.checking.result import AnswerProblem, GoalResult, GoalStatus, ResultCache, TaskResult
from k8scourse.course.checking.side_effects import object_id
from k8scourse.course.checking.starting_state import BrokenTaskError
from k8scourse.course.checking.task_session import Snapshot
from k8scourse.course.tasks.model import DEFAULT_MAX_STEPS, Goal, Task
from k8scourse.course.tasks.variants import Variant
from k8scourse.kube.machinery.error_locations import invalid_fields, position_of
from k8scourse.kube.machinery.fieldpath import MISSING, FieldPathError, Path, get_path, parse_path
from k8scourse.kube.machinery.yaml import Document
from k8scourse.scenario.response import ActionResponse

__all__ = ["BrokenTaskError", "check_answer", "check_snapshots", "earns_full_points"]

MAX_QUOTE_LENGTH = 120
"""The maximum number of characters of a line that feedback quotes."""


def check_answer(
    task: Task,
    variant: Variant,
    answers: Mapping[str, str],
    *,
    max_steps: int = DEFAULT_MAX_STEPS,
    phases: Sequence[PollingPhase] = PHASES,
    cache: ResultCache | None = None,
) -> TaskResult:
    """Evaluate *answers*, which maps part names ("" for a single part) to text, and return the result.

    The simulation runs under the step limit in each of the polling *phases*, unless the evaluation is cached. Invalid
    answers never raise. A defective exercise raises BrokenTaskError.
    """
    return _AnswerChecker(task, variant, answers).result(max_steps, tuple(phases), to_the_end=True, cache=cache)


def check_snapshots(
    task: Task,
    variant: Variant,
    answers: Mapping[str, str],
    snapshots: Sequence[Snapshot],
    known: dict[Snapshot, Evaluation],
) -> Steps[TaskResult]:
    """Return what `check_answer` would for *answers*, from the snapshots of a session that has already run their log.

    *known* caches evaluations between calls. It is valid as long as the parts outside the log are unchanged.
    """
    return _AnswerChecker(task, variant, answers).result_of_snapshots(snapshots, known)


def earns_full_points(
    task: Task,
    variant: Variant,
    answers: Mapping[str, str],
    *,
    max_steps: int = DEFAULT_MAX_STEPS,
    phases: Sequence[PollingPhase] = PHASES,
) -> bool:
    """Return whether *answers* earn full points, stopping at the first failed check."""
    instance, checking = task.instance(variant), _AnswerChecker(task, variant, answers)
    is_loaded = any(first_load(one.do) is not None for one in (instance, *instance.goals))
    return all(
        checking.result(max_steps, (phase,), to_the_end=False).complete
        for phase in (phases if is_loaded else phases[:1])
    )


class _AnswerChecker:
    """Parses and evaluates one answer."""

    def __init__(self, task: Task, variant: Variant, answers: Mapping[str, str]) -> None:
        self.task = task
        self.variant = variant
        self.instance = task.instance(variant)
        self.answers = answers

    def result(
        self, max_steps: int, phases: tuple[PollingPhase, ...], *, to_the_end: bool, cache: ResultCache | None = None
    ) -> TaskResult:
        try:
            reading = parse_answer(self.task, self.instance, self.answers)
        except AnswerParseError as error:
            return self._result(self._unevaluated_results("pending"), problem=error.problem)
        if len(reading.missing) == len(self.task.parts):
            return self._result(self._unevaluated_results("unanswered"))
        if cache is not None:
            evaluation = evaluate_cached(cache, self.task, self.variant, max_steps, reading.normalized, phases)
        else:
            evaluation = evaluate(self.task, self.variant.seed, max_steps, reading.normalized, to_the_end, phases)
        if to_the_end or evaluation.earned == self.task.points:
            evaluation = self._hold_assumed_checks(reading, evaluation, max_steps, phases)
        return self._locate(reading, evaluation)

    def result_of_snapshots(
        self, snapshots: Sequence[Snapshot], known: dict[Snapshot, Evaluation]
    ) -> Steps[TaskResult]:
        try:
            reading = parse_answer(self.task, self.instance, self.answers)
        except AnswerParseError as error:
            return self._result(self._unevaluated_results("pending"), problem=error.problem)
        evaluation = yield from evaluate_snapshots(
            self.task, self.variant.seed, DEFAULT_MAX_STEPS, reading.normalized, PHASES, snapshots, known
        )
        return self._locate(reading, self._hold_assumed_checks(reading, evaluation, DEFAULT_MAX_STEPS, PHASES))

    def _hold_assumed_checks(
        self, reading: ParsedAnswer, evaluation: Evaluation, max_steps: int, phases: tuple[PollingPhase, ...]
    ) -> Evaluation:
        """Make the checks pending that pass only if the answer's own images and programs are assumed to work."""
        if not evaluation.assumptions:
            return evaluation
        seed = self.variant.seed
        stricter = without_images(self.task, seed, tuple(item.image for item in evaluation.assumptions))
        certain: set[str] = set()
        with suppress(BrokenTaskError):
            results = evaluate(stricter, seed, max_steps, reading.normalized, True, phases).goals
            certain = {goal.id for goal in results if goal.verdict == "passed"}
        goals = tuple(
            replace(goal, verdict="pending") if goal.verdict == "passed" and goal.id not in certain else goal
            for goal in evaluation.goals
        )
        if goals == evaluation.goals:
            return evaluation
        text = f"{evaluation.assumptions[0].subject} is only assumed to work, and a goal depends on it"
        problem = AnswerProblem("not simulated", text, remedy="use the task's image, or a common one such as busybox")
        return replace(evaluation, goals=goals, end=problem, findings=())

    def _locate(self, reading: ParsedAnswer, evaluation: Evaluation) -> TaskResult:
        if reading.unsimulated and any(goal.verdict == "failed" for goal in evaluation.goals):
            return self._result(self._unevaluated_results("pending"), problem=reading.unsimulated)
        notes = [AnswerProblem("missing", "this part has no answer yet", part) for part in reading.missing]
        notes += [*reading.ignored, *evaluation.notes, *unexcused(self.task, self.variant, evaluation.findings)]
        notes += [replace(_locate_failure(reading, failed), exemption=failed.exemption) for failed in evaluation.failed]
        goals = [
            _with_location(reading, notes, goal, result)
            for goal, result in zip(self.instance.goals, evaluation.goals, strict=True)
        ]
        end = evaluation.end
        return self._result(goals, notes, _locate_failure(reading, end) if isinstance(end, FailedAction) else end)

    def _unevaluated_results(self, verdict: GoalStatus) -> list[GoalResult]:
        return [GoalResult(goal.id, verdict, goal.points, goal.feedback) for goal in self.instance.goals]

    def _result(
        self, goals: Sequence[GoalResult], notes: Sequence[AnswerProblem] = (), problem: AnswerProblem | None = None
    ) -> TaskResult:
        return TaskResult(
            task=self.task.id,
            version=self.task.version,
            variant=self.variant.seed,
            simulator=__version__,
            goals=tuple(
                replace(result, text=goal.title or goal.text, quoted=self._source_line(result.part, result.line))
                for goal, result in zip(self.instance.goals, goals, strict=True)
            ),
            title=self.task.title,
            problem=None if problem is None else replace(problem, quoted=self._source_line(problem.part, problem.line)),
            notes=tuple(replace(note, quoted=self._source_line(note.part, note.line)) for note in notes),
            values=self.variant.values,
        )

    def _source_line(self, part: str, line: int | None) -> str:
        """Return a stripped line of the answer, or "" if the line does not exist."""
        lines = self.answers.get(part, "").splitlines()
        return lines[line - 1].strip()[:MAX_QUOTE_LENGTH] if line is not None and 1 <= line <= len(lines) else ""


# source locations


def _with_location(reading: ParsedAnswer, notes: Sequence[AnswerProblem], goal: Goal, result: GoalResult) -> GoalResult:
    """Return *result* with the line of the chosen option or of the field that a failed check refers to."""
    if goal.id in reading.choices and result.verdict in ("passed", "failed"):
        part, line = reading.choices[goal.id]
        return replace(result, part=part, line=line)
    if result.verdict != "failed":
        return result
    if goal.field or result.field:
        found = _locate_field(reading, result.source, result.field, goal.field)
        if found is not None:
            return replace(result, part=found[0], line=found[1])
    failed = next((note for note in notes if note.kind in ("rejected", "missing")), None)
    return replace(result, part=failed.part, line=failed.line) if failed else result


def _locate_field(reading: ParsedAnswer, source: str, field: str, fallback: str = "") -> tuple[str, int] | None:
    """Return the part and line of *field* in the object *source*.

    If the answer does not contain that object, use the document in which most of the path *fallback* exists.
    """
    objects = [
        (part, document, ("items", index) if obj is not document.value else (), obj)
        for part, documents in reading.documents.items()
        for document in documents
        for index, obj in enumerate(items_of(document.value))
    ]
    # Later documents replace earlier ones with the same name.
    named = [item for item in objects if object_id(item[3]) == source][-1:]
    text = (field if named else "") or fallback
    if not objects or not (text or named):
        return None
    try:
        path = parse_path(text) if text else ()
    except FieldPathError:
        path = ()
    part, document, prefix, _ = max(named or objects, key=lambda item: _existing_depth(item[3], path))
    return part, document.positions.nearest((*prefix, *path)).line


def _existing_depth(obj: Any, path: Path) -> int:
    return sum(get_path(obj, path[:length]) is not MISSING for length in range(1, len(path) + 1))


def _locate_failure(reading: ParsedAnswer, failed: FailedAction) -> AnswerProblem:
    """Convert a failure to a Problem located at the command or the offending manifest field."""
    part = reading.actions[failed.act].part
    if part not in reading.documents:
        return AnswerProblem(failed.kind, failed.text, part, reading.lines[failed.act])
    if failed.source and (found := _locate_field(reading, failed.source, failed.field, failed.field)):
        return AnswerProblem(failed.kind, failed.text, *found)
    line, remedy = _locate_rejected_field(reading.documents[part], failed.answer) if failed.answer else (None, "")
    return AnswerProblem(failed.kind, failed.text, part, line, remedy)


def _locate_rejected_field(documents: Sequence[Document], response: ActionResponse) -> tuple[int, str]:
    """Return the line of the field that the API server rejected, and a suggested fix."""
    for document in documents:
        if (found := locate_type_error(document, response.combined_output)) is not None:
            return found
    if not response.failures:
        return documents[0].line, ""
    message, name, fields, _ = response.failures[0]
    named = [item for item in documents if _name(item) == name] or documents
    # A decoding error has no name, and a Deployment and its Service often share one.
    document = max(named, key=lambda item: _error_depth(item, message, fields))
    errors = invalid_fields(document.value, message, fields)
    if not errors:
        return document.line, ""
    first = next((error for error in errors if error.name), errors[0])
    is_unknown = f'unknown field "{first.field}"' in message
    remedy = f"the field `{first.path[-1]}` is not valid here: check its spelling and indentation"
    return position_of(document.positions, first.path, name=first.name).line, remedy if is_unknown else ""


def _error_depth(document: Document, message: str, fields: Sequence[str]) -> int:
    """Return how much of the paths that an error names exists in a document."""
    return sum(_existing_depth(document.value, error.path) for error in invalid_fields(document.value, message, fields))


def _name(document: Document) -> str:
    value = document.value
    metadata = value.get("metadata") if isinstance(value, Mapping) else None
    return str(metadata.get("name", "")) if isinstance(metadata, Mapping) else ""
