"""Finds answers that solve a classmate's variant instead of the learner's own, and copies of a classmate's log.

A finding is an observation with its probability by chance, not proof, and it never changes a grade. It requires an
answer that fails its own variant, earns full points in a classmate's, and contains values of that variant which occur
neither in the learner's own exercise nor in the public self-study variant.

Identical answers are not reported: independent correct answers are often identical, including the comments of a
manifest that was adapted from a chapter.
"""

import json
import math
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from k8scourse.grading.execution.worker_requests import Reply
from k8scourse.grading.execution.workers import WorkerDiedError, WorkerTimeoutError
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, Variant

Evaluator = Callable[[Task, Variant, Mapping[str, str]], Reply]

MAX_CHANCE = 0.01
"""A match is reported only if a guess would match some classmate's variant with at most this probability."""

MAX_CANDIDATES = 3
"""The maximum number of other variants to evaluate an answer in."""

_TOKEN = re.compile(r"[A-Za-z0-9]+")


@dataclass(frozen=True, slots=True)
class SimilarityFinding:
    """An answer that solves a classmate's variant."""

    exercise: str
    learner: str
    other: str
    """The learner whose variant the answer solves."""
    values: tuple[str, ...]
    """The values of that variant that occur in the answer."""
    chance: float
    """The probability that guessed values match the variant of at least one classmate."""

    def __str__(self) -> str:
        values = ", ".join(self.values)
        odds = f"1 in {round(1 / max(self.chance, 1e-9)):,} by chance"
        return f"{self.learner}, {self.exercise}: solves the variant of {self.other} with {values} ({odds})"


class IdenticalLogs:
    """Finds the learners who handed in the same log, even if one of them has continued it."""

    def __init__(self) -> None:
        self._files: defaultdict[tuple[str, str], dict[str, str]] = defaultdict(dict)
        """The name of each learner's file, by task and digest."""

    def add(self, record: LearnerGrades) -> None:
        """Include the logs of one learner."""
        for grade in (*record.earlier, *record.grades):
            if grade.log_digest:
                self._files[grade.exercise, grade.log_digest][record.learner] = grade.notebook

    def others_with(self, grade: Grade) -> list[str]:
        """Return the learners who have the log of *grade* in another file. The members of a group share one file."""
        files = self._files.get((grade.exercise, grade.log_digest), {})
        return [learner for learner, file in files.items() if file != grade.notebook]

    def describe(self) -> list[str]:
        """Return one line for each set of learners, with the tasks for which they have the same log."""
        tasks: defaultdict[str, list[str]] = defaultdict(list)
        for (task, _), files in self._files.items():
            if len(set(files.values())) > 1:
                tasks[" and ".join(files)].append(task)
        return [f"{learners}: {', '.join(names)}" for learners, names in tasks.items()]


def find_similarities(
    read: Callable[[], Iterable[LearnerGrades]], exercises: Sequence[Task], evaluate: Evaluator
) -> list[SimilarityFinding]:
    """Return the findings of a class.

    *read* returns the class's grades. It is called twice to avoid keeping answers in memory. *evaluate* checks an
    answer and returns a worker reply.
    """
    by_id = {exercise.id: exercise for exercise in exercises}
    seeds: defaultdict[str, dict[str, str]] = defaultdict(dict)
    for record in read():
        for grade in record.grades:
            if grade.exercise in by_id and grade.variant != SELF_STUDY:
                seeds[grade.exercise][record.learner] = grade.variant
    # Most exercises have so few variants that even a complete match is likely by chance.
    traceable = {
        name
        for name, own in seeds.items()
        if _chance(map(_choices, by_id[name].raw.get("variables", {}).values()), len(own)) <= MAX_CHANCE
    }
    return [
        finding
        for record in (read() if traceable else ())
        for grade in record.grades
        if grade.exercise in traceable and grade.result and grade.earned != grade.points
        if not grade.other_id  # That is listed itself, and a mistyped ID also selects a classmate's values.
        if (finding := _find_match(by_id[grade.exercise], record, seeds[grade.exercise], evaluate))
    ]


def _find_match(
    task: Task, record: LearnerGrades, seeds: Mapping[str, str], evaluate: Evaluator
) -> SimilarityFinding | None:
    answers = record.answers.get(task.id, {})
    unexplained = _tokens(answers) - _shown(task, seeds[record.learner]) - _shown(task, SELF_STUDY)
    candidates = sorted(_candidates(task, record.learner, unexplained, seeds), key=lambda found: found.chance)
    for found in candidates[:MAX_CANDIDATES]:
        try:
            reply = evaluate(task, task.variant(seeds[found.other]), answers)
        except WorkerTimeoutError, WorkerDiedError:
            continue
        if reply.get("result", {}).get("earned") == task.points:
            return found
    return None


def _candidates(
    task: Task, learner: str, unexplained: frozenset[str], seeds: Mapping[str, str]
) -> Iterator[SimilarityFinding]:
    """Yield the classmates whose values are among *unexplained*, unless that is likely by chance."""
    rules = task.raw["variables"]
    for other, seed in seeds.items() if unexplained else ():
        matches = {name: tokens & unexplained for name, tokens in _value_tokens(task, seed).items()}
        chance = _chance((_choices(rules[name], tokens) for name, tokens in matches.items() if tokens), len(seeds))
        if other != learner and chance <= MAX_CHANCE:
            values = sorted(token for tokens in matches.values() for token in tokens)
            yield SimilarityFinding(task.id, learner, other, tuple(values), chance)


def _choices(rule: Any, tokens: frozenset[str] | None = None) -> float:
    """Return the number of equally likely values of a variable, per value that contains *tokens*."""
    if isinstance(rule, list):
        return len(rule) / max(sum(tokens <= _tokens(value) for value in rule) if tokens else 1, 1)
    # Every permutation of a shuffled list contains the same values.
    return rule["integer"][1] - rule["integer"][0] + 1 if "integer" in rule else 1


def _chance(choices: Iterable[float], learners: int) -> float:
    """Return the probability that one guess of independent variables matches at least one of the other learners."""
    return 1 - (1 - 1 / math.prod(choices)) ** max(1, learners - 1)


def _tokens(value: Any) -> frozenset[str]:
    if isinstance(value, Mapping | list):
        return frozenset[str]().union(*map(_tokens, value.values() if isinstance(value, Mapping) else value))
    return frozenset(_TOKEN.findall(str(value)))


@lru_cache(maxsize=4096)
def _value_tokens(task: Task, seed: str) -> Mapping[str, frozenset[str]]:
    return {name: _tokens(value) for name, value in task.variant(seed).values.items()}


@lru_cache(maxsize=64)
def _shown(task: Task, seed: str) -> frozenset[str]:
    """Return the tokens that occur anywhere in a variant of the exercise."""
    return _tokens(json.dumps(task.definition(task.variant(seed))).replace("\\n", " "))
