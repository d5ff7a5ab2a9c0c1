"""A summary of the learner's attempts, which the Course menu reads. It is never used for grading."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from k8scourse.checking.result import TaskResult
from k8scourse.course.working_folder.course_files import PREFERENCES_FILE
from k8scourse.course.working_folder.location import (
    FOLDER,
    working_folder,
)
from k8scourse.host.atomic import atomic_write
from k8scourse.host.locks import exclusive_lock, retry_if_locked
from k8scourse.tasks.variants import SELF_STUDY
from k8scourse.upgrades.stamp import STAMP, parse_stamped, refuse_newer
from k8scourse.upgrades.work import PROGRESS_LOCK, upgrade_working_folder

FILE = "progress.json"
FILES_SUFFIX = ".files.json"
"""The suffix of the file in which an attempt keeps the learner's files, beside its log."""

MAX_ENTRIES = 10_000
_MAX_NUMBER = 1_000_000
_MAX_TEXT_LENGTH = 200
_FIELDS: Mapping[str, type] = {
    "best": int,
    "points": int,
    "solved": bool,
    "answered": bool,
    "helped": bool,
    "opened": str,
    "worked": str,
    "due": str,
    "passes": int,
    "reviews": int,
    "choice": str,
}

Entry = dict[str, Any]


def progress_key(task: str, variant: str = SELF_STUDY) -> str:
    """Return the key of a task's variant. The self-study variant uses the bare task ID."""
    return task if variant == SELF_STUDY else f"{task} {variant}"


class Progress:
    """For each task: the `best` score, its `points`, when it was last `worked` on, and `solved` and `helped`.

    What is to be reviewed also has the date on which it is `due`, and its number of `passes`. No value ever decreases,
    so a solved task stays solved when the course is updated. Only a topic's schedule does, as its `reviews` increase.
    A handout is `answered` after the first action. A prediction has the learner's first `choice`, which never changes.
    The file also has the format version of the working folder.

    Args:
        folder: The working folder. The default is the one that contains the current directory.

    Raises:
        NewerDataError: If the working folder is from a newer release. An older one is upgraded.
    """

    def __init__(self, folder: Path | None = None) -> None:
        self.folder = (folder or working_folder()) / FOLDER
        self.path = self.folder / FILE
        self._preferences = self.folder.with_name(PREFERENCES_FILE)
        upgrade_working_folder(self.folder.parent)

    @property
    def chosen_route(self) -> object:
        """The name of the route that the learner has chosen, which may be hostile, or None."""
        try:
            return json.loads(self._preferences.read_bytes())["path"]
        except OSError, ValueError, LookupError, TypeError, RecursionError:
            return None

    def read(self) -> dict[str, Entry]:
        """Return the entries by key. A missing or corrupt file has none; opening a task restores its entry."""
        try:
            return self._read()
        except OSError:
            return {}

    def _read(self) -> dict[str, Entry]:
        """Raise OSError for a file that is there and cannot be read, so that it is not replaced as if it were empty."""
        try:
            summary = parse_stamped(retry_if_locked(self.path.read_bytes))
        except FileNotFoundError:
            return {}
        refuse_newer(summary, f"the work in {self.folder.parent}")
        return valid_entries(summary)

    def record(self, result: TaskResult, key: str = "") -> None:
        """Record a result under *key*, by default that of its task and variant. Raises OSError."""
        entry = {"best": result.earned, "points": result.points, "solved": result.complete}
        self.merge({key or progress_key(result.task, result.variant): entry})

    def merge(self, entries: object) -> dict[str, Entry]:
        """Add entries, which may be hostile, keeping the higher of each value. Return all entries. Raises OSError."""
        added = valid_entries(entries)
        before = self._read()
        if _with_entries(before, added) == before and self.path.exists():
            return before
        with exclusive_lock(self.folder.with_name(PROGRESS_LOCK)):
            merged = _with_entries(self._read(), added)  # Another kernel may have written in the meantime.
            self.folder.mkdir(parents=True, exist_ok=True)
            with atomic_write(self.path, durable=False) as file:
                file.write(json.dumps(merged | STAMP, indent=1, sort_keys=True) + "\n")
        return merged


def _with_entries(known: dict[str, Entry], added: dict[str, Entry]) -> dict[str, Entry]:
    return known | {key: _merged(known.get(key, {}), entry) for key, entry in added.items()}


def _merged(known: Entry, entry: Entry) -> Entry:
    merged = {**known, **{name: max(value, known.get(name, value)) for name, value in entry.items()}}
    if "choice" in known:
        merged["choice"] = known["choice"]
    if known.get("reviews", 0) != entry.get("reviews", 0):
        latest = max(known, entry, key=lambda one: one.get("reviews", 0))
        merged |= {name: latest[name] for name in ("due", "passes") if name in latest}
    return merged


def valid_entries(entries: object) -> dict[str, Entry]:
    """Return the entries of a parsed file, without what has another type or size than it should."""
    if not isinstance(entries, dict):
        return {}
    return {
        key: {name: value for name, value in entry.items() if _is_valid(name, value)}
        for key, entry in list(entries.items())[:MAX_ENTRIES]
        if isinstance(entry, dict) and len(key) <= _MAX_TEXT_LENGTH
    }


def _is_valid(name: str, value: Any) -> bool:
    is_fraction = name == "best" and type(value) is float
    if type(value) is not _FIELDS.get(name) and not is_fraction:
        return False
    return len(value) <= _MAX_TEXT_LENGTH if isinstance(value, str) else 0 <= value <= _MAX_NUMBER
