"""Simulation of the effects of RUN on the file system.

Missing programs are detected, and simple file commands are executed. Package installations use a dated table
(packages.py), and the cluster configuration can declare other effects (`run_effects`). Any other command marks the
layer as opaque.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from k8scourse.kube.images.builder.bases import BaseImage
from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.scripts import Script
from k8scourse.kube.images.builder.snapshot import Snapshot
from k8scourse.kube.images.builder.steps import RunCommand
from k8scourse.kube.images.starting import missing_program
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.shell.paths import absolute, is_within
from k8scourse.kube.shell.tree import locate, node_of, resolve

Effects = Sequence[Mapping[str, Any]]
"""The declared effects of commands that are not simulated (see tests/conformance/README.md)."""

OPAQUE = "opaque"
SIMULATED = "simulated"
DECLARED = "declared"
_MISSING = re.compile(
    r"No such file|not found|can't cd|nonexistent|does not exist|(unknown|invalid) (user|group)|Unable to locate|enoent"
)


class RunOutcome(NamedTuple):
    """How completely a RUN step was simulated."""

    kind: str
    """SIMULATED, DECLARED, or OPAQUE if its effect on files is unknown."""
    notes: tuple[str, ...] = ()
    """What was not simulated, estimated or declared."""
    unknown_paths: tuple[str, ...] = ()
    """Where a COPY may have put files whose names are unknown."""


def run(step: RunCommand, target: Snapshot, base: BaseImage, effects: Effects) -> RunOutcome:
    """Execute *step* on *target*. Raises BuildError if the process fails."""
    argv = step.argv
    here = locate(target.root, argv[0], step.env.get("PATH", ""), step.workdir) if argv else None
    inline = argv[:1] and argv[0].startswith("/dev/pipes/")  # a heredoc with a shebang provides its own executable
    if here is None and not base.has_unknown_files and not inline:
        log = f"runc run failed: unable to start container process: error during container init: {_lookup_error(argv)}"
        raise _process_error(step, 1, log)
    declared = [effect for effect in effects if effect["contains"] in step.command]
    if declared:
        for effect in declared:
            _apply(effect, target)
        return RunOutcome(DECLARED, tuple(f"as declared for {effect['contains']!r}" for effect in declared))
    script = Script(step, target, base)
    code = script.run()
    if code and _may_be_unlisted(script.log, step, base, ran_unknown=bool(script.unknown)):
        return RunOutcome(OPAQUE, (*script.notes, "it uses files that are assumed to exist"))
    if code:
        raise _process_error(step, code, script.log)
    return RunOutcome(OPAQUE if script.unknown else SIMULATED, tuple(script.notes))


def _may_be_unlisted(log: str, step: RunCommand, base: BaseImage, *, ran_unknown: bool) -> bool:
    """Return whether a command failed on something that may exist although the simulator does not list it."""
    error = log.strip().rpartition("\n")[2]
    if not _MISSING.search(error):
        return False
    if ran_unknown or base.has_unknown_files:
        return True
    # The first word names the program that reports the error.
    names = re.findall(r"'([^' ]+)'|(\S*/[^\s:]*)|(\S+): No such", error.partition(" ")[2])
    paths = (absolute("".join(name), step.workdir) for name in names)
    return any(is_within(path, unknown) for path in paths for unknown in base.unknown_paths)


def _lookup_error(argv: Sequence[str]) -> str:
    return missing_program(argv[0]) if argv else "no command specified"


def _process_error(step: RunCommand, code: int, log: str) -> BuildError:
    message = f"process {go_quote(step.command)} did not complete successfully: exit code: {code}"
    return BuildError(message, step.line, step.end, log)


def _apply(effect: Mapping[str, Any], target: Snapshot) -> None:
    for path, value in (effect.get("adds") or {}).items():
        place = resolve(target.root, path)
        target.make_directories(place.rpartition("/")[0] or "/")
        target.write(place, node_of(value))
    for path in effect.get("removes") or ():
        target.remove(resolve(target.root, path, follow=False))
    for path in effect.get("touches") or ():
        node = target.find(path)
        if node is not None:
            target.write(resolve(target.root, path), node)
