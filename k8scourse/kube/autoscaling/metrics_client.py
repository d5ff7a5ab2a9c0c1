"""The HPA's client for the metrics APIs.

Sources: pkg/controller/podautoscaler/metrics/client.go, staging/src/k8s.io/metrics/pkg/client
"""

from collections.abc import Mapping

from k8scourse.kube.autoscaling.replica_calculator import SECOND, CalculationError, NoSamplesError, Sample
from k8scourse.kube.client.client import Client
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.machinery.labels import Selector, selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import parse_time

RESOURCES, CUSTOM, EXTERNAL = (
    "metrics.k8s.io/v1beta1",
    "custom.metrics.k8s.io/v1beta2",
    "external.metrics.k8s.io/v1beta1",
)
DEFAULT_WINDOW = 60 * SECOND


class MetricsClient:
    """Fetches metrics as one user. All methods raise CalculationError with the upstream message."""

    def __init__(self, client: Client) -> None:
        self._client = client

    def _items(self, group_version: str, path: str, query: Mapping[str, str], api: str) -> list[Object]:
        given = {name: value for name, value in query.items() if value}
        try:
            response = self._client.request("GET", f"/apis/{group_version}/{path}", query=given)
        except ApiError as error:
            text = _error_message(error, group_version, path)
            raise CalculationError(f"unable to fetch metrics from {api} metrics API: {text}") from error
        return response["items"]

    def get_resource_metric(
        self, resource: str, namespace: str, selector: Selector, container: str = ""
    ) -> dict[str, Sample]:
        """Return resource usage by pod name, optionally for a single *container*."""
        items = self._items(RESOURCES, f"namespaces/{namespace}/pods", {"labelSelector": str(selector)}, "resource")
        if not items:
            raise NoSamplesError("no metrics returned from resource metrics API")
        found: dict[str, Sample] = {}
        for item in items:
            parts = [one for one in item["containers"] if container in ("", one["name"])]
            amounts = [one["usage"].get(resource) for one in parts]
            if parts and None not in amounts:
                value = sum(parse_quantity(amount).milli_value() for amount in amounts)
                taken, window = parse_time(item["timestamp"]), parse_duration(item["window"])
                found[item["metadata"]["name"]] = Sample(value, taken, window)
        return found

    def get_pods_metric(
        self, metric: str, namespace: str, selector: Selector, metric_selector: str
    ) -> dict[str, Sample]:
        """Return a custom metric for each selected pod, by pod name."""
        query = {"labelSelector": str(selector), "metricLabelSelector": metric_selector}
        items = self._items(CUSTOM, f"namespaces/{namespace}/pods/*/{metric}", query, "custom")
        if not items:
            raise CalculationError("no metrics returned from custom metrics API")
        return {item["describedObject"]["name"]: _sample(item) for item in items}

    def get_object_metric(self, metric: str, namespace: str, reference: Object, metric_selector: str) -> int:
        """A metric of one object, in milli-units."""
        group = reference.get("apiVersion", "").rpartition("/")[0]
        kind, name = reference["kind"], reference["name"]
        plural = f"{kind.lower()}{'es' if kind.lower().endswith('s') else 's'}"
        resource = f"{plural}.{group}" if group else plural
        path = f"namespaces/{namespace}/{resource}/{name}/{metric}"
        if (kind, group) == ("Namespace", ""):
            path = f"namespaces/{namespace}/metrics/{metric}"
        items = self._items(CUSTOM, path, {"metricLabelSelector": metric_selector}, "custom")
        if not items:
            text = "the custom metrics API server returned no results"
            raise CalculationError(f"unable to fetch metrics from custom metrics API: {text}")
        return parse_quantity(items[0]["value"]).milli_value()

    def get_external_metric(self, metric: str, namespace: str, selector: Object | None) -> int:
        """Return the sum of all series of an external metric, in milli-units."""
        labels = "" if selector is None else str(selector_from(selector))
        items = self._items(EXTERNAL, f"namespaces/{namespace}/{metric}", {"labelSelector": labels}, "external")
        if not items:
            raise CalculationError("no metrics returned from external metrics API")
        return min(sum(parse_quantity(item["value"]).milli_value() for item in items), 2**63 - 1)


def _sample(item: Object) -> Sample:
    seconds = item.get("windowSeconds")
    window = DEFAULT_WINDOW if seconds is None else seconds * SECOND
    return Sample(parse_quantity(item["value"]).milli_value(), parse_time(item["timestamp"]), window)


def _error_message(error: ApiError, group_version: str, path: str) -> str:
    """Return the error message as client-go reports it, including for unregistered API groups."""
    if not error.message.startswith("the server could not find the requested resource"):
        return error.message
    if group_version == CUSTOM:
        return "no custom metrics API (custom.metrics.k8s.io) registered"
    resource, group = path.split("/")[2], group_version.partition("/")[0]
    return f"the server could not find the requested resource (get {resource}.{group})"
