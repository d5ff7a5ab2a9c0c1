"""The clock, background jobs and programs that a shell and its subshells share."""

import re
from collections import deque
from collections.abc import Collection
from contextlib import closing
from dataclasses import dataclass, field
from posixpath import basename

from k8scourse.kube.machinery.unknown import UnknownResultError
from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.events import Completion, Events, InfiniteLoop, Process, ReadLine, Wait, Write
from k8scourse.kube.shell.file_programs import PROGRAMS as FILE_PROGRAMS
from k8scourse.kube.shell.language_runtimes import INTERPRETERS
from k8scourse.kube.shell.limits import REQUEST_STEPS, ScriptLimitError
from k8scourse.kube.shell.machine import FOREVER, SECOND, Machine, Program, ProgramResult
from k8scourse.kube.shell.paths import absolute
from k8scourse.kube.shell.process_record import ProcessRecord
from k8scourse.kube.shell.programs import KNOWN_PROGRAMS, PACKAGE_MANAGERS
from k8scourse.kube.shell.updates import PendingUpdates
from k8scourse.kube.shell.words import EndlessScriptError, UnsupportedScriptError

COMMAND_NOT_FOUND = 127
MAX_JOBS = 64
PACKAGE_LOG = "/var/log/packages.log"
"""A file whose presence shows later commands that the container may have more programs than its image."""
BUILT_IN_PROGRAMS = ("echo", "printf", "test", "[", "[[", "true", "false", ":", "pwd", "ulimit")
_WITHOUT_LONG_OPTIONS = frozenset({"base64", "cut", "grep", "head", "ls", "rm", "sort", "tail", "tee", "wc"})
_LONG_OPTION = re.compile("--(?!color)[a-z]")
ROTATED = (
    "{path} was renamed, replaced or truncated, which is not simulated for tail. A real `tail -f` stays with a "
    "renamed file, and `tail -F` opens the new one."
)
_DECIDES_ON_TEXT = ("grep", "egrep", "jq", "diff", "cmp", "test", "[", "[[")

MAX_PROCESS_RECORDS = 1000


class DeadlineExceeded(Exception):
    """Unwinds a command when its `timeout` expires."""


class FailureNote(str):
    """A simulator note that explains a failure. A task shows it for its opening commands too."""


@dataclass
class Job:
    """A background job."""

    number: int
    pid: int
    command: str
    process: Process
    wait: Wait = field(default_factory=lambda: Wait(0))
    code: int | None = None
    """The exit code, or None while the job is running."""
    is_active: bool = False
    """Whether the job's generator is executing."""


class Kernel:
    """Runs the programs of a container. Subclasses adapt it to image builds and to the user's terminal."""

    shell_name = "sh"

    def __init__(self, *, reports_unsupported: bool = False, fast_forward: bool = False) -> None:
        self.reports_unsupported = reports_unsupported
        """Whether unsupported commands fail with a message, instead of raising UnsupportedScriptError."""
        self.fast_forward = fast_forward
        """Whether identical loop iterations are skipped."""
        self.jobs: list[Job] = []
        self.last_pid = 100
        self.history: list[str] = []
        self.processes: deque[ProcessRecord] = deque(maxlen=MAX_PROCESS_RECORDS)
        """The latest commands that have read files or objects, in the order in which they ended."""
        self.missing = ""
        """The last unsupported feature that was reported."""
        self.unsimulated_commands = 0
        """The number of commands that have failed for such a feature."""
        self.notes: list[str] = []
        """Simulator notes for the user, which are not part of any output stream."""
        self.requests = 0
        """The number of requests that have been sent to a live network."""
        self.failed_waiting = 0
        """The nanoseconds for which commands have waited for the cluster, and then failed."""
        self.horizon = 0
        """The elapsed time up to which a loop that waits a second or more is never taken for an infinite one."""
        self.decided_on = ""
        """A program that is not simulated, if the script has tested its output or files, or has failed on them."""
        self.skipped = ""
        """The last program that was assumed to succeed."""
        self.main_program = ""
        """The program that has replaced the container's main shell, or "" while that shell is running."""
        self.sigterm_trap: str | None = None
        """The main shell's trap for SIGTERM."""
        self.is_sigterm_delivered = False
        self.updates = PendingUpdates()
        self._elapsed = 0

    @property
    def elapsed(self) -> int:
        """The nanoseconds since `Machine.now`."""
        return self._elapsed

    def advance(self, wait: Wait) -> None:
        """Advance the clock for a waiting process."""
        self._elapsed = max(self._elapsed, wait.until)

    def sleep(self, duration: int) -> Events:
        """Wait for *duration* nanoseconds."""
        end = min(self.elapsed + duration, FOREVER)
        while self.elapsed < end:
            yield from Wait(end).send()

    # Jobs

    def start_job(self, command: str, process: Process) -> Job:
        """Register a background job. Raises ScriptLimitError if too many are running."""
        running = self.running_jobs()
        if len(running) >= MAX_JOBS:
            raise ScriptLimitError(f"limit of {MAX_JOBS} background jobs exceeded; stop some with kill")
        self.last_pid += 1
        job = Job(running[-1].number + 1 if running else 1, self.last_pid, command, process)
        self.jobs = [*(old for old in self.jobs if old.code is None or old.pid > job.pid - MAX_JOBS), job]
        return job

    def running_jobs(self) -> list[Job]:
        """Return the jobs that have not exited."""
        return [job for job in self.jobs if job.code is None]

    def run_jobs(self) -> Events:
        """Run every job that is due until it waits again, and yield its output."""
        for job in self.jobs:
            if job.code is not None or job.is_active or (job.wait.until > self.elapsed and not job.wait.watches):
                continue
            job.is_active = True
            try:
                while not isinstance(event := next(job.process), Wait):
                    if isinstance(event, Write):
                        yield event
                job.wait = event
            except StopIteration as end:
                job.code = 1 if end.value is None else end.value
            finally:
                job.is_active = False

    def earliest(self, wait: Wait) -> Wait:
        """Combine *wait* with the waits of all jobs."""
        waits = [wait, *(job.wait for job in self.running_jobs() if not job.is_active)]
        return Wait(min(each.until for each in waits), any(each.watches for each in waits))

    def schedule(self, foreground: Events) -> Events:
        """Run *foreground*, and the background jobs whenever it waits."""
        with closing(foreground):
            for event in foreground:
                if self.jobs and isinstance(event, Wait | ReadLine):
                    yield from self.run_jobs()
                if self.jobs and isinstance(event, Wait):
                    yield (combined := self.earliest(event))
                    event.interrupted = combined.interrupted
                    yield from self.run_jobs()
                else:
                    yield event
        yield from self.run_jobs()

    # Programs

    def program_names(self) -> Collection[str]:
        """Return the names of the simulated programs."""
        return KNOWN_PROGRAMS

    def lacks(self, program: str, machine: Machine) -> bool:
        """Return whether *program* is known not to be installed."""
        return basename(program) not in BUILT_IN_PROGRAMS and machine.lacks is not None and machine.lacks(program)

    def execute(self, argv: list[str], machine: Machine) -> Process:
        """Run a program. Raises UnsupportedScriptError."""
        sent = self.requests
        with machine.budget.applied():
            result = self.result_of(argv, machine)
        machine.budget.spend((self.requests - sent) * REQUEST_STEPS)
        machine.budget.allocate(len(result.output) + len(result.errors))
        # A program that never exits writes its output immediately.
        if 0 < result.duration < FOREVER:
            yield from self.sleep(result.duration)
        for path, content in result.files:
            if content is None:
                machine.remove(path)
            else:
                machine.write_file(path, content)
        if result.output:
            yield Write(result.output)
        if result.errors:
            yield Write(result.errors, is_error=True)
        if result.followed and self.reports_unsupported and (machine.can_be_stopped or machine.is_container):
            yield from self._follow(dict(result.followed), machine)
        if result.duration >= FOREVER:
            machine.followed += result.followed
            yield from self.sleep(FOREVER)
        return result.code

    def _follow(self, texts: dict[str, str], machine: Machine) -> Events:
        """Print what is appended to files, checking once a second as tail does."""
        yield InfiniteLoop()
        while True:
            yield from self.sleep(SECOND)
            for path, read in texts.items():
                text = texts[path] = machine.files.get(path, "")
                if not text.startswith(read) and (note := ROTATED.format(path=path)) not in self.notes:
                    self.notes.append(note)
                if appended := text.removeprefix(read):
                    yield Write(appended)

    def result_of(self, argv: list[str], machine: Machine) -> ProgramResult:
        """Compute the result of a program. An unsimulated one succeeds if `machine.ends` is set."""
        argv = argv[2:] if argv[1:3] == ["-m", "pip"] and not machine.listed else argv
        name = basename(argv[0])
        if name in PACKAGE_MANAGERS:
            machine.lacks, self.skipped = None, name
        program = None if machine.is_application(argv[0], machine.directory) else KNOWN_PROGRAMS.get(name)
        try:
            result = self.call(program, argv, machine)
        except UnsupportedScriptError as error:
            if not machine.ends or isinstance(error, EndlessScriptError):
                raise
            machine.record(Kind.PROGRAM, argv[0] if program is None or name in INTERPRETERS else str(error))
            if machine.is_piped:
                machine.unknown_output[:] = [argv[0]]
            self.skipped = argv[0]
            return ProgramResult()
        if (
            name in PACKAGE_MANAGERS
            and not result.code
            and machine.is_container
            and not machine.write_error(PACKAGE_LOG)
        ):
            result = result._replace(files=((PACKAGE_LOG, ""),))
        if machine.unknown_output and (name in _DECIDES_ON_TEXT or (result.code and name in FILE_PROGRAMS)):
            self.decided_on = machine.unknown_output[0]
        elif name in _DECIDES_ON_TEXT:
            self.decided_on = self.decided_on or self.unknown_writer(" ".join(argv), machine)
        return result

    def unknown_writer(self, text: str, machine: Machine) -> str:
        """Return an unsimulated program or image that may have written a file named in *text*, or ""."""
        paths = [absolute(word, machine.directory) for word in re.findall(r"[\w./-]+", text) if {*word} & {*"./"}]
        return next(filter(None, (self.skipped or machine.unknown_writer(path) for path in paths)), "")

    def call(self, program: Program | None, argv: list[str], machine: Machine) -> ProgramResult:
        """Call *program*. Raises UnsupportedScriptError if it is None or cannot interpret its arguments."""
        if program is None:
            raise UnsupportedScriptError(" ".join(argv))
        is_busybox = machine.has_minimal_sh and not machine.gnu and machine.lacks is not None
        if is_busybox and basename(argv[0]) in _WITHOUT_LONG_OPTIONS and any(map(_LONG_OPTION.match, argv)):
            raise UnsupportedScriptError(f"a long option of {argv[0]} in BusyBox")
        try:
            return program([basename(argv[0]), *argv[1:]], machine, self.elapsed)
        except UnknownResultError as error:
            # Unlike a program that is not simulated, it must not be assumed to succeed.
            return ProgramResult(2, errors=f"{basename(argv[0])}: the result is unknown. {error.unknown}\n")
        except UnsupportedScriptError:
            raise
        except (ValueError, OverflowError) as error:
            raise UnsupportedScriptError(" ".join(argv)) from error

    def not_found(self, argv: list[str]) -> str:
        """Return the error message for a missing program."""
        return f"sh: {argv[0]}: not found\n"

    # Interactive use

    def prompt(self, machine: Machine) -> str:
        """Return the primary prompt."""
        return f"{machine.directory} {'$' if machine.files.owner.user else '#'} "

    def complete(self, words: list[str], prefix: str, machine: Machine) -> Completion | None:
        """Complete the argument *prefix* of the command *words*, or return None to complete a file name."""
        return None
