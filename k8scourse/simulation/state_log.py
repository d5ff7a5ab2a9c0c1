"""The recent values of something that no object records, each with the moment at which it began."""

from collections.abc import Iterator
from typing import NamedTuple

from k8scourse.simulation.shared_log import SharedLog

MAX_STATES = 100


class Moment(NamedTuple):
    """A place in a cluster's history. Much can happen at one virtual time, so the other fields order that.

    Attributes:
        time: The virtual time in nanoseconds.
        revision: The latest revision.
        decisions: The number of decisions before it, or -1 for the write of that revision itself.
    """

    time: int
    revision: int
    decisions: int = -1


class StateLog[Value]:
    """Keeps at least the last `MAX_STATES` values, which must never be modified."""

    __slots__ = ("_log",)

    def __init__(self, initial: Value) -> None:
        self._log: SharedLog[tuple[Moment, Value]] = SharedLog(limit=MAX_STATES)
        self._log.append((Moment(0, 0), initial))

    @property
    def end(self) -> int:
        """The index of the next value, for use with `changes`."""
        return self._log.end

    def record(self, moment: Moment, value: Value) -> None:
        """Append a value, unless it equals the latest."""
        if value != self.at(None):
            self._log.append((moment, value))

    def at(self, moment: Moment | None) -> Value:
        """Return the value at a moment, or the latest for None. The oldest stands for those that are discarded."""
        for start, value in self._log.backwards():
            if moment is None or start <= moment:
                return value
        return self._log[self._log.first][1]

    def changes(self, first: int) -> Iterator[tuple[Moment, Value, Value]]:
        """Yield each moment from the index *first* onward, with the value before it and the value at its end."""
        first = max(first, self._log.first + 1)
        before = self._log[min(first, self.end) - 1][1]
        for moment, value in dict(self._log.since(first)).items():
            yield moment, before, value
            before = value

    def fork(self) -> StateLog[Value]:
        """Return an independent log with the same values."""
        clone = StateLog(self.at(None))
        clone._log = self._log.fork()
        return clone
