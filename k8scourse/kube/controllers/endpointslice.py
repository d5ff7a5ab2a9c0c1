"""Services with a selector have EndpointSlices that list their pods.

Source: pkg/controller/endpointslice/endpointslice_controller.go
"""

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal
from k8scourse.kube.component_helpers.verdicts import judge_each
from k8scourse.kube.controllers.endpointslice_rules import CONTROLLER, SliceChanges, reconcile
from k8scourse.kube.controllers.ownership import namespace_terminating
from k8scourse.kube.controllers.service_watcher import ServiceWatcher, selects
from k8scourse.kube.controllers.trigger_times import with_trigger_time
from k8scourse.kube.machinery.field import aggregate_texts
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import SERVICE_NAME_LABEL, SLICE_MANAGER_LABEL

SLICES = "endpointslices.discovery.k8s.io"

UPDATE_FAILED = "Error updating Endpoint Slices for Service {namespace}/{name}: {error}"
NODE_MISSING = "skipping Pod {pod} for Service {namespace}/{name}: Node {node} Not Found"


class EndpointSliceController(ServiceWatcher):
    """Publishes the addresses, ports and readiness of each Service's pods."""

    name = "endpointslice-controller"
    user = "system:serviceaccount:kube-system:endpointslice-controller"
    kind = "Service"
    reporter = "endpoint-slice-controller"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._is_writing = False

    def start(self) -> None:
        """Watch Services, pods, slices and nodes."""
        super().start()
        self.informers.subscribe(SLICES, self.name, "slice_changed")
        self.informers.subscribe("nodes", self.name, "node_changed")

    def node_changed(self, old: Object | None, new: Object | None) -> None:
        """Resync the pods on a newly registered node."""
        # Pods can be bound to a node before its Node object exists.
        if old is None and new is not None:
            for pod in self.informers.pods_on(new["metadata"]["name"]):
                self.pod_changed(None, pod)

    def slice_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the Service of a slice that another client changed or deleted."""
        # Otherwise each write would lead to another sync.
        if self._is_writing:
            return
        for obj in (old, new):
            labels = (obj["metadata"].get("labels") or {}) if obj is not None else {}
            if labels.get(SLICE_MANAGER_LABEL) == CONTROLLER and labels.get(SERVICE_NAME_LABEL) and obj is not None:
                # Check the old labels too, because the Service label may have been removed.
                self.enqueue_late((obj["metadata"]["namespace"], labels[SERVICE_NAME_LABEL]))

    def sync(self, key: Key) -> None:
        """Create, update and delete slices until they list the Service's pods."""
        service = self.service_to_sync(key)
        if service is None:
            if self.informers.get("services", key[1], key[0]) is None:
                self._times.forget(key)
            return
        pods = self.selected_pods(service)
        self._explain_absence(service, pods)
        time = self._times.next(service, pods)
        changes, lost = reconcile(service, pods, self._slices(key), self._node)
        try:
            self._is_writing = True
            self._write(service, changes, time)
        except ApiError as error:
            if namespace_terminating(error):
                return
            self._record_failure(service, error.message)
            raise
        finally:
            self._is_writing = False
        if lost:
            messages = [NODE_MISSING.format(pod=pod, namespace=key[0], name=key[1], node=node) for pod, node in lost]
            self._record_failure(service, aggregate_texts(messages))

    def _record_failure(self, service: Object, error: str) -> None:
        metadata = service["metadata"]
        text = UPDATE_FAILED.format(namespace=metadata["namespace"], name=metadata["name"], error=error)
        self.recorder.event(service, "Warning", "FailedToUpdateEndpointSlices", text)

    def _slices(self, key: Key) -> list[Object]:
        found: list[Object] = []
        for endpoint_slice in self.informers.list(SLICES, key[0]):
            labels = endpoint_slice["metadata"].get("labels") or {}
            # By label and manager: other controllers have slices for the same Service.
            mine = labels.get(SERVICE_NAME_LABEL) == key[1] and labels.get(SLICE_MANAGER_LABEL) == CONTROLLER
            if mine and "deletionTimestamp" not in endpoint_slice["metadata"]:
                found.append(endpoint_slice)
        return found

    def _node(self, name: str) -> Object | None:
        return self.informers.get("nodes", name)

    def _write(self, service: Object, changes: SliceChanges, time: str) -> None:
        namespace = service["metadata"]["namespace"]
        for endpoint_slice in changes.create:
            self.client.create(SLICES, with_trigger_time(endpoint_slice, time), namespace)
        for endpoint_slice in changes.update:
            self.client.update(SLICES, with_trigger_time(endpoint_slice, time))
        for endpoint_slice in changes.delete:
            self.client.delete(SLICES, endpoint_slice["metadata"]["name"], namespace)

    def _explain_absence(self, service: Object, pods: list[Object]) -> None:
        """Give the reason if a Service, or one of its ports, has no ready endpoint."""
        uid = service["metadata"]["uid"]
        pods = [
            pod for pod, has_ended in zip(pods, judge_each(is_terminal, pods, owner=uid), strict=True) if not has_ended
        ]
        if not pods:
            selector = ",".join(f"{key}={value}" for key, value in service["spec"]["selector"].items())
            namespaces = {
                pod["metadata"]["namespace"] for pod in self.informers.list("pods") if _is_match(service, pod)
            }
            self.wait(reason_for(service, Code.SELECTS_NO_POD, selector=selector, elsewhere=sorted(namespaces)))
            return
        names = set[str]().union(*judge_each(_port_names, pods, owner=uid))
        for port in service["spec"].get("ports") or ():
            if isinstance(port["targetPort"], str) and port["targetPort"] not in names:
                self.wait(reason_for(service, Code.PORT_NAME_UNKNOWN, target=port["targetPort"], names=sorted(names)))
        if not service["spec"].get("publishNotReadyAddresses") and not any(map(_is_serving, pods)):
            self.wait(reason_for(service, Code.NO_POD_READY, awaits=map(subject_of, pods), count=len(pods)))


def _is_match(service: Object, pod: Object) -> bool:
    return selects(service, pod["metadata"].get("labels")) and not is_terminal(pod)


def _is_serving(pod: Object) -> bool:
    return is_pod_ready(pod) and "deletionTimestamp" not in pod["metadata"]


def _port_names(pod: Object) -> set[str]:
    containers = *pod["spec"]["containers"], *(pod["spec"].get("initContainers") or ())
    return {port["name"] for container in containers for port in container.get("ports") or () if port.get("name")}
