"""From an answer to its score. The workbench, answer cells, the grader and validation all go through this module.

    answer --replay--> session --goals, on forks--> points --rules--> penalty

The result is a function of the task, the variant, the log and the instructor's rulings. Nothing here reads a clock or a
file, and limits are counted in simulation steps.
"""

import warnings
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import lru_cache
from itertools import filterfalse, islice
from typing import Any

from k8scourse.api import Cluster
from k8scourse.checking.answer_log import ParsedAnswer, parse_answer
from k8scourse.checking.answers import AnswerParseError
from k8scourse.checking.diagnosis.case import AnswerState, Case
from k8scourse.checking.diagnosis.evidence import observation
from k8scourse.checking.diagnosis.explainer import Explainer
from k8scourse.checking.diagnosis.search import diagnose
from k8scourse.checking.evaluation_cache import cached_evaluation
from k8scourse.checking.exam_goals.runner import ExamRunner
from k8scourse.checking.goal_forks import UncheckableError
from k8scourse.checking.goal_runner import GoalRunner, Steps, finish
from k8scourse.checking.locations import located_result
from k8scourse.checking.passed_tests import PassedTests
from k8scourse.checking.phases import PHASES, PollingPhase
from k8scourse.checking.replay import Replay, Submitted
from k8scourse.checking.result import (
    AnswerProblem,
    Diagnosis,
    Evaluation,
    GoalResult,
    GoalStatus,
    ResultCache,
    TaskResult,
)
from k8scourse.checking.rules.exemptions import outcome_violations, without_excused
from k8scourse.checking.rules.footprint import Violation
from k8scourse.checking.rules.weighing import weighed
from k8scourse.checking.rules.writes import OPENING
from k8scourse.checking.rulings import Rulings
from k8scourse.checking.stated_expectations import texts_in_check
from k8scourse.checking.task_session import Checkpoint, TaskSession
from k8scourse.checking.unforeseen import violation_notes, with_commands
from k8scourse.checking.work import Effort, Work, works_of
from k8scourse.kube.addons.kubeadm.nodes import KubeadmNodes
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.session.actions import Action
from k8scourse.simulation.engine import StepLimitError, gc_paused
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.exams.private import PrivateExam
from k8scourse.tasks.handout import TOLERATED, Handout
from k8scourse.tasks.model import DEFAULT_MAX_STEPS, Goal, Task, TaskInstance
from k8scourse.tasks.variants import Variant

_Diagnoses = dict[object, dict[str, Diagnosis]]
"""The diagnosis of each goal, under a key for the commands and files that it is about."""


@dataclass
class CheckedWork:
    """The evaluation of one checkpoint, which a session keeps between checks, and its latest diagnoses."""

    runner: GoalRunner
    evaluation: Evaluation
    diagnoses: _Diagnoses = field(default_factory=dict)


@dataclass
class EarlierChecks:
    """What the checks of one attempt keep for the next.

    Attributes:
        works: The evaluation of each present checkpoint.
        passed: The tests that the latest files of a milestone have passed, even in a check that was interrupted.
    """

    works: dict[Work, CheckedWork] = field(default_factory=dict)
    passed: PassedTests | None = None

    def passed_by(self, files: Mapping[str, str]) -> PassedTests:
        """Return the tests that a milestone's *files* have passed, and forget those of any other files."""
        if self.passed is None or self.passed.files != files:
            self.passed = PassedTests(files)
        return self.passed


def check_answer(
    task: Task,
    variant: Variant,
    answers: Mapping[str, str],
    *,
    max_steps: int = DEFAULT_MAX_STEPS,
    phases: Sequence[PollingPhase] = PHASES,
    stops_at_failure: bool = False,
    diagnoses: bool = False,
    compares: bool = False,
    explains: bool = False,
    reveals: bool = False,
    rulings: Rulings | None = None,
    cache: ResultCache | None = None,
) -> TaskResult:
    """Grade an answer. One that is invalid or hostile gets a result that says so.

    Args:
        task: The task.
        variant: Its values.
        answers: The text of each part by name, which is "" if there is only one: a manifest, a script, a Dockerfile,
            choices or a workbench log.
        max_steps: The simulation steps that the goals may take. Each action of the answer gets ten times as many.
        phases: The timings of the autoscalers with which the answer must work.
        stops_at_failure: Skip the goals after a failed one. Then only `complete` is meaningful.
        diagnoses: Search for the mistake behind the first failed goal. This never changes the score.
        compares: Give each failed goal its evidence, and the key by which it is compared with other answers.
        explains: Do that, and add what one search for a fix finds, without the steps.
        reveals: Withhold nothing from that: neither what the learner was to find, nor the steps.
        rulings: What the instructor has accepted or refused.
        cache: Shares evaluations between processes and runs.

    Returns:
        The points for each goal, the broken rules, and the lines of the answer to look at.

    Raises:
        BrokenTaskError: If the task's own steps fail.
    """
    instance = task.instance(variant)
    try:
        parsed = parse_answer(task, instance, answers)
    except AnswerParseError as error:
        return located_result(task, variant, answers, ParsedAnswer(), _unchecked(instance, error.problem))
    if sum(note.kind == "missing" for note in parsed.notes) == len(task.parts):
        return located_result(task, variant, answers, ParsedAnswer(), _unchecked(instance, None, "unanswered"))
    submitted = Submitted.of(task, variant, parsed)
    effort = Effort(max_steps, tuple(phases), stops_at_failure, diagnoses)
    effort = effort._replace(compares=compares, explains=explains, reveals=reveals)
    effort = effort._replace(rulings=tuple(sorted((rulings or {}).items())))
    inputs = submitted.variant_digest, submitted.entries, effort
    evaluation = cached_evaluation(cache, task, inputs, lambda: _replay_and_evaluate(submitted, effort))
    return located_result(task, variant, answers, parsed, evaluation)


def check_session(
    session: TaskSession, answers: Mapping[str, str], earlier: EarlierChecks, *, diagnoses: bool = False
) -> Steps[TaskResult]:
    """Grade a session that has already run the log in *answers*. It adds what it finds to *earlier*."""
    if not any(part.is_about_cluster for part in session.task.parts):
        # Only the final files and choices count, whatever happened in the terminal.
        return check_answer(session.task, session.variant, answers, diagnoses=diagnoses)
    try:
        parsed = parse_answer(session.task, session.instance, answers)
    except AnswerParseError:
        return check_answer(session.task, session.variant, answers, diagnoses=diagnoses)
    evaluation = yield from _evaluate(session, Effort(diagnoses=diagnoses), earlier)
    # The steps of a session are not lines of the answer cell, which leaves out some actions.
    notes = tuple(replace(note, step=None) for note in evaluation.notes)
    return located_result(session.task, session.variant, answers, parsed, replace(evaluation, notes=notes))


# 1. Replay the answer


def log_of(task: Task, variant: Variant, answers: Mapping[str, str]) -> list[Action]:
    """Return the actions that have the effect of *answers*. Text that cannot be read is only saved as a file."""
    try:
        entries = parse_answer(task, task.instance(variant), answers).entries
    except AnswerParseError:
        parts = [part for part in task.parts if part.file_name and part.name in answers]
        return [Action.from_json(["write", part.file_name, answers[part.name]]) for part in parts]
    actions = [entry for entry in entries if isinstance(entry, Action)]
    return actions if actions == entries else Replay(task, variant, entries, Effort()).session.actions


@lru_cache(maxsize=1024)
@gc_paused()
def _replay_and_evaluate(submitted: Submitted, effort: Effort) -> Evaluation:
    replay, evaluation, checked = _played(submitted, effort._replace(compares=False, explains=False, reveals=False))
    if checked and (effort.compares or effort.explains):
        evaluation = _explained(replay.session, checked, effort)
    notes = [replace(note, step=replay.entry_at.get(note.step)) for note in evaluation.notes]
    return replace(evaluation, notes=(*notes, *replay.failures)) if checked else evaluation


@lru_cache(maxsize=4)
def _played(submitted: Submitted, effort: Effort) -> tuple[Replay, Evaluation, CheckedWork | None]:
    """Keep the clusters of the latest answers, because the grader has one explained once it knows that it counts."""
    replay = Replay(submitted.task, submitted.variant, submitted.entries, effort)
    if replay.is_too_long:
        problem = AnswerProblem("too long", "the answer exceeds the limit on simulation steps")
        return replay, _unchecked(replay.session.instance, problem), None
    earlier = EarlierChecks()
    evaluation = finish(_evaluate(replay.session, effort, earlier))
    return replay, evaluation, best_work(earlier.works.values())


# 2. Check the goals


def _evaluate(session: TaskSession, effort: Effort, earlier: EarlierChecks) -> Steps[Evaluation]:
    """Evaluate the checkpoints of a session, and return the best result, or the latest of equal ones."""
    # The learner may go on while this pauses, so everything is read from the session first.
    works = works_of(session)
    commands = list(session.commands)
    known = earlier.works
    for outdated in known.keys() - works:
        del known[outdated]
    answer = AnswerState(session) if effort.diagnoses else None
    checked: list[CheckedWork] = []
    for work in works:
        if work not in known:
            passed = earlier.passed_by(work.checkpoint.files) if session.task.project else None
            runner, evaluation = yield from _best_goals(session.task, work, effort, passed)
            evaluation = with_commands(evaluation, runner, commands)
            violations = _violations(session.variant, runner, evaluation.if_accepted)
            if session.task.policy.is_from_pool:
                # An incident does not say what to change, so no change is one that it has not asked for.
                violations = [violation for violation in violations if not violation.is_harmless]
            notes = violation_notes(violations, runner, commands)
            known[work] = CheckedWork(runner, replace(evaluation, notes=(*evaluation.notes, *notes)))
        checked.append(known[work])
        if known[work].evaluation.is_solved_without(session.instance.follow_ups):
            break
    best = best_work(checked)
    if answer is None:
        return best.evaluation
    return (yield from _diagnosed(answer, best, checked[0].diagnoses))


def best_work(checked: Iterable[CheckedWork]) -> CheckedWork:
    """Return the checkpoint that counts: the one with the most points, or the latest of equal ones."""
    works = list(checked)
    best = max(reversed(works), key=lambda work: (work.evaluation.if_accepted.earned, work.evaluation.earned))
    # The latest work may be worth more than it is known to be.
    return works[-1] if works[-1].runner.undecided and not best.evaluation.is_solved else best


def explainer_of(session: TaskSession) -> Explainer:
    """Check the goals of a session, and return what explains those that fail to a teacher."""
    earlier = EarlierChecks()
    finish(_evaluate(session, Effort(), earlier))
    return _explainer(session, best_work(earlier.works.values()), is_open=True)


def _explainer(session: TaskSession, checked: CheckedWork, *, is_open: bool) -> Explainer:
    has_failed = any(result.verdict == "failed" and not result.is_choice for result in checked.evaluation.goals)
    cases = _all_cases(AnswerState(session), checked) if has_failed else ()
    return Explainer(session, checked.runner, checked.evaluation, [replace(case, is_open=is_open) for case in cases])


def _explained(session: TaskSession, checked: CheckedWork, effort: Effort) -> Evaluation:
    try:
        explainer = _explainer(session, checked, is_open=effort.reveals)
        return explainer.explained() if effort.explains else explainer.compared
    except Exception as error:  # noqa: BLE001 (An answer can contain anything, and its score must not depend on this.)
        warnings.warn(f"{session.task.id}: the explanation failed: {error!r}", RuntimeWarning, stacklevel=1)
        return checked.evaluation


def _diagnosed(answer: AnswerState, checked: CheckedWork, known: _Diagnoses) -> Steps[Evaluation]:
    """Add the diagnoses to an evaluation. *known* spares the search while only time passes."""
    work = len(answer.commands), answer.is_editing, tuple(answer.files.items())
    if work not in known:
        known.clear()
    diagnoses = known.setdefault(work, {})
    by_goal = {}
    for case in _cases(answer, checked):
        if case.goal.id not in diagnoses:
            diagnoses[case.goal.id] = yield from diagnose(case)
        by_goal[case.goal.id] = diagnoses[case.goal.id]
    results = (replace(result, diagnosis=by_goal.get(result.id)) for result in checked.evaluation.goals)
    return replace(checked.evaluation, goals=tuple(results))


def observations(session: TaskSession, checked: CheckedWork) -> dict[str, str]:
    """Return what was observed for each goal that would get a diagnosis, by its ID. This takes no trials."""
    return {case.goal.id: observation(case) for case in _cases(AnswerState(session), checked)}


def _cases(answer: AnswerState, checked: CheckedWork) -> Iterator[Case]:
    """Return the first failed goal, or each one if they are independent."""
    policy = answer.task.policy
    return islice(_all_cases(answer, checked), None if policy.has_independent_goals or policy.plays_drills else 1)


def _all_cases(answer: AnswerState, checked: CheckedWork) -> Iterator[Case]:
    results = list(zip(checked.runner.instance.goals, checked.evaluation.goals, strict=True))
    met = [goal for goal, result in results if result.verdict == "passed" and not result.case]
    for goal, result in results:
        if result.verdict == "failed" and not goal.question:
            yield Case(answer, checked.runner, goal, result, met)


def _best_goals(
    task: Task, work: Work, effort: Effort, passed: PassedTests | None
) -> Steps[tuple[GoalRunner, Evaluation]]:
    """Check the goals with and without what may be test objects, and return the first of the best runs."""
    runs = []
    guesses = list(_test_objects(work.checkpoint))
    # A test Pod may have any name, even one that the task uses for something else. If all fails, this explains least.
    all_pods = [*guesses[0], *(pod for pod in _unrequested_pods(work.checkpoint) if pod not in guesses[0])]
    for ignored in guesses if all_pods == guesses[0] or task.project else [all_pods, *guesses]:
        # Another guess makes another case, so a refusal must not lead to one.
        runner = _runner(task, work, effort._replace(rulings=()), ignored, passed)
        evaluation = yield from _check_goals(runner)
        runs.append((runner, evaluation))
        if evaluation.if_accepted.is_solved or task.project:
            break
    runs.sort(key=lambda run: run[0].ignored is all_pods)
    runner, evaluation = max(runs, key=lambda run: (run[1].if_accepted.earned + run[0].assumed_points, run[1].earned))
    if not any(effort.ruling_on(goal.case) for goal in evaluation.goals):
        runner.effort = effort
        return runner, evaluation
    runner = _runner(task, work, effort, runner.ignored, passed)
    return runner, (yield from _check_goals(runner))


def _runner(
    task: Task, work: Work, effort: Effort, ignored: Sequence[Object], passed: PassedTests | None
) -> GoalRunner:
    if isinstance(task, PrivateExam):
        return ExamRunner(task, work, effort, ignored, exam=task)
    return GoalRunner(task, work, effort, ignored, passed)


def _test_objects(checkpoint: Checkpoint) -> Iterator[list[Object]]:
    """Yield guesses at the objects that the learner created only to try something, the most likely one first."""
    unnamed = [obj for obj in checkpoint.footprint.unnamed if obj not in checkpoint.extras]
    pods = [obj for obj in unnamed if obj["kind"] == "Pod"]
    yield [*checkpoint.extras, *pods]
    if pods:
        yield checkpoint.extras  # The task may ask for a Pod and leave its name to the learner.
    if workloads := [obj for obj in unnamed if obj["kind"] in ("Deployment", "Job")]:
        yield [*checkpoint.extras, *pods, *workloads]


def _unrequested_pods(checkpoint: Checkpoint) -> list[Object]:
    """Return the Pods that the learner has created, except for those that a starter or a goal has as a Pod."""
    footprint = checkpoint.footprint
    requested = {obj["metadata"].get("name") for obj in footprint.starter if obj["kind"] == "Pod"}
    steps = [goal.steps for goal in footprint.instance.goals]
    for path, name in all_fields(steps):
        if path[-1] == "pod" or (path[-1] == "name" and get_path(steps, (*path[:-1], "kind")) == "Pod"):
            requested.add(str(name))
    # A Python check does not say which of its texts is the name of a Pod, so any may be.
    requested.update(*map(texts_in_check, footprint.instance.goals))
    pods = [edit.remaining for edit in footprint.edits if edit.is_created and edit.writes[0].step != OPENING]
    return [pod for pod in pods if pod and pod["kind"] == "Pod" and pod["metadata"]["name"] not in requested]


def _check_goals(runner: GoalRunner) -> Steps[Evaluation]:
    results: list[GoalResult] = []
    done: set[str] = set()
    done_if_accepted: set[str] = set()
    try:
        if not runner.task.has_only_questions:
            # This also reports a Dockerfile that does not build if all goals are hidden.
            runner.forks.unsimulated += _unsimulated_static_pods(
                runner.work.checkpoint.footprint.before, runner.final_state.cluster
            )
        for goal in runner.instance.goals:
            is_skipped = runner.effort.stops_at_failure and any(result.verdict != "passed" for result in results)
            if goal.is_withheld:
                results.append(GoalResult(goal.id, "hidden", goal.points, ""))
            elif is_skipped or not (done | done_if_accepted).issuperset(goal.after):
                results.append(GoalResult(goal.id, "pending", goal.points, goal.feedback))
            elif not done.issuperset(goal.after):
                results.append(_awaiting_ruling(runner, goal))
            else:
                results.append(runner.check(goal))
                yield results[-1]
            # The learner gets one try at a hidden follow-up, and is asked the next one whatever they chose.
            is_asked = goal.is_hidden and goal in runner.instance.follow_ups and results[-1].verdict != "pending"
            if is_asked or results[-1].verdict == "passed":
                done.add(goal.id)
            elif results[-1].if_accepted.verdict == "passed":
                done_if_accepted.add(goal.id)
    except UncheckableError as error:
        return _unchecked(runner.instance, error.problem)
    except NotSimulatedError as error:
        return _unchecked(runner.instance, AnswerProblem("not simulated", error.what))
    except StepLimitError:
        limit = runner.effort.max_steps * runner.task.max_steps_factor
        problem = AnswerProblem("too long", f"the answer exceeds the limit of {limit} simulation steps")
        return _unchecked(runner.instance, problem)
    notes = tuple(AnswerProblem("not simulated", text) for text in runner.forks.unsimulated)
    return Evaluation(tuple(results), notes, next(iter(runner.undecided.values()), None))


def _awaiting_ruling(runner: GoalRunner, goal: Goal) -> GoalResult:
    """Return a goal that comes after a doubted one. Its test only tells what the answer can earn at most."""
    tester = replace(runner, failures={}, timing_dependent=set(), undecided={}, ends={})
    tester.forks = runner.forks
    result = tester.check(goal)
    most = goal.points if tester.undecided else result.if_accepted.earned
    return GoalResult(goal.id, "pending", goal.points, goal.feedback, points_if_accepted=most)


def _unchecked(instance: TaskInstance, problem: AnswerProblem | None, verdict: GoalStatus = "pending") -> Evaluation:
    goals = (GoalResult(goal.id, verdict, goal.points, goal.feedback) for goal in instance.goals)
    return Evaluation(tuple(goals), problem=problem)


def _unsimulated_static_pods(before: Cluster, after: Cluster) -> list[str]:
    """Return the new errors of static Pods that stop only because their configuration is not simulated.

    The command that edits such a manifest succeeds, so only the cluster shows this.
    """
    old = before.view.find_component(KubeadmNodes)
    new = after.view.find_component(KubeadmNodes)
    if old is None or new is None:
        return []
    return [error for error in new.unsimulated_errors() if error not in old.unsimulated_errors()]


# 3. Apply the rules. The task's `penalty` is taken once, however many are broken.


def _violations(variant: Variant, runner: GoalRunner, evaluation: Evaluation) -> list[Violation]:
    checkpoint = runner.work.checkpoint
    reported = list(filterfalse(runner.is_judged_by_goals, checkpoint.violations))
    is_penalized = any(violation.costs_points for violation in reported)
    is_solved = evaluation.is_solved_without(runner.instance.follow_ups)
    is_finished = is_solved or (runner.task.policy.has_independent_goals and evaluation.earned > 0)
    if is_penalized or not is_finished or runner.task.has_only_questions:
        return reported
    footprint = replace(checkpoint.footprint, after=runner.final_state.cluster)
    violations = outcome_violations(footprint, checkpoint.rules, is_solved=is_solved)
    violations = list(filterfalse(runner.is_judged_by_goals, violations))
    for found in without_excused(violations, footprint, _reference_keys(runner.task, variant)):
        violation = weighed(found, footprint, checkpoint.rules)
        # One remark or one doubt about an object is enough.
        known = [other for other in reported if violation.subject and violation.subject == other.subject]
        is_doubted = any(other.is_unforeseen for other in known)
        if not (violation.is_harmless and known) and not (violation.is_unforeseen and is_doubted):
            reported.append(violation)
    return reported


def tolerated_keys(task: Task, variant: Variant) -> list[str] | None:
    """Return what a handout needs in place of the solutions, or None if only the grader may compare with them."""
    if task.has_hidden_goals or task.has_only_questions:
        return None
    references = list(_reference_keys(task, variant))
    return sorted(frozenset().union(*references)) if references else None


def _reference_keys(task: Task, variant: Variant) -> Iterator[frozenset[str]]:
    """Yield the keys of the violations that the solution has, and then those of each alternative."""
    if isinstance(task, Handout) and TOLERATED in task.raw:
        yield frozenset(task.raw[TOLERATED])
    for answer in task.correct_answers(variant):
        # Validation reports a solution that cannot run.
        with suppress(AnswerParseError, UncheckableError, NotSimulatedError, StepLimitError):
            yield frozenset(excused_by(task, variant, answer))


def excused_by(task: Task, variant: Variant, answer: Any) -> Mapping[str, str]:
    """Return the text of each violation that a correct answer excuses, by its key. That of a mere remark is empty."""
    parsed = parse_answer(task, task.instance(variant), as_answers(task, answer, variant))
    return _violation_texts(Submitted.of(task, variant, parsed))


@lru_cache(maxsize=4096)
def _violation_texts(solution: Submitted) -> Mapping[str, str]:
    work = works_of(Replay(solution.task, solution.variant, solution.entries, Effort()).session)[-1]
    runner = GoalRunner(solution.task, work, Effort(), work.checkpoint.extras)
    footprint = replace(work.checkpoint.footprint, after=runner.final_state.cluster)
    rules = work.checkpoint.rules
    violations = [weighed(found, footprint, rules) for found in outcome_violations(footprint, rules, is_solved=True)]
    return {violation.key: "" if violation.is_harmless else violation.text for violation in violations}
