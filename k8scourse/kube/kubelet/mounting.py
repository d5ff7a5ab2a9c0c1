"""Checks whether a pod's volumes can be mounted before its containers start.

Sources: pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go,
pkg/volume/util/operationexecutor/operation_generator.go GenerateMountVolumeFunc
"""

from collections.abc import Mapping
from typing import NamedTuple

from k8scourse.kube.client.informers import Informers
from k8scourse.kube.component_helpers.pod_references import claim_name
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.runtime import PodRuntime, all_containers
from k8scourse.kube.kubelet.sources import MESSAGE_NAMES, SECRETS, used_by_volume
from k8scourse.kube.machinery.objects import Object, is_controlled_by, key_of
from k8scourse.kube.machinery.well_known import PVC_PROTECTION_FINALIZER
from k8scourse.kube.storage.attachment import attachments_of
from k8scourse.kube.storage.topology import can_access_volume
from k8scourse.kube.storage.well_known import ATTACHMENTS, CLAIMS, VOLUMES

Runtimes = Mapping[tuple[str, str], PodRuntime]
"""Pod runtime state by (namespace, name)."""


class MountFailure(NamedTuple):
    """Why a volume cannot be set up."""

    text: str
    """The message of the FailedMount event."""
    backs_off: bool = True
    """Whether to retry with exponential backoff. Otherwise, binding the claim triggers the retry."""


_FIRST_BACK_OFF = 500_000_000
_MAX_BACK_OFF = 122_000_000_000


def mount_back_off(failures: int) -> int:
    """Return the mount backoff in nanoseconds after *failures* failures: 0.5s, 1s, ..., up to 2m2s.

    Source: pkg/util/goroutinemap/exponentialbackoff
    """
    return min(_FIRST_BACK_OFF * 2 ** min(failures - 1, 10), _MAX_BACK_OFF)


def volumes_in_use(pod: Object) -> list[Object]:
    """Return the volumes that a container mounts or uses as a device. The kubelet ignores the others."""
    names = _named_in(pod, "volumeMounts") | _named_in(pod, "volumeDevices")
    return [volume for volume in pod["spec"].get("volumes") or () if volume["name"] in names]


def _named_in(pod: Object, field: str) -> set[str]:
    return {use["name"] for container in all_containers(pod) for use in container.get(field) or ()}


def bound_volumes(pod: Object, volumes: list[Object], informers: Informers) -> dict[str, Object]:
    """Map the name of each claim in *volumes* to its bound PersistentVolume."""
    names = filter(None, (claim_name(pod, volume) for volume in volumes))
    claims = filter(None, (informers.get(CLAIMS, name, pod["metadata"]["namespace"]) for name in names))
    found = {claim["metadata"]["name"]: informers.get(VOLUMES, claim["spec"].get("volumeName", "")) for claim in claims}
    return {name: volume for name, volume in found.items() if volume is not None}


def find_mount_failure(pod: Object, volumes: list[Object], informers: Informers, pods: Runtimes) -> MountFailure | None:
    """Return the mount failure of the first volume with a missing source or key, or None."""
    namespace = pod["metadata"]["namespace"]
    for volume in volumes:
        name = claim_name(pod, volume)
        if name is not None and (failure := _claim_failure(pod, volume, name, informers, pods)) is not None:
            return failure
        if "configMap" not in volume and "secret" not in volume and "projected" not in volume:
            continue
        for (resource, name), part in used_by_volume(volume):
            # An optional volume stays empty until its source exists.
            if part.get("optional"):
                continue
            source = informers.get(resource, name, namespace)
            reason = None
            if source is None:
                reason = messages.NOT_FOUND.format(word=MESSAGE_NAMES[resource], name=name)
            # Without `items`, all keys are shown, and none can be missing.
            elif part.get("items"):
                reason = _missing_key(resource, source, part)
            if reason is not None:
                return MountFailure(messages.FAILED_MOUNT.format(volume=volume["name"], reason=reason))
        # A projected token requires the service account to exist.
        if any("serviceAccountToken" in part for part in (volume.get("projected") or {}).get("sources") or ()):
            account = pod["spec"].get("serviceAccountName", "")
            if informers.get("serviceaccounts", account, namespace) is None:
                reason = messages.NO_TOKEN.format(name=account)
                return MountFailure(messages.FAILED_MOUNT.format(volume=volume["name"], reason=reason))
    return None


def _claim_failure(pod: Object, volume: Object, name: str, informers: Informers, pods: Runtimes) -> MountFailure | None:
    """Return why claim *name* cannot be mounted, or None. The scheduler prevents most cases unless nodeName is set."""
    namespace, own = key_of(pod)
    if name in pods[namespace, own].mounted:  # already mounted; the pod is waiting for something else
        return None

    def unprocessed(reason: str) -> MountFailure:
        return MountFailure(messages.NOT_MOUNTED.format(volume=volume["name"], reason=reason), backs_off=False)

    claim = informers.get(CLAIMS, name, namespace)
    bound = claim and informers.get(VOLUMES, claim["spec"].get("volumeName", ""))
    reason = _claim_problem(claim, name)
    if reason or not claim or not bound:
        reason = reason or messages.NOT_BOUND
        return unprocessed(messages.CLAIM_PROBLEM.format(namespace=namespace, name=name, reason=reason))
    if "ephemeral" in volume and not is_controlled_by(claim, pod["metadata"]["uid"]):
        return unprocessed(messages.CLAIM_NOT_OWNED.format(namespace=namespace, name=name, pod=own))
    mode = bound["spec"]["volumeMode"]
    field = "volumeMounts" if mode == "Block" else "volumeDevices"
    if volume["name"] in _named_in(pod, field):
        return unprocessed(messages.WRONG_MODE.format(volume=volume["name"], mode=mode, field=field))
    node = informers.get("nodes", pod["spec"]["nodeName"])
    if node is not None and not can_access_volume(node, bound):
        return MountFailure(messages.NODE_AFFINITY_FAILED.format(volume=bound["metadata"]["name"]))
    others = (pods.get(key_of(other)) for other in informers.pods_with_claim(namespace, name) if not is_terminal(other))
    if bound["spec"]["accessModes"] == ["ReadWriteOncePod"] and any(
        other and other.node == pod["spec"]["nodeName"] and name in other.mounted for other in others
    ):
        return MountFailure(
            messages.FAILED_MOUNT.format(volume=bound["metadata"]["name"], reason=messages.READ_WRITE_ONCE_POD_CONFLICT)
        )
    return None


def _claim_problem(claim: Object | None, name: str) -> str | None:
    """Source: pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go getPVCExtractPV."""
    if claim is None:
        return messages.NOT_FETCHED.format(name=name)
    # A terminating claim remains usable while it has the protection finalizer.
    is_held = PVC_PROTECTION_FINALIZER in claim["metadata"].get("finalizers", ())
    if "deletionTimestamp" in claim["metadata"] and not is_held:
        return messages.BEING_DELETED
    return None if (claim.get("status") or {}).get("phase") == "Bound" else messages.NOT_BOUND


def is_waiting_for_attachment(pod: Object, volumes: list[Object], informers: Informers) -> bool:
    """Return whether any of *volumes* is not yet attached to the pod's node."""
    found = (informers.get(ATTACHMENTS, one.name) for one in attachments_of(pod, informers, volumes))
    return not all(one is not None and one["status"].get("attached") for one in found)


def _missing_key(resource: str, source: Object, part: Object) -> str | None:
    # A secret has no binaryData; a ConfigMap's keys may be in either.
    known = {**(source.get("data") or {}), **(source.get("binaryData") or {})}
    text = messages.NO_SUCH_SECRET_KEY if resource == SECRETS else messages.NO_SUCH_KEY
    missing = next((item["key"] for item in part["items"] if item["key"] not in known), None)
    return text.format(key=missing) if missing is not None else None
