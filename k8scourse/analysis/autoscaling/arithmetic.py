"""Describes the calculation behind an HPA sync or KEDA poll: metrics, recommendations, and limits."""

import re

from k8scourse.analysis.reasons.words import plain, word
from k8scourse.kube.addons.keda.fallback import TriggerReading
from k8scourse.kube.addons.keda.scaled_objects import Poll
from k8scourse.kube.autoscaling import rates
from k8scourse.kube.autoscaling.horizontal_controller import ReconcileResult
from k8scourse.kube.autoscaling.metric_specs import MetricError, MetricResult
from k8scourse.kube.autoscaling.reasons import stabilization_window
from k8scourse.kube.autoscaling.replica_calculator import RATIO_RULE, WITHIN_TOLERANCE
from k8scourse.kube.machinery.text import pluralize

_SELECTOR = re.compile(r"\(&LabelSelector.*?\}\)")
"""Matches an external metric's selector as formatted by Go."""


def describe_sync(sync: ReconcileResult) -> str:
    """Summarize the result of an HPA sync."""
    reason = _SELECTOR.sub("", sync.reason)
    if sync.decided != sync.current:
        return f"{sync.current} → {pluralize(sync.decided, 'pod')}: {reason}"
    return f"{pluralize(sync.current, 'pod')}: {reason}"


def calculation_lines(sync: ReconcileResult) -> tuple[str, ...]:
    """Return one line for each metric and for each limit that changed the result."""
    lines = [_describe_metric(one, sync.current) for one in sync.metrics]
    if len(sync.metrics) > 1:
        lines.append(f"the highest recommendation of all metrics is used: {sync.desired}")
    normalized = sync.normalized
    if normalized is None:
        return tuple(lines)
    if normalized.stabilized != sync.desired:
        seconds = stabilization_window(sync, is_down=normalized.stabilized > sync.desired)
        which = "highest" if normalized.stabilized > sync.desired else "lowest"
        lines.append(
            f"the {which} recommendation in the {seconds} s stabilization window is used: {normalized.stabilized}"
        )
    if normalized.replicas != normalized.stabilized:
        lines.append(f"{_describe_limit(sync, normalized.limited)}: {normalized.replicas}")
    return tuple(lines)


def _describe_limit(sync: ReconcileResult, limited: tuple[str, str]) -> str:
    if limited == rates.TOO_MANY:
        return f"maxReplicas is {sync.max_replicas}"
    if limited == rates.TOO_FEW:
        return f"minReplicas is {sync.min_replicas}"
    if sync.behavior is not None:
        return f"limited by the behavior.{'scaleUp' if limited == rates.UP_LIMIT else 'scaleDown'} policies"
    return f"one step is limited to the larger of 4 and twice the replicas (2 × {sync.current} = {2 * sync.current})"


def _describe_metric(one: MetricResult | MetricError, current: int) -> str:
    if isinstance(one, MetricError):
        return f"a metric is unavailable, so the HPA does not scale down: {one}"
    found = one.proposal
    name = one.name.partition("(")[0].strip()
    used = f"{found.percent} % of the requests, " if found.percent is not None else ""
    if found.total is not None:
        measured, target = (amount / 1000 for amount in found.total)
        share = f"{name}: {measured:g} total / {target:g} per pod = {measured / target:.2f}"
        if found.rule == WITHIN_TOLERANCE:
            return f"{share}, within the tolerance for {pluralize(found.pods, 'pod')}"
        return f"{share}, rounded up: {found.replicas}"
    if found.rule == WITHIN_TOLERANCE:
        return f"{name}: {used}measured / target = {found.ratio:.2f}, within the tolerance: stays at {current}"
    if found.rule == RATIO_RULE:
        product = f"{found.ratio:.2f} × {pluralize(found.pods, 'ready pod')} = {found.ratio * found.pods:.2f}"
        return f"{name}: {used}measured / target = {found.ratio:.2f}; {product}, rounded up: {found.replicas}"
    return f"{name}: {found.rule}: {found.replicas}"


def describe_poll(poll: Poll) -> str:
    """Summarize the result of a KEDA poll."""
    change = f"{poll.replicas} → {poll.decided}" if poll.decided != poll.replicas else str(poll.replicas)
    return f"{change} {'pod' if poll.decided == 1 else 'pods'}: {plain(word(poll.reason).cause)}"


def trigger_lines(poll: Poll) -> tuple[str, ...]:
    """Return one line for each trigger's result."""
    return tuple(map(_describe_trigger, poll.metrics))


def _describe_trigger(one: TriggerReading) -> str:
    if one.error:
        return f"{one.metric} failed: {one.error}"
    if one.value is None:
        return f"{one.metric}: no value available"
    fallback_note = " (the fallback value for a failing metric)" if one.falls_back else ""
    return f"{one.metric} is {one.value:g}{fallback_note}: {'active' if one.is_active else 'not active'}"
