"""Remembers which checks have passed with which files, so that a run can continue after an interruption."""

import hashlib
import json
import os
import subprocess
import sys
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

_VARIABLES = ("CI", "CHROMIUM", "PYTEST_ADDOPTS")
"""These decide which tests run or are skipped, and so do all that begin with K8SCOURSE_."""


def tree_hash(root: Path) -> str | None:
    """Return a hash of all files that Git does not ignore, committed or not. Outside a clone, return None."""
    if not (root / ".git").exists():
        return None
    command = ["git", "ls-files", "--cached", "--others", "--exclude-standard", "-z"]
    names = subprocess.run(command, cwd=root, capture_output=True, check=True).stdout.split(b"\0")
    digest = hashlib.sha256()
    for name in sorted(set(names)):
        path = root / os.fsdecode(name)
        if path.is_file():
            digest.update(b"%b\0%d%b" % (name, os.access(path, os.X_OK), hashlib.sha256(path.read_bytes()).digest()))
    return digest.hexdigest()


@dataclass(frozen=True)
class Pass:
    """What a check counted when it passed, and how long it took."""

    counts: Counter[str]
    seconds: float


class PassedChecks:
    """The records in *folder*, for the files that *root* has now."""

    def __init__(self, folder: Path, root: Path) -> None:
        self._folder = folder
        self._root = root
        self.tree = tree_hash(root)

    def find(self, name: str, command: Sequence[str]) -> Pass | None:
        """Return the result of a check that has passed with the same files, command and environment."""
        record = self._read(name)
        if record.get("conditions") != self._conditions(command):
            return None
        return Pass(Counter(record["counts"]), record["seconds"])

    def add(self, name: str, command: Sequence[str], result: Pass) -> None:
        """Record a pass, unless a file has changed since the run began: the check may have seen either version."""
        if self.tree is None or tree_hash(self._root) != self.tree:
            return
        record = {"conditions": self._conditions(command), "counts": result.counts, "seconds": round(result.seconds, 1)}
        (self._folder / f"{name}.json").write_text(json.dumps(record, indent=1), "utf-8")

    def last_seconds(self, name: str) -> float | None:
        """Return how long a check took when it last passed, with any files."""
        return self._read(name).get("seconds")

    def _read(self, name: str) -> dict:
        try:
            return json.loads((self._folder / f"{name}.json").read_bytes())
        except FileNotFoundError, ValueError:  # An interruption can leave half a record.
            return {}

    def _conditions(self, command: Sequence[str]) -> dict[str, object]:
        variables = {
            name: os.environ[name] for name in os.environ if name in _VARIABLES or name.startswith("K8SCOURSE_")
        }
        return {"tree": self.tree, "command": list(command), "python": sys.version, "variables": variables}
