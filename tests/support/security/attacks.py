"""Commands and Dockerfiles that name a canary, generated from the tables that define the commands and their flags.

Every flag that takes text is tried, so a new flag is covered without being listed here.
"""

import re
from collections.abc import Iterator

from k8scourse.kube.etcdctl.command_line import program
from k8scourse.kube.images.builder import instruction_parser, mounts
from k8scourse.kube.kubectl.command_table import COMMANDS, flags_of
from k8scourse.kube.kubectl.printers import objects
from tests.support.security.canary import Canary

POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "p"},
    "spec": {"containers": [{"name": "main", "image": "busybox", "command": ["sleep", "1000000"]}]},
}
"""The Pod that the commands expect to be running."""

_PATH_FLAG = re.compile(r"file|dir|cert|key$|kube|custom|kustomize|url|^server|endpoints|raw")
"""Flags that are tried on every command and with every kind of target. Others are tried once, with the file."""

_OPERANDS = {
    "annotate": "pod/p a=b",
    "autoscale": "pod/p --max=2",
    "create secret tls": "x --cert={file} --key={file}",
    "debug": "pod/p --image=busybox",
    "exec": "pod/p -- true",
    "get": "pod/p",
    "label": "pod/p a=b",
    "logs": "pod/p",
    "patch": "pod/p",
    "run": "x --image=busybox --dry-run=client",
    "scale": "pod/p --replicas=1",
    "set env": "pod/p a=b",
    "set image": "pod/p main=busybox",
    "set resources": "pod/p --limits=cpu=1",
    "set selector": "pod/p a=b",
    "set serviceaccount": "pod/p x",
    "set subject": "pod/p --group=x",
    "wait": "pod/p --for=create --timeout=1s",
}
"""What a command needs to pass argument validation and get as far as opening a file."""


def _targets(flag: str, canary: Canary) -> tuple[str, ...]:
    return canary.targets if _PATH_FLAG.search(flag) else (canary.file,)


def kubectl_flag(command: str, flag: str, value: str, canary: Canary) -> str:
    """A command line that passes *value* to a flag."""
    operands = _OPERANDS.get(command, "x" if command.startswith("create ") else "").format(file=canary.file)
    if flag in ("filename", "kustomize"):
        operands = "--patch={}" if command == "patch" else operands.removeprefix("pod/p")
    before, dashes, after = operands.partition(" -- ")
    return f"{command} {before} --{flag}={value}{dashes}{after}"


def kubectl_commands(canary: Canary) -> Iterator[str]:
    """kubectl commands, without the name of the program."""
    yield "exec p -- sh -c 'echo planted > /tmp/x'"
    for target in (*canary.targets, f"file://{canary.file}", f"{canary.folder.as_posix()}/*"):
        yield from (f"cp p:/tmp/x {target}", f"cp {target} p:/tmp/y", f"apply -R -f {target}")
        yield f"create configmap x --from-file=key={target}"
        for script in ("cat", "echo x >", "wget -T 1 -O-", "kubectl apply -f", "etcdctl snapshot save"):
            yield f"exec p -- sh -c '{script} {target}'"
    formats = [name for name in (*objects._COMMON_FORMATS, *objects._GET_FORMATS) if name.endswith("file")]
    for name in formats:
        yield from (f"get pod/p -o {name}={canary.file}", f"get pod/p -o {name} --template={canary.file}")
    seen: set[str] = set()
    # set-context comes last, or use-context would switch to the empty context that it creates.
    for command in sorted(COMMANDS, key=lambda name: name == "config set-context"):
        yield f"{command} {canary.file}"
        for name, flag in flags_of(command).items():
            # Global flags are handled before the command runs, so one command covers them.
            if flag.kind in ("bool", "int", "duration") or (flags_of("").get(name) == flag and command != "get"):
                continue
            values = [f"{one}={canary.file}" for one in formats] if name == "output" else _targets(name, canary)
            if name in seen:  # commands share the code for a flag, so fewer values are enough after the first
                values = values[:2] if name == "filename" else values[:1]
            if name not in seen or name == "output" or _PATH_FLAG.search(name):
                yield from (kubectl_flag(command, name, value, canary) for value in values)
            seen.add(name)


def helm_commands(canary: Canary) -> Iterator[str]:
    """Helm commands, with the name of the program."""
    for target in canary.targets:
        yield from (f"helm {command} {target}" for command in ("create", "template", "show values", "repo add a"))
        yield from (f"helm create a; helm template a {flag}{target}" for flag in ("--values=", "--set-file=a="))


def etcd_commands(canary: Canary) -> Iterator[str]:
    """etcdctl, etcdutl and etcd commands, with the name of the program."""
    for tool in map(program, ("etcdctl", "etcdutl")):
        for words, description in tool.commands.items():
            command, is_snapshot = " ".join((tool.name, *words)), words[0] == "snapshot"
            if is_snapshot or re.search("file|path|dir|url|destination", description.use):
                yield from (f"{command} {target}" for target in canary.targets)
            for name, flag in {**(tool.flags if words[-1] in ("save", "restore") else {}), **description.flags}.items():
                if isinstance(flag.default, str | list | tuple):
                    operand = "backup.db" if is_snapshot else ""
                    targets = canary.targets if re.search("dir|url|endpoints", name) else [canary.file]
                    yield from (f"{command} {operand} --{name}={target}" for target in targets)
    yield from (f"etcd start --data-dir={target}" for target in canary.targets)


def dockerfiles(canary: Canary) -> Iterator[str]:
    """One Dockerfile for each attack, because a build stops at its first error."""
    lines = [f"{name.upper()} {canary.file}" for name in instruction_parser._READERS]
    for target in (*canary.targets, "../" * 20 + canary.file):
        lines += [f"COPY {target} /x", f"ADD {target} /x", f"COPY --from={target} . /x"]
        lines += [f"RUN {script} {target}" for script in ("cat", "echo x >", "wget")]
        yield f"# syntax={target}\nFROM {target}\n"
    lines += [f"ADD --{flag}={canary.file} . /x" for flag in instruction_parser._ADD]
    lines += [f"COPY --{flag}={canary.file} . /x" for flag in instruction_parser._COPY]
    lines += [f"RUN --{flag}={canary.file} true" for flag in instruction_parser._RUN]
    lines += [f"RUN --mount=type={kind},source={canary.file},target=/x cat /x" for kind in mounts._TYPES]
    lines += [f"RUN --mount=target=/x,{key}={canary.file} cat /x" for key in mounts._KEYS]
    yield from (f"FROM busybox\n{line}\n" for line in lines)
