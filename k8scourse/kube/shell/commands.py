"""Simulation of a process: its duration, exit code, output and file changes.

Well-known commands and shell scripts built from them are interpreted (interpreter.py). Any other process keeps running
without output.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import dropwhile, islice
from typing import NamedTuple

from k8scourse.kube.shell.assumed import Assumed, Kind
from k8scourse.kube.shell.builtins import SHELLS
from k8scourse.kube.shell.events import InfiniteLoop, Wait, Write
from k8scourse.kube.shell.filesystem import NOT_FOUND, FileSystem, printable
from k8scourse.kube.shell.interpreter import Shell
from k8scourse.kube.shell.kernel import Kernel
from k8scourse.kube.shell.limits import MAX_STEPS, Budget, ScriptLimitError
from k8scourse.kube.shell.machine import FOREVER, SECOND, Machine
from k8scourse.kube.shell.tree import Directory
from k8scourse.kube.shell.updates import PendingUpdates
from k8scourse.kube.shell.words import EndlessScriptError, ShellSyntaxError, UnsupportedScriptError

_STEPS_PER_SECOND, _MAX_REPLAY_STEPS = 50, 1_000_000
"""A process gets more steps the longer it has been running, up to a maximum."""
_EXPLORED_STEPS = 30


class ProcessStep(NamedTuple):
    """An event in a process's execution."""

    at: int
    """Nanoseconds since the process started."""
    output: str = ""
    is_error: bool = False
    root: Directory | None = None
    """The new file tree, if it changed."""
    code: int | None = None
    endless: bool = False
    """Whether the process enters an infinite loop."""
    previous: Directory | None = None
    """The tree that the process itself turned into `root`. It includes the earlier updates by others."""


class ProcessExit(NamedTuple):
    """How and when a process exits."""

    code: int
    """The exit code."""
    after: int = 0
    """The running time in nanoseconds."""
    reason: str = ""
    """The termination reason, if the exit code does not determine it."""


@dataclass(slots=True)
class ProcessHistory:
    """The output and file changes of a process up to a point in time."""

    lines: list[tuple[int, str]] = field(default_factory=list)
    """The output, as (nanoseconds since start, text including newlines)."""
    files: FileSystem = field(default_factory=FileSystem)
    """The contents of all files at that time."""
    versions: list[tuple[int, Directory]] = field(default_factory=list)
    """The file tree after each change, with the nanoseconds since start."""
    followed: list[tuple[str, str]] = field(default_factory=list)
    """The path and initial text of each file that the process follows."""
    steps: int = 0
    """The number of events so far, which is a measure of the work to compute this history."""
    next_change: int | None = None
    """The time of the next file change in nanoseconds since start, or None."""
    edits: list[tuple[Directory, Directory]] = field(default_factory=list)
    """The trees before and after each series of the process's own changes. Updates by others lie between them."""
    last_write: int = 0
    """The time of its latest own change, in nanoseconds since start."""
    updated_paths: Collection[str] = ()
    """The paths that others have changed."""

    @property
    def own_changes(self) -> dict[str, str | None]:
        """What the process itself has written, in the format of `FileSystem.changes_since`."""
        changes: dict[str, str | None] = {}
        for before, after in self.edits:
            changes |= FileSystem(root=after).changes_since(FileSystem(root=before))
        return changes


def is_bare_shell(argv: Sequence[str]) -> bool:
    """Whether *argv* is a shell that reads commands from its input."""
    return len(argv) == 1 and argv[0].rpartition("/")[2] in SHELLS


def predict_exit(argv: Sequence[str], machine: Machine | None = None) -> ProcessExit | None:
    """Return how the process *argv* exits, or None if it keeps running."""
    # Use a copy so that the prediction does not modify the process's environment.
    for step in process_steps(argv, (machine or Machine()).copy(), Kernel(fast_forward=True)):
        if step.endless:
            return None
        if step.code is not None:
            # An exit time of FOREVER or later means that it never exits.
            return ProcessExit(step.code, step.at) if step.at < FOREVER else None
    return None


def explore_loop(argv: Sequence[str], machine: Machine) -> None:
    """Run the first iterations of an infinite loop, at which `predict_exit` stops, to add to `machine.assumed`."""
    steps = process_steps(argv, machine.copy(), Kernel(fast_forward=True))
    for _ in islice(dropwhile(lambda step: not step.endless, steps), _EXPLORED_STEPS):
        pass


def send_requests(argv: Sequence[str], machine: Machine, elapsed: int) -> None:
    """Let `machine.network` see each different request of the first *elapsed* nanoseconds, without the repetitions."""
    clone = machine.copy()
    clone.budget = replay_budget(elapsed)
    for step in process_steps(argv, clone, Kernel(fast_forward=True)):
        if step.at > elapsed:
            return


def replay_budget(elapsed: int) -> Budget:
    """Return the steps that a process may use in its first *elapsed* nanoseconds."""
    return Budget(min(MAX_STEPS + elapsed // SECOND * _STEPS_PER_SECOND, _MAX_REPLAY_STEPS))


def history(argv: Sequence[str], machine: Machine, elapsed: int, *, looks_ahead: bool = False) -> ProcessHistory:
    """Return the output and files of the process *argv* after *elapsed* nanoseconds.

    `next_change` is set only with *looks_ahead*, which can take long for a process that waits in a loop.
    """
    clone = machine.copy()
    clone.budget = replay_budget(elapsed)
    found = ProcessHistory(files=machine.files.copy())
    endless = False
    reached = 0
    kernel = Kernel()
    kernel.horizon = elapsed
    for step in process_steps(argv, clone, kernel):
        reached = step.at
        # In an infinite loop, treat every future step as a potential change.
        endless = endless or step.endless
        if step.at > elapsed and not looks_ahead:
            break
        if step.at > elapsed:
            found.next_change = step.at if step.root or endless else found.next_change
            if found.next_change is not None or step.code is not None:
                break
            continue
        found.steps += 1
        if step.output:
            found.lines.append((step.at, step.output))
        if step.root:
            found.files.root = step.root
            found.versions.append((step.at, step.root))
        if step.root and step.previous and step.root is not step.previous:
            found.last_write = step.at
            continues = found.edits and found.edits[-1][1] is step.previous
            found.edits.append((found.edits.pop()[0] if continues else step.previous, step.root))
    found.updated_paths = kernel.updates.paths
    if reached <= elapsed:
        found.followed = clone.followed
    return found


class ExecResult(NamedTuple):
    """The result of executing a command in a container."""

    code: int
    output: str = ""
    duration: int = 0
    """The running time in nanoseconds."""
    errors: str = ""
    """The standard error output."""
    uses_network: bool = False
    """Whether the command uses the network, so that its result can change with the cluster."""
    assumed: tuple[Assumed, ...] = ()
    """What was not simulated."""
    reads_clock: bool = False
    """Whether the result can change as time passes."""
    changes_files: bool = False

    @property
    def text(self) -> str:
        """Standard output followed by standard error."""
        return self.output + self.errors


def exec_command(argv: Sequence[str], machine: Machine) -> ExecResult | None:
    """Run *argv* to completion. Return None if it is unsupported or never exits."""
    output = errors = ""
    clone = machine.copy()
    # The streams are collected separately, whereas a terminal would interleave them.
    for step in process_steps(argv, clone):
        if step.endless or step.at >= FOREVER:
            return None
        if step.is_error:
            errors += step.output
        else:
            output += step.output
        if step.code is not None:
            result = ExecResult(step.code, output, step.at, errors, assumed=tuple(clone.assumed))
            changes_files = clone.files.root.digest != machine.files.root.digest
            return result._replace(reads_clock=clone.reads_clock, changes_files=changes_files)
    return None


def process_steps(argv: Sequence[str], machine: Machine, kernel: Kernel | None = None) -> Iterator[ProcessStep]:
    """Lazily yield the steps of a process. If it exits, the last step has the exit code."""
    kernel = kernel or Kernel()
    updates = kernel.updates = PendingUpdates(machine.updates())
    shell, root, code, last_error = Shell(machine, kernel), machine.files.root, None, ""

    def file_changes() -> Iterator[ProcessStep]:
        nonlocal root
        if machine.files.root is not root:
            previous, root = updates.latest_root or root, machine.files.root
            updates.latest_root = None
            yield ProcessStep(kernel.elapsed, root=root, previous=previous)

    try:
        for event in kernel.schedule(shell.start(argv)):
            yield from file_changes()
            if isinstance(event, Write):
                last_error = event.text if event.is_error else last_error
                yield ProcessStep(kernel.elapsed, printable(event.text), event.is_error)
            elif isinstance(event, InfiniteLoop):
                yield ProcessStep(kernel.elapsed, endless=True)
            elif isinstance(event, Wait):
                if event.until >= FOREVER:
                    return
                kernel.advance(event)
                yield ProcessStep(kernel.elapsed)
        code = shell.code
        missing = last_error if NOT_FOUND in last_error else ""
        # A failure proves nothing if it may follow from the skipped effects of a program.
        if code and (source := kernel.decided_on or kernel.unknown_writer(missing, machine)):
            machine.record(Kind.PROGRAM, f"a command that uses the results of {source}")
            code = 0 if machine.ends else None
    # After an unsupported command, assume that the process keeps running, or completes if it has to.
    except UnsupportedScriptError as error:
        if isinstance(error, ShellSyntaxError) and error.certain_message:
            yield ProcessStep(kernel.elapsed, f"sh: {error.certain_message}\n", is_error=True)
            code = 2
        else:
            machine.record(Kind.PROGRAM, str(error))
            code = 0 if machine.ends and not isinstance(error, EndlessScriptError) else None
    except ScriptLimitError, RecursionError, OSError:
        machine.record(Kind.PROGRAM, "a script that exceeds the simulator's limits")
    if code is None:
        # The part of the script that was not interpreted may start a server.
        machine.server_starts.append(kernel.elapsed)
    yield from file_changes()
    yield ProcessStep(kernel.elapsed, code=code)
