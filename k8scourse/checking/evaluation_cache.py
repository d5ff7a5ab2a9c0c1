"""Stores evaluations for other workers and later runs. Entries are JSON, never pickles."""

import hashlib
import json
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from k8scourse.checking.result import (
    AnswerProblem,
    Diagnosis,
    Evaluation,
    GoalResult,
    ResultCache,
)
from k8scourse.tasks.model import Task

MAX_ENTRY_LENGTH = 32_000
"""The maximum length of a cache entry in characters. Typical entries are a tenth of this."""


def cached_evaluation(
    cache: ResultCache | None, task: Task, inputs: object, evaluate: Callable[[], Evaluation]
) -> Evaluation:
    """Return the stored evaluation of a task for *inputs*, or else call *evaluate* and store its result."""
    if cache is None:
        return evaluate()
    key = hashlib.sha256(ascii([task.id, task.grading_digest, inputs]).encode()).hexdigest()
    # An entry that is missing or corrupt is computed again.
    with suppress(ValueError, KeyError, TypeError):
        return _decode(json.loads(cache.get(key) or ""))
    evaluation = evaluate()
    text = json.dumps(evaluation, default=vars)
    if len(text) <= MAX_ENTRY_LENGTH:
        cache.put(key, text)
    return evaluation


def _decode(data: Any) -> Evaluation:
    goals = tuple(map(_decode_goal, data["goals"]))
    notes = tuple(AnswerProblem(**_with_tuples(note)) for note in data["notes"])
    return Evaluation(goals, notes, AnswerProblem(**_with_tuples(data["problem"])) if data["problem"] else None)


def _decode_goal(data: Any) -> GoalResult:
    fields = _with_tuples(data)
    diagnosis = fields.pop("diagnosis")
    return GoalResult(**fields, diagnosis=diagnosis and Diagnosis.from_dict(diagnosis))


def _with_tuples(data: Any) -> dict[str, Any]:
    return {key: tuple(value) if isinstance(value, list) else value for key, value in dict(data).items()}
