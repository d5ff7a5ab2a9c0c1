"""Computes the case that earlier releases gave an answer, by which a stored ruling is found without a gradebook."""

from collections.abc import Iterable, Set

from k8scourse.checking.net_change import net_change
from k8scourse.checking.objects import object_id
from k8scourse.checking.rules.writes import ObjectWrites
from k8scourse.checking.rulings import case_id
from k8scourse.tasks.variants import Variant, without_variant


def earlier_case(
    prefix: str, texts: Iterable[str], edits: Iterable[ObjectWrites], variant: Variant, subjects: Set[str] = frozenset()
) -> str:
    """Return the ID of some sentences with the changed lines of *subjects*, or else of all objects."""
    facts = set(texts)
    for edit in edits:
        obj = edit.original or edit.remaining
        if not subjects or (obj is not None and ("" in subjects or object_id(obj) in subjects)):
            facts.add("\n".join(line for line in net_change([edit]).splitlines() if line.startswith(("+", "-"))))
    return case_id(prefix, (without_variant(fact, variant) for fact in facts))
