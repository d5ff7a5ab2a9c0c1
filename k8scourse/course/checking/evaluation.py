"""Runs an answer on a fork of the exercise's cluster and evaluates each check.

The result depends only on the exercise, the variant, and the normalized answer, so it can be cached. `checker` adds
source locations.
"""

from __future__ import annotations

import json
import re
from collections.abc import Generator, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from itertools import islice
from typing import Any, NamedTuple, TypeVar

from k8scourse.cluster.manifests import items_of
from k8scourse.course.checking.access_bounds import Counterexample
from k8scourse.course.checking.answer_cluster import AnswerBackend
from k8scourse.course.checking.answers import may_work_elsewhere
from k8scourse.course.checking.assumed_programs import Assumption, own_assumptions
from k8scourse.course.checking.collateral import collateral_damage
from k8scourse.course.checking.control_plane_state import unsimulated_static_pods
from k8scourse.course.checking.failure_reasons import diagnose_pending_pod, diagnose_roles, diagnose_service
from k8scourse.course.checking.outcome import Finding, Outcome
from k8scourse.course.checking.parsing import NormalizedAnswer
from k8scourse.course.checking.phases import PHASES, PollingPhase, first_load, has_loops
from k8scourse.course.checking.result import AnswerProblem, GoalResult, ProblemKind
from k8scourse.course.checking.side_effects import (
    SideEffect,
    WriteTracker,
    editable_objects,
    object_id,
    replaced_references,
    starter_objects,
)
from k8scourse.course.checking.starting_state import (
    BrokenTaskError,
    first_answer_index,
    is_answer,
    option_failures,
    prepare,
    run_steps,
    state_without_answer,
)
from k8scourse.course.checking.task_session import Snapshot, TaskSession
from k8scourse.course.tasks.model import DEFAULT_MAX_STEPS, AnswerPart, Goal, Task, TaskInstance
from k8scourse.course.wording.expectations import describe_actual, describe_expected, gives_away
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.fieldpath import MISSING, format_path, get_path, remove_path
from k8scourse.kube.machinery.status import ApiError
from k8scourse.scenario.backend import ConnectionResult
from k8scourse.scenario.diagnostics import suggest
from k8scourse.scenario.findings import AccessReviewResult, FailedExpectation
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.model import LocatedValue, only_item
from k8scourse.scenario.outcome import Failure
from k8scourse.scenario.response import ActionResponse
from k8scourse.session.actions import Action, ActionError
from k8scourse.simulation.engine import StepLimitError, gc_paused

T = TypeVar("T")

CACHE_SIZE = 1024
"""The number of cached evaluations. Each takes a few kilobytes."""

MAX_ERROR_LENGTH = 8000
"""The maximum number of characters of a failed command's output that feedback includes."""

MAX_NOTES = 5
"""The maximum number of failed commands, and of rule violations, that feedback lists."""

_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "Job")
"""Kinds whose problems explain missing pods."""
_NETWORK_KINDS = ("Service", "Ingress")
"""Kinds whose problems explain failed connections."""

_ADDED_FIELDS = (
    "status",
    *(f"metadata.{key}" for key in ("uid", "resourceVersion", "generation", "creationTimestamp", "managedFields")),
    "metadata.annotations['kubectl.kubernetes.io/last-applied-configuration']",
    "metadata.annotations['deployment.kubernetes.io/revision']",
)
_JOB_LABELS = ("controller-uid", "batch.kubernetes.io/controller-uid")
_ADDED_FIELDS_BY_KIND = {
    "Pod": ("spec.nodeName",),
    "Job": ("spec.selector", *(f"spec.template.metadata.labels['{label}']" for label in _JOB_LABELS)),
}

_TYPO_LABELS = ("you wrote", "hint")


class FailedAction(NamedTuple):
    """An action in the answer that failed."""

    act: int
    """The index of the action in the normalized answer."""
    kind: ProblemKind
    text: str
    answer: ActionResponse | None = None
    source: str = ""
    """The object in a manifest that is responsible, as Kind/namespace/name, or ""."""
    field: str = ""
    exemption: str = ""


@dataclass(frozen=True, slots=True)
class Evaluation:
    """The check results, without source locations."""

    goals: tuple[GoalResult, ...]
    failed: tuple[FailedAction, ...] = ()
    """Failed commands and rule violations, which did not prevent the checks from running."""
    end: FailedAction | AnswerProblem | None = None
    """The reason that evaluation stopped early, if any."""
    notes: tuple[AnswerProblem, ...] = ()
    """The broken rules that belong to no line of the answer."""
    findings: tuple[Finding, ...] = ()
    """What to compare with the reference solutions. Only an answer that meets every goal has all findings."""
    assumptions: tuple[Assumption, ...] = ()
    """The answer's own images and programs on which a passed check may depend."""

    @property
    def earned(self) -> int:
        """The points of the passed checks."""
        return sum(goal.earned for goal in self.goals)


Steps = Generator[None, None, T]
"""A computation that pauses after each check, so that its caller can do something else."""


def finish(steps: Steps[T]) -> T:
    """Run a computation to its end, and return its result."""
    # Pause Python's garbage collector, which would otherwise repeatedly scan the short-lived forks.
    with gc_paused():
        while True:
            try:
                next(steps)
            except StopIteration as end:
                return end.value


@lru_cache(maxsize=CACHE_SIZE)
def evaluate(
    task: Task,
    seed: str,
    max_steps: int,
    normalized: NormalizedAnswer,
    to_the_end: bool,
    phases: tuple[PollingPhase, ...] = PHASES,
) -> Evaluation:
    """Run an answer and evaluate it. Unless *to_the_end* is set, stop at the first failed check.

    *phases* are the polling offsets to test. Raises BrokenTaskError if the exercise is defective.
    """
    if normalized.log is None:
        return finish(_Evaluator(task, seed, max_steps, normalized, to_the_end, phases).run())
    try:
        session = _replay(task, seed, normalized.log)
    except (StepLimitError, ActionError):
        problem = AnswerProblem("too long", "the workbench log exceeds the limit on simulation steps")
        return _pending(task.instance(task.variant(seed)), (), problem)
    evaluation = finish(evaluate_snapshots(task, seed, max_steps, normalized, phases, session.snapshots(), {}))
    # The verdicts stay, as at the workbench, where the learner has seen the error and can go on.
    if session.unsimulated and not evaluation.end and any(goal.verdict == "failed" for goal in evaluation.goals):
        return replace(evaluation, end=AnswerProblem("not simulated", f"`{session.unsimulated}` cannot run here"))
    return evaluation


def findings_of(task: Task, seed: str, normalized: NormalizedAnswer) -> tuple[Finding, ...] | None:
    """Run an answer without its checks, and return the findings about its outcome, or None if it cannot run."""
    try:
        with gc_paused():
            snapshot = None if normalized.log is None else _replay(task, seed, normalized.log).snapshots()[-1]
            return _Evaluator(task, seed, DEFAULT_MAX_STEPS, normalized, True, PHASES, snapshot).findings()
    except (_StopEvaluation, StepLimitError, ActionError):
        return None


def _replay(task: Task, seed: str, log: Sequence[Action]) -> TaskSession:
    session = TaskSession(task, task.variant(seed), log)
    for action in log:
        session.apply(action)
    return session


def evaluate_snapshots(
    task: Task,
    seed: str,
    max_steps: int,
    normalized: NormalizedAnswer,
    phases: tuple[PollingPhase, ...],
    snapshots: Sequence[Snapshot],
    known: dict[Snapshot, Evaluation],
) -> Steps[Evaluation]:
    """Evaluate the snapshots of a session, and return the best result, or the latest of equal ones.

    *known* has the results of earlier calls with the same arguments, and is updated.
    """
    evaluations: list[Evaluation] = []
    for snapshot in snapshots:
        if snapshot not in known:
            evaluator = partial(_Evaluator, task, seed, max_steps, normalized, True, phases)
            evaluation = yield from evaluator(snapshot.without_unnamed_pods()).run()
            if snapshot.unnamed_pods and evaluation.earned < task.points:
                # The task may ask for a Pod and leave its name to the learner.
                with_pods = yield from evaluator(snapshot).run()
                evaluation = with_pods if with_pods.earned > evaluation.earned else evaluation
            notes = [AnswerProblem("rule violation", broken.text) for broken in snapshot.violations[:MAX_NOTES]]
            known[snapshot] = replace(evaluation, notes=(*notes, *evaluation.notes))
        evaluations.append(known[snapshot])
        if evaluations[-1].earned == task.points:
            break
    return max(reversed(evaluations), key=lambda evaluation: evaluation.earned)


def _pending(instance: TaskInstance, failed: Sequence[FailedAction], cause: FailedAction | AnswerProblem) -> Evaluation:
    goals = (GoalResult(goal.id, "pending", goal.points, goal.feedback) for goal in instance.goals)
    return Evaluation(tuple(goals), tuple(failed), cause)


TIMING_NOTE = "This check passes or fails depending on when KEDA and the HPA poll. It must pass with any timing."


class _LazyBackends:
    """A lazily created sequence of backends. Most wrong answers already fail in the first one."""

    def __init__(self, source: Iterator[AnswerBackend]) -> None:
        self._source = source
        self._made: list[AnswerBackend] = []

    def __iter__(self) -> Iterator[AnswerBackend]:
        yield from self._made
        for backend in self._source:
            self._made.append(backend)
            yield backend


class _StopEvaluation(Exception):
    """Stops the evaluation of an answer."""

    def __init__(self, cause: FailedAction | AnswerProblem) -> None:
        super().__init__(cause.text)
        self.cause = cause


class _Evaluator:
    def __init__(
        self,
        task: Task,
        seed: str,
        max_steps: int,
        normalized: NormalizedAnswer,
        to_the_end: bool,
        phases: tuple[PollingPhase, ...],
        snapshot: Snapshot | None = None,
    ) -> None:
        self.snapshot = snapshot
        self.phases = phases
        self.task = task
        self.variant = task.variant(seed)
        self.instance = task.instance(self.variant)
        self.max_steps = max_steps
        self.normalized = normalized
        self.chosen = dict(normalized.chosen)
        self.to_the_end = to_the_end
        self.failed: list[FailedAction] = []
        self.damage: tuple[AnswerProblem, ...] = ()
        self.wait_cache: dict[tuple[str, int], AnswerBackend] = {}
        """Backends keyed by the time elapsed since the answer, shared by checks that start with the same wait."""

    def run(self) -> Steps[Evaluation]:
        try:
            backends = _LazyBackends(self._backends_after_answer())
            if self.task.has_independent_goals or all(goal.is_withheld for goal in self.instance.goals):
                next(iter(backends))  # The answer's failures must be reported, and not attributed to a check.
            goals = tuple((yield from self._run_checks(backends)))
            # An unsimulated command matters only if it may have cost points.
            unsimulated = next((failed for failed in self.failed if failed.kind == "not simulated"), None)
            is_complete = all(goal.verdict == "passed" for goal in goals)
            if is_complete:
                return self._evaluation(goals, backends)
            if unsimulated is None:
                return replace(self._evaluation(goals, backends), end=self._unsimulated_static_pod(backends))
            self.failed.remove(unsimulated)
            cause = unsimulated
        except _StopEvaluation as end:
            cause = end.cause
        except StepLimitError:
            limit = self.max_steps * self.task.max_steps_factor
            cause = AnswerProblem("too long", f"the answer exceeds the limit of {limit} simulation steps")
        return _pending(self.instance, self.failed, cause)

    # the outcome

    def _evaluation(self, goals: tuple[GoalResult, ...], backends: _LazyBackends) -> Evaluation:
        passed = [goal for goal in goals if goal.verdict == "passed"]
        if not passed or all(part.kind == "choice" for part in self.task.parts):
            return Evaluation(goals, tuple(self.failed), notes=self.damage)
        backend, is_complete = next(iter(backends)), len(passed) == len(goals)
        findings: tuple[Finding, ...] = ()
        # An answer is penalized only once. An unfinished one differs from the solution anyway, but the tasks of an
        # exam are independent.
        if not self._has_violation and (is_complete or self.task.has_independent_goals):
            findings = self._findings_in(backend, only_losses=not is_complete)
        assumptions = own_assumptions(self.task, self.variant.seed, self.normalized, backend.cluster)
        return Evaluation(goals, tuple(self.failed), None, self.damage, findings, assumptions)

    def _unsimulated_static_pod(self, backends: _LazyBackends) -> AnswerProblem | None:
        """Return a problem if the answer configured a static Pod in a way that is not simulated.

        The command that edits the manifest succeeds, so only the cluster shows this.
        """
        if all(part.kind == "choice" for part in self.task.parts):
            return None
        errors = unsimulated_static_pods(next(iter(backends)).cluster)
        if not errors:
            return None
        given = unsimulated_static_pods(prepare(self.task, self.variant, max_steps=self.max_steps).cluster)
        return next((AnswerProblem("not simulated", error) for error in errors if error not in given), None)

    def findings(self) -> tuple[Finding, ...]:
        """Run the answer, and return the findings about its outcome."""
        return self._findings_in(next(self._backends_after_answer()))

    @property
    def _has_violation(self) -> bool:
        broken = self.damage or (self.snapshot is not None and self.snapshot.violations)
        return bool(broken) or any(failed.kind == "rule violation" for failed in self.failed)

    def _findings_in(self, backend: AnswerBackend, *, only_losses: bool = False) -> tuple[Finding, ...]:
        if all(part.kind == "choice" for part in self.task.parts):
            return ()
        manifests = (part for part in self.task.parts if part.kind == "manifest")
        starter = [obj for part in manifests for obj in starter_objects(self.instance.starter.get(part.name, ""))]
        before = prepare(self.task, self.variant, max_steps=self.max_steps)
        outcome = Outcome(before.cluster, backend.cluster, starter)
        rules = self.instance.restrictions.values()
        findings: list[Finding] = []
        if all(one.protects("data") for one in rules):
            with suppress(StepLimitError):
                findings += outcome.losses([item for one in rules for item in one.may_change])
        if only_losses:
            return tuple(findings)
        if not self.task.is_strict:
            # A lesson invites experiments, and a milestone leaves the design to the learner.
            aspects = ("security",) if self.task.project else ("security", "containers")
            compared = outcome.findings(allows_new_workloads=True)
            return (*findings, *(finding for finding in compared if finding.aspect in aspects))
        findings += outcome.findings()
        with suppress(StepLimitError):  # A busy cluster is not evidence of a failure.
            findings += outcome.lasting_failures()
        return tuple(item for item in findings if all(one.protects(item.aspect, item.name) for one in rules))

    # running the answer

    def _backends_after_answer(self) -> Iterator[AnswerBackend]:
        """Yield the backend after all exercise actions and the answer, once per phase if autoscalers are running.

        Actions before the first load run only once.
        """
        if all(part.kind == "choice" for part in self.task.parts):
            yield state_without_answer(self.task, self.instance, self.max_steps)
            return
        if self.snapshot is None or self.task.is_checked_on_new_cluster:
            backend = prepare(self.task, self.variant, max_steps=self.max_steps)
            do = self.instance.do[first_answer_index(self.instance) :]
        else:
            backend = self._backend_of(self.snapshot)
            # The session has already run what precedes its stage, except for building and applying files.
            start = self.snapshot.stage.start
            do = [action for index, action in enumerate(self.instance.do) if index >= start or is_answer(action)]
        first = first_load(do)
        self._run_actions(backend, do[:first])
        if not has_loops(backend.cluster):
            self._run_actions(backend, () if first is None else do[first:])
            yield backend
            return
        for phase in self.phases:
            own = backend.in_phase(phase)
            self._run_actions(own, () if first is None else do[first:])
            yield own

    def _backend_of(self, snapshot: Snapshot) -> AnswerBackend:
        """Return the learner's cluster without the objects that they created only to try something."""
        backend = snapshot.backend.fork()
        backend.cluster.limit_steps(self.max_steps * self.task.max_steps_factor)
        for obj in snapshot.extras:
            metadata = obj["metadata"]
            resource = backend.cluster.view.registry.kind(obj["apiVersion"], obj["kind"]).group_resource
            with suppress(ApiError):
                namespace = metadata.get("namespace", "")
                backend.cluster.delete(resource, metadata["name"], namespace=namespace, gracePeriodSeconds=0)
        try:
            backend.settle()
        except NotSimulatedError as error:
            raise _StopEvaluation(AnswerProblem("not simulated", str(error))) from error
        return backend

    def _run_actions(self, backend: AnswerBackend, do: Sequence[LocatedValue]) -> None:
        for action in do:
            if is_answer(action):
                self._run_and_audit(backend, self._part(action))
                if self._part(action) == self.task.parts[-1]:
                    self._audit_health(backend)
            elif failures := run_steps(self.task, self.instance, backend, do=[action]):
                raise _StopEvaluation(AnswerProblem("defect", f"{failures[0].expected}: {failures[0].found}"))

    def _part(self, action: LocatedValue) -> AnswerPart:
        part = self.task.part(only_item(action.value)[1].get("part", ""))
        if part is None:
            raise BrokenTaskError(f"{self.task.id}: an answer without a part")
        return part

    def _actions(self, part: AnswerPart) -> dict[int, str]:
        """Return the text of a part's actions by their index in the answer."""
        return {index: act.text for index, act in enumerate(self.normalized.actions) if act.part == part.name}

    def _objects(self, part: AnswerPart) -> list[Any]:
        """Return the objects of a manifest part."""
        if self.snapshot is not None and part.is_about_cluster:
            return list(self.snapshot.objects.get(part.name, ()))
        texts = self._actions(part).values() if part.kind == "manifest" else ()
        return [obj for text in texts for line in text.split("\n") for obj in items_of(json.loads(line))]

    def _note(self, failed: FailedAction) -> None:
        if failed not in self.failed and sum(one.kind == failed.kind for one in self.failed) < MAX_NOTES:
            self.failed.append(failed)

    def _run_and_audit(self, backend: AnswerBackend, part: AnswerPart) -> None:
        """Run a part of the answer, and note the changes that the task did not ask for."""
        if self.snapshot is not None and part.is_about_cluster:
            if self.task.is_checked_on_new_cluster:
                self._run_answer_again(backend, part)
            return
        tracker, indexes = self._run_answer(backend, part), list(self._actions(part))
        for effect in self._side_effects(part, tracker) if indexes else ():
            details = effect.source, effect.field, effect.exemption
            self._note(FailedAction(indexes[effect.step], "rule violation", effect.sentence, None, *details))

    def _side_effects(self, part: AnswerPart, tracker: WriteTracker) -> Iterator[SideEffect]:
        restrictions = self.instance.restrictions[part.name]
        allowed = restrictions.may_change
        starter = starter_objects(self.instance.starter.get(part.name, "")) if part.kind == "manifest" else ()
        yield from replaced_references(starter, self._objects(part), allowed)
        yield from tracker.side_effects([*allowed, *editable_objects(starter, allowed)], creatable=part.kinds)
        yield from tracker.altered_workloads(starter, restrictions)

    def _audit_health(self, backend: AnswerBackend) -> None:
        """Note what worked before the answer and no longer does."""
        if self.damage or not all(rules.protects("health") for rules in self.instance.restrictions.values()):
            return
        before = prepare(self.task, self.variant, max_steps=self.max_steps)
        damage = collateral_damage(before, backend)
        try:
            self.damage = tuple(
                AnswerProblem("rule violation", text, exemption="allow: [{rule: health}]")
                for text in islice(damage, MAX_NOTES)
            )
        except NotSimulatedError as error:
            raise _StopEvaluation(AnswerProblem("not simulated", str(error))) from error

    def _run_answer_again(self, backend: AnswerBackend, part: AnswerPart) -> None:
        """Run a part inside a check. For work at the workbench, apply the objects that the learner wrote."""
        if self.snapshot is None or not part.is_about_cluster:
            self._run_answer(backend, part)
        elif objects := self._objects(part):
            backend.kubectl("apply -f -", stdin="\n".join(json.dumps(_as_manifest(obj)) for obj in objects))
            backend.settle()

    def _run_answer(self, backend: AnswerBackend, part: AnswerPart) -> WriteTracker:
        actions = self._actions(part)
        with WriteTracker(backend.cluster) as tracker:
            try:
                if actions and part.kind == "shell":
                    self._run_script(backend, part, actions, tracker)
                elif actions and part.kind != "choice":
                    with tracker.recording():
                        self._submit(backend, part, *next(iter(actions.items())))
                backend.settle()
            except (NotSimulatedError, ApiError) as error:
                raise _StopEvaluation(FailedAction(list(actions)[tracker.step], "not simulated", str(error))) from error
        return tracker

    def _submit(self, backend: AnswerBackend, part: AnswerPart, index: int, text: str) -> None:
        """Build a Dockerfile or apply a manifest."""
        answer = backend.build(text) if part.kind == "dockerfile" else backend.kubectl("apply -f -", stdin=text)
        for text in answer.warnings if part.kind == "dockerfile" else ():
            self._note(FailedAction(index, "not simulated", text.removeprefix("not simulated: ")))
        if answer.ok:
            return
        if part.kind == "dockerfile":
            raise _StopEvaluation(AnswerProblem("not built", answer.combined_output, part.name, answer.code))
        raise _StopEvaluation(FailedAction(index, "rejected", _error_text(answer), answer))

    def _run_script(
        self, backend: AnswerBackend, part: AnswerPart, actions: Mapping[int, str], tracker: WriteTracker
    ) -> None:
        from k8scourse.course.checking.answer_shell import run_script

        indexes, commands = list(actions), list(actions.values())
        outputs, violations = run_script(
            backend, commands, self.instance.restrictions[part.name], tracker, self.task.max_steps_factor
        )
        for step, text in violations:
            self._note(FailedAction(indexes[step], "rule violation", text))
        denied = {step for step, _ in violations}
        for step, output in enumerate(outputs):
            # A command such as `grep` or `kubectl auth can-i` uses its exit code as a result, without an error message.
            if step not in denied and (output.missing or (output.exit_code and output.stderr)):
                text = _error_text(ActionResponse.from_command(output))
                is_unsimulated = may_work_elsewhere(output.missing, output.is_unknown_command, commands[step])
                self._note(FailedAction(indexes[step], "not simulated" if is_unsimulated else "rejected", text))

    # the checks

    def _run_checks(self, backends: _LazyBackends) -> Steps[list[GoalResult]]:
        results: list[GoalResult] = []
        passed: set[str] = set()
        for goal in self.instance.goals:
            if goal.is_withheld:
                result = GoalResult(goal.id, "hidden", goal.points, "")
            elif not passed.issuperset(goal.after) or (results and not self.to_the_end and len(passed) < len(results)):
                result = GoalResult(goal.id, "pending", goal.points, goal.feedback)
            elif goal.question:
                result = self._check_question(goal)
            else:
                result = self._run_check(backends, goal)
                yield
            if result.verdict == "passed":
                passed.add(goal.id)
            results.append(result)
        return results

    def _run_check(self, backends: _LazyBackends, goal: Goal) -> GoalResult:
        try:
            backend, failures = self._first_failing_backend(backends, goal)
        except StepLimitError:
            if not self.task.has_independent_goals:
                raise
            # The tasks of an exam are independent, so a loop that one check starts must not cost the others.
            expected, found = "the cluster reaches a steady state", "it keeps changing"
            return GoalResult(goal.id, "failed", goal.points, goal.feedback, expected, found)
        if not failures:
            return GoalResult(goal.id, "passed", goal.points, goal.explanation)
        first = failures[0]
        if first.kind in ("not simulated", "defect"):
            raise _StopEvaluation(AnswerProblem(first.kind, str(first.found)))
        if isinstance(example := first.found, Counterexample):
            source = object_id(example.source) if example.source else ""
            result = GoalResult(goal.id, "failed", goal.points, goal.feedback, example.expected, example.found)
            why = "" if example.source else diagnose_roles(backend.cluster, backend.initial_policy)
            return replace(result, why=why, source=source, field=format_path(example.path))
        expected = self._describe_expected(goal, first.expected)
        return GoalResult(
            goal.id,
            "failed",
            goal.points,
            goal.feedback,
            expected=expected,
            found=describe_actual(first.found, first.expected, is_alone=not expected),
            why=first.why,
            cause=_cause(backend, first),
            source=_source(first),
        )

    def _describe_expected(self, goal: Goal, expected: object) -> str:
        """Describe what a check expected, unless that is a value which the learner is meant to find."""
        if gives_away(expected, " ".join([self.instance.text, *(one.text for one in self.instance.goals)])):
            return ""
        step = {expected.word: expected.argument} if isinstance(expected, FailedExpectation) else None
        follows_last_action = any(item.value == step for item in goal.expect)
        return describe_expected(expected, _last_command(goal) if follows_last_action else "")

    def _first_failing_backend(self, backends: _LazyBackends, goal: Goal) -> tuple[AnswerBackend, Sequence[Failure]]:
        """Return the first backend in which the check fails, with the failures. If none fails, return the first
        backend.
        """
        is_loaded = first_load((*self.instance.do, *goal.do)) is not None
        first = next(iter(backends))
        for backend in backends:
            if failures := self._failures(backend, goal):
                if backend is not first:
                    failures = [replace(failures[0], why=f"{failures[0].why}\n{TIMING_NOTE}".strip()), *failures[1:]]
                return backend, failures
            if not is_loaded:
                break
        return first, ()

    def _failures(self, backend: AnswerBackend, goal: Goal) -> Sequence[Failure]:
        """Run a check and return its failed expectations."""
        own, do = backend, goal.do
        if do:
            begun = self._backend_after_wait(backend, do[0])
            own, do = (begun, do[1:]) if begun is not None else (backend, do)
            own = own.fork() if do else own
            own.pending_phase = backend.pending_phase if do else own.pending_phase
        failures = self._run_expectations(own, do, goal.expect)
        if failures and not failures[0].why and not isinstance(failures[0].found, Counterexample):
            last = str(do[-1].value) if do else ""
            of_other_checks = _words(*self.instance.goals) - _words(goal)
            why = (
                diagnose_roles(backend.cluster, backend.initial_policy)
                or diagnose_service(own.cluster, last)
                or diagnose_pending_pod(own.cluster, unrelated=of_other_checks)
                or self._diagnose_answer_objects(own, failures[0])
            )
            return [replace(failures[0], why=why), *failures[1:]]
        return failures

    def _diagnose_answer_objects(self, backend: AnswerBackend, failure: Failure) -> str:
        """Describe the problem with the first unhealthy object that the answer created."""
        expected = failure.expected.argument if isinstance(failure.expected, FailedExpectation) else None
        is_about_pods = isinstance(expected, Mapping) and expected.get("kind") == "Pod"
        kinds = _WORKLOADS if is_about_pods else (*_WORKLOADS, *_NETWORK_KINDS)
        objects = (value for part in self.task.parts for value in self._objects(part))
        found = (
            backend.why(value["kind"], value["metadata"].get("namespace", "default"), value["metadata"]["name"])
            for value in objects
            if value["kind"] in kinds and "name" in value["metadata"]
        )
        return next(filter(None, found), "")

    def _backend_after_wait(self, backend: AnswerBackend, action: LocatedValue) -> AnswerBackend | None:
        """Return a shared backend after *action* if it only advances time, otherwise None. Callers must not modify
        it.
        """
        name, duration = only_item(action.value)
        if name != "run":
            return None
        # All phases are identical until load arrives.
        key = duration, 0 if backend.pending_phase is not None else id(backend)
        if key not in self.wait_cache:
            own = backend.fork()
            if run_steps(self.task, self.instance, own, do=[action]):
                return None  # The check will hit this defect again and report it.
            self.wait_cache[key] = own
        return self.wait_cache[key]

    def _run_expectations(
        self, backend: AnswerBackend, do: Sequence[LocatedValue], expect: Sequence[LocatedValue]
    ) -> Sequence[Failure]:
        """Run *do* and return the failed expectations. An `answer` action runs the answer again."""
        start = 0
        for index, action in enumerate(do):
            if is_answer(action):
                if failures := run_steps(self.task, self.instance, backend, do=do[start:index]):
                    return failures
                self._run_answer_again(backend, self._part(action))
                start = index + 1
        return run_steps(self.task, self.instance, backend, do=do[start:], expect=expect)

    def _check_question(self, goal: Goal) -> GoalResult:
        if goal.id not in self.chosen:
            return GoalResult(goal.id, "unanswered", goal.points, goal.feedback)
        name = self.chosen[goal.id]
        option = next((option for option in goal.options if option.name == name), None)
        if option is None:
            names = [option.name for option in goal.options]
            hint = suggest(name, names)
            return GoalResult(
                goal.id,
                "failed",
                goal.points,
                f'"{name}" is not one of the options.',
                name,
                hint,
                labels=_TYPO_LABELS,
            )
        failures = option_failures(self.task, self.instance, option, self.max_steps)
        if not failures:
            return GoalResult(goal.id, "passed", goal.points, goal.explanation)
        first = failures[0]
        return GoalResult(
            goal.id,
            "failed",
            goal.points,
            goal.feedback,
            expected=option.text,
            found=describe_actual(first.found, first.expected, is_alone=True),
            why=first.why,
            misconception=option.misconception,
            labels=("you chose", "found") if self.task.has_terminal else ("you predicted", "actual"),
        )


def _as_manifest(obj: Mapping[str, Any]) -> dict[str, Any]:
    """Return a stored object without what the cluster has added to it."""
    manifest: Any = obj
    for path in (*_ADDED_FIELDS, *_ADDED_FIELDS_BY_KIND.get(obj["kind"], ())):
        manifest = manifest if get_path(manifest, path) is MISSING else remove_path(manifest, path)
    return manifest


def _last_command(goal: Goal) -> str:
    """Return the kubectl command that a check runs last, or ""."""
    command = goal.do[-1].value.get("kubectl", "") if goal.do else ""
    return command["command"] if isinstance(command, Mapping) else command


def _words(*goals: Goal) -> set[str]:
    """Return the words in the actions and expectations of *checks*, which include the names of their objects."""
    return {
        word for goal in goals for step in (*goal.do, *goal.expect) for word in re.findall(r"[\w-]+", str(step.value))
    }


def _error_text(response: ActionResponse) -> str:
    text = response.combined_output.strip() or str(response)
    # Positions in kubectl's normalized input differ from those in the learner's text.
    locations = [failure.stdin_location for failure in response.failures if failure.stdin_location]
    for location in locations:
        text = text.replace(f"\n{location}", "", 1)
    # A command may print megabytes before it fails, and the error comes last.
    return text if len(text) <= MAX_ERROR_LENGTH else f"…{text[-MAX_ERROR_LENGTH:]}"


def _source(failure: Failure) -> str:
    """Return the object that a failed expectation is about, or the policy that decides its connection."""
    if not isinstance(failure.expected, FailedExpectation) or not isinstance(failure.expected.argument, Mapping):
        return ""
    argument = failure.expected.argument
    if isinstance(failure.found, ConnectionResult) and failure.found.policy:
        return object_id(failure.found.policy)
    metadata = {"name": argument.get("name", argument.get("pod")), "namespace": argument.get("namespace")}
    return object_id({"kind": argument.get("kind", "Pod"), "metadata": metadata}) if metadata["name"] else ""


def _cause(backend: AnswerBackend, failure: Failure) -> str:
    """Describe, without naming it, the binding that grants a forbidden permission. Return "" for other failures."""
    found, expected = failure.found, failure.expected
    if not isinstance(found, AccessReviewResult) or not isinstance(expected, FailedExpectation):
        return ""
    user = UserInfo(expected.argument["user"], tuple(expected.argument.get("groups", ())))
    grants = backend.cluster.view.policy.grants(user)
    return next((grant.nameless_source for grant in grants if grant.reason == found.reason), "")
