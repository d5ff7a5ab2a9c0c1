"""Remembers what `task check` has said about a course's own task, until anything changes that could alter it."""

import hashlib
import sys
from contextlib import suppress
from functools import cache
from pathlib import Path

from k8scourse.content.folders import content_dir, nearest_course
from k8scourse.host.atomic import atomic_write
from k8scourse.host.build import build_id, source_digest
from k8scourse.host.cache_folder import CACHE_FOLDER, create_cache_folder


class SavedReport:
    """The report on the task in *file* with some *options*. Its `text` is empty if there is none."""

    def __init__(self, file: Path, options: object) -> None:
        self._course = nearest_course(file)
        self._name = ""
        self.text = ""
        if self._course:
            # A milestone also depends on the other tasks of its chapter.
            folder = file.resolve().parent if file.name == "exercise.yaml" else file.resolve().parents[1]
            with suppress(OSError):
                inputs = [file.resolve(), source_digest(folder), build_id(), _stages_digest(), sys.version, options]
                self._name = f"validated-{hashlib.sha256(ascii(inputs).encode()).hexdigest()}.txt"
                self.text = (self._course / CACHE_FOLDER / self._name).read_text("utf-8")

    def save(self, text: str) -> None:
        """Keep a report, if the task is in a course whose folder can be written."""
        if self._course and self._name:
            with suppress(OSError), atomic_write(create_cache_folder(self._course) / self._name) as file:
                file.write(text)


@cache
def _stages_digest() -> str:
    return source_digest(content_dir("exercises") / "project")
