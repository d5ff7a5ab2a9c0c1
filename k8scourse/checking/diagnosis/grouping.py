"""Gives a mistake a key that the same mistake has in any variant, so that a class's mistakes can be counted.

The key has the code of the reason, the fields that the fix changes, and what the learner wrote in their place.
"""

import re
from collections.abc import Sequence
from contextlib import suppress
from functools import cached_property, lru_cache
from typing import NamedTuple

from k8scourse.checking.answer_log import ParsedAnswer
from k8scourse.checking.diagnosis.advice import advise
from k8scourse.checking.diagnosis.causes import why
from k8scourse.checking.diagnosis.changes import CandidateEdit, Change, field_names, scalars
from k8scourse.checking.diagnosis.mistake_sentences import slip_in, state_at
from k8scourse.checking.diagnosis.mistakes import LocatedMistake, as_a_whole
from k8scourse.checking.diagnosis.object_changes import changed_objects
from k8scourse.checking.diagnosis.object_commands import is_restart
from k8scourse.checking.diagnosis.observation import observation, observes_value
from k8scourse.checking.diagnosis.requests import Obstacle
from k8scourse.checking.diagnosis.search import Search
from k8scourse.checking.diagnosis.snapshot import Case, Snapshot
from k8scourse.checking.diagnosis.statements import explains_itself
from k8scourse.checking.diagnosis.symptoms import (
    first_cause,
    is_attempted,
    place_of,
    reason_code,
    symptom_of,
    without_variant,
)
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.checking.keywords.effect_steps import differing_effect
from k8scourse.checking.replay import Replay, Submitted
from k8scourse.checking.result import Grouping
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.work import Effort, works_of
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.fieldpath import MISSING, all_fields, get_path
from k8scourse.scenario.findings import FieldValue

_REFUSALS = ("Invalid", "Forbidden", "Conflict", "TooManyRequests")
"""A request that gets one of these is well formed, so its sender has missed a rule, and has made no slip."""
_UID = re.compile(r"\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")
_INCIDENTAL = re.compile(
    r"""\b\d+(\.\d+){3}\b(?!/) | \d{4}-\d\d-\d\dT[\d:.]+Z | \b(\d+[hms])*\d+[hs]\b
    | (?<![\w.:-])[1-9]\d?\b(?![:.]\d)""",
    re.VERBOSE,
)
"""An address, a time, a duration or a small count. These depend on the variant, and on how long one waited."""


class _Failure(NamedTuple):
    """The step at which the test of a goal fails, and why, or else what it has found, without anything incidental."""

    step: str
    found: str
    reason: str


class _OpenCase(Case):
    """A failed goal as its teacher may see it, from whom no planted fault is hidden."""

    @property
    def hides_faults(self) -> bool:
        return False

    @property
    def is_guided(self) -> bool:
        return True


class FailedGoal:
    """Compares one failed goal of an answer with the starting state, and with the same goal of other answers.

    Args:
        case: The goal.
        departures: How the answer differs from the solution.
        is_first: Whether no earlier goal has failed.
    """

    def __init__(self, case: Case, departures: Sequence[CandidateEdit], *, is_first: bool) -> None:
        self._case = _OpenCase(case.answer, case.runner, case.goal, case.result, case.met_goals)
        self._departures = departures
        self._is_first = is_first

    @cached_property
    def failure(self) -> _Failure:
        return _failure_of(self._case)

    @cached_property
    def _is_as_at_start(self) -> bool:
        answer = self._case.answer
        untouched = Submitted.of(answer.task, answer.variant, ParsedAnswer())
        return self.failure == _failure_at_start(untouched, self._case.goal.id)

    @cached_property
    def _own_places(self) -> list[str]:
        return sorted({self._place(edit) for edit in self._departures if edit.is_own})

    def _place(self, departure: CandidateEdit) -> str:
        return in_general(self._case.answer.session, place_of(departure.changes[0]))

    @property
    def may_be_begun(self) -> bool:
        """Whether it is worth a search. The goals after the first may only be waiting for their turn."""
        case = self._case
        has_tried = case.has_work and (self._is_first or self._own_places)
        return bool(has_tried and not case.answer.task.policy.plays_drills) or not self._is_as_at_start

    @property
    def likeness(self) -> list[object]:
        """All that is known without a search. Answers that agree in it are taken to have the same mistake."""
        places = sorted({(edit.is_own, self._place(edit)) for edit in self._departures})
        setting = in_general(self._case.answer.session, _wrong_setting(self._case))
        return [self.failure, setting, places, _detours(self._case), self._in_vain()]

    def grouping(self, found: Search) -> Grouping:
        """Return where the result of the search belongs."""
        mistake = found.mistake
        own = self._own_mistake(mistake) if self.may_be_begun and (mistake or not found.obstacle) else None
        if own:
            return own
        if found.obstacle:
            return obstacle_grouping(self._case, found.obstacle)
        lacking = mistake.whole.candidates if mistake else self._departures
        is_touched = any(edit.is_own or edit.changes[0].target.key in self._case.objects for edit in lacking)
        is_in_vain = self._case.objects and not self._case.met_goals
        kind = "other" if is_touched or is_in_vain or not self._is_as_at_start else "not begun"
        return Grouping(kind, text=_describe(self._case, mistake))

    def _own_mistake(self, mistake: LocatedMistake | None) -> Grouping | None:
        """Return the group of a mistake, or None if the work is only unfinished."""
        case = self._case
        # A setting that is wrong is its own cause.
        if (setting := _wrong_setting(case)) and not self._is_as_at_start:
            return self._as_observed(setting)
        if case.answer.task.policy.plays_drills:
            return self._as_observed(*self._own_places)
        if self._is_first and (detours := _detours(case)) and self._is_as_at_start:
            return self._as_observed(*detours)
        if mistake is None:
            is_unfinished = self._is_as_at_start or (self._departures and not self._own_places)
            return None if is_unfinished else self._as_observed(*self._own_places)
        if not mistake.is_own:
            # No part of what remains is a mistake by itself.
            mistake = as_a_whole(mistake.whole)._replace(edit=mistake.edit)
        return self._with_fix(mistake)

    def _as_observed(self, *parts: str) -> Grouping:
        case = self._case
        key = [in_general(case.answer.session, part) for part in (reason_code(case), *parts)]
        return Grouping("goal", (case.goal.id, *key), _describe(case, None), step=self.failure.step)

    def _with_fix(self, mistake: LocatedMistake) -> Grouping | None:
        case = self._case
        session = case.answer.session
        objects = changed_objects(session, mistake.fix.trial.session)
        if objects and not mistake.is_own and all(changed.old is None for changed in objects.values()):
            return None  # Only further objects are missing.
        changes = [change for changed in objects.values() for change in changed.changes]
        if not objects:  # The trial of a milestone only saves files, and so changes no stored object.
            changes = mistake.fix.changes
        instead = self._written_instead(changes)
        if not ((instead and self._is_first) or self._has_tried(mistake, changes, list(objects))):
            return None
        if slip := mistake.edit and slip_in(case, mistake.edit):
            words = [in_general(session, repr(change.old)) for change in mistake.fix.changes]
            return Grouping("slip", (case.goal.id, *words), slip)
        fields = {field for changed in objects.values() for field in changed.fields}
        fields = sorted(in_general(session, field) for field in fields or map(place_of, changes))
        cause = " ".join([reason_code(case), *(instead or self._in_vain(mistake))])
        return Grouping("goal", (case.goal.id, cause, *fields), _describe(case, mistake), why(case, mistake).rule)

    def _has_tried(self, mistake: LocatedMistake, changes: Sequence[Change], object_ids: Sequence[str]) -> bool:
        """Return whether a fix corrects an attempt at a goal, and does not merely continue the work."""
        case = self._case
        lacking = object_ids or [change.target.key for change in changes]
        # What the learner has written in the same object, and the solution has not, was their attempt.
        written = [edit.changes[0] for edit in self._departures if edit.is_own]
        if self._is_first and any(one.old is not MISSING and one.target.key in lacking for one in written):
            return True
        if _is_mostly_missing(case, changes):
            return False
        if mistake.is_own or is_attempted(case, lacking):
            return True
        # A new problem is the learner's, unless their repair has uncovered the next planted fault.
        has_caused = self.failure.reason and not case.answer.task.policy.hides_faults
        lacks_restart = mistake.edit and is_restart(mistake.edit.changes[0])
        return bool(has_caused or lacks_restart) and not self._is_as_at_start

    def _in_vain(self, mistake: LocatedMistake | None = None) -> Sequence[str]:
        """Return the learner's own changes, if a fix may leave them alone. The fix then does not tell their idea."""
        is_own_fix = (mistake and mistake.is_own) or all(departure.is_own for departure in self._departures)
        return () if is_own_fix else symptom_of(self._case, self._departures).own

    def _written_instead(self, changes: Sequence[Change]) -> list[str]:
        """Return the learner's surplus fields beside those that a fix adds. They tell one wrong idea from another."""
        gaps = {(change.target.key, field_names(change.path)[:-1]) for change in changes if change.old is MISSING}
        places = set()
        for edit in self._departures:
            change = edit.changes[0]
            is_surplus = edit.is_own and change.new is MISSING
            if is_surplus and (change.target.key, field_names(change.path)[:-1]) in gaps:
                places.add(self._place(edit))
        return sorted(places)


def obstacle_grouping(case: Case, obstacle: Obstacle) -> Grouping:
    """Return the group of work that never reached the cluster, whose key is the same for all goals."""
    diagnosis = obstacle.diagnosis
    status = (obstacle.command and obstacle.command.result.status) or {}
    is_refusal = status.get("reason") in _REFUSALS
    parts = [diagnosis.file, diagnosis.quoted]
    if is_refusal:
        parts = [f"{cause.get('field')} {cause.get('reason')}" for cause in get_path(status, "details.causes") or ()]
    key = [in_general(case.answer.session, part) for part in parts or [status.get("message", "")]]
    return Grouping("refusal" if is_refusal else "slip", ("", *key), diagnosis.cause)


def _describe(case: Case, edit: LocatedMistake | None) -> str:
    """Return the cause and the place of a mistake, without the details of the test."""
    cause = why(case, edit).cause
    seen = cause or observation(case)
    place = advise(case, edit).cause if edit else ""
    if edit and edit.edit and not (cause or place):
        place = state_at(case, edit.edit, is_shown=explains_itself(case) or observes_value(case))
    return _UID.sub("…", f"{seen} {place}".strip() or f"Not met: {case.goal.text}")


def _is_mostly_missing(case: Case, changes: Sequence[Change]) -> bool:
    """Return whether a fix only adds to some objects, and adds more than the learner has written in them."""
    if not changes or any(change.old is not MISSING or change.target.kind != "object" for change in changes):
        return False
    keys = {change.target.key for change in changes}
    written = [change.old for key in keys for change in case.written(key).reversal if change.old is not MISSING]
    return len(list(scalars([change.new for change in changes]))) > len(list(scalars(written)))


def _detours(case: Case) -> list[str]:
    """Return the fields that the learner changed in the given objects, if that is all their work.

    It is empty once they have worked on any kind of object that the solution writes.
    """
    if case.reference is None:
        return []
    solved = {written.latest["kind"] for written in case.reference.objects.values()}
    detours = set()
    for key, written in case.objects.items():
        if key in case.reference.objects or (written.is_new and written.latest["kind"] in solved):
            return []
        if not written.is_new and (written.reversal or written.obj is None):
            fields = sorted({field_names(change.path) for change in written.reversal})
            detours.add(f"{written.latest['kind']} {fields}")
    return sorted(detours)


def _wrong_setting(case: Case) -> str:
    """Return the setting that a goal has refused and its value, or "" if it has found only a symptom."""
    found = case.failure.found if case.failure and explains_itself(case) else None
    if effect := differing_effect(found):
        return f"{effect.fact.aspect} {effect.fact.name} {effect.value!r}"
    return f"{found.path} {found.value!r}" if isinstance(found, FieldValue) else ""


def _failure_of(case: Case) -> _Failure:
    session = case.answer.session
    result = case.result
    reason = in_general(session, _reason_for(case))
    # A reason says more, and a symptom has details that differ between runs, such as the node of a Pod.
    found = "" if reason else in_general(session, f"{result.expected} {result.cause or result.found}")
    return _Failure(case.failure.place if case.failure else "", found, reason)


def _reason_for(case: Case) -> str:
    statement = first_cause(case)
    if statement is None:
        return ""
    if statement.root is None:
        return statement.finding.lead if statement.finding else statement.text
    facts = [f"{name}={fact}" for name, fact in statement.root.facts.items() if fact]
    return f"{statement.root.code} {statement.root.subject} {facts}"


def in_general(session: TaskSession, text: str) -> str:
    """Take out the variant's values, the names that the learner has made up, and what differs between two runs."""
    instance = session.instance
    stated = re.findall(r"[\w.-]*\w", " ".join([instance.text, *(goal.text for goal in instance.goals)]))
    names = {edit.written["metadata"]["name"] for edit in session.edits() if edit.is_created and edit.written}
    for name in sorted(names.union(session.files.texts()).difference(stated), key=lambda name: (-len(name), name)):
        text = re.sub(rf"(?<![\w.-]){re.escape(name)}(?!\w)", "NAME", text)
    # A variant's number may be small in one variant, and large in another.
    numbers = {str(value) for _, value in all_fields(session.variant.values) if str(value).isdigit()}
    text = re.sub(
        r"(?<![\w.-])\d+\b",
        lambda found: "#" if found[0] in numbers else found[0],
        _INCIDENTAL.sub("#", _UID.sub("", text)),
    )
    return without_variant(text, session.variant)


@lru_cache(maxsize=4)
def _start(untouched: Submitted) -> tuple[Snapshot, GoalRunner]:
    session = Replay(untouched.task, untouched.variant, (), Effort(), is_graded=False).session
    return Snapshot(session), GoalRunner(untouched.task, works_of(session)[-1], Effort(), ())


@lru_cache(maxsize=4096)
def _failure_at_start(untouched: Submitted, goal_id: str) -> _Failure | None:
    """Return how a goal fails before any work, even if it would have to wait for another goal."""
    snapshot, runner = _start(untouched)
    goal = next(goal for goal in runner.instance.goals if goal.id == goal_id)
    with suppress(K8sCourseError):
        result = runner.check(goal)
        if result.verdict == "failed":
            return _failure_of(_OpenCase(snapshot, runner, goal, result, ()))
    return None
