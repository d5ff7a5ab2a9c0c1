"""Keeps answer keys and comments from learners who can still hand in."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.policy import GradingPolicy, end_of_period
from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.html import document, element
from k8scourse.grading.reports.report import style
from k8scourse.grading.reports.sanity_checks import Attention
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.model import Task

_WITHHELD = "comments and answer keys are withheld from these learners"


class Embargo:
    """Knows who can still hand in, alone or through their group. Their state does not tell: full points are final.

    Args:
        entries: The class.
        items: The assignment's tasks and questions.
        rules: Its policy.
        now: The time of grading.
    """

    def __init__(
        self, entries: Sequence[GradingEntry], items: Sequence[GradedItem], rules: GradingPolicy, now: datetime
    ) -> None:
        listed = [entry for entry in entries if entry.on_roster]
        self._endless = {entry.learner.id for entry in listed if rules.has_endless_extension(entry.learner)}
        with_time = self._endless | {entry.learner.id for entry in listed if _has_time(entry, rules, now)}
        self._with_time = with_time
        groups = {_group_of(entry) for entry in listed if entry.learner.id in with_time} - {None}
        # The members of a team share their variant, except in an exam.
        shares_variants = not all(isinstance(item, Exam) for item in items)
        self._waiting = set(with_time)
        for entry in listed:
            if _group_of(entry) in groups or (shares_variants and not with_time.isdisjoint(entry.learner.team)):
                self._waiting.add(entry.learner.id)
        self._has_key = any(map(_has_answer_key, items))

    def withholds_report(self, learner: str) -> bool:
        """Return whether a report would tell a learner more than Check does, while they can still use it."""
        return self._has_key and learner in self._waiting

    def without_early_comments(self, grades: FinalGrades) -> FinalGrades:
        """Remove the comments of a learner who can still hand in, because a comment may have the solution."""
        if grades.learner not in self._waiting:
            return grades
        return replace(grades, marks=tuple(replace(mark, comment="") for mark in grades.marks))

    def withheld(self, grades: Iterable[FinalGrades]) -> Attention:
        """Return the learners from whom a report or a comment is kept, by the reason."""
        attention: Attention = {}
        for final in grades if self._waiting else ():
            if final.learner in self._waiting and (self._has_key or final.comment):
                attention.setdefault(self._reason(final.learner), []).append(final.learner)
        return attention

    def _reason(self, learner: str) -> str:
        if learner in self._endless:
            remedy = "add `due` to the assignment, or write the extension's date"
            return f"{_WITHHELD}, because their extension has no end ({remedy})"
        if learner in self._with_time:
            return f"{_WITHHELD}, because they can still hand in (grade again after their deadline)"
        return f"{_WITHHELD}, because a member of their group can still hand in (grade again after that deadline)"


def placeholder(name: str) -> str:
    """Return the page that stands in for a report. It also replaces one that went out before an extension."""
    text = "Your report will follow when the deadline, and any extension for you or your group, has passed."
    return document(name, style(), element("h1", name), element("p", text))


def _has_time(entry: GradingEntry, rules: GradingPolicy, now: datetime) -> bool:
    deadline = rules.deadline(entry.learner, entry.standing.extension)
    grace = deadline.late.grace if deadline.late else timedelta()
    end = deadline.open_until
    return end is not None and now <= end_of_period(end.astimezone(rules.zone), grace)


def _group_of(entry: GradingEntry) -> Account | None:
    return entry.submission.group if entry.submission else None


def _has_answer_key(item: GradedItem) -> bool:
    return isinstance(item, Exam) or (isinstance(item, Task) and item.has_hidden_goals)
