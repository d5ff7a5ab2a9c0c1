"""A session on a task's cluster. The learner's workbench and the grader's replay are both this class."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from k8scourse.course.checking.answer_cluster import AnswerBackend
from k8scourse.course.checking.answer_shell import WAIT_TIMEOUT, AnswerGuard
from k8scourse.course.checking.answers import may_work_elsewhere
from k8scourse.course.checking.opening import write_starting_files
from k8scourse.course.checking.side_effects import (
    WriteTracker,
    editable_objects,
    object_id,
    object_title,
    replaced_references,
    starter_objects,
)
from k8scourse.course.checking.starting_state import BrokenTaskError, prepare, run_steps
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.restrictions import ETCD, RAFT, Restrictions
from k8scourse.course.tasks.stages import Stage, stages_of
from k8scourse.course.tasks.variants import Variant
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.machine import ProgramResult
from k8scourse.session.actions import Action
from k8scourse.session.session import MAX_ACTION_STEPS, Session, Step, note

_OPENING = -1
"""The step of the commands that open a task."""

_USES_FILES = re.compile(r"\b(apply|create|replace)\b")


class Violation(NamedTuple):
    """A broken rule, and the step that broke it if that can be undone."""

    text: str
    step: Step | None


@dataclass(frozen=True, slots=True, eq=False)
class Snapshot:
    """What the goals need to know about a session at one moment.

    Attributes:
        backend: A fork of the cluster.
        stage: The stage that the learner is in.
        violations: The rules that are broken.
        objects: For each part, the objects that the learner has written and that still exist, as they wrote them.
        extras: Objects that the learner created although the task asks for other kinds, such as a test Pod.
        unnamed_pods: Other Pods that the learner created and the task does not name. They may be test Pods too.
    """

    backend: AnswerBackend
    stage: Stage
    violations: tuple[Violation, ...]
    objects: Mapping[str, Sequence[Object]]
    extras: tuple[Object, ...]
    unnamed_pods: tuple[Object, ...]

    def without_unnamed_pods(self) -> Snapshot:
        """Return a snapshot in which the unnamed Pods count as test Pods."""
        objects = {part: [obj for obj in own if obj not in self.unnamed_pods] for part, own in self.objects.items()}
        return replace(self, objects=objects, extras=(*self.extras, *self.unnamed_pods), unnamed_pods=())


class TaskSession(Session):
    """Runs actions under a task's rules, and moves the task from one stage to the next.

    Args:
        task: The task.
        variant: Its values.
        log: The actions that will be applied. They say whether the task starts bare or with carried files.
        files: The files to start with, if they are not the task's own.

    Attributes:
        course_commands: The arguments of each `course` command that has run. Their output is not part of the log.
        unsimulated: The first program or feature that a command lacked and a real computer may have, or "".

    Raises:
        BrokenTaskError: If the task's own steps fail.
    """

    def __init__(
        self, task: Task, variant: Variant, log: Sequence[Action] = (), files: Mapping[str, str] | None = None
    ) -> None:
        self._task = task
        instance = task.instance(variant)
        if files is None and task.project:
            files = {action.target: action.text for action in log if action.kind == "carry"} or None
        self._instance = instance = instance if files is None else replace(instance, files=files)
        self._backend = prepare(task, variant)
        cluster = self._backend.cluster
        self._stages = stages_of(task, instance)
        self._trackers = [WriteTracker(cluster).__enter__()]
        self._finished_stages: list[Snapshot] = []
        self._guard = AnswerGuard(self._backend, self._restrictions, self._trackers[-1])
        self.course_commands: list[list[str]] = []
        self.unsimulated = ""
        programs = {"course": self._note_course_command}
        programs |= {name: self._guard.programs[name] for name in (ETCD, RAFT) if name in self._restrictions.apis}
        terminal = cluster.terminal(guard=self._guard, programs=programs, wait_timeout=WAIT_TIMEOUT)
        super().__init__(cluster, write_starting_files(task, instance, cluster), terminal)
        if not (log and log[0].kind == "bare"):
            self._open()
        self._applied = self.files.texts()
        self._violations: tuple[Violation, ...] = ()
        self._activity = self._guard.activity
        self._last_change = self._snapshot() if self._stages else None
        self._state_at_last_change = super()._state()

    @property
    def violations(self) -> tuple[Violation, ...]:
        """The rules that were broken when the last command ended."""
        return self._violations

    @property
    def signature(self) -> object:
        """A value that changes when the goals may have a different result, other than by time alone."""
        return self.cluster.revision, self._guard.activity, self.files.version, self._last_change

    def snapshots(self) -> list[Snapshot]:
        """Return the present state, preceded by the state after the last change if only time has passed since then.

        The better of the two counts, so that watching, reading and thinking never cost points.
        """
        if self._last_change is None:
            return []
        if self._guard.activity != self._activity or (self._command is not None and self._is_on_node):
            return [self._snapshot()]
        if super()._state() == self._state_at_last_change or self._task.is_checked_on_new_cluster:
            return [self._last_change]
        return [self._last_change, self._snapshot()]

    def unapplied_files(self) -> list[str]:
        """Return the manifests that were changed after they were last sent to the cluster."""
        texts = self.files.texts()
        manifests = (path for path in texts if path.endswith((".yaml", ".yml")))
        return [path for path in manifests if texts[path].strip() and texts[path] != self._applied.get(path)]

    def changes_outside(self, *paths: str) -> list[tuple[str, str]]:
        """Return the objects, other than Pods, that were last changed without one of the files, with the command."""
        commands = {step.start: step.title for step in self.changes}
        return [
            (object_title(obj), commands[step])
            for obj, step, _ in self._trackers[-1].written()
            if obj["kind"] != "Pod"
            and step in commands
            and not any(_sends_file(commands[step], path) for path in paths)
        ]

    # Commands

    def _open(self) -> None:
        self._trackers[-1].step = _OPENING
        self.cluster.limit_steps(MAX_ACTION_STEPS)
        for command in self._instance.opening:
            self.print(f"{self.terminal.prompt}{command}")
            self.print(self.terminal.feed(command))
        self.terminal.take_missing()
        self.started_at = self.cluster.now

    def _note_course_command(self, words: list[str]) -> ProgramResult:
        self.course_commands.append(words)
        return ProgramResult()

    def _perform(self, action: Action, index: int) -> str:
        if self._command is not None:
            self._trackers[-1].step = self._command.start
        return super()._perform(action, index)

    def _state(self) -> object:
        return super()._state(), len(self._guard.violations), self._guard.program_runs

    def _finish_command(self, command: Step) -> str:
        messages: list[str] = []
        missing, is_unknown_command = self.terminal.take_missing()
        if not self.unsimulated and may_work_elsewhere(missing, is_unknown_command, command.title):
            self.unsimulated = missing
        if not self.terminal.exit_code:
            self._applied |= {
                path: text for path, text in self.files.texts().items() if _sends_file(command.title, path)
            }
        if self._guard.take_immutable_rejection():
            messages.append(
                "This field cannot be changed in an existing object. "
                "`kubectl replace --force -f FILE` deletes the objects in a file and creates them again."
            )
        # On a node, editing a file can change the cluster without any request.
        if self._stages and (self._guard.activity != self._activity or self._is_on_node):
            messages += self._record_change()
        return "".join(map(note, messages))

    def _record_change(self) -> list[str]:
        """Take a snapshot, and return the messages about newly broken rules and about a new stage."""
        snapshot = self._snapshot()
        known = {violation.text for violation in self._violations}
        messages = [f"Warning: {broken.text}" for broken in snapshot.violations if broken.text not in known]
        stage = snapshot.stage
        if stage is not self._stages[-1] and self._is_complete(stage):
            self._begin_next_stage(snapshot)
            messages.append(stage.announcement)
            snapshot = self._snapshot()
        self._violations = snapshot.violations
        self._last_change = snapshot
        self._activity = self._guard.activity
        self._state_at_last_change = super()._state()
        return messages

    @property
    def _is_on_node(self) -> bool:
        return "kubeadm" in self._instance.config.get("addons", ())

    # Stages

    @property
    def _stage(self) -> Stage:
        return self._stages[len(self._finished_stages)]

    @property
    def _restrictions(self) -> Restrictions:
        return self._stage.restrictions if self._stages else Restrictions()

    def _is_complete(self, stage: Stage) -> bool:
        fork = self._backend.fork()
        return not run_steps(self._task, self._instance, fork, do=stage.until_do, expect=stage.until_expect)

    def _begin_next_stage(self, finished: Snapshot) -> None:
        self._trackers[-1].__exit__()
        self._finished_stages.append(finished)
        between = self._instance.do[finished.stage.end : self._stage.start]
        if failures := run_steps(self._task, self._instance, self._backend, do=between):
            raise BrokenTaskError(f"{self._task.id}: {failures[0].expected}: {failures[0].found}")
        self._trackers.append(WriteTracker(self.cluster).__enter__())
        self._guard.tracker = self._trackers[-1]
        self._guard.restrictions = self._restrictions

    def _snapshot(self) -> Snapshot:
        stage = self._stage
        written = list(self._trackers[-1].written())
        objects = [obj for obj, _, _ in written]
        extras = [obj for obj, _, is_new in written if is_new and not _asks_for(stage, obj)]
        own = {part.name: [obj for obj in objects if obj not in extras] for part in stage.parts}
        for part in stage.parts:
            if part.subject == "objects":
                latest = self._trackers[-1].written(with_collected=True)
                own[part.name] = [obj for obj, _, _ in latest if not part.kinds or obj["kind"] in part.kinds]
        earlier = self._finished_stages[-1].objects if self._finished_stages else {}
        new_pods = [obj for obj, _, is_new in written if is_new and obj["kind"] == "Pod" and obj not in extras]
        unnamed_pods = tuple(pod for pod in new_pods if not self._instance.names(pod["metadata"]["name"]))
        violations = self._broken_rules(objects)
        return Snapshot(self._backend.fork(), stage, violations, {**earlier, **own}, tuple(extras), unnamed_pods)

    def _broken_rules(self, objects: Iterable[Object]) -> tuple[Violation, ...]:
        stage, tracker = self._stage, self._trackers[-1]
        allowed = stage.restrictions.may_change
        manifests = [part for part in stage.parts if part.kind == "manifest"]
        starter = [obj for part in manifests for obj in starter_objects(self._instance.starter.get(part.name, ""))]
        steps = {step.start: step for step in self.changes}
        last_steps = {object_id(obj): step for obj, step, _ in tracker.written()}
        by_id = {object_id(obj): obj for obj in objects}
        effects = [
            effect._replace(step=last_steps[effect.source])
            for original in starter
            if object_id(original) in by_id
            for effect in replaced_references([original], [by_id[object_id(original)]], allowed)
        ]
        creatable = [kind for part in stage.parts for kind in part.kinds]
        effects += tracker.side_effects([*allowed, *editable_objects(starter, allowed)], creatable)
        effects += tracker.altered_workloads(starter, stage.restrictions)
        violations = [
            *(self._finished_stages[-1].violations if self._finished_stages else ()),
            *(Violation(text, steps.get(step)) for step, text in self._guard.violations),
            *(Violation(effect.sentence, steps.get(effect.step)) for effect in effects),
        ]
        return tuple({violation.text: violation for violation in reversed(violations)}.values())[::-1]


def _asks_for(stage: Stage, obj: Object) -> bool:
    """Return whether a new object can be part of a solution."""
    metadata = obj["metadata"]
    reference = obj["kind"], metadata.get("namespace", ""), metadata["name"]
    return any(not part.kinds or part.kind == "shell" or obj["kind"] in part.kinds for part in stage.parts) or any(
        allowed.matches(*reference) for allowed in stage.restrictions.may_change
    )


def _sends_file(command: str, path: str) -> bool:
    """Return whether a command line appears to send a manifest, or its whole folder, to the cluster."""
    names = (re.escape(posixpath.basename(path)), re.escape(posixpath.dirname(path) or ".") + "/?")
    return bool(_USES_FILES.search(command) and re.search(rf"[ =/]({'|'.join(names)})( |;|$)", command))
