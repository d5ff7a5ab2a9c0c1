"""The shell interpreter for containers, image builds and the user's terminal.

Commands are generators of events (events.py). The kernel (kernel.py) supplies the clock and the programs.
"""

import re
from collections.abc import Generator, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from fnmatch import fnmatchcase
from functools import partial
from posixpath import basename

from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.builtins import (
    BASH_BUILTINS,
    BUILTINS,
    COMMAND_RUNNERS,
    DECLARATIONS,
    NOT_IN_DASH,
    SHELLS,
    UNSIMULATED_BUILTINS,
    WRAPPER_PROGRAMS,
    set_options,
)
from k8scourse.kube.shell.busy_loops import LoopMonitor
from k8scourse.kube.shell.completion import complete
from k8scourse.kube.shell.events import (
    INTERRUPTED,
    Event,
    Events,
    InfiniteLoop,
    Interrupted,
    Pause,
    Process,
    ReadLine,
    Wait,
    Write,
)
from k8scourse.kube.shell.filesystem import NOT_FOUND
from k8scourse.kube.shell.kernel import COMMAND_NOT_FOUND, DeadlineExceeded, FailureNote, Kernel
from k8scourse.kube.shell.limits import BlockedLoopError, ScriptLimitError, join
from k8scourse.kube.shell.machine import FOREVER, MAIN_STREAMS, SECOND, Machine
from k8scourse.kube.shell.network_programs import netcat
from k8scourse.kube.shell.process_record import ProcessRecord
from k8scourse.kube.shell.servers import may_be_server
from k8scourse.kube.shell.state import Exit, LoopControl, Return, ShellState
from k8scourse.kube.shell.syntax import (
    Background,
    Case,
    Compound,
    Function,
    Pipeline,
    Redirection,
    Simple,
    parse,
    parse_alias,
)
from k8scourse.kube.shell.tree import locate
from k8scourse.kube.shell.words import (
    PLAIN,
    EndlessScriptError,
    IncompleteScriptError,
    ShellError,
    ShellSyntaxError,
    Token,
    UnsupportedScriptError,
    WordPart,
)

_MAX_ITERATIONS = 2000
"""The number of iterations after which a container's loop is treated as infinite."""
_PIPE_DELAY = 3 * SECOND
"""The time after which a user may miss the output of a pipeline, whose commands run one after another."""
_NO_INTERPRETER = 255
_ASSIGNMENT = re.compile(r"([A-Za-z_][A-Za-z0-9_]*)(\+?)=")
# Containers use these paths to redirect log files to stdout and stderr.
_STREAMS = {
    **dict.fromkeys(("/dev/stdout", "/proc/1/fd/1", "/proc/self/fd/1", "/dev/tty"), "1"),
    **dict.fromkeys(("/dev/stderr", "/proc/1/fd/2", "/proc/self/fd/2"), "2"),
}


class Shell(ShellState):
    """Executes commands and records the last exit code in `code`."""

    def __init__(self, machine: Machine, kernel: Kernel) -> None:
        super().__init__(machine, kernel)
        self._is_condition = False
        """Whether the current command's result is tested, so that `set -e` does not apply."""
        self._substitution_code = 0
        self._substitution_errors = ""
        self._active_aliases: frozenset[str] = frozenset()
        self._final_command: object = None
        """The last command of `sh -c`, which replaces the shell."""

    # Entry points

    def start(self, argv: Sequence[str]) -> Events:
        """Run *argv* as a container runtime does. Raises UnsupportedScriptError and ScriptLimitError."""
        interpreter = self._shebang(argv[0])
        self.is_main = basename(argv[0]) in SHELLS
        self.replaces_main = not self.is_main
        if interpreter and self.kernel.lacks(interpreter[0], self.machine):
            # The kernel's error names the script although the interpreter is missing. The exit code is runc's.
            self.code = _NO_INTERPRETER
            yield Write(f"exec {argv[0]}: no such file or directory\n", is_error=True)
        elif not interpreter and self._is_script(argv[0]):
            # Only a shell falls back to interpreting such a file.
            self.code = _NO_INTERPRETER
            yield Write(f"exec {argv[0]}: exec format error\n", is_error=True)
        elif basename(argv[0]) in SHELLS:
            yield from self.until_exit(self._main(list(argv)))
        else:
            yield from self.until_exit(self.command(Simple(list(argv))))

    def until_exit(self, events: Events) -> Events:
        try:
            with self.nested(), suppress(Exit, Return, LoopControl):
                yield from events
        except ShellError as error:
            yield self.fail(str(error), 2 if "posix" in self.options else 1)
        if self.exit_trap:
            code, trap, self.exit_trap = self.code, self.exit_trap, ""
            with self.nested():
                yield from self.until_exit(self.evaluate(trap))
            self.code = code

    def report_errors(self, events: Events) -> Generator[Event, None, bool]:
        """Run a command line for a user. Return False if an error or Ctrl-C aborted it."""
        try:
            with suppress(Return, LoopControl):
                yield from events
            return True
        except Interrupted:
            self.code = INTERRUPTED
        except UnsupportedScriptError as error:
            yield self.unsupported(error)
        except (ShellError, ScriptLimitError) as error:
            yield self.fail(str(error))
        except RecursionError:
            yield self.fail("nesting limit exceeded; simplify the command")
        return False

    def unsupported(self, error: UnsupportedScriptError) -> Write:
        """Fail with the message for a syntax error or an unsupported feature."""
        if isinstance(error, ShellSyntaxError):
            return self.fail(str(error), 2)
        self.kernel.missing = str(error)[:200]
        self.kernel.unsimulated_commands += 1
        advice = f" ({error.advice})" if error.advice else ""
        return self.fail(f"{self.kernel.missing}: not supported by the simulator{advice}", 2)

    def interact(self) -> Events:
        """Read commands from the terminal and run them until `exit` or Ctrl-D."""
        with suppress(Exit):
            while True:
                yield from self.report_errors(self._read_and_run())

    def _read_and_run(self) -> Events:
        source = ""
        while True:
            self.machine.budget.reset()
            request = ReadLine("> " if source else self.kernel.prompt(self.machine), partial(complete, self))
            yield from request.send()
            if request.line is None:
                raise IncompleteScriptError("more input") if source else Exit
            source += request.line
            try:
                script = parse(source)
                break
            except IncompleteScriptError:
                source += "\n"
        if source.strip():
            self.kernel.history.append(source)
        yield from self.commands(script)

    def evaluate(self, script: str) -> Events:
        self.machine.budget.spend_on_data(len(script) / 50)
        with self.nested():
            yield from self.commands(parse(script))

    # Compound commands

    def commands(self, script: list[object], *, tested: bool = False) -> Events:
        """Run a command list. If *tested* is set, it is a condition, so `set -e` does not apply."""
        skip, outer = False, self._is_condition
        # `&&` and `||` have equal precedence and are left-associative.
        for index, item in enumerate(script):
            if isinstance(item, str):
                skip = item != ";" and (self.code != 0) == (item == "&&")
            elif not skip:
                chained = script[index + 1 : index + 2] in (["&&"], ["||"])
                may_fail = outer or tested or chained or (isinstance(item, Pipeline) and item.negated)
                self._is_condition = may_fail
                try:
                    yield from self.command(item)
                finally:
                    self._is_condition = outer
                # The commands in a block have already been checked.
                is_block = isinstance(item, Case) or (isinstance(item, Compound) and item.keyword != "(")
                if self.code and "e" in self.options and not may_fail and not is_block:
                    raise Exit

    def command(self, item: object) -> Events:
        """Run one node of the syntax tree."""
        self.machine.budget.spend()
        # At the very start, a container is ahead of those that start after it.
        if self.kernel.elapsed:
            self.kernel.updates.apply(self.machine.files, self.machine.now + self.kernel.elapsed)
        pipes = self.machine.pipes
        outer = self.machine.process
        process = self.machine.process = outer and outer.child()
        try:
            if isinstance(item, Simple):
                yield from self._simple(item)
            elif isinstance(item, Compound):
                yield from self._redirect(self._compound(item), item.redirections)
            elif isinstance(item, Case):
                yield from self._redirect(self._case(item), item.redirections)
            elif isinstance(item, Pipeline):
                yield from self._pipeline(item)
            elif isinstance(item, Function):
                if item.has_keyword:
                    self.reject_in_dash("function")
                self.functions[item.name], self.code = item.body, 0
            elif isinstance(item, Background):
                yield from self._background(item)
        except UnsupportedScriptError as error:
            if not self.kernel.reports_unsupported:
                raise
            yield self.unsupported(error)
        except OSError as error:
            yield self.fail(f"{error.filename}: {error.strerror}")
        finally:
            self.machine.pipes = pipes
            self.machine.process = outer
            if process is not None:
                self._keep_record(process)
        yield from self._flush_errors()
        # A shell runs a trap only after its foreground command has ended.
        if self.next_trap < self.kernel.elapsed:
            yield from self.run_sigterm_trap()

    def _keep_record(self, process: ProcessRecord) -> None:
        process.exit_code = self.code
        if process.reader is not None:
            process.reader.update(process.files)
        if process.files or process.shown:
            self.kernel.processes.append(process)

    def _background(self, item: Background) -> Events:
        child = self.subshell()
        child.machine.input, child.machine.has_terminal, child.machine.is_background = "", False, True
        child.machine.is_in_loop = False  # A loop does not wait for the jobs that it starts.
        job = self.kernel.start_job(item.text, child._job(item.commands))
        self.code = 0
        if self.machine.has_terminal:
            yield Write(f"[{job.number}] {job.pid}\n", is_error=True)
        yield from self.kernel.run_jobs()

    def _job(self, script: list[object]) -> Process:
        self.machine.deadline = FOREVER
        try:
            yield from self.until_exit(self.commands(script))
        except BlockedLoopError as error:
            yield self.fail(str(error))
        # Unknown programs in the background are most often servers.
        except UnsupportedScriptError as error:
            self.machine.server_starts.append(self.kernel.elapsed)
            if not isinstance(error, EndlessScriptError):
                self.machine.record(Kind.PROGRAM, str(error))
            yield from self.kernel.sleep(FOREVER)
        return self.code

    def _pipeline(self, item: Pipeline) -> Events:
        """Run the commands one after another, each with the complete output of the previous one."""
        failure, text = 0, ""
        process = self.machine.process
        for index, command in enumerate(item.commands):
            child = self.subshell() if len(item.commands) > 1 else self
            if index:
                child.machine.input, child.machine.has_terminal = text, False
            events = child.command(command) if child is self else child.until_exit(child.command(command))
            if index < len(item.commands) - 1:
                # What this command reads becomes an input of the following ones.
                child.machine.process = process and ProcessRecord(process.inputs, reader=process.inputs)
                start = self.kernel.elapsed
                text = yield from child._capture(events)
                if self.machine.is_main and text.count("\n") > 1 and self.kernel.elapsed - start > _PIPE_DELAY:
                    self.machine.record(Kind.OMISSION, "the lines of a pipeline until its first command has ended")
            else:
                yield from events
            if not index:
                self.machine.input = child.machine.input
            self.machine.reads_clock |= child.machine.reads_clock
            failure = child.code or (failure if "pipefail" in self.options else 0)
        self.code = int(not failure) if item.negated else failure

    def _capture(self, events: Events) -> Generator[Event, None, str]:
        """Return the standard output of *events*, and pass on everything else."""
        self.machine.is_piped = True
        parts: list[str] = []
        size = 0
        with closing(events):
            for event in events:
                if isinstance(event, Write) and not event.is_error:
                    self.machine.budget.check_size(size := size + len(event.text))
                    parts.append(event.text)
                elif isinstance(event, InfiniteLoop) or (isinstance(event, Wait) and event.until >= FOREVER):
                    raise EndlessScriptError("an infinite pipeline")
                else:
                    yield event
        return "".join(parts)

    def output_of(self, script: str) -> str:
        child = self.subshell()
        child.machine.has_terminal, child._substitution_errors = False, ""
        if process := self.machine.process:
            child.machine.process = ProcessRecord(reader=process.inputs)
        child._active_aliases = frozenset()  # A substitution is parsed anew, so `k get $(k ...)` expands both.
        script = f"cat {script}" if script.lstrip().startswith("<") else script
        failures = self.kernel.unsimulated_commands
        with closing(child._capture(child.until_exit(child.evaluate(script)))) as events:
            try:
                while True:
                    self._handle_in_substitution(next(events))
            except StopIteration as end:
                self._substitution_code, self.machine.input = child.code, child.machine.input
                self.machine.reads_clock |= child.machine.reads_clock
                if self.script_path and child.code and self.kernel.unsimulated_commands > failures:
                    # A real shell would have a value here, such as the folder in which the next commands must run.
                    raise self._stop_script(self.kernel.missing) from None
                return end.value

    def _stop_script(self, feature: str) -> ShellError:
        self.kernel.missing = feature
        self.kernel.unsimulated_commands += 1
        self._substitution_errors = ""
        return ShellError(f"{self.script_path} stops here, because it depends on `{feature}`, which is not simulated")

    def _handle_in_substitution(self, event: Event) -> None:
        # Expansion cannot yield, so it advances the clock itself and defers error output.
        if isinstance(event, Write):
            self._substitution_errors = join((self._substitution_errors, event.text))
        elif isinstance(event, Wait):
            if self.kernel.elapsed >= self.machine.deadline:
                raise DeadlineExceeded
            self.kernel.advance(Wait(min(event.until, self.machine.deadline), event.watches))

    def _flush_errors(self) -> list[Write]:
        text, self._substitution_errors = self._substitution_errors, ""
        return [Write(text, is_error=True)] if text else []

    def _compound(self, item: Compound) -> Events:
        if item.keyword == "if":
            yield from self.commands(item.condition, tested=True)
            if chosen := item.otherwise if self.code else item.body:
                yield from self.commands(chosen)
            else:
                self.code = 0
        elif item.keyword == "for":
            yield from self._as_loop(self._for_each(item))
        elif item.keyword == "for ((" and "posix" in self.options:
            raise ShellError("syntax error: bad for loop variable")
        elif item.keyword in ("{", "for (("):
            yield from self.commands(item.body)
        elif item.keyword == "(":
            child = self.subshell()
            yield from self.wait_for(child, child.commands(item.body))
        else:
            yield from self._as_loop(self._loop(item))

    def _as_loop(self, events: Events) -> Events:
        outer = self.machine.is_in_loop
        self.machine.is_in_loop = True
        try:
            yield from events
        finally:
            self.machine.is_in_loop = outer

    def _for_each(self, item: Compound) -> Events:
        values = [value for word in item.words for value in self.expand(word.parts)]
        monitor = LoopMonitor(self, is_endless=False)
        self.code = 0
        for count, value in enumerate(values, 1):
            start = self.kernel.elapsed
            self.assign(item.variable, value)
            if not (yield from self._iterate(item.body)):
                break
            monitor.limit_requests(self.kernel.elapsed - start, len(values) - count)

    def _iterate(self, body: list[object]) -> Generator[Event, None, bool]:
        """Run the body of a loop once, and return whether the loop continues."""
        self.machine.budget.spend(0.1)
        try:
            yield from self.commands(body)
        except LoopControl as control:
            if control.levels > 1:
                raise LoopControl(control.keyword, control.levels - 1) from None
            return control.keyword == "continue"
        return True

    def _case(self, item: Case) -> Events:
        value = self.expand_text(item.word.parts)
        self.code = 0
        for patterns, body in item.branches:
            if any(fnmatchcase(value, self.expand_pattern(pattern.parts)) for pattern in patterns):
                yield from self.commands(body)
                return

    def _loop(self, item: Compound) -> Events:
        kernel, machine, code = self.kernel, self.machine, 0
        if endless := _is_endless(item) or (kernel.reports_unsupported and _is_paced_forever(item)):
            # A prediction ends here, before it has seen the programs in the loop.
            machine.server_starts.append(kernel.elapsed)
            yield InfiniteLoop()
        monitor = LoopMonitor(self, is_endless=endless)
        iterations = 0
        idle_starts: list[int] = []
        while endless or kernel.reports_unsupported or iterations < _MAX_ITERATIONS:
            start = kernel.elapsed
            before = (dict(machine.variables), machine.files.root.digest) if kernel.fast_forward else None
            yield from self.commands(item.condition, tested=True)
            if (self.code == 0) == (item.keyword == "until"):
                self.code = code
                return
            if not (yield from self._iterate(item.body)):
                return
            code = self.code
            yield from self.commands(item.otherwise, tested=True)
            if kernel.reports_unsupported:
                yield from monitor.after_iteration(kernel.elapsed - start)
            elif endless and kernel.elapsed == start:
                raise EndlessScriptError("a loop that takes no time")
            iterations += kernel.elapsed - start < SECOND or kernel.elapsed > kernel.horizon
            if before and before == (machine.variables, machine.files.root.digest) and self._is_isolated():
                idle_starts.append(start)
            else:
                idle_starts.clear()
            # If nothing changes, whichever backend responds, the following iterations can be skipped.
            if idle_starts and (machine.network is None or len(idle_starts) >= machine.network.cycle_length()):
                yield from self._skip_iterations(kernel.elapsed - idle_starts[0])
                idle_starts.clear()
        raise EndlessScriptError("an infinite loop")

    def _is_isolated(self) -> bool:
        """Return whether only the network or another process's writes can change the result of a command."""
        if self.kernel.sigterm_trap and self.machine.sigterm_at < FOREVER:
            return False
        has_jobs = self.kernel.earliest(Wait(FOREVER)).until < FOREVER
        return not (self.machine.reads_clock or self.machine.input or has_jobs or len(self.parameters) > 1)

    def _skip_iterations(self, period: int) -> Events:
        """Skip loop iterations until a network response or a file changes. If none will, the loop is infinite.

        This avoids simulating hundreds of retries in a script that waits for a database.
        """
        now = self.machine.now + self.kernel.elapsed
        network = self.machine.network.changes_after(now - period) if self.machine.network is not None else None
        change = min((time for time in (network, self.kernel.updates.next_time) if time is not None), default=None)
        if change is None or not period:
            yield InfiniteLoop()
            yield from self.kernel.sleep(FOREVER)
        else:
            # Skip whole iterations to preserve the loop's timing.
            yield from self.kernel.sleep(max(change - now, 0) // period * period)

    # Simple commands

    def _simple(self, item: Simple) -> Events:
        self.machine.budget.spend(len(item.words) / 20)
        start = next((index for index, word in enumerate(item.words) if not _assignment(word)), len(item.words))
        name = item.words[start].keyword if start < len(item.words) else ""
        if name in self.aliases and name not in self._active_aliases:
            yield from self._redirect(self._alias(name, item.words, start), item.redirections)
            return
        self._substitution_code = 0
        argv = item.argv or self._arguments(name, item.words[start:])
        previous: dict[str, str | None] = {}
        hidden: set[str] = set()
        try:
            for word in item.words[:start]:
                variable, value = self._expand_assignment(word)
                if argv:
                    previous.setdefault(variable, self.machine.variables.get(variable))
                self.assign(variable, value)
            # Assignments before a command are exported to that command only.
            hidden = self.unexported & previous.keys()
            self.unexported -= hidden
            yield from self._flush_errors()
            if argv and "x" in self.options and (self.kernel.reports_unsupported or self.machine.is_container):
                yield Write(f"+ {join(argv, ' ')}\n", is_error=True)
            # A container's log has both streams anyway.
            is_harmless = self.machine.is_main and all(each.operator == "2>&1" for each in item.redirections)
            if argv == ["exec"] and item.redirections and not is_harmless:
                raise UnsupportedScriptError("exec with only redirections")
            is_final = item is self._final_command and self.kernel.sigterm_trap is None and not self.exit_trap
            if is_final and argv and argv[0] not in BUILTINS and argv[0] not in self.functions:
                self.replaces_main = True
            yield from self._redirect(self._dispatch(argv), item.redirections)
        finally:
            self.unexported |= hidden
            self.restore(previous)

    def _alias(self, name: str, words: list[Token], index: int) -> Events:
        self.machine.budget.spend(len(self.aliases[name]) / 50)
        outer, self._active_aliases = self._active_aliases, self._active_aliases | {name}
        try:
            yield from self.commands(parse_alias(words, index, self.aliases[name]))
        finally:
            self._active_aliases = outer

    def _arguments(self, name: str, words: list[Token]) -> list[str]:
        argv: list[str] = []
        for word in words:
            if name == "[[":
                is_pattern = argv[-1:] in (["="], ["=="], ["!="])
                argv.append(self.expand_pattern(word.parts) if is_pattern else self.expand_text(word.parts))
            elif name in DECLARATIONS and _assignment(word):
                argv.append("=".join(self._expand_assignment(word)))
            else:
                argv += self.expand(word.parts)
        return argv

    def _expand_assignment(self, word: Token) -> tuple[str, str]:
        target, _, start = word.parts[0].text.partition("=")
        name, value = target.rstrip("+"), self.expand_text((WordPart(start, PLAIN), *word.parts[1:]))
        return name, value if name == target else join((self.lookup(name) or "", value))

    def _dispatch(self, argv: list[str]) -> Events:
        if not argv:
            self.code = self._substitution_code
        elif argv[0] in self.functions:
            outer = self.parameters, self.shadowed
            self.parameters, self.shadowed = [self.parameters[0], *argv[1:]], {}
            try:
                with self.nested(), suppress(Return):
                    yield from self.command(self.functions[argv[0]])
            finally:
                self.restore(self.shadowed)
                self.parameters, self.shadowed = outer
        elif "posix" in self.options and argv[0] in (NOT_IN_DASH if self.is_dash else BASH_BUILTINS):
            yield self.fail(f"{argv[0]}: not found", COMMAND_NOT_FOUND)
        elif argv[0] in UNSIMULATED_BUILTINS:
            if self.script_path and self.kernel.reports_unsupported:
                raise self._stop_script(argv[0])
            raise UnsupportedScriptError(argv[0])
        elif self.is_dash and argv[0] in ("[", "test") and "==" in argv[2:-1]:
            yield self.fail(f"{argv[0]}: {argv[argv.index('==', 2) - 1]}: unexpected operator", 2)
        elif self.is_dash and argv[0] == "echo":
            # It always interprets escape sequences, and its only option is -n.
            omits_newline = argv[1:2] == ["-n"]
            yield from self.call(["printf", "%b" if omits_newline else "%b\\n", " ".join(argv[1 + omits_newline :])])
        else:
            yield from self.call([*argv, str(self.code)] if argv in (["exit"], ["return"]) else argv)

    def call(self, argv: list[str]) -> Events:
        name, machine = basename(argv[0]), self.machine
        if argv[0] not in BUILTINS and self.kernel.lacks(argv[0], machine):
            # The process may have created the program itself.
            path = locate(machine.files.root, argv[0], machine.variables.get("PATH", ""), machine.directory)
            argv = [path, *argv[1:]] if path and "/" not in argv[0] and self._shebang(path) else argv
        machine.budget.allocate(sum(map(len, argv)) + 100)
        if self.kernel.reports_unsupported and machine.budget.take_pause():
            yield from Pause().send()
        self.code = 0
        if self.replaces_main:
            self.kernel.main_program = name
            self.kernel.sigterm_trap = None
        try:
            if error := machine.load_error(argv[0], machine):
                self.code = error[0]
                yield Write(f"{error[1]}\n", is_error=True)
            elif (script := self._script_command(argv)) and not self.kernel.lacks(script[0], machine):
                yield from self._child_shell(script)
            elif script or (name in WRAPPER_PROGRAMS and machine.lacks is not None and machine.lacks(argv[0])):
                self.code = COMMAND_NOT_FOUND
                yield Write(self.kernel.not_found(argv), is_error=True)
            elif name in BUILTINS:
                yield from BUILTINS[name](self, [name, *argv[1:]]) or ()
            elif self.kernel.lacks(argv[0], machine):
                self.code = COMMAND_NOT_FOUND
                yield Write(self.kernel.not_found(argv), is_error=True)
            elif name in SHELLS:
                yield from self._child_shell(argv)
            elif name in COMMAND_RUNNERS:
                yield from COMMAND_RUNNERS[name](self, [name, *argv[1:]]) or ()
            else:
                if not machine.server_starts and may_be_server(argv):
                    machine.server_starts.append(self.kernel.elapsed)
                if machine.has_terminal and (argv == ["cat"] or name == "tee" or argv[-2:] == ["-f", "-"]):
                    yield from self._read_terminal()
                if name in ("printenv", "envsubst", "jq", "awk", "etcdctl"):
                    # Only these programs read the environment, so the others need no filtered copy.
                    child = self.subshell().machine
                    child.variables = self.environment
                    self.code = yield from self.kernel.execute(argv, child)
                    machine.input = child.input
                else:
                    self.code = yield from self.kernel.execute(argv, machine)
        except OSError as error:
            self.code = 1
            yield Write(f"{name}: {error.filename}: {error.strerror}\n", is_error=True)

    def _read_terminal(self) -> Events:
        text = ""
        while True:
            yield from (request := ReadLine()).send()
            if request.line is None:
                self.machine.input = text
                return
            text = join((text, request.line, "\n"))

    # Scripts

    def _shebang(self, program: str) -> list[str]:
        text = self.machine.files.get(self.machine.path(program), "") if "/" in program else ""
        # The carriage return of a Windows line ending is part of the last word.
        return re.findall(r"[^ \t]+", text[2:256].partition("\n")[0]) if text.startswith("#!") else []

    def _is_script(self, program: str) -> bool:
        """Return whether *program* is the path of a script. A single line of text may be a placeholder for a binary."""
        text = self.machine.files.get(self.machine.path(program), "").strip() if "/" in program else ""
        return bool(text) and (program.endswith(".sh") or "\n" in text)

    def _script_command(self, argv: list[str]) -> list[str]:
        """Return the command line that interprets *argv* if it names a shell script, or an empty list."""
        words = self._shebang(argv[0])
        words = words[1:] if words and basename(words[0]) == "env" else words
        if not words and argv[0].endswith(".sh") and "/" in argv[0] and self.kernel.reports_unsupported:
            words = ["sh"]
        return [*words, *argv] if words and basename(words[0]) in SHELLS else []

    def _child_shell(self, argv: list[str]) -> Events:
        child = type(self)(self.subshell().machine, self.kernel)
        child.machine.variables, child.depth = self.environment, self.depth
        if self.replaces_main:
            child.is_main = True
            self.kernel.main_program = ""
        yield from self.wait_for(child, child._main(argv))

    def _main(self, argv: list[str]) -> Events:
        """Run the command line of a new shell process."""
        words, machine = set_options(self, argv[1:]), self.machine
        self.note_script()
        self.parameters = [basename(argv[0])]
        if machine.has_minimal_sh and basename(argv[0]) != "bash":
            self.options.add("posix")
        if machine.is_container:
            machine.variables["PWD"] = machine.directory
        if words and "c" in self.options:
            # The first argument after the script is $0, not $1.
            self.parameters = words[1:] or self.parameters
            machine.budget.spend(len(words[0]) / 50)
            script = parse(words[0])
            # BusyBox and Bash execute the last command without forking, but Debian's sh does not.
            if self.is_main and (not machine.has_dash or basename(argv[0]) == "bash"):
                self._final_command = next((item for item in reversed(script) if item != ";"), None)
            with self.nested():
                yield from self.commands(script)
        elif not words or "s" in self.options:
            self.parameters += words
            yield from self.interact() if machine.has_terminal else self.evaluate(machine.read())
        elif words[0] in machine.pipes or machine.path(words[0]) in machine.files:
            self.parameters, text = words, machine.read_file(words[0])
            self.script_path = words[0]
            if "\r\n" in text:
                machine.assume("a script with Windows line endings")
            yield from self.evaluate(text)
        elif machine.is_missing(words[0]) and "posix" in self.options:
            yield self.fail(f"can't open '{words[0]}': {NOT_FOUND}", 2)
        elif machine.is_missing(words[0]) or (self.kernel.reports_unsupported and machine.find(words[0]) is None):
            yield self.fail(f"{words[0]}: {NOT_FOUND}", COMMAND_NOT_FOUND)
        else:
            raise UnsupportedScriptError(" ".join(argv))

    # Redirections

    def _redirect(self, events: Events, redirections: list[Redirection]) -> Events:
        return self._redirected(events, redirections) if redirections else events

    def _redirected(self, events: Events, redirections: list[Redirection]) -> Events:
        # Redirections apply from left to right: `2>&1 >file` and `>file 2>&1` differ.
        targets, stdin = {"1": "1", "2": "2"}, None
        for redirection in redirections:
            self.machine.budget.spend(0.2)
            sign = redirection.operator
            text = self.expand_text(redirection.word.parts) if redirection.word else ""
            socket = re.fullmatch(r"/dev/tcp/([^/]+)/(\d+)", text)
            if socket and not (self.machine.lacks and self.machine.lacks("bash")):
                result = self.kernel.call(netcat, ["nc", *socket.groups()], self.machine)
                yield from self.kernel.sleep(result.duration)
                if result.code:
                    why = "Name or service not known" if "bad address" in result.errors else result.errors
                    yield self.fail(f"{text}: {why.rpartition(': ')[2].strip()}")
                    return
                text = "/dev/null"
            if sign.startswith("&>"):
                self.reject_in_dash(sign)
            if ">&" in sign and sign[-1] not in (*targets, "-"):
                raise UnsupportedScriptError(f"file descriptor {sign[-1]}")
            if sign == "<<<" and "posix" in self.options:
                raise ShellError("syntax error: unexpected redirection")
            if sign[0] == "<":
                stdin = self.machine.read_file(text) if sign == "<" else f"{text}\n" if sign == "<<<" else text
                continue
            is_other_process = text in MAIN_STREAMS and self.machine.container_log is not None
            if ">&" in sign or (text in _STREAMS and not is_other_process):
                target = targets.get(_STREAMS.get(text, sign[-1]), "/dev/null")
            else:
                try:
                    # The file is truncated before the command runs, so `sort f > f` loses everything.
                    self.machine.write_file(text, "", append=">>" in sign)
                except OSError as error:
                    yield self._redirection_error(text, error.strerror or "")
                    return
                target = self.machine.path(text)
            targets |= dict.fromkeys({"&": "12", ">": "1"}.get(sign[0], sign[0]), target)
        if process := self.machine.process:
            process.inputs.update(process.files_read)
            process.output_files = (targets["1"],) if targets["1"].startswith("/") else process.output_files
        with self._input(stdin), self._noting_unsupported(is_hidden=targets["2"] != "2"), closing(events):
            for event in events:
                if not isinstance(event, Write):
                    yield event
                elif (target := targets["2" if event.is_error else "1"]) in ("1", "2"):
                    yield Write(event.text, target == "2")
                else:
                    self.machine.write_file(target, event.text, append=True)

    def _redirection_error(self, path: str, reason: str) -> Write:
        if self.kernel.shell_name == "bash":
            return self.fail(f"{path}: {reason}")
        if self.is_dash:
            return self.fail(f"cannot create {path}: {'Directory nonexistent' if reason == NOT_FOUND else reason}", 2)
        return self.fail(f"can't create {path}: {'nonexistent directory' if reason == NOT_FOUND else reason}")

    @contextmanager
    def _noting_unsupported(self, *, is_hidden: bool) -> Iterator[None]:
        """Add a note if the user may not see the error message about something that is not simulated."""
        kernel, earlier = self.kernel, self.kernel.missing
        kernel.missing = ""
        try:
            yield
        finally:
            if is_hidden and kernel.missing:
                kernel.notes.append(FailureNote(f"{kernel.missing} is not simulated, so a command has failed."))
            kernel.missing = kernel.missing or earlier

    @contextmanager
    def _input(self, text: str | None) -> Iterator[None]:
        machine = self.machine
        outer = machine.input, machine.has_terminal
        if text is not None:
            machine.input, machine.has_terminal = text, False
        try:
            yield
        finally:
            if text is not None:
                machine.input, machine.has_terminal = outer


def _assignment(word: Token) -> bool:
    return bool(word.parts and word.parts[0].quoting == PLAIN and _ASSIGNMENT.match(word.parts[0].text))


def _is_endless(item: Compound) -> bool:
    """Return whether a loop's condition is always true and its body cannot exit."""
    # Only a single literal word is known to be constant.
    condition = [part for part in item.condition if part != ";"]
    if len(condition) != 1 or not isinstance(condition[0], Simple):
        return False
    words = [word.keyword for word in condition[0].words]
    always = words in (["true"], [":"], ["false"]) and (words == ["false"]) == (item.keyword == "until")
    return always and not _can_exit(item.body)


def _is_paced_forever(item: Compound) -> bool:
    """Return whether a loop has the form `while sleep 1`, and its body cannot exit."""
    match [part for part in item.condition if part != ";"]:
        case [Simple(words=[program, _])] if program.keyword == "sleep":
            return item.keyword == "while" and not _can_exit(item.body)
        case _:
            return False


def _can_exit(script: Sequence[object]) -> bool:
    for item in script:
        if isinstance(item, Compound) and (
            _can_exit(item.condition) or _can_exit(item.body) or _can_exit(item.otherwise)
        ):
            return True
        if isinstance(item, Case) and any(_can_exit(body) for _, body in item.branches):
            return True
        if isinstance(item, Pipeline) and _can_exit(item.commands):
            return True
        # exec replaces the shell, so it leaves the loop as well.
        if isinstance(item, Simple) and item.words and item.words[0].keyword in ("exit", "break", "exec", "return"):
            return True
    return False
