"""Turns any answer into a log of actions: what a learner would do at the workbench to the same effect."""

import json
import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from k8scourse.checking.answers import (
    MAX_ANSWER_LENGTH,
    AnswerParseError,
    has_markdown_fence,
    is_empty,
    is_script,
    parse_choices,
    parse_commands,
    parse_documents,
)
from k8scourse.checking.objects import manifest_objects, object_id
from k8scourse.checking.result import AnswerProblem
from k8scourse.checking.task_session import TaskSession
from k8scourse.kube.machinery.yaml import Document
from k8scourse.session.actions import Action, ActionError, is_log, parse_log
from k8scourse.session.event_sourcing import typing
from k8scourse.tasks.model import AnswerPart, Task, TaskInstance

_CLIENT = re.compile(r"(kubectl|k|helm) ")


class TypedCommand(NamedTuple):
    """A command of a script, which may span lines."""

    text: str
    is_first: bool


class TypedManifest(NamedTuple):
    """A manifest to save in the file of its part, and to apply."""

    part: AnswerPart
    text: str


Entry = Action | TypedCommand | TypedManifest
"""One item of an answer. The actions for a typed one depend on how the terminal responds."""


@dataclass(slots=True)
class ParsedAnswer:
    """The entries of an answer, and what is needed to point to its lines."""

    entries: list[Entry] = field(default_factory=list)
    origins: list[tuple[str, int | None]] = field(default_factory=list)
    """The part of each entry, and its 1-based line there."""
    documents: dict[str, Sequence[Document]] = field(default_factory=dict)
    """The documents of each readable manifest, by part."""
    notes: list[AnswerProblem] = field(default_factory=list)
    """The missing parts, and what could not be read."""

    def add(self, entry: Entry, part: AnswerPart, line: int | None = None) -> None:
        """Append an entry."""
        self.entries.append(entry)
        self.origins.append((part.name, line))

    @property
    def normalized(self) -> tuple[Entry, ...]:
        """The entries without the comments and layout of manifests, so that equal answers share an evaluation."""
        entries = []
        for entry in self.entries:
            if isinstance(entry, TypedManifest) and entry.part.name in self.documents:
                lines = [json.dumps(document.value) for document in self.documents[entry.part.name]]
                entry = entry._replace(text="\n".join(lines))
            entries.append(entry)
        return tuple(entries)


def parse_answer(task: Task, instance: TaskInstance, answers: Mapping[str, str]) -> ParsedAnswer:
    """Read the text of each part. Raises AnswerParseError if a part is too long, or cannot be split into entries."""
    parsed = ParsedAnswer()
    logs = [part for part in task.parts if part.is_about_cluster and is_log(answers.get(part.name, ""))]
    for part in task.parts:
        text = answers.get(part.name, "")
        if logs and part == logs[0]:
            _add_log(parsed, part, text)
        elif not logs or not part.is_about_cluster:
            _add_typed_part(parsed, instance, part, text)
        elif not is_empty(text):
            problem = f"the workbench log in part {logs[0].name} replaces this part"
            raise AnswerParseError(part.name, problem, 1, "remove the log, or this text")
    return parsed


def _add_log(parsed: ParsedAnswer, part: AnswerPart, text: str) -> None:
    try:
        for action in parse_log(text):
            parsed.add(action, part)
    except ActionError as error:
        remedy = "open the task in the workbench, which writes this cell again"
        raise AnswerParseError(part.name, str(error), error.line, remedy) from error


def _add_typed_part(parsed: ParsedAnswer, instance: TaskInstance, part: AnswerPart, text: str) -> None:
    if len(text) > MAX_ANSWER_LENGTH:
        raise AnswerParseError(part.name, f"the answer has {len(text)} characters; the limit is {MAX_ANSWER_LENGTH}")
    if has_markdown_fence(text):  # It may be right, so it must not lose points unseen.
        remedy = "remove the lines with ``` and the text around the code"
        raise AnswerParseError(part.name, "the answer is Markdown", remedy=remedy, kind="not simulated")
    if is_empty(text):
        parsed.notes.append(AnswerProblem("missing", "this part has no answer yet", part.name))
        return
    if part.kind == "choice":
        choices = parse_choices(part, text, instance.questions)
        parsed.notes += choices.ignored
        for question, option in choices.chosen.items():
            parsed.add(Action.from_json(["choose", question, " ".join(option.split())]), part, choices.lines[question])
    elif part.kind == "dockerfile":
        parsed.add(Action.from_json(["write", part.file_name, text]), part)
    elif part.kind == "shell" or is_script(text):
        for index, command in enumerate(parse_commands(part, text)):
            parsed.add(TypedCommand(command.text, is_first=index == 0), part, command.line)
        if "set -" in text:  # The options of a script end with it.
            parsed.add(TypedCommand("set +eu", is_first=True), part)
    else:
        parsed.add(TypedManifest(part, text), part)
        try:
            parsed.documents[part.name] = parse_documents(part, text)
        except AnswerParseError as error:
            parsed.notes.append(error.problem)


def actions_for(entry: Entry, session: TaskSession) -> Iterator[Action]:
    """Yield the actions for an entry. Apply each one to *session* before taking the next."""
    terminal = session.terminal
    if isinstance(entry, Action):
        yield entry
    elif isinstance(entry, TypedManifest):
        yield from _applying(entry, session)
    elif entry.is_first or not terminal.closed:  # `exit`, or a failure after `set -e`, ends a script.
        # People leave out the `exit` after `kubectl exec -it` when they write down what they did.
        if not terminal.idle and _CLIENT.match(entry.text):
            yield Action("eof")
        yield from typing(entry.text, terminal)
        while terminal.editor is not None:
            yield Action("cancel")


def _applying(manifest: TypedManifest, session: TaskSession) -> Iterator[Action]:
    terminal = session.terminal
    yield Action.from_json(["write", manifest.part.file_name, manifest.text])
    stated = set(map(object_id, manifest_objects(session.instance.starter.get(manifest.part.name, ""))))
    written = set(map(object_id, manifest_objects(manifest.text)))
    # A file that renames an object of its starter replaces that object, but has no way to delete it.
    if written - stated:
        for obj in session.checkpoints()[0].created:
            if object_id(obj) in stated - written:
                namespace = obj["metadata"].get("namespace", "default")
                yield from typing(f"kubectl delete {obj['kind']} {obj['metadata']['name']} -n {namespace}", terminal)
    path = shlex.quote(session.relative_path(manifest.part.file_name))
    yield from typing(f"kubectl apply -f {path}", terminal)
    if session.needs_replace:
        yield from typing(f"kubectl replace --force -f {path}", terminal)
