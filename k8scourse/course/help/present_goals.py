"""Which goals can be seen to hold in a learner's own cluster.

The checker judges a fork that runs ahead, so it knows a result before the learner can see it. Nothing here changes a
result. It only says when one may be shown.
"""

from collections.abc import Iterable, Sequence
from datetime import timedelta
from itertools import pairwise

from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.starting_state import first_answer_index, is_answer, run_steps
from k8scourse.checking.task_session import TaskSession
from k8scourse.cluster.base import BaseCluster
from k8scourse.kube.machinery.duration import SECOND, parse_duration
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.model import LocatedValue
from k8scourse.session.session import MAX_ACTION_STEPS
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.model import Goal, Task, TaskInstance
from k8scourse.tasks.project import is_added_goal

_MAX_BACK_OFF_SECONDS = 330
"""A container that has been failing for a while may wait five minutes for its next try, even after the repair."""
_MAX_LOOKS = 120
_WAITING_ACTIONS = {"run", "show"}
_LOOKING_ACTIONS = {"kubectl", "shell", "check", "show"}


def observable_goals(task: Task, instance: TaskInstance) -> list[Goal]:
    """Return the goals that need no event, so that a look at the learner's cluster tells whether they hold."""
    if not _is_judged_on_own_cluster(task, instance):
        return []
    goals = []
    for goal in instance.goals:
        keywords = {keyword for action in goal.do for keyword in action.value}
        is_passive = keywords <= _WAITING_ACTIONS or keywords <= _LOOKING_ACTIONS
        if is_passive and goal.expect and not (goal.test or goal.check or is_added_goal(goal.id)):
            goals.append(goal)
    return goals


def holding_goals(session: TaskSession, goals: Iterable[Goal]) -> set[str]:
    """Return the IDs of those observable goals that hold now, without any waiting."""
    return _holding(session, session.fork_backend(), goals)


def shows_expected_page(session: TaskSession, goal: Goal) -> bool:
    """Return whether visitors get the page now that a goal expects after its test. It may expect none."""
    return not goal.page_expectations or _holds(session, session.fork_backend(), (), goal.page_expectations)


def is_program_online(cluster: BaseCluster) -> bool:
    """Return whether a cluster is meant for a program that the learner ships, and all its visitors get a page."""
    visits = cluster.view.visits(cluster.now) if cluster.view.config.program else []
    return bool(visits) and all(visit.is_answered for visit in visits)


def waits_for(session: TaskSession, goals: Sequence[Goal], judged_at: int) -> list[int]:
    """Return how to fast-forward a solved task, so that each goal can be seen to come true.

    Args:
        session: The learner's session, which does not change.
        goals: The observable goals.
        judged_at: The seconds from now at which the checker looked.

    Returns:
        Consecutive waits in seconds. After each, another goal holds, or the cluster has come to the state that
        the checker saw.
    """
    backend = session.fork_backend()
    waiting = [goal for goal in goals if goal.id not in _holding(session, backend, [goal])]
    needed = judged_at + max((seconds_in(goal.do) for goal in waiting), default=0)
    step = max(1, needed // _MAX_LOOKS)
    times = {0, judged_at} if _changes_within(backend.fork(), judged_at) else {0}
    elapsed = 0
    while waiting and elapsed < max(needed, _MAX_BACK_OFF_SECONDS):
        seconds = step if elapsed < needed else 10
        backend.cluster.limit_steps(MAX_ACTION_STEPS)
        try:
            backend.cluster.run(timedelta(seconds=seconds))
        except StepLimitError:
            break
        elapsed += seconds
        if met := _holding(session, backend, waiting):
            times.add(elapsed)
            waiting = [goal for goal in waiting if goal.id not in met]
    return [later - earlier for earlier, later in pairwise(sorted(times))]


def seconds_in(actions: Iterable[LocatedValue]) -> int:
    """Return how long the `run` steps among some actions take."""
    return sum(parse_duration(action.value["run"]) for action in actions if "run" in action.value) // SECOND


def _changes_within(backend: AnswerBackend, seconds: int) -> bool:
    """Return whether any object or the visitors' result changes if a cluster runs for a while."""
    cluster = backend.cluster

    def state() -> object:
        return cluster.revision, {visit.code for visit in cluster.view.visits(cluster.now)}

    before = state()
    cluster.limit_steps(MAX_ACTION_STEPS)
    try:
        cluster.run(timedelta(seconds=seconds))
    except StepLimitError:
        return False  # The learner's session would refuse this wait too.
    return state() != before


def _is_judged_on_own_cluster(task: Task, instance: TaskInstance) -> bool:
    """Return whether nothing but time lies between the learner's cluster and the one that the goals look at."""
    if task.project:
        return not task.policy.plays_drills  # Apply deploys the same files.
    if task.is_checked_on_new_cluster or not task.is_about_cluster:
        return False
    return all("run" in action.value or is_answer(action) for action in instance.do[first_answer_index(instance) :])


def _holding(session: TaskSession, backend: AnswerBackend, goals: Iterable[Goal]) -> set[str]:
    met = set()
    for goal in goals:
        commands = [action for action in goal.do if not action.value.keys() <= _WAITING_ACTIONS]
        if _holds(session, backend.fork() if commands else backend, commands, goal.expect):
            met.add(goal.id)
    return met


def _holds(
    session: TaskSession, backend: AnswerBackend, do: Sequence[LocatedValue], expect: Sequence[LocatedValue]
) -> bool:
    backend.cluster.limit_steps(MAX_ACTION_STEPS)
    try:
        return not run_steps(session.task, session.instance, backend, do=do, expect=expect)
    except NotSimulatedError, StepLimitError:
        return False
