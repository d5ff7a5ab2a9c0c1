"""Jobs run pods until enough of them have succeeded.

Source: pkg/controller/job/job_controller.go
"""

from typing import Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.controllers.job_conditions import finished_condition
from k8scourse.kube.controllers.job_pods import has_finalizer
from k8scourse.kube.controllers.job_sync import JobSync
from k8scourse.kube.controllers.job_tracking import JOBS, release
from k8scourse.kube.controllers.job_view import BackoffRecord
from k8scourse.kube.controllers.owning_controller import OwningController
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.well_known import JOB_TRACKING_FINALIZER

CONTROLLER_NAME = "kubernetes.io/job-controller"
"""The value of spec.managedBy that means this controller."""

_POD = "pods/"
"""The queue key prefix for pods that only need their finalizer removed."""


class JobController(OwningController):
    """Creates and tracks the pods of Jobs.

    Kubernetes batches pod changes for one second (SyncJobBatchPeriod). The simulator batches them until the end of the
    current instant.
    """

    name = "job-controller"
    user = "system:serviceaccount:kube-system:job-controller"
    resource = JOBS
    kind = "Job"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._pod_failures: dict[Key, BackoffRecord] = {}
        """Backoff records by Job. As upstream, they are kept only in memory."""

    def start(self) -> None:
        """Watch Jobs and all pods."""
        self.informers.subscribe(self.resource, self.name, "job_changed")
        self.informers.subscribe("pods", self.name, "pod_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the backoff records."""
        super().copy_state(source)
        self._pod_failures = source._pod_failures.copy()

    # event handlers

    def job_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a Job, and release its pods if it is finished or deleted."""
        gone = old if new is None else new
        if gone is None:
            return
        # The tracking finalizer would otherwise block pod deletion forever.
        if new is None or (old is not None and finished_condition(new) is not None):
            for pod in self.informers.controlled_by("pods", gone["metadata"]["uid"]):
                self._enqueue_pod(pod)
        self.enqueue_object(old, new)

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a pod's Job. Orphaned pods are adopted or have their finalizer removed."""
        # Without Jobs, only a finalizer that one has left behind matters.
        if not self.informers.has(self.resource) and (new is None or not has_finalizer(new)):
            return
        job = self.enqueue_controllers(old, new)
        if new is None:
            return
        reference = controller_of(new)
        # Pods of a finished Job have already been counted.
        if reference is None or (
            reference["kind"] == self.kind and (job is None or finished_condition(job) is not None)
        ):
            self._enqueue_pod(new)
        self.enqueue_adopters(old, new)

    def _enqueue_pod(self, pod: Object) -> None:
        if has_finalizer(pod):
            metadata = pod["metadata"]
            self.enqueue_late((metadata["namespace"], _POD + metadata["name"]))

    # reconciliation

    def sync(self, key: Key) -> None:
        """Reconcile a Job or release an orphaned pod."""
        # Pods share the queue of Jobs: a slash cannot occur in a Job's name.
        namespace, name = key
        if name.startswith(_POD):
            self._release_orphan(namespace, name.removeprefix(_POD))
            return
        job = self.informers.get(self.resource, name, namespace)
        if job is None or finished_condition(job) is not None:
            # A new Job with the same name must not inherit the backoff.
            self._pod_failures.pop(key, None)
            self.keep_waiting(key)
            return
        # Another controller manages this Job.
        if job["spec"].get("managedBy", CONTROLLER_NAME) != CONTROLLER_NAME:
            return
        # Adopted pods get the finalizer with the owner, or they could vanish uncounted.
        mine = self.claim("pods", job, finalizers=(JOB_TRACKING_FINALIZER,))
        sync = JobSync(self, job, mine, self._pod_failures.get(key, BackoffRecord()), self.engine.now)
        try:
            sync.run()
        finally:
            # Only when the status has been written: counted twice, a failure would lengthen the wait.
            if sync.store_failures:
                self._pod_failures[key] = sync.failures
            if sync.wait is not None:
                self.enqueue_after(key, sync.wait)

    def _release_orphan(self, namespace: str, name: str) -> None:
        """Remove the finalizer from a pod that has no unfinished Job (handleSingleOrphanPod)."""
        pod = self.informers.get("pods", name, namespace)
        if pod is None:
            return
        reference = controller_of(pod)
        if reference is not None:
            if (reference["apiVersion"], reference["kind"]) != ("batch/v1", "Job"):
                return
            job = self.owner_of(pod)
            if job is not None:
                # Its Job still has to count it.
                foreign = job["spec"].get("managedBy", CONTROLLER_NAME) != CONTROLLER_NAME
                if foreign or finished_condition(job) is None:
                    return
        release(self, pod)
