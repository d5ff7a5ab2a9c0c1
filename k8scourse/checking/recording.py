"""Records the test of a goal moment by moment, so that the live view can play it."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from k8scourse.checking.answer_cluster import AnswerBackend, Moment
from k8scourse.checking.failure_reasons import failed_goal
from k8scourse.checking.goal_forks import GoalForks, UncheckableError
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.checking.python_checks import UndecidedCheckError
from k8scourse.checking.result import GoalResult
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.outcome import Failure
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.model import Goal


class RecordedTest(NamedTuple):
    """The moments of a goal's test, the virtual time in nanoseconds at which it began, and its result if it failed."""

    moments: Sequence[Moment]
    started: int
    failure: GoalResult | None
    end: AnswerBackend
    failed_step: Failure | None


def record_test(runner: GoalRunner, goal: Goal) -> RecordedTest | None:
    """Run a goal's test for the picture, with a timing that makes it fail if there is one.

    Returns:
        The moments up to its end or its first failure, or None if the test reaches no verdict.
    """
    recorded = None
    with suppress(UncheckableError, UndecidedCheckError, NotSimulatedError, StepLimitError):
        for start in runner.forks.final_states():
            recorded = _record_from(runner.forks, start, goal)
            if recorded.failure or goal.id not in runner.timing_dependent:
                break
    return recorded


def _record_from(forks: GoalForks, start: AnswerBackend, goal: Goal) -> RecordedTest:
    backend = start.fork()
    moments = backend.moments = []
    view = backend.cluster.view
    if view.visitors is None:
        backend.cluster.control.set_visitors(view.config.visitors)
    elif forks.effort.records_requests and not view.visitors.config.is_counted:
        backend.cluster.control.set_visitors(replace(view.visitors.config, is_counted=True))
    failures = forks.run_test(backend, goal, goal.do)
    end = backend.cluster
    if not moments or moments[-1].cluster.now < end.now:
        moments.append(Moment("", end))
    failure = failed_goal(forks.instance, goal, failures[0], backend) if failures else None
    return RecordedTest(moments, start.cluster.now, failure, backend, failures[0] if failures else None)
