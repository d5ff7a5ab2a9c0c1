"""Lists the grades that a run has changed, and explains each by comparing the results of the two runs."""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from k8scourse.grading.classroom.csv_tables import UnreadableTableError, read_table
from k8scourse.grading.classroom.roster import People
from k8scourse.grading.gradebook.book import Gradebook
from k8scourse.grading.gradebook.history import GradebookChange
from k8scourse.grading.reports.exports import JSONL_FILE, write_csv
from k8scourse.grading.reports.output_folder import CHANGED_GRADES, UNFINISHED_RUN
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.host.atomic import atomic_write

Place = tuple[str, str]
"""A learner and a task."""


class UnreportedChanges:
    """The grades that have changed since the last run that wrote its results. A killed run changes only the gradebook.

    Create this before updating the gradebook. It notes in *folder* where the history ends, unless a killed run has.
    """

    def __init__(self, folder: Path, gradebook: Gradebook) -> None:
        self._note = folder / UNFINISHED_RUN
        self._gradebook = gradebook
        self._start = len(gradebook.history())
        with suppress(FileNotFoundError, ValueError):
            self._start = min(self._start, int(self._note.read_bytes()))
        with atomic_write(self._note) as file:
            file.write(f"{self._start}\n")

    def of(self, exercises: Collection[str]) -> list[GradebookChange]:
        """Return one change for each grade of these exercises, from its reported value to its present one."""
        changes: dict[Place, GradebookChange] = {}
        for entry in self._gradebook.history()[self._start :]:
            change = entry.change
            if change.what == "grade" and change.exercise in exercises:
                place = change.learner, change.exercise
                changes[place] = replace(change, before=changes.get(place, change).before)
        return [change for change in changes.values() if change.before != change.after]

    def mark_reported(self) -> None:
        self._note.unlink()


def write_changes(
    folder: Path,
    changes: Sequence[GradebookChange],
    marked: Iterable[tuple[LearnerGrades, FinalGrades]],
    people: People,
    *,
    appends: bool = False,
) -> None:
    """List the grades that had another value before this run. If there are none, the previous list stays.

    Args:
        folder: The output folder, which must still have the raw scores of the previous run.
        changes: What this run has changed in the gradebook.
        marked: Each learner's raw scores and final grades.
        people: The learners by ID.
        appends: Whether to continue the previous list.

    Raises:
        OSError: If a file cannot be read or written.
    """
    changed = {(change.learner, change.exercise): change for change in changes if change.before}
    if not changed:
        return
    previous = _previous_attempts(folder / JSONL_FILE, changed)
    rows = _previous_rows(folder / CHANGED_GRADES) if appends else []
    for record, final in marked:
        attempts = {grade.exercise: record.attempts(grade) for grade in record.grades}
        for mark in final.marks:
            place = record.learner, mark.exercise
            if change := changed.get(place):
                why = _explain(previous.get(place, []), attempts[mark.exercise], mark)
                if mark.is_late and change.gain == 0.01:
                    why += "; the late penalty is rounded in the learner's favor"
                name = people[record.learner].name
                rows.append([record.learner, name, mark.exercise, change.before, change.after, why])
    write_csv(folder / CHANGED_GRADES, ["learner", "name", "exercise", "before", "after", "why"], rows)


def _previous_rows(path: Path) -> list[Sequence[str]]:
    try:
        return [row.cells for row in read_table(path).rows]
    except FileNotFoundError, UnreadableTableError:
        return []


def _previous_attempts(path: Path, places: Collection[Place]) -> dict[Place, list[Grade]]:
    attempts = {}
    # A missing or damaged file must not stop the run that replaces it.
    with suppress(FileNotFoundError, ValueError, LookupError, TypeError), path.open("rb") as file:
        for line in file:
            record = LearnerGrades.from_dict(json.loads(line))
            for grade in record.grades:
                if (record.learner, grade.exercise) in places:
                    attempts[record.learner, grade.exercise] = record.attempts(grade)
    return attempts


def _explain(before: Sequence[Grade], after: Sequence[Grade], mark: FinalGrade) -> str:
    reasons = list(_attempt_changes(before, after)) if before else [f"the previous run's {JSONL_FILE} is lost"]
    if mark.state == "pending":
        reasons.append(mark.attention or after[-1].reason)
        reasons += [grade.reason for grade in after if grade.status == "other repair"]
    else:
        is_by_hand = after[-1].status == "written" and mark.earned is not None
        reasons += ["points given by the instructor" if is_by_hand else "", *mark.notes]
    text = "; ".join(dict.fromkeys(filter(None, reasons)))
    return text or "the raw score is the same, so the cause is a deadline, a submission time, a setting or an override"


def _attempt_changes(before: Sequence[Grade], after: Sequence[Grade]) -> Iterator[str]:
    by_answer = {grade.fingerprint: grade for grade in before}
    if by_answer.keys() != {grade.fingerprint for grade in after}:
        yield "the submitted answers have changed"
    for grade in after:
        previous = by_answer.get(grade.fingerprint)
        if previous is None or (previous.earned, previous.points) == (grade.earned, grade.points):
            continue
        if previous.result and grade.result:
            yield from _result_changes(previous.result, grade.result)
        if previous.points != grade.points:
            yield "the maximum has changed"
        if previous.earned is None and grade.earned is not None:
            yield f"this no longer applies: {previous.reason}"


def _ruling_changes(before: Mapping[str, Any], after: Mapping[str, Any]) -> Iterator[str]:
    earlier = {item.get("id"): item for item in (*before["goals"], *before["notes"]) if item.get("case")}
    for item in (*after["goals"], *after["notes"]):
        previous = earlier.get(item.get("id"), {})
        if not item.get("case") or item.get("is_accepted") == previous.get("is_accepted"):
            continue
        what = f'the way to the goal "{item["id"]}"' if "id" in item else "the change"
        if "is_accepted" in item:
            yield f"you have {'accepted' if item['is_accepted'] else 'refused'} {what}"
        elif item["case"] == previous["case"]:
            yield f"your decision on {what} was removed"
        else:
            yield f"your decision on {what} may have been about another answer, so it needs one of its own"


def _result_changes(before: Mapping[str, Any], after: Mapping[str, Any]) -> Iterator[str]:
    """Yield the differences between two results for the same answer."""
    if before["simulator"] != after["simulator"]:
        yield f"k8scourse was updated from {before['simulator']} to {after['simulator']}"
    elif before["version"] != after["version"]:
        yield "the task was edited"
    yield from _ruling_changes(before, after)
    previous_points = {goal["id"]: goal["earned"] for goal in before["goals"]}
    for goal in after["goals"]:
        previous = previous_points.get(goal["id"], 0)
        if goal["earned"] != previous:
            observed = f" ({goal['message'] or goal['found']})" if goal["verdict"] == "failed" else ""
            yield f'the goal "{goal["id"]}" earns {goal["earned"]} instead of {previous}{observed}'
    if before["penalty"] != after["penalty"]:
        yield f"the penalty for broken rules is {after['penalty']} instead of {before['penalty']}"
