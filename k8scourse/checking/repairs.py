"""Decides whether a task vouches for a change to a container that failed in its export.

The simulator cannot run that container, so only the task's author knows which change repairs it.
"""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache

from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.answer_log import actions_for, parse_answer
from k8scourse.checking.answers import AnswerParseError
from k8scourse.checking.starting_state import run_steps, starting_state
from k8scourse.checking.stated_expectations import is_about_settings, stated_expectations
from k8scourse.checking.task_session import TaskSession
from k8scourse.kube.kubelet.observations import settings_of, workload_of
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.model import LocatedValue
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task, TaskInstance

_SETTLING_TIME = "2m"
_CONTAINER_WORDS = re.compile(r"(?i)container|image|command|variable|file|volume|probe|memory|protection|security")
"""What an expectation mentions if it is about a setting that can repair a program, unlike the number of replicas."""


def vouches_for(task: Task, instance: TaskInstance, backend: AnswerBackend, pod: Object, container: Object) -> bool:
    """Return whether a container has its settings from the start, as the goals demand, or as in a correct answer."""
    settings = settings_of(pod, container)
    # A rollout may have been under way when the cluster was exported.
    if settings in _settings_in(starting_state(task, instance).cluster):
        return True
    demands = list(_demanded_changes(task, instance, workload_of(pod)))
    if demands and not run_steps(task, instance, backend, do=(), expect=demands):
        return True
    return settings in _settings_of_correct_answers(task, instance.seed)


def _demanded_changes(task: Task, instance: TaskInstance, workload: str) -> Iterator[LocatedValue]:
    """Yield the expectations about the containers of a workload that are not met at the start."""
    start = starting_state(task, instance)
    for goal in instance.goals:
        for expectation in () if goal.do else filter(is_about_settings, stated_expectations(goal)):
            text = json.dumps(expectation.value)
            is_relevant = json.dumps(workload) in text and _CONTAINER_WORDS.search(text)
            if is_relevant and run_steps(task, instance, start, do=(), expect=[expectation]):
                yield expectation


@lru_cache(maxsize=64)
def _settings_of_correct_answers(task: Task, seed: str) -> frozenset[str]:
    """Return the settings of the containers that the solution and its alternatives leave. A handout has none."""
    variant = task.variant(seed)
    settings: set[str] = set()
    for answer in task.correct_answers(variant):
        # Validation reports a solution that cannot run.
        with suppress(AnswerParseError, StepLimitError):
            session = TaskSession(task, variant, [], None, is_watched=False)
            for entry in parse_answer(task, task.instance(variant), as_answers(task, answer, variant)).entries:
                for action in actions_for(entry, session):
                    session.apply(action)
            solved = session.cluster.fork()
            solved.run(_SETTLING_TIME)
            settings.update(_settings_in(solved))
    return frozenset(settings)


def _settings_in(cluster: Cluster) -> Iterator[str]:
    for pod in cluster.view.informers.list("pods"):
        yield from (settings_of(pod, container) for container in all_containers(pod))
