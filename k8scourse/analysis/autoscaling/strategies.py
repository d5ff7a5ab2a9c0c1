"""Converts a manifest to a scaling strategy for forecasts."""

import copy
from collections.abc import Mapping

from k8scourse.analysis.autoscaling.forecast import CPUScaling, FixedReplicas, QueueScaling, Strategy
from k8scourse.errors import K8sCourseError
from k8scourse.kube.addons.keda.scaled_object import (
    annotations_of,
    check_bounds,
    counts_unacknowledged,
    is_enabled,
    min_replicas,
    modifiers,
    paused_replicas,
)
from k8scourse.kube.addons.keda.scalers import ScalerError, build
from k8scourse.kube.kinds.autoscaling.horizontal_pod_autoscaler import default_autoscaler
from k8scourse.kube.machinery.objects import Object

KINDS = ("Deployment", "HorizontalPodAutoscaler", "ScaledObject")
QUEUE_TRIGGERS = ("rabbitmq", "redis", "redis-cluster", "redis-sentinel", "aws-sqs-queue", "azure-queue")
"""The triggers whose metric is the number of waiting requests. Any other may be a rate, or something else."""


class UnsupportedScalingError(K8sCourseError, ValueError):
    """The manifest uses a scaling configuration that cannot be forecast."""


def strategy_from_manifest(obj: Object) -> Strategy:
    """Return the scaling strategy that an object defines, or raise UnsupportedScalingError."""
    spec = obj.get("spec") or {}
    if obj.get("kind") == "Deployment":
        replicas = spec.get("replicas")
        return FixedReplicas(1 if replicas is None else replicas)
    if obj.get("kind") == "HorizontalPodAutoscaler":
        return _from_autoscaler(obj)
    if obj.get("kind") == "ScaledObject":
        try:
            held = paused_replicas(obj)
            return _from_scaled_object(obj) if held is None else FixedReplicas(held)
        except ScalerError as error:
            raise UnsupportedScalingError(str(error)) from None
    raise UnsupportedScalingError(
        f"a {obj.get('kind')} does not define scaling; use a {', a '.join(KINDS[:-1])} or a {KINDS[-1]}"
    )


def _reject_unsupported(features: Mapping[str, object]) -> None:
    """Raise if any of *features* is used, because ignoring it would make the forecast differ from the cluster."""
    for name, is_used in features.items():
        if is_used:
            raise UnsupportedScalingError(
                f"forecasts do not support {name}; use a cluster with `cluster.load.generate` instead"
            )


def _has_tolerance(behavior: Object | None) -> bool:
    return any("tolerance" in rules for rules in (behavior or {}).values())


def _cpu_percent(metric: Object) -> int:
    source = metric.get("resource") or metric["containerResource"]
    if source["name"] != "cpu" or not source["target"].get("averageUtilization"):
        raise UnsupportedScalingError(
            "the only resource metric that forecasts support is CPU with a Utilization target"
        )
    return source["target"]["averageUtilization"]


def _from_autoscaler(obj: Object) -> Strategy:
    filled = copy.deepcopy(obj)
    default_autoscaler(filled)
    spec = filled["spec"]
    lowest, maximum, behavior = spec["minReplicas"], spec["maxReplicas"], spec.get("behavior")
    metric = spec["metrics"][0]
    _reject_unsupported({"several metrics": spec["metrics"][1:], "tolerances": _has_tolerance(behavior)})
    # Nothing in a manifest says what another metric measures.
    if metric["type"] != "Resource":
        raise UnsupportedScalingError("the forecast of a HorizontalPodAutoscaler requires a CPU utilization metric")
    return CPUScaling(_cpu_percent(metric), lowest, maximum, behavior)


def _from_scaled_object(obj: Object) -> Strategy:
    spec = obj["spec"]
    if error := check_bounds(spec):
        raise UnsupportedScalingError(error)
    trigger, *others = spec["triggers"]
    _reject_unsupported(
        {
            "several triggers": others,
            "scalingModifiers": modifiers(spec),
            "idleReplicaCount": spec.get("idleReplicaCount") is not None,
            "authenticationRef": trigger.get("authenticationRef"),
            "pausing": any(is_enabled(obj, key) for key in annotations_of(obj) if "keda.sh/paused" in key),
        }
    )
    scaler = build(trigger, 0, "default", {}, {})
    autoscaler = {"maxReplicas": 1, "metrics": [scaler.spec]}
    given = ((spec.get("advanced") or {}).get("horizontalPodAutoscalerConfig") or {}).get("behavior")
    filled: Object = {"spec": {**autoscaler, **({"behavior": copy.deepcopy(given)} if given else {})}}
    default_autoscaler(filled)
    behavior, maximum = filled["spec"].get("behavior"), spec.get("maxReplicaCount", 100)
    _reject_unsupported({"tolerances": _has_tolerance(behavior)})
    if not scaler.metric:
        return CPUScaling(_cpu_percent(scaler.spec), max(1, min_replicas(spec)), maximum, behavior)
    is_length = scaler.type in QUEUE_TRIGGERS and scaler.values.get("mode", "QueueLength") == "QueueLength"
    if not is_length or scaler.is_by_value:
        raise UnsupportedScalingError(
            "a forecast requires a queue trigger with a per-pod target for the length of the queue: "
            + ", ".join(QUEUE_TRIGGERS)
        )
    return QueueScaling(
        scaler.target / 1000,
        min_replicas(spec),
        maximum,
        scaler.activation,
        spec.get("pollingInterval", 30),
        spec.get("cooldownPeriod", 300),
        counts_in_flight=counts_unacknowledged(trigger),
        behavior=behavior,
    )
