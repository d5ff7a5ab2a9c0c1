"""Console output for instructors: a progress bar, followed by tables of learners and exercises."""

from __future__ import annotations

import math
import sys
from collections.abc import Iterable, Iterator, Sequence
from typing import TextIO

from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeRemainingColumn
from rich.table import Table
from rich.text import Text

from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.gradebook.history import GradebookChange
from k8scourse.grading.lms.grade_entry import format_number
from k8scourse.grading.reports.exports import CLASS_FILE, FINAL_GRADES_FILE, People
from k8scourse.grading.reports.item_analysis import MEAN_NOTE, ExerciseStatistics
from k8scourse.grading.reports.sanity_checks import Attention
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.grading.scores.grades import UNCHANGED, LearnerGrades

MAX_LEARNERS = 40
"""The row limit of the learner table, so that rows that need a decision do not scroll out of view."""

MAX_LISTED = 20
"""The maximum number of ATTENTION lines of one kind. The review page lists all of them."""

_WIDTH = 120
"""The table width in characters when the output is not a terminal."""


def with_progress(entries: Iterable[GradingEntry], total: int) -> Iterator[GradingEntry]:
    """Yield *entries*, showing a progress bar if standard error is a terminal."""
    console = Console(stderr=True)
    columns = (TextColumn("Grading"), BarColumn(), MofNCompleteColumn(), TimeRemainingColumn())
    with Progress(*columns, console=console, disable=not sys.stderr.isatty(), transient=True) as progress:
        task = progress.add_task("Grading", total=total)
        for entry in entries:
            yield entry
            progress.advance(task)


def print_class(
    records: Iterable[tuple[LearnerGrades, FinalGrades]],
    people: People,
    statistics: Sequence[ExerciseStatistics],
    out: TextIO | None = None,
) -> None:
    """Print the tables of a class to *out* (by default standard output)."""
    stream = out or sys.stdout
    console = Console(file=stream, width=None if stream.isatty() else _WIDTH, highlight=False)
    learners = Table(
        title="Learners",
        title_justify="left",
        caption=f"Final grades, as in {FINAL_GRADES_FILE}",
        caption_justify="left",
    )
    for name, justify in (
        ("Learner", "left"),
        ("Points", "right"),
        ("Pending", "right"),
        ("First issue", "left"),
    ):
        learners.add_column(name, justify="right" if justify == "right" else "left", overflow="fold")
    shown: list[tuple[LearnerGrades, FinalGrades]] = []
    for record, final in records:
        shown.append((record, final))
        if len(shown) > 2 * MAX_LEARNERS:
            shown = _most_urgent(shown)
    for record, final in sorted(_most_urgent(shown), key=lambda pair: pair[0].learner):
        learners.add_row(*_learner_row(record, final, people))
    if len(people) > MAX_LEARNERS:
        learners.title = f"Learners: the {MAX_LEARNERS} of {len(people)} to review first; see {CLASS_FILE} for all"
    console.print(learners)
    console.print(_exercise_table(statistics))


def print_attention(attention: Attention, out: TextIO, details: str = "`k8scourse course review`") -> None:
    """Print one line for each item that needs the instructor's attention. *details* has all of them."""
    for problem, items in attention.items():
        lines = [f"{problem}: {item}" for item in items[:MAX_LISTED]]
        if len(items) > MAX_LISTED:
            lines.append(f"{problem}: {len(items) - MAX_LISTED} more; see {details}")
        for line in lines:
            print(f"ATTENTION: {_plain(line)}", file=out)


def _most_urgent(records: Sequence[tuple[LearnerGrades, FinalGrades]]) -> list[tuple[LearnerGrades, FinalGrades]]:
    """Return the records to review first: pending grades, then rejected files, then low scores."""
    return sorted(records, key=lambda pair: (pair[1].earned is not None, not pair[0].rejected_files, pair[0].earned))[
        :MAX_LEARNERS
    ]


def _learner_row(record: LearnerGrades, final: FinalGrades, people: People) -> list[Text]:
    person = people[record.learner]
    shown = f"{person.name} ({person.id})" if person.name else person.id
    return [
        _plain(shown),
        _plain(f"{'?' if final.earned is None else format_number(final.earned)} of {final.points}"),
        _plain(str(sum(mark.earned is None for mark in final.marks) or "")),
        _plain(_first_issue(record, final)),
    ]


def _first_issue(record: LearnerGrades, final: FinalGrades) -> str:
    """Return the learner's most important issue, starting with pending grades and rejected files."""
    undecided = {mark.exercise for mark in final.marks if mark.earned is None}
    for grade in record.pending:
        if grade.exercise in undecided:
            return f"{grade.exercise}: {grade.status}: {grade.reason}"
    for rejected in record.rejected_files:
        return f"{rejected.file} {rejected.reason}".strip()
    for grade in record.grades:
        if grade.result and grade.result["problem"]:
            return f"{grade.exercise}: {grade.reason}"
    for grade in record.grades:
        if grade.reason == UNCHANGED:
            return f"{grade.exercise}: {grade.reason}"
    remarked = next((grade for grade in record.grades if grade.remark), None)
    return f"{remarked.exercise}: {remarked.remark}" if remarked else ""


def _exercise_table(statistics: Sequence[ExerciseStatistics]) -> Table:
    table = Table(title="Exercises", title_justify="left", caption=MEAN_NOTE, caption_justify="left")
    table.add_column("Exercise", overflow="fold")
    for name in ("Mean", "Answered", "Missing", "Pending", "Late"):
        table.add_column(name, justify="right")
    table.add_column("Most common mistake", overflow="fold")
    for item in statistics:
        numbers = map(str, (item.answered, item.missing, item.pending, item.late))
        common = "".join(f"{found.count} x {found.text}" for found in item.misconceptions[:1])
        table.add_row(*map(_plain, [item.exercise.id, item.mean_text, *numbers, common]))
    return table


def _plain(text: str) -> Text:
    """Return *text* as literal Rich text, with unprintable characters replaced."""
    return Text("".join(sign if sign.isprintable() else "\ufffd" for sign in text))


def print_changes(changes: Sequence[GradebookChange], people: People, out: TextIO | None = None) -> None:
    """Print the changed grades: decreases first, then increases, then other changes."""
    stream = out or sys.stdout
    console = Console(file=stream, width=None if stream.isatty() else _WIDTH, highlight=False)
    rows = sorted(
        ((_points_delta(change), change) for change in changes if change.before), key=lambda row: row[0] or math.inf
    )
    table = Table(title="Grades that change", title_justify="left")
    for name in ("Learner", "Exercise", "Before", "After", "Difference"):
        table.add_column(name, overflow="fold", justify="right" if name == "Difference" else "left")
    for gain, change in rows:
        person = people.get(change.learner)
        shown = f"{person.name} ({person.id})" if person and person.name else change.learner
        difference = "" if gain is None else f"{gain:+g}"
        table.add_row(*map(_plain, [shown, change.exercise, change.before, change.after, difference]))
    if rows:
        console.print(table)
    lose, win = sum((gain or 0) < 0 for gain, _ in rows), sum((gain or 0) > 0 for gain, _ in rows)
    new = len(changes) - len(rows)
    console.print(f"Grades: {win} increased, {lose} decreased, {len(rows) - win - lose} otherwise changed, {new} new")


def _points_delta(change: GradebookChange) -> float | None:
    """Return the change in points, or None if the old or new grade is pending."""
    before, after = change.before.partition(" ")[0], change.after.partition(" ")[0]
    return None if "pending" in (before, after) else round(float(after) - float(before), 2)
