"""Recognizes an upload by its content, because browsers and learners change the ending of its name."""

import re
from pathlib import Path
from typing import Literal

from k8scourse.grading.lms.layout import read_metadata
from k8scourse.grading.submissions.archives import ZIP_SUFFIX, member_names
from k8scourse.grading.submissions.notebooks import MAX_BYTES
from k8scourse.tasks.assignment_file import FOLDER, MANIFEST

NOTEBOOK_SUFFIX = ".ipynb"

FileType = Literal["archive", "notebook", "other"]

_BY_SUFFIX: dict[str, FileType] = {ZIP_SUFFIX: "archive", NOTEBOOK_SUFFIX: "notebook"}
_WORK = re.compile(rf"(?i)(?:^|/){FOLDER}/[^/]+/{re.escape(MANIFEST)}$|\.(?:jsonl|ipynb|zip|ya?ml|sh)$")
_JSON_OBJECT = re.compile(rb"(?:\xef\xbb\xbf)?\s*\{")
_NOTEBOOK_KEYS = re.compile(rb'"cells"\s*:\s*\['), re.compile(rb'"nbformat"\s*:')


def file_type(path: Path) -> FileType:
    """Return how to read a file. Its name decides only if its content does not, as when it is damaged."""
    by_name = _BY_SUFFIX.get(path.suffix.lower(), "other")
    start = read_metadata(path, 64) or b""
    if start.startswith(b"PK\x03\x04") and by_name != "archive":
        # A handout and an office document are ZIP files too.
        return "archive" if any(map(_WORK.search, member_names(path))) else by_name
    if _JSON_OBJECT.match(start) and by_name != "notebook":
        content = read_metadata(path, MAX_BYTES) or b""
        return "notebook" if all(key.search(content) for key in _NOTEBOOK_KEYS) else by_name
    return by_name
