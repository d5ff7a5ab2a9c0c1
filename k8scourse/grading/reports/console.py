"""Console output for instructors: a progress bar, followed by tables of learners and exercises."""

import math
import sys
from collections.abc import Iterable, Iterator, Sequence
from typing import TextIO

from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeRemainingColumn
from rich.table import Table
from rich.text import Text

from k8scourse.grading.classroom.roster import People
from k8scourse.grading.gradebook.history import GradebookChange
from k8scourse.grading.numbers import format_number
from k8scourse.grading.reports.class_scores import MEAN_NOTE, ExerciseStatistics
from k8scourse.grading.reports.sanity_checks import Attention
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.host.characters import UNSAFE_CHARACTER

MAX_ROWS = 10
"""The most learners or changes that get a table, and the most exercises in one. More would not fit on one screen."""

MAX_LISTED = 16
"""The number of ATTENTION lines that the kinds of problems share. Each kind gets at least one."""

_ROW_WIDTH = 80
_WIDTH = 120
"""The table width in characters when the output is not a terminal."""


def with_progress[T](entries: Iterable[T], total: int, activity: str = "Grading") -> Iterator[T]:
    """Yield *entries*, showing a progress bar if standard error is a terminal."""
    console = Console(stderr=True)
    columns = (TextColumn(activity), BarColumn(), MofNCompleteColumn(), TimeRemainingColumn())
    with Progress(*columns, console=console, disable=not sys.stderr.isatty(), transient=True) as progress:
        task = progress.add_task(activity, total=total)
        for entry in entries:
            yield entry
            progress.advance(task)


def print_class(
    marked: Iterable[tuple[LearnerGrades, FinalGrades]],
    people: People,
    statistics: Sequence[ExerciseStatistics],
    out: TextIO | None = None,
) -> None:
    """Print the tables of a class to *out* (by default standard output)."""
    stream = out or sys.stdout
    console = Console(file=stream, width=None if stream.isatty() else _WIDTH, highlight=False)
    learners = Table(title="Grades", title_justify="left")
    learners.add_column("Learner", overflow="fold")
    for name in ("Points", "Pending"):
        learners.add_column(name, justify="right")
    if len(people) <= MAX_ROWS:
        for record, final in marked:
            learners.add_row(*_learner_row(record, final, people))
        console.print(learners)
    console.print(_exercise_table(statistics))


def attention_lines(attention: Attention) -> list[str]:
    """Return one line for each item that needs the instructor's attention."""
    return [f"ATTENTION: {_plain(f'{problem}: {item}')}" for problem, items in attention.items() for item in items]


def print_attention(attention: Attention, out: TextIO, details: str) -> None:
    """Print each kind of problem once, with its first items below it. The file *details* has all of them."""
    groups = {problem: _packed(items) for problem, items in attention.items() if items}
    limit = MAX_LISTED
    while limit > 1 and sum(1 + min(len(rows), limit) for rows in groups.values()) > MAX_LISTED:
        limit -= 1
    for problem, rows in groups.items():
        left_out = sum(map(len, rows[limit:]))
        lines = [f"ATTENTION: {problem}:", *(f"  {'; '.join(row)}" for row in rows[:limit])]
        lines[-1] += f" (and {left_out} more in {details})" if left_out else ""
        out.writelines(f"{_plain(line)}\n" for line in lines)


def _packed(items: Sequence[str]) -> list[list[str]]:
    """Put as many items on each row as fit. An item that contains the separator has a row to itself."""
    rows: list[list[str]] = []
    for item in items:
        may_share = bool(rows) and "; " not in item and "; " not in rows[-1][0]
        if may_share and len("; ".join([*rows[-1], item])) <= _ROW_WIDTH:
            rows[-1].append(item)
        else:
            rows.append([item])
    return rows


def _learner_row(record: LearnerGrades, final: FinalGrades, people: People) -> list[Text]:
    person = people[final.learner]
    shown = f"{person.name} ({person.id})" if person.name else person.id
    return [
        _plain(shown),
        _plain(_total_text(record, final)),
        _plain(str(sum(mark.state == "pending" for mark in final.marks) or "")),
    ]


def _total_text(record: LearnerGrades, final: FinalGrades) -> str:
    if final.earned is not None:
        return f"{format_number(final.earned)} of {final.points}"
    if final.state == "not due" and any(grade.status != "missing" for grade in record.grades):
        return f"not due; latest answers: {sum(grade.earned or 0 for grade in record.grades)}"
    if final.state != "pending":
        return final.state
    earned = sum(mark.earned or 0 for mark in final.counting)
    waiting = f"{sum(mark.points for mark in final.counting if mark.state == 'pending')} to grade"
    return f"{format_number(earned)} + {waiting}" if earned else waiting


def _exercise_table(statistics: Sequence[ExerciseStatistics]) -> Table:
    title = "Exercises"
    if len(statistics) > MAX_ROWS:
        title = f"The {MAX_ROWS} of {len(statistics)} exercises with the lowest results (the review page has all)"
        statistics = sorted(statistics, key=lambda item: (item.mean or 0) / (item.exercise.points or 1))[:MAX_ROWS]
    table = Table(title=title, title_justify="left", caption=MEAN_NOTE, caption_justify="left")
    table.add_column("Exercise", overflow="fold")
    for name in ("Mean", "Answered", "Missing", "Pending", "Late\npenalty"):
        table.add_column(name, justify="right")
    for item in statistics:
        numbers = map(str, (item.answered, item.missing, item.pending, item.late))
        table.add_row(*map(_plain, [item.exercise.id, item.mean_text, *numbers]))
    return table


def _plain(text: str) -> Text:
    """Return *text* as literal Rich text, with unsafe characters replaced."""
    return Text(UNSAFE_CHARACTER.sub("\ufffd", text))


def print_changes(
    changes: Sequence[GradebookChange], people: People, out: TextIO | None = None, *, is_brief: bool = False
) -> None:
    """Print the changed grades, decreases first. If *is_brief*, many changes are only counted."""
    stream = out or sys.stdout
    console = Console(file=stream, width=None if stream.isatty() else _WIDTH, highlight=False)
    rows = sorted(((change.gain, change) for change in changes if change.before), key=lambda row: row[0] or math.inf)
    table = Table(title="Grades that change", title_justify="left")
    for name in ("Learner", "Exercise", "Before", "After", "Difference"):
        table.add_column(name, overflow="fold", justify="right" if name == "Difference" else "left")
    for gain, change in rows:
        person = people.get(change.learner)
        shown = f"{person.name} ({person.id})" if person and person.name else change.learner
        difference = "" if gain is None else f"{gain:+g}"
        table.add_row(*map(_plain, [shown, change.exercise, change.before, change.after, difference]))
    if rows and not (is_brief and max(len(rows), len(people)) > MAX_ROWS):
        console.print(table)
    lose, win = sum((gain or 0) < 0 for gain, _ in rows), sum((gain or 0) > 0 for gain, _ in rows)
    new = len(changes) - len(rows)
    console.print(f"Grades: {win} increased, {lose} decreased, {len(rows) - win - lose} otherwise changed, {new} new")
