"""Opens an assignment and hands it in from Python, as the Course menu does."""

from os import PathLike
from pathlib import Path

from k8scourse.course.assignments.received import find_assignment
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.transfer.hand_in import hand_in, save_hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.course.working_folder.location import working_folder
from k8scourse.tasks.assignment_file import AssignmentError
from k8scourse.tasks.variants import SELF_STUDY


class Assignment:
    """An assignment that is open in a learner's working folder. `open` adds one from its file.

    Args:
        name: The name of the assignment, such as "homework".
        folder: The working folder. The default is the one that contains the current directory.

    Raises:
        AssignmentError: If no such assignment is open.

    Example:
        >>> homework = Assignment.open("homework.assignment", "ada", "work")  # doctest: +SKIP
        >>> homework.attempt("apps/publish-web").run("kubectl expose deployment web --port=80")  # doctest: +SKIP
        >>> homework.hand_in()  # doctest: +SKIP
    """

    def __init__(self, name: str, folder: str | PathLike[str] | None = None) -> None:
        self._folder = Path(folder or working_folder())
        self._name = Path(find_assignment(self._folder, name).folder).name

    @classmethod
    def open(
        cls, file: str | PathLike[str], learner: str, folder: str | PathLike[str] | None = None, *, name: str = ""
    ) -> Assignment:
        """Add an assignment to a working folder. A corrected file keeps the work.

        Args:
            file: The file from the instructor.
            learner: The learner's ID.
            folder: The working folder. The default is the one that contains the current directory.
            name: The learner's full name, with which the instructor checks the ID.

        Returns:
            The assignment.

        Raises:
            AssignmentError: If the file is invalid, or is the personal file of somebody else.
            OSError: If a file cannot be read or written.
        """
        work = Path(folder or working_folder())
        work.mkdir(parents=True, exist_ok=True)
        opened, _ = open_assignment(Path(file).read_bytes(), learner, work, name)
        return cls(Path(opened.folder).name, work)

    def attempt(self, task_id: str) -> Attempt:
        """Create or resume the attempt at one of its tasks or exercises, with the learner's own values.

        Args:
            task_id: The ID, as chapter/slug.

        Returns:
            The attempt.

        Raises:
            AssignmentError: If the assignment has no such task. The message lists those that it has.
        """
        items = find_assignment(self._folder, self._name).items
        variants = {item.id: item.variant or SELF_STUDY for item in items if item.kind != "question"}
        if task_id not in variants:
            raise AssignmentError(f'the assignment has no task "{task_id}"; name one of {", ".join(variants)}')
        return Attempt.open(task_id, self._folder, seed=variants[task_id])

    def hand_in(self, folder: str | PathLike[str] = ".") -> Path:
        """Write the file to submit. It never replaces an earlier one.

        Args:
            folder: Where to write it.

        Returns:
            The path of the file.

        Raises:
            OSError: If a file cannot be read or written.
        """
        submission = hand_in(self._folder, self._name)
        return save_hand_in(Path(folder, submission.file_name), submission.archive)
