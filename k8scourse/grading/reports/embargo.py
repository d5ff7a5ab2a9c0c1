"""Keeps answer keys and comments from learners who can still hand in."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.policy import GradingPolicy, end_of_period
from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.gradebook.answer_keys import has_answer_key
from k8scourse.grading.html import document, element
from k8scourse.grading.reports.report import style
from k8scourse.grading.reports.sanity_checks import Attention
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.tasks.exams.model import Exam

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
        self._items = [item.id for item in items]
        self._with_deadline = {entry.learner.id for entry in listed if _end_of_grace(entry, rules)}
        self._is_closed = all(_is_refused(entry, rules, now) for entry in listed)
        self._with_key = {item.id: item for item in items if has_answer_key(item)}

    def withholds_report(self, learner: str) -> bool:
        """Return whether a report would tell a learner more than Check does, while they can still use it."""
        return bool(self._with_key) and learner in self._waiting

    def open_exercises(self, learner: str) -> list[str]:
        """Return the exercises about which a learner's report may tell more than Check does.

        Without a deadline, learners hand in again after reading their report, so it tells no more than it has to.
        """
        if learner in self._waiting:
            return []
        return self._items if learner in self._with_deadline else list(self._with_key)

    def revealed_keys(self, record: LearnerGrades) -> dict[str, list[Grade]]:
        """Return a learner's attempts at the exercises whose answer keys their report has."""
        if self.withholds_report(record.learner):
            return {}
        attempts = {}
        for grade in record.grades:
            item = self._with_key.get(grade.exercise)
            has_results = any(attempt.result for attempt in record.attempts(grade))
            if item and (has_results or (isinstance(item, Exam) and grade.status != "missing")):
                attempts[grade.exercise] = [replace(attempt, result=None) for attempt in record.attempts(grade)]
        return attempts

    def without_early_fixes(self, record: LearnerGrades) -> LearnerGrades:
        """Remove the tested fixes while anyone could earn points with them, because reports get passed on.

        `answer_keys` guards against late work on an exercise with a key, so only the deadlines hold its fixes back.
        """
        harmless = () if self._waiting else self._items if self._is_closed else self._with_key

        def shown(grades: Iterable[Grade]) -> tuple[Grade, ...]:
            return tuple(grade if grade.exercise in harmless else _without_fixes(grade) for grade in grades)

        return replace(record, grades=shown(record.grades), earlier=shown(record.earlier))

    def without_early_comments(self, grades: FinalGrades) -> FinalGrades:
        """Remove the comments of a learner who can still hand in, because a comment may have the solution."""
        if grades.learner not in self._waiting:
            return grades
        return replace(grades, marks=tuple(replace(mark, comment="") for mark in grades.marks))

    def withheld(self, grades: Iterable[FinalGrades]) -> Attention:
        """Return the learners from whom a report or a comment is kept, by the reason."""
        attention: Attention = {}
        for final in grades if self._waiting else ():
            if final.learner in self._waiting and (self._with_key or final.comment):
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
    end = _end_of_grace(entry, rules)
    return end is not None and now <= end


def _is_refused(entry: GradingEntry, rules: GradingPolicy, now: datetime) -> bool:
    """Return whether work that a learner handed in now would earn nothing."""
    deadline = rules.deadline(entry.learner, entry.standing.extension)
    if deadline.due is None or deadline.late is None or deadline.late.refused_after is None:
        return False
    return now > end_of_period(deadline.due.astimezone(deadline.zone), deadline.late.refused_after)


def _without_fixes(grade: Grade) -> Grade:
    if grade.result is None:
        return grade
    goals = []
    for goal in grade.result["goals"]:
        diagnosis = goal.get("diagnosis") or {}
        withheld = {"diagnosis": {**diagnosis, "remedy": [], "is_correction": False}}
        goals.append(goal | withheld if diagnosis.get("is_correction") else goal)
    return replace(grade, result={**grade.result, "goals": goals})


def _end_of_grace(entry: GradingEntry, rules: GradingPolicy) -> datetime | None:
    return rules.deadline(entry.learner, entry.standing.extension).end_of_grace


def _group_of(entry: GradingEntry) -> Account | None:
    return entry.submission.group if entry.submission else None
