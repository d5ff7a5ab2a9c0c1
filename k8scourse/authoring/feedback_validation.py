"""Reads what Check says about a task's wrong answers, and does what it advises."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from typing import NamedTuple

from k8scourse.authoring.detours import Rehearsal, check_now
from k8scourse.checking.answers import AnswerParseError
from k8scourse.checking.result import RemedyStep, TaskResult
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.solution import WrongAnswer
from k8scourse.tasks.variants import Variant


class FeedbackReview(NamedTuple):
    """The `errors` about harmful advice, and the `notes` that list the wrong answers whose reply has no cause."""

    errors: list[str]
    notes: list[str]


def review_feedback(task: Task, variant: Variant, wrong_answers: Iterable[WrongAnswer]) -> FeedbackReview:
    """Check each wrong answer as a learner would, and follow the steps of the reply, including those of its fix."""
    errors = []
    unexplained = ""
    # A timed task shows no reply, and an incident shows only its symptom.
    for wrong in () if task.policy.is_timed or task.policy.is_from_pool else wrong_answers:
        walk = Rehearsal(task, variant)
        with suppress(AnswerParseError):  # The learner gets that error.
            walk.enter(as_answers(task, wrong.answer, variant))
            result = check_now(walk.session, diagnoses=True)
            diagnosis = next((goal.diagnosis for goal in result.goals if goal.diagnosis), None)
            if diagnosis is None:
                continue
            is_explained = diagnosis.reasons or diagnosis.cause or diagnosis.place or diagnosis.remedy
            if not (is_explained or task.policy.plays_drills or result.problem or result.has_violation):
                unexplained += f'\n    "{wrong.misconception}": {diagnosis.observed}'
            steps = diagnosis.with_fix().remedy
            if steps and (harm := _harm_of(steps, walk, result, wrong)):
                errors.append(f'the advice for the wrong answer "{wrong.misconception}" {harm}\n{diagnosis.with_fix()}')
    note = f"note: Check names no cause for these wrong answers; add `causes` to their goals:{unexplained}"
    return FeedbackReview(errors, [note] if unexplained else [])


def _harm_of(steps: Sequence[RemedyStep], walk: Rehearsal, before: TaskResult, wrong: WrongAnswer) -> str:
    """Take some steps, and return what is worse afterward, or ""."""
    for step in steps:
        if step.kind == "edit":
            walk.write(step.file, step.text)
        elif step.kind == "run":
            walk.run(step.text)
        else:
            for _ in range(step.count):
                walk.undo()
    after = check_now(walk.session)
    if after.has_violation and not before.has_violation:
        return "breaks a rule"
    lost = [old.id for old, new in zip(before.goals, after.goals, strict=True) if new.earned < old.earned]
    if not lost or steps[-1].kind != "undo":
        return f"loses the goal {lost[0]}" if lost else ""
    # An Undo by itself also takes back the good work after a mistake, which the learner can do again.
    if wrong.lasting_harm or not _is_step_of_solution(steps[-1].text, walk):
        return ""
    return f"takes back a step of the solution, and loses the goal {lost[0]}"


def _is_step_of_solution(command: str, walk: Rehearsal) -> bool:
    task, variant = walk.session.task, walk.session.variant
    solution = as_answers(task, task.correct_answers(variant)[0], variant)
    return any(command.partition("\n")[0] in text.splitlines() for text in solution.values())
