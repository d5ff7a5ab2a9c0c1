"""Processes that stay connected to a client: interactive exec, attach, followed logs and port forwarding."""

import re
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from dataclasses import replace

from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.dependencies import Dependencies
from k8scourse.kube.kubelet.logs import format_timestamp
from k8scourse.kube.kubelet.runtime import RUNNING, PodRuntime
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.status import internal_error
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.shell.assumed import Assumed, Kind
from k8scourse.kube.shell.commands import ProcessExit, is_bare_shell
from k8scourse.kube.shell.events import Events, Process, Request, Wait, Write
from k8scourse.kube.shell.interpreter import Shell
from k8scourse.kube.shell.kernel import Kernel
from k8scourse.kube.shell.limits import ScriptLimitError
from k8scourse.kube.shell.machine import FOREVER, SECOND, WAITING_FOR_INPUT, NetworkReply
from k8scourse.kube.shell.text_programs import PROGRAMS as FILTERS

_KILLED = 137
_MAX_FOLLOWED_STEPS = 300
_MAX_FOLLOWED_STEPS_PER_SECOND = 15
_TOO_FAST = "This container's loop is too fast for the simulator to show its output. It keeps running.\n"
_MAX_RECORDED_OUTPUT = 400
_MAX_COMMAND_LENGTH = 200
_NOT_SUPPORTED = 2
_USE_A_SHELL = "For a prompt, start a container with just `-- sh` or `-- bash` as its command."


class ContainerConnection:
    """A connection to the current instance of a container. Raises ApiError if it is not running."""

    def __init__(self, tools: Dependencies, pod: Object, container: Object, runtime: PodRuntime | None) -> None:
        state = runtime.containers.get(container["name"]) if runtime is not None else None
        if runtime is None or state is None or state.state != RUNNING:
            raise internal_error(messages.NOT_RUNNING.format(container=container["name"]))
        self._tools, self._state, self._serial = tools, state, state.serial
        self._target = (pod, container, runtime, state)
        self._kernel = Kernel(reports_unsupported=True)
        self._assumed: list[Assumed] = []
        self._reported = 0
        self.unknown: Unknown | None = None
        """Why the result of a request that a command has sent is unknown."""
        self._save_files: Callable[[], None] = lambda: None

    def take_notes(self) -> list[str]:
        """Return what the commands had to assume or leave out since the last call."""
        notes = [*(entry.note for entry in self._assumed[self._reported :]), *self._kernel.notes]
        # A later command may lack the same output, and must say so again. The other entries affect the shell.
        self._assumed[:] = [entry for entry in self._assumed if entry.kind not in (Kind.OMISSION, Kind.RESPONSE)]
        self._reported = len(self._assumed)
        self._kernel.notes.clear()
        return notes

    @property
    def is_open(self) -> bool:
        """Whether the same instance of the container is still running."""
        pod, _, runtime, state = self._target
        exists = self._tools.processes.pods.get(key_of(pod)) is runtime
        return exists and state.state == RUNNING and state.serial == self._serial

    @property
    def missing(self) -> str:
        """The last unsupported feature that a command used, or ""."""
        return self._kernel.missing

    def execute(self, command: Sequence[str], stdin: str = "", *, terminal: bool = False) -> Process:
        """Run a command. Whenever it waits, its files are saved and then reloaded."""
        processes, kernel = self._tools.processes, self._kernel
        current = processes.machine_now(*self._target)
        # With a start time of 0, the process waits for the same absolute times as its client.
        machine = replace(current, files=current.files.copy(), now=0, network=self, input=stdin, has_terminal=terminal)
        machine.may_assume = False
        self._assumed = machine.assumed
        shell = Shell(machine, kernel)

        written: list[str] = []

        def save_files() -> None:
            written.extend(path for path in machine.files.changes_since(current.files) if not path.endswith("/"))
            processes.persist(*self._target, current.files, machine)
            current.files = machine.files.copy()

        self._save_files = save_files

        def main() -> Events:
            yield from shell.report_errors(shell.start(command))

        kernel.advance(Wait(self._tools.now))
        output = ""
        try:
            with closing(kernel.schedule(main())) as events:
                for event in events:
                    if isinstance(event, Write):
                        output = (output + event.text)[-_MAX_RECORDED_OUTPUT:]
                    if not isinstance(event, Request):
                        yield event
                        continue
                    save_files()
                    yield event
                    if not self.is_open:
                        return _KILLED
                    kernel.advance(Wait(self._tools.now))
                    current.files = processes.files(*self._target)
                    machine.files.root = current.files.root
        except ScriptLimitError as error:
            yield shell.fail(str(error))
        save_files()
        processes.note_exec(self._target, command, shell.code, written, output)
        kernel.notes += (
            f"`{job.command[:_MAX_COMMAND_LENGTH]} &` ends with this session; a real container keeps running it."
            for job in kernel.running_jobs()
        )
        return shell.code

    def attach(self, stdin: str | None = None, *, terminal: bool = False) -> Process:
        """Connect to the main process. If it is a shell or filter that reads input, the container ends when it does."""
        pod, container, _, state = self._target
        argv = self._tools.processes.argv(*self._target)
        reads_input = is_bare_shell(argv) or (state.ending is None and "".join(argv[:1]) in FILTERS)
        has_input = stdin is not None and container.get("stdin")
        # Another shell must not stand in. Saved work goes on after Ctrl-C, and would be replayed inside the container.
        if has_input and not reads_input and (program := self._unsimulated_reader(argv)):
            subject = f"input to {program[:_MAX_COMMAND_LENGTH]}"
            yield Write(f"{subject}: not supported by the simulator. {_USE_A_SHELL}\n", is_error=True)
            return _NOT_SUPPORTED
        if stdin is None or not has_input or not reads_input:
            return (yield from self.follow({}))
        code = yield from self.execute(argv, stdin, terminal=terminal)
        # Without stdinOnce, the end of a client's input does not reach the process.
        if self.is_open and (terminal or container.get("stdinOnce") or re.search(r"^exit\b", stdin, re.MULTILINE)):
            state.ending = ProcessExit(code, self._tools.now - state.started_at)
            self._tools.call(self._tools.now, "container_ends", pod, container, state, state.ending)
            # With --rm, kubectl deletes the pod before the kubelet has restarted the container.
            if pod["spec"]["restartPolicy"] != "Always":
                yield Wait(self._tools.now)
        return 0

    def _unsimulated_reader(self, argv: Sequence[str]) -> str:
        """Return the main program if a real one might show a prompt while the simulated one only waits, or ""."""
        processes = self._tools.processes
        container = self._target[1]
        image = processes.image(container)
        if self._state.ending is not None or image.is_declared:
            return ""
        if not argv:
            return f"the default command of {container['image']}" if image.reads_commands or image.is_unknown else ""
        unknown = [one.subject for one in processes.assumptions(*self._target) if one.kind is Kind.PROGRAM]
        may_prompt = WAITING_FOR_INPUT in unknown if is_bare_shell(argv[:1]) else unknown
        return f"`{' '.join(argv)}`" if may_prompt else ""

    def follow(self, options: Mapping[str, str]) -> Process:
        """Yield the container's new output until it exits."""
        tools, state = self._tools, self._state
        start = state.started_at
        shown = len(tools.processes.log(*self._target, start, tools.now))
        measured_age = SECOND // 2
        is_too_fast = False
        while self.is_open:
            end = max(start + state.ending.after, tools.now + 1) if state.ending else FOREVER
            yield from Wait(end, watches=state.ending is None).send()
            # Each look at the log runs the script again from its start, which a load generator makes too slow.
            age = tools.now - start
            if not (is_too_fast or state.ending) and age >= 2 * measured_age:
                measured_age = age
                steps = tools.processes.history(*self._target, start, tools.now).steps
                is_too_fast = steps > max(_MAX_FOLLOWED_STEPS, _MAX_FOLLOWED_STEPS_PER_SECOND * age // SECOND)
                if is_too_fast:
                    yield Write(_TOO_FAST, is_error=True)
            if is_too_fast and not state.ending:
                continue
            lines = tools.processes.log(*self._target, start, tools.now)
            for time, line in lines[shown:]:
                yield Write(f"{format_timestamp(time)} {line}" if options.get("timestamps") else line)
            shown = len(lines)
            self.unknown = self.unknown or state.unknown
        return 0

    def ask(self, url: str, at: int = 0) -> NetworkReply:
        """Send a request from inside the Pod."""
        pod, _, runtime, state = self._target
        self._kernel.requests += 1
        # The server may be in this container.
        self._save_files()
        sent = state.exec_requests or {}
        # Forks share the old mapping.
        state.exec_requests = {**sent, url: sent.get(url, 0) + 1}
        reply = self._tools.processes.network(pod, runtime, state).reply(url, sent.get(url, 0))
        self.unknown = self.unknown or reply.unknown
        self._tools.processes.deliver(url, reply, runtime.ip)
        return reply

    def cycle_length(self) -> int:
        """Return 1, because a live network has no recorded responses to repeat."""
        return 1

    def changes_after(self, instant: int) -> None:
        """Return None, because the future of a live network is unknown."""
