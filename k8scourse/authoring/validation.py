"""Validates an exercise: correct answers must earn full points, and wrong answers and mutants must not."""

import ast
import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from k8scourse.api import Cluster
from k8scourse.authoring.breakage import breakages, final_cluster
from k8scourse.authoring.detours import detour_errors
from k8scourse.authoring.feedback_validation import review_feedback
from k8scourse.authoring.harmful_mutants import harmful_mutants
from k8scourse.authoring.help_validation import (
    cause_errors,
    fault_variants,
    fixed_answer_errors,
    hint_errors,
    walkthrough_errors,
)
from k8scourse.authoring.mutants import Mutant, mutants_of
from k8scourse.authoring.remedies import if_correct, limit_lines
from k8scourse.authoring.rewrites import rewrites_of
from k8scourse.authoring.weaker_designs import decoys, equivalent_designs, is_stated, weaker_designs
from k8scourse.checking.answers import is_meant_to_fail
from k8scourse.checking.checker import check_answer, excused_by
from k8scourse.checking.objects import WORKLOADS
from k8scourse.checking.phases import PHASES, PollingPhase
from k8scourse.checking.python_checks import FailedCommand, failed_commands
from k8scourse.checking.result import TaskResult
from k8scourse.checking.starting_state import BrokenTaskError, correct_options
from k8scourse.content.loader import check_errors
from k8scourse.kube.machinery.text import pluralize
from k8scourse.session.actions import Action, format_log
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.handout import parse_handout, serialize_handout
from k8scourse.tasks.model import CHECKS_FILE, Task
from k8scourse.tasks.restrictions import EXTRAS
from k8scourse.tasks.solution import Solution, WrongAnswer
from k8scourse.tasks.variants import FAULT, SELF_STUDY, Variant, substitute_variables

VARIANTS = 5
"""The number of variants to validate."""

MIN_MUTATION_SCORE = 95
"""The percentage of solution mutants that must be rejected or listed as equivalent."""

_DRAFT_AGAIN = (
    "no goal of this draft tests the whole outcome, so an application that does not work can earn most points. "
    "Add a goal with `works` or `responds`, or draft it again in a new folder"
)
_ASSERT_FIRST = (
    "Only a failed assertion fails a goal. If the check needs something that an answer may lack, assert that first, "
    'as in `expect.exists(cluster, kind="Pod", name="web")`.'
)
_ASSERT_RESULT = "Correct the command. If it is meant to fail, write: assert not cluster.kubectl(...).ok"
_NAME_IT = (
    "If that is an image or a program which learners are meant to use, write its name in `task` or in a goal's "
    "sentence. Check then takes it to work."
)
_SEEDS = 200
_WEAKER_REMEDY = "add a goal that tests the behavior which it lacks"
_HARMFUL_REMEDY = "add a goal that catches it, or narrow `rules.allow`"


@dataclass(slots=True)
class ValidationReport:
    """The validation statistics and errors for one exercise."""

    task: str
    variants: int = 0
    right_answers: int = 0
    wrong_answers: int = 0
    rewrites: int = 0
    """The number of rewrites and equivalent designs that earned full points."""
    harmful_answers: int = 0
    """The number of weaker designs and harmful mutants that lost points."""
    mutants: int = 0
    """The number of mutants tested."""
    all_mutants: int = 0
    equivalent: int = 0
    survivors: list[str] = field(default_factory=list)
    """Mutants that earned full points and are not listed as equivalent."""
    errors: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    """Findings that are not errors."""

    @property
    def passed(self) -> bool:
        """Whether the exercise passed validation."""
        return not self.errors

    def __str__(self) -> str:
        if not self.right_answers:  # an exam, or an exercise whose solution fails
            return f"{self.task}: {pluralize(self.variants, 'variant')}"
        accepted = self.right_answers + self.rewrites
        rejected_mutants = self.mutants - self.equivalent - len(self.survivors)
        derived = self.harmful_answers + rejected_mutants
        results = [
            pluralize(self.variants, "variant"),
            f"{pluralize(accepted, 'correct answer')} accepted",
            f"{pluralize(self.wrong_answers + derived, 'wrong answer')} rejected",
        ]
        if derived:
            results[-1] += f" ({self.wrong_answers} written by you, {derived} made by changing your solution)"
        if self.equivalent:
            results.append(f"{pluralize(self.equivalent, 'mutant')} accepted as equivalent")
        if self.survivors:
            results.append(f"{pluralize(len(self.survivors), 'mutant')} not rejected")
        return f"{self.task}: {', '.join(results)}"


def variants_of(task: Task, count: int = VARIANTS) -> list[Variant]:
    """Return up to *count* variants with distinct values, but at least one for each fault.

    For a lesson's task, the first is that of the lesson.
    """
    found = fault_variants(task)
    for number in range(_SEEDS):
        if len(found) >= count:
            break
        variant = task.variant(SELF_STUDY if not task.policy.has_notebook and not found else f"proof-{number}")
        if all(variant.values != other.values for other in found):
            found.append(variant)
    return found


def blocking_errors(task: Task, solution: Solution) -> list[str]:
    """Return the errors of an instructor's own exercise quickly. After the first variant, only its solution runs."""
    validator = _Validator(task, solution, VARIANTS, 1, 1, is_own=True)
    validator.is_thorough = False
    errors = validator.run().errors
    # An assignment that is already running must still reach a learner who joins it.
    return [*errors, _DRAFT_AGAIN] if _tests_only_readiness(task) and not task.assigned else errors


def validate_task(
    task: Task,
    solution: Solution,
    *,
    variants: int = VARIANTS,
    mutated: int | None = None,
    every: int = 1,
    is_own: bool = False,
) -> ValidationReport:
    """Validate an exercise on several variants, and report all errors of the first variant that has any.

    An instructor's own exercise (*is_own*) needs no alternatives and wrong answers, and surviving mutants are notes
    unless they break the application.

    *mutated* is the number of variants (None for all) that also get the slow checks: mutation testing, evaluation in
    every polling phase, and in the first, following Check's advice. *every*=3 tests every third mutant and reply.
    """
    validator = _Validator(task, solution, variants, variants if mutated is None else mutated, every, is_own)
    return validator.run()


class _Validator:
    def __init__(self, task: Task, solution: Solution, variants: int, mutated: int, every: int, is_own: bool) -> None:
        self.is_own = is_own
        self.is_thorough = True
        self.task = task
        self.solution = solution
        self.variants = variants_of(task, variants)
        self.mutated = mutated
        self.every = every
        self.report = ValidationReport(task.id)
        self.solved: dict[str, Cluster] = {}
        self.unused = dict.fromkeys(solution.equivalent)

    def run(self) -> ValidationReport:
        try:
            for variant in self.variants:
                self._validate_variant(variant)
                if self.report.errors:
                    fault = f", fault {variant.values[FAULT]['name']}" if FAULT in variant.values else ""
                    self.report.errors = [f"variant {variant.seed}{fault}: {error}" for error in self.report.errors]
                    break  # The other variants would repeat them.
            else:
                self.report.errors += fixed_answer_errors(self.task, self.variants, self.solution)
        except BrokenTaskError as error:
            self._add_error(f"{error}; correct this step in the task's file")
        # A change may be equivalent in some variants only.
        has_seen_all = (
            self.mutated >= len(self.variants) and self.every == 1 and self.is_thorough and not self.report.errors
        )
        for change in self.unused if has_seen_all else ():
            self._add_error(
                f'the equivalent mutant "{change}" is listed, but no such mutant earns full points; remove it'
            )
        if not self.is_own and self.task.policy.has_notebook:
            self._check_counts()
        self._check_code()
        texts = [self.task.raw["task"], *(goal.get("goal", "") for goal in self.task.raw["goals"])]
        if any("TODO" in text for text in texts):
            self._add_error("the task or a goal still says TODO; write its text in the task's file")
        if self.is_own and _is_draft_without_outcome(self.task):
            self.report.notes.append(f"note: {_DRAFT_AGAIN}")
        return self._finish_report()

    def _check_code(self) -> None:
        """Loading accepts a version that some learners already have, but no further assignment may hand it out."""
        if self.task.checks and not self.task.assigned:
            for error in check_errors(self.task):
                self._add_error(f"{CHECKS_FILE}:{error.line}: {error.text}")

    def _check_counts(self) -> None:
        if len(self.solution.alternatives) < 2 and not self.solution.no_alternatives_reason:
            self._add_error("has fewer than 2 alternatives; add more or give the reason in no_alternatives_reason")
        if len(self.solution.wrong) < 3:
            self._add_error("has fewer than 3 wrong answers; add typical mistakes to wrong_answers")

    def _finish_report(self) -> ValidationReport:
        report = self.report
        listed = ""
        for survivor, count in Counter(report.survivors).items():
            listed += f"\n    {survivor}" + (f" ({count} times)" if count > 1 else "")
        # A lesson's task checks only what it teaches, so its surviving mutants are for the author to judge.
        is_lenient = self.is_own or not self.task.policy.has_notebook
        # Divide by all mutants so that a sampled run never fails when a full run would pass.
        if not is_lenient and len(report.survivors) * 100 > report.all_mutants * (100 - MIN_MUTATION_SCORE):
            self._add_error(f"{len(report.survivors)} of {report.mutants} mutants earn full points:{listed}")
        elif listed:
            report.notes.append(
                f"note: these changes to the solution still earn full points; add a goal if one is wrong:{listed}"
            )
        return report

    def _add_error(self, text: str) -> None:
        self.report.errors.append(text)

    @property
    def _includes_mutants(self) -> bool:
        return self.report.variants <= self.mutated

    def _check(self, variant: Variant, answer: Any, phases: Sequence[PollingPhase] = ()) -> TaskResult:
        phases = phases or (PHASES if self._includes_mutants else PHASES[:1])
        return check_answer(self.task, variant, as_answers(self.task, answer, variant), phases=phases)

    def _has_stopped(self, words: str, result: TaskResult) -> bool:
        """Add an error if a Python check has no verdict on an answer."""
        if trace := result.problem and result.problem.traceback:
            self._add_error(
                f"a check has no verdict on {words}, so its grade would be pending\n{trace}\n{_ASSERT_FIRST}"
            )
        return bool(trace)

    def _validate_variant(self, variant: Variant) -> None:
        self.report.variants += 1
        self._check_single_correct_option(variant)
        self._check_starter(variant)
        with failed_commands() as commands:
            is_solved = self._check_correct_answer(variant, "the solution", self.solution.solution)
        self._report_commands(commands)
        if not is_solved:
            return  # The other answers are mostly made from it, and would fail for the same reason.
        if not (self.is_thorough or self._includes_mutants):
            return
        # Unless the author has written one, the walkthrough only runs the solution again.
        if self.solution.walkthrough or self._includes_mutants or self.report.variants == 1:
            self.report.errors += walkthrough_errors(self.task, variant, self.solution)
        self.report.errors += cause_errors(self.task, variant)
        self.report.errors += hint_errors(self.task, variant)
        if self.report.variants == 1 and not self.report.errors:
            is_thorough = self._includes_mutants and self.is_thorough
            self.report.errors += detour_errors(self.task, variant, self.solution, is_thorough=is_thorough)
        self._check_listed_answers(variant)
        if self._includes_mutants:
            if self.is_thorough and self.report.variants == 1 and not self.report.errors:
                review = review_feedback(self.task, variant, self.solution.wrong[:: self.every])
                self.report.errors += review.errors
                self.report.notes += review.notes
            if self.task.policy.has_notebook:
                self._check_rewrites(variant)
            self._check_designs(variant)
            self._check_harmful_mutants(variant)
            # Where the whole design is the learner's, most changes to the solution are just other correct designs.
            if self.is_thorough and not self.task.policy.ships_program:
                self._check_mutants(variant)

    def _report_commands(self, commands: Sequence[FailedCommand]) -> None:
        """Name the commands of checks that fail on the solution. One whose result is ignored has tested nothing."""
        ignored = set(_lines_that_ignore_results(self.task))
        for line, (_, command, error) in {command.line: command for command in commands}.items():
            text = f"{CHECKS_FILE}:{line}: `{command}` fails on the solution"
            # An assignment that is already running must still reach a learner who joins it.
            if line in ignored and not self.task.assigned:
                self._add_error(f"{text}, and the check ignores that\n{error}\n{_ASSERT_RESULT}")
            elif self.is_own and self.report.variants == 1:
                self.report.notes.append(f"note: {text}; make sure that it fails for the right reason\n{error}")

    def _check_listed_answers(self, variant: Variant) -> None:
        """Check the alternatives and the wrong answers that the author has written."""
        # A sampled run tests the alternatives in the thorough variants only.
        if self._includes_mutants or self.every == 1:
            for why, answer in self.solution.alternatives:
                is_accepted = self._check_correct_answer(variant, f'the alternative "{why}"', answer)
                if is_accepted and self.is_own and self.report.variants == 1 and not self.task.has_only_questions:
                    self._note_relaxed_rules(variant, why, answer)
        for wrong in self.solution.wrong:
            if self._includes_mutants or not wrong.is_timing_dependent:
                self._check_wrong_answer(variant, wrong)

    def _note_relaxed_rules(self, variant: Variant, why: str, answer: Any) -> None:
        usual = excused_by(self.task, variant, self.solution.solution)
        excused = excused_by(self.task, variant, answer)
        if texts := sorted({text for key, text in excused.items() if text and key not in usual}):
            listed = "".join(f"\n    {text}" for text in texts)
            self.report.notes.append(
                f'note: the alternative "{why}" relaxes the rules. No answer now loses points if:{listed}'
            )

    def _check_mutants(self, variant: Variant) -> None:
        mutants = list(self._mutants(variant, mutants_of))
        self.report.all_mutants += len(mutants)
        for mutant, answers in mutants[:: self.every]:
            # Most commands of a solution are independent, and an instructor need not list each pair.
            is_listed = self._find_equivalent(mutant.change, variant) is not None
            if is_listed or not (self.is_own and mutant.is_reordering):
                self._check_mutant(variant, mutant, answers)

    def _check_starter(self, variant: Variant) -> None:
        answers = self.task.instance(variant).starter
        if self.task.checks and self.task.parts[0].is_about_cluster:  # An empty answer would not run them.
            answers = {self.task.parts[0].name: format_log([Action("line", "kubectl get pods")])}
        starter = check_answer(self.task, variant, answers)
        self._has_stopped("an answer that changes nothing", starter)
        if starter.earned:
            passed = ", ".join(goal.id for goal in starter.goals if goal.earned)
            remedy = f"give {passed} an `after` with a goal that requires the fix"
            if unmet := next((goal.id for goal in starter.goals if goal.verdict == "failed"), ""):
                remedy += f":\n  after: [{unmet}]"
            self._add_error(f"the starter gets {starter.earned} points; {remedy}")

    def _check_rewrites(self, variant: Variant) -> None:
        answers = as_answers(self.task, self.solution.solution, variant)
        for name, rewritten in rewrites_of(self.task, answers, combined=self.every > 1):
            result = check_answer(self.task, variant, rewritten, phases=PHASES[:1])
            self.report.rewrites += result.is_accepted
            if not result.is_accepted:
                self._add_error(f'the rewrite "{name}" does not earn full points\n{result}')

    def _check_designs(self, variant: Variant) -> None:
        for mutant, answers in self._mutants(variant, equivalent_designs):
            result = check_answer(self.task, variant, answers, phases=PHASES[:1])
            self.report.rewrites += result.is_accepted
            if not result.is_accepted:
                self._add_error(f'the equivalent design "{mutant.change}" does not earn full points\n{result}')
        weaker = list(self._mutants(variant, weaker_designs))
        if self.is_own and self.is_thorough:  # For a built-in exercise, mutation testing is strict about content.
            weaker += self._mutants(variant, decoys)
        for mutant, answers in weaker:
            result = check_answer(self.task, variant, answers, stops_at_failure=True)
            self.report.harmful_answers += self._is_caught(result)
            if self._is_caught(result) or _has_failed_command(result):
                continue
            if (listed := self._find_equivalent(mutant.change, variant)) is not None:
                self.unused.pop(listed, None)
            elif not self._is_left_to_a_remark(result):
                remedy = _WEAKER_REMEDY + if_correct(mutant.change, variant)
                self._add_error(f'the weaker design "{mutant.change}" earns full points; {remedy}')

    def _check_harmful_mutants(self, variant: Variant) -> None:
        for mutant, answers in list(self._mutants(variant, harmful_mutants))[:: self.every]:
            result = check_answer(self.task, variant, answers, stops_at_failure=True)
            self.report.harmful_answers += self._is_caught(result)
            if self._is_caught(result):
                continue
            if _has_failed_command(result):
                continue  # The added command failed, for example because the solution deletes its target.
            if (listed := self._find_equivalent(mutant.change, variant)) is not None:
                self.unused.pop(listed, None)
            elif not self._is_left_to_a_remark(result):
                remedy = _HARMFUL_REMEDY + if_correct(mutant.change, variant)
                self._add_error(f'the harmful mutant "{mutant.change}" earns full points; {remedy}')

    def _is_caught(self, result: TaskResult) -> bool:
        """Return whether a shortcut loses points. In an instructor's own exercise, it may wait for their decision."""
        return not result.complete or (self.is_own and result.is_unforeseen)

    def _is_left_to_a_remark(self, result: TaskResult) -> bool:
        """Return whether a rule has noticed the harm, in a task in which only the stated rules block."""
        return not self.task.policy.is_strict and any(note.kind == "remark" for note in result.notes)

    def _check_single_correct_option(self, variant: Variant) -> None:
        for question, options in correct_options(self.task, variant).items():
            if len(options) != 1:
                shown = ", ".join(options) or "none"
                self._add_error(f"question {question} has {len(options)} correct options: {shown}")

    def _check_correct_answer(self, variant: Variant, words: str, answer: Any) -> bool:
        result = self._check(variant, answer)
        if self._has_stopped(words, result):
            return False
        exemptions = dict.fromkeys(note.exemption for note in result.notes if note.exemption)
        if not result.complete or result.has_violation:
            problem = "does not earn full points"
        elif result.is_unforeseen:
            problem = "would wait for your decision"
        elif _has_failed_command(result):
            problem = "has a command that fails; if it should, add `# fails`"
        elif exemptions and answer is self.solution.solution:
            problem = "makes a change about which learners would get a remark"
        elif undecided := self._undecided_in_handout(variant, answer):
            problem, result = "gets no verdict in a learner's Check", undecided
        else:
            self.report.right_answers += 1
            return True
        remedies = "".join(f"\nTo allow this, add to `rules.allow`: {entry}" for entry in exemptions)
        if result.problem and result.problem.kind == "not simulated":
            remedies += f"\n{_NAME_IT}"
        self._add_error(f"{words} {problem}\n{result}{remedies}")
        return False

    def _undecided_in_handout(self, variant: Variant, answer: Any) -> TaskResult | None:
        """Return the result of Check if the solution uses an unknown image or program that learners are not told."""
        if not (self.is_own and self.task.policy.has_notebook and answer is self.solution.solution):
            return None
        handout = replace(parse_handout(serialize_handout(self.task, variant)), is_trusted=True)
        answers = as_answers(self.task, answer, variant)
        result = check_answer(handout, handout.variant(SELF_STUDY), answers, phases=PHASES[:1])
        return result if result.problem and result.problem.kind == "not simulated" else None

    def _check_wrong_answer(self, variant: Variant, wrong: WrongAnswer) -> None:
        result = self._check(variant, wrong.answer)
        if self._has_stopped(f'the wrong answer "{wrong.misconception}"', result):
            return
        caught = [goal.id for goal in result.goals if goal.verdict in ("failed", "unanswered")]
        if result.problem is not None:
            caught = [result.problem.kind]
        elif result.penalty and not caught:
            caught = ["rule violation"]
        self.report.wrong_answers += bool(caught)
        if not caught and result.is_unforeseen:
            remedy = f"state in the task what it must not do, and add that to `rules.limits`{limit_lines(result)}"
            text = f'the wrong answer "{wrong.misconception}" loses points only if you refuse it; {remedy}'
            if not self.is_own:
                self._add_error(text)
            elif f"note: {text}" not in self.report.notes:
                self.report.notes.append(f"note: {text}")
        elif not caught and not wrong.caught_by:
            remedy = "add a goal that it does not meet, or move it to `alternatives`"
            self._add_error(f'the wrong answer "{wrong.misconception}" earns full points; {remedy}')
        elif wrong.caught_by and caught != list(wrong.caught_by):
            by = f"caught by {', '.join(caught)}" if caught else "not caught"
            expected = ", ".join(wrong.caught_by)
            what = f'the wrong answer "{wrong.misconception}" is {by}, but should be caught by {expected}'
            remedy = f"\nIf that is right, write:\n  fails: [{', '.join(caught)}]" if caught else ""
            self._add_error(f"{what}\n{result}{remedy}")

        if wrong.is_timing_dependent and not any(
            self._check(variant, wrong.answer, [phase]).complete for phase in PHASES
        ):
            self._add_error(f'the timing-dependent answer "{wrong.misconception}" never passes')

    def _mutants(
        self, variant: Variant, mutate: Callable[..., Iterator[Mutant]]
    ) -> Iterator[tuple[Mutant, dict[str, str]]]:
        answers = as_answers(self.task, self.solution.solution, variant)
        for part in self.task.parts:
            for mutant in mutate(self.task, variant, part, answers[part.name]):
                name = f"{part.name}: {mutant.change}" if part.name else mutant.change
                yield mutant._replace(change=name), {**answers, part.name: mutant.text}

    def _check_mutant(self, variant: Variant, mutant: Mutant, answers: Mapping[str, str]) -> None:
        self.report.mutants += 1
        listed = self._find_equivalent(mutant.change, variant) or self._find_equivalent(mutant.title, variant)
        # One phase is enough for a mutant that is known to be equivalent.
        phases = PHASES if listed is None else PHASES[:1]
        result = check_answer(self.task, variant, answers, phases=phases, stops_at_failure=True)
        if result.problem and (trace := result.problem.traceback) and trace not in "".join(self.report.notes):
            self.report.notes.append(f'note: a check has no verdict on the mutant "{mutant.title}"\n{trace}')
        # A change that the API server rejects never reaches the cluster, so no goal could notice it.
        if not result.is_accepted or (listed is None and _has_failed_command(result)):
            return
        if listed is None:
            self._add_survivor(variant, mutant, answers)
            return
        self.report.equivalent += 1
        self.unused.pop(listed, None)

    def _add_survivor(self, variant: Variant, mutant: Mutant, answers: Mapping[str, str]) -> None:
        instance = self.task.instance(variant)
        stated = " ".join([instance.text, *(goal.text for goal in instance.goals)])
        if self.is_own and (harm := self._breakage(variant, answers)):
            remedy = _WEAKER_REMEDY + if_correct(mutant.title, variant)
            self._add_error(f'the mutant "{mutant.title}" earns full points. {harm}; {remedy}')
        elif self.is_own and mutant.replaced_text and not is_stated(mutant.replaced_text, stated):
            self.report.equivalent += 1  # The task leaves this value to the learner.
            return
        self.report.survivors.append(mutant.title)

    def _breakage(self, variant: Variant, answers: Mapping[str, str]) -> str:
        if variant.seed not in self.solved:
            solution = as_answers(self.task, self.solution.solution, variant)
            self.solved[variant.seed] = final_cluster(self.task, variant, solution)
        return next(breakages(self.solved[variant.seed], final_cluster(self.task, variant, answers)), "")

    def _find_equivalent(self, change: str, variant: Variant) -> str | None:
        for item in self.solution.equivalent:
            pattern = str(substitute_variables(item, variant.values))
            if re.fullmatch(".*".join(map(re.escape, pattern.split("*"))), change):
                return item
        return None


def _lines_that_ignore_results(task: Task) -> Iterator[int]:
    for goal in task.checks:
        for node in ast.walk(ast.parse(goal["code"])):
            match node:
                case ast.Expr(ast.Call(ast.Attribute(attr="kubectl" | "shell" | "etcdctl"))):
                    yield from range(node.lineno, (node.end_lineno or node.lineno) + 1)


def _is_draft_without_outcome(task: Task) -> bool:
    """Return whether a draft describes a workload or its traffic, and tests neither."""
    steps = [step for goal in task.raw["goals"] for step in goal.get("expect", ())]
    is_draft = {"rule": EXTRAS} in task.raw.get("rules", {}).get("allow", ())
    kinds = {step["effects"]["kind"] for step in steps if "effects" in step}
    has_outcome = bool(task.checks) or any(step.keys() & {"works", "responds"} for step in steps)
    return (
        is_draft
        and not has_outcome
        and not kinds.isdisjoint((*WORKLOADS, "Pod", "Job", "CronJob", "Service", "Ingress"))
    )


def _tests_only_readiness(task: Task) -> bool:
    """Return whether a draft tests that its Pods are ready, and no outcome. Drafting it again would add one."""
    goals = [goal for goal in task.raw["goals"] if str(goal.get("id")).endswith("-ready")]
    tests_readiness = any("all_ready" in step for goal in goals for step in goal.get("expect", ()))
    return tests_readiness and _is_draft_without_outcome(task)


def _has_failed_command(result: TaskResult) -> bool:
    """Return whether anything failed, other than a command with a comment that says so."""
    return any(not note.rule and not is_meant_to_fail(note.quoted) for note in result.notes)
