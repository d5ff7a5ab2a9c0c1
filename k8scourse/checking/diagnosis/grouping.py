"""Gives a failure a key that the same failure has in any variant, so that a class's failures can be counted.

The key is made of the evidence: the goal, the step of its test, what kind of thing was found, and the codes of the
reasons. Teachers' comments are stored under its digest, so it has none of our sentences.
"""

import re
from collections.abc import Iterator
from dataclasses import replace

from k8scourse.analysis.reasons.links import roots
from k8scourse.checking.counterexamples import Counterexample
from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.evidence import observation
from k8scourse.checking.diagnosis.obstacles import Obstacle
from k8scourse.checking.keywords.effect_steps import differing_effect
from k8scourse.checking.result import Grouping
from k8scourse.checking.task_session import TaskSession
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.scenario.findings import CommandOutput, FieldValue, ObjectCount, ObjectMissing
from k8scourse.scenario.response import ActionResponse
from k8scourse.simulation.journal import Reason, Subject
from k8scourse.tasks.variants import without_variant

_REFUSALS = ("Invalid", "Forbidden", "Conflict", "TooManyRequests")
"""A request that gets one of these is well formed, so its sender has missed a rule, and has made no slip."""
_INCIDENTAL = re.compile(r"\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b\d+(\.\d+){3}\b(?!/)|\d{4}-[\d-]+T[\d:.]+Z")
"""A UID, an address or a time. These differ between two runs."""
_AMOUNT = re.compile(r"(?<![\w.-])\d[\w.]*")
"""A number with its unit. A refusal may quote what it has computed from a variant's values."""


def grouping(case: Case, obstacle: Obstacle | None) -> Grouping:
    """Return where a failed goal belongs, given what has kept the learner's latest work from reaching the cluster."""
    if obstacle:
        return _of_obstacle(case, obstacle)
    text = observation(replace(case, is_open=True))
    if not case.has_work:
        return Grouping("not begun", (), text)
    return Grouping("goal", (case.goal.id, *way_of_failing(case)), text)


def recorded_cause(case: Case) -> set[tuple[str, Subject]]:
    """Return what two goals of one answer share if one mistake fails both, or an empty set if nothing was recorded."""
    if case.failure and isinstance(missing := case.failure.found, ObjectMissing) and case.failure.about:
        return {(type(missing).__name__, case.failure.about)}
    return {(root.code, root.subject) for root in roots(case.findings)}


def way_of_failing(case: Case) -> tuple[str, ...]:
    """Return what two runs of a goal's test share if they fail in the same way."""
    if case.failure is None:
        return (case.result.verdict, *case.result.repaired.split()[:1])
    stated = [f"causes[{case.goal.causes.index(case.stated_cause)}]"] if case.stated_cause else []
    codes = set()
    for root in roots(case.findings):
        codes.add(" ".join([root.code, *(name for name, _ in root.facts.get("hints") or ())]))
    found = [in_general(case.answer.session, str(part)) for part in _kind_of_finding(case, case.failure.found)]
    return case.failure.place, *found, *sorted(codes), *stated


def _kind_of_finding(case: Case, found: object) -> Iterator[object]:
    """Yield what tells one finding from another. Numbers that were measured are left out."""
    yield found.code if isinstance(found, Reason) else type(found).__name__
    if effect := differing_effect(found):
        yield from (effect.fact.aspect, effect.fact.name, effect.value is None)
    match found:
        case Counterexample():
            yield from found.key
        case FieldValue(value=str() | bool()):
            yield found.value
        case ObjectCount():
            yield len(found.matching) > case.expectation.argument["equals"]
        case ActionResponse() | CommandOutput():
            yield bool(found.exit_code)


def _of_obstacle(case: Case, obstacle: Obstacle) -> Grouping:
    """Return the group of work that never reached the cluster, whose key is the same for all goals."""
    status = (obstacle.command and obstacle.command.result.status) or {}
    parts = [f"{cause.get('field')} {cause.get('reason')}" for cause in get_path(status, "details.causes") or ()]
    parts = parts or [status.get("message") or obstacle.diagnosis.quoted]
    key = [_AMOUNT.sub("$", in_general(case.answer.session, part)) for part in parts]
    return Grouping("refusal" if status.get("reason") in _REFUSALS else "slip", ("", *key), obstacle.diagnosis.observed)


def in_general(session: TaskSession, text: str) -> str:
    """Take out the variant's values, the names that the learner has made up, and what differs between two runs."""
    instance = session.instance
    stated = re.findall(r"[\w.-]*\w", " ".join([instance.text, *(goal.text for goal in instance.goals)]))
    names = {edit.written["metadata"]["name"] for edit in session.edits() if edit.is_created and edit.written}
    for name in sorted(names.union(session.files.texts()).difference(stated), key=lambda name: (-len(name), name)):
        text = re.sub(rf"(?<![\w.-]){re.escape(name)}(?!\w)", "NAME", text)
    # A constant may be the value of a variable in some variants, so it is taken out in all of them.
    options = session.task.raw.get("variables", {}), session.variant.values
    values = {str(value) for _, value in all_fields(list(options)) if isinstance(value, str | int)}
    variant = replace(session.variant, values={"value": sorted(values)})
    return re.sub(r"\$\(value\[\d+\]\)", "$", without_variant(_INCIDENTAL.sub("#", text), variant))
