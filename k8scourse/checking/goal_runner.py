"""Checks single goals on forks of a learner's cluster."""

from __future__ import annotations

import json
from collections.abc import Generator, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import takewhile
from typing import NamedTuple, TypeVar

from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend, Moment
from k8scourse.checking.effects.facts import is_same_fact
from k8scourse.checking.failure_reasons import failed_goal, wrong_choice
from k8scourse.checking.keywords.effect_steps import differing_effect
from k8scourse.checking.objects import as_manifest
from k8scourse.checking.phases import PHASES, PollingPhase, first_load, has_loops
from k8scourse.checking.repairs import is_about_settings
from k8scourse.checking.result import AnswerProblem, GoalResult
from k8scourse.checking.rules.evidence import Violation
from k8scourse.checking.starting_state import (
    deployed_state,
    first_answer_index,
    is_answer,
    option_failures,
    run_steps,
    starting_state,
)
from k8scourse.checking.task_session import Checkpoint, TaskSession
from k8scourse.checking.undecided import OwnAssumptions
from k8scourse.errors import K8sCourseError
from k8scourse.kube.kubelet.queries import AssumedPart
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.comparisons import is_same_value
from k8scourse.scenario.findings import FieldValue
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.model import LocatedValue, Scenario, show_path
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.rules import may_fail
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.keywords import keyword_of
from k8scourse.tasks.model import DEFAULT_MAX_STEPS, AnswerPart, Goal, Task, TaskInstance

T = TypeVar("T")
Steps = Generator[GoalResult | None, None, T]
"""A computation that pauses so that its caller can serve the terminal. After a goal, it yields that goal's result."""

TIMING_NOTE = "This goal passes or fails depending on when KEDA and the HPA poll. It must pass with any timing."


class Effort(NamedTuple):
    """How much work checking an answer may take."""

    max_steps: int = DEFAULT_MAX_STEPS
    phases: tuple[PollingPhase, ...] = PHASES
    stops_at_failure: bool = False
    """Whether to skip the goals after a failed one, for callers that only ask whether the task is solved."""
    diagnoses: bool = False
    records_requests: bool = True
    """Whether a recorded test counts the requests of visitors whom it has not started itself."""
    explains: bool = False
    """Whether each failed goal gets what can be said without the search that `diagnoses` makes."""


class Work(NamedTuple):
    """Everything of a learner's that the goals look at."""

    checkpoint: Checkpoint
    dockerfile: str
    choices: tuple[tuple[str, str], ...]


def works_of(session: TaskSession) -> list[Work]:
    """Return the work at each checkpoint of a session."""
    dockerfile = ""
    for part in session.task.parts:
        if part.kind == "dockerfile":
            dockerfile = session.files.texts().get(part.file_name, "")
    return [Work(checkpoint, dockerfile, tuple(session.choices.items())) for checkpoint in session.checkpoints()]


class RecordedTest(NamedTuple):
    """The moments of a goal's test, the virtual time in nanoseconds at which it began, and its result if it failed."""

    moments: Sequence[Moment]
    started: int
    failure: GoalResult | None
    end: AnswerBackend
    failed_step: Failure | None


@dataclass
class PassedTests:
    """What is known about one version of a milestone's files. Its goals see nothing else, so no command changes this.

    Attributes:
        files: The text of each file.
        deployed: The new cluster on which they were deployed.
        ends: The cluster in which each passed test ended, by the ID of its goal.
    """

    files: Mapping[str, str]
    deployed: AnswerBackend | None = None
    ends: dict[str, Cluster] = field(default_factory=dict)


class UncheckableError(K8sCourseError):
    """No goal can be checked, for the reason in `problem`."""

    def __init__(self, problem: AnswerProblem) -> None:
        super().__init__(problem.text)
        self.problem = problem


@dataclass
class GoalRunner:
    """Runs what a task does after the answer, once, and then each goal on its own fork.

    Its methods raise UncheckableError, NotSimulatedError or StepLimitError if they reach no verdict.

    Attributes:
        ignored: The learner's objects that are deleted first, because they were only a test.
        passed: The tests of a milestone that need not run again. This runner adds its own.
        unsimulated: The steps of the Dockerfile that are not simulated.
        failures: The first failure of each goal that is not met, by its ID.
        timing_dependent: The IDs of the goals that fail only with some timings of the autoscalers.
        undecided: What the verdict on a goal would rest on, by the goal's ID.
        assumed_points: The points of the undecided goals that would pass.
        ends: The cluster in which the test of each goal ended, by its ID. Do not change it.
    """

    task: Task
    work: Work
    effort: Effort
    ignored: Sequence[Object]
    passed: PassedTests | None = None
    unsimulated: list[str] = field(default_factory=list)
    failures: dict[str, Failure] = field(default_factory=dict)
    timing_dependent: set[str] = field(default_factory=set)
    undecided: dict[str, AssumedPart] = field(default_factory=dict)
    assumed_points: int = 0
    ends: dict[str, Cluster] = field(default_factory=dict)
    _by_phase: dict[PollingPhase, AnswerBackend] = field(default_factory=dict)
    _after_wait: dict[object, AnswerBackend] = field(default_factory=dict)
    _after_load: dict[object, AnswerBackend | None] = field(default_factory=dict)

    @property
    def instance(self) -> TaskInstance:
        """The task with the learner's values."""
        return self.work.checkpoint.evidence.instance

    @property
    def final_state(self) -> AnswerBackend:
        """The state from which the goals start. Do not change it."""
        return next(self._final_states())

    def check(self, goal: Goal) -> GoalResult:
        """Return whether a goal is met, and if it is not, what was found. It is pending if it is `undecided`."""
        if goal.question:
            return self._check_question(goal)
        result = self._check_cluster(goal)
        end = self.ends.get(goal.id, self.final_state.cluster)
        part = self.assumption_behind(goal, end, None if result.verdict == "passed" else self.failures.get(goal.id))
        if part is None:
            return result
        if failure := self._refusal_of(part):
            self.failures[goal.id] = failure
            return failed_goal(self.instance, goal, failure, self.final_state)
        self.undecided[goal.id] = part
        self.assumed_points += result.earned
        return GoalResult(goal.id, "pending", goal.points, goal.feedback)

    def _refusal_of(self, part: AssumedPart) -> Failure | None:
        """Return how an unknown part contradicts a goal of graded work. Nothing that rests on it can then count."""
        if not self.task.policy.has_notebook:
            return None
        # A handout lacks the hidden goals, and its Check must agree with the grader.
        stated = [goal for goal in self.instance.goals if not goal.do and goal.id not in self.instance.hidden_goals]
        for expectation in (one for goal in stated for one in goal.expect if is_about_settings(one)):
            for failure in run_steps(self.task, self.instance, self.final_state, do=(), expect=[expectation]):
                if _is_about(failure.found, part):
                    return failure
        return None

    def is_judged_by_goals(self, violation: Violation) -> bool:
        """Return whether the goals answer for what a general rule has found, so that it costs no penalty."""
        return False

    def assumption_behind(self, goal: Goal, end: Cluster, failure: Failure | None) -> AssumedPart | None:
        """Return the learner's assumed image or program on which the result of a test rests, or None."""
        settings = list(filter(is_about_settings, goal.expect))
        if len(settings) == len(goal.expect) and not goal.do:
            return None
        part = self._assumed_at_start or (self._assumptions.first_in(end) if goal.do else None)
        # A wrong setting stays wrong, whatever the container does.
        is_wrong = failure is not None and any(failure.place == show_path(located.path) for located in settings)
        return None if is_wrong else part

    @cached_property
    def _assumptions(self) -> OwnAssumptions:
        return OwnAssumptions(self.task, self.work.checkpoint, self.work.dockerfile)

    @cached_property
    def _assumed_at_start(self) -> AssumedPart | None:
        return self._assumptions.first_in(self.final_state.cluster)

    def _check_cluster(self, goal: Goal) -> GoalResult:
        # A goal that submits the answer again reads the learner's objects too.
        ends = self.passed.ends if self.passed and not any(map(is_answer, goal.do)) else {}
        if goal.id not in ends:
            if failure := self._failure_with_any_timing(goal):
                return failure
            ends[goal.id] = self.ends[goal.id]
        self.ends[goal.id] = ends[goal.id]
        return GoalResult(goal.id, "passed", goal.points, goal.explanation)

    def _failure_with_any_timing(self, goal: Goal) -> GoalResult | None:
        has_load = first_load((*self.instance.do, *goal.do)) is not None
        for backend in self._final_states():
            if (result := self._first_failure(backend, goal)) is not None:
                if backend is self.final_state:
                    return result
                self.timing_dependent.add(goal.id)
                return replace(result, why=f"{result.why}\n{TIMING_NOTE}".strip())
            if not has_load:
                break
        return None

    def record(self, goal: Goal) -> RecordedTest | None:
        """Run a goal's test for the picture, with a timing that makes it fail if there is one.

        Returns:
            The moments up to its end or its first failure, or None if the test reaches no verdict.
        """
        recorded = None
        with suppress(UncheckableError, NotSimulatedError, StepLimitError):
            for start in self._final_states():
                recorded = self._record_from(start, goal)
                if recorded.failure or goal.id not in self.timing_dependent:
                    break
        return recorded

    def _record_from(self, start: AnswerBackend, goal: Goal) -> RecordedTest:
        backend = start.fork()
        moments = backend.moments = []
        view = backend.cluster.view
        if view.visitors is None:
            backend.cluster.control.set_visitors(view.config.visitors)
        elif self.effort.records_requests and not view.visitors.config.is_counted:
            backend.cluster.control.set_visitors(replace(view.visitors.config, is_counted=True))
        failures = self._run_goal_actions(backend, goal.do, goal.expect)
        end = backend.cluster
        if not moments or moments[-1].cluster.now < end.now:
            moments.append(Moment("", end))
        failure = failed_goal(self.instance, goal, failures[0], backend) if failures else None
        return RecordedTest(moments, start.cluster.now, failure, backend, failures[0] if failures else None)

    def _check_question(self, goal: Goal) -> GoalResult:
        chosen = dict(self.work.choices).get(goal.id)
        if chosen is None:
            return GoalResult(goal.id, "unanswered", goal.points, goal.feedback)
        options = {option.name: option for option in goal.options}
        if chosen in options and options[chosen].is_false:
            result = GoalResult(goal.id, "failed", goal.points, goal.feedback, options[chosen].text)
            return replace(result, labels=("you chose", "found"), is_choice=True)
        failures = option_failures(self.task, self.instance, options[chosen]) if chosen in options else ()
        if failures or chosen not in options:
            return wrong_choice(self.task, goal, chosen, failures)
        return GoalResult(goal.id, "passed", goal.points, goal.explanation)

    # The state from which the goals start

    def _final_states(self) -> Iterator[AnswerBackend]:
        """Yield one state for each timing of the autoscalers, on demand: most wrong answers fail in the first."""
        backend, actions = self._before_load
        has_autoscalers = has_loops(backend.cluster)
        for phase in self.effort.phases:
            if phase not in self._by_phase:
                self._by_phase[phase] = backend.fork(phase) if has_autoscalers else backend
                self._run_task_actions(self._by_phase[phase], actions)
            yield self._by_phase[phase]
            if not has_autoscalers:
                break

    @cached_property
    def _before_load(self) -> tuple[AnswerBackend, Sequence[LocatedValue]]:
        """The state that all timings share, and the task's actions from the first load onward."""
        checkpoint = self.work.checkpoint
        if self.task.project:
            passed = self.passed or PassedTests(checkpoint.files)
            passed.deployed = passed.deployed or deployed_state(self.task, checkpoint.files, self.instance)
            return passed.deployed, []
        is_new = self.task.is_checked_on_new_cluster
        backend = (starting_state(self.task, self.instance) if is_new else checkpoint.backend).fork()
        backend.cluster.limit_steps(self.effort.max_steps * self.task.max_steps_factor)
        backend.learners_keys = frozenset(edit.key for edit in checkpoint.evidence.edits if edit.is_created)
        if self.task.policy.is_from_pool:
            # No goal of an incident counts requests, and tracing them would take most of the time.
            backend.stop_counting_visitors()
        for obj in self.ignored:
            backend.delete_now(obj)
        for name, namespace in self.instance.test_pods:
            backend.restore_pod(name, namespace)
        backend.settle()
        # The session has already run what precedes its part group, but it does not build a Dockerfile.
        start = checkpoint.part_groups[-1].start if checkpoint.finished else first_answer_index(self.instance)
        actions = [*filter(is_answer, self.instance.do[:start]), *self.instance.do[start:]]
        load = first_load(actions)
        self._run_task_actions(backend, actions[:load])
        return backend, [] if load is None else actions[load:]

    def _run_task_actions(self, backend: AnswerBackend, actions: Sequence[LocatedValue]) -> None:
        for action in actions:
            if is_answer(action):
                part = self._part(action)
                if part.kind == "dockerfile" or self.task.is_checked_on_new_cluster:
                    self._submit(backend, part)
            elif failures := run_steps(self.task, self.instance, backend, do=[action]):
                # What leads to the next part group need not work while the learner has not finished the present one.
                part_groups = self.work.checkpoint.part_groups
                if not (part_groups and part_groups[-1].until_expect):
                    raise UncheckableError(AnswerProblem("defect", f"{failures[0].expected}: {failures[0].found}"))

    def _part(self, action: LocatedValue) -> AnswerPart:
        return self.task.part(action.value["answer"].get("part", "")) or self.task.parts[0]

    def _submit(self, backend: AnswerBackend, part: AnswerPart) -> None:
        """Build the learner's Dockerfile, or apply the objects that they wrote for a part."""
        if part.kind == "dockerfile":
            build = backend.build(self.work.dockerfile)
            self.unsimulated += build.warnings
            if not build.ok:
                raise UncheckableError(AnswerProblem("not built", build.combined_output, part.name, build.code))
        elif objects := self._objects(part):
            backend.kubectl("apply -f -", stdin="\n".join(json.dumps(as_manifest(obj)) for obj in objects))
        backend.settle()

    def _objects(self, part: AnswerPart) -> list[Object]:
        """Return the objects as the learner had written them at the end of the part's group."""
        checkpoint = self.work.checkpoint
        for finished in checkpoint.finished:
            if part in finished.part_groups[-1].parts:
                checkpoint = finished
        objects = []
        for edit in checkpoint.evidence.edits:
            # On a new cluster, even a Job counts whose TTL has expired in the learner's.
            obj = edit.written if self.task.is_checked_on_new_cluster else edit.remaining
            if obj is not None and obj not in self.ignored and (not part.kinds or obj["kind"] in part.kinds):
                objects.append(obj)
        return objects

    # One goal

    def _first_failure(self, start: AnswerBackend, goal: Goal) -> GoalResult | None:
        try:
            backend, actions = self._fork_for(start, goal)
            failures = self._run_goal_actions(backend, actions, goal.expect)
        except StepLimitError:
            if not self.task.policy.has_independent_goals:
                raise
            # A loop that one goal starts must not cost the others.
            expected = "the cluster reaches a steady state"
            return GoalResult(goal.id, "failed", goal.points, goal.feedback, expected, "it keeps changing")
        self.ends[goal.id] = backend.cluster
        if not failures:
            return None
        if failures[0].kind == "not simulated" and self._assumptions.first_in(backend.cluster):
            # The caller leaves this goal undecided, and names what is assumed.
            return GoalResult(goal.id, "failed", goal.points, goal.feedback)
        if failures[0].kind in ("not simulated", "defect"):
            raise UncheckableError(AnswerProblem(failures[0].kind, str(failures[0].found)))
        self.failures[goal.id] = failures[0]
        return failed_goal(self.instance, goal, failures[0], backend)

    def _fork_for(self, start: AnswerBackend, goal: Goal) -> tuple[AnswerBackend, Sequence[LocatedValue]]:
        """Return a cluster for a goal, and the actions left to run. Goals that begin alike share that part."""
        backend = start
        actions = goal.do
        if actions and "run" in actions[0].value:
            # All timings are identical until load arrives.
            key = actions[0].value["run"], None if start.pending_phase else start
            if key not in self._after_wait:
                waiting = start.fork()
                self._run_task_actions(waiting, actions[:1])
                self._after_wait[key] = waiting
            backend = self._after_wait[key]
            actions = actions[1:]
        if not actions:
            return backend, actions
        phase = start.pending_phase
        if load := self._opening_load(goal, actions):
            key = backend, phase, goal.counts_requests, repr([action.value for action in load])
            if key not in self._after_load:
                loaded = _fork(backend, phase, goal)
                # A failure is reported by each goal, with its own place in the task.
                self._after_load[key] = None if run_steps(self.task, self.instance, loaded, do=load) else loaded
            if loaded := self._after_load[key]:
                return _fork(loaded, None, goal), actions[len(load) :]
        return _fork(backend, phase, goal), actions

    def _opening_load(self, goal: Goal, actions: Sequence[LocatedValue]) -> Sequence[LocatedValue]:
        """Return the first actions if they only send visitors and orders, and no later step checks a response."""
        load = list(takewhile(lambda action: keyword_of(action.value).is_customer, actions))
        if first_load(load) is None or any(map(is_answer, actions)):
            return ()
        scenario = Scenario(self.task.id, {}, self.task.file, do=tuple(actions), expect=goal.expect)
        return () if any(may_fail(scenario, index) for index in range(len(load))) else load

    def _run_goal_actions(
        self, backend: AnswerBackend, actions: Sequence[LocatedValue], expect: Sequence[LocatedValue]
    ) -> list[Failure]:
        """Run a goal's actions, of which `answer` submits the answer again, and return what fails."""
        start = 0
        for index, action in enumerate(actions):
            if is_answer(action):
                if failures := run_steps(self.task, self.instance, backend, do=actions[start:index]):
                    return failures
                self._submit(backend, self._part(action))
                start = index + 1
        return run_steps(self.task, self.instance, backend, do=actions[start:], expect=expect)


def _is_about(found: object, part: AssumedPart) -> bool:
    """Return whether the value that an expectation has refused is an assumed image, or runs an assumed program."""
    if isinstance(found, FieldValue):
        return part.kind == "image" and is_same_value(found.path, found.value, part.name)
    effect = differing_effect(found)
    if effect is None:
        return False
    if effect.fact.aspect == "command":
        return part.kind == "program" and part.name in effect.value
    return effect.fact.aspect == part.kind and is_same_fact(effect.fact, effect.value, part.name)


def _fork(backend: AnswerBackend, phase: PollingPhase | None, goal: Goal) -> AnswerBackend:
    fork = backend.fork(phase)
    if not goal.counts_requests:
        fork.stop_counting_visitors()
    return fork
