"""Limits on the work and memory of a shell script, which may come from an untrusted source."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from k8scourse.errors import K8sCourseError

MAX_STEPS = 50_000
MAX_TEXT = 4_000_000
"""The maximum number of characters in a word, a file, a pipe or the output of a script, unless the cluster is large."""
MAX_DEPTH = 24
"""The maximum nesting depth of functions, scripts and substitutions."""
REQUEST_STEPS = 25
"""The cost of a request that is traced through the cluster's network."""
_STEPS_BETWEEN_PAUSES = 5000
_CHARACTERS_PER_STEP = 1000
_DATA_SHARE = 0.9
"""If data has used more of the steps than this, no loop is to blame."""
_LONG_TEXT = MAX_TEXT // 4
"""The usual steps suffice for several programs to process a text of this size."""


class ScriptLimitError(K8sCourseError):
    """A script exceeded a limit. The script cannot handle this error."""


class BlockedLoopError(ScriptLimitError):
    """A loop waits for something that does not happen. This ends its command line or its job, as Ctrl-C would."""


class Budget:
    """The remaining steps of a script. A command costs one step, and so do 1,000 characters of data.

    Attributes:
        listing_size: Returns how many characters a listing of the cluster may have. Above MAX_TEXT, it is the limit.
    """

    def __init__(self, steps: int = MAX_STEPS) -> None:
        self._steps = steps
        self.listing_size: Callable[[], int] = lambda: 0
        self.reset()

    def spend(self, steps: float = 1) -> None:
        """Charge *steps*. Raises ScriptLimitError if too few remain."""
        self.remaining -= steps
        if self.remaining >= 0:
            return
        if self._data_steps > _DATA_SHARE * (self._steps - self.remaining):
            raise ScriptLimitError("the data is too large for the simulator's limit; process less data at a time")
        raise ScriptLimitError("step limit exceeded; check for an infinite loop")

    def spend_on_data(self, steps: float) -> None:
        """Charge *steps* that are due to an amount of text, and not to a number of commands."""
        self._data_steps += steps
        self.spend(steps)

    def allocate(self, size: int) -> None:
        """Deduct the cost of a string of *size* characters. Raises ScriptLimitError."""
        if size > _LONG_TEXT:
            self.check_size(size)
            # Data gets cheaper only for a line that has a large listing, so that an endless loop still ends soon.
            self._discount = max(self._discount, min(size / _LONG_TEXT, self._look_up_max_text() / MAX_TEXT))
        self.spend_on_data(size / _CHARACTERS_PER_STEP / self._discount)

    def check_size(self, size: float) -> None:
        """Raise ScriptLimitError if a string of *size* characters is too large."""
        if size > self._max_text and size > self._look_up_max_text():
            raise ScriptLimitError(f"size limit of {self._max_text:,} characters exceeded; process less data at a time")

    def _look_up_max_text(self) -> int:
        self._max_text = max(self._max_text, self.listing_size())
        return self._max_text

    @contextmanager
    def applied(self) -> Iterator[None]:
        """Make `check_size` and `join` use this budget's limit. The block must not yield to other scripts."""
        token = _applied.set(self)
        try:
            yield
        finally:
            _applied.reset(token)

    def take_pause(self) -> bool:
        """Return whether a pause is due, and if so, count from here to the next one."""
        if self._last_pause - self.remaining < _STEPS_BETWEEN_PAUSES:
            return False
        self._last_pause = self.remaining
        return True

    def reset(self) -> None:
        """Start the budget of the next command line."""
        self.remaining: float = self._steps
        self._last_pause: float = self._steps
        self._max_text = MAX_TEXT
        self._discount: float = 1
        self._data_steps: float = 0


_applied: ContextVar[Budget] = ContextVar("budget")
_USUAL = Budget()


def check_size(size: float, budget: Budget | None = None) -> None:
    """Raise ScriptLimitError if a string of *size* characters is too large for *budget*, by default the applied one."""
    if size > MAX_TEXT:
        (budget or _applied.get(_USUAL)).check_size(size)


def join(parts: Iterable[str], separator: str = "", budget: Budget | None = None) -> str:
    """Join strings, raising ScriptLimitError before the result gets too large."""
    collected: list[str] = []
    size = 0
    for part in parts:
        size += len(part) + len(separator)
        check_size(size, budget)
        collected.append(part)
    return separator.join(collected)
