"""The status that a kubelet with containerd reports for one container.

Source: pkg/kubelet/kubelet_pods.go convertToAPIContainerStatuses
"""

from functools import lru_cache
from hashlib import sha256

from k8scourse.kube.component_helpers.pod_requests import is_sidecar
from k8scourse.kube.images.reference import ImageReferenceError, parse_image
from k8scourse.kube.kubelet.dependencies import Dependencies
from k8scourse.kube.kubelet.runtime import (
    CONTAINERS,
    CREATING,
    EPHEMERAL_CONTAINERS,
    RUNNING,
    TERMINATED,
    ContainerRuntime,
    Termination,
    container_id,
)
from k8scourse.kube.kubelet.users import process_user
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time


def container_status(pod: Object, container: Object, state: ContainerRuntime, tools: Dependencies) -> Object:
    """Return the status entry for *container*."""
    image = container["image"]
    # A successfully completed init container counts as ready (see `_succeeded`).
    can_be_ready = state.place == CONTAINERS or is_sidecar(container)
    status: Object = {
        "name": container["name"],
        "state": _state(state),
        "lastState": {"terminated": _terminated(state.last)} if state.last else {},
        "ready": (state.ready and can_be_ready) or _succeeded(state),
        "restartCount": state.restarts,
        "image": image,
        "imageID": "",
    }
    # Ephemeral containers have no startup probe, and thus no such field.
    if state.place != EPHEMERAL_CONTAINERS:
        status["started"] = state.started
    mounts = container.get("volumeMounts")
    if mounts:
        status["volumeMounts"] = [_mount(mount) for mount in mounts]
    # Never started: there is no id, no image and no resources that could be reported.
    if not state.serial:
        return status
    # The runtime reports the full name: nginx becomes docker.io/library/nginx:latest.
    status["image"], status["imageID"] = runtime_names(state.image or image, state.image_digest)
    status["containerID"] = container_id(pod["metadata"]["uid"], container["name"], state.serial)
    resources = container.get("resources") or {}
    # With in-place resize, the actual resources are reported and may differ from the spec.
    status["resources"] = resources
    if resources.get("requests"):
        status["allocatedResources"] = resources["requests"]
    # The user is reported only for a running container.
    if state.state == RUNNING:
        status["user"] = process_user(pod, container, tools.processes.image(container))
    return status


def _succeeded(state: ContainerRuntime) -> bool:
    """Return whether this is an init container that completed successfully."""
    end = state.termination
    return state.place == "initContainers" and state.state == TERMINATED and end is not None and end.exit_code == 0


def _mount(mount: Object) -> Object:
    found: Object = {"name": mount["name"], "mountPath": mount["mountPath"]}
    if mount.get("readOnly"):
        found["readOnly"] = True
        found["recursiveReadOnly"] = "Disabled"
    return found


@lru_cache(maxsize=4096)
def runtime_names(image: str, built_digest: str = "") -> tuple[str, str]:
    """Return an image's full reference and digest-based ID, as a container runtime reports them."""
    try:
        reference = parse_image(image)
    except ImageReferenceError:
        # An invalid reference is never pulled and is shown unchanged.
        return image, image
    # The content of other images is not known, so their digests are derived from their names.
    digest = reference.digest or built_digest or f"sha256:{sha256(str(reference).encode()).hexdigest()}"
    return str(reference), f"{reference.repository}@{digest}"


def _state(state: ContainerRuntime) -> Object:
    if state.post_start is not None:
        return {"waiting": {"reason": CREATING}}
    if state.state == RUNNING:
        return {"running": {"startedAt": format_time(state.started_at)}}
    if state.state == TERMINATED and state.termination is not None:
        return {"terminated": _terminated(state.termination)}
    waiting = {"reason": state.reason}
    if state.message:
        waiting["message"] = state.message
    return {"waiting": waiting}


def _terminated(end: Termination) -> Object:
    found: Object = {"exitCode": end.exit_code, "reason": end.reason}
    if end.message:
        found["message"] = end.message
    # null where it never started (a container that could not be created).
    found["startedAt"] = format_time(end.started_at) if end.started_at is not None else None
    found["finishedAt"] = format_time(end.finished_at)
    if end.container_id:
        found["containerID"] = end.container_id
    return found
