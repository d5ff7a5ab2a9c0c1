"""Job conditions with their upstream reasons and messages.

Source: pkg/controller/job/job_controller.go (newCondition, ensureJobConditionStatus), pkg/controller/job/util/utils.go
"""

from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers.conditions import find_condition
from k8scourse.kube.machinery.timestamps import format_time

# Complete and Failed are terminal.
COMPLETE, FAILED, SUSPENDED = "Complete", "Failed", "Suspended"
# Interim conditions: the outcome is known, but pods are still terminating.
FAILURE_TARGET, SUCCESS_CRITERIA_MET = "FailureTarget", "SuccessCriteriaMet"

COMPLETIONS_REACHED = ("CompletionsReached", "Reached expected number of succeeded pods")
BACKOFF_LIMIT = ("BackoffLimitExceeded", "Job has reached the specified backoff limit")
DEADLINE = ("DeadlineExceeded", "Job was active longer than specified deadline")
MAX_FAILED_INDEXES = (
    "MaxFailedIndexesExceeded",
    "Job has exceeded the specified maximal number of failed indexes",
)
FAILED_INDEXES = ("FailedIndexes", "Job has failed indexes")
FAILURE_POLICY, SUCCESS_POLICY = "PodFailurePolicy", "SuccessPolicy"
JOB_SUSPENDED = ("JobSuspended", "Job suspended")
JOB_RESUMED = ("JobResumed", "Job resumed")


def new_condition(kind: str, status: str, reason: str, message: str, now: int) -> Object:
    """A condition that begins at *now* (ns since the Unix epoch)."""
    time = format_time(now)
    condition = {"type": kind, "status": status, "lastProbeTime": time, "lastTransitionTime": time}
    return {**condition, "reason": reason, "message": message}


def ensure_condition(conditions: list[Object], condition: Object) -> list[Object] | None:
    """Return the conditions with *condition* set, or None if nothing changes.

    A False condition replaces an existing one but is never added.
    """
    present = find_condition(conditions, condition["type"])
    if present is None:
        return None if condition["status"] == "False" else [*conditions, condition]
    if all(present.get(field) == condition[field] for field in ("status", "reason", "message")):
        return None
    return [condition if entry is present else entry for entry in conditions]


def true_condition(job: Object, kind: str) -> Object | None:
    """The condition of type *kind* of a Job if it is True."""
    condition = find_condition((job.get("status") or {}).get("conditions"), kind)
    return condition if condition is not None and condition["status"] == "True" else None


def finished_condition(job: Object) -> Object | None:
    """Return the Job's Complete or Failed condition, or None if it is unfinished (FinishedCondition)."""
    for condition in (job.get("status") or {}).get("conditions") or ():
        if condition["type"] in (COMPLETE, FAILED) and condition["status"] == "True":
            return condition
    return None
