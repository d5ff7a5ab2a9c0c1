"""The ingress-nginx controller's Sync events and Ingress status updates.

Request routing is implemented in kube/networking/ingress_nginx.py.

Sources: kubernetes/ingress-nginx v1.15: internal/ingress/status/status.go, internal/ingress/controller/store/store.go
"""

from contextlib import suppress
from typing import Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.component_helpers.project_images import NGINX_CONTROLLER, container_with_image, flags_of
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.networking.ingress_entry import controller_of, controller_pods
from k8scourse.kube.networking.nginx_settings import CONTROLLER
from k8scourse.kube.networking.objects import INGRESS_CLASSES, INGRESSES

UPDATE_INTERVAL = 60_000_000_000


class NginxIngressController(Controller):
    """Updates the status of its Ingresses once a minute while a controller pod is running."""

    name = "nginx-ingress-controller"
    user = "system:serviceaccount:ingress-nginx:ingress-nginx"
    resource = INGRESSES

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._since: int | None = None
        """When the first controller pod started. Status updates are scheduled relative to this time."""
        self._planned: int | None = None

    def start(self) -> None:
        """Watch Ingresses, their classes, and the controller's own pods and Service."""
        self.informers.subscribe("pods", self.name, "pod_changed")
        self.informers.subscribe("services", self.name, "service_changed")
        self.informers.subscribe(INGRESSES, self.name, "ingress_changed")
        self.informers.subscribe(INGRESS_CLASSES, self.name, "class_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the status update schedule."""
        super().copy_state(source)
        self._since, self._planned = source._since, source._planned

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Recheck whether the controller is running when one of its pods changes."""
        if container_with_image(new or old or {}, NGINX_CONTROLLER):
            self.engine.call_late(self.name, "sync_pods")

    def service_changed(self, old: Object | None, new: Object | None) -> None:
        """Recheck the addresses when a Service changes, because it may be the published one."""
        self._schedule_update()

    def class_changed(self, old: Object | None, new: Object | None) -> None:
        """Resync all Ingresses when an IngressClass is added."""
        if new is not None and old is None:
            for ingress in self.informers.list(INGRESSES):
                self.ingress_changed(None, ingress)

    def ingress_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue an Ingress that is new or whose spec or annotations changed."""
        if self._since is None or new is None:
            return
        if old is None or old["spec"] != new["spec"] or _annotations(old) != _annotations(new):
            self.enqueue((new["metadata"]["namespace"], new["metadata"]["name"]))

    def sync(self, key: Key) -> None:
        """Record a Sync event and schedule a status update for an Ingress of this controller's class."""
        ingress = self.informers.get(INGRESSES, key[1], key[0])
        if ingress is None or self._since is None or controller_of(self.informers, ingress) != CONTROLLER:
            return
        self.recorder.event(ingress, "Normal", "Sync", "Scheduled for sync")
        self._schedule_update()

    # addresses

    def sync_pods(self) -> None:
        """Start or stop the controller according to the state of its pods."""
        pods = controller_pods(self.informers)
        if pods:
            self.use_service_account(pods[0])
        if pods and self._since is None:
            self._since = self.engine.now
            for ingress in self.informers.list(INGRESSES):
                self.ingress_changed(None, ingress)
        elif not pods and self._since is not None:
            # The last pod clears the addresses (UpdateStatusOnShutdown).
            self._update_statuses()
            self._since = None
        self._schedule_update()

    def _schedule_update(self) -> None:
        """Schedule a status update for the next interval if any Ingress is out of date."""
        if self._planned is not None or self._since is None or not self._outdated_ingresses():
            return
        passed = (self.engine.now - self._since) // UPDATE_INTERVAL
        self._planned = self._since + (passed + 1) * UPDATE_INTERVAL
        self.engine.call_at(self._planned, self.name, "update_addresses")

    def update_addresses(self) -> None:
        """Run the scheduled status update."""
        self._planned = None
        if self._since is not None:
            self._update_statuses()

    def _update_statuses(self) -> None:
        addresses = self._addresses()
        for ingress in self._outdated_ingresses():
            status = {**(ingress.get("status") or {}), "loadBalancer": {"ingress": addresses} if addresses else {}}
            # The real controller only logs an error, such as missing permissions during `helm uninstall`.
            with suppress(ApiError):
                self.client.update_status(INGRESSES, {**ingress, "status": status})

    def _outdated_ingresses(self) -> list[Object]:
        addresses = self._addresses()
        mine = (one for one in self.informers.list(INGRESSES) if controller_of(self.informers, one) == CONTROLLER)
        return [one for one in mine if _published_addresses(one) != addresses]

    def _addresses(self) -> list[Object]:
        """Return the addresses of the published Service, or of the nodes with a ready pod (runningAddresses)."""
        pods = controller_pods(self.informers)
        flags = flags_of(container_with_image(pods[0], NGINX_CONTROLLER) or {}) if pods else {}
        if published := flags.get("--publish-service"):
            namespace, _, name = published.replace("$(POD_NAMESPACE)", pods[0]["metadata"]["namespace"]).partition("/")
            service = self.informers.get("services", name, namespace)
            return _service_addresses(service) if service else []
        nodes = {pod["spec"].get("nodeName", "") for pod in pods if is_pod_ready(pod)}
        found = [node for name in nodes if (node := self.informers.get("nodes", name)) is not None]
        return [{"ip": address} for address in sorted(filter(None, map(_internal_address, found)))]


def _service_addresses(service: Object) -> list[Object]:
    """Return the addresses that --publish-service reports (statusAddressFromService)."""
    spec = service["spec"]
    external = [{"ip": address} for address in spec.get("externalIPs") or ()]
    if spec["type"] == "ExternalName":
        return [{"hostname": spec["externalName"]}]
    if spec["type"] == "LoadBalancer":
        return [
            {key: one[key] for key in ("hostname", "ip") if key in one} for one in _published_addresses(service)
        ] + external
    return external if external and spec["type"] == "NodePort" else [{"ip": spec["clusterIP"]}]


def _annotations(obj: Object) -> Object:
    return obj["metadata"].get("annotations") or {}


def _published_addresses(obj: Object) -> list[Object]:
    return ((obj.get("status") or {}).get("loadBalancer") or {}).get("ingress") or []


def _internal_address(node: Object) -> str:
    addresses = (node.get("status") or {}).get("addresses") or ()
    return next((one["address"] for one in addresses if one["type"] == "InternalIP"), "")
