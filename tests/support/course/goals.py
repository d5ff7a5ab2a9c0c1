"""Checks a task's goals after some commands."""

from k8scourse.checking.result import GoalResult, TaskResult
from tests.support.small_tasks import small_task


def instance_of(*goals, **more):
    task = small_task(*goals, **more)
    return task.instance(task.variant("1"))


def result_of(*verdicts, problem=None, notes=(), diagnosis=None):
    goals = [GoalResult("", verdict, 1, "Tip.", found="none", why="Why.", diagnosis=diagnosis) for verdict in verdicts]
    return TaskResult("chapter/small", "", "", "", tuple(goals), problem, notes)
