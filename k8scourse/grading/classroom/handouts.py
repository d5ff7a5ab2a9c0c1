"""Writes a folder of handouts for each learner. A handout has the learner's variant, without solutions or seeds."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from k8scourse.course.learner.exercise_notebook import handout_text, notebook_name
from k8scourse.course.learner.work_folder import content_without_outputs
from k8scourse.course.tasks.model import Task
from k8scourse.grading.classroom.assigned import write_record
from k8scourse.grading.classroom.course import Assignment, Course
from k8scourse.grading.classroom.lesson_tasks import lesson_of
from k8scourse.grading.classroom.roster import InvalidRosterError, Learner, variant_for
from k8scourse.host.atomic import atomic_write
from k8scourse.host.filenames import is_portable

PRACTICE_NOTICE = (
    "The solutions of built-in exercises and exam topics are part of every k8scourse installation, so use them "
    "for practice only. For credit, write your own exercises, or an exam on your own application; "
    "see docs/private-exams.md."
)


@dataclass(frozen=True, slots=True)
class HandoutResult:
    """The files that were written or skipped, relative to the target folder."""

    written: tuple[str, ...]
    kept: tuple[str, ...]
    """Existing files with different content. They are kept because they may contain a learner's work."""


def write_handouts(files: Iterable[tuple[str, str]], target: Path) -> HandoutResult:
    """Write (name, text) pairs below *target* without overwriting anything. Raises OSError."""
    written: list[str] = []
    kept: list[str] = []
    for name, text in files:
        path = target / name
        if path.is_symlink() or path.exists():
            if not path.is_file() or path.read_bytes() != text.encode():
                kept.append(name)
            continue
        path.parent.mkdir(parents=True, exist_ok=True)
        with atomic_write(path, durable=False) as file:
            file.write(text)
        written.append(name)
    return HandoutResult(tuple(written), tuple(kept))


def exercise_files(exercises: Sequence[Task], learners: Sequence[Learner], secret: str) -> Iterator[tuple[str, str]]:
    """Yield the name and text of each notebook, as <learner>/<folder>/<slug>.ipynb. Raises InvalidRosterError."""
    _check_folder_names(learners)
    for learner in learners:
        for exercise in (one for one in exercises if one.has_notebook):
            yield f"{learner.id}/{_path(exercise)}", handout_text(exercise, variant_for(exercise, learner.id, secret))


def assignment_files(course: Course, assignment: Assignment) -> Iterator[tuple[str, str]]:
    """Yield the notebooks, the instructor's own chapters, the written questions and a README for each learner."""
    yield from exercise_files(assignment.exercises, course.learners, course.secret)
    own = {path.name: content_without_outputs(path).decode() for path in assignment.chapters if isinstance(path, Path)}
    own |= {f"{question.slug}.md": question.handout for question in assignment.questions}
    for learner in course.learners:
        yield from ((f"{learner.id}/{name}", text) for name, text in own.items())
        yield f"{learner.id}/README.md", "\n".join(_readme(course, assignment, learner)) + "\n"


def record_handouts(course: Course, assignment: Assignment, result: HandoutResult) -> None:
    """Record each learner's variants. A handout that was not written again keeps its entry. Raises OSError."""
    written, kept = set(result.written), set(result.kept)
    for task in assignment.exercises:
        if not task.has_notebook:
            continue
        variants = {}
        for learner in course.learners:
            name = f"{learner.id}/{_path(task)}"
            variant = variant_for(task, learner.id, course.secret)
            is_unrecorded = name not in kept and variant.seed not in task.assigned
            if name in written or is_unrecorded:
                variants[learner.id] = variant
        write_record(task, course.folder, variants)


def _path(task: Task) -> str:
    if not task.has_notebook:
        return f"../notebooks/{lesson_of(task.id).file}"
    return f"{task.id.partition('/')[0]}/{notebook_name(task)}"


def _readme(course: Course, assignment: Assignment, learner: Learner) -> Iterator[str]:
    yield from (f"# {course.title}: {assignment.name}", "", f"This handout is for {learner.name or learner.id}.", "")
    yield "Put this folder into your working folder, next to `notebooks`, and open the links below from there."
    yield "To hand in, save your files, choose **Download my work** in the Course menu, and submit that file."
    if assignment.chapters:
        yield from ("", "## Reading", "")
    for one in assignment.chapters:
        yield f"- [{one.stem}]({one.name})" if isinstance(one, Path) else f"- [{one.title}](../notebooks/{one.file})"
    yield from ("", "## Exercises", "", "| Exercise | Points | Due |", "|---|---|---|")
    for item in (*assignment.exercises, *assignment.questions):
        due = assignment.policy.deadline(item.id, learner).due
        shown = f"{due:%Y-%m-%d %H:%M %Z}" if due else "no deadline"
        path = _path(item) if isinstance(item, Task) else f"{item.slug}.md"
        points = f"{item.points} (extra credit)" if item.id in assignment.policy.extra_credit else item.points
        yield f"| [{item.title}]({path}) | {points} | {shown} |"


def _check_folder_names(learners: Sequence[Learner]) -> None:
    """Require IDs that name distinct folders on every system, because the folders are copied to other machines."""
    seen: dict[str, str] = {}
    for learner in learners:
        if not is_portable(learner.id):
            raise InvalidRosterError(
                f"learner {learner.id!r} is not a valid folder name on Windows; change it in the roster"
            )
        if (other := seen.setdefault(learner.id.casefold(), learner.id)) != learner.id:
            raise InvalidRosterError(
                f"learners {other!r} and {learner.id!r} differ only in case; change one in the roster"
            )
