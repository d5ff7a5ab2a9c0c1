"""HPA stabilization windows and scaling rate limits.

Without spec.behavior, the HPA uses the highest recommendation of the last five minutes and scales up to at most twice
the replicas (or 4) per step. With any spec.behavior, windows and policies apply in both directions.

Source: pkg/controller/podautoscaler/horizontal.go
"""

import math
from dataclasses import dataclass, field
from typing import NamedTuple

from k8scourse.kube.machinery.objects import Object

SECOND = 1_000_000_000
STABILIZATION_WINDOW = 300
"""--horizontal-pod-autoscaler-downscale-stabilization, in seconds."""
MAX_INT32 = 2**31 - 1

WITHIN_RANGE = ("DesiredWithinRange", "the desired count is within the acceptable range")
TOO_FEW = ("TooFewReplicas", "the desired replica count is less than the minimum replica count")
TOO_MANY = ("TooManyReplicas", "the desired replica count is more than the maximum replica count")
UP_LIMIT = ("ScaleUpLimit", "the desired replica count is increasing faster than the maximum scale rate")
DOWN_LIMIT = ("ScaleDownLimit", "the desired replica count is decreasing faster than the maximum scale rate")
READY = ("ReadyForNewScale", "recommended size matches current size")
DOWN_STABILIZED = (
    "ScaleDownStabilized",
    "recent recommendations were higher than current one, applying the highest recent recommendation",
)
UP_STABILIZED = (
    "ScaleUpStabilized",
    "recent recommendations were lower than current one, applying the lowest recent recommendation",
)


class TimestampedReplicas(NamedTuple):
    """A recommendation or a change in replicas, with its timestamp in nanoseconds."""

    replicas: int
    time: int


@dataclass(slots=True)
class ScalingHistory:
    """The controller's in-memory recommendations and scale events for one HPA."""

    recommendations: list[TimestampedReplicas] = field(default_factory=list[TimestampedReplicas])
    scale_up_events: list[TimestampedReplicas] = field(default_factory=list[TimestampedReplicas])
    scale_down_events: list[TimestampedReplicas] = field(default_factory=list[TimestampedReplicas])

    def copy(self) -> ScalingHistory:
        """Return an independent copy."""
        return ScalingHistory(self.recommendations.copy(), self.scale_up_events.copy(), self.scale_down_events.copy())

    def begin(self, current: int, now: int) -> None:
        """Record the initial replica count as a recommendation, so that a new HPA does not scale down immediately."""
        if not self.recommendations:
            self.recommendations.append(TimestampedReplicas(current, now))

    def recommend(self, replicas: int, now: int, cutoff: int) -> None:
        """Record a recommendation, replacing the last one older than *cutoff*."""
        _replace_expired(self.recommendations, TimestampedReplicas(replicas, now), cutoff)

    def record_scale_event(self, behavior: Object | None, before: int, after: int, now: int) -> None:
        """Record a scale event for the scaling policies (storeScaleEvent). Does nothing without *behavior*."""
        if behavior is None:
            return
        changes, rules = (
            (self.scale_up_events, behavior["scaleUp"])
            if after > before
            else (self.scale_down_events, behavior["scaleDown"])
        )
        longest = max((policy["periodSeconds"] for policy in rules.get("policies") or ()), default=0)
        _replace_expired(changes, TimestampedReplicas(abs(after - before), now), now - longest * SECOND)


def _replace_expired(entries: list[TimestampedReplicas], new: TimestampedReplicas, cutoff: int) -> None:
    """Replace the last entry older than *cutoff*, or append if there is none."""
    old = [index for index, one in enumerate(entries) if one.time < cutoff]
    if old:
        entries[old[-1]] = new
    else:
        entries.append(new)


class NormalizedReplicas(NamedTuple):
    """The allowed replica count and the corresponding HPA conditions."""

    replicas: int
    stabilized: int
    """The count after stabilization and before rate limits."""
    able: tuple[str, str]
    """Reason and message of AbleToScale."""
    limited: tuple[str, str]
    """Reason and message of ScalingLimited."""

    @property
    def is_limited(self) -> bool:
        """The status of ScalingLimited."""
        return self.replicas != self.stabilized


def normalize(
    history: ScalingHistory,
    behavior: Object | None,
    *,
    desired: int,
    current: int,
    min_replicas: int,
    max_replicas: int,
    now: int,
) -> NormalizedReplicas:
    """Record the desired replica count and apply stabilization windows, rate limits and bounds.

    *behavior* must already have the API defaults applied.
    """
    if behavior is None:
        return _normalize_without_behavior(history, desired, current, min_replicas, max_replicas, now)
    stabilized, able = _stabilize(history, behavior, desired, current, now)
    replicas, limited = _limit(history, behavior, stabilized, current, min_replicas, max_replicas, now)
    return NormalizedReplicas(replicas, stabilized, READY if stabilized == desired else able, limited)


def _normalize_without_behavior(
    history: ScalingHistory, desired: int, current: int, min_replicas: int, max_replicas: int, now: int
) -> NormalizedReplicas:
    cutoff = now - STABILIZATION_WINDOW * SECOND
    # The cutoff is inclusive here, but exclusive with spec.behavior.
    stabilized = max([desired, *[replicas for replicas, time in history.recommendations if time >= cutoff]])
    history.recommend(desired, now, cutoff)
    able = READY if stabilized == desired else DOWN_STABILIZED
    limit = max(2 * current, 4)
    highest, reason = (limit, UP_LIMIT) if max_replicas > limit else (max_replicas, TOO_MANY)
    if stabilized < min_replicas:
        return NormalizedReplicas(min_replicas, stabilized, able, TOO_FEW)
    if stabilized > highest:
        return NormalizedReplicas(highest, stabilized, able, reason)
    return NormalizedReplicas(stabilized, stabilized, able, WITHIN_RANGE)


def window(rules: Object) -> int:
    """Return the stabilization window in seconds, defaulting to the controller's downscale window."""
    found = rules.get("stabilizationWindowSeconds")
    return STABILIZATION_WINDOW if found is None else found


def _stabilize(
    history: ScalingHistory, behavior: Object, desired: int, current: int, now: int
) -> tuple[int, tuple[str, str]]:
    up_cutoff = now - window(behavior["scaleUp"]) * SECOND
    down_cutoff = now - window(behavior["scaleDown"]) * SECOND
    lowest = min([desired, *(one.replicas for one in history.recommendations if one.time > up_cutoff)])
    highest = max([desired, *(one.replicas for one in history.recommendations if one.time > down_cutoff)])
    history.recommend(desired, now, min(up_cutoff, down_cutoff))
    return min(max(current, lowest), highest), UP_STABILIZED if desired >= current else DOWN_STABILIZED


def _limit(
    history: ScalingHistory,
    behavior: Object,
    desired: int,
    current: int,
    min_replicas: int,
    max_replicas: int,
    now: int,
) -> tuple[int, tuple[str, str]]:
    if desired > current:
        limit = max(up_limit(history, behavior["scaleUp"], current, now), current)
        highest, reason = (limit, UP_LIMIT) if max_replicas > limit else (max_replicas, TOO_MANY)
        if desired > highest:
            return highest, reason
    elif desired < current:
        limit = min(down_limit(history, behavior["scaleDown"], current, now), current)
        lowest, reason = (limit, DOWN_LIMIT) if min_replicas < limit else (min_replicas, TOO_FEW)
        if desired < lowest:
            return lowest, reason
    return desired, WITHIN_RANGE


def _period_start_replicas(history: ScalingHistory, period: int, current: int, now: int) -> int:
    """Return the replica count at the start of a policy period. Events exactly one period old have expired."""
    cutoff = now - period * SECOND
    added = sum(one.replicas for one in history.scale_up_events if one.time > cutoff)
    removed = sum(one.replicas for one in history.scale_down_events if one.time > cutoff)
    return current - added + removed


def up_limit(history: ScalingHistory, rules: Object, current: int, now: int) -> int:
    """Return the maximum replica count that the scale-up policies allow."""
    if rules["selectPolicy"] == "Disabled":
        return current
    limits: list[int] = []
    for policy in rules["policies"]:
        start = _period_start_replicas(history, policy["periodSeconds"], current, now)
        if policy["type"] == "Pods":
            limits.append(start + policy["value"])
        else:  # round up so that small percentages still add a pod
            limits.append(math.ceil(start * (1 + policy["value"] / 100)))
    return min(limits) if rules["selectPolicy"] == "Min" else max(limits)


def down_limit(history: ScalingHistory, rules: Object, current: int, now: int) -> int:
    """Return the minimum replica count that the scale-down policies allow. Min selects the smallest change."""
    if rules["selectPolicy"] == "Disabled":
        return current
    limits: list[int] = []
    for policy in rules["policies"]:
        start = _period_start_replicas(history, policy["periodSeconds"], current, now)
        share = int(start * (1 - policy["value"] / 100)) if policy["type"] == "Percent" else start - policy["value"]
        limits.append(share)
    return max(limits) if rules["selectPolicy"] == "Min" else min(limits)
