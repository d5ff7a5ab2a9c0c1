"""Helm's entry point. It shares kubectl's client, so its requests pass the same guard and the same authorization."""

from collections.abc import Callable

from k8scourse.kube.helm import actions, chart, command_table, inspection, reports, repository
from k8scourse.kube.helm.errors import Failure, HelmError, wrap
from k8scourse.kube.kubectl import command_table as kubectl_table
from k8scourse.kube.kubectl.command_line import Arguments, HelpRequested, Parser
from k8scourse.kube.kubectl.errors import FlagError, NotSimulatedError
from k8scourse.kube.kubectl.kubectl import Connect
from k8scourse.kube.kubectl.output import Terminal
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import version
from k8scourse.kube.machinery.go_format import go_quote

_CHOICES = {
    "dry-run": ("none", "client", "server", "unset", "true", "false"),
    "output": ("table", "json", "yaml"),
    "server-side": ("auto", "true", "false"),
    "wait": ("watcher", "hookOnly", "legacy", "true", "false"),
}


def _version(session: Session) -> None:
    details = f'version.BuildInfo{{Version:"{command_table.VERSION}", KubeClientVersion:"v{version.RELEASE}"}}'
    session.terminal.line(command_table.VERSION if session.flag("short") else details)


_COMMANDS: dict[str, Callable[[Session], None]] = {
    "create": chart.create,
    "get manifest": reports.get_manifest,
    "get notes": reports.get_notes,
    "get values": reports.get_values,
    "history": reports.history,
    "install": actions.install,
    "lint": inspection.lint,
    "list": reports.list_releases,
    "repo add": repository.add,
    "repo list": repository.list_repositories,
    "repo remove": repository.remove,
    "repo update": repository.update,
    "rollback": actions.rollback,
    "search repo": repository.search,
    "show chart": inspection.show_chart,
    "show values": inspection.show_values,
    "status": reports.status,
    "template": inspection.template,
    "uninstall": actions.uninstall,
    "upgrade": actions.upgrade,
    "version": _version,
}


def helm(words: list[str], terminal: Terminal, connect: Connect) -> None:
    """Run a Helm command line.

    Args:
        words: The arguments after `helm`.
        terminal: Receives the output.
        connect: Provides the connection to the cluster and the files.

    Raises:
        HelmError: The command has failed.
    """
    try:
        _run([*words[1:], "--help"] if words[:1] == ["help"] else words, terminal, connect)
    except Failure as error:
        raise wrap("Error", error, bare=True) from error
    except OSError as error:
        raise HelmError(f"Error: open {error.filename}: {str(error.strerror).lower()}", bare=True) from error


def _run(words: list[str], terminal: Terminal, connect: Connect) -> None:
    command, rest = command_table.find(words)
    if command in command_table.table()["other commands"]:
        raise NotSimulatedError(f"`helm {command}`")
    if command not in _COMMANDS and command not in command_table.table()["groups"]:
        *group, name = command.split(" ")
        parent = " ".join(("helm", *group))
        raise HelmError(f"unknown command {go_quote(name)} for {go_quote(parent)}\nRun 'helm --help' for usage.")
    try:
        arguments = _parse(command, rest)
    except HelpRequested:
        return terminal.out(command_table.help_text(command))
    if command not in _COMMANDS:
        return terminal.out(command_table.help_text(command))
    _check_arguments(command, arguments)
    if arguments.changed("atomic"):
        terminal.err("Flag --atomic has been deprecated, use --rollback-on-failure instead\n")
    if arguments.get("dry-run") == "unset" and command != "uninstall":
        terminal.err("level=WARN msg=\"--dry-run is deprecated and should be replaced with '--dry-run=client'\"\n")
    defaults = {name: flag.default for name, flag in kubectl_table.flags_of("").items()}
    renamed = {"context": arguments["kube-context"], "as": arguments["kube-as-user"]}
    arguments.values = defaults | arguments.values | renamed
    session = connect(f"helm {command}", arguments)
    session.api.headers["user-agent"] = f"helm/{command_table.VERSION}"
    return _COMMANDS[command](session)


def _parse(command: str, words: list[str]) -> Arguments:
    try:
        return Parser("helm", command_table.flags_of(command)).parse(words)
    except FlagError as error:
        problem = error.message.partition("\n")[0]
        for name, short in command_table.other_flags_of(command).items():
            if problem == f"unknown flag: --{name}" or problem.startswith(f"unknown shorthand flag: '{short}'"):
                raise NotSimulatedError(f"the flag --{name} of `helm {command}`") from error
        raise HelmError(problem) from error


def _check_arguments(command: str, arguments: Arguments) -> None:
    for name, choices in _CHOICES.items():
        if arguments.changed(name) and arguments[name] not in choices:
            problem = f"must be one of {', '.join(choices[:3])}"
            raise HelmError(f'invalid argument {go_quote(arguments[name])} for "--{name}" flag: {problem}')
    least, most = command_table.table()["commands"][command].get("arguments", (0, 0))
    if least <= len(arguments.words) and most in (None, len(arguments.words)):
        return
    count = f"{'at least ' if most is None else ''}{least} argument{'s' if least > 1 else ''}"
    problem = f"requires {count}" if least else "accepts no arguments"
    raise HelmError(f'"helm {command}" {problem}\n\nUsage:  {command_table.usage(command)}')
