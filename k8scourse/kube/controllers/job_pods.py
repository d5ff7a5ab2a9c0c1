"""Helpers for Job pods: completion indexes, failure counts, finish times and deletion order.

Source: pkg/controller/job/{indexed_job_utils,backoff_utils,job_controller}.go
"""

from collections.abc import Iterable, Sequence
from typing import Any

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, pod_condition
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.machinery.well_known import JOB_TRACKING_FINALIZER

SECOND = 1_000_000_000

COMPLETION_INDEX = "batch.kubernetes.io/job-completion-index"
INDEX_FAILURE_COUNT = "batch.kubernetes.io/job-index-failure-count"
INDEX_IGNORED_FAILURE_COUNT = "batch.kubernetes.io/job-index-ignored-failure-count"
COMPLETION_INDEX_VARIABLE = "JOB_COMPLETION_INDEX"

# Longer than for containers: a new pod costs more than a restart.
INITIAL_BACKOFF, MAX_BACKOFF = 10 * SECOND, 600 * SECOND
_PHASES = {"Pending": 0, "Unknown": 1, "Running": 2}
# Names of pods have 63 characters, 5 of which are random.
_MAX_PREFIX_LENGTH = 58
_MAX_INT32 = 2**31 - 1


def is_indexed(job: Object) -> bool:
    """Whether each completion has an index."""
    return job["spec"].get("completionMode") == "Indexed"


def only_replaces_failed(job: Object) -> bool:
    """Return whether terminating pods are replaced only after they reach a terminal phase."""
    spec = job["spec"]
    # A podFailurePolicy can be evaluated only for terminated pods.
    return spec.get("podReplacementPolicy") == "Failed" or spec.get("podFailurePolicy") is not None


def phase_of(pod: Object) -> str:
    """The pod's phase."""
    return (pod.get("status") or {}).get("phase", "")


def has_finalizer(pod: Object) -> bool:
    """Whether the pod has not been counted yet."""
    return JOB_TRACKING_FINALIZER in (pod["metadata"].get("finalizers") or ())


def is_failed(pod: Object, job: Object) -> bool:
    """Return whether the pod counts as failed. Terminating pods do, unless the Job waits for them to finish."""
    if phase_of(pod) == "Failed":
        return True
    if only_replaces_failed(job):
        return False
    return "deletionTimestamp" in pod["metadata"] and phase_of(pod) != "Succeeded"


# indexes


def _int_annotation(pod: Object, annotation: str) -> int | None:
    text = (pod["metadata"].get("annotations") or {}).get(annotation)
    # Annotations can contain arbitrary strings.
    return int(text) if text is not None and text.isdecimal() and text.isascii() and int(text) <= _MAX_INT32 else None


def index_of(pod: Object) -> int | None:
    """The pod's completion index, None without a valid one."""
    return _int_annotation(pod, COMPLETION_INDEX)


def index_failures(pod: Object) -> int:
    """Return the failure count of the pod's index when the pod was created."""
    return _int_annotation(pod, INDEX_FAILURE_COUNT) or 0


def ignored_failures(pod: Object) -> int:
    """Return the ignored failure count of the pod's index when the pod was created."""
    return _int_annotation(pod, INDEX_IGNORED_FAILURE_COUNT) or 0


def index_prefix(job: str, index: int) -> str:
    """Return the pod name prefix for an index, truncating the Job name if necessary."""
    ending = f"-{index}-"
    return job[: _MAX_PREFIX_LENGTH - len(ending)] + ending


def tracked_template(job: Object) -> Object:
    """The Job's template with the finalizer that keeps pods until they are counted."""
    template: dict[str, Any] = dict(job["spec"]["template"])
    metadata: dict[str, Any] = dict(template.get("metadata") or {})
    finalizers = metadata.get("finalizers") or []
    if JOB_TRACKING_FINALIZER not in finalizers:
        metadata["finalizers"] = [*finalizers, JOB_TRACKING_FINALIZER]
    template["metadata"] = metadata
    if is_indexed(job):
        template["spec"] = _with_index_variable(template["spec"])
    return template


def indexed_template(template: Object, job: Object, index: int) -> Object:
    """The tracked *template* for one index."""
    metadata, text = template["metadata"], str(index)
    labels = {**(metadata.get("labels") or {}), COMPLETION_INDEX: text}
    annotations = {**(metadata.get("annotations") or {}), COMPLETION_INDEX: text}
    # With a headless Service, pods of one Job find each other by this name.
    spec = {**template["spec"], "hostname": f"{job['metadata']['name']}-{index}"}
    return {**template, "metadata": {**metadata, "labels": labels, "annotations": annotations}, "spec": spec}


def _with_index_variable(spec: Object) -> Object:
    # From the label and not from the annotation: since 1.28, both are there.
    field = {"fieldRef": {"fieldPath": f"metadata.labels['{COMPLETION_INDEX}']"}}
    variable = {"name": COMPLETION_INDEX_VARIABLE, "valueFrom": field}

    def add(container: Object) -> Object:
        present = container.get("env") or []
        # The template's own variable is left alone.
        if any(entry["name"] == COMPLETION_INDEX_VARIABLE for entry in present):
            return container
        return {**container, "env": [*present, variable]}

    lists = {field: [add(container) for container in spec[field]] for field in _CONTAINERS if spec.get(field)}
    return {**spec, **lists}


_CONTAINERS = ("initContainers", "containers")


# time


def finished_at(pod: Object) -> int:
    """Estimate when the pod finished, in nanoseconds since the Unix epoch (getFinishedTime)."""
    status, metadata = pod.get("status") or {}, pod["metadata"]
    sidecars = {
        container["name"]
        for container in pod["spec"].get("initContainers") or ()
        if container.get("restartPolicy") == "Always"
    }
    statuses: list[Object] = list(status.get("containerStatuses") or ())
    # Sidecars run as long as the pod does.
    statuses += [entry for entry in status.get("initContainerStatuses") or () if entry["name"] in sidecars]
    ends = [(entry.get("state") or {}).get("terminated", {}).get("finishedAt") for entry in statuses]
    # Use container finish times only if all are known.
    if ends and all(ends):
        return max(parse_time(end) for end in ends)
    # A pod on a lost node has no finish times, so use the time it became unready.
    ready = pod_condition(pod, "Ready")
    if ready is not None and ready["status"] == "False" and ready.get("lastTransitionTime"):
        return parse_time(ready["lastTransitionTime"])
    if "deletionTimestamp" in metadata:
        # deletionTimestamp includes the grace period.
        return parse_time(metadata["deletionTimestamp"]) - metadata.get("deletionGracePeriodSeconds", 0) * SECOND
    return parse_time(metadata["creationTimestamp"])


def remaining_backoff(failures: int, last_failure: int | None, now: int) -> int:
    """Return the delay in ns before the next pod: 10 s, 20 s, 40 s, ... up to 10 min after the last failure."""
    if not failures or last_failure is None:
        return 0
    # Cap the shift to avoid huge intermediate values.
    wait = min(INITIAL_BACKOFF << min(failures - 1, 10), MAX_BACKOFF)
    return max(wait - (now - last_failure), 0)


def restarts_of(pods: Iterable[Object]) -> int:
    """Return the total number of container restarts in unfinished pods."""
    return sum(
        entry.get("restartCount", 0)
        for pod in pods
        # With restartPolicy OnFailure, containers restart within the pod, and count as failures all the same.
        if phase_of(pod) in ("Running", "Pending")
        for field in ("initContainerStatuses", "containerStatuses")
        for entry in pod["status"].get(field) or ()
    )


# deletion order


def pods_to_delete(job: Object, active: Sequence[Object], at_least: int) -> list[Object]:
    """Return at least *at_least* pods to delete, including all with an invalid or duplicate index."""
    to_delete: list[Object] = []
    left = list(active)
    if is_indexed(job):
        by_index: dict[int, list[Object]] = {}
        for pod in active:
            index = index_of(pod)
            # An elastic Indexed Job may have lowered completions.
            if index is None or index >= job["spec"]["completions"]:
                to_delete.append(pod)
            else:
                by_index.setdefault(index, []).append(pod)
        left = []
        for index in sorted(by_index):
            # Among duplicates, keep the pod that has made the most progress.
            *repeated, kept = sorted(by_index[index], key=_deletion_order)
            to_delete += repeated
            left.append(kept)
    left.sort(key=_deletion_order)
    return to_delete + left[: max(at_least - len(to_delete), 0)]


def _deletion_order(pod: Object) -> tuple[bool, int, bool, int, int, int]:
    """Sort key that prefers unassigned, pending, unready, recently ready, restarted and newer pods (ActivePods)."""
    ready, condition = is_pod_ready(pod), pod_condition(pod, "Ready")
    since = parse_time(condition["lastTransitionTime"]) if ready and condition is not None else 0
    statuses = (pod.get("status") or {}).get("containerStatuses") or ()
    restarts = max((entry.get("restartCount", 0) for entry in statuses), default=0)
    created = parse_time(pod["metadata"]["creationTimestamp"])
    return bool(pod["spec"].get("nodeName")), _PHASES.get(phase_of(pod), 0), ready, -since, -restarts, -created
