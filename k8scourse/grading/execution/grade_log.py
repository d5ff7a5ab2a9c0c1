"""The grade log: one line per graded learner, so an interrupted run can resume.

Reports read grades from the grade log one learner at a time. Only a few hundred learners are cached, so memory use is
bounded.
"""

import json
import os
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

from k8scourse.grading.sanitize import canonical_json
from k8scourse.grading.scores.grades import FORMAT, LearnerGrades

FILE = "journal.jsonl"

MAX_CACHED_BYTES = 8 * 1024**2
"""The number of grade log bytes cached for reports. Parsed grades use about four times as much memory."""


class GradeLog:
    """A JSON Lines file of {key, grades, answers}. A learner's last entry wins, and truncated entries are dropped."""

    def __init__(self, path: Path) -> None:
        """Open the grade log at *path*. Raises OSError."""
        self._index: dict[str, tuple[int, str]] = {}
        """The file offset and input digest ("" if the grades are not final) by learner."""
        self._cache: dict[str, LearnerGrades] = {}
        self._cache_bytes_left = MAX_CACHED_BYTES
        # Unbuffered, so a write that fails on a full disk is not retried on close.
        self._out = path.open("ab", buffering=0)
        self._file = path.open("rb")
        self._end = self._load()
        self._out.truncate(self._end)

    def _load(self) -> int:
        """Index all complete lines and return the offset at which they end."""
        self._file.seek(0)
        offset = 0
        for line in self._file:
            entry = _parse_entry(line)
            if entry is None:
                break
            self._index_entry(*entry, offset, len(line))
            offset += len(line)
        return offset

    def _index_entry(self, grades: LearnerGrades, key: str, place: int, length: int) -> None:
        self._index[grades.learner] = (place, key)
        if grades.learner not in self._cache:
            if length > self._cache_bytes_left:
                return
            self._cache_bytes_left -= length
        self._cache[grades.learner] = grades

    @property
    def learners(self) -> list[str]:
        """The learners that have an entry, sorted."""
        return sorted(self._index)

    def has(self, learner: str, key: str) -> bool:
        """Return whether the learner has final grades for the input digest *key*."""
        return bool(key) and self._index.get(learner, (0, ""))[1] == key

    def add(self, grades: LearnerGrades, key: str) -> None:
        """Append a learner's grades and sync them to disk."""
        entry = {"key": key if grades.final else "", "grades": grades.to_dict(), "answers": grades.answers}
        if grades.excerpts:
            entry["excerpts"] = grades.excerpts
        line = f"{canonical_json(entry)}\n".encode()
        left = memoryview(line)
        while left:
            left = left[self._out.write(left) or 0 :]
        os.fsync(self._out.fileno())
        # Round-trip through JSON so that a resumed run sees identical data.
        self._index_entry(_parse_grades(json.loads(line)), entry["key"], self._end, len(line))
        self._end += len(line)

    def read(self, learners: list[str]) -> Iterator[LearnerGrades]:
        """Yield the grades of *learners* in order, skipping those without an entry."""
        for learner in learners:
            if learner in self._cache:
                yield self._cache[learner]
            elif learner in self._index:
                self._file.seek(self._index[learner][0])
                yield _parse_grades(json.loads(self._file.readline()))

    def close(self) -> None:
        """Close the file."""
        self._file.close()
        self._out.close()


def _parse_grades(entry: dict[str, Any]) -> LearnerGrades:
    grades = LearnerGrades.from_dict(entry["grades"])
    return replace(grades, answers=entry.get("answers", {}), excerpts=entry.get("excerpts", {}))


def _parse_entry(line: bytes) -> tuple[LearnerGrades, str] | None:
    """Parse a grade log line into grades and key, or return None if it is incomplete or invalid."""
    if not line.endswith(b"\n"):
        return None
    try:
        entry = json.loads(line)
        is_ours = entry["grades"]["format"] == FORMAT and isinstance(entry["key"], str)
        return (_parse_grades(entry), entry["key"]) if is_ours else None
    except ValueError, KeyError, TypeError:
        return None
