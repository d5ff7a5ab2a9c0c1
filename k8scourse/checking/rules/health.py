"""Finds what does not work after an answer, even when it has had time to recover."""

import re
from collections.abc import Callable, Iterator
from datetime import timedelta

from k8scourse.api import Cluster
from k8scourse.checking.objects import (
    WORKLOADS,
    containers_of,
    is_ready,
    is_rolled_out,
    object_id,
    object_title,
    pods_of,
    selects,
    stored_objects,
)
from k8scourse.checking.rules.diff import diff
from k8scourse.checking.rules.footprint import Comparison, Footprint, Violation
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.well_known import MIRROR_POD_ANNOTATION

_ADMISSION_KINDS = ("ResourceQuota", "LimitRange", "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration")
_SECURITY_FLAG = re.compile(r"--[\w-]*(auth|admission|cert|key|-ca-|listen|bind|encryption|audit)[\w-]*=")
_MAX_PROBE_DELAY = timedelta(days=7)
_COVERED_PROBE_DELAY = timedelta(minutes=5)
"""A liveness probe that fails within this time does so during the `RECOVERY_TIME`."""


def outages(footprint: Footprint) -> Iterator[Violation]:
    """Yield what worked at the start and no longer does, although its own settings are the same."""
    for name in _static_pods(footprint.before):
        # The kubelet notices a changed static Pod manifest only after a while.
        if name not in _static_pods(footprint.later):
            yield Violation(f"the static Pod {name} ran before, and now it does not")
    namespaces = set()
    for comparison in footprint.outcome:
        obj = comparison.obj
        old = footprint.old.get(object_id(obj))
        if obj["kind"] in _ADMISSION_KINDS and any(diff(old, obj)):
            namespaces.add(obj["metadata"].get("namespace", "default"))
        was_ready = old and obj["kind"] in WORKLOADS and is_ready(old)
        if was_ready and not _has_new_spec(comparison) and _keeps_failing(footprint, obj, is_ready):
            yield comparison.violation("lacks ready Pods")
    for namespace in sorted(namespaces):
        if not _starts_new_pod(footprint.after, namespace) and _starts_new_pod(footprint.before, namespace):
            yield Violation(f"new Pods can no longer start in the namespace {namespace}")


def stopped_workloads(footprint: Footprint) -> Iterator[Violation]:
    """Yield the workloads that had ready Pods at the start, and that the learner has deleted or scaled to zero."""
    for edit in footprint.edits:
        old = edit.original
        if old is None or old["kind"] not in WORKLOADS or controller_of(old):
            continue
        had_pods = get_path(old, "spec.replicas") != 0 and is_ready(old)
        if had_pods and (edit.written is None or get_path(edit.written, "spec.replicas") == 0):
            text = f"{object_title(old)} no longer runs"
            yield Violation(text, (old,), "deleted", step=edit.writes[-1].step)


def lost_node_labels(comparison: Comparison) -> Iterator[Violation]:
    """Yield the labels of Kubernetes itself that were removed from a node."""
    if comparison.original and comparison.obj["kind"] == "Node":
        for change in diff(comparison.original, comparison.obj):
            if change.after is None and change.matches(r"metadata\.labels\.kubernetes\.io/.*"):
                yield comparison.violation(f"has lost the label {change.field[-1]}, which workloads may select")


def failing_workloads(footprint: Footprint) -> Iterator[Violation]:
    """Yield the task's own workloads that the answer has changed, and that are not ready or keep restarting."""
    for comparison in footprint.outcome:
        obj = comparison.obj
        if obj["kind"] not in (*WORKLOADS, "Pod") or not _has_new_spec(comparison):
            continue
        if obj["kind"] != "Pod" and _keeps_failing(footprint, obj, is_rolled_out):
            yield _not_rolled_out(footprint, comparison)
        elif any("livenessProbe" in container or "startupProbe" in container for container in containers_of(obj)):
            later = footprint.later
            # Only an answer that postpones a probe makes the grader wait for it.
            if _liveness_delay(obj) > max(_COVERED_PROBE_DELAY, _liveness_delay(comparison.original)):
                later = later.fork()
                later.run(_liveness_delay(obj))
            # The restarts of earlier tries do not count.
            if _restarts(later, obj) > _restarts(footprint.after, obj):
                yield comparison.violation("has a container that keeps restarting")


def _not_rolled_out(footprint: Footprint, comparison: Comparison) -> Violation:
    """Tell a stuck rollout from an outage. Both have one identity, because handouts contain its digest."""
    violation = comparison.violation("lacks ready Pods")
    later = stored_objects(footprint.later)[object_id(comparison.obj)]
    if not is_ready(later):
        return violation
    is_pending = any(not pod["spec"].get("nodeName") for pod in pods_of(footprint.later, later))
    obstacle = "stays Pending, because it fits on no node" if is_pending else "does not become ready"
    text = f"the rollout of {object_title(later)} does not finish. A new Pod {obstacle}"
    return violation._replace(text=text, ground="After your changes,")


def missing_workloads(footprint: Footprint) -> Iterator[Violation]:
    """Yield the workloads and Services of the starting state that no longer exist."""
    for key, obj in footprint.old.items():
        if key not in footprint.new and obj["kind"] in (*WORKLOADS, "Service"):
            yield Violation(f"{object_title(obj)} is gone", (obj,))


def overlapping_budgets(footprint: Footprint) -> Iterator[Violation]:
    """Yield the new budgets that share a Pod with another one. The API server never evicts such a Pod."""
    budgets = {}
    for obj in (*footprint.new.values(), *(comparison.obj for comparison in footprint.outcome)):
        if obj["kind"] == "PodDisruptionBudget":
            budgets[object_id(obj)] = obj
    for pod in footprint.after.view.informers.list("pods"):
        covering = [key for key, budget in budgets.items() if selects(budget, "spec.selector", pod)]
        added = [key for key in covering if key not in footprint.old]
        if added and len(covering) > 1:
            yield Comparison(None, budgets[added[-1]]).violation("overlaps another budget, which blocks every drain")


def changed_security_flags(footprint: Footprint) -> Iterator[Violation]:
    """Yield the static Pods whose flags for authentication, encryption or addresses have changed."""
    current = _static_pods(footprint.after)
    for name, pod in _static_pods(footprint.before).items():
        if name in current and _security_flags(pod) != _security_flags(current[name]):
            yield Violation(f"{object_title(pod)} has other security flags", (pod,))


def _has_new_spec(comparison: Comparison) -> bool:
    if comparison.original is None:
        return False
    return any(change.field[0] == "spec" for change in diff(comparison.original, comparison.obj))


def _keeps_failing(footprint: Footprint, workload: Object, works: Callable[[Object], bool]) -> bool:
    if works(workload):
        return False
    later = stored_objects(footprint.later).get(object_id(workload))
    return later is not None and not works(later)


def _static_pods(cluster: Cluster) -> dict[str, Object]:
    pods = {}
    for pod in cluster.view.informers.list("pods"):
        if MIRROR_POD_ANNOTATION in (pod["metadata"].get("annotations") or {}):
            pods[pod["metadata"]["name"]] = pod
    return pods


def _security_flags(pod: Object) -> set[str]:
    words = []
    for container in containers_of(pod):
        words += [*container.get("command", ()), *container.get("args", ())]
    return set(filter(_SECURITY_FLAG.match, words))


def _starts_new_pod(cluster: Cluster, namespace: str) -> bool:
    fork = cluster.fork()
    # The number keeps the name apart from those that learners choose.
    name = f"health-probe-{fork.revision}"
    fork.kubectl(f"create deployment {name} --image=nginx --namespace={namespace}")
    fork.run("1m")
    deployment = fork.view.informers.get("deployments.apps", name, namespace)
    return deployment is not None and is_ready(deployment)


def _liveness_delay(obj: Object | None) -> timedelta:
    """Return the longest time that a failing liveness probe needs to restart its container."""
    seconds = 0
    for container in containers_of(obj):
        if probe := container.get("livenessProbe"):
            failing = probe.get("periodSeconds", 10) * probe.get("failureThreshold", 3)
            seconds = max(seconds, probe.get("initialDelaySeconds", 0) + failing)
    return timedelta(seconds=min(seconds, _MAX_PROBE_DELAY.total_seconds()))


def _restarts(cluster: Cluster, obj: Object) -> int:
    """Count the container restarts of a Pod, or of a workload's Pods."""
    count = 0
    for pod in cluster.view.informers.list("pods", obj["metadata"]["namespace"]):
        if object_id(pod) == object_id(obj) or selects(obj, "spec.selector", pod):
            count += sum(status["restartCount"] for status in get_path(pod, "status.containerStatuses") or ())
    return count
