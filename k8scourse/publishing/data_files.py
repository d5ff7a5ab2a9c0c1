"""The files beside the package that a wheel has inside it. Standard library only: package builds load this by path."""

import os
from pathlib import Path

CONTENT = ("notebooks", "exercises")
TEMPLATES = ("start.py", "pyproject.toml", "constraints.txt", "binder", "lite", "docs/images/logo.svg")
"""What a learners' folder and a static site are made from."""
CONTENT_LIST = "exercises/published.txt"
"""Names the built-in content, because a clone without Git cannot otherwise tell it from what a teacher has added."""

_GENERATED = {".ipynb_checkpoints", "my-work", "__pycache__", "node_modules"}
_FOLDER_SETTINGS = {".DS_Store", "Thumbs.db", "desktop.ini"}


def data_files(root: Path, names: tuple[str, ...] = (*CONTENT, *TEMPLATES)) -> dict[str, Path]:
    """Return the named files in *root*, and those in the named folders, by their paths in a wheel."""
    paths = [root / name for name in names if (root / name).is_file()]
    for name in names:
        for folder, subfolders, files in os.walk(root / name):
            # A lesson that runs in the source tree keeps its files in the top folder.
            skipped = {*_GENERATED, "files"} if Path(folder) == root / name else _GENERATED
            subfolders[:] = [subfolder for subfolder in subfolders if subfolder not in skipped]
            paths += [Path(folder, file) for file in files if file not in _FOLDER_SETTINGS]
    return {f"k8scourse/content/data/{path.relative_to(root).as_posix()}": path for path in sorted(paths)}


def content_names(root: Path) -> list[str]:
    """Return the sorted relative paths of the notebooks in *root*, and of all files of its exercises."""
    names = {path.relative_to(root).as_posix() for path in data_files(root, CONTENT).values()} - {CONTENT_LIST}
    return sorted(name for name in names if name.startswith("exercises/") or name.endswith(".ipynb"))


def added_files(root: Path) -> list[Path]:
    """Return the content in *root* that `CONTENT_LIST` does not name."""
    listed = set((root / CONTENT_LIST).read_text("utf-8").splitlines())
    return [root / name for name in content_names(root) if name not in listed]
