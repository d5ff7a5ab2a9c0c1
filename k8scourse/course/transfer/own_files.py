"""Decides which of a learner's own files travel with their work, and where they are restored.

An archive has them among the lessons' files. Every release restores any file there, because no kernel imports from
that folder, and no grader looks for answers in it. Only plain data is moved back to where it came from.
"""

import re
from fnmatch import fnmatchcase
from pathlib import PurePosixPath

from k8scourse.content.folders import FILES_FOLDER
from k8scourse.tasks.assignment_file import MANIFEST

OWN_FOLDER = f"notebooks/{FILES_FOLDER}/own-files/"

MAX_OWN_FILES = 500
MAX_OWN_FILE_BYTES = 4 * 1024 * 1024
MAX_ARCHIVE_BYTES = 6 * 1024 * 1024
"""Own files may fill an archive to this size. A browser can restore 7 MiB."""

_BY_PRODUCTS = (
    ".k8scourse*",
    ".ipynb_checkpoints",
    ".jupyter*",
    ".virtual_documents",
    "__pycache__",
    ".DS_Store",
    "._*",
    "Thumbs.db",
    "desktop.ini",
)
_DATA_SUFFIX = re.compile(r"\.(ya?ml|txt|csv|log|png|jpe?g|gif|bak\d*|restored\d*)")
"""JSON is missing because Jupyter reads its configuration from such files."""


def is_by_product(name: str) -> bool:
    """Return whether a file or folder of this name comes from the course, Jupyter or the operating system."""
    return any(fnmatchcase(name, pattern) for pattern in _BY_PRODUCTS)


def reason_to_omit(name: str) -> str:
    """Return why the own file at the path *name* stays out of every archive, or ""."""
    path = PurePosixPath(name.casefold())
    # Some learners give the archive to their instructor.
    if path.name.startswith(".") and not path.name.endswith("ignore"):
        return "Hidden files and folders can contain passwords."
    if path.suffix in (".7z", ".bz2", ".rar", ".xz", ".zst"):
        return "Compressed files can contain passwords."
    if path.suffix == ".zip" or path.name == MANIFEST or "my-work" in path.parts:
        return "They could be mistaken for another download of your work."
    return ""


def is_plain_data(name: str) -> bool:
    """Return whether a file from an archive can be put at the path *name* without any program acting on it."""
    path = PurePosixPath(name.casefold())
    # Python reads text files in folders such as `a.dist-info`. On Windows, a name with "~" can be an alias.
    if any("." in part for part in path.parts[:-1]) or "~" in name or reason_to_omit(name):
        return False
    return bool(_DATA_SUFFIX.fullmatch(path.suffix)) and not path.is_relative_to(f"notebooks/{FILES_FOLDER}")
