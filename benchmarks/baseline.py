"""Provides an earlier commit as the reference for a benchmark."""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
BASELINE = os.environ.get("BASELINE", "ec8842c5")
"""By default, the last commit before the single checker, the live picture and the photo shop."""


@contextmanager
def baseline_checkout(commit: str = BASELINE) -> Iterator[Path]:
    """Extract a commit into a temporary folder."""
    with tempfile.TemporaryDirectory() as folder:
        archive = Path(folder, "baseline.zip")
        subprocess.run(["git", "archive", "--output", archive, commit], cwd=ROOT, check=True)
        shutil.unpack_archive(archive, folder)
        yield Path(folder)
