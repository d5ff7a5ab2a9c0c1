"""The status of GatewayClasses, Gateways and HTTPRoutes. Requests are routed in kube/networking/gateway.

Source: kubernetes-sigs/gateway-api v1.6, the condition types and reasons in apis/v1
"""

import ipaddress
from collections.abc import Mapping, Sequence

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.project_images import GATEWAY_PROXY, container_with_image
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.networking.gateway import attachment
from k8scourse.kube.networking.gateway.attachment import CONTROLLER, GROUP, Problem
from k8scourse.kube.networking.objects import GATEWAY_CLASSES, GATEWAY_RESOURCES, GATEWAYS, HTTP_ROUTES
from k8scourse.simulation.journal import Reason

_ADDRESS_POOL = ipaddress.ip_network("192.0.2.0/24")
"""A documentation range (RFC 5737), which stands for the addresses of a cloud provider's load balancers."""
_EVERYTHING: Key = ("", "")
"""The only key. Almost any change can affect any status, and a course cluster has few Gateways."""


class GatewayController(Controller):
    """Keeps the status of its Gateways and their routes current while its Pod is running."""

    name = "gateway-controller"
    user = "system:serviceaccount:gateway-system:gateway-proxy"
    resource = GATEWAYS

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._problems: list[Reason] = []
        """The reasons for the false conditions of the object whose status is being computed."""

    def start(self) -> None:
        """Watch everything that a condition depends on."""
        for resource in (*GATEWAY_RESOURCES, "services", "secrets", "namespaces"):
            self.informers.subscribe(resource, self.name, "object_changed")
        self.informers.subscribe("pods", self.name, "pod_changed")

    def object_changed(self, old: Object | None, new: Object | None) -> None:
        """Schedule a sync."""
        self.enqueue_late(_EVERYTHING)

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Catch up when the controller's own Pod starts."""
        if new is not None and container_with_image(new, GATEWAY_PROXY):
            self.enqueue_late(_EVERYTHING)

    def sync(self, key: Key) -> None:
        """Write each status that has changed."""
        if attachment.proxy_pod(self.informers) is None:
            return
        for gateway_class in self.informers.list(GATEWAY_CLASSES):
            if gateway_class["spec"]["controllerName"] == CONTROLLER:
                has_parameters = "parametersRef" in gateway_class["spec"]
                problem = (
                    Problem("InvalidParameters", "spec.parametersRef is not simulated") if has_parameters else None
                )
                conditions = self._conditions(gateway_class, _status(gateway_class), {"Accepted": problem})
                self._write(GATEWAY_CLASSES, gateway_class, {"conditions": conditions})
        gateways = self.informers.list(GATEWAYS)
        used = {attachment.address_of(gateway) for gateway in gateways}
        free = (address for address in map(str, _ADDRESS_POOL.hosts()) if address not in used)
        for gateway in gateways:
            if attachment.is_served(self.informers, gateway):
                address = attachment.address_of(gateway) or next(free, "")
                self._write(GATEWAYS, gateway, self._gateway_status(gateway, address))
        for route in self.informers.list(HTTP_ROUTES):
            parents = self._route_parents(route)
            if parents or "status" in route:
                self._write(HTTP_ROUTES, route, {"parents": parents})

    def _write(self, resource: str, obj: Object, status: Object) -> None:
        if status != _status(obj):
            self.client.update_status(resource, {**obj, "status": status})
        self.set_open(subject_of(obj), *self._problems)
        self._problems = []

    def _conditions(self, obj: Object, previous: Object, problems: Mapping[str, Problem | None]) -> list[Object]:
        """Return one condition for each type, which keeps the time in *previous* unless its status has changed."""
        since = {(one["type"], one["status"]): one["lastTransitionTime"] for one in previous.get("conditions", ())}
        conditions: list[Object] = []
        for name, problem in problems.items():
            status = str(problem is None)
            reason, message = problem or (name, "")
            if problem and not any(known.facts["error"] == message for known in self._problems):
                code = Code.GATEWAY_REJECTS if name != "ResolvedRefs" else Code.GATEWAY_CANNOT_RESOLVE
                self._problems.append(reason_for(obj, code, condition=name, reason=reason, error=message))
            conditions.append(
                {
                    "lastTransitionTime": since.get((name, status)) or format_time(self.engine.now),
                    "message": message,
                    "observedGeneration": obj["metadata"]["generation"],
                    "reason": reason,
                    "status": status,
                    "type": name,
                }
            )
        return conditions

    def _gateway_status(self, gateway: Object, address: str) -> Object:
        listeners = gateway["spec"]["listeners"]
        invalid = [one["name"] for one in listeners if attachment.programming_problem(self.informers, gateway, one)]
        some_invalid = Problem("ListenersNotValid", f"invalid listeners: {', '.join(invalid)}")
        rejected = attachment.gateway_problem(gateway) or (some_invalid if len(invalid) == len(listeners) else None)
        not_programmed = rejected and Problem("Invalid", rejected.message)
        if not address:
            not_programmed = Problem("AddressNotAssigned", "all addresses are in use")
        conditions = self._conditions(gateway, _status(gateway), {"Accepted": rejected, "Programmed": not_programmed})
        if invalid and not rejected:
            # The valid listeners work, so the Gateway stays accepted.
            conditions[0] |= some_invalid._asdict()
        return {
            **({"addresses": [{"type": "IPAddress", "value": address}]} if address else {}),
            "conditions": conditions,
            "listeners": [self._listener_status(gateway, listener) for listener in listeners],
        }

    def _listener_status(self, gateway: Object, listener: Object) -> Object:
        invalid = attachment.programming_problem(self.informers, gateway, listener)
        problems = {
            "Accepted": attachment.listener_problem(gateway, listener),
            "ResolvedRefs": attachment.certificate_problem(self.informers, gateway, listener)
            or attachment.kinds_problem(listener),
            "Programmed": invalid and Problem("Invalid", invalid.message),
        }
        previous = _entry(_status(gateway).get("listeners"), "name", listener["name"])
        return {
            "attachedRoutes": len(attachment.attached_routes(self.informers, gateway, listener)),
            "conditions": self._conditions(gateway, previous, problems),
            "name": listener["name"],
            "supportedKinds": [{"group": GROUP, "kind": "HTTPRoute"}]
            if attachment.allows_http_routes(listener)
            else [],
        }

    def _route_parents(self, route: Object) -> list[Object]:
        """Return a status for each parent that this controller serves. Nobody reports a parent that does not exist."""
        backends = [backend for rule in route["spec"]["rules"] for backend in rule.get("backendRefs", ())]
        services = (attachment.resolve_backend(self.informers, route, backend) for backend in backends)
        unresolved = next((service for service in services if isinstance(service, Problem)), None)
        parents: list[Object] = []
        for reference in route["spec"].get("parentRefs") or ():
            gateway = attachment.parent_of(self.informers, route, reference)
            if gateway is None or not attachment.is_served(self.informers, gateway):
                continue
            rejected = attachment.attach(self.informers, route, reference, gateway).problem
            previous = _entry(_status(route).get("parents"), "parentRef", reference)
            conditions = self._conditions(route, previous, {"Accepted": rejected, "ResolvedRefs": unresolved})
            parents.append({"conditions": conditions, "controllerName": CONTROLLER, "parentRef": reference})
        return parents


def _status(obj: Object) -> Object:
    return obj.get("status") or {}


def _entry(entries: Sequence[Object] | None, key: str, value: object) -> Object:
    return next((entry for entry in entries or () if entry.get(key) == value), {})
