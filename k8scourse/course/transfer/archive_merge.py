"""Combines the files of an archive with those of a working folder.

It never puts a Python module next to a notebook, and never adds a code cell: other code than the course's comes back
as text.
"""

import json
from dataclasses import dataclass, field

from k8scourse.content.questions import EXPLANATIONS_FOLDER
from k8scourse.course.assignments.received import (
    assignment_files,
    own_work,
    typed_cells,
)
from k8scourse.course.transfer.archive import (
    kind_of,
)
from k8scourse.course.working_folder.course_files import (
    CopiedFiles,
    cell_sources,
    copied_version,
)
from k8scourse.course.working_folder.file_merge import FileMerge
from k8scourse.course.working_folder.restored_notebooks import as_text, has_same_code, with_inert_notes
from k8scourse.session.action_log import continues
from k8scourse.session.actions import ActionError, is_log, parse_log
from k8scourse.tasks.assignment_file import (
    MANIFEST,
    Item,
    LearnerAssignment,
    normalized_id,
    parse_assignment,
    read_manifest,
)

_AS_TEXT = "Its code is in raw cells, which do not run. Read a cell before you change its type to Code."


@dataclass(slots=True)
class Restored:
    """The result of `restore_work` or `open_assignment`."""

    written: list[str] = field(default_factory=list)
    """The files that were added or changed, relative to the working folder."""
    notes: list[str] = field(default_factory=list)
    """A summary, followed by a sentence for each file that was not restored under its own name."""


class ArchiveMerge(FileMerge):
    """Decides what to write for each file of an archive. Nothing is written before `save`."""

    def add_all(self) -> None:
        merged = set()
        for name, content in self._files.items():
            if kind_of(name) == "assignment":
                merged.update(self._restore_assignment(parse_assignment(json.loads(content))))
        for name in self._files:
            if name not in merged:
                self._add(name)

    def add_assignment(self, assignment: LearnerAssignment) -> None:
        files = assignment_files(assignment, lambda name: self.writes.get(name, self.local(name)))
        for name, content in files.items():
            self.writes.pop(name, None)
            self._write(name, content)

    def _restore_assignment(self, restored: LearnerAssignment) -> list[str]:
        """Combine the answers of both places under the newer version, and return the files that this covers."""
        manifest = f"{restored.folder}/{MANIFEST}"
        present = read_manifest(self.local(manifest)) or restored
        present_items = {item.id: item for item in (*present.reading, *present.items)}
        merged = [manifest]
        for item in (*restored.reading, *restored.items):
            name = restored.path(item)
            if name not in self._files or item.kind in ("task", "chapter"):
                continue
            if item.kind == "question":
                self._add_written_answer(name, f'Your answer to "{item.title}"')
            else:
                self._add_handout(name, item, present_items.get(item.id, item))
            merged.append(name)
        is_same_learner = normalized_id(present.learner) == normalized_id(restored.learner)
        if not is_same_learner:
            self.notes.append(
                f"{present.name} stays open for {present.learner}. The file is that of {restored.learner}."
            )
        self.add_assignment(restored if is_same_learner and restored.issued > present.issued else present)
        return merged

    def _add_written_answer(self, name: str, subject: str) -> None:
        local = (self.local(name) or b"").strip()
        other = self._files[name].strip()
        if other in (b"", local):
            return
        if not local:
            self.writes[name] = self._files[name]
        elif local in other or other in local:
            # A text has no action log, so the shorter one may be the later one.
            if local in other:
                self.writes[name] = self._files[name]
            self.notes.append(f"{subject} is the longer of two versions. Read it again.")
        else:
            self.writes[name] = local + b"\n\n" + other
            self.notes.append(f"{subject} now has both versions. Delete the one that you do not want.")

    def _add_handout(self, name: str, restored: Item, present: Item) -> None:
        local = self.local(name)
        other = self._files[name]
        if local is not None and typed_cells(other, restored) <= typed_cells(local, present):
            return
        work, is_complete = own_work(other, restored)
        is_free = local is None or (present.variant == restored.variant and not typed_cells(local, present))
        if is_free:
            self.writes[name] = work
        if not (is_free and is_complete):
            self._keep_as_text(name, other, "it has other code" if is_free else "you changed it here too")

    def _add(self, name: str) -> None:
        kind = kind_of(name)
        local = self.local(name)
        other = self._files[name]
        is_without_route = kind == "preferences" and "path" not in json.loads(other)
        if kind == "progress" or local == other or is_without_route:
            return
        if kind == "notebook":
            self._add_notebook(name, local, other)
        elif local is None or kind == "preferences":
            self.writes[name] = other
        elif kind == "log":
            self.add_attempt_file(name)
        elif kind in ("lesson record", "lesson file"):
            self.add_lesson_file(name)
        elif kind == "text" and name.startswith(f"{EXPLANATIONS_FOLDER}/"):
            self._add_written_answer(name, f"Your answer in {name}")
        elif kind == "text":
            self._keep_both(name, other, f"{name.removesuffix('.md')}.restored", ".md", "it is different here")
        elif kind is None:  # One of the learner's own files.
            self._keep_both(name, other, f"{name}.restored", "", "it is different here")

    def _add_notebook(self, name: str, local: bytes | None, other: bytes) -> None:
        if local is None:
            self.writes[name] = as_text(other)
            if cell_sources(self.writes[name]) != cell_sources(other):
                origin = "is from another version" if copied_version(other) else "is not a notebook"
                self.notes.append(f"{name} {origin} of the course. {_AS_TEXT}")
            return
        safe = with_inert_notes(other, local)
        if any(_includes(local, version) for version in (other, safe, as_text(other))):
            return
        if not (CopiedFiles(self._folder).is_unchanged(name) or _includes(safe, local)):
            self._keep_as_text(name, other, "you changed it here too")
        elif has_same_code(other, local):
            self.writes[name] = safe
        elif copied_version(other) not in ("", copied_version(local)):
            self._keep_as_text(name, other, "it is from another version of the course")
        else:
            self._keep_as_text(name, other, "it has other code")

    def _keep_as_text(self, name: str, other: bytes, reason: str) -> None:
        self._keep_both(name, as_text(other), f"{name.rpartition('.')[0]}.restored", ".ipynb", reason)
        self.notes[-1] += f" {_AS_TEXT}"


def _includes(later: bytes, earlier: bytes) -> bool:
    """Return whether two notebooks have the same cells, except that the logs in *later* may go further."""
    later_cells = cell_sources(later)
    earlier_cells = cell_sources(earlier)
    if later_cells is None or earlier_cells is None or len(later_cells) != len(earlier_cells):
        return False
    for (later_kind, later_text), (earlier_kind, earlier_text) in zip(later_cells, earlier_cells, strict=True):
        if later_kind != earlier_kind:
            return False
        if later_text != earlier_text and not _continues_answer(later_text, earlier_text):
            return False
    return True


def _continues_answer(later: str, earlier: str) -> bool:
    later_header, _, later_log = later.partition("\n")
    earlier_header, _, earlier_log = earlier.partition("\n")
    if later_header != earlier_header or not (is_log(later_log) and is_log(earlier_log)):
        return False
    try:
        return continues(parse_log(later_log), parse_log(earlier_log))
    except ActionError:
        return False
