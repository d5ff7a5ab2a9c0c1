"""The reason for an HPA's result, with the steps of its calculation as facts."""

from typing import TYPE_CHECKING, Any

from k8scourse.kube.autoscaling import rates
from k8scourse.kube.autoscaling.metric_specs import MetricResult
from k8scourse.kube.component_helpers.queues import reading_facts
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.kube.autoscaling.horizontal_controller import ReconcileResult

_STEPS = (
    *("is_out_of_bounds", "falls_back", "metrics", "largest", "percent", "target_percent", "follows_usage", "per_pod"),
    *("is_other_metric", "proposed", "extreme", "window", "bound", "rate_limit", "messages", "is_empty", "value"),
)
"""The facts that are empty unless the calculation has that step."""


def result_reason(autoscaler: Object, result: ReconcileResult, owner: Object | None, *, is_measured: bool) -> Reason:
    """Return why an HPA scales or does not. *owner* is the ScaledObject that has created it, if any.

    Unless *is_measured*, the external metric stands for a replaced decision, and its value is no queue's length.
    """
    if result.decided != result.current:
        code = Code.HPA_SCALES
    elif not (result.current or result.metrics):
        code = Code.HPA_DISABLED
    elif result.current and max(result.desired, result.min_replicas) != result.decided:
        code = Code.HPA_HOLDS
    else:
        code = Code.HPA_SATISFIED
    facts: dict[str, Any] = dict.fromkeys(_STEPS)
    facts |= _metric_facts(autoscaler, result, owner or autoscaler, is_measured=is_measured) | _limit_facts(result)
    facts |= {"minimum": result.min_replicas, "maximum": result.max_replicas, "decided": result.decided}
    return reason_for(autoscaler, code, result=result, target=autoscaler["spec"]["scaleTargetRef"]["name"], **facts)


def _metric_facts(autoscaler: Object, result: ReconcileResult, owner: Object, *, is_measured: bool) -> dict[str, Any]:
    """Describe the metric that asked for the most Pods."""
    metrics = [(index, metric) for index, metric in enumerate(result.metrics) if isinstance(metric, MetricResult)]
    if not metrics:
        return {"is_out_of_bounds": True}
    index, metric = max(metrics, key=lambda entry: entry[1].proposal.replicas)
    proposal = metric.proposal
    facts: dict[str, Any] = {"proposed": proposal.replicas}
    target = get_path(autoscaler, ("spec", "metrics", index, "resource", "target", "averageUtilization"))
    conditions = get_path(owner, "status.conditions") or ()
    if any(condition["type"] == "Fallback" and condition["status"] == "True" for condition in conditions):
        return facts | {"falls_back": True}
    if len(metrics) > 1:
        name = metric.name.partition("(")[0].strip().removeprefix("external metric ")
        return facts | {"metrics": len(metrics), "largest": name}
    if proposal.percent is not None and target:
        follows_usage = bool(proposal.replicas) and not (proposal.unready or proposal.missing)
        return facts | {"percent": proposal.percent, "target_percent": target, "follows_usage": follows_usage}
    if proposal.total is not None and is_measured:
        measured, per_pod = (amount / 1000 for amount in proposal.total)
        return facts | reading_facts(measured, owner) | {"per_pod": per_pod if measured else None}
    return facts | {"is_other_metric": True}


def _limit_facts(result: ReconcileResult) -> dict[str, Any]:
    """Describe what made the result differ from the metrics' proposal."""
    normalized = result.normalized
    if normalized is None or result.decided == result.desired:
        return {}
    facts: dict[str, Any] = {}
    if normalized.stabilized != result.desired:
        is_down = normalized.stabilized > result.desired
        facts = {"extreme": "highest" if is_down else "lowest", "window": stabilization_window(result, is_down=is_down)}
    if normalized.is_limited and normalized.limited in (rates.TOO_MANY, rates.TOO_FEW):
        facts["bound"] = "maximum" if normalized.limited == rates.TOO_MANY else "minimum"
    elif normalized.is_limited:
        facts["rate_limit"] = "`behavior`" if result.behavior else "rate limit"
    return facts


def stabilization_window(result: ReconcileResult, *, is_down: bool) -> int:
    """Return for how many seconds an HPA remembers recommendations in one direction."""
    if result.behavior is None:
        return rates.STABILIZATION_WINDOW
    return rates.window(result.behavior["scaleDown" if is_down else "scaleUp"])
