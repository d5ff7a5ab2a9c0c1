"""Calculation of final grades from attempts, late penalties, manual overrides and dropped scores."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from fractions import Fraction

from k8scourse.grading.classroom.policy import Deadline, GradingPolicy
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.scores.grades import Grade

_DAY = timedelta(days=1)
_DROPPED = "dropped: among the lowest scores"
_DEDUCTED = "% of the points deducted"


@dataclass(frozen=True, slots=True)
class GradeOverride:
    """An instructor's override for one learner and exercise. Regrading the same answer does not change it."""

    earned: float | None = None
    """None if the instructor only added a comment."""
    comment: str = ""
    fingerprint: str = ""
    """The fingerprint of the submitted answer that the points and the comment are about."""
    withdrawn: tuple[str, ...] = ()
    """The IDs of the attempts that do not count."""
    extra_credit: bool = False
    """Whether the points may exceed the maximum."""
    deductions: Mapping[str, float] = field(default_factory=dict)
    """The reusable comments on a written answer, with the points that each takes from `earned`."""
    out_of: int | None = None
    """The exercise's maximum when the points were entered, or None if it is unknown."""

    def is_valid_for(self, maximum: int) -> bool:
        """Return whether the points still mean what they meant when they were entered."""
        return not self.earned or self.out_of in (None, maximum)

    @property
    def full_comment(self) -> str:
        """The comment, followed by the reusable ones."""
        lines = [f"−{points:g}: {text}" if points else text for text, points in self.deductions.items()]
        return "\n".join(filter(None, [self.comment, *lines]))


@dataclass(frozen=True, slots=True)
class FinalGrade:
    """The final grade for one exercise."""

    exercise: str
    earned: float | None
    """None while the grade is pending."""
    points: int
    notes: tuple[str, ...] = ()
    """The reasons that the grade differs from the raw score."""
    comment: str = ""
    """The instructor's comment for the learner."""
    counts: bool = True
    released: bool = True
    attention: str = ""
    """What the instructor should know or decide about this grade, apart from the status of its answer."""
    extra_credit: bool = False
    """Whether the exercise's points are left out of the maximum total."""
    submitted: str = ""
    """The time in UTC on which the late penalty is based, or "" if there is none or it is unknown."""
    rules: str = field(default="", compare=False)
    """The fingerprint of the rules under which the grade was computed, including the learner's deadline."""

    @property
    def is_late(self) -> bool:
        """Whether the attempt that counts has a late penalty."""
        return any(note.endswith(_DEDUCTED) for note in self.notes)


@dataclass(frozen=True, slots=True)
class FinalGrades:
    """The final grades of one learner."""

    learner: str
    marks: tuple[FinalGrade, ...]

    @property
    def counting(self) -> tuple[FinalGrade, ...]:
        """The grades that count toward the total."""
        return tuple(mark for mark in self.marks if mark.counts)

    def as_released(self) -> FinalGrades:
        """Return only the released grades.

        No score is dropped until all are released, because that would leak information about unreleased grades.
        """
        shown = [mark for mark in self.marks if mark.released]
        if len(shown) < len(self.marks):
            shown = [
                replace(mark, counts=True, notes=tuple(note for note in mark.notes if note != _DROPPED))
                for mark in shown
            ]
        return replace(self, marks=tuple(shown))

    @property
    def earned(self) -> float | None:
        """The total points earned, or None while a grade is pending."""
        found = [mark.earned for mark in self.counting]
        return None if None in found else round(sum(value or 0 for value in found), 2)

    @property
    def points(self) -> int:
        """The maximum possible total."""
        return sum(mark.points for mark in self.counting if not mark.extra_credit)

    @property
    def comment(self) -> str:
        """The instructor's comments, each with its exercise where there are several exercises."""
        shown = [mark for mark in self.marks if mark.comment]
        return "\n".join(f"{mark.exercise}: {mark.comment}" if len(self.marks) > 1 else mark.comment for mark in shown)


def compute_final_grades(
    learner: Learner,
    attempts: Mapping[str, Sequence[Grade]],
    decisions: Mapping[str, GradeOverride],
    rules: GradingPolicy,
    released: frozenset[str] = frozenset(),
) -> FinalGrades:
    """Compute the final grades of *learner* from the attempts at each exercise, ordered oldest first.

    The last item for an exercise describes the current submissions, so it is "missing" if they have no answer.
    *released* lists the exercises with visible feedback if the policy uses manual release. Raises
    InvalidExtensionError.
    """
    marks = [
        _final_grade(attempts[name], decisions.get(name, GradeOverride()), rules.deadline(learner), rules)
        for name in attempts
    ]
    fingerprint = rules.fingerprint(learner)
    marks = [replace(mark, rules=fingerprint) for mark in marks]
    marks = [_as_extra_credit(mark) if mark.exercise in rules.extra_credit else mark for mark in marks]
    seen = [replace(mark, released=mark.exercise in released) for mark in marks] if rules.manual_release else marks
    return FinalGrades(learner.id, tuple(_drop_lowest(seen, rules.drop_lowest)))


def _as_extra_credit(mark: FinalGrade) -> FinalGrade:
    return replace(mark, extra_credit=True, notes=(*mark.notes, "extra credit") if mark.earned else mark.notes)


def _final_grade(
    attempts: Sequence[Grade], decision: GradeOverride, deadline: Deadline, rules: GradingPolicy
) -> FinalGrade:
    mark = _counted_attempt(attempts, decision.withdrawn, deadline, rules)
    if decision.earned is None and not decision.comment:
        return mark
    if decision.fingerprint != attempts[-1].fingerprint:
        if decision.earned == 0 and all(grade.fingerprint != decision.fingerprint for grade in attempts):
            return replace(mark, attention="the 0 that you entered was about a missing answer, and no longer applies")
        remedy = "run `k8scourse gradebook points` again, with new values or --clear"
        if decision.earned is None:
            return replace(mark, attention=f"the comment was about another answer and is not shown; {remedy}")
        reason = f"the override ({decision.earned:g}) was about another answer, and this one earns {points_text(mark)}"
        return _pending(mark, "the answer changed after it was graded manually", f"{reason}; {remedy}")
    if decision.earned is None:
        return replace(mark, comment=decision.comment)
    if not decision.is_valid_for(mark.points):
        reason = f"you entered {decision.earned:g} of {decision.out_of} points, and the maximum is now {mark.points}"
        return _pending(mark, "the maximum changed after manual grading", f"{reason}; enter the points again")
    if decision.earned > mark.points and not decision.extra_credit:
        return _pending(
            mark, "the manual grade is invalid", f"the override exceeds the maximum of {mark.points} points"
        )
    earned = round(max(0, decision.earned - sum(decision.deductions.values())), 2)
    if attempts[-1].status == "written":  # These points are the raw score, so lateness still counts.
        scored = _with_late_penalty(
            replace(mark, earned=earned, notes=(), attention=""),
            _with_earliest_time(attempts[-1], attempts, decision.withdrawn),
            deadline,
        )
        return replace(scored, comment=decision.full_comment)
    notes = (f"set manually; previously {points_text(mark)}",)
    return replace(mark, earned=earned, notes=notes, comment=decision.full_comment, attention="", submitted="")


def _counted_attempt(
    attempts: Sequence[Grade], withdrawn: Sequence[str], deadline: Deadline, rules: GradingPolicy
) -> FinalGrade:
    """Return the grade of the attempt that counts, after its late penalty."""
    current = attempts[-1]
    counted = [grade for grade in attempts if grade.status != "missing" and not is_withdrawn(grade, withdrawn)]
    mark = FinalGrade(current.exercise, 0, current.points)
    if counted:
        marks = [_apply_late_penalty(_with_earliest_time(grade, attempts, withdrawn), deadline) for grade in counted]
        mark = marks[-1] if rules.attempts == "last" else _best_attempt(marks)
        mark = mark if rules.attempts == "last" else _with_better_late_attempt(mark, marks, counted)
        collected = [own for own, grade in zip(marks, counted, strict=True) if grade.is_collected]
        remedy = "restore the file, or run `k8scourse gradebook withdraw`"
        if not collected:
            reason = f"an attempt that earned {points_text(mark)} is no longer in the submissions; {remedy}"
            return _pending(mark, "an earlier attempt is no longer in the submissions", reason)
        if all(own.earned != mark.earned for own in collected):
            reason = "the attempt that counts is no longer in the submissions"
            return replace(mark, attention=f"{reason}; if it was misfiled, run `k8scourse gradebook withdraw`")
        is_outdated = any(not grade.is_collected and grade.version != current.version for grade in counted)
        if is_outdated and rules.attempts == "best" and mark.earned not in (None, mark.points):
            reason = "an earlier attempt was graded before the task changed, and is no longer in the submissions"
            return replace(mark, attention=f"{reason}; restore its file to grade it again")
    if current.status != "missing" and is_withdrawn(current, withdrawn):
        attention = "the submitted answer is withdrawn; remove its file, or run `k8scourse gradebook withdraw --clear`"
        return replace(mark, notes=(*mark.notes, "the latest attempt was withdrawn"), attention=attention)
    return mark


def _with_earliest_time(grade: Grade, attempts: Sequence[Grade], withdrawn: Sequence[str]) -> Grade:
    """Return an attempt with the time at which its answer was first handed in. Every download repeats earlier work."""
    for other in attempts:
        is_same_answer = grade.fingerprint and other.fingerprint == grade.fingerprint
        if is_same_answer and other.at and other.at < grade.at and not is_withdrawn(other, withdrawn):
            grade = replace(grade, at=other.at, late=other.late)
    return grade


def is_withdrawn(grade: Grade, withdrawn: Sequence[str]) -> bool:
    """Return whether an attempt is withdrawn. It stays withdrawn when its submission time becomes known."""
    return grade.attempt_id in withdrawn or grade.fingerprint in withdrawn


def _pending(mark: FinalGrade, note: str, attention: str) -> FinalGrade:
    return replace(mark, earned=None, notes=(note,), attention=attention)


def points_text(mark: FinalGrade | Grade) -> str:
    """Format the points earned, or return "pending" if the grade is pending."""
    return "pending" if mark.earned is None else f"{mark.earned:g}"


def _best_attempt(found: Sequence[FinalGrade]) -> FinalGrade:
    """Return the earliest best attempt. A pending attempt takes precedence unless another has full points."""
    graded = [mark for mark in found if mark.earned is not None]
    best = max(graded, key=lambda mark: mark.earned or 0, default=found[-1])
    waiting = next((mark for mark in found if mark.earned is None), None)
    if waiting is not None and (best.earned or 0) < best.points:
        return waiting
    if len(found) > 1:
        best = replace(best, notes=(*best.notes, f"best attempt: {found.index(best) + 1} of {len(found)}"))
    return best


def _with_better_late_attempt(best: FinalGrade, marks: Sequence[FinalGrade], attempts: Sequence[Grade]) -> FinalGrade:
    """Say so if another attempt would have counted without its late penalty. *marks* are those of the *attempts*."""
    if best.earned is None or best.is_late:
        return best
    late, attempt = max(zip(marks, attempts, strict=True), key=lambda pair: pair[1].earned or 0)
    if (attempt.earned or 0) <= best.earned:
        return best
    note = f"another attempt scored {points_text(attempt)} before its late penalty"
    return replace(best, notes=(*best.notes, note), attention=f"{note} ({late.notes[0]}); is there an extension?")


def _apply_late_penalty(grade: Grade, deadline: Deadline) -> FinalGrade:
    return _with_late_penalty(FinalGrade(grade.exercise, grade.earned, grade.points), grade, deadline)


def _with_late_penalty(mark: FinalGrade, grade: Grade, deadline: Deadline) -> FinalGrade:
    percent, note = _penalty(grade, deadline)
    if not note or not mark.earned:
        return mark
    left = max(Fraction(0), Fraction(str(mark.earned)) - Fraction(str(percent)) * mark.points / 100)
    return replace(mark, earned=float(round(left, 2)), notes=(note,), submitted=grade.at)


def _penalty(grade: Grade, deadline: Deadline) -> tuple[float, str]:
    """Return the late penalty in percent and its reason. A timestamp takes precedence over the LMS late flag."""
    late = deadline.late
    if late is None:
        return 0, ""
    if not (deadline.due and grade.at):
        if grade.late and deadline.is_extended:
            return 0, "late by an unknown amount: assumed to be within the extension"
        once = min(late.per_day, late.at_most)
        return (once, _note(once, "late by an unknown amount")) if grade.late else (0, "")
    delay = datetime.fromisoformat(grade.at) - deadline.due
    if delay <= late.grace:
        return 0, ""
    days = math.ceil(delay / _DAY)
    message = f"{days} {'day' if days == 1 else 'days'} late"
    if late.refused_after is not None and delay > late.refused_after:
        return 100, _note(100, message)
    percent = min(late.per_day * days, late.at_most)
    return percent, _note(percent, message)


def _note(percent: float, why: str) -> str:
    return f"{why}: {percent:g}{_DEDUCTED}"


def _drop_lowest(marks: Sequence[FinalGrade], count: int) -> list[FinalGrade]:
    """Drop the *count* grades whose loss gives the best percentage, except pending ones and extra credit."""
    regular = [mark for mark in marks if not mark.extra_credit]
    if not 0 < count < len(regular):
        return list(marks)
    dropped = _best_to_drop([mark for mark in marks if mark.earned is not None], count)
    return [
        replace(mark, counts=False, notes=(*mark.notes, _DROPPED)) if mark.exercise in dropped else mark
        for mark in marks
    ]


def _best_to_drop(graded: Sequence[FinalGrade], count: int) -> set[str]:
    """Return the exercises to drop. On a tie, drop the one worth the most.

    Dropping the lowest percentages can put a learner behind one who scored less on every task. See Kane and Kane,
    "Dropping Lowest Grades" (Mathematics Magazine, 2006): drop what is furthest below the ratio, until it stops rising.
    """
    earned = {mark.exercise: Fraction(str(mark.earned)) for mark in graded}
    points = {mark.exercise: mark.points for mark in graded if not mark.extra_credit}
    ratio = Fraction(0)
    while True:
        order = sorted((earned[name] - ratio * points[name], -points[name], name) for name in points)
        dropped = {name for *_, name in order[:count]}
        maximum = sum(points[name] for name in points.keys() - dropped)
        if not maximum:
            return dropped
        better = Fraction(sum(earned[name] for name in earned.keys() - dropped), maximum)
        if better <= ratio:
            return dropped
        ratio = better
