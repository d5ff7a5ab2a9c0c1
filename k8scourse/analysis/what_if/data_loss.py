"""Finds the data that a change erases: the volumes that are deleted, and what ends with a Pod."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from k8scourse.analysis.what_if.impact import DataLoss
from k8scourse.analysis.what_if.roles import stores_data
from k8scourse.analysis.workloads import STATIC_POD, Side
from k8scourse.kube.component_helpers.pod_status import is_terminating
from k8scourse.kube.images.behavior import image_of
from k8scourse.kube.images.listening import API_BACKED_VOLUMES, volume_at
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.paths import is_within

_STATE = re.compile(r"(?:^|[/_. -])(?:(?:pg)?data|db|database|storage|uploads?|var/lib|bitnami)(?:$|[/_. -])")
_SCRATCH = re.compile(r"cache|te?mp\b|scratch|\blogs?\b|\brun\b|socket|conf|istio|nginx")
_HAS_NO_STATE = ("Job", STATIC_POD)


def lost_data(before: Side, after: Side, deleted_volumes: Sequence[Object]) -> Iterator[DataLoss]:
    """Yield what is lost of the data that existed before the change."""
    yield from _lost_volumes(before, after, deleted_volumes)
    for subject, pods in before.pods.items():
        if subject[0] in _HAS_NO_STATE or pods is after.pods.get(subject):
            continue
        running = [pod for pod in after.pods.get(subject, ()) if _runs(pod)]
        kept = {pod["metadata"]["uid"] for pod in running}
        ended = next((pod for pod in pods if pod["metadata"]["uid"] not in kept and _runs(pod)), None)
        if ended is not None:
            nodes = {pod["spec"]["nodeName"] for pod in running}
            has_moved = bool(nodes) and subject[0] != "DaemonSet" and ended["spec"]["nodeName"] not in nodes
            places = dict(_local_data(before, ended, has_moved=has_moved))
            yield from (DataLoss(subject, place, is_state) for place, is_state in places.items())


def _runs(pod: Object) -> bool:
    return pod["status"].get("phase") == "Running" and not is_terminating(pod)


def _local_data(side: Side, pod: Object, *, has_moved: bool) -> Iterator[tuple[str, bool]]:
    """Yield each place whose content the next Pod does not get, and whether it evidently holds state."""
    for container in pod["spec"]["containers"]:
        image = image_of(container["image"], side.cluster.view.config.images)
        variables = {one["name"]: one["value"] for one in container.get("env") or () if "value" in one}
        directory = image.server.data_directory(variables) if image.server else ""
        mounts = container.get("volumeMounts") or ()
        volumes = [volume_at(pod, container, mount["mountPath"]) for mount in mounts]
        if place := _unmounted_data(pod, container, directory, volumes):
            yield place, True
        for mount, volume in zip(mounts, volumes, strict=True):
            path = mount["mountPath"]
            is_state = _looks_like_state(mount) or bool(directory and is_within(directory, path.rstrip("/")))
            if "emptyDir" in volume:
                yield f"the `emptyDir` at `{path}`", is_state
            elif "hostPath" in volume and has_moved and is_state:
                yield f"the `hostPath` at `{path}`, which stays on {pod['spec']['nodeName']}", True


def _unmounted_data(pod: Object, container: Object, directory: str, volumes: Sequence[Object]) -> str:
    """Return where a container keeps state outside its volumes, or "". *directory* is "" for an unknown program."""
    if directory:
        # With a claim, the program may have been told to write there in a way that we cannot see.
        has_claim = any("persistentVolumeClaim" in volume for volume in volumes)
        return "" if has_claim or volume_at(pod, container, directory) else f"`{directory}`, which is on no volume"
    mounts = container.get("volumeMounts") or ()
    if stores_data(container) and not any(map(_may_hold_data, mounts, volumes, strict=True)):
        return f"its container {container['name']}, which seems to be a database or a queue without a volume"
    return ""


def _may_hold_data(mount: Object, volume: Object) -> bool:
    if "emptyDir" in volume or "hostPath" in volume:
        return _looks_like_state(mount)
    return not mount.get("readOnly") and volume.keys().isdisjoint(API_BACKED_VOLUMES)


def _looks_like_state(mount: Object) -> bool:
    names = f"{mount['name']} {mount['mountPath']}"
    return bool(_STATE.search(names)) and not (_SCRATCH.search(names) or mount.get("readOnly"))


def _lost_volumes(before: Side, after: Side, deleted: Sequence[Object]) -> Iterator[DataLoss]:
    old, new = before.cluster.view.informers, after.cluster.view.informers
    last_versions = {volume["metadata"]["name"]: volume for volume in (*new.list("persistentvolumes"), *deleted)}
    for volume in old.list("persistentvolumes"):
        name, reference = volume["metadata"]["name"], volume["spec"].get("claimRef")
        if not reference:
            continue
        last = last_versions.get(name, volume)
        claim = reference["name"], reference["namespace"]
        claims = (side.get("persistentvolumeclaims", *claim) for side in (old, new))
        is_deleted = _ends(volume, new.get("persistentvolumes", name)) or _ends(*claims)
        if is_deleted and last["spec"].get("persistentVolumeReclaimPolicy") != "Retain":
            delay = ", as soon as no Pod or claim uses it" if new.get("persistentvolumes", name) else ""
            place = f"the volume {name}, whose reclaim policy is `{last['spec']['persistentVolumeReclaimPolicy']}`"
            yield DataLoss(("PersistentVolumeClaim", claim[1], claim[0]), place + delay, is_state=True)


def _ends(old: Object | None, new: Object | None) -> bool:
    if old is None:
        return False
    is_gone = new is None or new["metadata"]["uid"] != old["metadata"]["uid"]
    return is_gone or (is_terminating(new or {}) and not is_terminating(old))
