"""Keeps a few earlier states of a session, so that Undo repeats only the actions after the nearest one.

They are only a cache of the log. None is taken inside a command or while a background job runs, because the shell runs
those as generators, which cannot be forked. A port-forward is the exception, since it often stays open all the time. It
only waits, so the terminal can stand in for it, until it ends by itself. The log is then replayed from its start.
"""

from collections.abc import Sequence

from k8scourse.host.workspace import MemoryWorkspace
from k8scourse.session.actions import Action
from k8scourse.session.session import Session, Snapshot

MAX_SNAPSHOTS = 6
"""How many are kept of one log. As many again are kept of the log that Start over has replaced."""

_ACTION_COST = 50
"""What an action is assumed to cost besides its simulation steps, in such steps."""
_SLOW_COMMAND_COST = 1000


class Snapshots:
    """Applies actions to a session, and takes a snapshot before each step that Undo could take back."""

    def __init__(self) -> None:
        self._current: list[Snapshot] = []
        self._replaced: list[Snapshot] = []
        self._latest: tuple[Session, object] | None = None
        """The session, and its state after the last action."""
        self._follows_log = True

    def apply(self, session: Session, action: Action) -> str:
        """Do what `Session.apply` does."""
        self._notice_other_changes()
        if session.begins_step(action):
            self._take(session)
        self._latest = None
        output = session.apply(action)
        self._latest = session, _state(session)
        return output

    def set_aside(self, session: Session) -> None:
        """Keep the present state and the snapshots before it through a Start over, which Undo can take back."""
        self._notice_other_changes()
        if session.actions:
            self._take(session)
            self._replaced = self._current
            self._current = []

    def pop_nearest(self, log: Sequence[Action]) -> Snapshot | None:
        """Remove and return the latest state through which *log* goes. Forget those through which it does not go."""
        self._notice_other_changes()
        usable = [snapshot for snapshot in (*self._current, *self._replaced) if snapshot.leads_to(log)]
        by_length = {snapshot.length: snapshot for snapshot in usable}
        self._current = [by_length[length] for length in sorted(by_length)][-MAX_SNAPSHOTS:]
        if not self._current:
            return None
        nearest = self._current.pop()
        self._replaced = [snapshot for snapshot in self._replaced if snapshot is not nearest]
        return nearest

    def forget_current(self) -> None:
        """Drop the snapshots of the present log, before it is replayed from its start."""
        self._current = []

    def replay(self, session: Session, log: Sequence[Action]) -> int | None:
        """Apply the actions of *log* that a new or resumed session lacks, and return the index of one that fails.

        Undo begins at the end, so this takes a snapshot only when half of the rest is done, and after a slow command.
        """
        self._latest = None
        self._follows_log = True
        if 0 < len(session.actions) < len(log):
            self._take(session)  # It replaces the one from which the session was resumed.
        due = (len(session.actions) + len(log) + 1) // 2
        cost_before_step = _cost(session)
        for index in range(len(session.actions), len(log)):
            if session.begins_step(log[index]):
                if index >= due or _cost(session) - cost_before_step > _SLOW_COMMAND_COST:
                    self._take(session)
                    due = (index + len(log) + 1) // 2
                cost_before_step = _cost(session)
            try:
                session.apply(log[index])
            except Exception:  # noqa: BLE001 - whatever the cause, the learner must be able to open their work
                return index
        self._latest = session, _state(session)
        return None

    def _notice_other_changes(self) -> None:
        """Do without snapshots until the next replay if the session was changed by anything but an action."""
        if self._latest is None:
            return
        session, expected_state = self._latest
        if _state(session) != expected_state:
            self._current.clear()
            self._replaced.clear()
            self._follows_log = False

    def _take(self, session: Session) -> None:
        if not (self._follows_log and session.is_between_commands) or session.terminal.has_lost_output:
            return
        # Undo never returns to the start of a command that has changed nothing. But later typing can be merged into
        # the last `write`, and then only a state from before that `write` is of use.
        last_change = session.changes[-1].start if session.changes else -1
        version = session.files.version
        while self._current and self._current[-1].length > last_change and self._current[-1].files.version == version:
            self._discard(-1)
        self._current.append(session.snapshot())
        if len(self._current) > MAX_SNAPSHOTS:
            self._discard(min(range(MAX_SNAPSHOTS), key=self._worth))

    def _discard(self, index: int) -> None:
        snapshot = self._current.pop(index)
        if not any(snapshot is other for other in self._replaced):
            snapshot.session.cluster.control.discard()

    def _worth(self, index: int) -> float:
        """Return the work that a snapshot saves, divided by the number of Undos that it takes to reach it."""
        session = self._current[index].session
        latest = self._current[-1].session
        start = _cost(self._current[index - 1].session) if index else session.first_step
        end = _cost(self._current[index + 1].session)
        distance = len(latest.changes) - len(self._current[index + 1].session.changes) + 1
        return (end - start) / max(distance, 1)


def _cost(session: Session) -> int:
    """Return an estimate of the work that has led to a state."""
    return session.cluster.view.steps + _ACTION_COST * len(session.actions)


def _state(session: Session) -> object:
    """Return a value that differs after a change to the cluster or its files."""
    cluster = session.cluster
    view = cluster.view
    workspace = session.workspace
    files = workspace.version if isinstance(workspace, MemoryWorkspace) else None
    history = view.store, cluster.revision, cluster.now, view.journal.end
    return history, view.side_state, files, session.terminal.settings
