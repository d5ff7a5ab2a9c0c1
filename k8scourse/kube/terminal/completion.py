"""Tab completion for kubectl and Helm: commands, flags, kinds and the names of live objects."""

from collections.abc import Callable, Iterable
from itertools import pairwise

from k8scourse.kube.kubectl import command_table
from k8scourse.kube.kubectl.command_line import find_command
from k8scourse.kube.kubectl.kubectl import Kubectl, find_subcommand
from k8scourse.kube.shell.events import Completion

_FLAG_VALUES = {
    "output": ("custom-columns=", "json", "jsonpath=", "name", "wide", "yaml"),
    "dry-run": ("client", "none", "server"),
    "restart": ("Always", "Never", "OnFailure"),
    "cascade": ("background", "foreground", "orphan"),
}
_IMPLIED_KINDS = {
    **dict.fromkeys(("logs", "exec", "attach", "debug", "port-forward", "top pod"), "pods"),
    **dict.fromkeys(("cordon", "uncordon", "drain", "top node"), "nodes"),
}


def complete_kubectl(words: list[str], prefix: str, query: Callable[[list[str]], str]) -> Completion | None:
    """Complete *prefix* after the arguments *words*, or return None for a file name. *query* runs kubectl."""
    name, rest = find_command(words, command_table.flags_of(""))
    command, rest = find_subcommand(name, rest) if name else ("", rest)
    flags = command_table.flags_of(command if command in command_table.COMMANDS else "")
    spellings = {word: flag for flag in flags.values() for word in (f"--{flag.name}", f"-{flag.short}")}
    operands, values, pending = list[str](), dict[str, str](), ""
    for word in rest:
        key, equals, value = word.partition("=")
        if pending:
            values[pending], pending = word, ""
        elif flag := spellings.get(key):
            values[flag.name], pending = value, "" if equals or flag.bare else flag.name
        elif not word.startswith("-"):
            operands.append(word)

    def get(kind: str, *names: str, path: str = ".items[*].metadata.name") -> list[str]:
        return query(
            ["get", f"--namespace={values.get('namespace', '')}", f"-ojsonpath={{{path}}}", "--", kind, *names]
        ).split()

    offset = 0
    if prefix.startswith("-") and not pending:
        key, equals, _ = prefix.partition("=")
        if not equals or key not in spellings:
            return Completion(0, [f"--{flag}" for flag in flags])
        offset, pending = len(key) + 1, spellings[key].name
    found: Iterable[str]
    if "file" in pending or command == "cp":
        return None
    if pending == "container" and operands:
        found = get("pods", operands[0], path=".spec.containers[*].name")
    elif pending:
        found = get("namespaces") if pending == "namespace" else _FLAG_VALUES.get(pending, ())
    elif not command:
        found = (each.split()[0] for each in command_table.COMMANDS)
    elif command == "create" or command in command_table.SUBCOMMANDS:
        found = command_table.SUBCOMMANDS.get(command, command_table.CREATE_KINDS)
    elif "--" in rest or command.startswith(("create", "run", "config", "apply")):
        found = ()
    elif "/" in prefix:
        found, offset = get(prefix.partition("/")[0]), prefix.index("/") + 1
    elif operands or command in _IMPLIED_KINDS:
        found = get(_IMPLIED_KINDS.get(command) or operands[0])
    else:
        found = (resource.partition(".")[0] for resource in query(["api-resources", "-o", "name"]).split())
    return Completion(offset, list(found))


def complete_helm(words: list[str], prefix: str, client: Kubectl) -> Completion | None:
    """Complete *prefix* after Helm's arguments *words*, or return None for a file name."""
    from k8scourse.kube.helm import command_table as helm_table
    from k8scourse.kube.helm.main import helm

    command, rest = helm_table.find(words)
    previous = words[-1] if words else ""
    if previous in ("-n", "--namespace"):
        return Completion(0, client.run("get namespaces -o jsonpath={..metadata.name}").stdout.split())
    if prefix.startswith("-"):
        return Completion(0, [f"--{flag}" for flag in helm_table.flags_of(command)])
    if children := helm_table.children(command):
        return Completion(0, children)
    if previous.startswith("-"):
        return None
    namespace = [f"--namespace={name}" for flag, name in pairwise(rest) if flag in ("-n", "--namespace")]
    if "RELEASE" in helm_table.usage(command) and len(rest) == 2 * len(namespace):
        return Completion(0, client.run(["list", "--short", *namespace], program=helm).stdout.split())
    rows = client.run(["search", "repo"], program=helm).stdout.splitlines()[1:]
    charts = [row.split()[0] for row in rows if prefix and row.startswith(prefix)]
    return Completion(0, charts) if charts else None
