"""The magics %%answer and %review, and the attempts that a notebook has open."""

import sys
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from IPython.core.error import UsageError
from IPython.core.magic import Magics, cell_magic, line_magic, magics_class, no_var_expand

from k8scourse.content.folders import own_course, use_course
from k8scourse.course.launcher.real_clusters import hide_real_clusters
from k8scourse.course.magics.cluster_magics import ClusterMagics, register_cluster_magics
from k8scourse.course.working_folder.course_source import course_around
from k8scourse.course.working_folder.location import source_around, working_folder
from k8scourse.course.working_folder.opening import open_working_folder
from k8scourse.course.working_folder.progress import Progress, progress_key
from k8scourse.errors import K8sCourseError
from k8scourse.scenario.diagnostics import one_of
from k8scourse.session.action_log import ActionLog, has_work
from k8scourse.tasks.variants import SELF_STUDY

if TYPE_CHECKING:
    from k8scourse.checking.result import TaskResult
    from k8scourse.course.attempts.attempt import Attempt
    from k8scourse.course.on_call.review import Review
    from k8scourse.tasks.model import Task
    from k8scourse.tasks.variants import Variant


NOT_ASSIGNED = (
    "This exercise is part of an assignment. When you have its file from your instructor, select Open assignment in "
    "the Course menu, and come back to this lesson."
)


class NotAssignedError(K8sCourseError, UsageError):
    """A lesson opens a graded exercise whose assignment the learner has not opened."""

    def card(self) -> dict[str, str]:
        """Return what the lesson shows in place of the task, by MIME type."""
        return {"text/plain": str(self), "text/html": f"<blockquote><p>{self}</p></blockquote>"}


@magics_class
class CourseMagics(Magics):
    """Tracks each task's variant, attempt and answer cells within a notebook. The grader is imported on first use."""

    def __init__(self, shell: Any, folder: Path | None = None) -> None:
        super().__init__(shell)
        self._folder = folder
        self._seeds: dict[str, str] = {}
        self._answers: dict[str, dict[str, str]] = {}
        self._handouts: dict[str, Task] = {}
        self._attempts: dict[tuple[str, str], Attempt] = {}
        self.results: dict[str, TaskResult] = {}
        """The result of each task's latest answer cell."""

    def select(self, line: str) -> str:
        """Select a task, given as `chapter/slug [VARIANT]`, and return its ID."""
        hide_real_clusters(self.shell)
        words = line.split()
        if not 1 <= len(words) <= 2:
            raise UsageError("name a task as chapter/slug, optionally followed by a variant")
        if own_course():
            self._select_assigned(words[0])
        if words[0] not in self._handouts:
            self._seeds[words[0]] = words[1] if len(words) == 2 else SELF_STUDY
        return words[0]

    def _select_assigned(self, name: str) -> None:
        """If a lesson opens a graded exercise, take it from the learner's assignment. Raises NotAssignedError."""
        from k8scourse.content.syllabus import course_syllabus
        from k8scourse.course.assignments.received import assigned_exercise

        syllabus = course_syllabus()
        if syllabus and name in syllabus.unpublished:
            if item := assigned_exercise(self._folder or working_folder(), name):
                self.select_handout(item.content)
            elif name not in self._handouts:
                raise NotAssignedError(NOT_ASSIGNED)

    def provide_cluster(self, name: str) -> None:
        """Let the notebook's cells work on the attempt at a selected exercise."""
        from k8scourse.course.attempts.recorded_cluster import RecordedCluster

        ipython: Any = self.shell
        ipython.magics_manager.registry[ClusterMagics.__name__].use_exercise(
            RecordedCluster(partial(self.attempt, name))
        )

    def select_handout(self, text: str) -> str:
        """Select the exercise that an instructor's notebook contains as JSON, and return its ID."""
        from k8scourse.course.attempts.trust import with_trust
        from k8scourse.tasks.handout import parse_handout

        hide_real_clusters(self.shell)
        try:
            handout = parse_handout(text)
        except ValueError as error:
            raise UsageError(f"this cell is damaged ({error}); undo your change or get the notebook again") from None
        if handout.id not in self._handouts or self._handouts[handout.id].raw != handout.raw:
            self._attempts.pop((handout.id, handout.raw["variant"]), None)
            self._handouts[handout.id] = with_trust(handout)
            self._seeds[handout.id] = handout.raw["variant"]
        return handout.id

    def trust(self, name: str) -> None:
        """Let the Python checks of a selected handout run, as the learner has asked."""
        attempt = self.attempt(name)
        attempt.trust()
        self._handouts[name] = attempt.task

    def task(self, name: str) -> tuple[Task, Variant]:
        """Return a task and its selected variant. Raises UsageError."""
        from k8scourse.content.loader import TaskNotFoundError, find_task

        hide_real_clusters(self.shell)
        try:
            task = self._handouts.get(name) or find_task(name)
        except TaskNotFoundError as error:
            raise UsageError(str(error)) from None
        return task, task.variant(self._seeds.get(name, SELF_STUDY))

    @property
    def attempts(self) -> list[Attempt]:
        """The attempts that the notebook has opened."""
        return list(self._attempts.values())

    def attempt(self, name: str, *, is_opening: bool = False) -> Attempt:
        """Return the attempt at a task. All cells and workbenches of the notebook share it. Raises UsageError.

        When a workbench *is_opening*, an incident that has not been begun is drawn again: the learner may have
        finished their shop in the meantime.
        """
        from k8scourse.course.attempts.attempt import Attempt

        task, variant = self.task(name)
        key = name, variant.seed
        known = self._attempts.get(key)
        if known is None or (is_opening and known.draw is not None and not has_work(known.action_log.actions)):
            self._attempts[key] = Attempt(task, variant, self._folder)
        return self._attempts[key]

    def action_log(self, name: str) -> ActionLog:
        """Return the log of a task without opening it, which would replay the log. Raises OSError."""
        from k8scourse.course.attempts.attempt import attempt_path

        seed = self._seeds.get(name, SELF_STUDY)
        if known := self._attempts.get((name, seed)):
            return known.action_log
        return ActionLog(Progress(self._folder).folder / f"{attempt_path(progress_key(name, seed))}.jsonl")

    @no_var_expand
    @cell_magic
    def answer(self, line: str, cell: str) -> TaskResult:
        """%%answer chapter/slug [part]: check the cell's text as an answer and show the feedback."""
        from k8scourse.checking.checker import check_answer

        words = line.split()
        if not 1 <= len(words) <= 2:
            raise UsageError("usage: %%answer chapter/slug [PART]")
        task, variant = self.task(words[0])
        part = words[1] if len(words) == 2 else ""
        if task.part(part) is None:
            expected = one_of([f"%%answer {task.id} {known.name}".rstrip() for known in task.parts])
            raise UsageError(f'{task.id} has no part "{part}"; write {expected}')
        answers = self._answers.setdefault(task.id, {})
        answers[part] = cell
        result = self.results[task.id] = check_answer(task, variant, answers, diagnoses=task.policy.is_diagnosed)
        attempt = self.attempt(words[0])
        attempt.progress.record(result)
        if len(answers) == len(task.parts):
            attempt.sync()
            had_work = has_work(attempt.action_log.actions)
            if attempt.adopt(answers) and had_work:
                print("This answer replaces your earlier commands and edits. Undo in the workbench brings them back.")
        return result

    def recover_answer(self, target: str, cells: Sequence[str]) -> None:
        """Continue a task from the answer *cells* that a workbench has written, if their log is on another computer."""
        attempt = self.attempt(self.select(target))
        answers = {}
        for cell in cells:
            header, _, text = cell.partition("\n")
            answers["".join(header.split()[2:])] = f"{text}\n"
        action_log = attempt.action_log
        is_new = not (
            has_work(action_log.actions) or action_log.earlier or action_log.history or attempt.setting("cells", list)
        )
        if is_new and answers.keys() == {part.name for part in attempt.task.parts}:
            attempt.adopt(answers)

    @line_magic
    def review(self, _line: str) -> Review:
        """%review: offer the next incident and a practice exam, and show the predictions that are due."""
        from k8scourse.course.on_call.review import todays_review

        return todays_review(self._progress())

    def _progress(self) -> Progress:
        if self._folder is None:
            for note in open_working_folder():
                print(note)
        return Progress(self._folder)

    def record_prediction(self, question: str, options: Sequence[str], choice: str) -> None:
        """Record which of a prediction's *options* the learner has chosen. All texts are as the page shows them."""
        from k8scourse.content.questions import course_predictions, option_key, prediction_key
        from k8scourse.course.on_call.review_schedule import record_answer

        key = prediction_key(question, options)
        if prediction := course_predictions().get(key):
            options_by_id = {option.id: option for option in prediction.options}
            if option := options_by_id.get(option_key(choice)):
                record_answer(self._progress(), key, option)

    def recorded_choice(self, question: str, options: Sequence[str]) -> int | None:
        """Return the index of the option that the learner has chosen first, on whichever computer, or None."""
        from k8scourse.content.questions import option_key, prediction_key

        choice = Progress(self._folder).read().get(prediction_key(question, options), {}).get("choice")
        keys = [option_key(option) for option in options]
        return keys.index(choice) if choice in keys else None


def register_course_magics(shell: Any, folder: Path | None = None) -> CourseMagics:
    """Register the magics with *shell*, unless they are registered. Attempts are saved in the working *folder*."""
    register_cluster_magics(shell)
    if CourseMagics.__name__ not in shell.magics_manager.registry:
        shell.register_magics(CourseMagics(shell, folder))
        # A static site has its course in the package.
        if sys.platform != "emscripten":
            if folder is None and (course := course_around(Path.cwd())):
                use_course(course)
            if _is_among_lessons(Path.cwd()):
                hide_real_clusters(shell)
    return shell.magics_manager.registry[CourseMagics.__name__]


def _is_among_lessons(start: Path) -> bool:
    """Some pages, such as the first, have no `%lesson`. A learner's own notebook in another folder keeps its access."""
    courses = filter(None, (working_folder(start), source_around(start)))
    return any(start.is_relative_to(course / part) for course in courses for part in ("notebooks", "exercises"))
