"""The Deployment controller, which manages rollouts between ReplicaSets.

Source: pkg/controller/deployment/deployment_controller.go
"""

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.controllers import deployment_messages as words
from k8scourse.kube.controllers.deployment_recreate import recreate
from k8scourse.kube.controllers.deployment_rollback import roll_back, rollback_revision
from k8scourse.kube.controllers.deployment_rolling import rollout_rolling
from k8scourse.kube.controllers.deployment_scaling import is_scaling_event, scale
from k8scourse.kube.controllers.deployment_status import paused_condition
from k8scourse.kube.controllers.deployment_sync import DEPLOYMENTS, REPLICA_SETS, Rollout
from k8scourse.kube.controllers.ownership import namespace_terminating
from k8scourse.kube.controllers.owning_controller import OwningController
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.status import ApiError


class DeploymentController(OwningController):
    """Creates, scales and cleans up the ReplicaSets of Deployments."""

    name = "deployment-controller"
    user = "system:serviceaccount:kube-system:deployment-controller"
    resource = DEPLOYMENTS
    kind = "Deployment"

    def start(self) -> None:
        """Watch Deployments, ReplicaSets, and pod deletions."""
        self.informers.subscribe(DEPLOYMENTS, self.name, "enqueue_object")
        self.informers.subscribe(REPLICA_SETS, self.name, "replica_set_changed")
        self.informers.subscribe("pods", self.name, "pod_changed")

    # event handlers

    def replica_set_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: enqueue the ReplicaSet's owner, or the Deployments that could adopt it."""
        self.enqueue_owners(old, new)

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: resume a Recreate rollout once the last old pod is deleted."""
        # Only deletions matter. Other pod changes are reflected in the ReplicaSet's status.
        if new is not None or old is None:
            return
        reference, namespace = controller_of(old), old["metadata"]["namespace"]
        if reference is None or reference["kind"] != "ReplicaSet":
            return
        replica_set = self.informers.get(REPLICA_SETS, reference["name"], namespace)
        if replica_set is None or replica_set["metadata"]["uid"] != reference["uid"]:
            return
        deployment = self.owner_of(replica_set)
        # RollingUpdate relies only on ReplicaSet status.
        if deployment is None or deployment["spec"]["strategy"]["type"] != "Recreate":
            return
        if not any(self._pods_of(self.informers.controlled_by(REPLICA_SETS, deployment["metadata"]["uid"])).values()):
            self.enqueue_late((namespace, deployment["metadata"]["name"]))

    def _pods_of(self, sets: list[Object]) -> dict[str, list[Object]]:
        uids = [rs["metadata"]["uid"] for rs in sets]
        return {uid: self.informers.controlled_by("pods", uid) for uid in uids}

    # reconciliation

    def sync(self, key: Key) -> None:
        """Reconcile a Deployment."""
        namespace, name = key
        deployment = self.informers.get(DEPLOYMENTS, name, namespace)
        if deployment is None:
            return
        if not deployment["spec"].get("selector"):
            self.recorder.event(deployment, "Warning", words.SELECTING_ALL, words.SELECTING_ALL_TEXT)
            return
        try:
            rollout = Rollout(self, deployment, self.claim(REPLICA_SETS, deployment))
            check = self._step(rollout)
        except ApiError as error:
            # Ignore the error if the namespace is terminating.
            if not namespace_terminating(error):
                raise
            return
        if "deletionTimestamp" not in deployment["metadata"]:
            rollout.wait_for_pods()
        if check is not None:
            self.enqueue_after(key, check)

    def _step(self, rollout: Rollout) -> int | None:
        """Advance the rollout. Return the delay in nanoseconds until the next progress check, or None."""
        deployment = rollout.deployment
        # Update only the status. The garbage collector deletes the ReplicaSets.
        if "deletionTimestamp" in deployment["metadata"]:
            rollout.sync_replica_status(*rollout.find_sets(create=False))
            return None
        condition = paused_condition(deployment, self.engine.now)
        if condition is not None:
            rollout.store_condition(condition)
        # Do not roll back while paused, because that would start a rollout.
        desired = None if deployment["spec"].get("paused") else rollback_revision(deployment)
        if desired is not None:
            roll_back(rollout, desired)
            return None
        # Scaling works while paused and takes priority over the rollout.
        if deployment["spec"].get("paused") or is_scaling_event(rollout):
            scale(rollout)
            return None
        if deployment["spec"]["strategy"]["type"] == "Recreate":
            return recreate(rollout, self._pods_of(rollout.sets))
        return rollout_rolling(rollout)
