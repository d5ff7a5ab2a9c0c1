"""Accounts for every lost point before a grade is final.

This compares what was issued, what the learner received, what their hand-in claims, and what was graded. It
deliberately repeats a little arithmetic instead of calling the code that scores, and it knows no causes: a point whose
loss has none of the reasons below makes the grade pending, whatever went wrong. It never raises a grade.
"""

import math
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import NamedTuple

from k8scourse.grading.classroom.course import Assignment
from k8scourse.grading.classroom.policy import apply_extension, end_of_period, extension_of
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.lms.layout import SubmissionTime
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades, GradeOverride
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.grading.scores.rulings import refused_penalty
from k8scourse.tasks.handout import variant_id
from k8scourse.tasks.receipt import Check, Claim, Receipt

FAILED_GOAL = "a goal that also fails in the learner's Check"
HIDDEN_GOAL = "a hidden goal"
RULE = "a broken rule"
LATE = "lateness"
NOT_STARTED = "not started"
DECISION = "your decision"
UNSEEN_RULE = "a rule that Check does not test"
NOT_SUBMITTED = "nothing submitted"
NOT_COMPARED = "a goal or a rule that fails in an answer without a result of Check"
"""The reasons. The last three rest on the grader alone, so the instructor is told about them."""

_ROUNDING = 0.011
_REVIEW = "read the answer in `k8scourse course review`, and set its points"

Reasons = dict[str, float]
"""Points by reason."""


class HandedIn(NamedTuple):
    """The list in a hand-in, and when that arrived."""

    receipt: Receipt
    arrival: SubmissionTime


class _UnexplainedError(Exception):
    """The lists disagree. The message says how, and what to do."""


class GradeAudit:
    """Holds back the grades of an assignment whose lost points have no reason.

    Args:
        assignment: What was issued, and the course's rules.
        hand_ins: For each learner who has submitted anything, the lists in their files, oldest first.

    Attributes:
        losses: The reasons for the lost points of each final grade, by learner and task.
    """

    def __init__(self, assignment: Assignment, hand_ins: Mapping[str, Sequence[HandedIn]]) -> None:
        self._assignment = assignment
        self._hand_ins = hand_ins
        self._tasks = {task.id: task for task in assignment.exercises}
        self.losses: dict[tuple[str, str], Reasons] = {}

    def removed(self) -> list[str]:
        """Return what any learner has received that is neither graded nor dropped."""
        received = {name for own in self._hand_ins.values() for receipt, _ in own for name in receipt.items}
        return sorted(received - self._assignment.dropped - set(self._assignment.graded_ids))

    def claims(self, learner: str, task: str) -> list[Claim]:
        """Return what each of a learner's hand-ins says about a task, oldest first."""
        return [receipt.claims[task] for receipt, _ in self._hand_ins.get(learner, ()) if task in receipt.claims]

    def review(
        self, learner: Learner, record: LearnerGrades, final: FinalGrades, decisions: Mapping[str, GradeOverride]
    ) -> FinalGrades:
        """Return a learner's final grades, with those made pending that cannot be explained."""
        grades = {grade.exercise: grade for grade in record.grades}
        ungraded = self._ungraded(learner, final)
        due = self._latest_deadline(learner, record.standing.extension)
        marks = []
        for mark in final.marks:
            self.losses.pop((learner.id, mark.exercise), None)
            try:
                if mark.earned is not None:
                    decision = decisions.get(mark.exercise, GradeOverride())
                    self._account(learner, grades[mark.exercise], mark, decision, ungraded, due)
                marks.append(mark)
            except _UnexplainedError as error:
                note = "your instructor has to confirm this result"
                marks.append(replace(mark, earned=None, counts=True, notes=(note,), attention=str(error)))
        return replace(final, marks=tuple(marks))

    def _ungraded(self, learner: Learner, final: FinalGrades) -> list[str]:
        """Return what was issued, or what the learner has worked on, but has no grade."""
        expected = set(self._assignment.graded_ids)
        for receipt, _ in self._hand_ins.get(learner.id, ()):
            expected.update(name for name in receipt.items if receipt.claims.get(name, Claim(True)).is_started)
        return sorted(expected - self._assignment.dropped - {mark.exercise for mark in final.marks})

    def _account(
        self,
        learner: Learner,
        grade: Grade,
        mark: FinalGrade,
        decision: GradeOverride,
        ungraded: Sequence[str],
        due: datetime | None,
    ) -> None:
        lost = mark.points - (mark.earned or 0)
        grade = replace(grade, at=grade.at or mark.submitted)  # An earlier upload may have the same answer.
        if decision.earned is not None and decision.fingerprint == grade.fingerprint:
            reasons = {DECISION: grade.points - decision.earned + sum(decision.deductions.values())}
            if grade.status == "written":
                reasons[LATE] = self._late_cost(grade, grade.at, due)
        elif ungraded:
            remedy = "assign it again, or list it under `drop`"
            raise _UnexplainedError(f"{', '.join(ungraded[:3])} was handed out but is not graded; {remedy}")
        elif mark.points != grade.points:
            raise _UnexplainedError(f"the attempt that counts has a maximum of {mark.points} points; {_REVIEW}")
        elif lost <= 0:
            return
        elif grade.fingerprint in decision.withdrawn:
            reasons = {DECISION: lost}
        else:
            reasons = self._reasons(learner, grade, mark, due, compares_all=not decision.withdrawn)
        if (unexplained := lost - sum(reasons.values())) > _ROUNDING:
            raise _UnexplainedError(
                f"it would earn {mark.earned:g} of {mark.points}, and {unexplained:g} of the lost points are explained "
                f"neither by what the hand-in claims nor by lateness; {_REVIEW}"
            )
        self.losses[learner.id, mark.exercise] = _allotted(lost, reasons)

    def _reasons(
        self, learner: Learner, grade: Grade, mark: FinalGrade, due: datetime | None, *, compares_all: bool
    ) -> Reasons:
        """Return the most that each reason can have cost."""
        name = grade.exercise
        if name not in self._assignment.graded_ids:
            raise _UnexplainedError("it is graded but was not handed out; assign it, or list it under `drop`")
        if learner.id not in self._hand_ins:
            return {NOT_SUBMITTED: grade.points}
        hand_ins = self._hand_ins[learner.id]
        if hand_ins and not any(name in receipt.items for receipt, _ in hand_ins):
            raise _UnexplainedError("the learner never received it; send them the present file, or set the points")
        self._compare_variants(grade, [receipt for receipt, _ in hand_ins if name in receipt.items])
        claims = [(receipt.claims[name], arrival) for receipt, arrival in hand_ins if name in receipt.claims]
        late = {LATE: self._late_cost(grade, grade.at, due)}
        if claims and name in self._assignment.policy.regrade and _is_for_other_version(claims[-1][0], grade):
            return {DECISION: grade.points - (grade.earned or 0), **late}
        if compares_all:
            self._compare_scores(grade, mark, due, hand_ins)
        own_claims = [claim for claim, _ in claims]
        if _is_not_started(grade, own_claims):
            return {NOT_STARTED: grade.points}
        check = _check_of_graded_log(grade, own_claims, hand_ins)
        if check is None:
            refused = refused_penalty(grade)
            return {NOT_COMPARED: grade.points - (grade.earned or 0) - refused, DECISION: refused, **late}
        return _goals_and_rules(grade, check) | late

    def _compare_variants(self, grade: Grade, receipts: Sequence[Receipt]) -> None:
        if grade.result is None:
            return
        received = {receipt.items[grade.exercise].variant for receipt in receipts} - {""}
        record = self._tasks[grade.exercise].assigned.get(grade.result["variant"])
        issued = record.values if record else {}
        is_received = not received or variant_id(grade.result["variant"]) in received
        is_issued = all(grade.result["values"].get(key, value) == value for key, value in issued.items())
        if not (is_received and is_issued and grade.result["exercise"] == grade.exercise):
            raise _UnexplainedError(f"it was graded as another task or variant than the learner had; {_REVIEW}")

    def _compare_scores(
        self, grade: Grade, mark: FinalGrade, due: datetime | None, hand_ins: Sequence[HandedIn]
    ) -> None:
        """Require at least the score that it claims, less the late penalty, for each hand-in that can count."""
        is_exercise = grade.exercise in self._tasks and self._tasks[grade.exercise].policy.has_notebook
        claiming = [hand_in for hand_in in hand_ins if grade.exercise in hand_in.receipt.claims]
        for receipt, arrival in claiming:
            if self._assignment.policy.counts_last(grade.exercise) and arrival.at != claiming[-1].arrival.at:
                continue
            claim = receipt.claims[grade.exercise]
            # For an exercise, the last state counts. For a lesson's task, the best one does.
            shown = max(claim.check.earned if claim.check else 0, 0 if is_exercise else claim.best)
            late_cost = self._late_cost(grade, arrival.at or grade.at, due)
            if shown - late_cost - _unseen_penalty(grade, claim.check) > (mark.earned or 0) + _ROUNDING:
                doubt = self._impossibility(grade, receipt, shown) or f"and lateness explains {late_cost:g}"
                raise _UnexplainedError(
                    f"it would earn {mark.earned:g} of {mark.points}, but the hand-in says that Check showed "
                    f"{shown}, {doubt}; {_REVIEW}"
                )

    def _impossibility(self, grade: Grade, receipt: Receipt, shown: float) -> str:
        """Return why Check cannot have shown a score, or ""."""
        check = receipt.claims[grade.exercise].check
        task = self._tasks.get(grade.exercise)
        most = grade.points
        if task is not None and task.has_hidden_goals and grade.result is not None:
            hidden = task.instance(task.variant(grade.result["variant"])).hidden_goals
            most -= sum(goal["points"] for goal in grade.result["goals"] if goal["id"] in hidden)
        else:
            most -= receipt.items[grade.exercise].hidden_points
        if shown <= most:
            return ""
        is_same_version = check is not None and check.version == grade.version and check.earned == shown
        unless = "" if is_same_version else ", unless an earlier version of the task showed more"
        return f"although Check can show at most {most}: the file was edited{unless}"

    def _latest_deadline(self, learner: Learner, lms_extension: str) -> datetime | None:
        """Return the latest of the course's deadline, the extended ones, and those that the learner really received."""
        policy = self._assignment.policy
        if (due := policy.general.due) is None:
            return None
        texts = [extension_of(learner, self._assignment.name), lms_extension]
        issued = {time for owner, time in self._assignment.issued_deadlines if owner in ("", learner.id)}
        for receipt, _ in self._hand_ins.get(learner.id, ()):
            texts += issued.intersection(item.due for item in receipt.items.values())
        return max([due, *(apply_extension(due, text, policy.zone) for text in texts if text)])

    def _late_cost(self, grade: Grade, at: str, due: datetime | None) -> float:
        late = self._assignment.policy.general.late
        if not (late and due and at):
            return 0
        arrived = datetime.fromisoformat(at)
        due = due.astimezone(self._assignment.policy.zone)
        if arrived <= end_of_period(due, late.grace):
            return 0
        if late.refused_after is not None and arrived > end_of_period(due, late.refused_after):
            return grade.points
        days = max(1, math.ceil((arrived.astimezone(due.tzinfo) - due) / timedelta(days=1)))
        return min(late.per_day * days, late.at_most) * grade.points / 100


def _is_for_other_version(claim: Claim, grade: Grade) -> bool:
    return claim.check is not None and claim.check.version != grade.version


def _is_not_started(grade: Grade, claims: Sequence[Claim]) -> bool:
    """Return whether the hand-ins and the grader agree that there is no work. Raises _UnexplainedError."""
    is_started = any(claim.is_started for claim in claims)
    if is_started and grade.status == "missing":
        raise _UnexplainedError("the hand-in lists work on it, but none was found; ask for the file again")
    return bool(claims) and not is_started and grade.earned == 0


def _check_of_graded_log(grade: Grade, claims: Sequence[Claim], hand_ins: Sequence[HandedIn]) -> Check | None:
    """Return what the learner's Check showed for the log that was graded, if known. Raises _UnexplainedError."""
    matching = [claim for claim in claims if grade.log_checksum in ("", claim.log)]
    if matching:
        return matching[-1].check
    if hand_ins and all(receipt.claims for receipt, _ in hand_ins):
        raise _UnexplainedError(f"the graded log is not the one that was handed in; {_REVIEW}")
    return None


def _goals_and_rules(grade: Grade, check: Check) -> Reasons:
    """Return the points that the grader withheld for goals and rules, as far as the learner's Check agrees."""
    reasons: defaultdict[str, float] = defaultdict(int)
    if grade.result is None or len(grade.result["goals"]) != len(check.goals):
        return {}
    for goal, shown in zip(grade.result["goals"], check.goals, strict=True):
        if shown is None:
            reasons[HIDDEN_GOAL] += goal["points"] - goal["earned"]
        else:
            reasons[FAILED_GOAL] += goal["points"] - shown
    reasons[RULE] = grade.result["penalty"] if check.breaks_rule else 0
    reasons[DECISION if refused_penalty(grade) else UNSEEN_RULE] = _unseen_penalty(grade, check)
    return dict(reasons)


def _unseen_penalty(grade: Grade, check: Check | None) -> float:
    """Return a penalty that Check cannot show: it needs a decision, or a solution that hidden goals keep secret."""
    has_hidden_rules = check is not None and None in check.goals and not check.breaks_rule
    return grade.result["penalty"] if has_hidden_rules and grade.result else refused_penalty(grade)


def _allotted(lost: float, reasons: Reasons) -> Reasons:
    """Give each lost point one reason. An earlier attempt or a floor of 0 can leave fewer than the reasons allow."""
    allotted = {}
    for reason, most in reasons.items():
        if (points := round(min(lost, most), 2)) > 0:
            allotted[reason] = points
            lost -= points
    return allotted
