"""Turns violations into notes, and gives equal unforeseen changes one case, which the instructor decides once."""

import hashlib
import json
from collections.abc import Sequence
from dataclasses import replace

from k8scourse.checking.locations import violation_note
from k8scourse.checking.net_change import net_change
from k8scourse.checking.objects import object_id
from k8scourse.checking.result import AnswerProblem, Evaluation
from k8scourse.checking.rules.footprint import Violation
from k8scourse.checking.rules.writes import ObjectWrites
from k8scourse.tasks.variants import Variant, without_variant


def violation_notes(
    violations: Sequence[Violation], edits: Sequence[ObjectWrites], variant: Variant
) -> list[AnswerProblem]:
    """Return a note for each violation. The penalty is taken once, so a broken rule leaves nothing to decide."""
    unforeseen = [violation for violation in violations if violation.is_unforeseen]
    notes = [violation_note(violation) for violation in violations if not violation.is_unforeseen]
    if not unforeseen or any(violation.costs_points for violation in violations):
        return notes
    case = _case(unforeseen, edits, variant)
    first, *others = (replace(violation_note(one), case=case, doubt=one.text) for one in unforeseen)
    return [*notes, replace(first, changes=net_change(edits)), *others]


def with_cases(evaluation: Evaluation, edits: Sequence[ObjectWrites], variant: Variant) -> Evaluation:
    """Give each goal that has doubts a case, which the answers with the same changes share."""
    goals = []
    for goal in evaluation.goals:
        if goal.doubts and not goal.case:
            case = _case_id("goal", {goal.id, *goal.doubts, *map(_changed_lines, edits)}, variant)
            goals.append(replace(goal, case=case, changes=net_change(edits)))
        else:
            goals.append(goal)
    return replace(evaluation, goals=tuple(goals))


def _case(violations: Sequence[Violation], edits: Sequence[ObjectWrites], variant: Variant) -> str:
    """Return an ID for the violations together with the changes to their objects.

    The texts alone would not do: "runs another command" is true of a repair and of `sleep infinity`.
    """
    subjects = {violation.subject for violation in violations}
    facts = {violation.text for violation in violations}
    for edit in edits:
        obj = edit.original or edit.remaining
        if obj is not None and ("" in subjects or object_id(obj) in subjects):
            facts.add(_changed_lines(edit))
    return _case_id("rules", facts, variant)


def _changed_lines(edit: ObjectWrites) -> str:
    return "\n".join(line for line in net_change([edit]).splitlines() if line.startswith(("+", "-")))


def _case_id(prefix: str, facts: set[str], variant: Variant) -> str:
    in_any_variant = sorted(without_variant(fact, variant) for fact in facts)
    return f"{prefix}-{hashlib.sha256(json.dumps(in_any_variant).encode()).hexdigest()[:12]}"
