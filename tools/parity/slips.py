"""Checks that the built-in kubectl refuses what a real one refuses, with the lessons' commands and beginners' slips.

    python -m tools.parity.slips [--seed N] [--count N] [NOTEBOOK...]

Each command runs on the cluster as its lesson has it at that point: once with the built-in kubectl, and once with a
real one against the served simulator. The check fails if the built-in one hangs, crashes, or changes an object although
the real one refuses. Other differences are printed and counted, because the versions of the two may differ.
"""

import argparse
import json
import os
import random
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import chdir, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from k8scourse import Cluster
from k8scourse.host.workspace.disk import DiskWorkspace
from k8scourse.kube.shell.machine import ProgramResult
from tools.parity.transfer import code_cells, copy_folder, lessons_with_commands, run_python

AGREE = "agree"
HANGS = "FAILED: hangs or crashes"
HARMS = "FAILED: changes an object where the real kubectl refuses"
_CPU_SECONDS = 10
_REAL_SECONDS = 10
"""After this time, the real kubectl counts as still waiting."""
_RECORDING = 'kubectl() { record-kubectl "$PWD" "$@"; command kubectl "$@"; }'
_UNUSABLE_WORDS = frozenset({"-", "-w", "--watch", "config", "port-forward"})
"""They read standard input, never end, or would change the kubeconfig."""
_STAMPS = ("creationTimestamp", "deletionTimestamp", "managedFields", "resourceVersion", "uid")
_DEBUGGER = re.compile(r"^debugger-\w{5}$")
"""The real `kubectl debug` names its container at random."""
_RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"


@dataclass(frozen=True)
class Command:
    """The arguments of kubectl, with the cluster and the directory in which a lesson runs them."""

    words: tuple[str, ...]
    cluster: Cluster
    directory: Path
    home: Path
    """A folder for the lesson's discovery cache."""


class Run(NamedTuple):
    """What one kubectl did. The exit code is None if it did not end."""

    exit_code: int | None
    errors: str
    written: Mapping[str, object]
    is_declined: bool = False


def lesson_commands(notebook: Path, home: Path) -> list[Command]:
    """Run a lesson in the new folder *home*, and return its kubectl commands with their variables expanded."""
    commands: list[Command] = []
    variables: dict[str, Any] = {}

    def record(cluster: Cluster, arguments: list[str]) -> ProgramResult:
        directory, *words = arguments
        has_url = any("://" in word for word in words[: _own_length(words)])
        if _UNUSABLE_WORDS.isdisjoint(words) and not has_url and cluster.control.kube_config().namespace == "default":
            files = home / str(len(commands))
            copy_folder(cluster, "/", files)
            commands.append(Command(tuple(words), cluster.fork(), files / directory.lstrip("/"), home))
        return ProgramResult()

    home.mkdir()
    with chdir(home):
        for magic, body in code_cells(notebook):
            if not magic:
                run_python(body, variables)
            elif magic[0] == "%%manifest":
                variables["cluster"].shell(f"mkdir -p {Path(magic[1]).parent}; cat > {magic[1]}", body)
            elif magic[0] == "%%shell":
                cluster = variables["cluster"]
                if cluster.internals.etcd_backend.hosts is not None:
                    break  # The files of a control plane node cannot be copied.
                cluster.terminal(programs={"record-kubectl": partial(record, cluster)}).run(f"{_RECORDING}\n{body}")
    return commands


def _own_length(words: Sequence[str]) -> int:
    """Return how many of the words are kubectl's, and not those of a command for a container."""
    return words.index("--") + 1 if "--" in words else len(words)


def slips(words: tuple[str, ...]) -> list[tuple[str, ...]]:
    """Return each command line that is one slip away from *words*."""
    found: list[tuple[str, ...]] = []
    for index, word in enumerate(words[: _own_length(words)]):
        before, after = words[:index], words[index + 1 :]
        found += [(*before, *after), (*before, word, word, *after)]
        found += [(*before, damaged, *after) for damaged in _incomplete_forms(word)]
        if after:
            found.append((*before, after[0], word, *after[1:]))
    return [slip for slip in dict.fromkeys(found) if slip != words]


def _incomplete_forms(word: str) -> Iterator[str]:
    """Yield a word as it is if a variable in it is empty, and a flag without its value."""
    if not word.startswith("-"):
        yield ""
    for separator in "=/":
        head, is_present, tail = word.partition(separator)
        if is_present:
            yield head + separator
            yield head if word.startswith("-") else separator + tail
    if word.count("=") > 1:
        yield word.rpartition("=")[0] + "="


def draw(commands: Sequence[Command], seed: int, count: int) -> list[Command]:
    """Choose different slips at random. Rare verbs get more than their share, or most slips would be those of `get`."""
    generator = random.Random(seed)
    uses = Counter(command.words[0] for command in commands)
    ranked: dict[tuple[str, ...], tuple[float, Command]] = {}
    for command in commands:
        for words in slips(command.words):
            rank = generator.expovariate(uses[command.words[0]] ** -0.5)
            ranked.setdefault(words, (rank, Command(words, command.cluster, command.directory, command.home)))
    return [command for _, command in sorted(ranked.values(), key=lambda entry: entry[0])[:count]]


class _ClientWrites:
    """Records the objects that a client, and not a controller, writes. A removed object is None."""

    def __init__(self, cluster: Cluster) -> None:
        self._engine = cluster.internals.engine
        self.objects: dict[str, object] = {}

    def changed(self, group_resource: str, old: Mapping[str, Any] | None, new: Mapping[str, Any] | None) -> None:
        if not self._engine.running:
            metadata = (new or old or {})["metadata"]
            self.objects[f"{group_resource}/{metadata.get('namespace', '')}/{metadata['name']}"] = _comparable(new)


def _comparable(value: object) -> object:
    """Return an object without what depends on the time, on chance or on the order of requests."""
    if isinstance(value, list):
        return list(map(_comparable, value))
    if isinstance(value, str):
        return _DEBUGGER.sub("debugger", value)
    if not isinstance(value, Mapping):
        return value
    return {key: _comparable(child) for key, child in value.items() if key not in (*_STAMPS, _RESTARTED_AT, "status")}


@contextmanager
def _recording(cluster: Cluster) -> Iterator[Mapping[str, object]]:
    writes = _ClientWrites(cluster)
    cluster.internals.add_listener(writes)
    try:
        yield writes.objects
    finally:
        cluster.internals.remove_listener(writes)


def _give_up(*_: object) -> None:
    raise TimeoutError(f"still running after {_CPU_SECONDS} seconds of CPU time")


def run_built_in(command: Command) -> Run:
    """Run a command with the built-in kubectl, on a fork of its cluster."""
    cluster = command.cluster.fork()
    cluster.internals.workspace = DiskWorkspace(command.directory, network=False)
    signal.signal(signal.SIGVTALRM, _give_up)
    signal.setitimer(signal.ITIMER_VIRTUAL, _CPU_SECONDS, 1)
    try:
        with _recording(cluster) as written:
            output = cluster.kubectl(list(command.words))
    except Exception as error:  # noqa: BLE001 - any exception is a finding
        return Run(None, repr(error), {})
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
    return Run(output.exit_code, output.stderr, written, output.unsupported)


def run_real(command: Command, served: Cluster) -> Run:
    """Run a command with the real kubectl, after resetting the cluster that is being served."""
    served.restore(command.cluster)
    environment = {"KUBECONFIG": os.environ["KUBECONFIG"], "HOME": str(command.home), "PATH": os.environ["PATH"]}
    with _recording(served) as written:
        try:
            process = subprocess.run(
                ["kubectl", *command.words],
                input="",
                capture_output=True,
                text=True,
                errors="replace",
                cwd=command.directory,
                env=environment,
                timeout=_REAL_SECONDS,
                check=False,
            )
        except subprocess.TimeoutExpired:
            return Run(None, "", written)
    return Run(process.returncode, process.stderr, written)


def verdict(built_in: Run, real: Run) -> str:
    """Say how two runs of one command differ."""
    if built_in.exit_code is None:
        return HANGS
    if real.exit_code and not built_in.written.keys() <= real.written.keys():
        return HARMS
    if built_in.is_declined and built_in.exit_code != real.exit_code:
        return "declined as not simulated"
    if real.exit_code is not None and built_in.exit_code != real.exit_code:
        return "another exit status"
    if built_in.written != real.written:
        return "other objects"
    return "the real kubectl was still waiting" if real.exit_code is None else AGREE


def compare(commands: Sequence[Command]) -> Counter[str]:
    """Run commands with both programs, print the differences, and count the verdicts."""
    verdicts: Counter[str] = Counter()
    served = Cluster.from_config({})
    with served.serve():
        for command in commands:
            runs = run_built_in(command), run_real(command, served)
            outcome = verdict(*runs)
            verdicts[outcome] += 1
            if outcome != AGREE:
                print(f"{outcome}: kubectl {shlex.join(command.words)}  ({command.home.name})")
                for name, run in zip(("built-in", "real"), runs, strict=True):
                    print(f"  {name}: {run.exit_code} {list(run.written)} {json.dumps(run.errors[:300])}", flush=True)
    return verdicts


def main() -> int:
    """Compare the commands of one draw, and return 1 if one has failed."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("notebooks", nargs="*", type=Path, default=lessons_with_commands())
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=2000)
    options = parser.parse_args()
    if not shutil.which("kubectl"):
        parser.error("install kubectl")
    with tempfile.TemporaryDirectory() as folder:
        commands: list[Command] = []
        for notebook in options.notebooks:
            commands += lesson_commands(notebook.resolve(), Path(folder, f"{notebook.parent.name}-{notebook.stem}"))
        verdicts = compare(draw(commands, options.seed, options.count))
    print(f"Seed {options.seed}, from {len(commands)} commands: {dict(verdicts)}")
    return int(HANGS in verdicts or HARMS in verdicts)


if __name__ == "__main__":
    sys.exit(main())
