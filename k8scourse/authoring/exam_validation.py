"""Verifies the application of a private exam, and each of its faults."""

from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.checking.fault_verifier import observation, repaired, untouched
from k8scourse.checking.starting_state import BrokenTaskError
from k8scourse.tasks.exams.private import FAULTS_FILE, PrivateExam, broken_object, find_object, with_faults
from k8scourse.tasks.variants import substitute_variables

_SEED = "proof-0"
_SAMPLES = 100
"""The number of variants in which a fault's wrong value is compared with the healthy one."""


def application_errors(exam: PrivateExam) -> Iterator[str]:
    """Yield the requirements that the application does not meet without any fault."""
    healthy = with_faults(exam, {})
    try:
        result = untouched(healthy, healthy.variant(_SEED))
    except BrokenTaskError as error:
        yield str(error)
        return
    if result.problem is not None:
        yield result.problem.text
    for goal in result.goals:
        if goal.verdict == "failed" or goal.doubts:
            yield f"{goal.id}: the healthy application does not meet the requirement: {observation(goal)}"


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
        failed = [one.id for one in untouched(misconfigured, variant).goals if one.verdict != "passed"]
    except BrokenTaskError as error:
        return f"{subject} is rejected by the API server: {error}"
    if goal not in failed:
        return f"{subject} is not noticed; test it in `expect`"
    if failed != [goal]:
        return f"{subject} also breaks another goal; use the variable only for what belongs to this goal"
    if not repaired(misconfigured, variant).is_accepted:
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
        before = untouched(stated, stated.variant(_SEED))
    except BrokenTaskError as error:
        return f"is rejected by the API server: {error}"
    failed = [one.id for one in before.goals if one.verdict != "passed"]
    if goal not in failed:
        return "does not break the goal's requirement"
    if others := [one.id for one in untouched(guarded, variant).goals if one.verdict != "passed" and one.id != goal]:
        return f"also breaks another goal: {', '.join(others)}"
    solved = repaired(guarded, variant)
    if not solved.is_accepted:
        reasons = [problem.text for problem in (solved.problem, *solved.notes) if problem]
        reasons += [observation(one) for one in solved.goals if one.verdict != "passed"]
        return f"is not solved by its fix: {reasons[0]}"
    return ""
