"""Verifies that an exam is broken, diagnosable and solvable."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.course.checking.checker import check_answer
from k8scourse.course.checking.result import GoalResult, TaskResult
from k8scourse.course.checking.starting_state import BrokenTaskError, prepare
from k8scourse.course.exam.catalog import broken_object
from k8scourse.course.exam.generator import Exam
from k8scourse.course.exam.private import FAULTS_FILE, NO_FAULT, PrivateExam, find_object, with_faults
from k8scourse.course.tasks.variants import Variant, substitute_variables

_SEED = "proof-0"
_SAMPLES = 100
"""The number of variants in which a fault's wrong value is compared with the healthy one."""


def exam_errors(exam: Exam, variant: Variant) -> Iterator[str]:
    """Yield the reasons why a variant of an exam is not fit to hand out."""
    faults = {fault.topic: fault for fault in exam.faults(variant)}
    try:
        untouched, solved = _untouched(exam, variant), _solved(exam, variant)
    except BrokenTaskError as error:
        yield str(error)
        return
    cluster = prepare(exam, variant).cluster
    for before, after in zip(untouched.goals, solved.goals, strict=True):
        if (fault := faults.get(before.id)) is None or fault.id == NO_FAULT:
            yield f"{before.id} has no faults; run `k8scourse task faults {exam.folder}`, or write your own"
            continue
        name, diagnosis = f"{fault.topic}/{fault.id}", fault.diagnosis
        if before.verdict != "failed":
            yield f"{name} is not broken"
        if after.verdict != "passed":
            yield f"{name} is not solved by its fix: {_observation(after)}"
        if diagnosis and not _is_revealed(diagnosis, str(cluster.shell(diagnosis["command"]))):
            yield f"{name} is not revealed by `{diagnosis['command']}`"
    yield from (problem.text for problem in (untouched.problem, solved.problem, *solved.notes) if problem)


def application_errors(exam: PrivateExam) -> Iterator[str]:
    """Yield the requirements that the application does not meet without any fault."""
    healthy = with_faults(exam, {})
    try:
        result = _untouched(healthy, healthy.variant(_SEED))
    except BrokenTaskError as error:
        yield str(error)
        return
    if result.problem is not None:
        yield result.problem.text
    for goal in result.goals:
        if goal.verdict == "failed":
            yield f"{goal.id}: the healthy application does not meet the requirement: {_observation(goal)}"


def private_exam_errors(exam: PrivateExam) -> Iterator[str]:
    """Yield what is wrong with the healthy application, or else with any of its faults."""
    errors = list(application_errors(exam))
    yield from errors
    for name, goal in () if errors else exam.settings["goals"].items():
        for fault in goal["faults"]:
            if error := fault_error(exam, name, fault):
                remedy = f"delete it from {FAULTS_FILE}" if "operator" in fault else "change the fault or the goal"
                yield f"{name}/{fault['id']} {error}; {remedy}"
    yield from () if errors else stated_value_errors(exam)


def stated_value_errors(exam: PrivateExam) -> Iterator[str]:
    """Yield why a wrong value of a variable that a requirement states does not make a fair problem."""
    for name, goal in exam.settings["goals"].items():
        yield from filter(None, (_stated_value_error(exam, name, variable) for variable in goal["stated"]))


def _stated_value_error(exam: PrivateExam, goal: str, variable: str) -> str:
    misconfigured = with_faults(exam, {}, stated=[variable])
    variant = misconfigured.variant(_SEED)
    subject = f"{goal}: a wrong value of $({variable})"
    try:
        failed = [one.id for one in _untouched(misconfigured, variant).goals if one.verdict != "passed"]
    except BrokenTaskError as error:
        return f"{subject} is rejected by the API server: {error}"
    if goal not in failed:
        return f"{subject} is not noticed; test it in `expect`"
    if failed != [goal]:
        return f"{subject} also breaks another goal; use the variable only for what belongs to this goal"
    if not _solved(misconfigured, variant).complete:
        return f"{subject} is not corrected by replacing the objects; use the variable in another field"
    return ""


def fault_error(exam: PrivateExam, goal: str, fault: Mapping[str, Any]) -> str:
    """Return why a fault does not make a fair problem, or "". Details follow a colon."""
    healthy = find_object(exam.settings["goals"][goal]["objects"], fault["object"])
    pair = [healthy, healthy and not fault.get("delete") and broken_object(healthy, fault)]
    for number in range(_SAMPLES):
        before, after = substitute_variables(pair, exam.variant(str(number)).values)
        if before == after:
            return "sets the correct value for some learners"
    # A learner can notice only what breaks a stated requirement.
    stated = with_faults(exam, {goal: [fault]}, has_guards=False)
    guarded = with_faults(exam, {goal: [fault]})
    variant = guarded.variant(_SEED)
    try:
        untouched = _untouched(stated, stated.variant(_SEED))
    except BrokenTaskError as error:
        return f"is rejected by the API server: {error}"
    failed = [one.id for one in untouched.goals if one.verdict != "passed"]
    if goal not in failed:
        return "does not break the goal's requirement"
    if others := [one.id for one in _untouched(guarded, variant).goals if one.verdict != "passed" and one.id != goal]:
        return f"also breaks another goal: {', '.join(others)}"
    solved = _solved(guarded, variant)
    if not solved.complete:
        reasons = [problem.text for problem in (solved.problem, *solved.notes) if problem]
        reasons += [_observation(one) for one in solved.goals if one.verdict == "failed"]
        return f"is not solved by its fix: {reasons[0]}"
    return ""


def _untouched(exam: Exam, variant: Variant) -> TaskResult:
    return check_answer(exam, variant, {"": "kubectl version"})


def _solved(exam: Exam, variant: Variant) -> TaskResult:
    return check_answer(exam, variant, {"": "\n".join(fault.fix for fault in exam.faults(variant))})


def _observation(goal: GoalResult) -> str:
    return " ".join(filter(None, (goal.expected and f"expected {goal.expected},", f"found {goal.found}", goal.why)))


def _is_revealed(diagnosis: Mapping[str, str], output: str) -> bool:
    return diagnosis.get("shows", "") in output and not ("lacks" in diagnosis and diagnosis["lacks"] in output)
