"""Mirror the manually created Endpoints of Services without selectors into EndpointSlices.

Source: pkg/controller/endpointslicemirroring/{endpointslicemirroring_controller,reconciler,utils}.go
"""

from collections.abc import Iterator

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.controllers.ownership import controller_reference, namespace_terminating
from k8scourse.kube.controllers.trigger_times import LAST_CHANGE
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION, SERVICE_NAME_LABEL, SLICE_MANAGER_LABEL

ENDPOINTS = "endpoints"
SLICES = "endpointslices.discovery.k8s.io"
CONTROLLER = "endpointslicemirroring-controller.k8s.io"
SKIP = "endpointslice.kubernetes.io/skip-mirror"
# Leader election once kept its lock in Endpoints; mirroring it would cause a slice write every two seconds.
LEADER = "control-plane.alpha.kubernetes.io/leader"
MAX_ENDPOINTS = 1000
"""--mirroring-max-endpoints-per-subset"""

TOO_MANY = (
    "A max of {most} addresses can be mirrored to EndpointSlices per Endpoints subset. {skipped} addresses were skipped"
)


class EndpointSliceMirroringController(Controller):
    """Creates EndpointSlices for manually managed Endpoints."""

    name = "endpointslice-mirroring-controller"
    user = "system:serviceaccount:kube-system:endpointslicemirroring-controller"
    reporter = "endpoint-slice-mirroring-controller"
    resource = ENDPOINTS

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._is_writing = False
        """Set while writing, so that the controller ignores its own changes."""

    def start(self) -> None:
        """Watch Endpoints, Services and the mirrored slices."""
        self.informers.subscribe(ENDPOINTS, self.name, "enqueue_object")
        self.informers.subscribe("services", self.name, "service_changed")
        self.informers.subscribe(SLICES, self.name, "slice_changed")

    def service_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the Endpoints that belong to a changed Service."""
        metadata = (new or old or {})["metadata"]
        key = (metadata["namespace"], metadata["name"])
        # Most Services have selectors, and no manually created Endpoints.
        if self.informers.get(ENDPOINTS, key[1], key[0]) is not None:
            self.enqueue(key)

    def slice_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the Endpoints of a mirrored slice that another client changed."""
        for obj in (old, new):
            labels = (obj["metadata"].get("labels") or {}) if obj is not None else {}
            if obj is not None and labels.get(SLICE_MANAGER_LABEL) == CONTROLLER and not self._is_writing:
                self.enqueue_late((obj["metadata"]["namespace"], labels.get(SERVICE_NAME_LABEL, "")))

    def sync(self, key: Key) -> None:
        """Update the mirrored slices and delete obsolete ones."""
        endpoints = self.informers.get(ENDPOINTS, key[1], key[0])
        service = self.informers.get("services", key[1], key[0])
        existing = self._mirrored_slices(key)
        desired: list[Object] = []
        # The EndpointSlice controller handles Services with a selector.
        if endpoints is not None and service is not None and _is_mirrored(endpoints, service):
            desired = list(slices_for(endpoints))
            self._report_skipped(endpoints)
        try:
            self._is_writing = True
            self._write(key[0], desired, existing)
        except ApiError as error:
            # A terminating namespace needs no new slices.
            if not namespace_terminating(error):
                raise
        finally:
            self._is_writing = False

    def _mirrored_slices(self, key: Key) -> list[Object]:
        desired = {SERVICE_NAME_LABEL: key[1], SLICE_MANAGER_LABEL: CONTROLLER}
        return [
            item
            for item in self.informers.list(SLICES, key[0])
            if desired.items() <= (item["metadata"].get("labels") or {}).items()
        ]

    def _write(self, namespace: str, desired: list[Object], existing: list[Object]) -> None:
        """Write the desired slices, reusing existing ones and preferring those with the same ports."""
        # With reuse, watchers see one update instead of a delete and a create.
        free = list(existing)
        for item in desired:
            same = [found for found in free if _slice_key(found) == _slice_key(item)]
            # addressType is immutable.
            reusable = same or [found for found in free if found["addressType"] == item["addressType"]]
            if not reusable:
                self.client.create(SLICES, item, namespace)
                continue
            found = reusable[0]
            free.remove(found)
            if not _slices_equal(found, item):
                metadata = {name: value for name, value in item["metadata"].items() if name != "generateName"}
                changed = {**item, "metadata": {**metadata, "name": found["metadata"]["name"]}}
                self.client.update(SLICES, changed)
        for item in free:
            self.client.delete(SLICES, item["metadata"]["name"], namespace)

    def _report_skipped(self, endpoints: Object) -> None:
        skipped = sum(max(len(_addresses(subset)) - MAX_ENDPOINTS, 0) for subset in endpoints.get("subsets") or ())
        if skipped:
            text = TOO_MANY.format(most=MAX_ENDPOINTS, skipped=skipped)
            self.recorder.event(endpoints, "Warning", "TooManyAddressesToMirror", text)


def _is_mirrored(endpoints: Object, service: Object) -> bool:
    metadata = endpoints["metadata"]
    skips = (metadata.get("labels") or {}).get(SKIP) == "true"
    return not skips and LEADER not in (metadata.get("annotations") or {}) and not service["spec"].get("selector")


def _addresses(subset: Object) -> list[tuple[Object, bool]]:
    # List ready addresses first so that truncation keeps them.
    ready = [(address, True) for address in subset.get("addresses") or ()]
    return ready + [(address, False) for address in subset.get("notReadyAddresses") or ()]


def slices_for(endpoints: Object) -> Iterator[Object]:
    """Yield one unnamed slice for each combination of ports and address family."""
    found: dict[tuple[str, str], Object] = {}
    for subset in endpoints.get("subsets") or ():
        # Apply API defaults so that equivalent ports compare equal.
        ports = [{"name": "", "protocol": "TCP", **port} for port in subset.get("ports") or ()]
        for address, ready in _addresses(subset)[:MAX_ENDPOINTS]:
            family = "IPv6" if ":" in address["ip"] else "IPv4"
            fresh = _new_slice(endpoints, family, ports)
            # Subsets with the same ports are joined.
            found.setdefault(_slice_key(fresh), fresh)["endpoints"].append(_endpoint(address, ready=ready))
    yield from found.values()


def _endpoint(address: Object, *, ready: bool) -> Object:
    kept = {name: address[name] for name in ("targetRef", "nodeName", "hostname") if address.get(name)}
    return {"addresses": [address["ip"]], "conditions": {"ready": ready}, **kept}


def _new_slice(endpoints: Object, family: str, ports: list[Object]) -> Object:
    metadata = endpoints["metadata"]
    labels = {**(metadata.get("labels") or {}), SERVICE_NAME_LABEL: metadata["name"], SLICE_MANAGER_LABEL: CONTROLLER}
    annotations = {
        name: value
        for name, value in (metadata.get("annotations") or {}).items()
        # These annotations apply only to the Endpoints object.
        if name not in (LAST_CHANGE, LAST_APPLIED_ANNOTATION)
    }
    made: Object = {
        "generateName": f"{metadata['name']}-",
        "namespace": metadata["namespace"],
        "labels": labels,
        "ownerReferences": [controller_reference(endpoints)],
    }
    if annotations:
        made["annotations"] = annotations
    return {"metadata": made, "addressType": family, "endpoints": [], "ports": ports or None}


def _slice_key(endpoint_slice: Object) -> tuple[str, str]:
    ports = sorted(
        (port.get("name") or "", port["port"], port.get("protocol", "TCP"), port.get("appProtocol") or "")
        for port in endpoint_slice.get("ports") or ()
    )
    return endpoint_slice["addressType"], str(ports)


def _slices_equal(found: Object, desired: Object) -> bool:
    def content(item: Object) -> list[object]:
        metadata = item["metadata"]
        return [
            _slice_key(item),
            item.get("endpoints") or [],
            metadata.get("labels"),
            metadata.get("annotations") or {},
        ]

    return content(found) == content(desired)
