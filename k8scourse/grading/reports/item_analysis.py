"""Item analysis: the difficulty and discrimination of each goal, and common misconceptions.

Difficulty and discrimination are those of classical test theory: the share who fail, and the correlation between
passing a goal and all other points of a learner.
"""

from __future__ import annotations

import re
from array import array
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from statistics import correlation
from typing import Any

from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.solution import goal_id
from k8scourse.course.tasks.variants import SELF_STUDY
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.reports.exports import People
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import UNCHANGED, Grade, LearnerGrades, misconceptions

MIN_SAMPLE_SIZE = 20
"""The minimum number of answers for meaningful statistics."""

MAX_EXAMPLE_LENGTH = 2000
"""The maximum length of an example answer, in characters."""

_EASY, _HARD = 0.95, 0.05

MEAN_NOTE = "Means are of final grades. Missing work counts as 0, and pending grades are left out."

Scores = tuple["array[float]", "array[float]"]
"""Whether each learner passed a goal, and what the learner earned elsewhere."""


@dataclass(frozen=True, slots=True)
class GoalStatistics:
    """The class statistics for one goal."""

    id: str
    graded: int
    passed: int
    discrimination: float | None
    """From -1 to 1, or None if there is no variance or the sample is too small."""
    text: str = ""

    @property
    def success(self) -> float:
        """The fraction of graded answers that pass."""
        return self.passed / self.graded if self.graded else 0.0

    @property
    def advice(self) -> str:
        """Advice for the instructor, or "" if the statistics are unremarkable."""
        if self.graded < MIN_SAMPLE_SIZE:
            return ""
        if self.discrimination is not None and self.discrimination < 0:
            return "stronger learners fail it more often: is the goal correct, and is the task clear?"
        if self.success >= _EASY:
            return "almost all learners pass: the goal does not distinguish between them"
        return (
            "almost no learners pass: is the goal broken, or has the topic not been taught yet?"
            if self.success <= _HARD
            else ""
        )


@dataclass(frozen=True, slots=True)
class Misconception:
    """A misconception with its frequency and an example."""

    text: str
    count: int
    example: str
    """An anonymized answer, or "" if none is short enough."""


@dataclass(frozen=True, slots=True)
class ExerciseStatistics:
    """The class statistics for one exercise. Scores are final grades, as in final-grades.csv."""

    exercise: GradedItem
    answered: int
    missing: int
    pending: int
    mean: float | None
    """The mean final grade. Missing work counts as 0, and pending grades are left out."""
    attempts: float
    """The mean number of attempts among learners who answered."""
    late: int
    """The number of grades with a late penalty."""
    goals: tuple[GoalStatistics, ...]
    misconceptions: tuple[Misconception, ...]
    scores: tuple[tuple[float, int], ...] = ()
    """Each score and the number of learners who earned it, highest score first. Missing work is left out."""

    @property
    def mean_text(self) -> str:
        """The mean and the maximum, such as "2.4 of 6"."""
        return "–" if self.mean is None else f"{self.mean:.1f} of {self.exercise.points}"


@dataclass(slots=True)
class _Tally:
    sentences: Mapping[str, str]
    answered: int = 0
    missing: int = 0
    pending: int = 0
    attempts: int = 0
    late: int = 0
    scores: Counter[float] = field(default_factory=Counter)
    shown: Counter[str] = field(default_factory=Counter)
    examples: dict[str, str] = field(default_factory=dict)


def class_statistics(
    records: Iterable[tuple[LearnerGrades, FinalGrades]], people: People, exercises: Sequence[GradedItem]
) -> list[ExerciseStatistics]:
    """Compute statistics for each exercise, keeping only a few bytes per answer in memory."""
    tallies = {exercise.id: _Tally(_goal_sentences(exercise)) for exercise in exercises}
    passed: defaultdict[tuple[str, str], tuple[array[float], array[float]]] = defaultdict(
        lambda: (array("f"), array("f"))
    )
    for record, final in records:
        marks = {mark.exercise: mark for mark in final.marks}
        attempts = Counter(grade.exercise for grade in record.earlier)
        for grade in record.grades:
            if grade.exercise in tallies:
                _count_score(tallies[grade.exercise], grade, marks[grade.exercise], attempts[grade.exercise] + 1)
                _count_misconceptions(tallies[grade.exercise], grade, record, people[record.learner])
            for goal in _evaluated_goals(grade):
                scores, others = passed[grade.exercise, goal["id"]]
                scores.append(goal["verdict"] == "passed")
                others.append(record.earned - goal["earned"])
    return [_exercise_statistics(exercise, tallies[exercise.id], passed) for exercise in exercises]


def _goal_sentences(item: GradedItem) -> dict[str, str]:
    """Return each goal without the values that differ between learners."""
    if not isinstance(item, Task):
        return {}
    goals = (item.raw if item.policy.has_notebook else item.definition(item.variant(SELF_STUDY)))["goals"]
    ids = [goal_id(goals, number) for number in range(1, len(goals) + 1)]
    sentences = {name: goal.get("title") or goal.get("goal", name) for name, goal in zip(ids, goals, strict=True)}
    return {name: without_variables(text) for name, text in sentences.items()}


def without_variables(text: str) -> str:
    """Write each variable as documentation writes a placeholder, such as `<app>`."""
    return re.sub(r"\$\(([a-z][\w.]*)\)", r"<\1>", text)


def _evaluated_goals(grade: Grade) -> Sequence[Mapping[str, Any]]:
    """Return the goals that passed or failed. Ungraded and unchanged answers have none."""
    if grade.result is None or grade.earned is None or grade.reason == UNCHANGED:
        return ()
    return [goal for goal in grade.result["goals"] if goal["verdict"] in ("passed", "failed")]


def _count_score(tally: _Tally, grade: Grade, mark: FinalGrade, attempts: int) -> None:
    if mark.state in ("not due", "excused"):
        return
    # An override or an earlier collection can give points for work that is missing from this one.
    if grade.status == "missing" and mark.earned == 0:
        tally.missing += 1
        return
    tally.answered += 1
    tally.attempts += attempts
    tally.late += mark.is_late
    if mark.earned is None:
        tally.pending += 1
    else:
        tally.scores[mark.earned] += 1


def _count_misconceptions(tally: _Tally, grade: Grade, record: LearnerGrades, person: Learner) -> None:
    text = "\n".join(record.answers.get(grade.exercise, {}).values()).strip()
    for name in dict.fromkeys(
        list(map(without_variables, misconceptions([grade]))) or _first_mistake(grade, tally.sentences)
    ):
        tally.shown[name] += 1
        if text and len(text) <= MAX_EXAMPLE_LENGTH:
            # The shortest answer is the clearest example, and does not depend on the order of the records.
            known = [
                anonymize(f"{text}\n\n# {grade.reason}" if grade.reason else text, person),
                *filter(None, [tally.examples.get(name)]),
            ]
            tally.examples[name] = min(known, key=lambda example: (len(example), example))


def _first_mistake(grade: Grade, sentences: Mapping[str, str]) -> list[str]:
    """Describe a wrong answer that matches no known misconception."""
    if not grade.result or grade.earned in (None, grade.points) or grade.reason == UNCHANGED:
        return []
    if problem := grade.result["problem"]:
        return [f"The answer could not be checked ({problem['kind']})."]
    failed = [goal["id"] for goal in _evaluated_goals(grade) if goal["verdict"] == "failed"]
    if not failed:
        return ["The answer breaks a rule of the task."] if grade.result.get("penalty") else []
    return [f"Not met: {sentences.get(failed[0], failed[0])}"]


def anonymize(text: str, person: Learner) -> str:
    """Return *text* with the name, ID and email address of *person* redacted."""
    words = [person.id, person.email, *re.findall(r"\w+", person.name), *re.findall(r"\w+", person.id)]
    for word in sorted({word for word in words if len(word) > 2}, key=len, reverse=True):
        text = re.sub(rf"(?<!\w){re.escape(word)}(?!\w)", "…", text, flags=re.IGNORECASE)
    return text


def _exercise_statistics(
    exercise: GradedItem, tally: _Tally, passed: Mapping[tuple[str, str], Scores]
) -> ExerciseStatistics:
    goals = [
        GoalStatistics(
            name, len(scores), round(sum(scores)), _correlation(scores, others), tally.sentences.get(name, name)
        )
        for (owner, name), (scores, others) in passed.items()
        if owner == exercise.id
    ]
    order = {name: index for index, name in enumerate(tally.sentences)}
    graded = tally.answered + tally.missing - tally.pending
    shown = sorted(tally.shown.items(), key=lambda item: (-item[1], item[0]))
    return ExerciseStatistics(
        exercise=exercise,
        answered=tally.answered,
        missing=tally.missing,
        pending=tally.pending,
        mean=sum(score * count for score, count in tally.scores.items()) / graded if graded else None,
        attempts=tally.attempts / tally.answered if tally.answered else 0.0,
        late=tally.late,
        scores=tuple(sorted(tally.scores.items(), reverse=True)),
        goals=tuple(sorted(goals, key=lambda goal: order.get(goal.id, len(order)))),
        misconceptions=tuple(Misconception(text, count, tally.examples.get(text, "")) for text, count in shown),
    )


def _correlation(first: Sequence[float], second: Sequence[float]) -> float | None:
    """Return the Pearson correlation coefficient, or None if the sample is too small or has no variance."""
    is_meaningful = len(first) >= MIN_SAMPLE_SIZE and len(set(first)) > 1 and len(set(second)) > 1
    return round(correlation(first, second), 2) if is_meaningful else None
