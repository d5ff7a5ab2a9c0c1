"""Read-only access to the API objects that this package uses."""

from collections.abc import Callable, Sequence
from typing import Any, Protocol

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import SERVICE_NAME_LABEL

SLICES = "endpointslices.discovery.k8s.io"
INGRESSES = "ingresses.networking.k8s.io"
INGRESS_CLASSES = "ingressclasses.networking.k8s.io"
POLICIES = "networkpolicies.networking.k8s.io"
CLUSTER_POLICIES = "clusternetworkpolicies.policy.networking.k8s.io"
GATEWAY_CLASSES = "gatewayclasses.gateway.networking.k8s.io"
GATEWAYS = "gateways.gateway.networking.k8s.io"
HTTP_ROUTES = "httproutes.gateway.networking.k8s.io"
REFERENCE_GRANTS = "referencegrants.gateway.networking.k8s.io"
GATEWAY_RESOURCES = (GATEWAY_CLASSES, GATEWAYS, HTTP_ROUTES, REFERENCE_GRANTS)


class Objects(Protocol):
    """A reader of cluster objects. *resource* has the form services or ingresses.networking.k8s.io."""

    def get(self, resource: str, name: str, namespace: str = "") -> dict[str, Any] | None:
        """Return the object, or None."""
        ...

    def list(self, resource: str, namespace: str = "") -> Sequence[dict[str, Any]]:
        """Return the objects in one namespace or in all."""
        ...

    def derived[Source, Value](self, build: Callable[[Source], Value], source: Source) -> Value:
        """Return `build(source)`, which may be kept while the objects are the same."""
        ...


def slices_of(objects: Objects, namespace: str, name: str) -> Sequence[Object]:
    """Return all EndpointSlices of a Service, sorted by name."""
    return objects.derived(_slices_by_service, objects).get((namespace, name), ())


def _slices_by_service(objects: Objects) -> dict[tuple[str, str | None], list[Object]]:
    slices = {}
    for item in sorted(objects.list(SLICES), key=lambda item: item["metadata"]["name"]):
        # Match by label, because manually created slices have no owner.
        service = (item["metadata"].get("labels") or {}).get(SERVICE_NAME_LABEL)
        slices.setdefault((item["metadata"]["namespace"], service), []).append(item)
    return slices


def condition(endpoint: Object, name: str) -> bool:
    """Return an endpoint's condition. The defaults are ready, serving and not terminating."""
    value = (endpoint.get("conditions") or {}).get(name)
    if value is None and name == "serving":
        # In older slices, `serving` is unset and follows `ready`.
        return condition(endpoint, "ready")
    return name != "terminating" if value is None else bool(value)
