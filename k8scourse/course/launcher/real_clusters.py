"""Keeps the programs that the course starts away from the learner's real clusters.

This guards against the habit of typing `kubectl`. It is no sandbox: a command can still name a kubeconfig itself.
"""

import os
import re
import shlex
import shutil
import sys
from collections.abc import MutableMapping
from typing import Any

from k8scourse.host.no_cluster import UNUSABLE_KUBECONFIG

HINT = "In a lesson, kubectl and helm reach no real cluster. To use the simulated one, begin the cell with %%shell."
TERMINAL_HINT = "In this terminal, kubectl and helm reach no real cluster. The simulated one is beside each lesson."

_ACCESS_VARIABLES = ("KUBE", "HELM_KUBE", "BASH_ENV")
"""Prefixes. Without KUBERNETES_SERVICE_HOST, clients do not use a Pod's token. BASH_ENV could set the others again."""

_SHELL_ESCAPE = re.compile(r"^\s*(\w+\s*=\s*)?(!|%%!|%%?(bash|sh|script|system|sx|sc)\b)", re.MULTILINE)
_CLIENT = re.compile(r"\b(kubectl|helm)\b")
_SIMULATED_CELLS = ("%%shell", "%%manifest", "%%answer")


def remove_cluster_access(environment: MutableMapping[str, str]) -> None:
    """Change *environment* so that Kubernetes clients find no cluster in it."""
    for name in list(environment):
        if name.startswith(_ACCESS_VARIABLES):
            del environment[name]
    environment["KUBECONFIG"] = UNUSABLE_KUBECONFIG
    if os.name == "posix":
        environment["SHELL"] = "/bin/sh"  # Even for one command, zsh and fish read files that may set KUBECONFIG.


def terminal_option() -> str:
    """Return Jupyter's option for a terminal that reads no startup files, because those often set KUBECONFIG."""
    if os.name == "posix":
        shell = "bash --noprofile --norc" if shutil.which("bash") else "sh"
        command = ["/bin/sh", "-c", f"echo {shlex.quote(TERMINAL_HINT)}; unset ENV; exec {shell}"]
    else:
        command = ["powershell.exe", "-NoProfile", "-NoExit", "-Command", f"Write-Host '{TERMINAL_HINT}'"]
    return f"--ServerApp.terminado_settings=shell_command={shlex.join(command)}"


def hide_real_clusters(shell: Any) -> None:
    """Remove the access to clusters from the environment of an IPython shell's process. Only the first call counts."""
    # A browser starts no programs.
    if sys.platform == "emscripten" or _print_hint in shell.events.callbacks["pre_run_cell"]:
        return
    remove_cluster_access(os.environ)
    shell.events.register("pre_run_cell", _print_hint)


def _print_hint(cell: Any) -> None:
    source = cell.raw_cell
    is_served = os.environ.get("KUBECONFIG") != UNUSABLE_KUBECONFIG
    if is_served or source.lstrip().startswith(_SIMULATED_CELLS):
        return
    if _SHELL_ESCAPE.search(source) and _CLIENT.search(source):
        print(HINT, flush=True)
