"""The base class of the EndpointSlice and Endpoints controllers.

Source: staging/src/k8s.io/endpointslice/util/controller_utils.go (podEndpointsChanged, GetServicesToUpdate)
"""

from typing import Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.endpoints import selects
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal
from k8scourse.kube.component_helpers.verdicts import select
from k8scourse.kube.controllers.trigger_times import TriggerTimes

SERVICES = "services"


class ServiceWatcher(Controller):
    """Enqueues a Service when it or one of its pods changes."""

    resource = SERVICES

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._times = TriggerTimes()

    def start(self) -> None:
        """Watch Services and pods."""
        self.informers.subscribe(SERVICES, self.name, "service_changed")
        self.informers.subscribe("pods", self.name, "pod_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the trigger times."""
        super().copy_state(source)
        self._times = source._times.copy()

    def service_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the changed Service."""
        metadata = (new or old or {})["metadata"]
        self.enqueue((metadata["namespace"], metadata["name"]))

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the Services whose endpoints a pod change may affect."""
        # Pod updates are frequent, and most do not affect endpoints.
        pod = new if new is not None else old
        if pod is None or (old is not None and new is not None and not _affects_endpoints(old, new)):
            return
        namespace = pod["metadata"]["namespace"]
        labels = [obj["metadata"].get("labels") for obj in (old, new) if obj is not None]
        # If the labels changed, check both sets so that a Service losing the pod is synced too.
        if len(labels) == 2 and labels[0] == labels[1]:
            labels.pop()
        for service in self.informers.list(SERVICES, namespace):
            # Batch the syncs, so that many pods becoming ready cause only one write.
            if any(selects(service, found) for found in labels):
                self.enqueue_late((namespace, service["metadata"]["name"]))

    def selected_pods(self, service: Object) -> list[Object]:
        """Return the pods that a Service selects, in creation order."""
        pods = self.informers.list("pods", service["metadata"]["namespace"])
        return select(_is_selected_by, pods, service, owner=service["metadata"]["uid"])

    def service_to_sync(self, key: Key) -> Object | None:
        """Return the Service, or None if it is deleted, is of type ExternalName or has no selector."""
        service = self.informers.get(SERVICES, key[1], key[0])
        # Without a selector, users manage the endpoints.
        if service is None or service["spec"].get("type") == "ExternalName" or not service["spec"].get("selector"):
            return None
        return service


def _affects_endpoints(old: Object, new: Object) -> bool:
    """Whether a changed pod may change endpoints."""
    before, after = old["metadata"], new["metadata"]
    return (
        before.get("labels") != after.get("labels")
        or before.get("deletionTimestamp") != after.get("deletionTimestamp")
        or is_pod_ready(old) != is_pod_ready(new)
        or is_terminal(old) != is_terminal(new)
        # A pod gets its address after it was scheduled.
        or (old.get("status") or {}).get("podIPs") != (new.get("status") or {}).get("podIPs")
    )


def _is_selected_by(pod: Object, service: Object) -> bool:
    return selects(service, pod["metadata"].get("labels"))
