"""Reads from a result which rulings it rests on, and which it still waits for. Only an evaluation applies them."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from k8scourse.checking.rulings import Ruling
from k8scourse.grading.scores.grades import Grade, LearnerGrades, with_goals

GoalData = Mapping[str, Any]

CourseRulings = Mapping[tuple[str, str], Ruling]
"""The rulings by exercise and case."""

UNFORESEEN = ""
"""The `id` under which the unforeseen changes of an answer are listed among its doubted goals."""

RULED_STATUSES = ("graded", "other repair")
"""A grade with another status is pending whatever the rulings are."""


def cases_in(result: Mapping[str, Any]) -> set[str]:
    """Return the cases of a result's goals and notes."""
    return {item["case"] for item in (*result["goals"], *result["notes"]) if item.get("case")}


def doubted_goals(grade: Grade) -> list[GoalData]:
    """Return the goals whose points depend on a ruling. Each that has one says whether it `is_accepted`."""
    if grade.result is None:
        return []
    return [*(goal for goal in grade.result["goals"] if goal.get("case")), *_unforeseen(grade.result)]


def _unforeseen(result: Mapping[str, Any]) -> list[GoalData]:
    """Return the unforeseen changes as one doubted goal, or nothing if refusing them would cost nothing."""
    notes = [note for note in result["notes"] if note.get("case")]
    if not (notes and result["penalty_share"] and any(map(_most_points_of_goal, result["goals"]))):
        return []
    shared = {key: notes[0][key] for key in ("case", "changes", "is_accepted") if key in notes[0]}
    if "reason" in notes[-1]:
        shared["reason"] = notes[-1]["reason"]
    doubts = [note["doubt"][0].upper() + note["doubt"][1:] for note in notes]
    commands = dict.fromkeys(command for note in notes for command in note.get("commands", ()))
    return [{"id": UNFORESEEN, "doubts": doubts, "commands": list(commands), **shared}]


def describe_case(goal: GoalData) -> str:
    """Return a goal's doubts with the first line of each command, since unequal cases can have the same doubts."""
    doubts = ". ".join(goal["doubts"])
    commands = [command.strip().partition("\n")[0] for command in goal.get("commands", ())]
    return f"{doubts} (all commands: {'; '.join(commands)})" if commands else doubts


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
    """Return what an answer can earn once it has all its rulings, or None if it is pending for another reason."""
    if grade.result is None or not doubted_goals(grade) or grade.status not in RULED_STATUSES:
        return grade.earned
    goals = [{**goal, "earned": _most_points_of_goal(goal)} for goal in grade.result["goals"]]
    return with_goals(grade.result, goals)["earned"]


def _most_points_of_goal(goal: GoalData) -> int:
    return goal["earned"] if "is_accepted" in goal else max(goal["earned"], goal.get("points_if_accepted", 0))


def refused_points(grade: Grade) -> float:
    """Return what all refusals have cost, apart from the goals that come after a refused one."""
    goals = [goal for goal in doubted_goals(grade) if goal["id"] != UNFORESEEN and goal.get("is_accepted") is False]
    return refused_penalty(grade) + sum(goal["points_if_accepted"] - goal["earned"] for goal in goals)


def awaiting_rulings(grade: Grade) -> Grade:
    """Make a grade pending if it lacks a ruling."""
    pending = replace(grade, earned=None, status="other repair", reason_code="")
    if grade.status != "graded" or not (waiting := undecided_goals(pending)):
        return grade
    return replace(pending, reason=_reason_to_wait(grade, waiting))


def _reason_to_wait(grade: Grade, waiting: Sequence[GoalData]) -> str:
    score = f"earns {grade.earned} of {grade.points} points"
    if repairs := [goal["id"] for goal in waiting if goal["id"] != UNFORESEEN]:
        return f"{score}, and more if the instructor accepts the repair of {', '.join(repairs)}"
    changes = ". ".join(waiting[0]["doubts"])
    return f"{score} if the instructor accepts what the task neither allows nor forbids. {changes}"
