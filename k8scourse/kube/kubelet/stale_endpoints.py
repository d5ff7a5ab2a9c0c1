"""The endpoints of deleted Pods that the proxies still use.

The kubelet and the proxies learn of a deletion independently, so a container can receive SIGTERM while requests are
still sent to it. A preStop hook that sleeps closes this gap.
"""

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import SERVICE_NAME_LABEL
from k8scourse.kube.networking.objects import condition
from k8scourse.kube.shell.machine import SECOND

PROXY_DELAY = 2 * SECOND
"""How long the proxies keep such an endpoint with `start_delays`. Real delays depend on the cluster and its load."""


class StaleEndpoints:
    """The parts of old EndpointSlices that kube-proxy, Ingress controllers and Gateways have not replaced yet."""

    def __init__(self, context: ComponentContext) -> None:
        self._engine = context.engine
        self._informers = context.informers
        self.slices: tuple[Object, ...] = ()
        """Oldest first. Each has one timer."""

    def slice_changed(self, old: Object, new: Object | None) -> None:
        """Keep the endpoints that are no longer ready because their Pods have been deleted."""
        still_ready = _ready_endpoints(new or {})
        stale = []
        for address, endpoint in _ready_endpoints(old).items():
            if address not in still_ready and self._is_deleted_pod(endpoint.get("targetRef") or {}):
                stale.append(endpoint)
        if stale:
            self.slices += ({**old, "endpoints": stale},)
            self._engine.call_after(PROXY_DELAY, "kubelet", "proxies_updated")

    def drop_oldest(self) -> None:
        """Forget the slice whose timer is due."""
        self.slices = self.slices[1:]

    def of(self, service: Object) -> list[Object]:
        """Return the stale slices of a Service."""
        slices = []
        for endpoint_slice in self.slices:
            metadata = endpoint_slice["metadata"]
            name = (metadata.get("labels") or {}).get(SERVICE_NAME_LABEL)
            if (metadata["namespace"], name) == (service["metadata"]["namespace"], service["metadata"]["name"]):
                slices.append(endpoint_slice)
        return slices

    def _is_deleted_pod(self, reference: Object) -> bool:
        if reference.get("kind") != "Pod" or "uid" not in reference:
            return False
        pod = self._informers.get("pods", reference.get("name", ""), reference.get("namespace", ""))
        return pod is None or pod["metadata"]["uid"] != reference["uid"] or "deletionTimestamp" in pod["metadata"]


def _ready_endpoints(endpoint_slice: Object) -> dict[str, Object]:
    endpoints = endpoint_slice.get("endpoints") or ()
    return {endpoint["addresses"][0]: endpoint for endpoint in endpoints if condition(endpoint, "ready")}
