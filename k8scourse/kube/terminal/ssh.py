"""ssh and scp between the control plane nodes of the kubeadm addon. Every login is as root, without a password."""

from collections.abc import Callable
from dataclasses import replace
from posixpath import basename

from k8scourse.host.workspace import Workspace
from k8scourse.host.workspace.mounted import HOME
from k8scourse.kube.next_steps import INSTEAD_OF_ADMINISTRATION
from k8scourse.kube.shell.events import Process
from k8scourse.kube.shell.interpreter import Shell
from k8scourse.kube.shell.kernel import Kernel
from k8scourse.kube.shell.machine import Machine, ProgramResult
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.words import UnsupportedScriptError
from k8scourse.kube.terminal.files import WorkspaceFileSystem

LogIn = Callable[[str], tuple[str, Workspace] | None]
"""Returns the name and the files of a control plane node, given its name or address."""


def _connect(destination: str, machine: Machine, log_in: LogIn) -> Machine:
    """Return a login session. It does not inherit the client's environment variables."""
    node = log_in(destination.removeprefix("root@"))
    if node is None:
        limit = "only the control plane nodes accept a login; " if log_in(machine.hostname) else ""
        raise UnsupportedScriptError(f"ssh to {destination}", advice=limit + INSTEAD_OF_ADMINISTRATION)
    variables = {"HOME": HOME, "PATH": "/usr/bin", "SHELL": "/bin/bash"}
    files = WorkspaceFileSystem(node[1])
    return replace(machine, hostname=node[0], files=files, directory=HOME, variables=variables, pipes={})


def ssh(argv: list[str], machine: Machine, kernel: Kernel, log_in: LogIn) -> Process:
    """Run a command or a shell on a node."""
    options = Options(argv, "n q t T o=", stop=True)
    if not options.operands:
        raise UnsupportedScriptError("ssh without a destination")
    destination, *words = options.operands
    shell = Shell(_connect(destination, machine, log_in), kernel)
    shell.machine.input = "" if "n" in options or machine.has_terminal else machine.read()
    if not (words or machine.has_terminal or shell.machine.input):
        # The following lines of the script would run on the wrong node.
        raise UnsupportedScriptError(f"an interactive login in a script (write ssh {destination} 'COMMAND')")
    yield from shell.start(["bash", "-c", " ".join(words)] if words else ["bash"])
    return shell.code


def scp(argv: list[str], machine: Machine, log_in: LogIn) -> ProgramResult:
    """Copy files between nodes."""

    def locate(operand: str) -> tuple[Machine, str]:
        host, colon, path = operand.partition(":")
        if not colon or "/" in host:
            return machine, operand
        return _connect(host, machine, log_in), HOME + path[1:] if path.startswith("~") else path or HOME

    operands = Options(argv, "p q o=").operands
    if len(operands) < 2:
        raise UnsupportedScriptError("scp without a source and a target")
    *sources, (target, place) = map(locate, operands)
    is_directory = len(sources) > 1 or place.endswith("/") or target.files.is_directory(target.path(place))
    for source, path in sources:
        target.write_file(f"{place}/{basename(path)}" if is_directory else place, source.read_file(path))
    return ProgramResult()
