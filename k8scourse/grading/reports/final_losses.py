"""Says what a learner's final grades have lost: in the attempt that counts, by lateness, or by a decision."""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from k8scourse.grading.gradebook.overrides_file import Overrides
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades, GradeOverride
from k8scourse.grading.scores.grades import Grade, LearnerGrades

Decisions = Mapping[str, GradeOverride]
"""What the instructor has entered for one learner, by exercise."""


class Loss(NamedTuple):
    """A final grade that lacks points.

    Attributes:
        latest: The latest answer.
        attempt: The attempt whose own losses are losses of the grade, if there is one.
        decided: The points that the instructor has given, before any late penalty.
        late_cost: What lateness has cost, or None if that is unknown.
        is_earlier: Whether an earlier attempt counts.
        is_withdrawn: Whether the instructor has withdrawn the latest answer.
    """

    mark: FinalGrade
    latest: Grade
    attempt: Grade | None = None
    decided: float | None = None
    late_cost: float | None = None
    is_earlier: bool = False
    is_withdrawn: bool = False


def decisions_about(learner: str, exercises: Iterable[str], overrides: Overrides) -> Decisions:
    """Return the overrides of one learner."""
    return {name: overrides[learner, name] for name in exercises if (learner, name) in overrides}


def final_losses(record: LearnerGrades, final: FinalGrades, decisions: Decisions) -> list[Loss]:
    """Return the losses, the largest first.

    A grade has lost nothing if it has no number yet, or if the total leaves out its maximum: it is pending, excused,
    not due, dropped or extra credit.
    """
    latest = {grade.exercise: grade for grade in record.grades}
    losses = []
    for mark in final.counting:
        if mark.earned is not None and mark.earned < mark.points and not mark.extra_credit:
            attempts = record.attempts(latest[mark.exercise])
            losses.append(_loss(mark, mark.earned, attempts, decisions.get(mark.exercise, GradeOverride())))
    return sorted(losses, key=lambda loss: (loss.mark.earned or 0) - loss.mark.points)


def _loss(mark: FinalGrade, earned: float, attempts: Sequence[Grade], decision: GradeOverride) -> Loss:
    latest = attempts[-1]
    if decision.earned is not None and decision.fingerprint == latest.fingerprint:
        decided = round(max(0, decision.earned - sum(decision.deductions.values())), 2)
        # If the instructor has given more than the answer scores, nothing says which of its losses remain.
        has_lost_all = latest.earned is not None and decided <= latest.earned < latest.points
        return Loss(mark, latest, latest if has_lost_all else None, decided, round(decided - earned, 2))
    is_withdrawn = latest.status != "missing" and latest.fingerprint in decision.withdrawn
    allowed = [one for one in attempts if one.earned is not None and one.fingerprint not in decision.withdrawn]
    counted = _counted(mark, earned, allowed)
    if counted is None:  # All attempts are withdrawn, or only the gradebook remembers the one that counts.
        return Loss(mark, latest, is_earlier=bool(earned) or not is_withdrawn, is_withdrawn=is_withdrawn)
    score = counted.earned or 0
    return Loss(
        mark,
        latest,
        attempt=counted if score < counted.points else None,
        late_cost=round(score - earned, 2),
        is_earlier=counted.fingerprint != latest.fingerprint,
        is_withdrawn=is_withdrawn,
    )


def _counted(mark: FinalGrade, earned: float, attempts: Sequence[Grade]) -> Grade | None:
    """Return the latest attempt that has the grade's score, or the best one that has the time of its late penalty."""
    if not mark.is_late:
        return next((one for one in reversed(attempts) if one.earned == earned), None)
    # An answer that is handed in again keeps its first time.
    answers = {one.fingerprint for one in attempts if one.at == mark.submitted}
    late = [one for one in reversed(attempts) if one.fingerprint in answers]
    return max(late, key=lambda one: one.earned or 0, default=None)
