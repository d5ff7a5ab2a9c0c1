"""Stops the loops of a user's shell that would keep the simulator busy, or let days pass while they retry."""

import math

from k8scourse.kube.shell.events import Events, Write
from k8scourse.kube.shell.limits import REQUEST_STEPS, BlockedLoopError, ScriptLimitError
from k8scourse.kube.shell.machine import SECOND
from k8scourse.kube.shell.state import ShellState

_MIN_PERIOD = SECOND // 10
_MIN_LOAD_PERIOD = SECOND // 2
"""Faster requests from a Pod are meant as load, and not as something to watch."""
_MAX_ENDLESS_ITERATIONS = 5
_MAX_UNCHANGED_ITERATIONS = 150
"""A loop with a real condition may be retrying until one of many backends responds."""
_MAX_BURST = 200
"""The iterations with requests and without a pause, in a loop that is not known to end within the step limit."""
_MAX_FAILED_WAITING = 3600 * SECOND
"""A loop that retries after each timeout is a wait without one, and could skip days before Ctrl-C reaches it."""
_STILL_RETRYING = "the simulator stopped this loop after an hour of timeouts. A real shell would go on retrying."
_TOO_MANY = "the simulator cannot send this many requests at once. For a sample, use `for i in $(seq 100)`."
_ADD_SLEEP = "an endless loop this fast exceeds the simulator's limits. To repeat a command, add `sleep 1` to the loop."
_FOR_LOAD = (
    "Requests that you type here do not count as load. For load, make the loop the command of a Pod:\n"
    "  kubectl run load --image=busybox:1.36 -- sh -c 'while true; do wget -qO- http://SERVICE; done'"
)


class LoopMonitor:
    """Follows the iterations of one loop. *is_endless* is whether its text shows that it never ends."""

    def __init__(self, shell: ShellState, *, is_endless: bool) -> None:
        self._shell = shell
        self._is_endless = is_endless
        self._earlier_requests = shell.kernel.requests
        self._earlier_waiting = shell.kernel.failed_waiting
        self._state: object = None
        self._busy_iterations = 0
        self._has_advised = False
        self._counted_requests = shell.kernel.requests
        self._burst = 0

    def after_iteration(self, duration: int) -> Events:
        """Count an iteration of *duration* nanoseconds. Raises ScriptLimitError if the loop must not go on."""
        shell = self._shell
        if not self._is_endless and shell.kernel.failed_waiting - self._earlier_waiting >= _MAX_FAILED_WAITING:
            raise BlockedLoopError(_STILL_RETRYING)
        sends_requests = shell.kernel.requests > self._earlier_requests
        may_be_load = self._is_endless and sends_requests and shell.machine.is_container
        min_period = _MIN_LOAD_PERIOD if may_be_load else _MIN_PERIOD
        is_busy = duration < min_period if self._is_endless else not duration and not self._has_progressed()
        self._busy_iterations = self._busy_iterations + 1 if is_busy else 0
        if self._busy_iterations >= (_MAX_ENDLESS_ITERATIONS if self._is_endless else _MAX_UNCHANGED_ITERATIONS):
            raise ScriptLimitError(f"{_ADD_SLEEP}\n{_FOR_LOAD}" if sends_requests else _ADD_SLEEP)
        if may_be_load and shell.machine.has_terminal and not (is_busy or self._has_advised):
            self._has_advised = True
            yield Write(f"{_FOR_LOAD}\n", is_error=True)
        self.limit_requests(duration)

    def limit_requests(self, duration: int, remaining: float = math.inf) -> None:
        """Count an iteration's requests. Raises ScriptLimitError if *remaining* more like it are too many."""
        sent = self._shell.kernel.requests - self._counted_requests
        self._counted_requests += sent
        self._burst = self._burst + 1 if sent and duration < _MIN_PERIOD else 0
        if self._burst > _MAX_BURST and remaining * sent * REQUEST_STEPS > self._shell.machine.budget.remaining:
            raise ScriptLimitError(f"{_TOO_MANY}\n{_FOR_LOAD}")

    def _has_progressed(self) -> bool:
        machine = self._shell.machine
        previous = self._state
        self._state = (dict(machine.variables), len(machine.input), len(self._shell.parameters))
        return self._state != previous
