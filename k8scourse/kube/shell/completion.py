"""Tab completion of commands, variables and file names."""

import re
from contextlib import suppress

from k8scourse.kube.shell.builtins import BUILTINS, COMMAND_RUNNERS
from k8scourse.kube.shell.events import Completion
from k8scourse.kube.shell.limits import ScriptLimitError
from k8scourse.kube.shell.state import ShellState

_PRECEDE_COMMAND = ("do", "then", "else", "if", "while", "until", "!", "{", "sudo", "time", "watch", "xargs")


def complete(shell: ShellState, line: str) -> Completion:
    """Complete the last word of *line*, without running anything."""
    *words, prefix = re.split(r"\s+", re.sub("[<>]", " > ", re.split(r"[;|&(`\n]", line)[-1]).lstrip())
    while words and (words[0] in _PRECEDE_COMMAND or "=" in words[0]):
        del words[0]
    offset, names = _candidates(shell, words, prefix)
    matches = {name for name in names if name.startswith(prefix[offset:])}
    return Completion(len(line) - len(prefix) + offset, sorted(matches))


def _candidates(shell: ShellState, words: list[str], prefix: str) -> Completion:
    machine = shell.machine
    if "$" in prefix:
        return Completion(prefix.rindex("$") + 1, list(machine.variables))
    if not words and "/" not in prefix:
        programs = [name for name in shell.kernel.program_names() if not shell.kernel.lacks(name, machine)]
        return Completion(0, [*programs, *BUILTINS, *COMMAND_RUNNERS, *shell.aliases, *shell.functions])
    if words and words[-1] != ">":
        command = [*(shell.aliases.get(words[0], "").split() or words[:1]), *words[1:]]
        if (found := shell.kernel.complete(command, prefix, machine)) is not None:
            return found
    offset = prefix.rfind("=") + 1
    folder, slash, start = prefix[offset:].rpartition("/")
    paths: list[str] = []
    with suppress(OSError, ScriptLimitError):
        for name in machine.listdir(folder + slash or "."):
            if name.startswith(start) and (start or name[0] != "."):
                path = folder + slash + name
                paths.append(f"{path}/" if machine.files.is_directory(machine.path(path)) else path)
    return Completion(offset, paths)
