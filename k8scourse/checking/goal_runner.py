"""Decides whether a learner's work meets single goals."""

from collections.abc import Generator, Sequence, Set
from dataclasses import dataclass, field, replace
from functools import cached_property

from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.change_facts import edit_facts, facts_outside_api, lasting_edits
from k8scourse.checking.counterexamples import Counterexample
from k8scourse.checking.earlier_cases import earlier_case
from k8scourse.checking.effects.facts import is_same_fact
from k8scourse.checking.failure_reasons import failed_goal, wrong_choice
from k8scourse.checking.goal_forks import GoalForks, UncheckableError
from k8scourse.checking.keywords.doubts import tolerating_doubts
from k8scourse.checking.keywords.effect_steps import differing_effect
from k8scourse.checking.net_change import net_change
from k8scourse.checking.objects import object_id
from k8scourse.checking.passed_tests import PassedTests
from k8scourse.checking.phases import first_load
from k8scourse.checking.python_checks import UndecidedCheckError
from k8scourse.checking.result import AnswerProblem, GoalResult
from k8scourse.checking.rules.footprint import Violation
from k8scourse.checking.rules.writes import ObjectWrites
from k8scourse.checking.rulings import case_id, ruled_goal
from k8scourse.checking.starting_state import (
    is_answer,
    option_failures,
    run_steps,
)
from k8scourse.checking.stated_expectations import is_about_settings, stated_expectations, tests_only_settings
from k8scourse.checking.undecided import OwnAssumptions, undecided_problem
from k8scourse.checking.work import Effort, Work
from k8scourse.kube.kubelet.queries import AssumedPart
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.comparisons import is_same_value
from k8scourse.scenario.findings import FailedAssertion, FailedExpectation, FieldValue
from k8scourse.scenario.model import LocatedValue, show_path
from k8scourse.scenario.outcome import Failure
from k8scourse.simulation.engine import StepLimitError, gc_paused
from k8scourse.tasks.model import Goal, Task, TaskInstance
from k8scourse.tasks.variants import Variant

type Steps[T] = Generator[GoalResult | None, None, T]
"""A computation that pauses so that its caller can serve the terminal. After a goal, it yields that goal's result."""

TIMING_NOTE = "This goal passes or fails depending on when KEDA and the HPA poll. It must pass with any timing."


def finish[T](steps: Steps[T]) -> T:
    """Run a computation to its end, and return its result."""
    # Python's garbage collector would otherwise scan the short-lived forks again and again.
    with gc_paused():
        while True:
            try:
                next(steps)
            except StopIteration as end:
                return end.value


@dataclass
class GoalRunner:
    """Tests each goal on its own fork, and remembers what the diagnosis needs to know about the tests.

    Its methods raise UncheckableError, NotSimulatedError or StepLimitError if they reach no verdict.

    Attributes:
        ignored: The learner's objects that are deleted first, because they were only a test.
        passed: The tests of a milestone that need not run again. This runner adds its own.
        failures: The first failure of each goal that is not met, by its ID.
        timing_dependent: The IDs of the goals that fail only with some timings of the autoscalers.
        undecided: Why a goal has no verdict, by its ID.
        assumed_points: The points of the undecided goals that would pass.
        ends: The cluster in which the test of each goal ended, by its ID. Do not change it.
    """

    task: Task
    work: Work
    effort: Effort
    ignored: Sequence[Object]
    passed: PassedTests | None = None
    failures: dict[str, Failure] = field(default_factory=dict)
    timing_dependent: set[str] = field(default_factory=set)
    undecided: dict[str, AnswerProblem] = field(default_factory=dict)
    assumed_points: int = 0
    ends: dict[str, Cluster] = field(default_factory=dict)

    @property
    def instance(self) -> TaskInstance:
        """The task with the learner's values."""
        return self.work.checkpoint.footprint.instance

    @property
    def variant(self) -> Variant:
        """The learner's values."""
        return self.task.variant(self.instance.seed)

    @cached_property
    def forks(self) -> GoalForks:
        """The clusters on which the tests run."""
        return GoalForks(self.task, self.work, self.effort, self.ignored, self.passed)

    @property
    def final_state(self) -> AnswerBackend:
        """The state from which the goals start. Do not change it."""
        return next(self.forks.final_states())

    def check(self, goal: Goal) -> GoalResult:
        """Return whether a goal is met, and if it is not, what was found. It is pending if it is `undecided`."""
        if goal.question:
            return self._check_question(goal)
        try:
            result = self._with_ruling(goal)
        except UndecidedCheckError as error:
            part = self._assumed_at_start if error.problem.kind == "not simulated" else None
            if part is not None and (refusal := self._refusal_of(part)):
                self.failures[goal.id] = refusal
                return failed_goal(self.instance, goal, refusal, self.final_state)
            self.undecided[goal.id] = error.problem
            return GoalResult(goal.id, "pending", goal.points, goal.feedback)
        end = self.ends.get(goal.id, self.final_state.cluster)
        failure = None if result.verdict == "passed" else self.failures.get(goal.id)
        part = self.assumption_behind(goal, end, failure)
        if part is not None and (refusal := self._refusal_of(part)):
            self.failures[goal.id] = refusal
            return failed_goal(self.instance, goal, refusal, self.final_state)
        problem = undecided_problem(part) if part is not None else self._gap_behind(goal, end, failure)
        if problem is None:
            return result
        self.undecided[goal.id] = problem
        self.assumed_points += result.earned
        return GoalResult(goal.id, "pending", goal.points, goal.feedback)

    def _with_ruling(self, goal: Goal) -> GoalResult:
        result = self._with_doubts(goal)
        ruling = self.effort.ruling_on(result.case)
        return result if ruling is None else ruled_goal(result, ruling)

    def _with_doubts(self, goal: Goal) -> GoalResult:
        """Test a goal. If it stops at a doubt, run the whole test as if the task allowed that."""
        result = self._check_cluster(goal)
        failure = None if result.verdict == "passed" else self.failures.get(goal.id)
        if failure is None or not (self.task.policy.is_strict and _doubt_about(failure.found)):
            return result
        end = self.ends[goal.id]
        with tolerating_doubts() as doubts:
            allowed = self._check_cluster(goal)
        if allowed.if_accepted.earned <= result.earned:
            return allowed
        edits = self.edits_for(goal)
        case = self.case_of("goal", edits, goal.id)
        if (ruling := self.effort.ruling_on(case)) is None or not ruling.is_accepted:
            self.failures[goal.id], self.ends[goal.id] = failure, end
        result = replace(result, doubts=(*doubts, *allowed.doubts), points_if_accepted=allowed.if_accepted.earned)
        texts = goal.id, _doubt_about(failure.found)
        earlier = earlier_case("goal", texts, self.work.checkpoint.footprint.edits, self.variant)
        return replace(result, case=case, earlier_case=earlier, changes=net_change(edits))

    def net_edits(self, subjects: Set[str] = frozenset()) -> list[ObjectWrites]:
        """Return the writes that a ruling is about. A test Pod is no part of them, unless it is among *subjects*."""
        tests = {object_id(obj) for obj in self.ignored if obj["kind"] == "Pod"} - subjects
        edits = []
        for edit in lasting_edits(self.work.checkpoint.footprint.edits):
            obj = edit.original or (edit.written if self.task.is_checked_on_new_cluster else edit.remaining)
            if obj is not None and object_id(obj) not in tests:
                edits.append(edit)
        return edits

    def edits_for(self, goal: Goal) -> list[ObjectWrites]:
        """Return the writes that a ruling on a goal is about."""
        return self.net_edits()

    def case_of(self, prefix: str, edits: Sequence[ObjectWrites], *facts: str) -> str:
        """Return the case of the answers that have these *edits* and further *facts*."""
        values = self._own_values
        return case_id(prefix, {*facts, *edit_facts(edits, values), *facts_outside_api(self.work, values)})

    @property
    def _own_values(self) -> Variant:
        """The names and numbers that differ between learners."""
        return self.variant

    def _gap_behind(self, goal: Goal, end: Cluster, failure: Failure | None) -> AnswerProblem | None:
        """Return why a *failure* may be the simulator's and not the learner's, or None."""
        if failure is None or _is_wrong_setting(goal, failure):
            return None
        return self._assumptions.gap_in(end)

    def _refusal_of(self, part: AssumedPart) -> Failure | None:
        """Return how an unknown part contradicts a goal of graded work. Nothing that rests on it can then count."""
        if not self.task.policy.has_notebook:
            return None
        # A handout lacks the hidden goals, and its Check must agree with the grader.
        stated = [goal for goal in self.instance.goals if not goal.do and goal.id not in self.instance.hidden_goals]
        for expectation in (one for goal in stated for one in stated_expectations(goal) if is_about_settings(one)):
            for failure in run_steps(self.task, self.instance, self.final_state, do=(), expect=[expectation]):
                if _is_about(failure.found, part):
                    return failure
        return None

    def is_judged_by_goals(self, violation: Violation) -> bool:
        """Return whether the goals answer for what a general rule has found, so that it costs no penalty."""
        return False

    def assumption_behind(self, goal: Goal, end: Cluster, failure: Failure | None) -> AssumedPart | None:
        """Return the learner's assumed image or program on which the result of a test rests, or None."""
        if tests_only_settings(goal):
            return None
        if failure is not None and _is_wrong_setting(goal, failure):
            return None
        return self._assumed_at_start or (self._assumptions.first_in(end) if goal.do or goal.check else None)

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
        has_load = goal.may_send_load or first_load((*self.instance.do, *goal.do)) is not None
        for backend in self.forks.final_states():
            if (result := self._first_failure(backend, goal)) is not None:
                if backend is self.final_state:
                    return result
                self.timing_dependent.add(goal.id)
                return replace(result, why=f"{result.why}\n{TIMING_NOTE}".strip())
            if not has_load:
                break
        return None

    def _check_question(self, goal: Goal) -> GoalResult:
        chosen = dict(self.work.choices).get(goal.id)
        if chosen is None:
            return GoalResult(goal.id, "unanswered", goal.points, goal.feedback)
        options = {option.name: option for option in goal.options}
        if chosen in options and options[chosen].is_false:
            result = GoalResult(goal.id, "failed", goal.points, goal.feedback, options[chosen].text)
            return replace(result, labels=("you chose", "found"), is_choice=True, chosen=chosen)
        failures = option_failures(self.task, self.instance, options[chosen]) if chosen in options else ()
        if failures or chosen not in options:
            return wrong_choice(self.task, goal, chosen, failures)
        return GoalResult(goal.id, "passed", goal.points, goal.explanation)

    def _first_failure(self, start: AnswerBackend, goal: Goal) -> GoalResult | None:
        try:
            backend, actions = self.forks.fork_for(start, goal)
            failures = self.forks.run_test(backend, goal, actions)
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


def _doubt_about(found: object) -> str:
    finding = found if isinstance(found, Counterexample) else differing_effect(found)
    return finding.doubt if finding else ""


def _is_wrong_setting(goal: Goal, failure: Failure) -> bool:
    """Return whether a test has failed on a setting, which stays wrong whatever a container does."""
    if goal.check and isinstance(failure.found, FailedAssertion):
        return tests_only_settings(goal)
    if goal.check and isinstance(expected := failure.expected, FailedExpectation):
        return is_about_settings(LocatedValue({expected.word: expected.argument}, ()))
    return any(failure.place == show_path(one.path) for one in goal.expect if is_about_settings(one))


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
