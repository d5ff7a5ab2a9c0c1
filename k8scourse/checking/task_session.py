"""A session on a task's cluster. The learner's workbench and the grader's replay are both this class."""

import re
from collections.abc import Mapping, Sequence, Set
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import TYPE_CHECKING

from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.answers import may_work_elsewhere
from k8scourse.checking.guard import AnswerGuard
from k8scourse.checking.objects import manifest_objects, object_title, pod_spec
from k8scourse.checking.rules.exemptions import command_violations
from k8scourse.checking.rules.footprint import Footprint, Violation
from k8scourse.checking.rules.writes import ObjectWrites
from k8scourse.checking.starting_state import BrokenTaskError, run_steps, starting_state, write_starting_files
from k8scourse.host.workspace.base import plain_text
from k8scourse.kube.apiserver.storage import object_key
from k8scourse.kube.kubectl.output import Output, format_note
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.shell.filesystem import encode
from k8scourse.kube.shell.kernel import FailureNote
from k8scourse.kube.shell.machine import ProgramResult
from k8scourse.kube.shell.process_record import ProcessRecord
from k8scourse.session.actions import Action
from k8scourse.session.files import FilesState
from k8scourse.session.session import MAX_ACTION_STEPS, Session, Step, note
from k8scourse.tasks.model import Task
from k8scourse.tasks.part_groups import PartGroup, part_groups_of
from k8scourse.tasks.restrictions import Restrictions, combined
from k8scourse.tasks.variants import Variant

if TYPE_CHECKING:
    from k8scourse.kube.terminal.session import TerminalSession

_ONLY_SHOWS = re.compile(r"kubectl (get|describe|rollout history) (?!.*-w)[\w ,./=-]*")
_REPLACE_NOTE = (
    "This field cannot be changed in an existing object. "
    "`kubectl replace --force -f FILE` deletes the objects in a file and creates them again."
)
_REBUILD_NOTE = (
    "This field cannot be changed in an existing object. Check shows how to rebuild the shop from your files."
)
_CLAIM_NOTE = "Do that only while a claim is Pending. A bound claim can lose its data, and stays while a Pod uses it."


@dataclass(frozen=True, eq=False)
class CommandRecord:
    """A command that has ended.

    Attributes:
        start: The index of its first action.
        end: The index after its last action.
        text: Its lines, without backslashes that continue one.
        result: Its exit code, its errors and the API server's responses.
        used_files: The files that it tried to apply, build or run, with the text that they had.
        needs_replace: Whether it failed to change an immutable field.
        failed_files: Those of `used_files` whose last use failed.
        backups: The files into which it only saved objects as they are in the cluster.
        texts_read: The contents of all files that it read, for whatever purpose.
    """

    start: int
    end: int
    text: str
    result: Output
    used_files: Mapping[str, str]
    needs_replace: bool
    failed_files: Set[str] = frozenset()
    backups: Set[str] = frozenset()
    texts_read: Set[str] = frozenset()

    @property
    def has_failed(self) -> bool:
        """Whether it ended with an error. `grep`, for example, uses its exit code as a result."""
        return _has_failed(self.result)


def _has_failed(result: Output) -> bool:
    return bool(result.stderr and (result.exit_code or result.failures))


@dataclass(frozen=True, eq=False)
class Checkpoint:
    """A session at one moment, as the goals and the rules see it.

    Attributes:
        backend: A fork of the cluster.
        footprint: What the learner has done to it.
        part_groups: The part groups that have begun. There are none if the task has only questions or a Dockerfile.
        finished: The checkpoint at the end of each earlier part group.
        files: The files of a milestone, whose goals look at nothing else.
        actions: The log so far.
    """

    backend: AnswerBackend
    footprint: Footprint
    part_groups: Sequence[PartGroup] = ()
    finished: Sequence[Checkpoint] = ()
    files: Mapping[str, str] = field(default_factory=dict)
    actions: Sequence[Action] = ()

    @cached_property
    def rules(self) -> Restrictions:
        """What any part of the task allows."""
        return combined(self.footprint.instance.restrictions.values())

    @cached_property
    def violations(self) -> list[Violation]:
        """The violations and remarks that are known without running the goals."""
        kinds: list[str] = []
        for group in self.part_groups:
            for part in group.parts:
                kinds += part.kinds
        return command_violations(self.footprint, self.rules, kinds)

    @cached_property
    def created(self) -> list[Object]:
        """The objects that the learner has created and that still exist."""
        return [edit.remaining for edit in self.footprint.edits if edit.is_created and edit.remaining]

    @cached_property
    def extras(self) -> list[Object]:
        """The created objects of other kinds than the task asks for. The goals ignore them."""
        return [obj for obj in self.created if not self._is_asked_for(obj)]

    def _is_asked_for(self, obj: Object) -> bool:
        for group in self.part_groups:
            for part in group.parts:
                if part.kind == "shell" or not part.kinds or obj["kind"] in part.kinds:
                    return True
        return any(entry.matches(obj) for entry in self.rules.allow)


class TaskSession(Session):
    """Runs actions under a task's rules, and moves the task from one part group to the next.

    Args:
        task: The task.
        variant: Its values.
        log: The actions that will be applied, which include any files that a milestone starts with.
        files: The files to start with, if they are not the task's own.
        is_watched: Whether someone reads the terminal. Otherwise it prints no warnings.

    Attributes:
        commands: The learner's commands, oldest first.
        saved_at: The index of the action that last changed each file.
        course_commands: The arguments of each `course` command that has run. Their output is not part of the log.
        last_result: The exit code and the errors of the last command.
        needs_replace: Whether the last command failed to change an immutable field.
        unsimulated: The programs and features that commands lacked and a real computer may have.
        keeps_last_change: Whether to fork the cluster after each change. A caller that needs only the end clears it.

    Raises:
        BrokenTaskError: If the task's own steps fail.
    """

    _GROWING = (*Session._GROWING, "commands", "course_commands", "saved_at", "unsimulated", "_finished_groups")

    def __init__(
        self,
        task: Task,
        variant: Variant,
        log: Sequence[Action] = (),
        files: Mapping[str, str] | None = None,
        *,
        is_watched: bool = True,
    ) -> None:
        self.task = task
        self.variant = variant
        self.instance = task.instance(variant)
        if files is None and task.policy.continues_project:
            files = {action.target: action.text for action in log if action.kind == "carry"} or None
        if files is not None:
            self.instance = replace(self.instance, files=files)
        self.course_commands: list[list[str]] = []
        self.commands: list[CommandRecord] = []
        self.saved_at: dict[str, int] = {}
        self.last_result = Output()
        self.needs_replace = False
        self.unsimulated: list[str] = []
        self.keeps_last_change = True
        self._is_watched = is_watched
        self._start = starting_state(task, self.instance)
        self._backend = self._start.fork()
        self._part_groups = part_groups_of(task, self.instance)
        self._finished_groups: list[Checkpoint] = []
        self._guard = AnswerGuard(
            self._backend, self._part_groups[0].restrictions if self._part_groups else Restrictions()
        )

        cluster = self._backend.cluster
        terminal = self._new_terminal()
        super().__init__(cluster, write_starting_files(task, self.instance, cluster), terminal)
        self.image_tag = self.instance.image_tag
        if task.project:
            # The shop's first start is no outage, and the goals have their own visitors.
            cluster.control.set_visitors(None)
        self._open()
        if task.project and is_watched:
            cluster.control.set_visitors(cluster.view.config.visitors)
        self._texts = self.files.texts()
        self._activity_at_last_change = self.activity()
        self._state_at_last_change = super()._state()
        # Only carried files can earn points before the first change, so a replay seldom needs this fork.
        if is_watched or task.project:
            self._remember_change()

    def fork(self) -> TaskSession:
        """Return an independent session in the same state, which nobody watches. A running command is left behind."""
        clone = self._clone()
        clone._fork_cluster()
        clone.terminal = clone._new_terminal()
        clone.terminal.copy_settings(self.terminal)
        clone.files = self.files.fork(clone.cluster.workspace)
        clone._command = None
        clone._is_watched = False
        clone.keeps_last_change = False
        return clone

    def _fork_cluster(self) -> None:
        self._backend = self._backend.fork()
        self.cluster = self._backend.cluster
        self._guard = self._guard.fork(self._backend)

    def _take_place_of(self, other: Session, files: FilesState) -> None:
        """Stay on the snapshot's cluster, because the backend and the guard keep records of their own about it."""
        self.terminal = self._new_terminal()
        self.files = self.files.for_state(files, self.cluster.workspace)
        # Its identity is a part of `signature`, whose counters can reach the same values again with other work.
        self._last_change = copy(self._last_change)

    def stop_counting_visitors(self) -> None:
        """Spare the visitors' requests from now on, unless a goal counts them. They take a third of a trial's time."""
        if not any(goal.counts_requests for goal in self.instance.goals):
            self._backend.stop_counting_visitors()

    def fork_backend(self) -> AnswerBackend:
        """Return a fork of the present cluster, on which a goal's steps can run."""
        backend = self._backend.fork()
        backend.learners_keys = frozenset(edit.key for edit in self.edits() if edit.is_created)
        return backend

    @property
    def violations(self) -> list[Violation]:
        """The rules that were broken when the last command ended."""
        return [violation for violation in self._last_change.violations if violation.costs_points]

    @property
    def signature(self) -> object:
        """A value that changes when the goals may have a different result, other than by time alone."""
        if self.task.project:
            return self, self.activity(), self.files.version
        return self.cluster.revision, self.activity(), self.files.version, self._last_change

    def checkpoints(self) -> list[Checkpoint]:
        """Return the present state, preceded by the state after the last change if only time has passed since then.

        The better of the two counts, so that watching, reading and thinking never cost points.
        """
        if self.task.project and self._last_change.files != self.files.texts():
            self._remember_change()
        if self.task.project or not self._part_groups:
            return [self._last_change]
        if self.activity() != self._activity_at_last_change or (self._command is not None and self._is_on_node):
            return [self._checkpoint()]
        if super()._state() == self._state_at_last_change or self.task.is_checked_on_new_cluster:
            return [self._last_change]
        return [self._last_change, self._checkpoint()]

    def step_of(self, violation: Violation) -> Step | None:
        """Return the command that broke a rule, if it can be undone."""
        return next((step for step in self.changes if step.start == violation.step), None)

    def edits(self) -> list[ObjectWrites]:
        """Return the objects that have been written or deleted in the terminal."""
        return self._guard.tracker.edits()

    def authored(self) -> list[Object]:
        """Return the objects that were created in the terminal, or last written there from a file."""
        from_files = {command.start for command in self.commands if command.used_files}
        edits = [edit for edit in self.edits() if edit.is_created or edit.writes[-1].step in from_files]
        return [edit.remaining for edit in edits if edit.remaining]

    def changes_outside(self, *paths: str) -> list[tuple[str, str]]:
        """Return the objects that were last changed without one of the files, with the command.

        What no file could describe is left out: a controller's dependents, and workloads that only try something.
        """
        commands = {command.start: command for command in self.commands}
        tests = list(filter(pod_spec, self._last_change.footprint.unnamed))
        changes = []
        for edit in self._guard.tracker.edits():
            obj = edit.remaining
            command = commands.get(edit.writes[-1].step)
            is_reverted = edit.original is not None and not any(edit.own_changes())
            if obj is None or command is None or is_reverted or obj in tests or controller_of(obj):
                continue
            if command.used_files.keys().isdisjoint(paths):
                changes.append((object_title(obj), command.text.partition("\n")[0]))
        return changes

    # Commands

    def _new_terminal(self) -> TerminalSession:
        programs = {**self._guard.programs, "course": self._note_course_command}
        return self._backend.cluster.terminal(guard=self._guard, programs=programs)

    def _open(self) -> None:
        self.cluster.limit_steps(MAX_ACTION_STEPS)
        for command in self.instance.opening:
            # A replay needs only the commands whose effect the goals can see.
            if not self._is_watched and (not self._part_groups or _ONLY_SHOWS.fullmatch(command)):
                continue
            self.print(f"{self.terminal.prompt}{command}")
            self.print(self.terminal.feed(command))
        self.terminal.take_result()
        self._take_processes()
        # What is assumed about the starting state is not about the learner's work. A click on a Pod still shows it.
        for text in self.terminal.take_notes():
            if isinstance(text, FailureNote):
                self.print(note(format_note(text)))
        self.started_at = self.cluster.now

    def _note_course_command(self, words: list[str]) -> ProgramResult:
        self.course_commands.append(words)
        return ProgramResult()

    def _perform(self, action: Action, index: int) -> str:
        if self._command is not None:
            self._guard.tracker.step = self._command.start
        version = self.files.version
        output = super()._perform(action, index)
        if self.files.version != version:
            previous = self._texts
            self._texts = self.files.texts()
            self.saved_at |= {path: index for path, text in self._texts.items() if text != previous.get(path)}
        return output

    def _record(self, command: Step, result: Output, processes: Sequence[ProcessRecord]) -> None:
        lines = [action.text for action in self.actions[command.start : command.end] if action.kind == "line"]
        text = re.sub(r" ?\\\n\s*", " ", "\n".join(lines)).strip()
        if not text or text.startswith("#"):
            return
        used_files = {}
        failed_files: set[str] = set()
        backups: set[str] = set()
        for process in processes:
            if process.submits or process.runs:
                files = self._own_files(process)
                used_files |= files
                # A script goes on after an error, and may end with a command whose exit code is a result.
                has_failed = _has_failed(result) if process.runs else process.exit_code
                failed_files = failed_files.union(files) if has_failed else failed_files.difference(files)
            if process.shown:
                backups.update(path.removeprefix("/") for path in process.output_files)
        backups -= {path.removeprefix("/") for process in processes for path in process.files}
        read = {content for process in processes for content in process.files.values()}
        self.commands.append(
            CommandRecord(
                command.start, command.end, text, result, used_files, self.needs_replace, failed_files, backups, read
            )
        )

    def _own_files(self, process: ProcessRecord) -> dict[str, str]:
        """Return the files of the editor that a process has read, with the text that they had then."""
        files = {}
        for path, content in process.files.items():
            if (name := path.removeprefix("/")) in self._texts:
                with suppress(UnicodeError):
                    files[name] = plain_text(encode(content))
        return files

    def _state(self) -> object:
        return super()._state(), len(self._guard.denied), self._guard.program_runs

    def _finish_command(self, command: Step, processes: Sequence[ProcessRecord]) -> str:
        result = self.last_result = self.terminal.take_result()
        if may_work_elsewhere(result.missing, result.is_unknown_command, command.title):
            self.unsimulated.append(result.missing)
        self.needs_replace = self._guard.has_immutable_rejection
        self._guard.has_immutable_rejection = False
        self._record(command, result, processes)
        messages = [_REPLACE_NOTE] if self.needs_replace else []
        if self.needs_replace and "PersistentVolumeClaim" in result.stderr:
            messages.append(_CLAIM_NOTE)
        if self.needs_replace and self.task.policy.continues_project:
            messages = [_REBUILD_NOTE]
        # On a node, editing a file can change the cluster without any request.
        has_changed = self.activity() != self._activity_at_last_change or self._is_on_node
        if self._part_groups and has_changed and (self.keeps_last_change or len(self._part_groups) > 1):
            known = self._warnings()
            self._remember_change()
            messages += [warning for warning in self._warnings() if warning not in known]
            messages += self._advance_group()
        return "".join(map(note, messages))

    def _warnings(self) -> list[str]:
        """Return what the terminal says about the changes that cost points, or may do so."""
        warnings = []
        for violation in self._last_change.violations if self._is_watched else ():
            if violation.costs_points:
                warnings.append(f"Warning: {violation.sentence}")
            elif violation.is_unforeseen:
                warnings.append(f"{violation.sentence} In graded work, your instructor decides whether it counts.")
        return warnings

    @property
    def _is_on_node(self) -> bool:
        return "kubeadm" in self.instance.config.get("addons", ())

    def _advance_group(self) -> list[str]:
        """Begin the next part group if the present one is complete, and return what to announce."""
        group, *following = self._part_groups[len(self._finished_groups) :]
        if not following:
            return []
        if run_steps(self.task, self.instance, self._backend.fork(), do=group.until_do, expect=group.until_expect):
            return []
        between = self.instance.do[group.end : following[0].start]
        if failures := run_steps(self.task, self.instance, self._backend, do=between):
            raise BrokenTaskError(f"{self.task.id}: {failures[0].expected}: {failures[0].found}")
        self._finished_groups.append(self._last_change)
        self._guard.restrictions = following[0].restrictions
        self._remember_change()
        return [group.announcement]

    # Checkpoints

    def activity(self) -> object:
        """Return a value that differs after the learner has written to the cluster or built an image."""
        return self._guard.activity, self.cluster.view.images_revision

    @cached_property
    def _last_change(self) -> Checkpoint:
        return self._checkpoint()

    def _remember_change(self) -> None:
        self._last_change = self._checkpoint()
        self._activity_at_last_change = self.activity()
        self._state_at_last_change = super()._state()

    def _checkpoint(self) -> Checkpoint:
        before = self._start.cluster
        if not self._part_groups:
            # The terminal is only for exploring, so nothing that happens in it counts.
            return Checkpoint(self._start, Footprint(self.instance, (), before, before))
        starter: list[Object] = []
        for part in self.task.parts:
            if part.kind == "manifest":
                starter += manifest_objects(self.instance.starter.get(part.name, ""))
        backend = self._backend.fork()
        test_pods = {object_key("pods", namespace, name) for name, namespace in self.instance.test_pods}
        footprint = Footprint(
            self.instance,
            starter,
            before,
            backend.cluster,
            edits=[edit for edit in self.edits() if edit.key not in test_pods],
            etcd_keys=list(self._guard.tracker.changed_etcd_keys()),
            denied_requests=list(self._guard.denied.values()),
        )
        finished = tuple(self._finished_groups)
        files = self.files.texts() if self.task.project else {}
        return Checkpoint(
            backend, footprint, self._part_groups[: len(finished) + 1], finished, files, tuple(self.actions)
        )
