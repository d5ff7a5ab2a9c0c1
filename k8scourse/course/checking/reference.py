"""Compares an answer's outcome with those of the reference solutions: the solution and its alternatives."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import lru_cache

from k8scourse.course.checking.answers import AnswerParseError
from k8scourse.course.checking.evaluation import MAX_NOTES, findings_of
from k8scourse.course.checking.outcome import Finding
from k8scourse.course.checking.parsing import parse_answer
from k8scourse.course.checking.result import AnswerProblem
from k8scourse.course.tasks.answer_cells import as_answers
from k8scourse.course.tasks.handout import TOLERATED, Handout
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.variants import Variant


@dataclass(frozen=True, slots=True)
class _Reference:
    """A cache key for one correct answer, which all seeds with the same values share."""

    task: Task
    values: str
    answers: tuple[tuple[str, str], ...]
    seed: str = field(compare=False)


def unexcused(task: Task, variant: Variant, findings: Sequence[Finding]) -> list[AnswerProblem]:
    """Return a rule violation for each finding that no reference solution has.

    A reference solution runs only while a finding is left to excuse, and once for each set of values.
    """
    remaining = list(findings)
    is_compared = False
    for keys in _excuses(task, variant) if remaining else ():
        is_compared = True
        remaining = [finding for finding in remaining if finding.key not in keys]
        if not remaining:
            break
    texts = dict.fromkeys(finding.text for finding in remaining if is_compared)
    return [AnswerProblem("rule violation", f"The task does not need this: {text}.") for text in texts][:MAX_NOTES]


def tolerated_findings(task: Task, variant: Variant) -> list[str] | None:
    """Return the keys with which a handout makes the comparison, or None if the grader alone must make it."""
    if task.has_hidden_goals:
        return None
    excuses = list(_excuses(task, variant))
    return sorted({key for keys in excuses for key in keys}) if excuses else None


def _excuses(task: Task, variant: Variant) -> Iterator[frozenset[str]]:
    if isinstance(task, Handout) and TOLERATED in task.raw:
        yield frozenset(task.raw[TOLERATED])
    for answer in task.correct_answers(variant):
        answers = tuple(as_answers(task, answer, variant).items())
        keys = _finding_keys(_Reference(task, json.dumps(variant.values), answers, variant.seed))
        if keys is not None:
            yield keys


@lru_cache(maxsize=4096)
def _finding_keys(reference: _Reference) -> frozenset[str] | None:
    """Return the keys of a reference solution's findings, or None if it cannot run, which validation reports."""
    task = reference.task
    try:
        parsed = parse_answer(task, task.instance(task.variant(reference.seed)), dict(reference.answers))
    except AnswerParseError:
        return None
    findings = findings_of(task, reference.seed, parsed.normalized)
    return None if findings is None else frozenset(finding.key for finding in findings)
