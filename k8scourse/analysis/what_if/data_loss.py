"""Finds the data that a change erases or leaves behind, by comparing the disks behind each mount.

A loss is certain if the simulator had files there, if a volume is deleted or left, or if the last copy of a database
ends. Whether any other directory matters is not known, so it is only listed.
"""

from collections.abc import Iterable, Iterator, Sequence

from k8scourse.analysis.system_objects import is_system
from k8scourse.analysis.what_if.impact import DataLoss
from k8scourse.analysis.what_if.report import name_of
from k8scourse.analysis.what_if.roles import stores_data
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.workloads import STATIC_POD
from k8scourse.kube.apiserver.custom_resources.versions import DEFINITIONS
from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.component_helpers.pod_status import is_terminating
from k8scourse.kube.images.behavior import image_for, image_of
from k8scourse.kube.images.listening import volume_at
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.written_files import Mount, container_files, disk_mounts, writable_layer
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.storage.well_known import CLAIMS, VOLUMES
from k8scourse.simulation.journal import Subject

_POD_DISK = "pod/"
_DIRECTORIES = ("", "Directory", "DirectoryOrCreate")


def lost_files(before: Side, after: Side) -> Iterator[DataLoss]:
    """Yield what the Pods that end have stored, and their replacements do not get."""
    if before.cluster.view.find_component(Kubelet) is None:
        return
    for subject, pods in before.pods.items():
        if subject[0] in ("Job", STATIC_POD) or pods is after.pods.get(subject):
            continue
        yield from _lost_files_of(before, after, subject)


def data_notes(before: Side, after: Side) -> Iterator[str]:
    """Yield what is not known about the data of the programs whose Pods end, or become more."""
    ended, added = [], []
    for subject in {**before.pods, **after.pods} if before.pods is not after.pods else ():
        old, new = ([pod for pod in side.pods.get(subject, ()) if _runs(pod)] for side in (before, after))
        if subject[0] not in ("Job", STATIC_POD) and old != new and _may_keep_data(after, (old or new)[0]):
            uids = {pod["metadata"]["uid"] for pod in new}
            ended += [name_of(subject)] if any(pod["metadata"]["uid"] not in uids for pod in old) else []
            added += [name_of(subject)] if len(new) > max(len(old), 1) else []
    if ended:
        yield f"The files in a container end with its Pod, so any data outside a volume is lost: {', '.join(ended)}."
    if added:
        yield f"The simulator does not know whether the replicas of {', '.join(added)} share their data."


def _may_keep_data(side: Side, pod: Object) -> bool:
    """Return False if the simulator knows all that a Pod writes: it runs the shop, a web server or an addon."""
    images = (image_for(container, side.cluster.view.config.images) for container in pod["spec"]["containers"])
    is_addon = is_system(pod) and not side.cluster.view.config.copy
    return not (is_addon or all(image.application or image.root for image in images))


def _lost_files_of(before: Side, after: Side, subject: Subject) -> Iterator[DataLoss]:
    running = {pod["metadata"]["uid"]: pod for pod in after.pods.get(subject, ()) if _runs(pod)}
    old = {pod["metadata"]["uid"]: pod for pod in before.pods[subject] if _runs(pod)}
    ended = [pod for uid, pod in old.items() if uid not in running]
    places: dict[str, bool] = {}
    for pod in ended:
        for place, is_database in _ending_directories(before, pod):
            # A replica that remains may have the same data.
            places[place] = places.get(place) or (is_database and len(ended) == len(old))
        places |= dict.fromkeys(_missing_files(before, after, pod, running.values()), True)
        if subject[0] != "DaemonSet":
            new = [new for uid, new in running.items() if uid not in old]
            successors = [one for one in new if subject[0] != "StatefulSet" or key_of(one) == key_of(pod)]
            places |= dict.fromkeys(_left_disks(before, after, pod, successors, running.values()), True)
    yield from (DataLoss(subject, place, is_state) for place, is_state in places.items())


def _runs(pod: Object) -> bool:
    return pod["status"].get("phase") == "Running" and not is_terminating(pod)


def _mounts(side: Side, pod: Object) -> Iterator[tuple[Object, Mount]]:
    """Yield each container with each disk to which it can write, according to the kubelet."""
    runtime = side.cluster.view.component(Kubelet).tools.processes.pods.get(key_of(pod))
    for container in pod["spec"]["containers"]:
        if runtime and (state := runtime.containers.get(container["name"])):
            mounts = disk_mounts(pod, container, runtime, side.cluster.view.informers)
            mounts = (writable_layer(pod, container, state), *mounts)
            yield from ((container, mount) for mount in mounts if not mount.read_only)


def _own_files(side: Side, pods: Iterable[Object]) -> set[str]:
    disks = side.cluster.view.component(Kubelet).tools.processes.disks
    mounts = [mount for pod in pods for _, mount in _mounts(side, pod) if mount.disk.startswith(_POD_DISK)]
    files = container_files(mounts, {mount.disk: disks.read(mount.disk) for mount in mounts})
    return {path for path in files if not path.endswith("/")}


def _missing_files(before: Side, after: Side, pod: Object, running: Iterable[Object]) -> Iterator[str]:
    if files := _own_files(before, [pod]):
        after.cluster.view.component(Kubelet).tools.processes.stored_files()
        if missing := sorted(files - _own_files(after, running)):
            yield f"`{missing[0]}`{' and other files' if missing[1:] else ''}, which no new Pod has"


def _left_disks(
    before: Side, after: Side, pod: Object, successors: Sequence[Object], running: Iterable[Object]
) -> Iterator[str]:
    """Yield the mounts of a replaced Pod whose disk outlasts it, but is no longer mounted."""
    node = pod["spec"]["nodeName"]
    for name in claim_names(pod) if any(new["spec"]["nodeName"] != node for new in successors) else ():
        # Whether a volume can follow its Pod is in its fields.
        if claim := before.get(CLAIMS, name, key_of(pod)[0]):
            before.get(VOLUMES, claim["spec"].get("volumeName", ""))
    lasting = [pair for pair in _mounts(before, pod) if not pair[1].disk.startswith(_POD_DISK)] if successors else []
    disks = {mount.disk for other in running for _, mount in _mounts(after, other)} if lasting else ()
    for container, mount in lasting:
        host_path = volume_at(pod, container, mount.mount_path).get("hostPath") or {}
        if mount.disk not in disks and host_path.get("type", "") in _DIRECTORIES:
            is_local = mount.disk.startswith(f"node/{node}/")
            yield f"`{mount.mount_path}`, " + (f"whose files stay on {node}" if is_local else "which has another disk")


def _ending_directories(side: Side, pod: Object) -> Iterator[tuple[str, bool]]:
    """Yield the places that end with a Pod, and whether each has the data of a database."""
    for container in pod["spec"]["containers"]:
        server = image_of(container["image"], side.cluster.view.config.images).server
        variables = {one["name"]: one["value"] for one in container.get("env") or () if "value" in one}
        directory = server.data_directory(variables) if server else ""
        data_volume = volume_at(pod, container, directory) if directory else {}
        has_lasting_volume = False
        for owner, mount in _mounts(side, pod):
            if owner is container and mount.mount_path:
                has_lasting_volume |= not mount.disk.startswith(_POD_DISK)
                if "emptyDir" in (volume := volume_at(pod, container, mount.mount_path)):
                    yield f"the `emptyDir` at `{mount.mount_path}`", volume is data_volume
        # With a lasting volume, the program may have been told to write there in a way that we cannot see.
        if (directory or stores_data(container)) and not (data_volume or has_lasting_volume):
            yield f"{f'`{directory}`' if directory else 'its database or queue'}, which has no persistent volume", True


def lost_volumes(before: Side, after: Side, deleted: dict[str, list[Object]]) -> Iterator[DataLoss]:
    """Yield the volumes whose disks are erased. *deleted* has the last version of each deleted object."""
    old, new = before.cluster.view.informers, after.cluster.view.informers
    for namespace in deleted.get("namespaces", ()):
        before.objects(CLAIMS, namespace["metadata"]["name"])
    last_versions = {volume["metadata"]["name"]: volume for volume in (*new.list(VOLUMES), *deleted.get(VOLUMES, ()))}
    for volume in old.list(VOLUMES):
        name, reference = volume["metadata"]["name"], volume["spec"].get("claimRef")
        if not reference:
            continue
        claim = reference["name"], reference["namespace"]
        if _ends(volume, new.get(VOLUMES, name)) or _ends(old.get(CLAIMS, *claim), new.get(CLAIMS, *claim)):
            first = before.get(VOLUMES, name) or volume
            policy = last_versions.get(name, first)["spec"]["persistentVolumeReclaimPolicy"]
            if policy != "Retain":
                delay = ""
                if remaining := new.get(VOLUMES, name) and new.get(CLAIMS, *claim):
                    event = "no Pod uses the claim" if is_terminating(remaining) else "the claim is deleted"
                    delay = f", as soon as {event}"
                place = f"the volume {name}, whose reclaim policy is `{policy}`{delay}"
                yield DataLoss(("PersistentVolumeClaim", claim[1], claim[0]), place, is_state=True)


def lost_objects(before: Side, deleted: dict[str, list[Object]]) -> Iterator[DataLoss]:
    """Yield the custom resources whose objects are deleted with their definition."""
    for definition in deleted.get(DEFINITIONS, ()):
        if objects := before.objects(definition["metadata"]["name"]):
            yield DataLoss(subject_of(definition), f"its {pluralize(len(objects), 'object')}", is_state=True)


def _ends(old: Object | None, new: Object | None) -> bool:
    if old is None:
        return False
    is_gone = new is None or new["metadata"]["uid"] != old["metadata"]["uid"]
    return is_gone or (is_terminating(new or {}) and not is_terminating(old))
