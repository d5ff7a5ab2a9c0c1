"""Calculation of final grades from attempts, late penalties, manual overrides and dropped scores."""

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from fractions import Fraction
from typing import Literal, NamedTuple

from k8scourse.grading.classroom.policy import Deadline, GradingPolicy, end_of_period
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.scores.grades import Grade, Standing

_DAY = timedelta(days=1)
_DROPPED = "dropped: among the lowest scores"
_CHOOSE_ATTEMPT = "withdraw the attempts that should not count, or remove their files"

UNKNOWN_TIME = "it may be late, and its time is unknown"
"""The `attention` of a grade that is pending for this reason."""

State = Literal["not due", "excused", "missing", "pending", "final"]
"""Only a missing or a final grade has a number."""


@dataclass(frozen=True, slots=True)
class GradeOverride:
    """An instructor's override for one learner and exercise. Regrading the same answer does not change it."""

    earned: float | None = None
    """None if the instructor only added a comment."""
    comment: str = ""
    fingerprint: str = ""
    """The fingerprint of the submitted answer that the points and the comment are about."""
    withdrawn: tuple[str, ...] = ()
    """The fingerprints of the answers that do not count."""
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
    """None unless the state is missing or final."""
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
    absence: Literal["", "not due", "excused", "missing"] = ""
    """Why there is nothing to grade, or not yet."""

    @property
    def state(self) -> State:
        """The state of the grade."""
        if self.earned is None and self.absence in ("", "missing"):
            return "pending"
        return self.absence or "final"

    @property
    def is_late(self) -> bool:
        """Whether the attempt that counts has a late penalty."""
        return self.earned is not None and bool(self.submitted)


@dataclass(frozen=True, slots=True)
class FinalGrades:
    """The final grades of one learner."""

    learner: str
    marks: tuple[FinalGrade, ...]

    @property
    def state(self) -> State:
        """The state of the total."""
        states = {mark.state for mark in self.counting}
        order: tuple[State, ...] = ("excused", "pending", "not due", "final")
        for state in order:
            if state in states:
                return state
        return "missing"

    @property
    def counting(self) -> tuple[FinalGrade, ...]:
        """The grades that count toward the total."""
        return tuple(mark for mark in self.marks if mark.counts)

    def as_released(self) -> FinalGrades:
        """Return only the released grades.

        No score is dropped until all are released, because that would leak information about unreleased grades.
        """
        final = self if all(mark.released for mark in self.marks) else self.without_dropping()
        return replace(final, marks=tuple(mark for mark in final.marks if mark.released))

    def without_dropping(self) -> FinalGrades:
        """Return the grades as they are before the lowest scores are dropped."""
        marks = []
        for mark in self.marks:
            marks.append(replace(mark, counts=True, notes=tuple(note for note in mark.notes if note != _DROPPED)))
        return replace(self, marks=tuple(marks))

    @property
    def earned(self) -> float | None:
        """The total points earned, or None unless the state is missing or final."""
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
    standing: Standing | None = None,
    now: datetime | None = None,
) -> FinalGrades:
    """Compute the final grades of a learner.

    Args:
        learner: The learner.
        attempts: The graded attempts at each exercise. The last one describes the current submissions, so it is
            "missing" if they have no answer.
        decisions: What the instructor has entered, by exercise.
        rules: The assignment's policy.
        released: The exercises with visible feedback, if the policy uses manual release.
        standing: What the LMS says about the learner.
        now: The time of grading. By default, every deadline has passed.

    Raises:
        InvalidExtensionError: If the roster's extension is invalid.
    """
    standing = standing or Standing()
    deadline = rules.deadline(learner, standing.extension)
    is_open = now is not None and deadline.open_until is not None and now <= deadline.open_until
    marks = []
    for name, own in attempts.items():
        decision = decisions.get(name, GradeOverride())
        mark = _final_grade(own, decision, deadline, rules)
        if standing.is_excused or rules.excuses(learner):
            mark = FinalGrade(name, None, mark.points, ("excused",), absence="excused")
        elif is_open and decision.earned is None and mark.earned not in (None, mark.points):
            mark = replace(mark, earned=None, notes=("not due yet",), absence="not due")
        elif decision.earned is None and all(grade.status == "missing" for grade in own):
            mark = replace(mark, absence="missing")
        marks.append(mark)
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
        if decision.earned is None:
            attention = "your comment was about another answer and is not shown; enter it again, or clear it"
            return replace(mark, attention=attention)
        score = "" if mark.earned is None else f", and this one earns {mark.earned:g}"
        reason = f"you gave {decision.earned:g} to another answer{score}; set the points again, or clear yours"
        return _pending(mark, "the answer changed after your instructor graded it", reason)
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
        first = _with_earliest_time(attempts[-1], attempts, deadline)
        scored = _with_late_penalty(replace(mark, earned=earned, notes=(), attention=""), first, deadline)
        return replace(scored, comment=decision.full_comment)
    instead = "" if mark.earned in (None, earned) else f", instead of {mark.earned:g}"
    notes = (f"points given by the instructor{instead}",)
    return replace(mark, earned=earned, notes=notes, comment=decision.full_comment, attention="", submitted="")


def _counted_attempt(
    attempts: Sequence[Grade], withdrawn: Sequence[str], deadline: Deadline, rules: GradingPolicy
) -> FinalGrade:
    """Return the grade of the attempt that counts, after its late penalty."""
    current = attempts[-1]
    if current.reason_code == "shared ID":  # What an earlier run saw under that ID may be the other person's.
        return FinalGrade(current.exercise, None, current.points)
    counted = [grade for grade in attempts if grade.status != "missing" and grade.fingerprint not in withdrawn]
    mark = FinalGrade(current.exercise, 0, current.points)
    if counted:
        scored = [_score(grade, attempts, deadline) for grade in counted]
        counts_last = rules.counts_last(current.exercise)
        mark = _last_attempt(scored, deadline).mark if counts_last else _best_attempt(scored)
        mark = _with_better_late_attempt(mark, scored)
        if (flagged := _flag_vanished_attempts(mark, scored, current, rules)) is not None:
            return flagged
    if current.status != "missing" and current.fingerprint in withdrawn:
        attention = "the submitted answer is withdrawn; remove its file, or run `k8scourse gradebook withdraw --clear`"
        notes = (*mark.notes, "the latest attempt was withdrawn")
        return replace(mark, notes=notes, attention=mark.attention or attention)
    return mark


def _flag_vanished_attempts(
    mark: FinalGrade, scored: Sequence[_Scored], current: Grade, rules: GradingPolicy
) -> FinalGrade | None:
    """Return the grade with a warning if it depends on an attempt that is no longer in the submissions."""
    collected = [one.mark for one in scored if one.grade.is_collected]
    remedy = "restore the file, or run `k8scourse gradebook withdraw`"
    if not collected:
        reason = f"an attempt that earned {points_text(mark)} is no longer in the submissions; {remedy}"
        return _pending(mark, "an earlier attempt is no longer in the submissions", reason)
    is_outdated = any(not one.grade.is_collected and one.grade.version != current.version for one in scored)
    is_absent = mark.earned is not None and all(own.earned != mark.earned for own in collected)
    # Even if the last attempt counts, an earlier one with the same score spares it a late penalty.
    may_be_better = (mark.is_late or not rules.counts_last(current.exercise)) and mark.earned not in (None, mark.points)
    if is_outdated and (is_absent or may_be_better):
        reason = f"an attempt was graded before the task changed, and is no longer in the submissions; {remedy}"
        if current.exercise in rules.regrade:
            return _pending(mark, "an earlier attempt has to be graded again", reason)
        return replace(mark, attention=reason)
    if is_absent:
        reason = "the attempt that counts is no longer in the submissions"
        return replace(mark, attention=f"{reason}; if it was misfiled, run `k8scourse gradebook withdraw`")
    return None


class _Scored(NamedTuple):
    """An attempt with its points after the late penalty."""

    grade: Grade
    mark: FinalGrade
    first_at: str
    """When the same answer was first handed in."""
    is_refused: bool
    """Whether it is so late that it can earn nothing."""


def _score(grade: Grade, attempts: Sequence[Grade], deadline: Deadline) -> _Scored:
    first = _with_earliest_time(grade, attempts, deadline)
    mark = FinalGrade(grade.exercise, grade.earned, grade.points)
    if grade.earned is None and grade.reason and grade is not attempts[-1]:
        mark = replace(mark, attention=f"the attempt in {grade.notebook} is pending: {grade.reason}")
    return _Scored(grade, _with_late_penalty(mark, first, deadline), first.at, _penalty(first, deadline)[0] == 100)


def _with_earliest_time(grade: Grade, attempts: Sequence[Grade], deadline: Deadline) -> Grade:
    """Return an attempt with the time at which its answer was first handed in. Every download repeats earlier work."""
    same = [other for other in attempts if grade.fingerprint and other.fingerprint == grade.fingerprint]
    dated = [other for other in same if _penalty(other, deadline)[0] is not None]
    first = min(dated, key=lambda other: other.at, default=grade)
    return replace(grade, at=first.at, late=first.late)


def _pending(mark: FinalGrade, note: str, attention: str) -> FinalGrade:
    return replace(mark, earned=None, notes=(note,), attention=attention)


def points_text(mark: FinalGrade | Grade) -> str:
    """Format the points earned, or return the state of a grade that has no number."""
    if mark.earned is None:
        return mark.state if isinstance(mark, FinalGrade) else "pending"
    return f"{mark.earned:g}"


def score_text(mark: FinalGrade) -> str:
    """Format a grade as in "4 of 6", or return its state if it has no number."""
    return mark.state if mark.earned is None else f"{points_text(mark)} of {mark.points}"


def _best_attempt(scored: Sequence[_Scored]) -> FinalGrade:
    """Return the earliest best attempt, or a pending one that may be better."""
    graded = [one.mark for one in scored if one.mark.earned is not None]
    best = max(graded, key=lambda mark: mark.earned or 0, default=scored[-1].mark)
    for grade, mark, *_ in reversed(scored):
        if mark.earned is None and (grade.points if grade.earned is None else grade.earned) > (best.earned or 0):
            return mark
    # Every later hand-in repeats the answers that have not changed.
    answers = [one.grade.fingerprint or index for index, one in enumerate(scored)]
    distinct = list(dict.fromkeys(answers))
    if len(distinct) > 1:
        number = distinct.index(answers[[one.mark for one in scored].index(best)]) + 1
        best = replace(best, notes=(*best.notes, f"best attempt: {number} of {len(distinct)}"))
    return best


def _latest(scored: Sequence[_Scored]) -> list[_Scored]:
    """Return the attempts that may be the last one."""
    # Without times, what an earlier run saw is older than what the submissions have now.
    undated = [one for one in scored if one.grade.is_collected and not one.grade.at]
    dated = [one for one in scored if one.grade.at and (one.grade.is_collected or not undated)]
    latest_time = max((one.grade.at for one in dated), default="")
    latest = [*undated, *(one for one in dated if one.grade.at == latest_time)] or [scored[-1]]
    return [one for one in latest if not one.grade.is_continued] or latest


def _last_attempt(scored: Sequence[_Scored], deadline: Deadline) -> _Scored:
    """Return the last attempt that is neither untouched nor too late to count. It is pending if that is unknown."""
    accepted = [one for one in scored if not one.is_refused and one.grade.reason_code != "untouched"] or scored
    *rivals, last = _latest(accepted)
    if any(one.mark.earned != last.mark.earned for one in rivals):
        scores = ", ".join(f"{one.grade.notebook or 'one'} scores {points_text(one.grade)}" for one in (*rivals, last))
        reason = f"only the last attempt counts, and the order is unknown: {scores}; {_CHOOSE_ATTEMPT}"
        return last._replace(mark=_pending(last.mark, "it is not known which attempt is the last", reason))
    earlier = [one for one in accepted if (one.grade.at or one.grade.late is False) and one.grade.at < last.grade.at]
    if not (earlier and last.grade.earned is not None and _penalty(last.grade, deadline)[0]):
        return last
    return _late_or_previous(last, _last_attempt(earlier, deadline))


def _late_or_previous(last: _Scored, previous: _Scored) -> _Scored:
    """Choose between a late attempt and the one before it.

    Handing in again, as for another task, must not cost what was already earned.
    """
    if previous.mark.earned is not None and previous.grade.earned == last.grade.earned:
        return previous
    was_replaced = previous.grade.fingerprint != last.grade.fingerprint or previous.mark.earned is None
    if was_replaced and last.first_at < last.grade.at:
        reason = f"the learner chose among their answers after the deadline; {_CHOOSE_ATTEMPT}"
        return last._replace(mark=_pending(last.mark, "it is not known whether the answer is late", reason))
    if (previous.mark.earned or 0) > (last.mark.earned or 0):
        return last._replace(mark=replace(last.mark, attention="a late attempt replaces one that earned more"))
    return last


def _with_better_late_attempt(mark: FinalGrade, scored: Sequence[_Scored]) -> FinalGrade:
    """Say so if another attempt would have earned more without its late penalty."""
    late = max((one for one in scored if one.mark.is_late), key=lambda one: one.grade.earned or 0, default=None)
    if late is None or mark.earned is None or mark.is_late or (late.grade.earned or 0) <= mark.earned:
        return mark
    note = f"another attempt scored {points_text(late.grade)} before its late penalty"
    return replace(mark, notes=(*mark.notes, note), attention=f"{note} ({late.mark.notes[0]}); is there an extension?")


def _with_late_penalty(mark: FinalGrade, grade: Grade, deadline: Deadline) -> FinalGrade:
    percent, note = _penalty(grade, deadline)
    if not note or not mark.earned:
        return mark
    if percent is None:
        return _pending(mark, note, UNKNOWN_TIME)
    # The result is rounded up, so that lateness never costs more than the stated penalty.
    left = max(Fraction(0), Fraction(str(mark.earned)) - Fraction(str(percent)) * mark.points / 100)
    return replace(mark, earned=math.ceil(left * 100) / 100, notes=(note,), submitted=grade.at)


def _penalty(grade: Grade, deadline: Deadline) -> tuple[float | None, str]:
    """Return the late penalty in percent, or None if it is unknown, and its reason. A time overrules an LMS's flag."""
    late = deadline.late
    if late is None:
        return 0, ""
    if not (deadline.due and grade.at):
        is_on_time = grade.late is False or (grade.late is None and not deadline.due)
        return (0, "") if is_on_time else (None, "the submission time is not known")
    arrived = datetime.fromisoformat(grade.at)
    due = deadline.due.astimezone(deadline.zone)
    if arrived <= end_of_period(due, late.grace):
        return 0, ""
    # Python subtracts two times of one zone as its clock shows them, so a day can have 23 or 25 hours.
    days = max(1, math.ceil((arrived.astimezone(deadline.zone) - due) / _DAY))
    message = f"{days} {'day' if days == 1 else 'days'} late"
    if late.refused_after is not None and arrived > end_of_period(due, late.refused_after):
        return 100, _note(100, message)
    percent = min(late.per_day * days, late.at_most)
    return percent, _note(percent, message)


def _note(percent: float, why: str) -> str:
    return f"{why}: {percent:g}% of the points deducted"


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
