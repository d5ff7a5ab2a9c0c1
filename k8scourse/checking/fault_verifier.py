"""Verifies that planted faults make a fair problem: each breaks its goal, can be found, and can be repaired."""

from collections.abc import Iterator, Mapping, Sequence

from k8scourse.checking.checker import check_answer
from k8scourse.checking.phases import PHASES, PollingPhase
from k8scourse.checking.result import GoalResult, TaskResult
from k8scourse.checking.starting_state import BrokenTaskError, prepare
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.exams.model import NO_FAULT, Exam, Fault
from k8scourse.tasks.variants import Variant


def fault_errors(exam: Exam, variant: Variant, phases: Sequence[PollingPhase] = PHASES) -> Iterator[str]:
    """Yield the reasons why a variant of an exam or an incident is not fit to offer, the cheapest checks first.

    Args:
        exam: The task.
        variant: Its faults.
        phases: The timings of the autoscalers with which the repair must work.
    """
    faults = {fault.goal: fault for fault in exam.faults(variant)}
    try:
        before = untouched(exam, variant, phases)
    except BrokenTaskError as error:
        yield str(error)
        return
    for goal in before.goals:
        if (fault := faults.get(goal.id)) is None:
            continue
        if fault.id == NO_FAULT:
            yield f"{goal.id} has no faults; run `k8scourse task faults {exam.folder}`, or write your own"
        elif goal.verdict != "failed":
            yield f"{_name(fault)} is not broken"
    for fault in faults.values():
        yield from _evidence_errors(exam, variant, fault)
    after = repaired(exam, variant, phases)
    for goal in after.goals:
        if goal.verdict == "failed" or goal.doubts:
            name = _name(faults[goal.id]) if goal.id in faults else goal.id
            yield f"{name} is not solved by its fix: {observation(goal)}"
    yield from (problem.text for problem in (before.problem, after.problem, *after.notes) if problem)


def untouched(exam: Exam, variant: Variant, phases: Sequence[PollingPhase] = PHASES) -> TaskResult:
    """Return the result of an answer that changes nothing. Raises BrokenTaskError."""
    return check_answer(exam, variant, {exam.parts[0].name: "kubectl version --client"}, phases=phases)


def repaired(exam: Exam, variant: Variant, phases: Sequence[PollingPhase] = PHASES) -> TaskResult:
    """Return the result of the fixes. Raises BrokenTaskError."""
    return check_answer(exam, variant, as_answers(exam, exam.correct_answers(variant)[0], variant), phases=phases)


def observation(goal: GoalResult) -> str:
    """Return what a failed goal has found, for the author of a fault."""
    return " ".join(filter(None, (goal.expected and f"expected {goal.expected},", f"found {goal.found}", goal.why)))


def _name(fault: Fault) -> str:
    return f"{fault.goal}/{fault.id}"


def _evidence_errors(exam: Exam, variant: Variant, fault: Fault) -> Iterator[str]:
    if not fault.evidence:
        return
    cluster = prepare(exam, variant).cluster
    for step in fault.evidence:
        if not _is_revealed(step, str(cluster.shell(step["run"]))):
            yield f"{_name(fault)} is not revealed by `{step['run']}`"


def _is_revealed(step: Mapping[str, str], output: str) -> bool:
    return step.get("shows", "") in output and not ("lacks" in step and step["lacks"] in output)
