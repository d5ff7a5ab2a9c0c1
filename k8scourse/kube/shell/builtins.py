"""Shell builtins, and the programs that run other commands: env, timeout, watch and xargs."""

import re
import shlex
from collections.abc import Callable, Iterable
from contextlib import closing, suppress

from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.events import Event, Events, InfiniteLoop, Interrupted, ReadLine, Wait, Write
from k8scourse.kube.shell.filesystem import NOT_DIRECTORY, NOT_FOUND
from k8scourse.kube.shell.kernel import DeadlineExceeded, Job
from k8scourse.kube.shell.limits import join
from k8scourse.kube.shell.machine import FOREVER, SECOND
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.programs import parse_sleep_duration
from k8scourse.kube.shell.state import Exit, LoopControl, Return, ShellState
from k8scourse.kube.shell.tree import locate
from k8scourse.kube.shell.words import EndlessScriptError, ShellError, UnsupportedScriptError, unescape

Builtin = Callable[[ShellState, list[str]], Iterable[Event] | None]
"""A builtin starts with `shell.code` set to 0."""

SHELLS = ("sh", "bash", "ash", "dash")
INIT_PROGRAMS = ("tini", "dumb-init")
"""Programs that run as process 1 and forward signals to their child."""
WRAPPER_PROGRAMS = ("nohup", "nice", "sudo", "su-exec", "gosu", *INIT_PROGRAMS)
"""Programs that are implemented as builtins, although an image can lack them."""
DECLARATIONS = ("export", "readonly", "local", "declare", "typeset")
_LONG_OPTIONS = {"errexit": "e", "nounset": "u", "xtrace": "x", "noglob": "f", "allexport": "a", "pipefail": "pipefail"}
_TERMINATED, _KILLED = 143, 137
_SIGNAL_CODES = {"0": 0, "9": _KILLED, "KILL": _KILLED, "15": _TERMINATED, "TERM": _TERMINATED}
"""The exit code of a job that receives a signal. Signal 0 only checks that the job exists."""


def _count(argv: list[str]) -> int:
    if len(argv) > 1 and not re.fullmatch(r"-?[0-9]{1,18}", argv[1]):
        raise UnsupportedScriptError(" ".join(argv))
    return int(argv[1]) if len(argv) > 1 else 1


def _exit(shell: ShellState, argv: list[str]) -> None:
    shell.code = _count(argv) & 255
    raise Return if argv[0] == "return" else Exit


def _break(shell: ShellState, argv: list[str]) -> None:
    raise LoopControl(argv[0], _count(argv))


def _shift(shell: ShellState, argv: list[str]) -> None:
    if 0 <= (count := _count(argv)) < len(shell.parameters):
        shell.parameters = [shell.parameters[0], *shell.parameters[count + 1 :]]
    else:
        shell.code = 1


def set_options(shell: ShellState, words: list[str]) -> list[str]:
    """Apply the leading options of `set` or `sh`, and return the remaining words."""
    rest = list(words)
    while rest and rest[0].startswith(("-", "+")) and (word := rest.pop(0)) != "--":
        for letter in "" if word in ("--login", "--norc", "--noprofile") else word[1:]:
            option = _LONG_OPTIONS.get(rest.pop(0), "") if letter == "o" and rest else letter
            if option not in (*_LONG_OPTIONS.values(), *"cilsmvE"):
                raise UnsupportedScriptError(f"set {' '.join(words)}")
            (shell.options.add if word[0] == "-" else shell.options.discard)(option)
    return rest


def _set(shell: ShellState, argv: list[str]) -> Events:
    if len(argv) == 1:
        yield Write(join(f"{name}={shlex.quote(text)}\n" for name, text in sorted(shell.machine.variables.items())))
    elif (rest := set_options(shell, argv[1:])) or "--" in argv:
        shell.parameters = [shell.parameters[0], *rest]


def _declare(shell: ShellState, argv: list[str]) -> Events:
    options = Options(argv, "x r p")
    if not options.operands:
        yield Write(join(f"export {name}={shlex.quote(text)}\n" for name, text in sorted(shell.environment.items())))
    for word in options.operands:
        name, equals, value = word.partition("=")
        if not name.isidentifier():
            yield shell.fail(f"{argv[0]}: `{word}': not a valid identifier")
            continue
        if argv[0] not in ("export", "readonly") and shell.shadowed is not None:
            shell.shadowed.setdefault(name, shell.machine.variables.get(name))
        if equals or argv[0] == "local" or name not in shell.machine.variables:
            shell.assign(name, value)
        if argv[0] == "export" or "x" in options:
            shell.unexported.discard(name)
        if argv[0] == "readonly" or "r" in options:
            shell.read_only |= {name}


def _unset(shell: ShellState, argv: list[str]) -> None:
    options = Options(argv, "f v")
    for name in options.operands:
        if argv[0] == "unalias":
            shell.aliases.pop(name, None)
        elif "f" in options:
            shell.functions.pop(name, None)
        else:
            shell.restore({name: None})


def _alias(shell: ShellState, argv: list[str]) -> Events:
    for word in argv[1:] or sorted(shell.aliases):
        name, equals, value = word.partition("=")
        if equals:
            shell.aliases[name] = value
        elif name in shell.aliases:
            yield Write(f"alias {name}='{shell.aliases[name]}'\n")
        else:
            yield shell.fail(f"alias: {name}: not found")


def _cd(shell: ShellState, argv: list[str]) -> Events:
    machine = shell.machine
    operands = [word for word in argv[1:] if word not in ("--", "-L", "-P")]
    target = operands[0] if operands else shell.lookup("HOME") or "/"
    path = machine.path(shell.lookup("OLDPWD") or "." if target == "-" else target or ".")
    node = machine.files.find(path)
    # A directory is assumed to exist if the image's contents are unknown.
    is_missing = node is None and (machine.listed or machine.is_missing(path))
    is_wrong = is_missing or not (node is None or machine.files.is_directory(path))
    if is_wrong or machine.is_unreachable(path):
        reason = "Permission denied" if not is_wrong else NOT_DIRECTORY if node else NOT_FOUND
        is_bash = shell.kernel.shell_name == "bash"
        yield shell.fail(f"cd: {target}: {reason}") if is_bash else shell.fail(f"cd: can't cd to {target}: {reason}", 2)
        return
    shell.assign("OLDPWD", machine.directory)
    machine.directory = path
    if target == "-":
        yield Write(f"{path}\n")


def _read(shell: ShellState, argv: list[str]) -> Events:
    options, machine = Options(argv, "r s p="), shell.machine
    if machine.has_terminal:
        yield from (request := ReadLine(options.get("p"))).send()
        machine.input = "" if request.line is None else f"{request.line}\n"
    line, newline, machine.input = machine.read().partition("\n")
    machine.budget.spend_on_data(len(machine.input) / 100_000)
    line = line if "r" in options else re.sub(r"\\(.)", r"\1", line)
    *names, last = options.operands or ["REPLY"]
    blanks = "".join(filter(str.isspace, shell.separators))
    for name in names:
        machine.budget.allocate(len(line))
        line = line.lstrip(blanks)
        end = next((index for index, character in enumerate(line) if character in shell.separators), len(line))
        shell.assign(name, line[:end])
        line = line[end + 1 :]
    shell.assign(last, line.strip(blanks))
    shell.code = int(not newline)


def _source(shell: ShellState, argv: list[str]) -> Events:
    machine = shell.machine
    if argv[1:] and machine.is_missing(argv[1]):
        raise ShellError(f"{argv[0]}: can't open '{argv[1]}': {NOT_FOUND}")
    if len(argv) < 2 or not (machine.listed or machine.files.find(machine.path(argv[1]))):
        shell.code = yield from shell.kernel.execute(argv, shell.machine)
        return
    shell.note_script()
    outer = shell.script_path
    shell.script_path = argv[1]
    try:
        with suppress(Return):
            yield from shell.evaluate(shell.machine.read_file(argv[1]))
    finally:
        shell.script_path = outer


def _eval(shell: ShellState, argv: list[str]) -> Events:
    shell.note_script()
    return shell.evaluate(" ".join(argv[1:]))


def _let(shell: ShellState, argv: list[str]) -> None:
    for expression in argv[1:]:
        shell.code = int(not shell.calculate(expression))


def _trap(shell: ShellState, argv: list[str]) -> None:
    if len(argv) < 3 or argv[1] == "-p":
        raise UnsupportedScriptError(" ".join(argv))
    for condition in sorted({"ERR", "DEBUG", "RETURN"}.intersection(argv[2:])):
        shell.machine.assume(f"a trap for {condition}")
    # The only signal that reaches a script is the SIGTERM with which the kubelet stops its container.
    if shell.is_main and {"TERM", "SIGTERM", "15"} & {word.upper() for word in argv[2:]}:
        shell.kernel.sigterm_trap = None if argv[1] == "-" else argv[1]
    if {"EXIT", "0"} & set(argv[2:]):
        shell.exit_trap = "" if argv[1] == "-" else argv[1]


def _which(shell: ShellState, argv: list[str]) -> Events:
    machine = shell.machine
    for name in Options(argv, "v").operands:
        is_known = name in shell.kernel.program_names() or name in SHELLS or name in COMMAND_RUNNERS
        if argv[0] != "which" and name in shell.aliases:
            short, long = f"alias {name}='{shell.aliases[name]}'", f"aliased to `{shell.aliases[name]}'"
        elif argv[0] != "which" and (name in shell.functions or name in BUILTINS):
            short, long = name, "a function" if name in shell.functions else "a shell builtin"
        elif shell.kernel.lacks(name, machine):
            shell.code = 1
            continue
        elif path := locate(machine.files.root, name, machine.variables.get("PATH", ""), machine.directory):
            short = long = path
        elif is_known:
            short = long = f"/usr/bin/{name}" if machine.gnu or machine.has_dash or machine.musl else f"/bin/{name}"
        else:
            raise UnsupportedScriptError(" ".join(argv))
        yield Write(f"{name} is {long}\n" if argv[0] == "type" else f"{short}\n")


def _wrapper(shell: ShellState, argv: list[str]) -> Events:
    """Run the arguments as a command."""
    if argv[:2] == ["command", "-v"]:
        yield from _which(shell, argv)
    elif rest := argv[2 if argv[0] in ("gosu", "su-exec") or argv[1:2] == ["--"] else 1 :]:
        if rest[0].startswith("-"):
            raise UnsupportedScriptError(f"{argv[0]} {rest[0]}")
        if argv[0] in ("gosu", "su-exec"):
            shell.machine.assume(f"{argv[0]} {argv[1]}")
        if argv[0] == "exec" and shell.is_main:
            shell.replaces_main = True
        if argv[0] in INIT_PROGRAMS and shell.replaces_main:
            shell.kernel.main_program = argv[0]
            shell.is_main = shell.replaces_main = False
        with shell.nested():
            yield from shell.call(["env", *rest] if "=" in rest[0] else rest)
        if argv[0] == "exec":
            raise Exit


def _time(shell: ShellState, argv: list[str]) -> Events:
    """Run a command and report its duration. Simulated programs use no CPU time."""
    start = shell.kernel.elapsed
    yield from _wrapper(shell, argv)
    minutes, seconds = divmod((shell.kernel.elapsed - start) / SECOND, 60)
    yield Write(f"\nreal\t{minutes:.0f}m{seconds:.3f}s\nuser\t0m0.000s\nsys\t0m0.000s\n", is_error=True)


def _umask(shell: ShellState, argv: list[str]) -> Events:
    if not argv[1:]:
        yield Write("0022\n")
    elif argv[1].lstrip("0") != "22":
        shell.machine.assume(f"umask {argv[1]}")


def _history(shell: ShellState, argv: list[str]) -> Events:
    yield Write(join(f"{number:5}  {line}\n" for number, line in enumerate(shell.kernel.history, start=1)))


def _help(shell: ShellState, argv: list[str]) -> Events:
    programs = sorted({*shell.kernel.program_names(), *COMMAND_RUNNERS})
    yield Write(f"This shell is simulated.\nPrograms: {' '.join(programs)}\nBuiltins: {' '.join(sorted(BUILTINS))}\n")


# Jobs


def _find_job(shell: ShellState, name: str) -> Job | None:
    jobs = shell.kernel.running_jobs() if name in ("%", "%%", "%+") else shell.kernel.jobs
    return next((job for job in reversed(jobs) if name in (str(job.pid), f"%{job.number}", "%", "%%", "%+")), None)


def _jobs(shell: ShellState, argv: list[str]) -> Events:
    options, jobs = Options(argv, "p"), shell.kernel.running_jobs()
    for index, job in enumerate(jobs):
        mark = {1: "+", 2: "-"}.get(len(jobs) - index, " ")
        yield Write(f"{job.pid}\n" if "p" in options else f"[{job.number}]{mark}  {'Running':24}{job.command} &\n")


def _stop(job: Job, code: int) -> None:
    job.code = code
    if not job.is_active:
        job.process.close()


def _kill(shell: ShellState, argv: list[str]) -> Events:
    signal, *names = argv[1:] if argv[1:2] and argv[1].startswith("-") else ("-TERM", *argv[1:])
    code = _SIGNAL_CODES.get(signal[1:].removeprefix("SIG"))
    if code is None or not names:
        raise UnsupportedScriptError(" ".join(argv))
    for name in names:
        job = _find_job(shell, name)
        if job is not None and job.code is None:
            if code:
                _stop(job, code)
        elif job is not None or name.startswith("%"):
            yield shell.fail(f"kill: {name}: no such job")
        else:
            raise UnsupportedScriptError("kill for a process that is not a job of this shell")


def _wait(shell: ShellState, argv: list[str]) -> Events:
    names = Options(argv).operands or (["%"] if argv[0] == "fg" else [])
    for job in [_find_job(shell, name) for name in names] or shell.kernel.running_jobs():
        if job is None:
            yield shell.fail(f"{argv[0]}: no such job", 127)
            continue
        try:
            # The job may have ended while the previous command was running.
            yield from shell.kernel.run_jobs()
            while job.code is None and not job.is_active:
                shell.machine.budget.spend()
                # Unlike other commands, wait returns as soon as a trapped signal arrives.
                if shell.next_trap <= shell.kernel.elapsed:
                    shell.code = _TERMINATED
                    yield from shell.run_sigterm_trap()
                    return
                yield from Wait(min(job.wait.until, shell.next_trap), job.wait.watches).send()
        except Interrupted:
            if argv[0] == "fg":
                _stop(job, _TERMINATED)
            raise
        shell.code = job.code or 0 if names else 0


# Programs that run other commands


def _env(shell: ShellState, argv: list[str]) -> Events:
    options, child = Options(argv, "i u=", stop=True), shell.subshell()
    child.machine.variables, child.unexported = {} if "i" in options else shell.environment, set()
    child.restore(dict.fromkeys(options.all("u")))
    words = options.operands
    while words and "=" in words[0]:
        name, _, value = words.pop(0).partition("=")
        child.machine.variables[name] = value
    yield from shell.wait_for(child, child.call(words or ["printenv"]))


def _timeout(shell: ShellState, argv: list[str]) -> Events:
    options = Options(argv, "s,signal= k,kill-after= t foreground", stop=True)
    words = options.operands
    limit = parse_sleep_duration(words[0]) if len(words) > 1 else None
    if limit is None:
        raise UnsupportedScriptError(" ".join(argv))
    kernel, child = shell.kernel, shell.subshell()
    started = kernel.elapsed
    deadline = child.machine.deadline = min(started + (limit or FOREVER), shell.machine.deadline)
    try:
        with closing(shell.wait_for(child, child.call(words[1:]))) as events:
            for event in events:
                if isinstance(event, Wait):
                    if kernel.elapsed >= deadline:
                        raise DeadlineExceeded
                    event.until = min(event.until, deadline)
                if not isinstance(event, InfiniteLoop):
                    yield event
    except (DeadlineExceeded, UnsupportedScriptError) as error:
        if isinstance(error, UnsupportedScriptError) and kernel.reports_unsupported:
            raise
        # An unsimulated program keeps running, so it times out too.
        if isinstance(error, UnsupportedScriptError) and not isinstance(error, EndlessScriptError):
            shell.machine.record(Kind.PROGRAM, str(error))
        yield from kernel.sleep(deadline - kernel.elapsed)
        kernel.failed_waiting += deadline - started
        shell.code = 124 if shell.machine.gnu else _TERMINATED
        if _SIGNAL_CODES.get(options.get("s").removeprefix("SIG")) == _KILLED:
            shell.code = _KILLED


def _watch(shell: ShellState, argv: list[str]) -> Events:
    options = Options(argv, "n,interval= d,differences t,no-title", stop=True)
    interval, script = parse_sleep_duration(options.get("n", "2")), " ".join(options.operands)
    if not interval or not script:
        raise UnsupportedScriptError(" ".join(argv))
    if shell.kernel.reports_unsupported and not shell.machine.can_be_stopped:
        raise UnsupportedScriptError("watch without a terminal or timeout")
    yield InfiniteLoop()
    while True:
        clear = "\x1b[H\x1b[2J" if shell.machine.has_terminal else ""
        yield Write(clear + ("" if "t" in options else f"Every {interval / SECOND:.1f}s: {script}\n\n"))
        child = shell.subshell()
        child.machine.is_in_loop = True
        yield from shell.wait_for(child, child.evaluate(script))
        yield from shell.kernel.sleep(interval)


def _xargs_items(text: str, options: Options, *, by_line: bool) -> list[list[str]]:
    """Return the words of each item in the input. Raises ValueError for an unmatched quote."""
    if delimiter := "\0" if "0" in options else unescape(options.get("d")):
        return [[item] for item in text.removesuffix(delimiter).split(delimiter) if text]
    if by_line:
        return [shlex.split(line) for line in text.splitlines() if line.strip()]
    return [[item] for item in shlex.split(text)]


def _xargs(shell: ShellState, argv: list[str]) -> Events:
    options = Options(argv, "n,max-args= I= i L= d,delimiter= 0,null r,no-run-if-empty t P=", stop=True)
    text, command = shell.machine.read(), options.operands or ["echo"]
    shell.machine.budget.spend_on_data(len(text) / 20)
    placeholder = options.get("I", "{}" if "i" in options else "")
    try:
        items = _xargs_items(text, options, by_line=bool(placeholder) or "L" in options)
    except ValueError:
        yield shell.fail("xargs: unmatched quote")
        return
    size = 1 if placeholder else options.number("n") or options.number("L") or len(items) or 1
    code = 0
    for start in range(0, len(items) or int(not placeholder and "r" not in options), size):
        batch = [word for item in items[start : start + size] for word in item]
        words = [join(word.split(placeholder), " ".join(batch)) for word in command] if placeholder else command + batch
        if "t" in options:
            yield Write(f"{join(words, ' ')}\n", is_error=True)
        child = shell.subshell()
        child.machine.is_in_loop |= len(items) > size
        yield from shell.wait_for(child, child.call(words))
        if shell.code == 127:
            return
        code = 123 if shell.code else code
    shell.code = code


BUILTINS: dict[str, Builtin] = {
    **dict.fromkeys(DECLARATIONS, _declare),
    **dict.fromkeys(("exit", "return"), _exit),
    **dict.fromkeys(("break", "continue"), _break),
    **dict.fromkeys(("unset", "unalias"), _unset),
    **dict.fromkeys((".", "source"), _source),
    **dict.fromkeys(("which", "type"), _which),
    **dict.fromkeys(("wait", "fg"), _wait),
    **dict.fromkeys(("exec", "command", *WRAPPER_PROGRAMS), _wrapper),
    # These have no effect that could be seen here.
    **dict.fromkeys(("disown", "complete"), lambda shell, argv: None),
    "shopt": lambda shell, argv: shell.machine.assume(" ".join(argv)),
    "time": _time,
    "umask": _umask,
    "alias": _alias,
    "cd": _cd,
    "eval": _eval,
    "help": _help,
    "history": _history,
    "jobs": _jobs,
    "kill": _kill,
    "let": _let,
    "read": _read,
    "set": _set,
    "shift": _shift,
    "trap": _trap,
}
UNSIMULATED_BUILTINS = frozenset({"bg", "dirs", "getopts", "hash", "mapfile", "popd", "pushd", "readarray", "times"})
BASH_BUILTINS = frozenset({"complete", "declare", "dirs", "disown", "mapfile", "popd", "pushd", "shopt", "typeset"})
"""The builtins that neither BusyBox's sh nor dash has."""
NOT_IN_DASH = BASH_BUILTINS | {"[[", "help", "history", "let", "source", "time"}
COMMAND_RUNNERS: dict[str, Builtin] = {"env": _env, "timeout": _timeout, "watch": _watch, "xargs": _xargs}
"""Programs that need the interpreter. Unlike builtins, they can be missing from an image."""
