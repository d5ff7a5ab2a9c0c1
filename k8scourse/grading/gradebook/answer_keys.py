"""Records when an assignment's answers came out, and keeps a learner from earning points with them.

Late work can still earn points after that moment. So the gradebook also records which attempts it knew then. If a later
one would raise a grade, the grade is pending. Suppose that Ada has 0 of 10, reads her report, and hands in the right
option a day late. She does not get 9 until her instructor sets those points.

The assignment's own row in `ANSWER_KEYS` has no learner. A gradebook may lack that row, and have only the rows of the
learners whose reports had the results of hidden goals.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import tzinfo

from sqlalchemy import Connection

from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.gradebook import records, rows
from k8scourse.grading.gradebook.tables import ANSWER_KEYS, ATTEMPTS
from k8scourse.grading.sanitize import digest
from k8scourse.grading.scores.check_view import has_hidden_results
from k8scourse.grading.scores.final_grades import FinalGrades, GradeOverride
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.grading.timestamps import is_surely_before

Attempts = Mapping[str, Sequence[Grade]]
"""One learner's attempts by exercise."""

Keys = Mapping[str, rows.Row]
"""One learner's rows of `ANSWER_KEYS`, by exercise."""

_CLASS = ""
_LATER_TEXT = "this written answer came after the answers were given out; enter the points that it should earn"


def moment(connection: Connection, assignment: str) -> str:
    """Return the time in UTC at which an assignment's answers came out, or ""."""
    recorded = {row["exercise"]: row["at"] for row in rows.select(connection, ANSWER_KEYS, [_CLASS])}
    return recorded.get(assignment, "")


def has_earlier_keys(connection: Connection, items: Sequence[GradedItem]) -> bool:
    """Return whether a report has given away the hidden goals of one of the *items*."""
    hidden = [item.id for item in items if has_hidden_results(item)]
    return connection.execute(ANSWER_KEYS.select().where(ANSWER_KEYS.c.exercise.in_(hidden))).first() is not None


def record(
    connection: Connection, assignment: str, items: Sequence[GradedItem], graded: Iterable[LearnerGrades], now: str
) -> None:
    """Note that an assignment's answers come out now, with the attempts so far. An earlier key keeps its time."""
    # Migration 0008 has added rows for all exercises, including those whose reports gave nothing away.
    others = [item.id for item in items if not has_hidden_results(item)]
    connection.execute(ANSWER_KEYS.delete().where(ANSWER_KEYS.c.exercise.in_(others)))
    added = [{"learner": _CLASS, "exercise": assignment, "at": now, "answers": ""}]
    for own in graded:
        recorded = {row["exercise"] for row in rows.select(connection, ANSWER_KEYS, [own.learner])}
        stored = rows.select(connection, ATTEMPTS, [own.learner])
        attempts = [*(records.attempt_from_row(row, is_collected=False) for row in stored), *own.earlier, *own.grades]
        for name in sorted({grade.exercise for grade in own.grades} - recorded):
            known = sorted({_identity(grade) for grade in attempts if grade.exercise == name})
            added.append({"learner": own.learner, "exercise": name, "at": now, "answers": " ".join(known)})
    rows.insert(connection, ANSWER_KEYS, added)


def load(
    connection: Connection, assignment: str, items: Sequence[GradedItem], learners: Sequence[str]
) -> Mapping[str, Keys]:
    """Return the keys of each learner. A learner or a task that was added after the moment had no attempts then."""
    at = moment(connection, assignment)
    ids = {item.id for item in items if at or has_hidden_results(item)}
    blank = {name: {"at": at, "answers": ""} for name in ids} if at else {}
    keys: defaultdict[str, dict[str, rows.Row]] = defaultdict(blank.copy)
    for row in rows.select(connection, ANSWER_KEYS, learners):
        if row["exercise"] in ids:
            keys[row["learner"]][row["exercise"]] = row
    return keys


def without_later_gains(
    final: FinalGrades,
    attempts: Attempts,
    decisions: Mapping[str, GradeOverride],
    keys: Keys,
    zone: tzinfo,
    compute: Callable[[Attempts, Mapping[str, GradeOverride]], FinalGrades],
) -> FinalGrades:
    """Make each grade pending that is higher because of an answer from after the answers came out.

    Args:
        final: A learner's final grades.
        attempts: The attempts from which they follow.
        decisions: What the instructor has entered for the learner.
        keys: When the answers came out for the learner.
        zone: The course's time zone.
        compute: Returns the final grades for other attempts and decisions.
    """
    marks = []
    for mark in final.marks:
        own = attempts[mark.exercise]
        decision = decisions.get(mark.exercise, GradeOverride())
        is_decided = decision.earned is not None and decision.fingerprint == own[-1].fingerprint
        key = keys.get(mark.exercise)
        # An LMS may have replaced the earlier upload, which is no reason to doubt its score here.
        earlier = [replace(grade, is_collected=True) for grade in own if key is None or _is_before(grade, key, zone)]
        if key and mark.state == "pending" and own[-1].status == "written" and not _is_before(own[-1], key, zone):
            marks.append(replace(mark, attention="; ".join(filter(None, [_LATER_TEXT, mark.attention]))))
            continue
        if is_decided or not mark.earned or len(earlier) == len(own):
            marks.append(mark)
            continue
        withdrawals = {mark.exercise: GradeOverride(withdrawn=decision.withdrawn)}
        before = (compute({mark.exercise: earlier}, withdrawals).marks[0].earned if earlier else None) or 0
        if mark.earned <= before:
            marks.append(mark)
            continue
        attention = (
            f"work that came after the answers were given out would raise it from {before:g} to {mark.earned:g}; "
            "set the points"
        )
        notes = ("this work came after the answers were given out, so your instructor decides whether it counts",)
        marks.append(replace(mark, earned=None, counts=True, notes=notes, attention=attention))
    return replace(final, marks=tuple(marks))


def _identity(grade: Grade) -> str:
    """Identify an attempt. Where the last one counts, sending an earlier file again is a new attempt."""
    return digest([grade.upload or grade.fingerprint, grade.at, grade.is_collected])[:20]


def _is_before(grade: Grade, key: rows.Row, zone: tzinfo) -> bool:
    """Return whether an attempt cannot have used the key. One without a time can, if it was not known then."""
    is_known = not {_identity(grade), grade.fingerprint, grade.upload}.isdisjoint(key["answers"].split())
    return grade.status == "missing" or is_known or is_surely_before(grade.at, key["at"], zone)
