"""--wait: decides when the objects of a release are ready.

Source: helm/helm, pkg/kube/statuswait.go, and the rules of kstatus in fluxcd/cli-utils, pkg/kstatus/status.
"""

from collections.abc import Iterator
from typing import Any

from k8scourse.kube.helm.errors import HelmError
from k8scourse.kube.helm.objects import live
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.machinery.objects import Object

_IN_PROGRESS = "InProgress"
_FAILED = "Failed"

_Problem = tuple[str, str]
"""A status and a message."""


def should_wait(session: Session) -> bool:
    """Return whether the flags ask to wait for the release's objects."""
    return session.flag("wait") in ("watcher", "legacy", "true") or rolls_back(session)


def rolls_back(session: Session) -> bool:
    """Return whether a failed install or upgrade is to be undone."""
    return bool(session.flag("rollback-on-failure") or session.flag("atomic"))


def wait_until_ready(session: Session, infos: list[Info]) -> None:
    """Advance time until all objects are ready or have failed. Raises HelmError unless all are ready."""

    def problems() -> Iterator[tuple[Info, _Problem]]:
        for info in infos:
            obj = live(session, info)
            if problem := next(_problems(obj), None) if obj else ("NotFound", "Resource not found"):
                yield info, problem

    def is_settled() -> bool:
        return all(status == _FAILED for _, (status, _) in problems())

    in_time = session.clock.run_until(is_settled, _timeout(session))
    lines = [
        f"resource {info.resource.kind}/{info.namespace}/{info.name} not ready. status: {status}, message: {message}"
        for info, (status, message) in problems()
    ]
    if lines:
        raise HelmError("\n".join(lines if in_time else [*lines, "context deadline exceeded"]))


def wait_until_gone(session: Session, infos: list[Info]) -> None:
    """Advance time until all objects are deleted. Raises HelmError."""
    if not session.clock.run_until(lambda: not any(live(session, info) for info in infos), _timeout(session)):
        lines = [
            f"resource {info.resource.kind}/{info.namespace}/{info.name} still exists. status: Terminating, "
            "message: Resource scheduled for deletion"
            for info in infos
            if live(session, info)
        ]
        raise HelmError("\n".join((*lines, "context deadline exceeded")))


def _timeout(session: Session) -> int:
    return max(session.flag("timeout"), 0) or 30 * SECOND


def _problems(obj: Object) -> Iterator[_Problem]:
    """Yield the reasons why an object is not ready. Only the first one is meaningful."""
    kind, metadata = obj["kind"], obj["metadata"]
    status = obj["status"] if isinstance(obj.get("status"), dict) else {}
    if metadata.get("deletionTimestamp"):
        yield "Terminating", "Resource scheduled for deletion"
    if (observed := status.get("observedGeneration")) not in (None, generation := metadata.get("generation", observed)):
        yield _IN_PROGRESS, f"{kind} generation is {generation}, but latest observed generation is {observed}"
    if obj["apiVersion"] == "apps/v1" and kind != "ControllerRevision":
        yield from _workload_problems(kind, obj["spec"], status)
    elif (obj["apiVersion"], kind) == ("v1", "Pod"):
        yield from _pod_problems(status)
    elif kind == "PersistentVolumeClaim" and status.get("phase") != "Bound":
        yield _IN_PROGRESS, f"PVC is not Bound. phase: {status.get('phase')}"
    elif (ready := _condition(status, "Ready")) and ready.get("status") != "True":
        yield _IN_PROGRESS, ready.get("message", "")


def _workload_problems(kind: str, spec: dict[str, Any], status: dict[str, Any]) -> Iterator[_Problem]:
    if spec.get("paused") or (kind == "StatefulSet" and spec["updateStrategy"]["type"] == "OnDelete"):
        return
    if _condition(status, "Progressing").get("reason") == "ProgressDeadlineExceeded":
        yield _FAILED, "Progress deadline exceeded"
    desired = status.get("desiredNumberScheduled", 0) if kind == "DaemonSet" else spec["replicas"]

    def require(label: str, field: str, count: int = desired) -> Iterator[_Problem]:
        if status.get(field, 0) < count:
            yield _IN_PROGRESS, f"{label}: {status.get(field, 0)}/{count}"

    if kind == "DaemonSet":
        yield from require("Current", "currentNumberScheduled")
        yield from require("Updated", "updatedNumberScheduled")
        yield from require("Available", "numberAvailable")
        return
    yield from require("Replicas", "replicas")
    yield from require("Updated", "updatedReplicas") if kind == "Deployment" else require("Ready", "readyReplicas")
    if status.get("replicas", 0) > desired:
        yield _IN_PROGRESS, f"Pending termination: {status['replicas'] - desired}"
    if kind == "StatefulSet":
        partition = spec["updateStrategy"].get("rollingUpdate", {}).get("partition", 0)
        yield from require("updated", "updatedReplicas", desired - partition)
    else:
        yield from require("Available", "availableReplicas")


def _pod_problems(status: dict[str, Any]) -> Iterator[_Problem]:
    if status.get("phase") == "Pending":
        yield _IN_PROGRESS, "Pod is in the Pending phase"
    if status.get("phase") != "Running" or _condition(status, "Ready").get("status") == "True":
        return
    crashing = [
        container["name"]
        for container in status.get("containerStatuses", [])
        if container.get("state", {}).get("waiting", {}).get("reason") == "CrashLoopBackOff"
    ]
    if crashing:
        yield _FAILED, f"Containers in CrashLoop state: {','.join(crashing)}"
    yield _IN_PROGRESS, "Pod is running but is not Ready"


def _condition(status: dict[str, Any], name: str) -> dict[str, Any]:
    conditions = status["conditions"] if isinstance(status.get("conditions"), list) else []
    return next((each for each in conditions if isinstance(each, dict) and each.get("type") == name), {})
