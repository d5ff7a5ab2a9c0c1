"""Keeps an update of k8scourse from lowering a recorded exam grade without the instructor's decision."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from k8scourse.grading.gradebook.rows import Row
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.grading.scores.grades import Grade
from k8scourse.grading.scores.rulings import refused_points


def with_earlier_scores(attempts: Mapping[str, Sequence[Grade]], recorded: Sequence[Row]) -> dict[str, list[Grade]]:
    """Return a learner's attempts by exercise, each with its recorded score if it may now earn less."""
    scores = {(row["exercise"], row["fingerprint"], row["version"]): row["earned"] for row in recorded}

    def restored(grade: Grade) -> Grade:
        score = scores.get((grade.exercise, grade.fingerprint, grade.version), 0)
        now = 0 if grade.status == "other repair" else grade.earned
        # What is lost because the instructor has refused a repair needs no second decision.
        refused = refused_points(grade) if grade.status == "graded" else 0
        return replace(grade, earned=score, status="graded") if now is not None and score > now + refused else grade

    return {exercise: list(map(restored, grades)) for exercise, grades in attempts.items()}


def without_falls(final: FinalGrades, before: FinalGrades) -> FinalGrades:
    """Make each grade pending that is lower than *before*, and name both scores."""
    marks = []
    for mark, old in zip(final.marks, before.marks, strict=True):
        if old.earned is not None and old.earned > (mark.earned or 0) and mark.state in ("final", "pending"):
            attention = f"an earlier release of k8scourse gave it {old.earned:g} of {old.points} points"
            if mark.earned is not None:
                attention += f", and it now earns {mark.earned:g}; set the points"
            notes = ("your instructor has to confirm this result",)
            marks.append(replace(mark, earned=None, counts=True, notes=notes, attention=attention))
        else:
            marks.append(mark)
    return replace(final, marks=tuple(marks))
