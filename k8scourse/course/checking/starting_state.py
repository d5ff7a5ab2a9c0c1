"""Builds an exercise's starting state, and its final state when no answer is given.

Setup that does not depend on the answer runs once per variant. Answers run on forks.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from k8scourse.course.checking import access_bounds, load_steps, readiness_history, same_application, traffic_shares
from k8scourse.course.checking.answer_cluster import AnswerBackend
from k8scourse.course.checking.phases import PHASES, PollingPhase, first_load, has_loops
from k8scourse.course.checking.volume_data import add_application_data
from k8scourse.course.tasks.model import DEFAULT_MAX_STEPS, Option, Task, TaskInstance
from k8scourse.course.tasks.variants import Variant
from k8scourse.errors import K8sCourseError
from k8scourse.scenario.model import LocatedValue, Scenario
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.rules import may_fail
from k8scourse.scenario.runner import ScenarioRun

TASK_KEYWORDS = (
    readiness_history.ready_pods,
    load_steps.load_report,
    access_bounds.connections,
    traffic_shares.traffic,
    same_application.same_application,
)
"""Keywords that exercises add to the scenario language. Importing their modules registers them."""


class BrokenTaskError(K8sCourseError):
    """Raised if an exercise's own steps fail, independently of any answer."""


@dataclass(frozen=True, slots=True)
class _Key:
    """A cache key that compares only the inputs of a simulation, so that all variants with these inputs share it."""

    task: Task
    max_steps: int
    inputs: str
    instance: TaskInstance = field(compare=False)


@dataclass(frozen=True, slots=True)
class _OptionKey:
    """A cache key for the actions of an option."""

    setup: _Key
    inputs: str
    scenario: Scenario = field(compare=False)


def _key(task: Task, instance: TaskInstance, max_steps: int, do: Sequence[LocatedValue]) -> _Key:
    return _Key(task, max_steps, json.dumps([instance.config, _values(instance.given), _values(do)]), instance)


def prepare(task: Task, variant: Variant, *, max_steps: int = DEFAULT_MAX_STEPS) -> AnswerBackend:
    """Return a fork of the exercise's state just before the first answer. Raises BrokenTaskError."""
    return _prepare(task, task.instance(variant), max_steps)


def _prepare(task: Task, instance: TaskInstance, max_steps: int) -> AnswerBackend:
    return _starting_state(_key(task, instance, max_steps, instance.do[: first_answer_index(instance)])).fork()


def _values(items: Iterable[LocatedValue]) -> list[Any]:
    return [item.value for item in items]


@lru_cache(maxsize=64)
def _starting_state(key: _Key) -> AnswerBackend:
    task, instance = key.task, key.instance
    backend = AnswerBackend.with_max_steps(instance.config, key.max_steps * task.max_steps_factor)
    backend.managed_fields = task.mentions("managedFields")
    failures = run_steps(task, instance, backend, do=instance.do[: first_answer_index(instance)], given=instance.given)
    if failures:
        raise BrokenTaskError(f"{task.id}: {failures[0].place}: {failures[0].expected}: {failures[0].found}")
    add_application_data(backend.cluster)
    backend.answered_at, backend.initial_policy = backend.cluster.revision, backend.cluster.view.policy
    backend.initial_kube_config = backend.cluster.control.kube_config().copy()
    return backend


def correct_options(task: Task, variant: Variant, *, max_steps: int = DEFAULT_MAX_STEPS) -> dict[str, tuple[str, ...]]:
    """Return the correct options of each question, as determined by simulation."""
    instance = task.instance(variant)
    return {
        check.id: tuple(
            option.name for option in check.options if not option_failures(task, instance, option, max_steps)
        )
        for check in instance.questions
    }


def option_failures(task: Task, instance: TaskInstance, option: Option, max_steps: int) -> tuple[Failure, ...]:
    """Return the failed expectations of a question's option, evaluated without a learner's answer."""
    # Most options have the same actions and differ only in their expectations, so they share a run.
    scenario = _scenario(task, instance, option.do, option.expect)
    allowed = [may_fail(scenario, index) for index in range(len(option.do))]
    key = _OptionKey(_key(task, instance, max_steps, instance.do), json.dumps([_values(option.do), allowed]), scenario)
    return _option_failures(key, json.dumps(_values(option.expect)))


@lru_cache(maxsize=4096)
def _option_failures(key: _OptionKey, _expectations: str) -> tuple[Failure, ...]:
    is_timed = first_load(key.scenario.do) is not None and has_loops(_state_without_answer(key.setup).cluster)
    for phase in PHASES if is_timed else PHASES[:1]:
        run, failures = _run_option(key, phase)
        if failures := failures if run.stopped else (*failures, *run.evaluate_all(key.scenario.expect)):
            return failures
    return ()


@lru_cache(maxsize=64)
def _run_option(key: _OptionKey, phase: PollingPhase) -> tuple[ScenarioRun, tuple[Failure, ...]]:
    backend = _state_without_answer(key.setup)
    run = _run(key.scenario, backend.in_phase(phase) if key.scenario.do else backend)
    return run, tuple(run.run_actions())


def state_without_answer(task: Task, instance: TaskInstance, max_steps: int) -> AnswerBackend:
    """Return the state after all actions except the answers. Raises BrokenTaskError.

    The result is cached and must not be modified.
    """
    return _state_without_answer(_key(task, instance, max_steps, instance.do))


@lru_cache(maxsize=64)
def _state_without_answer(key: _Key) -> AnswerBackend:
    task, instance = key.task, key.instance
    backend = _prepare(task, instance, key.max_steps)
    rest = [action for action in instance.do[first_answer_index(instance) :] if not is_answer(action)]
    failures = run_steps(task, instance, backend, do=rest)
    if failures and instance.questions:
        raise BrokenTaskError(f"{task.id}: {failures[0].place}: {failures[0].expected}: {failures[0].found}")
    return backend


def first_answer_index(instance: TaskInstance) -> int:
    """Return the index of the task's first answer action."""
    return next(index for index, action in enumerate(instance.do) if is_answer(action))


def is_answer(action: LocatedValue) -> bool:
    """Return whether an action is a placeholder for the learner's answer."""
    return "answer" in action.value


def run_steps(
    task: Task,
    instance: TaskInstance,
    backend: AnswerBackend,
    *,
    do: Sequence[LocatedValue],
    expect: Sequence[LocatedValue] = (),
    given: Sequence[LocatedValue] = (),
) -> list[Failure]:
    """Run the given scenario steps on *backend* and return the failures."""
    return list(_run(_scenario(task, instance, do, expect, given), backend).failures())


def _run(scenario: Scenario, backend: AnswerBackend) -> ScenarioRun:
    return ScenarioRun(scenario, lambda _: backend, compares_by_value=True)


def _scenario(
    task: Task,
    instance: TaskInstance,
    do: Sequence[LocatedValue],
    expect: Sequence[LocatedValue],
    given: Sequence[LocatedValue] = (),
) -> Scenario:
    return Scenario(
        id=task.id,
        area=task.id.partition("/")[0],
        source="",
        note="",
        tier="core",
        checked=True,
        needs=(),
        use=(),
        config=instance.config,
        given=tuple(given),
        do=tuple(do),
        expect=tuple(expect),
        path=(),
        file=task.file,
    )
