"""What a learner or a reference solution did, and the failed goal that is being diagnosed."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property, lru_cache
from itertools import islice
from typing import Any, NamedTuple

from k8scourse.analysis.reasons.links import Finding
from k8scourse.api import Cluster
from k8scourse.checking.answer_log import parse_answer
from k8scourse.checking.answers import AnswerParseError
from k8scourse.checking.counterexamples import with_permission_witness
from k8scourse.checking.diagnosis.changes import MAX_ENTRIES, Change, Target, compare, field_names, scalars
from k8scourse.checking.diagnosis.command_lines import arguments, command_name, only_reads, overwritten_file
from k8scourse.checking.diagnosis.findings import findings_behind
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.checking.objects import documents_of, is_object, object_id, stored_objects
from k8scourse.checking.replay import Replay, Submitted
from k8scourse.checking.result import GoalResult
from k8scourse.checking.rules.diff import overlaps
from k8scourse.checking.rules.writes import OPENING, ObjectWrites
from k8scourse.checking.starting_state import run_steps
from k8scourse.checking.stated_expectations import stated_expectations
from k8scourse.checking.task_session import CommandRecord, TaskSession
from k8scourse.checking.work import Effort
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.machinery.yaml import Document
from k8scourse.scenario.findings import FailedExpectation
from k8scourse.scenario.keywords import applies, keyword
from k8scourse.scenario.outcome import Failure
from k8scourse.session.session import FileUse
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Cause, Goal

YAML_SUFFIXES = (".yaml", ".yml")


class SourceDocument(NamedTuple):
    """A document in a file."""

    file: str
    number: int
    document: Document


@dataclass(frozen=True)
class WrittenObject:
    """An object as the task provided it, and as an answer left it. Either is None if it did not exist."""

    given: Object | None
    obj: Object | None
    source: SourceDocument | None = None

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


class Version(NamedTuple):
    """An object or the documents of a YAML file, as the learner left them.

    Attributes:
        value: The content, with any defaults.
        stated: What the file says. This is `value` if there is no file.
        reversal: The changes that would take back the learner's work.
    """

    value: Any
    stated: Any
    reversal: Sequence[Change]

    def is_own(self, path: Path) -> bool:
        """Return whether the learner wrote the value at *path*, or a part of it."""
        is_changed = any(change.old is not MISSING and overlaps(change.path, path) for change in self.reversal)
        return is_changed and get_path(self.stated, path) is not MISSING

    def is_left_out(self, path: Path) -> bool:
        """Return whether the learner removed a field, or wrote the whole mapping or list that lacks it."""
        for change in self.reversal:
            is_around = len(change.path) < len(path) and overlaps(change.path, path) and change.new is MISSING
            is_removed = change.path == path and change.new is not MISSING
            if change.path == ("kind",) or is_removed or (is_around and self.is_own(change.path)):
                return True
        return False


class AnswerState:
    """The commands, files and writes of a session, which may go on without changing them."""

    def __init__(self, session: TaskSession) -> None:
        self.is_editing = session.terminal.editor is not None
        self.undo_positions = [step.start for step in session.changes]
        self.session = session = session.fork()
        self.task = session.task
        self.variant = session.variant
        self.cluster = session.cluster
        self.actions = session.actions
        self.commands = session.commands
        self.edits = session.edits()
        self.steps = session.cluster.view.steps - session.first_step
        self.namespace = session.cluster.control.kube_config().namespace
        self.files = session.files.texts()
        self.given_files = {path: session.files.original(path) for path in self.files}
        self.saved_at = session.saved_at
        self.changed_files = [path for path, text in self.files.items() if text != self.given_files[path]]
        self.file_commands = {path: session.file_command(path) for path in self.files}

    @property
    def built_image(self) -> str | None:
        """The name of the image that the answer has built last, if that build has succeeded."""
        build = self.cluster.control.image_builder.last
        has_built = any("docker build" in command.text for command in self.commands)
        return build.tag if has_built and build and not build.error else None

    def is_manifest(self, path: str) -> bool:
        """Return whether a file is one for `kubectl apply -f`."""
        return path in self.files and self.file_commands[path][0] is FileUse.APPLY

    def last_use(self, path: str) -> CommandRecord | None:
        """Return the last command that tried to apply, build or run a file."""
        return next((command for command in reversed(self.commands) if path in command.used_files), None)

    def command_at(self, step: int | None) -> CommandRecord | None:
        """Return the command to which an action belongs."""
        return next((command for command in self.commands if step in range(command.start, command.end)), None)

    def is_superseded(self, command: CommandRecord) -> bool:
        """Return whether later commands have overwritten or undone everything that a command did."""
        later = [other for other in self.commands if other.start > command.start and not other.has_failed]
        if file := overwritten_file(command.text):
            return any(overwritten_file(other.text) == file for other in later)
        writes = [(edit, write) for edit in self.edits for write in edit.writes if write.step == command.start]
        if writes and all(edit.is_overwritten(write) for edit, write in writes):
            return True
        if writes and command_name(command.text).startswith("kubectl"):
            return False
        # The effects of other programs are not all writes, but a repetition with other flags replaces them.
        return any(arguments(other.text) == arguments(command.text) and other.text != command.text for other in later)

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

    def written(self, given: Object | None, obj: Object | None, source: SourceDocument | None) -> WrittenObject:
        """Return an object's versions. One that was not in the cluster may have been provided in a file."""
        if given is None and obj is not None and (starter := find_source(self.given_files, obj)):
            given = starter.document.value if self.is_manifest(starter.file) else None
        # The file may have been edited or deleted since it was applied.
        current = {source.file: self.files.get(source.file)} if source and self.is_manifest(source.file) else {}
        return WrittenObject(given, obj, find_source(current, obj) if obj else None)


def find_source(files: Mapping[str, str | None], obj: Object) -> SourceDocument | None:
    """Return the last document in *files* that describes a stored object."""
    metadata = obj["metadata"]
    found = None
    for source in _sources(files):
        stated = source.document.value
        is_same_place = stated["metadata"].get("namespace") in (None, metadata.get("namespace"))
        if stated["kind"] == obj["kind"] and stated["metadata"].get("name") == metadata["name"] and is_same_place:
            found = source
    return found


def _sources(files: Mapping[str, str | None]) -> Iterator[SourceDocument]:
    for file, text in files.items():
        for number, document in enumerate(documents_of(text) if file.endswith(YAML_SUFFIXES) else ()):
            if is_object(document.value):
                yield SourceDocument(file, number, document)


@dataclass
class Case:
    """A goal that an answer does not meet, with everything that is known about it.

    Attributes:
        is_open: Whether the reader may know everything, as a teacher does, or a learner once the answer key is out.
    """

    answer: AnswerState
    runner: GoalRunner
    goal: Goal
    result: GoalResult
    met_goals: Sequence[Goal]
    is_open: bool = False

    @property
    def cluster(self) -> Cluster:
        """The cluster from which the goal started. Do not change it."""
        return self.runner.final_state.cluster

    @property
    def end(self) -> Cluster:
        """The cluster at the moment at which the goal failed. Do not change it."""
        return self.runner.ends.get(self.goal.id, self.cluster)

    @property
    def answer_began(self) -> int:
        """The index in the journal from which on its entries are about the learner's work."""
        task = self.answer.task
        is_new = task.project or task.is_checked_on_new_cluster
        return (self.cluster if is_new else self.runner.work.checkpoint.footprint.before).view.journal.end

    @cached_property
    def failure(self) -> Failure | None:
        """The first step of the test that has failed, with its witness."""
        failure = self.runner.failures.get(self.goal.id)
        return failure and with_permission_witness(self.end, failure)

    @property
    def is_about_settings(self) -> bool:
        """Whether the test has failed on something that is as it was written, whatever the cluster does."""
        word, argument = self.expectation.word, self.expectation.argument
        return word == "absent" or applies(keyword(word).is_about_settings, {word: argument})

    @cached_property
    def findings(self) -> list[Finding]:
        """What the simulator has recorded about the witness."""
        return findings_behind(self, self.failure) if self.failure else []

    @cached_property
    def stated_cause(self) -> Cause | None:
        """The first of the author's `causes` whose expectations hold."""
        runner = self.runner
        for cause in self.goal.causes:
            if not run_steps(runner.task, runner.instance, runner.final_state, do=(), expect=cause.when):
                return cause
        return None

    @property
    def hides_faults(self) -> bool:
        """Whether the learner is to find what is wrong with the starting state."""
        return self.runner.task.policy.hides_faults and not self.is_open

    @property
    def shows_only_symptom(self) -> bool:
        """Whether this is an incident, in which finding the cause is all of the task."""
        return self.runner.task.policy.is_from_pool and not self.is_open

    @property
    def shows_edits(self) -> bool:
        """Whether the learner gets the rule behind a mistake, and may see its edit."""
        return self.runner.task.policy.shows_edits or self.is_open

    @property
    def is_guided(self) -> bool:
        """Whether Check may also speak of what the learner has not written."""
        return self.shows_edits and not self.hides_faults

    @property
    def has_work(self) -> bool:
        """Whether the learner has done more than look around."""
        answer = self.answer
        # A command that only prints may have been meant to save its output.
        commands = [command for command in answer.commands if self.output_files or not only_reads(command.text)]
        return bool(answer.changed_files or answer.objects or commands)

    @cached_property
    def expectation(self) -> FailedExpectation:
        return expectation_of(self.failure)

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

    def written(self, key: str) -> WrittenObject:
        """Return the versions of an object, whether or not the learner has changed it."""
        if key in self.objects or key not in self.stored:
            return self.objects.get(key, WrittenObject(None, None))
        obj = self.stored[key]
        return self.answer.written(obj, obj, find_source(self.answer.files, obj))

    def version(self, target: Target) -> Version:
        """Return what the learner has made of an object or a YAML file."""
        if target.kind == "object":
            written = self.written(target.key)
            stated = written.source.document.value if written.source else written.obj
            return Version(written.obj, stated, written.reversal)
        texts = self.answer.files[target.key], self.answer.given_files[target.key]
        own, given = ([document.value for document in documents_of(text)] for text in texts)
        return Version(own, own, list(compare(target, own, given)))

    @cached_property
    def visible_text(self) -> str:
        """What the learner has read."""
        return self.runner.instance.visible_text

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
        for _, value in scalars([step.value for step in (*self.goal.do, *stated_expectations(self.goal))]):
            words += re.findall(r"[\w./-]+", str(value))
        return list(dict.fromkeys(words))

    @cached_property
    def _sought_words(self) -> set[str]:
        """The names and values that the solution writes, unless the task or the learner has written them too."""
        known = {"default", *_words(self.visible_text), *_words_set_in(self.objects.values())}
        return _words_set_in(self.reference.objects.values()) - known if self.reference else set()

    def gives_away(self, text: str) -> bool:
        """Return whether a text has a value that the learner is to find out."""
        return self.hides_faults and not self._sought_words.isdisjoint(_words(text))

    @cached_property
    def output_files(self) -> list[str]:
        """The files that the goal reads, and in which the learner is to save something."""
        scripts = " ".join(str(step.value.get("shell", "")) for step in self.goal.do)
        names = [word for word in self.stated_words if re.fullmatch(r"[\w-]+\.(txt|conf|log|json|ya?ml)", word)]
        return [name for name in names if name in scripts and self.answer.given_files.get(name) is None]

    def references(self) -> Iterator[AnswerState]:
        """Yield the solution and its alternatives. A handout has none."""
        task = self.answer.task
        variant = self.answer.variant
        for answer in task.correct_answers(variant):
            with suppress(AnswerParseError):
                parsed = parse_answer(task, task.instance(variant), as_answers(task, answer, variant))
                if reference := _replayed(Submitted.of(task, variant, parsed)):
                    yield reference

    @cached_property
    def reference(self) -> AnswerState | None:
        """The reference solution, if it is available."""
        return next(self.references(), None)

    def command_for(self, key: str, path: Path = ()) -> CommandRecord | None:
        """Return the learner's command that wrote the value at a path, or else the last that changed its place."""
        for edit in self.answer.edits:
            obj = edit.writes[-1].new or edit.writes[-1].old
            if obj and object_id(obj) == key:
                return self.answer.command_at(_step_that_wrote(edit, path) if path else edit.writes[-1].step)
        return None


def _step_that_wrote(edit: ObjectWrites, path: Path) -> int:
    """Find the write by its value, because a later one may only have moved an entry within its list."""
    value = get_path(edit.writes[-1].new, path)

    def occurrences(obj: Object | None) -> int:
        return sum(inner == value and field_names(place) == field_names(path) for place, inner in all_fields(obj or {}))

    steps = [write.step for write in edit.writes if occurrences(write.new) > occurrences(write.old)]
    return steps[-1] if steps else edit.step_of(path)


def expectation_of(failure: Failure | None) -> FailedExpectation:
    """Return the expectation that failed. Its argument is a mapping, which is empty if nothing is known."""
    expected = failure and failure.expected
    if not isinstance(expected, FailedExpectation):
        return FailedExpectation("", {})
    return expected if isinstance(expected.argument, Mapping) else FailedExpectation(expected.word, {})


def _words(text: str) -> set[str]:
    """Return the words of a text. A path such as `pods/log` counts as a whole and in its parts."""
    return {*re.findall(r"\w[\w.-]*\w", text), *re.findall(r"\w[\w./-]*\w", text)}


def _words_set_in(objects: Iterable[WrittenObject]) -> set[str]:
    values = []
    for written in objects:
        values += subject_of(written.latest)[1:]
        settings = scalars([change.old for change in written.reversal])
        # The kind in a reference, such as `User`, is also a word of ordinary sentences.
        values += [str(value) for path, value in settings if "kind" not in path]
    return _words(" ".join(values))


@lru_cache(maxsize=32)
def _replayed(solution: Submitted) -> AnswerState | None:
    replay = Replay(solution.task, solution.variant, solution.entries, Effort(), is_graded=False)
    return None if replay.is_too_long else AnswerState(replay.session)
