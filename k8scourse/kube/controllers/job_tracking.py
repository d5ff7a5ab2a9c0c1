"""Job tracking with finalizers, which counts every pod exactly once.

A finished pod's uid is first recorded in the Job's status. Then its finalizer is removed and the counter is
incremented.

Source: pkg/controller/job/job_controller.go (trackJobStatusAndRemoveFinalizers), KEP-2307
"""

from k8scourse.kube.client.component import Component
from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers import job_conditions as conditions
from k8scourse.kube.controllers import job_pods as pods_
from k8scourse.kube.controllers.job_view import JobView
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import JOB_TRACKING_FINALIZER

JOBS = "jobs.batch"
MAX_UNCOUNTED = 500
"""The maximum number of pods counted per sync."""

COMPLETED_EVENT = ("Completed", "Job completed")
TOO_MANY_SUCCEEDED = ("TooManySucceededPods", "Too many succeeded pods running after completion count reached")

# These status fields are omitted when zero.
_COUNTER_FIELDS = ("active", "succeeded", "failed")


class JobTracking(JobView):
    """Records finished pods in the Job's status."""

    def _track(self, changed: bool) -> None:
        """Count finished pods, remove their finalizers, and finish the Job once all are counted."""
        tracked = {pod["metadata"]["uid"] for pod in self._pods if pods_.has_finalizer(pod)}
        changed = self._count_released(tracked) or changed
        released, fresh, all_seen = self._record_finished_pods()
        changed = changed or fresh
        if self._indexed:
            changed = self._write_indexes() or changed
        changed = self._add_interim_condition() or changed
        # First, record the uids of finished pods.
        if changed:
            self._flush()
            self.store_failures = True
        failure: ApiError | None = None
        for pod in released:
            try:
                # Second, remove their finalizers. The recorded uids survive a crash at this point.
                release(self._controller, pod)
            except ApiError as error:
                failure = failure or error
                continue
            tracked.discard(pod["metadata"]["uid"])
        # Third, move the uids into the counters.
        changed = self._count_released(tracked)
        if failure is not None:
            if changed:
                # What was released until the failure can be counted.
                self._flush()
            raise failure
        is_over = all_seen and self._finish()
        if changed or is_over:
            self._flush()
        if is_over:
            self._record_finished_events()

    def _count_released(self, tracked: set[str]) -> bool:
        """Move pods without a finalizer from the uncounted lists to the counters. Return whether any moved."""
        # Two writes for one pod, so that a crash between them neither loses nor doubles it.
        found = False
        for kind, uids in self._uncounted.items():
            left = [uid for uid in uids if uid in tracked]
            if len(left) != len(uids):
                found = True
                self._status[kind] = self._status.get(kind, 0) + len(uids) - len(left)
                self._uncounted[kind] = left
        return found

    def _record_finished_pods(self) -> tuple[list[Object], bool, bool]:
        """Record finished pods. Return them, whether any are new, and whether all pods were processed."""
        released: list[Object] = []
        fresh = False
        succeeded, failed = set(self._uncounted["succeeded"]), set(self._uncounted["failed"])
        indexes = 0
        for pod in self._pods:
            if not pods_.has_finalizer(pod) or not self._may_release(pod):
                continue
            released.append(pod)
            uid = pod["metadata"]["uid"]
            # A pod recorded as failed stays failed.
            if pods_.phase_of(pod) == "Succeeded" and uid not in failed:
                if self._indexed:
                    # An index may have succeeded before with another pod.
                    news = self._has_valid_index(pod) and pods_.index_of(pod) not in self._counted_before
                    indexes += news
                    fresh = fresh or news
                elif uid not in succeeded:
                    self._uncounted["succeeded"].append(uid)
                    fresh = True
            elif self._counts_as_failed(pod) and uid not in failed and self._has_valid_index(pod):
                counts = self._apply_failure_policy(pod).counts
                # Ignored failures are not recorded. (True counts as 1.)
                self._uncounted["failed"] += [uid] * counts
                fresh = fresh or counts
            # Limit the status size; the next sync handles the remaining pods.
            if indexes + sum(len(uids) for uids in self._uncounted.values()) >= MAX_UNCOUNTED:
                return released, fresh, False
        return released, fresh, True

    def _counts_as_failed(self, pod: Object) -> bool:
        if pods_.is_failed(pod, self.job):
            return True
        # When a Job fails, all its pods count as failed.
        return (
            self._finished_condition is not None and self._finished_condition["type"] != conditions.SUCCESS_CRITERIA_MET
        )

    def _may_release(self, pod: Object) -> bool:
        if (
            "deletionTimestamp" in self.job["metadata"]
            or self._finished_condition is not None
            or pods_.phase_of(pod) == "Succeeded"
        ):
            return True
        if not pods_.is_failed(pod, self.job):
            return False
        delayed = self._delayed.get(index) if (index := pods_.index_of(pod)) is not None else None
        # The last failed pod of an index is kept: its annotations tell its successor how often the index has failed.
        return delayed is None or delayed["metadata"]["uid"] != pod["metadata"]["uid"]

    def _write_indexes(self) -> bool:
        """Store the completed and failed indexes in the status and return whether they changed."""
        text = str(self._indexes)
        failed = None if self._failed_indexes is None else str(self._failed_indexes)
        changed = text != self._status.get("completedIndexes", "") or failed != self._status.get("failedIndexes")
        self._status["succeeded"] = len(self._indexes)
        self._status["completedIndexes"] = text
        self._status["failedIndexes"] = failed
        return changed

    def _add_interim_condition(self) -> bool:
        """Write the interim condition before the last finalizers are taken off, and prepare the final one."""
        over = self._finished_condition
        if over is None or over["type"] in (conditions.FAILED, conditions.COMPLETE):
            return False
        final = conditions.FAILED if over["type"] == conditions.FAILURE_TARGET else conditions.COMPLETE
        self._finished_condition = self._condition(final, (over["reason"], over["message"]))
        # Already added in an earlier sync.
        if any(entry["type"] == over["type"] and entry["status"] == "True" for entry in self._conditions):
            return False
        self._conditions = [*self._conditions, over]
        return True

    def _finish(self) -> bool:
        """Add the terminal condition once all pods are counted and terminated. Return whether the Job is finished."""
        # The counters of a finished Job must not change.
        if self._finished_condition is None or any(self._uncounted.values()) or self._terminating > 0:
            return False
        self._conditions = conditions.ensure_condition(self._conditions, self._finished_condition) or self._conditions
        if self._finished_condition["type"] == conditions.COMPLETE:
            # Only success has a completion time.
            self._status["completionTime"] = self._finished_condition["lastTransitionTime"]
        return True

    def _record_finished_events(self) -> None:
        over = self._finished_condition
        if over is None:
            return
        record_event = self._controller.recorder.event
        if over["type"] != conditions.COMPLETE:
            record_event(self.job, "Warning", over["reason"], over["message"])
            return
        completions = self._spec.get("completions")
        # Parallel pods can exceed the required completions.
        if completions is not None and self._status.get("succeeded", 0) > completions:
            record_event(self.job, "Warning", *TOO_MANY_SUCCEEDED)
        record_event(self.job, "Normal", *COMPLETED_EVENT)

    def _flush(self) -> None:
        """Write the status; raises ApiError."""
        status = {field: value for field, value in self._status.items() if value or field not in _COUNTER_FIELDS}
        # Jobs without indexes have neither field.
        if not status.get("completedIndexes"):
            status.pop("completedIndexes", None)
        if status.get("failedIndexes") is None:
            status.pop("failedIndexes", None)
        status["uncountedTerminatedPods"] = {kind: uids for kind, uids in self._uncounted.items() if uids}
        if self._conditions:
            status["conditions"] = self._conditions
        self.job = self._controller.client.update_status(JOBS, {**self.job, "status": status})


def release(controller: Component, pod: Object) -> None:
    """Remove the tracking finalizer from a pod, ignoring NotFound. Raises ApiError."""
    if not pods_.has_finalizer(pod):
        return
    metadata = pod["metadata"]
    # A strategic merge patch preserves finalizers that were added concurrently.
    patch = {"metadata": {"$deleteFromPrimitiveList/finalizers": [JOB_TRACKING_FINALIZER]}}
    try:
        controller.client.patch("pods", metadata["name"], patch, metadata["namespace"])
    except ApiError as error:
        if error.code != 404:
            raise
