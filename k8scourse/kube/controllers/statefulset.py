"""The StatefulSet controller, which manages ordered pods with stable names and storage.

Source: pkg/controller/statefulset/stateful_set.go
"""

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.controllers import statefulset_history as history
from k8scourse.kube.controllers.owning_controller import OwningController
from k8scourse.kube.controllers.pod_control import unready_reason
from k8scourse.kube.controllers.replicaset_status import SECOND, next_availability_check
from k8scourse.kube.controllers.statefulset_pods import StatefulPodControl
from k8scourse.kube.controllers.statefulset_rules import is_member
from k8scourse.kube.controllers.statefulset_sync import COUNTS, StatefulSetSync
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for

# The status fields whose changes require an update.
_COMPARED = (*COUNTS, "currentRevision", "updateRevision")


class StatefulSetController(OwningController):
    """Creates, updates and deletes the pods of StatefulSets, ordinal by ordinal."""

    name = "statefulset-controller"
    user = "system:serviceaccount:kube-system:statefulset-controller"
    resource = "statefulsets.apps"
    kind = "StatefulSet"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._control = StatefulPodControl(self)

    def start(self) -> None:
        """Watch StatefulSets and pods."""
        self.informers.subscribe(self.resource, self.name, "enqueue_object")
        self.informers.subscribe("pods", self.name, "pod_changed")

    # Informer handlers

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the pod's StatefulSet or potential adopters."""
        owner = self.enqueue_owners(old, new)
        if owner is None or old is None or new is None:
            return
        min_ready = owner["spec"].get("minReadySeconds", 0)
        if min_ready and is_pod_ready(new) and not is_pod_ready(old):
            self.enqueue_after((owner["metadata"]["namespace"], owner["metadata"]["name"]), min_ready * SECOND)

    # Reconciliation

    def sync(self, key: Key) -> None:
        """Reconcile a StatefulSet's revisions, pods, claims and status."""
        namespace, name = key
        owner = self.informers.get(self.resource, name, namespace)
        if owner is None:
            return
        # Handle revisions first, because each pod refers to one.
        revisions = history.list_revisions(self, owner)
        pods = self._claim(owner)
        found = history.find_revisions(self, owner, revisions)
        round_ = StatefulSetSync(owner, found, pods, self._control, self.engine.now)
        try:
            round_.run(self)
        # Update the status and truncate the history even after a failure.
        finally:
            self._update_status(owner, round_.status())
            self.wait(unready_reason(owner, pods, owner["spec"]["replicas"]))
            if not owner["spec"]["replicas"]:
                self.wait(reason_for(owner, Code.SCALED_TO_ZERO))
            history.truncate(self, owner, pods, revisions, (found.current, found.update))
        min_ready = owner["spec"].get("minReadySeconds", 0)
        # Check again when the next ready pod becomes available.
        if min_ready and round_.counts["readyReplicas"] != round_.counts["availableReplicas"]:
            wait = next_availability_check(pods, min_ready, self.engine.now)
            self.enqueue_after(key, min_ready * SECOND if wait is None else wait)

    def _claim(self, owner: Object) -> list[Object]:
        """Claim the StatefulSet's pods, adopting only orphans whose names follow its pattern."""
        # Matching labels are not enough; the name must be web-0, web-1, and so on.
        return self.claim("pods", owner, _may_be_claimed)

    def _update_status(self, owner: Object, status: Object) -> None:
        before = owner.get("status") or {}
        observed = status.get("observedGeneration", 0) > before.get("observedGeneration", 0)
        # Missing and 0 are the same.
        if observed or any((before.get(field) or 0) != (status.get(field) or 0) for field in _COMPARED):
            self.client.update_status(self.resource, {**owner, "status": status})


def _may_be_claimed(pod: Object, owner_name: str) -> bool:
    return controller_of(pod) is not None or is_member({"metadata": {"name": owner_name}}, pod)
