"""The resource, custom and external metrics APIs, as served by metrics-server and an adapter.

Each API is enabled when the first metric of its type is set, or by an addon.

Sources: kubernetes-sigs/metrics-server pkg/api, kubernetes-sigs/custom-metrics-apiserver pkg/provider
"""

from collections.abc import Iterator, Mapping
from typing import Any, Self

from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.autoscaling.metrics_client import CUSTOM, EXTERNAL, RESOURCES
from k8scourse.kube.client import measurements
from k8scourse.kube.client.component import Component
from k8scourse.kube.client.measurements import MetricKey, MetricReading, UsageSampler
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.duration import format_duration
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.quantity import Quantity, parse_quantity
from k8scourse.kube.machinery.status import ApiError, failure, internal_error, not_found, service_unavailable
from k8scourse.kube.machinery.timestamps import format_time, parse_time

SECOND = 1_000_000_000
WINDOW = 15 * SECOND
"""metrics-server --metric-resolution. A pod has no sample until it has run this long."""
IDLE_USAGE = {"cpu": parse_quantity("0"), "memory": parse_quantity("2Mi")}
"""The default resource usage of a pod."""
ALL_METRICS = "*"
"""A wildcard for all metrics of an object."""
_READ = ("get", "list")


def _resource_info(group_version: str, plural: str, kind: str, *, namespaced: bool = True) -> ResourceInfo:
    group, _, version = group_version.partition("/")
    return ResourceInfo(group, version, kind, plural, "", namespaced=namespaced, verbs=_READ)


RESOURCE_METRICS = (
    _resource_info(RESOURCES, "nodes", "NodeMetrics", namespaced=False),
    _resource_info(RESOURCES, "pods", "PodMetrics"),
)
CUSTOM_METRICS = (_resource_info(CUSTOM, "pods", "MetricValueList"),)
EXTERNAL_METRICS = (_resource_info(EXTERNAL, "externalmetrics", "ExternalMetricValueList"),)
APIS = {
    measurements.USAGE: RESOURCE_METRICS,
    measurements.OBJECT: CUSTOM_METRICS,
    measurements.EXTERNAL: EXTERNAL_METRICS,
}
"""The API that each type of measurement enables."""


class MetricsAPIs(Component):
    """Serves the metrics API groups that no addon provides."""

    name = "metrics-apis"
    user = "system:serviceaccount:kube-system:metrics-server"

    def start(self) -> None:
        """Do nothing; this component only handles requests."""

    def copy_state(self, source: Self) -> None:
        """Do nothing; the readings are stored in the cluster context."""

    @property
    def is_available(self) -> bool:
        """Whether requests are served. Metrics that a scenario sets need no Pod."""
        return True

    def serve(self, info: RequestInfo) -> Any:
        """Handle a metrics request. Raises ApiError."""
        if not self.is_available:
            raise service_unavailable("the server is currently unable to handle the request")
        if info.group == "metrics.k8s.io":
            return self._resource_metrics(info)
        return self._external(info) if info.group == "external.metrics.k8s.io" else self._custom(info)

    # metrics.k8s.io

    def _resource_metrics(self, info: RequestInfo) -> Object:
        of_nodes = info.resource == "nodes"
        kind, objects = ("NodeMetrics", "nodes") if of_nodes else ("PodMetrics", "pods")
        sampler = self.context.measurements.sampler
        sample = sampler() if sampler is not None else None
        measure = self._node_metrics if of_nodes else self._pod_metrics
        if info.name:
            found = self.informers.get(objects, info.name, "" if of_nodes else info.namespace)
            item = None if found is None else measure(found, sample)
            if item is None:
                raise not_found(f"{objects}.metrics.k8s.io", info.name)
            return {"kind": kind, "apiVersion": RESOURCES, **item}
        listed = self.informers.list(objects, "" if of_nodes else info.namespace)
        chosen = [one for one in listed if info.label_selector.matches(one["metadata"].get("labels"))]
        items = [measure(one, sample) for one in chosen]
        found_items = [item for item in items if item is not None]
        return {"kind": f"{kind}List", "apiVersion": RESOURCES, "metadata": {}, "items": found_items}

    def _pod_metrics(self, pod: Object, sample: UsageSampler | None) -> Object | None:
        usage = self._usage(pod, sample)
        if usage is None:
            return None
        containers = [{"name": name, "usage": _format_usage(share)} for name, share in usage.items()]
        own = self.context.measurements.read(next(self._measurement_keys(pod, "cpu")))
        window = format_duration(WINDOW if own is None else own.window)
        return {**self._sample_metadata(pod), "window": window, "containers": containers}

    def _sample_metadata(self, obj: Object) -> Object:
        metadata = {name: obj["metadata"][name] for name in ("name", "namespace", "labels") if name in obj["metadata"]}
        now = format_time(self.engine.now)
        return {"metadata": {**metadata, "creationTimestamp": now}, "timestamp": now}

    def _usage(self, pod: Object, sample: UsageSampler | None) -> dict[str, dict[str, Quantity]] | None:
        """Return the usage of each container of a pod, or None if there is no sample yet."""
        declared = self._declared_usage(pod)
        if declared is None:
            return None
        found = {one["name"]: dict(IDLE_USAGE) for one in pod["spec"]["containers"]}
        for name, used in sample(pod).items() if sample is not None else ():
            found[name] = {"cpu": parse_quantity(f"{used.cpu}m"), "memory": parse_quantity(f"{used.memory >> 20}Mi")}
        # A declared value is the total for the pod, and is attributed to its first container.
        for index, share in enumerate(found.values()):
            share.update(dict.fromkeys(declared, _ZERO) if index else declared)
        return found

    def _declared_usage(self, pod: Object) -> dict[str, Quantity] | None:
        """Return the values from `set_metric` or the load generator, or None if there is no sample yet."""
        own = self.context.measurements.read(next(self._measurement_keys(pod, "cpu")))
        if own is not None:
            return None if own.amount is None else {"cpu": own.amount}
        status = pod.get("status") or {}
        if status.get("phase") != "Running" or not status.get("startTime"):
            return None
        if parse_time(status["startTime"]) + WINDOW > self.engine.now:
            return None
        found: dict[str, Quantity] = {}
        for resource in IDLE_USAGE:
            for what in self._measurement_keys(pod, resource):
                reading = self.context.measurements.read(what)
                if reading is not None:
                    if reading.amount is None:
                        return None
                    found[resource] = reading.amount
                    break
        return found

    def _measurement_keys(self, pod: Object, resource: str) -> Iterator[MetricKey]:
        """Yield the measurement keys for a pod and its owners, most specific first."""
        namespace, obj, kind = pod["metadata"]["namespace"], pod, "Pod"
        while True:
            yield measurements.usage_key(kind, namespace, obj["metadata"]["name"], resource)
            owner = controller_of(obj)
            if owner is None:
                return
            kind = owner["kind"]
            if kind != "ReplicaSet":
                yield measurements.usage_key(kind, namespace, owner["name"], resource)
                return
            found = self.informers.get("replicasets.apps", owner["name"], namespace)
            if found is None:
                return
            obj = found

    def _node_metrics(self, node: Object, sample: UsageSampler | None) -> Object:
        total = dict.fromkeys(IDLE_USAGE, _ZERO)
        for pod in self.informers.pods_on(node["metadata"]["name"]):
            for share in (self._usage(pod, sample) or {}).values():
                total = {name: total[name] + amount for name, amount in share.items()}
        return {**self._sample_metadata(node), "window": "15s", "usage": _format_usage(total)}

    # external.metrics.k8s.io

    def _external(self, info: RequestInfo) -> Object:
        reading = self.context.measurements.read(measurements.external_key(info.resource))
        items = [] if reading is None else [self._value({"metricName": info.resource, "metricLabels": {}}, reading)]
        return {"kind": "ExternalMetricValueList", "apiVersion": EXTERNAL, "metadata": {}, "items": items}

    def _value(self, about: Object, reading: MetricReading) -> Object:
        if reading.amount is None:
            raise internal_error("the metric source is unavailable")
        return {**about, "timestamp": format_time(self.engine.now), "value": str(reading.amount)}

    # custom.metrics.k8s.io

    def _custom(self, info: RequestInfo) -> Object:
        metric, plural = info.subresource, info.resource.partition(".")[0]
        if info.name == "*":
            items = list(self._selected_pod_metrics(info, metric))
            if not items:
                raise _unknown_metric(metric, "pods")
        else:
            items = [self._object_metric(info, plural, metric)]
        return {"kind": "MetricValueList", "apiVersion": CUSTOM, "metadata": {}, "items": items}

    def _selected_pod_metrics(self, info: RequestInfo, metric: str) -> Iterator[Object]:
        for pod in self.informers.list("pods", info.namespace):
            name, labels = pod["metadata"]["name"], pod["metadata"].get("labels")
            reading = self._metric_of("Pod", info.namespace, name, metric)
            if reading is not None and info.label_selector.matches(labels):
                about = {"kind": "Pod", "namespace": info.namespace, "name": name, "apiVersion": "/v1"}
                yield self._value({"describedObject": about, "metric": {"name": metric}}, reading)

    def _object_metric(self, info: RequestInfo, plural: str, metric: str) -> Object:
        for what in self.context.measurements.of_kind(measurements.OBJECT):
            _, kind, namespace, name, measured = what
            if (namespace, name, measured) == (info.namespace, info.name, metric) and _is_plural(plural, kind):
                reading = self.context.measurements.read(what)
                if reading is not None:
                    about = {"kind": kind, "namespace": namespace, "name": name}
                    return self._value({"describedObject": about, "metric": {"name": metric}}, reading)
        raise _unknown_metric(metric, info.resource, info.name)

    def _metric_of(self, kind: str, namespace: str, name: str, metric: str) -> MetricReading | None:
        """Return the reading for a metric, falling back to the object's wildcard reading."""
        read = self.context.measurements.read
        return read(measurements.object_key(kind, namespace, name, metric)) or read(
            measurements.object_key(kind, namespace, name, ALL_METRICS)
        )


_ZERO = parse_quantity("0")


def _format_usage(usage: Mapping[str, Quantity]) -> Object:
    return {name: str(amount) for name, amount in usage.items()}


def _is_plural(plural: str, kind: str) -> bool:
    return plural in (f"{kind.lower()}s", f"{kind.lower()}es")


def _unknown_metric(metric: str, resource: str, name: str = "") -> ApiError:
    """custom-metrics-apiserver pkg/provider/errors.go"""
    target = f" {name}" if name else ""
    return failure(404, "NotFound", f"the server could not find the metric {metric} for {resource}{target}")
