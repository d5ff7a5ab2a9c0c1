"""White-box scenario steps for kubelet garbage collection, pull backoff and pod failure.

See tests/conformance/README.md.
"""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.kubelet import container_gc, image_gc
from k8scourse.kube.kubelet.container_gc import ContainerGCPolicy, DeadContainer
from k8scourse.kube.kubelet.image_gc import Disk, Image, ImageCollection, ImageGCPolicy, validate
from k8scourse.kube.kubelet.pulling import pull_back_off
from k8scourse.kube.machinery.duration import format_duration
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, action, expectation
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.schemas import (
    COUNT,
    DURATION,
    FLAG,
    INTEGER,
    TEXT_LIST,
    each,
    fields,
    list_of,
)
from k8scourse.scenario.values import nanoseconds

_MERGE_PATCH = "application/merge-patch+json"
_IMAGE = fields(
    "id size last_used first_detected",
    size=COUNT,
    **each("last_used first_detected", DURATION),
    **each("in_use pinned", FLAG),
)
_CONTAINER = fields("id pod container created", created=DURATION, pod_deleted=FLAG)


@action(
    "kubelet.collect_images",
    "",
    fields(
        "now capacity available images",
        **each("now min_age max_age", DURATION),
        **each("capacity available high low", COUNT),
        images=list_of(_IMAGE),
    ),
)
def collect_images(context: ScenarioContext, argument: Mapping[str, Any]) -> None:
    """Run one image garbage collection pass for a kubelet started at 0s. Warnings are recorded as Node events."""
    policy = ImageGCPolicy(
        high=argument.get("high", 85),
        low=argument.get("low", 80),
        min_age=nanoseconds(argument.get("min_age", "2m")),
        max_age=nanoseconds(argument.get("max_age", "0s")),
    )
    errors = validate(policy)
    if errors:
        raise UndefinedNameError("; ".join(errors))
    images = [
        Image(
            one["id"],
            one["size"],
            nanoseconds(one["first_detected"]),
            nanoseconds(one["last_used"]),
            one.get("in_use", False),
            one.get("pinned", False),
        )
        for one in argument["images"]
    ]
    disk = Disk(argument["capacity"], argument["available"])
    found = image_gc.collect_images(images, disk, policy, now=nanoseconds(argument["now"]), began=0)
    context.found["kubelet.images"] = found
    if found.event is not None:
        _record_node_warning(context, *found.event)


def _record_node_warning(context: ScenarioContext, reason: str, message: str) -> None:
    """Record a kubelet Warning event for the first node."""
    nodes = context.items({"kind": "Node", "apiVersion": "v1"})
    node = nodes[0]["metadata"]["name"] if nodes else "node"
    time = format_time(context.backend.now)
    event = {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"generateName": f"{node}.", "namespace": "default"},
        "involvedObject": {"apiVersion": "v1", "kind": "Node", "name": node},
        "type": "Warning",
        "reason": reason,
        "message": message,
        "source": {"component": "kubelet", "host": node},
        "count": 1,
        "firstTimestamp": time,
        "lastTimestamp": time,
    }
    answer = context.backend.request("POST", context.backend.url("Event", "v1", namespace="default"), body=event)
    if not answer.ok:
        raise UndefinedNameError(f"the event was {answer}")


@action(
    "kubelet.collect_containers", "", fields("dead", per_container=INTEGER, max_total=INTEGER, dead=list_of(_CONTAINER))
)
def collect_containers(context: ScenarioContext, argument: Mapping[str, Any]) -> None:
    """Run one container garbage collection pass over the given dead containers."""
    policy = ContainerGCPolicy(argument.get("per_container", 1), argument.get("max_total", -1))
    dead = [
        DeadContainer(
            one["id"], one["pod"], one["container"], nanoseconds(one["created"]), one.get("pod_deleted", False)
        )
        for one in argument["dead"]
    ]
    newest = max((one.created for one in dead), default=0)
    context.found["kubelet.containers"] = container_gc.collect_containers(dead, policy, now=newest)


def _image_gc_result(context: ScenarioContext) -> ImageCollection:
    found = context.found.get("kubelet.images")
    if not isinstance(found, ImageCollection):
        raise UndefinedNameError("run kubelet.collect_images before this expectation")
    return found


@expectation("kubelet.images_removed", "", TEXT_LIST)
def images_removed(context: ScenarioContext, argument: Any) -> UnmetExpectation | None:
    """Check which images were removed, in order."""
    ids = [one.image.id for one in _image_gc_result(context).removed]
    return None if ids == argument else UnmetExpectation(Observed(ids))


@expectation("kubelet.bytes_freed", "", COUNT)
def bytes_freed(context: ScenarioContext, argument: Any) -> UnmetExpectation | None:
    """Check the total size of the removed images."""
    freed = _image_gc_result(context).freed
    return None if freed == argument else UnmetExpectation(Observed(freed))


@expectation("kubelet.containers_left", "", TEXT_LIST)
def containers_left(context: ScenarioContext, argument: Any) -> UnmetExpectation | None:
    """Check which dead containers remain, in any order."""
    found = context.found.get("kubelet.containers")
    if found is None:
        raise UndefinedNameError("run kubelet.collect_containers before this expectation")
    ids = [one.id for one in found]
    return None if sorted(ids) == sorted(argument) else UnmetExpectation(Observed(ids))


@expectation("kubelet.pull_backoff", "", fields("failures equals", failures=COUNT, equals=list_of(DURATION)))
def pull_backoff(context: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    """Check the image pull backoff after each successive failure."""
    waits = [pull_back_off(failure) for failure in range(1, argument["failures"] + 1)]
    if waits == [nanoseconds(text) for text in argument["equals"]]:
        return None
    return UnmetExpectation(Observed([format_duration(wait) for wait in waits]))


@action("fail_pods", "", fields("selector", "namespace reason"))
def fail_pods(context: ScenarioContext, argument: Mapping[str, Any]) -> ActionResponse:
    """Set the selected pods to Failed. Return the first error response, or else the last response."""
    namespace = {"namespace": argument["namespace"]} if "namespace" in argument else {}
    pods = context.items({"kind": "Pod", "apiVersion": "v1", "selector": argument["selector"], **namespace})
    status = {"phase": "Failed", "reason": argument.get("reason", "Evicted")}
    answer = ActionResponse(ok=True)
    for pod in pods:
        metadata = pod["metadata"]
        url = context.backend.url(
            "Pod", "v1", namespace=metadata["namespace"], name=metadata["name"], subresource="status"
        )
        answer = context.backend.request("PATCH", url, body={"status": status}, content_type=_MERGE_PATCH)
        if not answer.ok:
            return answer
    return answer
