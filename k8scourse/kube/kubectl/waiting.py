"""How a command waits for the cluster: until its own timeout or the simulator's limit, with chances to press Ctrl-C."""

from collections.abc import Callable, Generator
from typing import TypeVar

from k8scourse.kube.kubectl.errors import StillWaitingError
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.machinery.duration import format_duration
from k8scourse.kube.shell.events import Event, Pause

_Result = TypeVar("_Result")
Waiting = Generator[Event, None, _Result]
"""A part of a command that lets time pass, and then returns a result."""

MAX_WAIT = 600 * SECOND
"""How long a command without a timeout waits. A real kubectl waits for a week, or forever."""
_STEPS_BETWEEN_PAUSES = 500
_MAX_STEPS = 20_000
"""The simulation steps that one wait may take in a terminal, whose commands are repeated by each replay."""


class Waiter:
    """The time that one command may spend waiting.

    Args:
        session: The command.
        timeout: The user's timeout in nanoseconds, or None to wait for `MAX_WAIT`.

    Attributes:
        end: The time at which the waiting ends.
    """

    def __init__(self, session: Session, timeout: int | None) -> None:
        self._session = session
        self._has_timeout = timeout is not None
        self._start = session.clock.now
        self._first_step = session.clock.steps
        self._next_pause = self._first_step + _STEPS_BETWEEN_PAUSES
        self.end = self._start + (MAX_WAIT if timeout is None else timeout)

    def note_progress(self, next_within: int = 0) -> None:
        """Count the limit from now. *next_within* is the time in which more must happen, if that is known."""
        if not self._has_timeout:
            self.end = self._session.clock.now + max(MAX_WAIT, next_within)

    def until(self, holds: Callable[[], bool], awaited: Callable[[], str]) -> Waiting[bool]:
        """Wait until the stored objects satisfy *holds*, and return False if the user's timeout expires first.

        *awaited* completes the sentence "A real kubectl would still be waiting for ...". Raises StillWaitingError.
        """
        if (yield from self.advance(holds, awaited)):
            return True
        self.check_limit(awaited)
        return False

    def check_limit(self, awaited: Callable[[], str]) -> None:
        """Raise StillWaitingError if the time is over, and it was not the user who chose it."""
        if not self._has_timeout and self._session.clock.now >= self.end:
            has_flag = self._session.flag("timeout") is not None
            raise self._stop(awaited(), "To wait longer, add --timeout." if has_flag else "")

    def advance(
        self, holds: Callable[[], bool], awaited: Callable[[], str], *, to: int | None = None, reads_clock: bool = False
    ) -> Waiting[bool]:
        """Let time pass until *holds* is true, at most *to* a time or to the end, and return whether it is true.

        It is called only after writes, unless it *reads_clock*.
        """
        clock = self._session.clock
        checked_revision = None
        is_true = False

        def must_stop() -> bool:
            nonlocal checked_revision, is_true
            if reads_clock or clock.revision != checked_revision:
                checked_revision = clock.revision
                is_true = holds()
            return is_true or clock.steps >= self._next_pause

        while True:
            start = clock.now
            clock.run_until(must_stop, max((to or self.end) - start, 0))
            self._session.console.waited += clock.now - start
            if is_true or clock.now >= (to or self.end):
                return is_true
            if clock.steps >= self._next_pause:
                yield from self._pause(awaited)

    def _pause(self, awaited: Callable[[], str]) -> Waiting[None]:
        clock = self._session.clock
        if self._session.console.is_terminal and clock.steps - self._first_step > _MAX_STEPS * clock.work_factor:
            raise self._stop(awaited(), "Too much happens in this cluster to simulate a longer wait.")
        self._next_pause = clock.steps + _STEPS_BETWEEN_PAUSES
        # The logs of tasks expect that a wait of the usual length ends within its own line.
        yield from Pause(is_optional=not self._has_timeout or clock.now - self._start <= MAX_WAIT).send()

    def _stop(self, awaited: str, advice: str) -> StillWaitingError:
        self._session.console.is_blocked = True
        waited = format_duration((self._session.clock.now - self._start) // SECOND * SECOND)
        stopped = f"the simulator stopped this command after {waited}. What it has done so far stays."
        return StillWaitingError(f"{stopped}\nA real kubectl would still be waiting for {awaited}. {advice}".rstrip())
