"""One sync of a Job: detect completion, and create or delete pods.

Source: pkg/controller/job/job_controller.go (syncJob, manageJob)
"""

from collections.abc import Sequence

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.controllers import job_conditions as conditions
from k8scourse.kube.controllers import job_pods as pods_
from k8scourse.kube.controllers.job_tracking import JobTracking, release
from k8scourse.kube.controllers.job_view import all_failures, indexes_of
from k8scourse.kube.controllers.pod_control import create_pod, delete_pod, is_terminating, slow_start
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import format_time

MAX_CHANGES = 500
"""The maximum number of pods created or deleted per sync."""

SUSPENDED_EVENT = ("Suspended", "Job suspended")
RESUMED_EVENT = ("Resumed", "Job resumed")


class JobSync(JobTracking):
    """Performs one sync of a Job."""

    def run(self) -> None:
        """Reconcile the Job. Raises ApiError if a request fails."""
        # A suspended Job has not started, and its deadline does not run.
        if "startTime" not in self._status and not self._suspended:
            self._status["startTime"] = format_time(self._now)
        # Check the policies and limits first.
        self._finished_condition = self._evaluate_outcome()
        failure: ApiError | None = None
        changed = False
        if self._finished_condition is not None:
            failure = self._stop()
        else:
            managed = "deletionTimestamp" not in self.job["metadata"]
            if managed:
                failure = self._manage()
            if self._is_complete():
                self._finished_condition = self._condition(
                    conditions.SUCCESS_CRITERIA_MET, conditions.COMPLETIONS_REACHED
                )
            elif managed:
                changed = self._update_suspended_condition()
                progress = {"done": self._succeeded, "desired": self._spec.get("completions") or 1}
                code = Code.JOB_SUSPENDED if self._suspended else Code.JOB_RUNNING
                self._controller.wait(self._reason(code, **progress))
        old = self.job.get("status") or {}
        changed = changed or self._active != old.get("active", 0)
        # A change in these numbers alone is worth a write, too.
        changed = changed or (self._ready, self._terminating) != (old.get("ready"), old.get("terminating"))
        self._status.update(active=self._active, ready=self._ready, terminating=self._terminating)
        # Track last, to include the pod changes made above.
        self._track(changed)
        if failure is not None:
            raise failure

    def _is_complete(self) -> bool:
        completions = self._spec.get("completions")
        # Without completions, one success is enough: the pods work on one queue and know when it is empty.
        enough = self._succeeded > 0 if completions is None else self._succeeded >= completions
        return enough and self._active == 0

    # pods

    def _stop(self) -> ApiError | None:
        """Delete the active pods of a finished Job. If a deletion fails, the Job remains unfinished."""
        with self._controller.because(reason_for(self.job, Code.JOB_OVER)):
            failure = self._delete(self._active_pods)
        # The end can be declared only when all pods are gone.
        if self._active != 0:
            self._finished_condition = None
        return failure

    def _delete(self, pods: Sequence[Object], *, uncounted: bool = False) -> ApiError | None:
        """Delete pods; *uncounted* ones lose their finalizer first and so do not count as failed."""
        failure: ApiError | None = None
        for pod in pods:
            try:
                if uncounted:
                    # Excess pods must not count as failures.
                    release(self._controller, pod)
                delete_pod(self._controller, pod["metadata"]["name"], self.job)
            except ApiError as error:
                failure = failure or error
                continue
            self._active -= 1
            self._terminating += 1
            # True counts as 1.
            self._ready -= is_pod_ready(pod)
        return failure

    def _manage(self) -> ApiError | None:
        """Create missing pods or delete surplus ones."""
        desired = 0 if self._suspended else self._desired_active()
        to_delete = pods_.pods_to_delete(self.job, self._active_pods, max(self._active - desired, 0))
        # Suspending deletes all pods at once.
        if not self._suspended:
            to_delete = to_delete[:MAX_CHANGES]
        if to_delete or self._suspended:
            code = Code.JOB_STOPS_PODS if self._suspended else Code.TOO_MANY_PODS
            with self._controller.because(reason_for(self.job, code, active=self._active, desired=desired)):
                return self._delete(to_delete, uncounted=True)
        missing = desired - self._active
        # With podReplacementPolicy Failed, terminating pods count toward parallelism.
        if pods_.only_replaces_failed(self.job):
            missing -= self._terminating
        return self._create(min(missing, MAX_CHANGES)) if missing > 0 else None

    def _desired_active(self) -> int:
        """Return the desired number of active pods."""
        parallelism, completions = self._spec["parallelism"], self._spec.get("completions")
        if completions is None:
            # In a work queue Job, no pods are created after the first success.
            return self._active if self._succeeded > 0 else parallelism
        return max(min(completions - self._succeeded, parallelism), 0)

    def _create(self, count: int) -> ApiError | None:
        # With backoffLimitPerIndex, each index backs off separately.
        if not self._per_index:
            wait = pods_.remaining_backoff(*self.failures, self._now)
            if wait > 0:
                return self._back_off(wait)
        indexes: list[int] = []
        if self._indexed:
            indexes, wait = self._indexes_to_create(count)
            if wait > 0:
                return self._back_off(wait)
            count = len(indexes)
        if not count:
            return None
        template = pods_.tracked_template(self.job)

        def create(number: int) -> Object:
            if not indexes:
                return create_pod(self._controller, template, self.job)
            index = indexes[number]
            prefix = pods_.index_prefix(self.job["metadata"]["name"], index)
            return create_pod(self._controller, self._index_template(template, index), self.job, prefix)

        # 1, 2, 4, ...: a quota that is full is hit once and not 500 times.
        with self._controller.because(
            reason_for(self.job, Code.TOO_FEW_PODS, active=self._active, desired=self._active + count)
        ):
            created, failure = slow_start(count, create)
        self._active += created
        return failure

    def _back_off(self, wait: int) -> None:
        """Delay pod creation by at least one second."""
        self._requeue_after(max(wait, pods_.SECOND))
        facts = {"failures": self.failures.consecutive, "limit": self._spec["backoffLimit"]}
        self._controller.wait(reason_for(self.job, Code.JOB_BACKS_OFF, **facts))
        # Upstream reports zero active pods here, even if some are running.
        self._active = 0

    def _indexes_to_create(self, count: int) -> tuple[list[int], int]:
        """Return the lowest indexes that need a pod now, and the shortest delay if all are backing off."""
        # Exclude succeeded, running and permanently failed indexes.
        busy = self._indexes | indexes_of(self._active_pods)
        if pods_.only_replaces_failed(self.job):
            busy |= indexes_of([pod for pod in self._pods if is_terminating(pod)])
        if self._failed_indexes is not None:
            busy |= self._failed_indexes
        indexes = busy.first_missing(count, self._spec["completions"])
        if not self._per_index:
            return indexes, 0
        waits = {index: self._index_backoff(index) for index in indexes}
        # The other indexes are retried when the shortest backoff expires.
        due = [index for index in indexes if not waits[index]]
        return due, 0 if due else min(waits.values(), default=0)

    def _index_backoff(self, index: int) -> int:
        pod = self._delayed.get(index)
        if pod is None:
            return 0
        return pods_.remaining_backoff(all_failures(pod) + 1, pods_.finished_at(pod), self._now)

    def _index_template(self, template: Object, index: int) -> Object:
        template = pods_.indexed_template(template, self.job, index)
        if not self._per_index:
            return template
        failures = ignored = 0
        replaced = self._delayed.get(index)
        if replaced is not None:
            # Ignored failures are carried over too, because they affect the backoff.
            counts = self._apply_failure_policy(replaced).counts
            failures = pods_.index_failures(replaced) + counts
            ignored = pods_.ignored_failures(replaced) + (not counts)
        annotations = {**template["metadata"]["annotations"], pods_.INDEX_FAILURE_COUNT: str(failures)}
        if ignored:
            annotations[pods_.INDEX_IGNORED_FAILURE_COUNT] = str(ignored)
        return {**template, "metadata": {**template["metadata"], "annotations": annotations}}

    def _update_suspended_condition(self) -> bool:
        """Update the Suspended condition and return whether it changed."""
        if self._suspended:
            words, event, status = conditions.JOB_SUSPENDED, SUSPENDED_EVENT, "True"
        else:
            words, event, status = conditions.JOB_RESUMED, RESUMED_EVENT, "False"
        changed = conditions.ensure_condition(
            self._conditions, conditions.new_condition(conditions.SUSPENDED, status, *words, self._now)
        )
        if changed is None:
            return False
        self._conditions = changed
        self._controller.recorder.event(self.job, "Normal", *event)
        # Resuming a Job resets its active deadline.
        self._status.pop("startTime", None)
        if not self._suspended:
            self._status["startTime"] = format_time(self._now)
        return True
