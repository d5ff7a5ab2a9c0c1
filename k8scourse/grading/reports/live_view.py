"""A live view of a lab session that shows how many learners have finished and who is stuck at which goal.

Progress appears in the terminal. Nothing is written to the gradebook.
"""

import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field

from k8scourse.grading.classroom.roster import People
from k8scourse.grading.sanitize import digest
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.tasks.model import Task

POLL_SECONDS = 3
"""The interval between scans of the submissions folder."""


@dataclass(frozen=True, slots=True)
class StuckLearner:
    """A learner whose answers keep failing the same goal."""

    learner: str
    exercise: str
    goal: str
    reason: str
    attempts: int
    """The number of distinct answers that failed this goal."""
    minutes: int


@dataclass(slots=True)
class _FailureStreak:
    goal: str
    since: float
    answers: set[str] = field(default_factory=set)


class LabProgress:
    """The progress of a class during a lab session."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._streaks: dict[tuple[str, str], _FailureStreak] = {}
        self.stuck: list[StuckLearner] = []
        self.done: dict[str, int] = {}
        """The number of learners with full points, by exercise."""

    def update(self, records: Iterable[LearnerGrades]) -> None:
        """Update from the latest grades, listing learners with the most attempts and the longest wait first."""
        now = self._clock()
        self.stuck, self.done = [], {}
        for record in records:
            for grade in record.grades:
                if grade.status == "graded" and grade.earned == grade.points:
                    self.done[grade.exercise] = self.done.get(grade.exercise, 0) + 1
                    self._streaks.pop((record.learner, grade.exercise), None)
                elif grade.status != "missing" and grade.reason_code != "untouched":
                    self.stuck.append(self._record_failure(record, grade, now))
        self.stuck.sort(key=lambda item: (-item.attempts, -item.minutes, item.learner, item.exercise))

    def _record_failure(self, record: LearnerGrades, grade: Grade, now: float) -> StuckLearner:
        goal, key = _first_failure(grade), (record.learner, grade.exercise)
        place = self._streaks.get(key)
        if place is None or place.goal != goal:
            place = self._streaks[key] = _FailureStreak(goal, now)
        place.answers.add(digest(dict(record.answers.get(grade.exercise, {}))))
        minutes = int((now - place.since) // 60)
        return StuckLearner(record.learner, grade.exercise, goal, grade.reason, len(place.answers), minutes)


def _first_failure(grade: Grade) -> str:
    """Return the ID of the first failing goal, or the reason that the answer could not be graded."""
    result = grade.result
    if result is None or result["problem"]:
        return result["problem"]["kind"] if result else grade.status
    return next((goal["id"] for goal in result["goals"] if goal["verdict"] != "passed"), "")


def lines(lab: LabProgress, people: People, exercises: Sequence[Task]) -> Iterator[str]:
    """Yield the status lines for the terminal."""
    for exercise in exercises:
        yield f"{exercise.id}: {lab.done.get(exercise.id, 0)} of {len(people)} done"
    for item in lab.stuck:
        yield f"{_display_name(item, people)}: {item.exercise}, {item.goal}, {_format_attempts(item)}: {item.reason}"


def _display_name(item: StuckLearner, people: People) -> str:
    person = people.get(item.learner)
    return person.name if person and person.name else item.learner


def _format_attempts(item: StuckLearner) -> str:
    return f"{item.attempts} {'attempt' if item.attempts == 1 else 'attempts'} in {item.minutes} min"
