"""Keeps a session and its action log equal: every action is saved, and Undo restores the state of a shorter log."""

import re
from collections.abc import Callable, Iterable, Iterator
from typing import TYPE_CHECKING

from k8scourse.kube.kubectl.output import Output
from k8scourse.session.action_log import RESUME, START_OVER, ActionLog, Record, setting, undo_mark
from k8scourse.session.actions import Action, ActionError, check_limits
from k8scourse.session.edits import EditReceiver
from k8scourse.session.entering import enter
from k8scourse.session.session import Session, Step, note
from k8scourse.session.snapshots import Snapshots
from k8scourse.session.undo import redo_records, redo_title, typed_in_terminal, undo_records
from k8scourse.simulation.engine import StepLimitError

if TYPE_CHECKING:
    from k8scourse.api import Cluster
    from k8scourse.kube.terminal.session import TerminalSession

MAX_RUN_SECONDS = 600
"""The virtual time after which `run` interrupts a command that does not end."""

_MAX_RACES = 5
_STEPS_BETWEEN_ACTIONS = 10_000_000
"""The step limit for other users of a sandbox's cluster, which stops only endless loops."""
STYLE = re.compile(r"\x1b\[\d+m")


def typing(command: str, terminal: TerminalSession) -> Iterator[Action]:
    """Yield the actions of typing lines and waiting for each. Apply each action before taking the next."""
    for line in command.removesuffix("\n").split("\n"):
        yield Action.from_json(["line", line])
        if terminal.running:
            yield Action("poll", seconds=MAX_RUN_SECONDS)
        if terminal.running:
            yield Action("interrupt")


class EventSourcedSession:
    """A starting state and a log of actions.

    Args:
        start: Returns a new session in the starting state. It receives the log that is about to be replayed.
        action_log: Where the log is saved. Its actions are replayed at once.

    Attributes:
        session: The present state. It is replaced whenever the log is replayed.
        notices: Messages about the saved work that the user has not dismissed yet.
        edits: Saves what is typed in a page's editor.
        unrestored: The files that the last `undo` left as they were, because the user had typed in them since.
    """

    def __init__(self, start: Callable[[list[Action]], Session], action_log: ActionLog) -> None:
        self._start = start
        self.action_log = action_log
        self.notices: list[str] = []
        self.edits = EditReceiver(self)
        self.unrestored: list[str] = []
        self._snapshots = Snapshots()
        self._replay()
        if action_log.damaged and action_log.damaged != action_log.settings.get("damaged"):
            self.notices.append("An action in your saved work was damaged and is lost. Everything else was restored.")
            self.remember("damaged", action_log.damaged)

    @property
    def cluster(self) -> Cluster:
        """The cluster in its present state. Changes that are made directly on it are not saved."""
        self.sync()
        return self.session.cluster

    @property
    def undo_title(self) -> str:
        """What `undo` would take back, or "" if there is nothing."""
        if self.session.changes:
            return self.session.changes[-1].title
        return "Start over" if self.action_log.earlier else ""

    @property
    def redo_title(self) -> str:
        """What `redo` would bring back, or "" if there is nothing."""
        undone = self.action_log.undone
        return redo_title(self.session, undone[-1]) if undone else ""

    def run(self, command: str) -> Output:
        """Type a command in the terminal, and wait until it ends or asks for input.

        Args:
            command: One or more lines. A command that runs forever is interrupted after ten virtual minutes.

        Returns:
            What the terminal printed, as `stdout`, and the last exit code.
        """
        self.sync()
        printed = [self.do(action) for action in typing(command, self.session.terminal)]
        text = STYLE.sub("", "".join(printed))
        return Output(stdout=text, terminal=text, exit_code=self.session.terminal.exit_code)

    def write(self, path: str, text: str) -> None:
        """Save a file, as the editor does. The cluster does not change until a command uses the file.

        Args:
            path: A path in the workspace. Missing directories are created.
            text: The new content.

        Raises:
            OSError: If the file cannot be saved.
        """
        if problem := self.do(Action("write", text, path)):
            raise OSError(STYLE.sub("", problem).strip())

    def do(self, action: Action) -> str:
        """Perform and save any action, and return the text to print. An action that exceeds a limit is left out.

        Raises:
            ActionError: If the action is malformed.
        """
        action = Action.from_json(action.to_json())
        self.action_log.retry()
        for _ in range(_MAX_RACES):
            self.sync()
            action, notice = enter(action, self.session, self.action_log)
            if notice:
                self.notices.append(notice)
            try:
                check_limits([*self.action_log.actions, action])
                self.session.check_steps()
            except ActionError as error:
                return note(f"This attempt is full: {error}. Select Start over; the attempt is kept.")
            try:
                output = self._snapshots.apply(self.session, action)
            except StepLimitError, ActionError:
                self._replay()
                return note("That is more work than the simulator can do, so it was undone.")
            except BaseException:
                self._replay()  # The action is not saved, so its partial effects must not remain.
                raise
            if self.session.terminal.has_lost_output:
                self._replay()
                continue
            if self.action_log.append(action.to_json()):
                return output
        self.sync()
        return note("This task is being changed in another window. Try again.")

    def undo(self) -> bool:
        """Take back the last command that changed something, or else the last Start over. Typed text stays.

        Returns:
            Whether there was anything to take back.
        """
        self.sync()
        self.unrestored = []
        if self.session.changes:
            step = self.session.changes[-1]
            self._take_back(step, len(self.session.actions))
            self._back_up_unrestored(step)
        elif self.action_log.earlier:
            self._resume()
        else:
            return False
        return True

    def redo(self) -> bool:
        """Bring back what the last `undo` removed, unless a command has changed something since. Typed text stays.

        Returns:
            Whether there was anything to bring back.
        """
        self.sync()
        if not self.redo_title:
            return False
        undone = self.action_log.undone[-1]
        typed = typed_in_terminal(self.session, undone.new_from)
        self._change(*redo_records(self.session, undone))
        self._keep(typed)
        return True

    def remove(self, step: Step) -> None:
        """Take back one step of the present session, and repeat the actions that followed it."""
        self._take_back(step, step.end)

    def _take_back(self, step: Step, end: int) -> None:
        typed = typed_in_terminal(self.session, step.start)
        self._change(*undo_records(self.session, step, end))
        self._keep(typed)

    def _back_up_unrestored(self, step: Step) -> None:
        """Save the text that an undone command has overwritten, if typing has kept it from coming back."""
        present = self.session.files.texts()
        for path, text in step.replaced_texts.items():
            if present.get(path, text) != text:
                self.unrestored.append(path)
                backup = self.edits.back_up(path, text)
                self.notices.append(f"{path} keeps what you have typed since. Its earlier text is in {backup}.")

    def _keep(self, typed: dict[str, str]) -> None:
        """Save typed text again if its command is gone, or has had another effect in the changed log."""
        present = self.session.files.texts() if typed else {}
        for path, text in typed.items():
            if present.get(path) != text:
                self.do(Action("write", text, path))

    def _resume(self) -> None:
        """Return to the work from before Start over, and keep what has been typed since beside it."""
        typed = self.session.files.edited()
        self._change(undo_mark(None), RESUME)
        earlier = self.session.files.edited()
        for path, text in typed.items():
            if earlier.get(path, text) == text:
                self._keep({path: text})
            else:
                backup = self.edits.back_up(path, text)
                self.notices.append(
                    f"{path} has its earlier text again. The text that it had until now is in {backup}."
                )

    def start_over(self) -> None:
        """Return to the starting state, including the files. `undo` leads back to the work so far."""
        self.sync()
        self._snapshots.set_aside(self.session)
        self._change(START_OVER)

    def replace(self, actions: Iterable[Action]) -> None:
        """Start over with another log."""
        self.sync()
        self._snapshots.set_aside(self.session)
        for record in (START_OVER, *(action.to_json() for action in actions)):
            self.action_log.append(record)
        self.sync()

    def remember(self, name: str, value: object) -> None:
        """Save a JSON value with the log."""
        for _ in range(_MAX_RACES):
            if self.action_log.settings.get(name) == value or self.action_log.append(setting(name, value)):
                return

    def sync(self) -> None:
        """Catch up with what another window has saved."""
        self.action_log.refresh()
        if self.action_log.edition == self._edition:
            return
        known = self.session.actions
        saved = self.action_log.actions
        # Usually the other window has only let time pass or added actions, which needs no replay.
        last = len(known) - 1
        if not known or len(saved) < len(known) or saved[:last] != known[:last]:
            self._replay()
        elif saved[last] == known[last]:
            self._continue(saved[len(known) :])
        elif saved[last].kind == known[last].kind and saved[last].seconds > known[last].seconds:
            more = saved[last]._replace(seconds=saved[last].seconds - known[last].seconds)
            self._continue([more, *saved[len(known) :]])
        else:
            self._replay()

    def _continue(self, actions: list[Action]) -> None:
        self._edition = self.action_log.edition
        try:
            for action in actions:
                self._snapshots.apply(self.session, action)
        except StepLimitError, ActionError:
            self._replay()
        if self.session.terminal.has_lost_output:
            self._replay()

    def _change(self, first: Record, *others: Record) -> None:
        # If another window was first, the records are about a log that no longer exists.
        if self.action_log.append(first):
            for record in others:
                any(self.action_log.append(record) for _ in range(_MAX_RACES))
        self._replay()

    def _replay(self) -> None:
        while (failed := self._first_failure()) is not None:
            self.notices.append("An action in your saved work could not be repeated. Your work continues before it.")
            # The whole log stays available, for a version of the simulator that can replay it.
            kept = self.action_log.actions[:failed]
            for record in (START_OVER, *(action.to_json() for action in kept)):
                self.action_log.append(record)
        self._edition = self.action_log.edition

    def _first_failure(self) -> int | None:
        """Replay the log from the nearest snapshot or from the start, and return the index of an action that fails."""
        log = self.action_log.actions
        snapshot = self._snapshots.pop_nearest(log)
        if snapshot and not self.session.terminal.has_lost_output:
            self.session = self.session.resumed(snapshot)
            failed = self._snapshots.replay(self.session, log)
            if not self.session.terminal.has_lost_output:
                return failed
        self._snapshots.forget_current()
        self.session = self._start(log)
        self.session.keep_scrollback()
        return self._snapshots.replay(self.session, log)


class Sandbox(EventSourcedSession):
    """A recording on an existing cluster, which other code may also change. Such a change becomes the new start.

    Args:
        cluster: The cluster. It keeps its identity when actions are undone.
        files: The paths of the files to show in the editor.
    """

    def __init__(self, cluster: Cluster, files: Iterable[str] = ()) -> None:
        self._cluster = cluster
        self._files = list(files)
        self._origin = cluster.fork()
        self._scrollback = ""
        self._has_session = False
        super().__init__(self._new_session, ActionLog())
        self._seen = self._state()

    def do(self, action: Action) -> str:
        try:
            return super().do(action)
        finally:
            self._release()

    def add_file(self, path: str) -> None:
        """Show another file in the editor. Like any change from outside, that becomes the new start."""
        self.sync()
        if path not in self._files:
            self._start_here(path)

    def sync(self) -> None:
        if self._state() != self._seen:
            self._start_here()
        super().sync()

    def _start_here(self, *new_files: str) -> None:
        self._origin = self._cluster.fork()
        self._files = list(dict.fromkeys([*self.session.files.texts(), *new_files]))
        self._scrollback = self.session.scrollback
        self.action_log = ActionLog()
        self._snapshots = Snapshots()
        self._edition = self.action_log.edition
        self.session.forget_history(self._files)
        self._seen = self._state()

    def _replay(self) -> None:
        super()._replay()
        self._release()

    def _release(self) -> None:
        """Leave the cluster to other code, without the limit for one action."""
        self._cluster.limit_steps(_STEPS_BETWEEN_ACTIONS)
        self._seen = self._state()

    def _state(self) -> object:
        cluster = self._cluster
        return cluster.revision, cluster.now, cluster.view.side_state, self.session.files.texts()

    def _new_session(self, _actions: list[Action]) -> Session:
        if self._has_session:
            self.session.files.restore()
            self._cluster.restore(self._origin)
        self._has_session = True
        session = self._create_session()
        session.scrollback = self._scrollback
        return session

    def _create_session(self) -> Session:
        session = Session(self._cluster, self._files)
        session.terminal.count_steps = lambda: self._cluster.view.steps
        return session
