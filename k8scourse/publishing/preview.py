"""Shows a teacher their course as a learner gets it, and publishes their edits whenever the page is reloaded."""

from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.parse import quote

from k8scourse.content.folders import PUBLISHED_FOLDER
from k8scourse.course.assignments.exercise_notebook import public_part
from k8scourse.course.attempts.trust import trust
from k8scourse.course.launcher.lab import FIRST_PAGE, open_lab, sync_work_folder
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.course.working_folder.location import WORK_FOLDER
from k8scourse.host.output import OutputFolder
from k8scourse.publishing.material import Material
from k8scourse.tasks.assignment_file import Item, LearnerAssignment, write_assignment_file
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.handout import parse_handout
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY

PREVIEW_FOLDER = "preview"
_ASSIGNMENT = "your-exercises"
_LEARNER = "preview"
_COURSE_ID = "0" * 16


class Preview:
    """A learners' folder inside the course folder, without a package of its own.

    The teacher's exercises arrive there as they do for a learner, in an assignment.

    Args:
        course: The course folder.
        collect: Reads the material and the teacher's exercises anew, or raises an error for the teacher.
    """

    def __init__(self, course: Path, collect: Callable[[], tuple[Material, Sequence[Task]]]) -> None:
        self._course = course.resolve()
        self._collect = collect
        self._files: dict[str, bytes] = {}
        self._items: tuple[Item, ...] = ()
        self._left_out: dict[str, str] = {}
        self.work = self._course / PREVIEW_FOLDER / WORK_FOLDER

    def refresh(self) -> bool:
        """Publish the teacher's edits to the preview's working folder, and return whether there were any."""
        material, exercises = self._collect()
        items = tuple(_item(task) for task in exercises if not isinstance(task, Exam))
        for name, reason in material.left_out.items() - self._left_out.items():
            print(f"Learners do not get {name}, because {reason}.", flush=True)
        self._left_out = material.left_out
        if (material.files, items) == (self._files, self._items) and self.work.is_dir():
            return False
        with OutputFolder(self.work.parent, "k8scourse course preview", self._course).rebuild() as staging:
            material.write(staging / PUBLISHED_FOLDER)
            (staging / ".gitignore").write_bytes(b"*\n")
        for note in sync_work_folder(self.work):
            print(note, flush=True)
        if items:
            issued = datetime.now(UTC).isoformat(timespec="microseconds")
            assignment = LearnerAssignment("Preview", _COURSE_ID, _ASSIGNMENT, issued, _LEARNER, (), items)
            for item in items:  # The code is the teacher's own.
                trust(parse_handout(item.content))
            open_assignment(write_assignment_file([assignment]), _LEARNER, self.work)
        self._files = material.files
        self._items = items
        return True

    def open(self, options: list[str]) -> int:
        """Run JupyterLab on the whole course folder, so that the teacher can edit in another tab."""
        self.refresh()
        pages = f"lab/tree/{PREVIEW_FOLDER}/{WORK_FOLDER}"
        place = [f"--ServerApp.root_dir={self._course}", f"--LabApp.default_url=/{pages}/{FIRST_PAGE}"]
        return open_lab(self.work, [*options, *place], self._extend)

    def _extend(self, server: Any) -> None:
        from k8scourse.publishing.preview_server import refresh_on_reload  # Jupyter must first get its environment.

        refresh_on_reload(server, f"{PREVIEW_FOLDER}/{WORK_FOLDER}/", self.refresh)
        sources = "/tree/notebooks" if (self._course / "notebooks").is_dir() else ""
        token = quote(server.identity_provider.token)
        print(f"Edit your files in any editor, or at {server.connection_url}lab/workspaces/edit{sources}?token={token}")
        print("To see a saved edit, reload the course's page.")


def _item(exercise: Task) -> Item:
    variant = exercise.variant(SELF_STUDY)
    content = public_part(exercise, variant)
    hidden_points = sum(exercise.withheld_goals.values())
    variant_id = parse_handout(content).raw["variant"]
    return Item(
        "exercise", exercise.id, exercise.title.strip(), exercise.points, hidden_points, "", variant_id, content
    )
