"""Saves a log of actions in a file that is only ever appended to.

Each line is a JSON list: its sequence number, followed by an action or by a change to the log. Writers need no lock,
which a browser could not provide. If two of them use the same number, every reader accepts only the first line, and
the second writer notices this and tries again.
"""

import hashlib
import json
import math
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from k8scourse.session.actions import MAX_ACTIONS, Action, ActionError, extend, merged

Record = list[Any]
Watcher = Callable[[Record, "ActionLog"], None]

START_OVER: Record = ["start over"]
RESUME: Record = ["resume"]
"""Returns to the log that the last `START_OVER` replaced."""
REDO: Record = ["set", "redo", True]
"""Follows the records that have restored the log from before the last `undo_mark`."""

MAX_HISTORY = 200
_MAX_UNDONE = 200


@dataclass(slots=True)
class Undone:
    """What Redo needs to know about an Undo.

    Attributes:
        actions: The log before it.
        start: The index there of the step that it took back, or None for a Start over.
        new_from: The first index in the present log that has received an action since.
    """

    actions: list[Action]
    start: int | None
    new_from: int = MAX_ACTIONS


def undo_mark(start: int | None) -> Record:
    """Return the record that precedes those of an Undo. Like `REDO`, it is a mere setting to earlier releases."""
    return ["set", "undo", start]


def drop(start: int, end: int) -> Record:
    """Return the record that removes the actions from index *start* up to, but excluding, *end*."""
    return ["drop", start, end]


def setting(name: str, value: Any) -> Record:
    """Return the record that stores a value, which Undo and Start over do not change."""
    return ["set", name, value]


class ActionLog:
    """The current log, the logs that Start over replaced, and named values.

    Args:
        path: The file, which is created on the first write. Without one, the action log exists only in memory.

    Attributes:
        actions: The current log.
        earlier: The logs that Start over replaced, oldest first.
        undone: The Undos that Redo has not taken back, oldest first.
        settings: The latest value of each name. They come from a file, so their types are not guaranteed.
        history: The most recent terminal lines, including those that were undone.
        entered: The number of lines that `history` has ever received.
        damaged: The number of lines that could not be read.
        edition: Increases whenever `actions` changes other than by `extend`.
        error: Why the latest records are only in memory, or "" if everything is in the file.
    """

    def __init__(self, path: Path | None = None) -> None:
        self.path = path
        self.edition = 0
        self.error = ""
        self._unwritten: list[Record] = []
        self._reset()
        self.refresh()

    @classmethod
    def from_bytes(cls, content: bytes, watch: Watcher | None = None) -> ActionLog:
        """Return an action log in memory with the content of a file, which may be damaged or hostile.

        *watch* is called after each valid record, with that record and the action log as it was at that moment.
        """
        action_log = cls()
        action_log._load(content, watch)
        return action_log

    def _reset(self) -> None:
        self.actions: list[Action] = []
        self.earlier: list[list[Action]] = []
        self.undone: list[Undone] = []
        self.settings: dict[str, Any] = {}
        self.history: list[str] = []
        self.entered = 0
        self._events: list[Record] = []  # Unlike `actions`, this only grows. It omits the passing of time.
        self.damaged = 0
        self._count = 0
        self._size = 0
        self._is_torn = False

    def score(self, name: str) -> float:
        """Return the number of points in a setting, or 0 if it has none."""
        value = self.settings.get(name)
        return value if isinstance(value, int | float) and 0 <= value < math.inf else 0

    def lineage(self) -> list[str]:
        """Return a digest for each state through which the action log has gone. The last is that of its present state.

        One action log continues another if it has the other's last digest, also through a merge.
        """
        sources = self.settings.get("merged")
        digests = [source for source in sources if isinstance(source, str)] if isinstance(sources, list) else []
        digest = hashlib.sha256()
        for event in (START_OVER, *self._events):
            digest.update(json.dumps(event).encode())
            digests.append(digest.hexdigest()[:16])
        return digests

    def refresh(self) -> bool:
        """Read the file again if somebody else has changed it, and return whether they have. Raises OSError."""
        if self.path is None or self._unwritten:
            return False
        exists = self.path.exists()
        if self._size == (self.path.stat().st_size if exists else 0):
            return False
        self._load(self.path.read_bytes() if exists else b"")
        return True

    def append(self, record: Record) -> bool:
        """Save a record and apply it. Return False, without applying it, if another writer was first.

        If the file cannot be written, the record is applied, and waits in memory for `retry`.
        """
        if not self._unwritten:
            try:
                return self._write(record)
            except OSError as error:
                self.error = _describe(error)
        self._apply(record)
        self._unwritten.append(record)
        return True

    def retry(self) -> None:
        """Try again to write the records that are only in memory. They follow what other writers have added."""
        if self.path is None or not self._unwritten:
            return
        try:
            on_disk = ActionLog(self.path)
            while self._unwritten:
                # A record can be invalid after another writer's, as when both return to the same earlier log.
                with suppress(ValueError, LookupError):
                    if not on_disk._write(self._unwritten[0]):
                        continue
                del self._unwritten[0]
            self.error = ""
            self._load(self.path.read_bytes())
        except OSError as error:
            self.error = _describe(error) if self._unwritten else ""

    def _write(self, record: Record) -> bool:
        """Do what `append` does, but raise OSError if the file cannot be written."""
        if self.path is not None:
            line = (b"\n" if self._is_torn else b"") + _encode(self._count, record)
            self.path.parent.mkdir(parents=True, exist_ok=True)
            with self.path.open("ab") as file:
                file.write(line)
                file.flush()
                end = file.tell()
            if self.path.stat().st_size != self._size + len(line):
                content = self.path.read_bytes()
                # Lines that readers ignore may precede ours, so only the sequence number shows who was first.
                before, after = (ActionLog.from_bytes(content[:size]) for size in (end - len(line), end))
                self._load(content)
                return after._count > before._count
            self._size += len(line)
            self._is_torn = False
        self._apply(record)
        self._count += 1
        return True

    def _load(self, content: bytes, watch: Watcher | None = None) -> None:
        self._reset()
        self.edition += 1
        self._size = len(content)
        self._is_torn = bool(content) and not content.endswith(b"\n")
        fragments: list[bytes] = []
        for line in filter(bytes.strip, content.split(b"\n")):
            try:
                number, *record = json.loads(line)
                if number >= self._count:
                    self._apply(record)
                    # A damaged number must not make the following lines look like those of a second writer.
                    self._count = min(int(number), self._count + self.damaged) + 1
                    if watch:
                        watch(record, self)
            except ValueError, TypeError, LookupError, RecursionError, OverflowError:
                self.damaged += 1
                fragments.append(line)
            else:
                # A write that failed halfway and was repeated has lost nothing.
                self.damaged -= sum(map(line.startswith, fragments))
                fragments.clear()

    def _apply(self, record: Record) -> None:
        """Raise ValueError, TypeError or LookupError for a malformed record."""
        if record[0] == "set":
            _, name, value = record
            self._set(str(name), value)
            return
        if record == START_OVER:
            if self.undone and self.undone[-1].start is not None:
                self.undone = []
            self.earlier += [self.actions] if self.actions else []
            self.actions = []
        elif record == RESUME:
            self.actions = self.earlier.pop()
        elif record[0] == "drop":
            _, start, end = record
            if not 0 <= start <= end:
                raise ActionError("the range is invalid")
            self.actions = merged([*self.actions[:start], *self.actions[end:]])
        else:
            action = Action.from_json(record)
            index = extend(self.actions, action)
            if self.undone and has_work([action]):
                self.undone[-1].new_from = min(self.undone[-1].new_from, index)
            if action.kind == "line" and action.text.strip():
                self.history = [*self.history[-MAX_HISTORY + 1 :], action.text]
                self.entered += 1
            if has_work([action]):
                self._events.append(record)
            return
        self._events.append(record)
        self.edition += 1

    def _set(self, name: str, value: Any) -> None:
        if name == "redo":
            del self.undone[-1:]
        elif name != "undo":
            self.settings[name] = value
        elif value is None or (type(value) is int and 0 <= value < len(self.actions)):
            self.undone = [*self.undone[-_MAX_UNDONE + 1 :], Undone(list(self.actions), value)]


def merge_logs(local: bytes, other: bytes) -> tuple[bytes, bool]:
    """Combine two action log files of the same task, without losing the actions of either.

    If one continues the other, it is the result. Otherwise, the current log is the one with the higher score, or that
    of *other* if the scores are equal, and Undo leads back to the rest.

    Args:
        local: The content of the file in the working folder.
        other: The content of a file from elsewhere. It may be damaged or hostile.

    Returns:
        The content of the merged file, and whether each side had work that the other lacked.
    """
    if other.startswith(local):
        return other, False
    mine, theirs = ActionLog.from_bytes(local), ActionLog.from_bytes(other)
    my_states, their_states = mine.lineage(), theirs.lineage()
    if their_states[-1] in my_states:
        return local, False
    if my_states[-1] in their_states:
        return other, False
    worse, better = sorted([mine, theirs], key=lambda log: (has_work(log.actions), log.score("earned")))
    records: list[Record] = []
    for log in (*better.earlier, *worse.earlier, worse.actions, better.actions):
        records += [START_OVER, *(action.to_json() for action in log)]
    settings = {**worse.settings, **better.settings, "merged": list(dict.fromkeys(my_states + their_states))}
    records += [setting(name, value) for name, value in settings.items()]
    return b"".join(_encode(number, record) for number, record in enumerate(records)), True


def current_actions(content: bytes) -> list[Action]:
    """Return the current log of an action log file, which may be damaged or hostile."""
    return ActionLog.from_bytes(content).actions


def has_work(actions: Iterable[Action]) -> bool:
    """Return whether a log has more than the passing of time."""
    return any(action.kind not in ("wait", "note") for action in actions)


def continues(log: list[Action], start: list[Action]) -> bool:
    """Return whether *log* begins with *start*, apart from the time that has passed."""
    longer, shorter = ([action for action in actions if action.kind != "wait"] for actions in (log, start))
    return longer[: len(shorter)] == shorter


def _describe(error: OSError) -> str:
    return f"The file of your work cannot be written: {error.strerror or error}."


def _encode(number: int, record: Record) -> bytes:
    return json.dumps([number, *record], separators=(",", ":")).encode() + b"\n"
