"""`k8scourse progress`: show a learner's progress across all chapters."""

import argparse
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from k8scourse.cli.subparsers import SubParsers
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import using_course
from k8scourse.content.loader import find_task
from k8scourse.content.outline import INCIDENT_TITLE, Chapter
from k8scourse.course.working_folder.course_source import course_of
from k8scourse.course.working_folder.location import working_folder
from k8scourse.course.working_folder.opening import open_working_folder
from k8scourse.course.working_folder.progress import Progress
from k8scourse.tasks.model import Task

_WIDTH = 20


@dataclass(frozen=True, slots=True)
class ChapterProgress:
    """A learner's progress in one chapter."""

    name: str
    solved: int
    tasks: int
    earned: int
    points: int
    next: str
    """The title of the first unsolved task, or "" if all are solved."""


def chapter_progress(chapter: Chapter, entries: Mapping[str, Any]) -> ChapterProgress:
    """Return the progress in *chapter*, given the entries of the progress file. Incidents count, but have no points."""
    tasks = {name: find_task(name) for name in chapter.task_ids}
    scores = {name: _best_score(entries.get(task.id), task) for name, task in tasks.items()}
    names = [*chapter.practice_ids, *chapter.exercise_ids]
    unsolved = []
    for name in names:
        if name not in tasks:
            if not entries.get(name, {}).get("solved"):
                unsolved.append(INCIDENT_TITLE)
        elif scores[name] < tasks[name].points:
            unsolved.append(tasks[name].title)
    return ChapterProgress(
        name=chapter.title,
        solved=len(names) - len(unsolved),
        tasks=len(names),
        earned=sum(scores.values()),
        points=sum(task.points for task in tasks.values()),
        next=next(iter(unsolved), ""),
    )


def _best_score(entry: Any, task: Task) -> int:
    """Return the recorded score. A solved task stays solved when an update of the course changes its points."""
    if not isinstance(entry, Mapping):
        return 0
    if entry.get("solved") is True:
        return task.points
    best = entry.get("best")
    return min(best, task.points) if isinstance(best, int) else 0


def format_progress(found: Sequence[ChapterProgress]) -> Iterator[str]:
    """Yield one line per chapter, followed by the course total."""
    width = max((len(item.name) for item in found), default=0)
    for item in found:
        filled = _WIDTH * item.solved // item.tasks if item.tasks else 0
        bar = "█" * filled + "░" * (_WIDTH - filled)
        following = f"  next: {item.next}" if item.next else "  done"
        yield f"{item.name:<{width}}  {bar}  {item.solved:>2} of {item.tasks:<2}{following}"
    earned, points = sum(item.earned for item in found), sum(item.points for item in found)
    yield f"{earned} of {points} points"


def add_parser(subparsers: SubParsers) -> argparse.ArgumentParser:
    """Register the ``progress`` subcommand."""
    parser = subparsers.add_parser(
        "progress", help="show your progress in the course", description="Show your progress in each chapter."
    )
    parser.add_argument(
        "folder", nargs="?", type=Path, metavar="WORK", help="working folder (default: the current one, or ./work)"
    )
    parser.set_defaults(run_command=main)
    return parser


def main(args: argparse.Namespace) -> int:
    """Print the progress in the working folder."""
    for note in open_working_folder(args.folder):
        print(note)
    entries = Progress(args.folder).read()
    with using_course(course_of(args.folder or working_folder())):
        chapters = [chapter_progress(chapter, entries) for chapter in course_outline().chapters]
    for line in format_progress(chapters):
        print(line)
    return 0
