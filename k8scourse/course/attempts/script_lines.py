"""Words a call such as `cluster.shell(script, stdin)` as one command for an interactive shell."""

import re
import shlex
from collections.abc import Set

from k8scourse.kube.shell.syntax import parse_lines
from k8scourse.kube.shell.words import UnsupportedScriptError

_END_OF_INPUT = "END_OF_INPUT"


def has_commands(script: str) -> bool:
    """Return whether anything of a script would run. A syntax error in any line prevents that."""
    try:
        return any(commands for _, commands in parse_lines(script))
    except UnsupportedScriptError:
        return False


def as_one_command(script: str, stdin: str | None) -> str:
    """Return a command that ends where the script would, and keeps its variables and its directory."""
    script = script.strip("\n")
    if re.search(r"\btrap\b", script):  # An interactive shell would keep the trap for its own end.
        return with_input(f"( {script}\n)", stdin or "")
    if stdin is None and "\n" not in script:
        return script
    return with_input(f"{{ {script}\n}}", stdin or "")


def with_input(command: str, text: str) -> str:
    """Return a command that reads exactly *text*."""
    if not text:
        return f"{command} </dev/null"
    if text.endswith("\n") and _END_OF_INPUT not in text:
        return f"{command} <<'{_END_OF_INPUT}'\n{text}{_END_OF_INPUT}"
    return f"printf %s {shlex.quote(text)} | {command}"


def restoring_options(wanted: Set[str], present: Set[str]) -> str:
    """Return the command that gives a shell the *wanted* options again."""
    flags = []
    for option in sorted(wanted ^ present):
        sign = "-" if option in wanted else "+"
        flags.append(f"{sign}{option}" if len(option) == 1 else f"{sign}o {option}")
    return f"set {' '.join(flags)}"
