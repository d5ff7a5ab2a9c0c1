"""Provides the reference for a benchmark: the previous release, or the commit or tag that BASELINE names."""

import compileall
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
PREVIOUS_RELEASE = "26431e54"
"""The commit of version 0.10.0."""
BASELINE = os.environ.get("BASELINE", PREVIOUS_RELEASE)


@contextmanager
def baseline_checkout() -> Iterator[Path]:
    """Extract the baseline into a temporary folder."""
    with tempfile.TemporaryDirectory() as folder:
        archive = Path(folder, "baseline.zip")
        subprocess.run(["git", "archive", "--output", archive, BASELINE], cwd=ROOT, check=True)
        shutil.unpack_archive(archive, folder)
        # Otherwise the baseline compiles in its first run, starts late, and then has the core to itself.
        for checkout in (Path(folder), ROOT):
            compileall.compile_dir(checkout / "k8scourse", quiet=1)
        yield Path(folder)
