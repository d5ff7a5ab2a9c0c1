"""Tests a guess: would the goal be met if the learner had written something slightly different?"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from k8scourse.api import Cluster
from k8scourse.course.checking.answer_cluster import AnswerBackend
from k8scourse.course.checking.answer_log import Entry, TypedCommand, actions_for
from k8scourse.course.checking.diagnosis.changes import Change, Guess, Target, apply_changes
from k8scourse.course.checking.diagnosis.command_lines import split_words
from k8scourse.course.checking.diagnosis.snapshot import Case, documents_of, find_source
from k8scourse.course.checking.goal_runner import GoalRunner, Steps
from k8scourse.course.checking.objects import as_manifest, object_id, stored_objects
from k8scourse.course.checking.task_session import Checkpoint, CommandRecord, TaskSession
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.fieldpath import MISSING, FieldPathError, remove_path
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.yaml import dump_yaml
from k8scourse.session.actions import Action

MAX_TRIALS = 24
"""The number of guesses, or sets of guesses, that one diagnosis may test."""
MAX_STEPS = 20_000
"""No trial begins after the earlier ones have taken this many simulation steps."""
_MAX_REPLAYED_STEPS = 4_000
_MAX_REPLAYED_ACTIONS = 200
_MAX_SINGLE_GUESSES = 7

Changes = Mapping[Target, list[Change]]


class Trials:
    """Runs the trials of one diagnosis. None of them touches the learner's session.

    Attributes:
        corrected: A cluster without the mistake, such as that of the last successful trial.
    """

    def __init__(self, case: Case) -> None:
        self._case = case
        self._results: dict[str, bool] = {}
        self._steps = 0
        self.corrected: Cluster | None = None

    def first_sufficient(self, guesses: Sequence[Guess]) -> Steps[Guess | None]:
        """Return the most likely guess whose edit alone meets the goal."""
        for guess in sorted(guesses, key=lambda guess: guess.rank)[:_MAX_SINGLE_GUESSES]:
            if (yield from self._meets_goal([guess])):
                return guess
        return None

    def first_harmless(self, guesses: Iterable[Guess]) -> Steps[Guess | None]:
        """Like `first_sufficient`, for edits that no solution vouches for: the earlier goals must still be met."""
        return self.first_sufficient([guess._replace(is_blind=True) for guess in guesses])

    def first_necessary(self, guesses: Sequence[Guess]) -> Steps[Guess | None]:
        """Return the most likely guess that the goal needs, if the edits of all *guesses* together meet it."""
        if guess := (yield from self.first_sufficient(guesses)):
            return guess
        ordered = sorted(guesses, key=lambda guess: guess.rank)
        if not ordered or not (yield from self._meets_goal(ordered)):
            return None
        # Bisect for the number of leading guesses that can be left out.
        passing = 0
        failing = len(ordered)
        while failing - passing > 1:
            if self._is_exhausted:
                return None
            middle = (passing + failing) // 2
            if (yield from self._meets_goal(ordered[middle:])):
                passing = middle
            else:
                failing = middle
        return ordered[passing]

    @property
    def _is_exhausted(self) -> bool:
        return len(self._results) >= MAX_TRIALS or self._steps >= MAX_STEPS

    def _meets_goal(self, guesses: Sequence[Guess]) -> Steps[bool]:
        changes: dict[Target, list[Change]] = defaultdict(list)
        for guess in guesses:
            for change in guess.changes:
                if change not in changes[change.target]:
                    changes[change.target].append(change)
        key = repr((changes, guesses[0].is_blind))
        if key not in self._results and not self._is_exhausted:
            yield
            try:
                self._results[key] = yield from self._run(changes, is_blind=guesses[0].is_blind)
            except (K8sCourseError, OSError):
                # The edit does not fit the learner's file, the API server rejects it, or it exceeds a limit.
                self._results[key] = False
        return self._results.get(key, False)

    def _run(self, changes: Changes, *, is_blind: bool) -> Steps[bool]:
        case = self._case
        answer = case.answer
        work = case.runner.work
        files, in_files = self._edited_files(changes)
        checkpoint = work.checkpoint
        objects = {target: edits for target, edits in changes.items() if target.kind == "object"}
        by_commands = {target: edits for target, edits in objects.items() if target not in in_files}
        moment = self._moment_of(by_commands)
        changes_log = len(objects) < len(changes) or ((files or moment) and not _is_timeless(case))
        is_short = answer.steps <= _MAX_REPLAYED_STEPS and len(answer.actions) <= _MAX_REPLAYED_ACTIONS
        if answer.task.project:
            objects = by_commands
        elif changes_log and is_short and checkpoint.stages:
            # A replay is the better test, because many goals depend on how the cluster reached its state.
            session = yield from self._replay(changes, files, moment, by_commands)
            if _count_failures(session.commands) > _count_failures(answer.commands):
                return False  # An object that was never created meets many goals.
            checkpoint = session.checkpoints()[-1]
            if not _is_stuck(session, files):
                objects = {} if moment else by_commands
        checkpoint = self._edited_checkpoint(checkpoint, objects, files)
        work = work._replace(checkpoint=checkpoint, dockerfile=files.get("Dockerfile", work.dockerfile))
        ignored = [obj for obj in case.runner.ignored if Target("object", object_id(obj)) not in changes]
        runner = GoalRunner(answer.task, work, case.runner.effort, ignored)
        earlier = runner.instance.goals[: runner.instance.goals.index(case.goal)] if is_blind else ()
        goals = [case.goal, *(goal for goal in earlier if goal.expect and goal.id not in case.runner.failures)]
        is_met = all(runner.check(goal).verdict == "passed" for goal in goals)
        self._steps += max(0, runner.final_state.cluster.view.steps - checkpoint.backend.cluster.view.steps)
        if is_met:
            self.corrected = runner.final_state.cluster
        return is_met

    def _edited_files(self, changes: Changes) -> tuple[dict[str, str], list[Target]]:
        """Return the new text of each file, and the objects whose changes are made in a file."""
        texts = self._case.answer.files
        files = {}
        by_file: dict[str, list[Change]] = defaultdict(list)
        in_files = []
        for target, edits in changes.items():
            if target.kind == "lines":
                files[target.key] = "\n".join([*apply_changes(texts.get(target.key, "").splitlines(), edits), ""])
            elif target.kind == "documents":
                by_file[target.key] += edits
            elif target.kind == "object" and (place := self._place_of(target)):
                file, number = place
                by_file[file] += [edit._replace(path=(number, *edit.path)) for edit in edits]
                in_files.append(target)
        for file, edits in by_file.items():
            values = apply_changes([document.value for document in documents_of(texts[file])], edits)
            files[file] = "---\n".join(map(dump_yaml, values))
        return files, in_files

    def _place_of(self, target: Target) -> tuple[str, int] | None:
        """Return the file and the document in which the learner has written an object, or would have."""
        case = self._case
        if target.key in case.objects:
            source = case.objects[target.key].source
        elif target.key in case.stored:
            source = find_source(case.answer.files, case.stored[target.key]) if case.answer.task.project else None
        else:
            source = next((written.source for written in case.objects.values() if written.source), None)
        return source and (source.file, source.number)

    def _moment_of(self, changes: Changes) -> int | None:
        """Return the index after the last command that wrote one of the objects, if further work has followed it."""
        answer = self._case.answer
        steps = []
        for edit in answer.edits:
            if edit.written and Target("object", object_id(edit.written)) in changes:
                steps.append(edit.writes[-1].step)
        command = answer.command_at(max(steps, default=None))
        is_followed = command and any(edit.writes[-1].step >= command.end for edit in answer.edits)
        return command.end if command and is_followed else None

    def _replay(
        self, changes: Changes, files: Mapping[str, str], moment: int | None, objects: Changes
    ) -> Steps[TaskSession]:
        """Run the edited log, and correct *objects* before the action with the index *moment*."""
        answer = self._case.answer
        session = TaskSession(answer.task, answer.variant, is_watched=False)
        session.keeps_last_change = False
        session.max_action_steps = _MAX_REPLAYED_STEPS
        try:
            for index, entries in enumerate(self._edited_log(changes, files)):
                if index == moment:
                    stored = stored_objects(session.cluster)
                    for target, edits in objects.items():
                        _put(AnswerBackend(session.cluster), stored.get(target.key), edits)
                for entry in entries:
                    for action in actions_for(entry, session):
                        session.apply(action)
                if index % 10 == 9:
                    yield
        finally:
            self._steps += session.cluster.view.steps - session.first_step
        return session

    def _edited_log(self, changes: Changes, files: Mapping[str, str]) -> Iterator[list[Entry]]:
        """Yield what takes the place of each action, and then what follows the last one."""
        answer = self._case.answer
        commands = {command.start: command for command in answer.commands}
        skipped_until = 0
        for index in range(len(answer.actions) + 1):
            entries: list[Entry] = []
            for path, text in files.items():
                if answer.saved_at.get(path, -1) == index - 1:
                    entries.append(Action("write", text, path))
                    # A line such as `sed -i ... && kubectl apply ...` has already used the file.
                    if (use := answer.last_use(path)) and use.end == index and use.start in commands:
                        entries.append(TypedCommand(answer.file_commands[path][1], is_first=True))
            for change in changes.get(Target("before", index), ()):
                entries.append(TypedCommand(change.new, is_first=True))
            if edits := changes.get(Target("command", index)):
                words = apply_changes(split_words(commands[index].text), edits) or []
                entries.append(TypedCommand(" ".join(words), is_first=True))
                skipped_until = commands[index].end
            if index >= skipped_until:
                entries += answer.actions[index : index + 1]
            yield entries

    def _edited_checkpoint(self, checkpoint: Checkpoint, changes: Changes, files: Mapping[str, str]) -> Checkpoint:
        # The last checkpoint of a replay is already a fork that nothing else uses.
        is_shared = checkpoint is self._case.runner.work.checkpoint
        backend = checkpoint.backend.fork() if is_shared else checkpoint.backend
        backend.cluster.limit_steps(_MAX_REPLAYED_STEPS)
        for path, text in files.items():
            backend.cluster.workspace.write_text(path, text)
        for target, edits in changes.items():
            written = self._case.objects.get(target.key)
            _put(backend, self._case.stored.get(target.key) or (written and written.obj), edits)
        return replace(checkpoint, backend=backend, files={**checkpoint.files, **files})


def _is_timeless(case: Case) -> bool:
    """Return whether a goal only asks what the present policies and roles allow."""
    words = {next(iter(step.value)) for step in case.goal.expect}
    is_about_access = words <= {"can_i", "permissions", "connect", "connections"}
    return is_about_access and not case.goal.do and not case.answer.task.is_checked_on_new_cluster


def _is_stuck(session: TaskSession, files: Mapping[str, str]) -> bool:
    """Return whether the last use of an edited file failed because a field is immutable."""
    uses = [command for command in session.commands if not command.used_files.keys().isdisjoint(files)]
    return bool(uses) and uses[-1].needs_replace


def _count_failures(commands: Sequence[CommandRecord]) -> int:
    return sum(command.has_failed and not command.needs_replace for command in commands)


def _put(backend: AnswerBackend, current: Any, edits: Sequence[Change]) -> None:
    """Store the edited version of an object, and create it again if it cannot be updated."""
    if not current and edits[0].path:
        raise FieldPathError("the object no longer exists")
    edited = apply_changes(current, edits)
    if edited is not MISSING and current and object_id(edited) == object_id(current):
        try:
            backend.cluster.replace(remove_path(edited, "metadata.resourceVersion"))
            return
        except ApiError:
            pass
    if current:
        backend.delete_now(current)
    if edited is not MISSING:
        backend.cluster.create(apply_changes(current and as_manifest(current), edits))
