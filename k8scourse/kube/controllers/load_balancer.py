"""A simulated cloud controller that assigns and releases addresses for LoadBalancer Services.

It runs only in clusters with a cloud-controller-manager; otherwise such Services stay pending. Addresses are allocated
in order from a documentation network (RFC 5737).

Source: staging/src/k8s.io/cloud-provider/controllers/service/controller.go
"""

from typing import NamedTuple, Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.services import SOURCE_RANGES
from k8scourse.kube.controllers.pvc_protection import with_finalizer, without_finalizer

SERVICES = "services"
FINALIZER = "service.kubernetes.io/load-balancer-cleanup"
NETWORK = "203.0.113."
"""TEST-NET-3, which is reserved for documentation."""
MAX_LOAD_BALANCERS = 254
"""The maximum number of load balancers per cluster."""


class LoadBalancer(NamedTuple):
    """A cloud load balancer."""

    number: int
    """The last octet of its address."""
    service: Object
    """The Service as of the last sync."""


class LoadBalancerController(Controller):
    """Provisions and deletes load balancers."""

    name = "service-lb-controller"
    user = "system:serviceaccount:kube-system:service-controller"
    resource = SERVICES
    reporter = "service-controller"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._balancers: dict[Key, LoadBalancer] = {}
        """The cloud provider's state."""

    def start(self) -> None:
        """Watch Services."""
        self.informers.subscribe(SERVICES, self.name, "service_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the load balancers."""
        super().copy_state(source)
        self._balancers = source._balancers.copy()

    def service_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue Services that need a load balancer or have the cleanup finalizer."""
        # If the type changed, the load balancer must be deleted.
        if new is not None and (wants_balancer(new) or FINALIZER in (new["metadata"].get("finalizers") or ())):
            self.enqueue((new["metadata"]["namespace"], new["metadata"]["name"]))

    def sync(self, key: Key) -> None:
        """Reconcile the Service's load balancer (syncLoadBalancerIfNeeded)."""
        service = self.informers.get(SERVICES, key[1], key[0])
        if service is None:
            return
        if wants_balancer(service) and "deletionTimestamp" not in service["metadata"]:
            known = self._balancers.get(key)
            # Call the cloud provider only for relevant changes.
            if known is None or _needs_update(known.service, service):
                self._ensure(key, service)
        elif FINALIZER in (service["metadata"].get("finalizers") or ()):
            self._remove(key, service)

    def _ensure(self, key: Key, service: Object) -> None:
        self.recorder.event(service, "Normal", "EnsuringLoadBalancer", "Ensuring load balancer")
        # Add the finalizer first so that deleting the Service cannot leak the load balancer.
        if FINALIZER not in (service["metadata"].get("finalizers") or ()):
            service = self.client.update_status(SERVICES, with_finalizer(service, FINALIZER))
        # This is only a warning; an address is still assigned.
        if not self.informers.list("nodes"):
            text = "There are no available nodes for LoadBalancer"
            self.recorder.event(service, "Warning", "UnAvailableLoadBalancer", text)
        number = self._balancers[key].number if key in self._balancers else self._free_number()
        if number is None:
            text = "Error syncing load balancer: failed to ensure load balancer: the cloud has no address left"
            self.recorder.event(service, "Warning", "SyncLoadBalancerFailed", text)
            return
        address = f"{NETWORK}{number}"
        self.annotation("Service", service, SOURCE_RANGES)  # Record the read in the journal.
        self._update_status(service, [{"ip": address, "ipMode": "VIP"}])
        self._balancers[key] = LoadBalancer(number, service)
        self.recorder.event(service, "Normal", "EnsuredLoadBalancer", "Ensured load balancer")

    def _free_number(self) -> int | None:
        taken = {balancer.number for balancer in self._balancers.values()}
        # Addresses are reused, as in a real cloud.
        return next((one for one in range(1, MAX_LOAD_BALANCERS + 1) if one not in taken), None)

    def _remove(self, key: Key, service: Object) -> None:
        """Release the address, then remove the finalizer."""
        if self._balancers.pop(key, None) is not None:
            self.recorder.event(service, "Normal", "DeletingLoadBalancer", "Deleting load balancer")
        self._update_status(without_finalizer(service, FINALIZER), [])
        self.recorder.event(service, "Normal", "DeletedLoadBalancer", "Deleted load balancer")

    def _update_status(self, service: Object, ingress: list[Object]) -> Object:
        """Write the status and finalizers through the status subresource."""
        status = {**(service.get("status") or {}), "loadBalancer": {"ingress": ingress} if ingress else {}}
        return self.client.update_status(SERVICES, {**service, "status": status})


def _needs_update(old: Object, new: Object) -> bool:
    """Return whether a Service change affects its load balancer (needsUpdate)."""
    if (old["metadata"].get("annotations") or {}) != (new["metadata"].get("annotations") or {}):
        # Any annotation may hold a cloud provider setting.
        return True
    fields = ("ports", "loadBalancerIP", "loadBalancerSourceRanges", "externalIPs", "externalTrafficPolicy")
    return any(old["spec"].get(field) != new["spec"].get(field) for field in fields)


def wants_balancer(service: Object) -> bool:
    """Return whether the Service needs the default cloud load balancer (wantsLoadBalancer)."""
    # loadBalancerClass names another implementation, for instance MetalLB.
    return service["spec"].get("type") == "LoadBalancer" and service["spec"].get("loadBalancerClass") is None
