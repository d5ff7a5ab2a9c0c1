"""Finds the mistakes in one state of a learner's work, and gives each a key that the same mistake has in any variant.

A failed goal that repeats one of the author's wrong answers has that answer's key. Any other is first only a tentative
mistake, whose key has everything that is known without a search. `WorkState.confirm` then searches for the fix, for one
learner of those with that key. The confirmed key has the goal, the code of the reason, the fields that the fix changes,
and what the learner wrote in their place. Teachers' comments are stored under it, so it never has one of our sentences.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property, lru_cache
from typing import Literal, NamedTuple

from k8scourse.authoring.misconceptions import Match, known_result, misconceptions_of
from k8scourse.checking.answer_log import ParsedAnswer
from k8scourse.checking.checker import checked_work, failed_cases, finish
from k8scourse.checking.diagnosis.advice import advise
from k8scourse.checking.diagnosis.causes import why
from k8scourse.checking.diagnosis.changes import CandidateEdit, Change, field_names, scalars
from k8scourse.checking.diagnosis.mistake_sentences import slip_in, state_at
from k8scourse.checking.diagnosis.mistakes import LocatedMistake, as_a_whole, one_mistake
from k8scourse.checking.diagnosis.object_commands import is_restart
from k8scourse.checking.diagnosis.observation import observation
from k8scourse.checking.diagnosis.requests import Obstacle
from k8scourse.checking.diagnosis.search import first_fix
from k8scourse.checking.diagnosis.snapshot import Case, Snapshot
from k8scourse.checking.diagnosis.statements import explains_itself
from k8scourse.checking.diagnosis.strategies import FOR_INDEPENDENT_GOALS, STRATEGIES
from k8scourse.checking.diagnosis.symptoms import (
    departures_of,
    first_cause,
    is_attempted,
    latest_obstacle,
    place_of,
    reason_code,
    symptom_of,
    without_variant,
)
from k8scourse.checking.diagnosis.trials import Trials
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.checking.keywords.access_bounds import Counterexample
from k8scourse.checking.keywords.effect_steps import differing_effect
from k8scourse.checking.replay import Replay, Submitted
from k8scourse.checking.result import AnswerProblem, GoalResult
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.work import Effort, works_of
from k8scourse.errors import K8sCourseError
from k8scourse.grading.lecture.object_changes import changed_objects
from k8scourse.grading.sanitize import digest
from k8scourse.kube.machinery.fieldpath import MISSING, all_fields, get_path
from k8scourse.scenario.findings import FieldValue
from k8scourse.session.actions import Action
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, Variant, without_variables

Kind = Literal["goal", "choice", "rule", "refusal", "slip"]

_REFUSALS = ("Invalid", "Forbidden", "Conflict", "TooManyRequests")
"""A request that gets one of these is well formed, so its sender has missed a rule, and has made no slip."""
_UID = re.compile(r"\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")
_INCIDENTAL = re.compile(
    r"""\b\d+(\.\d+){3}\b(?!/) | \d{4}-\d\d-\d\dT[\d:.]+Z | \b(\d+[hms])*\d+[hs]\b
    | (?<![\w.:-])[1-9]\d?\b(?![:.]\d)""",
    re.VERBOSE,
)
"""An address, a time, a duration or a small count. These depend on the variant, and on how long one waited."""


class Mistake(NamedTuple):
    """Something that is wrong with a learner's work.

    Attributes:
        key: What the same mistake has in common in any variant, and however it was typed.
        kind: A failed `goal`, a wrong `choice`, a broken `rule`, a `refusal` of the API server, or a `slip`.
        goal: The ID of the goal that is not met, or "".
        text: What was observed and why, as Markdown.
        is_tentative: Whether it has yet to be confirmed. It may turn out to be unfinished work.
        rule: The general statement behind it, if there is one.
        misconception: The author's words for the belief behind it, or "".
        wrong_answer: The position of the author's wrong answer that it repeats, or None.
    """

    key: str
    kind: Kind
    goal: str
    text: str
    is_tentative: bool = False
    rule: str = ""
    misconception: str = ""
    wrong_answer: int | None = None


class _Failure(NamedTuple):
    """The step at which the test of a goal fails, and why, or else what it has found, without anything incidental."""

    step: str
    found: str
    reason: str


class TooLongError(K8sCourseError):
    """A log exceeds the limit on simulation steps."""


class OpenCase(Case):
    """A failed goal as its teacher may see it, from whom no planted fault is hidden."""

    @property
    def hides_faults(self) -> bool:
        return False

    @property
    def is_guided(self) -> bool:
        return True


def replayed(task: Task, variant: Variant, log: Sequence[Action]) -> TaskSession:
    """Return the session at the end of a log. Raises TooLongError."""
    # The grader also looks at the moment after the last change. Here, only what the learner saw at Check matters.
    replay = Replay(task, variant, log, Effort(), is_graded=False)
    if replay.is_too_long:
        raise TooLongError("it exceeds the limit on simulation steps")
    return replay.session


class WorkState:
    """A learner's work at one moment, with the results of its goals."""

    def __init__(self, session: TaskSession) -> None:
        self.session = session
        checked = checked_work(session)
        self.runner = checked.runner
        self.evaluation = checked.evaluation
        self.cases: dict[str, Case] = {
            case.goal.id: OpenCase(case.answer, case.runner, case.goal, case.result, case.met_goals)
            for case in failed_cases(session, checked)
        }
        """The failed goals that are no questions, by ID."""
        self._edits: dict[str, LocatedMistake | None] = {}

    @cached_property
    def departures(self) -> list[CandidateEdit]:
        """How the work differs from the solution, if a goal fails."""
        return departures_of(next(iter(self.cases.values()))) if self.cases else []

    @cached_property
    def mistakes(self) -> list[Mistake]:
        """What is wrong, without the goals on which the learner has not begun."""
        mistakes = list(self._unreached())
        mistakes += self._failed_goals(is_blocked=bool(mistakes))
        mistakes += [self._choice(one) for one in self.evaluation.goals if one.verdict == "failed" and one.is_choice]
        if "" in self._matches:
            mistakes.append(self._known(self._matches[""]))
        else:
            mistakes += [self._broken_rule(note) for note in self.evaluation.notes if note.kind == "rule violation"]
        return list({mistake.key: mistake for mistake in mistakes}.values())

    def _mistake(self, kind: Kind, goal: str, text: str, *parts: str) -> Mistake:
        return _keyed(kind, goal, text, *(_in_general(self.session, part) for part in parts))

    def _choice(self, result: GoalResult) -> Mistake:
        question = next(goal.question for goal in self.runner.instance.goals if goal.id == result.id)
        option = dict(self.runner.work.choices)[result.id]
        match = self._matches.get(result.id)
        mistake = _keyed("choice", result.id, f"{question} They chose: {result.expected}", option)
        return mistake._replace(misconception=_belief(match) if match else result.misconception)

    def _broken_rule(self, note: AnswerProblem) -> Mistake:
        return self._mistake("rule", "", note.text, note.rule, note.source, *note.fields)

    # The author's misconceptions

    @cached_property
    def _matches(self) -> dict[str, Match]:
        """The wrong answers that the work repeats, by the ID of the goal, which is "" for a broken rule."""
        results = {result.id: result for result in self.evaluation.goals}
        for case in self.cases.values() if self.departures else ():
            results[case.goal.id] = replace(case.result, symptom=symptom_of(case, self.departures))
        session = self.session
        matches = misconceptions_of(session.task, session.variant, list(results.values()), self.evaluation.notes)
        return {match.goal: match for match in matches}

    def _known(self, match: Match) -> Mistake:
        known = known_result(self.session.task, SELF_STUDY, match.position, cache=None)
        symptom = known.first_failure and known.first_failure.symptom
        sources = [note.source for note in known.notes]
        parts = [symptom.step, symptom.reason, symptom.departures, symptom.written] if symptom else sources
        mistake = _keyed("goal" if match.goal else "rule", match.goal, _belief(match), *parts)
        return mistake._replace(misconception=mistake.text, wrong_answer=match.position)

    # Work that never reached the cluster

    def _unreached(self) -> Iterator[Mistake]:
        problem = self.evaluation.problem
        if problem and problem.kind == "not built":
            error = problem.text.strip().rpartition("\n")[2]
            yield self._mistake("refusal", "", f"The image cannot be built: `{error}`", error)
        if self.cases and (obstacle := latest_obstacle(next(iter(self.cases.values())))):
            yield self._obstacle(obstacle)

    def _obstacle(self, obstacle: Obstacle) -> Mistake:
        diagnosis = obstacle.diagnosis
        status = (obstacle.command and obstacle.command.result.status) or {}
        if status.get("reason") not in _REFUSALS:
            return self._mistake("slip", "", diagnosis.cause, diagnosis.file, diagnosis.quoted)
        causes = [f"{cause.get('field')} {cause.get('reason')}" for cause in get_path(status, "details.causes") or ()]
        return self._mistake("refusal", "", diagnosis.cause, *(causes or [status.get("message", "")]))

    # Failed goals

    def _failed_goals(self, *, is_blocked: bool) -> Iterator[Mistake]:
        reasons = set()
        known = [
            known_result(self.session.task, SELF_STUDY, match.position, cache=None) for match in self._matches.values()
        ]
        consequences = {goal.id for result in known for goal in result.goals if goal.verdict == "failed"}
        for case in self.cases.values():
            failure = _failure_of(case)
            is_repeated = failure.reason and failure.reason in reasons  # One cause often fails several goals.
            reasons.add(failure.reason)
            if case.goal.id in self._matches:
                yield self._known(self._matches[case.goal.id])
                continue
            is_as_at_start = _fails_as_at_start(case, failure)
            is_untried = is_as_at_start and not self._may_have_begun(case, is_blocked=is_blocked)
            if is_repeated or is_untried or case.goal.id in consequences:
                continue
            # A setting that is wrong is its own cause, and the search in a drill would take seconds.
            if (setting := _wrong_setting(case)) and not is_as_at_start:
                yield self._as_observed(case, setting)
            elif self.session.task.policy.plays_drills:
                yield self._as_observed(case, *self._own_places)
            else:
                places = sorted({(edit.is_own, self._place(edit)) for edit in self.departures})
                key = digest([case.goal.id, failure, places, _detours(case), self._in_vain(case)])[:12]
                yield Mistake(key, "goal", case.goal.id, "", is_tentative=True)

    def _as_observed(self, case: Case, *parts: str) -> Mistake:
        """Return a mistake for which no fix is known."""
        step = case.failure.place if case.failure else ""
        mistake = self._mistake("goal", case.goal.id, describe(case, None), reason_code(case), *parts)
        return mistake._replace(key=digest([mistake.key, step])[:12], rule=case.goal.feedback)

    def _may_have_begun(self, case: Case, *, is_blocked: bool) -> bool:
        """Return whether a goal that fails as it does at the start is worth a search."""
        if self.session.task.policy.plays_drills or not (case.objects or (case.has_work and not is_blocked)):
            return False
        return case.goal.id == next(iter(self.cases)) or bool(self._own_places)

    @cached_property
    def _own_places(self) -> list[str]:
        return sorted({self._place(edit) for edit in self.departures if edit.is_own})

    def _place(self, departure: CandidateEdit) -> str:
        return _in_general(self.session, place_of(departure.changes[0]))

    def confirm(self, mistake: Mistake) -> Mistake | None:
        """Return a mistake with the key of the edit that corrects it, or None if the work is only unfinished."""
        if not mistake.is_tentative:
            return mistake
        case = self.cases[mistake.goal]
        is_as_at_start = _fails_as_at_start(case, _failure_of(case))
        if is_as_at_start and mistake.goal == next(iter(self.cases)) and (detours := _detours(case)):
            return self._as_observed(case, *detours)
        edit = self.tested_edit(mistake.goal)
        if edit is None:
            is_unfinished = is_as_at_start or (self.departures and not self._own_places)
            return None if is_unfinished else self._as_observed(case, *self._own_places)
        if not edit.is_own:
            edit = as_a_whole(edit.whole)._replace(edit=edit.edit)  # No part of what remains is a mistake by itself.
        return self._with_fix(case, edit)

    def _with_fix(self, case: Case, edit: LocatedMistake) -> Mistake | None:
        objects = changed_objects(self.session, edit.fix.trial.session)
        if objects and not edit.is_own and all(changed.old is None for changed in objects.values()):
            return None  # Only further objects are missing.
        changes = [change for changed in objects.values() for change in changed.changes]
        if not objects:  # The trial of a milestone only saves files, and so changes no stored object.
            changes = edit.fix.changes
        instead = self._written_instead(changes)
        has_other_idea = instead and case.goal.id == next(iter(self.cases))
        if not (has_other_idea or _has_tried(case, edit, changes, list(objects))):
            return None
        if slip := edit.edit and slip_in(case, edit.edit):
            return self._mistake("slip", case.goal.id, slip, *(repr(change.old) for change in edit.fix.changes))
        fields = {field for changed in objects.values() for field in changed.fields}
        fields = sorted(_in_general(self.session, field) for field in fields or map(place_of, changes))
        cause = " ".join([reason_code(case), *(instead or self._in_vain(case, edit))])
        mistake = _keyed("goal", case.goal.id, describe(case, edit), cause, *fields)
        return mistake._replace(rule=why(case, edit).rule or case.goal.feedback)

    def _in_vain(self, case: Case, edit: LocatedMistake | None = None) -> Sequence[str]:
        """Return the learner's own changes, if a fix may leave them alone. The fix then does not tell their idea."""
        is_own_fix = (edit and edit.is_own) or all(departure.is_own for departure in self.departures)
        return () if is_own_fix else symptom_of(case, self.departures).own

    def _written_instead(self, changes: Sequence[Change]) -> list[str]:
        """Return the learner's surplus fields beside those that a fix adds. They tell one wrong idea from another."""
        gaps = {(change.target.key, field_names(change.path)[:-1]) for change in changes if change.old is MISSING}
        places = set()
        for edit in self.departures:
            change = edit.changes[0]
            is_surplus = edit.is_own and change.new is MISSING
            if is_surplus and (change.target.key, field_names(change.path)[:-1]) in gaps:
                places.add(self._place(edit))
        return sorted(places)

    def confirmed(self) -> Iterator[Mistake]:
        """Yield the mistakes that are more than unfinished work."""
        return filter(None, map(self.confirm, self.mistakes))

    def tested_edit(self, goal_id: str) -> LocatedMistake | None:
        """Search, as Check does, for the edit that lets a failed goal pass."""
        policy = self.session.task.policy
        if goal_id not in self._edits and not policy.plays_drills:  # Each trial of a drill would take seconds.
            case = self.cases[goal_id]
            trials = Trials(case)
            strategies = FOR_INDEPENDENT_GOALS if policy.has_independent_goals else STRATEGIES
            fix = finish(first_fix(case, trials, strategies))
            self._edits[goal_id] = fix and finish(one_mistake(case, trials, fix))
        return self._edits.get(goal_id)


def _keyed(kind: Kind, goal: str, text: str, *parts: object) -> Mistake:
    return Mistake(digest([kind, goal, *parts])[:12], kind, goal, text)


def _belief(match: Match) -> str:
    return without_variables(match.wrong.misconception)


def describe(case: Case, edit: LocatedMistake | None) -> str:
    """Return what Check says about the cause and the place of a mistake, without the details of the test."""
    cause = why(case, edit).cause
    seen = cause or observation(case)
    place = advise(case, edit).cause if edit else ""
    if edit and edit.edit and not (cause or place):
        place = state_at(case, edit.edit, is_shown=explains_itself(case))
    return _UID.sub("…", f"{seen} {place}".strip() or f"Not met: {case.goal.text}")


def _has_tried(case: Case, edit: LocatedMistake, changes: Sequence[Change], object_ids: Sequence[str]) -> bool:
    """Return whether a fix corrects an attempt at a goal, and does not merely continue the work."""
    if _is_mostly_missing(case, changes):
        return False
    if edit.is_own or is_attempted(case, object_ids or [change.target.key for change in changes]):
        return True
    failure = _failure_of(case)
    # A new problem is the learner's, unless their repair has uncovered the next planted fault.
    has_caused = failure.reason and not case.answer.task.policy.hides_faults
    lacks_restart = edit.edit and is_restart(edit.edit.changes[0])
    return bool(has_caused or lacks_restart) and not _fails_as_at_start(case, failure)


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


def counterexample_of(case: Case) -> Counterexample | None:
    """Return the connection or the request that a goal has found to be allowed or denied wrongly."""
    found = case.failure.found if case.failure else None
    return found if isinstance(found, Counterexample) else None


def _wrong_setting(case: Case) -> str:
    """Return the setting that a goal has refused and its value, or "" if it has found only a symptom."""
    found = case.failure.found if case.failure and explains_itself(case) else None
    if effect := differing_effect(found):
        return f"{effect.fact.aspect} {effect.fact.name} {effect.value!r}"
    return f"{found.path} {found.value!r}" if isinstance(found, FieldValue) else ""


def _fails_as_at_start(case: Case, failure: _Failure) -> bool:
    untouched = Submitted.of(case.answer.task, case.answer.variant, ParsedAnswer())
    return failure == _failure_at_start(untouched, case.goal.id)


def _failure_of(case: Case) -> _Failure:
    session = case.answer.session
    result = case.result
    reason = _in_general(session, _reason_for(case))
    # A reason says more, and a symptom has details that differ between runs, such as the node of a Pod.
    found = "" if reason else _in_general(session, f"{result.expected} {result.cause or result.found}")
    return _Failure(case.failure.place if case.failure else "", found, reason)


def _reason_for(case: Case) -> str:
    statement = first_cause(case)
    if statement is None:
        return ""
    if statement.root is None:
        return statement.finding.lead if statement.finding else statement.text
    facts = [f"{name}={fact}" for name, fact in statement.root.facts.items() if fact]
    return f"{statement.root.code} {statement.root.subject} {facts}"


def _in_general(session: TaskSession, text: str) -> str:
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
    session = replayed(untouched.task, untouched.variant, ())
    return Snapshot(session), GoalRunner(untouched.task, works_of(session)[-1], Effort(), ())


@lru_cache(maxsize=4096)
def _failure_at_start(untouched: Submitted, goal_id: str) -> _Failure | None:
    """Return how a goal fails before any work, even if it would have to wait for another goal."""
    snapshot, runner = _start(untouched)
    goal = next(goal for goal in runner.instance.goals if goal.id == goal_id)
    with suppress(K8sCourseError):
        result = runner.check(goal)
        if result.verdict == "failed":
            return _failure_of(OpenCase(snapshot, runner, goal, result, ()))
    return None
