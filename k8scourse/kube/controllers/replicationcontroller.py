"""The controller for ReplicationControllers, which reuses the ReplicaSet logic.

Source: pkg/controller/replication/replication_controller.go
"""

from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers.replicaset import ReplicaSetController
from k8scourse.kube.machinery.labels import Selector, selector_from_set


class ReplicationManager(ReplicaSetController):
    """The ReplicaSet controller for ReplicationControllers, which select by plain labels."""

    name = "replicationcontroller-controller"
    reporter = "replication-controller"
    user = "system:serviceaccount:kube-system:replication-controller"
    resource = "replicationcontrollers"
    kind = "ReplicationController"
    counts_terminating = False

    def selector_of(self, owner: Object) -> Selector:
        """Return an equality-based selector for *owner*."""
        # ReplicationControllers predate set-based selectors.
        return selector_from_set(owner["spec"].get("selector"))
