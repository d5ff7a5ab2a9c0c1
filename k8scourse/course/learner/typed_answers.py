"""Translates the text of answer cells into what a learner would do at the workbench."""

from __future__ import annotations

import shlex
from collections.abc import Mapping
from contextlib import suppress

from k8scourse.course.checking.answers import (
    AnswerParseError,
    as_typed,
    is_empty,
    is_script_for_manifest,
    parse_choices,
    parse_commands,
    without_markdown,
)
from k8scourse.course.tasks.model import AnswerPart, Task, TaskInstance
from k8scourse.session.actions import Action, ActionError, is_log, parse_log


def actions_for(task: Task, instance: TaskInstance, answers: Mapping[str, str]) -> list[Action]:
    """Return the actions that have the effect of *answers*. Text that cannot be parsed is only saved as a file."""
    answers = {
        part.name: text if is_log(text) else without_markdown(part, text)[0]
        for part in task.parts
        if (text := answers.get(part.name)) is not None
    }
    choices = [action for part in task.parts if part.kind == "choice" for action in _choices(part, instance, answers)]
    for part in task.parts:
        text = answers.get(part.name, "")
        with suppress(ActionError, AnswerParseError):
            if is_log(text):
                return [*parse_log(text), *choices]
            if is_script_for_manifest(task, part, text):
                return [*as_typed(parse_commands(part, text)), *choices]
    # An exercise's answer cell runs on a cluster to which the starter has not been applied.
    actions = [Action("bare")] if task.has_notebook else []
    for part in task.parts:
        actions += (
            _choices(part, instance, answers) if part.kind == "choice" else _use(part, answers.get(part.name, ""))
        )
    return [Action.from_json(action.to_json()) for action in actions]


def _choices(part: AnswerPart, instance: TaskInstance, answers: Mapping[str, str]) -> list[Action]:
    try:
        chosen = parse_choices(part, answers.get(part.name, ""), instance.questions).chosen
    except AnswerParseError:
        return []
    return [Action("choose", " ".join(option.split()), question) for question, option in chosen.items()]


def _use(part: AnswerPart, text: str) -> list[Action]:
    if is_empty(text):
        return []
    save = Action("write", text, part.file_name)
    if part.kind == "manifest":
        return [save, Action("line", shlex.join(["kubectl", "apply", "-f", part.file_name]))]
    with suppress(AnswerParseError):
        if part.kind == "shell":
            return as_typed(parse_commands(part, text))
    return [save]
