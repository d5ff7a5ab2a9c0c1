"""Simulated metric values: pod resource usage, queue lengths, and external metrics.

These are not API objects. Scenarios, notebooks, and load models set them, and the metrics APIs and KEDA scalers read
them.
"""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.machinery.quantity import Quantity, parse_quantity

MetricKey = tuple[str, ...]
"""Identifies a metric. Created by `external_key`, `object_key`, `trigger_key`, and `usage_key`."""

EXTERNAL, OBJECT, TRIGGER, USAGE = "external", "object", "trigger", "usage"


class MetricReading(NamedTuple):
    """A metric sample. An *amount* of None means that reading the metric fails."""

    amount: Quantity | None
    window: int = 15_000_000_000
    """The sampling window in nanoseconds. metrics-server scrapes every 15 s (--metric-resolution)."""


FAILED_READING = MetricReading(None)
"""The reading of a failing metric, as opposed to one that is not set."""


class Usage(NamedTuple):
    """The resources that a container is using."""

    cpu: int
    """Millicores."""
    memory: int
    """Bytes."""


UsageSampler = Callable[[dict[str, Any]], Mapping[str, Usage]]
"""Returns the usage of a pod's running containers, by name."""


def external_key(name: str) -> MetricKey:
    """Return the key for a metric in external.metrics.k8s.io."""
    return EXTERNAL, name


def object_key(kind: str, namespace: str, name: str, metric: str) -> MetricKey:
    """Return the key for an object's metric in custom.metrics.k8s.io."""
    return OBJECT, kind, namespace, name, metric


def trigger_key(kind: str, namespace: str, name: str, index: int) -> MetricKey:
    """Return the key for the trigger at *index* in a ScaledObject or ScaledJob."""
    return TRIGGER, kind, namespace, name, str(index)


def usage_key(kind: str, namespace: str, name: str, resource: str) -> MetricKey:
    """Return the key for the per-pod resource usage of a workload or Pod."""
    return USAGE, kind, namespace, name, resource


def read_metric(entry: Mapping[str, Any], namespace: str = "default") -> tuple[MetricKey, MetricReading]:
    """Parse a `metrics` entry of a cluster configuration or a `metric` action (see docs/keywords.md).

    Raises ValueError if the metric or its value is not specified, and QuantityError if the value is invalid.
    """
    namespace = entry.get("namespace", namespace)
    if entry.get("fails"):
        reading = FAILED_READING
    elif entry.get("value") is None:
        raise ValueError("a metric needs a value, or fails: true")
    else:
        window = {"window": parse_duration(entry["window"])} if "window" in entry else {}
        reading = MetricReading(parse_quantity(entry["value"]), **window)
    # The fields that are present determine the metric type.
    if "external" in entry:
        return external_key(entry["external"]), reading
    if "kind" not in entry or "name" not in entry:
        raise ValueError("a metric requires either external, or the kind and name of an object")
    kind, name = entry["kind"], entry["name"]
    if "resource" in entry:
        return usage_key(kind, namespace, name, entry["resource"]), reading
    if "metric" in entry:
        return object_key(kind, namespace, name, entry["metric"]), reading
    # Only KEDA objects have triggers.
    if kind not in ("ScaledObject", "ScaledJob"):
        raise ValueError(f"a metric of {kind} {name} needs a resource (cpu, memory) or the name of the metric")
    return trigger_key(kind, namespace, name, int(entry.get("trigger", 0))), reading


class Measurements:
    """The metric values of one cluster."""

    __slots__ = ("_instruments", "_readings", "followers", "moving", "sampler")

    def __init__(self) -> None:
        self._readings: dict[MetricKey, MetricReading] = {}
        self._instruments: dict[MetricKey, Callable[[], MetricReading]] = {}
        self.sampler: Callable[[], UsageSampler] | None = None
        """Starts a sample of what container processes use. The kubelet sets it."""
        self.moving: set[str] = set()
        """The sources of time-varying metrics. While any exist, readings must not be assumed constant."""
        self.followers: list[str] = []
        """The components whose `measured()` method is called when a metric changes."""

    def subscribe(self, component: str) -> None:
        """Subscribe *component* ahead of earlier subscribers, so that KEDA handles activation before the HPA runs."""
        self.followers.insert(0, component)

    def set(self, key: MetricKey, reading: MetricReading) -> None:
        """Set a metric to a constant reading."""
        self._readings[key] = reading

    def connect(self, key: MetricKey, instrument: Callable[[], MetricReading]) -> None:
        """Read a metric from a callback until a constant reading is set. Forks must connect their own callbacks."""
        self._readings.pop(key, None)
        self._instruments[key] = instrument

    @property
    def has_values(self) -> bool:
        """Whether any metric was set."""
        return bool(self._readings or self._instruments)

    def forget(self, key: MetricKey) -> None:
        """Remove a metric's constant reading."""
        self._readings.pop(key, None)

    def read(self, key: MetricKey) -> MetricReading | None:
        """Return the current reading, or None if the metric is not set."""
        reading = self._readings.get(key)
        if reading is None and key in self._instruments:
            return self._instruments[key]()
        return reading

    def of_kind(self, kind: str) -> list[MetricKey]:
        """Return the keys of all metrics of one type, such as external or usage."""
        return [what for what in {**self._readings, **self._instruments} if what[0] == kind]

    def fork(self) -> Measurements:
        """Return an independent copy of the readings. Callbacks must be connected again."""
        clone = Measurements()
        # A shallow copy is enough: readings are never changed.
        clone._readings = self._readings.copy()
        clone.moving = self.moving.copy()
        clone.followers = self.followers.copy()
        return clone
