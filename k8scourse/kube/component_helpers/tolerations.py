"""Matches tolerations against taints (kubernetes: staging/src/k8s.io/api/core/v1/toleration.go)."""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from k8scourse.kube.machinery.objects import Object

NO_SCHEDULE = "NoSchedule"
PREFER_NO_SCHEDULE = "PreferNoSchedule"
NO_EXECUTE = "NoExecute"
DO_NOT_SCHEDULE = (NO_SCHEDULE, NO_EXECUTE)
"""The effects that keep the scheduler from choosing a node."""

Taint = Object
Toleration = Object

# Upstream rejects non-canonical forms such as `+5` and `05`.
_CANONICAL_INTEGER = re.compile(r"(0|-?[1-9][0-9]*)\Z")
_INT64 = range(-(2**63), 2**63)


class TolerationComparison(NamedTuple):
    """The per-field result of comparing a toleration with a taint. All three must match."""

    effect: bool
    key: bool
    value: bool

    @property
    def matches(self) -> bool:
        """Whether the toleration tolerates the taint."""
        return self.effect and self.key and self.value


def compare(toleration: Toleration, taint: Taint, *, comparison_operators: bool = False) -> TolerationComparison:
    """Compare *toleration* with *taint* by effect, key, and operator and value.

    An empty effect or key matches all. Comparisons are exact and case-sensitive. *comparison_operators* is the alpha
    feature gate TaintTolerationComparisonOperators (off by default), without which Lt and Gt match nothing.
    """
    effect = toleration.get("effect") or ""
    key = toleration.get("key") or ""
    return TolerationComparison(
        effect=effect in ("", taint.get("effect")),
        key=key in ("", taint.get("key")),
        value=_value_matches(toleration, taint, comparison_operators),
    )


def _value_matches(toleration: Toleration, taint: Taint, comparison_operators: bool) -> bool:
    # The operator defaults to Equal, and Equal without a value matches only an empty value.
    operator = toleration.get("operator") or "Equal"
    if operator == "Exists":
        return True
    requested, found = toleration.get("value") or "", taint.get("value") or ""
    if operator == "Equal":
        return requested == found
    if operator not in ("Lt", "Gt") or not comparison_operators:
        return False
    # A non-numeric value does not match. It is not an error, because there is nowhere to report one.
    limit, number = _int64(requested), _int64(found)
    if limit is None or number is None:
        return False
    return number < limit if operator == "Lt" else number > limit


def _int64(text: str) -> int | None:
    if not _CANONICAL_INTEGER.match(text):
        return None
    number = int(text)
    return number if number in _INT64 else None


def tolerates(toleration: Toleration, taint: Taint, *, comparison_operators: bool = False) -> bool:
    """Whether *toleration* matches *taint*."""
    return compare(toleration, taint, comparison_operators=comparison_operators).matches


def any_tolerates(tolerations: Iterable[Toleration], taint: Taint) -> bool:
    """Whether some toleration of *tolerations* matches *taint*."""
    return any(tolerates(toleration, taint) for toleration in tolerations)


def untolerated_taints(
    taints: Iterable[Taint], tolerations: Sequence[Toleration], effects: Sequence[str] = DO_NOT_SCHEDULE
) -> list[Taint]:
    """Return the taints with one of *effects* that no toleration matches, in order."""
    return [taint for taint in taints if taint.get("effect") in effects and not any_tolerates(tolerations, taint)]


def find_untolerated_taint(
    taints: Iterable[Taint], tolerations: Sequence[Toleration], effects: Sequence[str] = DO_NOT_SCHEDULE
) -> Taint | None:
    """Return the first taint with one of *effects* that no toleration matches, or None.

    Source: kubernetes: component-helpers/scheduling/corev1 FindMatchingUntoleratedTaint.
    """
    for taint in taints:
        if taint.get("effect") in effects and not any_tolerates(tolerations, taint):
            return taint
    return None


def matching_tolerations(taints: Iterable[Taint], tolerations: Sequence[Toleration]) -> list[Toleration] | None:
    """Return the first matching toleration for each taint, or None if any taint is not tolerated.

    Source: kubernetes: pkg/apis/core/v1/helper GetMatchingTolerations.
    """
    used: list[Toleration] = []
    for taint in taints:
        # One toleration can match several taints.
        match = next((toleration for toleration in tolerations if tolerates(toleration, taint)), None)
        if match is None:
            return None
        used.append(match)
    return used


def min_toleration_seconds(tolerations: Iterable[Toleration]) -> int | None:
    """Return the smallest tolerationSeconds: 0 if there are no tolerations, None if all are unlimited.

    Source: kubernetes: pkg/controller/tainteviction getMinTolerationTime.
    """
    used = list(tolerations)
    if not used:
        return 0
    # The shortest limit applies even if another toleration is unlimited.
    limits = [toleration["tolerationSeconds"] for toleration in used if toleration.get("tolerationSeconds") is not None]
    # A negative value means immediate eviction, like zero.
    return max(min(limits), 0) if limits else None


def evicts_at_once(taint: Taint, tolerations: Sequence[Toleration]) -> bool:
    """Return whether *taint* has the effect NoExecute, and is not tolerated even for a second."""
    if taint["effect"] != NO_EXECUTE:
        return False
    matching = matching_tolerations([taint], tolerations)
    seconds = 0 if matching is None else min_toleration_seconds(matching)
    return seconds is not None and seconds <= 0
