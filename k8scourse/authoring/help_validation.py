"""Validates what helps a learner: that a walkthrough is true, and that each fault needs its own diagnosis."""

from collections.abc import Iterator, Sequence
from itertools import count, pairwise

from k8scourse.authoring.detours import check_now
from k8scourse.checking.checker import check_answer
from k8scourse.course.help.walkthrough import Walkthrough
from k8scourse.kube.machinery.fieldpath import FieldPathError, parse_path
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.solution import Solution
from k8scourse.tasks.variants import FAULT, SELF_STUDY, Variant, substitute_variables


def walkthrough_errors(task: Task, variant: Variant, solution: Solution) -> Iterator[str]:
    """Yield where a walkthrough does not show what it says, or does not solve the task."""
    walkthrough = Walkthrough(task, variant, solution)
    if solution.walkthrough and walkthrough.errors:
        yield from walkthrough.errors
    elif not (result := check_now(walkthrough.session)).is_accepted:
        yield f"the walkthrough does not earn full points\n{result}"


def cause_errors(task: Task, variant: Variant) -> Iterator[str]:
    """Yield the invalid field paths under `causes`. Such a condition is never met, which no answer would reveal."""
    for goal in task.instance(variant).goals:
        for condition in (condition.value for cause in goal.causes for condition in cause.when):
            try:
                if "field" in condition:
                    parse_path(condition["field"]["path"])
            except FieldPathError as error:
                yield f"a cause of {goal.id} can never apply: {error}"


def hint_errors(task: Task, variant: Variant) -> Iterator[str]:
    """Yield the hints that a goal has twice, and those that YAML has split at a comma."""
    for goal in task.instance(variant).goals:
        if len(set(goal.hints)) < len(goal.hints):
            yield f"{goal.id} has the same hint twice; remove one"
        for hint, following in pairwise(goal.hints):
            if hint[-1:].isalnum() and following[:1].islower() and following.endswith("."):
                yield f'the hint "{hint}" of {goal.id} ends in mid-sentence; put a hint that has a comma in quotes'


def fault_variants(task: Task) -> list[Variant]:
    """Return one variant for each fault of a task, beginning with that of self-study."""
    faults = task.raw.get("variables", {}).get(FAULT, ())
    variants: dict[str, Variant] = {}
    for number in count():
        if len(variants) == len({fault["name"] for fault in faults}):
            break
        variant = task.variant(f"proof-{number}" if number else SELF_STUDY)
        variants.setdefault(variant.values[FAULT]["name"], variant)
    return list(variants.values())


def fixed_answer_errors(task: Task, variants: Sequence[Variant], solution: Solution) -> Iterator[str]:
    """Yield the faults whose solution also solves all the others, once it has their names and other values."""
    if not task.policy.hides_faults:
        return
    for fault in task.raw.get("variables", {}).get(FAULT, ()):
        for variant in variants:
            if variant.values[FAULT]["name"] == fault["name"]:
                continue
            mistaken = Variant(variant.seed, {**variant.values, FAULT: substitute_variables(fault, variant.values)})
            if not check_answer(task, variant, as_answers(task, solution.solution, mistaken)).is_accepted:
                break
        else:
            remedy = "add a fault that needs another change, for example to an object that is not in the learner's file"
            yield f'the solution for the fault "{fault["name"]}" solves every fault without a diagnosis; {remedy}'
