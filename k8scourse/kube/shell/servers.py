"""Decides from the text of a command line whether it can open a port."""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import dropwhile
from posixpath import basename

from k8scourse.kube.shell import network_programs, process_programs
from k8scourse.kube.shell.builtins import BUILTINS, SHELLS, WRAPPER_PROGRAMS
from k8scourse.kube.shell.programs import UTILITIES
from k8scourse.kube.shell.syntax import Background, Case, Compound, Function, Pipeline, Simple, parse
from k8scourse.kube.shell.words import UnsupportedScriptError

_RUN_OTHER_CODE = {*WRAPPER_PROGRAMS, ".", "alias", "command", "eval", "source", "time"}
_NETCATS = ("nc", "ncat", "netcat")
_NEVER_LISTEN = frozenset(
    {*UTILITIES, *BUILTINS, *network_programs.PROGRAMS, *process_programs.PROGRAMS, "date", "hostname", "kubectl"}
    - _RUN_OTHER_CODE
)


@lru_cache(maxsize=1024)
def may_listen(argv: tuple[str, ...]) -> bool:
    """Return False if the process *argv* consists only of programs that never accept connections."""
    argv = tuple(dropwhile(lambda word: basename(word) in ("exec", "env"), argv))
    if not argv:
        return False
    name = basename(argv[0])
    if name in SHELLS and len(argv) > 1:
        try:
            return not argv[-2].endswith("c") or _script_may_listen(parse(argv[-1]))
        except UnsupportedScriptError:
            return True
    return may_be_server(argv)


def may_be_server(argv: Sequence[str]) -> bool:
    """Return False if the program that *argv* names never accepts connections itself."""
    name = basename(argv[0])
    if name in _NETCATS:
        return any(word.startswith("-") and "l" in word for word in argv)
    return name not in _NEVER_LISTEN and name not in SHELLS


def _script_may_listen(script: Sequence[object]) -> bool:
    items = list(_commands(script))
    functions = {item.name for item in items if isinstance(item, Function)}
    for command in (item for item in items if isinstance(item, Simple)):
        words = command.argv or ["".join(part.text for part in word.parts) for word in command.words]
        while words and "=" in words[0]:
            words = words[1:]
        if words and words[0] not in functions and may_listen(tuple(words)):
            return True
    return False


def _commands(script: Sequence[object]) -> Iterator[object]:
    """Yield all nodes of a syntax tree."""
    for item in script:
        yield item
        if isinstance(item, Compound):
            yield from _commands((*item.condition, *item.body, *item.otherwise))
        elif isinstance(item, Case):
            yield from _commands([command for _, body in item.branches for command in body])
        elif isinstance(item, Pipeline | Background):
            yield from _commands(item.commands)
        elif isinstance(item, Function):
            yield from _commands([item.body])
