"""Accounts for a class at each goal. A learner's graded work puts them in exactly one place for it."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal, NamedTuple

from k8scourse.grading.lecture.mistakes import Mistake, keyed
from k8scourse.grading.scores.grades import Grade
from k8scourse.tasks.model import Task

GoalPlace = Literal["met", "group", "not begun", "not checked"]


class Outcome(NamedTuple):
    """How one learner stands at one goal. Only a `group` has the `key` of its row."""

    place: GoalPlace
    key: str = ""


@dataclass
class GoalAccount:
    """One goal, with the `text` that one of the learners had, and the outcome of each learner."""

    task: Task
    text: str
    outcomes: dict[str, Outcome] = field(default_factory=dict)

    def learners(self, place: GoalPlace) -> list[str]:
        return [learner for learner, outcome in self.outcomes.items() if outcome.place == place]


def stored_mistakes(grade: Grade) -> list[Mistake]:
    """Return the mistakes that the grader has found. Failed goals without evidence are alike in only that."""
    result = grade.result or {}
    stored = [Mistake(*entry) for entry in result.get("mistakes", ())]
    by_goal = {mistake.goal: mistake for mistake in stored}
    # The instructor may have accepted a repair since.
    failed = [goal["id"] for goal in result.get("goals", ()) if goal["verdict"] == "failed"]
    mistakes = [by_goal.get(goal) or keyed("goal", goal, "", goal) for goal in failed]
    mistakes += [mistake for mistake in stored if not mistake.goal]
    if result.get("problem") and grade.earned is not None and not mistakes:
        return [keyed("slip", "", "", result["problem"]["kind"])]
    return mistakes


def lacks_explanation(grade: Grade) -> bool:
    """Return whether a grade that lost points has no mistakes, because it is old or their search has failed."""
    return grade.earned not in (None, grade.points) and "mistakes" not in (grade.result or {})


def account_for_goals(grades: Iterable[tuple[str, Task, Grade]]) -> list[GoalAccount]:
    """Return the goals of some learners' latest answers, in the order of the tasks and their goals."""
    accounts: dict[tuple[str, str], GoalAccount] = {}
    for learner, task, grade in grades:
        for goal_id, text, outcome in _outcomes(task, grade):
            accounts.setdefault((task.id, goal_id), GoalAccount(task, text or goal_id)).outcomes[learner] = outcome
    return list(accounts.values())


def _outcomes(task: Task, grade: Grade) -> Iterator[tuple[str, str, Outcome]]:
    if grade.result is None:
        outcome = Outcome("not begun" if grade.status == "missing" else "not checked")
        for goal in task.instance(task.variant(grade.variant)).goals:
            yield goal.id, goal.question or goal.text, outcome
        return
    mistakes = {mistake.goal: mistake for mistake in reversed(stored_mistakes(grade))}
    for goal in grade.result["goals"]:
        yield goal["id"], goal["text"], _outcome(goal, grade, mistakes)


def _outcome(goal: Mapping[str, Any], grade: Grade, mistakes: Mapping[str, Mistake]) -> Outcome:
    problem = grade.result and grade.result["problem"]
    if goal["verdict"] == "passed":
        return Outcome("met")
    if goal["verdict"] == "unanswered" or grade.reason_code == "untouched":
        return Outcome("not begun")
    # An answer that cannot be read or built has failed every goal, unless that is due to a limit of the simulator.
    if goal["verdict"] != "failed" and (not problem or grade.earned is None):
        return Outcome("not checked")
    mistake = mistakes.get(goal["id"] if goal["verdict"] == "failed" else "")
    return Outcome("group", mistake.key) if mistake and mistake.key else Outcome("not begun")
