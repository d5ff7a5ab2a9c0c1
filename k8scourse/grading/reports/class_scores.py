"""The scores of a class in each task."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import Grade, LearnerGrades

MEAN_NOTE = "Means count missing work as 0. Before the deadline, they count the latest answers."


@dataclass(slots=True)
class ExerciseStatistics:
    """The class's results in one exercise. Scores are final grades, or before the deadline the latest scores.

    Attributes:
        late: The number of grades with a late penalty.
        scores: The number of learners with each score. Missing work and pending grades are left out.
    """

    exercise: GradedItem
    answered: int = 0
    missing: int = 0
    pending: int = 0
    late: int = 0
    scores: Counter[float] = field(default_factory=Counter)

    @property
    def mean(self) -> float | None:
        """The mean score, in which missing work counts as 0."""
        graded = self.scores.total() + self.missing
        return sum(score * count for score, count in self.scores.items()) / graded if graded else None

    @property
    def mean_text(self) -> str:
        """The mean and the maximum, such as "2.4 of 6"."""
        return "–" if self.mean is None else f"{self.mean:.1f} of {self.exercise.points}"

    def add(self, grade: Grade, mark: FinalGrade) -> None:
        """Count one learner's latest answer and their final grade."""
        is_missing = not grade.is_begun
        if mark.state == "excused" or (mark.state == "not due" and is_missing):
            return
        # An override or an earlier collection can give points for work that is missing from this one.
        if is_missing and mark.earned == 0:
            self.missing += 1
            return
        self.answered += 1
        self.late += mark.is_late
        score = grade.earned if mark.state == "not due" else mark.earned
        if score is not None:
            self.scores[score] += 1
        self.pending += mark.state == "pending"


def class_statistics(
    records: Iterable[tuple[LearnerGrades, FinalGrades]], exercises: Sequence[GradedItem]
) -> list[ExerciseStatistics]:
    """Count the results in each of the *exercises*."""
    statistics = {exercise.id: ExerciseStatistics(exercise) for exercise in exercises}
    for record, final in records:
        marks = {mark.exercise: mark for mark in final.marks}
        for grade in record.grades:
            if grade.exercise in statistics:
                statistics[grade.exercise].add(grade, marks[grade.exercise])
    return list(statistics.values())
