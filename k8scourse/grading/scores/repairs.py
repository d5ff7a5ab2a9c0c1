"""Applies the instructor's decisions on what the grader cannot judge. One decision covers every answer with its case.

There are two kinds of doubt. An exam's goal can be repaired with another effect than the healthy application has, and
is then worth its `points_if_accepted`. And an answer can have changes that its task neither allows nor forbids. Their
notes become remarks if the instructor accepts them, and otherwise a broken rule, which costs the penalty.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from k8scourse.checking.result import UNFORESEEN_GROUND
from k8scourse.grading.scores.grades import Grade, LearnerGrades, first_reason, with_goals

GoalData = Mapping[str, Any]

UNFORESEEN = ""
"""The `id` under which the unforeseen changes of an answer are listed among its doubted goals."""


class RepairDecision(NamedTuple):
    """Whether a kind of repair counts. `about` describes it for whoever reads the file or the history."""

    is_accepted: bool
    about: str = ""


RepairDecisions = Mapping[tuple[str, str], RepairDecision]
"""The decisions by exercise and case."""


def doubted_goals(grade: Grade) -> list[GoalData]:
    """Return the goals whose points depend on a decision. Each that is decided says whether it `is_accepted`."""
    if grade.result is None:
        return []
    return [*(goal for goal in grade.result["goals"] if goal.get("case")), *_unforeseen(grade.result)]


def _unforeseen(result: Mapping[str, Any]) -> list[GoalData]:
    """Return the unforeseen changes as one doubted goal, or nothing if refusing them would cost nothing."""
    notes = [note for note in result["notes"] if note.get("case")]
    has_points = any(goal["earned"] or goal.get("points_if_accepted") for goal in result["goals"])
    if not (notes and has_points and result["penalty_share"]):
        return []
    shared = {key: notes[0][key] for key in ("case", "changes", "is_accepted") if key in notes[0]}
    doubts = [note["doubt"][0].upper() + note["doubt"][1:] for note in notes]
    return [{"id": UNFORESEEN, "doubts": doubts, **shared}]


def refused_penalty(grade: Grade) -> float:
    """Return what the instructor's refusal of unforeseen changes has cost."""
    is_refused = grade.result and any(note.get("is_accepted") is False for note in grade.result["notes"])
    return grade.result["penalty"] if grade.result and is_refused else 0


def undecided_goals(grade: Grade) -> list[GoalData]:
    """Return the goals for which a grade waits."""
    return [goal for goal in doubted_goals(grade) if "is_accepted" not in goal and grade.status == "other repair"]


def awaited_goals(record: LearnerGrades, current: Grade) -> list[GoalData]:
    """Return the undecided goals of the latest attempt that has any. An earlier one counts if the last is too late."""
    return next(filter(None, map(undecided_goals, reversed(record.attempts(current)))), [])


def most_points(grade: Grade) -> float | None:
    """Return what an answer earns if all its repairs are accepted, or None if it is pending for another reason."""
    if grade.result is None or not doubted_goals(grade) or grade.status not in ("graded", "other repair"):
        return grade.earned
    return _points_unless_refused(grade.result, grade.exercise, {})


def with_discarded_results(grade: Grade, discarded: Sequence[Grade]) -> Grade:
    """Keep the results from before Start over with a doubtful repair, because they may be better once it is refused."""
    if grade.result is None or not doubted_goals(grade):
        return grade
    better = [one.result for one in discarded if (most_points(one) or 0) > grade.result["earned"]]
    return replace(grade, result={**grade.result, "discarded": better}) if better else grade


def decided_grade(grade: Grade, decisions: RepairDecisions) -> Grade:
    """Return the grader's result with the decisions on its repairs. It is pending while one is missing."""
    if grade.result is None or not doubted_goals(grade) or grade.status not in ("graded", "other repair"):
        return grade
    result = _decided_result(grade.result, grade.exercise, decisions, None)
    grade = replace(grade, reason_code="")
    pending = replace(grade, earned=None, status="other repair", result=result)
    if waiting := undecided_goals(pending):
        return replace(pending, reason=_reason_to_wait(pending, result["earned"], waiting))
    discarded = [_points_unless_refused(one, grade.exercise, decisions) for one in result.get("discarded", ())]
    if discarded and max(discarded) > result["earned"]:
        doubt = f"the work before Start over would earn {max(discarded)}"
        return replace(pending, reason=f"earns {result['earned']} of {grade.points} points, but {doubt}")
    return replace(grade, earned=result["earned"], status="graded", reason=first_reason(result), result=result)


def decided_record(record: LearnerGrades, decisions: RepairDecisions) -> LearnerGrades:
    """Apply the decisions to all attempts of a learner."""
    grades = tuple(decided_grade(grade, decisions) for grade in record.grades)
    return replace(record, grades=grades, earlier=tuple(decided_grade(grade, decisions) for grade in record.earlier))


def _decided(goal: GoalData, decision: RepairDecision | None) -> GoalData:
    if decision is None:
        if "is_accepted" not in goal:
            return goal
        # The gradebook has stored this goal with a decision that has since been deleted.
        undecided = {key: value for key, value in goal.items() if key != "is_accepted"}
        return undecided | {"earned": goal["partial_points"], "verdict": "failed", "message": ""}
    earned = goal["points_if_accepted"] if decision.is_accepted else goal["partial_points"]
    verb = "accepted" if decision.is_accepted else "refused"
    return {
        **goal,
        "earned": earned,
        "verdict": "passed" if earned == goal["points"] else "failed",
        "message": f"The instructor has {verb} this repair: {'. '.join(goal['doubts'])}.",
        "is_accepted": decision.is_accepted,
    }


def _decided_note(note: GoalData, decision: RepairDecision | None) -> GoalData:
    undecided = {key: value for key, value in note.items() if key != "is_accepted"}
    if decision is None:
        return undecided | {"kind": "unforeseen", "text": f"{UNFORESEEN_GROUND} {note['doubt']}."}
    kind, verb = ("remark", "accepted") if decision.is_accepted else ("rule violation", "refused")
    text = f"The instructor has {verb} this change: {note['doubt']}."
    return undecided | {"kind": kind, "text": text, "is_accepted": decision.is_accepted}


def _decided_result(
    result: Mapping[str, Any], exercise: str, decisions: RepairDecisions, default: RepairDecision | None
) -> dict[str, Any]:
    """Return a result with the decisions on its cases, and with *default* for those that have none."""
    goals = []
    for goal in result["goals"]:
        goals.append(_decided(goal, decisions.get((exercise, goal["case"]), default)) if goal["case"] else goal)
    notes = []
    for note in result["notes"]:
        case = note.get("case")
        notes.append(_decided_note(note, decisions.get((exercise, case), default)) if case else note)
    return with_goals({**result, "notes": notes}, goals)


def _points_unless_refused(result: Mapping[str, Any], exercise: str, decisions: RepairDecisions) -> float:
    return _decided_result(result, exercise, decisions, RepairDecision(True))["earned"]


def _reason_to_wait(grade: Grade, earned: float, waiting: Sequence[GoalData]) -> str:
    score = f"earns {earned} of {grade.points} points"
    if repairs := [goal["id"] for goal in waiting if goal["id"] != UNFORESEEN]:
        return f"{score}, and more if the instructor accepts the repair of {', '.join(repairs)}"
    changes = ". ".join(waiting[0]["doubts"])
    return f"{score} if the instructor accepts what the task neither allows nor forbids. {changes}"
