"""Manages finalizers and events for TriggerAuthentications and ClusterTriggerAuthentications.

Source: kedacore/keda controllers/keda/{,cluster}triggerauthentication_controller.go, util/finalizer.go
"""

from typing import ClassVar

from k8scourse.kube.addons.keda.scaling_controller import FINALIZER, ScalingController
from k8scourse.kube.client.informers import Key
from k8scourse.kube.machinery.objects import Object


class TriggerAuthenticationController(ScalingController):
    """Reconciles TriggerAuthentications in all namespaces."""

    name = "keda-operator-authentications"
    resource = "triggerauthentications.keda.sh"
    kind = "TriggerAuthentication"
    path = "triggerauthentications.v1alpha1.keda.sh"
    updated: ClassVar[str] = "ClusterTriggerAuthenticationUpdated"
    """Upstream uses the cluster-scoped kind in the event reason and message for both kinds."""

    def current(self, key: Key) -> Object | None:
        """Return the current object, or None if it does not exist."""
        return self.informers.get(self.resource, key[1], key[0])

    def reconcile(self, key: Key, obj: Object) -> None:
        """Add the finalizer, or remove it if the object is being deleted (Reconcile)."""
        finalizers = obj["metadata"].get("finalizers") or []
        if "deletionTimestamp" in obj["metadata"]:
            if FINALIZER in finalizers:
                self.write(obj, finalizers=[one for one in finalizers if one != FINALIZER])
                self.record_event(obj, f"{self.kind}Deleted", f"{self.kind} was deleted")
            return
        if FINALIZER not in finalizers:
            obj = self.write(obj, finalizers=[*finalizers, FINALIZER])
        if obj["metadata"].get("generation", 1) == 1:
            self.record_event(obj, f"{self.kind}Added", f"New {self.kind} configured")
        else:
            self.record_event(obj, self.updated, f"ClusterTriggerAuthentication {key[1]} is updated")


class ClusterTriggerAuthenticationController(TriggerAuthenticationController):
    """Reconciles ClusterTriggerAuthentications."""

    name = "keda-operator-cluster-authentications"
    resource = "clustertriggerauthentications.keda.sh"
    kind = "ClusterTriggerAuthentication"
    path = "clustertriggerauthentications.v1alpha1.keda.sh"
