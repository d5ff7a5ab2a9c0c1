"""The ResourceQuota controller, which recalculates quota usage.

Admission charges quotas when objects are created. This controller recalculates usage when a quota changes, when an
object is deleted or finishes, and every five minutes.

Source: kubernetes pkg/controller/resourcequota/resource_quota_controller.go,
staging/src/k8s.io/apiserver/pkg/quota/v1/resources.go CalculateUsage.
"""

from collections.abc import Mapping
from typing import Any, Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import SECOND, Controller
from k8scourse.kube.component_helpers import quota as rules
from k8scourse.kube.component_helpers.pod_requests import Resources, parse_resources
from k8scourse.kube.machinery.quantity import Quantity
from k8scourse.kube.machinery.timestamps import parse_time

# The periodic resync catches changes that admission does not see.
RESYNC = 300 * SECOND
_KINDS = (
    "pods",
    "services",
    "persistentvolumeclaims",
    "configmaps",
    "secrets",
    "replicationcontrollers",
    "resourcequotas",
)
_COUNTED_ONLY = (
    "endpoints",
    "serviceaccounts",
    "limitranges",
    "deployments.apps",
    "replicasets.apps",
    "statefulsets.apps",
    "daemonsets.apps",
    "jobs.batch",
    "cronjobs.batch",
    "ingresses.networking.k8s.io",
    "poddisruptionbudgets.policy",
    "leases.coordination.k8s.io",
)
"""Resources watched for ``count/`` quotas. All others are recounted on the periodic resync."""
_COUNT = "count/"
_FINISHED = ("Failed", "Succeeded")


class ResourceQuotaController(Controller):
    """Keeps the status of ResourceQuotas up to date."""

    name = "resourcequota-controller"
    user = "system:serviceaccount:kube-system:resourcequota-controller"
    resource = "resourcequotas"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._unseen: Mapping[str, Resources] = {}
        """In the copy of a real cluster, the usage by objects that were not exported, by the quota's UID."""

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the usage that cannot be counted."""
        super().copy_state(source)
        self._unseen = dict(source._unseen)

    def keep_exported_usage(self) -> None:
        """Go on charging what the stored quotas report beyond the stored objects, which an export may lack.

        Pods are always counted anew, because their controllers replace the missing ones.
        """
        unseen: dict[str, Resources] = {}
        for quota in self.informers.list("resourcequotas"):
            reported = parse_resources((quota.get("status") or {}).get("used"))
            surplus = unseen[quota["metadata"]["uid"]] = {}
            for name, counted in self._count(quota).items():
                if reported.get(name, counted) > counted and not rules.matching_resources("pods", [name]):
                    surplus[name] = reported[name] - counted
        self._unseen = unseen

    def start(self) -> None:
        """Watch quotas and the resources that they track."""
        self.informers.subscribe("resourcequotas", self.name, "quota_changed")
        self.informers.subscribe("pods", self.name, "pod_changed")
        # All but pods and quotas, which have handlers of their own.
        for kind in (*_KINDS[1:-1], *_COUNTED_ONLY):
            self.informers.subscribe(kind, self.name, "object_changed")

    def quota_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a new or modified quota. Deleting a quota can change the usage of other quotas."""
        if new is None:
            self.object_changed(old, new)
        elif old is None or old.get("spec") != new.get("spec"):
            self.enqueue((new["metadata"]["namespace"], new["metadata"]["name"]))

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Recalculate usage when a pod finishes, is resized or is deleted."""
        if old is None:
            return
        has_ended = new is None or (_phase(old) != _phase(new) and _phase(new) in _FINISHED)
        # Admission has already charged new pods.
        if has_ended or (new is not None and old["spec"] is not new["spec"]):
            self._recount(old)

    def object_changed(self, old: Object | None, new: Object | None) -> None:
        """Recalculate usage when an object is deleted or its spec changes."""
        if old is None:
            return
        # A claim's allocatedResources count toward the quota and can decrease.
        is_resized = old["kind"] == "PersistentVolumeClaim" and "allocatedResources" in old["status"]
        # Compared by identity: an update that leaves the spec alone shares it.
        if new is None or is_resized or ("spec" in old and old["spec"] is not new.get("spec")):
            self._recount(old)

    def _recount(self, obj: Object) -> None:
        namespace = obj["metadata"].get("namespace", "")
        for quota in self.informers.list("resourcequotas", namespace):
            self.enqueue_late((namespace, quota["metadata"]["name"]))

    def sync(self, key: Key) -> None:
        """Update a quota's status.hard and status.used."""
        quota = self.informers.get("resourcequotas", key[1], key[0])
        if quota is None:
            return
        # Schedule the next periodic resync.
        self.enqueue_after(key, RESYNC)
        spec, status = quota.get("spec") or {}, quota.get("status") or {}
        hard = spec.get("hard") or {}
        before = parse_resources(status.get("used"))
        # Drop resources that are no longer limited.
        used = {name: amount for name, amount in {**before, **self._count(quota)}.items() if name in hard}
        is_known = "hard" in status and "used" in status
        if is_known and status["hard"] == hard and used == before:
            return
        counted: dict[str, Any] = {
            "hard": dict(hard),
            "used": {name: str(amount) for name, amount in sorted(used.items())},
        }
        # Until this first write, admission rejects matching objects with "status unknown".
        self.client.update_status("resourcequotas", {**quota, "status": counted})

    def _count(self, quota: Object) -> Resources:
        """Return the namespace's total usage of the quota's resources."""
        hard = (quota.get("spec") or {}).get("hard") or {}
        counted = [name.removeprefix(_COUNT) for name in hard if name.startswith(_COUNT)]
        used: Resources = {}
        unseen = self._unseen.get(quota["metadata"]["uid"], {})
        # Deduplicate, because a quota may limit both pods and count/pods.
        for resource in dict.fromkeys((*_KINDS, *counted)):
            names = rules.matching_resources(resource, hard)
            if not names:
                continue
            for name in names:
                # Admission requires an entry even for zero usage.
                used[name] = unseen.get(name, Quantity.of(0))
            for obj in self.informers.list(resource, quota["metadata"]["namespace"]):
                if rules.matches_scopes(resource, quota, obj) and not self._is_overdue(resource, obj):
                    for name, amount in rules.usage(resource, obj).items():
                        if name in used:
                            used[name] += amount
        return used

    def _is_overdue(self, resource: str, obj: Object) -> bool:
        """Return whether a pod is past its deletion grace period and therefore no longer charged."""
        metadata = obj["metadata"]
        ends = metadata.get("deletionTimestamp")
        if resource != "pods" or ends is None:
            return False
        grace = metadata.get("deletionGracePeriodSeconds") or 0
        # Otherwise, a pod on a lost node would consume quota forever.
        return self.engine.now > parse_time(ends) + grace * SECOND


def _phase(pod: Object) -> str:
    return (pod.get("status") or {}).get("phase") or ""
