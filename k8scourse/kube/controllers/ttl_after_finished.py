"""Deletes finished Jobs when spec.ttlSecondsAfterFinished expires.

Source: pkg/controller/ttlafterfinished/ttlafterfinished_controller.go
"""

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import SECOND, Controller
from k8scourse.kube.controllers.job_conditions import finished_condition
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import parse_time

_MIN_HOOK_TTL = 10
"""Seconds. A simulated Job can finish at once, so without this, a Helm hook would be gone before Helm watches it."""


class TTLAfterFinishedController(Controller):
    """Deletes finished Jobs and their pods after their TTL."""

    name = "ttl-after-finished-controller"
    user = "system:serviceaccount:kube-system:ttl-after-finished-controller"
    resource = "jobs.batch"

    def start(self) -> None:
        """Watch Jobs."""
        self.informers.subscribe(self.resource, self.name, "job_changed")

    def job_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: enqueue finished Jobs that have a TTL."""
        if new is not None and _expires_at(new) is not None:
            self.enqueue((new["metadata"]["namespace"], new["metadata"]["name"]))

    def sync(self, key: Key) -> None:
        """Delete the Job if its TTL has expired, or requeue it for that time. Raises ApiError."""
        namespace, name = key
        job = self.informers.get(self.resource, name, namespace)
        expires = _expires_at(job) if job is not None else None
        if job is None or expires is None:
            return
        if expires > self.engine.now:
            self.enqueue_after(key, expires - self.engine.now)
            return
        # Foreground deletion keeps the Job visible until its pods are gone. The UID protects a new Job of the same
        # name.
        options = {"propagationPolicy": "Foreground", "preconditions": {"uid": job["metadata"]["uid"]}}
        try:
            with self.because(reason_for(job, Code.TTL_EXPIRED, seconds=job["spec"]["ttlSecondsAfterFinished"])):
                self.client.delete(self.resource, name, namespace, **options)
        except ApiError as error:
            if error.code != 404:
                raise


def _expires_at(job: Object) -> int | None:
    """Return the Job's expiration time (ns since the Unix epoch), or None if it has none or is terminating."""
    ttl, end = job["spec"].get("ttlSecondsAfterFinished"), finished_condition(job)
    if ttl is None or end is None or "deletionTimestamp" in job["metadata"]:
        return None
    if "helm.sh/hook" in (job["metadata"].get("annotations") or {}):
        ttl = max(ttl, _MIN_HOOK_TTL)
    # Use the condition's time because failed Jobs have no completionTime.
    return parse_time(end["lastTransitionTime"]) + ttl * SECOND
