"""Applies the instructor's decisions on doubtful repairs in exams. One decision covers every answer with that case."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from k8scourse.course.checking.result import penalty_on
from k8scourse.grading.scores.grades import Grade, LearnerGrades, first_reason

GoalData = Mapping[str, Any]


class RepairDecision(NamedTuple):
    """Whether a kind of repair counts. `about` describes it for whoever reads the file or the history."""

    is_accepted: bool
    about: str = ""


RepairDecisions = Mapping[tuple[str, str], RepairDecision]
"""The decisions by exercise and case."""


def doubted_goals(grade: Grade) -> list[GoalData]:
    """Return the goals whose points depend on a decision. Each that is decided says whether it `is_accepted`."""
    return [goal for goal in grade.result["goals"] if goal.get("case")] if grade.result else []


def undecided_goals(grade: Grade) -> list[GoalData]:
    """Return the goals for which a grade waits."""
    return [goal for goal in doubted_goals(grade) if "is_accepted" not in goal and grade.status == "other repair"]


def awaited_goals(record: LearnerGrades, current: Grade) -> list[GoalData]:
    """Return the undecided goals of the latest attempt that has any. An earlier one counts if the last is too late."""
    return next(filter(None, map(undecided_goals, reversed(record.attempts(current)))), [])


def most_points(grade: Grade) -> int | None:
    """Return what an answer earns if all its repairs are accepted, or None if it is pending for another reason."""
    if grade.result is None or not doubted_goals(grade) or grade.status not in ("graded", "other repair"):
        return grade.earned
    goals = [_decided(goal, RepairDecision(True)) if goal["case"] else goal for goal in grade.result["goals"]]
    return _with_goals(grade.result, goals)["earned"]


def decided_grade(grade: Grade, decisions: RepairDecisions) -> Grade:
    """Return the grader's result with the decisions on its repairs. It is pending while one is missing."""
    if grade.result is None or not doubted_goals(grade) or grade.status not in ("graded", "other repair"):
        return grade
    goals = [_decided(goal, decisions.get((grade.exercise, goal["case"]))) for goal in grade.result["goals"]]
    result = _with_goals(grade.result, goals)
    pending = replace(grade, earned=None, status="other repair", result=result)
    if waiting := undecided_goals(pending):
        names = ", ".join(goal["id"] for goal in waiting)
        reason = f"earns {result['earned']} of {grade.points} points, and more if the instructor accepts the repair of"
        return replace(pending, reason=f"{reason} {names}")
    return replace(grade, earned=result["earned"], status="graded", reason=first_reason(result), result=result)


def decided_record(record: LearnerGrades, decisions: RepairDecisions) -> LearnerGrades:
    """Apply the decisions to all attempts of a learner."""
    grades = tuple(decided_grade(grade, decisions) for grade in record.grades)
    return replace(record, grades=grades, earlier=tuple(decided_grade(grade, decisions) for grade in record.earlier))


def _decided(goal: GoalData, decision: RepairDecision | None) -> GoalData:
    if decision is None:
        return goal
    earned = goal["points_if_accepted"] if decision.is_accepted else goal["partial_points"]
    verb = "accepted" if decision.is_accepted else "refused"
    return {
        **goal,
        "earned": earned,
        "verdict": "passed" if earned == goal["points"] else "failed",
        "message": f"The instructor has {verb} this repair: {'. '.join(goal['doubts'])}.",
        "is_accepted": decision.is_accepted,
    }


def _with_goals(result: Mapping[str, Any], goals: list[GoalData]) -> dict[str, Any]:
    points = sum(goal["earned"] for goal in goals)
    has_violation = any(note["kind"] == "rule violation" for note in result["notes"])
    penalty = penalty_on(points, result["penalty_share"]) if has_violation else 0
    return {**result, "goals": goals, "penalty": penalty, "earned": points - penalty}
