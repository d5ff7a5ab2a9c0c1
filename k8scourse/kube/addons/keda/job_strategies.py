"""Scaling strategies that compute how many Jobs a ScaledJob creates per poll.

Sources: kedacore/keda pkg/scaling/scaledjob/metrics.go, pkg/scaling/executor/scale_jobs.go
"""

import math
from collections.abc import Sequence
from typing import NamedTuple

from k8scourse.kube.machinery.objects import Object


class TriggerMetric(NamedTuple):
    """The metric reported by one trigger."""

    queue: float
    target: float
    is_active: bool


class Demand(NamedTuple):
    """The combined metrics of all triggers."""

    is_active: bool
    queue: int
    jobs: int
    """The queue in units of the target, at most maxReplicaCount."""


def bounds(spec: Object) -> tuple[int, int]:
    """Return the minimum Job count and the number of additional Jobs allowed (MinReplicaCount, MaxReplicaCount)."""
    minimum, maximum = spec.get("minReplicaCount") or 0, spec.get("maxReplicaCount", 100)
    return min(minimum, maximum), maximum if minimum > maximum else maximum - minimum


def demand(metrics: Sequence[TriggerMetric], calculation: str, minimum: int, maximum: int) -> Demand:
    """Combine the active triggers using max, min, avg or sum."""
    active = [
        (one.queue, min(one.queue / one.target, maximum) if one.target else 0.0) for one in metrics if one.is_active
    ]
    queue = jobs = 0.0
    if active and calculation == "min":
        queue, jobs = min(active, key=lambda one: one[0])
    elif active and calculation in ("avg", "sum"):
        parts = len(active) if calculation == "avg" else 1
        queue, jobs = sum(one[0] for one in active) / parts, sum(one[1] for one in active) / parts
    elif active:
        queue, jobs = max(active, key=lambda one: one[0])
    is_active = minimum > 0 or (bool(active) and (calculation in ("min", "avg", "sum") or queue > 0))
    return Demand(is_active, math.ceil(queue), math.ceil(min(jobs, maximum)))


class JobScalingDecision(NamedTuple):
    """The number of Jobs to create and the formula that produced it."""

    jobs: int
    formula: str
    strategy: str = ""


def jobs_to_create(spec: Object, desired: Demand, running: int, pending: int) -> JobScalingDecision:
    """Return how many Jobs a poll creates (getScalingDecision).

    *running* is the number of unfinished Jobs, of which *pending* have no running pod.
    """
    minimum, maximum = bounds(spec)
    if running < minimum:
        return JobScalingDecision(minimum - running, f"minReplicaCount {minimum} − {running} unfinished")
    strategy = spec.get("scalingStrategy") or {}
    beyond = running - minimum
    scale_to = desired.queue
    kind, percentage = (
        strategy.get("strategy", "default"),
        _number(strategy.get("customScalingRunningJobPercentage", "")),
    )
    if kind == "custom" and percentage is not None:
        deduction = strategy.get("customScalingQueueLengthDeduction") or 0
        share = int(beyond * percentage)
        allowed = min(desired.jobs - deduction - share, maximum)
        formula = f"{desired.jobs} desired − {deduction} − {share} for {beyond} unfinished"
    elif kind == "accurate":
        is_full = desired.jobs + beyond - pending > maximum
        allowed = maximum - beyond if is_full else desired.jobs - pending
        formula = (
            f"{maximum} at most − {beyond} unfinished"
            if is_full
            else f"{desired.jobs} desired − {pending} not yet started"
        )
    elif kind == "eager":
        allowed, scale_to = min(maximum - beyond - pending, desired.jobs), maximum
        formula = f"{desired.jobs} desired, {maximum} at most − {beyond} unfinished − {pending} not yet started"
    else:
        allowed = desired.jobs - beyond
        kind = "default"
        formula = f"{desired.jobs} desired − {beyond} unfinished"
    return JobScalingDecision(max(min(scale_to, max(allowed, 0)), 0), formula, kind)


def _number(text: str) -> float | None:
    try:
        return float(text)
    except ValueError:
        return None
