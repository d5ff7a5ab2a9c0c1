"""A learner who does exactly what Check prints."""

from __future__ import annotations

from k8scourse.course import Attempt
from k8scourse.course.checking.result import Diagnosis


def advice_for(attempt: Attempt) -> Diagnosis:
    """Return the diagnosis of the first goal that fails."""
    [diagnosis] = [goal.diagnosis for goal in attempt.check(diagnoses=True).goals if goal.diagnosis]
    return diagnosis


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
