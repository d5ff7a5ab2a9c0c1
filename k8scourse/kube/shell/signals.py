"""How a container's main process reacts to SIGTERM.

The kernel delivers a signal to process 1 of a PID namespace only if that process has installed a handler
(pid_namespaces(7)). Servers and init programs have one. Shells without a trap and utilities such as sleep do not.
"""

import re
from collections.abc import Sequence

from k8scourse.kube.shell import network_programs
from k8scourse.kube.shell.commands import ProcessExit, is_bare_shell, process_steps, replay_budget
from k8scourse.kube.shell.kernel import Kernel
from k8scourse.kube.shell.machine import Machine
from k8scourse.kube.shell.programs import UTILITIES

_WITHOUT_HANDLER = frozenset({"", *UTILITIES, *network_programs.PROGRAMS, "dd", "stress"})
"""The programs that leave SIGTERM at its default action. The empty name stands for a shell."""


def exit_after_sigterm(
    argv: Sequence[str], machine: Machine, deadline: int, handled: ProcessExit, *, is_init: bool
) -> ProcessExit | None:
    """Return how the signal at `machine.sigterm_at` ends the process *argv*.

    Args:
        argv: The container's command line.
        machine: The environment in which the process started.
        deadline: The end of the grace period, in nanoseconds since the start.
        handled: The result for a process that exits at once. Programs that are not simulated are assumed to do so.
        is_init: Whether the process is process 1 of its PID namespace.

    Returns:
        The exit, or None if the process is still running at the deadline.
    """
    if is_bare_shell(argv):
        return None
    kernel = Kernel(fast_forward=True)
    machine.budget = replay_budget(deadline)
    for step in process_steps(argv, machine, kernel):
        is_trapped = kernel.sigterm_trap is not None or kernel.is_sigterm_delivered
        if step.at > deadline or (not is_trapped and (step.endless or step.at > machine.sigterm_at)):
            break
        if step.code is not None:
            return ProcessExit(step.code, step.at)
    else:
        # The rest of the script is unknown, and may still install a handler or replace the shell.
        is_script = len(argv) < 3 or not re.fullmatch(r"-\w*c", argv[-2])
        if machine.has_unknown_effects and (is_script or re.search(r"\b(exec|trap)\b", argv[-1])):
            return handled
    if kernel.sigterm_trap is not None or (is_init and kernel.main_program in _WITHOUT_HANDLER):
        return None
    return handled
