"""What a learner or a reference solution did, and the failed goal that is being diagnosed."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache
from itertools import islice
from typing import Any, NamedTuple

from k8scourse.api import Cluster
from k8scourse.course.checking.answer_log import parse_answer
from k8scourse.course.checking.answers import AnswerParseError
from k8scourse.course.checking.diagnosis.changes import MAX_ENTRIES, Change, Target, compare, scalars
from k8scourse.course.checking.goal_runner import Effort, GoalRunner
from k8scourse.course.checking.objects import WORKLOADS, is_object, object_id, stored_objects
from k8scourse.course.checking.replay import Replay, Submitted
from k8scourse.course.checking.result import Diagnosis, GoalResult
from k8scourse.course.checking.rules.writes import OPENING
from k8scourse.course.checking.task_session import CommandRecord, TaskSession
from k8scourse.course.tasks.answer_cells import as_answers
from k8scourse.course.tasks.model import Goal
from k8scourse.kube.machinery.fieldpath import Path, format_path, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents
from k8scourse.scenario.findings import FailedExpectation

YAML_SUFFIXES = (".yaml", ".yml")
_MAX_QUOTE_LENGTH = 120


class Source(NamedTuple):
    """A document in a file."""

    file: str
    number: int
    document: Document


@dataclass(frozen=True)
class WrittenObject:
    """An object as the task provided it, and as an answer left it. Either is None if it did not exist."""

    given: Object | None
    obj: Object | None
    source: Source | None = None

    @property
    def latest(self) -> Object:
        """The last version that existed."""
        return self.obj or self.given or {}

    @property
    def is_new(self) -> bool:
        """Whether it was not in the cluster before the answer."""
        return self.obj is not None and not get_path(self.given, "metadata.uid")

    @property
    def target(self) -> Target:
        return Target("object", object_id(self.latest))

    @cached_property
    def reversal(self) -> list[Change]:
        """The changes that would take back the answer's work on an object that still exists."""
        return list(compare(self.target, self.obj, self.given or {})) if self.obj else []


class Snapshot:
    """The commands, files and writes of a session. The session may go on without changing them, except `cluster`."""

    def __init__(self, session: TaskSession) -> None:
        self.task = session.task
        self.variant = session.variant
        self.cluster = session.cluster
        self.actions = list(session.actions)
        self.commands = list(session.commands)
        self.is_editing = session.terminal.editor is not None
        self.edits = session.edits()
        self.steps = session.cluster.view.steps - session.first_step
        self.namespace = session.cluster.control.kube_config().namespace
        self.files = session.files.texts()
        self.given_files = {path: session.files.original(path) for path in self.files}
        self.saved_at = dict(session.saved_at)
        self.changed_files = [path for path, text in self.files.items() if text != self.given_files[path]]
        self.file_commands = {path: session.file_command(path) for path in self.files}

    def is_manifest(self, path: str) -> bool:
        """Return whether a file is one for `kubectl apply -f`."""
        return path in self.files and self.file_commands[path][0] == "Apply"

    def last_use(self, path: str) -> CommandRecord | None:
        """Return the last command that tried to apply, build or run a file."""
        return next((command for command in reversed(self.commands) if path in command.used_files), None)

    def command_at(self, step: int | None) -> CommandRecord | None:
        """Return the command to which an action belongs."""
        return next((command for command in self.commands if step in range(command.start, command.end)), None)

    def at_line(self, cause: str, file: str, line: int | None, command: str = "") -> Diagnosis:
        """Return a diagnosis that points to a line of a file."""
        lines = self.files[file].splitlines()
        line = line and min(line, len(lines))
        quoted = lines[line - 1].strip()[:_MAX_QUOTE_LENGTH] if line else ""
        return Diagnosis(cause, file=file, line=line or None, quoted=quoted, command=command)

    @cached_property
    def objects(self) -> dict[str, WrittenObject]:
        """The objects that the answer has written or deleted, by ID."""
        objects = {}
        for edit in self.edits:
            writes = [write for write in edit.writes if write.step != OPENING]
            given = writes[0].old if writes else None
            obj = edit.written or given
            if writes and obj and obj.get("type") != "helm.sh/release.v1":
                command = self.command_at(writes[-1].step)
                source = find_source(command.used_files if command else {}, obj)
                objects[object_id(obj)] = self.written(given, edit.written, source)
        return dict(islice(objects.items(), MAX_ENTRIES))

    def written(self, given: Object | None, obj: Object | None, source: Source | None) -> WrittenObject:
        """Return an object's versions. One that was not in the cluster may have been provided in a file."""
        if given is None and obj is not None and (starter := find_source(self.given_files, obj)):
            given = starter.document.value if self.is_manifest(starter.file) else None
        # The file may have been edited or deleted since it was applied.
        current = {source.file: self.files.get(source.file)} if source and self.is_manifest(source.file) else {}
        return WrittenObject(given, obj, find_source(current, obj) if obj else None)


@lru_cache(maxsize=64)
def documents_of(text: str | None) -> list[Document]:
    """Return the documents of a file, or none if it is not valid YAML. Do not modify them."""
    try:
        return read_documents(text or "")
    except ManifestError:
        return []


def find_source(files: Mapping[str, str | None], obj: Object) -> Source | None:
    """Return the last document in *files* that describes a stored object."""
    metadata = obj["metadata"]
    found = None
    for source in _sources(files):
        stated = source.document.value
        is_same_place = stated["metadata"].get("namespace") in (None, metadata.get("namespace"))
        if stated["kind"] == obj["kind"] and stated["metadata"].get("name") == metadata["name"] and is_same_place:
            found = source
    return found


def _sources(files: Mapping[str, str | None]) -> Iterator[Source]:
    for file, text in files.items():
        for number, document in enumerate(documents_of(text) if file.endswith(YAML_SUFFIXES) else ()):
            if is_object(document.value):
                yield Source(file, number, document)


@dataclass
class Case:
    """A goal that an answer does not meet, with everything that is known about it."""

    answer: Snapshot
    runner: GoalRunner
    goal: Goal
    result: GoalResult
    has_met_goal: bool
    """Whether another goal is met, for which some of the work may have been done."""

    @property
    def cluster(self) -> Cluster:
        """The cluster from which the goal started. Do not change it."""
        return self.runner.final_state.cluster

    @property
    def hides_faults(self) -> bool:
        """Whether the learner is to find what is wrong with the starting state."""
        return self.runner.instance.is_diagnosis

    @cached_property
    def expectation(self) -> FailedExpectation:
        """The expectation that failed. Its argument is a mapping, which is empty if nothing is known."""
        failure = self.runner.failures.get(self.goal.id)
        expected = failure and failure.expected
        if isinstance(expected, FailedExpectation) and isinstance(expected.argument, Mapping):
            return expected
        return FailedExpectation("", {})

    @cached_property
    def stored(self) -> dict[str, Object]:
        """All objects by ID."""
        return stored_objects(self.cluster if self.answer.task.project else self.runner.work.checkpoint.backend.cluster)

    @cached_property
    def objects(self) -> dict[str, WrittenObject]:
        """The learner's objects by ID. In a project, they are those in the files, whether applied or not."""
        answer = self.answer
        if not answer.task.project:
            return answer.objects
        objects = {}
        for source in islice(_sources({path: answer.files[path] for path in answer.changed_files}), MAX_ENTRIES):
            stated = source.document.value
            placed = {**stated, "metadata": {"namespace": answer.namespace, **stated["metadata"]}}
            if obj := self.stored.get(object_id(placed)) or self.stored.get(object_id(stated)):
                objects[object_id(obj)] = answer.written(None, obj, source)
        return objects

    @cached_property
    def _visible_objects(self) -> dict[str, Object]:
        # The goals of a project deploy its files, which the learner may not have done.
        return stored_objects(self.answer.cluster) if self.answer.task.project else self.stored

    @cached_property
    def visible_text(self) -> str:
        """What the learner has read."""
        instance = self.runner.instance
        return " ".join([instance.text, *(goal.text for goal in instance.goals if not goal.is_hidden)])

    @cached_property
    def stated_words(self) -> list[str]:
        """The names, keys and values that the task's text has in backticks."""
        words = []
        for span in re.findall(r"`([^`]+)`", self.visible_text):
            words += [span, *re.split(r"""[=,"']|:? """, span)]
        return list(dict.fromkeys(filter(None, words)))

    @cached_property
    def goal_words(self) -> list[str]:
        """The names, keys and values in the goal's check, which the learner cannot see."""
        words = []
        for _, value in scalars([step.value for step in (*self.goal.do, *self.goal.expect)]):
            words += re.findall(r"[\w./-]+", str(value))
        return list(dict.fromkeys(words))

    @cached_property
    def output_files(self) -> list[str]:
        """The files that the goal reads, and in which the learner is to save something."""
        scripts = " ".join(str(step.value.get("shell", "")) for step in self.goal.do)
        names = [word for word in self.stated_words if re.fullmatch(r"[\w-]+\.(txt|conf|log|json|ya?ml)", word)]
        return [name for name in names if name in scripts and self.answer.given_files.get(name) is None]

    def references(self) -> Iterator[Snapshot]:
        """Yield the solution and its alternatives. A handout has none."""
        task = self.answer.task
        variant = self.answer.variant
        for answer in task.correct_answers(variant):
            with suppress(AnswerParseError):
                parsed = parse_answer(task, task.instance(variant), as_answers(task, answer, variant))
                if reference := _replayed(Submitted.of(task, variant, parsed)):
                    yield reference

    @cached_property
    def reference(self) -> Snapshot | None:
        """The reference solution, if it is available."""
        return next(self.references(), None)

    def is_only_in_file(self, change: Change) -> bool:
        """Return whether the field to change has another value in the learner's cluster than in a project's file."""
        key = str(change.target.key)
        written, visible = self.objects.get(key), self._visible_objects.get(key)
        if not (self.answer.task.project and written and written.source and visible and change.path):
            return False
        # The deployed object has the defaults, and the document has the value before an autoscaler changed it.
        versions = written.obj, written.source.document.value
        return all(get_path(version, change.path) != get_path(visible, change.path) for version in versions)

    def at_field(self, cause: str, written: WrittenObject, path: Path, command: str = "") -> Diagnosis:
        """Return a diagnosis that points to the line or the command that set a field."""
        if not command and written.target.key in self._visible_objects:
            command = inspect_command(written.latest)
        if written.source is not None:
            document = written.source.document
            is_stated = bool(path) and path[0] in document.value
            line = document.positions.nearest(path if is_stated else ("metadata", "name")).line
            diagnosis = self.answer.at_line(cause, written.source.file, line, command)
            return replace(diagnosis, source=object_id(document.value), field=format_path(path))
        typed = self.command_for(written, path)
        return at_command(cause, typed, command) if typed else Diagnosis(cause, command=command)

    def command_for(self, written: WrittenObject, path: Path) -> CommandRecord | None:
        """Return the learner's last command that changed a field, or else its object."""
        for edit in self.answer.edits:
            obj = edit.writes[-1].new or edit.writes[-1].old
            if obj and object_id(obj) == written.target.key:
                return self.answer.command_at(edit.step_of(path))
        return None


@lru_cache(maxsize=32)
def _replayed(solution: Submitted) -> Snapshot | None:
    replay = Replay(solution.task, solution.variant, solution.entries, Effort(), keeps_last_change=False)
    return None if replay.is_too_long else Snapshot(replay.session)


def at_command(cause: str, typed: CommandRecord, command: str = "") -> Diagnosis:
    """Return a diagnosis that points to a command of the learner."""
    return Diagnosis(cause, quoted=shorten(typed.text.partition("\n")[0], _MAX_QUOTE_LENGTH), command=command)


def inspect_command(obj: Object, verb: str = "get") -> str:
    """Return the kubectl command that shows an object."""
    namespace = get_path(obj, "metadata.namespace") or "default"
    place = "" if namespace == "default" else f" -n {namespace}"
    labels = get_path(obj, "spec.selector.matchLabels")
    if verb == "describe" and labels and obj["kind"] in WORKLOADS:
        return f"kubectl describe pods -l {'='.join(next(iter(labels.items())))}{place}"
    command = f"kubectl {verb} {obj['kind'].lower()} {obj['metadata']['name']}{place}"
    return f"{command} -o yaml" if verb == "get" else command


def shorten(text: str, length: int) -> str:
    """Return a text on one line, cut off after *length* characters."""
    text = " ".join(text.split())
    return text if len(text) <= length else f"{text[:length]}…"


def code(value: Any) -> str:
    """Return a value as Markdown code, in YAML's one-line notation."""
    return f"`{shorten(_flow(value), _MAX_QUOTE_LENGTH).replace('`', chr(39))}`"


def _flow(value: Any, *, is_nested: bool = False) -> str:
    if isinstance(value, dict):
        entries = ", ".join(f"{key}: {_flow(item, is_nested=True)}" for key, item in value.items())
        return f"{{{entries}}}" if is_nested or not entries else entries
    if isinstance(value, list):
        return f"[{', '.join(_flow(item, is_nested=True) for item in value)}]"
    is_plain = isinstance(value, str) and value and value == value.strip()
    return value if is_plain else json.dumps(value, default=str)
