"""Builds a task's starting state, and its final state when no answer is given.

Setup that does not depend on the answer runs once per variant. Answers run on forks.
"""

import json
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import islice
from typing import Any

from k8scourse.api import Cluster
from k8scourse.checking import keywords  # noqa: F401 (Importing it declares the keywords.)
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.answers import is_empty
from k8scourse.checking.phases import PHASES, PollingPhase, first_load, has_loops
from k8scourse.checking.rules.files import add_application_data
from k8scourse.errors import K8sCourseError
from k8scourse.kube.shell.tree import Directory, File, walk
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.model import LocatedValue, Scenario
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.rules import may_fail
from k8scourse.scenario.runner import ScenarioRun
from k8scourse.shop.images import build_context
from k8scourse.tasks.model import DEFAULT_MAX_STEPS, Option, Task, TaskInstance
from k8scourse.tasks.variants import SELF_STUDY, Variant


class BrokenTaskError(K8sCourseError):
    """Raised if a task's own steps fail, independently of any answer."""


@dataclass(frozen=True, slots=True)
class _Key:
    """A cache key that compares only the inputs of a simulation, so that all variants with these inputs share it."""

    task: Task
    inputs: str
    instance: TaskInstance = field(compare=False)


@dataclass(frozen=True, slots=True)
class _OptionKey:
    """A cache key for the actions of an option."""

    setup: _Key
    inputs: str
    scenario: Scenario = field(compare=False)


@dataclass(frozen=True, slots=True)
class _Beginning:
    """A new cluster and the first actions on it. As a cache key, it is equal for all tasks that begin in this way."""

    inputs: str
    max_steps: int
    is_export_authoritative: bool
    has_managed_fields: bool
    setup: _Key = field(compare=False)
    do: Sequence[LocatedValue] = field(compare=False)


def _key(task: Task, instance: TaskInstance, do: Sequence[LocatedValue]) -> _Key:
    return _Key(task, json.dumps([instance.config, _values(instance.given), _values(do)]), instance)


def prepare(task: Task, variant: Variant) -> AnswerBackend:
    """Return a fork of the starting state. Raises BrokenTaskError."""
    return starting_state(task, task.instance(variant)).fork()


def starting_state(task: Task, instance: TaskInstance) -> AnswerBackend:
    """Return the state before the opening commands. It is shared, so do not change it. Raises BrokenTaskError."""
    return _starting_state(_key(task, instance, instance.do[: first_answer_index(instance)]))


def _values(items: Iterable[LocatedValue]) -> list[Any]:
    return [item.value for item in items]


@lru_cache(maxsize=64)
def _starting_state(key: _Key) -> AnswerBackend:
    instance = key.instance
    setup = instance.do[: first_answer_index(instance)]
    if length := key.task.common_setup_length:
        backend = _common_state(_beginning(key, setup[:length])).fork()
        backend.start = backend.cluster
        _set_up(key, backend, setup[length:])
    else:
        backend = _new_state(_beginning(key, setup))
    add_application_data(backend.cluster)
    return backend


def _beginning(key: _Key, do: Sequence[LocatedValue]) -> _Beginning:
    instance = key.instance
    return _Beginning(
        inputs=_key(key.task, instance, do).inputs,
        max_steps=DEFAULT_MAX_STEPS * key.task.max_steps_factor,
        # A lesson about the recorded export shows what a copy cannot know. A task needs verdicts.
        is_export_authoritative=bool(instance.goals) or isinstance(instance.config.get("export"), list),
        has_managed_fields=key.task.mentions("managedFields"),
        setup=key,
        do=do,
    )


def _new_state(beginning: _Beginning) -> AnswerBackend:
    instance = beginning.setup.instance
    backend = AnswerBackend.with_max_steps(instance.config, beginning.max_steps)
    if beginning.is_export_authoritative:
        backend.cluster.control.make_export_authoritative()
    backend.managed_fields = beginning.has_managed_fields
    _set_up(beginning.setup, backend, beginning.do, instance.given)
    return backend


@lru_cache(maxsize=4)
def _common_state(beginning: _Beginning) -> AnswerBackend:
    return _new_state(beginning)


def deployed_state(task: Task, files: Mapping[str, str], instance: TaskInstance | None = None) -> AnswerBackend:
    """Return the starting state of a task whose goals check *files*, with these deployed.

    It is shared, so do not change it. Raises NotSimulatedError or StepLimitError.
    """
    instance = instance or task.instance(task.variant(SELF_STUDY))
    return _deployed_state(_key(task, instance, instance.do), tuple(sorted(files.items())))


@lru_cache(maxsize=4)
def _deployed_state(key: _Key, files: tuple[tuple[str, str], ...]) -> AnswerBackend:
    task = key.task
    instance = key.instance
    backend = starting_state(task, instance).fork()
    cluster = backend.cluster
    cluster.limit_steps(DEFAULT_MAX_STEPS * task.max_steps_factor)
    cluster.control.set_visitors(None)
    _write_source(task, cluster)
    for path, text in files:
        with suppress(OSError):  # The learner has replaced a given file with a folder.
            _write_file(cluster, path, text)
    if package := cluster.view.config.program:
        cluster.shell(package.deploy_script(dict(files)))
    if failures := run_steps(task, instance, backend, do=instance.do[first_answer_index(instance) + 1 :]):
        raise NotSimulatedError(str(failures[0].found))
    backend.deployed = cluster
    return backend


def correct_options(task: Task, variant: Variant) -> dict[str, tuple[str, ...]]:
    """Return the correct options of each question, as determined by simulation."""
    instance = task.instance(variant)
    correct = {}
    for goal in instance.questions:
        candidates = [option for option in goal.options if not option.is_false]
        correct[goal.id] = tuple(option.name for option in candidates if not option_failures(task, instance, option))
    return correct


def option_failures(task: Task, instance: TaskInstance, option: Option) -> tuple[Failure, ...]:
    """Return the failed expectations of a question's option, evaluated without a learner's answer."""
    if not (option.do or option.expect):
        return ()
    # Most options have the same actions and differ only in their expectations, so they share a run.
    scenario = Scenario(task.id, instance.config, task.file, do=option.do, expect=option.expect)
    allowed = [may_fail(scenario, index) for index in range(len(option.do))]
    key = _OptionKey(_key(task, instance, instance.do), json.dumps([_values(option.do), allowed]), scenario)
    return _option_failures(key, json.dumps(_values(option.expect)))


@lru_cache(maxsize=4096)
def _option_failures(key: _OptionKey, _expectations: str) -> tuple[Failure, ...]:
    is_timed = first_load(key.scenario.do) is not None and has_loops(_state_without_answer(key.setup).cluster)
    phases = PHASES if is_timed else PHASES[:1]
    for phase in phases:
        run, failures = _run_option(key, phase)
        if not run.stopped:
            failures += tuple(run.evaluate_all(key.scenario.expect))
        if failures:
            return failures
    return ()


@lru_cache(maxsize=64)
def _run_option(key: _OptionKey, phase: PollingPhase) -> tuple[ScenarioRun, tuple[Failure, ...]]:
    backend = _state_without_answer(key.setup)
    run = _run(key.scenario, backend.fork(phase) if key.scenario.do else backend)
    return run, tuple(run.run_actions())


@lru_cache(maxsize=64)
def _state_without_answer(key: _Key) -> AnswerBackend:
    instance = key.instance
    backend = starting_state(key.task, instance).fork()
    _set_up(key, backend, [action for action in instance.do[first_answer_index(instance) :] if not is_answer(action)])
    return backend


def _set_up(key: _Key, backend: AnswerBackend, do: Sequence[LocatedValue], given: Sequence[LocatedValue] = ()) -> None:
    for failure in run_steps(key.task, key.instance, backend, do=do, given=given):
        raise BrokenTaskError(f"{key.task.id}: {failure.place}: {failure.expected}: {failure.found}")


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
    """Run the given scenario steps on *backend* until one fails, and return that failure, if any."""
    scenario = Scenario(task.id, instance.config, task.file, given=tuple(given), do=tuple(do), expect=tuple(expect))
    return list(islice(_run(scenario, backend).failures(), 1))


def _run(scenario: Scenario, backend: AnswerBackend) -> ScenarioRun:
    return ScenarioRun(scenario, lambda _: backend, compares_by_value=True)


def write_starting_files(task: Task, instance: TaskInstance, cluster: Cluster) -> list[str]:
    """Write a task's files to the cluster's workspace, and return the paths of those to show in the editor."""
    if instance.config.get("files"):
        for path, node in walk(cluster.control.image_builder.context.all_files):
            if isinstance(node, Directory):
                cluster.workspace.makedirs(path)
            elif isinstance(node, File):
                cluster.workspace.write_text(path, node.content or "")
    files = dict(instance.files)
    for part in task.parts:
        starter = instance.starter.get(part.name, "")
        # Commands are typed in the terminal, so a script is offered only if there is one to repair.
        if part.file_name and not (part.kind == "shell" and is_empty(starter)):
            files[part.file_name] = starter
    _write_source(task, cluster)
    for path, text in files.items():
        _write_file(cluster, path, text)
    package = cluster.view.config.program
    return [*(package.files_to_read if package else ()), *files]


def _write_source(task: Task, cluster: Cluster) -> None:
    """Provide the source of the program that a task builds. The editor does not list all these files."""
    if package := cluster.view.config.program:
        for path, text in package.files.items():
            _write_file(cluster, path, text)
    elif task.project and task.project.source_folder:
        for path, text in build_context().items():
            _write_file(cluster, f"{task.project.source_folder}/{path}", text)


def _write_file(cluster: Cluster, path: str, text: str) -> None:
    cluster.workspace.makedirs(cluster.workspace.parent(path))
    cluster.workspace.write_text(path, text)
