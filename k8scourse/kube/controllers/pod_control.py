"""Creation and deletion of pods for a workload, with the corresponding events.

Source: pkg/controller/controller_utils.go (RealPodControl)
"""

from collections.abc import Callable, Iterable
from typing import Any

from k8scourse.kube.apiserver.refusals import error_text
from k8scourse.kube.client.component import Component
from k8scourse.kube.client.informers import Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal
from k8scourse.kube.component_helpers.verdicts import select
from k8scourse.kube.controllers.ownership import controller_reference, namespace_terminating
from k8scourse.kube.machinery.names import is_dns1123_subdomain
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.simulation.journal import Reason

SLOW_START_BATCH = 1
"""The initial batch size for pod creation, which doubles with each batch (SlowStartInitialBatchSize)."""

FAILED_CREATE = "FailedCreate"
SUCCESSFUL_CREATE = "SuccessfulCreate"
FAILED_DELETE = "FailedDelete"
SUCCESSFUL_DELETE = "SuccessfulDelete"
CREATED = "Created pod: {name}"
DELETED = "Deleted pod: {name}"
CREATE_ERROR = "Error creating: {error}"
DELETE_ERROR = "Error deleting: {error}"


def is_active(pod: Object) -> bool:
    """Return whether the pod is neither finished nor being deleted (IsPodActive)."""
    return "deletionTimestamp" not in pod["metadata"] and not is_terminal(pod)


def is_terminating(pod: Object) -> bool:
    """Whether the pod is being deleted and has not ended yet (IsPodTerminating)."""
    return "deletionTimestamp" in pod["metadata"] and not is_terminal(pod)


def unready_reason(owner: Object, pods: Iterable[Object], desired: int) -> Reason | None:
    """Return the reason with which *owner* waits for its pods, or None if as many as *desired* are ready."""
    pods = list(pods)
    unready = select(_is_unready, pods, owner=owner["metadata"]["uid"])
    ready = len(pods) - len(unready)
    if ready >= desired:
        return None
    return reason_for(owner, Code.PODS_NOT_READY, awaits=map(subject_of, unready), ready=ready, desired=desired)


def _is_unready(pod: Object) -> bool:
    return not (is_active(pod) and is_pod_ready(pod))


def pod_prefix(controller: str) -> str:
    """Return the generateName prefix for a controller's pods: its name, plus a dash if that is valid."""
    return controller if is_dns1123_subdomain(f"{controller[:-1]}a") else f"{controller}-"


def pod_from_template(template: Object, owner: Object, prefix: str = "") -> Object:
    """Build a pod for *owner* that shares its data with *template*.

    *prefix* sets generateName and defaults to one derived from the owner's name.
    """
    source = template.get("metadata") or {}
    metadata: dict[str, Any] = {"generateName": prefix or pod_prefix(owner["metadata"]["name"])}
    # All other template metadata is ignored.
    for field in ("labels", "annotations", "finalizers"):
        if source.get(field):
            metadata[field] = source[field]
    metadata["ownerReferences"] = [controller_reference(owner)]
    return {"metadata": metadata, "spec": template["spec"]}


def create_pod(component: Controller, template: Object, owner: Object, prefix: str = "") -> Object:
    """Create a pod with `pod_from_template` and record an event on *owner*. Raises ApiError."""
    try:
        namespace = owner["metadata"]["namespace"]
        pod = component.client.create("pods", pod_from_template(template, owner, prefix), namespace)
    except ApiError as error:
        # Events cannot be created in a terminating namespace.
        if not namespace_terminating(error):
            component.recorder.event(owner, "Warning", FAILED_CREATE, CREATE_ERROR.format(error=error.message))
            component.wait(reason_for(owner, Code.POD_REFUSED, error=error_text(error.status)))
        raise
    component.recorder.event(owner, "Normal", SUCCESSFUL_CREATE, CREATED.format(name=pod["metadata"]["name"]))
    return pod


def delete_pod(component: Component, name: str, owner: Object) -> None:
    """Delete a pod, if it exists, and record an event on *owner*. Raises ApiError."""
    try:
        component.client.delete("pods", name, owner["metadata"]["namespace"])
    except ApiError as error:
        # The pod is already deleted.
        if error.code == 404:
            return
        component.recorder.event(owner, "Warning", FAILED_DELETE, DELETE_ERROR.format(error=error.message))
        raise
    component.recorder.event(owner, "Normal", SUCCESSFUL_DELETE, DELETED.format(name=name))


def delete_pods(component: Component, names: Iterable[str], owner: Object) -> None:
    """Try to delete all the named pods, then raise the first ApiError, if any."""
    failure: ApiError | None = None
    for name in names:
        try:
            delete_pod(component, name, owner)
        except ApiError as error:
            failure = failure or error
    if failure is not None:
        raise failure


def slow_start(count: int, create: Callable[[int], object]) -> tuple[int, ApiError | None]:
    """Call create(0), create(1), ... in batches of 1, 2, 4, ... until a batch has a failure.

    Return the number of successes and the first error. Errors from a terminating namespace count as successes. See
    slowStartBatch in pkg/controller/replicaset/replica_set.go.
    """
    done = position = 0
    size = min(count, SLOW_START_BATCH)
    failure: ApiError | None = None
    while size > 0 and failure is None:
        for index in range(position, position + size):
            try:
                create(index)
            except ApiError as error:
                if not namespace_terminating(error):
                    failure = failure or error
                    continue
            done += 1
        position += size
        size = min(2 * size, count - position)
    return done, failure
