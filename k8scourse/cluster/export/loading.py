"""The two ways to ask for a copy, which are `Cluster.from_export` and a cluster configuration, and the progress."""

import json
import sys
from collections.abc import Sequence
from importlib.resources import files
from importlib.resources.abc import Traversable

from k8scourse.cluster.export.copy import Copy, copy_of
from k8scourse.cluster.export.reading import Export, Progress, ignore_progress, read_export, read_unmasked
from k8scourse.host.export_files import Source, files_at
from k8scourse.simulation.engine import gc_paused

_QUIET_CALLS = 3000
"""About a second's work. A smaller export needs no progress."""


def copy_from(sources: Sequence[Source | Sequence[Source] | Export], progress: Progress) -> Copy:
    """Return the copy of what has been read already, or of files and folders. Raises ExportError."""
    export = next((source for source in sources if isinstance(source, Export)), None)
    if export is None:
        export = read_export(files_at(source for source in sources if not isinstance(source, Export)), progress)
    with gc_paused():
        return copy_of(export, progress)


def samples() -> dict[str, Traversable]:
    """Return the recorded exports by name."""
    folder = files("k8scourse.cluster.export") / "recorded"
    return {path.name.removesuffix(".yaml"): path for path in folder.iterdir()}


def configured_copy(export: object) -> Copy:
    """Return the copy for the key `export` of a cluster configuration: a recording's name, or the exported objects."""
    # A task's goals can name its values, and `task draft` has already replaced the real ones.
    if isinstance(export, list):
        return copy_from([read_unmasked([("export", json.dumps(export).encode())])], ignore_progress)
    recordings = samples()
    if not isinstance(export, str) or export not in recordings:
        raise ValueError(f"export must be a list of objects or one of: {', '.join(sorted(recordings))}; got {export!r}")
    return copy_from([read_unmasked([(export, recordings[export].read_bytes())])], ignore_progress)


class ProgressLine:
    """Shows the progress of a large export on one line, which a terminal and a notebook overwrite."""

    def __init__(self) -> None:
        self._calls = 0
        self._shown = ""

    def __call__(self, step: str, done: float) -> None:
        self._calls += 1
        text = f"{step}: {int(done * 10) * 10}%"
        if self._calls > _QUIET_CALLS and text != self._shown:
            print(f"\r{text:<{len(self._shown)}}", end="", file=sys.stderr, flush=True)
            self._shown = text

    def clear(self) -> None:
        """Erase the line."""
        if self._shown:
            print(f"\r{'':<{len(self._shown)}}\r", end="", file=sys.stderr, flush=True)
