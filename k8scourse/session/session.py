"""Applies actions to a cluster, its files and its terminal."""

import posixpath
import shlex
from collections.abc import Iterable, Sequence
from copy import copy
from dataclasses import dataclass, field
from datetime import timedelta
from enum import Enum
from typing import TYPE_CHECKING, ClassVar, NamedTuple, Self

from k8scourse.kube.kubectl.output import format_note
from k8scourse.kube.machinery.lookalikes import lookalike_in_command
from k8scourse.kube.shell.process_record import ProcessRecord, ShownField
from k8scourse.session.actions import Action, ActionError, extend
from k8scourse.session.files import FilesState, TrackedFiles

if TYPE_CHECKING:
    from k8scourse.api import Cluster
    from k8scourse.host.workspace import Workspace
    from k8scourse.kube.terminal.session import TerminalSession, TerminalState

_VALUES_FILES = ("values.yaml", "values.yml")
MAX_SCROLLBACK = 20_000
"""The number of characters of terminal content that are kept."""

MAX_ACTION_STEPS = 20_000
"""The simulation steps that one action may take, which is enough to start about 2,000 Pods."""
MAX_SESSION_STEPS = 300_000
_WAIT_CHUNK = 60
"""The seconds of a long wait that count as one action for the step limit."""

_NOTE_STYLE = "\x1b[33m{}\x1b[0m\n"
"""Sets the course's own messages apart from the output of commands."""


class FileUse(Enum):
    """What a command does with a file. The value is the label of the editor's button."""

    NONE = ""
    APPLY = "Apply"
    BUILD = "Build"
    PREVIEW = "Preview"
    RUN = "Run"


@dataclass(slots=True)
class Step:
    """A command with all its input: the unit of Undo.

    Attributes:
        start: The index of its first action.
        end: The index after its last action.
        title: A description, such as the command line.
        typed_files: The files that received the text that was typed for it, as with `vi` or a here-document.
        replaced_texts: The earlier text of the files that it has overwritten or removed.
    """

    start: int
    end: int
    title: str
    typed_files: tuple[str, ...] = ()
    replaced_texts: dict[str, str] = field(default_factory=dict)


class Snapshot(NamedTuple):
    """A session between two commands. Its `session` is on a fork of the cluster, and works only after `resumed`."""

    session: Session
    terminal: TerminalState
    files: FilesState

    @property
    def length(self) -> int:
        """The number of actions that have led to it."""
        return len(self.session.actions)

    def leads_to(self, log: Sequence[Action]) -> bool:
        """Return whether *log* begins with those actions."""
        return self.session.actions == log[: self.length]


class Session:
    """A cluster with a terminal and files. The same actions on the same starting state give the same result.

    Args:
        cluster: The cluster, in its starting state.
        files: The paths of the files to show in the editor.
        terminal: The terminal, if it is not the cluster's ordinary one.
        workspace: The terminal's files, if they are not the cluster's.

    Attributes:
        actions: The log so far.
        changes: The steps that changed the cluster, the shell or a file, oldest first. Typing is no step.
        typing_commands: The commands that have `typed_files`. Those that did nothing else are not in `changes`.
        successful_lines: The lines of the commands that have ended with exit code 0, oldest first.
        choices: The chosen option of each question.
        shown: The parts of objects that commands have put out.
        scrollback: The most recent terminal content.
        max_action_steps: The simulation steps that one action may take.
        first_step: The number of simulation steps before the first action.
        image_tag: What Build calls an image. If it is empty, the image is named after its folder.
    """

    _GROWING: ClassVar[tuple[str, ...]] = ("actions", "changes", "typing_commands", "choices", "successful_lines")
    """The collections that a session changes in place."""

    def __init__(
        self,
        cluster: Cluster,
        files: Iterable[str] = (),
        terminal: TerminalSession | None = None,
        workspace: Workspace | None = None,
    ) -> None:
        self.cluster = cluster
        self._own_workspace = workspace
        self.terminal = terminal or cluster.terminal()
        self.files = TrackedFiles(self.workspace, files)
        self.actions: list[Action] = []
        self.changes: list[Step] = []
        self.typing_commands: list[Step] = []
        self.successful_lines: list[str] = []
        self.choices: dict[str, str] = {}
        self.shown: frozenset[ShownField] = frozenset()
        self.scrollback = ""
        self._logged_scrollback = ""
        self.max_action_steps = MAX_ACTION_STEPS
        self.image_tag = ""
        self.started_at = cluster.now
        self.first_step = cluster.view.steps
        self._command: Step | None = None
        self._state_before_command: object = None
        self._command_has_effect = False
        self._last_command: Step | None = None

    @property
    def workspace(self) -> Workspace:
        """The files of the editor and the terminal."""
        return self._own_workspace or self.cluster.workspace

    @property
    def keeps_files_private(self) -> bool:
        """Whether no download or report has the text of the files, so that nothing in them needs to be masked."""
        return False

    def apply(self, action: Action) -> str:
        """Perform an action, add it to the log, and return the text to print.

        Raises:
            ActionError: If the session has used up its simulation steps.
            StepLimitError: If the action takes too many steps. The session cannot be used afterward.
        """
        index = extend(self.actions, action)
        if action.kind == "line" and self._command is None:
            self._command = Step(index, index, action.text.strip())
            self._state_before_command = self._state()
            self._command_has_effect = False
            self.files.recent.clear()
        elif action.kind == "note":
            self._join_course_writes(index)
        before = self._state_without_files()
        with self.files.tracking():
            output = self._perform(action, index)
        # The output of a write is an error message, so notes wait for the next action.
        if action.kind != "write" and (notes := self.terminal.take_notes()):
            output = _line(output) + "".join(note(format_note(text)) for text in notes)
        if (command := self._command) is not None:
            command.end = len(self.actions)
            self._command_has_effect |= action.kind != "wait" and self._state_without_files() != before
            if self._state() != self._state_before_command and command not in self.changes[-1:]:
                self.changes.append(command)
            if self.terminal.idle:
                self._command = None
                self._last_command = command
                command.replaced_texts = self.files.replaced_texts()
                self._notice_typing(command)
                if self.terminal.exit_code == 0:
                    self.successful_lines += [one.text for one in self.actions[command.start :] if one.kind == "line"]
                output = _line(output) + self._finish_command(command, self._take_processes())
        self._print_logged(output)
        return output

    def _notice_typing(self, command: Step) -> None:
        """Record the files that now have lines of a command's input. If that is all it did, it is no step."""
        inputs = [one.text for one in self.actions[command.start + 1 : command.end] if one.kind in ("line", "edit")]
        lines = {line for text in inputs for line in text.splitlines() if line.strip()}
        if not (lines and self.files.recent):
            return
        changed = self.files.recent_texts()
        command.typed_files = tuple(path for path, text in changed.items() if not lines.isdisjoint(text.splitlines()))
        if command.typed_files:
            self.typing_commands.append(command)
        is_only_typing = len(command.typed_files) == len(self.files.recent) and not self._command_has_effect
        if is_only_typing and command in self.changes[-1:]:
            self.changes.pop()

    def _join_course_writes(self, note_index: int) -> None:
        """Make one step of a command such as `course import`, the files that the course saved for it, and its note."""
        command = self._last_command
        between = self.actions[command.end : note_index] if command else []
        if command and between and all(one.kind == "write" for one in between):
            self.changes = [step for step in self.changes if step.start < command.start]
            self.changes.append(Step(command.start, note_index + 1, command.title))

    def print(self, text: str) -> None:
        """Add text to the scrollback. It is not a part of the log, so it does not outlast an Undo."""
        self.scrollback = (self.scrollback + _line(text))[-MAX_SCROLLBACK:]

    def keep_scrollback(self) -> None:
        """Make the text that has been printed so far a part of the starting state."""
        self._logged_scrollback = self.scrollback

    def _print_logged(self, text: str) -> None:
        self.print(text)
        self._logged_scrollback = (self._logged_scrollback + _line(text))[-MAX_SCROLLBACK:]

    def begins_step(self, action: Action) -> bool:
        """Return whether Undo may return to the state before *action*, if that is applied next."""
        return self._command is None and action.kind == "line"

    @property
    def is_between_commands(self) -> bool:
        """Whether no command is running, not even in the background, so that a snapshot can be taken."""
        return self._command is None and self.terminal.is_between_commands

    def snapshot(self) -> Snapshot:
        """Return the present state, for `resumed`. The session must be between commands."""
        saved = self._clone()
        saved._fork_cluster()
        saved.scrollback = self._logged_scrollback
        return Snapshot(saved, self.terminal.state(), self.files.state())

    def resumed(self, snapshot: Snapshot) -> Session:
        """Return a session in the state of a snapshot that has the same starting state. This uses up both."""
        self.terminal.end_commands()
        session = snapshot.session
        session._take_place_of(self, snapshot.files)
        session.terminal.resume(snapshot.terminal)
        return session

    def _clone(self) -> Self:
        """Return a session with its own records, which shares the cluster, the terminal and the files."""
        clone = copy(self)
        for name in self._GROWING:
            setattr(clone, name, copy(getattr(self, name)))
        return clone

    def _fork_cluster(self) -> None:
        self.cluster = self.cluster.fork()

    def _take_place_of(self, other: Session, files: FilesState) -> None:
        """Move from a snapshot's cluster to that of *other*, which keeps its identity and its workspace."""
        self.files = other.files.returned_to(files)
        other.cluster.restore(self.cluster)
        self.cluster = other.cluster
        self.terminal = other.terminal

    def forget_history(self, files: Iterable[str]) -> None:
        """Make the present state the starting state, with an empty log."""
        self.files = TrackedFiles(self.workspace, files)
        self.actions = []
        self.changes = []
        self.typing_commands = []
        self._last_command = None
        self.successful_lines = []
        self.first_step = self.cluster.view.steps
        self._command = None
        self.keep_scrollback()

    def file_command(self, path: str) -> tuple[FileUse, str]:
        """Return what a file is for, and the command line that uses it, if there is one."""
        if package := self._package_of(path):
            command, folder = package
            return FileUse.PREVIEW, shlex.join([*command, self.relative_path(folder)])
        if path.endswith(_VALUES_FILES):
            return FileUse.NONE, ""
        path = self.relative_path(path)
        folder, name = posixpath.split(path)
        if name.endswith((".yaml", ".yml")):
            return FileUse.APPLY, shlex.join(["kubectl", "apply", "-f", path])
        if name == "Dockerfile":
            tag = self.image_tag or posixpath.basename(folder).strip(".") or "app"
            return FileUse.BUILD, shlex.join(["docker", "build", "-t", tag, folder or "."])
        return (FileUse.RUN, shlex.join(["bash", path])) if name.endswith(".sh") else (FileUse.NONE, "")

    def relative_path(self, path: str) -> str:
        """Return a path in the workspace as seen from the terminal's directory."""
        return posixpath.relpath(self.shell_path(path), self.terminal.directory)

    def shell_path(self, path: str) -> str:
        """Return the absolute path at which the terminal sees a path in the workspace."""
        return posixpath.join(self.workspace.shell_directory, path.lstrip("/"))

    def is_manifest(self, path: str) -> bool:
        """Return whether a YAML file should have complete objects, unlike a patch, a template or values."""
        return self._package_of(path) is None and not path.endswith(_VALUES_FILES)

    def _package_of(self, path: str) -> tuple[tuple[str, ...], str] | None:
        """Return the command that renders the kustomization or chart to which a file belongs, and its folder."""
        folder = posixpath.dirname(path)
        chart = folder.removesuffix("templates").rstrip("/")
        for marker, command, root in (
            ("kustomization.yaml", ("kubectl", "kustomize"), folder),
            ("Chart.yaml", ("helm", "template"), chart),
        ):
            if self.workspace.kind(posixpath.join(root, marker)):
                return command, root
        return None

    def _state(self) -> object:
        """Return a value that differs after a command that can be undone."""
        return self._state_without_files(), self.files.version

    def _state_without_files(self) -> object:
        cluster = self.cluster
        return cluster.revision, cluster.now, cluster.view.side_state, self.terminal.settings

    def _take_processes(self) -> list[ProcessRecord]:
        processes = self.terminal.take_processes()
        self.shown = self.shown.union(*(process.shown for process in processes if not process.output_files))
        return processes

    def _finish_command(self, command: Step, processes: Sequence[ProcessRecord]) -> str:
        """Return text to print after a command has ended."""
        return ""

    def _perform(self, action: Action, index: int) -> str:
        terminal = self.terminal
        self._renew_limit()
        match action.kind:
            case "line":
                self._print_logged(f"{terminal.prompt}{action.text}\n")
                lookalike = terminal.idle and lookalike_in_command(action.text)
                output = terminal.feed(action.text)
                return _line(output) + note(f"In this command, {lookalike}.") if lookalike else output
            case "poll":
                return self._poll(action.seconds)
            case "interrupt":
                return terminal.interrupt()
            case "eof":
                return terminal.eof()
            case "edit" | "cancel":
                return terminal.save(action.text if action.kind == "edit" else None)
            case "write":
                return self._write(action)
            case "wait":
                self._wait(action.seconds)
            case "choose":
                self.choices[action.target] = action.text
            case "note":
                return note(action.text)
        return ""

    def check_steps(self) -> None:
        """Raise ActionError if the session has used up its simulation steps."""
        limit = MAX_SESSION_STEPS * self.cluster.view.work_factor
        if self.cluster.view.steps - self.first_step > limit:
            raise ActionError(f"the actions take more than {limit} simulation steps")

    def _renew_limit(self) -> None:
        self.check_steps()
        self.cluster.limit_steps(self.max_action_steps * self.cluster.view.work_factor)

    def _poll(self, seconds: int) -> str:
        output = ""
        for _ in range(seconds):
            if not self.terminal.running:
                break
            self._renew_limit()
            output = (_line(output) + self.terminal.poll())[-MAX_SCROLLBACK:]
        return output

    def _wait(self, seconds: int) -> None:
        for start in range(0, seconds, _WAIT_CHUNK):
            self._renew_limit()
            self.cluster.run(timedelta(seconds=min(_WAIT_CHUNK, seconds - start)))

    def _write(self, action: Action) -> str:
        workspace = self.workspace
        changed_by_command = dict(self.files.recent)
        try:
            workspace.makedirs(workspace.parent(action.target))
            workspace.write_text(action.target, action.text)
        except OSError as error:
            return note(f"Cannot save {action.target}: {error.strerror}")
        self.files.recent = changed_by_command
        return ""


def note(text: str) -> str:
    """Format a message of the course for the terminal."""
    return _NOTE_STYLE.format(text.rstrip("\n"))


def _line(text: str) -> str:
    return text and text.removesuffix("\n") + "\n"
