"""etcdctl inside a container, as used by a backup CronJob on a control plane node.

`snapshot save` works in every cluster. The other commands and etcdutl need the nodes of the kubeadm addon.
"""

import json
from collections.abc import Sequence
from urllib.parse import urlencode

from k8scourse.kube.shell.machine import FOREVER, OPEN, UNKNOWN, Machine, Program, ProgramResult
from k8scourse.kube.shell.paths import absolute
from k8scourse.kube.shell.words import UnsupportedScriptError

SNAPSHOT = "etcd://"
"""The URL scheme for these programs. The query contains the command line, and a snapshot's path and TLS flags."""
_INTERRUPTED = 5
_FLAGS = {"endpoints": "127.0.0.1:2379", "cacert": "", "cert": "", "key": ""}


def run_tool(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Run etcdctl or etcdutl. `snapshot save` retries forever if there is no response (etcdctl 3.6.8)."""
    name = argv[0].rpartition("/")[2]
    words, flags = _parse_arguments(argv[1:], machine)
    settings = [f"{key}={value}" for key, value in machine.variables.items() if key.startswith("ETCDCTL_")]
    query = {"command": json.dumps([*settings, name, *argv[1:]])}
    if [name, *words[:-1]] == ["etcdctl", "snapshot", "save"]:
        query |= {**flags, "file": absolute(words[-1], machine.directory)}
        if reason := machine.write_error(query["file"], replaces=True):
            part = f"{words[-1]}.part"  # etcd client/v3/snapshot/v3_snapshot.go
            return ProgramResult(_INTERRUPTED, errors=f"Error: could not open {part} (open {part}: {reason.lower()})\n")
    host = flags["endpoints"].split(",")[0].rpartition("://")[2]
    if machine.network is None:
        raise UnsupportedScriptError(" ".join(argv))
    reply = machine.network.ask(f"{SNAPSHOT}{host}?{urlencode(query)}", machine.now + elapsed)
    if reply.outcome == UNKNOWN:
        raise UnsupportedScriptError(" ".join(argv))
    if reply.outcome != OPEN:
        return ProgramResult(duration=FOREVER)
    code, output, errors = json.loads(reply.page)
    files = ((query["file"], "simulated etcd snapshot\n"),) if "file" in query and not code else ()
    return ProgramResult(code, output, errors=errors, files=files)


def _parse_arguments(argv: Sequence[str], machine: Machine) -> tuple[list[str], dict[str, str]]:
    """Split a command line into arguments and flags. Flags default to variables such as ETCDCTL_CERT."""
    flags = {name: machine.variables.get(f"ETCDCTL_{name.upper()}", default) for name, default in _FLAGS.items()}
    words: list[str] = []
    rest = list(argv)
    while rest:
        word = rest.pop(0)
        name, mark, value = word.removeprefix("--").partition("=")
        if not word.startswith("--"):
            words.append(word)
        elif name in _FLAGS:
            flags[name] = value if mark else rest.pop(0) if rest else ""
    return words, flags


PROGRAMS: dict[str, Program] = {"etcdctl": run_tool, "etcdutl": run_tool}
"""The programs by name."""
