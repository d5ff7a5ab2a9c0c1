"""Builds scalers from triggers and reads their metrics.

Sources: kedacore/keda pkg/scalers/scalersconfig/typed_config.go, pkg/scalers/{scaler,cron_scaler,cpu_memory_scaler,
kubernetes_workload_scaler,rabbitmq_scaler,redis_scaler}.go
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from k8scourse.errors import K8sCourseError
from k8scourse.kube.client.informers import Informers
from k8scourse.kube.client.measurements import Measurements, trigger_key
from k8scourse.kube.component_helpers.keda.scaler_rules import cross_field_errors, post_parse_error
from k8scourse.kube.component_helpers.keda.scaler_types import RESOURCES, Parameter, metric_name, scaler_types
from k8scourse.kube.component_helpers.keda.trigger_parameters import TriggerParameters, Values
from k8scourse.kube.component_helpers.project_images import KEDA_OPERATOR, container_with_image, running_pods
from k8scourse.kube.component_helpers.redis_servers import RedisServers
from k8scourse.kube.machinery.cron import parse_schedule
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.labels import parse_selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import Quantity, QuantityError, canonical, parse_quantity
from k8scourse.kube.machinery.time_zones import TimeZoneError

_PARAMETER_SOURCES = ("triggerMetadata", "authParams", "resolvedEnv")
_INTEGERS = ("int", "int64", "uint32")
_BOOLEANS = ("1", "t", "T", "TRUE", "true", "True", "0", "f", "F", "FALSE", "false", "False")
_NUMBER = re.compile(r"-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?")
UTILIZATION = (
    "'Utilization' metric type is unsupported for external metrics, allowed values are 'Value' or 'AverageValue'"
)


class ScalerError(K8sCourseError, ValueError):
    """A scaler cannot be built or cannot read its metric. The message matches KEDA's."""


@dataclass(frozen=True, slots=True)
class Scaler:
    """A parsed and validated trigger."""

    index: int
    type: str
    trigger: str
    """Its name in formulas, if it has one."""
    metric: str
    """The name of its external metric; "" for cpu and memory, which the autoscaler reads by itself."""
    spec: Object
    """The metric spec for the HPA that KEDA creates."""
    values: Values
    """The parameters, defaults included."""
    activation: float
    is_cached: bool

    @property
    def target(self) -> int:
        """The target in milli-units."""
        desired = self.spec["external"]["target"]
        return parse_quantity(desired.get("averageValue") or desired["value"]).milli_value()

    @property
    def is_by_value(self) -> bool:
        """Whether the target type is Value rather than AverageValue."""
        return self.spec["external"]["target"]["type"] == "Value"


# building


def build(
    trigger: Object, index: int, namespace: str, authentication: Values, environment: Values, *, is_source: bool = False
) -> Scaler:
    """Parse a trigger or raise ScalerError. *is_source* means that a formula uses it, so it needs no target."""
    kind = trigger["type"]
    known = scaler_types().get(kind)
    if known is None:
        raise ScalerError(f"no scaler found for type: {kind}")
    metadata = trigger["metadata"]
    metric_type = trigger.get("metricType", "")
    if kind in RESOURCES:
        return _resource_scaler(trigger, index, metadata, metric_type)
    if metric_type == "Utilization":
        raise ScalerError(f"error getting scaler metric type: {UTILIZATION}")
    found = {"triggerMetadata": metadata, "authParams": authentication, "resolvedEnv": environment}
    values, errors = _parse_parameters(known.parameters, found, kind)
    given = TriggerParameters(values, is_source=is_source)
    errors += cross_field_errors(kind, given)
    if errors:
        raise ScalerError(": ".join(filter(None, (known.errors, known.reading, "\n".join(errors)))))
    later = post_parse_error(given)
    if later:
        raise ScalerError(": ".join(filter(None, (known.errors, later))))
    name = metric_name(kind, index, {"namespace": namespace, **metadata, **values})
    target, activation = _thresholds(kind, values)
    type_of_target = metric_type or "AverageValue"
    field = "averageValue" if type_of_target == "AverageValue" else "value"
    external = {"metric": {"name": name}, "target": {"type": type_of_target, field: format_quantity(target)}}
    return Scaler(
        index,
        kind,
        trigger.get("name", ""),
        name,
        {"type": "External", "external": external},
        values,
        activation,
        bool(trigger.get("useCachedMetrics")),
    )


def _thresholds(kind: str, values: Values) -> tuple[float, float]:
    """Return a trigger's target and activation threshold.

    Source: KEDA pkg/scalers/redis_streams_scaler.go
    """
    known = scaler_types()[kind]
    candidates = (
        ("streamLength",) if "streamLength" in known.targets and not values.get("consumerGroup") else known.targets
    )
    # Scalers mark an unused alternative with a default of 0 or -1.
    name = next((name for name in candidates if float(values.get(name) or 0) > 0), "")
    return float(values.get(name) or known.target or 0), float(values.get(known.activation) or 0)


def format_quantity(value: float) -> str:
    """Format a number as a quantity with milli precision, clamped at zero (quantityFromFloat64)."""
    return str(Quantity.of_milli(round(max(value, 0) * 1000)))


def _resource_scaler(trigger: Object, index: int, metadata: Values, metric_type: str) -> Scaler:
    kind, prefix = trigger["type"], f"error parsing {trigger['type']} metadata"
    values, errors = _parse_parameters(scaler_types()[kind].parameters, {"triggerMetadata": metadata}, kind)
    if errors:
        raise ScalerError(f"{prefix}: {chr(10).join(errors)}")
    target: Object = {"type": metric_type}
    if metric_type == "AverageValue":
        try:
            target["averageValue"] = canonical(values["value"])
        except QuantityError as error:
            raise ScalerError(f"{prefix}: cannot parse '{values['value']}': {error}") from error
    elif metric_type == "Utilization":
        if not re.fullmatch("[+-]?[0-9]+", values["value"]):
            text = f"strconv.ParseInt: parsing {go_quote(values['value'])}: invalid syntax"
            raise ScalerError(f"{prefix}: {text}")
        target["averageUtilization"] = int(values["value"])
    else:
        text = f"unknown metric type: {metric_type}, allowed values are 'Utilization' or 'AverageValue'"
        raise ScalerError(f"{prefix}: {text}")
    spec: Object = {"type": "Resource", "resource": {"name": kind, "target": target}}
    if values.get("containerName"):
        about = {"name": kind, "container": values["containerName"], "target": target}
        spec = {"type": "ContainerResource", "containerResource": about}
    return Scaler(index, kind, trigger.get("name", ""), "", spec, values, 0, is_cached=False)


def _parse_parameters(
    parameters: tuple[Parameter, ...], given: Mapping[str, Values], kind: str
) -> tuple[dict[str, str], list[str]]:
    """Return the parameter values and their validation errors."""
    values: dict[str, str] = {}
    errors: list[str] = []
    for parameter in parameters:
        text = _find(parameter, given)
        if text and parameter.deprecated:
            errors.append(f"scaler {kind} info: {parameter.deprecated}")
            continue
        text = text or parameter.default
        if not text:
            if not (parameter.optional or parameter.deprecated):
                errors.append(f"missing required parameter {go_quote(parameter.name)} in [{' '.join(parameter.order)}]")
            continue
        error = _parameter_error(parameter, text)
        if error:
            errors.append(error)
        else:
            values[parameter.name] = text
    return values, errors


def _find(parameter: Parameter, given: Mapping[str, Values]) -> str:
    metadata = given["triggerMetadata"]
    for place in parameter.order or _PARAMETER_SOURCES:
        name = metadata.get(f"{parameter.name}FromEnv", "") if place == "resolvedEnv" else parameter.name
        text = given.get(place, {}).get(name, "").strip()
        if text:
            return text
    return ""


def _parameter_error(parameter: Parameter, text: str) -> str:
    if parameter.enum:
        wrong = [one for one in text.split(",") if one.strip() not in parameter.enum]
        if wrong:
            allowed = " ".join(parameter.enum)
            return f"parameter {go_quote(parameter.name)} value {go_quote(text)} must be one of [{allowed}]"
    start, kind = f"unable to set param {go_quote(parameter.name)} value {go_quote(text)}", parameter.type.strip("*")
    if kind == "bool" and text not in _BOOLEANS:
        inner = f"strconv.ParseBool: parsing {go_quote(text)}: invalid syntax"
        return f"{start}: unable to parse boolean value {go_quote(text)}: {inner}"
    if kind in (*_INTEGERS, "float64"):
        match = _NUMBER.match(text)
        problem = ""
        if match is None:
            problem = f"invalid character '{text[0]}' looking for beginning of value"
        elif match.end() < len(text):
            problem = f"invalid character '{text[match.end()]}' after top-level value"
        elif kind in _INTEGERS and (match[2] or match[3]):
            problem = f"json: cannot unmarshal number {text} into Go value of type {kind}"
        if problem:
            return f"{start}: unable to unmarshal to field type {kind}: {problem}"
    return ""


# measuring


@dataclass(frozen=True, slots=True)
class ScalerContext:
    """The data sources that scalers read."""

    informers: Informers
    measurements: Measurements
    now: int
    redis: RedisServers | None = None


class NoValueError(ScalerError):
    """A scaler's source is not simulated. That is a limit of the simulator, and no problem with the trigger."""


def read(scaler: Scaler, owner: tuple[str, str, str], context: ScalerContext) -> tuple[float, bool]:
    """Return a scaler's value and whether it is active. *owner* is (kind, namespace, name). Raises ScalerError."""
    if scaler.type == "cron":
        try:
            is_open = is_in_cron_window(scaler.values, context.now)
        except TimeZoneError as error:
            raise ScalerError(f"unable to load timezone: {error}") from error
        return (float(scaler.values["desiredReplicas"]) if is_open else 0.0), is_open
    if scaler.type == "kubernetes-workload":
        value = _count_pods(scaler.values, owner[1], context.informers)
    elif (reading := context.measurements.read(trigger_key(*owner, scaler.index))) is not None:
        if reading.amount is None:
            raise ScalerError(f"error inspecting {scaler.type}: the source is not responding")
        value = reading.amount.as_float()
    elif scaler.type == "redis" and (length := _redis_list_length(scaler.values, context)) is not None:
        value = float(length)
    else:
        raise NoValueError(f"the {scaler.type} scaler has no simulated value, because its source is not simulated")
    return value, value > scaler.activation


def connect(scaler: Scaler, owner: tuple[str, str, str], context: ScalerContext) -> None:
    """Log in to the source, as KEDA's Redis scaler does while it is built. Raises ScalerError.

    No other source is simulated as a server. A metric that was set stands for a server that accepts the login.
    """
    if scaler.type == "redis" and context.measurements.read(trigger_key(*owner, scaler.index)) is None:
        _redis_list_length(scaler.values, context)


def _redis_list_length(values: Values, context: ScalerContext) -> int | None:
    """Read a list from the operator's Pod, or return None if the cluster has no Redis server. Raises ScalerError."""
    pods = context.informers.list("pods")
    operator = next(running_pods(pods, KEDA_OPERATOR), None)
    if context.redis is None or operator is None or not any(container_with_image(pod, "redis") for pod in pods):
        return None
    address = values.get("address") or values.get("addresses") or f"{values.get('host')}:{values.get('port')}"
    try:
        items = context.redis.read_list(operator, address, values.get("password", ""), values["listName"])
    except PermissionError as error:
        raise ScalerError(f"connection to redis failed: {error}") from error
    except OSError as error:
        raise ScalerError(f"connection to redis failed: dial tcp {address}: {error}") from error
    # Applications use only the default database.
    return len(items) if values.get("databaseIndex", "0") == "0" else 0


def is_in_cron_window(values: Values, now: int) -> bool:
    """Return whether a cron window is active, meaning that it ends before it next starts."""
    start, end = (parse_schedule(values[name]).next(now, values["timezone"]) for name in ("start", "end"))
    return end is not None and (start is None or end <= start)


def _count_pods(values: Values, namespace: str, informers: Informers) -> float:
    selector = parse_selector(values.get("podSelector", ""))
    pods = [
        pod
        for pod in informers.list("pods", namespace)
        if selector.matches(pod["metadata"].get("labels")) and pod["status"].get("phase") not in ("Succeeded", "Failed")
    ]
    if values.get("groupByNode", "false").lower() in ("true", "t", "1"):
        return len({pod["spec"]["nodeName"] for pod in pods if pod["spec"].get("nodeName")})
    return len(pods)
