"""What a learner's own Check has shown of their results, which is all that they get until the answers come out."""

from collections.abc import Iterable
from dataclasses import replace

from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.scores.final_grades import GradeOverride
from k8scourse.grading.scores.grades import Grade
from k8scourse.grading.scores.rulings import GoalData, doubted_goals
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.model import Task

_WITHOUT_VALUES = {"expected": "", "found": "", "why": "", "line": None, "quoted": ""}


def has_hidden_results(item: GradedItem) -> bool:
    """Return whether an item is a task with a goal that Check does not test."""
    return isinstance(item, Exam) or (isinstance(item, Task) and item.has_hidden_goals)


def is_shown_by_check(item: GradedItem, attempts: Iterable[Grade], decision: GradeOverride) -> bool:
    """Return whether a grade follows from what Check shows, and so from no hidden goal and no instructor's judgment."""
    if not isinstance(item, Task) or has_hidden_results(item):
        return False
    return decision.earned is None and not any(map(doubted_goals, attempts))


def as_check_shows(grade: Grade) -> Grade:
    """Return a grade that explains only its first failed goal, and lacks the values that the tests expect."""
    if grade.result is None:
        return grade
    goals = []
    is_first = True
    for goal in grade.result["goals"]:
        if goal["verdict"] != "failed" or (is_first and _is_question(goal)):
            goals.append(goal)
        elif is_first:
            goals.append(goal | _WITHOUT_VALUES)
        else:
            goals.append(goal | _WITHOUT_VALUES | {"diagnosis": None, "message": ""})
        is_first = is_first and goal["verdict"] != "failed"
    result = {name: value for name, value in grade.result.items() if name != "mistakes"}
    return replace(grade, result=result | {"goals": goals})


def _is_question(goal: GoalData) -> bool:
    """Return whether a failed goal has the option that the learner chose in place of an expected value."""
    return goal["labels"][0] != "expected"
