"""A persistent cache of evaluations, shared between workers and runs.

Entries are stored as JSON, never pickled, and keyed by a digest of all inputs.
"""

from __future__ import annotations

import hashlib
import json
from dataclasses import fields
from typing import Any

from k8scourse import __version__
from k8scourse.course.checking.assumed_programs import Assumption
from k8scourse.course.checking.evaluation import Evaluation, FailedAction, evaluate
from k8scourse.course.checking.outcome import Finding
from k8scourse.course.checking.parsing import NormalizedAnswer
from k8scourse.course.checking.phases import PollingPhase
from k8scourse.course.checking.result import AnswerProblem, GoalResult, ResultCache
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.variants import Variant
from k8scourse.scenario.response import ActionResponse

MAX_ENTRY_LENGTH = 32_000
"""The maximum length of a cache entry in characters. Typical entries are a tenth of this."""


def evaluate_cached(
    cache: ResultCache,
    task: Task,
    variant: Variant,
    max_steps: int,
    meaning: NormalizedAnswer,
    phases: tuple[PollingPhase, ...],
) -> Evaluation:
    """Return the cached evaluation of all checks, computing and storing it on a miss. Raises BrokenTaskError."""
    # Key on the values rather than the seed, because many seeds produce the same variant.
    inputs = [__version__, task.id, task.version, variant.values, max_steps, meaning, phases]
    key = hashlib.sha256(ascii(inputs).encode()).hexdigest()
    result = _read(cache.get(key) or "")
    if result is None:
        result = evaluate(task, variant.seed, max_steps, meaning, True, phases)
        text = json.dumps(result, default=_fields)
        if len(text) <= MAX_ENTRY_LENGTH:
            cache.put(key, text)
    return result


def _read(text: str) -> Evaluation | None:
    """Decode a cache entry. Return None if it is empty or corrupt, so that it is recomputed."""
    try:
        data = json.loads(text)
        checks = tuple(GoalResult(**{**check, "labels": tuple(check["labels"])}) for check in data["goals"])
        end = data["end"]
        cause = None if end is None else AnswerProblem(**end) if isinstance(end, dict) else _decode_failed_action(end)
        notes = tuple(AnswerProblem(**note) for note in data["notes"])
        findings = tuple(Finding(*finding) for finding in data["findings"])
        assumptions = tuple(Assumption(*assumption) for assumption in data["assumptions"])
        failed = tuple(map(_decode_failed_action, data["failed"]))
        return Evaluation(checks, failed, cause, notes, findings, assumptions)
    except (ValueError, KeyError, TypeError):
        return None


def _fields(value: Any) -> dict[str, Any]:
    """Return a dataclass's fields for JSON encoding, avoiding the deep copy that `asdict` makes."""
    return {item.name: getattr(value, item.name) for item in fields(value)}


def _decode_failed_action(data: list[Any]) -> FailedAction:
    act, kind, text, answer, source, field, exemption = data
    return FailedAction(act, kind, text, answer and ActionResponse(**answer), source, field, exemption)
