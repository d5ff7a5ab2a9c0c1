"""A learner who asks for the fix, and does exactly what it says."""

import re
from collections.abc import Mapping
from pathlib import Path

from k8scourse.checking.result import Diagnosis
from k8scourse.content.loader import load_solution
from k8scourse.course import Attempt
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task


def gives_advice(task: Task) -> bool:
    policy = task.policy
    return bool(task.solution) and not (task.has_only_questions or policy.has_independent_goals or policy.plays_drills)


def with_mistakes(name: str, folder: Path, mistakes: Mapping[str, str]) -> Attempt:
    """Return an attempt with the solution of a task, in which each regular expression is replaced."""
    attempt = Attempt.open(name, folder)
    answer = as_answers(attempt.task, load_solution(attempt.task).solution, attempt.variant)[""]
    for right, wrong in mistakes.items():
        answer, count = re.subn(right, wrong, answer)
        assert count, f"The solution no longer has {right}"
    attempt.adopt({"": answer})
    return attempt


def advice_for(attempt: Attempt) -> Diagnosis:
    """Return the diagnosis of the first goal that fails, with its fix."""
    [diagnosis] = [goal.diagnosis for goal in attempt.check(diagnoses=True).goals if goal.diagnosis]
    return diagnosis.with_fix()


def follow(attempt: Attempt, diagnosis: Diagnosis) -> None:
    """Take the steps of a remedy."""
    for step in diagnosis.remedy:
        if step.kind == "edit":
            assert attempt.session.files.texts().get(step.file, "") == step.previous
            attempt.write(step.file, step.text)
        elif step.kind == "run":
            attempt.run(step.text)
        else:
            for _ in range(step.count):
                assert attempt.undo()
