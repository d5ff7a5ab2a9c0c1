"""Validates an experiment by playing every setting of its controls."""

from __future__ import annotations

from itertools import product

from k8scourse.course.checking.starting_state import BrokenTaskError
from k8scourse.course.learner.experiment import Experiment
from k8scourse.course.tasks.model import Task


def play_every_setting(task: Task) -> tuple[list[str], list[str]]:
    """Return the errors of an experiment, and for each setting a line with its answers, for the author to read."""
    try:
        experiment = Experiment(task)
        unbound = [control.label for control in experiment.controls if control.bind(experiment.text) is None]
        if unbound:
            return [f'the control "{unbound[0]}" finds no place in {experiment.path}; correct its field or lines'], []
        settings = list(product(*(range(len(control.labels)) for control in experiment.controls)))
        tries = [experiment.play(experiment.text_with(setting)) for setting in settings]
    except (ValueError, BrokenTaskError) as error:
        return [f"{task.file.name}: {error}"], []
    errors = []
    lines = []
    for setting, result in zip(settings, tries, strict=True):
        chosen = zip(experiment.controls, setting, strict=True)
        name = "; ".join(f"{control.label}: {control.labels[option]}" for control, option in chosen)
        if result.problem:
            errors.append(f"{name}: {result.problem}")
        else:
            lines.append("".join("yes  " if outcome.is_met else "no   " for outcome in result.outcomes) + name)
    for index, goal in enumerate(experiment.instance.goals):
        if len({result.outcomes[index].is_met for result in tries if result.outcomes}) == 1:
            errors.append(f'no control changes the answer to "{goal.text}"; correct its test, or add an option')
    return errors, lines
