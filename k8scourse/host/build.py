"""Identifies the installed source code. The version number cannot, because `git pull` does not change it."""

import hashlib
import os
from functools import cache
from pathlib import Path

BUILD_FILE = "BUILD"
"""Has the digest in a copy of the package that is shipped without its source, as on the static site."""
_SOURCE_SUFFIXES = (".py", ".yaml", ".json", ".txt", ".tpl", ".css")
_SKIPPED_FOLDERS = ("widgets", "content/data")
"""These differ between a clone, a wheel and an autograder. Each task has a digest of its own."""


@cache
def build_id() -> str:
    """Return the digest of this package's source, as it was at the first call."""
    package = Path(__file__).parents[1]
    recorded = package / BUILD_FILE
    return recorded.read_text("ascii") if recorded.is_file() else source_digest(package)


def source_digest(package: Path) -> str:
    """Return a 12-digit hexadecimal digest of the code and the data in *package*, which is the same on all systems."""
    digest = hashlib.sha256()
    for folder, subfolders, files in os.walk(package):
        relative = Path(folder).relative_to(package).as_posix()
        if relative in _SKIPPED_FOLDERS or relative.endswith("__pycache__"):
            subfolders.clear()
            continue
        subfolders.sort()
        for name in sorted(files):
            if name.endswith(_SOURCE_SUFFIXES) and not name.startswith("."):
                digest.update(f"\0{relative}/{name}\0".encode())
                digest.update(Path(folder, name).read_bytes().replace(b"\r\n", b"\n"))
    return digest.hexdigest()[:12]
