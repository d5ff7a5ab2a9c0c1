"""The one moment at which an assignment's answers come out, and what a learner may receive before it.

    before: only what the learner's own Check shows  |  the moment  |  after: everything

The moment comes when nobody can earn more points, or earlier if the instructor says so. The gradebook records it, and
`gradebook/answer_keys.py` keeps a later answer from raising a grade.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import NamedTuple

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.reports.final_losses import Decisions
from k8scourse.grading.scores.check_view import as_check_shows, is_shown_by_check
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades, GradeOverride
from k8scourse.grading.scores.grades import Grade, LearnerGrades, Standing
from k8scourse.kube.machinery.text import pluralize

LastChances = Mapping[str, datetime | None]
"""Until when each learner can earn points. None means that their time has no end."""

_MAX_NAMED = 5


def last_chances(learners: Sequence[tuple[Learner, Standing]], rules: GradingPolicy, now: datetime) -> LastChances:
    """Return who can still earn points. Their scores are ignored, because those may depend on hidden goals."""
    chances = {}
    for learner, standing in learners:
        closes = rules.deadline(learner, standing.extension).closes
        if not (standing.is_excused or rules.excuses(learner)) and (closes is None or now <= closes):
            chances[learner.id] = closes
    return chances


def describe_chances(chances: LastChances, rules: GradingPolicy) -> str:
    """Return a sentence that says who can still hand in, and until when."""
    if not chances:
        return "Nobody can earn points any more."
    who = ", ".join(chances) if len(chances) <= _MAX_NAMED else pluralize(len(chances), "learner")
    ends = [end for end in chances.values() if end is not None]
    if len(ends) == len(chances):
        return f"Work from {who} can earn points until {max(ends).astimezone(rules.zone):%Y-%m-%d %H:%M %Z}."
    lacking = "`refused_after` in its `late` rule" if rules.general.due else "`due`"
    return f"Work from {who} can earn points at any time, because the assignment has no {lacking}."


class Embargo(NamedTuple):
    """Who gets the answers.

    Attributes:
        are_answers_out: Whether the moment has come.
        chances: Who can still earn points.
        informed: The learners who get everything. One whose own deadline has not passed is never among them.
    """

    are_answers_out: bool
    chances: LastChances
    informed: frozenset[str]

    @classmethod
    def of(cls, entries: Sequence[GradingEntry], rules: GradingPolicy, now: datetime, *, is_given_out: bool) -> Embargo:
        """Return the embargo at a time. The answers may have been *given out*, in this run or in an earlier one."""
        listed = [entry for entry in entries if entry.on_roster]
        chances = last_chances([(entry.learner, entry.standing) for entry in listed], rules, now)
        # A run that knows no learners, as with the wrong download and no roster, says nothing about the class.
        if not is_given_out and (chances or not listed):
            return cls(False, chances, frozenset())
        waiting = {entry.learner.id for entry in listed if entry.learner.id in chances and _has_time(entry, rules, now)}
        # An LMS delivers a group's report and grade to all of its members.
        groups = {_group_of(entry) for entry in listed if entry.learner.id in waiting} - {None}
        informed = {entry.learner.id for entry in listed if _group_of(entry) not in groups}
        return cls(True, chances, frozenset(informed - waiting))


def _has_time(entry: GradingEntry, rules: GradingPolicy, now: datetime) -> bool:
    end = rules.deadline(entry.learner, entry.standing.extension).end_of_grace
    return rules.has_endless_extension(entry.learner) or (end is not None and now <= end)


def _group_of(entry: GradingEntry) -> Account | None:
    return entry.submission.group if entry.submission else None


class LearnerView(NamedTuple):
    """All that a report or an LMS file may tell one learner.

    In a view that `is_limited`, a result that Check has not shown is missing from `record`, and has no number.
    """

    record: LearnerGrades
    marks: FinalGrades
    decisions: Decisions
    is_limited: bool = False

    @property
    def withheld(self) -> list[str]:
        """The IDs of the tasks and questions whose results are left out."""
        shown = {grade.exercise for grade in self.record.grades}
        return [mark.exercise for mark in self.marks.marks if mark.exercise not in shown]

    def limited(self, items: Mapping[str, GradedItem], remembered: Sequence[Grade]) -> LearnerView:
        """Return what the learner's Check has shown. The gradebook may have *remembered* further attempts."""
        record = self.record
        decisions = {}
        for grade in record.grades:
            name = grade.exercise
            decision = self.decisions.get(name, GradeOverride())
            attempts = [*(one for one in remembered if one.exercise == name), *record.attempts(grade)]
            if is_shown_by_check(items[name], attempts, decision):
                decisions[name] = GradeOverride(withdrawn=decision.withdrawn)
        record = replace(
            record,
            grades=tuple(as_check_shows(grade) for grade in record.grades if grade.exercise in decisions),
            earlier=tuple(as_check_shows(grade) for grade in record.earlier if grade.exercise in decisions),
            answers={name: answer for name, answer in record.answers.items() if name in decisions},
        )
        final = self.marks if len(decisions) == len(self.marks.marks) else self.marks.without_dropping()
        marks = [
            replace(mark, comment="", attention="") if mark.exercise in decisions else _without_result(mark)
            for mark in final.marks
        ]
        return LearnerView(record, replace(final, marks=tuple(marks)), decisions, is_limited=True)


def _without_result(mark: FinalGrade) -> FinalGrade:
    absence = "excused" if mark.absence == "excused" else "not due"
    return FinalGrade(
        mark.exercise, None, mark.points, released=mark.released, extra_credit=mark.extra_credit, absence=absence
    )
