"""ScaledObject helpers: annotations, replica bounds, conditions and the desired HPA.

Sources: kedacore/keda apis/keda/v1alpha1/{scaledobject_types,condition_types}.go, controllers/keda/hpa.go
"""

import re
from collections.abc import Sequence

from k8scourse.kube.addons.keda.scalers import Scaler, ScalerError
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import Quantity

GROUP_VERSION = "keda.sh/v1alpha1"
SCALED_OBJECTS, SCALED_JOBS = "scaledobjects.keda.sh", "scaledjobs.keda.sh"
VERSION = "2.21.0"
OWNER = "scaledobject.keda.sh/name"
"""The label that identifies the ScaledObject in external metric requests."""
EXCLUDED_LABELS = "scaledobject.keda.sh/hpa-excluded-labels"
PAUSED, PAUSED_REPLICAS = "autoscaling.keda.sh/paused", "autoscaling.keda.sh/paused-replicas"
PAUSED_IN, PAUSED_OUT = "autoscaling.keda.sh/paused-scale-in", "autoscaling.keda.sh/paused-scale-out"
FORCED = "autoscaling.keda.sh/force-activation"
WATCHED_ANNOTATIONS = (PAUSED, PAUSED_REPLICAS, PAUSED_IN, PAUSED_OUT, FORCED)
"""Annotations that take effect immediately."""
COMPOSITE = "composite-metric"
_FALSE = ("0", "f", "F", "FALSE", "false", "False")


def annotations_of(obj: Object) -> Object:
    """Return the annotations of *obj*, or {}."""
    return obj["metadata"].get("annotations") or {}


def is_enabled(obj: Object, annotation: str) -> bool:
    """Return whether a boolean annotation is enabled. An unparsable value counts as true."""
    value = annotations_of(obj).get(annotation)
    return value is not None and value not in _FALSE


def is_paused(obj: Object) -> bool:
    """Return whether autoscaling is paused. paused-replicas takes precedence over paused: "false"."""
    return PAUSED_REPLICAS in annotations_of(obj) or is_enabled(obj, PAUSED)


def paused_replicas(obj: Object) -> int | None:
    """Return the paused replica count, if set. Raises ScalerError if it is not an integer."""
    text = annotations_of(obj).get(PAUSED_REPLICAS)
    if text is None:
        return None
    if not re.fullmatch("[+-]?[0-9]+", text):
        raise ScalerError(f'failed to parse paused replica count: strconv.ParseInt: parsing "{text}": invalid syntax')
    return int(text)


def gvk_string(version: str, kind: str) -> str:
    """Format an apiVersion and kind as in apps/v1.Deployment or /v1.ReplicationController (GVKString)."""
    return f"{version if '/' in version else f'/{version}'}.{kind}"


def min_replicas(spec: Object) -> int:
    """Return spec.minReplicaCount, which defaults to 0."""
    return spec.get("minReplicaCount") or 0


def counts_unacknowledged(trigger: Object) -> bool:
    """Return whether the queue length includes unacknowledged messages. RabbitMQ reports them only over HTTP
    (keda#638).
    """
    metadata = trigger.get("metadata") or {}
    if trigger.get("type") != "rabbitmq":
        return True
    protocol = metadata.get("protocol", "auto")
    is_amqp = (metadata.get("host", "") if protocol == "auto" else protocol).startswith("amqp")
    return not is_amqp and metadata.get("excludeUnacknowledged") != "true"


def check_bounds(spec: Object) -> str:
    """Return an error message for invalid replica bounds, or "" (CheckReplicaCountBoundsAreValid)."""
    lower = 0 if spec.get("minReplicaCount") is None else max(spec["minReplicaCount"], 1)
    upper, idle = spec.get("maxReplicaCount", 100), spec.get("idleReplicaCount")
    if lower > upper:
        return f"MinReplicaCount={lower} must be less than MaxReplicaCount={upper}"
    if idle is not None and idle >= lower:
        return f"IdleReplicaCount={idle} must be less than MinReplicaCount={lower}"
    return ""


def check_triggers(triggers: Sequence[Object]) -> str:
    """Return an error message for an invalid trigger list, or "" (ValidateTriggers)."""
    if not triggers:
        return "no triggers defined in the ScaledObject/ScaledJob"
    names: set[str] = set()
    for trigger in triggers:
        if trigger.get("useCachedMetrics") and trigger["type"] in ("cpu", "memory", "cron"):
            return f'property "useCachedMetrics" is not supported for "{trigger["type"]}" scaler'
        name = trigger.get("name")
        if name and name in names:
            return (
                f'triggerName "{name}" is defined multiple times in the ScaledObject/ScaledJob, but it must be unique'
            )
        names.add(name or "")
    return ""


def modifiers(spec: Object) -> Object:
    """Return spec.advanced.scalingModifiers, or {} if no formula is used."""
    found = (spec.get("advanced") or {}).get("scalingModifiers") or {}
    return found if any(found.values()) else {}


def cast(formula: str) -> str:
    """Wrap a formula so that it evaluates to a float or nil (castToFloatIfNecessary)."""
    if "??" in formula:
        result = "_kedaCompositeResult"
        return f"let {result} = ({formula}); {result} == nil ? nil : float({result})"
    if formula.startswith("float("):
        return formula
    return f"float({formula})"


# status


def with_condition(conditions: Sequence[Object], kind: str, status: str, reason: str, message: str) -> list[Object]:
    """Return a copy of the conditions with one set. KEDA conditions have no timestamps."""
    found = list(conditions)
    new = {"type": kind, "status": status, "reason": reason, "message": message}
    for index, one in enumerate(found):
        if one["type"] == kind:
            found[index] = new
            return found
    return [*found, new]


def initial_conditions() -> list[Object]:
    """Return the initial conditions of a new object."""
    unknown = [{"type": kind, "status": "Unknown"} for kind in ("Ready", "Active", "Fallback")]
    return [*unknown, {"type": "Paused", "status": "False"}]


def condition_status(obj: Object, kind: str) -> str:
    """Return the status of a condition, or "" if it is absent."""
    conditions = (obj.get("status") or {}).get("conditions") or ()
    return next((one["status"] for one in conditions if one["type"] == kind), "")


# the autoscaler


def autoscaler_name(scaled: Object) -> str:
    """Return the name of the ScaledObject's HPA."""
    config = (scaled["spec"].get("advanced") or {}).get("horizontalPodAutoscalerConfig") or {}
    return config.get("name") or f"keda-hpa-{scaled['metadata']['name']}"


def metrics_of(scaled: Object, scalers: Sequence[Scaler]) -> list[Object]:
    """Return the metric specs for the HPA. Raises ScalerError."""
    name = scaled["metadata"]["name"]
    selector = {"matchLabels": {OWNER: name}}
    found = [copy_json(scaler.spec) for scaler in scalers]
    for metric in found:
        if "external" in metric:
            metric["external"]["metric"]["selector"] = selector
    desired = modifiers(scaled["spec"])
    if desired:
        kind = desired.get("metricType") or "AverageValue"
        amount = str(Quantity.of_milli(int(float(desired["target"]) * 1000)))
        target = {"type": kind, "averageValue" if kind == "AverageValue" else "value": amount}
        composite = {"metric": {"name": COMPOSITE, "selector": selector}, "target": target}
        found = [metric for metric in found if "resource" in metric]
        return [*found, {"type": "External", "external": composite}]
    return sorted(found, key=lambda metric: metric["type"])


def autoscaler_for(scaled: Object, target: Object, scalers: Sequence[Scaler]) -> Object:
    """Build the HPA for a ScaledObject (newHPAForScaledObject). Raises ScalerError."""
    spec, metadata = scaled["spec"], scaled["metadata"]
    config = (spec.get("advanced") or {}).get("horizontalPodAutoscalerConfig") or {}
    behavior = copy_json(config.get("behavior")) if config.get("behavior") else None
    for switch, direction in ((PAUSED_IN, "scaleDown"), (PAUSED_OUT, "scaleUp")):
        if is_enabled(scaled, switch):
            behavior = behavior or {}
            behavior[direction] = {**(behavior.get(direction) or {}), "selectPolicy": "Disabled"}
    name = autoscaler_name(scaled)
    excluded = annotations_of(scaled).get(EXCLUDED_LABELS, "").split(",")
    labels = {
        "app.kubernetes.io/name": re.sub(r"[^A-Za-z0-9]+$", "", name[:63]),
        "app.kubernetes.io/version": VERSION,
        "app.kubernetes.io/part-of": metadata["name"],
        "app.kubernetes.io/managed-by": "keda-operator",
        **{key: value for key, value in (metadata.get("labels") or {}).items() if key not in excluded},
    }
    found: Object = {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {
            "name": name,
            "namespace": metadata["namespace"],
            "labels": labels,
            "ownerReferences": [owner_reference(scaled)],
        },
        "spec": {
            "scaleTargetRef": target,
            "minReplicas": max(min_replicas(spec), 1),
            "maxReplicas": spec.get("maxReplicaCount", 100),
            "metrics": metrics_of(scaled, scalers),
        },
    }
    if annotations_of(scaled):
        found["metadata"]["annotations"] = dict(annotations_of(scaled))
    if behavior is not None:
        found["spec"]["behavior"] = behavior
    return found


def owner_reference(obj: Object) -> Object:
    """Return a controller owner reference to *obj*."""
    metadata = obj["metadata"]
    return {
        "apiVersion": GROUP_VERSION,
        "kind": obj["kind"],
        "name": metadata["name"],
        "uid": metadata["uid"],
        "controller": True,
        "blockOwnerDeletion": True,
    }


def contains(actual: object, desired: object) -> bool:
    """Return whether the first value recursively contains the second (equality.Semantic.DeepDerivative)."""
    if isinstance(desired, dict) and isinstance(actual, dict):
        return all(name in actual and contains(actual[name], value) for name, value in desired.items())
    if isinstance(desired, list) and isinstance(actual, list):
        return len(desired) == len(actual) and all(map(contains, actual, desired, strict=False))
    return actual == desired
