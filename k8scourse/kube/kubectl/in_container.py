"""kubectl as a process in a container."""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from k8scourse.kube.kubectl import command_table
from k8scourse.kube.kubectl.api import Handler
from k8scourse.kube.kubectl.command_line import find_command
from k8scourse.kube.kubectl.errors import NotSimulatedError
from k8scourse.kube.kubectl.kubectl import Kubectl
from k8scourse.kube.shell.machine import OPEN, NetworkReply

_UNSUPPORTED_COMMANDS = ("attach", "config", "cp", "debug", "edit", "exec", "port-forward", "proxy")
_FILE_FLAGS = ("-f", "--filename", "-k", "--kustomize", "--from-file", "--from-env-file", "--kubeconfig")


@dataclass(frozen=True, slots=True)
class _StoppedClock:
    now: int
    revision: int = 0
    steps: int = 0
    work_factor: int = 1

    def run(self, duration: int) -> None:
        raise NotSimulatedError("waiting with kubectl in a container")

    def run_until(self, predicate: Callable[[], bool], timeout: int) -> bool:
        if not predicate():
            self.run(timeout)
        return True


def run_in_container(command: Mapping[str, Any], handler: Handler, now: int) -> NetworkReply:
    """Run the command that `shell.network_programs.kubectl` describes, and return its result as a JSON page."""
    arguments: list[str] = command["arguments"]
    reads_files = "-" not in arguments and any(word.partition("=")[0] in _FILE_FLAGS for word in arguments)
    unsupported = NetworkReply(OPEN, missing=f"kubectl {' '.join(arguments)} in a container")
    if reads_files or find_command(arguments, command_table.flags_of(""))[0] in _UNSUPPORTED_COMMANDS:
        return unsupported
    client = Kubectl(handler, _StoppedClock(now))
    client.use_in_cluster_config(command["namespace"], command["token"])
    try:
        output = client.run(arguments, command["stdin"] or None)
    except NotSimulatedError:
        return unsupported
    page = json.dumps([output.exit_code, output.stdout, output.stderr])
    return NetworkReply(OPEN, page=page, missing=output.missing)
