"""The ReplicaSet controller.

Source: pkg/controller/replicaset/replica_set.go
"""

from typing import ClassVar

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.component_helpers.verdicts import judge_each
from k8scourse.kube.controllers.owning_controller import OwningController
from k8scourse.kube.controllers.pod_control import (
    create_pod,
    delete_pods,
    is_active,
    is_terminating,
    slow_start,
    unready_reason,
)
from k8scourse.kube.controllers.pod_ranking import deletion_cost, pods_to_delete
from k8scourse.kube.controllers.replicaset_status import SECOND, calculate_status, next_availability_check
from k8scourse.kube.machinery.labels import Selector
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import POD_DELETION_COST_ANNOTATION

BURST_REPLICAS = 500
"""Maximum number of pods created or deleted in one sync."""


class ReplicaSetController(OwningController):
    """Creates and deletes pods until the number of active pods equals spec.replicas.

    A subclass with a different kind and selector handles ReplicationControllers.
    """

    name = "replicaset-controller"
    user = "system:serviceaccount:kube-system:replicaset-controller"
    resource = "replicasets.apps"
    kind = "ReplicaSet"
    counts_terminating: ClassVar[bool] = True
    """Whether status.terminatingReplicas is kept (DeploymentReplicaSetTerminatingReplicas)."""

    def start(self) -> None:
        """Watch the owners and all pods."""
        self.informers.subscribe(self.resource, self.name, "enqueue_object")
        self.informers.subscribe("pods", self.name, "pod_changed")

    # Informer handlers

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the pod's owner or potential adopters."""
        owner = self.enqueue_owners(old, new)
        if owner is not None and new is not None:
            self._schedule_availability_check(owner, old, new)

    def _schedule_availability_check(self, owner: Object, old: Object | None, new: Object) -> None:
        min_ready = owner["spec"].get("minReadySeconds", 0)
        # No watch event signals the end of minReadySeconds, so set a timer.
        if min_ready and is_pod_ready(new) and not (old is not None and is_pod_ready(old)):
            self.enqueue_after((owner["metadata"]["namespace"], owner["metadata"]["name"]), min_ready * SECOND)

    # Reconciliation

    def sync(self, key: Key) -> None:
        """Claim pods, scale to the desired count and update the status."""
        namespace, name = key
        owner = self.informers.get(self.resource, name, namespace)
        if owner is None:
            return
        selector = self.selector_of(owner)
        mine = self.informers.controlled_by("pods", owner["metadata"]["uid"])
        # Finished pods are replaced, never adopted or released.
        active = self.claim("pods", owner, _may_be_claimed)
        # Terminating pods are counted, but are replaced without waiting.
        terminating = sum(judge_each(_is_own_terminating, mine, selector, owner=owner["metadata"]["uid"]))
        failure: ApiError | None = None
        if "deletionTimestamp" not in owner["metadata"]:
            failure = self._manage_replicas(owner, active)
        # Update the status before raising, so that it reports the failure.
        self._update_status(owner, active, terminating, failure)
        self.wait(unready_reason(owner, active, owner["spec"]["replicas"]))
        if failure is not None:
            raise failure
        min_ready = owner["spec"].get("minReadySeconds", 0)
        if min_ready:
            wait = next_availability_check(active, min_ready, self.engine.now)
            if wait is not None:
                self.enqueue_after(key, wait)

    def _manage_replicas(self, owner: Object, active: list[Object]) -> ApiError | None:
        surplus = len(active) - owner["spec"]["replicas"]
        metadata = owner["metadata"]
        if decide := self.engine.decisions.get("pods_to_add"):
            missing = decide(owner, self.informers.list("pods", metadata["namespace"]))
            surplus = surplus if missing is None else min(-missing, len(active))
        # The rest follows in the next sync.
        if abs(surplus) > BURST_REPLICAS:
            self.enqueue((metadata["namespace"], metadata["name"]))
        counts = {"active": len(active), "desired": owner["spec"]["replicas"]}
        failure: ApiError | None = None
        if surplus < 0:
            count = min(-surplus, BURST_REPLICAS)
            template = owner["spec"]["template"]
            # The last sync had enough pods for the same number.
            status = owner.get("status") or {}
            was_complete = status.get("replicas", 0) >= counts["desired"]
            is_replacement = was_complete and status.get("observedGeneration") == metadata.get("generation")
            with self.because(reason_for(owner, Code.POD_LOST if is_replacement else Code.TOO_FEW_PODS, **counts)):
                _, failure = slow_start(count, lambda _: create_pod(self, template, owner))
        elif surplus > 0:
            count = min(surplus, BURST_REPLICAS)
            # Deletion costs matter only if some pods remain.
            if count < len(active):
                for pod in active:
                    self.annotation("Pod", pod, POD_DELETION_COST_ANNOTATION)  # record the read in the journal
            to_delete = pods_to_delete(active, self._related_pods(owner), count, self.engine.now)
            names = [pod["metadata"]["name"] for pod in to_delete]
            is_by_cost = all(map(is_pod_ready, to_delete)) and count < len(active)
            is_by_cost = is_by_cost and len({deletion_cost(pod) for pod in active}) > 1
            try:
                with self.because(
                    reason_for(owner, Code.CHEAPEST_PODS if is_by_cost else Code.TOO_MANY_PODS, **counts)
                ):
                    delete_pods(self, names, owner)
            except ApiError as error:
                failure = error
        return failure

    def _related_pods(self, owner: Object) -> list[Object]:
        """Return the pods of all ReplicaSets with the same controller, including this one."""
        # Including a Deployment's other ReplicaSets keeps the whole application spread across nodes.
        controller = controller_of(owner)
        if controller is None:
            return []
        siblings = self.informers.controlled_by(self.resource, controller["uid"])
        return [pod for rs in siblings for pod in self.informers.controlled_by("pods", rs["metadata"]["uid"])]

    def _update_status(self, owner: Object, active: list[Object], terminating: int, failure: ApiError | None) -> None:
        counted = terminating if self.counts_terminating else None
        text = failure.message if failure is not None else None
        # With surplus pods, the failed operation was a deletion.
        if text is not None and len(active) > owner["spec"]["replicas"]:
            text = f"unable to delete pods: {text}"
        status = calculate_status(owner, active, counted, text, self.engine.now)
        # An empty list is equivalent to a missing field.
        if status == {field: value for field, value in (owner.get("status") or {}).items() if value != []}:
            return
        self.client.update_status(self.resource, {**owner, "status": status})


def _is_own_terminating(pod: Object, selector: Selector) -> bool:
    return is_terminating(pod) and selector.matches(pod["metadata"].get("labels"))


def _may_be_claimed(pod: Object, _owner_name: str) -> bool:
    return is_active(pod)
