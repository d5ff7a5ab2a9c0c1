"""Tries fixes as a learner would make them: in the terminal, on a fork of their session.

A fix is first tried on the present state. If an object cannot be updated, it is replaced. Only if that fails
too, the log is replayed with the fix in place of the mistake, which is what Undo allows.
"""

import shlex
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence, Set
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from k8scourse.analysis.manifests.yaml_text import with_documents
from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.changes import CandidateEdit, Change, Target, apply_changes, compare
from k8scourse.checking.diagnosis.command_lines import (
    changing_commands,
    command_name,
    creates,
    is_wait,
    only_reads,
    opposite,
    split_words,
)
from k8scourse.checking.diagnosis.object_commands import (
    create_command,
    delete_command,
    is_restart,
    restart_command,
    update_command,
)
from k8scourse.checking.goal_runner import GoalRunner, Steps
from k8scourse.checking.objects import as_manifest, documents_of, is_gone, object_id, stored_objects
from k8scourse.checking.result import GoalResult, RemedyStep
from k8scourse.checking.rules.exemptions import outcome_violations
from k8scourse.checking.task_session import CommandRecord, TaskSession
from k8scourse.checking.work import Work, works_of
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.fieldpath import MISSING
from k8scourse.kube.machinery.objects import Object
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import typing
from k8scourse.tasks.model import Goal
from k8scourse.tasks.project import EARLIER

MAX_TRIALS = 20
"""The number of trials for one answer."""
MAX_STEPS = 20_000
"""No trial begins after the earlier ones have taken this many simulation steps."""
_MAX_ACTION_STEPS = 4_000
_MAX_REPLAYED_ACTIONS = 200


class TrialError(K8sCourseError):
    """A command of a trial has failed."""


@dataclass
class Trial:
    """A session in which a fix is made.

    Attributes:
        undone: The learner's command that was taken back, with all that followed it.
        steps: What a learner would have to do to get here.
        has_deleted: Whether an object was deleted, or deleted and created again.
    """

    session: TaskSession
    undone: CommandRecord | None = None
    steps: list[RemedyStep] = field(default_factory=list)
    has_deleted: bool = False

    @cached_property
    def work(self) -> Work:
        """What the goals look at. Read it only after the last command."""
        return works_of(self.session)[-1]

    @cached_property
    def losses(self) -> set[str]:
        """The keys of the violations that are about lost data and outages, which a check reports only at the end."""
        checkpoint = self.work.checkpoint
        violations = outcome_violations(checkpoint.footprint, checkpoint.rules, is_solved=False)
        return {violation.key for violation in violations if not violation.is_harmless}

    def run(self, text: str) -> CommandRecord:
        """Type a command. Raises TrialError if it fails, unless only an immutable field is in its way."""
        for action in typing(text, self.session.terminal):
            self.session.apply(action)
        command = self.session.commands[-1]
        if command.has_failed and not command.needs_replace:
            raise TrialError(command.result.stderr)
        if not command.needs_replace:
            self.steps.append(RemedyStep("run", text.strip()))
        return command

    def write(self, path: str, text: str) -> None:
        """Save a file."""
        previous = self.session.files.texts().get(path, "")
        self.session.apply(Action("write", text, path))
        if text != previous:
            self.steps.append(RemedyStep("edit", text, path, previous))

    def redo(self, action: Action, command: CommandRecord | None) -> None:
        """Repeat an action of the learner after Undo. *command* is the one that it begins, if any."""
        if action.kind == "write":
            self.write(action.target, action.text)
            return
        self.session.apply(action)
        if command and not command.has_failed and (is_wait(command.text) or not only_reads(command.text)):
            self.steps.append(RemedyStep("run", command.text))

    def delete(self, obj: Object) -> None:
        """Delete an object."""
        self.run(delete_command(obj))
        self.has_deleted = True

    def use(self, path: str, text: str) -> None:
        """Run the command that applies a file, and replace its objects if they cannot be updated."""
        if any(command_name(one.text) == "helm install" and not one.has_failed for one in self.session.commands):
            text = text.replace("helm install", "helm upgrade --install", 1)
        if self.run(text).needs_replace:
            self.run(f"kubectl replace --force -f {shlex.quote(self.session.relative_path(path))}")
            self.has_deleted = True

    def put(self, key: str, wanted: Any) -> None:
        """Make an object what is *wanted*, which is MISSING to delete it."""
        current = stored_objects(self.session.cluster).get(key)
        if current and wanted and object_id(wanted) == key:
            update = update_command(current, wanted)
            if not update or not self.run(update).needs_replace:
                return
        if current:
            self.delete(current)
        if wanted:
            self.run(create_command(wanted))


@dataclass
class Fix:
    """Edits, and what the goals and the rules say about the trial in which they were made."""

    case: Case
    candidates: Sequence[CandidateEdit]
    trial: Trial

    @property
    def is_own(self) -> bool:
        """Whether it corrects something that the learner wrote, and does not only continue their work."""
        return any(candidate.is_own for candidate in self.candidates)

    @property
    def is_all_own(self) -> bool:
        """Whether it needs nothing that the learner has not begun."""
        return all(candidate.is_own for candidate in self.candidates)

    @property
    def edits(self) -> list[CandidateEdit]:
        """The candidates, without a command that only lets the others take effect."""
        edits = [edit for edit in self.candidates if not (edit.is_own and edit.changes[0].target.kind == "before")]
        return edits or [self.candidates[0]]

    @property
    def changes(self) -> list[Change]:
        """The changes of all candidates."""
        return [change for candidate in self.candidates for change in candidate.changes]

    @property
    def has_only_commands(self) -> bool:
        """Whether it only goes on with the commands of the solution."""
        return _are_further_commands(self.candidates)

    @property
    def starts_again(self) -> bool:
        """Whether it takes back commands that deleted no object, only to run the solution's version of them.

        That works after any answer, so it shows neither that those commands are wrong nor that Undo is needed.
        """
        changes = [candidate.changes[0] for candidate in self.candidates]
        removed = {one.target.key: one.old for one in changes if one.target.kind == "command" and not one.path}
        added = [one.new for one in changes if one.target.kind == "before"]
        writes = [write for edit in self.case.answer.edits for write in edit.writes if write.step in removed]
        is_repeated = not changing_commands(removed.values()).isdisjoint(changing_commands(added))
        return self.trial.undone is not None and is_repeated and not any(is_gone(write.new) for write in writes)

    @cached_property
    def runner(self) -> GoalRunner:
        case = self.case
        edited = {change.target.key for change in self.changes}
        ignored = [obj for obj in case.runner.ignored if object_id(obj) not in edited]
        effort = case.runner.effort
        if case.goal.id not in case.runner.timing_dependent:
            effort = effort._replace(phases=effort.phases[:1])  # This is the timing with which the goal has failed.
        return GoalRunner(case.answer.task, self.trial.work, effort, ignored)

    @cached_property
    def result(self) -> GoalResult:
        """The result of the goal that had failed."""
        return self.runner.check(self.case.goal)

    @cached_property
    def run(self) -> Case:
        """How the test of that goal has gone."""
        return replace(self.case, runner=self.runner, result=self.result)

    @cached_property
    def keeps_goals(self) -> bool:
        """Whether the goals that the learner had met are still met."""
        return self._meets(self.case.met_goals)

    @cached_property
    def solves_task(self) -> bool:
        """Whether the goals after the one that had failed are met too."""
        return self._meets(goal for goal in self.runner.instance.goals if not goal.is_withheld)

    def _meets(self, goals: Iterable[Goal]) -> bool:
        checked = [goal for goal in goals if not goal.question and not goal.id.startswith(EARLIER)]
        try:
            return all(self.runner.check(goal).verdict == "passed" for goal in checked)
        except K8sCourseError:
            return False

    @cached_property
    def broken_rules(self) -> set[str]:
        """The keys of the violations. A trial that deletes must lose nothing that the solution keeps."""
        trial = self.trial
        keys = {violation.key for violation in trial.work.checkpoint.violations if not violation.is_harmless}
        if trial.has_deleted and trial.losses:
            reference = self.case.reference
            keys |= trial.losses - (Trial(reference.session).losses if reference else set())
        return keys


@dataclass
class Budget:
    """What the search has used for one answer, and up to which count it may go on after `MAX_TRIALS`."""

    trials: int = 0
    steps: int = 0
    allowed: int = 0


class Trials:
    """Runs the trials for one goal. None of them touches the learner's session."""

    def __init__(self, case: Case, budget: Budget | None = None) -> None:
        self._case = case
        self._results: dict[str, Fix | None] = {}
        self._budget = budget or Budget()

    def fork(self) -> Trial:
        """Begin a trial in the learner's present state."""
        session = self._case.answer.session.fork()
        session.max_action_steps = _MAX_ACTION_STEPS
        session.stop_counting_visitors()
        return Trial(session)

    def replay(self, command: CommandRecord) -> Trial:
        """Begin a trial in the state before one of the learner's commands. Raises TrialError if the log is long."""
        answer = self._case.answer
        if answer.steps > _MAX_ACTION_STEPS or len(answer.actions) > _MAX_REPLAYED_ACTIONS:
            raise TrialError("the log is too long to replay")
        session = TaskSession(answer.task, answer.variant, is_watched=False)
        session.keeps_last_change = False
        session.max_action_steps = _MAX_ACTION_STEPS
        session.stop_counting_visitors()
        for action in answer.actions[: command.start]:
            session.apply(action)
        positions = [position for position in answer.undo_positions if position >= command.start]
        # Undo passes over a command that has changed nothing.
        named = answer.command_at(min(positions, default=None)) or command
        for action in answer.actions[command.start :]:
            if action.kind == "write":  # Undo leaves typed text alone.
                session.apply(action)
        undo = RemedyStep("undo", named.text, count=max(1, len(positions)))
        return Trial(session, command, [undo])

    def repeat(self, command: CommandRecord) -> CommandRecord:
        """Return what one of the learner's commands would do now."""
        if command is self._case.answer.commands[-1]:
            return command
        trial = self.fork()
        with suppress(K8sCourseError):
            trial.run(command.text)
        return trial.session.commands[-1]

    def smallest(self, candidates: Iterable[CandidateEdit], *, undoes: bool = False) -> Steps[Fix | None]:
        """Return a fix with as few of *candidates* as possible, and the most likely ones."""
        ordered = sorted(candidates, key=lambda candidate: candidate.rank)
        if not ordered or (undoes and _are_further_commands(ordered)):
            return None
        for group in _groups_to_try(ordered, undoes=undoes):
            fix = yield from self.attempt(group, undoes=undoes)
            if fix and len(group) > 1 and not _are_further_commands(group):
                needed = yield from self._needed([], group, undoes=undoes)
                fix = (yield from self.attempt(needed, undoes=undoes)) or fix
            if fix and undoes and (yield from self._is_replay_enough(fix.candidates)):
                return None
            if fix:
                return (yield from self._with_or_without_undo(fix, undoes=undoes))
        return None

    def _is_replay_enough(self, candidates: Sequence[CandidateEdit]) -> Steps[bool]:
        """Return whether the replay for some edits meets the goal without them.

        A replay writes an edited object in one request. If the mistake was the number or the order of the learner's
        requests, any edit of that object would therefore seem to help.
        """
        edits = _Edits(self._case, candidates)
        kept = {key: self._case.stored[key] for key in edits.objects if key in self._case.stored}
        if not kept or sum(map(edits.affect, self._case.answer.commands)) < 2:
            return False
        unchanged = tuple(Change(Target("object", key), (), obj, obj) for key, obj in kept.items())
        self.allow(1)  # A trial that is not made would count in the edit's favor.
        return (yield from self.attempt([candidates[0]._replace(changes=unchanged)], undoes=True)) is not None

    def _with_or_without_undo(self, fix: Fix, *, undoes: bool) -> Steps[Fix]:
        """Return the same edits with Undo if they need it to do no harm, or without it if they do not need it."""
        # Only Undo gives the learner back what they have deleted.
        restores = any(candidate.restores_object for candidate in fix.candidates)
        is_worth_trying = not restores if undoes else fix.broken_rules or restores
        other = (yield from self.attempt(fix.candidates, undoes=not undoes)) if is_worth_trying else None
        return other if other and not other.broken_rules else fix

    def _needed(
        self, kept: list[CandidateEdit], others: list[CandidateEdit], *, undoes: bool
    ) -> Steps[list[CandidateEdit]]:
        """Return a minimal part of *others* that meets the goal together with *kept* (Junker's QuickXplain)."""
        if len(others) == 1:
            return others
        likely, unlikely = others[: len(others) // 2], others[len(others) // 2 :]
        if (yield from self.attempt([*kept, *likely], undoes=undoes)):
            return (yield from self._needed(kept, likely, undoes=undoes))
        unlikely = yield from self._needed([*kept, *likely], unlikely, undoes=undoes)
        if (yield from self.attempt([*kept, *unlikely], undoes=undoes)):
            return unlikely
        return [*(yield from self._needed([*kept, *unlikely], likely, undoes=undoes)), *unlikely]

    @property
    def is_exhausted(self) -> bool:
        budget = self._budget
        if budget.trials < budget.allowed:
            return budget.steps >= 2 * MAX_STEPS
        return budget.trials >= MAX_TRIALS or budget.steps >= MAX_STEPS

    def allow(self, count: int) -> None:
        """Allow some further trials for a fix that has been found, even if the search has used up its own."""
        self._budget.allowed = max(self._budget.allowed, self._budget.trials + count)

    def attempt(self, candidates: Sequence[CandidateEdit], *, undoes: bool = False) -> Steps[Fix | None]:
        """Make the edits of all *candidates*, and return them if they meet the goal and lose no other."""
        fix = yield from self.make(candidates, undoes=undoes)
        return fix if fix and fix.result.verdict == "passed" and fix.keeps_goals else None

    def make(self, candidates: Sequence[CandidateEdit], *, undoes: bool = False) -> Steps[Fix | None]:
        """Make the edits of all *candidates*, and check the goal. Return None if they cannot be made."""
        key = repr((sorted(map(repr, candidates)), undoes))
        if key not in self._results and not self.is_exhausted:
            yield
            try:
                edits = _Edits(self._case, candidates)
                trial = self._after_undo(edits) if undoes else self._in_present(edits)
                if trial is None:
                    return None
                fix = self._results[key] = Fix(self._case, candidates, trial)
                start = trial.session.first_step if trial.undone else self._case.answer.cluster.view.steps
                self._budget.steps += max(0, fix.run.end.view.steps - start)
            except K8sCourseError, OSError:
                # The edit does not fit the learner's file, the API server rejects it, or it exceeds a limit.
                self._results[key] = None
            self._budget.trials += 1
        if fix := self._results.get(key):
            fix.candidates = candidates
        return fix

    def _in_present(self, edits: _Edits) -> Trial | None:
        answer = self._case.answer
        removed = [command for command in answer.commands if edits.commands.get(command.start) == ""]
        if not all(opposite(command.text) for command in removed):
            return None  # Only Undo takes any other command back.
        trial = self.fork()
        for path, text in edits.files.items():
            trial.write(path, text)
        if answer.task.project:
            return trial
        for key in edits.obsolete:
            trial.put(key, MISSING)
        for key, wanted in edits.objects.items():
            trial.put(key, wanted)
        for text, path in edits.uses.items():
            trial.use(path, text)
        first = min(edits.commands, default=len(answer.actions))
        for command in answer.commands:
            for text in edits.insertions.get(command.start, ()):
                trial.run(text)
            if command in removed:
                trial.run(opposite(command.text))
            elif command.start in edits.commands or (command.has_failed and command.start > first):
                self._run_again(trial, command, edits.commands.get(command.start, command.text))
        for text in edits.insertions.get(len(answer.actions), ()):
            trial.run(text)
        return trial

    def _run_again(self, trial: Trial, command: CommandRecord, text: str) -> None:
        """Run a command in a corrected form, after removing what it has created."""
        name = command_name(command.text)
        for edit in self._case.answer.edits if creates(name) else ():
            if edit.is_created and edit.remaining and edit.writes[0].step == command.start:
                trial.delete(edit.remaining)
        trial.use("", text)

    def _after_undo(self, edits: _Edits) -> Trial | None:
        answer = self._case.answer
        commands = [command for command in answer.commands if edits.affect(command)]
        if not commands or answer.task.project or not self._case.runner.work.checkpoint.part_groups:
            return None
        trial = self.replay(commands[0])
        self._redo(trial, edits, commands)
        written = {key for command in commands for key in edits.written_by(command)}
        for key in edits.objects.keys() - written:
            trial.put(key, edits.objects[key])
        return trial

    def _redo(self, trial: Trial, edits: _Edits, commands: Sequence[CommandRecord]) -> None:
        """Repeat the log from the first of the affected *commands*, which take their corrected form."""
        answer = self._case.answer
        by_start = {command.start: command for command in answer.commands}
        skipped_until = 0
        applied: set[str] = set()
        for index in range(commands[0].start, len(answer.actions) + 1):
            for text in edits.insertions.get(index, ()):
                trial.run(text)
            command = by_start.get(index)
            if command and edits.is_about(command, applied):
                skipped_until = command.end  # The corrected file replaces all the learner's attempts at it.
            elif command and command in commands and self._repeat(trial, edits, command):
                skipped_until = command.end
                applied |= edits.files.keys() & command.used_files.keys()
            for action in answer.actions[index : index + 1] if index >= skipped_until else ():
                if not (action.kind == "write" and action.target in edits.files):
                    trial.redo(action, command)

    def _repeat(self, trial: Trial, edits: _Edits, command: CommandRecord) -> bool:
        """Do in a corrected form what a command did. Return False if it is to be run as it is."""
        for path, text in edits.files.items():
            trial.write(path, text)
        if command.start in edits.commands:
            if text := edits.commands[command.start]:
                trial.run(text)
        elif files := [path for path in edits.files if path in command.used_files]:
            # A line such as `sed -i ... && kubectl apply ...` would edit the file again.
            for text, path in edits.uses.items():
                if path in files:
                    trial.use(path, text)
        elif not edits.objects.keys().isdisjoint(written := edits.written_by(command)):
            for key, obj in written.items():
                wanted = edits.objects.get(key, obj)
                if obj is MISSING and wanted and (kept := stored_objects(trial.session.cluster).get(key)):
                    differences = compare(Target("object", key), as_manifest(kept), wanted)
                    trial.put(key, apply_changes(kept, differences))
                else:
                    trial.put(key, wanted and as_manifest(wanted))
        else:
            return False
        return True


def _groups_to_try(ordered: list[CandidateEdit], *, undoes: bool) -> list[list[CandidateEdit]]:
    """Return the parts of some candidates that may be enough, from the most likely single one to all of them."""
    first = [] if _are_further_commands(ordered) else ordered[:1]
    # If the remaining steps are enough, the learner's own choices are not at fault, however much they differ.
    remaining = [] if undoes else [candidate for candidate in ordered if not candidate.is_own]
    # The second of two would have to be tried alone after both, too.
    second = ordered[1:] if first and len(ordered) == 2 else []
    return [group for group in (first, remaining, second, ordered) if group]


def _are_further_commands(candidates: Sequence[CandidateEdit]) -> bool:
    """Return whether candidates only go on with the solution. A surplus among these does no harm."""
    return all(candidate.changes[0].target.kind == "before" and not candidate.is_own for candidate in candidates)


class _Edits:
    """What a learner would have to do to make the edits of some candidates. Raises FieldPathError if one does not fit.

    Attributes:
        files: The new text of each file.
        uses: The commands that apply or build these files, each with one of its files.
        objects: The new version of each object that is in no file, or MISSING.
        obsolete: The objects that a file no longer describes.
        commands: The new text of each command by its step, which is "" for one that is taken back.
        insertions: The commands to run before a step.
    """

    def __init__(self, case: Case, candidates: Sequence[CandidateEdit]) -> None:
        self._case = case
        self.files: dict[str, str] = {}
        self.objects: dict[str, Any] = {}
        self.obsolete: list[str] = []
        self.commands: dict[int, str] = {}
        self.insertions: dict[int, list[str]] = {}
        self._documents: dict[str, list[Change]] = defaultdict(list)
        changes: dict[Target, list[Change]] = defaultdict(list)
        for change in (change for candidate in candidates for change in candidate.changes):
            if change not in changes[change.target]:
                changes[change.target].append(change)
        for target, own in changes.items():
            self._add(target, own)
        for path, own in self._documents.items():
            values = apply_changes([document.value for document in documents_of(case.answer.files[path])], own)
            self.files[path] = with_documents(case.answer.files[path], values)
        self.uses = {text: path for path in self.files if self.files[path] and (text := self._use_of(path))}

    def _add(self, target: Target, changes: list[Change]) -> None:
        answer = self._case.answer
        if target.kind == "lines":
            self.files[target.key] = "\n".join([*apply_changes(answer.files[target.key].splitlines(), changes), ""])
        elif target.kind == "file":
            self.files[target.key] = answer.files[target.key]
        elif target.kind == "documents":
            self._documents[target.key] += changes
        elif target.kind == "before":
            self.insertions.setdefault(target.key, []).extend(change.new for change in changes)
        elif target.kind == "command":
            command = answer.command_at(target.key)
            words = apply_changes(split_words(command.text if command else ""), changes)
            self.commands[target.key] = " ".join(words or ())
        else:
            self._add_object(target.key, changes)

    def _add_object(self, key: str, changes: list[Change]) -> None:
        case = self._case
        written = case.written(key)
        source = written.source
        if any(map(is_restart, changes)) and not case.answer.task.project:
            self.insertions.setdefault(len(case.answer.actions), []).append(restart_command(written.latest))
            changes = [change for change in changes if not is_restart(change)]
            if not changes:
                return
        if case.answer.task.project and not written.obj:
            source = next((other.source for other in case.objects.values() if other.source), None)
        edited = apply_changes(case.stored.get(key) or written.obj, changes)
        if source is None:
            self.objects[key] = edited
            return
        self._documents[source.file] += [change._replace(path=(source.number, *change.path)) for change in changes]
        if not edited or object_id(edited) != key:
            self.obsolete.append(key)

    def _use_of(self, path: str) -> str:
        answer = self._case.answer
        if answer.is_manifest(path):
            return answer.file_commands[path][1]
        use = answer.last_use(path)
        return use.text.rpartition("&&")[2] if use else ""

    def written_by(self, command: CommandRecord) -> Mapping[str, Any]:
        """Return what a command made of each object, which is MISSING if it deleted one."""
        written = {}
        for edit in self._case.answer.edits:
            for write in edit.writes:
                if write.step == command.start:
                    written[object_id(write.new or write.old or {})] = MISSING if is_gone(write.new) else write.new
        return written

    def is_about(self, command: CommandRecord, paths: Set[str]) -> bool:
        """Return whether a command has only used some of the edited files, or deleted their objects."""
        if command.used_files:
            return command.used_files.keys() <= paths
        written = self.written_by(command)
        sources = [self._case.written(key).source if obj is MISSING else None for key, obj in written.items()]
        return bool(sources) and all(source and source.file in paths for source in sources)

    def affect(self, command: CommandRecord) -> bool:
        """Return whether one of the learner's commands would have had another effect with these edits."""
        if command.start in self.commands or command.start in self.insertions:
            return True
        uses_file = not self.files.keys().isdisjoint(command.used_files) and bool(self.written_by(command))
        return uses_file or not self.objects.keys().isdisjoint(self.written_by(command))
