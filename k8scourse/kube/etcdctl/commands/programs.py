"""Execution of the programs that `etcdctl watch` starts."""

from collections.abc import Mapping, Sequence

from k8scourse.kube.etcdctl.command_line import CommandError
from k8scourse.kube.etcdctl.session import Session
from k8scourse.kube.shell.commands import exec_command
from k8scourse.kube.shell.machine import Machine


def execute(session: Session, argv: Sequence[str], variables: Mapping[str, str]) -> int:
    """Run a program with the environment *variables*, print its output and return its exit code."""
    if argv[0] == "etcdctl":
        found = session.start(argv[1:])
        output, errors, code = found.stdout, found.stderr, found.exit_code
    else:
        result = exec_command(argv, Machine(dict(variables)))
        if result is None:
            raise CommandError(f"running {argv[0]} from etcdctl is not simulated")
        output, errors, code = result.output, result.errors, result.code
    session.terminal.out(output)
    session.terminal.err(errors)
    return code
