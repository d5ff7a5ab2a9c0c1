"""The state of a Job during one sync: pods, indexes, failures and outcome.

Source: pkg/controller/job/job_controller.go (syncJob), pkg/controller/job/indexed_job_utils.go
"""

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from k8scourse.kube.client.informers import Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.controllers import job_conditions as conditions
from k8scourse.kube.controllers import job_pods as pods_
from k8scourse.kube.controllers.job_indexes import Indexes
from k8scourse.kube.controllers.job_policies import FailurePolicyResult, match_failure_policy, match_success_policy
from k8scourse.kube.controllers.pod_control import is_active, is_terminating
from k8scourse.kube.machinery.objects import key_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.simulation.journal import Reason


class BackoffRecord(NamedTuple):
    """The number of consecutive pod failures and the time of the last one (ns since the Unix epoch)."""

    consecutive: int = 0
    last: int | None = None


class JobView:
    """A snapshot of a Job and its pods, together with the status being built."""

    def __init__(
        self, controller: Controller, job: Object, pods: list[Object], failures: BackoffRecord, now: int
    ) -> None:
        self._controller = controller
        self.job = job
        self._now = now
        self._spec = job["spec"]
        self._indexed = pods_.is_indexed(job)
        # With backoffLimitPerIndex, one bad index does not end the others' work.
        self._per_index = self._indexed and self._spec.get("backoffLimitPerIndex") is not None
        # Sort by index, because the order is visible in events and in the journal.
        self._pods = sorted(pods, key=_by_index) if self._indexed else pods
        self._active_pods = [pod for pod in pods if is_active(pod)]
        self._active = len(self._active_pods)
        self._ready = sum(is_pod_ready(pod) for pod in self._active_pods)
        self._terminating = sum(is_terminating(pod) for pod in pods)
        # Build the new status in a copy of the stored one.
        before: Object = job.get("status") or {}
        self._status: Object = dict(before)
        self._conditions: list[Object] = list(before.get("conditions") or ())
        uncounted = before.get("uncountedTerminatedPods") or {}
        self._uncounted: dict[str, list[str]] = {
            "succeeded": list(uncounted.get("succeeded") or ()),
            "failed": list(uncounted.get("failed") or ()),
        }
        # Finished pods that are not yet in the stored status.
        succeeded = self._uncounted_pods("succeeded", lambda pod: pods_.phase_of(pod) == "Succeeded")
        failed = self._uncounted_pods("failed", lambda pod: pods_.is_failed(pod, job))
        self.failures = next_backoff_record(failures, succeeded, failed)
        self.store_failures = False
        """Whether the status, and with it the failures, has been written."""
        # Add up counted, newly finished and uncounted pods.
        self._succeeded = before.get("succeeded", 0) + len(succeeded) + len(self._uncounted["succeeded"])
        counted = sum(self._apply_failure_policy(pod).counts for pod in failed)
        # Failures that a policy ignores do not count towards the limit.
        self._failed = before.get("failed", 0) + counted + len(self._uncounted["failed"])
        self._counted_before = Indexes()
        self._indexes = Indexes()
        self._failed_indexes: Indexes | None = None
        self._delayed: dict[int, Object] = {}
        """The last failed pod of each index that is waiting for a replacement."""
        if self._indexed:
            self._calculate_indexes()
        self._finished_condition: Object | None = None
        self.wait: int | None = None
        """The delay before the next sync, in nanoseconds, if one is needed."""

    # observed state

    @property
    def _suspended(self) -> bool:
        return bool(self._spec.get("suspend"))

    def _apply_failure_policy(self, pod: Object) -> FailurePolicyResult:
        return match_failure_policy(self._spec.get("podFailurePolicy"), pod)

    def _has_valid_index(self, pod: Object) -> bool:
        # Pods of an index beyond completions do not count for anything.
        index = pods_.index_of(pod)
        return not self._indexed or (index is not None and index < self._spec["completions"])

    def _uncounted_pods(self, kind: str, predicate: Callable[[Object], bool]) -> list[Object]:
        """The pods to count that are not in the status yet."""
        known = set(self._uncounted[kind])
        return [
            pod
            for pod in self._pods
            if pods_.has_finalizer(pod)
            and pod["metadata"]["uid"] not in known
            and self._has_valid_index(pod)
            and predicate(pod)
        ]

    def _calculate_indexes(self) -> None:
        completions: int = self._spec["completions"]
        tracked = [
            (index, pod)
            for pod in self._pods
            if (index := pods_.index_of(pod)) is not None and index < completions and pods_.has_finalizer(pod)
        ]
        self._counted_before = Indexes.parse(self._status.get("completedIndexes"), completions)
        done = Indexes.of(index for index, pod in tracked if pods_.phase_of(pod) == "Succeeded")
        self._indexes = self._counted_before | done
        # Repeated successes of an index count once.
        self._succeeded = len(self._indexes)
        if not self._per_index:
            return
        before = Indexes.parse(self._status.get("failedIndexes"), completions)
        self._failed_indexes = before | Indexes.of(index for index, pod in tracked if self._fails_index(pod))
        busy = self._indexes | self._failed_indexes | indexes_of(self._active_pods)
        for index, pod in tracked:
            # Only indexes that need a replacement pod back off.
            if pods_.is_failed(pod, self.job) and index not in busy and self._is_later(pod, self._delayed.get(index)):
                self._delayed[index] = pod

    def _fails_index(self, pod: Object) -> bool:
        if not pods_.is_failed(pod, self.job):
            return False
        verdict = self._apply_failure_policy(pod)
        exhausted = pods_.index_failures(pod) >= self._spec["backoffLimitPerIndex"]
        # FailIndex fails the index immediately, regardless of the limit.
        return verdict.action == "FailIndex" or (verdict.counts and exhausted)

    def _is_later(self, pod: Object, other: Object | None) -> bool:
        if other is None:
            return True
        # Two failed pods of one index: the one with more failures behind it is the later one.
        return all_failures(other) <= all_failures(pod) and pods_.finished_at(pod) >= pods_.finished_at(other)

    def _condition(self, kind: str, words: tuple[str, str]) -> Object:
        return conditions.new_condition(kind, "True", *words, self._now)

    def _reason(self, code: Code, **facts: Any) -> Reason:
        """Return a reason about the Job that leads to its pods, except those that have succeeded."""
        pods = [pod for pod in reversed(self._pods) if pod["status"].get("phase") != "Succeeded"]
        return reason_for(self.job, code, awaits=map(subject_of, pods), **facts)

    def _failure_reason(self, message: str) -> Reason:
        """Return the reason for a failure. It keeps those of the last pod, which may be deleted with its logs."""
        reason = self._reason(Code.JOB_FAILED, error=message)
        causes = self._controller.open_reasons(reason.awaits[0]) if reason.awaits else ()
        return reason._replace(causes=tuple(causes), awaits=())

    # outcome

    def _evaluate_outcome(self) -> Object | None:
        """Return the condition that finishes the Job because of a policy or limit, or None."""
        # A recorded outcome is final, even if the spec changes.
        met = conditions.true_condition(self.job, conditions.SUCCESS_CRITERIA_MET)
        if met is not None:
            return met
        target = conditions.true_condition(self.job, conditions.FAILURE_TARGET)
        if target is not None:
            self._controller.keep_waiting(key_of(self.job))
            return self._condition(conditions.FAILED, (target["reason"], target["message"]))
        # The pod failure policy takes precedence over limits.
        words = self._policy_failure() or self._limit_failure() or self._index_failure()
        if words is not None:
            self._controller.wait(self._failure_reason(words[1]))
            return self._condition(conditions.FAILURE_TARGET, words)
        if self._indexed:
            text = match_success_policy(self._spec.get("successPolicy"), self._spec["completions"], self._indexes)
            if text is not None:
                return self._condition(conditions.SUCCESS_CRITERIA_MET, (conditions.SUCCESS_POLICY, text))
        return None

    def _policy_failure(self) -> tuple[str, str] | None:
        if self._spec.get("podFailurePolicy") is None:
            return None
        for pod in self._pods:
            message = self._apply_failure_policy(pod).message if pods_.is_failed(pod, self.job) else None
            if message is not None:
                return conditions.FAILURE_POLICY, message
        return None

    def _limit_failure(self) -> tuple[str, str] | None:
        limit = self._spec["backoffLimit"]
        # More than the limit: backoffLimit 6 allows six failures and ends at the seventh.
        if self._failed > limit or self._restarted_too_often(limit):
            return conditions.BACKOFF_LIMIT
        deadline = self._spec.get("activeDeadlineSeconds")
        if deadline is None or self._suspended:
            return None
        left = parse_time(self._status["startTime"]) + deadline * pods_.SECOND - self._now
        if left <= 0:
            return conditions.DEADLINE
        # No other event would trigger a sync at the deadline.
        self._requeue_after(left)
        return None

    def _restarted_too_often(self, limit: int) -> bool:
        if self._spec["template"]["spec"].get("restartPolicy") != "OnFailure":
            return False
        # With a limit of 0, the first restart ends it.
        return pods_.restarts_of(self._pods) >= max(limit, 1)

    def _index_failure(self) -> tuple[str, str] | None:
        if self._failed_indexes is None:
            return None
        failed, maximum = len(self._failed_indexes), self._spec.get("maxFailedIndexes")
        if maximum is not None and failed > maximum:
            return conditions.MAX_FAILED_INDEXES
        # All indexes have finished, and some failed.
        if failed and failed + len(self._indexes) >= self._spec["completions"]:
            return conditions.FAILED_INDEXES
        return None

    def _requeue_after(self, wait: int) -> None:
        self.wait = wait if self.wait is None else min(self.wait, wait)


def next_backoff_record(before: BackoffRecord, succeeded: list[Object], failed: list[Object]) -> BackoffRecord:
    """Return the backoff record updated with newly finished pods (newBackoffRecord)."""
    ends = sorted(pods_.finished_at(pod) for pod in failed)
    if not succeeded:
        return BackoffRecord(before.consecutive + len(ends), ends[-1]) if ends else before
    last_success = max(pods_.finished_at(pod) for pod in succeeded)
    # A success resets the count, so only later failures are included.
    later = [end for end in ends if end > last_success]
    return BackoffRecord(len(later), later[-1] if later else None)


def _by_index(pod: Object) -> int:
    index = pods_.index_of(pod)
    # Pods without a valid index first, as they are deleted.
    return -1 if index is None else index


def all_failures(pod: Object) -> int:
    return pods_.index_failures(pod) + pods_.ignored_failures(pod)


def indexes_of(pods: Sequence[Object]) -> Indexes:
    return Indexes.of(index for pod in pods if (index := pods_.index_of(pod)) is not None)
