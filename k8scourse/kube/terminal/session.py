"""An interactive shell session that needs no threads."""

from collections import deque
from collections.abc import Callable
from contextlib import AbstractContextManager
from copy import deepcopy
from dataclasses import replace
from typing import NamedTuple

from k8scourse.host.characters import escape_controls
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.shell.events import (
    Completion,
    EditRequest,
    Events,
    InfiniteLoop,
    Pause,
    ReadLine,
    Request,
    Wait,
    Write,
)
from k8scourse.kube.shell.filesystem import printable
from k8scourse.kube.shell.limits import ScriptLimitError
from k8scourse.kube.shell.machine import FOREVER, SECOND
from k8scourse.kube.shell.process_record import ProcessRecord
from k8scourse.kube.terminal.workstation import Workstation
from k8scourse.simulation.locking import YieldingLock, synchronized

_MAX_STREAM_LENGTH = 10_000
_CLEAR_SCREEN = "\x1b[H\x1b[2J"
"""What `clear` and `watch` begin with."""
_MAX_WAITS = 200
"""How often a command may advance the clock before the user gets a chance to interrupt it."""
_STEPS_BETWEEN_POLLS = 500
_MAX_WAITING_STEPS = 20_000
"""The simulation steps that the waits of one command line may take, as `sleep 1d` does beside a CronJob."""


class TerminalState(NamedTuple):
    """All that a terminal remembers between commands."""

    workstation: Workstation
    errors: str
    stdout: str
    closed: bool


@synchronized
class TerminalSession:
    """A terminal on a cluster's shell. Input methods return the text to print, without an echo or a prompt."""

    def __init__(
        self,
        workstation: Callable[[], Workstation],
        lock: YieldingLock,
        guarded: Callable[[], AbstractContextManager[None]],
    ) -> None:
        """*workstation* connects and returns the shell. Commands run inside the context that *guarded* returns."""
        self._guarded = guarded
        self._current, self._lock = workstation, lock
        self._workstation = workstation()
        self._events: Events | None = None
        self._request: Request | None = None
        self._lines: deque[str] = deque()
        self._is_endless = False
        self._errors = ""
        self._stdout = ""
        self._waiting_steps = 0
        self.count_steps: Callable[[], int] = lambda: 0
        """Set this to the cluster's count of simulation steps, and Ctrl-C can interrupt a wait that takes many."""
        self.escapes_controls = False
        """Set this if the cluster has other people's text. Files and pipes still get it as it is."""
        self.listener: Callable[[Write | str], None] = lambda _: None
        """Set this to get each piece of output with its stream, and each simulator note as a string."""
        self.closed = False
        """Whether the shell has exited. More input starts it again."""

    @property
    def prompt(self) -> str:
        """The prompt for the next line."""
        return (
            self._request.prompt
            if isinstance(self._request, ReadLine)
            else self._workstation.prompt(self._workstation.shell.machine)
        )

    @property
    def idle(self) -> bool:
        """Whether the shell is waiting for a new command, outside any container."""
        return not (self.running or self.editor) and self.prompt == self._workstation.prompt(
            self._workstation.shell.machine
        )

    @property
    def directory(self) -> str:
        """The shell's working directory. The workspace is at its `shell_directory`."""
        return self._current().shell.machine.directory

    @property
    def settings(self) -> object:
        """A copy of what the shell remembers between commands: its directory, variables, aliases and functions."""
        shell = self._current().shell
        return shell.machine.directory, dict(shell.machine.variables), dict(shell.aliases), dict(shell.functions)

    @property
    def options(self) -> frozenset[str]:
        """The letters and names of the options that `set` has turned on."""
        return frozenset(self._current().shell.options)

    def copy_settings(self, other: TerminalSession) -> None:
        """Take over the `settings` of the terminal of another cluster."""
        shell, source = self._current().shell, other._current().shell
        shell.machine.directory = source.machine.directory
        shell.machine.variables.update(deepcopy(source.machine.variables))
        shell.aliases.update(source.aliases)
        shell.functions.update(source.functions)

    @property
    def is_between_commands(self) -> bool:
        """Whether the shell is idle, and has no nested shell, and no background job but a port-forward."""
        return self.idle and not self._workstation.is_busy

    @property
    def has_lost_output(self) -> bool:
        """Whether a port-forward has ended by itself since `resume`. Only a replay shows what its job does then."""
        return self._workstation.has_lost_output

    def state(self) -> TerminalState:
        """Return what `resume` needs. The terminal must be between commands."""
        station = self._current()
        saved = Workstation(station.access)
        saved.take_over(station)
        return TerminalState(saved, self._errors, self._stdout, self.closed)

    def end_commands(self) -> None:
        """End the foreground command and all background jobs."""
        self._stop()
        for job in self._workstation.running_jobs():
            job.process.close()

    def resume(self, state: TerminalState) -> None:
        """Continue as the terminal from which *state* was taken would have. No command may be running."""
        self._workstation = self._current()
        self._workstation.take_over(state.workstation)
        self._workstation.reconnect_ports()
        self._errors = state.errors
        self._stdout = state.stdout
        self.closed = state.closed

    @property
    def running(self) -> bool:
        """Whether a command is still in the foreground. If so, call `poll` regularly."""
        return isinstance(self._request, Wait | Pause)

    @property
    def editor(self) -> EditRequest | None:
        """The file that a command wants the user to edit. Answer with `save`."""
        return self._request if isinstance(self._request, EditRequest) else None

    @property
    def exit_code(self) -> int:
        """The exit code of the last command."""
        return self._workstation.shell.code

    @property
    def history(self) -> list[str]:
        """The command lines that were entered, except those inside containers."""
        return list(self._workstation.history)

    def take_notes(self) -> tuple[str, ...]:
        """Return the new simulator notes. They are not part of the text that the input methods return."""
        notes = tuple(map(self._shown, self._current().take_notes()))
        for note in notes:
            self.listener(note)
        return notes

    def take_result(self) -> Output:
        """Return the exit code, and how the typed commands have failed since the last call. It has no `stdout`."""
        errors, self._errors = self._errors, ""
        return self._current().take_result(printable(errors))

    def take_stdout(self) -> str:
        """Return the end of what the typed commands have written to standard output since the last call."""
        stdout, self._stdout = self._stdout, ""
        return printable(stdout)

    def take_processes(self) -> list[ProcessRecord]:
        """Return what the commands that have ended since the last call did with files and objects."""
        processes = self._current().processes
        return [processes.popleft() for _ in range(len(processes))]

    def run(self, script: str) -> Output:
        """Run a script as `Cluster.shell` does, and return its combined result."""
        with self._guarded():
            output = self._current().run(script)
        texts = {name: self._shown(getattr(output, name)) for name in ("stdout", "stderr", "terminal")}
        return replace(output, **texts, notes=tuple(map(self._shown, output.notes)))

    def transcript(self, script: str) -> list[tuple[str, Output]]:
        """Run a script as `Cluster.shell` does, and return the source and result of each command line."""
        with self._guarded():
            return self._current().transcript(script)

    def feed(self, line: str) -> str:
        """Enter one or more lines. They are queued while a command is running."""
        start = self._connect()
        self._lines += printable(line).removesuffix("\n").split("\n")
        return start + self._drive()

    def poll(self) -> str:
        """Let the foreground command continue, by one virtual second if it runs forever."""
        start = self._connect()
        if isinstance(self._request, Pause):
            self._request = None
        elif isinstance(self._request, Wait) and (self._is_endless or self._request.watches):
            # Only what runs at the pace of the clock may go on forever. All other work is repeated by each replay.
            self._workstation.shell.machine.budget.reset()
        return start + self._drive(SECOND)

    def interrupt(self) -> str:
        """Press Ctrl-C."""
        start = self._connect()
        self._lines.clear()
        if self._request is not None:
            self._request.interrupted, self._request = True, None
        return start + self._drive()

    def eof(self) -> str:
        """Press Ctrl-D."""
        start = self._connect()
        if isinstance(self._request, ReadLine):
            self._request = None
        return start + self._drive()

    def save(self, text: str | None) -> str:
        """Close the editor with the saved *text*, or with None to cancel."""
        start = self._connect()
        if (request := self.editor) is not None:
            request.saved, self._request = text and printable(text), None
        return start + self._drive()

    def complete(self, line: str) -> Completion:
        """Complete the text before the cursor."""
        self._connect()
        request = self._request
        return (
            request.complete(line) if isinstance(request, ReadLine) and request.complete else Completion(len(line), [])
        )

    def _shown(self, text: str) -> str:
        if not self.escapes_controls:
            return text
        rest = text.removeprefix(_CLEAR_SCREEN)
        return text[: len(text) - len(rest)] + escape_controls(rest)

    def _connect(self) -> str:
        """Start the shell if it is not running, or if restoring the cluster has replaced it."""
        station = self._current()
        if self._events is not None and station is self._workstation:
            if isinstance(self._request, ReadLine):
                station.shell.machine.has_terminal = True
                station.shell.machine.budget.reset()
            return ""
        self._stop()
        self._workstation, self._events, self.closed = station, station.schedule(station.shell.interact()), False
        station.shell.machine.has_terminal = True
        return self._drive()

    def _stop(self) -> None:
        if self._events is not None:
            self._events.close()
        self._events = self._request = None
        self._lines.clear()

    def _drive(self, duration: int = 0) -> str:
        """Run the shell until it needs the user. An endless command gets *duration* nanoseconds."""
        with self._guarded():
            return self._run_until_input(duration)

    def _run_until_input(self, duration: int) -> str:
        station, parts, size, waits = self._workstation, list[str](), 0, 0
        horizon = station.elapsed + duration
        last_step = self.count_steps() + _STEPS_BETWEEN_POLLS

        def must_pause() -> bool:
            return not (self._lines or self._is_endless) and self.count_steps() > last_step

        try:
            while self._events is not None:
                request = self._request
                if isinstance(request, ReadLine) and self._lines:
                    request.line, self._is_endless = self._lines.popleft(), False
                    self._waiting_steps = 0
                    station.begin_line()
                elif isinstance(request, Wait):
                    until = (
                        min(request.until, horizon) if self._is_endless or request.until >= FOREVER else request.until
                    )
                    if (waits := waits + 1) > _MAX_WAITS or until <= station.elapsed < request.until:
                        break
                    if waits > 1 and must_pause():
                        break
                    before = self.count_steps()
                    station.advance(Wait(until, request.watches), must_pause)
                    if until == request.until and not self._is_endless:
                        self._waiting_steps += self.count_steps() - before
                    if self._waiting_steps > _MAX_WAITING_STEPS * station.access.clock.work_factor:
                        raise ScriptLimitError("too much happens in the cluster to wait this long; use a shorter time")
                elif isinstance(request, Pause) and self._lines:
                    pass  # Whoever enters the next line wants this one to finish.
                elif isinstance(request, Pause) and request.is_optional:
                    if must_pause():
                        break
                elif request is not None:
                    break
                event = next(self._events, None)
                self._request = event if isinstance(event, Request) else None
                self._is_endless |= isinstance(event, InfiniteLoop)
                if isinstance(event, Write):
                    station.shell.machine.budget.check_size(size := size + len(event.text))
                    parts.append(self._shown(event.text))
                    self.listener(event)
                    if event.is_error:
                        self._errors = (self._errors + event.text)[-_MAX_STREAM_LENGTH:]
                    else:
                        self._stdout = (self._stdout + event.text)[-_MAX_STREAM_LENGTH:]
                elif event is None:
                    self.closed = True
                    self._stop()
        except (ScriptLimitError, RecursionError) as error:
            self._stop()
            self.listener(failure := station.shell.fail(str(error)))
            self._errors = failure.text
            parts.append(self._errors)
        except BaseException:
            self._stop()
            raise
        return printable("".join(parts))
