"""The simulated computer on which the user's shell runs."""

import re
from collections import Counter
from collections.abc import Callable, Collection, Sequence
from contextlib import closing
from copy import copy
from dataclasses import dataclass, fields, replace
from posixpath import basename, join
from urllib.parse import urlsplit

from k8scourse.host.encoding import decode_text
from k8scourse.host.workspace import DownloadError, NetworkDisabledError, Workspace
from k8scourse.host.workspace.mounted import HOME
from k8scourse.kube.apiserver.pod_connections import PortTarget
from k8scourse.kube.images.builder.image_builder import ImageBuilder
from k8scourse.kube.kubectl.kubectl import ClientProgram, Kubectl, advance
from k8scourse.kube.kubectl.output import Output, Terminal
from k8scourse.kube.kubectl.session import Clock, Console
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.unknown import exit_code_with
from k8scourse.kube.networking.public_names import is_public
from k8scourse.kube.next_steps import Surroundings
from k8scourse.kube.shell.builtins import COMMAND_RUNNERS, SHELLS
from k8scourse.kube.shell.events import INTERRUPTED, Completion, EditRequest, Events, Interrupted, Process, Wait, Write
from k8scourse.kube.shell.filesystem import decode, encode, printable
from k8scourse.kube.shell.interpreter import Shell
from k8scourse.kube.shell.kernel import DeadlineExceeded, FailureNote, Kernel
from k8scourse.kube.shell.limits import BlockedLoopError, ScriptLimitError
from k8scourse.kube.shell.machine import CLOSED, FOREVER, OPEN, REFUSED, UNKNOWN, Machine, NetworkReply, ProgramResult
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.process_record import ProcessRecord
from k8scourse.kube.shell.programs import KNOWN_PROGRAMS, UTILITIES
from k8scourse.kube.shell.state import Exit
from k8scourse.kube.shell.syntax import parse_lines
from k8scourse.kube.shell.words import UnsupportedScriptError
from k8scourse.kube.terminal import docker, ssh
from k8scourse.kube.terminal.completion import complete_helm, complete_kubectl
from k8scourse.kube.terminal.files import ProcessWorkspace, WorkspaceFileSystem

_EDITORS = ("vi", "vim", "nano")
_PROGRAMS = frozenset(
    {*UTILITIES, *_EDITORS, *SHELLS, *COMMAND_RUNNERS}
    | {"kubectl", "etcdctl", "etcdutl", "docker", "curl", "wget", "date", "clear", "hostname", "uname", "whoami"}
    | {"ssh", "scp", "helm"}
)
_CONTROL_PLANE_PORTS = (2379, 2380, 2381, 6443, 10248, 10250, 10257, 10259)
_NODE_PORTS = (10248, 10249, 10250, 10256)
"""The ports of the kubelet and kube-proxy."""
_MISSING_SYSTEM_FILE = re.compile(r"[ ']/(?:etc|proc|run|sys|var|dev/u?random)\b\S{0,200}: No such file")
_FOREGROUND_NOTE = "This command cannot wait in the background here, so the shell waited for it."
_SYSTEM_FILES_NOTE = "Most system files are not simulated, so a file that is missing here may exist on a real machine."
_IGNORED_VARIABLES = ("KUBECONFIG", "KUBE_EDITOR", "KUBECTL_")
"""The prefixes of the environment variables that only real kubectl reads."""
_KUBECONFIG = ".kube/config"
"""A real workstation has this file, but the simulator keeps kubectl's configuration in memory."""
_UNKNOWN_HOST_NOTE = (
    "In the simulator, a name under .example resolves once an Ingress has that host. "
    'You can also name the host in a header: curl -H "Host: HOST" http://ADDRESS/.'
)
_ADDRESS_NOTE = (
    "From this terminal, you can reach a Gateway, a load balancer or a node by its address, but not by a host name. "
    'Name the host in a header: curl -H "Host: HOST" http://ADDRESS/. Other targets need kubectl port-forward.'
)
_CLIENT_STEPS = 25
"""The cost of a kubectl or etcdctl command, relative to a builtin."""
_PROGRAM_STEPS = 100
"""The cost of an extra program, which may simulate much more than a builtin does."""
_MACHINE_STATE = {field.name for field in fields(Machine)} - {"files", "network", "process"}

Program = Callable[[list[str]], ProgramResult]
"""An extra program. It receives its arguments."""


@dataclass(frozen=True, slots=True)
class ClusterAccess:
    """Everything that the shell can reach."""

    clock: Clock
    workspace: Workspace
    kubectl: Callable[[Workspace, Clock], Kubectl]
    etcd_tool: Callable[[str, list[str], str, Machine], Output]
    image_builder: Callable[[], ImageBuilder]
    record_origins: Callable[[Output], None]
    request: Callable[[str, int], NetworkReply | None]
    hostname: str
    log_in: ssh.LogIn
    container_notes: Callable[[], Sequence[str]]
    """Returns everything that has been assumed about the cluster's containers."""
    surroundings: Callable[[], Surroundings]
    first_directory: str
    """Where the shell starts, and sees the user's files."""
    take_file_notes: Callable[[], Sequence[str]]
    listing_size: Callable[[], int]
    """Returns how many characters a listing of the cluster's objects may have."""
    connect_to_ports: Callable[[Object], PortTarget]


class Workstation(Kernel):
    """A cluster's persistent shell, with its background jobs and forwarded ports."""

    shell_name = "bash"

    def __init__(self, access: ClusterAccess) -> None:
        super().__init__(reports_unsupported=True)
        self.access = access
        self.deferred: list[Write] = []
        """What background jobs printed while a foreground command was advancing the clock."""
        self._ports: dict[int, tuple[PortTarget, int]] = {}
        self.has_lost_output = False
        """Whether a job from `take_over` has ended. What its command would have done then is unknown."""
        self._requests: Counter[str] = Counter()
        """How often each URL has been requested, so that repeated requests are balanced."""
        self.extra_programs: dict[str, Program] = {}
        self._unknown_commands: set[str] = set()
        self._api_result = Output()
        self._shown_notes: Counter[str] = Counter()
        """The assumptions about containers that have been shown. Several may read the same."""
        self._notes_of_line: set[str] = set()
        self._files = WorkspaceFileSystem(access.workspace)
        home = "/" if access.first_directory == "/" else HOME
        variables = {"HOME": home, "PATH": "/usr/bin", "SHELL": "/bin/bash"}
        self.shell = Shell(Machine(variables, self._files, access.hostname, network=self, listed=True, gnu=True), self)
        self.shell.machine.is_unlisted = lambda path: path == join(home, _KUBECONFIG)
        self.shell.machine.directory = access.first_directory
        self.shell.machine.may_assume = self.shell.machine.is_main = False
        self._no_command = self.shell.machine.process = ProcessRecord()
        self.shell.aliases["k"] = "kubectl"
        self.connect(access)

    def connect(self, access: ClusterAccess) -> None:
        """Use *access* for the following commands."""
        self.access, self._files.workspace = access, access.workspace
        self.shell.machine.hostname = access.hostname
        self.shell.machine.budget.listing_size = access.listing_size
        self._files.budget = self.shell.machine.budget

    def fork(self) -> Workstation:
        """Copy the shell's state, without its jobs. Call `connect` before using the copy."""
        clone = Workstation(self.access)
        new, old = clone.shell, self.shell
        new.machine.variables, new.machine.directory = dict(old.machine.variables), old.machine.directory
        new.aliases, new.functions, new.unexported = dict(old.aliases), dict(old.functions), set(old.unexported)
        new.code, clone.history = old.code, list(self.history)
        clone.extra_programs = dict(self.extra_programs)
        clone._shown_notes = self._shown_notes.copy()
        return clone

    @property
    def is_busy(self) -> bool:
        """Whether a command or a nested shell has not ended. A job that only keeps ports open does not count."""
        is_quiet = all(self._is_forwarding(job.wait) for job in self.running_jobs())
        return self.shell.machine.process is not self._no_command or not is_quiet

    def _is_forwarding(self, wait: Wait) -> bool:
        if wait.forwarding is None or wait.until < FOREVER:
            return False
        return all(port in self._ports and self._ports[port][0].is_open for port in wait.forwarding.ports)

    def take_over(self, other: Workstation) -> None:
        """Take over everything that another shell remembers, unlike `fork`. Neither may be busy."""
        for target, source, names in (
            (self, other, vars(other).keys() - {"access", "extra_programs", "shell", "_files", "_no_command"}),
            (self.shell, other.shell, vars(other.shell).keys() - {"machine", "kernel"}),
            (self.shell.machine, other.shell.machine, _MACHINE_STATE),
        ):
            for name in names:
                setattr(target, name, copy(getattr(source, name)))
        self.jobs = [
            job if job.code is not None else replace(job, process=self._forward(job.wait)) for job in self.jobs
        ]
        for job in self.running_jobs():
            next(job.process)  # A generator that has not begun would not release its ports when it is killed.

    def _forward(self, wait: Wait) -> Process:
        """Stand in for the generator of a job that forwards ports, which cannot be copied."""
        ports = self._ports
        try:
            yield wait
            while self._is_forwarding(wait):
                yield wait
        finally:
            for port in wait.forwarding.ports if wait.forwarding else ():
                ports.pop(port, None)
        self.has_lost_output = True
        return 1

    def reconnect_ports(self) -> None:
        """Let the ports from `take_over` lead to the Pods of this shell's own cluster."""
        for pod, ports in filter(None, (job.wait.forwarding for job in self.running_jobs())):
            connection = self.access.connect_to_ports(pod)
            self._ports |= {port: (connection, self._ports[port][1]) for port in ports}

    def begin_line(self) -> None:
        """Let the next command line show the notes that an earlier one has shown."""
        self._notes_of_line.clear()

    def take_notes(self) -> tuple[str, ...]:
        """Return the new simulator notes: those on containers once, and those on a command once for each line."""
        assumed = self.shell.machine.assumed
        on_containers = Counter(self.access.container_notes()) - self._shown_notes
        own = (*self.notes, *(entry.note for entry in assumed))
        on_command = [note for note in own if note not in self._notes_of_line]
        assumed.clear()
        self.notes.clear()
        self._shown_notes.update(on_containers)
        self._notes_of_line.update(on_command)
        return tuple(dict.fromkeys((*on_containers, *on_command, *self.access.take_file_notes())))

    def take_result(self, stderr: str) -> Output:
        """Return and forget what the API server has answered and what commands have lacked."""
        result = replace(self._api_result, stdout="", terminal="", stderr=stderr, exit_code=self.shell.code)
        missing, self.missing = self.missing, ""
        self._api_result = Output()
        return replace(result, missing=missing, is_unknown_command=missing in self._unknown_commands)

    # Scripts

    def transcript(self, script: str, stdin: str | None = None) -> list[tuple[str, Output]]:
        """Run a script and return each command line with its result. Options and traps are reset afterward."""
        shell, machine = self.shell, self.shell.machine
        machine.input, machine.has_terminal, self.missing = printable(stdin or ""), False, ""
        machine.budget.reset()
        try:
            lines = parse_lines(printable(script))
        except UnsupportedScriptError as error:
            text = shell.unsupported(error).text
            return [(script.strip(), Output("", text, shell.code, missing=self.missing, terminal=text))]
        results: list[tuple[str, Output]] = []
        options, size, goes_on = set(shell.options), 0, True

        def run_line(commands: list[object], is_last: bool) -> Events:
            nonlocal goes_on
            goes_on = False
            try:
                goes_on = yield from shell.report_errors(shell.commands(commands))
            except Exit:
                is_last = True
            if is_last and shell.exit_trap:
                yield from shell.report_errors(shell.until_exit(shell.commands([])))

        try:
            for source, commands in lines:
                output = self._collect(run_line(commands, commands is lines[-1][1]), size)
                results.append((source, output))
                size += len(output.terminal)
                if not goes_on:
                    break
        finally:
            shell.options, shell.exit_trap, machine.input = options, "", ""
        return results

    def run(self, script: str, stdin: str | None = None) -> Output:
        """Run a script and return its combined result."""
        return _combine([output for _, output in self.transcript(script, stdin)])

    def _collect(self, command: Events, size: int) -> Output:
        terminal, self.missing, self._api_result = Terminal(), "", Output()
        self._unknown_commands.clear()
        self.begin_line()
        try:
            with closing(self.schedule(command)) as events:
                for event in events:
                    if isinstance(event, Write):
                        self.shell.machine.budget.check_size(size := size + len(event.text))
                        (terminal.err if event.is_error else terminal.out)(printable(event.text))
                    elif isinstance(event, Wait):
                        if event.until >= FOREVER:
                            raise ScriptLimitError("this command would wait forever; use timeout or run it with &")
                        self.advance(event)
        except (ScriptLimitError, RecursionError) as error:
            terminal.err(self.shell.fail(str(error)).text)
        # Containers know which of their files are missing.
        if _MISSING_SYSTEM_FILE.search(terminal.stderr) and "command terminated" not in terminal.stderr:
            self.notes.append(_SYSTEM_FILES_NOTE)
        return replace(
            self._api_result,
            stdout=terminal.stdout,
            stderr=terminal.stderr,
            terminal=terminal.text,
            exit_code=exit_code_with(self._api_result.unknown, self.shell.code),
            missing=self.missing,
            is_unknown_command=self.missing in self._unknown_commands,
            notes=self.take_notes(),
        )

    # Kernel

    @property
    def elapsed(self) -> int:
        return self.access.clock.now

    def advance(self, wait: Wait, must_stop: Callable[[], bool] = lambda: False) -> None:
        self.shell.machine.budget.spend()
        advance(self.access.clock, wait, must_stop)

    def program_names(self) -> Collection[str]:
        return {*_PROGRAMS, *self.extra_programs}

    def lacks(self, program: str, machine: Machine) -> bool:
        return basename(program) not in _PROGRAMS and program not in self.extra_programs

    def not_found(self, argv: list[str]) -> str:
        program = self.missing = argv[0]
        self.unsimulated_commands += 1
        self._unknown_commands.add(program)
        hint = self.access.surroundings().instead_of_program(argv)
        return f"bash: {program}: command not found ({hint})\n"

    def prompt(self, machine: Machine) -> str:
        if machine.files is not self._files:
            return f"root@{machine.hostname}:{machine.directory}# "
        first = self.access.first_directory
        return "$ " if machine.directory == first else f"{machine.directory.removeprefix(join(first, ''))} $ "

    def execute(self, argv: list[str], machine: Machine) -> Process:
        name = basename(argv[0])
        if name == "kubectl":
            return self._kubectl(argv, machine)
        if name == "helm":
            # Imported on first use, to keep startup fast.
            from k8scourse.kube.helm.main import helm

            return self._kubectl(argv, machine, helm)
        if name == "ssh":
            return ssh.ssh(argv, machine, self, self.access.log_in)
        return _edit(argv, machine) if name in _EDITORS else super().execute(argv, machine)

    def result_of(self, argv: list[str], machine: Machine) -> ProgramResult:
        name, access = basename(argv[0]), self.access
        if argv[0] in self.extra_programs:
            machine.budget.spend(_PROGRAM_STEPS)
            return self.extra_programs[argv[0]](argv[1:])
        if name == "docker":
            return docker.docker(argv, machine, access.image_builder(), ProcessWorkspace(machine))
        if name == "scp":
            return ssh.scp(argv, machine, access.log_in)
        if name not in ("etcdctl", "etcdutl"):
            return self.call(KNOWN_PROGRAMS.get(name), argv, machine)
        machine.budget.spend(_CLIENT_STEPS)
        settings = [f"{key}={value}" for key, value in machine.variables.items() if key.startswith("ETCDCTL_")]
        words = [printable(word) for word in (*settings, name, *argv[1:])]
        output = access.etcd_tool(name, words, printable(machine.input), machine)
        self.notes += output.notes
        return ProgramResult(output.exit_code, output.stdout, errors=output.stderr)

    def _kubectl(self, argv: list[str], machine: Machine, program: ClientProgram | None = None) -> Process:
        machine.budget.spend(_CLIENT_STEPS / self.access.clock.work_factor)
        client = self.access.kubectl(ProcessWorkspace(machine), _CommandClock(self, machine))
        console = Console(True, machine.has_terminal, machine.can_be_stopped, self._ports, notes=self.notes)
        console.is_background = machine.is_background
        console.process = machine.process or console.process
        ignored = (name for name, value in machine.variables.items() if value and name.startswith(_IGNORED_VARIABLES))
        self.notes += (f"The variable {name} is not simulated and has no effect." for name in ignored)
        # Other commands must leave the input to an enclosing `while read` loop.
        reads_input = not {"-", "-f-", "--filename=-", "-i", "-it", "-ti", "--stdin"}.isdisjoint(argv)
        stdin = _as_text(machine.read() if reads_input else machine.input)
        output = yield from client.start(
            [printable(word) for word in argv[1:]], stdin if stdin or reads_input else None, console, program
        )
        self.access.record_origins(output)
        self.missing = output.missing or self.missing
        self._api_result = _combine([self._api_result, output], text=False)
        deferred, self.deferred = self.deferred, []
        yield from deferred
        machine.budget.spend(console.steps)
        machine.budget.allocate(len(output.terminal))
        if output.exit_code == INTERRUPTED and machine.has_terminal:
            raise Interrupted
        if console.is_blocked and machine.is_in_loop:
            raise BlockedLoopError("the loop ends here, because a real shell would still be waiting for that command")
        if not output.ok:
            self.failed_waiting += console.waited
        return output.exit_code

    def complete(self, words: list[str], prefix: str, machine: Machine) -> Completion | None:
        if words[0] in ("kubectl", "helm"):
            client = self.access.kubectl(self.access.workspace, self.access.clock)
            if words[0] == "helm":
                return complete_helm(words[1:], prefix, client)
            return complete_kubectl(words[1:], prefix, lambda command: client.run(command).stdout)
        if words[0] == "etcdctl":
            from k8scourse.kube.etcdctl.etcdctl import COMMANDS

            typed = tuple(word for word in words[1:] if not word.startswith("-"))
            rests = (name[len(typed) :] for name in COMMANDS if name[: len(typed)] == typed)
            return Completion(0, [rest[0] for rest in rests if rest])
        return Completion(0, list(docker.COMMANDS)) if words == ["docker"] else None

    # Network

    def ask(self, url: str, at: int) -> NetworkReply:
        """Send a request to a forwarded port, a node, a load balancer or a Gateway, or download a URL."""
        self.requests += 1
        parts = urlsplit(url)
        if not parts.hostname:
            return NetworkReply(UNKNOWN)
        is_local = parts.hostname in ("localhost", "127.0.0.1")
        node = self.access.hostname if is_local and parts.port not in self._ports else parts.hostname
        if parts.port in _CONTROL_PLANE_PORTS and self.access.log_in(node):
            raise UnsupportedScriptError(f"a request to port {parts.port} of a control plane node")
        if is_local and parts.port in _NODE_PORTS and parts.port not in self._ports:
            raise UnsupportedScriptError(f"a request to port {parts.port} of a node")
        if is_local:
            connection, port = self._ports.get(parts.port or 80, (None, 0))
            if connection is None or not connection.is_open:
                return NetworkReply(REFUSED, "localhost", ("127.0.0.1",))
            reply = connection.ask(parts._replace(netloc=f"localhost:{port}").geturl())
            if reply.outcome != REFUSED:
                return reply
            # kubectl has accepted the connection. It exits when it sees that its port is gone.
            del self._ports[parts.port or 80]
            return reply._replace(outcome=CLOSED)
        if (reply := self.access.request(url, self._requests[url])) is not None:
            self._requests[url] += 1
            return reply
        if parts.hostname.endswith(".example"):
            self.notes.append(FailureNote(_UNKNOWN_HOST_NOTE))
            return NetworkReply(UNKNOWN)
        # Cluster addresses and Service names must not be sent to the host's real network.
        if not is_public(parts.hostname):
            self.notes.append(_ADDRESS_NOTE)
            raise UnsupportedScriptError(f"a request to {parts.hostname} from outside the cluster without port-forward")
        if parts.scheme == "tcp":
            raise UnsupportedScriptError(f"a TCP connection to {parts.hostname}")
        try:
            return NetworkReply(OPEN, code=200, page=decode(self.access.workspace.download(url.partition("#")[0])))
        except DownloadError as error:
            if not error.status:
                is_offline = isinstance(error, NetworkDisabledError)
                advice = self.access.surroundings().instead_of_download(url, is_offline=is_offline)
                self.notes.append(FailureNote(f"The simulator cannot reach {parts.hostname}: {error}. {advice}"))
            return NetworkReply(OPEN if error.status else UNKNOWN, code=error.status)

    def cycle_length(self) -> int:
        """Return 1, because a live network has no recorded responses to repeat."""
        return 1

    def changes_after(self, instant: int) -> None:
        """Return None, because the future of a live network is unknown."""


class _CommandClock:
    """The clock for commands such as `kubectl wait`. It runs background jobs and enforces `timeout`."""

    def __init__(self, workstation: Workstation, machine: Machine) -> None:
        self._workstation, self._deadline = workstation, machine.deadline
        self._is_background = machine.is_background

    @property
    def now(self) -> int:
        return self._workstation.elapsed

    @property
    def revision(self) -> int:
        return self._workstation.access.clock.revision

    @property
    def steps(self) -> int:
        return self._workstation.access.clock.steps

    @property
    def work_factor(self) -> int:
        return self._workstation.access.clock.work_factor

    def run(self, duration: int) -> None:
        self.run_until(lambda: False, duration)

    def run_until(self, predicate: Callable[[], bool], timeout: int) -> bool:
        station, end = self._workstation, self.now + timeout
        while True:
            stop = station.earliest(Wait(min(end, self._deadline))).until
            start = self.now
            holds = station.access.clock.run_until(predicate, max(stop - start, 0))
            if self._is_background and self.now > start and _FOREGROUND_NOTE not in station.notes:
                station.notes.append(_FOREGROUND_NOTE)
            if holds:
                return True
            if self.now >= end:
                return False
            if self.now >= self._deadline:
                raise DeadlineExceeded
            station.deferred += [event for event in station.run_jobs() if isinstance(event, Write)]


def _edit(argv: list[str], machine: Machine) -> Process:
    paths = Options(argv).operands
    if not machine.has_terminal or not paths:
        raise UnsupportedScriptError(f"{argv[0]} without {'a terminal' if paths else 'a file name'}")
    for path in paths:
        request = EditRequest(
            path,
            printable(machine.read_file(path)) if machine.files.find(machine.path(path)) else "",
            program=basename(argv[0]),
        )
        yield from request.send()
        if request.saved is not None:
            machine.write_file(path, request.saved)
    return 0


def _combine(outputs: list[Output], *, text: bool = True) -> Output:
    """Merge consecutive results. Without *text*, keep only what the API server returned."""
    if len(outputs) < 2:
        return outputs[0] if outputs else Output()
    printed = outputs if text else []
    incomplete = next((each for each in outputs if each.missing), Output())
    unknown = next((each.unknown for each in outputs if each.unknown), None)
    return Output(
        stdout="".join(each.stdout for each in printed),
        stderr="".join(each.stderr for each in printed),
        terminal="".join(each.terminal for each in printed),
        exit_code=exit_code_with(unknown, outputs[-1].exit_code),
        status=next((each.status for each in reversed(outputs) if each.status), None),
        object=next((each.object for each in reversed(outputs) if each.object), None),
        missing=incomplete.missing,
        unknown=unknown,
        is_unknown_command=incomplete.is_unknown_command,
        notes=tuple(dict.fromkeys(note for each in printed for note in each.notes)),
        failures=tuple(failure for each in outputs for failure in each.failures),
        warnings=tuple(warning for each in outputs for warning in each.warnings),
        written=tuple(written for each in outputs for written in each.written),
    )


def _as_text(stdin: str) -> str:
    """Return piped bytes as text. They may be a manifest in UTF-16."""
    try:
        return stdin if printable(stdin) == stdin else decode_text(encode(stdin))
    except UnicodeError:
        return printable(stdin)
