"""Compute the replica proposal and status for one entry of an HPA's spec.metrics.

Source: pkg/controller/podautoscaler/horizontal.go computeStatusFor*Metric
"""

from typing import NamedTuple

from k8scourse.kube.autoscaling import replica_calculator as calculator
from k8scourse.kube.autoscaling.metrics_client import MetricsClient
from k8scourse.kube.autoscaling.replica_calculator import CalculationError, Proposal, Tolerances
from k8scourse.kube.autoscaling.selector_text import selector_text
from k8scourse.kube.machinery.labels import Selector, selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import BINARY_SI, DECIMAL_SI, Quantity, parse_quantity

FIELDS = {
    "Resource": "resource",
    "ContainerResource": "containerResource",
    "Pods": "pods",
    "Object": "object",
    "External": "external",
}


class ScaleTarget(NamedTuple):
    """The workload that is scaled, as the autoscaler sees it."""

    namespace: str
    selector: Selector
    pods: list[Object]
    """The pods that match the selector."""
    replicas: int
    """spec.replicas of its Scale"""
    existing: int
    """status.replicas of its Scale"""


class MetricResult(NamedTuple):
    """The result of evaluating one metric."""

    proposal: Proposal
    name: str
    """As in "the HPA was able to successfully calculate a replica count from ..."."""
    status: Object
    """Its entry in status.currentMetrics."""


class MetricError(CalculationError):
    """A replica count could not be computed from a metric."""

    def __init__(self, reason: str, cause: str, message: str, external_metric: str = "") -> None:
        super().__init__(message)
        self.reason = reason
        """The reason for the event and the ScalingActive condition."""
        self.cause = cause
        """The message for the event and the condition."""
        self.external_metric = external_metric
        """The name of the metric, if it is an external one."""

    @property
    def origin(self) -> BaseException:
        """The first of the errors that led to this one."""
        error: BaseException = self
        while error.__cause__ is not None:
            error = error.__cause__
        return error


def compute(
    metrics: MetricsClient, spec: Object, target: ScaleTarget, tolerances: Tolerances, now: int
) -> MetricResult:
    """Compute the replica proposal for one metric. Raises MetricError."""
    kind = spec["type"]
    source = spec[FIELDS[kind]]
    try:
        return _COMPUTE[kind](metrics, source, target, tolerances, now)
    except CalculationError as error:
        cause = str(error)
        what = {
            "Resource": f"{source.get('name')} resource metric value",
            "ContainerResource": f"{source.get('container')} container metric value",
            "Pods": "pods metric value",
            "Object": "object metric value",
            "External": f"{(source.get('metric') or {}).get('name')} external metric value",
        }[kind]
        text = cause
        name = ""
        if kind == "Object" and _is_average(source):
            text = f"failed to get {source['metric']['name']} object metric: {cause}"
        elif kind == "External":
            name = source["metric"]["name"]
            text = f"failed to get {name} external metric: {cause}"
            if not _is_average(source):
                text = f"failed to get external metric {name}: {cause}"
        raise MetricError(f"FailedGet{kind}Metric", cause, f"failed to get {what}: {text}", name) from error


def _is_average(source: Object) -> bool:
    return source["target"].get("averageValue") is not None


def _milli(amount: str | int) -> int:
    return parse_quantity(amount).milli_value()


def _format_quantity(milli: int, resource: str = "") -> str:
    """Format milli-units like NewMilliQuantity, with binary suffixes for memory."""
    return str(Quantity.of_milli(milli, BINARY_SI if resource == "memory" else DECIMAL_SI))


def _resource(
    metrics: MetricsClient, source: Object, target: ScaleTarget, tolerances: Tolerances, now: int
) -> MetricResult:
    name, container, desired = source["name"], source.get("container", ""), source["target"]
    what = "usage" if desired.get("averageValue") is not None else "utilization"
    try:
        try:
            samples = metrics.get_resource_metric(name, target.namespace, target.selector, container)
        except CalculationError as error:
            raise CalculationError(f"unable to get metrics for resource {name}: {error}") from error
        if what == "usage":
            proposal = calculator.average_replicas(
                target.pods,
                samples,
                target=_milli(desired["averageValue"]),
                current=target.replicas,
                now=now,
                resource=name,
                tolerances=tolerances,
            )
            current: Object = {"averageValue": _format_quantity(proposal.current, name)}
            text = f"{name} resource"
        else:
            proposal = calculator.utilization_replicas(
                target.pods,
                samples,
                resource=name,
                target=desired["averageUtilization"],
                current=target.replicas,
                now=now,
                container=container,
                tolerances=tolerances,
            )
            current = {"averageUtilization": proposal.percent, "averageValue": _format_quantity(proposal.current, name)}
            text = f"{name} {'container ' if container else ''}resource utilization (percentage of request)"
    except CalculationError as error:
        raise CalculationError(f"failed to get {name} {what}: {error}") from error
    if container:
        found = {"name": name, "container": container, "current": current}
        return MetricResult(proposal, text, {"type": "ContainerResource", "containerResource": found})
    return MetricResult(proposal, text, {"type": "Resource", "resource": {"name": name, "current": current}})


def _pods(
    metrics: MetricsClient, source: Object, target: ScaleTarget, tolerances: Tolerances, now: int
) -> MetricResult:
    metric = source["metric"]
    name = metric["name"]
    try:
        samples = metrics.get_pods_metric(name, target.namespace, target.selector, _labels(metric))
    except CalculationError as error:
        raise CalculationError(f"unable to get metric {name}: {error}") from error
    proposal = calculator.average_replicas(
        target.pods,
        samples,
        target=_milli(source["target"]["averageValue"]),
        current=target.replicas,
        now=now,
        tolerances=tolerances,
    )
    found = {"metric": _identifier(metric), "current": {"averageValue": _format_quantity(proposal.current)}}
    return MetricResult(proposal, f"pods metric {name}", {"type": "Pods", "pods": found})


def _object(
    metrics: MetricsClient, source: Object, target: ScaleTarget, tolerances: Tolerances, now: int
) -> MetricResult:
    metric, described = source["metric"], source["describedObject"]
    name, place = metric["name"], f"{described['kind']} {target.namespace}/{described['name']}"
    try:
        measured = metrics.get_object_metric(name, target.namespace, described, _labels(metric))
    except CalculationError as error:
        raise CalculationError(f"unable to get metric {name}: {error} on {place}") from error
    proposal, current = _proposal_for_total(source, measured, target, tolerances)
    text = f"{described['kind']} metric {name}"
    if _is_average(source):
        text = f"external metric {name}({selector_text(metric.get('selector'))})"
    found = {"metric": _identifier(metric), "current": current, "describedObject": described}
    return MetricResult(proposal, text, {"type": "Object", "object": found})


def _external(
    metrics: MetricsClient, source: Object, target: ScaleTarget, tolerances: Tolerances, now: int
) -> MetricResult:
    metric = source["metric"]
    name, selector = metric["name"], metric.get("selector")
    try:
        measured = metrics.get_external_metric(name, target.namespace, selector)
    except CalculationError as error:
        place = f"{target.namespace}/{name}/{selector_text(selector)}"
        raise CalculationError(f"unable to get external metric {place}: {error}") from error
    proposal, current = _proposal_for_total(source, measured, target, tolerances)
    found = {"metric": _identifier(metric), "current": current}
    text = f"external metric {name}({selector_text(selector)})"
    return MetricResult(proposal, text, {"type": "External", "external": found})


def _proposal_for_total(
    source: Object, measured: int, target: ScaleTarget, tolerances: Tolerances
) -> tuple[Proposal, Object]:
    desired = source["target"]
    if _is_average(source):
        proposal = calculator.per_pod_replicas(
            measured=measured, target=_milli(desired["averageValue"]), pods=target.existing, tolerances=tolerances
        )
        return proposal, {"averageValue": _format_quantity(proposal.current)}
    proposal = calculator.value_replicas(
        target.pods,
        measured=measured,
        target=_milli(desired["value"]),
        current=target.replicas,
        tolerances=tolerances,
    )
    return proposal, {"value": _format_quantity(proposal.current)}


def _labels(metric: Object) -> str:
    selector = metric.get("selector")
    return "" if selector is None else str(selector_from(selector))


def _identifier(metric: Object) -> Object:
    selector = metric.get("selector")
    return {"name": metric["name"], **({"selector": selector} if selector is not None else {})}


_COMPUTE = {
    "Resource": _resource,
    "ContainerResource": _resource,
    "Pods": _pods,
    "Object": _object,
    "External": _external,
}
