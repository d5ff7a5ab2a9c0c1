"""The place in a course's folder for results that can be computed again. They may reveal solutions."""

from pathlib import Path

CACHE_FOLDER = ".k8scourse-cache"


def create_cache_folder(course: Path) -> Path:
    """Return the folder, which only its owner can read and which Git ignores. Raises OSError."""
    folder = course / CACHE_FOLDER
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    (folder / ".gitignore").write_bytes(b"*\n")
    return folder
