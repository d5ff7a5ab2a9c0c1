"""Parses an answer and separates its content from its source locations.

Answers that differ only in comments, blank lines, or layout have the same `NormalizedAnswer`. The cluster sees only
that form, so such answers can share one evaluation.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from k8scourse.course.checking.answers import (
    AnswerParseError,
    Command,
    as_typed,
    check_length,
    editor_problem,
    is_empty,
    is_script_for_manifest,
    parse_choices,
    parse_commands,
    parse_documents,
    without_markdown,
)
from k8scourse.course.checking.result import AnswerProblem
from k8scourse.course.tasks.model import AnswerPart, Task, TaskInstance
from k8scourse.kube.machinery.yaml import Document
from k8scourse.session.actions import Action, ActionError, is_log, parse_log


class AnswerAction(NamedTuple):
    """One step of an answer."""

    part: str
    text: str
    """A command line, a manifest's documents as lines of JSON, or a Dockerfile."""


class NormalizedAnswer(NamedTuple):
    """The content of an answer, independent of formatting."""

    actions: tuple[AnswerAction, ...] = ()
    chosen: tuple[tuple[str, str], ...] = ()
    """(question, option)"""
    log: tuple[Action, ...] | None = None
    """What the learner did at the workbench. It replaces all parts that are about the cluster."""


class ChoiceLocation(NamedTuple):
    """The location of the answer to a question."""

    part: str
    line: int


@dataclass(slots=True)
class ParsedAnswer:
    """A parsed answer. Line numbers are 1-based within each part."""

    missing: list[str] = field(default_factory=list)
    """The parts without an answer."""
    actions: list[AnswerAction] = field(default_factory=list)
    lines: list[int] = field(default_factory=list)
    """The starting line of each action."""
    documents: dict[str, Sequence[Document]] = field(default_factory=dict)
    """The documents of each manifest, keyed by part."""
    chosen: dict[str, str] = field(default_factory=dict)
    choices: dict[str, ChoiceLocation] = field(default_factory=dict)
    """The location of each choice, keyed by question."""
    ignored: list[AnswerProblem] = field(default_factory=list)
    """The lines of choice parts that answer no question."""
    log: tuple[Action, ...] | None = None
    unsimulated: AnswerProblem | None = None
    """Why the answer may be correct even if a check fails, such as a command that needs an editor."""

    @property
    def normalized(self) -> NormalizedAnswer:
        """The normalized answer that is evaluated."""
        return NormalizedAnswer(tuple(self.actions), tuple(self.chosen.items()), self.log)


def parse_answer(task: Task, instance: TaskInstance, answers: Mapping[str, str]) -> ParsedAnswer:
    """Parse all parts before any simulation starts. Raises AnswerParseError."""
    reading = ParsedAnswer()
    logs = (part for part in task.parts if part.is_about_cluster and is_log(answers.get(part.name, "")))
    log_part = next(logs, None)
    for part in task.parts:
        text = answers.get(part.name, "")
        if part is not log_part:
            text, doubt = without_markdown(part, text)
            reading.unsimulated = reading.unsimulated or doubt
        if part.is_about_cluster and log_part is not None:
            if part is log_part:
                reading.log = _parse_log(part, text)
            elif not is_empty(text):
                problem = f"the workbench log in part {log_part.name} replaces this part"
                raise AnswerParseError(part.name, problem, 1, "remove the log, or this text")
        elif is_empty(text):
            reading.missing.append(part.name)
        elif not task.has_notebook and part.kind == "shell":
            # A lesson's task has files and opening commands, which only a session provides.
            reading.log = tuple(as_typed(_read_script(reading, part, text)))
        elif is_script_for_manifest(task, part, text):
            reading.log = tuple(as_typed(_read_script(reading, part, text)))
        elif part.kind == "choice":
            chosen, lines, ignored = parse_choices(part, text, instance.questions)
            reading.ignored += ignored
            reading.chosen |= chosen
            reading.choices |= {question: ChoiceLocation(part.name, line) for question, line in lines.items()}
        elif part.kind == "manifest":
            documents = reading.documents[part.name] = parse_documents(part, text)
            objects = "\n".join(json.dumps(document.value) for document in documents)
            reading.actions.append(AnswerAction(part.name, objects))
            reading.lines.append(1)
        elif part.kind == "dockerfile":
            reading.actions.append(AnswerAction(part.name, check_length(part, text)))
            reading.lines.append(1)
        else:
            for command in _read_script(reading, part, text):
                reading.actions.append(AnswerAction(part.name, command.text))
                reading.lines.append(command.line)
    return reading


def _read_script(reading: ParsedAnswer, part: AnswerPart, text: str) -> list[Command]:
    commands = parse_commands(part, text)
    reading.unsimulated = reading.unsimulated or editor_problem(part, commands)
    return commands


def _parse_log(part: AnswerPart, text: str) -> tuple[Action, ...]:
    try:
        return tuple(parse_log(text))
    except ActionError as error:
        remedy = "open the task in the workbench, which writes this cell again"
        raise AnswerParseError(part.name, str(error), error.line, remedy) from error
