"""The part of course.yaml that says what a course is: its title, its chapters in order, and its routes."""

from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path
from typing import Any

from k8scourse.content.folders import COURSE_FILE, ContentNotFoundError, OwnCourse, own_course
from k8scourse.host.encoding import read_text
from k8scourse.kube.machinery.yaml import Document, read_documents
from k8scourse.scenario.diagnostics import InvalidScenarioFileError, ScenarioDiagnostic
from k8scourse.scenario.model import Path as KeyPath
from k8scourse.scenario.model import show_path


@dataclass(frozen=True, slots=True)
class ListedChapter:
    """An entry of `chapters`. What it leaves empty comes from the chapter's notebooks."""

    name: str
    title: str = ""
    about: str = ""
    lessons: list[str] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class Syllabus:
    """A course.yaml, either the teacher's or the excerpt that learners get. `load_course` validates the teacher's."""

    folder: Path
    document: Document

    @property
    def title(self) -> str:
        return self.document.value["title"]

    @property
    def chapters(self) -> list[ListedChapter]:
        """The chapters in order, or none for the whole built-in course."""
        entries = self.document.value.get("chapters", ())
        return [ListedChapter(entry) if isinstance(entry, str) else ListedChapter(**entry) for entry in entries]

    @property
    def routes(self) -> dict[str, dict[str, Any]]:
        """The teacher's routes by name, as `read_routes` takes them, or none."""
        return self.document.value.get("routes", {})

    @property
    def unpublished(self) -> list[str]:
        """In the learners' excerpt, the exercises that lessons open, but that only an assignment file delivers."""
        return self.document.value.get("unpublished", [])

    def error(self, key: KeyPath, text: str) -> InvalidScenarioFileError:
        """Return an error that points to *key*."""
        line = self.document.positions.nearest(key).line
        diagnostic = ScenarioDiagnostic(str(self.folder / COURSE_FILE), line, "", show_path(key), text)
        return InvalidScenarioFileError([diagnostic])


def course_syllabus() -> Syllabus | None:
    """Return the syllabus of the teacher's course in use. Raises ContentNotFoundError, ManifestError or OSError."""
    own = own_course()
    return _read(own) if own else None


@lru_cache(maxsize=2)
def _read(own: OwnCourse) -> Syllabus:
    path = own.folder / COURSE_FILE
    if own.is_published and not path.exists():
        raise ContentNotFoundError(
            f"your course is no longer in {own.folder.parent}; change to the folder that has it now, "
            "and run `k8scourse lab FOLDER` there once, with the path of your working folder"
        )
    return Syllabus(own.folder, read_documents(read_text(path), str(path))[0])
