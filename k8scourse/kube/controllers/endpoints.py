"""The Endpoints controller maintains a legacy Endpoints object for each Service with a selector.

Source: pkg/controller/endpoint/endpoints_controller.go, pkg/api/v1/endpoints/util.go
"""

from collections.abc import Iterable

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.component_helpers.endpoints import (
    addresses_of,
    belongs_in_endpoints,
    find_port,
    hostname_for,
    sorted_subset_ports,
)
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.component_helpers.verdicts import judge_each
from k8scourse.kube.controllers.endpointslice_rules import HEADLESS_LABEL
from k8scourse.kube.controllers.ownership import namespace_terminating
from k8scourse.kube.controllers.service_watcher import ServiceWatcher
from k8scourse.kube.controllers.trigger_times import with_trigger_time
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import ENDPOINTS_MANAGER_LABEL

ENDPOINTS = "endpoints"
CONTROLLER = "endpoint-controller"
OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity"
MAX_CAPACITY = 1000
"""The maximum number of addresses in an Endpoints object."""

CREATE_FAILED = "Failed to create endpoint for service {namespace}/{name}: {error}"
UPDATE_FAILED = "Failed to update endpoint {namespace}/{name}: {error}"

PortKey = tuple[str, int, str, str | None]
# Headless Services may have no ports at all.
_NO_PORT: PortKey = ("", -1, "", None)


class EndpointsController(ServiceWatcher):
    """Mirrors the pods of each Service into Endpoints."""

    name = "endpoints-controller"
    user = "system:serviceaccount:kube-system:endpoint-controller"
    reporter = "endpoint-controller"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._is_writing = False
        """Set while writing, so that the controller ignores its own changes."""

    def start(self) -> None:
        """Watch Services, pods and Endpoints."""
        super().start()
        self.informers.subscribe(ENDPOINTS, self.name, "endpoints_changed")

    def endpoints_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue Endpoints that another client deleted, to recreate them."""
        if new is None and old is not None and not self._is_writing:
            self.enqueue((old["metadata"]["namespace"], old["metadata"]["name"]))

    def sync(self, key: Key) -> None:
        """Write the Endpoints of the Service; delete those of a Service that is gone."""
        # Endpoints have no owner reference, so they are not garbage collected.
        if self.informers.get("services", key[1], key[0]) is None:
            self._times.forget(key)
            if self.informers.get(ENDPOINTS, key[1], key[0]) is not None:
                self._delete(key)
            return
        service = self.service_to_sync(key)
        if service is None:
            return
        pods = self.selected_pods(service)
        time = self._times.next(service, pods)
        current = self.informers.get(ENDPOINTS, key[1], key[0])
        desired = with_trigger_time(endpoints_of(service, pods, current), time)
        if current is None:
            self._write(service, desired, exists=False)
        elif not _is_up_to_date(current, desired):
            self._write(service, desired, exists=True)

    def _delete(self, key: Key) -> None:
        self._is_writing = True
        try:
            self.client.delete(ENDPOINTS, key[1], key[0])
        finally:
            self._is_writing = False

    def _write(self, service: Object, desired: Object, *, exists: bool) -> None:
        metadata = service["metadata"]
        try:
            if exists:
                self.client.update(ENDPOINTS, desired)
            else:
                self.client.create(ENDPOINTS, desired, metadata["namespace"])
        except ApiError as error:
            if namespace_terminating(error):
                return
            text = (UPDATE_FAILED if exists else CREATE_FAILED).format(
                namespace=metadata["namespace"], name=metadata["name"], error=error.message
            )
            reason = "FailedToUpdateEndpoint" if exists else "FailedToCreateEndpoint"
            self.recorder.event({"apiVersion": "v1", "kind": "Endpoints", **desired}, "Warning", reason, text)
            raise


def _is_up_to_date(current: Object, desired: Object) -> bool:
    labels = current["metadata"].get("labels") or {}
    annotations = current["metadata"].get("annotations") or {}
    # The annotation is compared by its presence, not by its text.
    over = OVER_CAPACITY in (desired["metadata"].get("annotations") or {})
    same_labels = {**labels, HEADLESS_LABEL: ""} == {**desired["metadata"]["labels"], HEADLESS_LABEL: ""}
    return (
        (current.get("subsets") or []) == (desired.get("subsets") or [])
        and same_labels
        and (OVER_CAPACITY in annotations) == over
    )


def endpoints_of(service: Object, pods: Iterable[Object], current: Object | None) -> Object:
    """Return the desired Endpoints for a Service and its *pods*, based on *current*."""
    metadata = service["metadata"]
    labels = dict(metadata.get("labels") or {})
    labels.pop(HEADLESS_LABEL, None)
    if service["spec"].get("clusterIP") in (None, "", "None"):
        labels[HEADLESS_LABEL] = ""
    # Tells the mirroring controller that these were not created manually.
    labels[ENDPOINTS_MANAGER_LABEL] = CONTROLLER
    base = current or {"metadata": {"name": metadata["name"], "namespace": metadata["namespace"]}}
    subsets, cut = _truncate(pack_subsets(service, pods))
    changed = {**base["metadata"], "labels": labels}
    annotations = {
        # Added again below if it still applies.
        name: value
        for name, value in (changed.pop("annotations", None) or {}).items()
        if name != OVER_CAPACITY
    }
    if cut:
        annotations[OVER_CAPACITY] = "truncated"
    if annotations:
        changed["annotations"] = annotations
    found = {**base, "metadata": changed}
    found.pop("subsets", None)
    if subsets:
        found["subsets"] = subsets
    return found


def pack_subsets(service: Object, pods: Iterable[Object]) -> list[Object]:
    """Group addresses with the same ports into subsets (RepackSubsets)."""
    offered: dict[PortKey, dict[tuple[str, str], bool]] = {}
    addresses: dict[tuple[str, str], Object] = {}
    for offer in judge_each(_offer_of, list(pods), service, owner=service["metadata"]["name"]):
        if offer is None:
            continue
        address, ready, ports = offer
        key = (address["ip"], address["targetRef"]["uid"])
        addresses[key] = address
        for port in ports:
            if port not in offered:
                offered[port] = {}
            offered[port][key] = ready
    grouped: dict[tuple[tuple[str, str], ...], list[PortKey]] = {}
    for port, keys in offered.items():
        grouped.setdefault(tuple(sorted(keys)), []).append(port)
    packed = [_subset(keys, ports, offered[ports[0]], addresses) for keys, ports in grouped.items()]
    # Sort by ports for a deterministic order.
    return sorted(packed, key=lambda subset: str(subset.get("ports")))


def _offer_of(pod: Object, service: Object) -> tuple[Object, bool, list[PortKey]] | None:
    """Return a pod's address, whether it counts as ready, and its ports. Return None if it is not listed."""
    # publishNotReadyAddresses: members of a cluster have to find each other before they are ready.
    published = bool(service["spec"].get("publishNotReadyAddresses"))
    if not belongs_in_endpoints(pod, include_terminating=published):
        return None
    return _address_of(pod, service), published or is_pod_ready(pod), list(_ports_of(service, pod))


def _address_of(pod: Object, service: Object) -> Object:
    metadata = pod["metadata"]
    address: Object = {"ip": addresses_of(pod)[0]}
    hostname = hostname_for(pod, service)
    if hostname:
        address["hostname"] = hostname
    address["nodeName"] = pod["spec"].get("nodeName") or ""
    address["targetRef"] = {
        "kind": "Pod",
        "namespace": metadata["namespace"],
        "name": metadata["name"],
        "uid": metadata["uid"],
    }
    return address


def _ports_of(service: Object, pod: Object) -> list[PortKey]:
    ports: list[Object] = service["spec"].get("ports") or []
    if not ports and service["spec"].get("clusterIP") == "None":
        # Its addresses are still worth looking up in DNS.
        return [_NO_PORT]
    found: list[PortKey] = []
    for port in ports:
        number = find_port(pod, port)
        # Skip named ports that the pod does not define.
        if number is not None:
            found.append((port.get("name") or "", number, port.get("protocol", "TCP"), port.get("appProtocol")))
    return found


def _subset(
    keys: Iterable[tuple[str, str]],
    ports: Iterable[PortKey],
    readiness: dict[tuple[str, str], bool],
    addresses: dict[tuple[str, str], Object],
) -> Object:
    keys = list(keys)
    ready = [addresses[key] for key in keys if readiness[key]]
    unready = [addresses[key] for key in keys if not readiness[key]]
    subset: Object = {}
    if ready:
        subset["addresses"] = ready
    if unready:
        subset["notReadyAddresses"] = unready
    shown = [_port(port) for port in ports if port != _NO_PORT]
    if shown:
        subset["ports"] = sorted_subset_ports(shown)
    return subset


def _port(key: PortKey) -> Object:
    name, number, protocol, application = key
    port: Object = {"name": name} if name else {}
    port |= {"port": number, "protocol": protocol}
    if application is not None:
        port["appProtocol"] = application
    return port


def _truncate(subsets: list[Object]) -> tuple[list[Object], bool]:
    """Truncate subsets to 1,000 addresses, preferring ready ones. Also return whether any were dropped."""
    ready = sum(len(subset.get("addresses") or ()) for subset in subsets)
    unready = sum(len(subset.get("notReadyAddresses") or ()) for subset in subsets)
    if ready + unready <= MAX_CAPACITY:
        return subsets, False
    only_ready = ready > MAX_CAPACITY
    name, total, headroom = (
        ("addresses", ready, MAX_CAPACITY)
        if only_ready
        else (
            "notReadyAddresses",
            unready,
            MAX_CAPACITY - ready,
        )
    )
    left, cut = headroom, []
    for subset in subsets:
        addresses = subset.get(name) or []
        # Each subset keeps a proportional share, rounded up; the last ones may get less.
        kept = addresses[: min(-(-len(addresses) * headroom // total), left)]
        left -= len(kept)
        changed = {key: value for key, value in subset.items() if key != "notReadyAddresses"}
        if kept:
            changed[name] = kept
        cut.append(changed)
    return cut, True
